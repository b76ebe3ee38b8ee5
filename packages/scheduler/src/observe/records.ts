/** Extracts from a node's history what the steps need besides the state: the parameters in use and the running monitors. */

import type { Slot } from '../compile/slot.ts';
import { isKeptFailure } from '../history/record-result.ts';
import { isProbe } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import { hasOtherParameters } from '../settings/digests.ts';
import { isActive, type Result } from './instance-state.ts';
import type { NodeRecords, ObservedNode } from './observation.ts';
import { hasOtherAgent, type Report } from './reports.ts';

export function recordsOf(model: ClusterModel, node: ObservedNode, slot: Slot, report: Report): NodeRecords {
  const { results, recordedAs, history, state } = report;
  return {
    recordedAs,
    hasOtherAgent: hasOtherAgent(slot, history),
    pending: history?.operations.filter(({ status }) => status === 'pending').map(({ operation }) => operation) ?? [],
    definition: isActive(state) ? definitionOf(model, node, slot, report, since(results, beginsLife)) : null,
    monitors: since(results, endsMonitors)
      .filter(isRunningMonitor)
      .map(({ record }) => record),
  };
}

const since = (results: readonly Result[], isBoundary: (result: Result) => boolean): readonly Result[] =>
  results.slice(Math.max(0, results.findLastIndex(isBoundary)));

const isStart = ({ operation }: OperationRecord): boolean => operation === 'start' || operation === 'migrate_from';

/** A CIB keeps the records of monitors that have ended. */
const endsMonitors = ({ record }: Result): boolean =>
  record.status !== 'pending' && (isStart(record) || record.operation === 'stop');

/** After a failed stop, the resource still runs with its old parameters. */
const beginsLife = (result: Result): boolean =>
  endsMonitors(result) && (result.failure === null || isStart(result.record));

const isRunningMonitor = ({ record, failure }: Result): boolean =>
  record.intervalMs > 0 &&
  record.status !== 'pending' &&
  record.status !== 'cancelled' &&
  !isKeptFailure(record) &&
  !failure?.hasExpired;

/**
 * The start says which parameters are in use. Without one, the operation that found the resource running does. A
 * promotion can apply parameters too, so it counts if its own are out of date.
 */
function definitionOf(
  model: ClusterModel,
  { attributes }: ObservedNode,
  { primitive }: Slot,
  { history }: Report,
  life: readonly Result[],
): NodeRecords['definition'] {
  const runs = life.map(({ record }) => record).filter(({ status, digests }) => status !== 'pending' || digests);
  const promotion = runs.findLast(({ operation }) => operation === 'promote');
  if (promotion && hasOtherParameters(model, primitive, attributes, promotion)) return promotion;
  const digests = history?.startDigests;
  const start = runs.find(isStart) ?? (digests && { operation: 'start', intervalMs: 0, digests });
  return start ?? promotion ?? runs.findLast(isProbe) ?? null;
}
