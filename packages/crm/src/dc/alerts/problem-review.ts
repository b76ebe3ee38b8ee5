/** On the DC, compares the verdict's problems with the alerts about them and with their acknowledgments (decision 0078). */

import type { HealthProblem } from '@nyx/contract';
import { kindOfProblem } from '@nyx/contract/problem-kinds';
import type { NyxErrorCode } from '@nyx/foundation';
import { OUTAGE, type ServiceHealth } from '../../health/services.ts';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { type ClusterState, type ConfiguredState, isNodeOnline } from '../../replicated/state/cluster-state.ts';
import {
  findIncident,
  isAlerted,
  isService,
  nodesOfSubject,
  problemSubject,
} from '../../replicated/state/incidents.ts';
import { isRestartedByHost } from '../../replicated/state/instance-queries.ts';

/** A restart of a manager or of a resource hides some problems for a moment, although their causes last. */
export const isInFlux = ({ settled, nodes, instances }: ClusterState): boolean =>
  !settled ||
  instances.some(isRestartedByHost) ||
  nodes.some(({ condition }) => ['joining', 'manager-gone', 'pending', 'leaving'].includes(condition));

/** Returns the ids of the acknowledgments whose problems have ended. */
export function endedAcknowledgments(state: ClusterState, problems: readonly HealthProblem[]): readonly string[] {
  const current = new Set(problems.flatMap(({ id, acknowledgment }) => (acknowledgment ? id : [])));
  return state.acknowledgments.map(({ id }) => id).filter((id) => !current.has(id));
}

/** Unlike the id of a problem, its subject stays the same while the fault develops, as from a lost node to a fenced one. */
function subjectOf(problem: HealthProblem): string {
  const { code, failure, nodes } = problem;
  const kind = kindOfProblem(problem);
  if (kind === 'node' || kind === 'fencing' || kind === 'standby') return problemSubject('node', nodes);
  // These name other nodes whenever a service moves or another node is lost.
  if (kind === 'failover' || kind === 'quorum') return problemSubject(kind, []);
  return problemSubject(`${kind}:${code ?? failure?.resource ?? ''}`, nodes);
}

/** The problem that only one node has up-to-date data. The other problems with data are warnings, and have a code. */
const isAboutOutdatedReplica = (problem: HealthProblem): boolean => kindOfProblem(problem) === 'data' && !problem.code;

/**
 * Groups the problems by the subject of their incident, each cause before its consequence. A replica is outdated because
 * its node was absent, its disk has failed or its replication has stopped. It then belongs to the incident of that
 * fault, and keeps it open until the replica has been synchronized.
 */
function problemsBySubject(state: ClusterState, problems: readonly HealthProblem[]) {
  const { nodes } = state;
  const outdated = problems.filter(isAboutOutdatedReplica);
  const others = problems.filter((problem) => !isAboutOutdatedReplica(problem));
  const alerted = reportingOf(state).incidents.flatMap((each) => (isAlerted(each) ? each.subject : []));
  const subjects = [...alerted, ...others.map(subjectOf)];
  const subjectOfCause = (problem: HealthProblem): string | undefined => {
    const peers = nodes.filter(({ name }) => !problem.nodes.includes(name));
    const reporting = peers.filter((node) => isOnline(node) && node.replicas.length > 0);
    const faults = (reporting.length > 0 ? reporting : peers).flatMap(({ name }) => [
      problemSubject('node', [name]),
      dataSubject('NYX_CLUSTER_DATA_DISK_LOST', [name]),
    ]);
    const own = subjectOf(problem);
    if (alerted.includes(own)) return own;
    return subjects.find((each) => faults.includes(each) || each === dataSubject('NYX_CLUSTER_DATA_PARTED', []));
  };
  return Map.groupBy(
    [...others, ...outdated],
    (problem) => (isAboutOutdatedReplica(problem) && subjectOfCause(problem)) || subjectOf(problem),
  );
}

const dataSubject = (code: NyxErrorCode, nodes: readonly string[]): string => problemSubject(`data:${code}`, nodes);

const isOutage = ({ state }: HealthProblem): boolean => state === 'down' || state === 'unknown';

/** Returns the most urgent problem that keeps one of the services down. */
export const problemBehind = (problems: readonly HealthProblem[], services: readonly string[]) =>
  problems.find((problem) => isOutage(problem) && problem.services.some((id) => services.includes(id)));

/** Whether an operator must act on the problem, and learns that from no other alert. */
function needsAlert({ state, configuration }: ConfiguredState, problem: HealthProblem): boolean {
  const kind = kindOfProblem(problem);
  if (problem.nextStep === null || problem.code === ('NYX_CLUSTER_MULTIPLY_ACTIVE' satisfies NyxErrorCode))
    return false;
  // The only recipient would get this alert when it is no longer true, followed by its recovery alert.
  if (problem.code === ('NYX_CLUSTER_ALERT_UNDELIVERED' satisfies NyxErrorCode)) return configuration.alerts.length > 1;
  // A missing secret can leave a service unknown, which causes no outage alert.
  if (problem.code === ('NYX_HOST_SECRET_MISSING' satisfies NyxErrorCode))
    return !reportingOf(state).incidents.some(
      ({ subject, summary }) => isService(subject) && summary === problem.summary,
    );
  if (isOutage(problem))
    return problem.services
      .map((id) => findIncident(reportingOf(state).incidents, id))
      .every((each) => !each || each.state === 'stopped');
  // An operator has chosen these states, and Nyx has recovered from a remembered failure.
  if (kind === 'stop' || kind === 'maintenance' || kind === 'unfenced') return false;
  return (kind !== 'standby' && kind !== 'failure') || problem.state === 'no-redundancy';
}

/** The kinds of problems that the verdict has only for a service that runs. */
const OF_RUNNING_SERVICES = ['probe', 'resource', 'failure', 'failover'];

/** The verdict omits the problems that another one covers, such as the failed link of a node that is lost. */
function mayBeHidden({ state, configuration }: ConfiguredState, subject: string, hasOutage: boolean): boolean {
  if (hasOutage && OF_RUNNING_SERVICES.some((kind) => subject.startsWith(problemSubject(kind, [])))) return true;
  const named = nodesOfSubject(subject);
  const absent = configuration.nodes.filter(({ name }) => !isNodeOnline(state, name));
  return absent.some(({ name }) => named.includes(name) || (named.length === 0 && !subject.endsWith(' quorum')));
}

/**
 * Returns the health of each problem that is or may become an incident, by subject. An acknowledged problem is omitted,
 * which ends its incident without an alert. `problems` is `null` if the verdict was not computed.
 */
export function assessProblems(view: ConfiguredState, problems: readonly HealthProblem[] | null) {
  const { state } = view;
  const healths = new Map<string, ServiceHealth>();
  const isVisible = problems?.every((each) => kindOfProblem(each) !== 'quorum') && !isInFlux(state);
  const isBlocked = problems?.some((each) => kindOfProblem(each) === 'fencing' && each.nextStep !== null);
  const hasOutage = problems?.some(isOutage) ?? false;
  const bySummary = Map.groupBy(problems ?? [], ({ summary }): string | null => summary);
  for (const incident of reportingOf(state).incidents) {
    const { subject, summary } = incident;
    // A problem gets another subject when it moves to another node, but what its alert has said may still be true.
    const alike = bySummary.get(summary);
    if (isService(subject) || alike?.every(({ acknowledgment }) => acknowledgment !== null)) continue;
    // A problem that the blocked fencing has covered gets a new grace period, and not an alert during the recovery.
    const hasEnded = isAlerted(incident)
      ? isVisible && !alike && !mayBeHidden(view, subject, hasOutage)
      : isVisible || isBlocked;
    healths.set(subject, hasEnded ? { is: 'up', node: null } : { is: 'unknown' });
  }
  const alertable = new Map<string, HealthProblem>();
  for (const [subject, all] of problemsBySubject(state, problems ?? [])) {
    const open = all.filter(({ acknowledgment }) => acknowledgment === null);
    const problem = open.find((each) => needsAlert(view, each));
    if (problem) alertable.set(subject, problem);
    if (open.length === 0) healths.delete(subject);
    else healths.set(subject, problem ? { ...OUTAGE, node: problem.nodes[0] ?? null, cause: null } : { is: 'stopped' });
  }
  return { healths, alertable };
}
