import { describe, expect, it } from 'vitest';
import { UnreadEvents } from './event-queue.ts';

async function all<Event>(queue: UnreadEvents<Event>): Promise<Event[]> {
  const events: Event[] = [];
  for await (const event of queue) events.push(event);
  return events;
}

describe('an event queue', () => {
  it('yields events pushed before and during iteration in order, then ends', async () => {
    const queue = new UnreadEvents<number>();
    for (let number = 0; number < 1000; number += 1) queue.push(number);
    const reading = all(queue);
    await Promise.resolve();
    queue.push(1000);
    queue.end();
    queue.push(1001);
    expect(await reading).toEqual(Array.from({ length: 1001 }, (_, number) => number));
    expect(queue.length).toBe(0);
  });

  it('throws the error only after the last event', async () => {
    const queue = new UnreadEvents<string>();
    queue.push('last');
    queue.end(new Error('gone'));
    const iterator = queue[Symbol.asyncIterator]();
    expect(await iterator.next()).toEqual({ value: 'last', done: false });
    await expect(iterator.next()).rejects.toThrow('gone');
  });

  it('notifies its owner of each read, and discards events once the reader stops', async () => {
    let taken = 0;
    const queue = new UnreadEvents<number>(() => {
      taken += 1;
    });
    for (let number = 0; number < 10; number += 1) queue.push(number);
    for await (const number of queue) if (number === 2) break;
    expect(taken).toBe(4);
    expect(queue.isEnded).toBe(true);
    queue.push(11);
    expect(queue.length).toBe(0);
  });
});
