import type { Warning } from '@nyx/contract';
import { ERROR_CATALOGUE, type NyxErrorCode, translated } from '@nyx/foundation';

/** Creates a warning. The remedy defaults to the one that the error catalog has for the code. */
export const warning = (code: NyxErrorCode, message: string, remedy?: string): Warning => ({
  code,
  message,
  remedy: remedy ?? translated(ERROR_CATALOGUE[code].remedy),
});
