/**
 * Makes product code create and write files only through `@nyx/foundation/files`. The functions of `node:fs` follow links and
 * reuse existing files, so a local user could redirect root's writes or receive its secrets.
 */
import { isTest, moduleReferences, type RepositoryFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const PRODUCT = /^packages\/(?!foundation\/src\/files\/)[^/]+\/src\//;
const FILE_SYSTEM = /^(node:)?fs(\/promises)?$/;
/** `mkdtemp`, `rename`, `link` and `symlink` are allowed: they never reuse or follow an existing last component. */
const WRITERS =
  /^(writeFile|appendFile|copyFile|cp|mkdir|truncate|chmod|chown|(create)?WriteStream|Utf8Stream|promises|default)(Sync)?$/;
const READ_FLAGS = /^('r'|((constants\.)?O_(RDONLY|PATH|NONBLOCK|NOFOLLOW|DIRECTORY|EXCL)[\s|]*)+)$/;

export function fileCreation({ path, source, text }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !PRODUCT.test(path)) return [];
  const violations: Violation[] = [];
  const report = (offset: number, subject: string): void => {
    const message = `${subject} can write through a planted link`;
    const remedy = 'Use @nyx/foundation/files, and import only reading functions from node:fs, by name.';
    violations.push({ path, line: source.lineAt(offset), rule: 'file-creation', message, remedy });
  };
  const nameOf = (node: unknown): string => String((node as SyntaxNode | undefined)?.name ?? 'default');
  const references = moduleReferences(source).filter((each) => !each.typeOnly && FILE_SYSTEM.test(each.specifier));
  const openers = new Set<string>();
  walk(source.root, (node, parent) => {
    if (parent && node.source && references.some(({ offset }) => offset === node.start)) {
      if (node.type !== 'ImportDeclaration') return report(node.start, 'an indirect import of node:fs');
      for (const { imported, local, start } of node.specifiers as SyntaxNode[]) {
        if (WRITERS.test(nameOf(imported))) report(start, nameOf(local));
        if (/^open(Sync)?$/.test(nameOf(imported))) openers.add(nameOf(local));
      }
    }
    if (node.type !== 'CallExpression' || !openers.has(nameOf(node.callee))) return;
    const [, flags] = node.arguments as SyntaxNode[];
    if (flags && !READ_FLAGS.test(text.slice(flags.start, flags.end))) report(node.start, 'open with these flags');
  });
  return violations;
}
