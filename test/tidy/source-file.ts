/**
 * Represents a repository file and, for TypeScript, its syntax tree.
 *
 * The tree is walked as plain data, so that a rule only has to name the node types that it checks.
 */
import { type Comment, parseSync } from 'oxc-parser';

/** A node of a syntax tree (ESTree with TypeScript's additions). */
export interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [property: string]: unknown;
}

export interface SourceFile {
  /** The path relative to the repository root, with `/` as the separator. */
  readonly path: string;
  readonly text: string;
  readonly root: SyntaxNode;
  readonly comments: readonly Comment[];
  /** Returns the 1-based line number of a character offset. */
  lineAt(offset: number): number;
}

/** Any file in the repository. `source` is `null` unless the file is TypeScript source code. */
export interface RepositoryFile {
  readonly path: string;
  readonly text: string;
  readonly source: SourceFile | null;
}

export function parseSource(path: string, text: string): SourceFile {
  const { program, comments, errors } = parseSync(path, text);
  const [error] = errors;
  if (error) throw new Error(`${path} cannot be parsed: ${error.message}`);
  const lineStarts = [0];
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lineStarts.push(at + 1);
  return {
    path,
    text,
    root: program as unknown as SyntaxNode,
    comments,
    lineAt(offset) {
      const next = lineStarts.findIndex((start) => start > offset);
      return next === -1 ? lineStarts.length : next;
    },
  };
}

export const isNode = (value: unknown): value is SyntaxNode =>
  typeof value === 'object' && value !== null && typeof (value as { type?: unknown }).type === 'string';

/** Calls `visit` for every node, parents first. `property` is the key under which the parent holds the node. */
export function walk(
  node: SyntaxNode,
  visit: (node: SyntaxNode, parent: SyntaxNode | null, property: string) => void,
  parent: SyntaxNode | null = null,
  property = '',
): void {
  visit(node, parent, property);
  for (const [key, value] of Object.entries(node)) {
    if (isNode(value)) walk(value, visit, node, key);
    else if (Array.isArray(value)) for (const item of value) if (isNode(item)) walk(item, visit, node, key);
  }
}

/** True for test files and test support code. */
export const isTest = (path: string): boolean =>
  path.endsWith('.test.ts') || /^packages\/[^/]+\/test\//.test(path) || path.startsWith('test/');

/**
 * True for core code, which makes decisions but performs no I/O: it may not use clocks, random numbers, promises or
 * Node.js APIs.
 */
export const isCore = (path: string): boolean =>
  !path.endsWith('.test.ts') &&
  (/^packages\/[^/]+\/src\/(.*\/)?(core|protobuf|protocol)\//.test(path) ||
    path.startsWith('packages/scheduler/src/') ||
    /^packages\/config\/src\/(?!editing\/)/.test(path) ||
    /^packages\/crm\/src\/(?!(agent-programs|history|io|query-worker|storage)\/|(core|environment|index|ports)\.ts)/.test(
      path,
    ));

/** A reference to a module in an import statement, a re-export or an `import()`. */
export interface ModuleReference {
  readonly specifier: string;
  readonly offset: number;
  readonly typeOnly: boolean;
}

export function moduleReferences({ root }: SourceFile): readonly ModuleReference[] {
  const found: ModuleReference[] = [];
  walk(root, (node) => {
    if (!/^(Import|ExportNamed|ExportAll)(Declaration|Expression)$|^TSImportType$/.test(node.type)) return;
    const specifier = isNode(node.source) ? node.source.value : null;
    const kind = node.importKind ?? node.exportKind;
    const typeOnly = kind === 'type' || node.type === 'TSImportType';
    if (typeof specifier === 'string') found.push({ specifier, offset: node.start, typeOnly });
  });
  return found;
}
