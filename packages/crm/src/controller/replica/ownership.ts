/**
 * Ownership: the proof that an unreachable peer cannot have started or promoted a resource.
 *
 * A node acts on a message as soon as it has delivered it, and its peers may never receive that message. So after a partition, the
 * fact that a resource is recorded as stopped on the peer proves nothing. A node can rely only on its own results: it delivers every
 * result that it sent before it sees the next membership. And no peer starts a resource until this node has reported it stopped, or
 * has been fenced.
 *
 * A node therefore owns a resource from the moment it is running (or promoted) there. A stop (or demotion) releases it to the current
 * members, and only to them: to a node outside the membership, a restart looks the same as a resource that never stopped. Released
 * ownership lasts until the membership changes, because then a node that saw the release may become unreachable.
 */
import { type EndedOperation, hasSurelyStopped, isSurelyUnpromoted, judgeResult, OCF } from '@nyx/scheduler';
import { type ClusterState, counts, type Ownership } from '../state/cluster-state.ts';
import { recordsOf } from './records.ts';

type Subject = Omit<Ownership, 'isReleased'>;

const PROMOTED: readonly number[] = [OCF.promoted, OCF.degradedPromoted];

const ownershipOf = (state: ClusterState, { kind, resource, node }: Subject): Ownership | undefined =>
  state.ownership.find((each) => each.resource === resource && each.node === node && each.kind === kind);

/** Whether no node outside the current membership can have started (or promoted) the resource in place of this node. */
export const isOwner = (state: ClusterState, subject: Subject): boolean => ownershipOf(state, subject) !== undefined;

/** Takes and releases ownership by the result of an operation. The result must be in the history already. */
export function updateOwnership(state: ClusterState, ended: EndedOperation): void {
  const { resource, node, operation, exitCode } = ended;
  const records = recordsOf(state, resource, node);
  const isSuccess = ['expected', 'found'].includes(judgeResult(ended));
  const update = (kind: Ownership['kind'], isActive: boolean, isIdle: boolean): void => {
    const known = ownershipOf(state, { kind, resource, node });
    if (known && (isActive || isIdle)) known.isReleased = isIdle;
    else if (isActive && !isIdle) state.ownership.push({ kind, resource, node, isReleased: false });
  };
  update('start', isSuccess && operation !== 'migrate_to' && exitCode !== OCF.notRunning, hasSurelyStopped(records));
  update('promote', isSuccess && (operation === 'promote' || PROMOTED.includes(exitCode)), isSurelyUnpromoted(records));
}

/**
 * Ends the ownership that does not survive a membership change: all that was released, and that of nodes that are absent or have to
 * catch up, since this state may lack their latest results.
 */
export function expireOwnership(state: ClusterState): void {
  const online = new Set(state.nodes.filter(counts).map(({ name }) => name));
  state.ownership = state.ownership.filter(({ node, isReleased }) => !isReleased && online.has(node));
}
