/**
 * Phrases: the reasons inside events, messages and the replicated state, as codes with parameters.
 *
 * Like the code of an event, the code of a phrase is stored, so it keeps the meaning of its parameters.
 *
 * A phrase can only be shown. Its type is opaque, so that choosing other words never changes a decision. If a decision
 * needs the same fact, give the record a field for it.
 */

import { forAnyReader, translated } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Informational } from '../schema-parts.ts';
import { CLUSTER_PHRASES } from './cluster-phrases.ts';
import { DATABASE_PHRASES } from './database-phrases.ts';
import { FENCING_PHRASES } from './fencing-phrases.ts';
import { RESOURCE_PHRASES } from './resource-phrases.ts';
import { WITNESS_PHRASES } from './witness-phrases.ts';

/** A phrase as it is stored. Another release may have written it, so its code may be unknown. */
const StoredPhrase = Informational(
  Type.Object({ code: Type.String(), parameters: Type.Record(Type.String(), Type.Unknown()) }),
);
type StoredPhrase = Static<typeof StoredPhrase>;

/** Hides the code and the parameters from other modules. */
interface CodedPhrase {
  readonly [opaque]: true;
}
declare const opaque: unique symbol;

/** A string is a message, or text from an agent, an operator or the operating system. */
export type Phrase = string | CodedPhrase;
export const Phrase = Type.Unsafe<Phrase>(Type.Union([Type.String(), StoredPhrase]));

const PHRASES = {
  ...CLUSTER_PHRASES,
  ...DATABASE_PHRASES,
  ...FENCING_PHRASES,
  ...RESOURCE_PHRASES,
  ...WITNESS_PHRASES,
};
const TEMPLATES = new Map<string, (parameters: never) => string>(Object.entries(PHRASES));

type Code = keyof typeof PHRASES;

/** A phrase can stand for any text parameter. The template receives it rendered. */
type Nested<Value> = string extends Value
  ? Value | Phrase
  : Value extends readonly string[]
    ? readonly Phrase[]
    : Value;
type ArgumentsOf<Name extends Code> =
  Parameters<(typeof PHRASES)[Name]> extends [infer First] ? [{ [Key in keyof First]: Nested<First[Key]> }] : [];

/** Creates a phrase. Its parameters must survive a JSON round trip. */
export const phrase = <Name extends Code>(code: Name, ...[parameters]: ArgumentsOf<Name>): Phrase =>
  ({ code, parameters: parameters ?? {} }) satisfies StoredPhrase as unknown as CodedPhrase;

export const isPhrase = (value: unknown): value is Phrase =>
  typeof value === 'string' || (typeof value === 'object' && value !== null && 'code' in value);

export const hasCode = (value: Phrase | null | undefined, codes: readonly string[]): boolean =>
  typeof value === 'object' && value !== null && codes.includes((value as unknown as StoredPhrase).code);

const renderParameter = (value: unknown): unknown =>
  Array.isArray(value) ? value.map(renderParameter) : isPhrase(value) ? renderPhrase(value) : value;

/** Returns the text of a phrase. Never throws: a phrase that this release cannot render is shown as code and JSON. */
export function renderPhrase(value: Phrase): string {
  if (typeof value === 'string') return translated(value);
  const stored = value as unknown as StoredPhrase;
  try {
    const parameters = Object.entries(stored.parameters).map(([name, each]) => [name, renderParameter(each)]);
    const template = TEMPLATES.get(stored.code);
    if (template) return template(Object.fromEntries(parameters) as never);
  } catch {
    // The parameters do not have the expected form. The status must still be readable.
  }
  return `${stored.code} ${JSON.stringify(stored.parameters)}`;
}

/** Turns a phrase into a message for any reader, for a text that is stored or that the scheduler needs as a string. */
export const phraseText = <Name extends Code>(code: Name, ...parameters: ArgumentsOf<Name>): string =>
  forAnyReader(() => renderPhrase(phrase(code, ...parameters)));
