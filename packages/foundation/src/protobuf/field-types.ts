/** Protobuf field types, named as in a `.proto` file. The `protobufjs` library does the byte-level encoding. */
import protobuf, { type Reader, type Writer } from 'protobufjs/minimal.js';

// Without this, `protobufjs` decodes 64-bit numbers as objects of the `long` package.
protobuf.util.Long = undefined as never;
protobuf.configure();

/** How a field's values are encoded. */
export interface FieldType<Value> {
  /** The protobuf wire type, which determines how the length of the field's content is found. */
  readonly wireType: number;
  /** The default value, used when a decoded message lacks the field. */
  readonly absent: Value;
  /** True if the field is omitted from the encoding when it has this value. */
  isAbsent(value: Value): boolean;
  write(writer: Writer, tag: number, value: Value): void;
  /**
   * Reads the content after the tag. `before` is the value decoded so far, which matters if the field occurs more than
   * once.
   */
  read(reader: Reader, before: Value): Value;
}

/** A field type that can also be the element type of a repeated field. */
export interface ElementType<Value> extends FieldType<Value> {
  /** Writes the value without a tag. */
  writeContent(writer: Writer, value: Value): void;
}

const VARINT = 0;
const FIXED_64 = 1;
export const LENGTH_DELIMITED = 2;
const FIXED_32 = 5;

const scalar = <Value>(
  wireType: number,
  absent: Value,
  writeContent: (writer: Writer, value: Value) => void,
  read: (reader: Reader) => Value,
): ElementType<Value> => ({
  wireType,
  absent,
  isAbsent: (value) => Object.is(value, absent),
  writeContent,
  write: (writer, tag, value) => writeContent(writer.uint32(tag), value),
  read,
});

function safeInteger(value: number): number {
  if (!Number.isSafeInteger(value)) throw new RangeError(`${value} is not a safe integer`);
  return value;
}

export const uint32 = scalar(
  VARINT,
  0,
  (writer, value) => writer.uint32(value),
  (reader) => reader.uint32(),
);
/** A 64-bit integer limited to JavaScript's safe range. Decoding a larger value throws. */
export const uint64 = scalar(
  VARINT,
  0,
  (writer, value) => writer.uint64(value),
  (reader) => safeInteger(Number(reader.uint64())),
);
export const fixed32 = scalar(
  FIXED_32,
  0,
  (writer, value) => writer.fixed32(value),
  (reader) => reader.fixed32(),
);
export const double = scalar(
  FIXED_64,
  0,
  (writer, value) => writer.double(value),
  (reader) => reader.double(),
);
export const bool = scalar(
  VARINT,
  false as boolean,
  (writer, value) => writer.bool(value),
  (reader) => reader.bool(),
);
export const string = scalar(
  LENGTH_DELIMITED,
  '',
  (writer, value) => writer.string(value),
  (reader) => reader.stringVerify(),
);
/** A byte string. The decoded array shares memory with the encoded message. */
export const bytes: ElementType<Uint8Array> = {
  ...scalar<Uint8Array>(
    LENGTH_DELIMITED,
    new Uint8Array(0),
    (writer, value) => writer.bytes(value),
    (reader) => reader.bytes(),
  ),
  isAbsent: (value) => value.length === 0,
};

/**
 * An `optional` field, which is always encoded, even if it is 0 or empty. A missing field decodes as the default value.
 */
export const optional = <Value extends number | boolean | string | Uint8Array>(
  type: ElementType<Value>,
): FieldType<Value> => ({ ...type, isAbsent: () => false });

/** A `repeated` field. Numbers use proto3's packed encoding; unpacked numbers are not supported. */
export function list<Value>(element: ElementType<Value>): FieldType<readonly NonNullable<Value>[]> {
  type Values = readonly NonNullable<Value>[];
  const absent: Values = Object.freeze([]);
  const isPacked = element.wireType !== LENGTH_DELIMITED;
  /**
   * Returns the array to which the decoder appends the elements of a repeated field. Mutating it is safe, because only
   * the message being decoded refers to it.
   */
  const begun = (values: Values): NonNullable<Value>[] => (values === absent ? [] : (values as NonNullable<Value>[]));
  const next = (reader: Reader): NonNullable<Value> => element.read(reader, element.absent) as NonNullable<Value>;
  return {
    wireType: LENGTH_DELIMITED,
    absent,
    isAbsent: (values) => values.length === 0,
    write(writer, tag, values) {
      if (isPacked) writer.uint32(tag).fork();
      for (const value of values) {
        if (isPacked) element.writeContent(writer, value);
        else element.write(writer, tag, value);
      }
      if (isPacked) writer.ldelim();
    },
    read(reader, before) {
      const values = begun(before);
      if (isPacked) readWithin(reader, () => values.push(next(reader)));
      else values.push(next(reader));
      return values;
    },
  };
}

/**
 * Reads a length prefix, then calls `readNext` until that many bytes are consumed. Throws if the content has another
 * length.
 */
export function readWithin(reader: Reader, readNext: () => void): void {
  const outerEnd = reader.len;
  const end = reader.uint32() + reader.pos;
  if (end > outerEnd) throw new RangeError('a length prefix points past the end of the enclosing protobuf message');
  reader.len = end;
  while (reader.pos < end) readNext();
  if (reader.pos !== end)
    throw new RangeError('the length prefix of a protobuf field does not match the size of its content');
  reader.len = outerEnd;
}
