import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { nearestWord } from './nearest.ts';

const KEYS = ['agent', 'targets', 'parameters', 'timeout', 'plugs'];

describe('nearestWord', () => {
  test.each([
    ['agnet', 'agent'],
    ['agen', 'agent'],
    ['agentt', 'agent'],
    ['tergets', 'targets'],
    ['Timeout', 'timeout'],
    ['paramters', 'parameters'],
    ['plug', 'plugs'],
  ])('corrects the typo %s to %s', (word, meant) => {
    expect(nearestWord(word, KEYS)).toBe(meant);
  });

  test.each(['x', 'stickiness', '', 'node'])('suggests nothing for the unrelated word %j', (word) => {
    expect(nearestWord(word, KEYS)).toBeNull();
  });

  test('does not suggest one single letter for another', () => {
    expect(nearestWord('x', ['y'])).toBeNull();
  });

  test('picks the first of equally close words', () => {
    expect(nearestWord('cat', ['bat', 'rat'])).toBe('bat');
  });

  test('returns a known word unchanged, whatever the other known words are', () => {
    fc.assert(
      fc.property(fc.array(fc.string({ minLength: 1 })), fc.string({ minLength: 1 }), (others, word) => {
        const nearest = nearestWord(word, [word, ...others]);
        expect(nearest).toBe(word);
      }),
    );
  });

  test('only suggests known words', () => {
    fc.assert(
      fc.property(fc.string(), fc.array(fc.string()), (word, known) => {
        const nearest = nearestWord(word, known);
        expect(nearest === null || known.includes(nearest)).toBe(true);
      }),
    );
  });
});
