/**
 * Prints `N passed, N failed[, N skipped]` as the very last line of a test run, after all other output.
 *
 * A module that fails to load, a failed suite hook and an error outside any test each count as one failed test. A run
 * that could not execute its tests therefore never looks successful.
 */
import type { Reporter, TestModule } from 'vitest/node';

type Failure = { readonly message?: string };

const MESSAGE_MAX = 400;

/** Formats a failure as one line, so that the tail of a long log lists every failure. */
const failureLine = (where: string, [first]: readonly Failure[]): string =>
  `FAILED ${where}: ${first?.message?.replace(/\s+/g, ' ').slice(0, MESSAGE_MAX)}\n`;

export default class ClosingLine implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const count = { passed: 0, skipped: 0 };
    const failures = unhandledErrors.map((error) => failureLine('outside of any test', [error as Failure]));
    for (const module of modules) {
      const file = module.relativeModuleId;
      for (const suite of [module, ...module.children.allSuites()])
        if (suite.errors().length > 0) failures.push(failureLine(file, suite.errors()));
      for (const test of module.children.allTests()) {
        const { state, errors = [] } = test.result();
        if (state === 'passed' || state === 'skipped') count[state] += 1;
        else failures.push(failureLine(`${file} > ${test.name}`, errors));
      }
    }
    const skipped = count.skipped > 0 ? `, ${count.skipped} skipped` : '';
    const closing = `${count.passed} passed, ${failures.length} failed${skipped}\n`;
    process.once('exit', () => process.stdout.write(`${failures.join('')}${closing}`));
  }
}
