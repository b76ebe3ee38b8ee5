/** A validation problem before it is formatted for display. */
import type { ConfigurationErrorCode } from './configuration-error.ts';

/** One error or warning. Its position is passed separately. */
export interface DocumentProblem {
  readonly code: ConfigurationErrorCode;
  /** The description of the problem, as one sentence without a final period. */
  readonly message: string;
  readonly allowed?: string | undefined;
  readonly remedy: string;
  /** A shell command that fixes the problem on the checked host, if there is one. */
  readonly command?: string | undefined;
  /** Whether the problem is an error or a warning. Defaults to `error`. */
  readonly severity?: 'error' | 'warning';
}
