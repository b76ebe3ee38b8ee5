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
class Bed {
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

const started = (terms: Partial<SupervisionTerms> = {}): Bed => {
  const bed = new Bed();
  bed.register(terms);
  bed.give({ type: 'start', client: 1 });
  bed.work.length = 0;
  return bed;
};

describe('a supervised process', () => {
  it('is not touched while it sends heartbeats', () => {
    const bed = started();
    for (let beat = 0; beat < 10; beat += 1) {
      bed.pass(900);
      bed.give({ type: 'beat', client: 1 });
    }
    expect(bed.work).toEqual([]);
    expect(bed.core.unhealthy).toEqual([]);
  });

  it('is not checked before it calls start or after it calls stop', () => {
    const bed = new Bed();
    bed.register();
    bed.pass(60_000);
    bed.give({ type: 'start', client: 1 });
    bed.give({ type: 'stop', client: 1 });
    bed.pass(60_000);
    expect(bed.work).toEqual(['registered', 'started']);
  });

  it('is terminated when it hangs, killed after another interval, and restarted after it exits', () => {
    const bed = started();
    bed.pass(1000);
    expect(bed.work).toEqual(['missed', 'warn']);
    expect(bed.core.unhealthy).toHaveLength(1);
    bed.pass(999);
    expect(bed.work).toEqual(['missed', 'warn']);
    bed.pass(1);
    expect(bed.work).toEqual(['missed', 'warn', 'kill']);
    bed.give({ type: 'process-ended', name: 'worker', processId: null });
    bed.pass(0);
    expect(bed.work).toEqual(['missed', 'warn', 'kill', 'restarting', 'restart']);
  });

  it('stays unhealthy and is not restarted if it cannot be killed', () => {
    const bed = started();
    bed.pass(600_000);
    expect(bed.work).toEqual(['missed', 'warn', 'kill']);
    expect(bed.core.unhealthy).toHaveLength(1);
  });

  it("receives its previous instance's stored state and its restart count", () => {
    const bed = started();
    bed.give({ type: 'store', client: 1, state: Uint8Array.of(1, 2) });
    bed.give({ type: 'gone', client: 1, isClean: false });
    bed.give({ type: 'process-ended', name: 'worker', processId: null });
    bed.pass(0);
    bed.core.runsAs('worker', 200);
    expect(bed.register({}, 2)).toEqual({ accepted: true, instance: 1, state: Uint8Array.of(1, 2) });
    expect(bed.core.unhealthy).toEqual([]);
  });

  it('does not block the watchdog once its restart is declined', () => {
    const bed = started();
    bed.give({ type: 'gone', client: 1, isClean: false });
    bed.give({ type: 'process-ended', name: 'worker', processId: null });
    bed.pass(0);
    bed.give({ type: 'restart-declined', name: 'worker', reason: 'its unit was stopped' });
    bed.pass(600_000);
    expect(bed.work.slice(-3)).toEqual(['restart', 'withdrawn', 'forget']);
    expect(bed.core.unhealthy).toEqual([]);
  });

  it('is restarted with exponential backoff', () => {
    const bed = started();
    const pauses: number[] = [];
    bed.give({ type: 'gone', client: 1, isClean: false });
    for (let round = 1; round <= 6; round += 1) {
      bed.work.length = 0;
      bed.give({ type: 'process-ended', name: 'worker', processId: null });
      const sinceMs = bed.nowMs;
      while (!bed.work.includes('restart')) bed.pass(50);
      pauses.push(bed.nowMs - sinceMs);
      bed.core.runsAs('worker', 200 + round);
    }
    expect(pauses).toEqual([50, 250, 500, 1000, 2000, 4000]);
  });

  it('is killed if it does not register after a restart', () => {
    const bed = started();
    bed.give({ type: 'gone', client: 1, isClean: false });
    bed.give({ type: 'process-ended', name: 'worker', processId: null });
    bed.pass(0);
    bed.core.runsAs('worker', 200);
    bed.work.length = 0;
    bed.pass(60_000);
    expect(bed.work).toEqual(['kill']);
    expect(bed.core.unhealthy).toHaveLength(1);
  });

  it('is restarted again if it exits before it registers', () => {
    const bed = started();
    bed.give({ type: 'gone', client: 1, isClean: false });
    bed.give({ type: 'process-ended', name: 'worker', processId: 101 });
    bed.pass(0);
    bed.core.runsAs('worker', 200);
    bed.work.length = 0;
    bed.give({ type: 'process-ended', name: 'worker', processId: 200 });
    bed.pass(250);
    expect(bed.work).toEqual(['restarting', 'restart']);
  });

  it('is restarted only once if its exit is reported twice', () => {
    const bed = started();
    bed.give({ type: 'gone', client: 1, isClean: false });
    bed.work.length = 0;
    bed.give({ type: 'process-ended', name: 'worker', processId: 101 });
    bed.give({ type: 'process-ended', name: 'worker', processId: 101 });
    bed.pass(0);
    bed.core.runsAs('worker', 200);
    bed.give({ type: 'process-ended', name: 'worker', processId: 101 });
    bed.pass(10_000);
    expect(bed.work).toEqual(['restarting', 'restart']);
  });

  it('with policy quit stays failed if it is vital, and is forgotten otherwise', () => {
    for (const vital of [true, false]) {
      const bed = started({ recovery: 'quit', vital });
      bed.give({ type: 'gone', client: 1, isClean: false });
      bed.give({ type: 'process-ended', name: 'worker', processId: null });
      bed.pass(600_000);
      expect(bed.work).not.toContain('restart');
      expect(bed.core.unhealthy).toHaveLength(vital ? 1 : 0);
      expect(bed.phase).toBe(vital ? 'failed' : undefined);
    }
  });

  it('recovers from a permanent failure when the program registers again', () => {
    const bed = started();
    bed.give({ type: 'mark-failed', client: 1, reason: 'the disk is gone' });
    bed.pass(600_000);
    expect(bed.work).toEqual(['failed']);
    expect(bed.core.unhealthy).toEqual([{ name: 'worker', reason: 'the disk is gone' }]);
    bed.give({ type: 'gone', client: 1, isClean: false });
    expect(bed.core.unhealthy).toHaveLength(1);
    expect(bed.register({}, 2)).toMatchObject({ accepted: true, instance: 0 });
    expect(bed.core.unhealthy).toEqual([]);
  });

  it('with policy report is reported once and recovers with a heartbeat', () => {
    const bed = started({ recovery: 'report' });
    bed.pass(10_000);
    expect(bed.work).toEqual(['missed']);
    expect(bed.core.unhealthy).toHaveLength(1);
    bed.give({ type: 'beat', client: 1 });
    expect(bed.work).toEqual(['missed', 'recovered']);
    expect(bed.core.unhealthy).toEqual([]);
  });

  it('is forgotten without a failure after a clean disconnect', () => {
    const bed = started();
    bed.give({ type: 'gone', client: 1, isClean: true });
    bed.pass(60_000);
    expect(bed.work).toEqual(['withdrawn', 'forget']);
    expect(bed.phase).toBeUndefined();
  });

  it('in ping mode is pinged twice per interval and fails if it does not reply', () => {
    const bed = started({ check: 'ping' });
    bed.pass(0);
    for (let round = 0; round < 6; round += 1) {
      bed.give({ type: 'beat', client: 1 });
      bed.pass(500);
    }
    expect(bed.work).toEqual(Array.from({ length: 7 }, () => 'ping'));
    bed.pass(1000);
    expect(bed.work).toContain('missed');
  });

  it('with an interval of 0 fails only by exiting', () => {
    const bed = started({ intervalMs: 0 });
    bed.pass(600_000);
    expect(bed.work).toEqual([]);
    bed.give({ type: 'gone', client: 1, isClean: false });
    expect(bed.work).toEqual(['missed', 'warn']);
  });

  it('that requires quorum is checked only with quorum and restarted when quorum is lost', () => {
    const bed = new Bed();
    bed.register({ whileQuorate: true });
    bed.give({ type: 'start', client: 1 });
    bed.pass(60_000);
    expect(bed.work).toEqual(['registered']);
    expect(bed.core.unhealthy).toEqual([]);
    bed.give({ type: 'quorum', quorate: true });
    expect(bed.work).toEqual(['registered', 'started']);
    bed.give({ type: 'quorum', quorate: false });
    bed.give({ type: 'process-ended', name: 'worker', processId: null });
    bed.pass(0);
    bed.core.runsAs('worker', 200);
    expect(bed.work.slice(2)).toEqual(['missed', 'warn', 'restarting', 'restart']);
    bed.register({ whileQuorate: true }, 2);
    bed.give({ type: 'start', client: 2 });
    expect(bed.phase).toBe('waiting-for-quorum');
  });

  it('with policy quit does not block the watchdog after it is stopped for loss of quorum', () => {
    const bed = new Bed();
    bed.register({ whileQuorate: true, recovery: 'quit' });
    bed.give({ type: 'start', client: 1 });
    bed.give({ type: 'quorum', quorate: true });
    bed.give({ type: 'quorum', quorate: false });
    expect(bed.core.unhealthy).toHaveLength(1);
    bed.give({ type: 'process-ended', name: 'worker', processId: null });
    expect(bed.core.unhealthy).toEqual([]);
  });

  it('does not fail because of a ring stall, but a hang is detected even if every timer is late', () => {
    const bed = started();
    bed.nowMs = 5000;
    bed.give({ type: 'timer' });
    expect(bed.work).toEqual([]);
    while (bed.dueMs !== null && bed.work.length === 0 && bed.nowMs < 60_000) {
      bed.nowMs = bed.dueMs + 100;
      bed.give({ type: 'timer' });
    }
    expect(bed.work[0]).toBe('missed');
  });

  it('does not fail if repeated stalls prevented the ping from being sent', () => {
    const bed = started({ check: 'ping' });
    bed.pass(0);
    bed.give({ type: 'beat', client: 1 });
    bed.register({ name: 'other', intervalMs: 300, recovery: 'report' }, 2);
    bed.give({ type: 'start', client: 2 });
    // Simulate two stalls of the ring's event loop. The first is detected through the other process's timer, before the
    // next ping is due. The second lasts past the time of that ping.
    for (const nowMs of [442, 1942]) {
      bed.nowMs = nowMs;
      bed.give({ type: 'timer' });
    }
    expect(bed.work).not.toContain('warn');
    bed.pass(1000);
    expect(bed.work).toContain('warn');
  });

  it('is rejected if its name is taken, its previous process is still running, or it has no PID', () => {
    const bed = started();
    expect(bed.register({}, 2)).toMatchObject({ accepted: false });
    expect(bed.register({ name: 'other' }, 1)).toMatchObject({ accepted: false });
    expect(bed.register({ name: 'other' }, 3, null)).toMatchObject({ accepted: false });
    bed.give({ type: 'gone', client: 1, isClean: false });
    expect(bed.register({}, 2)).toMatchObject({ accepted: false, reason: expect.stringContaining('not exited') });
  });

  it('is remembered after a failure, up to a limit of 256 processes', () => {
    const bed = new Bed();
    for (let each = 1; each <= 256; each += 1) {
      bed.register({ name: `worker-${each}`, recovery: 'report' }, each);
      bed.give({ type: 'start', client: each });
      bed.give({ type: 'gone', client: each, isClean: false });
    }
    expect(bed.register({ name: 'one-more' }, 300)).toMatchObject({ accepted: false });
    expect(bed.register({ name: 'worker-7' }, 300)).toMatchObject({ accepted: true });
  });
});
