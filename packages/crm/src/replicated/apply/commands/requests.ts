/**
 * Applies requests: one-time commands that do not change the versioned state, such as move, restart, cleanup,
 * fence, recover, leave and failover tests.
 */

import { type ClusterConfiguration, namesInState, placedPrimitives } from '@nyx/config';
import type { ClusterCommand, Requester } from '@nyx/contract';
import { attributed } from '../../../reporting/command-events.ts';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { isLeaving, isOnline } from '../../machines/node-machine.ts';
import { activityOf, primitivesActiveOn } from '../../model/activity.ts';
import { recordCredentialUse, replySeq, writeTrigger } from '../../reporting/record.ts';
import { commitRefusal, may, wouldHaveQuorum } from '../../rules/authority.ts';
import { releasedByCleanup, staleReplicas } from '../../rules/stale-replicas.ts';
import { withoutBan } from '../../state/agent-attributes.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findNode,
  isInStandby,
  type NodeRecord,
  onlineNames,
  unsettle,
  versionOf,
} from '../../state/cluster-state.ts';
import { cleanUpInstances } from '../../state/failures.ts';
import { forgetLoneWrites, heldReplicas } from '../../state/lone-writes.ts';
import type { WallClock } from '../../state/writer.ts';
import {
  type ApplyContext,
  type CommandContext,
  type CommandMessage,
  type CommandOf,
  type RequestOutcome,
  refuseCommand,
} from '../context.ts';
import { setMove } from '../instances/moves.ts';
import { primitivesNamed, unknownNode, unknownResource } from '../names.ts';
import { doubtDatabases } from '../nodes/database-reports.ts';
import { trustDevicesAgain } from '../nodes/device-checks.ts';
import { markConfirmedOff, pendingAbsentNodes } from '../nodes/presence.ts';
import { sendNodeEvent } from '../nodes/transitions.ts';
import { NOT_BOOTSTRAPPED } from './changes.ts';
import { handoverRefusal, lastNodeRefusal, lastVoteRefusal } from './last-node.ts';
import { locationsBeforeCommand } from './locations.ts';

/** The commands that are allowed in any partition: a member's own shutdown or restart, and an operator's recovery. */
const ALWAYS_ALLOWED: ReadonlySet<string> = new Set(['leave', 'announce-restart', 'recover']);

function permission(context: ApplyContext, type: ClusterCommand['type']): Refusal | null {
  if (ALWAYS_ALLOWED.has(type) || (type === 'fence' && may(context, 'fence'))) return null;
  return commitRefusal(context);
}

/**
 * Applies a request with the outcome that `decide` returns. The reply is a consequence, which the node that submitted
 * the request acts on.
 */
export function applyRequest<Command>(
  context: ApplyContext,
  message: CommandMessage<Command>,
  decide: (context: CommandContext, command: Command) => RequestOutcome,
): void {
  const { state, configuration, writer, consequences } = context;
  const { command, requester } = message;
  const outcome =
    permission(context, command.type) ??
    (configuration ? decide({ ...context, configuration, requester }, command) : NOT_BOOTSTRAPPED);
  if ('code' in outcome) return refuseCommand(context, message.commandId, outcome);
  const priorLocations = locationsBeforeCommand(context);
  unsettle(state);
  writeTrigger(state, writer, () => ({
    ...attributed(outcome.summary, isSelfRequested(requester, context.sender) ? {} : { requester }),
    node: outcome.node ?? null,
    resource: outcome.resource ?? null,
    data: { command: command.type, ...requester },
  }));
  recordCredentialUse(context, message);
  outcome.then();
  // Members write nothing to disk until they may commit.
  const durable = outcome.durable && may(context, 'commit');
  const acceptance = { seq: replySeq(state), version: versionOf(state), summary: outcome.summary, ...outcome.details };
  const { commandId } = message;
  consequences.push({ type: 'accepted', commandId, acceptance, priorLocations, answer: durable ? 'written' : 'now' });
  if (durable) consequences.push({ type: 'write', commandId });
}

/** Whether the node made the request by itself. The event then does not name a requester. */
const isSelfRequested = ({ by, reason }: Requester, sender: string): boolean => by === sender && reason === '';

/** Validates a move against the state alone, without a plan. The move's only effect is to replace `moves`. */
export function decideMove(
  { state, configuration, writer }: ConfiguredState & { readonly writer: WallClock },
  { resource, node: to }: Omit<CommandOf<'move'>, 'type'>,
  activities = activityOf(state, configuration, writer),
): RequestOutcome {
  const primitives = primitivesNamed(configuration, resource);
  const placed = primitives[0];
  if (!placed) return unknownResource(configuration, resource);
  const first = placed.primitive.id as string;
  const known = configuration.nodes.map((node) => node.name as string);
  if (to !== null && !known.includes(to)) return unknownNode(to, known);
  const activity = activities.get(first);
  // For a promotable resource, move the promoted role. Its instances already run wherever they can.
  const isPromotable = placed.clone?.promotion != null;
  const places = (isPromotable ? activity?.promotedOn : activity?.activeOn) ?? [];
  const [from] = places;
  const role = isPromotable ? 'promoted' : 'running';
  if (from === undefined) return refusalFor('move-not-running', { resource, role });
  if (activity?.instances.some(({ managed, activeOn }) => !managed && activeOn.includes(from)))
    return refusalFor('move-unmanaged', { resource });
  if (to !== null && places.includes(to)) return refusalFor('move-already-there', { resource, role, to });
  const targets = onlineNames(state).filter((name) => !places.includes(name) && (to === null || name === to));
  if (targets.every((name) => isInStandby(state, name))) {
    if (targets[0] !== undefined) return refusalFor('move-to-standby', { resource, node: targets[0] });
    if (to !== null) return refusalFor('move-to-offline', { resource, node: to });
    return refusalFor(places.length > 1 ? 'move-runs-everywhere' : 'move-no-other-node', { resource });
  }
  // Moving one member of a group moves the whole group.
  const moved = placed.group ?? first;
  return {
    summary: { code: 'move-requested', parameters: { resource: moved, from, to } },
    resource: moved,
    durable: true,
    then: () => setMove(state, { resource: moved, to, from }),
  };
}

export function decideCleanup(
  { state, configuration }: CommandContext,
  { resource, node, skipsFenceDevices, acceptDataLoss }: CommandOf<'cleanup'>,
): RequestOutcome {
  const primitives = resource === null ? placedPrimitives(configuration) : primitivesNamed(configuration, resource);
  if (resource !== null && primitives.length === 0) return unknownResource(configuration, resource);
  const known = configuration.nodes.map((entry) => entry.name as string);
  if (node !== null && !known.includes(node)) return unknownNode(node, known);
  const stale = releasedByCleanup(configuration, staleReplicas({ state, configuration }), { resource, node });
  if (stale && !acceptDataLoss) return refusalFor('stale-replica', stale);
  // Only a cleanup that names both the volume and the node gives up the writes of a held replica.
  const held = heldReplicas({ state, configuration }).find(
    (each) => each.node === node && (resource === each.disk.resource || resource === each.disk.primitive),
  );
  if (held && !acceptDataLoss) return refusalFor('held-replica', { ...held, resource: held.disk.resource });
  return {
    summary: { code: 'failures-cleared', parameters: { resource, node } },
    ...(resource === null ? {} : { resource }),
    ...(node === null ? {} : { node }),
    durable: true,
    then() {
      if (resource === null && !skipsFenceDevices) trustDevicesAgain(state, configuration);
      if (held) forgetLoneWrites(state, (each) => each.node === node && each.volume === held.disk.name);
      const names = primitives.flatMap((placed) => namesInState(configuration, placed));
      for (const name of node === null ? known : [node]) {
        cleanUpInstances(
          state,
          names.map((recorded) => ({ resource: recorded, node: name })),
        );
        for (const { primitive } of primitives)
          state.agentAttributes = withoutBan(state.agentAttributes, primitive.id, name);
      }
    },
  };
}

/**
 * Refuses an operator's confirmation that the nodes `confirm` are off, or returns `null`. Outside the primary partition
 * the operator must confirm every pending node, because any of them may have continued without these members.
 */
export function recoveryRefusal(context: ApplyContext, confirm: readonly string[]): Refusal | null {
  const { state, members, partitionRole } = context;
  const known = state.nodes.map((node) => node.name);
  const unknown = confirm.find((name) => !known.includes(name));
  if (unknown !== undefined) return unknownNode(unknown, known);
  const present = confirm.find((name) => members.includes(name));
  if (present !== undefined) return refusalFor('node-is-member', { node: present });
  const awaited = pendingAbsentNodes(context).map((node) => node.name);
  if (awaited.length === 0) return refusalFor('nothing-to-recover', {});
  const unconfirmed = awaited.filter((name) => !confirm.includes(name));
  if (unconfirmed.length === 0 || (partitionRole === 'primary' && unconfirmed.length < awaited.length)) return null;
  return refusalFor('confirmation-incomplete', { unconfirmed, pending: awaited });
}

/** Applies an operator's confirmation that absent nodes are off. The sender has checked that none of them responds. */
export function decideRecover(context: CommandContext, { confirm }: CommandOf<'recover'>): RequestOutcome {
  const refusal = recoveryRefusal(context, confirm);
  if (refusal) return refusal;
  const off = pendingAbsentNodes(context)
    .map((node) => node.name)
    .filter((name) => confirm.includes(name));
  return {
    summary: { code: 'power-off-confirmed', parameters: { nodes: off } },
    ...(off.length === 1 && off[0] ? { node: off[0] } : {}),
    durable: true,
    then() {
      markConfirmedOff(context.state, off);
      // A primary partition has already kept the others from continuing. Without fencing, two nodes can both be one.
      if (context.partitionRole !== 'primary' || !context.configuration.fencing.enabled)
        doubtDatabases(context, context.members, true);
    },
  };
}

/** Refuses the sender's shutdown, or returns `null`. Not called if the command allows services to stop. */
const shutdownRefusal = (context: ApplyContext, configuration: ClusterConfiguration): Refusal | null =>
  peerRestartRefusal(context.state, context.sender, context.state.clusterMs) ??
  lastNodeRefusal(context, configuration, [context.sender], 'leave') ??
  lastVoteRefusal(context, configuration) ??
  handoverRefusal(context, configuration);

export function decideLeave(context: CommandContext, command: CommandOf<'leave'>): RequestOutcome {
  const { state, configuration, sender } = context;
  const refusal = command.stopServices ? null : shutdownRefusal(context, configuration);
  if (refusal) return refusal;
  const node = findNode(state, sender);
  if (!node || !isOnline(node)) return NOT_BOOTSTRAPPED;
  return {
    summary: { code: 'node-leaving', parameters: { node: sender } },
    node: sender,
    durable: false,
    then: () => beginLeave(context, node),
  };
}

/** Continues the shutdown of a node that has just caught up. */
export function resumeLeave(context: ApplyContext): void {
  const { state, writer, sender } = context;
  const node = findNode(state, sender);
  if (node?.condition !== 'online') return;
  unsettle(state);
  writeTrigger(state, writer, {
    code: 'node-leaving',
    parameters: { node: sender },
    node: sender,
    data: { command: 'leave' },
  });
  beginLeave(context, node);
}

function beginLeave({ state, consequences }: ApplyContext, node: NodeRecord): void {
  sendNodeEvent(state, node, 'LEAVE_REQUESTED');
  consequences.push({ type: 'leave-begun', node: node.name });
}

const isBeingRestarted = (node: NodeRecord, nowMs: number): boolean =>
  node.backByMs > nowMs || node.condition === 'joining';

/**
 * Refuses to let `self` leave while another node is restarting, or returns `null`. A node that returns from a restart
 * and finds its peer gone would wait for an operator.
 */
export function peerRestartRefusal({ nodes }: ClusterState, self: string, clusterMs: number): Refusal | null {
  const other = nodes.find((each) => each.name !== self && isBeingRestarted(each, clusterMs));
  if (!other) return null;
  return refusalFor('peer-restarting', { node: other.name });
}

/** Returns the resources that the other nodes stop while the sender's vote is missing. */
function interruptedWithoutVote(
  { state, sender, writer }: ApplyContext,
  configuration: ClusterConfiguration,
): readonly string[] {
  const { defaults } = configuration;
  const others = state.nodes.filter((node) => isOnline(node) && node.name !== sender).map(({ name }) => name);
  if (wouldHaveQuorum(configuration, { voters: others })) return [];
  if (defaults.withoutQuorum === 'ignore' || defaults.withoutQuorum === 'freeze') return [];
  return primitivesActiveOn(activityOf(state, configuration, writer), others, 'managed');
}

/** A peer that has just returned from its own restart first starts its replicas, and resynchronizes them. */
function isSuccessorPreparing({ nodes, settled }: ClusterState): boolean {
  const online = nodes.filter(isOnline);
  const isCurrent = online
    .flatMap(({ replicas }) => replicas)
    .every(({ disk }) => disk !== 'Inconsistent' && disk !== 'Outdated');
  return online.length > 1 && !(settled && isCurrent);
}

/** The time for a graceful shutdown before a restart. The turn ends within the 2 minutes that `nyxd-stop` waits for it. */
const HANDOVER_MS = 90_000;

/**
 * Validates a restart announcement. Only one node may restart at a time, so that another node can still take over.
 * Without fencing, the node gets only its turn, and must shut down gracefully: if it did not return, the peers would take
 * over resources that still run.
 */
export function decideAnnouncement(context: CommandContext, command: CommandOf<'announce-restart'>): RequestOutcome {
  const { state, configuration, sender, consequences } = context;
  const node = findNode(state, sender);
  if (!node || !isOnline(node)) return NOT_BOOTSTRAPPED;
  const refusal = peerRestartRefusal(state, sender, state.clusterMs);
  if (refusal) return refusal;
  const leaving = state.nodes.find((each) => each !== node && isLeaving(each));
  if (leaving) return refusalFor('peer-leaving', { node: leaving.name });
  const mustShutDown = !configuration.fencing.enabled;
  if (mustShutDown && isSuccessorPreparing(state)) return refusalFor('successor-preparing', { node: sender });
  const withinMs = command.withinMs + (mustShutDown ? HANDOVER_MS : 0);
  const interrupted = interruptedWithoutVote(context, configuration);
  return {
    summary: { code: 'node-restarting', parameters: { node: sender, withinMs, interrupted } },
    node: sender,
    durable: false,
    details: { interruptsServices: interrupted.length > 0, ...(mustShutDown && { mustShutDown }) },
    then() {
      node.backByMs = state.clusterMs + withinMs;
      consequences.push({ type: 'restart-announced', node: sender, incarnation: node.incarnation, withinMs });
    },
  };
}
