/**
 * The old host of a replaced node. It has the node's name and its old disk, and shares the witness and the fence devices
 * with the cluster. It has a ring of its own, because the key rotation makes both sides discard each other's datagrams.
 */
import { cachingEnvironment, restoredLog, type SavedCluster } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { EPOCH_START_MS, ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';
import { StateDisk } from './state-disk.ts';

export class ReplacedHost extends ManagedCluster {
  readonly own: ManagedHost;
  readonly #cluster: ManagedCluster;

  /** Copies the disk of `host`, which must be off. With `hasLinks`, the kernels of the peers answer the old host. */
  constructor(cluster: ManagedCluster, host: ManagedHost, hasLinks: boolean, random: SeededRandom) {
    const terms = { ...cluster.terms, site: cluster };
    super(terms, cluster.behavior, random, (words) => cluster.say(`(old host) ${words}`));
    this.#cluster = cluster;
    this.own = super.host(host.name);
    this.own.document = host.document;
    this.own.release = host.release;
    this.own.disk.replaceBy(host.disk);
    this.own.ring.disk.reservedRingSeq = host.ring.disk.reservedRingSeq;
    if (!hasLinks) for (const { id } of this.hosts) this.ring.network.cut(host.id, id, 0);
  }

  /** Fence devices and kernel probes reach the real peers. */
  override host(name: string): ManagedHost {
    return name === this.own.name ? this.own : this.#cluster.host(name);
  }
}

/** Gives the node of `host`, which must be off, a new host with an empty disk. Returns the old host, which is off too. */
export function replaceHost(cluster: ManagedCluster, host: ManagedHost, random: SeededRandom): ReplacedHost {
  const old = new ReplacedHost(cluster, host, random.chance(0.5), random);
  host.disk.replaceBy(new StateDisk(cluster.queue, random));
  host.ring.disk.reservedRingSeq = 0;
  cluster.say(`${host.name} has a new host`);
  return old;
}

/** Writes the state log that `nyxctl restore` leaves on a host, which must be off. */
export function restoreHost(
  cluster: ManagedCluster,
  host: ManagedHost,
  saved: SavedCluster,
  random: SeededRandom,
): void {
  const reading = cachingEnvironment().readDocument(host.document, 'the backup');
  assert(reading.ok, 'the backup must have a valid configuration');
  const restoration = { id: String(random.unit()), node: host.name, by: 'root', origin: 'stdin' };
  host.disk.install(restoredLog(saved, reading, { ...restoration, epochMs: EPOCH_START_MS + cluster.queue.nowMs }));
}
