/** The problems of services that could not fail over: takeover gaps, and the bans that operators have forgotten. */

import { bansOn, type ClusterConfiguration, type ConfiguredLocation, serviceLayout } from '@nyx/config';
import { nextStepOf, type StepDraft, worstState } from '@nyx/contract/problems';
import { listed, t } from '@nyx/foundation';
import { hasCode, renderPhrase } from '../../reporting/phrases.ts';
import type { RecordedGap } from '../../reporting/service-events.ts';
import { redundancyAdvice } from '../replica-status.ts';
import type { HealthFacts } from './health-facts.ts';
import { causeOf, explainStep } from './outage-problems.ts';
import { type About, about, isOn, type Problem } from './problem.ts';

function describeGap({ services }: HealthFacts, { node, resources, cause }: RecordedGap): string {
  const defined = new Set(services.map(({ id }) => id));
  const named = resources.filter((id) => defined.has(id));
  const names = listed(named.length > 0 ? named : resources);
  // A retry may still succeed there.
  if (cause === 'failures') return t`If ${node} fails now, no other node is known to be able to run ${names}.`;
  return t`If ${node} fails now, no other node takes over ${names}.`;
}

function reasonOf({ cause, why }: RecordedGap): About<'gap'>['subject']['reason'] {
  if (cause !== 'scheduler' && hasCode(why, ['self-fencing-pending'])) return 'settings';
  return cause === 'fence-device' && hasCode(why, ['no-device-or-watchdog']) ? 'watchdog' : cause;
}

export function gapProblems(facts: HealthFacts): readonly Problem[] {
  const shared = { kind: 'failover', state: 'no-redundancy' } as const;
  const gaps = facts.takeovers.gaps.map((gap): Problem => {
    const why = renderPhrase(gap.why);
    return {
      ...shared,
      subject: { type: 'gap', gap, reason: reasonOf(gap) },
      identity: [gap.why],
      summary: describeGap(facts, gap),
      // The scheduler's reasons describe the cluster after the assumed failure, and would be false as current facts.
      causes: [gap.cause === 'scheduler' ? t`Predicted after that failure: ${why}` : why],
      ...gapAdvice(facts, gap),
      services: facts.servicesWith(gap.resources),
      nodes: [gap.node],
    };
  });
  if (facts.status.nodes.length > 1) return gaps;
  const summary = t`The cluster has only one node.`;
  return [...gaps, { ...shared, subject: { type: 'single-node' }, identity: [], summary, nextStep: inviteStep() }];
}

/** Whether a problem concerns all services of the gap, or all nodes that could take them over. */
export const isEverywhere = (cause: Problem, gap: Problem, { status }: HealthFacts): boolean =>
  new Set(gap.services).isSubsetOf(new Set(cause.services)) ||
  status.nodes.every(({ name }) => isOn(gap, name) || isOn(cause, name));

export function absorbGaps(_: HealthFacts, problem: Problem, effects: readonly Problem[]): Problem {
  const gaps = effects.filter(about('gap')).map(({ subject }) => subject.gap);
  const losesQuorum = gaps.length > 1 && gaps.every(({ cause }) => cause === 'quorum');
  const risks = losesQuorum
    ? [t`If one of ${listed(gaps.map(({ node }) => node))} fails now, the cluster loses quorum.`]
    : effects.map(({ summary }) => summary);
  return {
    ...problem,
    state: worstState([{ state: problem.state ?? 'degraded' }, { state: 'no-redundancy' }]),
    services: [...new Set([problem, ...effects].flatMap(({ services = [] }) => services))],
    causes: [...(problem.causes ?? []), ...risks],
  };
}

const inviteStep = (): StepDraft => nextStepOf(t`To add a node, run: [[nyxctl invitation create]]`);

function gapAdvice(facts: HealthFacts, gap: RecordedGap): Pick<Problem, 'nextStep' | 'causes' | 'needsChange'> {
  const { status, configuration, replicaStartOf } = facts;
  const { cause, node, resources, why } = gap;
  if (cause === 'no-other-node') return { nextStep: inviteStep() };
  if (cause === 'pinned') {
    const others = status.nodes.flatMap(({ name }) => (name === node ? [] : name));
    const [ban] = configuration ? bansOf(configuration, resources, others) : [];
    return configuration && ban ? banAdvice(configuration, ban) : { nextStep: locationStep() };
  }
  const explained = { nextStep: explainStep(resources[0] ?? '') };
  if (cause !== 'replica') return explained;
  // Such a gap is a problem of its own only while the volume has no promotion claim.
  const wait = replicaStartOf(resources);
  if (wait) return { nextStep: nextStepOf(wait) };
  const copies = status.replicas.filter(({ resource }) => resources.includes(resource));
  // The replica of a database has a problem of its own as soon as it runs.
  if (copies.length === 0 && status.databases.some(({ resource }) => resources.includes(resource))) return explained;
  const { causes = [], nextStep } = redundancyAdvice(copies);
  return { causes: [renderPhrase(why), ...causes], nextStep };
}

const locationStep = (): StepDraft =>
  nextStepOf(t`To allow another node in the location constraints, run: [[nyxctl config edit]]`);

type Ban = readonly [location: ConfiguredLocation, node: string];

/** Returns the bans of the members of these top-level resources from these nodes. */
function bansOf(configuration: ClusterConfiguration, tops: readonly string[], nodes: readonly string[]): Ban[] {
  const members = tops.flatMap((id) => serviceLayout(configuration).members.get(id) ?? []);
  return nodes.flatMap((node) =>
    [...new Set(members.flatMap((placed) => bansOn(configuration, placed, node)))].map((ban): Ban => [ban, node]),
  );
}

/** `nyxctl unban` removes only a constraint of the form that `nyxctl ban` writes. */
function banAdvice({ constraints }: ClusterConfiguration, [{ id, resource, nodes, discovery }, node]: Ban) {
  const isPlain = nodes === node && discovery === 'always' && constraints.filter((each) => each.id === id).length === 1;
  const unban = t`If the ban from ${node} is no longer needed, run: [[nyxctl unban ${resource} ${node}]]`;
  return { nextStep: isPlain ? nextStepOf(unban) : locationStep(), needsChange: true } as const;
}

/** Reports each ban from an online node of a resource that stays down. While it runs, its takeover gap is the problem. */
export function banProblems(facts: HealthFacts): readonly Problem[] {
  const { configuration, status, assessments, attemptFor, servicesWith } = facts;
  if (!configuration) return [];
  const stranded = [...assessments].flatMap(([id, assessment]) => {
    const cause = causeOf(assessment);
    const lacksNode = cause?.type === 'failed' || (cause?.type === 'stopped' && !cause.lostNode);
    return lacksNode && (status.settled || attemptFor(id)) ? id : [];
  });
  const online = status.nodes.flatMap(({ name, state }) => (state === 'online' ? name : []));
  return bansOf(configuration, stranded, online).map(([ban, node]) => ({
    kind: 'failover',
    subject: { type: 'ban', resources: [ban.resource] },
    identity: ['ban', ban.resource],
    state: 'no-redundancy',
    summary: t`${ban.resource} is banned from ${node}, so it cannot fail over to that node.`,
    ...banAdvice(configuration, [ban, node]),
    services: servicesWith([ban.resource]),
    nodes: [node],
  }));
}
