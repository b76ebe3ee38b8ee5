/** Tests the grouping of events into incidents, and the splitting of an outage into phases. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { isPlain, storiesOf } from '../src/model/stories.ts';
import { reportOf } from '../src/texts/stories.ts';
import { entry, failover } from './pictures.ts';

it('tell a failover whole, with what it consists of and how long clients were without', () => {
  const [story, ...others] = storiesOf(failover);
  expect(others).toEqual([]);
  expect(story?.entries).toEqual(failover);
  expect(story).toMatchObject({ awayMs: 350, isEstimated: true });
  expect(story?.parts.map(({ kind, subject, durationMs }) => [kind, subject, durationMs])).toEqual([
    ['noticed', 'alpha', 200],
    ['isolated', 'alpha', 50],
    ['operation', 'disk', 30],
    ['operation', 'web', 70],
  ]);
});

it('begin anew with what nothing led to, the newest first', () => {
  const later = entry(20, 90_000, 'command', { message: 'alpha may run resources again' });
  expect(storiesOf([...failover, later]).map(({ first }) => first.seq)).toEqual([20, 1]);
});

it('tell of an outage of all nodes by itself, although nobody knows how long it was', () => {
  const back = entry(23, 32_000, 'service-back', { data: { awayMs: null } });
  const again = [
    entry(20, 20_000, 'quorum', { data: { fromDisk: true } }),
    entry(21, 21_000, 'node-joined', { cause: 20 }),
    entry(22, 22_000, 'operation-finished', { cause: 21, data: { operation: 'start' } }),
    back,
  ];
  expect(storiesOf([...failover, ...again])).toMatchObject([
    { entries: again, isOutage: true, awayMs: null, parts: [] },
    { entries: failover, isOutage: true, awayMs: 350 },
  ]);
  expect(storiesOf([back])).toMatchObject([{ isOutage: true }]);
});

it('are copied with how long the outage was and what that was spent on, before the steps', () => {
  expect(storiesOf(failover).map(reportOf).join().split('\n').slice(0, 7)).toEqual([
    'about 350 ms without the service',
    '  noticed: 200 ms',
    '  isolated: 50 ms',
    '  disk: 30 ms',
    '  web: 70 ms',
    '',
    '2026-12-21T03:00:00.000Z     +0 ms  node-lost 1',
  ]);
});

it('hold every entry once, whatever led to what, but for lone notes that nothing is left to do', () => {
  const journal = fc
    .array(fc.record({ kind: fc.constantFrom('failure', 'settled', 'command', 'link-down'), back: fc.nat(5) }))
    .map((drawn) =>
      drawn.map(({ kind, back }, index) =>
        entry(index + 1, index * 20_000, kind, { cause: back === 0 ? null : index + 1 - back }),
      ),
    );
  fc.assert(
    fc.property(journal, (entries) => {
      const told = storiesOf(entries).flatMap((story) => story.entries.map(({ seq }) => seq));
      expect(new Set(told).size).toBe(told.length);
      const missing = entries.filter(({ seq }) => !told.includes(seq));
      expect(missing.every(({ kind }) => kind === 'settled' || kind === 'link-down')).toBe(true);
    }),
  );
});

it('leave out what another entry says too', () => {
  expect(failover.filter((each) => !isPlain(each)).map(({ seq }) => seq)).toEqual([1, 3, 5, 7, 8, 10]);
});
