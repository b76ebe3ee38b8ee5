/**
 * A node's Prometheus metrics: first Nyx's own, then those that dashboards for Pacemaker expect.
 *
 * Every series exists from the start, even if it is 0, because an alert on a series that appears only during an
 * incident would miss its beginning. All values use base units (seconds).
 */
import { JournalKind, type MonitoringView, type ReplicatedVolume, type StatusView } from '@nyx/crm/contract';
import { drbdMetrics } from './drbd-metrics.ts';
import { haClusterMetrics } from './ha-cluster-metrics.ts';
import { family, gauge, type Sample } from './metrics-text.ts';

const KINDS = JournalKind.anyOf.map((member) => member.const);

/** Counts the event log entries of each kind that this manager has seen since it started. */
export class EventCounts {
  readonly #counts = new Map<string, number>(KINDS.map((kind) => [kind, 0]));

  count(kind: JournalKind): void {
    this.#counts.set(kind, (this.#counts.get(kind) ?? 0) + 1);
  }

  of(kind: JournalKind): number {
    return this.#counts.get(kind) ?? 0;
  }

  entries(): readonly (readonly [string, number])[] {
    return [...this.#counts];
  }
}

const countBy = (states: readonly string[], values: readonly string[]): Sample[] =>
  states.map((state) => [{ state }, values.filter((value) => value === state).length]);

function clusterMetrics(status: StatusView): string[] {
  const managerStates = ['dc', 'member', 'joining', 'refused'];
  return [
    gauge('nyx_up', 'Whether the manager on this node is responding.', 1),
    gauge('nyx_quorate', 'Whether this partition has quorum.', status.quorum.quorate),
    gauge('nyx_votes', 'The number of quorum votes in this partition.', status.quorum.votes),
    gauge('nyx_expected_votes', 'The expected votes, from which quorum is computed.', status.quorum.expectedVotes),
    gauge('nyx_settled', 'Whether no actions are running or planned.', status.settled),
    family(
      'nyx_manager_state',
      'gauge',
      'The state of the manager on this node; 1 for the current state.',
      managerStates.map((state) => [{ state }, Number(status.manager.state === state)]),
    ),
    gauge('nyx_configuration_version', 'The version of the current configuration.', status.configuration.version),
    gauge('nyx_failures', 'Failed operations that were not cleaned up.', status.failures.length),
    gauge('nyx_warnings', 'The number of warnings in the cluster status.', status.warnings.length),
  ];
}

function memberMetrics(status: StatusView, states: { node: readonly string[]; resource: readonly string[] }): string[] {
  const nodes = status.nodes.map((node) => node.state);
  const resources = status.resources.map((resource) => resource.state);
  const failCounts = status.resources.flatMap((resource) =>
    status.nodes.map(
      (node): Sample => [{ resource: resource.id, node: node.name }, resource.failCounts[node.name] ?? 0],
    ),
  );
  // Exclude failed resources: the status still lists them as active on a node, but they are not running.
  const active = status.resources.flatMap(({ id, state, activeOn }) =>
    status.nodes.map(({ name }): Sample => {
      const isActive = state !== 'failed' && activeOn.includes(name);
      return [{ resource: id, node: name }, Number(isActive)];
    }),
  );
  const dc = status.nodes.map((node): Sample => [{ node: node.name }, Number(node.dc)]);
  const online = status.nodes.map((node): Sample => [{ node: node.name }, Number(node.state === 'online')]);
  return [
    family('nyx_nodes', 'gauge', 'The number of nodes in each state.', countBy(states.node, nodes)),
    family('nyx_node_online', 'gauge', 'Whether the node may run resources.', online),
    family('nyx_node_dc', 'gauge', 'Whether the node is the DC.', dc),
    family(
      'nyx_node_state',
      'gauge',
      'The state of each node; 1 for the current state.',
      status.nodes.flatMap((node) =>
        states.node.map((state): Sample => [{ node: node.name, state }, Number(node.state === state)]),
      ),
    ),
    family('nyx_resources', 'gauge', 'The number of resources in each state.', countBy(states.resource, resources)),
    family('nyx_resource_active', 'gauge', 'Whether the resource is known to run on the node.', active),
    family('nyx_resource_failures', 'gauge', 'Fail count of a resource on a node.', failCounts),
  ];
}

function linkMetrics(status: StatusView): string[] {
  const links = status.nodes.flatMap((node) => node.links);
  const samples = (value: (link: (typeof links)[number]) => number) =>
    links.map((link): Sample => [{ peer: link.peer, link: link.link }, value(link)]);
  return [
    family(
      'nyx_link_up',
      'gauge',
      'Whether the link to the peer is up.',
      samples((link) => Number(link.state === 'up')),
    ),
    family(
      'nyx_link_round_trip_seconds',
      'gauge',
      'Smoothed round-trip time; NaN before the first reply.',
      samples((link) => (link.roundTripUs === null ? Number.NaN : link.roundTripUs / 1e6)),
    ),
    family(
      'nyx_link_flaps_total',
      'counter',
      'How often the link went down.',
      samples((link) => link.flaps),
    ),
  ];
}

function fencingMetrics(status: StatusView, counts: EventCounts): string[] {
  const attempts = status.nodes.map((node): Sample => {
    const pending = status.fencing.pending.find((one) => one.target === node.name);
    return [{ target: node.name }, pending?.attempt ?? 0];
  });
  const devices = status.fencing.devices.map(
    (device): Sample => [{ device: device.id }, Number(device.state !== 'failing')],
  );
  return [
    gauge('nyx_fencing_enabled', 'Whether fencing is enabled; 0 only if explicitly disabled.', status.fencing.enabled),
    gauge(
      'nyx_fencing_delay_seconds',
      'How long this node would currently wait before fencing a peer.',
      status.fencing.delay.ms / 1000,
    ),
    family('nyx_fencing_device_up', 'gauge', 'Whether the fence device is working; 0 if it is failing.', devices),
    family(
      'nyx_fencing_pending_attempt',
      'gauge',
      'The number of the fencing attempt in progress; 0 if none.',
      attempts,
    ),
    family('nyx_fencing_attempts_total', 'counter', 'Fencing attempts, counted from the event log.', [
      [{}, counts.of('fencing-started')],
    ]),
    family('nyx_fencing_failures_total', 'counter', 'Failed fencing attempts, counted from the event log.', [
      [{}, counts.of('fencing-failed')],
    ]),
  ];
}

/** Returns the service-level metrics: whether each service is down, and whether it would survive a node failure. */
function serviceMetrics({ nodes, takeoverGaps }: StatusView, { services }: MonitoringView): string[] {
  const gaps = takeoverGaps ?? [];
  return [
    family(
      'nyx_service_down',
      'gauge',
      'Whether a top-level resource that should be running is known to be down.',
      services.map(({ id, isAway }) => [{ service: id }, Number(isAway)]),
    ),
    family(
      'nyx_takeover_missing',
      'gauge',
      'Whether losing the node would stop a service because no other node can take over.',
      nodes.map(({ name }) => [{ node: name }, Number(gaps.some(({ node }) => node === name))]),
    ),
  ];
}

/** The data from which the metrics are computed. */
export interface MetricsInput {
  readonly status: StatusView;
  readonly monitoring: MonitoringView;
  /** The replicated volumes on this host. */
  readonly volumes: readonly ReplicatedVolume[];
  readonly counts: EventCounts;
  /** The expiry time of the TLS listener's certificate, as ISO 8601; null without a certificate. */
  readonly certificateExpires: string | null;
  /** All possible node states and resource states. */
  readonly states: { readonly node: readonly string[]; readonly resource: readonly string[] };
}

/** Formats all metrics, in a fixed order. */
export function formatMetrics(input: MetricsInput): string {
  const { status, monitoring, volumes, counts, certificateExpires, states } = input;
  const events = counts.entries().map(([kind, count]): Sample => [{ kind }, count]);
  const expiresMs = certificateExpires === null ? Number.NaN : Date.parse(certificateExpires);
  return `${[
    ...clusterMetrics(status),
    ...serviceMetrics(status, monitoring),
    ...memberMetrics(status, states),
    ...linkMetrics(status),
    ...fencingMetrics(status, counts),
    gauge(
      'nyx_certificate_expiry_timestamp_seconds',
      'When the certificate of this node expires, in Unix time; NaN without one.',
      expiresMs / 1000,
    ),
    family('nyx_events_total', 'counter', 'Event log entries seen since this manager started.', events),
    ...haClusterMetrics(status, monitoring),
    ...drbdMetrics(volumes),
  ].join('\n')}\n`;
}
