/**
 * Bundles `nyxctl`: `node deploy/build/nyxctl.ts DIRECTORY VERSION METAFILE`. METAFILE receives the list of inputs, in
 * esbuild's format.
 *
 * A query spends most of its time loading code. So the everyday queries are in one file with exactly the code that they
 * import, which esbuild's splitting cannot produce. The format is CommonJS, because an `import` of a built-in module reads
 * all its exports, and their getters load further modules.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CodeSplittingGroup, type OutputChunk, type OutputOptions, rolldown } from 'rolldown';

const SOURCES = join(import.meta.dirname, '..', '..', 'packages', 'cli', 'src');
const QUERIES = ['status', 'why', 'listings', 'config-show', 'events'].map((name) =>
  join(SOURCES, 'commands', `${name}.ts`),
);
const PROGRAM = join(SOURCES, 'nyxctl.ts');

/** Returns the modules that are loaded together with `roots`. */
function modulesLoadedWith(roots: readonly string[], chunks: readonly OutputChunk[]): ReadonlySet<string> {
  const loaded = new Set(chunks.filter(({ moduleIds }) => roots.some((root) => moduleIds.includes(root))));
  for (const { imports } of loaded) for (const chunk of chunks) if (imports.includes(chunk.fileName)) loaded.add(chunk);
  return new Set([...loaded].flatMap(({ moduleIds }) => moduleIds));
}

/** Writes `nyxctl.cjs` and the files that it loads into `directory`, and returns their descriptions. */
export async function bundleNyxctl(directory: string, version: string): Promise<readonly OutputChunk[]> {
  await using bundle = await rolldown({
    input: PROGRAM,
    platform: 'node',
    preserveEntrySignatures: false,
    transform: { define: { NYX_BUILD_VERSION: JSON.stringify(version), 'import.meta.main': 'true' } },
    // An index only re-exports. Importing one function from it must not load the schemas of the whole package.
    treeshake: { moduleSideEffects: [{ test: /\/packages\/\w+\/src\/(client\/)?index\.ts$/, sideEffects: false }] },
    experimental: { chunkOptimization: { avoidRedundantChunkLoads: false } },
    checks: { ineffectiveDynamicImport: false },
  });
  const options: OutputOptions = {
    dir: directory,
    format: 'cjs',
    strict: true,
    dynamicImportInCjs: false,
    comments: { jsdoc: false },
    entryFileNames: '[name].cjs',
    chunkFileNames: 'nyxctl-[name]-[hash].cjs',
  };
  const split = (await bundle.generate(options)).output.filter((each) => each.type === 'chunk');
  const modules = modulesLoadedWith([PROGRAM, ...QUERIES], split);
  const queries: CodeSplittingGroup = {
    name: 'queries',
    test: (id) => modules.has(id),
    includeDependenciesRecursively: false,
  };
  const { output } = await bundle.write({ ...options, codeSplitting: { groups: [queries] } });
  return output.filter((each) => each.type === 'chunk');
}

if (import.meta.main) {
  const [directory = '', version = '', metafile = ''] = process.argv.slice(2);
  const inputs = (await bundleNyxctl(directory, version)).flatMap(({ moduleIds }) => moduleIds);
  writeFileSync(metafile, JSON.stringify({ inputs: Object.fromEntries(inputs.map((path) => [path, {}])) }));
}
