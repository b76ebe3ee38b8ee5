/** Tests the multicast transport with real sockets on the loopback interface. */
import { afterEach, expect, it } from 'vitest';
import { SAFE_DATAGRAM_BYTES } from '../src/core/links/path-probe.ts';
import type { MulticastOptions, MulticastState, RingOptions } from '../src/index.ts';
import { loopbackAddress } from './loopback-address.ts';
import { membersOf, RingFixture, type RingUnderTest, reached, TOLERANT_TIMING } from './real-rings.ts';

const multicast: MulticastOptions = { group: '239.192.77.1', port: 15_505, ttl: 1 };
/** No stall of a busy machine may change the ring, because these tests assert that nothing does. */
const timing = { ...TOLERANT_TIMING, suspicionTimeoutMs: 20_000, tokenTimeoutMs: 20_000 };

const fixtures: RingFixture[] = [];
afterEach(async () => {
  for (const fixture of fixtures.splice(0)) await fixture.close();
});

const untilState = (under: RingUnderTest, state: MulticastState): Promise<void> =>
  reached(
    () => membersOf(under).length === 2 && under.ring.status().links.every((link) => link.multicast?.state === state),
    () => under.ring.status().links,
  );

async function startPair(changes: Partial<RingOptions> = {}) {
  const fixture = new RingFixture(2);
  fixtures.push(fixture);
  const options = { multicast, timing, ...changes };
  const [first, second] = [await fixture.start(0, options), await fixture.start(1, options)];
  for (const under of fixture.rings) await untilState(under, 'active');
  const group = await (await first.client()).join('test');
  const events = group.events[Symbol.asyncIterator]();
  /** Resolves once both nodes have a message of `bytes` bytes from the first. */
  const send = async (bytes: number): Promise<void> => {
    await group.multicast(new Uint8Array(bytes), 'safe');
    for (let next = await events.next(); next.value.type !== 'message';) next = await events.next();
  };
  return { first, second, send };
}

it('two clusters with the same group, port, key and node IDs do not notice each other', async () => {
  const one = await startPair();
  const nodes = one.first.options.nodes.map((node, index) => ({
    ...node,
    addresses: [0, 1].map((link) => loopbackAddress(index + 2, link)),
  }));
  const other = await startPair({ cluster: 'other', nodes });
  const rings = [one.first, one.second, other.first, other.second];
  const foreignCounts = () => rings.map(({ ring }) => ring.status().drops['foreign-multicast']);
  const before = foreignCounts();
  for (let turn = 0; turn < 20; turn += 1) await Promise.all([one.send(5000), other.send(5000)]);
  expect(foreignCounts()).toEqual(before);
  for (const { ring, log } of rings) {
    expect(ring.status()).toMatchObject({ refusedPeers: [], conflictingPeers: [] });
    expect(log.lines.filter((line) => /^(warn|error)/.test(line) && !/stalled|to disk/.test(line))).toEqual([]);
  }
});

it('nodes with different transport settings share a ring, and a change forms no new one', async () => {
  const { first, second, send } = await startPair();
  const { configuration } = first.ring.status().membership;
  for (const [setting, state] of [
    [{ ...multicast, group: '239.192.77.2' }, 'failed'],
    [null, 'disabled-on-peer'],
    [multicast, 'active'],
  ] as const) {
    second.ring.changeTransport(setting);
    await send(100);
    await untilState(first, state);
    await send(100);
  }
  expect(first.ring.status().membership.configuration).toEqual(configuration);
});

it('the token does not overtake a message of more datagrams than one poll reads', async () => {
  const { first, send } = await startPair({ passesDatagram: ({ bytes }) => bytes.length <= SAFE_DATAGRAM_BYTES });
  const turns = 20;
  for (let turn = 0; turn < turns; turn += 1) await send(40 * SAFE_DATAGRAM_BYTES);
  // Overtaking would affect every message. A few retransmissions are allowed, because the kernel may reorder datagrams.
  expect(first.log.lines.filter((line) => line.includes('messages-retransmitted')).length).toBeLessThan(turns / 2);
});
