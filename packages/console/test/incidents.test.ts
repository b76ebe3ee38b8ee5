/** Tests the grouping of events into incidents, and the splitting of an outage into phases. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { incidentsOf, isRoutine } from '../src/model/incidents.ts';
import { reportOf } from '../src/texts/incidents.ts';
import { entry, failover } from './pictures.ts';

it('groups a failover into one incident with its phases and downtime', () => {
  const [incident, ...others] = incidentsOf(failover);
  expect(others).toEqual([]);
  expect(incident?.entries).toEqual(failover);
  expect(incident).toMatchObject({ downtimeMs: 350, isEstimated: true });
  expect(incident?.parts.map(({ kind, subject, durationMs }) => [kind, subject, durationMs])).toEqual([
    ['detection', 'alpha', 200],
    ['fencing', 'alpha', 50],
    ['operation', 'disk', 30],
    ['operation', 'web', 70],
  ]);
});

it('starts a new incident at an event without a cause, and lists the newest first', () => {
  const later = entry(20, 90_000, 'command', { message: 'alpha is no longer in standby' });
  expect(incidentsOf([...failover, later]).map(({ first }) => first.seq)).toEqual([20, 1]);
});

it('reports a full cluster restart as a separate outage with unknown downtime', () => {
  const back = entry(23, 32_000, 'service-back', { data: { awayMs: null } });
  const again = [
    entry(20, 20_000, 'quorum', { data: { fromDisk: true } }),
    entry(21, 21_000, 'node-joined', { cause: 20 }),
    entry(22, 22_000, 'operation-finished', { cause: 21, data: { operation: 'start' } }),
    back,
  ];
  expect(incidentsOf([...failover, ...again])).toMatchObject([
    { entries: again, isOutage: true, downtimeMs: null, parts: [] },
    { entries: failover, isOutage: true, downtimeMs: 350 },
  ]);
  expect(incidentsOf([back])).toMatchObject([{ isOutage: true }]);
});

it('the text report has the downtime and phases before the events', () => {
  expect(incidentsOf(failover).map(reportOf).join().split('\n').slice(0, 7)).toEqual([
    'down for about 350 ms',
    '  detection: 200 ms',
    '  fencing: 50 ms',
    '  disk: 30 ms',
    '  web: 70 ms',
    '',
    '2026-12-21T03:00:00.000Z     +0 ms  node-lost 1',
  ]);
});

it('puts every event in exactly one incident, except for standalone routine events', () => {
  const journal = fc
    .array(fc.record({ kind: fc.constantFrom('failure', 'settled', 'command', 'link-down'), back: fc.nat(5) }))
    .map((drawn) =>
      drawn.map(({ kind, back }, index) =>
        entry(index + 1, index * 20_000, kind, { cause: back === 0 ? null : index + 1 - back }),
      ),
    );
  fc.assert(
    fc.property(journal, (entries) => {
      const grouped = incidentsOf(entries).flatMap((incident) => incident.entries.map(({ seq }) => seq));
      expect(new Set(grouped).size).toBe(grouped.length);
      const missing = entries.filter(({ seq }) => !grouped.includes(seq));
      expect(missing.every(({ kind }) => kind === 'settled' || kind === 'link-down')).toBe(true);
    }),
  );
});

it('hides routine and redundant events by default', () => {
  expect(failover.filter((each) => !isRoutine(each)).map(({ seq }) => seq)).toEqual([1, 3, 5, 7, 8, 10]);
});
