import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { LongestFirst } from './test/longest-first.ts';
import { OmittedFiles } from './test/reporters/omitted-files.ts';
import { omittedIn } from './test/suites.ts';

// Workers, and the threads and processes that tests start, inherit this. Without it each of them strips the types of the same modules again.
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, '.cache', 'compile');

const packages = [
  'foundation',
  'membership',
  'scheduler',
  'agents',
  'crm',
  'doctor',
  'api',
  'console',
  'cli',
  'daemon',
  'simulator',
];

/**
 * Files share their worker's modules: loading them anew for each file cost more than many a file itself. No module here has
 * state that one file could leave to the next, which the rule of the cores asks for anyway.
 */
const isolate = false;

type Settings = NonNullable<TestProjectInlineConfiguration['test']> & { readonly root: string };

/**
 * One project a package, so that `vitest run --project crm` runs just that one. Tests lie beside the
 * source (`x.test.ts`) or, where they need files of their own, under the package's `test/`.
 * `tidy` checks the repository itself; `namespaces` drives real nodes and needs the lab.
 */
const projects: readonly Settings[] = [
  ...packages.map((name) => ({
    name,
    isolate,
    root: `packages/${name}`,
    setupFiles: [join(import.meta.dirname, 'test', 'property-seed.ts')],
    include: ['src/**/*.test.ts', 'test/**/*.test.ts'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 30_000 } },
  })),
  { name: 'tidy', isolate, root: 'test', include: ['tidy/**/*.test.ts'], testTimeout: 60_000 },
  { name: 'tools', isolate, root: 'tools', include: ['**/*.test.ts'], testTimeout: 60_000 },
  {
    name: 'namespaces',
    root: 'test',
    include: ['namespaces/**/*.test.ts'],
    globalSetup: [join(import.meta.dirname, 'test', 'namespaces', 'global-setup.ts')],
    testTimeout: 180_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 120_000 } },
    // These files mostly wait, so several share the processors. They start after the other projects, which keep the processors busy.
    sequence: { groupOrder: 1 },
  },
];

/** Those of `files` that are in `directory`, relative to it. */
const below = (directory: string, files: readonly string[]): readonly string[] =>
  files.filter((file) => file.startsWith(`${directory}/`)).map((file) => file.slice(directory.length + 1));

/** `--mode quick` and `--mode slow` each run one suite of `test/suites.ts`. Without a mode, every test file runs. */
export default defineConfig(({ mode }) => {
  const omitted = omittedIn(mode);
  return {
    test: {
      // One more than processors: tests of agents, rings and processes mostly wait for them.
      maxWorkers: availableParallelism() + 1,
      sequence: { sequencer: LongestFirst },
      reporters: [
        'default',
        ...(mode === 'quick' ? [new OmittedFiles(omitted)] : []),
        './test/reporters/closing-line.ts',
      ],
      projects: projects.map((settings) => ({
        test: {
          ...settings,
          exclude: [...configDefaults.exclude, ...below(settings.root, omitted)],
          // Node imports the sources as it does in production. Vite's module runner would transform them again for each project and
          // turn every use of an import into a getter call, which slows the simulator down. `vi.mock` is not available this way.
          experimental: { viteModuleRunner: false, nodeLoader: false },
        },
      })),
    },
  };
});
