/** Decides which DRBD connections to reset after a fencing, so that DRBD need not time out (decision 0070). */
import type { ClusterConfiguration } from '@nyx/config';
import { placedPrimitives, replicatedDisks } from '@nyx/config';
import { isFabricDevice } from '../../replicated/rules/access.ts';
import { type ClusterState, findNode } from '../../replicated/state/cluster-state.ts';
import { unmanagedBy } from '../../replicated/state/overrides.ts';

/**
 * Returns the names of the managed DRBD resources on `self` that have a replica on `peer`, if a device has verified that
 * `peer` is powered off. After any other kind of fencing the peer's kernel may still run, and the connection is what
 * makes DRBD refuse a second primary.
 */
export function volumesOfDeadPeer(
  state: ClusterState,
  configuration: ClusterConfiguration,
  self: string,
  peer: string,
): readonly string[] {
  const node = findNode(state, peer);
  const device = configuration.fencing.devices.find(({ id }) => id === node?.lastFenced?.device);
  if (node?.condition !== 'fenced' || !device || isFabricDevice(configuration, device.id)) return [];
  const managed = placedPrimitives(configuration).filter((each) => !unmanagedBy(state, configuration, each, self));
  return replicatedDisks(configuration)
    .filter(({ primitive }) => managed.some((each) => each.primitive.id === primitive))
    .map(({ name }) => name)
    .filter((name) => node.replicas.some((replica) => replica.name === name));
}
