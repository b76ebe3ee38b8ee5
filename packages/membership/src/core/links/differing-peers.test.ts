/** Tests links between nodes whose timing or keys differ, and the detection of two hosts that run as one node. */
import { describe, expect, it } from 'vitest';
import { KEY, LinksWorld, type NodeSetup } from '../../../test/links-world.ts';
import { TIMING_PROFILES } from '../../io/timing-profiles.ts';
import { SESSION_EXPIRY_MS } from './duplicate-nodes.ts';

function connected(setups: readonly NodeSetup[] = [{}, {}]): LinksWorld {
  const world = new LinksWorld(setups, 1);
  world.runUntil(() => world.states(0)[0] === 'up' && world.states(1)[0] === 'up', 2000);
  return world;
}

const viewOf = (world: LinksWorld, index: number) => world.at(index).core.view(world.nowMs);

describe('nodes with different timing', () => {
  it('keep their links up, and learn the settings of each other', () => {
    const world = connected([{ timing: TIMING_PROFILES.fast }, { timing: TIMING_PROFILES['wide-area'] }]);
    world.run(2000);
    expect(world.at(0).silences).toEqual([]);
    expect(world.at(1).events).toMatchObject([{ type: 'peer-reachable', intervals: { tokenHoldMs: 132 } }]);
    expect(viewOf(world, 0).differingTimings).toEqual([
      { peer: 'node-2', heartbeatIntervalMs: 300, suspicionTimeoutMs: 3000 },
    ]);
  });
});

describe('nodes with different key files', () => {
  const keys = Array.from({ length: 20 }, (_, index) => new Uint8Array(32).fill(100 + index));

  it('connect although one has more keys than a hello can list', () => {
    expect(connected([{ keys: [KEY, ...keys] }, {}]).states(1)).toEqual(['up']);
  });

  it('stay connected if the hello that announces a deleted key is lost', () => {
    const next = keys.slice(0, 1);
    const world = connected([{ keys: [KEY, ...next] }, { keys: [KEY, ...next] }]);
    world.run(500);
    world.passes = () => false;
    world.replaceKeys(0, next);
    world.passes = () => true;
    world.run(2000);
    expect(world.at(0).events.map(({ type }) => type)).toEqual(['peer-reachable']);
  });
});

describe('two hosts that run as one node', () => {
  /** Runs a second process of node 2, whose datagrams reach node 1 from `address`. */
  function runWithClone(world: LinksWorld, address: string, durationMs: number): void {
    const clone = new LinksWorld([{}, {}], 1);
    clone.restart(1);
    clone.passes = () => false;
    clone.onSent = ({ from, link, bytes }) => from === 2 && world.inject(0, link, address, bytes);
    for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 10) for (const each of [world, clone]) each.run(10);
  }
  const findings = (world: LinksWorld) =>
    viewOf(world, 0).refusedPeers.filter(({ cause }) => cause === 'duplicate-node');

  it.each([
    ['10.0.0.2', 'both with the address 10.0.0.2'],
    ['10.0.0.9', 'with the addresses 10.0.0.2 and 10.0.0.9'],
  ])('are reported and logged once while the second one sends from %s', (address, words) => {
    const world = connected();
    runWithClone(world, address, 5000);
    const reason = `two hosts run as the node node-2, ${words}`;
    expect(findings(world)).toEqual([{ peer: 'node-2', reason, cause: 'duplicate-node' }]);
    expect(world.at(0).traces.filter(({ type }) => type === 'duplicate-node')).toMatchObject([{ reason }]);
    world.run(SESSION_EXPIRY_MS);
    expect(findings(world)).toEqual([]);
  });

  it('are not reported for a node that restarts repeatedly', () => {
    const world = connected();
    for (let count = 0; count < 3; count += 1) {
      world.run(3500);
      world.restart(1);
    }
    expect(world.at(0).traces.filter(({ type }) => type === 'duplicate-node')).toEqual([]);
  });
});
