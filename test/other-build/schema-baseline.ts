/** Lists the schemas of the safety data and of the messages, one line for each field, for the committed baseline. */
import { join } from 'node:path';
import { MESSAGE_SCHEMAS } from '../../packages/crm/src/replicated/messages/messages.ts';
import { ClusterState } from '../../packages/crm/src/replicated/state/cluster-state.ts';

export const BASELINE_FILE = join(import.meta.dirname, 'schemas.txt');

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

/** Returns the content that {@link BASELINE_FILE} must have. */
export function currentSchemas(): string {
  const schemas = { state: ClusterState, ...MESSAGE_SCHEMAS };
  const lines = Object.entries(schemas).flatMap(([name, schema]) => linesOf(schema as Schema, name));
  return `${[...new Set(lines)].sort().join('\n')}\n`;
}
