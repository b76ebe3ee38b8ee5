/**
 * Tracks fabric fencing and unfencing: whether each node has access to the disks and networks that fence devices
 * control.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { type AccessEvent, type AccessRecord, isUnfencing, NO_ACCESS } from '../../machines/access-region.ts';
import { isOnline, nextAccessPhase } from '../../machines/node-machine.ts';
import type { Unfencing } from '../../messages/messages.ts';
import { writeTrigger } from '../../reporting/record.ts';
import { accessDefinitionOf, isFabricDevice } from '../../rules/access.ts';
import { findNode, isBeingFenced, type NodeRecord, unsettle } from '../../state/cluster-state.ts';
import { mayRunOn } from '../../state/instance-queries.ts';
import type { ApplyContext } from '../context.ts';
import { endFabricFencedInstancesOn } from '../instances/node-events.ts';

/** Applies an event to the access region of the node's machine. `details` are recorded only if the phase changes. */
export function sendAccessEvent(
  node: NodeRecord | undefined,
  event: AccessEvent,
  details: Partial<Omit<AccessRecord, 'phase'>> = {},
): void {
  if (!node) return;
  const phase = nextAccessPhase(node.access.phase, event);
  if (phase === node.access.phase) return;
  const isRevoked = phase === 'not-unfenced' || phase === 'fabric-fenced';
  node.access = { ...(isRevoked ? NO_ACCESS : node.access), ...details, phase };
  if (node.access.unfencedMs === null) sendAccessEvent(node, 'HAD_NO_ACCESS');
}

export function applyUnfencing(context: ApplyContext, step: Unfencing): void {
  const { state } = context;
  const node = findNode(state, step.node);
  if (!node || !isOnline(node) || node.incarnation !== step.incarnation) return;
  if (step.step !== 'started') return applyEnd(context, step, node);
  if (isUnfencing(node.access)) return;
  // The DC may have decided to fence and to unfence the node in the same step.
  if (isBeingFenced(state, node.name)) return;
  const { incarnation, attempt, definition } = step;
  const { unfencedMs, failure } = node.access.incarnation === incarnation ? node.access : NO_ACCESS;
  const details = { incarnation, attempt, definition, unfencedMs, failure: attempt > 1 ? failure : null };
  sendAccessEvent(node, 'UNFENCING_STARTED', details);
  state.settled = false;
  context.consequences.push({ type: 'unfence', node: node.name, attempt, definition });
}

/** Applies the outcome of the current attempt only. The node may have been fabric-fenced since the agents started. */
function applyEnd(
  { state, writer }: ApplyContext,
  { step, node, attempt, reason, durationMs }: Unfencing,
  record: NodeRecord,
): void {
  if (!isUnfencing(record.access) || record.access.attempt !== attempt) return;
  const succeeded = step === 'succeeded';
  // A contested attempt may have failed because of the fence agent, so the next one needs no backoff.
  const failed = { failure: reason, attempt: record.access.phase === 'contested' ? 0 : attempt };
  if (succeeded) sendAccessEvent(record, 'UNFENCING_SUCCEEDED', { unfencedMs: writer.epochMs, failure: null });
  else sendAccessEvent(record, 'UNFENCING_FAILED', failed);
  unsettle(state);
  writeTrigger(state, writer, {
    ...(succeeded
      ? { code: 'unfencing-succeeded', parameters: { node } }
      : { code: 'unfencing-failed', parameters: { node, reason } }),
    node,
    data: { attempt, durationMs },
  });
}

/** Records that a device has fenced the node. A fabric-fenced node must stop its resources before it is unfenced. */
export function recordFencedAccess(context: ApplyContext, node: NodeRecord, device: string | null): void {
  if (isFabricDevice(context.configuration, device)) return sendAccessEvent(node, 'FABRIC_FENCED');
  endFabricFencedInstancesOn(context.state, node.name);
  sendAccessEvent(node, 'POWER_FENCED');
}

/**
 * Replaces the access records when observing ends, because Pacemaker has fenced and unfenced the nodes until then. A node
 * that runs resources is presumed to have access, so that its unfencing does not restart them.
 */
export function inheritAccess({ state, writer }: ApplyContext, configuration: ClusterConfiguration): void {
  for (const node of state.nodes.filter(isOnline)) {
    const { name, incarnation, access } = node;
    if (accessDefinitionOf(configuration, name) === '' || access.phase === 'fabric-fenced') continue;
    const isInUse = mayRunOn(state, name).length > 0;
    node.access = isInUse ? { ...NO_ACCESS, phase: 'unknown', incarnation, unfencedMs: writer.epochMs } : NO_ACCESS;
  }
}

/**
 * Carries the phase `unknown` over to the node's next incarnation. Resources survive a restart of nyxd, so only a boot
 * removes the uncertainty about whether the node was fabric-fenced.
 */
export function carryOverUnknownAccess(node: NodeRecord, incarnation: number, hasBooted: boolean): void {
  if (node.access.phase !== 'unknown' || node.access.incarnation === incarnation) return;
  if (hasBooted) sendAccessEvent(node, 'HAD_NO_ACCESS');
  else node.access = { ...node.access, incarnation };
}
