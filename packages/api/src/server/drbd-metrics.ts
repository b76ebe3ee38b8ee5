/** Metrics for this host's DRBD volumes, with the names and labels of `ha_cluster_exporter`. */
import type { ReplicatedVolume, ReplicationCounters } from '@nyx/contract';
import { family, type Labels, type Sample } from './metrics-text.ts';

/** For each volume counter: DRBD's name, the exporter's name and the help text. */
const OF_VOLUMES = [
  ['written', 'written', 'KiB written to the volume.'],
  ['read', 'read', 'KiB read from the volume.'],
  ['al-writes', 'al_writes', "The number of updates to the DRBD volume's activity log."],
  ['bm-writes', 'bm_writes', "The number of updates to the DRBD volume's out-of-sync bitmap."],
  ['upper-pending', 'upper_pending', 'Block I/O requests that DRBD has not completed yet.'],
  ['lower-pending', 'lower_pending', 'DRBD requests that the backing device has not completed yet.'],
] as const;
const OF_REPLICAS = [
  ['received', 'connections_received', 'KiB received from the peer.'],
  ['sent', 'connections_sent', 'KiB sent to the peer.'],
  ['pending', 'connections_pending', 'The number of DRBD requests sent to the peer that it has not acknowledged yet.'],
  [
    'unacked',
    'connections_unacked',
    'The number of DRBD requests received from the peer that this node has not acknowledged yet.',
  ],
] as const;

type Counted = readonly [Labels, ReplicationCounters];

const counterFamilies = (names: typeof OF_VOLUMES | typeof OF_REPLICAS, all: readonly Counted[]): readonly string[] =>
  names.map(([word, name, help]) => {
    const samples = all.flatMap(([labels, counters]): Sample[] => {
      const value = counters[word];
      return value === undefined ? [] : [[labels, value]];
    });
    return family(`ha_cluster_drbd_${name}`, 'gauge', help, samples);
  });

/**
 * Returns the percentage of a replica that is in sync with the local volume. During a resync, this is DRBD's own
 * progress figure.
 */
function sharePercent(copy: ReplicationCounters, { size }: ReplicationCounters): number | null {
  const { done, 'out-of-sync': differing } = copy;
  if (done !== undefined) return done;
  if (differing === undefined) return null;
  if (differing === 0) return 100;
  return size === undefined ? null : Math.max(0, 100 * (1 - differing / size));
}

export function drbdMetrics(volumes: readonly ReplicatedVolume[]): readonly string[] {
  const labelsOf = ({ resource, volume }: ReplicatedVolume) => ({ resource, volume });
  const copies = volumes.flatMap((volume) =>
    volume.copies.map((copy) => ({ volume, copy, labels: { ...labelsOf(volume), peer_node_id: copy.nodeId } })),
  );
  const states = volumes.map((volume): Sample => {
    const { role, disk } = volume;
    return [{ ...labelsOf(volume), role, disk_state: disk.toLowerCase() }, 1];
  });
  const connections = copies.map(({ copy: { role, disk }, labels }): Sample => {
    return [{ ...labels, peer_role: role, peer_disk_state: disk.toLowerCase() }, 1];
  });
  const shares = copies.flatMap(({ volume, copy, labels }): Sample[] => {
    const percent = sharePercent(copy.counters, volume.counters);
    return percent === null ? [] : [[labels, percent]];
  });
  const quorums = volumes.flatMap((volume): Sample[] =>
    volume.quorate === null ? [] : [[labelsOf(volume), Number(volume.quorate)]],
  );
  return [
    family(
      'ha_cluster_drbd_resources',
      'gauge',
      'The state of each DRBD volume, given in the labels. The value is always 1.',
      states,
    ),
    family('ha_cluster_drbd_quorum', 'gauge', 'Whether the volume has DRBD quorum.', quorums),
    ...counterFamilies(
      OF_VOLUMES,
      volumes.map((volume) => [labelsOf(volume), volume.counters]),
    ),
    family(
      'ha_cluster_drbd_connections',
      'gauge',
      "The DRBD role and disk state of each peer's replica, given in the labels. The value is always 1.",
      connections,
    ),
    family(
      'ha_cluster_drbd_connections_sync',
      'gauge',
      "The percentage of the peer's DRBD replica that is in sync with the local volume.",
      shares,
    ),
    ...counterFamilies(
      OF_REPLICAS,
      copies.map(({ copy, labels }) => [labels, copy.counters]),
    ),
  ];
}
