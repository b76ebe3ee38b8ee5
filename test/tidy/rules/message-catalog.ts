/** Rejects English text in the parts of the controller that decide. They produce codes, and `reporting` has the text. */
import { isNode, isTest, type RepositoryFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const DECIDING = /^packages\/crm\/src\/controller\/(replica|instances|nodes|sync|authority|state|fencing|planning)\//;

/** Three words in a row. `_` stands for a substitution. */
const PHRASE = /[a-z_]+[,:;]? [a-z]+[,:;]? [a-z_]|[a-z]+ _ [a-z]/i;

/** Calls whose text is for developers: it reports a bug, or names the activity during which an exception was thrown. */
const DIAGNOSTIC = /^(assert\w*|invariant|Error|guard|raise|change|adoptState)$/;

const nameOf = (node: unknown): string => (isNode(node) ? String(node.name ?? nameOf(node.property)) : '');

function textOf({ type, value, quasis }: SyntaxNode): string {
  if (type === 'TemplateLiteral')
    return (quasis as { value: { raw: string } }[]).map(({ value }) => value.raw).join('_');
  return type === 'Literal' && typeof value === 'string' ? value : '';
}

export function messageCatalog({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !DECIDING.test(path)) return [];
  const violations: Violation[] = [];
  let machineEnd = 0;
  walk(source.root, (node, parent) => {
    // The descriptions in a machine are the source of the generated state diagrams.
    if (nameOf(node.callee) === 'createMachine') machineEnd = node.end;
    if (node.start < machineEnd || nameOf(parent?.key) === 'description') return;
    if (DIAGNOSTIC.test(nameOf(parent?.callee)) || !PHRASE.test(textOf(node))) return;
    violations.push({
      path,
      line: source.lineAt(node.start),
      rule: 'message-catalog',
      message: `"${textOf(node)}" is English text in code that decides`,
      remedy: 'Use a code with parameters, and put its text in packages/crm/src/reporting.',
    });
  });
  return violations;
}
