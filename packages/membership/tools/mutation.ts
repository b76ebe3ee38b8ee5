/** A seeded random source and message mutators for fuzzing, at the field level and at the byte level. */
import type { Random } from '@nyx/foundation';

/** A seeded SplitMix generator: small, fast and good enough for choosing mutations. */
export class Chance implements Random {
  #state = 0;
  reset(seed: number): void {
    this.#state = Math.imul(seed, 0x9e37_79b1) >>> 0;
  }
  next(): number {
    this.#state = (this.#state + 0x9e37_79b9) >>> 0;
    let mixed = this.#state;
    mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85eb_ca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35);
    return (mixed ^ (mixed >>> 16)) >>> 0;
  }
  below(bound: number): number {
    return this.next() % bound;
  }
  bytes(count: number): Uint8Array {
    return Uint8Array.from({ length: count }, () => this.below(256));
  }
  isOneIn(count: number): boolean {
    return this.below(count) === 0;
  }
}

/** The codec of one message type. */
interface Protocol {
  decode(bytes: Uint8Array): object;
  encode(message: object): Uint8Array;
}

const NUMBERS = [0, 1, 2, 3, 7, 255, 4096, 65_535, 65_536, 2 ** 31, 2 ** 32 - 1, 2 ** 48, Number.MAX_SAFE_INTEGER];

function otherNumber(chance: Chance, value: number): number {
  const near = value + chance.below(5) - 2;
  return chance.isOneIn(2) ? Math.max(0, near) : (NUMBERS[chance.below(NUMBERS.length)] ?? 0);
}

const TEXTS = ['', '\0', 'nyx.manager', '\u{1f4a5}'.repeat(40), 'x'.repeat(5000), '__proto__', 'constructor'];

function otherText(chance: Chance, value: string): string {
  if (chance.isOneIn(2)) return TEXTS[chance.below(TEXTS.length)] ?? '';
  const place = chance.below(value.length + 1);
  return value.slice(0, place) + String.fromCharCode(chance.below(0x800)) + value.slice(place + chance.below(2));
}

/** Returns a copy with some bytes changed, and occasionally truncated. */
export function otherBytes(chance: Chance, bytes: Uint8Array): Uint8Array {
  const changed = Uint8Array.from(bytes);
  for (let count = 1 + chance.below(4); count > 0 && changed.length > 0; count -= 1) {
    changed[chance.below(changed.length)] = chance.below(256);
  }
  return chance.isOneIn(6) ? changed.subarray(0, chance.below(changed.length + 1)) : changed;
}

/** Mutates one random field of a decoded message. */
function changeSomewhere(chance: Chance, message: object): void {
  const names = Object.keys(message);
  const name = names[chance.below(Math.max(1, names.length))];
  if (name === undefined) return;
  const value: unknown = Reflect.get(message, name);
  if (typeof value === 'number') Reflect.set(message, name, otherNumber(chance, value));
  else if (typeof value === 'boolean') Reflect.set(message, name, !value);
  else if (typeof value === 'string') Reflect.set(message, name, otherText(chance, value));
  else if (value instanceof Uint8Array) Reflect.set(message, name, otherBytes(chance, value));
  else if (Array.isArray(value)) Reflect.set(message, name, otherList(chance, value));
  else if (typeof value === 'object' && value !== null) changeSomewhere(chance, value);
}

function otherList(chance: Chance, values: readonly unknown[]): unknown[] {
  const list = [...values];
  const place = chance.below(list.length + 1);
  const value = list[place];
  const way = chance.below(4);
  if (way === 0) list.splice(place, 1);
  else if (way === 1) list.splice(place, 0, value ?? list[0] ?? chance.below(70_000));
  else if (way === 2) list.reverse();
  else if (typeof value === 'number') list[place] = otherNumber(chance, value);
  else if (value instanceof Uint8Array) list[place] = otherBytes(chance, value);
  else if (typeof value === 'object' && value !== null) changeSomewhere(chance, value);
  return list;
}

/** Returns a mutated copy of an encoded message. Usually mutates fields, and falls back to mutating bytes. */
export function changed(chance: Chance, encoded: Uint8Array, protocol: Protocol): Uint8Array {
  if (chance.isOneIn(4)) return otherBytes(chance, encoded);
  try {
    const message = protocol.decode(encoded);
    for (let count = 1 + chance.below(2); count > 0; count -= 1) changeSomewhere(chance, message);
    return protocol.encode(message);
  } catch {
    return otherBytes(chance, encoded);
  }
}
