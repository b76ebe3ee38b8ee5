/** Derives where failures forbid a resource, and which failures no longer count. */

import type { Slot } from '../compile/slot.ts';
import { isKeptFailure } from '../history/record-result.ts';
import { isHardError } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import { addScores } from '../model/score.ts';
import { hasOtherParameters } from '../settings/digests.ts';
import type { LocatedSlot } from './locate.ts';
import type { FailureBan, ObservedNode, ObservedSlot, ObsoleteFailure } from './observation.ts';
import { configuredOnFail } from './on-fail.ts';
import type { Report } from './reports.ts';

export interface FailureEffects extends Pick<ObservedSlot, 'bans' | 'failedOn'> {
  readonly obsoleteFailures: readonly ObsoleteFailure[];
}

/** Judges the failures in `reports`, which are all reports of the slot's primitive or unique instance. */
export function failureEffects(
  model: ClusterModel,
  nodes: ReadonlyMap<string, ObservedNode>,
  slot: Slot,
  reports: readonly Report[],
): FailureEffects {
  const bans: FailureBan[] = [];
  const obsoleteFailures: ObsoleteFailure[] = [];
  const failed = reports.filter(({ failures, failCounts }) => failures.length + failCounts.length > 0);
  if (failed.length === 0) return { bans, failedOn: NOWHERE, obsoleteFailures };
  for (const [{ name }, here] of Map.groupBy(failed, ({ node }) => node)) {
    const node = nodes.get(name);
    if (!node) continue;
    bans.push(...here.flatMap((report) => bansOfAllNodes(slot, report)));
    const reason = whyObsolete(model, node, slot, here);
    if (reason === null || reason.code === 'failure-expired') bans.push(...bansOfNode(slot, name, here));
    // Fencing clears the failures of a node anyway. Those of an unmanaged resource stay for its operator.
    const canClear =
      node.contact === 'online' && node.fencing === null && !node.isInMaintenance && slot.control === 'managed';
    if (reason && canClear && here.some(hasAnythingToClear))
      obsoleteFailures.push({ slot: slot.id, node: name, reason });
  }
  const failedOn = { start: nodesFailing('start', failed), promote: nodesFailing('promote', failed) };
  return { bans, failedOn, obsoleteFailures };
}

const NOWHERE: ObservedSlot['failedOn'] = { start: new Map(), promote: new Map() };

function nodesFailing(operation: string, reports: readonly Report[]): ReadonlyMap<string, readonly string[]> {
  const isFailing = ({ failCounts, haveCountsExpired, results }: Report): boolean => {
    const latest = results.findLast(({ record }) => record.operation === operation && record.status !== 'pending');
    return !haveCountsExpired && failCounts.some((count) => count.operation === operation) && latest?.failure !== null;
  };
  const impairedIn = ({ failCounts }: Report) =>
    failCounts.find((count) => count.operation === operation)?.impairedNodes ?? [];
  return new Map(reports.filter(isFailing).map((report) => [report.node.name, impairedIn(report)]));
}

const hasAnythingToClear = ({ failCounts, failures }: Report): boolean =>
  failCounts.length > 0 || failures.some(({ record }) => isKeptFailure(record));

function whyObsolete(model: ClusterModel, node: ObservedNode, slot: Slot, here: readonly Report[]): PlanReason | null {
  if (here.every(({ haveCountsExpired }) => haveCountsExpired)) return { code: 'failure-expired' };
  // The failure of a resource that is still there may be all that blocks it.
  if (slot.isRemoved) return here.every(({ state }) => state.kind !== 'failed') ? { code: 'removed' } : null;
  // A failed replica may be stale, so only the manager clears its failures, which knows whether the primary is running.
  if (slot.instance?.clone.isPromotable) return null;
  const failures = here.flatMap((report) => report.failures);
  // In a live cluster, the manager clears the other failures when it applies the change.
  const latest = failures.findLast(({ record }) => isKeptFailure(record));
  // Clearing the failures would end a block, which only an operator may do.
  const mayBeCured =
    failures.every(({ onFail }) => onFail !== 'block') && ['start', 'monitor'].includes(latest?.record.operation ?? '');
  const hasChanged = latest && mayBeCured && hasOtherParameters(model, slot.primitive, node.attributes, latest.record);
  return hasChanged ? { code: 'changed-since-failure' } : null;
}

const failedOperation = ({ primitive }: Slot, node: string, { operation }: OperationRecord): PlanReason => ({
  code: 'operation-failed',
  resource: primitive.id,
  task: operation,
  node,
});

const bansOfAllNodes = ({ primitive }: Slot, { failures }: Report): readonly FailureBan[] =>
  failures
    .filter(({ onFail }) => onFail === 'stop')
    .map(({ record }) => ({
      node: null,
      role: null,
      cause: 'on-fail-stop',
      reason: { code: 'stopped-by-failure', resource: primitive.id, task: record.operation },
    }));

function bansOfNode(slot: Slot, node: string, here: readonly Report[]): readonly FailureBan[] {
  const bans: FailureBan[] = [];
  const hard = here
    .flatMap(({ failures }) => failures)
    .find(({ record, onFail, predatesProbe }) => isHardError(record) && onFail !== 'ignore' && !predatesProbe);
  if (hard) bans.push({ node, role: null, cause: 'hard-error', reason: failedOperation(slot, node, hard.record) });
  // A replica that has failed may be stale, so setting `on-fail: ignore` afterward does not lift its ban.
  const isReplica = slot.instance?.clone.isPromotable === true;
  const counts = here
    .flatMap(({ failCounts, haveCountsExpired }) => (haveCountsExpired ? [] : failCounts))
    .filter((count) => isReplica || configuredOnFail(slot.primitive, count) !== 'ignore');
  const total = counts.reduce((sum, { count }) => addScores(sum, count), 0);
  if (total >= slot.migrationThreshold && !counts.every(({ isWaived }) => isWaived))
    bans.push({ node, role: null, cause: 'threshold', reason: { code: 'failure', node } });
  for (const { state } of here) {
    const promotion = state.kind === 'failed' && state.failures.find(({ record }) => record.operation === 'promote');
    if (!promotion) continue;
    bans.push({
      node,
      role: 'Promoted',
      cause: 'failed-promotion',
      reason: failedOperation(slot, node, promotion.record),
    });
  }
  return bans;
}

/** Returns the ban of `multiple-active: stop-only`, if it applies. */
export const multipleActiveBans = ({ slot, isMultipleActive }: LocatedSlot): readonly FailureBan[] =>
  isMultipleActive && slot.multipleActive === 'stop-only'
    ? [{ node: null, role: null, cause: 'stop-only', reason: { code: 'active-there', resource: slot.id } }]
    : [];
