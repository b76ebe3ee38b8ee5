/**
 * Ownership: the proof that an unreachable peer cannot have started or promoted a resource.
 *
 * A node acts on a message as soon as it has delivered it, and its peers may never receive that message. So after a partition, the
 * fact that a resource is recorded as stopped on the peer proves nothing. A node can rely only on its own results: it delivers every
 * result that it sent before it sees the next membership. And no peer starts a resource until this node has reported it stopped, or
 * has been fenced.
 *
 * A node therefore owns a resource from the moment it is running (or promoted) there. Only the current members see a stop (or
 * demotion): to any other node, a restart looks the same as a resource that never stopped. So the node remains the owner after a stop.
 * That ends with the next membership change, because a member that saw the stop may then be unreachable.
 */
import { type EndedOperation, hasSurelyStopped, isSurelyUnpromoted, judgeResult, OCF } from '@nyx/scheduler';
import { type ClusterState, counts, type Ownership } from '../state/cluster-state.ts';
import { recordsOf } from './records.ts';

type Subject = Omit<Ownership, 'hasStopped'>;

const PROMOTED: readonly number[] = [OCF.promoted, OCF.degradedPromoted];

const ownershipOf = (state: ClusterState, { kind, resource, node }: Subject): Ownership | undefined =>
  state.ownership.find((each) => each.resource === resource && each.node === node && each.kind === kind);

/** Whether no node outside the current membership can have started (or promoted) the resource in place of this node. */
export const isOwner = (state: ClusterState, subject: Subject): boolean => ownershipOf(state, subject) !== undefined;

/** Updates ownership by the result of an operation. The result must be in the history already. */
export function updateOwnership(state: ClusterState, ended: EndedOperation): void {
  const { resource, node, operation, exitCode } = ended;
  const records = recordsOf(state, resource, node);
  const isSuccess = ['expected', 'found'].includes(judgeResult(ended));
  const update = (kind: Ownership['kind'], isActive: boolean, isIdle: boolean): void => {
    const known = ownershipOf(state, { kind, resource, node });
    if (known && (isActive || isIdle)) known.hasStopped = isIdle;
    else if (isActive && !isIdle) state.ownership.push({ kind, resource, node, hasStopped: false });
  };
  update('start', isSuccess && operation !== 'migrate_to' && exitCode !== OCF.notRunning, hasSurelyStopped(records));
  update('promote', isSuccess && (operation === 'promote' || PROMOTED.includes(exitCode)), isSurelyUnpromoted(records));
}

/**
 * Applies a membership change. A node no longer owns the resources that it has stopped. A node that is absent or has to catch up owns
 * nothing, since this state may lack its latest results.
 */
export function expireOwnership(state: ClusterState): void {
  const online = new Set(state.nodes.filter(counts).map(({ name }) => name));
  state.ownership = state.ownership.filter(({ node, hasStopped }) => !hasStopped && online.has(node));
}
