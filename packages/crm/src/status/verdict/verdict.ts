/** Computes the verdict and the state of each service. See docs/reference/status.md. */

import type { ServiceDefinition } from '@nyx/config';
import type { HealthProblem, HealthState, ResourceStatus, ServiceStatus, StatusView } from '@nyx/contract';
import { completeProblem, type ProblemDraft, rankProblems, worstSeverity, worstState } from '@nyx/contract/problems';
import { joinSentences, listed, t } from '@nyx/foundation';
import type { ResourceAssessment } from '../../health/services.ts';
import { banProblems } from './ban-problems.ts';
import { clusterProblems } from './cluster-problems.ts';
import { headlineOf, takeoverSentence } from './headline.ts';
import type { HealthFacts } from './health-facts.ts';
import { whileObserving } from './observing-problems.ts';
import { outageCondition, withGaps, withOutages } from './outage-problems.ts';
import { resourceProblems } from './resource-problems.ts';
import { withMissingSecrets, withRefusedSecrets } from './secret-problems.ts';
import { withStepConditions } from './step-conditions.ts';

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
  const found = withGaps(facts, withOutages(facts, [...clusterProblems(facts), ...resourceProblems(facts)]));
  const all = [...withMissingSecrets(facts, withRefusedSecrets(facts, found)), ...banProblems(facts)];
  // A node without a manager is the reason why services cannot be checked, and the headline names them.
  const isExplained = all.some(({ kind, severity }) => kind === 'node' && severity === 'unknown');
  const drafts = all.filter(({ kind, severity }) => !(isExplained && kind === 'outage' && severity === 'unknown'));
  const nodes = status.nodes.map(({ name }) => name);
  const names = new Set([
    ...assessments.keys(),
    ...nodes,
    ...[...status.resources, ...status.fencing.devices].map(({ id }) => id),
  ]);
  const acknowledged = new Map(facts.acknowledgments.map((each) => [each.id, each]));
  return [...whileObserving(facts, withStepConditions(facts, drafts)), ...progressProblems(facts, drafts)].map(
    (draft) => {
      const problem = completeProblem(draft, { names, nodes, seenBy: status.seenBy });
      const found = problem.acknowledgeable && acknowledged.get(problem.id);
      if (!found) return problem;
      return { ...problem, acknowledgment: { by: found.by, reason: found.reason, at: found.at } };
    },
  );
}

/** Reports work in progress, unless a more specific problem accounts for it. */
function progressProblems(
  { status, assessments, probingAfter }: HealthFacts,
  others: readonly ProblemDraft[],
): readonly ProblemDraft[] {
  const isExplained = others.some(
    ({ state, severity }) => state === 'down' || state === 'unknown' || severity === 'critical',
  );
  if (probingAfter === 'maintenance-off' && !isExplained) {
    const causes = [t`Nyx is probing the resources, which were not monitored.`];
    return [
      {
        kind: 'busy',
        identity: [],
        state: 'maintenance',
        summary: t`Maintenance mode is ending.`,
        causes,
        nextStep: null,
      },
    ];
  }
  // The problems of members are listed only in a settled cluster, so a member that is missing needs this one meanwhile.
  const isIntact = ({ id, group, state }: ResourceStatus): boolean =>
    state === (assessments.get(group ?? id)?.stopped.has(id) ? 'stopped' : 'started');
  const isRoutine = probingAfter === 'cleanup' && status.resources.every(isIntact);
  if (!status.settled && !isExplained && !isRoutine)
    return [{ kind: 'busy', identity: [], summary: t`Changes are in progress.`, nextStep: null }];
  if (status.witness?.state !== 'changing' || isExplained) return [];
  const causes = [status.witness.reason];
  return [{ kind: 'witness', identity: [], summary: t`The witness is not ready.`, causes, nextStep: null }];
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
