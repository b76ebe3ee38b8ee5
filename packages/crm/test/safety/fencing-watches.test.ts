/** Tables for what a member observes about an absent peer: its power, its heartbeats, its deadline and the holder. */
import { describe, expect, it } from 'vitest';
import { AbsenceWatch, absenceTimeoutMs } from '../../src/dc/fencing/absence-watch.ts';
import type { FencingView } from '../../src/dc/fencing/fencing-reconciler.ts';
import { MissedHeartbeatHandler } from '../../src/dc/fencing/missed-heartbeat-handler.ts';
import { PowerStatusHandler, type PowerStatusReply } from '../../src/dc/fencing/power-status-handler.ts';
import { type Effects, noEffects } from '../../src/effects.ts';
import { HolderWatch } from '../../src/member/fencing/holder-watch.ts';
import type { Replica } from '../../src/replicated/replica.ts';
import { rules } from './rules.ts';
import { cluster, configurationOf, fencing, MAINTENANCE, SHARED_DISK, type Situation } from './situation.ts';

const viewOf = (situation: Situation, nowMs = 1000) => ({ ...cluster(situation), self: { name: 'alpha' }, nowMs });

function effectsOf(act: (effects: Effects) => void): Effects {
  const effects = noEffects();
  act(effects);
  return effects;
}

const OFF: PowerStatusReply = { type: 'power-known', question: 1, target: 'beta', powerStatus: 'off', aliveMsAgo: 101 };

describe('a power status query', () => {
  const POWER = 'agent: fence_lab, targets: [alpha, beta]';
  const TWO_LEVELS = `{ bmc: { ${POWER} }, pdu: { ${POWER}, timeout: 9s } }`;
  const POWERING_ON = { beta: { fencing: fencing('powering-on', { device: 'bmc' }) } };
  const ask = (power: PowerStatusHandler, situation: Situation, nowMs?: number) =>
    effectsOf((effects) =>
      power.ask(viewOf({ fencing: `{ bmc: { ${POWER} } }`, ...situation }, nowMs), 'beta', effects),
    ).agents;

  rules<[Situation, readonly string[]]>({
    'goes once to each level that switches power': [
      [{ fencing: TWO_LEVELS }, ['bmc 10000', 'pdu 9000']],
      [{ beta: { fencing: fencing('delayed') } }, ['bmc 10000']],
    ],
    'does not go to a distrusted device': [
      [{ fencing: TWO_LEVELS, devices: { bmc: { distrustReason: 'lied' } } }, ['pdu 9000']],
    ],
    'is not made for a node without a known incarnation': [[{ beta: { incarnation: null } }, []]],
    'does not go to a fabric device': [[{ fencing: SHARED_DISK }, []]],
    'during a power-on is made only if there is a choice of levels': [
      [{ fencing: TWO_LEVELS, ...POWERING_ON }, ['bmc 10000', 'pdu 9000']],
      [POWERING_ON, []],
    ],
  })((situation, expected) => {
    const power = new PowerStatusHandler();
    const queries = ask(power, situation).flatMap((work) => (work.type === 'ask-power' ? [work] : []));
    expect(queries.flatMap(({ uses }) => uses.map(({ device, timeoutMs }) => `${device} ${timeoutMs}`))).toEqual(
      expected,
    );
    expect(queries).toMatchObject(expected.map((_, index) => ({ question: index + 1, addresses: ['10.1.0.2'] })));
    expect(ask(power, situation)).toEqual([]);
  });

  rules<[Partial<PowerStatusReply>, Situation, boolean, boolean | undefined]>({
    'with the answer "off" proves that the incarnation has ended': [[{}, {}, true, true]],
    'proves nothing unless the node is known to have been silent since the query': [
      [{ aliveMsAgo: 100 }, {}, false, true],
      [{ aliveMsAgo: null }, {}, false, true],
    ],
    'with the answer "on" shows only that the device responds': [[{ powerStatus: 'on' }, {}, false, true]],
    'that fails is neither a proof nor an answer': [[{ powerStatus: null }, {}, false, false]],
    'ignores the reply to another query': [
      [{ question: 9 }, {}, false, undefined],
      [{ target: 'alpha' }, {}, false, undefined],
    ],
    'proves nothing while the host is being powered on': [[{}, { fencing: TWO_LEVELS, ...POWERING_ON }, false, true]],
  })((reply, situation, isProof, hasAnswered) => {
    const power = new PowerStatusHandler();
    const [{ state }, { state: rebooted }] = [cluster(), cluster({ beta: { incarnation: 2 } })];
    ask(power, situation);
    expect([power.take({ ...OFF, ...reply }, 1100) !== null, power.take({ ...OFF, ...reply }, 1100) !== null]).toEqual([
      hasAnswered !== undefined,
      false,
    ]);
    expect(power.proofOf(state, 'beta')).toEqual(isProof ? { incarnation: 1, device: 'bmc', tookMs: 100 } : null);
    expect(power.contactOf(state, 'beta', 'bmc').latest?.hasAnswered).toBe(hasAnswered);
    const nothing = [null, { askedMs: null, latest: null }];
    expect([power.proofOf(rebooted, 'beta'), power.contactOf(rebooted, 'beta', 'bmc')]).toEqual(nothing);
    power.forget('beta');
    expect([power.proofOf(state, 'beta'), power.contactOf(state, 'beta', 'bmc')]).toEqual(nothing);
  });

  it('waits until each power-on has settled', () => {
    const power = new PowerStatusHandler();
    const countAt = (situation: Situation, nowMs: number): number => {
      power.forget('beta');
      return ask(power, situation, nowMs).length;
    };
    expect([1000, 80_999, 81_000].map((nowMs) => countAt(POWERING_ON, nowMs))).toEqual([0, 0, 1]);
    expect([countAt({}, 82_000), countAt(POWERING_ON, 83_000)]).toEqual([1, 0]);
  });
});

describe('a missed heartbeat', () => {
  const silence = (isSilent: boolean, incarnation = 1) =>
    ({ incarnation, isSilent }) as Parameters<MissedHeartbeatHandler['take']>[2];
  const KERNEL = { type: 'kernel-known', target: 'beta', kernel: 'silent' } as const;

  it.each<[string, Situation | null, boolean]>([
    ['the DC', {}, true],
    ['the next DC', { alpha: { memberSince: 5 } }, true],
    ['another member', { nodeCount: 3, alpha: { memberSince: 5 } }, false],
    ['a member that may not decide', null, false],
    ['a member without fencing', { fencing: 'unfenced' }, false],
    ['a member in maintenance mode', { more: MAINTENANCE }, false],
    ['a member that has lost the peer', { beta: 'lost' }, false],
    ['a member that knows a later incarnation', { beta: { incarnation: 2 } }, false],
  ])('makes %s ask the kernel and then the device: $2', (_, situation, asks) => {
    const [handler, view] = [new MissedHeartbeatHandler(new PowerStatusHandler()), situation && viewOf(situation)];
    const { agents } = effectsOf((effects) => {
      handler.takeKernel(view, KERNEL, effects);
      handler.take(view, 'beta', silence(true), effects);
      handler.takeKernel(view, { ...KERNEL, kernel: 'unknown' }, effects);
      effects.agents.push({ type: 'cancel-power-check' });
      handler.takeKernel(view, KERNEL, effects);
    });
    const marker = { type: 'cancel-power-check' };
    expect(agents).toMatchObject(
      asks ? [{ type: 'ask-kernel', addresses: ['10.1.0.2'] }, marker, { type: 'ask-power' }] : [marker],
    );
  });

  it.each<[string, Situation, Partial<PowerStatusReply>, readonly ReturnType<typeof silence>[], boolean]>([
    ['is off', {}, {}, [], true],
    ['is on', {}, { powerStatus: 'on' }, [], false],
    ['is lost already', { beta: 'lost' }, {}, [], false],
    ['has responded meanwhile', {}, {}, [silence(false), silence(true)], false],
    ['is silent as another incarnation', {}, {}, [silence(true, 2)], false],
  ])('evicts a peer that %s: $4', (_, situation, reply, later, isEvicted) => {
    const power = new PowerStatusHandler();
    const handler = new MissedHeartbeatHandler(power);
    const { evicted } = effectsOf((effects) => {
      handler.take(viewOf({}), 'beta', silence(true), effects);
      handler.takeKernel(viewOf({}), KERNEL, effects);
      power.take({ ...OFF, ...reply }, 1100) !== null;
      for (const each of later) handler.take(null, 'beta', each, effects);
      handler.notePower(viewOf(situation), 'beta', effects);
    });
    expect(evicted).toEqual(isEvicted ? [{ id: 2, incarnation: 1 }] : []);
  });
});

describe('the wait for an absent node', () => {
  const id = 'absence/beta';
  const reconcile = (watch: AbsenceWatch, situation: Situation, nowMs: number) =>
    effectsOf((effects) => watch.reconcile(cluster(situation).state, null, nowMs, effects)).timers;

  it('lasts from its first absence until it is online', () => {
    const watch = new AbsenceWatch();
    const conditions = ['manager-gone', 'manager-gone', 'joining', 'pending', 'online', 'online', 'pending'] as const;
    const timers = conditions.map((beta, index) => reconcile(watch, { beta }, 1000 + 25_000 * index));
    const arm = (delayMs: number) => [{ type: 'arm', id, delayMs }];
    expect(timers).toEqual([arm(45_000), [], arm(70_000), arm(0), [{ type: 'cancel', id }], [], arm(60_000)]);
  });

  it('grows by two slow ring formations', () => {
    const timing = (tokenTimeoutMs: number) =>
      ({ ...configurationOf({}), timing: { profile: 'default', values: { tokenTimeoutMs } } }) as const;
    expect(absenceTimeoutMs('pending', timing(21_000)) - absenceTimeoutMs('pending', timing(20_000))).toBe(2000);
  });

  it.each<[string, Situation | null, boolean, boolean]>([
    [id, { beta: 'pending', on: { 'web@beta': 'started' } }, true, true],
    [id, { beta: 'pending' }, true, false],
    [id, { on: { 'web@beta': 'started' } }, true, false],
    [id, null, true, false],
    ['absence/alpha', { alpha: 'pending', on: { 'web@alpha': 'started' } }, false, false],
    ['fencing/beta', { beta: 'pending', on: { 'web@beta': 'started' } }, false, false],
  ])('at the timer %s in %j is checked again: %s, and is overdue: %s', (timer, situation, isRepeated, isOverdue) => {
    const watch = new AbsenceWatch();
    reconcile(watch, { beta: 'pending' }, 1000);
    const view = situation && (viewOf(situation, 61_000) as unknown as FencingView);
    expect(effectsOf((effects) => watch.takeTimer(timer, view, effects))).toMatchObject({
      timers: isRepeated ? [{ type: 'arm', id }] : [],
      send: isOverdue ? [{ type: 'overdue', node: 'beta', waitedMs: 60_000 }] : [],
    });
  });
});

describe('the holder', () => {
  const { state } = cluster();
  const ON_BETA: Situation = { on: { 'web@beta': 'started' } };
  const follow = (watch: HolderWatch, situation: Situation, changes: Partial<Replica> = {}): number =>
    effectsOf((effects) =>
      watch.follow({ ...cluster(situation), inSync: true, selfId: 1, ...changes } as unknown as Replica, effects),
    ).send.length;
  const seen = (revision: number, epoch = 'epoch') => ({ type: 'holder-seen', epoch, revision }) as const;

  it.each<[Situation, Partial<Replica>]>([
    [{}, { inSync: false }],
    [{ nodeCount: 3 }, {}],
    [{ fencing: 'unfenced' }, {}],
    [{ beta: 'lost' }, {}],
  ])('is not tracked in %j with %j', (situation, changes) => {
    const watch = new HolderWatch();
    expect([follow(watch, situation, changes), watch.basis, watch.isInherited]).toEqual([0, null, true]);
  });

  it.each<[Situation, ReturnType<typeof seen>, string | null]>([
    [{}, seen(10), 'alpha'],
    [{ on: { 'web@alpha': 'started' } }, seen(11), 'alpha'],
    [ON_BETA, seen(10), 'beta'],
    [{}, seen(9), null],
    [{}, seen(10, 'earlier'), null],
  ])(
    'in %j, with the acknowledgment %j, is agreed to be %s, also after a restart',
    (situation, acknowledgment, holder) => {
      const [watch, next] = [new HolderWatch(), new HolderWatch()];
      follow(watch, situation);
      effectsOf((effects) => watch.take(acknowledgment, effects));
      next.inherit(watch.basis);
      effectsOf((effects) => next.take(seen(99), effects));
      expect([watch.agreedIn(state), next.agreedIn(state)]).toEqual([holder, holder]);
      expect(next.agreedIn(cluster({ beta: { incarnation: 2 } }).state)).toBeNull();
    },
  );

  it('is announced once for each change and epoch, and last by the holder', () => {
    const watch = new HolderWatch();
    const counts = [
      follow(watch, {}),
      effectsOf((effects) => watch.take(seen(10), effects)).send.length,
      follow(watch, {}),
      follow(watch, ON_BETA),
      follow(watch, ON_BETA, { epoch: 'next' }),
    ];
    expect([counts, watch.basis?.held]).toEqual([[0, 1, 0, 1, 1], { selfHeld: 0, peerHeld: 1 }]);
    follow(watch, ON_BETA, { selfId: 2 } as Partial<Replica>);
    expect(watch.basis?.held).toEqual({ selfHeld: 1, peerHeld: 0 });
  });
});
