import { t } from '../language/message.ts';
import { ERROR_CATALOGUE, type NyxErrorCode } from './catalogue.ts';

/** Machine-readable details of an error. Must never contain a secret. */
export type NyxErrorData = Readonly<Record<string, string | number | boolean | null | readonly string[]>>;

export interface NyxErrorOptions {
  readonly data?: NyxErrorData;
  /** A more specific fix, which replaces the catalog's general remedy. */
  readonly remedy?: string;
  readonly cause?: unknown;
}

/** Returns the catalog's general remedy for a code, as a message. */
export const defaultRemedy = (code: NyxErrorCode): string => t([ERROR_CATALOGUE[code].remedy]);

/**
 * The error class for everything that Nyx reports to operators and programs.
 *
 * `message` states the problem and the affected object, and `remedy` the fix. The REST API and `nyxctl` show the same
 * `code`; `docs/reference/errors.md` lists all codes.
 */
export class NyxError extends Error {
  override readonly name = 'NyxError';
  readonly code: NyxErrorCode;
  readonly data: NyxErrorData;
  readonly remedy: string;

  constructor(code: NyxErrorCode, message: string, options: NyxErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = code;
    this.data = options.data ?? {};
    this.remedy = options.remedy ?? defaultRemedy(code);
  }
}

export const isNyxError = (value: unknown): value is NyxError => value instanceof NyxError;

/** Returns the message of a caught value, which need not be an `Error`. */
export const errorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));
