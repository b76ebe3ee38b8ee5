/**
 * Requires exported names to be unique across packages, so that a name means the same thing everywhere. A package may
 * still import and re-export another package's declaration.
 */
import { isNode, isTest, type RepositoryFile, type SourceFile, type SyntaxNode } from '../source-file.ts';
import type { Violation } from '../violation.ts';

interface Declaration {
  readonly name: string;
  readonly path: string;
  readonly line: number;
  readonly home: string;
}

export function sharedNames(files: readonly RepositoryFile[]): readonly Violation[] {
  const first = new Map<string, Declaration>();
  return files.flatMap(({ source }) => {
    const home = /^packages\/([^/]+)\/src\//.exec(source?.path ?? '')?.[1];
    if (!source || home === undefined || isTest(source.path)) return [];
    return exportedDeclarations(source, home).flatMap((declaration) => {
      const known = first.get(declaration.name);
      if (!known) first.set(declaration.name, declaration);
      if (!known || known.home === home) return [];
      const { name, path, line } = declaration;
      return [
        {
          path,
          line,
          rule: 'shared-names',
          message: `${name} is also exported by ${known.path}`,
          remedy: 'Import the existing declaration if it is the same thing. Otherwise rename one of them.',
        },
      ];
    });
  });
}

function exportedDeclarations(source: SourceFile, home: string): readonly Declaration[] {
  const statements = source.root.body as readonly SyntaxNode[];
  return statements.flatMap(({ type, declaration }) => {
    if (type !== 'ExportNamedDeclaration' || !isNode(declaration)) return [];
    const named = Array.isArray(declaration.declarations) ? (declaration.declarations as unknown[]) : [declaration];
    return named.flatMap((each) =>
      isNode(each) && isNode(each.id) && typeof each.id.name === 'string'
        ? [{ name: each.id.name, path: source.path, line: source.lineAt(each.start), home }]
        : [],
    );
  });
}
