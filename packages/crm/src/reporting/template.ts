/** The form of a catalog entry, and the phrases that templates of several subjects share. */

import { BY_CONFIGURATION, type JournalEntry, type JournalKind, type Requester } from '@nyx/contract';
import { quoted, t } from '@nyx/foundation';

/** The nodes and resources that an event is about. The history groups and filters by them. `null` is skipped. */
export interface Subjects {
  readonly nodes?: readonly (string | null)[];
  readonly resources?: readonly (string | null)[];
}

/** An entry of the catalog. `Parameters` must survive a JSON round trip, because they are replicated. */
export interface Template<Parameters> {
  readonly kind: JournalKind;
  readonly text: (parameters: Parameters) => string;
  /** The `node` and `resource` of the logged entry are subjects too. */
  readonly subjects: (parameters: Parameters, data: JournalEntry['data']) => Subjects;
  /** The parameters in which the repetitions of the event differ. */
  readonly varying: readonly PropertyKey[];
}

/** Defines a catalog entry. The parameter type of `text` is the type of the event's parameters. */
export const event = <Parameters = Record<string, never>>(
  kind: JournalKind,
  text: (parameters: Parameters) => string,
  subjects: Template<Parameters>['subjects'],
  varying: readonly (keyof Parameters)[] = [],
): Template<Parameters> => ({ kind, text, subjects, varying });

type Named<Key extends string> = Readonly<Record<Key, string | null>>;

export const ofCluster = (): Subjects => ({});
export const ofNode = ({ node }: Named<'node'>): Subjects => ({ nodes: [node] });
export const ofNodes = ({ nodes }: { readonly nodes: Names }): Subjects => ({ nodes });
export const ofTarget = ({ target }: Named<'target'>): Subjects => ({ nodes: [target] });
export const ofResource = ({ resource }: Named<'resource'>): Subjects => ({ resources: [resource] });
export const ofInstance = (each: Named<'node' | 'resource'>): Subjects => ({ ...ofNode(each), ...ofResource(each) });
export const ofMove = (move: Named<'resource' | 'from' | 'to'>): Subjects => ({
  nodes: [move.from, move.to],
  ...ofResource(move),
});

/** The events of a catalog: each code together with the parameters of its template. */
export type EventOf<Catalog> = {
  [Code in keyof Catalog]: {
    readonly code: Code;
    readonly parameters: Catalog[Code] extends Template<infer Parameters> ? Readonly<Parameters> : never;
  };
}[keyof Catalog];

export type Names = readonly string[];

export const isOrAre = (subjects: readonly unknown[]): string => (subjects.length === 1 ? 'is' : 'are');

/** The user who gave a command, and the reason if there is one: `alice: “more memory”`. */
export function describeRequester({ by, reason }: Requester): string {
  const user = by === BY_CONFIGURATION ? t`the configuration` : by;
  return reason === '' ? user : t`${user}: ${quoted(reason)}`;
}

export function describeRequest({ by, reason, at }: Requester & { readonly at: string }): string {
  if (by === BY_CONFIGURATION) return t`It is set in the configuration.`;
  const time = `${at.slice(0, 10)} ${at.slice(11, 16)} UTC`;
  return reason === '' ? t`Requested by ${by} at ${time}.` : t`Requested by ${by} at ${time}: ${quoted(reason)}`;
}

/** The text parameters of a phrase, by name. */
export type With<Name extends string> = Record<Name, string>;

/** Joins short clauses with commas. */
export const joinWithCommas = (clauses: Names): string =>
  clauses.length === 0 ? '' : clauses.reduce((text, clause) => t`${text}, ${clause}`);
