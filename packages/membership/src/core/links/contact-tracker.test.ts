/** Tests that two nodes find the same end of their contact, however their links fail. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LinksWorld } from '../../../test/links-world.ts';
import { TIMING_PROFILES } from '../../io/timing-profiles.ts';
import { ContactTracker } from './contact-tracker.ts';

/** A datagram takes a millisecond each way, and the ages are rounded. */
const INEXACT_MS = 3;

describe.each(Object.values(TIMING_PROFILES))('with timing: $profile', (timing) => {
  const { heartbeatIntervalMs, suspicionTimeoutMs } = timing;
  const upTo = (max: number) => fc.integer({ min: 1, max });

  function together(forMs: number): LinksWorld {
    const world = new LinksWorld([{ timing }, { timing }]);
    world.run(10 * heartbeatIntervalMs + forMs);
    return world;
  }

  function expectSameContact(world: LinksWorld, endedMs: number): void {
    world.passes = () => false;
    world.run(2 * heartbeatIntervalMs);
    const endsMs = world.nodes.map(({ core }) => world.nowMs - (core.view(world.nowMs).links[0]?.contactMsAgo ?? 0));
    expect(Math.max(...endsMs) - Math.min(...endsMs)).toBeLessThanOrEqual(heartbeatIntervalMs + INEXACT_MS);
    for (const ms of endsMs) expect(Math.abs(ms - endedMs)).toBeLessThanOrEqual(3 * heartbeatIntervalMs);
  }

  /** For each link, the ID of the only node whose datagrams pass, or 0. */
  const senders = fc.array(fc.constantFrom(0, 1, 2), { minLength: 2, maxLength: 2 });
  const phases = fc.array(fc.tuple(senders, upTo(suspicionTimeoutMs)), { minLength: 1, maxLength: 4 });

  it('links that work in one direction at a time do not prolong the contact', () =>
    fc.assert(
      fc.property(upTo(heartbeatIntervalMs), phases, (forMs, phases) => {
        const world = together(forMs);
        const endedMs = world.nowMs;
        for (const [senders, durationMs] of phases) {
          world.passes = ({ from, link }) => from === senders[link];
          world.run(5 * heartbeatIntervalMs + durationMs);
        }
        expectSameContact(world, endedMs);
        for (const { silences } of world.nodes) expect(silences.at(-1)?.isSilent).toBe(true);
      }),
      { numRuns: 30 },
    ));

  it('both nodes see a contact that returns for three heartbeat intervals', () =>
    fc.assert(
      fc.property(upTo(heartbeatIntervalMs), upTo(2 * suspicionTimeoutMs), (forMs, outageMs) => {
        const world = together(forMs);
        world.passes = () => false;
        world.run(outageMs);
        world.passes = () => true;
        world.run(3 * heartbeatIntervalMs);
        expectSameContact(world, world.nowMs);
      }),
      { numRuns: 30 },
    ));

  it('a brief contact that one node sees is seen by the other within a round trip', () => {
    const world = together(0);
    const hasContact = ({ core }: LinksWorld['nodes'][number]): boolean =>
      (core.view(world.nowMs).links[0]?.contactMsAgo ?? 0) <= heartbeatIntervalMs;
    world.passes = () => false;
    world.run(suspicionTimeoutMs - heartbeatIntervalMs / 2);
    world.passes = () => true;
    while (!world.nodes.some(hasContact)) world.run(1);
    world.run(2);
    expect(world.nodes.map(hasContact)).toEqual([true, true]);
  });
});

it.each([
  ['a reply after a few lost ones confirms the previous reply', [1000, 1700, 2400], 1900],
  ['replies that are further apart show no contact', [1000, 1900, 2800], 0],
])('%s', (_, repliesMs, endsAtMs) => {
  const contact = new ContactTracker(100, 0);
  for (const atMs of repliesMs) contact.noteReply(0, atMs, atMs);
  expect(contact.endsAtMs).toBe(endsAtMs);
});
