/** Tables for the DC's choices in `dc/fencing`: which node is fenced, by which device and runner, and when. */
import { devicesFor } from '@nyx/config';
import { describe, expect, it } from 'vitest';
import {
  checkMsOf,
  type DelayView,
  fencingDelay,
  fencingGracePeriodOf,
  fencingTimesOf,
  firstAttempt,
  settlingMs,
} from '../../src/dc/fencing/delay.ts';
import { backOffMs } from '../../src/dc/fencing/fencing-machine.ts';
import { chooseLevel } from '../../src/dc/fencing/level-choice.ts';
import type { LevelContact } from '../../src/dc/fencing/power-status-handler.ts';
import {
  actionFor,
  chooseRunner,
  type Levels,
  levelsToTry,
  neededTargets,
  urgentTargets,
} from '../../src/dc/fencing/targets.ts';
import { nextAttemptMs, queryWaitEndMs, windowEndMs } from '../../src/dc/fencing/turns.ts';
import { isPhrase, phrase } from '../../src/reporting/phrases.ts';
import { rules } from './rules.ts';
import {
  access,
  action,
  CACHE,
  cluster,
  codeOf,
  configurationOf,
  DUMMY,
  FAILOVER_TEST,
  fencing,
  MAINTENANCE,
  planOf,
  promisedBy,
  REQUESTED,
  reportOf,
  SHARED_DISK,
  type Situation,
  WEB,
  witnessWith,
} from './situation.ts';

const viewOf = (situation: Situation) => ({ ...cluster(situation), self: { name: 'alpha', id: 1 }, nowMs: 10_000 });
const POWER = 'agent: fence_lab, targets: [alpha, beta]';
const TWO_LEVELS = `{ bmc: { ${POWER} }, pdu: { ${POWER} } }`;
const levelsOf = ({ configuration }: ReturnType<typeof viewOf>) => devicesFor(configuration, 'beta') as Levels;

describe('the nodes to fence', () => {
  const IDLE: Situation = {
    beta: 'lost',
    terms: {},
    more: witnessWith(),
    resources: `${WEB}, ${CACHE}, free: { ${DUMMY}, requires: quorum }`,
  };
  const CLONED: Situation = { ...IDLE, on: { 'cache@beta': 'started' } };

  it.each<[string, Situation, readonly string[], string, string]>([
    ['a healthy cluster', {}, ['start web alpha'], '', ''],
    ['a lost node', { beta: 'lost' }, [], 'beta', 'beta'],
    ['no fencing', { beta: 'lost', fencing: 'unfenced' }, ['fence - beta'], '', ''],
    ['maintenance mode', { beta: 'lost', more: MAINTENANCE }, ['fence - beta'], '', ''],
    ['a request in maintenance mode', { beta: { fenceRequests: REQUESTED }, more: MAINTENANCE }, [], '', 'beta'],
    ['an idle former node', { gamma: 'lost' }, [], '', ''],
    ['a former node with a resource', { gamma: 'lost', on: { 'web@gamma': 'started' } }, [], 'gamma', 'gamma'],
    ['a planned fencing', {}, ['fence - beta', 'fence - -'], '', 'beta'],
    ['a planned fencing of an expected node', { beta: 'joining' }, ['fence - beta'], '', ''],
    ['a planned fencing with a witness', { terms: {} }, ['fence - beta'], '', 'beta'],
    ['an idle loser', IDLE, ['stop web alpha', 'start free alpha', 'start - alpha'], '', ''],
    ['a loser with a resource', { ...IDLE, on: { 'web@beta': 'started' } }, [], 'beta', 'beta'],
    [
      'a request for an idle loser',
      { ...IDLE, beta: { condition: 'lost', fenceRequests: REQUESTED } },
      [],
      'beta',
      'beta',
    ],
    ['a start beside an idle loser', IDLE, ['stop free alpha', 'start web alpha'], '', 'beta'],
    [
      'a restart in place',
      { ...IDLE, on: { 'web@alpha': { ownership: { start: 'released', promote: 'none' } } } },
      ['start web alpha'],
      '',
      '',
    ],
    ["a stop that waits for the loser's instance", CLONED, ['stop web alpha', 'stop cache alpha'], '', 'beta'],
    ["other actions of the loser's clone", CLONED, ['stop cache beta', 'monitor cache alpha'], '', ''],
    ["a stop that waits for the loser's watchdog", { ...CLONED, ...promisedBy('beta') }, ['stop cache alpha'], '', ''],
    ['two idle nodes', {}, ['fence - beta', 'fence - alpha'], '', 'alpha beta'],
    ['two idle nodes in order', {}, ['fence - alpha', 'fence - beta'], '', 'alpha beta'],
    [
      'a node with a service, which is last',
      { on: { 'web@alpha': 'started' } },
      ['fence - alpha', 'fence - beta'],
      '',
      'beta alpha',
    ],
  ])('with %s are as listed, before and with the plan', (_, situation, planned, urgent, needed) => {
    const view = viewOf(situation);
    const lists = [urgentTargets(view), neededTargets(view, planOf(...planned))];
    expect(lists.map((list) => list.map(({ target }) => target).join(' '))).toEqual([urgent, needed]);
  });

  it('keep their first reason, and exclude an unfencing', () => {
    const plan = planOf('fence - beta', action('fence - alpha', { operation: 'on' }));
    const reasonsIn = (situation: Situation) =>
      neededTargets(viewOf(situation), plan).map(({ reason }) => codeOf(reason));
    const situations: Situation[] = [{}, { beta: 'lost' }, { beta: { condition: 'lost', fenceRequests: REQUESTED } }];
    expect(situations.map(reasonsIn)).toEqual([['target-planned'], ['target-lost'], ['requested']]);
  });
});

const target = 'beta';
const DISTRUSTED = { distrustReason: 'lied' };
const NO_DEVICE = { fencing: '{ other: { agent: fence_lab, targets: [alpha] } }' };
const UNRESTARTED = { ...NO_DEVICE, nodeCount: 3, more: 'watchdog: { timeout: 5s, self-fencing: true }' } as const;
const SELF_FENCING = { ...UNRESTARTED, state: { startedWithSelfFencing: true } } as const;
const tried = (...triedDevices: string[]): Situation => ({ beta: { fencing: fencing('retrying', { triedDevices }) } });

it.each<[string, Situation, unknown]>([
  ['no attempt yet', {}, ['bmc', 'pdu']],
  ['one level tried', tried('bmc'), ['pdu']],
  ['all levels tried', tried('bmc', 'pdu'), ['bmc', 'pdu']],
  ['a distrusted level', { devices: { bmc: DISTRUSTED } }, ['pdu']],
  ['a measurement', { beta: { fenceRequests: FAILOVER_TEST.map((each) => ({ ...each, device: 'pdu' })) } }, ['pdu']],
  [
    'only distrusted levels',
    { devices: { bmc: DISTRUSTED, pdu: DISTRUSTED } },
    phrase('device-untrusted', { ...DISTRUSTED, needsCleanup: true }),
  ],
  [
    'a wrong status',
    { devices: { bmc: { ...DISTRUSTED, misreportedNodes: [target] }, pdu: DISTRUSTED } },
    phrase('device-untrusted', { ...DISTRUSTED, needsCleanup: false }),
  ],
  ['a shared disk', { fencing: SHARED_DISK }, ['disk']],
  [
    'an unfencing in progress',
    { fencing: SHARED_DISK, beta: access('granting'), on: { 'web@beta': 'started' } },
    phrase('lost-while-unfencing', { device: 'disk', target }),
  ],
  ['an unfencing and a power device', { beta: access('granting'), on: { 'web@beta': 'started' } }, ['bmc', 'pdu']],
  ['no device', NO_DEVICE, phrase('no-device', { target, awaitsWatchdog: false })],
  ['a promise', { ...NO_DEVICE, ...promisedBy(target) }, phrase('no-device', { target, awaitsWatchdog: true })],
  ['self-fencing before its restart', UNRESTARTED, phrase('no-device', { target, awaitsWatchdog: false })],
  ['self-fencing', SELF_FENCING, phrase('no-device', { target, awaitsWatchdog: true })],
  [
    'self-fencing of a node that never joined',
    { ...SELF_FENCING, beta: { hasMissedDeadline: true } },
    phrase('no-device', { target, awaitsWatchdog: false }),
  ],
  [
    'a broken watchdog',
    { ...NO_DEVICE, arbitration: { reports: { beta: reportOf({ watchdogError: 'busy' }) } } },
    phrase('watchdog-failed', { node: target, error: 'busy' }),
  ],
])('with %s, the levels to try are as listed', (_, situation, expected) => {
  const levels = levelsToTry(viewOf({ fencing: TWO_LEVELS, ...situation }), target);
  expect(isPhrase(levels) ? levels : levels.map(({ id }) => id)).toEqual(expected);
});

it('no node fences itself', () => {
  expect(codeOf(levelsToTry(viewOf({ beta: 'lost' }), 'alpha'))).toBe('no-runner');
});

const UNDER_ORDER = { fencing: fencing('running') };
const MIXED = `{ first: { ${POWER}, with: [disk] }, disk: { agent: fence_disk, targets: [alpha, beta], unfence: true } }`;

it.each<[string, Situation, readonly (string | null)[]]>([
  ['one level', {}, ['alpha', 'gamma', 'alpha', 'gamma']],
  ['two levels', { fencing: TWO_LEVELS }, ['alpha', 'alpha', 'gamma', 'gamma']],
  ['a member that is catching up', { gamma: 'joining' }, ['alpha', 'alpha', 'alpha', 'alpha']],
  ['an order against this node', { alpha: UNDER_ORDER }, ['gamma', 'gamma', 'gamma', 'gamma']],
  ['orders against all others', { alpha: UNDER_ORDER, gamma: UNDER_ORDER }, [null, null, null, null]],
  [
    'one member with access',
    { fencing: MIXED, gamma: access('unfenced', { unfencedMs: 1 }) },
    ['gamma', 'gamma', 'gamma', 'gamma'],
  ],
  ['no member with access', { fencing: MIXED }, ['alpha', 'alpha', 'alpha', 'alpha']],
])('with %s, the first four attempts have the listed runners', (_, situation, runners) => {
  const view = viewOf({ nodeCount: 3, beta: 'lost', ...situation });
  expect([1, 2, 3, 4].map((attempt) => chooseRunner(view, levelsOf(view)[0], target, attempt))).toEqual(runners);
});

rules<[string, typeof FAILOVER_TEST, string]>({
  'a power device uses its configured action': [
    [`{ bmc: { ${POWER}, action: off } }`, [], 'off'],
    [`{ bmc: { ${POWER}, action: reboot } }`, [], 'reboot'],
  ],
  'a failover test powers the host on again': [[`{ bmc: { ${POWER}, action: off } }`, FAILOVER_TEST, 'reboot']],
  'a fabric device never reboots': [[SHARED_DISK, FAILOVER_TEST, 'off']],
})((devices, fenceRequests, expected) => {
  const view = viewOf({ fencing: devices, beta: { fenceRequests } });
  expect(actionFor(view, levelsOf(view)[0], target)).toBe(expected);
});

describe('the level for an attempt', () => {
  type Contact = Partial<LevelContact & { lacksStatus: boolean }>;
  const ANSWERED = { latest: { hasAnswered: true, tookMs: 10 } };
  const failed = (tookMs: number) => ({ latest: { hasAnswered: false, tookMs } });

  // An unmeasured level is overdue after 1750 ms.
  rules<[Contact, Contact, boolean, string, number | null]>({
    'is the first one while nothing speaks against it': [
      [{}, ANSWERED, false, 'bmc', null],
      [{ lacksStatus: true }, {}, false, 'bmc', null],
    ],
    'is not a failing one, unless it has answered since': [
      [{}, {}, true, 'pdu', null],
      [ANSWERED, {}, true, 'bmc', null],
    ],
    'is not one whose query has failed, unless all have': [
      [failed(10), {}, false, 'pdu', null],
      [failed(10), failed(10), false, 'bmc', null],
    ],
    'without a status action is skipped only if its query failed slowly, or it is known to fail': [
      [{ ...failed(1749), lacksStatus: true }, {}, false, 'bmc', null],
      [{ ...failed(1750), lacksStatus: true }, {}, false, 'pdu', null],
      [{ ...failed(10), lacksStatus: true }, {}, true, 'pdu', null],
    ],
    'is one that has answered, and not one that is still being asked': [
      [{ askedMs: 8251 }, ANSWERED, false, 'pdu', 10_001],
    ],
    'stays the first one until its query is overdue, unless only another has answered': [
      [{ askedMs: 8251 }, { askedMs: 9000 }, false, 'bmc', 10_001],
      [{ askedMs: 8250 }, { askedMs: 9000 }, false, 'pdu', 10_750],
      [{ askedMs: 9000, ...ANSWERED }, ANSWERED, false, 'bmc', 10_750],
    ],
  })((bmc, pdu, isFailing, device, overdueMs) => {
    const view = viewOf({
      fencing: `{ bmc: { ${POWER}, with: [second] }, second: { ${POWER} }, pdu: { ${POWER} } }`,
      devices: { second: { state: isFailing ? 'failing' : 'working' } },
    });
    const contactOf = ({ id }: Levels[0]) => ({
      askedMs: null,
      latest: null,
      lacksStatus: false,
      ...(id === 'bmc' ? bmc : pdu),
    });
    expect(chooseLevel(view, levelsOf(view), contactOf)).toMatchObject({ device: { id: device }, overdueMs });
  });
});

it.each([
  [0, 1000, 4000, 1500],
  [1000, 1000, 4000, 2500],
  [3300, 3300, 4000, 2800],
  [3301, 11_000, 4000, 2800],
  [21_500, 21_500, 24_000, 22_800],
])('at %i ms, an attempt begins at %i, its window ends at %i, and its query at %i', (atMs, ...expected) => {
  const turns = { beginsMs: [1000], roundMs: 10_000, windowMs: 3000, responseMs: 700 };
  expect([nextAttemptMs(turns, atMs), windowEndMs(turns, atMs), queryWaitEndMs(turns, atMs)]).toEqual(expected);
});

it('the backoff doubles from half a second', () => {
  expect([0, 1, 2, 3].map(backOffMs)).toEqual([500, 500, 1000, 2000]);
});

it.each([
  ['timeout: 60s', true, 20_000],
  ['timeout: 60s', false, 80_000],
  ['timeout: 9s', true, 9000],
  ['timeout: 60s, parameters: { power_timeout: 5 }', true, 5000],
  ['timeout: 60s, parameters: { power_timeout: 0 }', true, 60_000],
  ['timeout: 9s, with: [second]', true, 20_000],
])('an order of a device with %s, whose agent has ended: %s, settles in %i ms', (keys, hasAgentEnded, ms) => {
  const { state, configuration } = cluster({ fencing: `{ second: { ${POWER} }, bmc: { ${POWER}, ${keys} } }` });
  expect(['bmc', 'gone'].map((device) => settlingMs({ state, configuration }, { device, hasAgentEnded }))).toEqual([
    ms,
    20_000,
  ]);
});

it('a level usually answers in the median time of its slowest device', () => {
  const devices = { bmc: { checkDurationsMs: [900, 1, 9000, 800] }, second: { checkDurationsMs: [5] } };
  const view = viewOf({ fencing: `{ bmc: { ${POWER}, with: [second] }, second: { ${POWER} } }`, devices });
  expect(checkMsOf(view, levelsOf(view)[0])).toBe(800);
});

// A turn has the device's delay, the window for orders, the time of the slowest `off`, and 7 ms of skew.
it.each<[Situation, number, string]>([
  [{}, 3500 + 20_500 + 7, 'time-unmeasured'],
  [{ devices: { bmc: { offDurationsMs: [2000] } } }, 3500 + 3000 + 7, 'time-estimated'],
  [{ devices: { bmc: { offDurationsMs: [100, 4000] } } }, 3500 + 6000 + 7, 'time-measured'],
  [{ devices: { bmc: { offDurationsMs: [1], checkDurationsMs: [4000] } } }, 9500 + 10_000 + 7, 'time-estimated'],
  [
    { fencing: TWO_LEVELS, devices: { bmc: { offDurationsMs: [1], checkDurationsMs: [1] } } },
    3500 + 20_500 + 7,
    'time-unmeasured',
  ],
  [{ fencing: `{ bmc: { ${POWER}, delay: 1s } }` }, 1000 + 3500 + 20_500 + 7, 'time-unmeasured'],
  [{ fencing: SHARED_DISK }, 3000 + 7, 'time-estimated'],
  [NO_DEVICE, 0, 'time-without-device'],
])('in %j, a turn lasts %i ms', (situation, ms, code) => {
  const { state, configuration } = cluster({ fencing: `{ bmc: { ${POWER} } }`, ...situation });
  expect(fencingTimesOf(state, configuration, { self: 'alpha', peer: target }, 7).ofPeer).toMatchObject({
    ms,
    origin: { code },
  });
});

it.each([
  [{ selfHeld: 1, selfId: 3 }, 0, 'first-by-services'],
  [{}, 0, 'first-by-id'],
  [{ peerHeld: 1 }, 900, 'yields-by-services'],
  [{ selfId: 3 }, 900, 'yields-by-id'],
  [{ ownImpairment: 'down' }, 1300, 'yields-impaired'],
  [{ isHolderInDoubt: true, peerHeld: 1 }, 1300, 'yields-in-doubt'],
  [{ isHolderInDoubt: true, selfHeld: 1, selfId: 3 }, 2200, 'yields-in-doubt'],
  [{ isGivingUp: true }, 1300, 'yields-to-successor'],
  [{ isGivingUp: true, peerHeld: 1 }, 900, 'yields-to-successor'],
  [{ twoNode: false, peerHeld: 1 }, 0, 'no-fence-race'],
])('a node with %j waits %i ms for its turn', (changes, ms, code) => {
  const tie = { twoNode: true, selfId: 1, peerId: 2, selfHeld: 0, peerHeld: 0, ownImpairment: null, ...changes };
  const times = { ofSelf: { ms: 900, origin: '' }, ofPeer: { ms: 400, origin: '' } };
  expect(fencingDelay(tie, times)).toMatchObject({ ms, origin: { code } });
});

it('the grace period is the configured one, but at least the suspicion timeout', () => {
  const periodOf = (period: string) =>
    fencingGracePeriodOf(configurationOf({ more: `options: { fencing-grace-period: ${period} }` }));
  expect([periodOf('9s'), periodOf('0s')]).toEqual([9000, 350]);
});

describe('the first attempt', () => {
  const TURN_MS = 24_000;
  const lost = (changes = {}): Situation => ({ beta: { condition: 'lost', ...changes } });
  const PEER_HOLDS = { selfHeld: 0, peerHeld: 1 };

  // The peer has been silent for 500 ms of the grace period of 1500 ms. The last value is the beginning of the turns.
  it.each<[string, Situation, Partial<DelayView>, number, number, string, number | null]>([
    ['of the holder', lost(), {}, 0, 1000, 'with-grace-period', 1000],
    ['after the grace period', lost(), { silentMs: () => 1600 }, 0, 0, 'first-by-id', -100],
    ['after a missed turn', lost(), { silentMs: () => 9500 }, 0, 2 * TURN_MS - 8000, 'first-by-id', -8000],
    ['after a response in the turn', lost(), { contactAtMs: () => 8000 }, 0, 1000, 'with-grace-period', -500],
    [
      'after a response late in the turn',
      lost(),
      { contactAtMs: () => 6000 },
      0,
      2 * TURN_MS - 2500,
      'with-grace-period',
      -2500,
    ],
    [
      'of the other node',
      lost({ heldAtLoss: PEER_HOLDS }),
      { agreedHolder: target },
      0,
      1000 + TURN_MS,
      'with-grace-period',
      1000 + TURN_MS,
    ],
    [
      'without an agreed holder',
      lost(),
      { agreedHolder: null },
      0,
      1000 + 2 * TURN_MS,
      'with-grace-period',
      1000 + 2 * TURN_MS,
    ],
    [
      'by the shared records',
      { ...lost(), devices: { 'power-alpha': { offDurationsMs: [1] } } },
      { agreedHolder: target, together: { held: PEER_HOLDS, devices: {} } },
      0,
      1000 + TURN_MS,
      'with-grace-period',
      1000 + TURN_MS,
    ],
    [
      'with a device delay',
      { ...lost(), terms: {}, fencing: `{ bmc: { ${POWER}, delay: 2s } }` },
      { silentMs: () => 1500 },
      0,
      2000,
      'with-device-delay',
      null,
    ],
    ['with a witness', { ...lost(), terms: {} }, { agreedHolder: null }, 0, 1000, 'with-grace-period', null],
    ['among three nodes', { ...lost(), nodeCount: 3 }, { silentMs: () => 9000 }, 0, 0, 'no-fence-race', null],
    ['without a device', { ...lost(), ...NO_DEVICE }, { agreedHolder: null }, 0, 1000, 'with-grace-period', null],
    ['on a shared disk', { ...lost(), fencing: SHARED_DISK }, {}, 0, 1000, 'with-grace-period', null],
    ['against a member', {}, {}, 0, 0, '', null],
    ['on request', lost({ fenceRequests: REQUESTED }), {}, 0, 0, '', null],
    ['after a missed deadline', lost({ hasMissedDeadline: true }), {}, 0, 0, '', null],
    ['after a short restart', lost({ lateFencingMs: 900 }), {}, 1000, 1000, 'with-grace-period', 1000],
    ['after a restart that ends in the turn', lost({ lateFencingMs: 2000 }), {}, 2000, 2000, 'restart-announced', 1000],
    ['after a restart that outlasts the turn', lost(), {}, 9000, 1000 + 2 * TURN_MS, 'restart-announced', 1000],
    ['after a late fencing', lost({ lateFencingMs: 9000 }), {}, 2000, 9000, 'may-rejoin-soon', 9000],
  ])('%s has the listed delay', (_, situation, changes, restartLeftMs, ...expected) => {
    const facts = {
      detectionSkewMs: 0,
      silentMs: () => 500,
      agreedHolder: 'alpha',
      together: null,
      ownImpairment: null,
      isGivingUp: () => false,
    };
    const known = { ...viewOf(situation), ...facts, ...changes };
    const view = { contactAtMs: (name: string) => known.nowMs - known.silentMs(name), ...known };
    const { ms, origin, turns } = firstAttempt(view, target, restartLeftMs);
    expect([ms, codeOf(origin), turns && Math.min(...turns.beginsMs) - view.nowMs]).toEqual(expected);
    if (turns) expect(turns).toMatchObject({ windowMs: 3500, responseMs: 1000, roundMs: 2 * TURN_MS });
  });
});
