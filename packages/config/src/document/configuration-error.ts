/** A validation error or warning, with its position in the file and its fix. `render-error.ts` formats it. */
import type { NyxErrorCode } from '@nyx/foundation';

/** The codes of configuration errors and warnings. */
export type ConfigurationErrorCode = Extract<NyxErrorCode, `NYX_CONFIG_${string}`>;

export interface ConfigurationError {
  /** A configuration with only warnings can still be used. */
  readonly severity: 'error' | 'warning';
  readonly code: ConfigurationErrorCode;
  /** The file name, or a description of where the configuration came from. */
  readonly file: string;
  /** The line number, starting at 1. */
  readonly line: number;
  /** The column in characters, starting at 1. */
  readonly column: number;
  /** The problem, as one sentence without a final period. */
  readonly message: string;
  /** The allowed values, or `null` if the message needs no such list. */
  readonly allowed: string | null;
  /** How to fix the problem. */
  readonly remedy: string;
  /** A shell command that fixes the problem on the checked host, or `null` if there is none. */
  readonly command: string | null;
  /** The full text for display: position, message, the marked source line, the allowed values and the fix. */
  readonly rendered: string;
}
