/**
 * Turns the schema of a response into the one that clients get. Nyx's own schemas are closed, because they also validate
 * messages between nodes. A client must accept the fields and values of a later release.
 */
import { STABLE_FIELDS } from '@nyx/foundation/stable-interfaces';

/** The keywords of JSON Schema that give the OpenAPI document its structure. */
export interface JsonSchema {
  readonly [keyword: string]: unknown;
  readonly $ref?: string;
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: boolean | JsonSchema;
  /** The values that this release sends, as in the Zalando RESTful API guidelines. */
  readonly 'x-extensible-enum'?: readonly unknown[];
}

export const stability = (isStable: boolean) => ({ 'x-stability': isStable ? 'stable' : 'unstable' });

const isStringEnum = (schema: JsonSchema): boolean => schema.enum?.every((value) => typeof value === 'string') ?? false;

/** Merges a union of string constants into one enumeration, and keeps their descriptions. */
function withOneEnum(schema: JsonSchema): JsonSchema {
  const { anyOf = [], ...rest } = schema;
  const constants = anyOf.filter(isStringEnum);
  if (constants.length === 0) return schema;
  const described = constants.flatMap((each) => (each.description ? [[each.enum?.join(), each.description]] : []));
  const merged = {
    enum: constants.flatMap((each) => each.enum),
    ...(described.length > 0 && { 'x-enumDescriptions': Object.fromEntries(described) }),
  };
  const others = anyOf.filter((each) => !isStringEnum(each));
  return { ...rest, ...(others.length === 0 ? merged : { anyOf: [merged, ...others] }) };
}

/**
 * Returns a copy of `own` that allows further fields and values, and has the stability of each field. `owner` is the name of
 * the schema, or the ID of its operation.
 */
export function publishedSchema(own: JsonSchema, owner: string, parent = ''): JsonSchema {
  const schema = withOneEnum(own);
  if (isStringEnum(schema)) {
    const { enum: values = [], ...rest } = schema;
    return { ...rest, type: 'string', 'x-extensible-enum': values };
  }
  const inner = (part: JsonSchema): JsonSchema => publishedSchema(part, owner, parent);
  const field = ([name, part]: [string, JsonSchema]): [string, JsonSchema] => {
    const path = `${parent}${name}.`;
    const isStable = STABLE_FIELDS[owner]?.some((each) => `${each}.`.startsWith(path)) ?? false;
    return [name, { ...publishedSchema(part, owner, path), ...stability(isStable) }];
  };
  const { anyOf, items, properties, additionalProperties, ...rest } = schema;
  return {
    ...rest,
    ...(anyOf && { anyOf: anyOf.map(inner) }),
    ...(items && { items: inner(items) }),
    ...(properties && { properties: Object.fromEntries(Object.entries(properties).map(field)) }),
    ...(typeof additionalProperties === 'object' && { additionalProperties: inner(additionalProperties) }),
  };
}
