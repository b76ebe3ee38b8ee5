/**
 * Tracks fabric fencing and unfencing: whether each node has access to the disks and networks that fence devices
 * control.
 */
import { type ClusterConfiguration, devicesFor, fencingLevelOf } from '../../configuration/index.ts';
import { endFabricFencedInstancesOn } from '../instances/node-events.ts';
import type { Unfencing } from '../messages.ts';
import { isOnline } from '../nodes/node-machine.ts';
import { type ClusterState, findNode, type UnfencingRecord } from '../state/cluster-state.ts';
import { trigger, writeEntry } from '../state/journal.ts';
import type { ApplyContext } from './context.ts';

const recordOf = (state: ClusterState, node: string): UnfencingRecord | undefined =>
  findNode(state, node)?.access ?? undefined;

function put(state: ClusterState, name: string, record: UnfencingRecord | null): void {
  const node = findNode(state, name);
  if (node) node.access = record;
}

/** Whether a fence agent is running against the node. If unfenced now, it could count as fenced and still write. */
export const isBeingFenced = (state: ClusterState, node: string): boolean =>
  findNode(state, node)?.fencing?.phase === 'running';

export function applyUnfencing(context: ApplyContext, step: Unfencing): void {
  const { state } = context;
  const node = findNode(state, step.node);
  if (!node || !isOnline(node) || node.incarnation !== step.incarnation) return;
  const known = recordOf(state, node.name);
  if (step.step !== 'started') return applyEnd(context, step, known);
  if (known?.phase === 'running') return;
  // The DC may have decided to fence and to unfence the node in the same step.
  if (isBeingFenced(state, node.name)) return;
  const { incarnation, attempt, definition } = step;
  const isSameIncarnation = known?.incarnation === incarnation;
  put(state, node.name, {
    incarnation,
    phase: 'running',
    attempt,
    definition,
    unfencedMs: isSameIncarnation ? known.unfencedMs : null,
    trouble: attempt > 1 && isSameIncarnation ? known.trouble : null,
  });
  state.settled = false;
  context.consequences.push({ type: 'unfence', node: node.name, attempt, definition });
}

/** Applies the outcome of the current attempt only. The node may have been fabric-fenced since the agents started. */
function applyEnd(
  { state, writer }: ApplyContext,
  { step, node, attempt, reason, durationMs }: Unfencing,
  known: UnfencingRecord | undefined,
): void {
  if (known?.phase !== 'running' || known.attempt !== attempt) return;
  const succeeded = step === 'succeeded';
  put(state, node, {
    ...known,
    phase: succeeded ? 'done' : 'failed',
    unfencedMs: succeeded ? writer.epochMs : known.unfencedMs,
    trouble: succeeded ? null : reason,
  });
  const seq = writeEntry(state, writer, {
    ...(succeeded
      ? { code: 'unfencing-succeeded', parameters: { node } }
      : { code: 'unfencing-failed', parameters: { node, reason } }),
    node,
    data: { attempt, durationMs },
  });
  trigger(state, seq);
}

/** Whether the device's fencing level only revokes access, so that its targets keep running. */
export const isFabricDevice = (configuration: ClusterConfiguration | null, device: string | null): boolean => {
  const known = configuration?.fencing.devices.find(({ id }) => id === device);
  return (
    configuration !== null && known !== undefined && fencingLevelOf(configuration, known).every((each) => each.unfence)
  );
};

/**
 * Whether other nodes can fabric-fence the node. If so, the fact that it runs does not prove that it was not fenced.
 */
export const canBeFabricFenced = (configuration: ClusterConfiguration | null, node: string): boolean =>
  configuration !== null && devicesFor(configuration, node).some(({ id }) => isFabricDevice(configuration, id));

/** Records that a device has fenced the node. A fabric-fenced node must stop its resources before it is unfenced. */
export function recordFencedAccess({ state, configuration }: ApplyContext, node: string, device: string | null): void {
  if (isFabricDevice(configuration, device)) return markFabricFenced(state, node);
  endFabricFencedInstancesOn(state, node);
  put(state, node, null);
}

/** Marks the node as fabric-fenced. It must stop all resources before it is unfenced. */
export function markFabricFenced(state: ClusterState, node: string): void {
  put(state, node, {
    incarnation: null,
    phase: 'cut-off',
    attempt: 0,
    definition: '',
    unfencedMs: null,
    trouble: null,
  });
}

export const isNodeFabricFenced = (state: ClusterState, node: string): boolean =>
  recordOf(state, node)?.phase === 'cut-off';

/**
 * Marks the node's access as unknown, because a fencing attempt failed or the outcome of an unfencing was lost. The
 * node is then unfenced again, which is harmless if none of its resources were taken over.
 */
export function markAccessUnknown(state: ClusterState, node: string, definition = ''): void {
  const known = recordOf(state, node);
  if (!known || known.phase === 'cut-off') return;
  if (known.definition === ACCESS_UNKNOWN) return;
  put(state, node, known.unfencedMs === null ? null : { ...known, phase: 'done', definition });
}

/**
 * Records that an agent may have fabric-fenced the node. A running unfencing stays recorded, because it may still
 * restore the access, and another unfencing follows it.
 */
export function markAccessUnknownAfterAgent(state: ClusterState, node: string): void {
  const known = recordOf(state, node);
  if (known?.phase === 'running') put(state, node, { ...known, definition: '' });
  else markAccessUnknown(state, node);
}

/** Ends a running unfencing whose outcome can no longer be reported. */
export function abandonUnfencing(state: ClusterState, node: string): void {
  if (recordOf(state, node)?.phase === 'running') markAccessUnknown(state, node);
}

/**
 * Carries `FORGOTTEN` over to the node's next incarnation. Resources survive a restart of nyxd, so only a boot removes
 * the uncertainty about whether the node was fabric-fenced.
 */
export function carryOverUnknownAccess(
  state: ClusterState,
  node: string,
  incarnation: number,
  hasBooted: boolean,
): void {
  const known = recordOf(state, node);
  if (known?.definition !== ACCESS_UNKNOWN || known.incarnation === incarnation) return;
  put(state, node, hasBooted ? null : { ...known, incarnation });
}

/**
 * A placeholder for the device definition. It means that the cluster no longer knows whether the node was fabric-fenced
 * and its resources were taken over.
 */
export const ACCESS_UNKNOWN = 'forgotten';
