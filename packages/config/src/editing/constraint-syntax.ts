/** The command-line syntax of constraints: each key of the configuration file, followed by its value. */
import { isDeepStrictEqual } from 'node:util';
import { NyxError, t } from '@nyx/foundation';
import { flowYaml, readValue, scalarText } from '../document/edit-document.ts';
import { SETTINGS } from '../schema/document-schema.ts';
import { constraintsIn, flowText, isTree } from './document-entries.ts';

/** Separates the steps of an ordering constraint. */
const THEN = ' then ';

/** Converts a command-line value to single-line YAML. The forms `{ ... }` and `[ ... ]` are passed through. */
export const valueText = (value: string): string => (/^[[{]/.test(value) ? value : scalarText(value));

function readWords(text: string): unknown {
  const parts: [key: string, value: string[]][] = [];
  for (const word of text.split(/\s+/)) {
    // In a location constraint, `from` is part of a date condition (from 2030-01-31), not a key.
    const isOfCondition = word === 'from' && parts[0]?.[0] === 'locate';
    if (parts.length === 0 || (SETTINGS.constraint.includes(word) && !isOfCondition)) parts.push([word, []]);
    else parts.at(-1)?.[1].push(word);
  }
  if (new Set(parts.map(([key]) => key)).size < parts.length) return undefined;
  const entries = parts.map(([key, value]) => {
    const steps = value.join(' ').split(THEN).map(valueText);
    return `${key}: ${key === 'order' ? `[${steps.join(', ')}]` : steps.join(' ')}`;
  });
  return readValue(`{ ${entries.join(', ')} }`);
}

/** Parses words such as `locate web prefer alpha`, or a YAML mapping. Throws `NYX_CLI_NOT_EDITED` for other text. */
export function parseConstraint(text: string): Readonly<Record<string, unknown>> {
  const value = text.startsWith('{') ? readValue(text) : readWords(text);
  if (isTree(value)) return value;
  throw new NyxError('NYX_CLI_NOT_EDITED', t`The constraint "${text}" cannot be parsed.`);
}

/** The inverse of {@link parseConstraint}. Returns YAML where words are ambiguous, as with a resource named `order`. */
export function formatConstraint(constraint: unknown): string {
  const words = Object.entries(isTree(constraint) ? constraint : {})
    .map(([key, value]) => `${key} ${(key === 'order' ? [value].flat() : [value]).map(flowText).join(THEN)}`)
    .join(' ');
  return isDeepStrictEqual(readWords(words), constraint) ? words : flowYaml(constraint);
}

/** Returns the index of the constraint that `text` describes, or -1. */
export function constraintIndex(document: string, text: string): number {
  const wanted = parseConstraint(text);
  return constraintsIn(readValue(document)).findIndex((constraint) => isDeepStrictEqual(constraint, wanted));
}

export const constraintWords = (document: string): readonly string[] =>
  constraintsIn(readValue(document)).map(formatConstraint);
