/**
 * Starts the slowest test files first, so that a run does not end with one long file and idle workers. Vitest does this
 * only within a project, and only with timings from an earlier run, which a CI machine does not have.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** This file has a rotation of its own, so it is in no part of `--shard`. */
const RECIPES = 'namespaces/recipes';

/** Path suffixes of the slowest test files, in start order. */
const LONGEST = [
  'agents/test/builtin-parity',
  'simulator/test/seeds',
  'simulator/test/cluster-scripts',
  RECIPES,
  'namespaces/troubleshooting',
  'namespaces/console',
  'namespaces/host-faults',
  'namespaces/tour',
  'namespaces/ansible',
  'namespaces/upgrade',
  'namespaces/console-large',
  'namespaces/patching',
  'namespaces/hosts',
  'namespaces/getting-started',
  'namespaces/joining',
  'namespaces/replacing',
  'namespaces/console-reference',
  'namespaces/console-tasks',
  'namespaces/pending-settings',
  'namespaces/doctor',
  'namespaces/witness-guide',
  'namespaces/vm-cluster',
  'namespaces/package',
  'namespaces/package-metadata',
  'namespaces/unit-stops',
  'namespaces/applications',
  'namespaces/former-node',
  'namespaces/adoption',
  'namespaces/clones',
  'namespaces/report',
  'namespaces/failover',
  'api/test/sessions',
  'cli/test/automation',
  'cli/test/commands',
  'tidy/tidy',
  'agent-programs/replication',
];

function rankOf({ moduleId }: TestSpecification): number {
  const rank = LONGEST.findIndex((path) => moduleId.endsWith(`/${path}.test.ts`));
  return rank === -1 ? LONGEST.length : rank;
}

const groupOf = ({ project }: TestSpecification): number => project.config.sequence.groupOrder;

export class LongestFirst extends BaseSequencer {
  /** Deals the files out in turn, longest first, so that the parts of `--shard` take about equally long. */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? { index: 1, count: 1 };
    return files
      .toSorted((one, other) => rankOf(one) - rankOf(other) || (one.moduleId < other.moduleId ? -1 : 1))
      .filter(({ moduleId }) => !moduleId.endsWith(`/${RECIPES}.test.ts`))
      .filter((_, at) => at % count === index - 1);
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return sorted.toSorted((one, other) => groupOf(one) - groupOf(other) || rankOf(one) - rankOf(other));
  }
}
