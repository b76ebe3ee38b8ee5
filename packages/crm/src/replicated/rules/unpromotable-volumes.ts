/**
 * Finds the DRBD volumes that must not be promoted because they lack data or could not be claimed, and those whose I/O is suspended.
 *
 * The agent gives such a volume a low promotion score instead of none, since DRBD could read from the peer. But that
 * fails once the peer is lost, which is exactly when the volume is needed. A volume that is already promoted is left to
 * the agent's score: its service works, and may have no other node.
 */

import { type ClusterConfiguration, replicatedDisks } from '@nyx/config';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import { isOnline } from '../machines/node-machine.ts';
import { type ClusterState, findNode, onlineNames } from '../state/cluster-state.ts';
import type { InstanceKey } from '../state/instance.ts';
import { isPromoted, mayRunAt, stateOf } from '../state/instance-queries.ts';
import { claimantOf } from '../state/overrides.ts';
import { nodeAheadOf, UNFIT_DISK_STATES } from '../state/volume-standing.ts';
import { usesWitness } from '../state/witness-terms.ts';
import { unpromotableDatabases } from './database-copies.ts';
import { isDurable } from './durability.ts';
import { peerWaitOf } from './peer-wait.ts';

export interface UnpromotableVolume {
  readonly resource: string;
  readonly primitive: string;
  readonly node: string;
  readonly why: Phrase;
}

/** Returns every copy of replicated data that must not be promoted: the DRBD volumes, and the copies of databases. */
export const unpromotableCopies = (
  state: ClusterState,
  configuration: ClusterConfiguration,
): readonly UnpromotableVolume[] => [
  ...unpromotableVolumes(state, configuration),
  ...unpromotableDatabases({ state, configuration }),
];

export function unpromotableVolumes(
  state: ClusterState,
  configuration: ClusterConfiguration,
): readonly UnpromotableVolume[] {
  if (state.nodes.every(({ replicas, standings }) => replicas.length + standings.length === 0)) return [];
  return state.nodes.filter(isOnline).flatMap(({ name: node, replicas }) =>
    replicatedDisks(configuration).flatMap((volume) => {
      const { name, resource, primitive } = volume;
      const copy = replicas.find((each) => each.name === name);
      // The agent can set its score before the node has reported the disk.
      if (isPromoted(stateOf(state, primitive, node)) || !(copy || mayRunAt(state, primitive, node))) return [];
      const flaw =
        UNFIT_DISK_STATES.find((each) => each === copy?.disk) ?? (nodeAheadOf(state, volume, node) ? 'Outdated' : null);
      const why = flaw
        ? phrase('replica-unfit', { resource, node, disk: flaw })
        : copy && claimObstacle(state, configuration, { resource: primitive, node });
      return why ? [{ resource, primitive, node, why }] : [];
    }),
  );
}

/**
 * Returns why a promotion of the instance needs a claim that cannot be stored, whichever other node is fenced, or `null`.
 *
 * Such a promotion must wait instead of failing. A failure would restart DRBD, which then no longer knows that its disk
 * is up to date, and could not be promoted even after the repair.
 */
export function claimObstacle(
  state: ClusterState,
  configuration: ClusterConfiguration,
  { resource, node }: InstanceKey,
): Phrase | null {
  const nodes = state.nodes.flatMap((each) => (isOnline(each) && each.diskError !== null ? each.name : []));
  const volume = nodes.length > 0 && replicatedDisks(configuration).find(({ primitive }) => primitive === resource);
  if (!volume) return null;
  const isConnected = findNode(state, node)?.replicas.some(
    ({ name, connection }) => name === volume.name && connection === 'Connected',
  );
  if (isConnected || claimantOf(state, volume.resource) !== null) return null;
  const disks = onlineNames(state).filter((name) => !nodes.includes(name));
  return disks.includes(node) && isDurable(configuration, false, { disks })
    ? null
    : phrase('claim-not-storable', { nodes });
}

/** Returns where and why I/O on the replicated disk `resource` is suspended, or `null` if it is not. */
export function suspendedVolume(
  state: ClusterState,
  configuration: ClusterConfiguration,
  resource: string,
): { readonly node: string; readonly why: Phrase; readonly remedy: Phrase; readonly lostNode: string | null } | null {
  for (const { name: node, replicas } of state.nodes.filter(isOnline)) {
    const volume = replicas.find(
      ({ name, frozen }) =>
        frozen && replicatedDisks(configuration).some((disk) => disk.name === name && disk.resource === resource),
    );
    if (!volume) continue;
    const peer = state.nodes.find((each) => peerWaitOf({ state, configuration }, each) === 'witness');
    if (peer)
      return {
        node,
        why: phrase('io-awaits-witness', { resource, node }),
        remedy: phrase('recover-if-off', { lost: peer.name }),
        lostNode: peer.name,
      };
    // The winner at the witness can commit its promotion claim without fencing.
    const lost = usesWitness(state) ? null : (state.nodes.find(({ condition }) => condition === 'lost')?.name ?? null);
    return {
      node,
      why: phrase('io-suspended', { resource, node, lost }),
      remedy: lost ? phrase('recover-if-off', { lost }) : phrase('check-log', { node }),
      lostNode: lost,
    };
  }
  return null;
}
