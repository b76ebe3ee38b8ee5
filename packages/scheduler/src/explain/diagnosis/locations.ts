/** Explains how a location constraint bans or prefers a node. */

import { listed, t } from '@nyx/foundation';
import type { LocationConstraint } from '../../model/constraint.ts';
import type { Condition } from '../../model/rule.ts';
import { formatScore, INFINITY } from '../../model/score.ts';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { boundsOf } from '../../rules/evaluate.ts';
import type { Remedy } from '../reasons.ts';
import { momentWords, reasonWords } from '../words.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import type { PlanIndex } from './plan-index.ts';
import { conditionWords, describeMatchingValues, forbiddingRule, holdsOn, isForPromotion } from './rules.ts';

/**
 * Returns the location constraints with this ID that apply to the resource. A resource set expands to one constraint
 * per resource.
 */
const constraintsOf = (lookup: PlanIndex, id: string, resource: string): readonly LocationConstraint[] =>
  lookup.model.constraints.locations.filter((each) => each.id === id && lookup.refersTo(each.resource, resource));

/**
 * True for the IDs of constraints created by the move and ban commands of other tools. They are easily forgotten and
 * apply until removed.
 */
export const isLeftByMove = (id: string): boolean => /^cli-(?:ban|prefer|standby)-/.test(id);

const removal = (id: string): Remedy =>
  remedy({ instructions: t`remove constraint ${id} if it is no longer needed`, assumption: `remove constraint ${id}` });

const constraintCause = (id: string, sentence: string): Cause =>
  isLeftByMove(id)
    ? plainCause(t`${sentence}; it is left over from a move or ban`, { remedy: removal(id) })
    : plainCause(sentence);

/** Suggests a move, or the removal of a mandatory preference for the current node, which no move can outweigh. */
export function moveRemedy(
  lookup: PlanIndex,
  { resource, top, nextNode }: ResourceAssignment,
  to: string | null,
  role: 'Promoted' | null,
): Remedy {
  const pin = lookup.model.constraints.locations.find(
    (each) =>
      !each.origin &&
      each.node === nextNode &&
      each.score === INFINITY &&
      (each.role === 'Promoted') === (role === 'Promoted') &&
      lookup.refersTo(each.resource, resource),
  );
  return pin ? removal(pin.id) : remedy({ command: `move ${top} ${to}`, assumption: `move ${top} to ${to}` });
}

/** Explains how the location constraint bans the resource from the node. */
export function forbiddingLocation(lookup: PlanIndex, id: string, resource: string, node: string): readonly Cause[] {
  return constraintsOf(lookup, id, resource).flatMap((constraint) => {
    if (!constraint.rules) return constraint.node === node ? [banCause(constraint, node, null)] : [];
    return constraint.rules
      .filter((rule) => rule.score <= -INFINITY && holdsOn(lookup, rule.condition, node))
      .map((rule) => {
        const end = endOfBan(lookup, rule.condition, node);
        return end === null ? forbiddingRule(lookup, constraint, rule, node) : banCause(constraint, node, end);
      });
  });
}

/** With `resource-discovery=exclusive`, a resource may run only on the nodes where it is probed. */
export function notLookedFor(lookup: PlanIndex, resource: string, node: string): readonly Cause[] {
  return lookup.model.constraints.locations
    .filter((each) => each.discovery === 'exclusive' && lookup.refersTo(each.resource, resource))
    .map(({ id, resource: named }) => ({
      ...plainCause(`constraint ${id} allows no other node`),
      nodes: [node],
      say: (nodes) =>
        t`constraint ${id} limits ${named} to the nodes it names (discovery is exclusive), so it cannot run on ${listed(nodes)}`,
    }));
}

/**
 * Returns the expiry time of a ban with a lifetime, recognized by a rule that has only a node name and an end date.
 * Otherwise returns `null`.
 */
function endOfBan({ model }: PlanIndex, condition: Condition, node: string): number | null {
  if (condition.kind !== 'and' || condition.parts.length !== 2) return null;
  const named = condition.parts.find((part) => part.kind === 'attribute');
  const dated = condition.parts.find((part) => part.kind === 'date');
  const isOfNode = named?.attribute === '#uname' && named.comparison === 'eq' && named.value === node;
  return isOfNode && dated?.operation === 'lt' ? (boundsOf(dated, model.timeZone)[1] ?? null) : null;
}

function banCause({ id, resource, role, origin }: LocationConstraint, node: string, endMs: number | null): Cause {
  // These constraints come from a move or ban command, not from the configuration, so describe the command.
  if (origin?.code === 'move') return plainCause(t`a move of ${resource} away from ${node} was requested`);
  if (origin?.code === 'launch-failure') return plainCause(t`${node} cannot launch the agent of ${resource}`);
  if (origin?.code === 'ban') {
    return plainCause(t`${resource} was banned from ${node} with crm_resource --ban, by an operator or by its agent`, {
      remedy: remedy({
        instructions: t`if the agent set the ban, first fix the problem that it logged on ${node}`,
        command: `cleanup ${resource}`,
        assumption: `cleanup ${resource}`,
      }),
    });
  }
  if (origin) return plainCause(reasonWords(origin));
  const ban =
    role === 'Promoted'
      ? t`constraint ${id} bans ${resource} from being promoted on ${node}`
      : t`constraint ${id} bans ${resource} from ${node}`;
  return constraintCause(id, endMs === null ? ban : t`${ban} until ${momentWords(endMs)}`);
}

/** Describes a location preference for or against the node, such as `constraint home prefers alpha for web (100)`. */
export function preferringLocation(lookup: PlanIndex, id: string, resource: string, node: string): readonly Cause[] {
  return constraintsOf(lookup, id, resource).flatMap((constraint) => {
    if (!constraint.rules) {
      const { score = 0 } = constraint;
      return constraint.node === node && score !== 0 ? [preference(constraint, score, node, null)] : [];
    }
    return constraint.rules
      .filter((rule) => !isForPromotion(constraint, rule) && holdsOn(lookup, rule.condition, node))
      .map((rule) => {
        const isNamed = describeMatchingValues(lookup, rule.condition, [node]) === '';
        return preference(
          constraint,
          rule.score,
          node,
          isNamed ? null : conditionWords(rule.condition, lookup.model.timeZone),
        );
      });
  });
}

function preference(
  { id, resource, origin }: LocationConstraint,
  score: number,
  node: string,
  condition: string | null,
): Cause {
  if (origin?.code === 'move') return plainCause(t`a move of ${resource} to ${node} was requested`);
  if (origin) return plainCause(reasonWords(origin));
  const weight = formatScore(score);
  if (condition === null) {
    return constraintCause(
      id,
      score < 0
        ? t`constraint ${id} avoids ${node} for ${resource} (${weight})`
        : t`constraint ${id} prefers ${node} for ${resource} (${weight})`,
    );
  }
  return constraintCause(
    id,
    score < 0
      ? t`constraint ${id} avoids ${node} for ${resource}, where ${condition} (${weight})`
      : t`constraint ${id} prefers ${node} for ${resource}, where ${condition} (${weight})`,
  );
}
