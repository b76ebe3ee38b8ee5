/** The actions of a plan, in a form that does not depend on the scheduler that made it. */
import type { GraphAction } from '../../src/index.ts';

export interface Step {
  /** An agent action, or `probe`, `pre-notify`, `post-notify`, `cancel`, `fence`, `unfence`, `shutdown`, ... */
  readonly verb: string;
  /** The interval of a monitor in milliseconds, or the operation of a notification. May be empty. */
  readonly detail: string;
  /** Empty if the step concerns a whole node. */
  readonly resource: string;
  readonly node: string;
}

/** A plan. `null` stands for an action that only passes on an order. An edge has the indexes of its first and second step. */
export interface StepGraph {
  readonly steps: readonly (Step | null)[];
  readonly edges: readonly (readonly [number, number])[];
}

export const stepName = ({ verb, detail, resource, node }: Step): string =>
  `${verb}${detail && `=${detail}`}${resource && ` ${resource}`} @${node}`;

export function stepOf(action: GraphAction): Step | null {
  const step = (verb: string, detail: string | number = ''): Step => ({
    verb,
    detail: String(detail),
    resource: action.resource ?? '',
    node: action.node ?? '',
  });
  switch (action.kind) {
    case 'pseudo':
      return null;
    case 'fence':
      return action.operation === 'on' ? step('unfence') : step('fence');
    case 'notify':
      return step(`${action.notify?.type}-notify`, action.notify?.operation);
    case 'monitor':
    case 'cancel':
      return step(action.kind, action.intervalMs);
    case 'migrateTo':
    case 'migrateFrom':
      return step(action.operation);
    default:
      return step(action.kind);
  }
}

/** Returns, for each index of the graph, the indexes that wait for it, directly or not. */
export function followersOf({ steps, edges }: StepGraph): readonly ReadonlySet<number>[] {
  const next = steps.map((): number[] => []);
  for (const [first, then] of edges) next[first]?.push(then);
  return next.map((direct) => {
    const reached = new Set(direct);
    for (const index of reached) for (const further of next[index] ?? []) reached.add(further);
    return reached;
  });
}

/** Returns a line for each step, which names the steps that directly precede it. Earlier steps come first. */
export function describeSteps(graph: StepGraph): readonly string[] {
  const followers = followersOf(graph);
  const named = graph.steps.flatMap((step, index) => (step ? [{ name: stepName(step), index }] : []));
  const lines = named.map(({ name, index }) => {
    const earlier = named.filter((each) => followers[each.index]?.has(index));
    const direct = earlier.filter((each) => !earlier.some((other) => followers[each.index]?.has(other.index)));
    const waits = direct.map((each) => each.name).sort();
    return { rank: earlier.length, text: waits.length === 0 ? name : `${name} after ${waits.join(', ')}` };
  });
  return lines
    .sort((one, other) => one.rank - other.rank || one.text.localeCompare(other.text))
    .map(({ text }) => text);
}
