/**
 * The reporting part of the replicated state: events, their causes, incidents and alerts.
 *
 * Every member derives it from the same messages, but no decision depends on it. So it may differ between two releases,
 * or be damaged, without a freeze. Safety data holds no event numbers; this part refers to it through bookmarks.
 */

import Type, { type Static } from 'typebox';
import type { StoredEntry } from '../../reporting/catalog.ts';
import { Phrase } from '../../reporting/phrases.ts';
import {
  Count,
  Flag,
  Nullable,
  Num,
  NumOrNull,
  ReadonlyFields,
  ReadonlyList,
  Table,
  Text,
  TextOrNull,
} from '../../schema-parts.ts';
import { CredentialUses } from '../messages/access-summary.ts';
import { ConfirmedFinding, ProbeDetail, ProblemList, ServiceIncident } from '../messages/alert-messages.ts';
import { PendingAlert } from './incidents.ts';

/** A failover logs four events for each resource. Its cause must outlast them, also in the largest permitted cluster. */
export const JOURNAL_MAX = 5000;

/** Kinds, codes and parameters are not checked against the catalog, because a newer release may have written them. */
export const EVENT = { code: Text, parameters: Table(Type.Unknown()) };
const Entry = Type.Object({
  ...EVENT,
  seq: Count,
  at: Text,
  clusterMs: Type.Optional(Num),
  by: Text,
  kind: Text,
  node: TextOrNull,
  resource: TextOrNull,
  cause: NumOrNull,
  data: Table(Type.Unknown()),
});

/** The name of an event that later events can give as their cause. */
export type Bookmark =
  /** The fault or command that has triggered the current work, and the one whose plan was announced last. */
  | 'trigger'
  | 'announced-trigger'
  /** The announcement of the plan that is being carried out. */
  | 'transition'
  /** The latest event of the operation whose result is being applied, and the fault or command that led to it. */
  | 'result'
  | 'origin'
  /** The last change of a node's condition. */
  | `node ${string}`
  /** By target: the operator's request, the reason of the fencing operation, and its latest attempt. */
  | `${'fence-request' | 'fence-reason' | 'fence-attempt'} ${string}`
  /** The beginning of an operation by its id, and of a restart or of the retries by the resource. */
  | `${'operation' | 'restart' | 'retry'} ${string}`;

/** What the reports know about the work in progress. It ends with the transition. */
const Work = Type.Object({
  /** The top-level resources that are being started, stopped or moved, with the event that caused that. */
  changes: Type.Array(ReadonlyFields({ service: Text, causeSeq: NumOrNull, wasRunning: Flag })),
  /**
   * The resources that were recorded as running when all members restarted from disk. If one is stopped now, the stop
   * was unplanned.
   */
  ranBefore: ReadonlyList(Text),
  /** The resources that counted as running when their maintenance mode ended, and the last event before that. */
  released: Type.Optional(ReadonlyFields({ resources: ReadonlyList(Text), afterSeq: Count })),
  /** The primitives that were added to the configuration, unless they replace members of their group. */
  added: ReadonlyList(Text),
});

export const noWork = (): Static<typeof Work> => ({ changes: [], ranBefore: [], added: [] });

/** A missing or malformed field starts empty (`storage/state-reader.ts`), so a release may add or change one. */
export const ReportingData = Type.Object({
  journal: Type.Array(Type.Unsafe<StoredEntry>(Entry)),
  lastSeq: Count,
  /** The event number of each {@link Bookmark}. */
  bookmarks: Table(Count),
  work: Work,
  /** The current outages, and the problems for which alerts have been or will be sent; see `dc/alerts`. */
  incidents: ReadonlyList(ServiceIncident),
  /** The problems that each node has last reported. They count only while it is online. */
  nodeProblems: ReadonlyList(ReadonlyFields({ node: Text, problems: ProblemList })),
  probeDetails: ReadonlyList(ReadonlyFields({ node: Text, details: ReadonlyList(ProbeDetail) })),
  probeFindings: ReadonlyList(ConfirmedFinding),
  credentialUses: CredentialUses,
  /** The alerts that are still to be delivered, in event log order. */
  pendingAlerts: ReadonlyList(PendingAlert),
  /** The last event log entry that has been checked for alerts. */
  alertedSeq: Num,
  lastFailoverTest: Nullable(
    ReadonlyFields({ node: Text, at: Text, downtimeMs: NumOrNull, rejoined: Flag, failure: Type.Optional(Phrase) }),
  ),
});
export type ReportingData = Static<typeof ReportingData>;

export const emptyReporting = (): ReportingData => ({
  journal: [],
  lastSeq: 0,
  bookmarks: {},
  work: noWork(),
  incidents: [],
  nodeProblems: [],
  probeDetails: [],
  probeFindings: [],
  credentialUses: { seen: {}, unchecked: [], revoked: [] },
  pendingAlerts: [],
  alertedSeq: 0,
  lastFailoverTest: null,
});

declare const SEAL: unique symbol;

/** The reporting part as decisions see it. Only `reportingOf` opens it, and the layer rule says which code may call that. */
export interface SealedReporting {
  readonly [SEAL]: true;
}

export const sealed = (data: ReportingData): SealedReporting => data as unknown as SealedReporting;

/** Returns a view of the state with at most `count` events. They are most of its size. Never throws. */
export function withLatestEvents<State extends { readonly reporting: SealedReporting }>(
  state: State,
  count: number,
): State {
  const { journal } = state.reporting as { readonly journal?: unknown };
  const latest = count > 0 && Array.isArray(journal) ? journal.slice(-count) : [];
  return { ...state, reporting: { ...state.reporting, journal: latest } };
}
