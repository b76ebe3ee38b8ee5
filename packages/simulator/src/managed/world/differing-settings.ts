/** Local settings that differ between the hosts of a simulated cluster, and the ring's share of the state disk. */
import { detectionSkewMs } from '@nyx/crm/core';
import { nodeName } from '@nyx/foundation';
import type { NodeTiming } from '../../world/node-settings.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';

const timing = (
  heartbeatIntervalMs: number,
  suspicionTimeoutMs: number,
  tokenTimeoutMs: number,
  ring: Partial<NodeTiming['ring']> = {},
): NodeTiming => ({
  links: { heartbeatIntervalMs, suspicionTimeoutMs },
  ring: {
    tokenTimeoutMs,
    tokenCoefficientMs: tokenTimeoutMs / 5,
    tokenRetransmitMs: 1200,
    tokenHoldMs: Math.min(3000, Math.round(tokenTimeoutMs * 0.33)),
    tokenLingerMs: 2,
    joinTimeoutMs: 500,
    consensusTimeoutMs: tokenTimeoutMs * 1.2,
    mergeIntervalMs: 1500,
    ...ring,
  },
});

const VM_RING = { tokenRetransmitMs: 240, joinTimeoutMs: 200, consensusTimeoutMs: 40_000, mergeIntervalMs: 500 };

/** Timings whose idle token is held for longer than the default token timeout. */
export const SLOW_TIMINGS = {
  slow: timing(200, 700, 4000),
  'wide-area': timing(300, 3000, 8000),
  vm: timing(300, 35_000, 38_000, VM_RING),
} as const;

/** The wall-clock time at which a simulation starts, as the rings see it. */
const RING_EPOCH_MS = Date.UTC(2026, 0, 1);
/** Without a writable disk, ring numbers need clocks that agree and do not step back. See `docs/internals/protocol/ring.md`. */
const RING_SKEW_MAX_MS = 3000;

/** Gives the host's ring daemon `next` from its next start on, and tells all managers the resulting detection skew. */
export function setTiming(cluster: ManagedCluster, host: ManagedHost, next: NodeTiming): void {
  const { settings, scenario } = cluster.ring;
  settings.nextTimings.set(host.id, next);
  const skewMs = detectionSkewMs([
    scenario.modeledLinks,
    ...[...settings.nextTimings.values()].map(({ links }) => links),
  ]);
  cluster.terms.detectionSkewMs = Math.max(cluster.terms.detectionSkewMs, skewMs);
  const links = { links: [], refusedPeers: [], conflictingPeers: [], detectionSkewMs: cluster.terms.detectionSkewMs };
  for (const { manager } of cluster.hosts) manager?.take({ type: 'links', ...links });
}

/** Puts each ring daemon's files on its manager's state disk, so that both fail together. Call it before any boot. */
export function shareStateDisks({ hosts, queue }: ManagedCluster): void {
  for (const { ring, disk, clockSkewMs } of hosts) {
    ring.disk.host = {
      isWritable: () => disk.isWritable,
      epochMs: () => RING_EPOCH_MS + queue.nowMs + (clockSkewMs % RING_SKEW_MAX_MS),
    };
  }
}

/** Makes the host's ring daemon apply the nodes and quorum settings of its manager's current configuration. */
export function reloadRing({ ring, manager }: ManagedHost): void {
  const configuration = manager?.core.configuration;
  if (!configuration) return;
  const nodes = configuration.nodes.map(({ id, name, votes }) => ({ id, name: nodeName(name), votes }));
  ring.local({ type: 'nodes-changed', nodes, quorum: { ...configuration.quorum, expectedVotes: null } });
}

/** In some simulations, gives about half of the hosts a slower timing. Call it before any boot. */
export function drawDifferingSettings(cluster: ManagedCluster, random: SeededRandom): void {
  if (!random.chance(0.1)) return;
  shareStateDisks(cluster);
  for (const host of cluster.hosts) {
    if (!random.chance(0.5)) continue;
    setTiming(cluster, host, SLOW_TIMINGS.slow);
    cluster.say(`${host.name} uses a slower timing`);
  }
}
