import { describe, expect, it } from 'vitest';
import { TimerQueue } from './timer-queue.ts';

/** Creates a timer queue with a manual clock and a record of the timers that fired. */
function newQueue(): {
  queue: TimerQueue<string>;
  clock: { atMs: number; readings: number };
  fired: string[];
  taken: { count: number };
} {
  const clock = { atMs: 0, readings: 0 };
  const taken = { count: 0 };
  const fired: string[] = [];
  const queue = new TimerQueue<string>({
    clock: {
      nowMs: () => {
        clock.readings += 1;
        return clock.atMs;
      },
    },
    onFired: (timer) => fired.push(`${timer} after ${taken.count}`),
    datagramsTaken: () => taken.count,
  });
  return { queue, clock, fired, taken };
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Blocks the event loop until all Node.js timers are due, then lets them run. */
async function passTimers(): Promise<void> {
  const startMs = performance.now();
  while (performance.now() - startMs < 5);
  await turn();
}

/** Runs the event loop, receiving `perTurn` datagrams per iteration, until a timer fires or `turnsMax` is reached. */
async function turns(
  fixture: ReturnType<typeof newQueue>,
  perTurn: (turnsDone: number) => number,
  turnsMax: number,
): Promise<number> {
  let done = 0;
  while (fixture.fired.length === 0 && done < turnsMax) {
    fixture.taken.count += perTurn(done);
    done += 1;
    await turn();
  }
  return done;
}

describe('the timer queue', () => {
  it('fires each timer once in deadline order, honoring cancellation and rescheduling', async () => {
    const fixture = newQueue();
    fixture.queue.set('c', 3);
    fixture.queue.set('a', 1);
    fixture.queue.set('b', 2);
    fixture.queue.set('canceled', 1);
    fixture.queue.set('canceled', null);
    fixture.queue.set('a', 2.5);
    fixture.clock.atMs = 3;
    await passTimers();
    await turn();
    expect(fixture.fired).toEqual(['b after 0', 'a after 0', 'c after 0']);
  });

  it('drains queued datagrams before it fires a late timer', async () => {
    const fixture = newQueue();
    fixture.queue.set('late', 1);
    fixture.clock.atMs = 1000;
    await passTimers();
    const backlog = [32, 32, 32, 7];
    await turns(fixture, (done) => backlog[done] ?? 0, 1000);
    const [, taken] = /after (\d+)/.exec(fixture.fired[0] ?? '') ?? [];
    expect(Number(taken)).toBe(103);
  });

  it('fires even if datagrams keep arriving, as on a busy ring', async () => {
    const fixture = newQueue();
    fixture.queue.set('late', 1);
    fixture.clock.atMs = 1000;
    await passTimers();
    expect(await turns(fixture, () => 3, 50)).toBeLessThanOrEqual(3);
  });

  it('does not wake the process for a postponed or canceled timer', async () => {
    const fixture = newQueue();
    fixture.queue.set('put off', 2);
    fixture.queue.set('put off', 60_000);
    fixture.queue.set('canceled', 2);
    fixture.queue.set('canceled', null);
    const { readings } = fixture.clock;
    await passTimers();
    await turn();
    expect(fixture.clock.readings).toBe(readings);
    fixture.queue.close();
  });

  it('fires no timers after it is closed', async () => {
    const fixture = newQueue();
    fixture.queue.set('a', 1);
    fixture.queue.close();
    fixture.clock.atMs = 100;
    await passTimers();
    await turn();
    expect(fixture.fired).toEqual([]);
  });
});
