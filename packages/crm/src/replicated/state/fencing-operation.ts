/** The replicated record of a fencing operation. A node is the target of at most one. `apply/nodes/fencing.ts` changes it. */

import Type, { type Static } from 'typebox';
import { Phrase } from '../../reporting/phrases.ts';
import {
  Flag,
  Nullable,
  Num,
  NumOrNull,
  OneOf,
  ReadonlyFields,
  ReadonlyList,
  Table,
  Text,
  TextOrNull,
} from '../../schema-parts.ts';
import {
  FENCING_PHASES,
  type FencingPhase,
  type FencingPhaseEvent,
  PENDING_PHASES,
} from '../machines/fencing-region.ts';
import { isMember, type NodeCondition, nextFencingPhase } from '../machines/node-machine.ts';

/** An order that may have reached the fence device, whose outcome is unknown. It can still switch the target's power. */
export const UnsettledOrder = ReadonlyFields({
  action: OneOf('off', 'on'),
  device: TextOrNull,
  /** False if the agent may still be running, and so may not even have sent the order yet. */
  hasAgentEnded: Flag,
  /** The state's revision at which the order became unsettled. It identifies the order. */
  revision: Num,
});
export type UnsettledOrder = Static<typeof UnsettledOrder>;

export const FencingOperation = Type.Object({
  /** The state's revision at which the operation began. It distinguishes successive operations on one target. */
  id: Type.Readonly(Num),
  /** Rises with each step, including a step that was refused. The DC's state machine follows it. */
  steps: Num,
  target: Type.Readonly(Text),
  incarnation: NumOrNull,
  /** Only {@link sendFencingEvent} changes it. */
  phase: Type.Readonly(OneOf(...FENCING_PHASES)),
  attempt: Num,
  device: TextOrNull,
  agent: TextOrNull,
  action: Text,
  /** False if the current attempt uses fabric fencing, which leaves the target running. */
  switchesPower: Flag,
  /** The node that runs the agent. */
  by: TextOrNull,
  reason: Phrase,
  /** It serves a failover test, which always restores the power and does not put the host on probation. */
  isFailoverTest: Flag,
  /** It replaced a scheduled power-on. It will find the host off because Nyx cut the power, and must restore it. */
  replacesPowerOn: Flag,
  /** Its target was an unfit member, and no operator had requested it. */
  isOfUnfitNode: Flag,
  /** When the operation began, in cluster time. */
  sinceMs: Type.Readonly(Num),
  delayMs: Num,
  lastError: Nullable(Phrase),
  /** The first devices of the levels that the current round of attempts has used. */
  triedDevices: ReadonlyList(Text),
  /** For each device that has responded too late for this node's turn, how long it took. */
  lateResponsesMs: Table(Num),
  unsettled: Nullable(UnsettledOrder),
});
export type FencingOperation = Static<typeof FencingOperation>;

export const RequestedFencing = ReadonlyFields({
  reason: Phrase,
  /** This is a failover test: the node is powered on again once other nodes may take over. */
  isFailoverTest: Flag,
  /** The test only measures this device, and uses no other. */
  device: Type.Optional(Text),
});
export type RequestedFencing = Static<typeof RequestedFencing>;

/** The part of the replicated state that these functions use. */
interface FencingState {
  readonly revision: number;
  readonly nodes: readonly {
    readonly name: string;
    readonly condition: NodeCondition;
    readonly fenceRequests: readonly RequestedFencing[];
    fencing: FencingOperation | null;
  }[];
}

const targetNode = ({ nodes }: FencingState, target: string) => nodes.find(({ name }) => name === target);

export const isFencingRequested = (state: FencingState, target: string): boolean =>
  Boolean(targetNode(state, target)?.fenceRequests.length);

export const failoverTestOf = (state: FencingState, target: string): RequestedFencing | undefined =>
  targetNode(state, target)?.fenceRequests.find(({ isFailoverTest }) => isFailoverTest);

/** All fencing operations, oldest first. */
export const fencingOperations = ({ nodes }: FencingState): readonly FencingOperation[] =>
  nodes
    .map(({ fencing }) => fencing)
    .filter((operation) => operation !== null)
    .sort((left, right) => left.id - right.id);

export type PendingFencing = FencingOperation & { readonly phase: (typeof PENDING_PHASES)[number] };

export const isPending = (operation: FencingOperation): operation is PendingFencing =>
  PENDING_PHASES.some((phase) => phase === operation.phase);

/** The operations whose targets still have to be fenced. */
export const pendingFencing = (state: FencingState): readonly PendingFencing[] =>
  fencingOperations(state).filter(isPending);

export const fencingOf = (state: FencingState, target: string): FencingOperation | undefined =>
  targetNode(state, target)?.fencing ?? undefined;

/** Whether an order to fence the node is under way or unsettled, so that the node can be gone at any moment. */
export function isUnderFencingOrder(state: FencingState, node: string): boolean {
  const operation = fencingOf(state, node);
  return operation?.phase === 'running' || operation?.unsettled?.action === 'off';
}

/** Whether an order to power the node on is under way or unsettled. An "off" status then proves nothing. */
export function mayBePoweringOn(state: FencingState, node: string): boolean {
  const operation = fencingOf(state, node);
  return operation?.phase === 'powering-on' || operation?.unsettled?.action === 'on';
}

/**
 * Whether `runner` may begin to fence `target` now. The DC asks this first, and every replica asks it again in the
 * agreed order.
 *
 * A node under a fencing order fences no other node, because both orders could take effect. Members are fenced one at
 * a time, so that each decision sees the result of the previous one. Lost nodes do not wait for each other: one dead
 * device would block all failovers, and the partition that fences them survives in any case.
 */
export function mayFenceNow(state: FencingState, runner: string, target: string): boolean {
  if (isUnderFencingOrder(state, runner)) return false;
  const members = state.nodes.filter(isMember).map(({ name }) => name);
  return !members.includes(target) || members.every((name) => name === target || !isUnderFencingOrder(state, name));
}

/** Applies an event to the fencing region of the target's machine. Returns the resulting phase. */
export const sendFencingEvent = (operation: FencingOperation, event: FencingPhaseEvent): FencingPhase =>
  Object.assign(operation, { phase: nextFencingPhase(operation.phase, event) }).phase;

/** Records that the operation's latest order may still take effect. */
export function markUnsettled(state: FencingState, operation: FencingOperation, hasAgentEnded: boolean): void {
  if (!operation.switchesPower) return;
  const action = operation.action === 'on' ? 'on' : 'off';
  operation.unsettled = { action, device: operation.device, hasAgentEnded, revision: state.revision };
}

/** Ends the operation on `target`, if there is one. Its record stays for as long as an order is unsettled. */
export function endFencing(state: FencingState, target: string): void {
  const node = targetNode(state, target);
  if (!node?.fencing) return;
  const operation = node.fencing;
  if (operation.phase === 'running' || operation.phase === 'powering-on') markUnsettled(state, operation, false);
  sendFencingEvent(operation, 'FENCING_ENDED');
  operation.by = null;
  operation.steps += 1;
  if (!operation.unsettled) node.fencing = null;
}

/**
 * Ends the operation on a node that has rejoined, unless an operator requested it. If an agent is running, the node
 * that runs it cancels it (`member/fencing/agent-runs.ts`), and the operation ends with its result.
 */
export function endFencingOfMember(state: FencingState, name: string): void {
  const phase = fencingOf(state, name)?.phase;
  if (!isFencingRequested(state, name) && phase !== 'running' && phase !== 'powering-on') endFencing(state, name);
}
