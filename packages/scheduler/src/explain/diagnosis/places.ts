/**
 * Explains why a resource cannot run on a node, or on any node, down to the root cause. For example, a colocation
 * dependent is stopped for the same reason as its primary.
 */
import { listed, t } from '@nyx/foundation';
import type { ColocationConstraint } from '../../model/constraint.ts';
import { addScores, formatScore, INFINITY } from '../../model/score.ts';
import type { Candidate, ResourceAssignment, ScoreContribution } from '../../plan/schedule.ts';
import { stripInstance } from '../../state/names.ts';
import { contributionWords } from '../words.ts';
import { type Cause, mergeCauses, plainCause, remedy } from './cause.ts';
import { failuresBehind } from './failures.ts';
import { forbiddingLocation, moveRemedy, preferringLocation } from './locations.ts';
import { nodeUnavailableCause } from './nodes.ts';
import type { PlanIndex } from './plan-index.ts';
import { stoppedOnPurpose } from './requests.ts';
import {
  asScored,
  belowZero,
  enoughInstances,
  fabricFencedCause,
  insufficientCapacityCause,
  notAllowed,
  plannedNodes,
  unhealthyNodeCause,
} from './root-causes.ts';
import { whyUnmanaged } from './unmanaged.ts';

/** Returns the names of all nodes, online or not. */
export const allNodes = ({ model }: PlanIndex): readonly string[] => model.nodes.map(({ name }) => name);

/** Returns the causes that prevent the primitive or instance from running on the node. Empty if there are none. */
export function whyBanned(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  return lookup.questions.ask(placeOn(member.resource, node), () => {
    const unavailable = nodeUnavailableCause(lookup, node);
    // An offline node has lost its transient attributes, so report only that it is offline. Other reasons for a ban
    // cannot be evaluated there.
    if (unavailable && lookup.verdict(node)?.online !== true) return [unavailable];
    const candidate = member.candidates.find((each) => each.node === node);
    if (!candidate) return [...(unavailable ? [unavailable] : []), notAllowed(lookup, member, node)];
    // Explain the ban by the resource's own scores first. Scores from colocations and clone instance limits are often
    // just a consequence of those.
    const own = against(lookup, member, candidate, isOwn);
    if (unavailable)
      return mergeCauses([unavailable, ...(own ?? []).filter((cause) => !followsFrom(cause, unavailable.key))]);
    if (own) return mergeCauses(own);
    const lacking = missingInterleavedInstance(lookup, member, candidate);
    if (lacking.length > 0) return lacking;
    return mergeCauses(against(lookup, member, candidate, () => true) ?? []);
  });
}

const isOwn = ({ kind }: ScoreContribution): boolean => !['colocation', 'clone-limit', 'interleave'].includes(kind);

/**
 * Explains why the selected score contributions ban the resource from the node. Returns `null` if those contributions
 * do not ban it.
 */
function against(
  lookup: PlanIndex,
  member: ResourceAssignment,
  { node, score, contributions }: Candidate,
  counts: (part: ScoreContribution) => boolean,
): readonly Cause[] | null {
  const parts = contributions.filter(counts);
  const bans = parts.filter((part) => part.score <= -INFINITY);
  if (bans.length > 0) return bans.flatMap((part) => causeOf(lookup, member, node, part));
  const sum = parts.reduce((all, part) => addScores(all, part.score), 0);
  // If the resource is moving off this node, do not report the negative score here. That its target node is better is
  // the more useful explanation.
  const isLeaving = member.nextNode !== null && member.currentNodes.includes(node);
  if (score >= 0 || sum >= 0 || member.nextNode === node || isLeaving) return null;
  const behind = parts.filter((part) => part.score < 0).flatMap((part) => lowering(lookup, member, node, part));
  return [belowZero(member, node, sum, behind)];
}

function lowering(
  lookup: PlanIndex,
  member: ResourceAssignment,
  node: string,
  part: ScoreContribution,
): readonly Cause[] {
  if (part.kind === 'health') return [unhealthyNodeCause(lookup, node, part.source)];
  if (part.kind === 'location') return preferringLocation(lookup, part.source, member.resource, node);
  if (part.source.startsWith('#')) return besideMembers(lookup, member, node);
  return [plainCause(t`${contributionWords(part)} lowers the score of ${node} (${formatScore(part.score)})`)];
}

/** An instance of an interleaved clone needs an instance of the clone ordered before it on the same node. */
function missingInterleavedInstance(
  lookup: PlanIndex,
  { resource }: ResourceAssignment,
  { node, contributions }: Candidate,
): readonly Cause[] {
  const isLacking = contributions.some(({ kind }) => kind === 'interleave');
  if (!isLacking || lookup.cloneOf(resource)?.meta.interleave !== 'true') return [];
  return lookup.model.constraints.orders.flatMap((order) => {
    if ('sets' in order || !lookup.refersTo(order.then, resource) || !lookup.cloneOf(order.first)) return [];
    const { id, first, firstAction, then, thenAction, kind } = order;
    const isNeeded =
      kind === 'mandatory' && [firstAction, thenAction].every((each) => each === 'start' || each === 'promote');
    const places = plannedNodes(lookup, first);
    if (!isNeeded || places.includes(node)) return [];
    const after = t`${then} runs only on nodes where ${first} has started (constraint ${id}, with interleave)`;
    if (places.length === 0)
      return [
        plainCause(t`${after}, and ${first} runs nowhere`, { behind: whyNowhere(lookup, first), isEverywhere: true }),
      ];
    const absent = lookup.members(first).filter((each) => each.nextNode === null);
    const behind = fewest(absent.map((each) => whyNotTaken(lookup, each, node)));
    return [plainCause(t`${after}, and ${first} does not run on ${node}`, { behind })];
  });
}

/** True if every chain of underlying causes leads to the cause with the given key. */
const followsFrom = ({ behind }: Cause, key: string): boolean =>
  behind.length > 0 && behind.every((each) => each.key === key || followsFrom(each, key));

function causeOf(
  lookup: PlanIndex,
  member: ResourceAssignment,
  node: string,
  part: ScoreContribution,
): readonly Cause[] {
  const { kind, source } = part;
  switch (kind) {
    case 'location':
      return forbiddingLocation(lookup, source, member.resource, node);
    case 'failures': {
      const failures = failuresBehind(lookup, member, node);
      return failures.length > 0 ? failures : [asScored(member, node, part)];
    }
    case 'target-role': {
      const failures = source === 'target-role' ? [] : failuresBehind(lookup, member, node);
      return failures.length > 0 ? failures : [stoppedOnPurpose(lookup, member.resource)];
    }
    case 'colocation':
      return source.startsWith('#') ? besideMembers(lookup, member, node) : byColocation(lookup, member, node, source);
    case 'clone-limit':
      return [enoughInstances(lookup, member)];
    case 'utilization':
      return [insufficientCapacityCause(lookup, member, node)];
    case 'health':
      return [unhealthyNodeCause(lookup, node, source)];
    case 'fabric-fenced':
      return [fabricFencedCause(node, source)];
    case 'interleave':
    case 'other':
      return [asScored(member, node, part)];
    default:
      return [];
  }
}

/** Group members run together, so a cause that bans one member from the node applies to all members. */
function besideMembers(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  const [own, group] = lookup.lineage(member.resource);
  if (own === undefined || group?.kind !== 'group') return [];
  const suffix = member.resource.slice(own.id.length);
  const others = group.members
    .flatMap(({ id }) => lookup.plan.assignment.resources.find(({ resource }) => resource === id + suffix) ?? [])
    .filter(({ resource }) => resource !== member.resource);
  const kept = others.flatMap((each) => (each.nextNode === null ? whyNotTaken : whyBanned)(lookup, each, node));
  if (kept.length > 0) return kept;
  const elsewhere = others.find(({ nextNode }) => nextNode !== null && nextNode !== node);
  return elsewhere
    ? [
        plainCause(
          t`${own.id} runs with ${stripInstance(elsewhere.resource)}, which is assigned to ${elsewhere.nextNode ?? ''}`,
          {
            isGroupColocation: true,
          },
        ),
      ]
    : [];
}

function byColocation(lookup: PlanIndex, member: ResourceAssignment, node: string, id: string): readonly Cause[] {
  const constraints = lookup.colocations(id, member.resource);
  // The constraint names another member of the group.
  if (constraints.length === 0) return besideMembers(lookup, member, node);
  return constraints.flatMap((constraint) => besides(lookup, member, node, constraint));
}

const mustRunWith = ({ id, dependent, primary, primaryRole }: ColocationConstraint): string =>
  primaryRole === 'Promoted'
    ? t`${dependent} must run where ${primary} is promoted (constraint ${id})`
    : t`${dependent} must run where ${primary} runs (constraint ${id})`;

const mustPromoteWith = ({ id, dependent, primary, primaryRole }: ColocationConstraint): string =>
  primaryRole === 'Promoted'
    ? t`${dependent} must be promoted where ${primary} is promoted (constraint ${id})`
    : t`${dependent} must be promoted where ${primary} runs (constraint ${id})`;

function besides(
  lookup: PlanIndex,
  member: ResourceAssignment,
  node: string,
  constraint: ColocationConstraint,
): readonly Cause[] {
  const { id, dependent, dependentRole, primary, primaryRole, score } = constraint;
  if (!lookup.refersTo(dependent, member.resource)) {
    // The resource being explained is the colocation's primary. It avoids nodes where its mandatory dependent cannot
    // run.
    const behind = hardCauses(lookup.members(dependent).flatMap((each) => whyBanned(lookup, each, node)));
    const tie = dependentRole === 'Promoted' ? mustPromoteWith(constraint) : mustRunWith(constraint);
    return behind.length === 0 ? [] : [plainCause(t`${tie}, but cannot run on ${node}`, { behind })];
  }
  const places = plannedNodes(lookup, primary, primaryRole);

  if (score < 0) {
    const words =
      primaryRole === 'Promoted'
        ? t`${dependent} must not run where ${primary} is promoted (constraint ${id}), which is on ${listed(places)}`
        : t`${dependent} must not run where ${primary} runs (constraint ${id}), which is on ${listed(places)}`;
    return [plainCause(words)];
  }
  const isPromotion = primaryRole === 'Promoted';
  // Avoid a circular explanation: we are already explaining why the primary is not promoted on this node.
  if (lookup.questions.isOpen(promotionOn(primary, node))) return [];
  const must = mustRunWith(constraint);
  if (places.length === 0) {
    const behind = isPromotion ? whyPromotedNowhere(lookup, primary) : whyNowhere(lookup, primary);
    const nowhere = isPromotion
      ? t`${must}, and ${primary} is not promoted on any node`
      : t`${must}, and ${primary} runs nowhere`;
    return [plainCause(nowhere, { behind, isEverywhere: true })];
  }
  const [first] = lookup.members(primary);
  const behind = isPromotion ? whyNotPromoted(lookup, primary, node) : first ? whyNotTaken(lookup, first, node) : [];
  const isOutscored = behind.every((cause) => cause.isOutscored || cause.isGroupColocation);
  return [plainCause(t`${must}, which is on ${listed(places)}`, { behind, isOutscored })];
}

/** Returns the causes that would prevent the resource from starting on the node, including being unmanaged. */
const whyNotTaken = (lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] =>
  member.managed ? whyBanned(lookup, member, node) : whyUnmanaged(lookup, member);

const placeOn = (resource: string, node: string): string => `${resource} on ${node}`;
const promotionOn = (clone: string, node: string): string => `${clone} promoted on ${node}`;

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
  return lookup.questions.ask(promotionOn(clone, node), () => {
    if (!lookup.isPromotable(clone)) return [neverPromoted(lookup, clone)];
    const members = lookup.members(clone);
    const here = members.find((each) => each.nextNode === node && each.nextRole !== 'Stopped');
    if (!here) return informativeCauses(fewest(members.map((member) => whyNotTaken(lookup, member, node))));
    if (here.nextRole === 'Promoted') return [];
    const { promotion } = here;
    const unavailable = nodeUnavailableCause(lookup, node);
    const opposed = (promotion?.contributions ?? []).flatMap((part) => againstPromotion(lookup, here, node, part));
    const found = mergeCauses([...(unavailable ? [unavailable] : []), ...opposed]);
    if (found.length > 0) return found;
    if (!here.managed) return whyUnmanaged(lookup, here);
    if (promotion && promotion.score < 0) return [promotionScoreCause(lookup, here, node)];
    return outscoredCauses(lookup, clone, here);
  });
}

function neverPromoted(lookup: PlanIndex, resource: string): Cause {
  const id = lookup.cloneOf(resource)?.id;
  return plainCause(t`${resource} is never promoted because it does not have promotable=true`, {
    remedy: id === undefined ? null : remedy({ assumption: `set ${id} promotable=true` }),
  });
}

/**
 * Returns the causes that rule out a node, omitting those that only say that group members run together or that another
 * node is better.
 */
export const hardCauses = (causes: readonly Cause[]): readonly Cause[] =>
  causes.filter(({ isGroupColocation, isOutscored }) => !isGroupColocation && !isOutscored);

/**
 * Returns the causes that rule out a node and do not just repeat other causes. Returns all causes if none qualifies.
 */
export function informativeCauses(causes: readonly Cause[]): readonly Cause[] {
  const opposed = hardCauses(causes);
  const said = new Set(opposed.map(({ key }) => key));
  const distinct = opposed.filter(({ behind }) => behind.length === 0 || behind.some(({ key }) => !said.has(key)));
  return distinct.length > 0 ? distinct : causes;
}

function againstPromotion(
  lookup: PlanIndex,
  member: ResourceAssignment,
  node: string,
  part: ScoreContribution,
): readonly Cause[] {
  const { kind, source, score } = part;
  if (isDependentBanned(lookup, part)) return bannedDependents(lookup, member, node);
  if (score > -INFINITY) return [];
  if (kind === 'promotion') return [promotionScoreCause(lookup, member, node)];
  if (kind === 'target-role') return [stoppedOnPurpose(lookup, member.resource)];
  // The scheduler adds this ban itself, so the model has no constraint to describe.
  if (part.reason?.code === 'promoted-together') return [plainCause(contributionWords(part))];
  if (kind === 'location') return forbiddingLocation(lookup, source, member.resource, node);
  return kind === 'colocation' ? byColocation(lookup, member, node, source) : [];
}

/**
 * True if the score contribution records that a resource colocated with the promoted role cannot run on the node. In
 * that case the scheduler lowers the promotion score to 1, and the contribution's source is that resource's ID instead
 * of a constraint ID.
 */
export const isDependentBanned = ({ model }: PlanIndex, { kind, source }: ScoreContribution): boolean =>
  kind === 'colocation' && !source.startsWith('#') && !model.constraints.colocations.some(({ id }) => id === source);

/** Explains which mandatory dependents of the promoted instance cannot run on the node. */
function bannedDependents(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  return lookup.model.constraints.colocations.flatMap((constraint) => {
    if (constraint.score < INFINITY || constraint.primaryRole !== 'Promoted') return [];
    const { dependent, primary } = constraint;
    const followers = lookup.members(dependent);
    const isAsked = followers.some(({ resource }) => lookup.questions.isOpen(placeOn(resource, node)));
    if (isAsked || !lookup.refersTo(primary, member.resource)) return [];
    const behind = informativeCauses(followers.flatMap((each) => whyBanned(lookup, each, node))).filter(
      ({ isGroupColocation }) => !isGroupColocation,
    );
    const must = mustRunWith(constraint);
    return behind.length === 0 ? [] : [plainCause(t`${must}, but cannot run on ${node}`, { behind, isWeighed: true })];
  });
}

/** Returns the cause "the agent has set no promotion score on the node, or a negative one". */
function promotionScoreCause(lookup: PlanIndex, { resource, promotion }: ResourceAssignment, node: string): Cause {
  const base = stripInstance(resource);
  const own = promotion?.contributions.find(({ kind }) => kind === 'promotion');
  const ask = remedy({
    instructions: t`find out why the agent does not allow promotion (see nyxctl logs ${base})`,
    assumption: `set ${node} master-${base}=100`,
  });
  const attribute = `master-${base}`;
  const isAnywhere = allNodes(lookup).some((each) => lookup.attribute(each, attribute) !== null);
  if (own === undefined || own.source === '') {
    return {
      key: `${base} has no promotion score`,
      nodes: [node],
      say: (nodes) =>
        isAnywhere
          ? t`the agent of ${base} has not allowed promotion on ${listed(nodes)} (the promotion score ${attribute} is not set there)`
          : t`the agent of ${base} has not allowed promotion on ${listed(nodes)} (the promotion score ${attribute} is not set on any node)`,
      remedy: ask,
      behind: [],
    };
  }
  return plainCause(
    t`the agent of ${base} does not allow promotion on ${node} (its promotion score is ${formatScore(own.score)})`,
    { remedy: ask },
  );
}

/** Returns the cause "instances on other nodes rank higher for promotion". */
function outscoredCauses(lookup: PlanIndex, clone: string, here: ResourceAssignment): readonly Cause[] {
  const promoted = lookup.members(clone).filter(({ nextRole }) => nextRole === 'Promoted');
  const [holder] = promoted;
  if (!holder) return [];
  const scores = promoted.map(({ nextNode, promotion }) => `${nextNode} ${formatScore(promotion?.score ?? 0)}`);
  const own = `${here.nextNode} ${formatScore(here.promotion?.score ?? 0)}`;
  const max = lookup.cloneOf(here.resource)?.meta['promoted-max'] ?? '1';
  const places = listed(plannedNodes(lookup, clone, 'Promoted'));
  return [
    plainCause(
      t`promotion is preferred on ${places} (scores: ${[...scores, own].join(', ')}), and promoted-max is ${max}`,
      {
        remedy: moveRemedy(lookup, holder, here.nextNode, 'Promoted'),
        isOutscored: true,
        isWeighed: true,
      },
    ),
  ];
}
