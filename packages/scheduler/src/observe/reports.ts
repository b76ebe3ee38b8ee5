/** Reads what one node's history says about one resource: its state there, and the failures that still count. */

import type { Slot } from '../compile/slot.ts';
import { judgeResult, sortRecords } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { FailCount, InFlightAction, OperationRecord, ResourceHistory } from '../model/history.ts';
import { compareNames } from '../model/names.ts';
import type { NodeModel } from '../model/node.ts';
import { ON_FAIL_POLICIES } from '../model/on-fail.ts';
import {
  type Failure,
  type InstanceState,
  instanceState,
  isRefusedProbe,
  type Result,
  showsState,
} from './instance-state.ts';
import { isHistoryValid } from './nodes.ts';
import { configuredOnFail, effectiveOnFail } from './on-fail.ts';

/** Everything that the model has under one resource name on one node. */
export interface Entry {
  readonly node: NodeModel;
  readonly recordedAs: string;
  readonly history: ResourceHistory | null;
  /** The operations in flight that may have activated or promoted the resource, as pending records. */
  readonly begun: readonly OperationRecord[];
  readonly failCounts: readonly FailCount[];
}

export interface Report extends Entry {
  /** From earliest to latest, without `earlierFailures`. */
  readonly results: readonly Result[];
  readonly state: InstanceState;
  /** The failures that have not expired, whether or not the resource has been recovered from them. */
  readonly failures: readonly Failure[];
  /** True if all fail counts are older than `failure-timeout`. */
  readonly haveCountsExpired: boolean;
  /** The next time at which something of this report expires, or `Infinity`. */
  readonly expiresAtMs: number;
}

const BEGUN: Readonly<Partial<Record<InFlightAction['kind'], string>>> = {
  start: 'start',
  promote: 'promote',
  migrateTo: 'migrate_to',
};

const pendingRecord = (operation: string, { migrateTarget }: InFlightAction): OperationRecord => ({
  id: `${operation}-in-flight`,
  operation,
  intervalMs: 0,
  callId: -1,
  status: 'pending',
  exitCode: 0,
  expectedExitCode: 0,
  ...(migrateTarget !== undefined && { migrateTarget }),
});

type OpenEntry = { -readonly [Field in keyof Entry]: Entry[Field] };
const NONE: readonly never[] = [];

/** Returns the entries of the nodes whose history is valid, by resource name. Each list is sorted by node name. */
export function entriesIn(model: ClusterModel): ReadonlyMap<string, readonly Entry[]> {
  const nodes = new Map(
    model.nodes
      .filter((node) => isHistoryValid(model, node))
      .sort((left, right) => compareNames(left.name, right.name))
      .map((node) => [node.name, { node, entries: new Map<string, OpenEntry>() }]),
  );
  const entryOf = (name: string, recordedAs: string): OpenEntry | undefined => {
    const found = nodes.get(name);
    if (found && !found.entries.has(recordedAs))
      found.entries.set(recordedAs, { node: found.node, recordedAs, history: null, begun: NONE, failCounts: NONE });
    return found?.entries.get(recordedAs);
  };
  for (const history of model.history) {
    const entry = entryOf(history.node, history.resource);
    if (entry) entry.history ??= history;
  }
  for (const count of model.failCounts) {
    const entry = count.count > 0 && entryOf(count.node, count.resource);
    if (entry) entry.failCounts = [...entry.failCounts, count];
  }
  for (const action of model.inFlight) {
    const operation = BEGUN[action.kind];
    if (operation === undefined || action.resource === undefined || action.hasEnded) continue;
    const entry = entryOf(action.node, action.resource);
    if (entry) entry.begun = [...entry.begun, pendingRecord(operation, action)];
  }
  const all = [...nodes.values()].flatMap(({ entries }) => [...entries.values()]);
  return Map.groupBy(all, ({ recordedAs }) => recordedAs);
}

/** Returns the first time at which a failure at `atMs` no longer counts. A failure without a time never expires. */
const expiryOf = ({ failureTimeoutMs }: Slot, atMs = 0): number =>
  failureTimeoutMs > 0 && atMs > 0 ? atMs + failureTimeoutMs + 1 : Infinity;

/** The fail counts on a node expire together, with the latest. `on-fail: block` waits for an operator, not for a timeout. */
function expiryOfCounts(model: ClusterModel, slot: Slot, counts: readonly FailCount[]): number {
  if (counts.length === 0) return 0;
  const isHeld = (count: FailCount): boolean => configuredOnFail(model, slot.primitive, count) === 'block';
  const latestMs = counts.reduce((latest, { lastFailureMs }) => Math.max(latest, lastFailureMs), 0);
  return counts.some(isHeld) ? Infinity : expiryOf(slot, latestMs);
}

function isFailure(record: OperationRecord): boolean {
  const meaning = judgeResult(record);
  return (meaning === 'failed' || meaning === 'cannot-run') && showsState(record);
}

export function readReport(model: ClusterModel, slot: Slot, entry: Entry): Report {
  const { node, recordedAs, history, begun, failCounts } = entry;
  const countsExpireAtMs = expiryOfCounts(model, slot, failCounts);
  let expiresAtMs = countsExpireAtMs > model.nowMs ? countsExpireAtMs : Infinity;
  const resultOf = (record: OperationRecord, predatesProbe: boolean): Result => {
    if (!isFailure(record)) return { record, failure: null };
    // A failure lasts at least as long as the fail counts on its node.
    const untilMs = Math.max(countsExpireAtMs, expiryOf(slot, record.lastChangeMs));
    const hasExpired = untilMs <= model.nowMs;
    if (!hasExpired) expiresAtMs = Math.min(expiresAtMs, untilMs);
    // A refused probe only bans its node, whatever `on-fail` says.
    const onFail = isRefusedProbe(record) ? 'restart' : effectiveOnFail(model, node, slot.primitive, record);
    return { record, failure: { record, onFail, hasExpired, predatesProbe } };
  };
  const records = sortRecords(history?.operations ?? NONE);
  const results = (begun.length === 0 ? records : [...records, ...begun]).map((record) => resultOf(record, false));
  const earlier = sortRecords(history?.earlierFailures ?? NONE).map((record) => resultOf(record, true));
  const lasting = earlier.filter(
    ({ failure }) => failure && !failure.hasExpired && ON_FAIL_POLICIES[failure.onFail].survivesProbe,
  );
  const remembered = lasting.length === 0 ? results : [...whileBlocked(earlier, lasting), ...results];
  return {
    node,
    recordedAs,
    history,
    begun,
    failCounts,
    results,
    state: instanceState(remembered, slot.control === 'managed', history?.assumedRole),
    failures: [...lasting, ...results].flatMap(({ failure }) => (failure && !failure.hasExpired ? failure : NONE)),
    haveCountsExpired: failCounts.length > 0 && countsExpireAtMs <= model.nowMs,
    expiresAtMs,
  };
}

/**
 * Returns the earlier failures that still describe the resource. Nothing has acted on a blocked resource since they
 * happened, so they all do, and a probe that learns nothing new changes nothing.
 */
const whileBlocked = (earlier: readonly Result[], lasting: readonly Result[]): readonly Result[] =>
  lasting.some(({ failure }) => failure?.onFail === 'block') ? earlier : NONE;

/** True if the node's results settle whether the resource is active there, so that it needs no probe. */
export const isKnown = ({ state, results, history }: Report): boolean =>
  state.kind !== 'unknown' && (results.length > 0 || history?.assumedRole !== undefined);
