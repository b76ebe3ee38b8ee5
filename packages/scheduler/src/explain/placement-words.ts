/**
 * Explains the placement of a resource in one sentence. The status display needs this for every resource, so it uses
 * only the existing plan. `why.ts` gives a fuller answer that may take many scheduler runs.
 */

import { joinClauses, listed, t } from '@nyx/foundation';
import { resultWords } from '../history/result-words.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import { formatScore } from '../model/score.ts';
import type { PresentFailure } from '../observe/resource-activity.ts';
import type { Preference } from '../plan/comparison.ts';
import { assignmentsOf, entriesNaming } from '../plan/lookups.ts';
import type { ResourceAssignment, Schedule } from '../plan/schedule.ts';
import { type Cause, causesToReasons } from './diagnosis/cause.ts';
import { whyChanged } from './diagnosis/changes.ts';
import { withoutNodes } from './diagnosis/failover.ts';
import { whyNowhere, whyPromotedNowhere } from './diagnosis/places.ts';
import { PlanIndex } from './diagnosis/plan-index.ts';
import { plannedNodes } from './diagnosis/root-causes.ts';
import { whyUnmanaged } from './diagnosis/unmanaged.ts';
import { lineageOf } from './members.ts';
import { operationWords, preferenceWords } from './words.ts';

/**
 * Explains why the plan assigns the primitive or instance to its node, or to no node. The ID of a cloned primitive
 * stands for all its instances.
 */
export function placementWords(model: ClusterModel, plan: Schedule, resource: string): string {
  const [assignment] = entriesNaming(plan.assignment.resources, resource);
  if (!assignment) return instancesWords(model, plan, resource);
  const { blocked, managed, nextNode, candidates } = assignment;
  if (blocked || !managed) {
    const outcome = blocked ? t`the resource is blocked` : t`the cluster will not start or stop it`;
    return withCauses(outcome, whyUnmanaged(new PlanIndex(model, plan), assignment));
  }
  if (nextNode === null) return nowhereWords(model, plan, assignment);
  if (awaitsQuorum(model, plan, assignment)) return noQuorum();
  const held = heldBackWords(model, plan, [assignment], resource) ?? changeWords(model, plan, resource, nextNode);
  if (held !== null) return held;
  const own = lineageOf(model, resource).map(({ id }) => id);
  const chosen = candidates.find(({ node }) => node === nextNode);
  const parts = (chosen?.preferences ?? [])
    .filter((each) => each.score !== 0 && own.includes(each.resource))
    .map((preference) => scoreWords(nextNode, preference));
  return parts.length === 0 ? t`the resource is assigned to ${nextNode}` : joinClauses(parts);
}

/** Describes the planned change of a resource that is not simply running. Its scores would not say why it is down. */
function changeWords(model: ClusterModel, plan: Schedule, resource: string, node: string): string | null {
  const [entry] = entriesNaming(plan.summary, resource);
  if (entry?.verb === 'Stop')
    return withCauses(t`the resource must be stopped`, whyChanged(new PlanIndex(model, plan), resource));
  if (!entry || !['Start', 'Recover', 'Restart', 'Move'].includes(entry.verb)) return null;
  if (entry.blocked) return t`the resource cannot be started on ${node} yet`;
  return entry.verb === 'Start'
    ? t`the resource will be started on ${node}`
    : t`the resource will be restarted on ${node}`;
}

function scoreWords(node: string, part: Preference): string {
  const score = formatScore(part.score);
  return part.kind === 'stickiness'
    ? t`the resource is already running on ${node} (stickiness ${score})`
    : t`${node} gets a score of ${score} (${preferenceWords(part)})`;
}

/**
 * Explains why no other node would run or promote the resource if `node` failed. `model` and `plan` already assume that
 * failure. The answer does not mention it, because the node is in fact online.
 */
export function noTakeoverWords(model: ClusterModel, plan: Schedule, resource: string, node: string): string {
  const lookup = new PlanIndex(model, plan);
  const isBlocked = plan.blocked.some((each) => lookup.refersTo(resource, each.resource));
  const whyAbsent =
    plannedNodes(lookup, resource).length > 0 && lookup.isPromotable(resource) ? whyPromotedNowhere : whyNowhere;
  const causes = (isBlocked ? whyChanged : whyAbsent)(lookup, resource);
  return causeWords(withoutNodes(causes, new Set([node]))) || t`no other node can take over ${resource}`;
}

/**
 * Explains why an assigned resource cannot start or be promoted because a prerequisite is blocked. Returns `null` if no
 * such cause is known.
 */
function heldBackWords(
  model: ClusterModel,
  plan: Schedule,
  members: readonly ResourceAssignment[],
  resource: string,
): string | null {
  const entry = members
    .flatMap((each) => entriesNaming(plan.summary, each.resource))
    .find(({ blocked, verb }) => blocked && (verb === 'Start' || verb === 'Promote'));
  const causes = entry ? whyChanged(new PlanIndex(model, plan), resource) : [];
  if (causes.length === 0) return null;
  return withCauses(
    entry?.verb === 'Start' ? t`the resource cannot start` : t`the resource cannot be promoted`,
    causes,
  );
}

const noQuorum = (): string => t`the resource cannot start because this partition has no quorum`;

/** True if the start is blocked by loss of quorum. The scheduler still assigns a node in that case. */
const awaitsQuorum = (model: ClusterModel, plan: Schedule, { resource, currentNodes }: ResourceAssignment): boolean =>
  !model.quorate &&
  model.options.noQuorumPolicy !== 'ignore' &&
  currentNodes.length === 0 &&
  entriesNaming(plan.blocked, resource).length > 0;

/**
 * Describes where the instances of a cloned primitive are assigned and, for a promotable clone, where it is promoted or
 * why it is not.
 */
function instancesWords(model: ClusterModel, plan: Schedule, primitive: string): string {
  const instances = assignmentsOf(plan, primitive);
  const [first] = instances;
  if (!first) return t`it has not been scheduled yet`;
  const placed = instances.filter(({ nextNode }) => nextNode !== null);
  const representative =
    instances.find(({ blocked, managed }) => blocked || !managed) ?? (placed.length === 0 ? first : null);
  if (representative) return placementWords(model, plan, representative.resource);
  if (placed.every((each) => awaitsQuorum(model, plan, each))) return noQuorum();
  const held = heldBackWords(model, plan, placed, primitive);
  if (held !== null) return held;
  const nodesOf = (all: readonly ResourceAssignment[]): string => listed(all.flatMap(({ nextNode }) => nextNode ?? []));
  const clone = lineageOf(model, first.top).at(-1);
  if (clone?.kind !== 'clone' || !clone.settings.promotable) return t`the resource is assigned to ${nodesOf(placed)}`;
  const promoted = placed.filter(({ nextRole }) => nextRole === 'Promoted');
  if (promoted.length > 0) return t`the resource is assigned to ${nodesOf(placed)}, promoted on ${nodesOf(promoted)}`;
  if (clone.settings.targetRole === 'Unpromoted')
    return t`the resource is assigned to ${nodesOf(placed)}, and its target role is Unpromoted`;
  return withCauses(t`it is not promoted on any node`, whyPromotedNowhere(new PlanIndex(model, plan), primitive));
}

const causeWords = (causes: readonly Cause[]): string =>
  joinClauses(causesToReasons(causes).map(({ sentence }) => sentence));

const withCauses = (outcome: string, causes: readonly Cause[]): string =>
  causes.length === 0 ? outcome : t`${outcome}: ${causeWords(causes)}`;

/** Describes a failure that has not been recovered, such as `monitor failed on alpha: not running`. */
export function failureWords({ node, operation, ignored }: PresentFailure): string {
  const words = t`${operationWords(operation.operation)} failed on ${node}: ${resultWords(operation)}`;
  return ignored ? t`${words} (ignored because on-fail is ignore)` : words;
}

function nowhereWords(model: ClusterModel, plan: Schedule, { resource }: ResourceAssignment): string {
  const before = memberBefore(model, resource);
  const [predecessor] = entriesNaming(plan.assignment.resources, before);
  if (predecessor?.nextNode === null)
    return t`the resource must run with ${stripInstance(predecessor.resource)}, which runs nowhere`;
  return causeWords(whyNowhere(new PlanIndex(model, plan), resource)) || t`no node can run the resource`;
}

/** Returns the group member that precedes the primitive, or `null`. */
function memberBefore(model: ClusterModel, resource: string): string | null {
  const id = stripInstance(resource);
  const group = lineageOf(model, resource).find((each) => each.kind === 'group');
  const before = group?.members[group.members.findIndex((member) => member.id === id) - 1];
  return before ? before.id + resource.slice(id.length) : null;
}
