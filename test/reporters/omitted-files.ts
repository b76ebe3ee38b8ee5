/**
 * After the summary of a run, lists the test files that `pnpm test` skips and only `pnpm test all` runs, one line per
 * directory.
 */
import { basename, dirname } from 'node:path';
import type { Reporter } from 'vitest/node';

export class OmittedFiles implements Reporter {
  readonly #files: readonly string[];

  /** `files` are relative to the repository. */
  constructor(files: readonly string[]) {
    this.#files = files;
  }

  onTestRunEnd(): void {
    const lines = [...Map.groupBy(this.#files, (file) => dirname(file))].map(
      ([directory, files]) => `  ${directory}: ${files.map((file) => basename(file, '.test.ts')).join(', ')}\n`,
    );
    process.stdout.write(`Only pnpm test all runs these ${this.#files.length} test files:\n${lines.join('')}\n`);
  }
}
