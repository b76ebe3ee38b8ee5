/** Tests that every error code has an HTTP status and a complete problem document. */
import { ERROR_CATALOGUE, NyxError, type NyxErrorCode } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { problemOf, statusOfCode } from './problem.ts';

describe('every code in the error catalog', () => {
  it.each(Object.keys(ERROR_CATALOGUE) as NyxErrorCode[])(
    '%s has an HTTP error status and a complete problem document',
    (code) => {
      expect(statusOfCode(code)).toBeGreaterThanOrEqual(400);
      const error = new NyxError(code, 'This happened.');
      expect(problemOf(error, '/x')).toMatchObject({ code, detail: 'This happened.', remedy: error.remedy });
    },
  );
});
