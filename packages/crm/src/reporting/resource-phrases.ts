/** The phrases that explain why a resource is blocked or cannot fail over. */
import { listed, t } from '@nyx/foundation';
import { RESOURCE_EVENTS } from './resource-events.ts';
import type { Names, With } from './template.ts';

/** Why a node cannot run resources. */
export type UnavailableNode = { readonly node: string; readonly state: keyof typeof NODE_STATES };

const NODE_STATES = {
  'fabric-fenced': (node: string) => t`${node} is fabric-fenced`,
  fenced: (node: string) => t`${node} is fenced`,
  leaving: (node: string) => t`${node} is leaving the cluster`,
  left: (node: string) => t`${node} has left the cluster`,
  lost: (node: string) => t`${node} is not responding`,
  'not-joined': (node: string) => t`${node} has not joined yet`,
  standby: (node: string) => t`${node} is in standby`,
  starting: (node: string) => t`${node} is starting`,
  unfit: (node: string) => t`${node} is unfit`,
};

export const describeUnavailable = ({ node, state }: UnavailableNode): string => NODE_STATES[state](node);

export const mayBeOn = (role: string, node: string): string =>
  role === 'promoted' ? t`it may be promoted on ${node}` : t`it may be running on ${node}`;

export const mayStillBeOn = (role: string, node: string): string =>
  role === 'promoted' ? t`it may still be promoted on ${node}` : t`it may still be running on ${node}`;

const ABSENCE_TEXT = {
  left: (doubt: string) =>
    t`${doubt}, which left the cluster without stopping the resource, because stopping it was not allowed. The resource starts when that node rejoins, or when a fence device reports that it is powered off`,
  pending: (doubt: string) => t`${doubt}, which still has time to rejoin`,
  'manager-gone': (doubt: string) => t`${doubt}, where the cluster manager is not running`,
};

const FENCING_PHASE_TEXT = {
  delayed: (doubt: string) => t`${doubt}, which is lost and will be fenced after a delay`,
  running: (doubt: string) => t`${doubt}, which is lost and is being fenced`,
  retrying: (doubt: string) => t`${doubt}, which is lost and could not be fenced; Nyx keeps retrying`,
  'no-device': (doubt: string) => t`${doubt}, which is lost and has no usable fence device`,
} as const;

const DISK_FLAWS = {
  Inconsistent: (resource: string, node: string) => t`the replica of ${resource} on ${node} is not fully synchronized`,
  Outdated: (resource: string, node: string) => t`the replica of ${resource} on ${node} is outdated`,
  Failed: (resource: string, node: string) => t`the replica of ${resource} on ${node} has no backing disk`,
  Diskless: (resource: string, node: string) => t`the replica of ${resource} on ${node} has no backing disk`,
};

export const RESOURCE_PHRASES = {
  // What a resource waits for
  'on-returning-node': ({ node }: With<'node'>) =>
    t`it may be running on ${node}, which was unreachable and is still synchronizing`,
  'on-lost-node': ({
    role,
    node,
    phase,
  }: With<'role' | 'node'> & { phase: keyof typeof FENCING_PHASE_TEXT | null }) => {
    const doubt = mayStillBeOn(role, node);
    // The verdict shows the error of the fencing and the next steps once, for all resources.
    return phase ? FENCING_PHASE_TEXT[phase](doubt) : t`${doubt}, which is lost and must be fenced`;
  },
  'on-unobserved-node': ({ node }: With<'node'>) => t`Nyx cannot observe it on ${node}`,
  'on-absent-node': ({ role, node, condition }: With<'role' | 'node'> & { condition: keyof typeof ABSENCE_TEXT }) =>
    ABSENCE_TEXT[condition](mayBeOn(role, node)),
  'probe-after-migration': ({ nodes }: { nodes: Names }) =>
    t`it will be probed on ${listed(nodes)} after its live migration ends`,
  'being-probed': ({ nodes }: { nodes: Names }) => t`it is being probed on ${listed(nodes)}`,
  'on-dependent': ({ resource, node }: With<'resource' | 'node'>) =>
    t`it waits for its dependent ${resource} to stop on ${node}`,
  'membership-not-durable': () => t`too few nodes can write the cluster membership to disk`,
  'awaits-group-member': ({ resource, node }: With<'resource' | 'node'>) =>
    t`it waits for ${resource}, whose agent ${node} cannot launch`,
  'launch-failed-unprobed': RESOURCE_EVENTS['launch-failed-unprobed'].text,
  'launch-failed-running': RESOURCE_EVENTS['launch-failed-running'].text,
  'launch-failed-stopped': RESOURCE_EVENTS['launch-failed-stopped'].text,

  // Why a node is unfit
  'cannot-store': ({ node, error }: With<'node' | 'error'>) =>
    t`${node} is unfit, because it cannot write the cluster state to disk (${error})`,
  'cannot-launch': ({ node, error }: With<'node' | 'error'>) =>
    t`${node} is unfit, because it cannot launch agents (${error})`,
  'cannot-store-or-launch': ({ node, diskError, launchError }: With<'node' | 'diskError' | 'launchError'>) =>
    t`${node} is unfit, because it cannot write the cluster state to disk (${diskError}) and cannot launch agents (${launchError})`,
  'cannot-launch-agent': ({ node, resource, error }: With<'node' | 'resource' | 'error'>) =>
    t`${node} cannot launch the agent of ${resource} (${error})`,

  // Replicated disks
  'replica-unfit': ({ resource, node, disk }: With<'resource' | 'node'> & { disk: keyof typeof DISK_FLAWS }) =>
    DISK_FLAWS[disk](resource, node),
  'replica-held': ({ resource, node, holder }: With<'resource' | 'node' | 'holder'>) =>
    t`the replica of ${resource} on ${node} stays down, because it may have writes that ${holder} lacks, and a connection would erase them`,
  'io-suspended': ({ resource, node, lost }: With<'resource' | 'node'> & { lost: string | null }) =>
    lost
      ? t`I/O on ${resource} is suspended on ${node} until ${lost} is fenced`
      : t`I/O on ${resource} is suspended on ${node} until the cluster has recorded that ${node} has the up-to-date data`,
  'recover-if-off': ({ lost }: With<'lost'>) =>
    t`A false confirmation can destroy data. If ${lost} is powered off, run: [[nyxctl recover]]`,
  'check-log': ({ node }: With<'node'>) =>
    t`Check the log on ${node} for the cause, such as a full disk: [[${node}# journalctl -u nyxd -n 20]]`,

  // Why no failover is possible
  'pinned-to-node': ({ resource, node }: With<'resource' | 'node'>) =>
    t`location constraints allow ${resource} only on ${node}`,
  'failed-on-successors': ({ resource, nodes }: With<'resource'> & { nodes: Names }) =>
    t`${resource} has failed on ${listed(nodes)}, and its failures there have not been cleared`,
  'no-other-node': () => t`there is no other node`,
  'self-fencing-pending': () => t`self-fencing is not in effect until all nodes have restarted`,
  'no-usable-device': ({ node }: With<'node'>) => t`no usable fence device is configured for ${node}`,
  'promotion-undecided': ({ resource, nodes }: With<'resource'> & { nodes: Names }) =>
    t`the agent of ${resource} has set no promotion score on ${listed(nodes)}; some agents set it only when the promoted instance is gone`,
  'handler-needs-pacemaker': ({ resource, node }: With<'resource' | 'node'>) =>
    t`a DRBD handler of ${resource} on ${node} needs Pacemaker`,
  'successors-unreachable': ({ nodes }: { nodes: Names }) => t`clients cannot reach ${listed(nodes)}`,
  'nodes-unavailable': ({ nodes }: { nodes: readonly UnavailableNode[] }) => listed(nodes.map(describeUnavailable)),
  'successors-inquorate': ({ nodes }: { nodes: Names }) => t`${listed(nodes)} alone would not have quorum`,
  'claim-not-storable': ({ nodes }: { nodes: Names }) =>
    t`a promotion claim cannot be stored until the disk of ${listed(nodes)} works`,
  'join-not-written': ({ node }: With<'node'>) =>
    t`${node} could not write to its state disk that its peer has rejoined, so a takeover would need \`nyxctl recover\``,
  'ring-outdated': ({ node }: With<'node'>) =>
    t`the ring on ${node} expects more votes than the configuration has, and would lose quorum. Update nyx.yaml there and run: [[${node}# nyxctl reload]]`,
  'devices-broken': ({ node, devices }: With<'node'> & { devices: Names }) =>
    t`${listed(devices)} currently cannot fence ${node}`,

  // Exit reasons in place of an agent's
  'no-result': () => t`the node did not report a result`,
  'source-fenced': ({ source }: With<'source'>) => t`the migration source ${source} was fenced`,
};
