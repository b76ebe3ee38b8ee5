/** Compares a plan with the `expected.json` of a conformance case. See `docs/internals/external-cases.md`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { planForComparison } from './comparison-shape.ts';
import { differenceOf, impliedOrders, isEmpty } from './fuzz/plan-facts.ts';
import { differenceLines } from './intended-differences.ts';

export type CaseResult = ReturnType<typeof planForComparison>;
/** `anonymous` lists the resources whose clone instances are interchangeable. */
export type ExpectedResult = CaseResult & { readonly anonymous: readonly string[] };

export interface CaseComparison {
  /** The same summary and actions, all expected orderings, and no cycle. Additional orderings are allowed. */
  readonly agrees: boolean;
  readonly hasSameStatus: boolean;
  /** Every difference. Empty if the plans agree and end in the same status. */
  readonly lines: readonly string[];
}

export const expectedResult = (folder: string): ExpectedResult =>
  JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'));

export function compareCase(expected: ExpectedResult, actual: CaseResult): CaseComparison {
  const [wanted, found] = [factsOf(expected, expected.anonymous), factsOf(actual, expected.anonymous)];
  const summary = differenceOf(wanted.summary, found.summary);
  const actions = differenceOf(wanted.actions, found.actions);
  const orders = differenceOf(wanted.orders, found.orders);
  const status = differenceOf(wanted.status, found.status);
  const agrees = isEmpty(summary) && isEmpty(actions) && orders.missing.length === 0 && !found.looped;
  const hasSameStatus = isEmpty(status);
  const lines = [summary, actions, orders, status].flatMap(differenceLines).concat(found.looped ? ['a cycle'] : []);
  return { agrees, hasSameStatus, lines: agrees && hasSameStatus ? [] : lines };
}

function factsOf({ summary, actions, edges, finalStatus }: CaseResult, anonymous: readonly string[]) {
  const unnumbered = (line: string): string =>
    line.replaceAll(/(\S+):\d+(?!\S)/g, (instance, id) => (anonymous.includes(id) ? id : instance));
  const lineOf = (...words: readonly unknown[]): string => unnumbered(words.filter(Boolean).join(' '));
  const names = actions.map(({ id }) => unnumbered(id));
  return {
    summary: summary.map(({ action, op, node, rsc, fromRole, fromNode, toRole, toNode, blocked }) =>
      lineOf(action, op, node, rsc, fromRole, fromNode, '->', toRole, toNode, blocked && '(blocked)'),
    ),
    actions: names.filter((name) => !name.startsWith('pseudo ')),
    ...impliedOrders(names, edges),
    status: [
      ...Object.entries(finalStatus.nodes).map(([node, state]) => `node ${node} is ${state}`),
      ...finalStatus.placements.map(({ path, rsc, role, flags, nodes }) =>
        lineOf(...path, rsc, 'is', role, flags, ...nodes.toSorted()),
      ),
    ],
  };
}
