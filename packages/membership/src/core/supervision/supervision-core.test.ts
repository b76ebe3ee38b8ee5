import { describe, expect, it } from 'vitest';
import { SupervisionCore } from './supervision-core.ts';
import type { SupervisionEffects, SupervisionEventIn, SupervisionTerms } from './terms.ts';

const TERMS: SupervisionTerms = {
  name: 'worker',
  check: 'event',
  intervalMs: 1000,
  recovery: 'restart',
  whileQuorate: false,
  vital: true,
};

/** Runs a supervision core on a fake clock and records the names of its work items. */
class Fixture {
  readonly core = new SupervisionCore();
  readonly work: string[] = [];
  nowMs = 0;
  dueMs: number | null = null;

  register(terms: Partial<SupervisionTerms> = {}, client = 1, processId: number | null = 100 + client) {
    const all = { ...TERMS, ...terms };
    const taken = this.core.register({ type: 'register', client, processId, terms: all, nowMs: this.nowMs });
    this.#take(taken.effects);
    return taken.registration;
  }

  give(event: Exclude<SupervisionEventIn, { type: 'register' }>): void {
    this.#take(this.core.step({ ...event, nowMs: this.nowMs }));
  }

  /** Advances the clock and fires each timer on time. */
  pass(ms: number): void {
    const endMs = this.nowMs + ms;
    while (this.dueMs !== null && this.dueMs <= endMs) {
      this.nowMs = Math.max(this.nowMs, this.dueMs);
      this.give({ type: 'timer' });
    }
    this.nowMs = endMs;
  }

  get phase(): string | undefined {
    return this.core.view(this.nowMs)[0]?.phase;
  }

  #take({ work, dueMs }: SupervisionEffects): void {
    this.dueMs = dueMs;
    for (const each of work) {
      if (each.type === 'report') this.work.push(each.event.type);
      else if (each.type === 'end') this.work.push(each.how);
      else this.work.push(each.type);
    }
  }
}

const started = (terms: Partial<SupervisionTerms> = {}): Fixture => {
  const fixture = new Fixture();
  fixture.register(terms);
  fixture.give({ type: 'start', client: 1 });
  fixture.work.length = 0;
  return fixture;
};

describe('a supervised process', () => {
  it('is not touched while it sends heartbeats', () => {
    const fixture = started();
    for (let beat = 0; beat < 10; beat += 1) {
      fixture.pass(900);
      fixture.give({ type: 'beat', client: 1 });
    }
    expect(fixture.work).toEqual([]);
    expect(fixture.core.unhealthy).toEqual([]);
  });

  it('is not checked before it calls start or after it calls stop', () => {
    const fixture = new Fixture();
    fixture.register();
    fixture.pass(60_000);
    fixture.give({ type: 'start', client: 1 });
    fixture.give({ type: 'stop', client: 1 });
    fixture.pass(60_000);
    expect(fixture.work).toEqual(['registered', 'started']);
  });

  it('is terminated when it hangs, killed after another interval, and restarted after it exits', () => {
    const fixture = started();
    fixture.pass(1000);
    expect(fixture.work).toEqual(['missed', 'warn']);
    expect(fixture.core.unhealthy).toHaveLength(1);
    fixture.pass(999);
    expect(fixture.work).toEqual(['missed', 'warn']);
    fixture.pass(1);
    expect(fixture.work).toEqual(['missed', 'warn', 'kill']);
    fixture.give({ type: 'process-ended', name: 'worker', processId: null });
    fixture.pass(0);
    expect(fixture.work).toEqual(['missed', 'warn', 'kill', 'restarting', 'restart']);
  });

  it('stays unhealthy and is not restarted if it cannot be killed', () => {
    const fixture = started();
    fixture.pass(600_000);
    expect(fixture.work).toEqual(['missed', 'warn', 'kill']);
    expect(fixture.core.unhealthy).toHaveLength(1);
  });

  it("receives its previous instance's stored state and its restart count", () => {
    const fixture = started();
    fixture.give({ type: 'store', client: 1, state: Uint8Array.of(1, 2) });
    fixture.give({ type: 'gone', client: 1, isClean: false });
    fixture.give({ type: 'process-ended', name: 'worker', processId: null });
    fixture.pass(0);
    fixture.core.runsAs('worker', 200);
    expect(fixture.register({}, 2)).toEqual({ accepted: true, instance: 1, state: Uint8Array.of(1, 2) });
    expect(fixture.core.unhealthy).toEqual([]);
  });

  it('does not block the watchdog once its restart is declined', () => {
    const fixture = started();
    fixture.give({ type: 'gone', client: 1, isClean: false });
    fixture.give({ type: 'process-ended', name: 'worker', processId: null });
    fixture.pass(0);
    fixture.give({ type: 'restart-declined', name: 'worker', reason: 'its unit was stopped' });
    fixture.pass(600_000);
    expect(fixture.work.slice(-3)).toEqual(['restart', 'withdrawn', 'forget']);
    expect(fixture.core.unhealthy).toEqual([]);
  });

  it('is restarted with exponential backoff', () => {
    const fixture = started();
    const pauses: number[] = [];
    fixture.give({ type: 'gone', client: 1, isClean: false });
    for (let round = 1; round <= 6; round += 1) {
      fixture.work.length = 0;
      fixture.give({ type: 'process-ended', name: 'worker', processId: null });
      const sinceMs = fixture.nowMs;
      while (!fixture.work.includes('restart')) fixture.pass(50);
      pauses.push(fixture.nowMs - sinceMs);
      fixture.core.runsAs('worker', 200 + round);
    }
    expect(pauses).toEqual([50, 250, 500, 1000, 2000, 4000]);
  });

  it('is killed if it does not register after a restart', () => {
    const fixture = started();
    fixture.give({ type: 'gone', client: 1, isClean: false });
    fixture.give({ type: 'process-ended', name: 'worker', processId: null });
    fixture.pass(0);
    fixture.core.runsAs('worker', 200);
    fixture.work.length = 0;
    fixture.pass(60_000);
    expect(fixture.work).toEqual(['kill']);
    expect(fixture.core.unhealthy).toHaveLength(1);
  });

  it('is restarted again if it exits before it registers', () => {
    const fixture = started();
    fixture.give({ type: 'gone', client: 1, isClean: false });
    fixture.give({ type: 'process-ended', name: 'worker', processId: 101 });
    fixture.pass(0);
    fixture.core.runsAs('worker', 200);
    fixture.work.length = 0;
    fixture.give({ type: 'process-ended', name: 'worker', processId: 200 });
    fixture.pass(250);
    expect(fixture.work).toEqual(['restarting', 'restart']);
  });

  it('is restarted only once if its exit is reported twice', () => {
    const fixture = started();
    fixture.give({ type: 'gone', client: 1, isClean: false });
    fixture.work.length = 0;
    fixture.give({ type: 'process-ended', name: 'worker', processId: 101 });
    fixture.give({ type: 'process-ended', name: 'worker', processId: 101 });
    fixture.pass(0);
    fixture.core.runsAs('worker', 200);
    fixture.give({ type: 'process-ended', name: 'worker', processId: 101 });
    fixture.pass(10_000);
    expect(fixture.work).toEqual(['restarting', 'restart']);
  });

  it('with policy quit stays failed if it is vital, and is forgotten otherwise', () => {
    for (const vital of [true, false]) {
      const fixture = started({ recovery: 'quit', vital });
      fixture.give({ type: 'gone', client: 1, isClean: false });
      fixture.give({ type: 'process-ended', name: 'worker', processId: null });
      fixture.pass(600_000);
      expect(fixture.work).not.toContain('restart');
      expect(fixture.core.unhealthy).toHaveLength(vital ? 1 : 0);
      expect(fixture.phase).toBe(vital ? 'failed' : undefined);
    }
  });

  it('recovers from a permanent failure when the program registers again', () => {
    const fixture = started();
    fixture.give({ type: 'mark-failed', client: 1, reason: 'the disk is gone' });
    fixture.pass(600_000);
    expect(fixture.work).toEqual(['failed']);
    expect(fixture.core.unhealthy).toEqual([{ name: 'worker', reason: 'the disk is gone' }]);
    fixture.give({ type: 'gone', client: 1, isClean: false });
    expect(fixture.core.unhealthy).toHaveLength(1);
    expect(fixture.register({}, 2)).toMatchObject({ accepted: true, instance: 0 });
    expect(fixture.core.unhealthy).toEqual([]);
  });

  it('with policy report is reported once and recovers with a heartbeat', () => {
    const fixture = started({ recovery: 'report' });
    fixture.pass(10_000);
    expect(fixture.work).toEqual(['missed']);
    expect(fixture.core.unhealthy).toHaveLength(1);
    fixture.give({ type: 'beat', client: 1 });
    expect(fixture.work).toEqual(['missed', 'recovered']);
    expect(fixture.core.unhealthy).toEqual([]);
  });

  it('is forgotten without a failure after a clean disconnect', () => {
    const fixture = started();
    fixture.give({ type: 'gone', client: 1, isClean: true });
    fixture.pass(60_000);
    expect(fixture.work).toEqual(['withdrawn', 'forget']);
    expect(fixture.phase).toBeUndefined();
  });

  it('in ping mode is pinged twice per interval and fails if it does not reply', () => {
    const fixture = started({ check: 'ping' });
    fixture.pass(0);
    for (let round = 0; round < 6; round += 1) {
      fixture.give({ type: 'beat', client: 1 });
      fixture.pass(500);
    }
    expect(fixture.work).toEqual(Array.from({ length: 7 }, () => 'ping'));
    fixture.pass(1000);
    expect(fixture.work).toContain('missed');
  });

  it('with an interval of 0 fails only by exiting', () => {
    const fixture = started({ intervalMs: 0 });
    fixture.pass(600_000);
    expect(fixture.work).toEqual([]);
    fixture.give({ type: 'gone', client: 1, isClean: false });
    expect(fixture.work).toEqual(['missed', 'warn']);
  });

  it('that requires quorum is checked only with quorum and restarted when quorum is lost', () => {
    const fixture = new Fixture();
    fixture.register({ whileQuorate: true });
    fixture.give({ type: 'start', client: 1 });
    fixture.pass(60_000);
    expect(fixture.work).toEqual(['registered']);
    expect(fixture.core.unhealthy).toEqual([]);
    fixture.give({ type: 'quorum', quorate: true });
    expect(fixture.work).toEqual(['registered', 'started']);
    fixture.give({ type: 'quorum', quorate: false });
    fixture.give({ type: 'process-ended', name: 'worker', processId: null });
    fixture.pass(0);
    fixture.core.runsAs('worker', 200);
    expect(fixture.work.slice(2)).toEqual(['missed', 'warn', 'restarting', 'restart']);
    fixture.register({ whileQuorate: true }, 2);
    fixture.give({ type: 'start', client: 2 });
    expect(fixture.phase).toBe('waiting-for-quorum');
  });

  it('with policy quit does not block the watchdog after it is stopped for loss of quorum', () => {
    const fixture = new Fixture();
    fixture.register({ whileQuorate: true, recovery: 'quit' });
    fixture.give({ type: 'start', client: 1 });
    fixture.give({ type: 'quorum', quorate: true });
    fixture.give({ type: 'quorum', quorate: false });
    expect(fixture.core.unhealthy).toHaveLength(1);
    fixture.give({ type: 'process-ended', name: 'worker', processId: null });
    expect(fixture.core.unhealthy).toEqual([]);
  });

  it('does not fail because of a ring stall, but a hang is detected even if every timer is late', () => {
    const fixture = started();
    fixture.nowMs = 5000;
    fixture.give({ type: 'timer' });
    expect(fixture.work).toEqual([]);
    while (fixture.dueMs !== null && fixture.work.length === 0 && fixture.nowMs < 60_000) {
      fixture.nowMs = fixture.dueMs + 100;
      fixture.give({ type: 'timer' });
    }
    expect(fixture.work[0]).toBe('missed');
  });

  it('does not fail if repeated stalls prevented the ping from being sent', () => {
    const fixture = started({ check: 'ping' });
    fixture.pass(0);
    fixture.give({ type: 'beat', client: 1 });
    fixture.register({ name: 'other', intervalMs: 300, recovery: 'report' }, 2);
    fixture.give({ type: 'start', client: 2 });
    // Simulate two stalls of the ring's event loop. The first is detected through the other process's timer, before the
    // next ping is due. The second lasts past the time of that ping.
    for (const nowMs of [442, 1942]) {
      fixture.nowMs = nowMs;
      fixture.give({ type: 'timer' });
    }
    expect(fixture.work).not.toContain('warn');
    fixture.pass(1000);
    expect(fixture.work).toContain('warn');
  });

  it('is rejected if its name is taken, its previous process is still running, or it has no PID', () => {
    const fixture = started();
    expect(fixture.register({}, 2)).toMatchObject({ accepted: false });
    expect(fixture.register({ name: 'other' }, 1)).toMatchObject({ accepted: false });
    expect(fixture.register({ name: 'other' }, 3, null)).toMatchObject({ accepted: false });
    fixture.give({ type: 'gone', client: 1, isClean: false });
    expect(fixture.register({}, 2)).toMatchObject({ accepted: false, reason: expect.stringContaining('not exited') });
  });

  it('is remembered after a failure, up to a limit of 256 processes', () => {
    const fixture = new Fixture();
    for (let each = 1; each <= 256; each += 1) {
      fixture.register({ name: `worker-${each}`, recovery: 'report' }, each);
      fixture.give({ type: 'start', client: each });
      fixture.give({ type: 'gone', client: each, isClean: false });
    }
    expect(fixture.register({ name: 'one-more' }, 300)).toMatchObject({ accepted: false });
    expect(fixture.register({ name: 'worker-7' }, 300)).toMatchObject({ accepted: true });
  });
});
