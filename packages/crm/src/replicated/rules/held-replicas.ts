/** Decides when a DRBD replica with lone writes must be down. See `state/lone-writes.ts`. */
import { type ConfiguredState, findNode, isGone } from '../state/cluster-state.ts';
import { mayRunAt } from '../state/instance-queries.ts';
import { type HeldReplica, heldReplicas } from '../state/lone-writes.ts';

/** While the holder of the claim is off, the replica cannot connect. It runs then, so that an operator can choose its data. */
export const replicasKeptDown = (cluster: ConfiguredState): readonly HeldReplica[] =>
  heldReplicas(cluster).filter(({ disk, holder }) => {
    const node = findNode(cluster.state, holder);
    return !node || !isGone(node) || mayRunAt(cluster.state, disk.primitive, holder);
  });
