/** The code that safety depends on, and the tests that `pnpm mutate` runs against its mutants. */
import { globSync } from 'node:fs';
import { join } from 'node:path';

export const REPOSITORY = join(import.meta.dirname, '..', '..');

const CRM = 'packages/crm/src';

/** The source files of each subject, relative to the repository. Each is a path, or a folder followed by `*.ts`. */
export const SUBJECTS: Readonly<Record<string, readonly string[]>> = {
  authority: [
    `${CRM}/replicated/agreement/divergence.ts`,
    `${CRM}/replicated/agreement/primary-component.ts`,
    `${CRM}/replicated/rules/authority.ts`,
    `${CRM}/replicated/rules/durability.ts`,
    `${CRM}/replicated/rules/ownership.ts`,
    `${CRM}/replicated/rules/replacement.ts`,
  ],
  gates: [
    `${CRM}/dc/controller.ts`,
    `${CRM}/dc/cycle.ts`,
    `${CRM}/dc/cycle-memory.ts`,
    `${CRM}/dc/gates.ts`,
    `${CRM}/dc/settling.ts`,
    `${CRM}/replicated/rules/removal.ts`,
    `${CRM}/dc/planning/reprobe-waits.ts`,
    `${CRM}/replicated/rules/access.ts`,
    `${CRM}/replicated/rules/safety.ts`,
  ],
  fencing: [
    `${CRM}/dc/fencing/*.ts`,
    `${CRM}/member/fencing/holder-watch.ts`,
    `${CRM}/replicated/apply/nodes/fencing.ts`,
  ],
  instances: [
    `${CRM}/replicated/apply/instances/node-events.ts`,
    `${CRM}/replicated/apply/instances/operations.ts`,
    `${CRM}/replicated/apply/instances/results.ts`,
    `${CRM}/replicated/state/instance.ts`,
    `${CRM}/replicated/state/instance-queries.ts`,
  ],
  witness: [
    `${CRM}/health/exclusive.ts`,
    `${CRM}/member/witness/*.ts`,
    `${CRM}/replicated/apply/nodes/arbitration.ts`,
    `${CRM}/replicated/state/witness-terms.ts`,
  ],
  drbd: [`${CRM}/member/claim-review.ts`, `${CRM}/replicated/state/volume-standing.ts`],
  revocation: [
    `${CRM}/replicated/apply/commands/grants.ts`,
    `${CRM}/replicated/apply/commands/users.ts`,
    `${CRM}/replicated/merge-revocations.ts`,
    `${CRM}/replicated/state/access-history.ts`,
  ],
  agents: [
    'packages/agents/src/builtin/address-holder.ts',
    'packages/agents/src/builtin/filesystem-agent.ts',
    'packages/agents/src/builtin/ipaddr2-agent.ts',
    'packages/agents/src/builtin/mattermost-agent.ts',
    'packages/agents/src/builtin/network-place.ts',
    'packages/agents/src/builtin/nginx-agent.ts',
  ],
};

/**
 * The related tests. A mutant exists only in the test's own process, so tests of daemons cannot catch it. Do not add a
 * test in which an agent can send real signals: a mutant of the nginx agent would stop every nginx on the machine.
 */
const TESTS = [
  'packages/agents/src/builtin/*.test.ts',
  'packages/agents/test/modeled/*.test.ts',
  'packages/api/test/revocation.test.ts',
  'packages/crm/src/**/*.test.ts',
  'packages/crm/test/core/*.test.ts',
  'packages/crm/test/safety/*.test.ts',
  'packages/simulator/test/cluster-scripts.test.ts',
  'packages/simulator/test/managed/*.test.ts',
  'packages/simulator/test/replay/*.test.ts',
];

/** These tests take long, and check reports or costs instead of safety. */
const UNRELATED = [
  'acknowledgments',
  'alerts',
  'conditions',
  'dry-run',
  'history',
  'many-resources',
  'no-disturbance',
  'start-queue',
  'verdict',
].map((name) => `packages/simulator/test/managed/${name}.test.ts`);

/** Returns the matching files in sorted order. Throws if there are none, so that moved code cannot drop out unnoticed. */
export function filesMatching(pattern: string): readonly string[] {
  const files = globSync(pattern, { cwd: REPOSITORY });
  if (files.length === 0) throw new Error(`No file matches ${pattern}. Correct the list in tools/mutate/subjects.ts.`);
  return files.toSorted();
}

export interface SourceFile {
  readonly subject: string;
  readonly path: string;
}

/** Returns the files to mutate. Throws if a listed path is gone. */
export const sourceFiles = (): readonly SourceFile[] =>
  Object.entries(SUBJECTS).flatMap(([subject, patterns]) =>
    patterns
      .flatMap(filesMatching)
      .filter((path) => !path.endsWith('.test.ts'))
      .map((path) => ({ subject, path })),
  );

/** Returns the related test files. Throws if a listed path is gone. */
export function testFiles(): readonly string[] {
  const unrelated = UNRELATED.flatMap(filesMatching);
  return TESTS.flatMap(filesMatching).filter((path) => !unrelated.includes(path));
}
