/** Tests early reports of silent peers, and immediate suspicion of a peer that a client declares dead. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LinksWorld, seededRandom } from '../../../test/links-world.ts';
import { TIMING_PROFILES } from '../../io/timing-profiles.ts';

const { heartbeatIntervalMs, suspicionTimeoutMs } = TIMING_PROFILES.default;
/** Detection time: one heartbeat interval, plus a quarter for the next reply to arrive. */
const NOTICED_MS = 1.25 * heartbeatIntervalMs + 5;

function together(): LinksWorld {
  const world = new LinksWorld([{}, {}]);
  world.runUntil(() => world.nodes.every(({ events }) => events.some(({ type }) => type === 'peer-reachable')), 1000);
  world.run(5 * heartbeatIntervalMs);
  return world;
}
const reached = (world: LinksWorld, index: number): string[] =>
  world.at(index).events.flatMap(({ type }) => (type === 'peer-frame' ? [] : [type]));

describe('a peer', () => {
  it('is never reported as silent while it responds', () => {
    const world = together();
    world.run(100 * heartbeatIntervalMs);
    expect(world.nodes.map(({ silences }) => silences)).toEqual([[], []]);
  });

  it('is not reported as silent while one link works', () => {
    const world = together();
    world.passes = ({ link }) => link === 1;
    world.run(suspicionTimeoutMs * 2);
    expect(world.nodes.map(({ silences }) => silences)).toEqual([[], []]);
  });

  it.each([0, 1])(
    'is reported as silent once by node %i after one missed heartbeat, and cleared when it responds',
    (index) => {
      const world = together();
      const { silences } = world.at(index);
      const { node, incarnation } = world.at(1 - index);
      world.passes = () => false;
      expect(world.runUntil(() => silences.length > 0, suspicionTimeoutMs)).toBeLessThanOrEqual(NOTICED_MS);
      world.run(heartbeatIntervalMs / 2);
      expect(silences).toEqual([{ node: node.id, incarnation, isSilent: true }]);
      world.passes = () => true;
      world.runUntil(() => silences.length > 1, 2 * heartbeatIntervalMs);
      expect(silences.at(-1)).toEqual({ node: node.id, incarnation, isSilent: false });
      expect(reached(world, index)).toEqual(['peer-reachable']);
    },
  );

  it('is reported as responding again even if it was suspected meanwhile', () => {
    const world = together();
    world.passes = () => false;
    world.runUntil(() => reached(world, 0).includes('peer-suspected'), 2 * suspicionTimeoutMs);
    world.passes = () => true;
    world.runUntil(() => world.at(0).silences.at(-1)?.isSilent === false, 1000);
  });

  it('is not suspected for 200 ms stalls combined with 20% packet loss', () => {
    const world = together();
    const random = seededRandom(1);
    world.passes = () => random.below(100) >= 20;
    for (let count = 0; count < 150; count += 1) {
      world.run(1000 + random.below(heartbeatIntervalMs));
      world.at(1).stalledUntilMs = world.nowMs + 200;
    }
    expect([reached(world, 0), reached(world, 1)]).toEqual([['peer-reachable'], ['peer-reachable']]);
  });

  it('gets a longer, capped timeout after a lost heartbeat, and the normal one again later', () => {
    const world = together();
    const { core } = world.at(0);
    world.passes = () => false;
    world.run(2 * heartbeatIntervalMs);
    world.passes = () => true;
    world.run(heartbeatIntervalMs);
    expect(core.suspicionTimeoutMs(world.nowMs)).toBeGreaterThan(suspicionTimeoutMs);
    expect(core.suspicionTimeoutMs(world.nowMs)).toBeLessThanOrEqual(core.suspicionCapMs);
    world.run(11_000);
    expect(core.suspicionTimeoutMs(world.nowMs)).toBe(suspicionTimeoutMs);
  });

  it('is suspected immediately when declared dead, and is reachable again if it responds', () => {
    const world = together();
    world.giveUp(0, 1);
    expect(reached(world, 0)).toEqual(['peer-reachable', 'peer-suspected']);
    world.runUntil(() => reached(world, 0).length === 3, 1000);
    expect(reached(world, 0).at(-1)).toBe('peer-reachable');
  });

  it('is not suspected when an earlier incarnation is declared dead', () => {
    const world = together();
    const { incarnation } = world.at(1);
    world.restart(1);
    world.runUntil(() => reached(world, 0).length === 3, 1000);
    const { id } = world.at(1).node;
    expect(world.at(0).core.giveUp(id, incarnation, world.nowMs).events).toEqual([]);
  });
});

describe('the time for which a peer has had no answer', () => {
  const unansweredMs = (world: LinksWorld, enforceMs = 0) =>
    world.at(0).core.enforceSilence(world.at(1).node.name, enforceMs, world.nowMs) ?? 0;

  it.each([[[]], [[0]], [[0, 1]]])(
    'grows if the peer receives nothing and sends on the links %j',
    (links: number[]) => {
      const world = together();
      world.passes = ({ from, link }) => from === world.at(1).node.id && links.includes(link);
      world.run(40_000);
      expect(unansweredMs(world)).toBeGreaterThan(39_000);
      world.passes = ({ link }) => link === 1;
      world.run(2000);
      expect(unansweredMs(world)).toBeLessThan(suspicionTimeoutMs);
    },
  );

  it('can be enforced although heartbeats arrive, which ends without another request', () => {
    const world = together();
    const peerWaitedMs = () => world.nowMs - world.at(1).core.answeredSentAtMs(world.at(0).node.id);
    unansweredMs(world, 8000);
    world.run(8000);
    expect(unansweredMs(world, 9000)).toBeGreaterThanOrEqual(8000);
    expect(peerWaitedMs()).toBeGreaterThanOrEqual(8000);
    world.run(5000);
    expect(peerWaitedMs()).toBeLessThan(suspicionTimeoutMs);
  });

  it('never exceeds what the peer has experienced since the nodes were last connected', () => {
    const phase = fc.record({ paths: fc.subarray(['1/0', '1/1', '2/0', '2/1']), ms: fc.nat(1500) });
    const property = fc.property(fc.array(phase), (phases) => {
      const world = together();
      let longestMs = 0;
      for (const { paths, ms } of phases) {
        world.passes = ({ from, link }) => paths.some((path) => path === `${from}/${link}`);
        for (let passedMs = 0; passedMs < ms; passedMs += 10) {
          const ageMs = (index: number) =>
            world.nowMs - world.at(index).core.answeredSentAtMs(world.at(1 - index).node.id);
          if (Math.max(ageMs(0), ageMs(1)) < heartbeatIntervalMs) longestMs = heartbeatIntervalMs;
          longestMs = Math.max(longestMs, ageMs(1) + 10);
          expect(unansweredMs(world)).toBeLessThanOrEqual(longestMs);
          world.run(10);
        }
      }
    });
    fc.assert(property, { numRuns: 50, seed: 1 });
  });
});
