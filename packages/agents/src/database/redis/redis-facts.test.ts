/** Checks which of a Redis primary's connections counts as its peer's replica. */
import { expect, test } from 'vitest';
import { AttachedReplicas } from './redis-facts.ts';

const PEER = ['10.0.1.2'];
const line = (ip: string, offset: number, lag: number): string =>
  `ip=${ip},port=6379,state=online,offset=${offset},lag=${lag}`;

test('a dead connection of the peer does not hide its new one', () => {
  const info = { slave0: line('10.0.1.2', 5, 40), slave1: line('10.0.1.2', 9, 0) };
  expect(new AttachedReplicas().read(info, PEER)).toMatchObject({ replica: { offset: 9 }, furtherCount: 0 });
});

test('an unknown address stands for the peer only until the peer has connected from one of its links', () => {
  const [replicas, other] = [new AttachedReplicas(), { slave0: line('192.0.2.9', 9, 0) }];
  expect(replicas.read(other, PEER)).toMatchObject({ replica: { address: '192.0.2.9' }, furtherCount: 0 });
  replicas.read({ ...other, slave1: line('10.0.1.2', 9, 0) }, PEER);
  expect(replicas.read(other, PEER)).toEqual({ replica: null, furtherCount: 1 });
});
