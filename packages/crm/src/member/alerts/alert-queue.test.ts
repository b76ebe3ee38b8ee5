import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { AlertEffect } from '../../effects.ts';
import { AlertQueue } from './alert-queue.ts';

const DAY_MS = 86_400_000;

const alert = (seq: number, id = 'chat', atMs = 0): AlertEffect => ({
  alert: id,
  atMs,
  payload: {
    cluster: 'nyx',
    kind: 'failure',
    seq,
    at: '2030-01-31T18:00:00Z',
    text: `event ${seq}`,
    node: 'alpha',
    nodeId: 1,
    resource: 'web',
    data: {},
  },
});

const seqs = (alerts: readonly AlertEffect[]): readonly number[] => alerts.map(({ payload }) => payload.seq);

test('sends one alert at a time to each recipient, in order', () => {
  const queue = new AlertQueue();
  queue.setPending([alert(1), alert(2), alert(3, 'mail')]);
  expect(seqs(queue.due(0))).toEqual([1, 3]);
  expect(queue.due(0)).toEqual([]);
  queue.delivered(alert(1));
  expect(seqs(queue.due(0))).toEqual([2]);
});

test('backs off from an unreachable recipient and delivers every alert once it recovers', () => {
  const queue = new AlertQueue();
  queue.setPending([alert(1), alert(2), alert(3)]);
  const pauses: number[] = [];
  let nowMs = 0;
  for (let attempt = 0; attempt < 12; attempt++) {
    const [tried] = queue.due(nowMs);
    expect(tried).toBeDefined();
    if (tried) queue.failed(tried, 'no response', nowMs);
    const nextMs = queue.nextAtMs() ?? 0;
    expect(queue.due(nextMs - 1)).toEqual([]);
    pauses.push(nextMs - nowMs);
    nowMs = nextMs;
  }
  expect(pauses.slice(0, 4)).toEqual([1000, 2000, 4000, 8000]);
  expect(pauses.at(-1)).toBe(300_000);
  expect(queue.describeFailures()).toBe('3 alerts to chat: no response');
  const deliveredSeqs: number[] = [];
  for (let [next] = queue.due(nowMs); next; [next] = queue.due(nowMs)) {
    deliveredSeqs.push(next.payload.seq);
    queue.delivered(next);
  }
  expect(deliveredSeqs.toSorted()).toEqual([1, 2, 3]);
  expect([queue.describeFailures(), queue.nextAtMs()]).toEqual([null, null]);
});

test('a rejected alert does not block later alerts', () => {
  const queue = new AlertQueue();
  queue.setPending([alert(1), alert(2)]);
  for (const tried of queue.due(0)) queue.failed(tried, 'refused', 0);
  expect(seqs(queue.due(1000))).toEqual([2]);
});

test('drops alerts that are older than a day', () => {
  const queue = new AlertQueue();
  queue.setPending([alert(1), alert(2, 'chat', DAY_MS)]);
  expect(seqs(queue.due(DAY_MS + 1))).toEqual([2]);
});

test('drops alerts that are no longer pending and keeps the order of the rest', () => {
  const queue = new AlertQueue();
  queue.setPending([alert(1), alert(2), alert(3, 'mail')]);
  for (const tried of queue.due(0)) queue.failed(tried, 'refused', 0);
  queue.setPending([alert(1), alert(2)]);
  expect(queue.describeFailures()).toBe('2 alerts to chat: refused');
  expect(seqs(queue.due(1000))).toEqual([2]);
  queue.setPending([]);
  queue.delivered(alert(2));
  expect([queue.describeFailures(), queue.nextAtMs(), queue.due(2000)]).toEqual([null, null, []]);
});

test('never repeats a delivered alert, and every pending alert eventually becomes due', () => {
  const step = fc.oneof(fc.constant('add'), fc.constant('delivered'), fc.constant('failed'));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const queue = new AlertQueue();
      const delivered = new Set<number>();
      let pending: readonly AlertEffect[] = [];
      let nowMs = 0;
      for (const [seq, what] of steps.entries()) {
        nowMs = Math.max(nowMs, queue.nextAtMs() ?? nowMs);
        const [next] = what === 'add' ? [] : queue.due(nowMs);
        if (what === 'add') {
          pending = [...pending, alert(seq)];
          queue.setPending(pending);
        } else if (!next) expect(pending).toEqual([]);
        else {
          expect(delivered).not.toContain(next.payload.seq);
          if (what === 'delivered') {
            delivered.add(next.payload.seq);
            pending = pending.filter(({ payload }) => payload.seq !== next.payload.seq);
            queue.delivered(next);
          } else queue.failed(next, 'refused', nowMs);
        }
      }
    }),
  );
});

test.each(['service-down', 'problem'] as const)(
  'never sends a %s recovery alert before the alert that opened the incident',
  (kind) => {
    const queue = new AlertQueue();
    queue.setPending([alert(1), alert(2)].map((each) => ({ ...each, payload: { ...each.payload, kind } })));
    for (const tried of queue.due(0)) queue.failed(tried, 'no response', 0);
    expect(seqs(queue.due(1000))).toEqual([1]);
  },
);

test('sends a delayed alert about a service before a later one about a problem', () => {
  const queue = new AlertQueue();
  const kinds = ['service-down', 'problem'] as const;
  queue.setPending(kinds.map((kind, seq) => ({ ...alert(seq), payload: { ...alert(seq).payload, kind } })));
  for (const tried of queue.due(0)) queue.failed(tried, 'refused', 0);
  expect(seqs(queue.due(1000))).toEqual([0]);
});

test('does not wait for a clock that has stepped back', () => {
  const queue = new AlertQueue();
  queue.setPending([alert(1)]);
  queue.due(DAY_MS);
  queue.failed(alert(1), 'no response', DAY_MS);
  expect(seqs(queue.due(0))).toEqual([1]);
});

test('a successful test ends the pause of its recipient, and of no other', () => {
  const queue = new AlertQueue();
  queue.setPending([alert(1), alert(2, 'mail')]);
  for (const each of queue.due(0)) queue.failed(each, 'refused', 0);
  expect(queue.due(1)).toEqual([]);
  queue.endPause('chat');
  expect(seqs(queue.due(1))).toEqual([1]);
});
