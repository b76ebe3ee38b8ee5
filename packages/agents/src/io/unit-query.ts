/** Reads as many systemd units as a question about their dependencies needs. */
import type { UnitLookup } from '../core/unit-graph.ts';
import type { UnitState } from '../core/unit-state.ts';

/**
 * Evaluates `question`, a pure function that follows dependencies between units. It is evaluated again until every
 * unit that it looks up has been read, which costs one request for each level of dependencies.
 */
export async function queryUnits<Answer>(
  show: (...units: readonly string[]) => Promise<readonly UnitState[]>,
  question: (lookup: UnitLookup) => Answer,
): Promise<Answer> {
  const known = new Map<string, readonly UnitState[]>();
  for (;;) {
    const unread = new Set<string>();
    const answer = question((names) => {
      for (const name of names) if (!known.has(name)) unread.add(name);
      return names.flatMap((name) => known.get(name) ?? []);
    });
    if (unread.size === 0) return answer;
    const { names = [], patterns = [] } = Object.groupBy(unread, (name) => (name.includes('*') ? 'patterns' : 'names'));
    const states = names.length > 0 ? await show(...names) : [];
    for (const [index, name] of names.entries()) known.set(name, states.slice(index, index + 1));
    for (const pattern of patterns) known.set(pattern, await show(pattern));
  }
}
