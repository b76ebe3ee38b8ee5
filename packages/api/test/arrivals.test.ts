/** Tests which event is given as the cause of a move. */
import type { JournalEntry, JournalKind } from '@nyx/contract';
import { expect, it } from 'vitest';
import { arrivalsOf } from '../src/http/arrivals.ts';
import { healthyStatus } from './statuses.ts';

it.each<[JournalKind[], string]>([
  [['node-lost', 'command'], 'node-lost'],
  [['node-lost', 'node-joined', 'command'], 'command'],
])('after %j, the cause of a move is the event %s', (kinds, cause) => {
  const { at, resources } = healthyStatus();
  const events = [...kinds, 'failover' as const].map(
    (kind, seq) =>
      ({
        seq,
        at,
        kind,
        message: kind,
        node: 'nyx-secondary',
        resource: null,
        cause: null,
        data: {},
        ...(kind === 'failover' && {
          resource: 'res_ip',
          cause: seq - 1,
          data: { from: 'nyx-secondary', to: 'nyx-primary' },
        }),
      }) as JournalEntry,
  );
  const members = resources.map((resource) => ({ ...resource, since: at }));
  expect(arrivalsOf(events, members)).toMatchObject([{ cause }]);
});
