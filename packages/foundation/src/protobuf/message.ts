/**
 * Encodes and decodes protobuf messages, each described by a table of its fields.
 *
 *     const RingId = message({ seq: [1, uint64], representative: [2, uint32] });
 *     const bytes = RingId.encode({ seq: 7, representative: 1 });
 *
 * Each table mirrors a `.proto` file, which serves as documentation and for clients in other languages. A decoded
 * message has all its fields: a missing one is 0, '', false, empty, or `null` for a nested message. Unknown fields are
 * skipped.
 */
import protobuf, { type Reader, type Writer } from 'protobufjs/minimal.js';
import { type ElementType, type FieldType, LENGTH_DELIMITED, readWithin } from './field-types.ts';

/** A writer that is reused to avoid reallocating its buffer. Null during an encode, and after a failed one. */
let idleWriter: Writer | null = null;
/**
 * After a message larger than this, the protobuf writer is discarded instead of reused, so that its buffer is freed.
 */
const KEPT_BYTES_MAX = 256 * 1024;

type Alternative = { readonly type: string };

/** Maps each field name to its number and type. Fields are listed in the order of their numbers. */
type Fields = Readonly<Record<string, readonly [number, FieldType<unknown>] | OneOf<Alternative>>>;
type FieldValue<Field> =
  Field extends OneOf<infer Value>
    ? Value | null
    : Field extends readonly [number, FieldType<infer Value>]
      ? Value
      : never;

type Messages = Readonly<Record<string, readonly [number, Message<object>]>>;
type AlternativeValue<Table> = {
  [Type in keyof Table]: Table[Type] extends readonly [number, Message<infer Value>]
    ? { readonly type: Type } & Value
    : never;
}[keyof Table];

/** The TypeScript type of a decoded message. */
export type ValueOf<Described> = Described extends Message<infer Value> ? Value : never;

/** Defines a message with the given fields. */
export const message = <const Table extends Fields>(
  fields: Table,
): Message<{ readonly [Name in keyof Table]: FieldValue<Table[Name]> }> => new Message(fields);

/**
 * Defines a `oneof` field, whose value names the chosen message in `type`. If several alternatives were encoded, the
 * last one wins.
 */
export const oneOf = <const Table extends Messages>(
  messages: Table,
): OneOf<Extract<AlternativeValue<Table>, Alternative>> => new OneOf(messages);

interface Field {
  readonly name: string;
  readonly tag: number;
  readonly type: FieldType<unknown>;
}

const fieldOf = (name: string, number: number, type: FieldType<unknown>): Field => ({
  name,
  tag: number * 8 + type.wireType,
  type,
});

export class Message<Value extends object> implements ElementType<Value | null> {
  readonly wireType = LENGTH_DELIMITED;
  readonly absent = null;
  readonly #table: Fields;
  /** The fields in the order of their numbers. A `oneof` counts as one field. */
  readonly #fields: readonly Field[];
  /** All decodable fields, indexed by tag. */
  readonly #byTag: Field[] = [];
  /** The message with every field at its default value. */
  readonly #empty: Readonly<Record<string, unknown>>;

  /** If the message is part of a `oneof`, `alternative` holds the `type` that its decoded values carry. */
  constructor(table: Fields, alternative: Alternative | null = null) {
    this.#table = table;
    this.#fields = Object.entries(table).map(([name, described]) => {
      if (described instanceof OneOf) {
        for (const { tag, type } of described.fields) this.#byTag[tag] = { name, tag, type };
        return { name, tag: 0, type: described };
      }
      const field = fieldOf(name, ...described);
      this.#byTag[field.tag] = field;
      return field;
    });
    this.#empty = { ...alternative, ...Object.fromEntries(this.#fields.map(({ name, type }) => [name, type.absent])) };
  }

  /**
   * Returns the encoded message, in memory that later calls do not overwrite. A number outside its field's integer type
   * is silently encoded as a different number. A value of the wrong type may throw a TypeError.
   */
  encode(value: Value): Uint8Array {
    const writer = idleWriter ?? protobuf.Writer.create();
    idleWriter = null;
    this.#writeFields(writer, value);
    const encoded = writer.finish();
    if (encoded.length <= KEPT_BYTES_MAX) idleWriter = writer.reset();
    return encoded;
  }

  /** Decodes a message. Its byte fields share memory with `encoded`. Throws an Error if the input is malformed. */
  decode(encoded: Uint8Array): Value {
    const reader = new protobuf.Reader(encoded);
    const contents = { ...this.#empty };
    while (reader.pos < reader.len) this.#readField(reader, contents);
    return contents as Value;
  }

  /** Returns a copy of this definition for use as the `oneof` alternative named `type`. */
  as(type: string): Message<Value> {
    return new Message(this.#table, { type });
  }

  isAbsent(value: Value | null): boolean {
    return value === null;
  }

  write(writer: Writer, tag: number, value: Value): void {
    this.writeContent(writer.uint32(tag), value);
  }

  writeContent(writer: Writer, value: Value): void {
    writer.fork();
    this.#writeFields(writer, value);
    writer.ldelim();
  }

  read(reader: Reader): Value {
    const contents = { ...this.#empty };
    readWithin(reader, () => this.#readField(reader, contents));
    return contents as Value;
  }

  #writeFields(writer: Writer, value: Value): void {
    const contents = value as Readonly<Record<string, unknown>>;
    for (const { name, tag, type } of this.#fields) {
      const content = contents[name];
      if (!type.isAbsent(content)) type.write(writer, tag, content);
    }
  }

  #readField(reader: Reader, contents: Record<string, unknown>): void {
    const tag = reader.tag();
    const field = this.#byTag[tag];
    if (field) contents[field.name] = field.type.read(reader, contents[field.name]);
    else reader.skipType(tag & 7, 0, tag >>> 3);
  }
}

class OneOf<Value extends Alternative> implements FieldType<Value | null> {
  readonly wireType = LENGTH_DELIMITED;
  readonly absent = null;
  readonly #fields: ReadonlyMap<string, Field>;

  constructor(messages: Messages) {
    this.#fields = new Map(
      Object.entries(messages).map(([name, [number, type]]) => [name, fieldOf(name, number, type.as(name))]),
    );
  }

  get fields(): Iterable<Field> {
    return this.#fields.values();
  }

  isAbsent(value: Value | null): boolean {
    return value === null;
  }

  write(writer: Writer, _tag: number, value: Value): void {
    const field = this.#fields.get(value.type);
    if (!field) throw new TypeError(`unknown oneof alternative ${value.type}`);
    field.type.write(writer, field.tag, value);
  }

  read(): never {
    throw new TypeError(
      'a protobuf oneof cannot be read directly; it must be decoded through the tags of its alternatives',
    );
  }
}
