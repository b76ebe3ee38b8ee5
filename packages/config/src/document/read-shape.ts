/**
 * Validates parsed YAML against a schema: the keys and the type of each value. References are not checked here.
 *
 * An invalid value is reported and left out of the result, so that the rest can still be checked.
 */

import { nearestWord, t } from '@nyx/foundation';
import { isAlias, isMap, isScalar, isSeq, type ParsedNode, type Scalar, type YAMLMap, type YAMLSeq } from 'yaml';
import type { SchemaNode, SchemaRule } from '../schema/schema-vocabulary.ts';
import type { Place } from './document-text.ts';
import { type Path, type Places, showPath } from './places.ts';
import type { DocumentProblem } from './problem.ts';
import type { ProblemList } from './problem-list.ts';
import { allowedWords, foundWords, joinedWithOr, variantsOf } from './schema-words.ts';
import { formProblem, quoted } from './text-forms.ts';

/** Collects the positions and the problems during schema validation. */
export interface ShapeReading {
  readonly places: Places;
  readonly problems: ProblemList;
  /** The highest feature level among the keys and values read so far. */
  featureLevel: number;
  /** Returns a better description for an invalid entry, if the entry would be valid with another indentation. */
  readonly misindented?: (path: Path) => Pick<DocumentProblem, 'message' | 'remedy'> | null;
}

function noteUse({ nyx }: SchemaNode, reading: ShapeReading): void {
  reading.featureLevel = Math.max(reading.featureLevel, nyx?.since ?? 1);
}

/** Validates `node` against `schema` and returns its value, or `undefined` if no part of it is valid. */
export function readShape(node: ParsedNode | null, schema: SchemaNode, path: Path, reading: ShapeReading): unknown {
  if (isAlias(node)) {
    reading.problems.report(placeOf(node, path, reading), {
      code: 'NYX_CONFIG_ALIAS',
      message: t`${nameOf(path)} is a YAML alias (${quoted(`*${node.source}`)}), which is not supported`,
      allowed: t`literal values`,
      remedy: t`Write the value here. Put settings that apply to all resources under \`defaults\`.`,
    });
    return undefined;
  }
  noteUse(schema, reading);
  const variants = variantsOf(schema);
  const mappings = variants.filter((variant) => variant.type === 'object');
  const list = variants.find((variant) => variant.type === 'array');
  if (mappings.length > 0 && (isMap(node) || (isNothing(node) && onlyOfType(variants, 'object')))) {
    return readOneMapping(node, mappings, path, reading);
  }
  if (list && (isSeq(node) || (isNothing(node) && onlyOfType(variants, 'array')))) {
    return readList(isSeq(node) ? node : null, list, path, reading);
  }
  if (isScalar(node) && node.value !== null) return readScalar(node, schema, path, reading);
  return wrongType(node, schema, path, reading);
}

const isNothing = (node: ParsedNode | null): boolean => node === null || (isScalar(node) && node.value === null);

/** True if the schema allows only this collection type (or literals), so an empty value means an empty collection. */
const onlyOfType = (variants: readonly SchemaNode[], type: string): boolean =>
  variants.every((variant) => variant.const !== undefined || variant.type === type);

const nameOf = (path: Path): string => (path.length === 0 ? t`the configuration` : `\`${showPath(path)}\``);

/** The name of a value costs more than its check, so only an invalid value gets one. */
const namedProblem = (text: string, rule: SchemaRule, name: () => string): DocumentProblem | null =>
  formProblem(text, rule, '') && formProblem(text, rule, name());

function placeOf(node: ParsedNode | null, path: Path, reading: ShapeReading): Place {
  if (node === null || isNothing(node)) return reading.places.key(path);
  const start = node.range?.[0] ?? 0;
  return { start, end: Math.max(start + 1, node.range?.[1] ?? 0) };
}

function wrongType(node: ParsedNode | null, schema: SchemaNode, path: Path, reading: ShapeReading): undefined {
  const nothing = isNothing(node);
  reading.problems.report(placeOf(node, path, reading), {
    code: 'NYX_CONFIG_WRONG_TYPE',
    message: nothing ? t`${nameOf(path)} has no value` : t`${nameOf(path)} cannot be ${foundWords(node)}`,
    allowed: allowedWords(schema),
    remedy: remedyForType(node, schema),
    ...reading.misindented?.(path),
  });
  return undefined;
}

function remedyForType(node: ParsedNode | null, schema: SchemaNode): string {
  if (isNothing(node)) return t`Write a value after the colon (\`""\` for an empty string), or remove the key.`;
  const variants = variantsOf(schema);
  if (!isScalar(node)) return t`Use an allowed value.`;
  if (typeof node.value !== 'string' && variants.some((variant) => variant.type === 'string')) {
    return t`Quote the value if it is meant as a string: ${quoted(JSON.stringify(node.source ?? String(node.value)))}.`;
  }
  if (typeof node.value === 'string' && variants.some((variant) => variant.type === 'boolean')) {
    return t`Write ${quoted(String(/^(y|yes|on|t)/i.test(node.value)))}.`;
  }
  return t`Use an allowed value.`;
}

/** Reads a mapping. If the schema has several variants, a distinguishing key selects one. */
function readOneMapping(
  node: ParsedNode | null,
  schemas: readonly SchemaNode[],
  path: Path,
  reading: ShapeReading,
): unknown {
  const map = isMap(node) ? node : null;
  const chosen = schemas.length === 1 ? schemas[0] : chooseVariant(map, schemas);
  if (!chosen) return reportNoVariant(schemas, path, reading);
  noteUse(chosen, reading);
  if (chosen.nyx?.notYet !== undefined) return reportNotYet(map, chosen, path, reading);
  return chosen.patternProperties ? readEntries(map, chosen, path, reading) : readMapping(map, chosen, path, reading);
}

/**
 * Selects the variant whose distinguishing key is present or misspelled. The last match wins, because a cloned group
 * has both `clone` and `group`.
 */
function chooseVariant(map: YAMLMap.Parsed | null, schemas: readonly SchemaNode[]): SchemaNode | undefined {
  const keys = (map?.items ?? []).map((pair) => keyText(pair.key) ?? '');
  const named = schemas.findLast((schema) => schema.nyx?.chosenBy !== undefined && keys.includes(schema.nyx.chosenBy));
  if (named) return named;
  const known = new Set(schemas.flatMap((schema) => Object.keys(schema.properties ?? {})));
  const unknown = keys.filter((key) => !known.has(key));
  return schemas.find((schema) => unknown.some((key) => nearestWord(key, [schema.nyx?.chosenBy ?? '']) !== null));
}

const usable = (schemas: readonly SchemaNode[]): readonly string[] =>
  schemas.flatMap((schema) =>
    schema.nyx?.chosenBy === undefined || schema.nyx.notYet !== undefined ? [] : [quoted(schema.nyx.chosenBy)],
  );

function reportNoVariant(schemas: readonly SchemaNode[], path: Path, reading: ShapeReading): undefined {
  const keys = usable(schemas);
  reading.problems.report(reading.places.key(path), {
    code: 'NYX_CONFIG_MISSING_KEY',
    message:
      keys.length > 1
        ? t`${nameOf(path)} needs one of the keys ${keys.join(', ')} to define its type`
        : t`${nameOf(path)} needs the key ${keys.join(', ')} to define its type`,
    allowed: joinedWithOr(keys),
    remedy: t`Add ${joinedWithOr(keys)}.`,
    ...reading.misindented?.(path),
  });
  return undefined;
}

function reportNotYet(map: YAMLMap.Parsed | null, schema: SchemaNode, path: Path, reading: ShapeReading): undefined {
  const key = map?.items.find((pair) => keyText(pair.key) === schema.nyx?.chosenBy)?.key;
  reading.problems.report(key ? placeOf(key, path, reading) : reading.places.key(path), {
    code: 'NYX_CONFIG_NOT_YET',
    message: t`${nameOf(path)} is ${schema.nyx?.notYet?.() ?? ''}, which this version of Nyx does not support`,
    remedy: t`Remove ${nameOf(path)}, or comment out its lines with \`#\`.`,
  });
  return undefined;
}

const keyText = (key: unknown): string | null =>
  isScalar(key) && key.value !== null ? ((key as Scalar).source ?? String(key.value)) : null;

/** Calls `each` for every entry of a mapping. Reports and skips duplicate keys and keys that are not scalars. */
function forEachEntry(
  map: YAMLMap.Parsed | null,
  path: Path,
  reading: ShapeReading,
  each: (key: string, value: ParsedNode | null, keyPlace: Place) => void,
): void {
  const seen = new Map<string, Place>();
  for (const pair of map?.items ?? []) {
    const key = keyText(pair.key);
    const place = placeOf(pair.key, path, reading);
    if (key === null) {
      reading.problems.report(place, {
        code: 'NYX_CONFIG_WRONG_TYPE',
        message: t`a key of ${nameOf(path)} is ${foundWords(pair.key)}`,
        allowed: t`a string`,
        remedy: t`Write a plain word before the colon.`,
      });
    } else if (seen.has(key)) {
      reading.problems.report(place, {
        code: 'NYX_CONFIG_DUPLICATE_KEY',
        message: t`the key ${quoted(key)} appears twice in ${nameOf(path)}`,
        remedy: t`Merge the two entries into one.`,
      });
    } else {
      seen.set(key, place);
      each(key, pair.value, place);
    }
  }
}

/** Reads a mapping with user-defined keys. Entries with invalid names are kept, because others may refer to them. */
function readEntries(map: YAMLMap.Parsed | null, schema: SchemaNode, path: Path, reading: ShapeReading): unknown {
  checkCount(map, { max: schema.maxProperties }, path, reading);
  const [valueSchema = {}] = Object.values(schema.patternProperties ?? {});
  const entries: [string, unknown][] = [];
  forEachEntry(map, path, reading, (key, node, keyPlace) => {
    const entryPath = [...path, key];
    recordPlaces(entryPath, keyPlace, node, reading);
    const problem = namedProblem(key, { form: schema.nyx?.keys ?? 'identifier' }, () => t`a name in ${nameOf(path)}`);
    if (problem) reading.problems.report(keyPlace, problem);
    entries.push([key, readShape(node, valueSchema, entryPath, reading)]);
  });
  // `fromEntries` defines own properties, so a key such as `__proto__` cannot change the prototype.
  return Object.fromEntries(entries);
}

function recordPlaces(path: Path, key: Place | null, node: ParsedNode | null, reading: ShapeReading): void {
  const fallback = key ?? reading.places.value(path);
  reading.places.record(path, key, node === null || isNothing(node) ? fallback : placeOf(node, path, reading));
}

function readMapping(map: YAMLMap.Parsed | null, schema: SchemaNode, path: Path, reading: ShapeReading): unknown {
  const properties = schema.properties ?? {};
  const entries: [string, unknown][] = [];
  const meant = new Set<string>();
  forEachEntry(map, path, reading, (key, node, keyPlace) => {
    const property = Object.hasOwn(properties, key) ? properties[key] : undefined;
    if (!property) {
      const near = reportUnknownKey(key, schema, keyPlace, path, reading);
      if (near !== null) meant.add(near);
      return;
    }
    const entryPath = [...path, key];
    recordPlaces(entryPath, keyPlace, node, reading);
    meant.add(key);
    const value = readShape(node, property, entryPath, reading);
    if (value !== undefined) entries.push([key, value]);
  });
  for (const key of schema.required ?? []) {
    if (!meant.has(key)) reportMissingKey(key, properties[key] ?? {}, path, reading);
  }
  return Object.fromEntries(entries);
}

/** Reports an unknown key. Returns the known key that was probably intended, or `null`. */
function reportUnknownKey(
  key: string,
  schema: SchemaNode,
  place: Place,
  path: Path,
  reading: ShapeReading,
): string | null {
  const known = Object.keys(schema.properties ?? {});
  const { keysInstead = {} } = schema.nyx ?? {};
  const instead = Object.hasOwn(keysInstead, key) ? keysInstead[key]?.() : undefined;
  const near = instead === undefined ? nearestWord(key, known) : null;
  reading.problems.report(place, {
    code: 'NYX_CONFIG_UNKNOWN_KEY',
    message: t`unknown key ${quoted(key)} in ${nameOf(path)}`,
    allowed: known.join(', '),
    remedy: instead ?? (near === null ? t`Remove the key.` : t`Did you mean ${quoted(near)}?`),
    ...(instead === undefined && near === null && reading.misindented?.([...path, key])),
  });
  return near;
}

function reportMissingKey(key: string, schema: SchemaNode, path: Path, reading: ShapeReading): void {
  reading.problems.report(reading.places.key(path), {
    code: 'NYX_CONFIG_MISSING_KEY',
    message: t`${nameOf(path)} is missing the key ${quoted(key)}`,
    allowed: `${key}: ${allowedWords(schema)}`,
    remedy: t`Add the key ${quoted(key)}.`,
  });
}

/** Reports a mapping or a list with too few or too many entries. */
function checkCount(
  node: YAMLMap.Parsed | YAMLSeq.Parsed | null,
  { min = 0, max = Number.MAX_SAFE_INTEGER }: { readonly min?: number | undefined; readonly max?: number | undefined },
  path: Path,
  reading: ShapeReading,
): void {
  const count = node?.items.length ?? 0;
  if (count >= min && count <= max) return;
  const entries = (number: number): string => (number === 1 ? t`1 entry` : t`${number} entries`);
  reading.problems.report(placeOf(node, path, reading), {
    code: 'NYX_CONFIG_OUT_OF_RANGE',
    message: count === 1 ? t`${nameOf(path)} has 1 entry` : t`${nameOf(path)} has ${count} entries`,
    allowed: count < min ? t`at least ${entries(min)}` : t`at most ${entries(max)}`,
    remedy: count < min ? t`Add an entry.` : t`Remove entries.`,
  });
}

function readList(list: YAMLSeq.Parsed | null, schema: SchemaNode, path: Path, reading: ShapeReading): unknown {
  noteUse(schema, reading);
  const items = list?.items ?? [];
  checkCount(list, { min: schema.minItems, max: schema.maxItems }, path, reading);
  return items.map((item, index) => {
    const itemPath = [...path, index];
    recordPlaces(itemPath, null, item, reading);
    return readShape(item, schema.items ?? {}, itemPath, reading);
  });
}

/** Reads a scalar with the first schema variant that accepts it. */
function readScalar(node: Scalar.Parsed, schema: SchemaNode, path: Path, reading: ShapeReading): unknown {
  const variants = variantsOf(schema);
  const literal = variants.find((variant) => variant.const !== undefined && variant.const === node.value);
  const plain = variants.find((variant) => variant.const === undefined && takes(variant, node));
  noteUse(literal ?? plain ?? schema, reading);
  if (literal) return node.value;
  if (plain) return readPlain(node, plain, schema, path, reading);
  const literals = variants.flatMap((variant) => variant.const ?? []);
  if (literals.length === 0 || typeof node.value !== 'string') return wrongType(node, schema, path, reading);
  const near = nearestWord(node.value, literals);
  reading.problems.report(placeOf(node, path, reading), {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: t`${nameOf(path)} cannot be ${quoted(node.value)}`,
    allowed: allowedWords(schema),
    remedy: near === null ? t`Write one of the allowed values.` : t`Did you mean ${quoted(near)}?`,
  });
  return undefined;
}

/**
 * True if the YAML scalar's type fits the schema. A bare number is let through as a duration, so that a later check can
 * report the missing unit.
 */
function takes(schema: SchemaNode, node: Scalar.Parsed): boolean {
  if (schema.nyx?.form === 'verbatim') return true;
  if (schema.nyx?.form === 'duration' && typeof node.value === 'number') return true;
  if (schema.type === 'integer') return typeof node.value === 'number';
  return schema.type === typeof node.value;
}

function readPlain(
  node: Scalar.Parsed,
  schema: SchemaNode,
  whole: SchemaNode,
  path: Path,
  reading: ShapeReading,
): unknown {
  if (schema.type === 'boolean') return node.value;
  if (schema.type === 'integer') return readInteger(node, schema, whole, path, reading);
  const text = node.source ?? String(node.value);
  const problem = namedProblem(text, schema.nyx ?? {}, () => nameOf(path));
  if (problem) {
    const literals = variantsOf(whole).some((variant) => variant.const !== undefined);
    reading.problems.report(placeOf(node, path, reading), {
      ...problem,
      ...(literals ? { allowed: allowedWords(whole) } : {}),
    });
  }
  return problem ? undefined : text;
}

function readInteger(
  node: Scalar.Parsed,
  schema: SchemaNode,
  whole: SchemaNode,
  path: Path,
  reading: ShapeReading,
): unknown {
  const value = Number(node.value);
  if (Number.isInteger(value) && value >= (schema.minimum ?? -Infinity) && value <= (schema.maximum ?? Infinity)) {
    return value;
  }
  reading.problems.report(placeOf(node, path, reading), {
    code: 'NYX_CONFIG_OUT_OF_RANGE',
    message: t`${nameOf(path)} cannot be ${quoted(node.source ?? String(value))}`,
    allowed: allowedWords(whole),
    remedy: t`Write a number in that range.`,
  });
  return undefined;
}
