/** Root causes that rule out a node: instance limits, negative scores, node capacity and node health. */

import { joinClauses, listed, t } from '@nyx/foundation';
import { stripInstance } from '../../model/names.ts';
import { formatScore, parseScore } from '../../model/score.ts';
import { setsPromotionScores } from '../../model/scoring-agents.ts';
import type { Ban } from '../../plan/comparison.ts';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { banWords } from '../words.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import type { PlanIndex } from './plan-index.ts';

/**
 * Returns the nodes that the resource is assigned to; if `role` is `Promoted`, only those where it will be promoted.
 */
export const plannedNodes = (lookup: PlanIndex, resource: string, role?: string): readonly string[] => [
  ...new Set(
    lookup
      .members(resource)
      .filter(({ nextRole }) => nextRole !== 'Stopped' && (role !== 'Promoted' || nextRole === 'Promoted'))
      .flatMap(({ nextNode }) => nextNode ?? []),
  ),
];

/** Returns the cause "no location constraint allows the resource on the node" in an opt-in cluster. */
export function notAllowed({ resource, top }: ResourceAssignment, node: string): Cause {
  return {
    key: `${resource} is not allowed`,
    nodes: [node],
    say: (nodes) =>
      t`the cluster runs a resource only where a constraint allows it (opt-in is true), and none allows ${stripInstance(resource)} on ${listed(nodes)}`,
    remedy: remedy({
      command: `constraint add locate ${top} prefer ${node}`,
      assumption: 'set cluster placement.opt-in=false',
    }),
    behind: [],
    isEverywhere: true,
  };
}

/**
 * Returns the cause "negative preferences add up to a negative total". That bans the node, which operators rarely
 * intend.
 */
export function belowZero(
  { resource }: ResourceAssignment,
  role: 'Promoted' | null,
  node: string,
  sum: number,
  behind: readonly Cause[],
): Cause {
  return plainCause(
    role
      ? t`the total score of ${node} is negative (${formatScore(sum)}), so ${stripInstance(resource)} will not be promoted there`
      : t`the total score of ${node} is negative (${formatScore(sum)}), so ${stripInstance(resource)} will not run there even if no other node is available`,
    {
      behind,
      isWeighed: true,
      remedy: remedy({
        instructions: t`to keep ${node} as a last resort, give the other nodes a positive score instead of giving it a negative one`,
      }),
    },
  );
}

/** Quotes a ban for which no more specific cause is known. */
export const recordedBan = ({ resource }: ResourceAssignment, node: string, ban: Ban): Cause => ({
  ...plainCause(`${stripInstance(resource)} ${banWords(ban)}`),
  nodes: [node],
  say: (nodes) => t`${stripInstance(resource)} is banned from ${listed(nodes)}: ${banWords(ban)}`,
});

/** Returns the cause "the agent has set no promotion score on the node, or a negative one". */
export function promotionScoreCause(lookup: PlanIndex, { resource }: ResourceAssignment, node: string): Cause {
  const base = stripInstance(resource);
  const ask = remedy({
    instructions: t`find out why the agent does not allow promotion (see \`nyxctl logs ${base}\`)`,
    assumption: `set ${node} master-${base}=100`,
  });
  const attribute = `master-${base}`;
  const score = parseScore(lookup.attribute(node, `master-${resource}`) ?? lookup.attribute(node, attribute) ?? '');
  if (score !== null && score < 0) {
    const sentence = t`the agent of ${base} does not allow promotion on ${node} (its promotion score is ${formatScore(score)})`;
    return plainCause(sentence, { remedy: ask });
  }
  const clone = lookup.cloneOf(resource);
  if (clone && !lookup.settings(clone.id).hasPromotionScores) {
    return {
      key: `${base} has no location of its promoted role`,
      nodes: [node],
      say: (nodes) =>
        t`${clone.id} has promotion-scores: false, and no constraint prefers ${listed(nodes)} for its promoted role`,
      remedy: remedy({ command: `constraint add locate promoted ${clone.id} prefer ${node}` }),
      behind: [],
    };
  }
  // A recurring monitor is in the plan until its first result.
  const isStarting = lookup.plan.graph.actions.some(
    (action) => ['start', 'monitor'].includes(action.kind) && action.resource === resource && action.node === node,
  );
  if (isStarting)
    return plainCause(
      t`a promotion of ${base} on ${node} waits for its promotion score, because its start or first monitor there has not ended`,
    );
  const isAnywhere = lookup.model.nodes.some(({ name }) => lookup.attribute(name, attribute) !== null);
  // An agent that is known to set scores withholds them for a reason, so the setting must not be suggested for it.
  const mayNeverScore = !isAnywhere && clone !== null && !setsPromotionScores(clone);
  const setting = remedy({
    ...ask,
    instructions: t`find out why the agent does not allow promotion (see \`nyxctl logs ${base}\`); only if it never sets promotion scores, run \`nyxctl resource set ${base} promotable.promotion-scores=false\`, and then \`nyxctl constraint add locate promoted ${base} prefer NODE\` for each node that may be promoted`,
  });
  return {
    key: `${base} has no promotion score`,
    nodes: [node],
    say: (nodes) =>
      isAnywhere
        ? t`the agent of ${base} has not allowed promotion on ${listed(nodes)} (the promotion score ${attribute} is not set there)`
        : t`the agent of ${base} has not allowed promotion on ${listed(nodes)} (the promotion score ${attribute} is not set on any node)`,
    remedy: mayNeverScore ? setting : ask,
    behind: [],
  };
}

export function enoughInstances(lookup: PlanIndex, { top }: ResourceAssignment): Cause {
  const max = lookup.settings(top).instances;
  const limit = max === null ? '' : t` (instances is ${max})`;
  return plainCause(t`${top} already has its maximum number of instances${limit}`, {
    remedy:
      max === null ? null : remedy({ assumption: `set ${top} ${lookup.cloneOptionOf(top, 'instances')}=${max + 1}` }),
    isOutscored: true,
  });
}

export function insufficientCapacityCause(lookup: PlanIndex, { resource }: ResourceAssignment, node: string): Cause {
  const needs = neededBy(lookup, resource);
  const others = lookup.plan.assignment.resources.filter(
    (each) => each.nextNode === node && each.resource !== resource,
  );
  const short = Object.entries(needs).flatMap(([name, amount]) => {
    const size = lookup.node(node)?.utilization?.[name] ?? 0;
    const free = size - others.reduce((sum, each) => sum + (neededBy(lookup, each.resource)[name] ?? 0), 0);
    return free < amount
      ? [
          t`${stripInstance(resource)} needs ${amount} ${name} but ${node} has only ${Math.max(0, free)} of ${size} free`,
        ]
      : [];
  });
  const sentence =
    short.length === 0 ? t`${stripInstance(resource)} needs more capacity than the node has free` : joinClauses(short);
  return plainCause(sentence, {
    remedy: remedy({
      instructions: t`move other resources off the node, raise its capacity, or lower the utilization of ${stripInstance(resource)}`,
    }),
  });
}

function neededBy(lookup: PlanIndex, resource: string): Readonly<Record<string, number>> {
  const [own] = lookup.lineage(resource);
  return own?.kind === 'primitive' ? (own.utilization ?? {}) : {};
}

/** Returns the cause "the node is still fabric-fenced": unfencing has not restored its access. */
export const fabricFencedCause = (node: string, reason: string): Cause =>
  plainCause(t`${node} is fabric-fenced: ${reason}`, {
    remedy: remedy({
      instructions: t`fix the problem that prevents unfencing ${node}; unfencing is retried automatically`,
      command: 'status',
    }),
  });

export function unhealthyNodeCause(lookup: PlanIndex, node: string, strategy: string): Cause {
  const { attributes = {}, transientAttributes = {} } = lookup.node(node) ?? {};
  const bad = Object.entries({ ...attributes, ...transientAttributes }).filter(
    ([name, value]) => name.startsWith('#health') && value !== 'green' && !(Number(value) >= 0),
  );
  const words = bad.map(([name, value]) => t`${name} of ${node} is ${value}`);
  return plainCause(t`${joinClauses(words)}, and node-health-strategy is ${strategy}`, {
    remedy: remedy({
      instructions: t`fix the health problem on ${node}`,
      assumption: bad[0] ? `set ${node} ${bad[0][0]}=green` : null,
    }),
  });
}
