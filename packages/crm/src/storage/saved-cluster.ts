/**
 * The part of the replicated state that a backup has, and the state with which a restored host starts.
 *
 * The part is an allow-list, so a new field of the state stays out of backups until it is added here. Never add a field that
 * says which replica of a database or volume is current: the cluster has continued after the backup, and the record would
 * promote stale data. That rules out promotion claims, standings, the last promotions and all attributes of agents.
 */

import { Grants, StoredOverride, UserCredentials } from '@nyx/contract';
import type { Static } from 'typebox';
import { Value } from 'typebox/value';
import type { DocumentReading } from '../replicated/apply/context.ts';
import { withHistory } from '../replicated/state/access-history.ts';
import {
  AttributesByNode,
  type ClusterState,
  CommittedState,
  emptyState,
  versionOf,
} from '../replicated/state/cluster-state.ts';
import { replaceDocument } from '../replicated/state/document-revisions.ts';
import { ReportingData, withLatestEvents } from '../replicated/state/reporting-data.ts';
import { isoTime } from '../replicated/state/writer.ts';
import { Count, OneOf, ReadonlyFields, ReadonlyList, TextOrNull, withoutUnknownFields } from '../schema-parts.ts';
import { StateLog } from './state-log.ts';
import { validReporting } from './state-reader.ts';

const SavedOverride = ReadonlyFields({ ...StoredOverride.properties, kind: OneOf('stop', 'maintenance') });
type SavedOverride = Static<typeof SavedOverride>;

const { document, documentRevision, earlierRevisions } = CommittedState.properties;

/** This is a stored format. A change needs a new format number of the backup, and a migration. */
const SavedCluster = ReadonlyFields({
  /** The number of the committed version, or 0 if it is unknown. */
  version: Count,
  history: ReadonlyFields({ document, documentRevision, earlierRevisions }),
  events: ReportingData.properties.journal,
  users: ReadonlyList(UserCredentials),
  /** Invitations are left out, because the key rotation of a restore ends them. */
  tokens: Grants.properties.tokens,
  overrides: ReadonlyList(SavedOverride),
  /** The nodes that are in standby. */
  standby: AttributesByNode,
  /** Lets the restored cluster take over the record at the witness. Otherwise an old host could still win there. */
  witnessIdentity: TextOrNull,
});
export type SavedCluster = Static<typeof SavedCluster>;

/** An event may have fields of a later release, as in a state log. */
export const isSavedCluster = (value: unknown): value is SavedCluster =>
  Value.Check(ReportingData.properties.journal, Object(value).events) &&
  Value.Check(withoutUnknownFields(SavedCluster), { ...Object(value), events: [] });

const isSaved = (override: Static<typeof StoredOverride>): override is SavedOverride =>
  override.kind === 'stop' || override.kind === 'maintenance';

/** `events` is the result of `eventsWithOutages`. */
export function savedCluster(state: ClusterState, events: SavedCluster['events']): SavedCluster {
  const { document, documentRevision, earlierRevisions, users, grants, overrides, attributes } = state.committed;
  return {
    version: versionOf(state),
    history: { document, documentRevision, earlierRevisions },
    events,
    users,
    tokens: grants.tokens,
    overrides: overrides.filter(isSaved),
    standby: Object.fromEntries(Object.entries(attributes).filter(([, { standby }]) => standby)),
    witnessIdentity: state.arbitration?.cluster ?? null,
  };
}

/** The saved part of a cluster of which only the configuration is known. */
export const nothingSaved = (): SavedCluster => savedCluster(emptyState(), []);

type ValidReading = Extract<DocumentReading, { ok: true }>;

/** Who restores a backup, where and when. */
export interface Restoration {
  /** Differs between any two restores, also on different hosts. */
  readonly id: string;
  readonly node: string;
  readonly by: string;
  /** The name of the backup file. */
  readonly origin: string;
  readonly epochMs: number;
}

/**
 * Returns the state of a host that is restored with the configuration `reading`.
 *
 * It is that of a cluster that lost power during its bootstrap: nothing is committed, and the users, tokens and stops are in
 * the proposal. So the host accepts no credential of the backup while it waits. A running cluster replaces the whole state.
 * Otherwise the first primary partition commits the proposal, before it starts any resource.
 */
function restoredState(
  saved: SavedCluster,
  reading: ValidReading,
  { id, node, by, origin, epochMs }: Restoration,
): ClusterState {
  const state = emptyState();
  const { document, digest: documentDigest, configuration } = reading;
  const [at, requester, author] = [isoTime(epochMs), { by, reason: 'restored from a backup' }, `restore ${id}`];
  Object.assign(state.committed, saved.history, { documentDigest });
  replaceDocument(state.committed, document, { version: saved.version + 1, at, origin, ...requester });
  // No alert is sent again for the old events.
  state.reporting = validReporting({ journal: saved.events, alertedSeq: Number.MAX_SAFE_INTEGER });
  const last = saved.events.at(-1);
  // Events that are close in cluster time form one incident, so the time since the backup counts.
  state.clusterMs = (last?.clusterMs ?? 0) + Math.max(0, epochMs - Date.parse(last?.at ?? at) || 0);
  // Among hosts without a cluster the highest revision wins, which is then the latest backup.
  state.revision = (last?.seq ?? 0) + 1;
  // No running cluster has seen a change of this author, so a merge with this state revokes nothing there.
  const clock = () => ({ [author]: 1 });
  const access = { users: saved.users, grants: { tokens: saved.tokens, invitations: [] } };
  state.proposals.push({
    kind: 'bootstrap',
    summary: { code: 'cluster-restored', parameters: { origin } },
    commandId: author,
    author: node,
    requester,
    at,
    ring: author,
    origin: null,
    document,
    documentDigest,
    attributes: Object.fromEntries(
      configuration.nodes.map(({ name }) => [name, saved.standby[name] ?? { standby: false }]),
    ),
    overrides: saved.overrides,
    ...withHistory(access, clock(), clock, clock),
    ...(saved.witnessIdentity !== null && { witnessIdentity: saved.witnessIdentity }),
    fencesFirst: false,
    revision: state.revision,
    durableOn: [],
  });
  return state;
}

/** Returns the state log that has the {@link restoredState}. */
export function restoredLog(saved: SavedCluster, reading: ValidReading, restoration: Restoration): Buffer {
  const state = restoredState(saved, reading, restoration);
  const log = new StateLog();
  log.journal(saved.events);
  return log.rewritten(JSON.stringify(withLatestEvents(state, 0)));
}
