/** Tests which event is given as the cause of a move. */
import type { JournalEntry, JournalKind } from '@nyx/contract';
import { expect, it } from 'vitest';
import { arrivalsOf } from '../src/http/arrivals.ts';
import { healthyStatus } from './statuses.ts';

it('gives the recorded origin of a move as its cause, and not the trigger of the last plan', () => {
  const { at, resources } = healthyStatus();
  const kinds: JournalKind[] = ['failure', 'command', 'failover'];
  const move = { resource: 'res_ip', cause: 1, data: { from: 'nyx-secondary', to: 'nyx-primary', originSeq: 0 } };
  const events = kinds.map(
    (kind, seq) =>
      ({ seq, at, kind, message: kind, resource: null, data: {}, ...(kind === 'failover' && move) }) as JournalEntry,
  );
  const members = resources.map((resource) => ({ ...resource, since: at }));
  expect(arrivalsOf(events, members)).toMatchObject([{ cause: 'failure' }]);
});
