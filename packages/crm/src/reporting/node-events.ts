/** The events of membership, quorum, networks, replicated disks and the replicated state. */
import { listed } from '@nyx/foundation';
import { type Phrase, renderPhrase } from './phrases.ts';
import { event, type Names } from './template.ts';

type OfNode = { node: string };
type OfLink = { link: number; node: string; address: string; peer: string; peerAddress: string };
type OfReplica = { node: string; volume: string };
type OfClusterStart = { nodes: Names; areOthersOff: boolean };

const othersOff = (areOthersOff: boolean): string => (areOthersOff ? '; all other nodes are powered off' : '');

export const NODE_EVENTS = {
  'node-joined': event<OfNode>('node-joined', ({ node }) => `${node} joined the cluster`),
  'node-left': event<{ node: string; mayRun: Names }>('node-left', ({ node, mayRun }) =>
    mayRun.length === 0
      ? `${node} left the cluster gracefully`
      : `${node} left the cluster gracefully; ${mayRun.join(', ')} may still be running there`,
  ),
  'node-unresponsive': event<OfNode>(
    'node-lost',
    ({ node }) => `${node} stopped responding; it may be down, unreachable or hung`,
  ),
  'node-not-rejoined': event<OfNode>(
    'node-lost',
    ({ node }) => `${node} did not rejoin in time and is considered lost`,
  ),
  'node-offline-fenced': event<OfNode>('node-lost', ({ node }) => `${node} is offline because it was fenced`),
  'node-pending': event<OfNode>(
    'node-lost',
    ({ node }) => `waiting for ${node} to join; according to the saved cluster state, it may be running resources`,
  ),
  'node-overdue': event<{ node: string; waitedMs: number }>(
    'node-lost',
    ({ node, waitedMs }) =>
      `${node} did not come back within ${Math.round(waitedMs / 1000)} s; resources may still be running there`,
  ),
  'manager-exited': event<OfNode>(
    'node-lost',
    ({ node }) =>
      `the cluster manager on ${node} is not running; the node responds, and its resources may still be active`,
  ),
  'manager-overdue': event<{ node: string; waitedMs: number }>(
    'node-lost',
    ({ node, waitedMs }) =>
      `the cluster manager on ${node} did not come back within ${Math.round(waitedMs / 1000)} s; resources may still be running there`,
  ),
  'dc-changed': event<{ node: string; previous: string | null }>('dc', ({ node, previous }) =>
    previous === null ? `${node} is now the DC` : `${node} took over from ${previous} as the DC`,
  ),

  /** `reason` is the explanation of the ring process. */
  'quorum-changed': event<{ quorate: boolean; reason: string }>('quorum', ({ reason }) => reason),
  'cluster-rebooted': event<OfClusterStart>(
    'quorum',
    ({ nodes, areOthersOff }) =>
      `the cluster is starting again after a reboot of ${listed(nodes)}${othersOff(areOthersOff)}`,
  ),
  'cluster-restarted': event<OfClusterStart>(
    'quorum',
    ({ nodes, areOthersOff }) =>
      `the cluster is starting again after a restart of Nyx on ${listed(nodes)}${othersOff(areOthersOff)}`,
  ),
  'partition-allowed': event<{ nodes: Names }>(
    'quorum',
    ({ nodes }) => `an operator allowed ${nodes.join(' and ')} to run the cluster without the other nodes`,
  ),

  'link-up': event<OfLink>(
    'link-up',
    ({ link, node, address, peer, peerAddress }) =>
      `link ${link} between ${node} (${address}) and ${peer} (${peerAddress}) is up again`,
  ),
  'link-down': event<OfLink>(
    'link-down',
    ({ link, node, address, peer, peerAddress }) =>
      `link ${link} between ${node} (${address}) and ${peer} (${peerAddress}) is down`,
  ),
  'network-failed': event<{ node: string; reason: string }>(
    'network',
    ({ node, reason }) => `${node} has a network failure: ${reason}`,
  ),
  'network-recovered': event<{ node: string; resources: Names }>('network', ({ node, resources }) =>
    resources.length === 0
      ? `the network of ${node} has recovered`
      : `the network of ${node} has recovered, so ${resources.join(', ')} can run there again`,
  ),

  'replica-disconnected': event<OfReplica>(
    'data',
    ({ node, volume }) =>
      `${node} stopped replicating ${volume}: DRBD is disconnected (StandAlone), possibly after a split brain`,
  ),
  'replica-up-to-date': event<OfReplica>(
    'data',
    ({ node, volume }) => `the replica of ${volume} on ${node} is up to date again`,
  ),
  'replica-synchronizing': event<OfReplica>(
    'data',
    ({ node, volume }) => `the replica of ${volume} on ${node} is synchronizing`,
  ),
  'replica-outdated': event<OfReplica>('data', ({ node, volume }) => `the replica of ${volume} on ${node} is outdated`),
  'replica-diskless': event<OfReplica>(
    'data',
    ({ node, volume }) => `the replica of ${volume} on ${node} has lost its backing disk`,
  ),

  'configuration-diverged': event<{ node: string; versions: Phrase; file: string }>(
    'divergence',
    ({ node, versions, file }) =>
      `${node} changed the configuration while separated from the other nodes (${renderPhrase(versions)}); its configuration is saved in ${file}`,
  ),
  'state-inconsistent': event<{ node: string; reason: string }>(
    'divergence',
    ({ node, reason }) =>
      `failover and changes are suspended, because the cluster state on ${node} is inconsistent (${reason})`,
  ),
};
