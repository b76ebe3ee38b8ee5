import { describe, expect, it } from 'vitest';
import { quorumAnsweredMs, WatchdogCore, type WatchdogEffects, type WatchdogFacts } from './watchdog-core.ts';

const DETECTION_MS = 640;
const TIMEOUT_MS = 10_000;
const ORDER = { detectionMs: DETECTION_MS, timeoutMs: TIMEOUT_MS, isReset: false };
const WELL: WatchdogFacts = {
  unhealthy: [],
  isOperational: true,
  quorate: true,
  twoNode: false,
  answeredMs: 60,
  runsResources: true,
};

function armed(hasBeenQuorate = false): (facts?: Partial<WatchdogFacts>, passMs?: number) => WatchdogEffects {
  const core = new WatchdogCore(DETECTION_MS, hasBeenQuorate);
  let nowMs = 0;
  core.step({ type: 'opened', timeoutMs: TIMEOUT_MS, nowMs });
  return (facts = {}, passMs = 1000) => {
    nowMs += passMs;
    return core.step({ type: 'check', facts: { ...WELL, ...facts }, nowMs });
  };
}

describe('the watchdog', () => {
  it('is published with its timeout and detection time once it is armed', () => {
    const core = new WatchdogCore(DETECTION_MS, false);
    expect(core.view(0).state).toBe('unusable');
    const { guard, againMs } = core.step({ type: 'opened', timeoutMs: TIMEOUT_MS, nowMs: 0 });
    expect(guard).toEqual({ watchdogTimeoutMs: TIMEOUT_MS, detectionMs: DETECTION_MS });
    expect(againMs).toBe(0);
    expect(core.step({ type: 'check', facts: WELL, nowMs: 1 })).toMatchObject({ device: 'feed', againMs: 1000 });
    expect(core.step({ type: 'unusable', reason: 'EIO', nowMs: 2 }).guard).toBeNull();
    expect(core.step({ type: 'check', facts: WELL, nowMs: 3 }).device).toBe('nothing');
  });

  it("tells the peer's silence under an order from a later reason that certainly resets the host", () => {
    const core = new WatchdogCore(DETECTION_MS, true, false);
    core.step({ type: 'order', order: ORDER });
    core.step({ type: 'opened', timeoutMs: TIMEOUT_MS, nowMs: 0 });
    const check = () => core.step({ type: 'check', facts: { ...WELL, peerAnsweredMs: 1000 }, nowMs: 1000 });
    expect(check()).toMatchObject({ device: 'nothing', awaitsContest: true });
    expect(check()).not.toHaveProperty('starvedReason');
    core.step({ type: 'order', order: { ...ORDER, isReset: true } });
    const { starvedReason, awaitsContest } = check();
    expect([starvedReason, awaitsContest]).toEqual([expect.stringContaining('fence itself'), undefined]);
  });

  it('is fed on a node that has not been quorate since boot', () => {
    const check = armed();
    for (let each = 0; each < 100; each += 1) {
      expect(check({ quorate: false, answeredMs: Number.POSITIVE_INFINITY }).device).toBe('feed');
    }
  });

  it('is not fed after the node loses quorum, unless the node runs no resources', () => {
    const check = armed();
    expect(check()).toMatchObject({ device: 'feed', rememberQuorate: true });
    expect(check().rememberQuorate).toBe(false);
    const lost = check({ quorate: false });
    expect(lost.device).toBe('nothing');
    expect(lost.starvedReason).toContain('has lost quorum');
    expect(check({ quorate: false, runsResources: false })).toMatchObject({ device: 'feed', starvedReason: null });
    expect(check()).toMatchObject({ device: 'feed' });
  });

  it.each([
    { name: 'quorum', order: null, missing: { quorate: false } },
    { name: 'the peer of an order', order: ORDER, missing: { peerAnsweredMs: Number.POSITIVE_INFINITY } },
  ])('is fed in time if $name returns shortly before the reset', ({ order, missing }) => {
    const core = new WatchdogCore(DETECTION_MS, true, order === null);
    core.step({ type: 'order', order });
    core.step({ type: 'opened', timeoutMs: TIMEOUT_MS, nowMs: 0 });
    const returnsAtMs = TIMEOUT_MS - 100;
    const fedAtMs: number[] = [];
    for (let nowMs = 0; nowMs < TIMEOUT_MS;) {
      const facts = { ...WELL, peerAnsweredMs: 0, ...(nowMs < returnsAtMs && missing) };
      const { device, againMs } = core.step({ type: 'check', facts, nowMs });
      if (device === 'feed') fedAtMs.push(nowMs);
      nowMs += againMs || TIMEOUT_MS;
    }
    expect(fedAtMs[0]).toBeGreaterThanOrEqual(returnsAtMs);
  });

  it('is not fed if the node was briefly quorate between two checks', () => {
    const core = new WatchdogCore(DETECTION_MS, false);
    core.step({ type: 'opened', timeoutMs: TIMEOUT_MS, nowMs: 0 });
    expect(core.step({ type: 'quorate' }).rememberQuorate).toBe(true);
    expect(core.step({ type: 'quorate' }).rememberQuorate).toBe(false);
    const facts = { ...WELL, quorate: false };
    expect(core.step({ type: 'check', facts, nowMs: 1 }).device).toBe('nothing');
  });

  it('remembers across a process restart that the node was quorate', () => {
    expect(armed(true)({ quorate: false }).device).toBe('nothing');
  });

  it('is not fed if no quorum has replied in time, even if the membership is still quorate', () => {
    const check = armed();
    check();
    expect(check({ answeredMs: DETECTION_MS }).device).toBe('feed');
    expect(check({ answeredMs: DETECTION_MS + 1 }).device).toBe('nothing');
    expect(check({ answeredMs: DETECTION_MS + 1, twoNode: true }).device).toBe('feed');
    expect(check({ answeredMs: DETECTION_MS + 1, runsResources: false }).device).toBe('feed');
  });

  it('is not fed while a vital process is unhealthy, regardless of quorum', () => {
    const check = armed();
    const unhealthy = [{ name: 'nyx-manager', reason: 'it is silent' }];
    expect(check({ unhealthy, runsResources: false })).toMatchObject({
      device: 'nothing',
      starvedReason: 'nyx-manager is unhealthy: it is silent',
    });
    expect(check().device).toBe('feed');
  });

  it('is fed while a ring is forming, but not if that takes too long', () => {
    const check = armed();
    check();
    for (let passedMs = 0; passedMs < 30_000; passedMs += 1000) {
      expect(check({ isOperational: false }).device).toBe('feed');
    }
    expect(check({ isOperational: false }).device).toBe('nothing');
  });

  it('is disarmed only on graceful shutdown', () => {
    for (const isGraceful of [true, false]) {
      const core = new WatchdogCore(DETECTION_MS, false);
      core.step({ type: 'opened', timeoutMs: TIMEOUT_MS, nowMs: 0 });
      expect(core.step({ type: 'end', isGraceful, nowMs: 1 }).device).toBe(isGraceful ? 'disarm' : 'nothing');
    }
  });
});

describe('the age of the last quorum reply', () => {
  const member = (answeredMs: number, votes = 1) => ({ votes, answeredMs });
  it('is the age of the oldest reply that is needed for quorum', () => {
    expect(quorumAnsweredMs([member(900), member(0), member(50)], 2)).toBe(50);
    expect(quorumAnsweredMs([member(900), member(0), member(50)], 3)).toBe(900);
    expect(quorumAnsweredMs([member(0, 1), member(70, 2)], 1)).toBe(0);
    expect(quorumAnsweredMs([member(0), member(70)], 3)).toBe(Number.POSITIVE_INFINITY);
  });
});
