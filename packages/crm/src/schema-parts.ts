/** Building blocks for the schemas of messages and of the replicated state. Their types are derived from the schemas. */
import Type, { type Static, type TObject, type TProperties, type TSchema, type TUnsafe } from 'typebox';

/** Gives a schema another static type. Unlike `Type.Unsafe`, it does not copy the schema at startup. */
const typed = <Value>(schema: TSchema) => schema as TUnsafe<Value>;

export const Nullable = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);
export const OneOf = <const Values extends readonly string[]>(...values: Values) =>
  Type.Unsafe<Values[number]>(Type.Union(values.map((value) => Type.Literal(value))));
export const Name = Type.String({ minLength: 1, maxLength: 256 });
export const Count = Type.Integer({ minimum: 0 });
export const Texts = Type.Record(Type.String(), Type.String());

/** Identifies the group membership that a message belongs to; see `replicated/replica.ts`. */
export const Epoch = Type.String();
export const Text = Type.String();
export const Num = Type.Number();
export const Flag = Type.Boolean();
export const TextOrNull = Nullable(Text);
export const NumOrNull = Nullable(Num);
export const Table = <Value extends TSchema>(value: Value) => Type.Record(Text, value);

/** An array that is replaced as a whole, never changed in place. */
export const ReadonlyList = <Item extends TSchema>(item: Item) => typed<readonly Static<Item>[]>(Type.Array(item));

/** An object that is replaced as a whole, never changed in place. */
export const ReadonlyFields = <Fields extends TProperties>(fields: Fields) =>
  typed<Readonly<Static<TObject<Fields>>>>(Type.Object(fields));

/** A string that is one of `Known` if this release wrote it. Readers must allow for the values of later releases. */
export const OpenChoice = <Known extends string>() => typed<Known>(Type.String());

/**
 * Marks a new schema as informational: no decision about safety depends on its data. It may then contain unknown fields
 * at any depth. See "Data from a later release" in `docs/internals/crm/feature-levels.md`.
 */
export const Informational = <Schema extends TSchema>(schema: Schema): Schema =>
  Object.assign(schema, { isInformational: true });

/** Returns a copy of the schema, as plain JSON Schema, that refuses unknown fields except in informational parts. */
export const withoutUnknownFields = (schema: TSchema): TSchema => closed(schema) as TSchema;

function closed(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(closed);
  if (typeof part !== 'object' || part === null || 'isInformational' in part) return part;
  const copy = Object.fromEntries(Object.entries(part).map(([key, value]) => [key, closed(value)]));
  return copy.type === 'object' && 'properties' in copy ? { ...copy, additionalProperties: false } : copy;
}
