/** Lists the schemas of the safety data and of the messages, one line for each field, for the committed baseline. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MESSAGE_SCHEMAS } from '../../packages/crm/src/replicated/messages/messages.ts';
import { ClusterState } from '../../packages/crm/src/replicated/state/cluster-state.ts';

/** The schemas of the latest release. Users have stored this data, so lines are only ever added, at a release. */
const RELEASED_FILE = join(import.meta.dirname, 'schemas.txt');
/** The lines that the next release adds. */
export const ADDITIONS_FILE = join(import.meta.dirname, 'schema-additions.txt');
const ADDITIONS_HEADER = '# New since the latest release. Written by: pnpm compare build --accept';

/** The parts of JSON Schema that the listing follows. It prints all other keywords, such as limits. */
interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly description?: string;
  readonly isInformational?: true;
}

/** Names a variant of a discriminated union, so that a field cannot move to another variant unnoticed. */
function variantName({ properties = {} }: Schema): string {
  const discriminant = Object.values(properties).find((field) => 'const' in field);
  return discriminant ? `(${discriminant.const})` : '';
}

/** Returns `PATH TYPE LIMITS` for each value that `schema` accepts. `?` marks an optional field. */
export function linesOf(schema: Schema, path: string): readonly string[] {
  if (schema.isInformational) return [`${path} informational`];
  if (schema.anyOf) return schema.anyOf.flatMap((variant) => linesOf(variant, path + variantName(variant)));
  const { type, properties = {}, patternProperties = {}, required = [], items, description: _, ...limits } = schema;
  const limitWords = Object.entries(limits).map(([keyword, value]) => `${keyword}=${JSON.stringify(value)}`);
  return [
    [path, type ?? 'any', ...limitWords].join(' '),
    ...Object.entries(properties).flatMap(([key, field]) =>
      linesOf(field, `${path}.${key}${required.includes(key) ? '' : '?'}`),
    ),
    ...Object.values(patternProperties).flatMap((value) => linesOf(value, `${path}.*`)),
    ...(items ? linesOf(items, `${path}[]`) : []),
  ];
}

const pathOf = (line: string): string => line.replace(/ .*/, '');
const fieldOf = (line: string): string => pathOf(line).replace(/\([^()]*\)$/, '');

/**
 * Compares two listings. A break makes data of the release invalid: a line is gone, or one of its objects has a new
 * required field. New optional fields, values, variants and messages are only additions.
 */
export function compareSchemas(released: readonly string[], current: readonly string[]) {
  const [paths, fields] = [new Set(released.map(pathOf)), new Set(released.map(fieldOf))];
  const additions = [...new Set(current).difference(new Set(released))].sort();
  const isNewRequiredField = (field: string): boolean =>
    !fields.has(field) && paths.has(/^(.*)\.[\w-]+$/.exec(field)?.[1] ?? '');
  const breaks = [
    ...[...new Set(released).difference(new Set(current))].map((line) => `removed or changed: ${line}`),
    ...additions.filter((line) => isNewRequiredField(fieldOf(line))).map((line) => `new, but not optional: ${line}`),
  ];
  return { breaks, additions: `${[ADDITIONS_HEADER, ...additions].join('\n')}\n` };
}

/** Compares the working tree with the latest release. `additions` is the content that {@link ADDITIONS_FILE} must have. */
export function changesSinceRelease(): ReturnType<typeof compareSchemas> {
  const schemas = { state: ClusterState, ...MESSAGE_SCHEMAS };
  const current = Object.entries(schemas).flatMap(([name, schema]) => linesOf(schema as Schema, name));
  return compareSchemas(readFileSync(RELEASED_FILE, 'utf8').trimEnd().split('\n'), current);
}
