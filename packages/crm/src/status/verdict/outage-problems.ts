/** The problems of resources that are down or could not fail over. Each is added to the problem that causes it, if any. */

import type { HealthState } from '@nyx/contract';
import { nextStepOf, type ProblemDraft, type StepDraft, worstState } from '@nyx/contract/problems';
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
import { hasCode, renderPhrase } from '../../reporting/phrases.ts';
import {
  describeOutageCause,
  type GapCause,
  type OutageCause,
  type RecordedGap,
} from '../../reporting/service-events.ts';
import { redundancyAdvice } from '../replica-status.ts';
import { pinAdvice } from './ban-problems.ts';
import type { HealthFacts } from './health-facts.ts';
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

const UNFIT: NyxErrorCode = 'NYX_CLUSTER_NODE_UNFIT';

const OUTAGE_STATES: Readonly<Partial<Record<StatedCondition, HealthState>>> = {
  down: 'down',
  starting: 'down',
  served: 'degraded',
};

/** Returns the problems together with the outages. */
export function withOutages(facts: HealthFacts, problems: readonly ProblemDraft[]): readonly ProblemDraft[] {
  const outages = [...facts.assessments].flatMap(([id, assessment]) => {
    const { health, fault, isCritical, isPlanned } = assessment;
    const condition = fault && !isPlanned ? 'served' : outageCondition(assessment);
    if (condition === null) return [];
    const cause = health.is === 'down' ? health.cause : (fault?.cause ?? null);
    const state = OUTAGE_STATES[condition] ?? 'unknown';
    return [{ id, condition, cause, state, isCritical }];
  });
  const blocking = problems.filter(({ kind }) => kind === 'quorum' || kind === 'fencing' || kind === 'node');
  const blockerOf = ({ id, cause }: (typeof outages)[number]): ProblemDraft | undefined => {
    // The problem of the absent node would hide the advice about its data.
    const node = cause && !facts.recoveryAdviceFor(id) && awaitedNode(cause);
    const blocker = blocking.find(({ kind, nodes }) => kind === 'quorum' || (node && nodes?.includes(node)));
    // A cleanup or a restart cannot help on an unfit node.
    const place = cause && 'node' in cause ? cause.node : '';
    return blocker ?? blocking.find(({ code, nodes }) => code === UNFIT && nodes?.includes(place));
  };
  const blocked = Map.groupBy(outages, blockerOf);
  const extended = problems.map((problem): ProblemDraft => {
    const caused = blocked.get(problem);
    if (!caused) return problem;
    const effects = [...Map.groupBy(caused, ({ condition }) => condition)].map(([condition, all]) =>
      stateSentence(condition, idsOf(all)),
    );
    // Only one cause is shown at once. Suspended I/O must not be hidden, because its resources look healthy.
    const frozen = caused.flatMap(({ cause }) => (cause?.type === 'replica-frozen' ? renderPhrase(cause.reason) : []));
    const summary = [...new Set(frozen)].reduce(
      (text, why) => joinSentences([text, why].map(withPeriod)),
      problem.summary,
    );
    const services = problem.services ?? facts.servicesWith(idsOf(caused));
    // The headline names the services, but not the resources that only support them.
    const isInHeadline = includesAll(services, idsOf(caused));
    const causes = [...(problem.causes ?? []), ...(isInHeadline ? [] : effects)];
    // A service that still answers is not down, but nothing recovers it until the problem is solved.
    const state = worstState([...caused, { state: 'no-redundancy' }]);
    return { ...problem, state, severity: 'critical', summary, services, causes };
  });
  const byCause = Map.groupBy(blocked.get(undefined) ?? [], ({ id: _, ...rest }) => JSON.stringify(rest));
  const own = [...byCause.values()].flatMap((all) =>
    all.slice(0, 1).map(({ id, condition, cause, state, isCritical }): ProblemDraft => {
      const isMinor = condition === 'starting' || !isCritical;
      return {
        kind: 'outage',
        identity: [idsOf(all), cause?.type],
        state,
        severity: condition === 'unknown' ? 'unknown' : isMinor ? 'warning' : 'critical',
        summary: stateSentence(condition, idsOf(all)),
        causes: [cause ? causeText(cause, all.length) : unknownReason(facts, id)],
        nextStep: withCausingChange(
          withMoveForRoom(facts, id, outageStep(facts, id, cause)),
          facts.assessments.get(id),
        ),
        ...facts.attemptFor(id),
        services: facts.servicesWith(idsOf(all)),
        nodes: cause && 'node' in cause ? [cause.node] : [],
        ...(cause?.type === 'replica-frozen' && { code: 'NYX_CLUSTER_DATA_FROZEN' satisfies NyxErrorCode }),
        ...(cause?.type === 'failed' && { failure: cause }),
      };
    }),
  );
  return [...extended, ...own, ...facts.probeProblems];
}

const idsOf = (all: readonly { readonly id: string }[]): string[] => all.map(({ id }) => id);

function includesAll(all: readonly string[], wanted: readonly string[]): boolean {
  const known = new Set(all);
  return wanted.every((each) => known.has(each));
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
  const outlook = attemptFor(top) ? [t`Nyx keeps trying to start the service, but moves nothing that runs.`] : [];
  const untried = [...Map.groupBy(facts.untriedFor(resource), ({ node }) => node)].slice(0, 3).map(([node, bans]) => {
    const commands = new Set(bans.map((ban) => `nyxctl cleanup ${ban.resource} --node ${node}`));
    const cleanups = [...commands].map((command) => marked`\`${command}\``);
    return t`It does not retry on ${node}. To move the service and try there, run ${listedInFull(cleanups)}.`;
  });
  const setting = allowsRetry(resource)
    ? []
    : [
        t`Retries are off for ${resource}. Check its data first: the start of an outdated or damaged copy can lose data.`,
      ];
  const caution = t`Before you work on the data, run \`nyxctl maintenance on\`, and afterward \`nyxctl maintenance off\`.`;
  const { text, action } = cleanupStep(facts, resource);
  return {
    text: joinSentences([...outlook, ...(outlook.length > 0 ? untried : []), ...setting, caution, text]),
    action,
  };
}

function unansweredStep(
  { status, isUnmanaged }: HealthFacts,
  resource: string,
  { node, isUnmonitored, isSinceStart }: Extract<OutageCause, { type: 'unanswered' }>,
): StepDraft | null {
  if (isUnmonitored) return nextStepOf(t`Repair the service by hand, or end maintenance mode.`);
  if (!status.settled) return null;
  if (isUnmanaged(resource)) return nextStepOf(t`Repair the service by hand, or let Nyx manage all of it again.`);
  const text = isSinceStart
    ? t`The service has not answered since it was started. Check its logs and its configuration on ${node}. After the repair, restart it, which interrupts any client that it serves: [[nyxctl restart ${resource}]]`
    : t`Check the service and its probe address. A restart interrupts any client that it still serves. To restart it, run: [[nyxctl restart ${resource}]]`;
  return nextStepOf(text, { type: 'restart', resource });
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

const ABSENCES = ['quorum', 'fencing', 'node', 'standby'] as const;

/** The kinds of problems that can cause a takeover gap. */
const GAP_CAUSES: Readonly<Partial<Record<GapCause, readonly ProblemDraft['kind'][]>>> = {
  'nodes-unavailable': ABSENCES,
  quorum: ['quorum', 'fencing', 'node'],
  replica: ['data'],
  'fence-device': ['device'],
  witness: ['witness'],
};

function causeOfGap(facts: HealthFacts, problems: readonly ProblemDraft[], gap: RecordedGap) {
  const { node, cause, resources, failedResource } = gap;
  if (cause === 'scheduler') {
    const services = facts.servicesWith(resources);
    const peers = facts.status.nodes.filter(({ name }) => name !== node);
    const coversAll = (problem: ProblemDraft): boolean =>
      includesAll(problem.services ?? [], services) || peers.every(({ name }) => problem.nodes?.includes(name));
    return problems.find((each) => (each.state === 'maintenance' || each.state === 'no-redundancy') && coversAll(each));
  }
  if (hasCode(gap.why, ['self-fencing-pending']))
    return problems.find(({ code }) => code === ('NYX_CLUSTER_SETTINGS_PENDING' satisfies NyxErrorCode));
  if (cause === 'fence-device' && hasCode(gap.why, ['no-device-or-watchdog']))
    return problems.find(
      ({ code, nodes }) => code === ('NYX_RING_WATCHDOG_FAILED' satisfies NyxErrorCode) && nodes?.includes(node),
    );
  if (cause === 'handler')
    return problems.find(
      ({ code, nodes }) =>
        code === ('NYX_CLUSTER_HANDLER_NEEDS_PACEMAKER' satisfies NyxErrorCode) && !nodes?.includes(node),
    );
  if (cause === 'failures')
    return problems.find(
      ({ kind, nextStep, nodes }) =>
        kind === 'failure' && nextStep?.action?.resource === failedResource && !nodes?.includes(node),
    );
  const kinds = GAP_CAUSES[cause] ?? [];
  return problems
    .filter(({ code, nodes }) => code !== UNFIT || !nodes?.includes(node))
    .find(({ kind, nodes }) => kinds.includes(kind) && (kind !== 'device' || nodes?.includes(node)));
}

/** Returns the problems together with the takeover gaps. */
export function withGaps(facts: HealthFacts, problems: readonly ProblemDraft[]): readonly ProblemDraft[] {
  const caused = Map.groupBy(facts.takeovers.gaps, (gap) => causeOfGap(facts, problems, gap));
  const defined = new Set(idsOf(facts.services));
  const describe = ({ node, resources, cause }: RecordedGap): string => {
    const named = resources.filter((id) => defined.has(id));
    const names = listed(named.length > 0 ? named : resources);
    // A retry may still succeed there.
    if (cause === 'failures') return t`If ${node} fails now, no other node is known to be able to run ${names}.`;
    return t`If ${node} fails now, no other node takes over ${names}.`;
  };
  const extended = problems.map((problem): ProblemDraft => {
    const gaps = caused.get(problem);
    if (!gaps) return problem;
    const services = facts.servicesWith(gaps.flatMap(({ resources }) => resources));
    const losesQuorum = gaps.length > 1 && gaps.every(({ cause }) => cause === 'quorum');
    const nodes = listed(gaps.map(({ node }) => node));
    const risks = losesQuorum ? [t`If one of ${nodes} fails now, the cluster loses quorum.`] : gaps.map(describe);
    return {
      ...problem,
      state: worstState([{ state: problem.state ?? 'degraded' }, { state: 'no-redundancy' }]),
      services: [...new Set([...(problem.services ?? []), ...services])],
      causes: [...(problem.causes ?? []), ...risks],
    };
  });
  const own = (caused.get(undefined) ?? []).map(
    (gap): ProblemDraft => ({
      kind: 'failover',
      identity: [gap.why],
      state: 'no-redundancy',
      summary: describe(gap),
      // The scheduler's reasons describe the cluster after the assumed failure, and would be false as current facts.
      causes: [
        gap.cause === 'scheduler' ? t`Predicted after that failure: ${renderPhrase(gap.why)}` : renderPhrase(gap.why),
      ],
      nextStep: gapStep(gap),
      ...(gap.cause === 'pinned' && pinAdvice(facts, gap.resources, gap.node)),
      ...(gap.cause === 'replica' && replicaGapAdvice(facts, gap)),
      services: facts.servicesWith(gap.resources),
      nodes: [gap.node],
    }),
  );
  if (facts.status.nodes.length > 1 || own.length > 0) return [...extended, ...own];
  const summary = t`The cluster has only one node.`;
  return [...extended, { kind: 'failover', identity: [], state: 'no-redundancy', summary, nextStep: inviteStep() }];
}

/** Such a gap is a problem of its own only while the volume has no promotion claim. */
function replicaGapAdvice({ status, replicaStartOf }: HealthFacts, { resources, why }: RecordedGap) {
  const wait = replicaStartOf(resources);
  if (wait) return { nextStep: nextStepOf(wait) };
  const copies = status.replicas.filter(({ resource }) => resources.includes(resource));
  // The replica of a database has a problem of its own as soon as it runs.
  if (copies.length === 0 && status.databases.some(({ resource }) => resources.includes(resource))) return {};
  const { causes = [], nextStep } = redundancyAdvice(copies);
  return { causes: [renderPhrase(why), ...causes], nextStep };
}

const inviteStep = (): StepDraft => nextStepOf(t`To add a node, run: [[nyxctl invitation create]]`);

function gapStep({ cause, resources: [resource = ''] }: RecordedGap): StepDraft {
  if (cause === 'no-other-node') return inviteStep();
  if (cause !== 'pinned') return explainStep(resource);
  return nextStepOf(t`To allow another node in the location constraints, run: [[nyxctl config edit]]`);
}
