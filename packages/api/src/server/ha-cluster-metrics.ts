/**
 * Cluster metrics with the names, labels and values of `ha_cluster_exporter`, so that dashboards and alerts made for
 * Pacemaker and Corosync keep working. The exporter's `doc/metrics.md` describes them; docs/guides/monitoring.md lists
 * the omissions.
 *
 * Values that Nyx does not know are omitted and never invented, because operators investigate a missing value but trust
 * a wrong one.
 */
import type { MonitoringView, NodeStatus, ResourceStatus, StatusView } from '@nyx/contract';
import { family, gauge, type Sample } from './metrics-text.ts';

/** Scores and counts at or above this value are infinite, like Pacemaker's INFINITY. */
const SCORE_INFINITY = 1_000_000;

const scoreOf = (value: number): number =>
  Math.abs(value) >= SCORE_INFINITY ? Math.sign(value) * Number.POSITIVE_INFINITY : value;

/** Returns one metric sample per status flag, with the value 1 if the flag is set and 0 if it is not. */
const statuses = (labels: Readonly<Record<string, string>>, flags: Readonly<Record<string, boolean>>): Sample[] =>
  Object.entries(flags).map(([status, is]) => [{ ...labels, status }, Number(is)]);

const isPresent = ({ state }: NodeStatus): boolean => state === 'online' || state === 'standby';

function nodeSamples({ nodes, overrides }: StatusView, { nodes: monitored }: MonitoringView): Sample[] {
  const inMaintenance = (name: string): boolean =>
    overrides.some(
      ({ kind, node, resource }) => kind === 'maintenance' && resource === null && (node ?? name) === name,
    );
  return nodes.flatMap((node) => {
    const isUnclean = node.state === 'lost' || node.state === 'fencing';
    return statuses(
      { node: node.name, type: 'member' },
      {
        online: isPresent(node),
        standby: node.standby,
        maintenance: inMaintenance(node.name),
        pending: node.state === 'joining',
        unclean: isUnclean,
        shutdown: monitored.some(({ name, isLeaving }) => name === node.name && isLeaving),
        expected_up: isPresent(node) || node.state === 'joining' || isUnclean,
        dc: node.dc,
      },
    );
  });
}

interface Place {
  readonly node: string;
  readonly role: string;
  readonly isActive: boolean;
  readonly isFailed: boolean;
}

const INSTANCE_ROLES = { Started: 'started', Promoted: 'master', Unpromoted: 'slave' } as const;

/**
 * Returns one location per active instance of a resource. An inactive resource gets a single entry, with its last known
 * node if there is one.
 */
function placesOf({ instances, activeOn, state, node }: ResourceStatus): readonly Place[] {
  const active = instances
    ? instances.map(({ node, role, failed }) => ({
        node,
        role: INSTANCE_ROLES[role],
        isActive: true,
        isFailed: failed,
      }))
    : activeOn.map((node) => ({ node, role: 'started', isActive: true, isFailed: state === 'failed' }));
  if (active.length > 0) return active;
  // As in Pacemaker, a resource in maintenance mode is assumed to be still running.
  const isLeftRunning = state === 'maintenance' && node !== null;
  const role = state === 'unknown' ? 'unknown' : isLeftRunning ? 'started' : 'stopped';
  return [{ node: node ?? '', role, isActive: isLeftRunning, isFailed: state === 'failed' }];
}

const ROLES_UNDER_WAY: Readonly<Record<string, string>> = {
  start: 'starting',
  stop: 'stopping',
  promote: 'promoting',
  demote: 'demoting',
};

function resourceSamples(resource: ResourceStatus): Sample[] {
  const { operation } = resource;
  const isClone = resource.instances !== null;
  return placesOf(resource).flatMap(({ node, role, isActive, isFailed }) =>
    statuses(
      {
        agent: resource.agent,
        // A clone has the same name as the resource or group that it clones.
        clone: isClone ? (resource.group ?? resource.id) : '',
        group: resource.group ?? '',
        managed: String(resource.managed && resource.state !== 'maintenance'),
        node,
        resource: resource.id,
        role: (node === operation?.node ? ROLES_UNDER_WAY[operation.name] : undefined) ?? role,
      },
      { active: isActive, blocked: resource.state === 'blocked', failed: isFailed, orphaned: false },
    ),
  );
}

function pacemakerMetrics(status: StatusView, monitoring: MonitoringView): string[] {
  const { nodes, resources } = status;
  const perNode = (value: (resource: ResourceStatus, node: string) => number): Sample[] =>
    resources.flatMap((resource) =>
      nodes.map(({ name }): Sample => [{ node: name, resource: resource.id }, scoreOf(value(resource, name))]),
    );
  const thresholds = new Map(monitoring.thresholds.map(({ resource, failures }) => [resource, failures]));
  const changedMs = monitoring.configuredAt === null ? 0 : Date.parse(monitoring.configuredAt);
  const attributes = monitoring.nodes.flatMap((node) =>
    Object.entries(node.attributes).map(([name, value]): Sample => [{ name, node: node.name, value }, 1]),
  );
  const locations = monitoring.locations.map(({ constraint, resource, node, role, score }): Sample => {
    const inRole = INSTANCE_ROLES[role ?? 'Started'];
    return [{ constraint, node, resource, role: inRole }, scoreOf(score)];
  });
  const name = (subject: string) => `ha_cluster_pacemaker_${subject}`;
  return [
    gauge(
      name('config_last_change'),
      'When the configuration last changed, in Unix time; 0 if unknown.',
      changedMs / 1000,
    ),
    family(
      name('fail_count'),
      // The metric name must match `ha_cluster_exporter`, but Prometheus does not allow the suffix `_count` on a gauge,
      // so declare it untyped. The type does not affect queries.
      'untyped',
      'Fail count of a resource on a node.',
      perNode(({ failCounts }, node) => failCounts[node] ?? 0),
    ),
    family(
      name('migration_threshold'),
      'gauge',
      'The number of failures on a node after which a resource moves away; +Inf if there is no limit.',
      perNode(({ id }) => thresholds.get(id) ?? SCORE_INFINITY),
    ),
    family(
      name('location_constraints'),
      'gauge',
      'The score that a location constraint gives a resource on a node.',
      locations,
    ),
    family(
      name('nodes'),
      'gauge',
      'Whether the node is in the state named by the status label.',
      nodeSamples(status, monitoring),
    ),
    family(
      name('node_attributes'),
      'gauge',
      'Node attributes, given in the labels. The value is always 1.',
      attributes,
    ),
    family(
      name('resources'),
      'gauge',
      'Whether the resource is in the state named by the status label.',
      resources.flatMap(resourceSamples),
    ),
    gauge(name('stonith_enabled'), 'Whether fencing is enabled.', status.fencing.enabled),
  ];
}

/**
 * Returns one sample per link, labeled with this node's address on it. A link is healthy if it is up to every member.
 */
function ringSamples({ nodes, seenBy }: StatusView, { ring, nodes: monitored }: MonitoringView): Sample[] {
  const peers = nodes.filter(({ name }) => monitored.some((node) => node.name === name && node.isMember));
  const links = Map.groupBy(
    nodes.flatMap((node) => node.links),
    ({ link }) => link,
  );
  const self = nodes.find(({ name }) => name === seenBy);
  return [...links].map(([number, ofPeers]): Sample => {
    const isWell = ofPeers.every(({ peer, state }) => state === 'up' || !peers.some(({ name }) => name === peer));
    const address = ofPeers[0]?.localAddress ?? '';
    return [{ address, node_id: self?.id ?? '', number, ring_id: ring ?? '' }, Number(isWell)];
  });
}

function corosyncMetrics(status: StatusView, monitoring: MonitoringView): string[] {
  const { expectedVotes, twoNode, votes, quorate } = status.quorum;
  const members = monitoring.nodes.filter(({ isMember }) => isMember);
  const rings = ringSamples(status, monitoring);
  const name = (subject: string) => `ha_cluster_corosync_${subject}`;
  return [
    family(
      name('member_votes'),
      'gauge',
      'Quorum votes of each member node.',
      members.map((node) => [{ local: node.name === status.seenBy, node: node.name, node_id: node.id }, node.votes]),
    ),
    gauge(name('quorate'), 'Whether this partition has quorum.', quorate),
    family(
      name('quorum_votes'),
      'gauge',
      'Vote counts by type: expected, highest expected, needed for quorum, and present in this partition.',
      [
        [{ type: 'expected_votes' }, expectedVotes],
        [{ type: 'highest_expected' }, expectedVotes],
        [{ type: 'quorum' }, twoNode ? 1 : Math.floor(expectedVotes / 2) + 1],
        [{ type: 'total_votes' }, votes],
      ],
    ),
    gauge(
      name('ring_errors'),
      "The number of this node's links on which at least one member node is unreachable.",
      rings.filter(([, up]) => !up).length,
    ),
    family(name('rings'), 'gauge', '1 if this node can reach every other member on the link; 0 otherwise.', rings),
  ];
}

/** Returns the `ha_cluster_exporter` metric families that Nyx can provide. */
export const haClusterMetrics = (status: StatusView, monitoring: MonitoringView): readonly string[] => [
  ...pacemakerMetrics(status, monitoring),
  ...corosyncMetrics(status, monitoring),
];
