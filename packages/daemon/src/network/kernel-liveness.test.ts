import { describe, expect, it } from 'vitest';
import { KernelLiveness, type ProbeResult } from './kernel-liveness.ts';

const on = (way: string, outcome: ProbeResult['outcome'], tookMs = 1): ProbeResult => ({ way, outcome, tookMs });
const thrice = (asked: ProbeResult): readonly ProbeResult[] => [asked, asked, asked];

function judged(asked: readonly ProbeResult[]): string {
  const liveness = new KernelLiveness();
  liveness.learn([on('link 0', 'answered'), on('link 1', 'answered'), on('behind a firewall', 'nothing')]);
  return liveness.judge(asked);
}

describe('the kernel liveness probe', () => {
  it.each<[string, readonly ProbeResult[], string]>([
    [
      'reports a host as alive after one reply on any path',
      [...thrice(on('link 0', 'nothing')), on('new', 'answered')],
      'answers',
    ],
    ['reports a host as silent if it stops replying on a known path', thrice(on('link 0', 'nothing')), 'silent'],
    ['is inconclusive on a path that has never had a reply', thrice(on('behind a firewall', 'nothing')), 'unknown'],
    ['is inconclusive if the probes could not be sent', thrice(on('link 0', 'impossible')), 'unknown'],
    ['is inconclusive after only two probes', [on('link 0', 'nothing'), on('link 1', 'nothing')], 'unknown'],
  ])('%s', (_, asked, expected) => {
    expect(judged(asked)).toBe(expected);
  });

  it('waits longer on slow paths, within limits', () => {
    const liveness = new KernelLiveness();
    liveness.learn([on('near', 'answered', 0.2), on('far', 'answered', 60), on('farther', 'answered', 5000)]);
    expect(['near', 'far', 'farther'].map((way) => liveness.waitMs([way]))).toEqual([20, 240, 400]);
  });
});
