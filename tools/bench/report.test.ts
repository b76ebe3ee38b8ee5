import { describe, expect, it } from 'vitest';
import type { EventName, System } from './contender.ts';
import type { Figure } from './measure.ts';
import { summaryOf, tableOf } from './report.ts';

const figure = (contender: string, event: EventName, httpOutageMs: number, fault: string | null = null): Figure => ({
  contender,
  system: contender.split('-')[0] as System,
  event,
  run: 1,
  load: 1,
  httpOutageMs,
  pingOutageMs: httpOutageMs,
  parts: [],
  fault,
});

describe('the benchmark summary', () => {
  const figures = [
    figure('nyx-default', 'failover', 400),
    figure('nyx-default', 'failover', 600),
    figure('nyx-default', 'failover', 450),
    figure('pacemaker-default', 'failover', 9000),
    figure('keepalived-1s', 'failover', 3000),
    figure('nyx-default', 'link-cut', 12),
    figure('pacemaker-default', 'link-cut', 24),
  ];

  it("compares each median with Pacemaker's, except for a cut link, which causes no outage", () => {
    expect(tableOf(summaryOf({ figures, broken: [] }))).toEqual([
      ['', 'one link cut', 'power cut', 'load'],
      ['nyx-default', '12', '20x 450 (400-600)', '1'],
      ['pacemaker-default', '24', '1x 9000', '1'],
      ['keepalived-1s', '-', '3x 3000', '1'],
    ]);
  });

  it('compares a result only with Pacemaker on the same stack', () => {
    const others = [
      figure('nyx-drbd', 'failover', 10_000),
      figure('pacemaker-drbd', 'failover', 20_000),
      figure('nyx-ipmi', 'failover', 500),
    ];
    const { results } = summaryOf({ figures: [...figures, ...others], broken: [] });
    expect(results.slice(-3).map(({ pacemakerTakesTimes }) => pacemakerTakesTimes)).toEqual([2, 1, null]);
  });

  it('compares each target with the median', () => {
    const { promises } = summaryOf({ figures: [...figures, figure('nyx-fast', 'failover', 251)], broken: [] });
    expect(promises.map(({ contender, measuredMs, kept }) => [contender, measuredMs, kept])).toEqual([
      ['nyx-default', 450, true],
      ['nyx-fast', 251, false],
      ['nyx-default', 450, true],
    ]);
  });

  it.each([
    { what: 'a failed check of Nyx', fault: figure('nyx-fast', 'failover', 1, 'it ran twice'), ok: false },
    {
      what: 'a failed check of another product',
      fault: figure('pacemaker-default', 'failover', 1, 'no page'),
      ok: true,
    },
  ])('sets ok to $ok after $what', ({ fault, ok }) => {
    expect(summaryOf({ figures: [...figures, fault], broken: [] }).ok).toBe(ok);
  });

  it('counts an aborted run of Nyx as a failure', () => {
    const broken = [{ contender: 'nyx-default', system: 'nyx', run: 1, reason: 'no page' }] as const;
    expect(summaryOf({ figures, broken }).ok).toBe(false);
  });
});
