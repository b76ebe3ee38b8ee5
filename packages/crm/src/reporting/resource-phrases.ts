/** The phrases that explain why a resource is blocked or cannot fail over. */
import { listed, t } from '@nyx/foundation';
import { RESOURCE_EVENTS } from './resource-events.ts';
import type { Names, With } from './template.ts';

/** Why a node cannot run resources. */
export type UnavailableNode = { readonly node: string; readonly state: keyof typeof NODE_STATES };

const NODE_STATES = {
  'fabric-fenced': 'is fabric-fenced',
  fenced: 'is fenced',
  leaving: 'is leaving the cluster',
  left: 'has left the cluster',
  lost: 'is not responding',
  'not-joined': 'has not joined yet',
  standby: 'is in standby',
  starting: 'is starting',
};

export const describeUnavailable = ({ node, state }: UnavailableNode): string => `${node} ${NODE_STATES[state]}`;

const ABSENCE_TEXT = {
  left: 'which left the cluster without stopping the resource, because stopping it was not allowed. The resource starts when that node rejoins. If that node is powered off, run: nyxctl recover',
  pending: 'which still has time to rejoin',
  'manager-gone': 'where the cluster manager is not running',
};

const FENCING_PHASE_TEXT = {
  delayed: 'will be fenced after a delay',
  running: 'is being fenced',
  retrying: 'could not be fenced; Nyx keeps retrying',
  'no-device': 'has no usable fence device',
} as const;

const DISK_FLAWS = {
  Inconsistent: 'is not fully synchronized',
  Outdated: 'is outdated',
  Failed: 'has no backing disk',
  Diskless: 'has no backing disk',
};

export const RESOURCE_PHRASES = {
  // What a resource waits for
  'on-returning-node': ({ node }: With<'node'>) =>
    `it may be running on ${node}, which was unreachable and is still synchronizing`,
  'on-lost-node': ({
    role,
    node,
    phase,
    error,
  }: With<'role' | 'node'> & { phase: keyof typeof FENCING_PHASE_TEXT | null; error: string | null }) =>
    `it may still be ${role} on ${node}, which is lost and ${phase ? FENCING_PHASE_TEXT[phase] : 'must be fenced'}${error ? ` (${error}). If ${node} is powered off, run: nyxctl recover` : ''}`,
  'on-absent-node': ({ role, node, condition }: With<'role' | 'node'> & { condition: keyof typeof ABSENCE_TEXT }) =>
    `it may be ${role} on ${node}, ${ABSENCE_TEXT[condition]}`,
  'probe-after-migration': ({ nodes }: { nodes: Names }) =>
    `it will be probed on ${nodes.join(', ')} after its live migration ends`,
  'being-probed': ({ nodes }: { nodes: Names }) => `it is being probed on ${nodes.join(', ')}`,
  'membership-not-durable': () => 'too few nodes can write the cluster membership to disk',
  'awaits-group-member': ({ resource, node }: With<'resource' | 'node'>) =>
    `it waits for ${resource}, whose agent ${node} cannot launch`,
  'launch-failed-unprobed': RESOURCE_EVENTS['launch-failed-unprobed'].text,
  'launch-failed-running': RESOURCE_EVENTS['launch-failed-running'].text,
  'launch-failed-stopped': RESOURCE_EVENTS['launch-failed-stopped'].text,

  // Replicated disks
  'replica-unfit': ({ resource, node, disk }: With<'resource' | 'node'> & { disk: keyof typeof DISK_FLAWS }) =>
    `the replica of ${resource} on ${node} ${DISK_FLAWS[disk]}`,
  'io-suspended': ({ resource, node, lost }: With<'resource' | 'node'> & { lost: string | null }) =>
    `I/O on ${resource} is suspended on ${node} until ${lost ? `${lost} is fenced` : `the cluster has recorded that ${node} has the up-to-date data`}`,
  'recover-if-off': ({ lost }: With<'lost'>) => `If ${lost} is powered off, run: nyxctl recover`,
  'check-log': ({ node }: With<'node'>) =>
    `Check the log on ${node} for the cause, such as a full disk: journalctl -u nyxd -n 20`,

  // Why no failover is possible
  'pinned-to-node': ({ resource, node }: With<'resource' | 'node'>) =>
    t`location constraints allow ${resource} only on ${node}`,
  'failed-on-successors': ({ resource, nodes }: With<'resource'> & { nodes: Names }) =>
    t`${resource} cannot run on ${listed(nodes)} until its failures there are cleared`,
  'no-successor': ({ resource }: With<'resource'>) => t`no other node is currently eligible for ${resource}`,
  'no-other-node': () => 'there is no other node',
  'no-usable-device': ({ node }: With<'node'>) => `no usable fence device is configured for ${node}`,
  'successors-unreachable': ({ nodes }: { nodes: Names }) => `clients cannot reach ${listed(nodes)}`,
  'nodes-unavailable': ({ nodes }: { nodes: readonly UnavailableNode[] }) => nodes.map(describeUnavailable).join(', '),
  'successors-inquorate': ({ nodes }: { nodes: Names }) => `${nodes.join(' and ')} alone would not have quorum`,
  'join-not-written': ({ node }: With<'node'>) =>
    `${node} could not write to its state disk that its peer has rejoined, so a takeover would need nyxctl recover`,
  'ring-outdated': ({ node }: With<'node'>) =>
    `the ring on ${node} expects more votes than the configuration has, and would lose quorum. Update nyx.yaml there and run: nyxctl reload`,
  'devices-broken': ({ node, devices }: With<'node'> & { devices: Names }) =>
    `${devices.join(' and ')} currently cannot fence ${node}`,

  // The names of implicit constraints in the scheduler's explanations
  'move-constraint': ({ resource }: With<'resource'>) => `move of ${resource}`,
  'ban-constraint': ({ resource }: With<'resource'>) => `ban of ${resource}`,
  'launch-constraint': ({ resource }: With<'resource'>) => `launch failure of ${resource}`,
  'reach-constraint': ({ resource, node }: With<'resource' | 'node'>) => `clients reach ${resource} on ${node}`,

  // Exit reasons in place of an agent's
  'no-result': () => 'the node did not report a result',
  'source-fenced': ({ source }: With<'source'>) => `the migration source ${source} was fenced`,
};
