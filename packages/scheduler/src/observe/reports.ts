/** Reads what one node's history says about one resource: its state there, and the failures that still count. */

import type { Slot } from '../compile/slot.ts';
import { isProbe, judgeResult, sortRecords } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { FailCount, InFlightAction, OperationRecord, ResourceHistory } from '../model/history.ts';
import { compareNames } from '../model/names.ts';
import type { NodeModel } from '../model/node.ts';
import { ON_FAIL_POLICIES } from '../model/on-fail.ts';
import {
  type Failure,
  type InstanceState,
  instanceState,
  isFoundOff,
  isRefusedProbe,
  type Result,
  STOPPED,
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
  /** From earliest to latest, without `earlierFailures`. Empty if the resource `isMerelyStopped`. */
  readonly results: readonly Result[];
  readonly state: InstanceState;
  /** The failures that have not expired, whether or not the resource has been recovered from them. */
  readonly failures: readonly Failure[];
  /** True if all fail counts are older than `failure-timeout`. */
  readonly haveCountsExpired: boolean;
  /** The next time at which something of this report expires, or `Infinity`. */
  readonly expiresAtMs: number;
  /** True if the resource is stopped, and the entry says nothing else. That is so on nearly all nodes but its own. */
  readonly isMerelyStopped: boolean;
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
  const nodes = model.nodes
    .filter((node) => isHistoryValid(model, node))
    .sort((left, right) => compareNames(left.name, right.name));
  const indexes = new Map(nodes.map(({ name }, index) => [name, index]));
  const rows = new Map<string, (OpenEntry | undefined)[]>();
  const entryOf = (name: string, recordedAs: string): OpenEntry | undefined => {
    const index = indexes.get(name) ?? -1;
    const node = nodes[index];
    if (!node) return undefined;
    let row = rows.get(recordedAs);
    if (!row) {
      row = nodes.map(() => undefined);
      rows.set(recordedAs, row);
    }
    row[index] ??= { node, recordedAs, history: null, begun: NONE, failCounts: NONE };
    return row[index];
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
  return new Map([...rows].map(([name, row]) => [name, row.filter((entry) => entry !== undefined)]));
}

/** Returns the first time at which a failure at `atMs` no longer counts. A failure without a time never expires. */
const expiryOf = ({ failureTimeoutMs }: Slot, atMs = 0): number =>
  failureTimeoutMs > 0 && atMs > 0 ? atMs + failureTimeoutMs + 1 : Infinity;

/** The fail counts on a node expire together, with the latest. `on-fail: block` waits for an operator, not for a timeout. */
function expiryOfCounts(slot: Slot, counts: readonly FailCount[]): number {
  if (counts.length === 0) return 0;
  const isHeld = (count: FailCount): boolean => configuredOnFail(slot.primitive, count) === 'block';
  const latestMs = counts.reduce((latest, { lastFailureMs }) => Math.max(latest, lastFailureMs), 0);
  return counts.some(isHeld) ? Infinity : expiryOf(slot, latestMs);
}

function isFailure(record: OperationRecord): boolean {
  const meaning = judgeResult(record);
  return (meaning === 'failed' || meaning === 'cannot-run') && showsState(record);
}

export function hasOtherAgent({ primitive: { agent } }: Slot, history: Entry['history']): boolean {
  const recorded = history?.agent ?? agent;
  return recorded.type !== agent.type || recorded.provider !== agent.provider || recorded.class !== agent.class;
}

const showsOnlyStopped = (record: OperationRecord): boolean =>
  judgeResult(record) === 'expected' && (record.operation === 'stop' || (isProbe(record) && isFoundOff(record)));

const isMerelyStopped = (slot: Slot, { history, begun, failCounts }: Entry): boolean =>
  history !== null &&
  history.operations.length > 0 &&
  begun.length + failCounts.length + (history.earlierFailures?.length ?? 0) === 0 &&
  history.operations.every(showsOnlyStopped) &&
  !hasOtherAgent(slot, history);

export function readReport(model: ClusterModel, slot: Slot, entry: Entry): Report {
  const { node, recordedAs, history, begun, failCounts } = entry;
  if (isMerelyStopped(slot, entry)) {
    return {
      node,
      recordedAs,
      history,
      begun,
      failCounts,
      results: NONE,
      state: STOPPED,
      failures: NONE,
      haveCountsExpired: false,
      expiresAtMs: Infinity,
      isMerelyStopped: true,
    };
  }
  const countsExpireAtMs = expiryOfCounts(slot, failCounts);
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
  const results = [...sortRecords(history?.operations ?? NONE), ...begun].map((record) => resultOf(record, false));
  const earlier = sortRecords(history?.earlierFailures ?? NONE).map((record) => resultOf(record, true));
  const lasting = earlier.filter(
    ({ failure }) => failure && !failure.hasExpired && ON_FAIL_POLICIES[failure.onFail].survivesProbe,
  );
  const remembered = [...whileBlocked(earlier, lasting), ...results];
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
    isMerelyStopped: false,
  };
}

/**
 * Returns the earlier failures that still describe the resource. Nothing has acted on a blocked resource since they
 * happened, so they all do, and a probe that learns nothing new changes nothing.
 */
const whileBlocked = (earlier: readonly Result[], lasting: readonly Result[]): readonly Result[] =>
  lasting.some(({ failure }) => failure?.onFail === 'block') ? earlier : NONE;

/** True if the node's results settle whether the resource is active there, so that it needs no probe. */
export const isKnown = ({ isMerelyStopped, state, results, history }: Report): boolean =>
  isMerelyStopped || (state.kind !== 'unknown' && (results.length > 0 || history?.assumedRole !== undefined));
