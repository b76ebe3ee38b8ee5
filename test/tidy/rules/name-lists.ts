/** Rejects a message that joins names by itself, because it would list all of them in a large cluster. */
import { isNode, isTest, type RepositoryFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** The code that writes about the resources and nodes of a running cluster. */
const SCOPE = /^packages\/(crm|contract|doctor)\/src\//;

function isCommaJoin({ callee, arguments: given }: SyntaxNode): boolean {
  const isJoin = isNode(callee) && isNode(callee.property) && callee.property.name === 'join';
  return isJoin && (given as SyntaxNode[])[0]?.value === ', ';
}

export function nameLists({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !SCOPE.test(path)) return [];
  const violations: Violation[] = [];
  const inMessage = new Set<SyntaxNode | null>();
  walk(source.root, (node, parent) => {
    if (!inMessage.has(parent) && !(isNode(node.tag) && node.tag.name === 't')) return;
    inMessage.add(node);
    if (!isCommaJoin(node)) return;
    violations.push({
      path,
      line: source.lineAt(node.start),
      rule: 'name-lists',
      message: 'this message can list any number of names',
      remedy: 'Use `listed`, which names at most three, or `listedInFull` if the reader needs each.',
    });
  });
  return violations;
}
