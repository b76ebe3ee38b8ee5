/**
 * Explains why a resource cannot run on a node, or on any node. It starts at the bans and the loss that the placement has
 * recorded for the node, and follows them to the root cause. For example, a colocation dependent is stopped for the same reason
 * as its primary.
 */
import { assertNever, listed, t } from '@nyx/foundation';
import type { ColocationConstraint } from '../../model/constraint.ts';
import { stripInstance } from '../../model/names.ts';
import type { Ban, Candidate, LostBy } from '../../plan/comparison.ts';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { type Cause, mergeCauses, plainCause } from './cause.ts';
import { failureCause, failureOn, failuresBehind } from './failures.ts';
import { forbiddingLocation, notLookedFor } from './locations.ts';
import { nodeUnavailableCause } from './nodes.ts';
import type { PlanIndex } from './plan-index.ts';
import { type NodePair, preferenceCauses, whyOutranked } from './ranking.ts';
import { stoppedOnPurpose } from './requests.ts';
import {
  belowZero,
  enoughInstances,
  fabricFencedCause,
  insufficientCapacityCause,
  notAllowed,
  plannedNodes,
  promotionScoreCause,
  recordedBan,
  unhealthyNodeCause,
} from './root-causes.ts';
import { whyUnmanaged } from './unmanaged.ts';

/** Returns the names of all nodes, online or not. */
export const allNodes = ({ model }: PlanIndex): readonly string[] => model.nodes.map(({ name }) => name);

/** A resource, or its promotion if `role` is set, on one node. */
interface Question {
  readonly member: ResourceAssignment;
  readonly role: 'Promoted' | null;
  readonly candidate: Candidate;
}

export const candidateOn = ({ candidates }: ResourceAssignment, node: string | null): Candidate | undefined =>
  candidates.find((each) => each.node === node);

/**
 * Returns the causes that prevent the primitive or instance from running on the node, or a resource that needs it. Empty if there
 * are none.
 */
export function whyBanned(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  return lookup.questions.ask(`${member.resource} on ${node}`, () => {
    const candidate = candidateOn(member, node);
    return candidate ? whyExcluded(lookup, { member, role: null, candidate }) : [];
  });
}

/** The bans that only follow from where other resources go. A resource's own bans explain more. */
const CONSEQUENCES: readonly Ban['kind'][] = ['colocation', 'interleave', 'instance', 'group', 'clone-limit'];

function whyExcluded(lookup: PlanIndex, question: Question): readonly Cause[] {
  const { node, bans, lostBy } = question.candidate;
  if (bans.length === 0) return lostBy?.criterion === 'dependents' ? lossCauses(lookup, question, lostBy) : [];
  const unavailable = nodeUnavailableCause(lookup, node);
  // An offline node has lost its transient attributes, so other bans from it cannot be trusted.
  if (unavailable && lookup.verdict(node)?.online !== true) return [unavailable];
  const own = bans.filter(({ kind }) => !CONSEQUENCES.includes(kind));
  const causes = (own.length > 0 ? own : bans).flatMap((ban) => banCauses(lookup, question, ban));
  return mergeCauses(causes.filter((cause) => !unavailable || !followsFrom(cause, unavailable.key)));
}

/** True if every chain of underlying causes leads to the cause with the given key. */
const followsFrom = ({ behind }: Cause, key: string): boolean =>
  behind.length > 0 && behind.every((each) => each.key === key || followsFrom(each, key));

function banCauses(lookup: PlanIndex, question: Question, ban: Ban): readonly Cause[] {
  const { member, role, candidate } = question;
  const { node } = candidate;
  const { kind, source } = ban;
  const orRecorded = (causes: readonly Cause[]) => (causes.length > 0 ? causes : [recordedBan(member, node, ban)]);
  switch (kind) {
    case 'unavailable':
      return orRecorded([nodeUnavailableCause(lookup, node) ?? []].flat());
    case 'target-role':
      return [stoppedOnPurpose(lookup, member.resource)];
    case 'unmanaged':
      return heldBy(lookup, question, lookup.members(source)[0] ?? member);
    case 'failures': {
      const failure = source === 'failed-promotion' ? failureOn(lookup, member.resource, node) : null;
      return orRecorded(
        failure ? [failureCause(failure)] : source === 'stop-only' ? [] : failuresBehind(lookup, member, node),
      );
    }
    case 'location':
      return orRecorded(
        lookup
          .members(role ? member.top : member.resource)
          .flatMap(({ resource }) => forbiddingLocation(lookup, source, resource, node)),
      );
    case 'discovery':
      return notLookedFor(lookup, member.resource, node);
    case 'opt-in':
      return [notAllowed(member, node)];
    case 'health':
      return [unhealthyNodeCause(lookup, node, source)];
    case 'fabric-fenced':
      return [fabricFencedCause(node, source)];
    case 'negative-total':
      return negativeTotalCauses(lookup, question, Number(source));
    case 'no-promotion-score':
      return [promotionScoreCause(lookup, member, node)];
    case 'role-in-doubt':
      return lookup.members(source).map((doubtful) =>
        plainCause(t`${stripInstance(source)} may still be promoted on ${listed(doubtful.currentNodes)}`, {
          behind: whyUnmanaged(lookup, doubtful),
        }),
      );
    case 'quorum-freeze':
    case 'negative-priority':
    case 'retry':
      return [recordedBan(member, node, ban)];
    case 'colocation':
      return lookup.colocations(source, member.resource).flatMap((each) => byColocation(lookup, node, each));
    case 'interleave':
      return byInterleaving(lookup, member, node, source);
    case 'instance':
      return whyIncomplete(lookup, member.top, node);
    case 'group':
      return lookup.members(source).flatMap((earlier) => whyBanned(lookup, earlier, node));
    case 'clone-limit':
      return [enoughInstances(lookup, member)];
    case 'utilization':
      return [insufficientCapacityCause(lookup, member, node)];
    default:
      return assertNever(kind, 'unhandled kind of ban');
  }
}

/** `holder` is the member itself, or another member of its group. */
function heldBy(lookup: PlanIndex, { member, role }: Question, holder: ResourceAssignment): readonly Cause[] {
  const behind = whyUnmanaged(lookup, holder);
  if (role !== null || holder.resource === member.resource) return behind;
  const [dependent, nodes] = [stripInstance(holder.resource), listed(member.currentNodes)];
  return [plainCause(t`${dependent} needs it on ${nodes} and cannot be stopped`, { behind })];
}

function negativeTotalCauses(
  lookup: PlanIndex,
  { member, role, candidate }: Question,
  total: number,
): readonly Cause[] {
  const { node, preferences } = candidate;
  const against = preferences.filter(({ score }) => score < 0);
  if (against.some(({ kind }) => kind === 'promotion')) return [promotionScoreCause(lookup, member, node)];
  const behind = against.flatMap((each) => preferenceCauses(lookup, each));
  // If the resource moves off the node, the preferences are the more useful explanation.
  const isLeaving = role === null && member.nextNode !== null && member.currentNodes.includes(node);
  return isLeaving ? behind : [belowZero(member, role, node, total, behind)];
}

/** Explains which resource would not run if the questioned one were on the node. */
function lossCauses(
  lookup: PlanIndex,
  { member, role, candidate }: Question,
  { resource, loss }: LostBy,
): readonly Cause[] {
  const { node } = candidate;
  const members = lookup.members(resource);
  const lost = members.find(({ nextNode }) => nextNode === node) ?? members[0];
  if (!lost || !loss) return [];
  const there = (loss.role ? lost.promotion : candidateOn(lost, node)) ?? candidate;
  const forecast = { member: lost, role: loss.role, candidate: { ...there, node, bans: loss.bans, lostBy: null } };
  const behind = lookup.questions.ask(`${resource} lost on ${node}`, () => whyExcluded(lookup, forecast));
  if (lost.top === member.top && loss.role === null) return behind;
  const [tie] = lookup
    .colocationsOf(lost.top)
    .filter(({ primary, score }) => score > 0 && lookup.refersTo(member.top, primary));
  const sentence = tie
    ? cannotFollow(tie, node)
    : loss.role
      ? t`${resource} would not be promoted if ${member.top} were on ${node}`
      : t`${resource} would not run if ${member.top} were on ${node}`;
  return [plainCause(sentence, { behind: informativeCauses(behind), isWeighed: role !== null })];
}

/** Explains why another node was chosen although the resource may run on this one. Empty if it is banned or chosen. */
export function whyNotChosen(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  const [winner, loser] = [candidateOn(member, member.nextNode), candidateOn(member, node)];
  return winner && loser ? rankedLower(lookup, { member, role: null, winner, loser }) : [];
}

function rankedLower(lookup: PlanIndex, pair: NodePair): readonly Cause[] {
  const { member, role, loser } = pair;
  if (!loser.lostBy) return [];
  if (!loser.lostBy.loss) return whyOutranked(lookup, pair, loser.lostBy);
  const causes = lossCauses(lookup, { member, role, candidate: loser }, loser.lostBy);
  return causes.map((cause) => ({ ...cause, isOutscored: true }));
}

/** An instance of an interleaved clone needs an instance of the clone ordered before it on the same node. */
function byInterleaving(lookup: PlanIndex, member: ResourceAssignment, node: string, id: string): readonly Cause[] {
  return lookup.model.constraints.orders.flatMap((order) => {
    if (order.id !== id || 'sets' in order || !lookup.refersTo(member.top, order.then)) return [];
    const { first, then } = order;
    const places = plannedNodes(lookup, first);
    const after = t`${then} runs only on nodes where ${first} has started (constraint ${id}, with interleave)`;
    if (places.length === 0) {
      return plainCause(t`${after}, and ${first} runs nowhere`, {
        behind: whyNowhere(lookup, first),
        isEverywhere: true,
      });
    }
    const behind = whyIncomplete(lookup, first, node);
    return places.includes(node) && behind.length === 0
      ? []
      : plainCause(t`${after}, and ${first} does not run on ${node}`, { behind });
  });
}

/** Explains why the resource, or an instance of it, does not run on the node with all its members. */
function whyIncomplete(lookup: PlanIndex, resource: string, node: string): readonly Cause[] {
  const byPrimitive = Map.groupBy(lookup.members(resource), (each) => stripInstance(each.resource));
  const absent = [...byPrimitive.values()].find((all) => all.every(({ nextNode }) => nextNode !== node)) ?? [];
  const spare = absent.filter(({ nextNode }) => nextNode === null);
  return fewest((spare.length > 0 ? spare : absent).map((member) => whyNotTaken(lookup, member, node)));
}

const mustRunWith = ({ id, dependent, dependentRole, primary, primaryRole }: ColocationConstraint): string => {
  if (dependentRole === 'Promoted') {
    return primaryRole === 'Promoted'
      ? t`${dependent} must be promoted where ${primary} is promoted (constraint ${id})`
      : t`${dependent} must be promoted where ${primary} runs (constraint ${id})`;
  }
  if (primaryRole === 'Unpromoted') return t`${dependent} must run where ${primary} is unpromoted (constraint ${id})`;
  return primaryRole === 'Promoted'
    ? t`${dependent} must run where ${primary} is promoted (constraint ${id})`
    : t`${dependent} must run where ${primary} runs (constraint ${id})`;
};

const cannotFollow = (constraint: ColocationConstraint, node: string): string =>
  t`${mustRunWith(constraint)}, but cannot run on ${node}`;

function byColocation(lookup: PlanIndex, node: string, constraint: ColocationConstraint): readonly Cause[] {
  const { id, dependent, primary, primaryRole, score } = constraint;
  const places = plannedNodes(lookup, primary, primaryRole);
  const isPromotion = primaryRole === 'Promoted';
  if (score < 0) {
    const words = isPromotion
      ? t`${dependent} must not run where ${primary} is promoted (constraint ${id}), which is on ${listed(places)}`
      : t`${dependent} must not run where ${primary} runs (constraint ${id}), which is on ${listed(places)}`;
    return [plainCause(words)];
  }
  const must = mustRunWith(constraint);
  if (places.length === 0) {
    const behind = isPromotion ? whyPromotedNowhere(lookup, primary) : whyNowhere(lookup, primary);
    const nowhere = isPromotion
      ? t`${must}, and ${primary} is not promoted on any node`
      : t`${must}, and ${primary} runs nowhere`;
    return [plainCause(nowhere, { behind, isEverywhere: true })];
  }
  const there = lookup.members(primary).filter(({ nextNode }) => nextNode === node);
  const idle = there.find(({ managed }) => !managed);
  const missing = isPromotion ? whyNotPromoted(lookup, primary, node) : whyIncomplete(lookup, primary, node);
  if (places.includes(node)) {
    const behind = missing.length === 0 && idle ? whyUnmanaged(lookup, idle) : missing;
    return [plainCause(t`${must}, which is not fully usable on ${node}`, { behind })];
  }
  const [first] = lookup.members(primary);
  const causes = missing.length > 0 || isPromotion || !first ? missing : whyNotChosen(lookup, first, node);
  // If the primary avoids the node for the sake of this dependent, only the dependent's own cause adds anything.
  const behind = causes.flatMap((cause) => (cause.key === cannotFollow(constraint, node) ? cause.behind : cause));
  const isOutscored = behind.every((cause) => cause.isOutscored);
  return [plainCause(t`${must}, which is on ${listed(places)}`, { behind, isOutscored })];
}

/** Returns the causes that would prevent the resource from starting on the node, including being unmanaged. */
const whyNotTaken = (lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] =>
  member.managed ? whyBanned(lookup, member, node) : whyUnmanaged(lookup, member);

/**
 * Explains why the resource is not assigned to any node: one cause that applies to all nodes if there is one, otherwise
 * the causes for each node.
 */
export function whyNowhere(lookup: PlanIndex, resource: string): readonly Cause[] {
  return lookup.questions.ask(`${resource} nowhere`, () => {
    const absent = lookup.members(resource).filter(({ nextNode }) => nextNode === null);
    const causes = mergeCauses(
      allNodes(lookup).flatMap((node) => fewest(absent.map((member) => whyNotTaken(lookup, member, node)))),
    );
    const everywhere = causes.find(({ isEverywhere }) => isEverywhere);
    return everywhere ? [everywhere] : causes;
  });
}

/**
 * Returns the shortest list of causes. Clone instances are interchangeable, so the one with the fewest obstacles is
 * reported.
 */
const fewest = (all: readonly (readonly Cause[])[]): readonly Cause[] =>
  all.toSorted((left, right) => left.length - right.length)[0] ?? [];

/** Explains why no instance of the clone is promoted. */
export function whyPromotedNowhere(lookup: PlanIndex, clone: string): readonly Cause[] {
  return lookup.questions.ask(`${clone} promoted nowhere`, () => {
    return mergeCauses(allNodes(lookup).flatMap((node) => whyNotPromoted(lookup, clone, node)));
  });
}

/** Explains why the clone is not promoted on the node. Empty if it is promoted there. */
export function whyNotPromoted(lookup: PlanIndex, clone: string, node: string): readonly Cause[] {
  return lookup.questions.ask(`${clone} promoted on ${node}`, () => {
    if (!lookup.isPromotable(clone)) return [neverPromoted(clone)];
    const members = lookup.members(clone);
    const here = members.filter(({ nextNode }) => nextNode === node);
    const [member] = here;
    if (here.some(({ nextRole }) => nextRole === 'Promoted')) return [];
    if (!member) return informativeCauses(whyIncomplete(lookup, clone, node));
    if (!member.promotion) return whyUnmanaged(lookup, member);
    const { promotion: loser } = member;
    const holder = members.find(({ nextRole }) => nextRole === 'Promoted');
    const excluded = whyExcluded(lookup, { member, role: 'Promoted', candidate: loser });
    if (excluded.length > 0 || !holder?.promotion) return excluded;
    if (!loser.lostBy) return holder.managed ? [] : whyUnmanaged(lookup, holder);
    return rankedLower(lookup, { member: holder, role: 'Promoted', winner: holder.promotion, loser });
  });
}

const neverPromoted = (resource: string): Cause =>
  plainCause(t`${resource} is never promoted because it does not have promotable=true`);

/** Returns the causes that rule out a node, omitting those that only say that another node is better. */
export const hardCauses = (causes: readonly Cause[]): readonly Cause[] =>
  causes.filter(({ isOutscored }) => !isOutscored);

/**
 * Returns the causes that rule out a node and do not just repeat other causes. Returns all causes if none qualifies.
 */
export function informativeCauses(causes: readonly Cause[]): readonly Cause[] {
  const opposed = hardCauses(causes);
  const said = new Set(opposed.map(({ key }) => key));
  const distinct = opposed.filter(({ behind }) => behind.length === 0 || behind.some(({ key }) => !said.has(key)));
  return distinct.length > 0 ? distinct : causes;
}
