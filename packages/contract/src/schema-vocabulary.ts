/** The building blocks of the schemas in this package. */
import { type Static, type TProperties, type TSchema, type TSchemaOptions, Type } from 'typebox';

/** A field that is always present, but may be `null`. */
export const Nullable = <Schema extends TSchema>(schema: Schema, options: TSchemaOptions = {}) =>
  Type.Union([schema, Type.Null()], options);

/** An enumeration of strings. */
export const OneOf = (...words: readonly string[]) => Type.Union(words.map((word) => Type.Literal(word)));

/** An object that allows no other properties than the listed ones. */
export const Closed = <Properties extends TProperties>(properties: Properties, options: TSchemaOptions = {}) =>
  Type.Object(properties, { ...options, additionalProperties: false });

/** A closed object that has its own name in the API description, so that other schemas can refer to it. */
export const Named = <Properties extends TProperties>($id: string, properties: Properties) =>
  Closed(properties, { $id });

/** A reference to a named schema. Unlike `Type.Ref`, it keeps the static type. */
export const Ref = <Schema extends TSchema>(schema: Schema & { readonly $id?: string }) =>
  Type.Unsafe<Static<Schema>>(Type.Ref(String(schema.$id)));
