/**
 * Forbids sleeps and timing assertions in tests. A fixed sleep is too short on a slow machine and wastes time on a fast
 * one, so tests wait for a condition with a deadline. Durations are measured only by benchmarks.
 */
import { isCore, isNode, moduleReferences, type RepositoryFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const WAITING: ReadonlySet<string> = new Set(['setTimeout', 'setInterval', 'sleep', 'delay']);
const COMPARISON = /^toBe(LessThan|GreaterThan)(OrEqual)?$/;
/** Matches variable names that suggest a measured duration. */
const MEASURED = /(elapsed|duration|took|outage|latency)(Ms)?$/i;
const RULE = 'tests-without-time';

export function testsWithoutTime({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || !path.endsWith('.test.ts')) return [];
  const violations: Violation[] = [];
  const report = (offset: number, message: string, remedy: string): void => {
    violations.push({ path, line: source.lineAt(offset), rule: RULE, message, remedy });
  };
  for (const { specifier, offset } of moduleReferences(source)) {
    if (/^(node:)?timers(\/promises)?$/.test(specifier)) {
      report(offset, 'a test must not sleep or set timers', 'Wait for a condition, with a deadline.');
    }
  }
  walk(source.root, (node) => {
    if (node.type !== 'CallExpression' || !isNode(node.callee)) return;
    const name = calledName(node.callee);
    if (WAITING.has(name))
      report(node.start, 'a test must not sleep or set timers', 'Wait for a condition, with a deadline.');
    if (COMPARISON.test(name) && measuresTime(node.callee, path)) {
      report(
        node.start,
        'a test must not assert how long something took',
        'Assert the outcome, and measure the duration in a benchmark.',
      );
    }
  });
  return violations;
}

function calledName(callee: SyntaxNode): string {
  const named = callee.type === 'MemberExpression' && isNode(callee.property) ? callee.property : callee;
  return typeof named.name === 'string' ? named.name : '';
}

/**
 * True if the asserted value is real time: a clock reading, or a variable named like a measured duration. Such names
 * are allowed in tests of core code, where time is virtual and deterministic.
 */
function measuresTime(callee: SyntaxNode, path: string): boolean {
  const expectation = isNode(callee.object) ? callee.object : null;
  const [argument] = Array.isArray(expectation?.arguments) ? expectation.arguments : [];
  if (!isNode(argument)) return false;
  const virtual = isCore(path.replace(/\.test\.ts$/, '.ts'));
  let found = false;
  walk(argument, (node) => {
    if (
      node.type === 'MemberExpression' &&
      isNode(node.object) &&
      /^(Date|performance)$/.test(String(node.object.name))
    ) {
      found = true;
    }
    if (!virtual && node.type === 'Identifier' && MEASURED.test(String(node.name))) found = true;
  });
  return found;
}
