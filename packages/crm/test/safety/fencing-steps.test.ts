/** Tables for the steps of a fencing operation: which one the DC sends (`fencing-reconciler.ts`), and its effect on the state. */

import { describe, expect, it } from 'vitest';
import { FencingReconciler, type FencingView } from '../../src/dc/fencing/fencing-reconciler.ts';
import { PowerStatusHandler } from '../../src/dc/fencing/power-status-handler.ts';
import { type Effects, noEffects } from '../../src/effects.ts';
import { applyFencing, disproveFencing } from '../../src/replicated/apply/nodes/fencing.ts';
import { type Fencing, fencingStep } from '../../src/replicated/messages/fencing-messages.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import type { NodeRecord } from '../../src/replicated/state/cluster-state.ts';
import type { FencingOperation } from '../../src/replicated/state/fencing-operation.ts';
import { rules } from './rules.ts';
import {
  access,
  bookmarked,
  cluster,
  eventsOf,
  FAILOVER_TEST,
  fencing,
  promisedBy,
  REQUESTED,
  SHARED_DISK,
  type Situation,
} from './situation.ts';

const POWER = 'agent: fence_lab, targets: [alpha, beta]';
const TWO_LEVELS = `{ power-beta: { ${POWER} }, pdu: { ${POWER} } }`;
const NO_DEVICE = '{ other: { agent: fence_lab, targets: [alpha] } }';
const ORDER = { action: 'off', device: 'power-beta', hasAgentEnded: true, revision: 7 } as const;

/** Beta is lost, and is the target of this operation. */
const lost = (operation: FencingOperation | null = null, changes: Partial<NodeRecord> = {}): Situation => ({
  beta: { condition: 'lost', fencing: operation, ...changes },
});
const member = (operation: FencingOperation | null, changes: Partial<NodeRecord> = {}) =>
  lost(operation, { condition: 'online', ...changes });
const [DELAYED, RUNNING] = [fencing('delayed', { attempt: 0, by: null }), fencing('running')];

describe('a delivered step', () => {
  const TESTED = { fenceRequests: [...REQUESTED, ...FAILOVER_TEST] };
  const MEASURED = { fenceRequests: FAILOVER_TEST.map((each) => ({ ...each, device: 'power-beta' })) };
  const UNFENCED = access('unfenced', { unfencedMs: 1 });
  const FENCED = { condition: 'fenced', fencing: null, lastFenced: { incarnation: 1 } };
  const unchanged = (phase: string) => ({ fencing: { phase } });

  // A row has the step, the state before it, beta's record after it, and the events followed by the consequences.
  rules<[Fencing['step'], Partial<Fencing>, Situation, object, string]>({
    'a wanted fencing begins in its delay, and logs nothing if the delay is zero': [
      [
        'wanted',
        {},
        lost(),
        { fencing: { phase: 'delayed', id: 10, steps: 0, switchesPower: true, unsettled: null } },
        '',
      ],
    ],
    'a new operation inherits an earlier order that may still take effect': [
      [
        'wanted',
        { delayMs: 5 },
        lost(fencing('ended', { unsettled: ORDER })),
        { fencing: { phase: 'delayed', unsettled: ORDER } },
        'fencing-delayed',
      ],
      [
        'wanted',
        {},
        lost(fencing('powering-on', { action: 'on' })),
        { fencing: { phase: 'delayed', unsettled: { action: 'on' } } },
        '',
      ],
    ],
    'a target has at most one pending operation': [
      ['wanted', { delayMs: 5 }, lost(RUNNING), { fencing: { id: 1, phase: 'running', steps: 1 } }, ''],
    ],
    'a step for an unknown target changes no other node': [
      ['wanted', { target: 'delta' }, lost(), { fencing: null }, ''],
      ['unsettled', { target: 'delta' }, lost(), { fencing: null }, ''],
      ['succeeded', { target: 'delta' }, lost(), { condition: 'lost' }, 'fencing-succeeded'],
    ],
    'an attempt targets the current incarnation, and adds its device to the tried ones': [
      [
        'started',
        { isLost: true },
        lost({ ...DELAYED, triedDevices: ['pdu'] }, { incarnation: 2 }),
        {
          fencing: {
            phase: 'running',
            attempt: 1,
            by: 'alpha',
            incarnation: 2,
            switchesPower: true,
            triedDevices: ['pdu', 'power-beta'],
          },
        },
        'fencing-started fence',
      ],
    ],
    'trying a device again begins a new round of the levels': [
      [
        'started',
        {},
        member({ ...DELAYED, triedDevices: ['pdu', 'power-beta'] }),
        { fencing: { triedDevices: ['power-beta'] } },
        'fencing-started fence',
      ],
    ],
    'an attempt with a fabric device does not count as switching the power': [
      [
        'started',
        { device: 'disk' },
        { ...lost(DELAYED), fencing: SHARED_DISK },
        { fencing: { switchesPower: false } },
        'fencing-started fence',
      ],
    ],
    'an attempt against a lost node is refused once that node is back': [
      ['started', { isLost: true }, member(DELAYED), { fencing: { phase: 'retrying', attempt: 1 } }, ''],
    ],
    'a node that is being powered off starts no attempt itself': [
      ['started', {}, { ...lost(DELAYED), alpha: { fencing: RUNNING } }, unchanged('delayed'), ''],
    ],
    'an attempt needs a runner and a device': [
      ['started', { by: null }, lost(DELAYED), unchanged('delayed'), ''],
      ['started', { device: null }, lost(DELAYED), unchanged('delayed'), ''],
    ],
    'only one attempt runs at a time': [['started', {}, lost(RUNNING), unchanged('running'), '']],
    'no agent runs without an operation': [
      ['started', {}, lost(), { fencing: null }, ''],
      ['started', { action: 'on' }, lost(), { fencing: null }, ''],
    ],
    'a host that Nyx has powered off can be powered on': [
      [
        'started',
        { action: 'on' },
        lost(fencing('powered-off'), { condition: 'fenced' }),
        unchanged('powering-on'),
        'fence',
      ],
    ],
    'a successful power-on ends the operation, and does not count as fencing': [
      ['succeeded', { action: 'on' }, lost(fencing('powering-on')), { condition: 'lost', fencing: null }, 'powered-on'],
    ],
    'a fencing can be canceled during its delay': [['cancelled', {}, lost(DELAYED), { fencing: null }, '']],
    'a cancellation ends neither a running agent nor a due power-on': [
      ['cancelled', {}, lost(RUNNING), unchanged('running'), ''],
      ['cancelled', {}, lost(fencing('powered-off')), unchanged('powered-off'), ''],
    ],
    'a missing device is recorded, unless an agent is running': [
      ['no-device', {}, lost(DELAYED), { fencing: { phase: 'no-device', lastError: 'why' } }, ''],
      ['no-device', {}, lost(RUNNING), { fencing: { phase: 'running', lastError: null } }, ''],
    ],
    'without a device, the failover test of a member ends with its operation, and other requests stay': [
      ['no-device', {}, member(DELAYED, TESTED), { fencing: null, fenceRequests: REQUESTED }, 'failover-test-aborted'],
      [
        'no-device',
        {},
        { ...member(DELAYED, TESTED), ...promisedBy('beta') },
        { fencing: null },
        'failover-test-aborted',
      ],
    ],
    'without a device, the failover test of a lost node ends, but the node must still be fenced': [
      [
        'no-device',
        {},
        lost(DELAYED, TESTED),
        { ...unchanged('no-device'), fenceRequests: REQUESTED },
        'failover-test-aborted',
      ],
    ],
    'a failover test continues while the watchdog of its lost target can still complete it': [
      ['no-device', {}, { ...lost(DELAYED, TESTED), ...promisedBy('beta') }, TESTED, ''],
    ],
    'a member with a watchdog and no device is ordered once to reset itself, and gets probation': [
      [
        'no-device',
        {},
        { ...member(DELAYED), ...promisedBy('beta'), fencing: NO_DEVICE },
        { probation: { joinedMs: null } },
        'self-reset-ordered',
      ],
      [
        'no-device',
        {},
        { ...member(fencing('no-device')), ...promisedBy('beta'), fencing: NO_DEVICE },
        unchanged('no-device'),
        '',
      ],
    ],
    'an order that may still take effect is recorded, with or without an operation': [
      [
        'unsettled',
        { action: 'on' },
        lost(),
        { fencing: { phase: 'ended', unsettled: { action: 'on', hasAgentEnded: true } } },
        '',
      ],
      [
        'unsettled',
        {},
        lost(RUNNING),
        { fencing: { phase: 'running', unsettled: { action: 'off', revision: 10 } } },
        '',
      ],
    ],
    'a settled order is forgotten, and the record stays only for a pending operation': [
      ['settled', { attempt: 7 }, lost(fencing('ended', { unsettled: ORDER })), { fencing: null }, ''],
      [
        'settled',
        { attempt: 7 },
        lost(fencing('retrying', { unsettled: ORDER })),
        { fencing: { phase: 'retrying', unsettled: null } },
        '',
      ],
    ],
    'settling an earlier order does not settle the latest one': [
      ['settled', { attempt: 6 }, lost(fencing('ended', { unsettled: ORDER })), { fencing: { unsettled: ORDER } }, ''],
    ],
    'a lost node that is found powered off counts as fenced': [
      [
        'succeeded',
        { action: 'status', isLost: true },
        lost(DELAYED, { lateFencingMs: 5 }),
        { ...FENCED, lateFencingMs: 0, isNewlyAbsent: false },
        'found-powered-off fenced',
      ],
    ],
    'the status "off" proves nothing once the node has rejoined or restarted': [
      ['succeeded', { action: 'status', isLost: true }, member(null), { condition: 'online' }, ''],
      ['succeeded', { action: 'status', isLost: true }, lost(null, { incarnation: 2 }), { condition: 'lost' }, ''],
    ],
    'a success fences the target, fulfills its requests, and interrupts its probation': [
      [
        'succeeded',
        {},
        lost(RUNNING, { fenceRequests: REQUESTED, probation: { joinedMs: 0, failedStops: [] } }),
        { ...FENCED, fenceRequests: [], probation: { joinedMs: null } },
        'fencing-succeeded fenced',
      ],
    ],
    'a reboot schedules the power-on, and remembers whether it is a failover test': [
      [
        'succeeded',
        { action: 'reboot' },
        lost(RUNNING),
        { fencing: { phase: 'powered-off', isFailoverTest: false, unsettled: null } },
        'fencing-succeeded fenced',
      ],
      [
        'succeeded',
        { action: 'reboot' },
        lost(RUNNING, TESTED),
        { fencing: { isFailoverTest: true } },
        'fencing-succeeded fenced',
      ],
    ],
    "a host whose operation has ended, as by an operator's confirmation, is not powered on": [
      ['succeeded', { action: 'reboot' }, lost(), FENCED, 'fencing-succeeded fenced'],
    ],
    'a second success does not lose the power-on that is due': [
      [
        'succeeded',
        {},
        lost({ ...RUNNING, replacesPowerOn: true }, { condition: 'fenced' }),
        unchanged('powered-off'),
        'fencing-succeeded fenced',
      ],
      [
        'succeeded',
        {},
        lost(fencing('powered-off'), { condition: 'fenced' }),
        unchanged('powered-off'),
        'fencing-succeeded',
      ],
    ],
    'a success against an earlier incarnation does not fence the current one': [
      [
        'succeeded',
        { agentMs: 9 },
        member(RUNNING, { incarnation: 2 }),
        { ...FENCED, condition: 'online', lateFencingMs: 9 },
        'fencing-succeeded',
      ],
      [
        'succeeded',
        {},
        lost({ ...RUNNING, incarnation: 2 }, { incarnation: 2 }),
        { condition: 'lost', ...unchanged('running') },
        'fencing-succeeded',
      ],
    ],
    'fabric fencing is not reported to the ring, because the same incarnation can return': [
      [
        'succeeded',
        { device: 'disk' },
        { ...lost(RUNNING), fencing: SHARED_DISK },
        { ...FENCED, access: { phase: 'fabric-fenced' } },
        'fencing-succeeded',
      ],
    ],
    'fabric fencing removes the access of a host even if it has restarted': [
      [
        'succeeded',
        { device: 'disk' },
        { ...member(RUNNING, { incarnation: 2 }), fencing: SHARED_DISK },
        { access: { phase: 'fabric-fenced' } },
        'fencing-succeeded',
      ],
    ],
    'a late fabric fencing does not count, because the node may have been unfenced since': [
      [
        'succeeded',
        { device: 'disk' },
        { ...lost(fencing('retrying'), UNFENCED), fencing: SHARED_DISK },
        { condition: 'lost', access: { phase: 'unverified' } },
        'fabric-fencing-late',
      ],
      [
        'succeeded',
        { device: 'disk', attempt: 0 },
        { ...lost(RUNNING), fencing: SHARED_DISK },
        { condition: 'lost' },
        'fabric-fencing-late',
      ],
    ],
    'a failed attempt is retried, and puts the access of the target in doubt': [
      [
        'failed',
        {},
        lost(RUNNING, UNFENCED),
        {
          access: { phase: 'unverified' },
          fencing: { phase: 'retrying', by: null, lastError: 'why', unsettled: null },
        },
        'fencing-failed',
      ],
    ],
    'the failure of an earlier attempt records its order, and leaves the current attempt running': [
      [
        'failed',
        { mayTakeEffect: true, attempt: 0 },
        lost(RUNNING),
        { fencing: { phase: 'running', unsettled: { action: 'off' } } },
        'fencing-failed',
      ],
    ],
    'a failover test is aborted only when its last level fails': [
      ['failed', {}, member(RUNNING, TESTED), { fencing: null }, 'fencing-failed failover-test-aborted'],
      ['failed', {}, { ...member(RUNNING, TESTED), fencing: TWO_LEVELS }, TESTED, 'fencing-failed'],
    ],
    'a measurement is aborted as soon as the measured device fails': [
      [
        'failed',
        {},
        { ...member(RUNNING, MEASURED), fencing: TWO_LEVELS },
        { fenceRequests: [] },
        'fencing-failed measurement-aborted',
      ],
    ],
    'an agent that ends after its target was fenced by other means is not logged': [
      ['failed', {}, lost(null, { lastFenced: { incarnation: 1, device: null } }), {}, ''],
      ['aborted', {}, lost(null, { condition: 'fenced' }), {}, ''],
    ],
    'a pending operation counts its failure even if the incarnation was fenced before': [
      [
        'failed',
        {},
        lost(RUNNING, { lastFenced: { incarnation: 1, device: null } }),
        unchanged('retrying'),
        'fencing-failed',
      ],
    ],
    'a failure is logged if no device has fenced that incarnation': [
      ['failed', {}, lost(null, { condition: 'fenced' }), {}, 'fencing-failed'],
    ],
    'an aborted attempt is logged while its target is not fenced': [['aborted', {}, lost(), {}, 'fencing-canceled']],
    'an aborted attempt is retried, and counts neither as an error nor as a late response': [
      [
        'aborted',
        {},
        member(RUNNING, TESTED),
        {
          fencing: {
            phase: 'retrying',
            lastError: null,
            lateResponsesMs: expect.toSatisfy((late) => !('power-beta' in late)),
          },
        },
        'fencing-canceled',
      ],
    ],
    'a late response postpones the fencing, and its duration is recorded': [
      [
        'late',
        { agentMs: 9 },
        lost(RUNNING),
        { fencing: { lateResponsesMs: { 'power-beta': 9 } } },
        'fencing-postponed',
      ],
    ],
  })((step, changes, situation, beta, expected) => {
    const context = applied(step, changes, situation);
    expect(context.state.nodes[1]).toMatchObject(beta);
    const events = eventsOf(context).filter((code) => !code.startsWith('dc-'));
    expect([...events, ...context.consequences.map(({ type }) => type)].join(' ')).toBe(expected);
  });

  function applied(step: Fencing['step'], changes: Partial<Fencing>, situation: Situation) {
    const context = cluster(situation);
    const fields = { epoch: 'epoch', target: 'beta', incarnation: 1, attempt: 1, device: 'power-beta', by: 'alpha' };
    applyFencing(context, fencingStep({ ...fields, step, reason: 'why', ...changes }));
    return context;
  }

  const SLOW = {
    state: 'failing',
    failure: 'old',
    failsDespiteChecks: true,
    offDurationsMs: Array<number>(10).fill(1),
  } as const;

  rules<[Fencing['step'], Partial<Fencing>, Situation, object]>({
    'a success clears the failures of the device, which keeps its last ten durations': [
      [
        'succeeded',
        { offMs: 2 },
        { devices: { 'power-beta': SLOW } },
        { failsDespiteChecks: false, offDurationsMs: [...SLOW.offDurationsMs.slice(1), 2] },
      ],
    ],
    'a success without a measurement records no duration': [['succeeded', {}, {}, {}]],
    'a result without a device changes no device': [
      ['succeeded', { device: null, offMs: 2 }, {}, {}],
      ['failed', { device: null }, {}, {}],
    ],
    'a first failure does not disprove the checks, because the device may have died with its host': [
      ['failed', {}, {}, { state: 'failing', failure: 'why' }],
    ],
    'a failure in a later round or in a failover test disproves the checks that the device has passed': [
      ['failed', { attempt: 2 }, {}, { state: 'failing', failure: 'why', failsDespiteChecks: true }],
      ['failed', {}, member(RUNNING, TESTED), { state: 'failing', failure: 'why', failsDespiteChecks: true }],
    ],
    'a device that is known to fail has no passed checks to disprove': [
      [
        'failed',
        { attempt: 2 },
        { devices: { 'power-beta': { state: 'failing' } } },
        { state: 'failing', failure: 'why' },
      ],
    ],
    'a late response is no failure of the device': [['late', {}, {}, {}]],
  })((step, changes, situation, expected) => {
    const healthy = { ...lost(RUNNING), devices: { 'power-beta': {} } };
    const { devices } = applied(step, changes, { ...healthy, ...situation }).state;
    expect(devices).toEqual({ 'power-beta': { ...cluster(healthy).state.devices['power-beta'], ...expected } });
  });

  rules<[Fencing['step'], Partial<Fencing>, FencingOperation | null, number | null]>({
    'the event of an attempt or of the status "off" has the cause of the operation': [
      ['started', {}, DELAYED, 7],
      ['succeeded', { action: 'status', isLost: true }, DELAYED, 7],
    ],
    'without an operation, the event of the status "off" is caused by the loss of the node': [
      ['succeeded', { action: 'status', isLost: true }, null, 6],
    ],
    'the event of a result is caused by the start of its attempt, if that is known': [
      ['succeeded', {}, RUNNING, 8],
      ['failed', {}, RUNNING, 8],
      ['failed', {}, null, null],
    ],
  })((step, changes, operation, cause) => {
    const causes = bookmarked({ 'node beta': 6, 'fence-reason beta': 7, 'fence-attempt beta': 8 });
    const { state } = applied(step, changes, { ...lost(operation), ...causes });
    expect(reportingOf(state).journal[0]?.cause).toBe(cause);
  });

  it('names the cause of the operation when it orders a member to reset itself', () => {
    const situation = { ...member(DELAYED), ...promisedBy('beta'), fencing: NO_DEVICE };
    expect(
      reportingOf(applied('no-device', {}, { ...situation, ...bookmarked({ 'fence-reason beta': 7 }) }).state)
        .journal[0]?.cause,
    ).toBe(7);
  });

  it('records an aborted failover test, but not an aborted measurement, and replaces a fenced DC', () => {
    const tests = [TESTED, MEASURED].map(
      (requests) => reportingOf(applied('failed', {}, member(RUNNING, requests)).state).lastFailoverTest,
    );
    expect(tests).toMatchObject([{ node: 'beta', rejoined: false }, null]);
    expect(applied('succeeded', {}, { ...member(RUNNING), state: { dc: 'beta' } }).state.dc).toBe('alpha');
  });

  it.each(['power-beta', null])('that the device %s has reported falsely makes that device distrusted', (device) => {
    const context = cluster({ beta: { lastFenced: { incarnation: 1, device } } });
    const { state, writer } = context;
    disproveFencing(state, state.nodes[1] ?? expect.fail(), writer);
    expect([state.nodes[1]?.lastFenced, eventsOf(context)]).toEqual([null, ['fencing-disproved']]);
    expect(Object.values(state.devices)).toMatchObject(device ? [{ distrustReason: { code: 'kept-running' } }] : []);
  });
});

/** The DC alpha, whose time the test advances. Its lost peer has been silent for 500 ms of the 1500 ms of grace. */
class Dc {
  readonly power = new PowerStatusHandler();
  readonly reconciler = new FencingReconciler(this.power);
  readonly view: FencingView;
  /** The effects of the latest call. */
  #effects: Effects = noEffects();
  readonly #timers = new Map<string, number>();

  constructor(situation: Situation, changes: Partial<FencingView> = {}) {
    const race = {
      detectionSkewMs: 0,
      silentMs: () => 500,
      agreedHolder: 'alpha',
      together: null,
      ownImpairment: null,
      isGivingUp: () => false,
    };
    const own = { self: { name: 'alpha', id: 1 }, nowMs: 10_000, mayPeerResume: false, lacksStatus: () => false };
    const known = { ...cluster(situation), ...race, ...own, ...changes };
    this.view = { contactAtMs: (name) => known.nowMs - known.silentMs(name), ...known };
  }

  /** Runs `act`, and returns the steps that it sends and the queries that it makes. */
  do(act: (view: FencingView, effects: Effects) => void): readonly unknown[] {
    this.#effects = noEffects();
    act(this.view, this.#effects);
    this.#noteTimers();
    return [...this.#effects.agents.map(({ type }) => type), ...this.#effects.send];
  }

  follow = () => this.do((view, effects) => this.reconciler.follow(view, effects));
  hear = () => this.do((view, effects) => this.reconciler.noteHeard(view, 'beta', effects));
  plan = (...targets: string[]) =>
    this.do((view, effects) =>
      this.reconciler.reconcile(
        view,
        targets.map((target) => ({ target, reason: 'needed', ground: 'plan' })),
        effects,
      ),
    );

  /** Answers a power status query. */
  answer = (powerStatus: 'on' | 'off', question = 1) =>
    this.do((view, effects) => {
      this.power.take({ type: 'power-known', question, target: 'beta', powerStatus, aliveMsAgo: 9999 }, view.nowMs);
      this.reconciler.notePower(view, 'beta', effects);
    });

  wait = (ms: number) =>
    this.do((view, effects) => {
      const endMs = view.nowMs + ms;
      for (;;) {
        const [id, nowMs] = [...this.#timers].toSorted(([, one], [, other]) => one - other)[0] ?? ['', Infinity];
        Object.assign(view, { nowMs: Math.min(nowMs, endMs) });
        if (nowMs > endMs) return;
        this.#timers.delete(id);
        this.reconciler.takeTimer(view, id, effects);
        this.#noteTimers();
      }
    });

  #noteTimers(): void {
    for (const timer of this.#effects.timers.splice(0)) {
      if (timer.type === 'arm') this.#timers.set(timer.id, this.view.nowMs + timer.delayMs);
      else this.#timers.delete(timer.id);
    }
  }
}

describe('the DC', () => {
  const QUERY = 'ask-power';
  const PAST_GRACE = { silentMs: () => 1500 };
  const started = (fields: Partial<Fencing> = {}) => ({ step: 'started', ...fields });
  const THREE = { nodeCount: 3 } as const;

  // A row lists what the DC does on a change of the state, and then on a plan that needs beta fenced.
  it.each<[string, Situation, Partial<FencingView>, readonly unknown[], readonly unknown[]]>([
    [
      'a lost node',
      lost(),
      {},
      [{ step: 'wanted', isLost: true, incarnation: 1, delayMs: 1000, reason: { code: 'with-grace-period' } }],
      [],
    ],
    ['a member', {}, {}, [], [{ step: 'wanted', isLost: false, delayMs: 0, reason: 'needed' }]],
    [
      'a due attempt',
      lost({ ...DELAYED, delayMs: 7 }),
      PAST_GRACE,
      [started({ attempt: 1, by: 'alpha', delayMs: 7, orderByMs: 13_500, isRevocable: true })],
      [],
    ],
    [
      'a slow device',
      lost({ ...DELAYED, lateResponsesMs: { 'power-beta': 4000 } }),
      PAST_GRACE,
      [started({ orderByMs: 16_000 })],
      [],
    ],
    [
      'a shared disk',
      {
        ...lost(DELAYED),
        fencing: `{ disk: { agent: fence_disk, targets: [alpha, beta], unfence: true }, pdu: { ${POWER} } }`,
      },
      PAST_GRACE,
      [QUERY, started({ orderByMs: null })],
      [],
    ],
    [
      'a missed deadline',
      lost(DELAYED, { hasMissedDeadline: true }),
      { mayPeerResume: true },
      [started({ orderByMs: null, isRevocable: false })],
      [],
    ],
    ['a due attempt against a member', member(DELAYED), {}, [], [started({ isRevocable: false })]],
    ['a member with two levels', { ...member(DELAYED), fencing: TWO_LEVELS }, {}, [], [started()]],
    ['a member whose manager may resume', member(DELAYED), { mayPeerResume: true }, [], []],
    [
      'an order against itself',
      { ...lost(DELAYED), alpha: { fencing: { ...RUNNING, target: 'alpha' } } },
      PAST_GRACE,
      [],
      [],
    ],
    ['no device', { ...lost(DELAYED), fencing: NO_DEVICE }, PAST_GRACE, [{ step: 'no-device', attempt: 1 }], []],
    ['a running agent', lost(RUNNING), PAST_GRACE, [], []],
    ['an operation that has ended', lost(fencing('ended')), PAST_GRACE, [{ step: 'wanted' }], []],
  ])('with %s acts as listed', (_, situation, changes, ...expected) => {
    const dc = new Dc(situation, changes);
    expect([dc.follow(), dc.plan('beta')]).toMatchObject(expected);
  });

  it('cancels an operation that no plan needs, unless its agent is running', () => {
    const stepsOf = (operation: FencingOperation, ...needed: string[]) => {
      const dc = new Dc(member(operation));
      dc.follow();
      return dc.plan(...needed).map((sent) => (sent as Fencing).step);
    };
    expect([stepsOf(DELAYED), stepsOf(RUNNING), stepsOf(DELAYED, 'alpha')]).toEqual([
      ['cancelled'],
      [],
      ['cancelled', 'wanted'],
    ]);
  });

  it.each<[string, (dc: Dc) => readonly unknown[], readonly unknown[]]>([
    [
      'takes "off" for fencing, once',
      (dc) => [dc.wait(40), dc.answer('off'), dc.follow()],
      [
        [],
        [
          {
            step: 'succeeded',
            action: 'status',
            device: 'power-beta',
            agent: 'fence_lab',
            durationMs: 40,
            agentMs: 40,
          },
        ],
        [],
      ],
    ],
    [
      'repeats its query while the attempt is far',
      (dc) => [dc.answer('on'), dc.wait(500), dc.answer('on', 2), dc.wait(499), dc.wait(1)],
      [[], [QUERY], [], [], [started()]],
    ],
    ['makes no query just before the attempt', (dc) => [dc.wait(1), dc.answer('on'), dc.wait(998)], [[], [], []]],
    ['lets a pending query delay the attempt', (dc) => [dc.wait(1500), dc.answer('on')], [[], [started()]]],
    ['keeps its turn if the query hangs', (dc) => [dc.wait(2749), dc.wait(1)], [[], [started()]]],
  ])('during the delay %s', (_, act, expected) => {
    const dc = new Dc(lost(DELAYED));
    expect(dc.follow()).toEqual([QUERY]);
    expect(act(dc)).toMatchObject(expected);
  });

  it('restarts the delay three times for a target that responds', () => {
    const dc = new Dc({ ...lost(DELAYED), ...THREE, fencing: SHARED_DISK });
    dc.follow();
    for (let count = 0; count < 4; count++) expect([dc.wait(900), dc.hear()]).toEqual([[], []]);
    expect([dc.wait(99), dc.wait(1), dc.reconciler.sinceMs('beta')]).toMatchObject([
      [],
      [started({ isRevocable: false })],
      10_000,
    ]);
  });

  it.each([
    [1, [], 5000],
    [2, [QUERY], 3000],
  ])(
    'waits for the restart that incarnation %i has announced only if it is the current one',
    (incarnation, queries, ms) => {
      const dc = new Dc({ ...lost(DELAYED), ...THREE });
      dc.reconciler.noteRestart({ type: 'restart-announced', node: 'beta', incarnation, withinMs: 6000 }, 9000);
      expect([dc.follow(), dc.wait(ms - 1), dc.wait(1)]).toMatchObject([queries, [], [started()]]);
    },
  );

  it.each([
    [2, 1000, []],
    [4, 4000, [QUERY]],
  ])('after %i failed attempts waits %i ms, which a query does not prolong', (attempt, ms, queries) => {
    const dc = new Dc({ ...lost(fencing('retrying', { attempt })), ...THREE }, PAST_GRACE);
    expect([dc.follow(), dc.wait(ms - 1), dc.wait(1)]).toMatchObject([
      queries,
      [],
      [started({ attempt: attempt + 1 })],
    ]);
  });

  it.each<[Situation, number]>([
    [lost(RUNNING), 1],
    [lost({ ...RUNNING, action: 'reboot' }), 0],
    [lost(fencing('no-device', { action: 'reboot' })), 1],
    [{ ...lost(), terms: {} }, 1],
    [{ alpha: 'lost', ...member(RUNNING) }, 0],
  ])('in %j reports a host that is off %i times, at the reply or at the next change', (situation, count) => {
    const [first, second] = [new Dc(situation), new Dc(situation)];
    for (const dc of [first, second]) dc.do((view, effects) => dc.power.ask(view, 'beta', effects));
    second.power.take({ type: 'power-known', question: 1, target: 'beta', powerStatus: 'off', aliveMsAgo: 1 }, 10_000);
    for (const sent of [first.answer('off'), second.follow()])
      expect(sent.filter((step) => (step as Fencing).target === 'beta')).toMatchObject(
        Array(count).fill({ step: 'succeeded' }),
      );
  });

  it('takes no step before a restarted delay has ended', () => {
    const dc = new Dc({ ...lost(DELAYED), fencing: NO_DEVICE });
    expect([dc.follow(), dc.wait(900), dc.hear(), dc.wait(999)].flat()).toEqual([]);
    expect(dc.wait(1)).toMatchObject([{ step: 'no-device' }]);
  });

  it('waits for a plan before it fences a member, although another node is lost', () => {
    const dc = new Dc({ ...THREE, ...member(DELAYED), gamma: 'lost' });
    expect([dc.follow(), dc.plan('beta', 'gamma')]).toMatchObject([
      [{ target: 'gamma' }],
      [started({ target: 'beta' })],
    ]);
  });

  it('settles an order after its time, unless the membership changes or it is no longer the DC', () => {
    const settled = (interrupt: (dc: Dc, effects: Effects) => void) => {
      const dc = new Dc(member(fencing('ended', { unsettled: ORDER })));
      return [
        dc.follow(),
        dc.wait(19_999),
        dc.follow(),
        dc.do((_, effects) => interrupt(dc, effects)),
        dc.wait(1),
      ].flat();
    };
    expect(settled((dc, effects) => dc.reconciler.takeTimer(null, 'other/beta/x', effects))).toMatchObject([
      { step: 'settled', attempt: 7 },
    ]);
    expect(settled((dc, effects) => dc.reconciler.takeTimer(null, 'fencing/beta/x', effects))).toEqual([]);
    expect(settled((dc, effects) => dc.reconciler.reset(effects))).toEqual([]);
  });

  it.each([true, false])('powers a host on after the takeover, or after two minutes (settled: %s)', (settled) => {
    const dc = new Dc({
      ...lost(fencing('powered-off', { attempt: 2 }), { condition: 'fenced' }),
      ...THREE,
      state: { settled },
    });
    const steps = [[started({ action: 'on', by: 'gamma', device: 'power-beta' })], []];
    expect([dc.plan(), dc.wait(120_000)]).toMatchObject(settled ? steps : steps.toReversed());
  });

  it('leaves the power-on to the node that has used the device, if the cluster has only that one', () => {
    const dc = new Dc({
      ...lost(fencing('powered-off', { attempt: 2 }), { condition: 'fenced' }),
      ...THREE,
      fencing: '{ power-beta: { agent: fence_lab, targets: [alpha, beta, gamma] } }',
      state: { settled: true },
    });
    expect(dc.plan()).toMatchObject([started({ action: 'on', by: 'gamma' })]);
  });
});
