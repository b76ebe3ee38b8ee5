/** Tests which client is evicted when all slots are taken. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { clientNetworkOf } from './client-network.ts';
import { ConnectionSlots } from './connection-slots.ts';

const COUNT = 8;

/** Creates a set of slots, and a list that records the evicted clients in order. */
function room() {
  const slots = new ConnectionSlots<{ destroy(): unknown }>(COUNT, (occupant) => occupant);
  const left: string[] = [];
  const arrive = (remoteAddress: string, token: string | null = null) => {
    const connection = { destroy: () => left.push(token ?? remoteAddress) };
    slots.take(connection, remoteAddress);
    if (token !== null) {
      slots.identify(connection, { name: token, isAdmin: token.startsWith('admin') });
    }
    return connection;
  };
  return { slots, left, arrive };
}

describe('connection slots', () => {
  it('evicts from the address or token that holds the most slots', () => {
    const { left, arrive } = room();
    for (let index = 0; index < COUNT; index++)
      arrive(index < 3 ? '10.0.0.1' : '10.0.0.2', index < 3 ? null : 'reader');
    for (let index = 0; index < 3; index++) arrive('10.0.0.3');
    expect(left).toEqual(['reader', 'reader', '10.0.0.1']);
  });

  it('evicts an administrator only for another administrator', () => {
    fc.assert(
      fc.property(fc.array(fc.constantFrom('reader', 'monitoring', null), { minLength: COUNT }), (others) => {
        const { left, arrive } = room();
        for (let index = 1; index < COUNT; index++) arrive('10.0.0.1', 'admin');
        for (const token of others) arrive('10.0.0.2', token);
        expect(left).not.toContain('admin');
      }),
    );
  });

  it('frees a slot when its connection closes', () => {
    const { slots, left, arrive } = room();
    for (let index = 0; index < 3 * COUNT; index++) slots.leave(arrive('10.0.0.1'));
    expect(left).toEqual([]);
  });
});

it.each([
  ['10.0.0.1', '10.0.0.1'],
  ['::ffff:10.0.0.1', '::ffff:10.0.0.1'],
  ['2001:db8:1:2:3:4:5:6', '2001:db8:1:2::/64'],
  ['2001:db8::5', '2001:db8::/64'],
  ['2001:db8:0:0:1::', '2001:db8::/64'],
])('counts the address %s as %s', (address, network) => {
  expect(clientNetworkOf(address)).toBe(network);
});
