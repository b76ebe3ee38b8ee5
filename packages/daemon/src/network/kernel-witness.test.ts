import { describe, expect, it } from 'vitest';
import { type Asked, KernelWitness } from './kernel-witness.ts';

const on = (way: string, outcome: Asked['outcome'], tookMs = 1): Asked => ({ way, outcome, tookMs });
const thrice = (asked: Asked): readonly Asked[] => [asked, asked, asked];

function judged(asked: readonly Asked[]): string {
  const witness = new KernelWitness();
  witness.learn([on('link 0', 'answered'), on('link 1', 'answered'), on('behind a firewall', 'nothing')]);
  return witness.judge(asked);
}

describe('a kernel', () => {
  it.each<[string, readonly Asked[], string]>([
    [
      'that answers once, on whatever way, lives',
      [...thrice(on('link 0', 'nothing')), on('new', 'answered')],
      'answers',
    ],
    ['is silent that has answered there before', thrice(on('link 0', 'nothing')), 'silent'],
    ['may be alive where a firewall drops what it is asked', thrice(on('behind a firewall', 'nothing')), 'unknown'],
    ['may be alive where nothing left this host', thrice(on('link 0', 'impossible')), 'unknown'],
    ['may be alive after two questions', [on('link 0', 'nothing'), on('link 1', 'nothing')], 'unknown'],
  ])('%s', (_, asked, expected) => {
    expect(judged(asked)).toBe(expected);
  });

  it('is given more time where answers are slow, within bounds', () => {
    const witness = new KernelWitness();
    witness.learn([on('near', 'answered', 0.2), on('far', 'answered', 60), on('farther', 'answered', 5000)]);
    expect(['near', 'far', 'farther'].map((way) => witness.waitMs([way]))).toEqual([20, 240, 400]);
  });
});
