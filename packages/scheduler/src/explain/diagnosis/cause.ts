/**
 * Defines a cause: a condition that affects a resource, with its own underlying causes. Causes only explain a plan and
 * never influence it.
 */
import { t } from '@nyx/foundation';
import type { Reason, Remedy } from '../reasons.ts';

export interface Cause {
  /** Causes with the same key describe the same condition on different nodes, and are merged. */
  readonly key: string;
  /** The nodes that the cause applies to. Empty if it is not specific to nodes. */
  readonly nodes: readonly string[];
  /** Returns the text that describes this cause for the given nodes, as a complete clause. */
  readonly say: (nodes: readonly string[]) => string;
  readonly remedy: Remedy | null;
  readonly behind: readonly Cause[];
  /** True if the cause applies to every node, so it alone explains why a resource is stopped. */
  readonly isEverywhere?: boolean;
  /** True if the causes behind it only add details, and would mislead without it. */
  readonly isRoot?: boolean;
  /** True if the node is allowed but another node has a better score. */
  readonly isOutscored?: boolean;
  /** True for the ban after a failed promotion, which rules a node out only while another one can serve. */
  readonly isYieldingBan?: boolean;
  /** True if node scores decided the outcome, so they are worth displaying. */
  readonly isWeighed?: boolean;
  /** The colocation primary that the cause refers to. If that changes too, its reasons are the underlying causes. */
  readonly primary?: string;
}

export const remedy = ({ instructions = null, command = null, assumption = null }: Partial<Remedy>): Remedy => ({
  instructions,
  command,
  assumption,
});

/** Creates a cause that is not specific to nodes. */
export const plainCause = (
  sentence: string,
  more: Partial<Pick<Cause, 'remedy' | 'behind' | 'isEverywhere' | 'isOutscored' | 'isWeighed' | 'primary'>> = {},
): Cause => ({ key: sentence, nodes: [], say: () => sentence, remedy: null, behind: [], ...more });

/** Yields each cause in the tree once, underlying causes first. */
function* rootsFirst(causes: readonly Cause[], seen = new Set<Cause>()): Generator<Cause> {
  for (const cause of causes) {
    if (seen.has(cause)) continue;
    seen.add(cause);
    yield* rootsFirst(cause.behind, seen);
    yield cause;
  }
}

/** True if node scores decided any of the causes or their underlying causes. */
export const anyWeighed = (causes: readonly Cause[]): boolean =>
  [...rootsFirst(causes)].some(({ isWeighed }) => isWeighed);

/** Returns the bans after failed promotions among the causes and their underlying causes. */
export const yieldingBansIn = (causes: readonly Cause[]): readonly Cause[] =>
  [...rootsFirst(causes)].filter(({ isYieldingBan }) => isYieldingBan);

/** Merges causes that have the same key, preserving their order. */
export function mergeCauses(causes: readonly Cause[]): readonly Cause[] {
  const byKey = new Map<string, Cause>();
  for (const cause of causes) {
    const known = byKey.get(cause.key);
    const both = known && {
      ...known,
      nodes: [...new Set([...known.nodes, ...cause.nodes])],
      remedy: known.remedy ?? cause.remedy,
      behind: [...new Set([...known.behind, ...cause.behind])],
    };
    byKey.set(cause.key, both ?? cause);
  }
  return [...byKey.values()];
}

/** When an explanation has a long chain of causes, only this many are shown: the first and the last. */
const LINKS_SHOWN = 2;

/** Follows a linear chain of causes to the last link before the root cause, and counts the steps taken. */
function lastLink(first: Cause): { readonly cause: Cause; readonly passed: number } {
  let cause = first;
  let passed = 0;
  for (;;) {
    const [next, ...others] = cause.behind;
    if (!next || others.length > 0 || next.behind.length === 0) return { cause, passed };
    cause = next;
    passed += 1;
  }
}

/** Converts causes to sentences, each followed by its underlying causes. Omits duplicates and shortens long chains. */
export function causesToReasons(causes: readonly Cause[]): readonly Reason[] {
  const said = new Set<string>();
  const toReasons = (each: readonly Cause[], depth: number): readonly Reason[] =>
    mergeCauses(each).flatMap((cause) => {
      const sentence = cause.say(cause.nodes);
      if (said.has(sentence)) return [];
      said.add(sentence);
      const end = lastLink(cause);
      if (end.passed <= LINKS_SHOWN) return [{ sentence, depth }, ...toReasons(cause.behind, depth + 1)];
      const [last, ...root] = toReasons([end.cause], depth + 1);
      const link = last && { ...last, sentence: t`and so on (${end.passed - 1} more steps): ${last.sentence}` };
      return [{ sentence, depth }, ...(link ? [link] : []), ...root];
    });
  const all = toReasons(causes, 0);
  if (all.length <= SENTENCES_MAX) return all;
  const rest = all.length - SENTENCES_MAX + 1;
  return [...all.slice(0, SENTENCES_MAX - 1), { sentence: t`and ${rest} more reasons`, depth: 0 }];
}

/** The maximum number of sentences in an explanation, to keep it readable. */
const SENTENCES_MAX = 12;

/** Returns the remedy of the deepest cause that has one, because the root cause must be fixed first. */
export const remedyOf = (causes: readonly Cause[]): Remedy | null =>
  [...rootsFirst(causes)].find(({ remedy: own }) => own !== null)?.remedy ?? null;
