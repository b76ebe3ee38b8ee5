/** Tests how the result of a timed-out operation is interpreted. */
import { expect, it } from 'vitest';
import { changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const TIMED_OUT = 2;
const after = (operation: string, code: number, intervalMs = 0): readonly string[] =>
  changesOf(
    smallCib({
      nodes: ['n1'],
      options: { 'start-failure-is-fatal': 'false' },
      resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
      history: {
        n1: did('web', [
          PROBED,
          STARTED,
          {
            operation,
            code,
            expected: operation === 'monitor' && intervalMs === 0 ? 7 : 0,
            intervalMs,
            status: TIMED_OUT,
          },
        ]),
      },
    }),
  );

it.each([0, 5, 7, 8])('treats a timed-out operation as failed even with exit code %i', (code) => {
  expect(after('monitor', code, 10_000)).toEqual(['Recover web n1']);
  expect(after('start', code)).toEqual(['Recover web n1']);
});

it('stops the resource after a timed-out probe, even if its exit code is "not installed"', () => {
  const probed = { ...PROBED, code: 5, status: TIMED_OUT };
  const resources = '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>';
  expect(changesOf(smallCib({ nodes: ['n1', 'n2'], resources, history: { n1: did('web', [probed]) } }))).toEqual([
    'Recover web n1',
  ]);
});
