/** Tests that the last contacts of two nodes never differ by more than the lead, whichever datagrams are lost or late. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LinksWorld, seededRandom, type WorldNode } from '../../../test/links-world.ts';
import { TIMING_PROFILES } from '../../io/timing-profiles.ts';

const LEADS_MS = { fast: 96, default: 350, 'wide-area': 2400, vm: 2400 } as const;
/** A datagram takes a millisecond, and the ages are rounded. */
const INEXACT_MS = 2;

describe.each(['fast', 'default', 'wide-area', 'vm'] as const)('with timing: %s', (profile) => {
  const timing = TIMING_PROFILES[profile];
  const { heartbeatIntervalMs, suspicionTimeoutMs } = timing;
  const leadMs = LEADS_MS[profile];

  const agesMs = ({ nodes, nowMs }: LinksWorld) =>
    nodes.map(({ core }) => core.view(nowMs).links[0]?.contactMsAgo ?? 0);

  function setRing(world: LinksWorld, { core }: WorldNode, hasPeer: boolean): void {
    const all = world.nodes.map(({ node, incarnation }) => ({ node: node.id, name: node.name, incarnation }));
    core.noteMembers(hasPeer ? all : []);
  }

  function together(): LinksWorld {
    const world = new LinksWorld([{ timing }, { timing }]);
    world.run(10 * heartbeatIntervalMs);
    for (const node of world.nodes) setRing(world, node, true);
    return world;
  }

  const role = fc.record({
    /** The share of the datagrams from this node that is lost on each link, in percent. */
    losses: fc.array(fc.constantFrom(0, 50, 90, 99, 100, 100), { minLength: 2, maxLength: 2 }),
    stallMs: fc.oneof(fc.constant(0), fc.nat(suspicionTimeoutMs)),
    hasPeer: fc.constantFrom(true, true, true, false),
  });
  const phase = fc.record({ roles: fc.tuple(role, role), durationMs: fc.nat(3 * leadMs) });

  it('the nodes differ by at most the lead at every moment', () =>
    fc.assert(
      fc.property(fc.array(phase, { maxLength: 6 }), fc.nat(), (phases, seed) => {
        const world = together();
        const random = seededRandom(seed);
        let differenceMs = 0;
        for (const { roles, durationMs } of phases) {
          world.passes = ({ from, link }) => random.below(100) >= (roles[from - 1]?.losses[link] ?? 0);
          roles.forEach(({ stallMs, hasPeer }, index) => {
            world.at(index).stalledUntilMs = world.nowMs + stallMs;
            setRing(world, world.at(index), hasPeer);
          });
          for (let ms = 0; ms < durationMs; ms += 1) {
            world.run(1);
            differenceMs = Math.max(differenceMs, Math.max(...agesMs(world)) - Math.min(...agesMs(world)));
          }
        }
        expect(differenceMs).toBeLessThanOrEqual(leadMs + INEXACT_MS);
      }),
      { numRuns: 25 },
    ));

  it('links that work in one direction do not prolong the contact', () => {
    const world = together();
    world.passes = ({ from }) => from === 1;
    world.run(3 * leadMs);
    for (const ageMs of agesMs(world))
      expect(Math.abs(ageMs - 3 * leadMs)).toBeLessThanOrEqual(2 * heartbeatIntervalMs);
  });

  it('contact stands still after a removal from the ring, and catches up at once when the peer has rejoined', () => {
    const world = together();
    setRing(world, world.at(0), false);
    world.run(6 * leadMs);
    expect(Math.min(...agesMs(world))).toBeGreaterThanOrEqual(5 * leadMs - INEXACT_MS);
    setRing(world, world.at(0), true);
    world.run(2 * heartbeatIntervalMs);
    expect(Math.max(...agesMs(world))).toBeLessThanOrEqual(2 * heartbeatIntervalMs);
  });

  it('a peer that restarts after its removal has contact before it rejoins', () => {
    const world = together();
    setRing(world, world.at(0), false);
    world.run(3 * leadMs);
    world.restart(1);
    world.run(3 * leadMs);
    expect(Math.max(...agesMs(world))).toBeLessThanOrEqual(2 * heartbeatIntervalMs);
  });
});
