/**
 * A cause: one thing that is so and decides about a resource, with what it follows from in turn. Decides nothing itself.
 */
import type { Reason, Remedy } from '../reasons.ts';

export interface Cause {
  /** Equal for what is one thing on several nodes. */
  readonly key: string;
  /** The nodes that it speaks of; empty where it is not about nodes. */
  readonly nodes: readonly string[];
  /** What is so, as a whole clause. */
  readonly say: (nodes: readonly string[]) => string;
  readonly remedy: Remedy | null;
  readonly behind: readonly Cause[];
  /** It holds whatever the node: where a resource runs nowhere, it says it all. */
  readonly isEverywhere?: boolean;
  /** It says no more than that members of a group go together. */
  readonly isCompany?: boolean;
  /** The node would do, and another is better. */
  readonly isOutdone?: boolean;
  /** Nodes were weighed against each other, so that scores are worth a look. */
  readonly isWeighed?: boolean;
}

export const remedy = ({ instructions = null, command = null, assumption = null }: Partial<Remedy>): Remedy => ({
  instructions,
  command,
  assumption,
});

/** A cause that is not about nodes. */
export const plainCause = (
  sentence: string,
  more: Partial<Pick<Cause, 'remedy' | 'behind' | 'isEverywhere' | 'isCompany' | 'isOutdone' | 'isWeighed'>> = {},
): Cause => ({ key: sentence, nodes: [], say: () => sentence, remedy: null, behind: [], ...more });

/** The causes and all that is behind them, each once, what is behind a cause before the cause itself. */
function* rootsFirst(causes: readonly Cause[], seen = new Set<Cause>()): Generator<Cause> {
  for (const cause of causes) {
    if (seen.has(cause)) continue;
    seen.add(cause);
    yield* rootsFirst(cause.behind, seen);
    yield cause;
  }
}

/** Whether any of the causes, or what is behind them, is of that sort. */
export const anyWeighed = (causes: readonly Cause[]): boolean =>
  [...rootsFirst(causes)].some(({ isWeighed }) => isWeighed);

/** The causes with those of one key put together, in the order in which they were found. */
export function together(causes: readonly Cause[]): readonly Cause[] {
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

/** Of a chain in which each cause has one behind it, so many links are told, the first and the last. */
const LINKS_TOLD = 2;

/** The last link of a chain before its end, and how many links are passed over on the way to it. */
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

/** The causes in words, each followed by what is behind it. What was said once is not said again, and long chains are shortened. */
export function told(causes: readonly Cause[]): readonly Reason[] {
  const said = new Set<string>();
  const tell = (each: readonly Cause[], depth: number): readonly Reason[] =>
    together(each).flatMap((cause) => {
      const sentence = cause.say(cause.nodes);
      if (said.has(sentence)) return [];
      said.add(sentence);
      const end = lastLink(cause);
      if (end.passed <= LINKS_TOLD) return [{ sentence, depth }, ...tell(cause.behind, depth + 1)];
      const [last, ...root] = tell([end.cause], depth + 1);
      const link = last && { ...last, sentence: `and so on, ${end.passed - 1} times more: ${last.sentence}` };
      return [{ sentence, depth }, ...(link ? [link] : []), ...root];
    });
  const all = tell(causes, 0);
  if (all.length <= SENTENCES_MAX) return all;
  const rest = all.length - SENTENCES_MAX + 1;
  return [...all.slice(0, SENTENCES_MAX - 1), { sentence: `and ${rest} more things of that sort`, depth: 0 }];
}

/** More than these nobody reads. */
const SENTENCES_MAX = 12;

/** The remedy of the deepest cause that has one: what is behind the others has to be mended first. */
export const remedyOf = (causes: readonly Cause[]): Remedy | null =>
  [...rootsFirst(causes)].find(({ remedy: own }) => own !== null)?.remedy ?? null;
