/**
 * Starts the longest test files first, so that a run does not end with one long file and idle workers. Vitest does that by itself only
 * where it has the times of an earlier run, and a CI machine has none.
 */
import { basename } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The files of `test/namespaces` that take longest, in descending order. */
const LONGEST = ['console', 'host-faults', 'hosts', 'tour', 'first-hour', 'joining', 'doctor', 'adoption', 'clones'];

function rankOf({ project, moduleId }: TestSpecification): number {
  if (project.name !== 'namespaces') return -1;
  const rank = LONGEST.indexOf(basename(moduleId, '.test.ts'));
  return rank === -1 ? LONGEST.length : rank;
}

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((one, other) => rankOf(one) - rankOf(other));
  }
}
