/**
 * Forbids import cycles, even through type-only imports. A file in a cycle cannot be understood, tested or moved
 * without the others.
 */
import { posix } from 'node:path';
import { moduleReferences, type RepositoryFile, type SourceFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** Known cycles that still have to be removed, each identified by its alphabetically first file. */
const KNOWN: readonly string[] = ['packages/simulator/src/checkers/checker.ts'];

interface Import {
  readonly path: string;
  readonly line: number;
}

export function importCycles(files: readonly RepositoryFile[]): readonly Violation[] {
  const sources = new Map(files.flatMap(({ path, source }) => (source ? [[path, source] as const] : [])));
  const imports = new Map([...sources].map(([path, source]) => [path, importsOf(source, sources)]));
  const reported = new Set<string>();
  return [...imports.keys()].sort().flatMap((path) => {
    const cycle = reported.has(path) ? null : shortestCycle(imports, path);
    const first = cycle?.[0];
    if (!cycle || !first) return [];
    for (const each of cycle) reported.add(each.path);
    if (KNOWN.includes(path)) return [];
    return [
      {
        path,
        line: first.line,
        rule: 'import-cycles',
        message: `the file is part of an import cycle: ${cycle.map((each) => each.path).join(' -> ')}`,
        remedy: 'Move the shared code into a file that imports neither side, or merge files that cover one subject.',
      },
    ];
  });
}

function importsOf(source: SourceFile, sources: ReadonlyMap<string, SourceFile>): readonly Import[] {
  return moduleReferences(source).flatMap(({ specifier, offset }) => {
    const path = posix.join(posix.dirname(source.path), specifier);
    return specifier.startsWith('.') && sources.has(path) ? [{ path, line: source.lineAt(offset) }] : [];
  });
}

/** Returns the shortest chain of imports from `start` back to itself, or `null` if there is none. */
function shortestCycle(imports: ReadonlyMap<string, readonly Import[]>, start: string): readonly Import[] | null {
  const seen = new Set<string>();
  let ways: readonly (readonly Import[])[] = [[]];
  while (ways.length > 0) {
    const longer: (readonly Import[])[] = [];
    for (const way of ways) {
      for (const next of imports.get(way.at(-1)?.path ?? start) ?? []) {
        if (next.path === start) return [...way, next];
        if (seen.has(next.path)) continue;
        seen.add(next.path);
        longer.push([...way, next]);
      }
    }
    ways = longer;
  }
  return null;
}
