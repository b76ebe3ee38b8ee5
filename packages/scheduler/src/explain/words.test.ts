/** Tests the descriptions of operation results. */
import { describe, expect, it } from 'vitest';
import { resultWords } from '../history/result-words.ts';

describe('the result of an operation', () => {
  it.each([
    [7, undefined, 'not running'],
    [7, 'not running', 'not running'],
    [7, 'not running: no such address', 'not running: no such address'],
    [1, 'the port is taken', 'exit code 1, “the port is taken”'],
  ])('exit code %i with the reason %j', (exitCode, exitReason, words) => {
    const result = { status: 'done', exitCode, expectedExitCode: 0, ...(exitReason ? { exitReason } : {}) } as const;
    expect(resultWords(result)).toBe(words);
  });
});
