import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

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

/**
 * One project a package, so that `vitest run --project crm` runs just that one. Tests lie beside the
 * source (`x.test.ts`) or, where they need files of their own, under the package's `test/`.
 * `tidy` checks the repository itself; `namespaces` drives real nodes and needs the lab.
 */
export default defineConfig({
  test: {
    // One more than processors: tests of agents, rings and processes mostly wait for them.
    maxWorkers: availableParallelism() + 1,
    reporters: ['default', './test/reporters/closing-line.ts'],
    projects: [
      ...packages.map((name) => ({
        test: {
          name,
          isolate,
          root: `packages/${name}`,
          setupFiles: [fileURLToPath(new URL('./test/property-seed.ts', import.meta.url))],
          include: ['src/**/*.test.ts', 'test/**/*.test.ts'],
          testTimeout: 60_000,
          hookTimeout: 60_000,
          expect: { poll: { timeout: 30_000 } },
        },
      })),
      { test: { name: 'tidy', isolate, root: 'test', include: ['tidy/**/*.test.ts'], testTimeout: 60_000 } },
      {
        test: {
          name: 'tools',
          isolate,
          root: 'tools',
          include: ['**/*.test.ts'],
          testTimeout: 60_000,
        },
      },
      {
        test: {
          name: 'namespaces',
          root: 'test',
          include: ['namespaces/**/*.test.ts'],
          testTimeout: 180_000,
          hookTimeout: 120_000,
          expect: { poll: { timeout: 120_000 } },
          fileParallelism: false,
          // Real nodes need the processors for themselves: they run after everything else.
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
