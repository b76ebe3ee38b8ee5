/** A step of the release gate or of a scheduled check. */

export interface Step {
  /** Lower-case words, joined by hyphens. Selects the step on the command line, and names its files. */
  readonly name: string;
  /** The estimated duration on an idle machine with two cores. */
  readonly minutes: number;
  /** A command line for `sh`. It exits with 3 if this machine lacks a prerequisite, and names that on its last line. */
  readonly command: string;
  /** Matches the output line with which a program that has no such exit status reports a missing prerequisite. */
  readonly unavailable?: RegExp;
  /** Matches the names of the test files in which Vitest may skip tests. The result still lists them. */
  readonly maySkip?: RegExp;
  /** The Debian packages that the step needs besides the lab's software. */
  readonly packages?: readonly string[];
}

export const step = (name: string, minutes: number, command: string): Step => ({ name, minutes, command });

const WITH_EXTERNAL_CASES = /^(conformance|explanations|plan-properties|questions)\.test\.ts$/;

/** Lets a test suite pass on a machine without the external cases, which the repository cannot provide. */
export const suite = (tests: Step): Step =>
  process.env.NYX_TEST_CASES ? tests : { ...tests, maySkip: WITH_EXTERNAL_CASES };

export const minutesOf = (steps: readonly Step[]): number => steps.reduce((sum, { minutes }) => sum + minutes, 0);

/** True if `selection` is the name of the step, its first words, or `all`. */
export const isSelectedBy = ({ name }: Step, selection: string): boolean =>
  selection === 'all' || `${name}-`.startsWith(`${selection}-`);
