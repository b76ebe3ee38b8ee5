/**
 * A node's Prometheus metrics: first Nyx's own, then those that dashboards for Pacemaker expect.
 *
 * Every series exists from the start, even if it is 0, because an alert on a series that appears only during an
 * incident would miss its beginning. All values use base units (seconds).
 */
import {
  HealthSeverity,
  HealthState,
  type MonitoringView,
  type ReplicatedVolume,
  type ServiceStatus,
  type StatusView,
  WitnessStatus,
} from '@nyx/contract';
import { EVENT_KINDS } from '@nyx/contract/event-kinds';
import { kindOfProblem, PROBLEM_KINDS } from '@nyx/contract/problem-kinds';
import { drbdMetrics } from './drbd-metrics.ts';
import { haClusterMetrics } from './ha-cluster-metrics.ts';
import { family, gauge, type Sample } from './metrics-text.ts';

/** Counts the event log entries of each kind that this manager has seen since it started. */
export class EventCounts {
  readonly #counts = new Map<string, number>(Object.keys(EVENT_KINDS).map((kind) => [kind, 0]));

  count(kind: string): void {
    this.#counts.set(kind, (this.#counts.get(kind) ?? 0) + 1);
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
    gauge('nyx_up', 'Always 1: the resource manager on this node answered this request.', 1),
    gauge('nyx_quorate', 'Whether this partition has quorum.', status.quorum.quorate),
    gauge('nyx_votes', 'The number of quorum votes in this partition.', status.quorum.votes),
    gauge('nyx_expected_votes', 'The expected votes, from which quorum is computed.', status.quorum.expectedVotes),
    gauge(
      'nyx_settled',
      '1 if the cluster is known to have no running or planned actions; 0 otherwise.',
      status.settled,
    ),
    family(
      'nyx_manager_state',
      'gauge',
      '1 for the state that the resource manager on this node is in; 0 for the other states.',
      managerStates.map((state) => [{ state }, Number(status.manager.state === state)]),
    ),
    gauge('nyx_configuration_version', 'The version of the current configuration.', status.configuration.version),
    gauge(
      'nyx_failures',
      'The number of recorded operation failures that have not been cleared.',
      status.failures.length,
    ),
  ];
}

function memberMetrics(status: StatusView, states: { node: readonly string[]; resource: readonly string[] }): string[] {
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
  return [
    family(
      'nyx_node_info',
      'gauge',
      'Always 1. The label is the Nyx version that the node runs; empty if it is unknown.',
      status.nodes.map(({ name, version }) => [{ node: name, version: version ?? '' }, 1]),
    ),
    family('nyx_node_dc', 'gauge', 'Whether the node is the DC.', dc),
    family(
      'nyx_node_state',
      'gauge',
      '1 for the state that the node is in; 0 for the other states.',
      status.nodes.flatMap((node) =>
        states.node.map((state): Sample => [{ node: node.name, state }, Number(node.state === state)]),
      ),
    ),
    family('nyx_resources', 'gauge', 'The number of resources in each state.', countBy(states.resource, resources)),
    family(
      'nyx_resource_active',
      'gauge',
      '1 if the resource is known to be active on the node and has not failed; 0 otherwise.',
      active,
    ),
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
      'The smoothed round-trip time of the link to the peer; NaN if there is no measurement.',
      samples((link) => (link.roundTripUs === null ? Number.NaN : link.roundTripUs / 1e6)),
    ),
    family(
      'nyx_link_flaps_total',
      'counter',
      'The number of times that the link has failed and returned while the peer kept running.',
      samples((link) => link.flaps),
    ),
  ];
}

function fencingMetrics(status: StatusView): string[] {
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
      'How long this node would delay fencing if its peer became unreachable now.',
      status.fencing.delay.ms / 1000,
    ),
    family('nyx_fencing_device_up', 'gauge', '0 if the fence device is known to be failing; 1 otherwise.', devices),
    family(
      'nyx_fencing_pending_attempt',
      'gauge',
      'The attempt number of the pending fencing of the target; 0 if none is pending or no attempt has begun.',
      attempts,
    ),
  ];
}

function witnessMetrics({ state, castingVote, nodes }: WitnessStatus): string[] {
  const states = WitnessStatus.properties.state.anyOf.map((member) => member.const);
  const perNode = (name: string, help: string, value: (node: (typeof nodes)[number]) => number | boolean): string =>
    family(
      name,
      'gauge',
      help,
      nodes.map((node) => [{ node: node.name }, Number(value(node))]),
    );
  return [
    family(
      'nyx_witness_state',
      'gauge',
      '1 for the state of the witness; 0 for the other states.',
      countBy(states, [state]),
    ),
    perNode(
      'nyx_witness_up',
      '0 if the node is known to be unable to use the witness; 1 otherwise.',
      ({ problem }) => problem === null,
    ),
    perNode(
      'nyx_witness_casting_vote',
      '1 if only this node may continue without its peer.',
      ({ name }) => name === castingVote,
    ),
    perNode(
      'nyx_witness_watchdog_armed',
      'Whether the node has armed its watchdog.',
      ({ watchdog }) => watchdog?.armed ?? false,
    ),
    perNode(
      'nyx_witness_takeover_seconds',
      'How long after its last heartbeat the node counts as fenced by its watchdog; NaN if it never does.',
      ({ takeoverMs }) => (takeoverMs ?? Number.NaN) / 1000,
    ),
  ];
}

/** Returns the verdict and the state of each service. */
function serviceMetrics({ nodes, services, verdict, quorum, dc }: StatusView): string[] {
  const states = HealthState.anyOf.map((each) => each.const);
  // A node outside the cluster cannot tell, and the other nodes may be running the service.
  const isDown = ({ state, severity }: ServiceStatus): boolean =>
    severity === 'critical' && (state === 'down' || (state === 'unknown' && quorum.quorate && dc !== null));
  const exposed = new Set(services.flatMap((service) => (service.state === 'no-redundancy' ? service.nodes : [])));
  const byKind = PROBLEM_KINDS.map((kind) => {
    const all = verdict.problems.filter((problem) => kindOfProblem(problem) === kind);
    return { kind, total: all.length, open: all.filter(({ acknowledgment }) => !acknowledgment).length };
  });
  return [
    family(
      'nyx_cluster_state',
      'gauge',
      '1 for the current health state of the cluster.',
      countBy(states, [verdict.state]),
    ),
    family(
      'nyx_cluster_severity',
      'gauge',
      '1 for the severity of the worst problem that is not acknowledged.',
      HealthSeverity.anyOf.map(({ const: severity }) => [{ severity }, Number(severity === verdict.severity)]),
    ),
    family(
      'nyx_problems',
      'gauge',
      'The number of unacknowledged problems of the kind.',
      byKind.map(({ kind, open }) => [{ kind }, open]),
    ),
    family(
      'nyx_problems_acknowledged',
      'gauge',
      '1 if there are problems of the kind, and all of them are acknowledged.',
      byKind.map(({ kind, total, open }) => [{ kind }, Number(total > 0 && open === 0)]),
    ),
    family(
      'nyx_service_state',
      'gauge',
      '1 for the current health state of the service.',
      services.flatMap((each) =>
        states.map((state): Sample => [{ service: each.id, state }, Number(state === each.state)]),
      ),
    ),
    family(
      'nyx_service_down',
      'gauge',
      '1 if a service has an unplanned outage, or its node is lost and not fenced; 0 otherwise.',
      services.map((service) => [{ service: service.id }, Number(isDown(service))]),
    ),
    family(
      'nyx_takeover_missing',
      'gauge',
      '1 if a service on the node has no redundancy, and that is not acknowledged; 0 otherwise.',
      nodes.map(({ name }) => [{ node: name }, Number(exposed.has(name))]),
    ),
  ];
}

/** The data from which the metrics are computed. */
function databaseMetrics({ databases }: StatusView): string[] {
  if (databases.length === 0) return [];
  const replicas = databases.flatMap(({ resource, copies }) =>
    copies.flatMap((copy) => (copy.state === 'primary' ? [] : { labels: { resource, node: copy.node }, ...copy })),
  );
  return [
    family(
      'nyx_database_replica_current',
      'gauge',
      '1 if the replica of a database has every acknowledged write and can take over; 0 otherwise.',
      replicas.map(({ labels, state }) => [labels, Number(state === 'current')]),
    ),
    family(
      'nyx_database_replica_lag_seconds',
      'gauge',
      'The age of the oldest change that the replica has not applied; NaN while it does not replicate.',
      replicas.map(({ labels, lagMs, error }) => [
        labels,
        error === null && lagMs !== null ? lagMs / 1000 : Number.NaN,
      ]),
    ),
  ];
}

export interface MetricsInput {
  readonly status: StatusView;
  readonly monitoring: MonitoringView;
  /** The replicated volumes on this host. */
  readonly volumes: readonly ReplicatedVolume[];
  readonly counts: EventCounts;
  /** The expiry time of the TLS listener's certificate, as ISO 8601; null without a certificate. */
  readonly certificateStarts: string | null;
  readonly certificateExpires: string | null;
  /** All possible node states and resource states. */
  readonly states: { readonly node: readonly string[]; readonly resource: readonly string[] };
}

/** Formats all metrics, in a fixed order. */
export function formatMetrics(input: MetricsInput): string {
  const { status, monitoring, volumes, counts, certificateStarts, certificateExpires, states } = input;
  const events = counts.entries().map(([kind, count]): Sample => [{ kind }, count]);
  const expiresMs = certificateExpires === null ? Number.NaN : Date.parse(certificateExpires);
  return `${[
    ...clusterMetrics(status),
    ...serviceMetrics(status),
    ...memberMetrics(status, states),
    ...databaseMetrics(status),
    ...linkMetrics(status),
    ...fencingMetrics(status),
    ...(status.witness ? witnessMetrics(status.witness) : []),
    gauge(
      'nyx_certificate_expiry_timestamp_seconds',
      'When the certificate of this node expires, in Unix time; NaN without one.',
      expiresMs / 1000,
    ),
    gauge(
      'nyx_certificate_lifetime_seconds',
      'The whole validity period of the certificate of this node; NaN without one.',
      (expiresMs - Date.parse(certificateStarts ?? '')) / 1000,
    ),
    family('nyx_events_total', 'counter', 'Event log entries seen since this manager started.', events),
    ...haClusterMetrics(status, monitoring),
    ...drbdMetrics(volumes),
  ].join('\n')}\n`;
}
