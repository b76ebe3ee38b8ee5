/** Finds in the event log when an outage began, and which change led to it. Neither depends on when the DC looks. */

import { namesInState, type PlacedPrimitive, serviceLayout, topLevelOf } from '@nyx/config';
import { memoized } from '@nyx/foundation';
import { originOf } from '../replicated/reporting/causes.ts';
import {
  entriesAbout,
  entriesOfKind,
  entryAgeMs,
  findEntry,
  hasSettledSince,
  reportingOf,
  seqAt,
} from '../replicated/reporting/journal.ts';
import type { ClusterState, ConfiguredState } from '../replicated/state/cluster-state.ts';
import { findOpenIncident, isRoutine } from '../replicated/state/incidents.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import { unansweredSinceMs } from './client-probes.ts';

/** A probe can miss 2 s, and reports a silence within 1.5 s of the last response. */
const SILENCE_AFTER_START_MS = 3500;

type View = ConfiguredState & { readonly clusterMs: number };

/** Returns how long ago a resource that was lost with its node last ran there, or `null` if that is unknown. */
export function msSinceLastHeard(view: View, placed: PlacedPrimitive, node: string): number | null {
  const last = entriesOfKind(view.state, 'node-lost', 'node-joined').findLast((each) => each.node === node);
  // The result of fencing can come before the loss.
  const entry = last?.kind === 'node-lost' ? last : findEntry(view.state, seqAt(view.state, `node ${node}`));
  const silentMs = entry?.data.silentMs ?? entry?.data.agentMs;
  return entry && typeof silentMs === 'number' ? silentMs + msDownSince(view, placed, entry) : null;
}

/** A resource was last known to be healthy one monitor interval before its failure, unless a kernel event reported that. */
export function msSinceLastHealthy(view: View, placed: PlacedPrimitive, failure: StoredEntry | undefined): number {
  if (!failure) return 0;
  const { trigger, intervalMs } = failure.data;
  return (
    (trigger === 'interval' && typeof intervalMs === 'number' ? intervalMs : 0) + msDownSince(view, placed, failure)
  );
}

/** Returns the age of a fault, or 0 if the service may have outlived it. */
function msDownSince({ state, configuration, clusterMs }: View, placed: PlacedPrimitive, fault: StoredEntry): number {
  const users = serviceLayout(configuration).usersOf.get(topLevelOf(placed));
  const hasAnswered = reportingOf(state).probeFindings.some(
    ({ service, finding }) => finding === 'served' && users?.includes(service),
  );
  const hasOtherInstances = placed.clone && !placed.clone.promotion;
  return hasAnswered || hasOtherInstances || hasSettledSince(state, fault) ? 0 : entryAgeMs(fault, clusterMs);
}

const releasedIn = memoized(({ resources }: { readonly resources: readonly string[] }) => new Set(resources));

/** Whether a resource that is down now has gone down in the maintenance mode that has just ended, and not by Nyx's action. */
export function wentDownUnmonitored(state: ClusterState, names: readonly string[]): boolean {
  const { released } = reportingOf(state).work;
  if (!released || !names.some((name) => releasedIn(released).has(name))) return false;
  return !entriesAbout(state, names).some(
    ({ seq, parameters: { operation } }) =>
      seq > released.afterSeq && (operation === 'stop' || operation === 'demote' || operation === 'migrate_to'),
  );
}

/** Whether the event is an operator's command or change of the configuration. */
export const isRequest = (entry: StoredEntry | undefined): entry is StoredEntry =>
  entry?.kind === 'command' || entry?.kind === 'configuration';

/** Returns the request that started the service just before its probes became silent, at the cluster time `sinceMs`. */
export function requestBeforeSilence({ state, configuration }: View, service: string, sinceMs: number): number | null {
  const { services, members } = serviceLayout(configuration);
  const names = (services.find(({ id }) => id === service)?.parts ?? [service])
    .flatMap((part) => members.get(part) ?? [])
    .flatMap((placed) => namesInState(configuration, placed));
  const start = entriesAbout(state, names).findLast(({ data }) => typeof data.originSeq === 'number');
  if (!start || entryAgeMs(start, sinceMs) > SILENCE_AFTER_START_MS) return null;
  const request = findEntry(state, Number(start.data.originSeq));
  return isRequest(request) && entryAgeMs(request, sinceMs) >= 0 ? request.seq : null;
}

/** How soon after the stop of a part a service must fall silent for that stop to be the reason. */
const SILENCE_AFTER_STOP_MS = 5000;

export interface SilencingStop {
  /** The request to stop, if the log still has it. */
  readonly causeSeq: number | null;
}

/**
 * Returns the stop that explains why a service does not answer its client probe. `stopped` are its parts that are stopped on
 * purpose. A service that was silent before such a stop, or has answered after it, does not need that part.
 */
export function stopBeforeSilence(
  view: View,
  service: string,
  stopped: readonly PlacedPrimitive[],
): SilencingStop | null {
  const { state, configuration, clusterMs } = view;
  const { incidents, journal } = reportingOf(state);
  // The incident outlasts a move and a change of the DC, which both restart the probe's finding.
  const incident = findOpenIncident(incidents, service);
  const sinceMs = incident?.lastHealthyMs ?? incident?.notedMs ?? unansweredSinceMs(state, service) ?? clusterMs;
  for (const placed of stopped) {
    const entries = entriesAbout(state, namesInState(configuration, placed));
    // An operator has stopped the part whose failure began the outage.
    if (incident && entries.some(({ seq }) => seq === incident.causeSeq)) return incident;
    const stops = entries.filter(({ data }) => data.operation === 'stop');
    const began = stops.findLast(({ kind }) => kind === 'operation-started');
    const ended = stops.find(({ seq }) => seq > (began?.seq ?? 0));
    const isDuringStop = began ? entryAgeMs(began, sinceMs) >= 0 : ended !== undefined;
    if (isDuringStop && (!ended || entryAgeMs(ended, sinceMs) <= SILENCE_AFTER_STOP_MS))
      return { causeSeq: originOf(state, began?.cause ?? null) };
  }
  // The log no longer has the stop, but the incident shows that it has explained the silence so far.
  const isOlderThanLog = journal[0] !== undefined && entryAgeMs(journal[0], sinceMs) < 0;
  return stopped.length > 0 && incident && isRoutine(incident) && isOlderThanLog ? incident : null;
}

export interface CausingChange {
  /** The version of the configuration before the change. */
  readonly before: number;
  /** False if a rollback would undo later changes too. */
  readonly isLatest: boolean;
}

/** Returns the change of the configuration that has caused the outage of `top`, if the history still has it. */
export function changeBeforeOutage(state: ClusterState, top: string): CausingChange | undefined {
  const { documentRevision, earlierRevisions } = state.committed;
  const cause = findEntry(state, findOpenIncident(reportingOf(state).incidents, top)?.causeSeq ?? null);
  if (cause?.kind !== 'configuration') return undefined;
  const index = [...earlierRevisions, documentRevision].findIndex((each) => each?.version === cause.data.version);
  const before = earlierRevisions[index - 1]?.version;
  return before === undefined ? undefined : { before, isLatest: index === earlierRevisions.length };
}
