import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isoTime } from '../state/writer.ts';

test('isoTime matches Date.toISOString from 1970 to 2200', () => {
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 7_258_118_400_000 }), (epochMs) => {
      expect(isoTime(epochMs)).toBe(new Date(epochMs).toISOString());
    }),
  );
});
