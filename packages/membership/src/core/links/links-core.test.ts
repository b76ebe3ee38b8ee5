import { nodeId } from '@nyx/foundation';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KEY, LinksWorld, seededRandom, type Travelling } from '../../../test/links-world.ts';
import { TIMING_PROFILES } from '../../io/timing-profiles.ts';
import type { LinkEvent } from '../boundary.ts';

const TIMING = TIMING_PROFILES.default;
const frame = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
const frames = (events: readonly LinkEvent[]): string[] =>
  events.flatMap((event) => (event.type === 'peer-frame' ? [textOf(event.frame)] : []));
const kinds = (events: readonly LinkEvent[]): string[] => events.map((event) => event.type);

function established(setups: ConstructorParameters<typeof LinksWorld>[0] = [{}, {}], linkCount = 2): LinksWorld {
  const world = new LinksWorld(setups, linkCount);
  world.runUntil(
    () =>
      world.nodes.every(
        (node) => node.events.filter(({ type }) => type === 'peer-reachable').length === setups.length - 1,
      ),
    1000,
  );
  world.run(100);
  return world;
}

describe('links', () => {
  it('make peers reachable within three heartbeats of startup', () => {
    const world = new LinksWorld([{}, {}, {}]);
    const tookMs = world.runUntil(() => world.nodes.every((node) => node.events.length === 2), 1000);
    expect(tookMs).toBeLessThanOrEqual(150);
    expect(world.states(0)).toEqual(['up', 'up', 'up', 'up']);
  });

  it("deliver unicast and broadcast frames with the sender's incarnation", () => {
    const world = established([{}, {}, {}]);
    world.send(0, [
      { to: 'all', frame: frame('to all') },
      { to: nodeId(2), frame: frame('to two') },
    ]);
    world.run(5);
    expect(frames(world.at(1).events)).toEqual(['to all', 'to two']);
    expect(frames(world.at(2).events)).toEqual(['to all']);
    const [received] = world.at(2).events.filter((event) => event.type === 'peer-frame');
    expect(received).toMatchObject({ from: nodeId(1), incarnation: world.at(0).incarnation });
  });

  it('suspect a peer within the suspicion timeout once all of its links are silent', () => {
    const world = established();
    world.passes = () => false;
    const tookMs = world.runUntil(() => kinds(world.at(0).events).includes('peer-suspected'), 1000);
    expect(tookMs).toBeGreaterThanOrEqual(TIMING.suspicionTimeoutMs - TIMING.heartbeatIntervalMs - 5);
    expect(tookMs).toBeLessThanOrEqual(TIMING.suspicionTimeoutMs + 5);
  });

  it('fail over to the second link without suspecting the peer', () => {
    const world = established();
    world.passes = ({ link }) => link === 1;
    world.run(1.5 * TIMING.heartbeatIntervalMs + 5);
    world.send(0, [{ to: 'all', frame: frame('in doubt') }]);
    world.run(1000);
    world.send(0, [{ to: 'all', frame: frame('by the other') }]);
    world.run(5);
    expect(world.states(0)).toEqual(['down', 'up']);
    expect(frames(world.at(1).events)).toEqual(['in doubt', 'by the other']);
    expect(kinds(world.at(0).events)).not.toContain('peer-suspected');
  });

  it('mark a one-way link as down on both sides', () => {
    const world = established([{}, {}], 1);
    world.passes = ({ from }) => from === 1;
    world.run(500);
    expect(world.states(0)).toEqual(['down']);
    expect(world.states(1)).toEqual(['down']);
  });

  it('make a peer reachable again with the same incarnation after a partition heals', () => {
    const world = established();
    world.passes = () => false;
    world.run(1000);
    world.passes = () => true;
    world.runUntil(() => kinds(world.at(0).events).filter((kind) => kind === 'peer-reachable').length === 2, 500);
    expect(kinds(world.at(0).events)).toEqual(['peer-reachable', 'peer-suspected', 'peer-reachable']);
    expect(world.at(0).events.at(-1)).toMatchObject({ incarnation: world.at(1).incarnation });
  });

  it('do not suspect a peer because of a local stall', () => {
    const world = established();
    for (const stallMs of [200, 900, 5000]) {
      world.at(0).stalledUntilMs = world.nowMs + stallMs;
      world.run(stallMs + 600);
    }
    expect(kinds(world.at(0).events)).toEqual(['peer-reachable']);
    const stalls = world
      .at(0)
      .core.view(world.nowMs)
      .stalls.map(({ stallMs }) => stallMs);
    expect(stalls).toHaveLength(3);
    // A measured stall can be shorter than the real one by about one heartbeat interval, because it counts only from
    // when the next heartbeat was due.
    for (const [index, stallMs] of [5000, 900, 200].entries()) {
      expect(stalls[index]).toBeLessThanOrEqual(stallMs);
      expect(stalls[index]).toBeGreaterThanOrEqual(stallMs - 1.2 * TIMING.heartbeatIntervalMs);
    }
  });

  it('detect a dead peer within the maximum timeout despite repeated local stalls', () => {
    const world = established();
    world.passes = () => false;
    let tookMs = 0;
    while (!kinds(world.at(0).events).includes('peer-suspected') && tookMs < 5000) {
      world.at(0).stalledUntilMs = world.nowMs + 30;
      world.run(100);
      tookMs += 100;
    }
    expect(tookMs).toBeLessThanOrEqual(800);
  });

  it('tolerate a peer that stalls for 200 ms every second', () => {
    const world = established();
    for (let round = 0; round < 20; round += 1) {
      world.at(1).stalledUntilMs = world.nowMs + 200;
      world.run(1000);
    }
    expect(kinds(world.at(0).events)).toEqual(['peer-reachable']);
    expect(kinds(world.at(1).events)).toEqual(['peer-reachable']);
  });

  it('synchronize the heartbeats of all nodes into one burst per interval', () => {
    const world = established([{}, {}, {}]);
    const moments = new Map<number, Set<number>>();
    world.onSent = ({ from }) => moments.set(world.nowMs, (moments.get(world.nowMs) ?? new Set()).add(from));
    const intervals = 20;
    world.run(intervals * TIMING.heartbeatIntervalMs);
    const bursts = [...moments.keys()].filter((atMs) => !moments.has(atMs - 1));
    expect(bursts.length).toBeGreaterThanOrEqual(intervals - 1);
    expect(bursts.length).toBeLessThanOrEqual(intervals + 1);
    for (const atMs of bursts) {
      const senders = new Set([...(moments.get(atMs) ?? []), ...(moments.get(atMs + 1) ?? [])]);
      expect([...senders].sort()).toEqual([1, 2, 3]);
    }
  });

  it('request missing replies, so that packet loss alone does not take a link down', () => {
    const world = established([{}, {}], 1);
    const random = seededRandom(1);
    world.passes = () => random.below(10) !== 0;
    world.run(60_000);
    const downs = world.nodes.flatMap((node) => node.traces.filter(({ type }) => type === 'link-down'));
    expect(downs).toEqual([]);
  });

  it('answer a reply request only once, without starting a heartbeat storm', () => {
    const world = established([{}, {}], 1);
    world.passes = () => false;
    world.run(2.2 * TIMING.heartbeatIntervalMs);
    world.passes = () => true;
    world.run(TIMING.heartbeatIntervalMs);
    const sent: Travelling[] = [];
    world.onSent = (datagram) => sent.push(datagram);
    world.run(10 * TIMING.heartbeatIntervalMs);
    expect(sent.length).toBeLessThanOrEqual(22);
  });

  it("suspect a restarted peer's old incarnation before reporting the new one", () => {
    const world = established();
    world.restart(1);
    world.runUntil(() => kinds(world.at(0).events).length === 3, 500);
    expect(kinds(world.at(0).events)).toEqual(['peer-reachable', 'peer-suspected', 'peer-reachable']);
    expect(world.at(0).events.at(-1)).toMatchObject({ incarnation: world.at(1).incarnation });
  });

  it("exclude the peer's echo delay from the round-trip time", () => {
    const world = established();
    world.run(2000);
    const [link] = world.at(0).core.view(world.nowMs).links;
    expect(link?.roundTripUs).toBeGreaterThanOrEqual(1000);
    expect(link?.roundTripUs).toBeLessThanOrEqual(4000);
  });

  it('send on every link with the active policy and deliver each frame once', () => {
    const world = established([{ policy: 'active' }, {}]);
    const sent: Travelling[] = [];
    world.onSent = (datagram) => sent.push(datagram);
    world.send(0, [{ to: 'all', frame: frame('twice') }]);
    expect(sent.map(({ link }) => link)).toEqual([0, 1]);
    world.run(5);
    expect(frames(world.at(1).events)).toEqual(['twice']);
  });

  it('batch short frames into one datagram, in order', () => {
    const world = established();
    const sent: Travelling[] = [];
    world.onSent = (datagram) => sent.push(datagram);
    world.send(
      0,
      ['first', 'second', 'third'].map((text) => ({ to: 'all', frame: frame(text) })),
    );
    expect(sent).toHaveLength(1);
    world.run(5);
    expect(frames(world.at(1).events)).toEqual(['first', 'second', 'third']);
  });

  it('send a unicast frame last, so that the token does not overtake broadcasts', () => {
    const world = new LinksWorld([{}, {}, {}]);
    world.run(1000);
    const sent: Travelling[] = [];
    world.onSent = (datagram) => sent.push(datagram);
    const { id } = world.at(1).node;
    world.send(0, [
      { to: 'all', frame: frame('message') },
      { to: id, frame: frame('token') },
    ]);
    expect(sent.map(({ to }) => to)).toEqual([world.at(2).node.id, id]);
    world.run(5);
    expect(frames(world.at(1).events)).toEqual(['message', 'token']);
    expect(frames(world.at(2).events)).toEqual(['message']);
  });

  it('deliver a mix of batched and fragmented frames', () => {
    const world = established();
    const texts = ['a'.repeat(700), 'b'.repeat(700), 'c'.repeat(2500), 'd'];
    world.send(
      0,
      texts.map((text) => ({ to: 'all', frame: frame(text) })),
    );
    world.run(20);
    expect(frames(world.at(1).events).sort()).toEqual(texts);
  });

  it('alternate between links with the round-robin policy', () => {
    const world = established([{ policy: 'round-robin' }, {}]);
    const sent: number[] = [];
    world.onSent = ({ link }) => sent.push(link);
    for (let count = 0; count < 4; count += 1) world.send(0, [{ to: 'all', frame: frame(`${count}`) }]);
    expect(new Set(sent.slice(0, 2))).toEqual(new Set([0, 1]));
    expect(sent.slice(2)).toEqual(sent.slice(0, 2));
  });

  it('stop using a link as soon as its local address is gone', () => {
    const world = established();
    const { core } = world.at(0);
    core.step({ type: 'local-address', link: 0, problem: 'no interface has it', nowMs: world.nowMs });
    const sent: number[] = [];
    world.onSent = ({ from, link }) => from === 1 && sent.push(link);
    world.send(0, [{ to: 'all', frame: frame('elsewhere') }]);
    expect(sent).toEqual([1]);
    world.run(5);
    expect(frames(world.at(1).events)).toEqual(['elsewhere']);
  });
});

describe('links that are reconfigured at runtime', () => {
  const chatter = (world: LinksWorld, sent: { count: number }): void => {
    for (let each = 0; each < 20; each += 1) {
      sent.count += 1;
      for (const index of [0, 1]) world.send(index, [{ to: 'all', frame: frame(`${sent.count}`) }]);
      world.run(10);
    }
  };

  it('lose no frame or session when links are added, changed and removed', () => {
    const world = established([{}, {}], 1);
    const sent = { count: 0 };
    for (const links of [
      [0, 1],
      [0, 2],
      [0, 2, 3],
      [0, 2],
    ]) {
      for (const index of [0, 1]) {
        world.changeLinks(index, links);
        chatter(world, sent);
      }
      world.run(500);
      expect(world.states(0)).toEqual(links.map(() => 'up'));
    }
    const expected = Array.from({ length: sent.count }, (_, index) => `${index + 1}`);
    for (const index of [0, 1]) {
      expect(frames(world.at(index).events)).toEqual(expected);
      expect(kinds(world.at(index).events)).not.toContain('peer-suspected');
    }
  });

  it('come up quickly after being removed and restored on each node in turn', () => {
    const world = established();
    world.run(5000);
    for (const index of [1, 0]) {
      for (const links of [[0], [0, 1]]) world.changeLinks(index, links);
      world.run(500);
    }
    expect([world.states(0), world.states(1)]).toEqual([
      ['up', 'up'],
      ['up', 'up'],
    ]);
  });

  it('reject replayed datagrams on a newly added link', () => {
    const world = established([{}, {}], 2);
    const recorded: Travelling[] = [];
    world.onSent = (datagram) => datagram.to === 2 && datagram.link === 1 && recorded.push(datagram);
    world.run(1000);
    world.onSent = () => {};
    for (const links of [[0], [0, 1]]) for (const index of [0, 1]) world.changeLinks(index, links);
    const before = world.at(1).core.view(world.nowMs).drops.replayed ?? 0;
    for (const { bytes } of recorded) world.inject(1, 1, '10.0.1.1', bytes);
    expect(recorded.length).toBeGreaterThan(5);
    expect(world.at(1).core.view(world.nowMs).drops.replayed).toBe(before + recorded.length);
  });

  it("clear the rejection of a peer's old address once its new address works", () => {
    const world = established();
    const refused = () => world.at(0).core.view(world.nowMs).refusedPeers;
    world.changeLinks(0, [0, 5]);
    world.inject(0, 1, '10.0.1.2', new Uint8Array(60));
    expect(refused()).toEqual([
      { peer: '10.0.1.2', reason: "the sender's address is not in the node list", cause: 'unauthenticated' },
    ]);
    world.changeLinks(1, [0, 5]);
    world.run(1000);
    expect(world.states(0)).toEqual(['up', 'up']);
    expect(refused()).toEqual([]);
  });

  it('suspect a peer when its last working link is removed', () => {
    const world = established([{}, {}], 1);
    world.changeLinks(0, [5]);
    expect(kinds(world.at(0).events)).toEqual(['peer-reachable', 'peer-suspected']);
  });
});

describe('long frames', () => {
  const long = (length: number): Uint8Array => Uint8Array.from({ length }, (_, index) => (index * 31) & 255);

  it('arrive intact over paths with a small or a large MTU', () => {
    for (const longest of [548, 1280, 1440, 65_535]) {
      const world = established();
      world.passes = ({ bytes }) => bytes.length <= longest;
      const lengths = [1, 1100, 5000, 60_000, 1_000_000];
      for (const length of lengths) {
        world.send(0, [{ to: 'all', frame: long(length) }]);
        world.run(300);
      }
      const received = world.at(1).events.flatMap((event) => (event.type === 'peer-frame' ? [event.frame] : []));
      expect(received.map((bytes) => bytes.length)).toEqual(lengths);
      expect(received.every((bytes) => Buffer.compare(bytes, long(bytes.length)) === 0)).toBe(true);
    }
  });

  it('use larger datagrams after path MTU discovery, and smaller ones if the MTU shrinks', () => {
    const world = established();
    const count = (): number => {
      let datagrams = 0;
      world.onSent = ({ from, bytes }) => {
        if (from === 1 && bytes.length > 400) datagrams += 1;
      };
      world.send(0, [{ to: 'all', frame: long(50_000) }]);
      world.onSent = () => {};
      return datagrams;
    };
    expect(count()).toBeGreaterThan(40);
    world.run(300);
    expect(count()).toBe(1);
    world.passes = ({ bytes }) => bytes.length <= 1500;
    world.run(4000);
    expect(count()).toBeGreaterThan(30);
  });
});

describe('datagram authentication', () => {
  it('rejects replays of an earlier session after a restart', () => {
    const world = established();
    const recorded: Travelling[] = [];
    world.onSent = (datagram) => datagram.to === 2 && recorded.push(datagram);
    world.send(0, [{ to: 'all', frame: frame('old') }]);
    world.restart(1);
    world.run(2000);
    world.onSent = () => {};
    world.passes = () => false;
    world.restart(1);
    for (const { link, bytes } of recorded) {
      world.inject(1, link, `10.0.${link}.1`, bytes);
      world.run(1);
    }
    expect(recorded.length).toBeGreaterThan(50);
    expect(world.at(1).events).toEqual([]);
  });

  it('accepts a datagram only once, on its own link and at its own recipient', () => {
    const world = established([{}, {}, {}]);
    let sent: Travelling | undefined;
    world.onSent = (datagram) => {
      if (datagram.to === 2) sent = datagram;
    };
    world.send(0, [{ to: nodeId(2), frame: frame('once') }]);
    world.onSent = () => {};
    world.run(5);
    const bytes = sent?.bytes ?? new Uint8Array(0);
    world.inject(1, 0, '10.0.0.1', bytes);
    world.inject(1, 1, '10.0.1.1', bytes);
    world.inject(2, 0, '10.0.0.1', bytes);
    expect(frames(world.at(1).events)).toEqual(['once']);
    expect(frames(world.at(2).events)).toEqual([]);
    expect(world.at(1).core.view(world.nowMs).drops).toMatchObject({ replayed: 1, 'wrong-link': 1 });
    expect(world.at(2).core.view(world.nowMs).drops).toMatchObject({ 'wrong-recipient': 1 });
  });

  it.each([
    [
      'another key',
      { keys: [new Uint8Array(32).fill(9)] },
      'unknown-key',
      /the peer uses cluster key [0-9a-f]{8}, but this node has [0-9a-f]{8}/,
    ],
    ['another cluster name', { cluster: 'other' }, 'other-cluster', /a cluster with a different name/],
  ])('rejects a peer with %s, reports the reason on both sides, and keeps other peers', (_, setup, reason, words) => {
    const world = new LinksWorld([{}, {}, setup]);
    world.run(2000);
    expect(world.at(0).events).toEqual([expect.objectContaining({ type: 'peer-reachable', node: nodeId(2) })]);
    expect(world.at(2).events).toEqual([]);
    for (const [index, peer] of [
      [0, 'node-3'],
      [2, 'node-1'],
    ] as const) {
      const view = world.at(index).core.view(world.nowMs);
      expect(view.drops[reason]).toBeGreaterThan(5);
      expect(view.refusedPeers).toContainEqual({
        peer,
        reason: expect.stringMatching(words),
        cause: 'unauthenticated',
        ...(reason === 'unknown-key' && { hasOtherKey: true }),
      });
      const said = world.at(index).traces.filter((trace) => trace.type === 'peer-refused' && trace.peer === peer);
      expect(said).toHaveLength(1);
    }
  });

  it('rejects a peer with different local settings and names both values on both sides', () => {
    const world = new LinksWorld([
      { settings: { port: '5405', 'timing.token': '1000 ms' } },
      { settings: { port: '5405', 'timing.token': '3000 ms' } },
    ]);
    world.run(2000);
    expect(world.nodes.flatMap((node) => node.events)).toEqual([]);
    expect(world.at(0).core.view(world.nowMs).refusedPeers).toEqual([
      { peer: 'node-2', reason: 'timing.token is 1000 ms here and 3000 ms on node-2' },
    ]);
    expect(world.at(1).core.view(world.nowMs).refusedPeers).toEqual([
      { peer: 'node-1', reason: 'timing.token is 3000 ms here and 1000 ms on node-1' },
    ]);
  });

  it('replaces keys at runtime without losing a frame', () => {
    const second = new Uint8Array(32).fill(8);
    const world = established();
    let sent = 0;
    const chatter = (): void => {
      for (let count = 0; count < 50; count += 1) {
        sent += 1;
        world.send(0, [{ to: 'all', frame: frame(`${sent}`) }]);
        world.send(1, [{ to: 'all', frame: frame(`${sent}`) }]);
        world.run(7);
      }
    };
    for (const keys of [[second, KEY], [second]]) {
      world.replaceKeys(0, keys);
      chatter();
      world.replaceKeys(1, keys);
      chatter();
    }
    world.run(10);
    const expected = Array.from({ length: sent }, (_, index) => `${index + 1}`);
    expect(frames(world.at(0).events)).toEqual(expected);
    expect(frames(world.at(1).events)).toEqual(expected);
    expect(kinds(world.at(0).events)).not.toContain('peer-suspected');
  });

  it('drops and counts invalid datagrams without affecting the links', () => {
    const world = established();
    let genuine = new Uint8Array(0);
    world.onSent = ({ to, bytes }) => {
      if (to === 2) genuine = Uint8Array.from(bytes);
    };
    world.send(0, [{ to: 'all', frame: frame('genuine') }]);
    world.onSent = () => {};
    world.inject(1, 0, '10.9.9.9', genuine);
    world.inject(1, 0, '10.0.0.1', genuine.subarray(0, 50));
    world.inject(1, 0, '10.0.0.1', Uint8Array.from([2, ...genuine.subarray(1)]));
    world.inject(1, 0, '10.0.0.1', genuine.with(60, (genuine[60] ?? 0) ^ 1));
    world.inject(1, 0, '10.0.0.1', genuine.with(20, (genuine[20] ?? 0) ^ 1));
    expect(world.at(1).core.view(world.nowMs).drops).toMatchObject({
      'unlisted-address': 1,
      truncated: 1,
      'unknown-format': 1,
      'not-authentic': 2,
    });
    world.run(500);
    expect(frames(world.at(1).events)).toEqual(['genuine']);
    expect(world.states(1)).toEqual(['up', 'up']);
  });

  it('neither throws on nor accepts random or corrupted datagrams', () => {
    const world = established();
    const recorded: Uint8Array[] = [];
    world.onSent = ({ to, bytes }) => to === 2 && recorded.push(bytes);
    world.run(400);
    world.passes = ({ from }) => from !== 1;
    const before = world.at(1).events.length;
    const mutation = fc.record({
      which: fc.nat(),
      cut: fc.nat({ max: 200 }),
      flips: fc.array(fc.tuple(fc.nat({ max: 200 }), fc.nat({ max: 255 })), { maxLength: 4 }),
    });
    const garbage = fc.oneof(
      fc.uint8Array({ maxLength: 200 }),
      mutation.map(({ which, cut, flips }) => {
        const bytes = Uint8Array.from(recorded[which % recorded.length] ?? []).subarray(0, cut === 0 ? undefined : cut);
        for (const [place, bits] of flips) if (place < bytes.length) bytes[place] = (bytes[place] ?? 0) ^ bits;
        return bytes;
      }),
    );
    fc.assert(
      fc.property(garbage, (bytes) => {
        world.inject(1, 0, '10.0.0.1', bytes);
      }),
      { numRuns: 3000 },
    );
    expect(
      world
        .at(1)
        .events.slice(before)
        .filter(({ type }) => type !== 'peer-suspected'),
    ).toEqual([]);
  });
});
