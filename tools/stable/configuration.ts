/** Reads the keys, values and defaults of the configuration file from the schema and the code that interpret it. */
import { isDeepStrictEqual } from 'node:util';
import { toConfiguration } from '../../packages/config/src/document/to-configuration.ts';
import { DocumentSchema, type DocumentValue } from '../../packages/config/src/schema/document-schema.ts';
import { type SchemaNode, schemaNode } from '../../packages/config/src/schema/schema-vocabulary.ts';
import { ABSENT, type Lines } from './baseline.ts';

export const CONFIGURATION_SCHEMA = schemaNode(DocumentSchema);

/** Every kind of resource has the same schema under these keys, so the baseline lists it once. */
const SHARED_SECTIONS = ['operations'];

const isStable = (schema: SchemaNode): boolean =>
  !('not' in schema) && !('description' in schema && /\bExperimental\b/.test(String(schema.description)));

const variantsOf = (schema: SchemaNode): readonly SchemaNode[] =>
  isStable(schema) ? (schema.anyOf?.flatMap(variantsOf) ?? [schema]) : [];

const elementOf = ({ items, patternProperties = {} }: SchemaNode): SchemaNode | undefined =>
  items ?? Object.values(patternProperties)[0];

/** Describes the values that `schema` accepts. In a path, `[]` is any entry, and `[KEY]` the variant that has this key. */
export function* configurationLines(parent: string, schema: SchemaNode): Lines {
  for (const variant of variantsOf(schema)) {
    const { type = 'any', properties = {}, required = [], nyx } = variant;
    const path = nyx?.chosenBy ? `${parent}[${nyx.chosenBy}]` : parent;
    yield [`input ${path}`, ...(variant.const === undefined ? [type].flat() : [JSON.stringify(variant.const)])];
    for (const [keyword, value] of Object.entries({ ...variant, ...nyx }))
      if (/^(min|max)/.test(keyword)) yield [`limit ${path} ${keyword}`, String(value)];
    const element = elementOf(variant);
    if (element) yield* configurationLines(`${path}[]`, element);
    for (const [key, part] of Object.entries(properties).filter(([, each]) => isStable(each))) {
      if (!required.includes(key)) yield [`input ${path}.${key}`, ABSENT];
      if (SHARED_SECTIONS.includes(key)) yield [`input ${path}.${key}`, `file:${key}`];
      yield* configurationLines(SHARED_SECTIONS.includes(key) ? `file:${key}` : `${path}.${key}`, part);
    }
  }
}

const agent = 'ocf:heartbeat:Dummy';

/** Returns a file with each kind of section, and with as few keys as possible. The names appear in the baseline. */
const sampleDocument = (): DocumentValue => ({
  cluster: 'nyx',
  nodes: { NODE: { id: 1, links: ['10.0.0.1'] }, PEER: { id: 2, links: ['10.0.0.2'], votes: 1, maintenance: false } },
  listener: {},
  quorum: {},
  watchdog: {},
  witness: { backend: 'nyx', url: 'https://witness' },
  fencing: { DEVICE: { agent: 'fence_ipmilan' } },
  resources: {
    PRIMITIVE: { agent, operations: { monitor: { interval: '10s' } } },
    CLONE: { clone: {}, primitive: { agent } },
    PROMOTABLE: { promotable: {}, primitive: { agent } },
  },
  constraints: [
    { locate: 'PRIMITIVE', prefer: 'NODE' },
    { colocate: 'PRIMITIVE', with: 'CLONE' },
    { separate: 'PRIMITIVE', from: 'PROMOTABLE' },
    { order: ['CLONE', 'PRIMITIVE'] },
  ],
  options: {},
  defaults: {},
  alerts: { ALERT: { to: 'webhook', webhook: 'https://chat' } },
});

type Section = Record<string, unknown>;
interface OmittedKey {
  readonly path: readonly string[];
  readonly section: Section;
  readonly key: string;
  readonly schema: SchemaNode;
}

const isSection = (value: unknown): value is Section => typeof value === 'object' && value !== null;
const leavesOf = (value: unknown): unknown[] => (isSection(value) ? Object.values(value).flatMap(leavesOf) : [value]);

function* omittedKeys(section: unknown, schema: SchemaNode, path: readonly string[]): Generator<OmittedKey> {
  if (!isSection(section)) return;
  const type = Array.isArray(section) ? 'array' : 'object';
  const variant = variantsOf(schema).find(
    (each) => each.type === type && (each.required ?? []).every((key) => key in section),
  );
  for (const [key, part] of Object.entries(variant?.properties ?? {}))
    if (key in section) yield* omittedKeys(section[key], part, [...path, key]);
    else yield { path, section, key, schema: part };
  const element = variant && elementOf(variant);
  if (!element) return;
  for (const [key, value] of Object.entries(section)) {
    // A constraint has no name, so its first key stands for it.
    const [name = key] = type === 'array' && isSection(value) ? Object.keys(value) : [];
    yield* omittedKeys(value, element, [...path, name]);
  }
}

/** Returns the values that could be the default of a key. Times are left out, because their defaults may change. */
const candidatesFor = (schema: SchemaNode, known: readonly unknown[]): readonly unknown[] =>
  variantsOf(schema).flatMap(({ const: word, type, minimum = -Infinity, maximum = Infinity, nyx }) => {
    if (word !== undefined) return [word];
    if (type === 'boolean') return [true, false];
    if (type === 'integer')
      return known.filter((each) => typeof each === 'number' && each >= minimum && each <= maximum);
    return nyx?.form === 'path' ? known.filter((each) => typeof each === 'string') : [];
  });

/**
 * Returns the default of each key, by its path: the only value that gives the same configuration as omitting the key.
 * So the result depends on no internal name. It lacks the defaults that Nyx chooses later, for example by the agent.
 */
export function configurationDefaults(): Record<string, unknown> {
  const document = sampleDocument();
  const expected = toConfiguration(sampleDocument());
  const known = [...new Set(leavesOf(expected))];
  const defaults: Record<string, unknown> = {};
  for (const { path, section, key, schema } of [...omittedKeys(document, CONFIGURATION_SCHEMA, [])]) {
    const matches = candidatesFor(schema, known).filter((value) => {
      section[key] = value;
      // The conversion caches its result for each object.
      return isDeepStrictEqual(toConfiguration(structuredClone(document)), expected);
    });
    delete section[key];
    if (matches.length === 1) defaults[[...path, key].join('.')] = matches[0];
  }
  return defaults;
}
