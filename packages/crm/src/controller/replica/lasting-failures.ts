/**
 * Failures whose `on-fail` asks for more than a recovery (`block`, `stop`, `standby`) last until they are forgotten.
 *
 * Plans know of them by their records, and those of a node are dropped whenever its manager has been away, so that it is probed. So records of
 * failures are set aside then, and come back beside the result of the probe: what runs, the probe tells; what may be done about it, they do.
 */
import {
  hasSurelyStopped,
  judgeResult,
  OCF,
  type OperationModel,
  type OperationRecord,
  type ResourceHistory,
} from '@nyx/scheduler';
import { type ClusterConfiguration, primitiveOf } from '../../configuration/index.ts';
import { operationModels } from '../planning/operation-settings.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { ApplyContext } from './context.ts';
import { recordsOf } from './records.ts';

type Place = Pick<ResourceHistory, 'resource' | 'node'>;

const isAt =
  ({ resource, node }: Place) =>
  (other: Place): boolean =>
    other.resource === resource && other.node === node;

/** Drops what is on record in these places. Failures that still count are set aside. */
export function dropRecords(state: ClusterState, isMeant: (entry: ResourceHistory) => boolean): void {
  for (const entry of state.history.filter(isMeant)) {
    const counted = state.failCounts.filter(isAt(entry));
    const operations = entry.operations.filter(
      (record) =>
        judgeResult(record) === 'failed' &&
        counted.some(({ operation, intervalMs }) => operation === record.operation && intervalMs === record.intervalMs),
    );
    if (operations.length === 0) continue;
    state.failuresAside = [...state.failuresAside.filter((other) => !isAt(entry)(other)), { ...entry, operations }];
  }
  state.history = state.history.filter((entry) => !isMeant(entry));
}

function onFailOf(
  configuration: ClusterConfiguration,
  resource: string,
  { operation, intervalMs }: OperationRecord,
): OperationModel['onFail'] {
  const placed = primitiveOf(configuration, resource);
  const models = placed ? operationModels(configuration, placed, null) : [];
  const { onFail } = models.find((model) => model.name === operation && model.intervalMs === intervalMs) ?? {};
  return onFail ?? (placed && operation === 'stop' && !configuration.fencing.enabled ? 'block' : undefined);
}

/** A probe's result is on record: what was set aside there, and lasts, is so again. */
export function recallFailures({ state, configuration }: ApplyContext, place: Place): void {
  const aside = state.failuresAside.find(isAt(place));
  if (!aside) return;
  state.failuresAside = state.failuresAside.filter((other) => other !== aside);
  if (configuration === null) return;
  const asking = (...policies: readonly OperationModel['onFail'][]): readonly OperationRecord[] =>
    aside.operations.filter((record) => policies.includes(onFailOf(configuration, place.resource, record)));
  const [lasting, blocking] = [asking('stop', 'standby'), asking('block')];
  const found = recordsOf(state, place.resource, place.node);
  const probe = found.at(-1);
  // To a plan a probe that finds nothing ends all failures before it, and a stop does not end these: so they follow it, with the stop that they have led to.
  const stop = probe && hasSurelyStopped(found) && lasting.length > 0 ? [asStop(probe)] : [];
  const recalled = [...lasting, ...stop, ...blocking].map((record) => ({ ...record, callId: ++state.callId }));
  state.history = state.history.map((entry) =>
    isAt(place)(entry) ? { ...entry, operations: [...found, ...recalled] } : entry,
  );
}

const asStop = (probe: OperationRecord): OperationRecord => ({
  ...probe,
  id: `${probe.id} as a stop`,
  operation: 'stop',
  status: 'done',
  exitCode: OCF.ok,
  expectedExitCode: OCF.ok,
});

/** Whether a failure on record has the resource left as it is on the node. */
export const isBlockedAt = (
  state: ClusterState,
  configuration: ClusterConfiguration,
  { resource, node }: Place,
): boolean =>
  recordsOf(state, resource, node).some(
    (record) => judgeResult(record) === 'failed' && onFailOf(configuration, resource, record) === 'block',
  );

/** Where a failure that lasts is set aside. Only a probe brings it back, so one is made there even if nobody is to look. */
export const placesAside = (state: ClusterState, configuration: ClusterConfiguration): readonly Place[] =>
  state.failuresAside.filter(({ resource, operations }) =>
    operations.some((record) => LASTING.includes(onFailOf(configuration, resource, record))),
  );

const LASTING: readonly OperationModel['onFail'][] = ['block', 'stop', 'standby'];

/** Whether the node stands by for a failure that is set aside: nothing moves there before the probe has ended. */
export const standsByMeanwhile = (state: ClusterState, configuration: ClusterConfiguration, name: string): boolean =>
  state.failuresAside.some(
    ({ node, resource, operations }) =>
      node === name && operations.some((record) => onFailOf(configuration, resource, record) === 'standby'),
  );
