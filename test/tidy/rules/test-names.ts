/** Rejects a table whose tests are named by their index. When such a row fails, nothing says whether it or the code is wrong. */
import { isNode, isTest, type RepositoryFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** Vitest's placeholders for the index of a row. */
const INDEX = /%#|%\$(?!\{)/;

export function testNames({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || !isTest(path) || !INDEX.test(source.text)) return [];
  const violations: Violation[] = [];
  walk(source.root, (node) => {
    if (node.type !== 'CallExpression' || !isNode(node.callee) || node.callee.type !== 'CallExpression') return;
    const [name] = node.arguments as SyntaxNode[];
    if (!name || !INDEX.test(source.text.slice(name.start, name.end))) return;
    violations.push({
      path,
      line: source.lineAt(name.start),
      rule: 'test-names',
      message: 'the rows of this table are named by their index',
      remedy: 'Name each row, or each group of rows, after the rule that it checks.',
    });
  });
  return violations;
}
