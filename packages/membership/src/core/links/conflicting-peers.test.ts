import { describe, expect, it } from 'vitest';
import { LinksWorld, type NodeSetup, type Travelling } from '../../../test/links-world.ts';
import { CHALLENGE_LIFETIME_MS } from '../protection/handshake.ts';
import { CONFLICT_EXPIRY_MS } from './conflicting-peers.ts';

const [STAYING, FORMER] = [0, 1];
const FORMER_FOUND = [{ node: 2, address: expect.stringMatching(/^10\.0\.\d\.2$/), isListed: false }];
const STAYING_FOUND = [{ node: 1, address: expect.stringMatching(/^10\.0\.\d\.1$/), isListed: true }];

/** Sets the first node's node list to exactly these nodes. */
function list(world: LinksWorld, ...indexes: readonly number[]): void {
  const nodes = indexes.map((index) => world.at(index).node);
  world.at(STAYING).core.reconfigure(nodes, { port: '5405' }, world.nowMs);
}

/** Creates two nodes, of which only the second lists the other. The nodes in `quorate` have quorum. */
function conflicting(quorate: readonly number[], former: NodeSetup = {}): LinksWorld {
  const world = new LinksWorld([{}, former]);
  list(world, STAYING);
  for (const index of quorate) world.at(index).core.noteQuorum(true);
  return world;
}

const found = (world: LinksWorld, index: number) => world.at(index).core.view(world.nowMs).conflictingPeers;

/** Records all datagrams sent from now on. */
function record(world: LinksWorld): readonly Travelling[] {
  const recorded: Travelling[] = [];
  world.onSent = (datagram) => recorded.push(datagram);
  return recorded;
}

/** Blocks live traffic and replays `recorded` to both nodes, each time from the other node's address. */
function replay(world: LinksWorld, recorded: readonly Travelling[]): void {
  world.onSent = () => {};
  world.passes = () => false;
  for (const { link, bytes } of recorded) {
    world.inject(STAYING, link, `10.0.${link}.2`, bytes);
    world.inject(FORMER, link, `10.0.${link}.1`, bytes);
    world.run(10);
  }
}

describe('two nodes with conflicting node lists', () => {
  it.each([
    ['detect each other if both are quorate', [STAYING, FORMER], FORMER_FOUND, STAYING_FOUND],
    ['ignore an unlisted node that is inquorate', [STAYING], [], STAYING_FOUND],
    ['ignore being unlisted by an inquorate node', [FORMER], FORMER_FOUND, []],
  ])('%s, and bring up no link', (_, quorate, byStaying, byFormer) => {
    const world = conflicting(quorate);
    world.run(3 * CONFLICT_EXPIRY_MS);
    expect([found(world, STAYING), found(world, FORMER)]).toEqual([byStaying, byFormer]);
    expect(world.nodes.flatMap(({ events }) => events)).toEqual([]);
  });

  it('detect the conflict if a node is removed during a session', () => {
    const world = new LinksWorld([{}, {}]);
    world.run(2000);
    list(world, STAYING);
    for (const { core } of world.nodes) core.noteQuorum(true);
    world.run(2000);
    expect([found(world, STAYING), found(world, FORMER)]).toEqual([FORMER_FOUND, STAYING_FOUND]);
  });

  it('forget a silent unlisted node, but remember being unlisted by a silent peer', () => {
    const world = conflicting([STAYING, FORMER]);
    world.run(2000);
    world.passes = () => false;
    world.run(CONFLICT_EXPIRY_MS + 10);
    expect([found(world, STAYING), found(world, FORMER)]).toEqual([[], STAYING_FOUND]);
  });

  it('clear the conflict once the missing node is added', () => {
    const world = conflicting([STAYING, FORMER]);
    world.run(2000);
    list(world, STAYING, FORMER);
    world.runUntil(() => world.nodes.every(({ events }) => events.length > 0), 2000);
    expect([found(world, STAYING), found(world, FORMER)]).toEqual([[], []]);
  });
});

describe('an attacker without the cluster key', () => {
  it('is ignored and gets no reply', () => {
    const world = conflicting([STAYING, FORMER], { keys: [new Uint8Array(32).fill(9)] });
    const recorded = record(world);
    world.run(5000);
    expect([found(world, STAYING), found(world, FORMER)]).toEqual([[], []]);
    expect(recorded.filter(({ from }) => from === 1)).toEqual([]);
  });

  it('cannot fool a restarted node with replayed datagrams', () => {
    const world = conflicting([STAYING, FORMER]);
    const recorded = record(world);
    world.run(3000);
    world.onSent = () => {};
    world.passes = () => false;
    for (const index of [STAYING, FORMER]) world.restart(index);
    list(world, STAYING);
    replay(world, recorded);
    expect([found(world, STAYING), found(world, FORMER)]).toEqual([[], []]);
  });

  it('cannot make a removed node appear alive by replaying its datagrams', () => {
    const world = conflicting([STAYING, FORMER]);
    const recorded = record(world);
    world.run(3000);
    const endMs = world.nowMs + 2 * CHALLENGE_LIFETIME_MS + CONFLICT_EXPIRY_MS;
    while (world.nowMs <= endMs) replay(world, recorded);
    expect(found(world, STAYING)).toEqual([]);
  });

  it('gets only one reply to a flood of replayed datagrams', () => {
    const world = conflicting([STAYING]);
    const recorded = record(world);
    world.passes = () => false;
    world.run(1000);
    const hellos = recorded.filter(({ link }) => link === 0);
    const answers = record(world);
    for (const { bytes } of hellos) world.inject(STAYING, 0, '10.0.0.2', bytes);
    expect(hellos.length).toBeGreaterThan(2);
    expect(answers).toHaveLength(2);
  });
});
