/** Building blocks for the message schemas. */
import { type TSchema, Type } from 'typebox';

export const Nullable = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);
export const OneOf = <const Values extends readonly string[]>(...values: Values) =>
  Type.Unsafe<Values[number]>(Type.Union(values.map((value) => Type.Literal(value))));
export const Name = Type.String({ minLength: 1, maxLength: 256 });
export const Count = Type.Integer({ minimum: 0 });
export const Texts = Type.Record(Type.String(), Type.String());

/** Identifies the group membership that a message belongs to; see `sync/epoch.ts`. */
export const Epoch = Type.String();
