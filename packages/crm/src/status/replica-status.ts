/** The status of replicated disks: the state of each replica, and the problems that an operator must fix. */

import { type ReplicatedDisk, replicatedDisks } from '@nyx/config';
import type { ReplicaStatus, Warning } from '@nyx/contract';
import type { DetailedWarning } from '@nyx/contract/problems';
import { listedInFull, t } from '@nyx/foundation';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { claimantOf } from '../replicated/state/overrides.ts';
import { hasLostDisk, isInSync, nodeAheadOf } from '../replicated/state/volume-standing.ts';
import { warning } from '../reporting/warning.ts';
import type { StatusInput } from './view-input.ts';

const replicasOf = ({ state }: StatusInput, disk: ReplicatedDisk): ReplicaStatus[] =>
  state.nodes.filter(isOnline).flatMap(({ name: node, replicas }) => {
    const copy = replicas.find(({ name }) => name === disk.name);
    if (!copy) return [];
    const { name: _name, primary: _primary, peerDisk = null, frozen = false, ...shown } = copy;
    const holder = claimantOf(state, disk.resource) ?? nodeAheadOf(state, disk, node) ?? node;
    return { resource: disk.resource, node, ...shown, peerDisk, frozen, outdated: holder !== node && !isInSync(copy) };
  });

const disksOf = ({ configuration }: StatusInput): readonly ReplicatedDisk[] =>
  configuration === null ? [] : replicatedDisks(configuration);

export const replicaStatuses = (input: StatusInput): ReplicaStatus[] =>
  disksOf(input).flatMap((disk) => replicasOf(input, disk));

export const replicaWarnings = (input: StatusInput): DetailedWarning[] =>
  disksOf(input).flatMap((disk) => {
    const copies = replicasOf(input, disk);
    return [...splitBrainWarnings(disk, copies), ...copies.flatMap((copy) => lostDiskWarnings(disk, copy, copies))];
  });

/** DRBD does not reconnect after a split brain, because that would discard the changes on one replica. */
function splitBrainWarnings({ resource, name }: ReplicatedDisk, copies: readonly ReplicaStatus[]): Warning[] {
  if (copies.every(({ connection }) => connection !== 'StandAlone')) return [];
  const changes = copies.map(({ node, differingKib }) => t`${node} has ${differingKib} KiB of unreplicated changes`);
  return [
    warning(
      'NYX_CLUSTER_DATA_PARTED',
      t`replication of ${resource} has stopped, possibly after a split brain: ${listedInFull(changes)}`,
      t`Run drbdadm connect ${name} on each node that is StandAlone. Only if the kernel then logs a split brain, choose the node whose changes you discard (it must not be promoted). On that node, run: drbdadm disconnect ${name}; drbdadm connect --discard-my-data ${name}. On the other node, run: drbdadm connect ${name}`,
    ),
  ];
}

function lostDiskWarnings(
  { name }: ReplicatedDisk,
  copy: ReplicaStatus,
  copies: readonly ReplicaStatus[],
): DetailedWarning[] {
  if (!hasLostDisk(copy)) return [];
  const { resource, node } = copy;
  const lost = warning(
    'NYX_CLUSTER_DATA_DISK_LOST',
    t`${node} has lost the backing disk of ${resource} and has no local copy of the data`,
    copies.some(({ disk, outdated }) => disk === 'UpToDate' && !outdated)
      ? t`If the disk works again, run on ${node}: drbdadm attach ${name}. If you have replaced it, first run there: drbdadm create-md ${name}`
      : t`Do not erase the disk, because no other replica is up to date. Repair it, then run on ${node}: drbdadm attach ${name}`,
  );
  return [{ ...lost, problem: { identity: [lost.code, resource], nodes: [node] } }];
}
