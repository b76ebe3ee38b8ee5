/**
 * Compares the verdict and the services of every responding node with the true state of the simulation. A check applies
 * only once the node can know the truth, and counts as evaluated only then.
 */
import { type PlacedPrimitive, placedPrimitives, type StatusView, stoppingBefore } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { hasRoleOn, WorldHistory } from './world-history.ts';

type Service = StatusView['services'][number];
type Problem = StatusView['verdict']['problems'][number];

/** One node's status, and the truth to compare it with. */
interface Sample {
  readonly cluster: ManagedCluster;
  readonly history: WorldHistory;
  readonly host: ManagedHost;
  readonly status: StatusView;
}

/** Yields once for each comparison that applies: `false` if the status is true, or else what is wrong with it. */
type Check = (sample: Sample) => Iterable<string | false>;

const isRunning = ({ state }: Pick<Service, 'state'>): boolean =>
  ['healthy', 'degraded', 'no-redundancy'].includes(state);
const isBad = ({ state }: Pick<Service, 'state'>): boolean => state === 'down' || state === 'unknown';
const kindOf = ({ id }: Problem): string => id.slice(0, id.lastIndexOf('-'));
const isMember = ({ dc, quorum, configuration }: StatusView): boolean =>
  dc !== null && quorum.quorate && configuration.version > 0;

/** True if nothing keeps the cluster from probing and monitoring its resources. */
const canObserve = ({ history, status }: Sample): boolean =>
  history.isConnected &&
  isMember(status) &&
  status.settled &&
  status.fencing.pending.length === 0 &&
  status.nodes.every(({ pending }) => pending === null);

function primitivesNamed({ manager }: ManagedHost, ids: readonly string[]): readonly PlacedPrimitive[] {
  const configuration = manager?.core.configuration;
  return (configuration ? placedPrimitives(configuration) : []).filter(({ primitive }) => ids.includes(primitive.id));
}

/** True if the primitive really runs on the host, in the role that clients need. */
export const servesOn = (host: ManagedHost, { primitive, clone, meta }: PlacedPrimitive): boolean =>
  hasRoleOn(host, primitive.id, clone?.promotion && meta.targetRole === 'Started' ? 'promoted' : 'active');

/** The primitives that an operator has stopped, and those that a mandatory order stops with them. */
export function stoppedByOperator(
  host: ManagedHost,
  { overrides }: { readonly overrides: readonly Pick<StatusView['overrides'][number], 'kind' | 'resource'>[] },
): ReadonlySet<string> {
  const configuration = host.manager?.core.configuration;
  if (!configuration) return new Set();
  const constraints = configuration.constraints.filter(
    (each) => each.kind === 'order' && each.strictness === 'mandatory',
  );
  const dependentsOf = stoppingBefore({ ...configuration, constraints });
  const isNamed = ({ primitive, group, clone }: PlacedPrimitive): boolean =>
    overrides.some(
      ({ kind, resource }) => kind === 'stop' && [primitive.id, group, clone?.id].some((id) => id && id === resource),
    );
  const named = placedPrimitives(configuration).filter(isNamed);
  return new Set(named.flatMap(({ primitive }) => [primitive.id, ...dependentsOf(primitive.id)]));
}

/** The members without which a service is down: not those from a stopped one on, and not the non-critical ones. */
export function essentialMembers(
  host: ManagedHost,
  status: StatusView,
  { resources }: Service,
): readonly PlacedPrimitive[] {
  const members = primitivesNamed(host, resources);
  const byOperator = stoppedByOperator(host, status);
  const stopped = members.findIndex(
    ({ primitive, meta }) => meta.targetRole === 'Stopped' || byOperator.has(primitive.id),
  );
  const wanted = stopped > 0 ? members.slice(0, stopped) : members;
  return wanted.some(({ meta }) => meta.critical) ? wanted.filter(({ meta }) => meta.critical) : wanted;
}

/** The longest outage that a client probe can miss, as the guarantees state. */
const PROBE_MISSES_MS = 7000;

/** True if the primitive does not serve on the host, and the cluster has had the time to detect that. */
function isDetectablyDown(sample: Sample, host: ManagedHost, placed: PlacedPrimitive): boolean {
  const { history } = sample;
  if (servesOn(host, placed)) return false;
  const { changedMs, reportedMs, report } = history.instance(host, placed.primitive.id);
  // A service outlives its manager, in maintenance mode or until the fencing. Only the client probe can then notice a later
  // crash, and the status may follow the last response until it has.
  const isProbed = Boolean(sample.host.manager?.core.configuration?.clients.length);
  const isLeftRunning =
    host.isPowered && (isProbed || sample.status.overrides.some(({ kind }) => kind === 'maintenance'));
  if (!host.manager) return history.hasSpread(isLeftRunning ? changedMs + PROBE_MISSES_MS : 0);
  const { monitors, start } = placed.primitive.operations;
  // `on-fail: ignore` declares that the resource counts as running.
  if ([start, ...(monitors ?? [])].some(({ onFail }) => onFail === 'ignore')) return false;
  if (!placed.clone && report === 'stopped' && reportedMs >= changedMs) return history.hasSpread(reportedMs);
  if (!monitors?.length || !canObserve(sample)) return false;
  const intervalMs = Math.max(...monitors.map((monitor) => monitor.intervalMs));
  return history.hasSpread(Math.max(changedMs, history.busyMs) + intervalMs);
}

/** Clients cannot depend on a member that was just added to their service, so its first start is no outage. */
const isBeingAdded = ({ host }: Sample, { primitive: { id } }: PlacedPrimitive): boolean =>
  Boolean(host.manager?.reporting.work.added.includes(id) && !host.manager.core.state.lastNode[id]);

function* outagesAreReported(sample: Sample) {
  const { cluster, history, host, status } = sample;
  if (!history.hasSpread()) return;
  for (const service of status.services) {
    const own = status.resources.filter(({ id }) => service.resources.includes(id));
    const claimed = [...service.nodes, ...own.map(({ node }) => node)];
    const places = cluster.hosts.filter(({ name }) => !isRunning(service) || claimed.includes(name));
    const missing = essentialMembers(host, status, service).find(
      (placed) => !isBeingAdded(sample, placed) && places.every((place) => isDetectablyDown(sample, place, placed)),
    );
    if (!missing) continue;
    yield isRunning(service) &&
      `${service.id} is ${service.state} on ${service.nodes}, but ${missing.primitive.id} is down there`;
  }
}

function* runningServicesAreReported(sample: Sample) {
  const { cluster, history, host, status } = sample;
  if (
    !canObserve(sample) ||
    !history.hasSpread(history.busyMs) ||
    status.overrides.some(({ kind }) => kind === 'maintenance')
  )
    return;
  if (history.impaired.size > 0 || status.replicas.some(({ frozen }) => frozen)) return;
  // A hung service runs, but is rightly reported as down. The scenario `clients` checks that.
  if (cluster.hosts.every((each) => !each.answers || history.silent.has(each))) return;
  const isConfirmed = (placed: PlacedPrimitive): boolean => {
    const all = cluster.hosts.map((place) => ({ place, ...history.instance(place, placed.primitive.id) }));
    return (
      all.every(({ failedMs }) => failedMs < Math.max(0, ...all.map(({ startedMs }) => startedMs))) &&
      all.some(
        ({ place, report, reportedMs, failedMs, startedMs }) =>
          failedMs < startedMs && servesOn(place, placed) && report === 'running' && history.hasSpread(reportedMs),
      )
    );
  };
  for (const { id, state, resources, dependencies } of status.services) {
    if (primitivesNamed(host, [...resources, ...dependencies]).every(isConfirmed))
      yield (state === 'down' || state === 'unknown') && `${id} is ${state}, but it runs`;
  }
}

function* absencesAreCurrent({ cluster, history, host, status }: Sample) {
  if (!history.isConnected || !history.hasSpread() || !isMember(status)) return;
  const { problems } = status.verdict;
  for (const { name, state } of status.nodes) {
    const other = cluster.hosts.find((each) => each.name === name);
    const named = problems.filter(
      (problem) => ['node', 'fencing', 'quorum'].includes(kindOf(problem)) && problem.nodes.includes(name),
    );
    if (!other?.isPowered) yield named.length === 0 && `no problem names ${name}, which is powered off`;
    else if (other.hasTakenPart && other.manager && host.manager?.hasMember(other.manager))
      yield ['lost', 'left', 'fenced', 'never-seen'].includes(state) && `${name} is ${state}, but it is a member`;
  }
}

function* linksAreCurrent({ cluster, history, status }: Sample) {
  const online = cluster.hosts.filter((host) =>
    status.nodes.some(({ name, state }) => name === host.name && state === 'online'),
  );
  if (!history.isConnected || !isMember(status)) return;
  for (const ends of online.flatMap((one, index) => online.slice(index + 1).map((other) => [one, other]))) {
    const changedMs = Math.max(...ends.map(({ spareLink }) => spareLink.changedMs));
    if (changedMs < 0 || !history.hasSpread(changedMs)) continue;
    const names = ends.map(({ name }) => name).join();
    const isReported = status.verdict.problems.some((each) => kindOf(each) === 'link' && each.nodes.join() === names);
    yield isReported !== ends.some(({ spareLink }) => spareLink.isCut) &&
      `the second link of ${names} is ${isReported ? 'down, but it works' : 'up, but it is cut'}`;
  }
}

function* failuresAreCurrent({ cluster, history, host, status }: Sample) {
  for (const problem of status.verdict.problems) {
    const { failure } = problem;
    if (!failure || kindOf(problem) !== 'outage') continue;
    const [placed] = primitivesNamed(host, [failure.resource]);
    const { failedMs, failedOperation } = history.instance(cluster.host(failure.node), failure.resource);
    // One instance of a clone starting says nothing about the failure of another.
    if (placed?.clone !== null) continue;
    // The cluster itself fails an operation whose result it misses.
    if (failedOperation !== failure.operation) continue;
    const hasRecovered = cluster.hosts.some((place) => {
      const { startedMs } = history.instance(place, failure.resource);
      return startedMs > failedMs && history.isKnownTo(host, startedMs);
    });
    yield hasRecovered && `"${problem.cause}" is the cause of an outage, but the resource has run since`;
  }
}

function* seriousProblemsStayOpen({ status }: Sample) {
  const { verdict, services, fencing } = status;
  const bad = services.find(isBad);
  if (bad)
    yield (!isBad(verdict) || verdict.severity === 'ok') &&
      `the cluster is ${verdict.state} (${verdict.severity}), but ${bad.id} is ${bad.state}`;
  // An order to reset by watchdog has no device. A node that must win at the witness again cannot know yet whether it has failed.
  const isUndecided = status.witness !== null && verdict.severity === 'unknown';
  const unfenced = fencing.pending.find(
    ({ state, lastError }) => lastError !== null && !(state === 'no-device' && isUndecided),
  );
  if (unfenced)
    yield verdict.severity !== 'critical' &&
      `the severity is ${verdict.severity}, but fencing of ${unfenced.target} fails`;
}

/** Returns a time at which the present cause of the problem had not begun yet, or -1. */
function beforeCauseMs({ cluster, history, host }: Sample, problem: Problem): number {
  const kind = kindOf(problem);
  if (kind === 'node' || kind === 'link')
    return Math.min(...problem.nodes.map((name) => history.workedMs[kind].get(name) ?? -1));
  if (!problem.failure) return -1;
  const { crashedMs } = history.instance(cluster.host(problem.failure.node), problem.failure.resource);
  return history.isKnownTo(host, crashedMs) ? crashedMs : -1;
}

function* acknowledgmentsCoverOneCause(sample: Sample) {
  for (const problem of sample.status.verdict.problems.filter(({ acknowledgment }) => acknowledgment)) {
    const { id, summary } = problem;
    yield (isBad(problem) || kindOf(problem) === 'fencing') && `"${summary}" is acknowledged`;
    const request = sample.cluster.requests.findLast(
      ({ command }) => command.type === 'acknowledge' && command.id === id,
    );
    yield (request?.askedMs ?? -1) < beforeCauseMs(sample, problem) &&
      `"${summary}" was acknowledged before it happened`;
  }
}

const CHECKS: Readonly<Record<string, Check>> = {
  'a service that is down is not reported as running': outagesAreReported,
  'a service that runs is not reported as down or unknown': runningServicesAreReported,
  'exactly the absent nodes are reported as absent': absencesAreCurrent,
  'the failure that is given as a cause belongs to the current outage': failuresAreCurrent,
  'the verdict never hides an outage or failed fencing': seriousProblemsStayOpen,
};

/** These have something to check only where there is a second link, or there are acknowledgments. */
export const SCENARIO_VERDICT_CHECKS: typeof CHECKS = {
  'exactly the cut links are reported as down': linksAreCurrent,
  'an acknowledgment covers one tolerable cause': acknowledgmentsCoverOneCause,
};

/** Returns one checker for each property of the verdict, after the recorder that they share. */
export function verdictCheckers(cluster: ManagedCluster, checks = CHECKS): readonly ManagedChecker[] {
  const history = new WorldHistory(cluster);
  const checkers = Object.entries(checks).map(
    ([property, check]): ManagedChecker => ({
      property,
      isAboutReporting: true,
      evaluations: 0,
      onStatuses(statuses) {
        for (const [host, status] of statuses)
          for (const wrong of check({ cluster, history, host, status })) {
            this.evaluations++;
            if (wrong) throw new Violation(property, `according to ${host.name}, ${wrong}`);
          }
      },
    }),
  );
  return [history, ...checkers];
}
