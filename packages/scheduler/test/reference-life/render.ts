/** Renders a plan as text for review: the summary, each action with its prerequisites, and the reasons. */

import { changeWords } from '../../src/explain/words.ts';
import type { ClusterModel, GraphAction, Schedule } from '../../src/index.ts';
import { schedule, why } from '../../src/index.ts';
import type { LifecycleScenario } from './life.ts';

/** Returns the contents of the golden file for a scenario. */
export function render({ intent, model }: LifecycleScenario): string {
  const plan = schedule(model);
  return [
    intent,
    '',
    'Planned changes',
    ...listed(plan.summary.map(changeWords)),
    '',
    'Actions in execution order (action <- its prerequisites)',
    ...listed(steps(plan)),
    '',
    'Explanation for each resource',
    ...['nyx-data', 'nyx-service'].flatMap((resource) => reasons(model, resource)),
    '',
  ].join('\n');
}

const listed = (lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? ['  none'] : lines.map((line) => `  ${line}`);

const shown = ({ kind, operation, resource, node, intervalMs, notify }: GraphAction): string => {
  const work = kind === 'cancel' ? `cancel ${operation}` : operation;
  const what = notify ? `notify(${notify.type}-${notify.operation})` : kind === 'probe' ? 'probe' : work;
  return [what, intervalMs > 0 ? `every ${intervalMs / 1000} s` : null, resource, node === null ? null : `@${node}`]
    .filter((word) => word !== null)
    .join(' ');
};

/** Lists the actions in a valid execution order. Pseudo-actions are omitted, but orderings through them are kept. */
function steps({ graph }: Schedule): readonly string[] {
  const before = new Map<string, string[]>();
  for (const { first, then } of graph.edges) before.set(then, [...(before.get(then) ?? []), first]);
  const byId = new Map(graph.actions.map((action) => [action.id, action]));
  const all = new Map<string, ReadonlySet<string>>();
  const behind = (id: string): ReadonlySet<string> => {
    const known = all.get(id);
    if (known) return known;
    const found = new Set((before.get(id) ?? []).flatMap((each) => [each, ...behind(each)]));
    all.set(id, found);
    return found;
  };
  const real = graph.actions.filter(({ kind }) => kind !== 'pseudo');
  const isReal = (id: string): boolean => byId.get(id)?.kind !== 'pseudo';
  return real
    .toSorted((left, right) => behind(left.id).size - behind(right.id).size || (left.id < right.id ? -1 : 1))
    .map((action) => {
      const waits = [...behind(action.id)].filter(isReal);
      // Omit predecessors that are already implied by another predecessor.
      const direct = waits.filter((id) => !waits.some((other) => other !== id && behind(other).has(id)));
      const names = direct.map((id) => shown(byId.get(id) as GraphAction)).toSorted();
      return names.length === 0 ? shown(action) : `${shown(action)} <- ${names.join(', ')}`;
    });
}

function reasons(model: ClusterModel, resource: string): readonly string[] {
  const answer = why(model, resource);
  return [
    `  ${answer.sentence}`,
    ...answer.reasons.map(({ sentence, depth }) => `    ${'  '.repeat(depth)}${sentence}`),
  ];
}
