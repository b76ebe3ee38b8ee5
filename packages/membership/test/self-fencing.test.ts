/** Tests self-fencing on real rings, with a fake watchdog that stops its ring when it is not fed. */
import { performance } from 'node:perf_hooks';
import { afterEach, describe, expect, it } from 'vitest';
import { resetWithinMs } from '../src/core/guard/guard-terms.ts';
import { EndingWatchdog } from './ending-watchdog.ts';
import { RingFixture, type RingUnderTest, reached, TOLERANT_TIMING } from './real-rings.ts';

const QUICK = { ...TOLERANT_TIMING, suspicionTimeoutMs: 600, tokenTimeoutMs: 1500, consensusTimeoutMs: 1800 };
const fixtures: GuardedFixture[] = [];

interface Guarded extends RingUnderTest {
  readonly watchdog: EndingWatchdog;
}

class GuardedFixture extends RingFixture {
  /** The partitioned nodes, whose datagrams are dropped in both directions. */
  readonly cut = new Set<number>();
  readonly guarded: Guarded[] = [];

  async startGuarded(count: number, selfFencing = true): Promise<readonly Guarded[]> {
    for (let index = 0; index < count; index += 1) {
      const watchdog = new EndingWatchdog();
      const passesDatagram = (): boolean => !this.cut.has(index);
      const options = { watchdog, selfFencing, passesDatagram, timing: QUICK };
      const under = await this.start(index, { ...options, quorum: { twoNode: false, waitForAll: false } });
      watchdog.onFired = () => void under.ring.close();
      this.guarded.push({ ...under, watchdog });
    }
    await reached(
      () => this.guarded.every(({ ring }) => ring.status().membership.guards.length === count),
      () => this.guarded.map(({ ring }) => ring.status().membership),
    );
    return this.guarded;
  }
}

function newFixture(nodes: number): GuardedFixture {
  const fixture = new GuardedFixture(nodes);
  fixtures.push(fixture);
  return fixture;
}

afterEach(async () => {
  for (const fixture of fixtures.splice(0)) {
    await fixture.close();
    for (const { watchdog } of fixture.guarded) watchdog.disarm();
  }
});

const stateOf = ({ ring }: RingUnderTest, name: string) =>
  ring.status().membership.absent.find((peer) => peer.name === name)?.state;

describe('a node with an armed watchdog', () => {
  it('is reset when partitioned from the majority, and counts as fenced only afterwards', async () => {
    const fixture = newFixture(3);
    const [one, two, three] = await fixture.startGuarded(3);
    if (!one || !two || !three) throw new Error('three were started');
    const seen: (number | null)[] = [];
    const client = await one.client();
    const watching = (async () => {
      for await (const view of client.membership()) {
        if (view.absent.some(({ state }) => state === 'fenced')) {
          seen.push(three.watchdog.firedAtMs);
          return;
        }
      }
    })();
    fixture.cut.add(2);
    await reached(
      () => stateOf(one, 'node-3') === 'lost',
      () => one.ring.status().membership,
    );
    await watching;
    expect(seen).toEqual([expect.any(Number)]);
    await reached(
      () => stateOf(two, 'node-3') === 'fenced',
      () => two.ring.status().membership,
    );
    expect(one.watchdog.firedAtMs).toBeNull();
    expect(two.watchdog.firedAtMs).toBeNull();
  });

  it('is not reset without quorum if it runs no resources, and treats no peer as fenced', async () => {
    const fixture = newFixture(3);
    const [one, two, three] = await fixture.startGuarded(3);
    if (!one || !two || !three) throw new Error('three were started');
    await (await three.client()).reportOccupied(false);
    fixture.cut.add(0);
    fixture.cut.add(1);
    await reached(
      () => one.watchdog.firedAtMs !== null && two.watchdog.firedAtMs !== null,
      () => three.ring.status(),
    );
    await reached(
      () => three.ring.status().membership.absent.length === 2,
      () => three.ring.status(),
    );
    const status = three.ring.status();
    expect(status.watchdog.state).toBe('fed');
    expect(status.membership.absent.map(({ state }) => state)).toEqual(['lost', 'lost']);
  });

  it('does not count as fenced if self-fencing is disabled', async () => {
    const fixture = newFixture(3);
    const [one, , three] = await fixture.startGuarded(3, false);
    if (!one || !three) throw new Error('three were started');
    const waitMs = Math.max(...one.ring.status().membership.guards.map(resetWithinMs));
    const dueMs = performance.now() + waitMs + QUICK.suspicionTimeoutMs;
    fixture.cut.add(2);
    await reached(
      () => three.watchdog.firedAtMs !== null,
      () => three.ring.status(),
    );
    await reached(
      () => performance.now() > dueMs,
      () => one.ring.status(),
    );
    expect(stateOf(one, 'node-3')).toBe('lost');
  });

  it('is reset if a vital process is unhealthy', async () => {
    const fixture = newFixture(1);
    const [one] = await fixture.startGuarded(1);
    if (!one) throw new Error('one was started');
    const client = await one.client();
    const supervised = await client.supervise({ name: 'manager', intervalMs: 100, recovery: 'report', vital: true });
    await supervised.start();
    await reached(
      () => one.watchdog.firedAtMs !== null,
      () => one.ring.status().watchdog,
    );
    expect(one.log.lines).toContain('error: the watchdog is not fed and will reset this host');
  });
});

describe('self-fencing', () => {
  it('is rejected with a reason in a two-node cluster', async () => {
    const fixture = newFixture(2);
    await expect(fixture.start(0, { selfFencing: true })).rejects.toMatchObject({
      code: 'NYX_RING_QUORUM_IMPOSSIBLE',
      message: expect.stringContaining('neither watchdog resets its node'),
    });
  });
});
