/**
 * Checks message tables against their `.proto` file. For random values, the table and `protobufjs` (which parses the
 * file) must produce the same bytes, and the table must decode those bytes back to the value.
 */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import protobuf from 'protobufjs';
import { expect } from 'vitest';
import type { Message } from '../src/protobuf/index.ts';

type Value = Readonly<Record<string, unknown>>;

const words = (name: string): string => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

const SCALARS: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  uint32: fc.oneof(fc.nat({ max: 300 }), fc.nat({ max: 0xffff_ffff })),
  uint64: fc.oneof(fc.nat({ max: 300 }), fc.maxSafeNat()),
  fixed32: fc.nat({ max: 0xffff_ffff }),
  double: fc.double({ noNaN: true }).map((value) => value + 0),
  bool: fc.boolean(),
  string: fc.oneof(fc.string({ maxLength: 90 }), fc.string({ unit: 'grapheme' })),
  bytes: fc.oneof(fc.uint8Array({ maxLength: 300 }), fc.constant(new Uint8Array(5000).fill(7))),
};

/** Generates random values of a message, in the shape that Nyx's tables use. */
function valuesOf(type: protobuf.Type): fc.Arbitrary<Value> {
  const single = type.fieldsArray.filter((field) => !field.partOf || field.partOf.isProto3Optional);
  const fields = single.map((field) => [field.name, fieldValues(field)] as const);
  const choices = type.oneofsArray
    .filter((oneof) => !oneof.isProto3Optional)
    .map((oneof) => [oneof.name, fc.option(fc.oneof(...oneof.fieldsArray.map(alternativeValues)))] as const);
  // In links.proto, a repeated field next to a oneof acts as one more alternative. Generate it empty whenever one of
  // the oneof's own alternatives is set.
  const lists = choices.length === 0 ? [] : single.filter((field) => field.repeated).map(({ name }) => [name, []]);
  const isChosen = (value: Value): boolean => choices.some(([name]) => value[name] !== null);
  const values: fc.Arbitrary<Value> = fc.record(Object.fromEntries([...fields, ...choices]));
  return values.map((value) => (isChosen(value) ? { ...value, ...Object.fromEntries(lists) } : value));
}

const alternativeValues = (field: protobuf.Field): fc.Arbitrary<Value> =>
  messageValues(field).map((value) => ({ type: words(field.name), ...value }));

function messageValues(field: protobuf.Field): fc.Arbitrary<Value> {
  if (!(field.resolve().resolvedType instanceof protobuf.Type)) throw new Error(`${field.fullName} is not a message`);
  return valuesOf(field.resolvedType as protobuf.Type);
}

function fieldValues(field: protobuf.Field): fc.Arbitrary<unknown> {
  const scalar = SCALARS[field.type];
  if (field.repeated) return fc.array(scalar ?? messageValues(field), { maxLength: 4 });
  return scalar ?? fc.option(messageValues(field));
}

/** Converts a value to the shape that `protobufjs` uses, where each oneof alternative is a separate field. */
function reference(type: protobuf.Type, value: Value): Value {
  const converted: Record<string, unknown> = {};
  for (const field of type.fieldsArray) {
    const { name, partOf } = field.resolve();
    const isAlternative = partOf && !partOf.isProto3Optional;
    const choice = isAlternative ? (value[partOf.name] as Value | null) : null;
    const content = isAlternative ? (choice?.type === words(name) ? choice : null) : value[name];
    const nested = field.resolvedType instanceof protobuf.Type ? field.resolvedType : null;
    if (nested === null || content === null) converted[name] = content;
    else if (Array.isArray(content)) converted[name] = content.map((each: Value) => reference(nested, each));
    else converted[name] = reference(nested, content as Value);
  }
  return converted;
}

/** Converts Buffers to plain Uint8Arrays, recursively, so that values can be compared. */
const plain = (value: unknown): unknown => {
  if (value instanceof Uint8Array) return Uint8Array.from(value);
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, plain(each)]));
};

/** Returns the names of a message type and of all message types nested in it. */
const namesWithin = (type: protobuf.Type): readonly string[] => [
  type.name,
  ...type.fieldsArray.flatMap((field) =>
    field.resolve().resolvedType instanceof protobuf.Type ? namesWithin(field.resolvedType as protobuf.Type) : [],
  ),
];

/**
 * Asserts that `messages`, keyed by name, match the `.proto` file, and that the file defines only these and their
 * nested types.
 */
export function expectAsInFile(path: string, messages: Readonly<Record<string, Message<object>>>): void {
  const { root, package: packageName } = protobuf.parse(readFileSync(path, 'utf8'));
  root.resolveAll();
  const types = Object.keys(messages).map((name) => root.lookupType(`${packageName}.${name}`));
  const all = root.lookup(packageName ?? '') as protobuf.Namespace;
  expect(new Set(types.flatMap(namesWithin))).toEqual(new Set(all.nestedArray.map(({ name }) => name)));
  for (const type of types) {
    const message = messages[type.name] as Message<object>;
    fc.assert(
      fc.property(valuesOf(type), (value) => {
        const encoded = type.encode(reference(type, value)).finish();
        expect(Buffer.from(message.encode(value)).toString('hex')).toBe(Buffer.from(encoded).toString('hex'));
        expect(plain(message.decode(encoded))).toEqual(plain(value));
      }),
      { numRuns: 200 },
    );
  }
}
