import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { LongestFirst } from './test/longest-first.ts';
import { OmittedFiles } from './test/reporters/omitted-files.ts';
import { omittedIn } from './test/suites.ts';

// Share Node's compile cache with test workers and their threads and child processes. Otherwise each one strips the
// types from the same modules again.
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, '.cache', 'compile');

const packages = [
  'foundation',
  'membership',
  'scheduler',
  'agents',
  'contract',
  'config',
  'crm',
  'import',
  'witness',
  'secrets',
  'doctor',
  'api',
  'report',
  'console',
  'cli',
  'daemon',
  'simulator',
];

/**
 * Test files in one worker share loaded modules, because reloading them took longer than many test files take to run.
 * This is safe because no module keeps state that could leak from one test file to the next.
 */
const SHARE_MODULES = { isolate: false };

/** Only ends a test that hangs. A test that starts several processes can take a minute on a busy machine. */
const TIMEOUT_MS = 180_000;

type Settings = NonNullable<TestProjectInlineConfiguration['test']> & { readonly root: string };

/**
 * One project per package, so that `vitest run --project crm` runs only that package. Tests are next to the source
 * (`x.test.ts`), or in the package's `test/` if they need supporting files. `tidy` checks the repository's conventions.
 * `recorded` opens the files of earlier releases. `namespaces` runs real nodes and needs the lab.
 */
const projects: readonly Settings[] = [
  ...packages.map((name) => ({
    name,
    ...SHARE_MODULES,
    root: `packages/${name}`,
    setupFiles: [
      join(import.meta.dirname, 'test', 'property-seed.ts'),
      ...(name === 'cli' ? [join(import.meta.dirname, 'packages', 'cli', 'test', 'command-marks.ts')] : []),
    ],
    include: ['src/**/*.test.ts', 'test/**/*.test.ts'],
    testTimeout: TIMEOUT_MS,
    hookTimeout: TIMEOUT_MS,
    expect: { poll: { timeout: 30_000 } },
  })),
  { name: 'tidy', ...SHARE_MODULES, root: 'test', include: ['tidy/**/*.test.ts'], testTimeout: TIMEOUT_MS },
  { name: 'recorded', ...SHARE_MODULES, root: 'test', include: ['recorded/*.test.ts'], testTimeout: TIMEOUT_MS },
  { name: 'model', root: 'test', include: ['model/*.test.ts'], testTimeout: 900_000, hookTimeout: 300_000 },
  { name: 'tools', ...SHARE_MODULES, root: 'tools', include: ['**/*.test.ts'], testTimeout: TIMEOUT_MS },
  {
    name: 'namespaces',
    root: 'test',
    include: ['namespaces/**/*.test.ts'],
    globalSetup: [join(import.meta.dirname, 'test', 'namespaces', 'support', 'global-setup.ts')],
    testTimeout: TIMEOUT_MS,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 120_000 } },
  },
];

/** Returns the files that are inside `directory`, as paths relative to it. */
const below = (directory: string, files: readonly string[]): readonly string[] =>
  files.filter((file) => file.startsWith(`${directory}/`)).map((file) => file.slice(directory.length + 1));

/** `--mode SUITE` runs one suite of `test/suites.ts`. Without a mode, every test file runs. */
export default defineConfig(({ mode }) => {
  const omitted = omittedIn(mode);
  return {
    test: {
      // One more worker than CPUs, because tests of agents, rings and processes spend most of their time waiting.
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
          // Tests with real nodes mostly wait, so several can share the CPUs. They start after the other projects, which
          // are CPU-bound. The quick suite has only one, and waiting for it alone would leave the CPUs idle.
          sequence: { groupOrder: settings.name === 'namespaces' && mode !== 'quick' ? 1 : 0 },
          // Node imports the sources as it does in production. Vite's module runner would transform them again for
          // each project and turn every use of an import into a getter call, which slows down the simulator. The cost
          // is that `vi.mock` is not available.
          experimental: { viteModuleRunner: false, nodeLoader: false },
        },
      })),
    },
  };
});
