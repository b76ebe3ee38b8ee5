/**
 * Rejects leftovers from development: TODO notes, suppressed checks, skipped or focused tests, and machine-specific
 * paths.
 */
import { isNode, type RepositoryFile, type SourceFile, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const NOTE = /\b(TODO|FIXME|XXX|HACK)\b/;
const SILENCED = /@ts-(ignore|nocheck|expect-error)|biome-ignore|eslint-disable/;
const MACHINE_PATH = /(^|[\s"'`(=:])\/(work|home|Users)\/[A-Za-z0-9_.]/;
const RULE = 'leftovers';

/** True for the rules and their tests, which are exempt because they must spell out the forbidden patterns. */
const isRule = (path: string): boolean => path.startsWith('test/tidy/');

export function leftovers(file: RepositoryFile): readonly Violation[] {
  const { path, text, source } = file;
  if (isRule(path) || /\/(generated|golden)\/|pnpm-lock\.yaml$/.test(path)) return [];
  const inLines = text.split('\n').flatMap((line, index) => lineViolations(path, line, index + 1));
  return [...inLines, ...(source ? silencedComments(source) : []), ...(source ? switchedOff(source) : [])];
}

function lineViolations(path: string, line: string, number: number): readonly Violation[] {
  const at = { path, line: number, rule: RULE };
  return [
    ...(NOTE.test(line)
      ? [{ ...at, message: 'unfinished-work marker', remedy: 'Finish the work, or open an issue.' }]
      : []),
    ...(MACHINE_PATH.test(line)
      ? [{ ...at, message: 'machine-specific path', remedy: 'Compute the path, or use a standard system path.' }]
      : []),
  ];
}

const silencedComments = (source: SourceFile): readonly Violation[] =>
  source.comments
    .filter(({ value }) => SILENCED.test(value))
    .map(({ start }) => ({
      path: source.path,
      line: source.lineAt(start),
      rule: RULE,
      message: 'a type or lint check is suppressed',
      remedy: 'Change the code so that the check passes.',
    }));

function switchedOff(source: SourceFile): readonly Violation[] {
  const violations: Violation[] = [];
  walk(source.root, (node) => {
    const callee = node.type === 'CallExpression' && isNode(node.callee) ? node.callee : null;
    const object = callee && isNode(callee.object) ? callee.object.name : null;
    const property = callee && isNode(callee.property) ? callee.property.name : null;
    const off = /^(test|it|describe|suite)$/.test(String(object)) && /^(skip|only|todo|fails)$/.test(String(property));
    if (!off && node.type !== 'DebuggerStatement') return;
    violations.push({
      path: source.path,
      line: source.lineAt(node.start),
      rule: RULE,
      message: off ? `a test is disabled or focused (${object}.${property})` : 'debugger statement',
      remedy: off ? 'Remove the modifier, or delete the test.' : 'Remove it.',
    });
  });
  return violations;
}
