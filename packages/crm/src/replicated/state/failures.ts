/** Lists the failures of instances for the status and for alerts, and cleans them up. */

import { judgeResult, OCF, resultWords } from '@nyx/scheduler/replay';
import { type ClusterState, isNodeOnline } from './cluster-state.ts';
import { clearFailures, findInstance, type Instance, type InstanceKey, sendEvent } from './instance.ts';
import { forgetRetries } from './retries.ts';
import { isoTime } from './writer.ts';

/** The latest failure of one operation and interval of an instance. */
export interface ListedFailure extends InstanceKey {
  readonly operation: string;
  readonly intervalMs: number;
  /** `null` if the agent did not exit by itself. */
  readonly exitCode: number | null;
  readonly reason: string;
  /** ISO 8601. */
  readonly at: string;
}

/** Returns all failures that have not been cleared, oldest first. */
export const listFailures = ({ instances }: ClusterState): readonly ListedFailure[] =>
  instances
    .filter(({ failures }) => failures.length > 0)
    .flatMap(({ resource, node, failures }) => failures.map(({ latest }) => ({ resource, node, latest })))
    .sort((left, right) => left.latest.callId - right.latest.callId)
    .map(({ resource, node, latest }) => ({
      resource,
      node,
      operation: latest.operation,
      intervalMs: latest.intervalMs,
      exitCode: latest.status === 'done' ? latest.exitCode : null,
      reason: resultWords(latest),
      at: isoTime(latest.epochMs ?? 0),
    }));

/**
 * Returns the failure of a demotion that found the instance dead, as the monitor had done before. Some agents report that as an
 * error, which counts, but it is the same fault.
 */
export function followUpFailure({ failures }: Pick<Instance, 'failures'>): Instance['failures'][number] | undefined {
  const demotion = failures.find(({ latest }) => latest.operation === 'demote' && latest.exitCode === OCF.notRunning);
  const follows = failures.some(
    ({ latest }) => latest.intervalMs > 0 && latest.callId < (demotion?.latest.callId ?? 0),
  );
  return follows ? demotion : undefined;
}

/** Like {@link listFailures}, but lists each fault once, with the operation that detected it. */
export const listFaults = (state: ClusterState): readonly ListedFailure[] =>
  listFailures({
    ...state,
    instances: state.instances.map((instance) => {
      const followUp = followUpFailure(instance);
      return followUp ? { ...instance, failures: instance.failures.filter((each) => each !== followUp) } : instance;
    }),
  });

/** Clears the failures of these instances. Those whose node is online are also probed again. */
export function cleanUpInstances(state: ClusterState, keys: readonly InstanceKey[]): void {
  const instances = keys.flatMap(({ resource, node }) => findInstance(state, resource, node) ?? []);
  forgetRetries(state, instances);
  for (const instance of instances) {
    clearFailures(instance);
    if (isNodeOnline(state, instance.node)) sendEvent(instance, 'REPROBE');
  }
}

export const hasFailedStop = ({ state, history }: Instance): boolean =>
  state !== 'stopped' && history.some((record) => record.operation === 'stop' && judgeResult(record) === 'failed');

/** The resources that the node could not stop. */
export const failedStopsOn = (state: ClusterState, node: string): readonly string[] =>
  state.instances.filter((each) => each.node === node && hasFailedStop(each)).map(({ resource }) => resource);
