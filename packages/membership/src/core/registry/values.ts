/** Validates the registry's keys and values. The rules for keys and the integer types are those of Corosync's cmap. */
import { NyxError } from '@nyx/foundation';
import type { RegistryType, RegistryValue } from '../../registry-contract.ts';

const KEY_LENGTH_MIN = 3;
const KEY_LENGTH_MAX = 255;
export const VALUE_LENGTH_MAX = 4096;

const INVALID_IN_KEY = /[^\w.:/-]/g;
const DECIMAL = /^-?(\d{1,400}(\.\d{0,400})?|\.\d{1,400})(e[+-]?\d{1,4})?$/i;
const BASE64 = /^([A-Za-z\d+/]{4})*([A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/;

interface TypeRule {
  /** Describes the valid values, for error messages. */
  readonly expected: string;
  /** Returns `null` if the text is not a value of this type. */
  readonly parse: (text: string) => RegistryValue['value'] | null;
  readonly isInteger?: true;
}

function integer(bits: bigint, sign: 'signed' | 'unsigned'): TypeRule {
  const min = sign === 'signed' ? -(2n ** (bits - 1n)) : 0n;
  const max = min + 2n ** bits - 1n;
  return {
    expected: `an integer from ${min} to ${max}`,
    isInteger: true,
    parse(text) {
      const value = /^-?\d{1,30}$/.test(text) ? BigInt(text) : null;
      if (value === null || value < min || value > max) return null;
      return bits === 64n ? String(value) : Number(value);
    },
  };
}

const float = (bits: number, round: (value: number) => number): TypeRule => ({
  expected: `a finite ${bits}-bit floating-point number`,
  parse: (text) => (DECIMAL.test(text) && Number.isFinite(round(Number(text))) ? round(Number(text)) : null),
});

const RULES: Readonly<Record<RegistryType, TypeRule>> = {
  i8: integer(8n, 'signed'),
  u8: integer(8n, 'unsigned'),
  i16: integer(16n, 'signed'),
  u16: integer(16n, 'unsigned'),
  i32: integer(32n, 'signed'),
  u32: integer(32n, 'unsigned'),
  i64: integer(64n, 'signed'),
  u64: integer(64n, 'unsigned'),
  flt: float(32, Math.fround),
  dbl: float(64, Number),
  str: { expected: 'valid Unicode text', parse: (text) => (text.isWellFormed() ? text : null) },
  bin: { expected: 'base64 with padding', parse: (text) => (BASE64.test(text) ? text : null) },
  bool: { expected: 'true or false', parse: (text) => (text === 'true' || text === 'false' ? text === 'true' : null) },
};

const invalid = (message: string): NyxError => new NyxError('NYX_RING_REGISTRY_INVALID', message);
const quoted = (text: string): string => JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}...` : text);

function checkName(noun: string, name: string, lengthMin: number): string {
  if (name.length >= lengthMin && name.length <= KEY_LENGTH_MAX && name.search(INVALID_IN_KEY) < 0) return name;
  throw invalid(
    `The registry ${noun} ${quoted(name)} is invalid. Use ${lengthMin} to ${KEY_LENGTH_MAX} letters, digits and the characters . _ - / :`,
  );
}

/** Returns the key, or throws `NYX_RING_REGISTRY_INVALID`. */
export const checkRegistryKey = (key: string): string => checkName('key', key, KEY_LENGTH_MIN);
/** Returns the prefix, which may be empty, or throws `NYX_RING_REGISTRY_INVALID`. */
export const checkRegistryPrefix = (prefix: string): string => checkName('prefix', prefix, 0);
/** Turns any name into a valid key. */
export const asRegistryKey = (name: string): string => name.replace(INVALID_IN_KEY, '_').slice(0, KEY_LENGTH_MAX);

/** Parses the text form of a value. Throws `NYX_RING_REGISTRY_INVALID`. */
export function parseRegistryValue(type: string, text: string): RegistryValue {
  if (!Object.hasOwn(RULES, type)) {
    throw invalid(`The registry has no type ${quoted(type)}. Use one of: ${Object.keys(RULES).join(', ')}.`);
  }
  if (text.length > VALUE_LENGTH_MAX) {
    throw invalid(`The value has ${text.length} characters, but the limit is ${VALUE_LENGTH_MAX}.`);
  }
  const { parse, expected } = RULES[type as RegistryType];
  const value = parse(text);
  if (value === null) throw invalid(`The value ${quoted(text)} does not fit the type ${type}, which is ${expected}.`);
  return { type, value } as RegistryValue;
}

/** Returns the sum in the same type. Throws `NYX_RING_REGISTRY_INVALID` for non-integers and on overflow. */
export function incremented(key: string, { type, value }: RegistryValue, by: number): RegistryValue {
  if (!RULES[type].isInteger) throw invalid(`The key ${key} has the type ${type}. Only integers can be incremented.`);
  if (!Number.isSafeInteger(by)) throw invalid(`The increment ${by} is not an integer of at most 53 bits.`);
  return parseRegistryValue(type, String(BigInt(value) + BigInt(by)));
}

/** The characters of a value in its text form, by which the registry limits its memory. */
export const valueLength = (value: RegistryValue | null): number => (value === null ? 0 : String(value.value).length);
