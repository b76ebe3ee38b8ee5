/** Tests the order in which waiting requests proceed. */
import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { FairQueue } from './fair-queue.ts';

it('serves clients in turn, and skips aborted requests', async () => {
  const queue = new FairQueue(1);
  const served: string[] = [];
  const turns = ['flood', 'flood', 'flood', 'flood', 'aborted', 'operator'].map((client) => {
    const response = new EventEmitter();
    const turn = queue.turn(client, response).then(() => served.push(client));
    if (client === 'aborted') response.emit('close');
    return turn;
  });
  await Promise.allSettled(turns);
  expect(served).toEqual(['flood', 'flood', 'operator', 'flood', 'flood']);
});
