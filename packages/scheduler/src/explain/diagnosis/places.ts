/**
 * Explains why a resource cannot run on a node, or on any node, down to the root cause. For example, a colocation
 * dependent is stopped for the same reason as its primary.
 */
import { listed } from '@nyx/foundation';
import type { ColocationConstraint, ColocationSetConstraint } from '../../model/constraint.ts';
import { addScores, formatScore, INFINITY } from '../../model/score.ts';
import type { Candidate, ResourceAssignment, ScoreContribution } from '../../plan/schedule.ts';
import { stripInstance } from '../../state/names.ts';
import { contributionWords } from '../words.ts';
import { type Cause, mergeCauses, plainCause, remedy } from './cause.ts';
import { failuresBehind } from './failures.ts';
import { forbiddingLocation, preferringLocation } from './locations.ts';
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
  ticketNotHeld,
  unhealthyNodeCause,
} from './root-causes.ts';
import { whyUnmanaged } from './unmanaged.ts';

/** Returns the names of all nodes that could run resources, online or not. */
export const allNodes = ({ model }: PlanIndex): readonly string[] =>
  model.nodes.filter(({ kind }) => kind !== 'ping').map(({ name }) => name);

/** Returns the causes that prevent the primitive or instance from running on the node. Empty if there are none. */
export function whyBanned(survey: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  return survey.questions.ask(placeOn(member.resource, node), () => {
    const unavailable = nodeUnavailableCause(survey, node);
    // An offline node has lost its transient attributes, so other causes cannot be evaluated.
    if (unavailable && survey.verdict(node)?.online !== true) return [unavailable];
    const candidate = member.candidates.find((each) => each.node === node);
    if (!candidate) return [...(unavailable ? [unavailable] : []), notAllowed(survey, member, node)];
    // Prefer the resource's own scores. Colocation and clone-limit scores often just reflect them.
    const own = against(survey, member, candidate, isOwn);
    if (unavailable)
      return mergeCauses([unavailable, ...(own ?? []).filter((cause) => !followsFrom(cause, unavailable.key))]);
    if (own) return mergeCauses(own);
    const lacking = missingInterleavedInstance(survey, member, node);
    if (lacking.length > 0) return lacking;
    return mergeCauses(against(survey, member, candidate, () => true) ?? disconnected(member, candidate));
  });
}

const isOwn = ({ kind }: ScoreContribution): boolean => kind !== 'colocation' && kind !== 'clone-limit';

/**
 * Returns the causes among the selected score contributions that rule out the node, or `null` if those contributions
 * allow the node.
 */
function against(
  survey: PlanIndex,
  member: ResourceAssignment,
  { node, score, contributions }: Candidate,
  counts: (part: ScoreContribution) => boolean,
): readonly Cause[] | null {
  const parts = contributions.filter(counts);
  const bans = parts.filter((part) => part.score <= -INFINITY);
  if (bans.length > 0) return bans.flatMap((part) => causeOf(survey, member, node, part));
  const sum = parts.reduce((all, part) => addScores(all, part.score), 0);
  // For a resource that is moving away, the better target node is a more useful explanation than the negative score.
  const isLeaving = member.nextNode !== null && member.currentNodes.includes(node);
  if (score >= 0 || sum >= 0 || member.nextNode === node || isLeaving) return null;
  const behind = parts.filter((part) => part.score < 0).flatMap((part) => lowering(survey, member, node, part));
  return [belowZero(member, node, sum, behind)];
}

function lowering(
  survey: PlanIndex,
  member: ResourceAssignment,
  node: string,
  part: ScoreContribution,
): readonly Cause[] {
  if (part.kind === 'health') return [unhealthyNodeCause(survey, node, part.source)];
  if (part.kind === 'location') return preferringLocation(survey, part.source, member.resource, node);
  if (part.source.startsWith('#')) return besideMembers(survey, member, node);
  return [plainCause(`${contributionWords(part)} lowers the score of ${node} (${formatScore(part.score)})`)];
}

/** Handles a remote node whose connection is being stopped: the node is unavailable although its score is unchanged. */
function disconnected(member: ResourceAssignment, { node, available }: Candidate): readonly Cause[] {
  return member.nextNode === null && !available ? [plainCause(`the connection to ${node} will be stopped`)] : [];
}

/**
 * An instance of an interleaved clone needs an instance of the clone ordered before it on the same node. The scores do
 * not show this requirement.
 */
function missingInterleavedInstance(
  survey: PlanIndex,
  { resource, nextNode }: ResourceAssignment,
  node: string,
): readonly Cause[] {
  if (nextNode !== null || survey.cloneOf(resource)?.meta.interleave !== 'true') return [];
  return survey.model.constraints.orders.flatMap((order) => {
    if ('sets' in order || !survey.refersTo(order.then, resource) || !survey.cloneOf(order.first)) return [];
    const { id, first, firstAction, then, thenAction, kind } = order;
    const isNeeded =
      kind === 'mandatory' && [firstAction, thenAction].every((each) => each === 'start' || each === 'promote');
    const places = plannedNodes(survey, first);
    if (!isNeeded || places.includes(node)) return [];
    const after = `${then} runs only on nodes where ${first} has started (constraint ${id}, with interleave)`;
    if (places.length === 0)
      return [
        plainCause(`${after}, and ${first} runs nowhere`, { behind: whyNowhere(survey, first), isEverywhere: true }),
      ];
    const absent = survey.members(first).filter((each) => each.nextNode === null);
    const behind = fewest(absent.map((each) => whyNotTaken(survey, each, node)));
    return [plainCause(`${after}, and ${first} does not run on ${node}`, { behind })];
  });
}

/** True if every chain of underlying causes leads to the cause with the given key. */
const followsFrom = ({ behind }: Cause, key: string): boolean =>
  behind.length > 0 && behind.every((each) => each.key === key || followsFrom(each, key));

function causeOf(
  survey: PlanIndex,
  member: ResourceAssignment,
  node: string,
  part: ScoreContribution,
): readonly Cause[] {
  const { kind, source } = part;
  const base = stripInstance(member.resource);
  switch (kind) {
    case 'location':
      return forbiddingLocation(survey, source, member.resource, node);
    case 'failures': {
      const failures = failuresBehind(survey, member, node);
      return failures.length > 0 ? failures : [asScored(member, node, part)];
    }
    case 'target-role': {
      const failures = source === 'target-role' ? [] : failuresBehind(survey, member, node);
      return failures.length > 0 ? failures : [stoppedOnPurpose(survey, member.resource)];
    }
    case 'colocation':
      return source.startsWith('#') ? besideMembers(survey, member, node) : byColocation(survey, member, node, source);
    case 'clone-limit':
      return [enoughInstances(survey, member)];
    case 'ticket':
      return [ticketNotHeld(survey, source, base)];
    case 'utilization':
      return [insufficientCapacityCause(survey, member, node)];
    case 'health':
      return [unhealthyNodeCause(survey, node, source)];
    case 'fabric-fenced':
      return [fabricFencedCause(node, source)];
    case 'shutdown-lock':
      return [
        plainCause(`${base} is locked to ${source}, which was shut down gracefully, until that node rejoins`, {
          remedy: remedy({
            instructions: `bring ${source} back online`,
            command: 'status',
            assumption: `node ${source} up`,
          }),
        }),
      ];
    case 'other':
      return [asScored(member, node, part)];
    default:
      return [];
  }
}

/** Group members run together, so a cause that bans one member from the node applies to all members. */
function besideMembers(survey: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  const [own, group] = survey.lineage(member.resource);
  if (own === undefined || group?.kind !== 'group') return [];
  const suffix = member.resource.slice(own.id.length);
  const others = group.members
    .flatMap(({ id }) => survey.plan.assignment.resources.find(({ resource }) => resource === id + suffix) ?? [])
    .filter(({ resource }) => resource !== member.resource);
  const kept = others.flatMap((each) => (each.nextNode === null ? whyNotTaken : whyBanned)(survey, each, node));
  if (kept.length > 0) return kept;
  const elsewhere = others.find(({ nextNode }) => nextNode !== null && nextNode !== node);
  return elsewhere
    ? [
        plainCause(
          `${own.id} runs with ${stripInstance(elsewhere.resource)}, which is assigned to ${elsewhere.nextNode}`,
          {
            isGroupColocation: true,
          },
        ),
      ]
    : [];
}

function byColocation(survey: PlanIndex, member: ResourceAssignment, node: string, id: string): readonly Cause[] {
  return survey
    .colocations(id, member.resource)
    .flatMap((constraint) =>
      'sets' in constraint ? withinSets(survey, member, node, constraint) : besides(survey, member, node, constraint),
    );
}

/**
 * Explains a colocation with resource sets. A cause that bans any resource in the sets from the node is treated as
 * applying to all of them.
 */
function withinSets(
  survey: PlanIndex,
  member: ResourceAssignment,
  node: string,
  { id, sets, score }: ColocationSetConstraint,
): readonly Cause[] {
  const all = sets.flatMap(({ resources }) => resources);
  const others = all.filter((other) => !survey.refersTo(other, member.resource));
  const behind = survey.questions.ask(`${id} on ${node}`, () =>
    mergeCauses(
      others.flatMap((other) => survey.members(other).slice(0, 1)).flatMap((each) => whyBanned(survey, each, node)),
    ),
  );
  const opposed = hardCauses(behind);
  const tie = score < 0 ? 'must not run with' : 'must run with';
  const words = `${stripInstance(member.resource)} ${tie} ${listed(others)} (constraint ${id})`;
  return [plainCause(words, { behind: opposed, isOutscored: opposed.length === 0 })];
}

const inRole = (role: string | undefined): string => (role === 'Promoted' ? ' is promoted' : ' runs');

function besides(
  survey: PlanIndex,
  member: ResourceAssignment,
  node: string,
  { id, dependent, dependentRole, primary, primaryRole, score }: ColocationConstraint,
): readonly Cause[] {
  if (!survey.refersTo(dependent, member.resource)) {
    // This resource is the primary. It avoids nodes where its mandatory dependent cannot run.
    const behind = hardCauses(survey.members(dependent).flatMap((each) => whyBanned(survey, each, node)));
    const how = dependentRole === 'Promoted' ? 'be promoted' : 'run';
    const tie = `${dependent} must ${how} where ${primary}${inRole(primaryRole)} (constraint ${id})`;
    return behind.length === 0 ? [] : [plainCause(`${tie}, but cannot run on ${node}`, { behind })];
  }
  const places = plannedNodes(survey, primary, primaryRole);
  const other = `${primary}${inRole(primaryRole)}`;
  if (score < 0) {
    const words = `${dependent} must not run where ${other} (constraint ${id}), which is on ${listed(places)}`;
    return [plainCause(words)];
  }
  const isPromotion = primaryRole === 'Promoted';
  // Avoid a circular explanation: we are already explaining why the primary is not promoted on this node.
  if (survey.questions.isOpen(promotionOn(primary, node))) return [];
  const must = `${dependent} must run where ${other} (constraint ${id})`;
  if (places.length === 0) {
    const behind = isPromotion ? whyPromotedNowhere(survey, primary) : whyNowhere(survey, primary);
    const nowhere = isPromotion ? 'is not promoted on any node' : 'runs nowhere';
    return [plainCause(`${must}, and ${primary} ${nowhere}`, { behind, isEverywhere: true })];
  }
  const [first] = survey.members(primary);
  const behind = isPromotion ? whyNotPromoted(survey, primary, node) : first ? whyNotTaken(survey, first, node) : [];
  const isOutscored = behind.every((cause) => cause.isOutscored || cause.isGroupColocation);
  return [plainCause(`${must}, which is on ${listed(places)}`, { behind, isOutscored })];
}

/** Returns the causes that would prevent the resource from starting on the node, including being unmanaged. */
const whyNotTaken = (survey: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] =>
  member.managed ? whyBanned(survey, member, node) : whyUnmanaged(survey, member);

const placeOn = (resource: string, node: string): string => `${resource} on ${node}`;
const promotionOn = (clone: string, node: string): string => `${clone} promoted on ${node}`;

/**
 * Explains why the resource is not assigned to any node: one cause that applies to all nodes if there is one, otherwise
 * the causes for each node.
 */
export function whyNowhere(survey: PlanIndex, resource: string): readonly Cause[] {
  return survey.questions.ask(`${resource} nowhere`, () => {
    if (survey.model.options.stopAllResources) {
      return [
        plainCause('all resources must be stopped (stop-all-resources is true)', {
          remedy: remedy({ assumption: 'set cluster stop-all-resources=false' }),
        }),
      ];
    }
    const absent = survey.members(resource).filter(({ nextNode }) => nextNode === null);
    const causes = mergeCauses(
      allNodes(survey).flatMap((node) => fewest(absent.map((member) => whyNotTaken(survey, member, node)))),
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
export function whyPromotedNowhere(survey: PlanIndex, clone: string): readonly Cause[] {
  return survey.questions.ask(`${clone} promoted nowhere`, () => {
    return mergeCauses(allNodes(survey).flatMap((node) => whyNotPromoted(survey, clone, node)));
  });
}

/** Explains why the clone is not promoted on the node. Empty if it is promoted there. */
export function whyNotPromoted(survey: PlanIndex, clone: string, node: string): readonly Cause[] {
  return survey.questions.ask(promotionOn(clone, node), () => {
    if (!survey.isPromotable(clone)) return [neverPromoted(survey, clone)];
    const members = survey.members(clone);
    const here = members.find((each) => each.nextNode === node && each.nextRole !== 'Stopped');
    if (!here) return informativeCauses(fewest(members.map((member) => whyNotTaken(survey, member, node))));
    if (here.nextRole === 'Promoted') return [];
    const { promotion } = here;
    const unavailable = nodeUnavailableCause(survey, node);
    const opposed = (promotion?.contributions ?? []).flatMap((part) => againstPromotion(survey, here, node, part));
    const found = mergeCauses([...(unavailable ? [unavailable] : []), ...opposed]);
    if (found.length > 0) return found;
    if (!here.managed) return whyUnmanaged(survey, here);
    if (promotion && promotion.score < 0) return [promotionScoreCause(survey, here, node)];
    return outscoredCauses(survey, clone, here);
  });
}

function neverPromoted(survey: PlanIndex, resource: string): Cause {
  const id = survey.cloneOf(resource)?.id;
  return plainCause(`${resource} is never promoted because it does not have promotable=true`, {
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
  survey: PlanIndex,
  member: ResourceAssignment,
  node: string,
  part: ScoreContribution,
): readonly Cause[] {
  const { kind, source, score } = part;
  if (isDependentBanned(survey, part)) return bannedDependents(survey, member, node);
  if (score > -INFINITY) return [];
  if (kind === 'promotion') return [promotionScoreCause(survey, member, node)];
  if (kind === 'target-role') return [stoppedOnPurpose(survey, member.resource)];
  if (kind === 'ticket') {
    const [need] = survey.model.constraints.tickets.filter(({ resource }) =>
      survey.refersTo(resource, member.resource),
    );
    return need ? [ticketNotHeld(survey, need.ticket, need.resource)] : [];
  }
  if (kind === 'location') return forbiddingLocation(survey, source, member.resource, node);
  return kind === 'colocation' ? byColocation(survey, member, node, source) : [];
}

/**
 * True if the score contribution means that a dependent of the promoted instance cannot run on the node. The scheduler
 * then reduces the promotion score to 1 and records the dependent's ID as the source, instead of a constraint ID.
 */
export const isDependentBanned = ({ model }: PlanIndex, { kind, source }: ScoreContribution): boolean =>
  kind === 'colocation' && !source.startsWith('#') && !model.constraints.colocations.some(({ id }) => id === source);

/** Explains which mandatory dependents of the promoted instance cannot run on the node. */
function bannedDependents(survey: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  return survey.model.constraints.colocations.flatMap((constraint) => {
    if ('sets' in constraint || constraint.score < INFINITY || constraint.primaryRole !== 'Promoted') return [];
    const { id, dependent, primary } = constraint;
    const followers = survey.members(dependent);
    const isAsked = followers.some(({ resource }) => survey.questions.isOpen(placeOn(resource, node)));
    if (isAsked || !survey.refersTo(primary, member.resource)) return [];
    const behind = informativeCauses(followers.flatMap((each) => whyBanned(survey, each, node))).filter(
      ({ isGroupColocation }) => !isGroupColocation,
    );
    const must = `${dependent} must run where ${primary} is promoted (constraint ${id})`;
    return behind.length === 0 ? [] : [plainCause(`${must}, but cannot run on ${node}`, { behind, isWeighed: true })];
  });
}

/** Returns the cause "the agent has set no promotion score on the node, or a negative one". */
function promotionScoreCause(survey: PlanIndex, { resource, promotion }: ResourceAssignment, node: string): Cause {
  const base = stripInstance(resource);
  const own = promotion?.contributions.find(({ kind }) => kind === 'promotion');
  const ask = remedy({
    instructions: `check the log of ${base} to see why its agent does not allow promotion`,
    assumption: `set ${node} master-${base}=100`,
  });
  const attribute = `master-${base}`;
  const isAnywhere = allNodes(survey).some((each) => survey.attribute(each, attribute) !== null);
  if (own === undefined || own.source === '') {
    return {
      key: `${base} has no promotion score`,
      nodes: [node],
      say: (nodes) =>
        `the agent of ${base} has not allowed promotion on ${listed(nodes)} (the promotion score ${attribute} is not set ${isAnywhere ? 'there' : 'on any node'})`,
      remedy: ask,
      behind: [],
    };
  }
  return plainCause(
    `the agent of ${base} does not allow promotion on ${node} (its promotion score is ${formatScore(own.score)})`,
    { remedy: ask },
  );
}

/** Returns the cause "instances on other nodes rank higher for promotion". */
function outscoredCauses(survey: PlanIndex, clone: string, here: ResourceAssignment): readonly Cause[] {
  const promoted = survey.members(clone).filter(({ nextRole }) => nextRole === 'Promoted');
  if (promoted.length === 0) return [];
  const scores = promoted.map(({ nextNode, promotion }) => `${nextNode} ${formatScore(promotion?.score ?? 0)}`);
  const own = `${here.nextNode} ${formatScore(here.promotion?.score ?? 0)}`;
  const max = survey.cloneOf(here.resource)?.meta['promoted-max'] ?? '1';
  const places = listed(plannedNodes(survey, clone, 'Promoted'));
  return [
    plainCause(
      `promotion is preferred on ${places} (scores: ${[...scores, own].join(', ')}), and promoted-max is ${max}`,
      {
        remedy: remedy({ command: `move ${clone} ${here.nextNode}`, assumption: `move ${clone} to ${here.nextNode}` }),
        isOutscored: true,
        isWeighed: true,
      },
    ),
  ];
}
