/**
 * Starts the slowest test files first, so that a run does not end with one long file and idle workers. Vitest does this
 * only within a project, and only with timings from an earlier run, which a CI machine does not have.
 */
import { join, relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { minutesOfFile, partsOf, testsOfChange } from './slow-parts.ts';

const pathOf = ({ moduleId }: TestSpecification): string => relative(join(import.meta.dirname, '..'), moduleId);

const groupOf = ({ project }: TestSpecification): number => project.config.sequence.groupOrder;

export class LongestFirst extends BaseSequencer {
  /** Selects one part, and the tests of the paths in `NYX_TEST_CHANGED`, which has one path on each line. */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? { index: 1, count: 1 };
    const paths = files.map(pathOf);
    const part = partsOf(paths, count)[index - 1] ?? [];
    const others = paths.filter((path) => !part.includes(path));
    const { added, omitted } = testsOfChange(others, process.env.NYX_TEST_CHANGED?.split('\n') ?? []);
    if (added.length > 0) this.ctx.logger.log(`Added for this change: ${added.join(' ')}`);
    if (omitted.length > 0) this.ctx.logger.log(`No time for these. Run: pnpm test slow ${omitted.join(' ')}`);
    return files.filter((file) => [...part, ...added].includes(pathOf(file)));
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return sorted.toSorted(
      (one, other) => groupOf(one) - groupOf(other) || minutesOfFile(pathOf(other)) - minutesOfFile(pathOf(one)),
    );
  }
}
