/** Describes each node in the comparison for running or promoting a resource: its bans, its scores, and why it lost. */
import { t } from '@nyx/foundation';
import { addScores, INFINITY } from '../model/score.ts';
import type { Candidate } from '../plan/comparison.ts';
import type { ResourceAssignment } from '../plan/schedule.ts';
import { lostByWords } from './diagnosis/ranking.ts';
import type { CandidateReasons, MemberReasons, ScorePart } from './reasons.ts';
import { banWords, preferenceWords } from './words.ts';

const RANKS = { chosen: 3, possible: 2, forbidden: 1, unavailable: 0 } as const;

const bestFirst = (candidates: readonly CandidateReasons[]): readonly CandidateReasons[] =>
  candidates.toSorted(
    (left, right) =>
      RANKS[right.verdict] - RANKS[left.verdict] || right.score - left.score || (left.node < right.node ? -1 : 1),
  );

/** Operators know a ban as the score `-INFINITY`, so it is shown as one. */
export const shownScore = ({ bans, score }: Candidate): number => (bans.length > 0 ? -INFINITY : score);

/** Sums the parts that have the same description. */
function partsOf({ node, bans, preferences }: Candidate): readonly ScorePart[] {
  const parts = new Map<string, ScorePart>();
  const add = ({ kind, source }: Pick<ScorePart, 'kind' | 'source'>, score: number, sentence: string): void => {
    parts.set(sentence, { kind, source, score: addScores(parts.get(sentence)?.score ?? 0, score), sentence });
  };
  for (const ban of bans) add(ban, -INFINITY, banWords(ban));
  for (const preference of preferences) {
    const words = preferenceWords(preference);
    // A resource that is separate from this one would get its score on another node.
    const where = preference.node === node ? words : t`${words} (${preference.resource} on ${preference.node})`;
    add(preference, preference.score, where);
  }
  return [...parts.values()];
}

function described(candidate: Candidate, isChosen: boolean): CandidateReasons {
  const { node, available, bans, lostBy } = candidate;
  const refusal = available ? 'forbidden' : 'unavailable';
  const verdict = isChosen ? 'chosen' : bans.length > 0 ? refusal : 'possible';
  const lostBecause = verdict === 'possible' && lostBy && lostBy.criterion !== 'score' ? lostByWords(lostBy) : null;
  return { node, verdict, score: shownScore(candidate), parts: partsOf(candidate), lostBecause };
}

/** Describes one primitive or clone instance with all its candidate nodes, best first. */
export function memberReasons(member: ResourceAssignment): MemberReasons {
  const { resource, currentRole, currentNodes, nextRole, nextNode, managed } = member;
  const candidates = bestFirst(member.candidates.map((each) => described(each, each.node === nextNode)));
  return { resource, currentRole, currentNodes, nextRole, nextNode, managed, candidates };
}

/** Returns the promotion candidates of a promotable clone, best first. Empty for other resources. */
export function promotionReasons(members: readonly ResourceAssignment[]): readonly CandidateReasons[] {
  const byNode = new Map<string, CandidateReasons>();
  for (const { promotion, nextRole } of members) {
    const isChosen = nextRole === 'Promoted';
    if (promotion && (isChosen || !byNode.has(promotion.node)))
      byNode.set(promotion.node, described(promotion, isChosen));
  }
  return bestFirst([...byNode.values()]);
}
