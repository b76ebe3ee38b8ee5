/** Maintains a resource's node scores and records the origin of every contribution. */
import type { PlanReason } from '../model/plan-reason.ts';
import { addScores, INFINITY } from '../model/score.ts';
import type { ScoreContribution } from '../plan/schedule.ts';
import type { Node, NodeScore, NodeScores, Resource } from './cluster.ts';

type Kind = ScoreContribution['kind'];

export const newScore = (value = 0): NodeScore => ({ value, probe: 'always', count: 0, trail: null });

/** Returns the initial score of any resource on `node`, which is the node's base score. */
export function firstScore(node: Node): NodeScore {
  const score = newScore();
  addToScore(score, node.baseScore, 'node-score', node.name);
  return score;
}

/** Returns a copy of the scores that can be modified and then discarded. */
export function copyScores(scores: NodeScores): NodeScores {
  const copy: NodeScores = new Map();
  for (const [node, { value, probe, count, trail }] of scores) copy.set(node, { value, probe, count, trail });
  return copy;
}

/** Adds a contribution to a score and records its origin. */
export function addToScore(score: NodeScore, part: number, kind: Kind, source: string, reason?: PlanReason): void {
  score.value = addScores(score.value, part);
  if (part === 0) return;
  score.trail = { previous: score.trail, contribution: { kind, source, score: part, ...(reason && { reason }) } };
}

/**
 * Sets a node score to `value`, and records the difference from the old score as one contribution instead of listing
 * each addition separately.
 */
export function bringScoreTo(score: NodeScore, value: number, kind: Kind, source: string): void {
  if (value === score.value) return;
  const part = Math.abs(value) >= INFINITY ? value : value - score.value;
  score.value = value;
  score.trail = { previous: score.trail, contribution: { kind, source, score: part } };
}

/** Overwrites a score and discards its earlier contributions. */
export function replaceScore(score: NodeScore, value: number, kind: Kind, source: string): void {
  score.value = value;
  score.trail = value === 0 ? null : { previous: null, contribution: { kind, source, score: value } };
}

/**
 * Adds a contribution to the node's score for the resource and all its descendants. Creates the score entry if it is
 * missing.
 */
export function scoreNode(
  resource: Resource,
  node: Node,
  part: number,
  kind: Kind,
  source: string,
  reason?: PlanReason,
): void {
  for (const child of resource.children) scoreNode(child, node, part, kind, source, reason);
  const score = resource.scores.get(node) ?? newScore();
  resource.scores.set(node, score);
  addToScore(score, part, kind, source, reason);
}

/** Bans the resource from `node`, or from all its nodes if `node` is `null`. */
export function ban(resource: Resource, node: Node | null, kind: Kind, source: string, reason?: PlanReason): void {
  const nodes = node ? [node] : [...resource.scores.keys()];
  for (const each of nodes) scoreNode(resource, each, -INFINITY, kind, source, reason);
}

/** Returns the contributions to a score in the order in which they were added. */
export function contributionsOf(score: NodeScore): readonly ScoreContribution[] {
  const parts: ScoreContribution[] = [];
  for (let trail = score.trail; trail; trail = trail.previous) parts.push(trail.contribution);
  return parts.reverse();
}
