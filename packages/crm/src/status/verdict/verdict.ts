/** Computes the verdict and the state of each service. See docs/reference/status.md. */

import type { ServiceDefinition } from '@nyx/config';
import type { HealthProblem, HealthState, ResourceStatus, ServiceStatus, StatusView } from '@nyx/contract';
import { completeProblem, nextStepOf, rankProblems, worstSeverity, worstState } from '@nyx/contract/problems';
import { joinSentences, listed, t } from '@nyx/foundation';
import type { ResourceAssessment } from '../../health/services.ts';
import { rootProblems } from './causes.ts';
import { clusterProblems, warningProblems } from './cluster-problems.ts';
import { banProblems, gapProblems } from './gap-problems.ts';
import { headlineOf, takeoverSentence } from './headline.ts';
import type { HealthFacts } from './health-facts.ts';
import { withNextSteps } from './next-steps.ts';
import { outageCondition, outageProblems } from './outage-problems.ts';
import { type Problem, withCode } from './problem.ts';
import { resourceProblems } from './resource-problems.ts';
import { missingSecretProblems } from './secret-problems.ts';

/** Returns the status of `facts` with its verdict and services. It does not run the scheduler. */
export function withVerdict(facts: HealthFacts): StatusView {
  const { status, assessments } = facts;
  const states = facts.services.map(({ id }) => ({ state: availabilityOf(assessments.get(id)) }));
  const ranked = rankProblems(
    problemsOf(facts),
    states.some(({ state }) => state === 'healthy') ? 'healthy' : worstState(states),
  );
  const byService = Map.groupBy(
    ranked.problems.flatMap((problem) => problem.services.map((id) => ({ id, problem }))),
    ({ id }) => id,
  );
  const resources = new Map(status.resources.map((resource) => [resource.id, resource]));
  const services = facts.services.map((service) =>
    serviceStatus(facts, service, byService.get(service.id)?.map(({ problem }) => problem) ?? [], resources),
  );
  const headline = headlineOf(facts, services, ranked.problems);
  return { ...status, verdict: { ...ranked, headline, takeover: takeoverSentence(facts, services) }, services };
}

function problemsOf(facts: HealthFacts): readonly HealthProblem[] {
  const { status, assessments } = facts;
  const warned = warningProblems(facts);
  const roots = rootProblems(facts, [
    ...clusterProblems(facts, warned),
    ...resourceProblems(facts),
    ...outageProblems(facts),
    ...facts.probeProblems,
    ...gapProblems(facts),
    ...missingSecretProblems(warned),
    ...banProblems(facts),
  ]);
  const nodes = status.nodes.map(({ name }) => name);
  const names = new Set([
    ...assessments.keys(),
    ...nodes,
    ...[...status.resources, ...status.fencing.devices].map(({ id }) => id),
  ]);
  const acknowledged = new Map(facts.acknowledgments.map((each) => [each.id, each]));
  // The hosts withdraw the critical form of this problem a moment after the handover, when it would already cause an alert.
  const isOutdated = (problem: Problem): boolean =>
    !status.observing && withCode('NYX_CLUSTER_HANDOVER_UNFINISHED')(problem) && problem.severity === 'critical';
  const advised = withNextSteps(facts, roots).filter((problem) => !isOutdated(problem));
  return [...advised, ...observingProblems(facts), ...progressProblems(facts, roots)].map((draft) => {
    const problem = completeProblem(draft, { names, nodes, seenBy: status.seenBy });
    const found = problem.acknowledgeable && acknowledged.get(problem.id);
    return found ? { ...problem, acknowledgment: { by: found.by, reason: found.reason, at: found.at } } : problem;
  });
}

const OF_CLUSTER = { subject: { type: 'cluster' }, identity: [], nextStep: null } as const;

function observingProblems({ status, services }: HealthFacts): readonly Problem[] {
  if (!status.observing) return [];
  const problem = { ...OF_CLUSTER, kind: 'maintenance', identity: ['observing'], state: 'maintenance' } as const;
  const summary = t`Nyx only observes the resources of Pacemaker`;
  const nextStep = nextStepOf(t`To hand the resources over to Nyx, run: [[nyxctl adopt]]`);
  return [{ ...problem, summary, nextStep, services: services.map(({ id }) => id) }];
}

/** Reports work in progress, unless a more specific problem accounts for it. */
function progressProblems({ status, assessments, probingAfter }: HealthFacts, others: readonly Problem[]): Problem[] {
  if (others.some(({ state, severity }) => state === 'down' || state === 'unknown' || severity === 'critical'))
    return [];
  if (probingAfter === 'maintenance-off') {
    const causes = [t`Nyx is probing the resources, which were not monitored.`];
    return [{ ...OF_CLUSTER, kind: 'busy', state: 'maintenance', summary: t`Maintenance mode is ending.`, causes }];
  }
  // The problems of members are listed only in a settled cluster, so a member that is missing needs this one meanwhile.
  const isIntact = ({ id, group, state }: ResourceStatus): boolean =>
    state === (assessments.get(group ?? id)?.stopped.has(id) ? 'stopped' : 'started');
  const isRoutine = probingAfter === 'cleanup' && status.resources.every(isIntact);
  if (!status.settled && !isRoutine) return [{ ...OF_CLUSTER, kind: 'busy', summary: t`Changes are in progress.` }];
  if (status.witness?.state !== 'changing') return [];
  return [{ ...OF_CLUSTER, kind: 'witness', summary: t`The witness is not ready.`, causes: [status.witness.reason] }];
}

/** The state of a service before its problems are considered. */
function availabilityOf(assessment: ResourceAssessment | undefined): HealthState {
  if (!assessment) return 'unknown';
  const { health } = assessment;
  if (health.is === 'down') return health.isUncertain ? 'unknown' : 'down';
  return health.is === 'up' ? 'healthy' : health.is;
}

function serviceStatus(
  { assessments, takeovers, status, addresses }: HealthFacts,
  { id, resources, dependencies, parts }: ServiceDefinition,
  problems: readonly HealthProblem[],
  byId: ReadonlyMap<string, ResourceStatus>,
): ServiceStatus {
  const assessment = assessments.get(id);
  const own = resources.flatMap((each) => byId.get(each) ?? []);
  const availability = availabilityOf(assessment);
  const isRunning = availability === 'healthy';
  const open = problems.filter(({ acknowledgment }) => acknowledgment === null);
  const lacksRedundancy = ({ state }: HealthProblem): boolean => state !== 'degraded' && state !== 'stopped';
  const whileRunning = open.some(lacksRedundancy) ? 'no-redundancy' : open.length > 0 ? 'degraded' : 'healthy';
  const [first] = isRunning ? open : problems;
  const isConfiguredStop =
    availability === 'stopped' && !first && !assessment?.isNew && !assessment?.stopped.get(id)?.isRetired;
  const missing = parts.filter((part) => {
    const needed = assessments.get(part);
    return part !== id && !resources.includes(part) && needed && outageCondition(needed) !== null;
  });
  const lacksDependency = missing.length > 0 && (availability === 'down' || availability === 'unknown');
  const cause = joinSentences([lacksDependency ? t`It depends on ${listed(missing)}.` : null, serviceCause(first)]);
  const floating = [...resources, ...dependencies].flatMap((each) => addresses.get(each) ?? []);
  const canFailOver = isRunning && !assessment?.fault && status.settled && !problems.some(lacksRedundancy);
  return {
    id,
    state: isRunning ? whileRunning : availability,
    severity: worstSeverity(open),
    resources: [...resources],
    dependencies: [...dependencies],
    nodes: [...(assessment?.nodes ?? new Set(own.flatMap(({ node }) => node ?? [])))],
    addresses: floating,
    since:
      (isRunning &&
        own
          .flatMap(({ since }) => since ?? [])
          .sort()
          .at(-1)) ||
      null,
    failCount: [...resources, ...dependencies]
      .flatMap((each) => Object.values(byId.get(each)?.failCounts ?? {}))
      .reduce((sum, count) => sum + count, 0),
    takeoverNode: (canFailOver && takeovers.successors.get(id)) || null,
    cause: isConfiguredStop ? t`The configuration sets target-role: Stopped for ${id}.` : cause || null,
    nextStep: first?.nextStep ?? null,
  };
}

/** The summary of an outage would only repeat the state of the service. */
const serviceCause = (problem: HealthProblem | undefined): string | null =>
  (problem?.id.startsWith('outage') ? problem.cause : null) ?? problem?.summary ?? null;
