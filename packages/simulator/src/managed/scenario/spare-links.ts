/** Models a second heartbeat link that fails and recovers by itself. The ring does not depend on it. */
import { nodeName } from '@nyx/foundation';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';

const POLL_MS = 1000;

function linksOf({ hosts, ring }: ManagedCluster, host: ManagedHost) {
  const linkTo = (peer: ManagedHost, link: number) => {
    const isReachable = peer.ring.answers && ring.network.closedSinceMs(host.id, peer.id) === null;
    const isCut = link === 1 && (host.spareLink.isCut || peer.spareLink.isCut);
    return {
      peer: nodeName(peer.name),
      link,
      sinceMs: 0,
      roundTripUs: null,
      flaps: 0,
      heardMsAgo: 0,
      contactMsAgo: 0,
      localAddress: `10.1.${link}.${host.id}`,
      peerAddress: `10.1.${link}.${peer.id}`,
      state: isReachable && !isCut ? ('up' as const) : ('down' as const),
    };
  };
  return hosts.flatMap((peer) => (peer === host ? [] : [linkTo(peer, 0), linkTo(peer, 1)]));
}

/** Unplugs and plugs in the adapter of `flaky` at random, and reports the links to all managers every second. */
export function flapSpareLink(cluster: ManagedCluster, flaky: ManagedHost, random: SeededRandom): void {
  const { queue, hosts, terms } = cluster;
  if (random.chance(0.08)) {
    flaky.spareLink = { isCut: !flaky.spareLink.isCut, changedMs: queue.nowMs };
    cluster.say(`the second link of ${flaky.name} ${flaky.spareLink.isCut ? 'fails' : 'recovers'}`);
  }
  const rest = { refusedPeers: [], conflictingPeers: [], detectionSkewMs: terms.detectionSkewMs };
  for (const host of hosts)
    if (host.answers) host.manager?.take({ type: 'links', links: linksOf(cluster, host), ...rest });
  queue.after(POLL_MS, () => flapSpareLink(cluster, flaky, random));
}
