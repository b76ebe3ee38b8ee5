import type { Warning } from '@nyx/contract';
import { defaultRemedy, type NyxErrorCode } from '@nyx/foundation';

/** Creates a warning. The remedy defaults to the one that the error catalog has for the code. */
export const warning = (code: NyxErrorCode, message: string, remedy?: string): Warning => ({
  code,
  message,
  remedy: remedy ?? defaultRemedy(code),
});
