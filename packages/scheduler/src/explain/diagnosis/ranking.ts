/** Puts the placement's comparison into words: the step in which an allowed node fell behind the chosen one. */

import { assertNever, listed, t } from '@nyx/foundation';
import { stripInstance } from '../../model/names.ts';
import { formatScore, INFINITY } from '../../model/score.ts';
import { type Candidate, isMove, type LostBy, type Preference } from '../../plan/comparison.ts';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { preferenceWords } from '../words.ts';
import { type Cause, mergeCauses, plainCause, remedy } from './cause.ts';
import { failedPromotionCause, failureOn } from './failures.ts';
import { moveRemedy, preferringLocation } from './locations.ts';
import type { PlanIndex } from './plan-index.ts';
import { whyPostponed } from './postponed.ts';
import { plannedNodes, unhealthyNodeCause } from './root-causes.ts';

/** Two nodes in the comparison for one resource, or for its promotion if `role` is set. */
export interface NodePair {
  readonly member: ResourceAssignment;
  readonly role: 'Promoted' | null;
  readonly winner: Candidate;
  readonly loser: Candidate;
}

/** Returns one line for a table of nodes: why the node was not chosen. */
export function lostByWords({ criterion, resource, loss }: LostBy): string {
  if (loss) return loss.role ? t`${resource} would not be promoted` : t`${resource} would not run`;
  switch (criterion) {
    case 'retry':
      return t`the retry of ${resource} has not succeeded yet`;
    case 'failed-promotion':
      return t`a promotion of ${resource} has failed there`;
    case 'priority':
      return t`the move would only serve ${resource}, which has a lower priority`;
    case 'outranked':
      return t`the move would interrupt ${resource}, which has a higher priority`;
    case 'postponed':
      return t`the move waits until the node is ready`;
    case 'move':
      return t`a move of ${resource} to another node was requested`;
    case 'must-stay':
      return t`${resource} must stay where it is (stickiness)`;
    case 'must-prefer':
      return t`${resource} has a mandatory preference for another node`;
    case 'spread':
      return t`another node has fewer instances`;
    case 'stay':
      return t`equal score, but ${resource} would have to move`;
    case 'no-influence':
      return t`equal score, but colocated resources prefer another node`;
    case 'load':
      return t`equal score, but the load favors another node`;
    case 'name':
      return t`equal score and load, but later by name`;
    case 'dependents':
    case 'others':
    case 'score':
      return t`lower score`;
    default:
      return assertNever(criterion, 'unhandled criterion');
  }
}

/** Explains a loss in which no resource would have been lost. Each cause is marked as one that rules out no node. */
export function whyOutranked(lookup: PlanIndex, pair: NodePair, lostBy: LostBy): readonly Cause[] {
  return mergeCauses(rankingCauses(lookup, pair, lostBy)).map((cause) => ({ ...cause, isOutscored: true }));
}

function rankingCauses(lookup: PlanIndex, pair: NodePair, { criterion, resource }: LostBy): readonly Cause[] {
  const { member, role, winner, loser } = pair;
  const isLeaving = member.currentNodes.includes(loser.node) && role === null;
  const move = isLeaving ? null : moveRemedy(lookup, member, loser.node, role);
  const said = (sentence: string): readonly Cause[] => [plainCause(sentence, { remedy: move })];
  const mandatory = winner.preferences.filter(({ kind, score }) => kind !== 'stickiness' && score >= INFINITY);
  switch (criterion) {
    case 'retry':
      return [plainCause(t`the retry of ${resource} has not succeeded yet, and moves no resource that runs`)];
    case 'failed-promotion':
      return lookup
        .members(resource)
        .flatMap((each) => failureOn(lookup, each.resource, loser.node) ?? [])
        .map(failedPromotionCause);
    case 'priority':
      return said(t`the move would only serve ${resource}, which has a lower priority`);
    case 'outranked':
      return said(t`the move would interrupt ${resource}, which has a higher priority`);
    case 'postponed':
      return whyPostponed(lookup, member.top);
    case 'move':
      return explainAll(lookup, mandatory.filter(isMove));
    case 'must-prefer':
      return explainAll(lookup, mandatory).map((cause) => ({ ...cause, remedy: cause.remedy ?? move }));
    case 'must-stay':
      return said(t`${resource} never moves while it can run on its node (stickiness is must)`);
    case 'spread':
      return said(t`instances spread evenly, and ${winner.node} has fewer of them than ${loser.node}`);
    case 'stay':
      return said(t`${loser.node} does not have a higher score than ${winner.node}, so ${resource} stays where it is`);
    case 'no-influence':
      return said(t`both nodes have the same score, and colocated resources prefer ${winner.node}`);
    case 'load':
      return said(t`both nodes have the same score, and the load favors ${winner.node}`);
    case 'name':
      return said(t`both nodes have the same score and load, and ${winner.node} is the first by name`);
    default:
      return role === null ? byScore(lookup, pair, isLeaving) : [byPromotionScore(lookup, pair)];
  }
}

/** The preferences for the winner and against the loser, and how they compare with the stickiness. */
function byScore(lookup: PlanIndex, { member, winner, loser }: NodePair, isLeaving: boolean): readonly Cause[] {
  const speaking = (candidate: Candidate, sign: number): readonly Cause[] => {
    // A resource that runs elsewhere in any case adds the same to both nodes.
    const other = candidate === winner ? loser : winner;
    const own = candidate.preferences.filter((each) => Math.sign(each.score) === sign && !hasSame(other, each));
    return explainAll(lookup, own);
  };
  const causes = [...speaking(winner, 1), ...speaking(loser, -1)];
  const home = isLeaving ? loser : winner;
  const sticky = home.preferences.filter(
    (each) => each.kind === 'stickiness' && !hasSame(isLeaving ? winner : loser, each),
  );
  const stickiness = sticky.reduce((sum, { score }) => sum + score, 0);
  const score = formatScore(stickiness);
  if (isLeaving) {
    const base =
      lookup.lineage(member.resource).find(({ kind }) => kind === 'group')?.id ?? stripInstance(member.resource);
    const isShared = sticky.some(({ resource }) => !lookup.refersTo(member.top, resource));
    const enough = stickiness + winner.score - loser.score + 1;
    const stay = enough < INFINITY ? remedy({ assumption: `set ${member.top} stickiness=${enough}` }) : null;
    const weak =
      stickiness === 0
        ? t`${base} has no preference for staying on ${loser.node} (stickiness is 0)`
        : isShared
          ? t`${base} and its dependents have too little preference for staying on ${loser.node} (stickiness adds up to ${score})`
          : t`${base} has too little preference for staying on ${loser.node} (stickiness is ${score})`;
    return [...causes, plainCause(weak, { remedy: stay, isWeighed: true })];
  }
  const opposed = speaking(loser, 1);
  const sentence =
    stickiness === 0
      ? t`${loser.node} does not have a higher score than ${winner.node}`
      : opposed.length > 0
        ? t`it is already running on ${winner.node}, which carries more weight (stickiness is ${score})`
        : t`it is already running on ${winner.node}, which favors that node (stickiness is ${score})`;
  const move = moveRemedy(lookup, member, loser.node, null);
  return [...causes, ...opposed, plainCause(sentence, { remedy: move, isWeighed: true })];
}

const hasSame = ({ preferences }: Candidate, { kind, resource, source, score }: Preference): boolean =>
  preferences.some(
    (each) => each.kind === kind && each.resource === resource && each.source === source && each.score === score,
  );

function byPromotionScore(lookup: PlanIndex, { member, winner, loser }: NodePair): Cause {
  const scores = [winner, loser].map(({ node, score }) => `${node} ${formatScore(score)}`).join(', ');
  const max = lookup.settings(member.top).promoted;
  const places = listed(plannedNodes(lookup, member.top, 'Promoted'));
  return plainCause(t`promotion is preferred on ${places} (scores: ${scores}), and the clone allows ${max} promoted`, {
    remedy: moveRemedy(lookup, member, loser.node, 'Promoted'),
    isWeighed: true,
  });
}

const explainAll = (lookup: PlanIndex, preferences: readonly Preference[]): readonly Cause[] =>
  preferences.flatMap((preference) => preferenceCauses(lookup, preference));

/** Explains one preference of a comparison. Stickiness has no cause of its own. */
export function preferenceCauses(lookup: PlanIndex, preference: Preference): readonly Cause[] {
  const { kind, resource, node, source, score } = preference;
  const weight = formatScore(score);
  switch (kind) {
    case 'location':
      return preferringLocation(lookup, source, resource, node);
    case 'stickiness':
      return [];
    case 'health':
      return score < 0 ? [unhealthyNodeCause(lookup, node, source)] : [];
    case 'promotion':
      return [plainCause(t`${node} gets a score of ${weight} (${preferenceWords(preference)})`)];
    case 'colocation':
      return lookup.colocations(source, resource).map(({ dependent, primary, primaryRole, score: given }) => {
        const tie =
          given < 0
            ? t`constraint ${source} prefers to place ${dependent} away from ${primary} (${formatScore(given)})`
            : t`constraint ${source} prefers to place ${dependent} with ${primary} (${formatScore(given)})`;
        const where = plannedNodes(lookup, primary, primaryRole);
        return plainCause(where.length === 0 ? tie : t`${tie}, which is assigned to ${listed(where)}`, { primary });
      });
  }
}
