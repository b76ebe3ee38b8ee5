/**
 * Describes each candidate node for running or promoting a resource: its total score and the contributions to that
 * score.
 */
import { t } from '@nyx/foundation';
import { addScores, INFINITY } from '../model/score.ts';
import type { Candidate, ResourceAssignment, ScoreContribution } from '../plan/schedule.ts';
import { stripInstance } from '../state/names.ts';
import { isDependentBanned } from './diagnosis/places.ts';
import type { PlanIndex } from './diagnosis/plan-index.ts';
import type { CandidateReasons, MemberReasons, ScorePart } from './reasons.ts';
import { contributionWords } from './words.ts';

const RANKS = { chosen: 3, possible: 2, forbidden: 1, unavailable: 0 } as const;

const bestFirst = (candidates: readonly CandidateReasons[]): readonly CandidateReasons[] =>
  candidates.toSorted(
    (left, right) =>
      RANKS[right.verdict] - RANKS[left.verdict] || right.score - left.score || (left.node < right.node ? -1 : 1),
  );

/** Sums the score contributions that have the same description. */
function partsOf(contributions: readonly ScoreContribution[], words = contributionWords): readonly ScorePart[] {
  const parts = new Map<string, ScorePart>();
  for (const part of contributions) {
    const sentence = words(part);
    const score = addScores(parts.get(sentence)?.score ?? 0, part.score);
    parts.set(sentence, { kind: part.kind, source: part.source, score, sentence });
  }
  return [...parts.values()];
}

/** Describes one primitive or clone instance with all its candidate nodes, best first. */
export function memberReasons(member: ResourceAssignment): MemberReasons {
  const { resource, currentRole, currentNodes, nextRole, nextNode, managed } = member;
  const candidates = bestFirst(member.candidates.map((candidate) => standing(candidate, nextNode)));
  return { resource, currentRole, currentNodes, nextRole, nextNode, managed, candidates };
}

function standing({ node, score, contributions, available }: Candidate, chosen: string | null): CandidateReasons {
  const possible = score < 0 ? 'forbidden' : 'possible';
  const verdict = node === chosen ? 'chosen' : available ? possible : 'unavailable';
  return { node, verdict, score, parts: partsOf(contributions) };
}

/** Returns the promotion candidates of a promotable clone, best first. Empty for other resources. */
export function promotionReasons(
  lookup: PlanIndex,
  members: readonly ResourceAssignment[],
): readonly CandidateReasons[] {
  const seen = new Set<string>();
  const words = (part: ScoreContribution): string => {
    if (isDependentBanned(lookup, part)) return t`${stripInstance(part.source)} cannot run there`;
    return part.source.startsWith('#') ? t`colocated resources` : contributionWords(part);
  };
  return bestFirst(
    members.flatMap(({ promotion, nextRole }) => {
      if (!promotion || seen.has(promotion.node)) return [];
      seen.add(promotion.node);
      const { node } = promotion;
      const contributions = promotion.contributions.map((part) =>
        isDependentBanned(lookup, part) ? { ...part, score: -INFINITY } : part,
      );
      const isRefused = contributions.some(({ score }) => score <= -INFINITY);
      const score = isRefused ? -INFINITY : promotion.score;
      const verdict = nextRole === 'Promoted' ? 'chosen' : score < 0 ? 'forbidden' : 'possible';
      return [{ node, verdict, score, parts: partsOf(contributions, words) } as const];
    }),
  );
}
