/**
 * Expands templates: a primitive with `template: NAME` inherits the template's keys that it does not set itself.
 *
 * This runs before schema validation, so later stages never see templates. Inherited values keep their source
 * positions, so errors point into the template.
 */
import { nearestWord, t } from '@nyx/foundation';
import { isMap, isScalar, type Pair, type ParsedNode, type Scalar, YAMLMap } from 'yaml';
import { LIMITS } from '../model/limits.ts';
import type { ProblemList } from './problem-list.ts';
import { listedNames, quoted } from './text-forms.ts';

type ParsedMap = YAMLMap.Parsed;
type ParsedPair = Pair<ParsedNode, ParsedNode | null>;

const KEY = 'template';
/** The mappings that are merged key by key instead of being replaced as a whole. */
const MERGED: ReadonlySet<string> = new Set(['parameters', 'parameters-on', 'operations', 'utilization', 'when']);

export function expandTemplates(root: ParsedNode, problems: ProblemList): ParsedNode {
  const top = isMap(root) ? root : null;
  const templates = mapOf(entryOf(top, 'templates'));
  const resources = mapOf(entryOf(top, 'resources'));
  if (!top || !resources) return root;
  if (templates?.range) problems.readsOften({ start: templates.range[0], end: templates.range[1] });
  const writer = new TemplateWriter(templates, problems);
  return withValue(
    top,
    'resources',
    withValues(resources, (resource) => writer.resource(resource)),
  );
}

class TemplateWriter {
  readonly #templates: ReadonlyMap<string, ParsedMap | null>;
  readonly #problems: ProblemList;
  /** The number of entries expanded so far. It is limited because a few templates can expand to a huge result. */
  #count = 0;

  constructor(templates: ParsedMap | null, problems: ProblemList) {
    this.#templates = new Map(
      (templates?.items ?? []).flatMap((pair) => {
        const name = textOf(pair.key);
        return name === null ? [] : [[name, mapOf(pair.value)]];
      }),
    );
    this.#problems = problems;
  }

  /** Expands a resource, including its group members or its cloned primitive. */
  resource(map: ParsedMap): ParsedMap {
    const own = entryOf(map, KEY) === undefined ? map : this.#written(map);
    const members = mapOf(entryOf(own, 'group'));
    const withMembers = members
      ? withValue(
          own,
          'group',
          withValues(members, (member) => this.resource(member)),
        )
      : own;
    const copied = mapOf(entryOf(withMembers, 'primitive'));
    return copied ? withValue(withMembers, 'primitive', this.resource(copied)) : withMembers;
  }

  #written(map: ParsedMap): ParsedMap {
    const named = entryOf(map, KEY);
    const name = textOf(named);
    const template = name === null ? undefined : this.#templates.get(name);
    if (template) {
      this.#count += sizeOf(template);
      if (this.#count <= LIMITS.templateEntries) return merged(map, template);
    }
    // Leave the resource unexpanded if its template name or the template itself is malformed. Schema validation reports
    // both cases.
    if (name === null || template === null) return map;
    const [start = 0, end = 1] = named?.range ?? [];
    this.#problems.report({ start, end }, template ? tooLarge() : this.#unknown(name));
    return map;
  }

  #unknown(name: string) {
    const known = [...this.#templates.keys()];
    const near = nearestWord(name, known);
    return {
      code: 'NYX_CONFIG_UNKNOWN_REFERENCE',
      message: t`\`template\` refers to the unknown template ${quoted(name)}`,
      allowed: known.length === 0 ? t`a template name (no templates are defined)` : listedNames(known),
      remedy: near === null ? t`Correct the name, or add it under \`templates\`.` : t`Did you mean ${quoted(near)}?`,
    } as const;
  }
}

const tooLarge = () =>
  ({
    code: 'NYX_CONFIG_TOO_LARGE',
    message: t`the expanded templates are too large`,
    allowed: t`at most ${LIMITS.templateEntries} template entries, counted once per resource that uses them`,
    remedy: t`Make the templates smaller, or use them in fewer resources.`,
  }) as const;

const textOf = (node: unknown): string | null =>
  isScalar(node) && node.value !== null ? ((node as Scalar).source ?? String(node.value)) : null;

const mapOf = (node: ParsedNode | null | undefined): ParsedMap | null => (isMap(node) ? node : null);

const pairOf = (map: ParsedMap | null, key: string): ParsedPair | undefined =>
  map?.items.find((pair) => textOf(pair.key) === key);

/** Returns the value of a key, or `undefined` if the key is absent. */
const entryOf = (map: ParsedMap | null, key: string): ParsedNode | null | undefined => pairOf(map, key)?.value;

/** Returns a mapping with the same source position and different entries. */
function withItems(map: ParsedMap, items: readonly ParsedPair[]): ParsedMap {
  const copy = new YAMLMap() as unknown as ParsedMap;
  copy.items = [...items];
  copy.range = map.range;
  return copy;
}

const withPairValue = (pair: ParsedPair, value: ParsedNode): ParsedPair =>
  Object.assign(Object.create(Object.getPrototypeOf(pair)), pair, { value });

const withValue = (map: ParsedMap, key: string, value: ParsedNode): ParsedMap =>
  withItems(
    map,
    map.items.map((pair) => (textOf(pair.key) === key ? withPairValue(pair, value) : pair)),
  );

const withValues = (map: ParsedMap, change: (value: ParsedMap) => ParsedMap): ParsedMap =>
  withItems(
    map,
    map.items.map((pair) => (isMap(pair.value) ? withPairValue(pair, change(pair.value)) : pair)),
  );

/** Merges a template with a resource's own entries, which take precedence. The `template` key is dropped. */
function merged(own: ParsedMap, template: ParsedMap): ParsedMap {
  const inherited = template.items.filter((pair) => pairOf(own, textOf(pair.key) ?? '') === undefined);
  const written = own.items.flatMap((pair) => {
    const key = textOf(pair.key) ?? '';
    const base = mapOf(entryOf(template, key));
    if (key === KEY) return [];
    return [MERGED.has(key) && isMap(pair.value) && base ? withPairValue(pair, merged(pair.value, base)) : pair];
  });
  return withItems(own, [...inherited, ...written]);
}

function sizeOf(map: ParsedMap): number {
  return map.items.reduce((sum, { value }) => sum + 1 + (isMap(value) ? sizeOf(value) : 0), 0);
}
