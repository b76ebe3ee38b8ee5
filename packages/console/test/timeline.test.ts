/** Tests the layout of timelines. */
import type { IncidentPhase } from '@nyx/contract';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { timelineOf } from '../src/model/timeline.ts';

const UNIT_MS = { ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };

it('draws every phase on the scale of the axis, in a limited number of lanes', () => {
  const time = fc.oneof(fc.nat(1000), fc.nat(100_000), fc.nat(1e9));
  fc.assert(
    fc.property(fc.array(fc.tuple(time, time), { minLength: 1, maxLength: 40, size: 'max' }), (periods) => {
      const phases = periods.map(
        ([startMs, lengthMs], index): IncidentPhase => ({
          kind: 'operation',
          operation: 'start',
          failed: false,
          subject: `resource-${index}`,
          service: `group-${index % 5}`,
          startedAt: new Date(startMs).toISOString(),
          endedAt: new Date(startMs + lengthMs).toISOString(),
        }),
      );
      const { lanes, ticks, unit, originMs } = timelineOf(phases, 0);
      const axisMs = ((ticks[1]?.value ?? 0) * UNIT_MS[unit]) / (ticks[1]?.position ?? 0);
      const bars = lanes.flatMap((lane) => lane.bars);
      expect([bars.length, lanes.length <= 10, ticks.length <= 5]).toEqual([phases.length, true, true]);
      for (const { phase, start, width } of bars) {
        expect(originMs + start * axisMs).toBeCloseTo(Date.parse(phase.startedAt));
        expect(originMs + (start + width) * axisMs).toBeCloseTo(Date.parse(phase.endedAt ?? ''));
      }
    }),
  );
});
