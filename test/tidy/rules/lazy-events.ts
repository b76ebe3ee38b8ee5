/** Keeps the code that builds an event inside the guard of `writeEntry`. Outside it, an exception would freeze the cluster. */
import { isNode, isTest, type RepositoryFile, type SourceFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

function hasCall(root: SyntaxNode): boolean {
  let isFound = false;
  walk(root, ({ type }) => {
    isFound ||= type === 'CallExpression';
  });
  return isFound;
}

function eagerDrafts({ root }: SourceFile): readonly SyntaxNode[] {
  const drafts: SyntaxNode[] = [];
  walk(root, ({ type, callee, arguments: given }) => {
    if (type !== 'CallExpression' || !isNode(callee) || !/^write(Entry|Trigger)$/.test(String(callee.name))) return;
    const draft = (given as SyntaxNode[])[2];
    if (draft && draft.type !== 'ArrowFunctionExpression' && hasCall(draft)) drafts.push(draft);
  });
  return drafts;
}

export function lazyEvents({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !path.startsWith('packages/crm/src/replicated/')) return [];
  return eagerDrafts(source).map(({ start }) => ({
    path,
    line: source.lineAt(start),
    rule: 'lazy-events',
    message: 'this event is built by calls that could throw',
    remedy: 'Pass a function that returns the event.',
  }));
}
