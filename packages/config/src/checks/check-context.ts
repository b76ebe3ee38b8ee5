/** The input of each check: the valid parts of the configuration, their source positions, and the problem list. */
import { t } from '@nyx/foundation';
import { linePosition, type Place } from '../document/document-text.ts';
import { type Path, type Places, showPath } from '../document/places.ts';
import type { ProblemList } from '../document/problem-list.ts';
import type { ValidationEnvironment } from '../document/validation-environment.ts';
import type { PartialDocument } from '../schema/document-schema.ts';

export interface CheckContext {
  readonly text: string;
  readonly document: PartialDocument;
  readonly places: Places;
  readonly problems: ProblemList;
  readonly surroundings: ValidationEnvironment;
}

/** Whether this host needs the software, the secrets or the probes of what the configuration names at a path. */
export type LocalNeeds = Readonly<Record<'software' | 'secrets' | 'probes', (path: Path) => boolean>>;

/** Formats a position as `line 12`, for messages that refer to a second location in the file. */
export const lineOf = (context: CheckContext, place: Place): string =>
  t`line ${linePosition(context.text, place.start).line}`;

/** Formats a key path for a message, in backquotes. */
export const pathName = (path: Path): string => `\`${showPath(path)}\``;

/** Returns the list items that were parsed successfully, with their indices. */
export function readItems<Item>(list: readonly (Item | undefined)[] | undefined): readonly (readonly [number, Item])[] {
  return (list ?? []).flatMap((item, index) => (item === undefined ? [] : [[index, item] as const]));
}

/** Returns the mapping entries that were parsed successfully. */
export function readEntriesOf<Value>(
  entries: Readonly<Record<string, Value | undefined>> | undefined,
): readonly (readonly [string, Value])[] {
  return Object.entries(entries ?? {}).flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const]));
}
