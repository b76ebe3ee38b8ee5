import { describe, expect, it } from 'vitest';
import { LinksWorld } from '../../../test/links-world.ts';
import { ADDRESSES_MAX, REPEAT_MS } from './drop-ledger.ts';
import { FLOOD_MEMORY_MS } from './flooded-links.ts';
import { MulticastPath } from './multicast-path.ts';
import { BUDGET_PERIOD_MS, ReceiveBudget } from './receive-budget.ts';

function started(setups: ConstructorParameters<typeof LinksWorld>[0] = [{}, {}]): LinksWorld {
  const world = new LinksWorld(setups);
  world.run(2000);
  return world;
}

const refusals = (world: LinksWorld) => world.at(0).core.view(world.nowMs).refusedPeers;
const logged = (world: LinksWorld) => world.at(0).traces.filter(({ type }) => type === 'peer-refused');

describe('forged datagrams', () => {
  /** Each byte is another unknown format, so the reason for the rejection keeps changing. */
  function forge(world: LinksWorld, addressOf: (index: number) => string): void {
    for (let index = 0; index < 1000; index += 1) world.inject(0, 0, addressOf(index), Uint8Array.of(index));
  }

  it('from many addresses cause a few log lines per minute', () => {
    const world = started([{}]);
    for (const minute of [1, 2]) {
      forge(world, (index) => `10.9.${minute}.${index % 250}`);
      expect(logged(world)).toHaveLength(minute * ADDRESSES_MAX);
      expect(refusals(world)).toHaveLength(ADDRESSES_MAX);
      world.run(REPEAT_MS);
    }
  });

  it('are not attributed to a reachable peer', () => {
    const world = started();
    forge(world, () => '10.0.0.2');
    expect(refusals(world)).toMatchObject([{ peer: '10.0.0.2', cause: 'unauthenticated' }]);
    expect(logged(world)).toHaveLength(1);
  });

  it('are attributed to an unreachable peer only until it responds again', () => {
    const world = started();
    world.passes = () => false;
    world.run(1000);
    forge(world, () => '10.0.0.2');
    expect(refusals(world)).toMatchObject([{ peer: 'node-2', cause: 'unauthenticated' }]);
    expect(logged(world)).toHaveLength(1);
    world.passes = () => true;
    world.run(1000);
    expect(refusals(world)).toEqual([]);
  });

  it('do not hide an authenticated rejection', () => {
    const world = started([{}, { settings: { port: '1' } }]);
    forge(world, (index) => `10.0.0.${index % 250}`);
    expect(refusals(world)[0]).toEqual({ peer: 'node-2', reason: 'port is 5405 here and 1 on node-2' });
  });
});

describe('a flooded link', () => {
  function flooded(): LinksWorld {
    const world = started();
    world.at(0).core.step({ type: 'flooded', link: 0, peerAddress: '10.0.0.2', nowMs: world.nowMs });
    world.run(300);
    return world;
  }

  function linksUsedBy(world: LinksWorld, index: number): readonly number[] {
    const links: number[] = [];
    world.onSent = ({ link }) => links.push(link);
    world.send(index, [{ to: 'all', frame: Uint8Array.of(1) }]);
    return [...links];
  }

  it.each([0, 1])('is not used alone by node %i until the flood has ended', (index) => {
    const world = flooded();
    expect(linksUsedBy(world, index)).toEqual([0, 1]);
    world.run(2 * FLOOD_MEMORY_MS);
    expect(linksUsedBy(world, index)).toEqual([0]);
  });

  it.each([
    ['the flood ends', () => true, 2 * FLOOD_MEMORY_MS, ['up', 'up']],
    ['the other link fails', ({ link }: { link: number }) => link === 0, 1000, ['up', 'down']],
  ])('stays down after a failure until %s', (_, passes, durationMs, states) => {
    const world = flooded();
    world.passes = ({ link }) => link === 1;
    world.run(1000);
    world.passes = () => true;
    world.run(1000);
    for (const index of [0, 1]) expect(world.states(index)).toEqual(['down', 'up']);
    world.passes = passes;
    world.run(durationMs);
    for (const index of [0, 1]) expect(world.states(index)).toEqual(states);
    expect(world.nodes.flatMap(({ events }) => events.map(({ type }) => type))).not.toContain('peer-suspected');
  });
});

it('a flooded multicast path confirms no probe until the flood has ended', () => {
  const path = new MulticastPath(100);
  path.noteFlood(0);
  path.onProbe(1, 100, FLOOD_MEMORY_MS - 1);
  expect(path.report(FLOOD_MEMORY_MS).round).toBe(0);
  path.onProbe(2, 100, FLOOD_MEMORY_MS);
  expect(path.report(FLOOD_MEMORY_MS).round).toBe(2);
});

describe('the receive budget', () => {
  it.each([1, 2, 30])('gives %i flooded sockets equal parts of a tenth of the time', (count) => {
    const budget = new ReceiveBudget<number>();
    const flood = () =>
      Array.from({ length: count }, (_, socket) => {
        let spentMs = 0;
        while (!budget.charge(socket, 0.02)) spentMs += 0.02;
        return spentMs;
      });
    flood();
    budget.renew();
    const spentMs = flood();
    expect(new Set(spentMs).size).toBe(1);
    expect(count * (spentMs[0] ?? 0)).toBeLessThanOrEqual(BUDGET_PERIOD_MS / 10);
    expect(budget.charge(count, 0.02)).toBe(false);
  });

  it('does not pause a socket because the process stalled during one datagram', () => {
    expect(new ReceiveBudget().charge(0, 500)).toBe(false);
  });
});
