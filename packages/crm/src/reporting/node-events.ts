/** The events of membership, quorum, networks, replicated disks and the replicated state. */
import { listed, t } from '@nyx/foundation';
import { type Phrase, renderPhrase } from './phrases.ts';
import { event, type Names, ofCluster, ofNode, ofNodes, type Subjects } from './template.ts';

type OfNode = { node: string };
type OfLink = { link: number; node: string; address: string; peer: string; peerAddress: string };
type OfReplica = { node: string; volume: string };
type OfClusterStart = { nodes: Names; areOthersOff: boolean };

const ofLink = ({ node, peer }: OfLink): Subjects => ({ nodes: [node, peer] });

const withOthersOff = (start: string, areOthersOff: boolean): string =>
  areOthersOff ? t`${start}; all other nodes are powered off` : start;

export const NODE_EVENTS = {
  'node-joined': event<OfNode>('node-joined', ({ node }) => t`${node} joined the cluster`, ofNode),
  'node-left': event<{ node: string; mayRun: Names }>(
    'node-left',
    ({ node, mayRun }) =>
      mayRun.length === 0
        ? t`${node} left the cluster gracefully`
        : t`${node} left the cluster; ${listed(mayRun)} may still be running there`,
    ({ node, mayRun }) => ({ nodes: [node], resources: mayRun }),
  ),
  'shutdown-failed': event<{ node: string; reason: string }>(
    'shutdown-failed',
    ({ node, reason }) => t`${node} is exiting without a graceful shutdown: ${reason}`,
    ofNode,
  ),
  'node-unresponsive': event<OfNode>(
    'node-lost',
    ({ node }) => t`${node} stopped responding; it may be down, unreachable or hung`,
    ofNode,
  ),
  'node-not-rejoined': event<OfNode>(
    'node-lost',
    ({ node }) => t`${node} did not rejoin in time and is considered lost`,
    ofNode,
  ),
  'node-offline-fenced': event<OfNode>('node-lost', ({ node }) => t`${node} is offline because it was fenced`, ofNode),
  'node-pending': event<OfNode>(
    'node-lost',
    ({ node }) => t`waiting for ${node} to join; according to the saved cluster state, it may be running resources`,
    ofNode,
  ),
  'node-overdue': event<{ node: string; waitedMs: number }>(
    'node-lost',
    ({ node, waitedMs }) =>
      t`${node} did not come back within ${Math.round(waitedMs / 1000)} s; resources may still be running there`,
    ofNode,
  ),
  'manager-exited': event<OfNode>(
    'node-lost',
    ({ node }) =>
      t`the cluster manager on ${node} is not running; the node responds, and its resources may still be active`,
    ofNode,
  ),
  'manager-overdue': event<{ node: string; waitedMs: number }>(
    'node-lost',
    ({ node, waitedMs }) =>
      t`the cluster manager on ${node} did not come back within ${Math.round(waitedMs / 1000)} s; resources may still be running there`,
    ofNode,
  ),
  'node-unfit': event<{ reason: Phrase }>('node-unfit', ({ reason }) => renderPhrase(reason), ofCluster),
  'node-fit': event<OfNode>(
    'node-fit',
    ({ node }) => t`${node} can store the cluster state and launch agents again`,
    ofNode,
  ),
  'failed-stops-cleared': event<{ node: string; resources: Names }>(
    'node-fit',
    ({ node, resources }) =>
      t`the stop of ${listed(resources)} failed while ${node} was stalled or unfit; that has ended, so Nyx probes again instead of fencing`,
    ({ node, resources }) => ({ nodes: [node], resources }),
  ),
  'dc-changed': event<{ node: string; previous: string | null }>(
    'dc',
    ({ node, previous }) =>
      previous === null
        ? t`${node} is now the DC, which schedules the resources`
        : t`${node} took over from ${previous} as the DC, which schedules the resources`,
    ({ node, previous }) => ({ nodes: [node, previous] }),
  ),

  /** `reason` is the explanation of the ring process. */
  'quorum-changed': event<{ quorate: boolean; reason: string }>(
    'quorum',
    ({ quorate, reason }) => (quorate ? t`Quorum gained: ${reason}` : t`Quorum lost: ${reason}`),
    ofCluster,
  ),
  'cluster-rebooted': event<OfClusterStart>(
    'quorum',
    ({ nodes, areOthersOff }) =>
      withOthersOff(t`the cluster is starting again after a reboot of ${listed(nodes)}`, areOthersOff),
    ofNodes,
  ),
  'cluster-restarted': event<OfClusterStart>(
    'quorum',
    ({ nodes, areOthersOff }) =>
      withOthersOff(t`the cluster is starting again after a restart of Nyx on ${listed(nodes)}`, areOthersOff),
    ofNodes,
  ),
  'partition-allowed': event<{ nodes: Names }>(
    'quorum',
    ({ nodes }) => t`an operator allowed ${listed(nodes)} to run the cluster without the other nodes`,
    ofNodes,
  ),

  'link-up': event<OfLink>(
    'link-up',
    ({ link, node, address, peer, peerAddress }) =>
      t`link ${link} between ${node} (${address}) and ${peer} (${peerAddress}) is up again`,
    ofLink,
  ),
  'link-down': event<OfLink>(
    'link-down',
    ({ link, node, address, peer, peerAddress }) =>
      t`link ${link} between ${node} (${address}) and ${peer} (${peerAddress}) is down`,
    ofLink,
  ),
  'network-failed': event<{ node: string; reason: string }>(
    'network',
    ({ node, reason }) => t`${node} has a network failure: ${reason}`,
    ofNode,
  ),
  'network-recovered': event<{ node: string; resources: Names }>(
    'network',
    ({ node, resources }) =>
      resources.length === 0
        ? t`the network of ${node} has recovered`
        : t`the network of ${node} has recovered, so ${listed(resources)} can run there again`,
    ({ node, resources }) => ({ nodes: [node], resources }),
  ),

  'replica-disconnected': event<OfReplica>(
    'data',
    ({ node, volume }) =>
      t`${node} stopped replicating ${volume}: DRBD is disconnected (StandAlone), possibly after a split brain`,
    ofNode,
  ),
  'replica-up-to-date': event<OfReplica>(
    'data',
    ({ node, volume }) => t`the replica of ${volume} on ${node} is up to date again`,
    ofNode,
  ),
  'replica-synchronizing': event<OfReplica>(
    'data',
    ({ node, volume }) => t`the replica of ${volume} on ${node} is synchronizing`,
    ofNode,
  ),
  'replica-outdated': event<OfReplica>(
    'data',
    ({ node, volume }) => t`the replica of ${volume} on ${node} is outdated`,
    ofNode,
  ),
  'replica-diskless': event<OfReplica>(
    'data',
    ({ node, volume }) => t`the replica of ${volume} on ${node} has lost its backing disk`,
    ofNode,
  ),

  'configuration-diverged': event<{ node: string; versions: Phrase; file: string }>(
    'divergence',
    ({ node, versions, file }) =>
      t`${node} made changes while separated from the other nodes (${renderPhrase(versions)}), which the cluster has not kept; its configuration is saved in ${file}`,
    ofNode,
  ),
  'reporting-copied': event<{ node: string }>(
    'dc',
    ({ node }) => t`${node} copies the events and alerts from the DC, because its own differ`,
    ofNode,
  ),
  'state-inconsistent': event<{ node: string; reason: string }>(
    'divergence',
    ({ node, reason }) =>
      t`failover and changes are suspended, because the cluster state on ${node} is inconsistent (${reason})`,
    ofNode,
  ),
};
