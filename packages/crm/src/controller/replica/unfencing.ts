/**
 * Applies what becomes of a node's access to what fence devices can cut it off from.
 */
import { type ClusterConfiguration, devicesFor, fencingLevelOf } from '../../configuration/index.ts';
import { endFabricFencedInstancesOn } from '../instances/node-events.ts';
import type { Unfencing } from '../messages.ts';
import { type ClusterState, counts, findNode, type UnfencingRecord } from '../state/cluster-state.ts';
import { trigger, writeEntry } from '../state/journal.ts';
import type { ApplyContext } from './context.ts';

const recordOf = (state: ClusterState, node: string): UnfencingRecord | undefined =>
  state.unfencing.find((record) => record.node === node);

function put(state: ClusterState, node: string, record: Omit<UnfencingRecord, 'node'> | null): void {
  const others = state.unfencing.filter((each) => each.node !== node);
  state.unfencing = record === null ? others : [...others, { node, ...record }];
}

/** Whoever is let in while an agent is about to cut it off would count as cut off, and could write. */
export const isBeingIsolated = (state: ClusterState, node: string): boolean =>
  state.fencing.some(({ target, phase }) => target === node && phase === 'running');

export function applyUnfencing(context: ApplyContext, step: Unfencing): void {
  const { state } = context;
  const node = findNode(state, step.node);
  if (!node || !counts(node) || node.incarnation !== step.incarnation) return;
  const known = recordOf(state, node.name);
  if (step.step !== 'started') return applyEnd(context, step, known);
  if (known?.phase === 'running') return;
  // Both may have been decided in one step.
  if (isBeingIsolated(state, node.name)) return;
  const { incarnation, attempt, definition } = step;
  const isOfThisStart = known?.incarnation === incarnation;
  put(state, node.name, {
    incarnation,
    phase: 'running',
    attempt,
    definition,
    unfencedMs: isOfThisStart ? known.unfencedMs : null,
    trouble: attempt > 1 && isOfThisStart ? known.trouble : null,
  });
  state.settled = false;
  context.consequences.push({ type: 'unfence', node: node.name, attempt, definition });
}

/** An outcome counts only for what is awaited: the node may have been cut off since the agents began. */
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

/** Whether the device, with those that it is used with, isolates its targets and leaves them running. */
export const leavesRunning = (configuration: ClusterConfiguration | null, device: string | null): boolean => {
  const known = configuration?.fencing.devices.find(({ id }) => id === device);
  return (
    configuration !== null && known !== undefined && fencingLevelOf(configuration, known).every((each) => each.unfence)
  );
};

/** Whether others can isolate the node and leave it running: then that it lives does not prove that nobody has. */
export const canBeCutOff = (configuration: ClusterConfiguration | null, node: string): boolean =>
  configuration !== null && devicesFor(configuration, node).some(({ id }) => leavesRunning(configuration, id));

/** A device has isolated the node. One that was left running must stop what it ran before it is let in again. */
export function noteIsolated({ state, configuration }: ApplyContext, node: string, device: string | null): void {
  if (leavesRunning(configuration, device)) return noteCutOff(state, node);
  endFabricFencedInstancesOn(state, node);
  put(state, node, null);
}

/** The node stops everything before it is unfenced. */
export function noteCutOff(state: ClusterState, node: string): void {
  put(state, node, {
    incarnation: null,
    phase: 'cut-off',
    attempt: 0,
    definition: '',
    unfencedMs: null,
    trouble: null,
  });
}

export const isCutOff = (state: ClusterState, node: string): boolean => recordOf(state, node)?.phase === 'cut-off';

/**
 * Nobody can tell whether the node has the access that it had: an agent that should have cut it off has failed, or one that should have let it
 * in was left alone. Being unfenced once more does no harm to a node of which nothing was taken over.
 */
export function doubtAccess(state: ClusterState, node: string, definition = ''): void {
  const known = recordOf(state, node);
  if (!known || known.phase === 'cut-off') return;
  if (known.definition === FORGOTTEN) return;
  put(state, node, known.unfencedMs === null ? null : { ...known, phase: 'done', definition });
}

/** An agent may have cut the node off. An unfencing that is under way stays on record, because it may still let the node in, and is followed by another. */
export function doubtAfterAgent(state: ClusterState, node: string): void {
  const known = recordOf(state, node);
  if (known?.phase === 'running') put(state, node, { ...known, definition: '' });
  else doubtAccess(state, node);
}

/** Nobody is left to tell how an unfencing has ended that was under way. */
export function abandonUnfencing(state: ClusterState, node: string): void {
  if (recordOf(state, node)?.phase === 'running') doubtAccess(state, node);
}

/** A new start of nyxd ends nothing that runs on its host: that nobody remembers whether the node was cut off holds for that start too, until a boot. */
export function carryDoubtOver(state: ClusterState, node: string, incarnation: number, hasBooted: boolean): void {
  const known = recordOf(state, node);
  if (known?.definition !== FORGOTTEN || known.incarnation === incarnation) return;
  put(state, node, hasBooted ? null : { ...known, incarnation });
}

/** In place of what the devices were: nobody remembers whether the node was cut off since, and what it ran taken over. */
export const FORGOTTEN = 'forgotten';
