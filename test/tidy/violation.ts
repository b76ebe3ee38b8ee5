/** A violation of a repository rule. */

export interface Violation {
  /** The path relative to the repository root. */
  readonly path: string;
  /** The 1-based line number. */
  readonly line: number;
  /** The name of the rule, which is also the name of its file. */
  readonly rule: string;
  /** The problem, in one sentence. */
  readonly message: string;
  /** How to fix the problem. */
  readonly remedy: string;
}

/** Formats a violation as one `path:line:` line, which editors and terminals turn into a link. */
export const showViolation = ({ path, line, rule, message, remedy }: Violation): string =>
  `${path}:${line}: ${rule}: ${message}. ${remedy}`;
