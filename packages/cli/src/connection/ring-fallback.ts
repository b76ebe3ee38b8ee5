/**
 * Builds a status from the ring process alone, for use while the manager is down. It contains only nodes, links and
 * quorum.
 */

import type { LinkStatus, NodeState, NodeStatus, StatusView, Warning } from '@nyx/contract';
import { withUnknownVerdict } from '@nyx/contract/problems';
import { linkStatusOf } from '@nyx/contract/ring-reading';
import type { NyxError } from '@nyx/foundation';
import { inSteps, marked } from '@nyx/foundation';
import type { RingStatus } from '@nyx/membership/client';
import { STATE_FILE } from '../host/node-files.ts';

const UNKNOWN = 'unknown while the manager is down';
const STARTING = 'started by nyxd, but not responding yet';
/** A manager that has been running longer than this should have opened its API. */
const START_MAX_MS = 60_000;

/** True if nyxd has just started its manager for the first time. */
export const isFirstStart = ({ manager, supervised }: RingStatus): boolean =>
  manager.state !== 'down' && manager.restarts === 0 && supervised.every(({ sinceMs }) => sinceMs < START_MAX_MS);

function whyAway(ring: RingStatus, error: NyxError): string {
  if (ring.manager.state !== 'up' && ring.manager.reason !== '') return ring.manager.reason;
  return isFirstStart(ring) && error.code === 'NYX_API_UNREACHABLE' ? STARTING : error.message;
}

function nodesOf(ring: RingStatus): NodeStatus[] {
  const { configuration, absent } = ring.membership;
  const linksTo = (peer: string): LinkStatus[] => ring.links.filter((link) => link.peer === peer).map(linkStatusOf);
  const node = (name: string, id: number, state: NodeState): NodeStatus => ({
    name,
    id,
    version: null,
    state,
    standby: false,
    unfit: false,
    dc: false,
    links: linksTo(name),
    downLinks: [],
    pending: null,
  });
  return [
    ...configuration.members.map((member) => node(member.name, member.node, 'online')),
    ...absent.map((peer) => node(peer.name, peer.node, peer.state)),
  ].sort((left, right) => left.id - right.id);
}

function refusalWarning({ peer, reason, cause }: RingStatus['refusedPeers'][number]): Warning {
  const message = `Peer ${peer} was rejected: ${reason}`;
  switch (cause) {
    case 'duplicate-node':
      return {
        code: 'NYX_CLUSTER_DUPLICATE_NODE',
        message: reason,
        remedy:
          'Confirm that a second host exists, because replayed datagrams look the same. Disconnect or power off the host that is the copy.',
      };
    case 'ring-state-unwritable':
      return { code: 'NYX_CLUSTER_STATE_UNWRITABLE', message, remedy: 'Repair the file system, or free space on it.' };
    case 'unauthenticated':
      return {
        code: 'NYX_CLUSTER_DATAGRAMS_REJECTED',
        message: `Unauthenticated datagrams that claim to be from ${peer} are dropped: ${reason}`,
        remedy:
          'If the sender is a node that cannot join, compare its cluster key and node list with those of this node. If it is not a node of this cluster, stop it or block it in the firewall. Never block the address of a node, because the source address may be forged.',
      };
    default:
      return {
        code: 'NYX_CLUSTER_SETTINGS_DIFFER',
        message,
        remedy: marked`Use the same settings on both nodes, then: [[systemctl restart nyxd]]`,
      };
  }
}

const unreadableState = (): Warning => ({
  code: 'NYX_CLUSTER_STATE_UNREADABLE',
  message: `The manager cannot read its cluster state in ${STATE_FILE}`,
  remedy: inSteps([
    marked`If the log reports a format that this version does not support, install the version that wrote the file instead: [[journalctl -u nyxd -n 20]].`,
    marked`Continue only if another node has a readable state. It may be waiting for this node. If no node has one, restore a backup instead.`,
    marked`Stop Nyx: [[systemctl stop nyxd]].`,
    marked`Move the file away: [[mv --backup=numbered ${STATE_FILE} ${STATE_FILE}.damaged]].`,
    marked`Start Nyx, which copies the state from its peers: [[systemctl start nyxd]]`,
  ]),
});

/**
 * Converts a ring status to a cluster status. `error` is the reason why the manager did not respond; the ring's own
 * reason is used instead if it has one.
 */
export function statusOfRing(ring: RingStatus, error: NyxError, at: string): StatusView {
  const { quorum, self } = ring.membership;
  const { quorate, votes, expectedVotes, twoNode, waitingFor } = quorum;
  const reason = whyAway(ring, error);
  const status: Omit<StatusView, 'verdict' | 'services'> = {
    cluster: ring.cluster,
    seenBy: self.name,
    at,
    manager: { state: 'down', reason },
    quorum: { quorate, votes, expectedVotes, twoNode, waitingFor: [...waitingFor], reason: quorum.reason },
    dc: null,
    settled: false,
    configuration: { version: 0, digest: '', author: '' },
    requiredFeatureLevel: null,
    observing: null,
    overrides: [],
    witness: null,
    fencing: { enabled: true, devices: [], delay: { ms: 0, origin: UNKNOWN, except: [] }, pending: [] },
    nodes: nodesOf(ring),
    resources: [],
    replicas: [],
    databases: [],
    takeoverGaps: null,
    lastFailoverTest: null,
    failures: [],
    lastEvent: 0,
  };
  return withUnknownVerdict(
    status,
    reason === STARTING ? 'starting' : 'down',
    ring.refusedPeers.map(refusalWarning),
    ring.manager.isStateUnreadable ? unreadableState() : null,
  );
}
