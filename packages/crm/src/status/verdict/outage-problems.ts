/** The problems of resources that are down, and their steps. */

import type { HealthState } from '@nyx/contract';
import { nextStepOf, type StepDraft, worstState } from '@nyx/contract/problems';
import {
  inSteps,
  joinSentences,
  listed,
  listedInFull,
  marked,
  type NyxErrorCode,
  t,
  withPeriod,
} from '@nyx/foundation';
import { hasFailedToStart, type ResourceAssessment } from '../../health/services.ts';
import { renderPhrase } from '../../reporting/phrases.ts';
import { describeOutageCause, type OutageCause } from '../../reporting/service-events.ts';
import type { HealthFacts } from './health-facts.ts';
import { about, type Problem } from './problem.ts';
import { type StatedCondition, stateSentence } from './wording.ts';

export const explainStep = (resource: string): StepDraft =>
  nextStepOf(t`To see the details, run: [[nyxctl why ${resource}]]`, { type: 'explain', resource });

/**
 * A cleanup clears the failures on all nodes, so the step names each node that needs a repair. It would also lift the bans
 * on the other nodes, so with a ban the step is for one node at a time.
 */
export function cleanupStep({ failedOn, hasBans }: HealthFacts, resource: string): StepDraft {
  const nodes = failedOn(resource);
  const [node] = nodes;
  if (hasBans && node !== undefined) {
    const action = { type: 'cleanup', resource, node } as const;
    return nextStepOf(t`Fix the cause on ${node}, then run: [[nyxctl cleanup ${resource} --node ${node}]]`, action);
  }
  const text =
    nodes.length > 1
      ? t`Fix the cause on ${listedInFull(nodes)}, then run: [[nyxctl cleanup ${resource}]]`
      : t`Fix the cause, then run: [[nyxctl cleanup ${resource}]]`;
  return nextStepOf(text, { type: 'cleanup', resource });
}

/** Classifies a resource that should be running and is not known to be. Returns `null` for any other. */
export function outageCondition({ health, isPlanned }: ResourceAssessment): StatedCondition | null {
  if (health.is !== 'down') return health.is === 'unknown' ? 'unknown' : null;
  if (health.isUncertain) return 'uncertain';
  return isPlanned ? 'starting' : 'down';
}

/** Why the resources are down, even if their service still answers. */
export const causeOf = ({ health, fault }: ResourceAssessment): OutageCause | null =>
  health.is === 'down' ? health.cause : (fault?.cause ?? null);

const OUTAGE_STATES: Readonly<Partial<Record<StatedCondition, HealthState>>> = {
  down: 'down',
  starting: 'down',
  served: 'degraded',
};

/** Returns one problem for the resources that are down for the same reason. */
export function outageProblems(facts: HealthFacts): readonly Problem[] {
  const outages = [...facts.assessments].flatMap(([id, assessment]) => {
    const { fault, isCritical, isPlanned } = assessment;
    const condition = fault && !isPlanned ? 'served' : outageCondition(assessment);
    if (condition === null) return [];
    const cause = causeOf(assessment);
    // The problem of the absent node would hide the advice about its data.
    const awaited = cause && !facts.recoveryAdviceFor(id) ? awaitedNode(cause) : null;
    return [{ id, condition, cause, awaited, isCritical }];
  });
  return [...Map.groupBy(outages, ({ id: _, ...rest }) => JSON.stringify(rest)).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ id, condition, cause, awaited, isCritical }): Problem => {
      const resources = alike.map((each) => each.id);
      const state = OUTAGE_STATES[condition] ?? 'unknown';
      const step = withMoveForRoom(facts, id, outageStep(facts, id, cause));
      return {
        kind: 'outage',
        subject: { type: 'outage', resources, condition, state, cause, awaited },
        identity: [resources, cause?.type],
        state,
        severity:
          condition === 'unknown' ? 'unknown' : condition === 'starting' || !isCritical ? 'warning' : 'critical',
        summary: stateSentence(condition, resources),
        causes: [cause ? causeText(cause, resources.length) : unknownReason(facts, id)],
        nextStep: withCausingChange(step, facts.assessments.get(id)),
        ...facts.attemptFor(id),
        services: facts.servicesWith(resources),
        nodes: cause && 'node' in cause ? [cause.node] : [],
        ...(cause?.type === 'replica-frozen' && { code: 'NYX_CLUSTER_DATA_FROZEN' satisfies NyxErrorCode }),
        ...(cause?.type === 'failed' && { failure: cause }),
      };
    }),
  );
}

export function absorbOutages(facts: HealthFacts, problem: Problem, effects: readonly Problem[]): Problem {
  const outages = effects.filter(about('outage')).map(({ subject }) => subject);
  const conditions = new Map(outages.flatMap(({ resources, condition }) => resources.map((id) => [id, condition])));
  const ids = [...facts.assessments.keys()].filter((id) => conditions.has(id));
  // Only one cause is shown at once. Suspended I/O must not be hidden, because its resources look healthy.
  const frozen = outages.flatMap(({ cause }) => (cause?.type === 'replica-frozen' ? renderPhrase(cause.reason) : []));
  const summary = frozen[0] ? joinSentences([problem.summary, ...new Set(frozen)].map(withPeriod)) : problem.summary;
  const services = problem.services ?? facts.servicesWith(ids);
  // The headline names the services, but not the resources that only support them.
  const unnamed = new Set(ids).isSubsetOf(new Set(services)) ? [] : Map.groupBy(ids, (id) => conditions.get(id));
  const causes = [...(problem.causes ?? []), ...[...unnamed].map(([is, names]) => is && stateSentence(is, names))];
  // A service that still answers is not down, but nothing recovers it until the problem is solved.
  const state = worstState([...outages, { state: 'no-redundancy' }]);
  return { ...problem, state, severity: 'critical', summary, services, causes };
}

const causeText = (cause: OutageCause, count: number): string =>
  cause.type === 'replica-frozen' ? renderPhrase(cause.reason) : describeOutageCause(cause, count);

const unknownReason = ({ status }: HealthFacts, top: string): string | undefined =>
  status.resources.find(({ id, group, state }) => (group ?? id) === top && state !== 'started')?.why;

/** Adds the move that would let the resource run, if only the higher priority of a separated service prevents that. */
function withMoveForRoom({ movesForRoom, servicesWith }: HealthFacts, top: string, step: StepDraft | null) {
  const services = servicesWith([top]);
  const move = movesForRoom().find(({ beneficiary }) =>
    servicesWith([beneficiary]).some((id) => services.includes(id)),
  );
  if (!move) return step;
  const { resource, node, beneficiary } = move;
  const interrupted = listed(servicesWith([resource]));
  const room = t`${beneficiary} must not run beside ${interrupted}, which has a higher priority and does not move for it. To make room, which interrupts ${interrupted}, run: [[nyxctl move ${resource} ${node}]]`;
  // A repair interrupts nothing, so it comes first.
  return step && step.action?.type !== 'explain'
    ? { ...step, text: joinSentences([step.text, room]) }
    : nextStepOf(room);
}

/** Names the change after which a service does not start, or does not answer, and adds its rollback if it is the latest. */
function withCausingChange(step: StepDraft | null, assessment: ResourceAssessment | undefined): StepDraft | null {
  const { health, causingChange } = assessment ?? {};
  if (!step || !causingChange || health?.is !== 'down') return step;
  if (health.cause?.type !== 'unanswered' && !hasFailedToStart(health.cause)) return step;
  const { before, isLatest } = causingChange;
  if (!isLatest) {
    const earlier = t`The outage began with an earlier change of the configuration. \`nyxctl config diff ${before}\` shows it together with the later ones.`;
    return { ...step, text: joinSentences([earlier, step.text]) };
  }
  const rollback = t`The outage began with the latest change of the configuration, which \`nyxctl config diff ${before}\` shows. Undoing it can interrupt other services that it affected. To undo it, run: [[nyxctl config rollback ${before}]]`;
  if (hasFailedToStart(health.cause)) return { ...step, text: joinSentences([withPeriod(step.text), rollback]) };
  // A restart with the same configuration cannot help.
  return nextStepOf(joinSentences([t`Check the service and its probe address.`, rollback]));
}

/** Returns the absent node that the outage waits for. */
function awaitedNode(cause: OutageCause): string | null {
  if (cause.type === 'node-lost' || cause.type === 'awaits-watchdog' || cause.type === 'awaits-witness')
    return cause.node;
  return cause.type === 'stopped' || cause.type === 'replica-frozen' ? (cause.lostNode ?? null) : null;
}

/** The advice for the top-level resource `top`, which is down because `resource` has failed. */
function repairStep(facts: HealthFacts, top: string, resource: string): StepDraft {
  const { attemptFor, allowsRetry } = facts;
  const untried = [...Map.groupBy(facts.untriedFor(resource), ({ node }) => node)].slice(0, 3).map(([node, bans]) => {
    const commands = new Set(bans.map((ban) => `nyxctl cleanup ${ban.resource} --node ${node}`));
    const cleanups = [...commands].map((command) => marked`\`${command}\``);
    return t`It does not retry on ${node}. To move the service and try there, run ${listedInFull(cleanups)}.`;
  });
  const setting = allowsRetry(resource)
    ? null
    : t`Retries are off for ${resource}. Check its data first: the start of an outdated or damaged copy can lose data.`;
  const caution = t`Before you work on the data, run \`nyxctl maintenance on\`, and afterward \`nyxctl maintenance off\`.`;
  const { text, action } = cleanupStep(facts, resource);
  const outlook = attemptFor(top)
    ? [t`Nyx keeps trying to start the service, but moves nothing that runs.`, ...untried]
    : [];
  return { text: joinSentences([...outlook, setting, caution, text]), action };
}

function unansweredStep(
  { status, isUnmanaged, assessments }: HealthFacts,
  resource: string,
  { node, isUnmonitored, isSinceStart }: Extract<OutageCause, { type: 'unanswered' }>,
): StepDraft | null {
  if (isUnmonitored) return nextStepOf(t`Repair the service by hand, or end maintenance mode.`);
  if (!status.settled) return null;
  if (isUnmanaged(resource)) return nextStepOf(t`Repair the service by hand, or let Nyx manage all of it again.`);
  const text = isSinceStart
    ? t`The service has not answered since it was started. Check its logs and its configuration on ${node}. After the repair, restart it, which interrupts any client that it serves: [[nyxctl restart ${resource}]]`
    : t`Check the service and its probe address. A restart interrupts any client that it still serves. To restart it, run: [[nyxctl restart ${resource}]]`;
  // A restart leaves these parts stopped. The silence did not begin with their stop, but that may prolong it.
  const stopped = [...(assessments.get(resource)?.stopped.keys() ?? [])];
  const start = t`Stopped on purpose: ${listed(stopped)}. If clients need a stopped resource, start it first.`;
  return nextStepOf(stopped.length > 0 ? joinSentences([start, text]) : text, { type: 'restart', resource });
}

function outageStep(facts: HealthFacts, resource: string, cause: OutageCause | null): StepDraft | null {
  const { status, attemptFor } = facts;
  const recovery = facts.recoveryAdviceFor(resource);
  if (recovery) return nextStepOf(recovery);
  if (cause?.type === 'replica-frozen') return nextStepOf(renderPhrase(cause.remedy));
  if (cause?.type === 'unreachable') return nextStepOf(t`Repair the network of ${cause.node}.`);
  if (cause?.type === 'unanswered') return unansweredStep(facts, resource, cause);
  if (cause?.type === 'restarting')
    return nextStepOf(t`If it does not finish, check on ${cause.node}: [[${cause.node}# systemctl list-jobs]]`);
  if (cause?.type === 'failed' && (status.settled || attemptFor(resource)))
    return repairStep(facts, resource, cause.resource);
  if (!status.settled) return null;
  const node = cause?.type === 'no-node' && cause.nodes.find(({ state }) => state === 'standby')?.node;
  if (node)
    return nextStepOf(t`To bring ${node} online, run: [[nyxctl unstandby ${node}]]`, { type: 'unstandby', node });
  const left = cause === null && status.nodes.find(({ state, pending }) => state === 'left' && pending !== null)?.name;
  const ifRunning = left && facts.stepsIfRunning(left);
  if (ifRunning) return nextStepOf(inSteps(ifRunning));
  return left
    ? nextStepOf(
        t`Start Nyx on ${left}, or power it off. A false confirmation can destroy data. If it is off and no fence device reports that, run: [[nyxctl recover]]`,
        { type: 'recover', node: left },
      )
    : explainStep(resource);
}
