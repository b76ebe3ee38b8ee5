/** An indexed CIB document, and functions to read attributes, references, scores and booleans from it. */

import { parseScore } from '../model/score.ts';
import { parseIntervalMs } from '../rules/calendar.ts';
import type { Clock } from '../rules/time-zone.ts';
import { readFlag } from '../settings/meta-attributes.ts';
import { errorAt, type XmlElement } from './xml-tree.ts';

export interface CibDocument {
  readonly root: XmlElement;
  readonly clock: Clock;
  readonly byId: ReadonlyMap<string, XmlElement>;
  /** The members of each tag, by tag ID. */
  readonly tags: ReadonlyMap<string, readonly string[]>;
  /** The primitives that use each template, by template ID, in document order. */
  readonly templateUsers: ReadonlyMap<string, readonly string[]>;
}

/** Parses a boolean. Returns `fallback` if the text is missing or invalid. */
export const readBoolean = (text: string | undefined, fallback: boolean): boolean => readFlag(text) ?? fallback;

export const readInterval = (text: string | undefined): number =>
  text === undefined ? 0 : (parseIntervalMs(text) ?? 0);

/** Adds the values whose names are not set yet. Inherited property names such as `constructor` count as not set. */
export function addMissing(into: Record<string, string>, values: Iterable<readonly [string, string]>): void {
  for (const [name, value] of values) if (!Object.hasOwn(into, name)) into[name] = value;
}

export function requiredAttribute(element: XmlElement, name: string): string {
  const value = element.attributes[name];
  if (value === undefined || value === '')
    throw errorAt(element, `<${element.name}> is missing the attribute "${name}"`);
  return value;
}

export function readScore(element: XmlElement, text: string | undefined, fallback: number): number {
  if (text === undefined) return fallback;
  const score = parseScore(text);
  if (score === null) throw errorAt(element, `"${text}" is not a score; use an integer, INFINITY or -INFINITY`);
  return score;
}

/** Returns the element that `id-ref` refers to, or the element itself if it has no `id-ref`. */
export function resolveReference(document: CibDocument, element: XmlElement): XmlElement {
  let current = element;
  for (let hops = 0; current.attributes['id-ref'] !== undefined; hops += 1) {
    const target = document.byId.get(current.attributes['id-ref']);
    if (!target) throw errorAt(current, `no element has the id "${current.attributes['id-ref']}"`);
    if (hops > 20 || target === element) throw errorAt(element, 'the id-ref attributes form a loop');
    current = target;
  }
  return current;
}
