/**
 * Limits the length of functions and files, so that a function fits on a screen and a file covers one subject. Tests
 * are lists of cases and are exempt.
 */
import { type RepositoryFile, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const FUNCTION_LINES_MAX = 70;
const FILE_LINES_MAX = 1000;

export function sizes(file: RepositoryFile): readonly Violation[] {
  const { path, source } = file;
  if (!source || path.endsWith('.test.ts') || /^packages\/[^/]+\/test\//.test(path)) return [];
  const violations: Violation[] = [];
  const lines = source.lineAt(source.text.trimEnd().length);
  if (lines > FILE_LINES_MAX) {
    const message = `the file has ${lines} lines, but the limit is ${FILE_LINES_MAX}`;
    violations.push({ path, line: FILE_LINES_MAX + 1, rule: 'sizes', message, remedy: 'Split the file by subject.' });
  }
  walk(source.root, (node) => {
    if (!/^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/.test(node.type)) return;
    const line = source.lineAt(node.start);
    const length = source.lineAt(node.end) - line + 1;
    if (length <= FUNCTION_LINES_MAX) return;
    const message = `the function has ${length} lines, but the limit is ${FUNCTION_LINES_MAX}`;
    violations.push({ path, line, rule: 'sizes', message, remedy: 'Split it into smaller functions.' });
  });
  return violations;
}
