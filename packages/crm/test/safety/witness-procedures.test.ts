/** Tables for the procedures in `member/witness`: the requests that a node makes in each situation, and their times. */
import { describe, expect, it } from 'vitest';
import type { InputBody, Reply } from '../../src/effects.ts';
import type { NodeReport, Terms } from '../../src/replicated/messages/witness-messages.ts';
import { rules } from './rules.ts';
import {
  codeOf,
  componentOf,
  configurationOf,
  FAILOVER_TEST,
  fencing,
  LOCATION,
  MAINTENANCE,
  promisedBy,
  reportOf,
  termsOf,
  WATCHDOG,
  witnessWith,
} from './situation.ts';
import { ALWAYS_FAILS, FAILED, type Script, WitnessNode } from './witness-node.ts';

const CONFLICT = { kind: 'conflict' } as const;
const ON_ALPHA = { on: { 'web@alpha': 'started' } } as const;
const ON_BETA = { on: { 'web@beta': 'started' } } as const;
const CONTENDER: Script = { role: 'contender', beta: 'lost' };
const RESTARTED: Script = {
  ...CONTENDER,
  replica: { inSync: false, round: { agreement: { kind: 'waiting', needsWin: 'alpha' } } },
};
const ALONE: Script = { beta: 'lost', primary: componentOf('alpha'), terms: { castingVote: 'alpha' } };
const WINNER: Script = { ...ALONE, arbitration: { recorded: ['alpha'] }, record: { members: ['alpha'] } };
const SLOW_RING = { more: `${witnessWith().replace('3s', '30s')}\ntiming: { profile: wide-area }` };
const TO_FENCING = { arbitration: { change: { terms: termsOf({ witness: null }), storedOn: [] } } };
const NO_DEVICES = { fencing: null };
const RECORD = / (read|swap|written|renewed|continue|ask-power|deleted|overwritten|overruled)$/;
const win = (ms: number): string => `${ms} read, ${ms} swap, ${ms} written`;
const resume = (ms: number): string => `${ms} read, ${ms} swap, ${ms} continue, ${ms} written`;

describe('a node that has lost its peer', () => {
  it.each<[string, Script, number, string, string | null]>([
    ['and holds the services', { ...CONTENDER, ...SLOW_RING }, 0, win(0), null],
    ['and is the standby', { ...CONTENDER, ...ON_BETA }, 1000, `0 ask-power, ${win(1000)}`, null],
    ['while it gives up its services', { ...CONTENDER, isGivingUp: true }, 1600, `0 ask-power, ${win(1600)}`, null],
    ['and its network', { ...CONTENDER, isImpaired: true }, 1300, `0 ask-power, ${win(1300)}`, null],
    ['after the peer has left', { ...CONTENDER, ...ON_BETA, beta: 'left' }, 0, win(0), null],
    ['and has restarted', { ...RESTARTED, beta: 'left' }, 1000, resume(1000), null],
    ['and has rebooted', { ...RESTARTED, alpha: { boot: 'earlier' } }, 5000, resume(5000), null],
    [
      'and has restarted with an unconfirmed vote',
      { ...RESTARTED, terms: { castingVote: 'alpha' } },
      1000,
      resume(1000),
      null,
    ],
    [
      'and has restarted with the casting vote',
      { ...RESTARTED, terms: { castingVote: 'alpha' }, arbitration: { voteConfirmedIn: 'boot' } },
      1000,
      '1000 continue',
      null,
    ],
    [
      'and has rebooted with the casting vote',
      { ...RESTARTED, terms: { castingVote: 'alpha' }, alpha: { boot: 'earlier' } },
      5000,
      resume(5000),
      null,
    ],
    ['and is running with the casting vote', { ...CONTENDER, terms: { castingVote: 'alpha' } }, 0, win(0), null],
    [
      'while another node needs the win',
      { ...RESTARTED, replica: { inSync: false, round: { agreement: { kind: 'waiting', needsWin: 'beta' } } } },
      9000,
      '',
      null,
    ],
    ['after a failed read', { ...CONTENDER, answers: { read: [FAILED] } }, 0, `0 read, ${win(0)}`, null],
    ['after a conflict', { ...CONTENDER, answers: { swap: [CONFLICT] } }, 100, `0 read, 0 swap, ${win(100)}`, null],
    ['after a failed swap', { ...CONTENDER, answers: { swap: [FAILED] } }, 100, `0 read, 0 swap, ${win(100)}`, null],
    [
      'and the contest',
      { ...CONTENDER, record: { members: ['beta'], generation: 6 } },
      1999,
      '0 read, 1000 read',
      'record-names-peer',
    ],
    ['and the record', { ...CONTENDER, record: null }, 999, '0 read', 'record-missing'],
    [
      'and finds the record of another cluster',
      { ...CONTENDER, record: { cluster: 'theirs' } },
      100,
      '0 read, 100 read',
      null,
    ],
    [
      'and waits for the witness',
      { ...CONTENDER, ...ON_BETA, answers: { read: [null] } },
      2499,
      '0 ask-power, 1000 read',
      null,
    ],
    [
      'and the witness',
      { ...CONTENDER, ...ON_BETA, answers: { read: [null] } },
      2500,
      '0 ask-power, 1000 read',
      'witness-late',
    ],
    [
      'and gets errors from the witness',
      { ...CONTENDER, answers: { read: [FAILED, FAILED, null] } },
      1500,
      '0 read, 0 read, 100 read',
      'down',
    ],
    [
      'which has the casting vote',
      { ...CONTENDER, terms: { castingVote: 'beta' }, record: { members: ['beta'] } },
      2000,
      '0 read, 2000 read',
      'peer-has-casting-vote',
    ],
    [
      'which has not used its casting vote',
      { ...CONTENDER, terms: { castingVote: 'beta' }, record: { generation: 6 } },
      0,
      '0 read',
      'peer-has-casting-vote',
    ],
    [
      'which has used its casting vote',
      { ...CONTENDER, terms: { castingVote: 'beta' }, record: { members: ['beta'], generation: 6 } },
      9000,
      '0 read',
      'record-names-peer',
    ],
    ['during a change to fencing', { ...CONTENDER, ...TO_FENCING }, 0, win(0), null],
    ['and has restarted during that change', { ...RESTARTED, ...TO_FENCING }, 1000, '0 read', 'terms-changing'],
    [
      'during that change, while the disk of the peer calls it the last survivor',
      { ...CONTENDER, ...TO_FENCING, primary: { survivorOnDisk: 'beta' } },
      0,
      '0 read',
      'terms-changing',
    ],
    ['and may not contend', { ...CONTENDER, role: 'non-primary' }, 1500, '', 'witness-late'],
    ['while fencing decides', { ...CONTENDER, terms: { witness: null } }, 9000, '', null],
  ])('%s uses the witness as listed', (_, script, ms, lines, defeat) => {
    const node = new WitnessNode(script).runUntil(ms);
    expect([node.lines(RECORD), codeOf(node.handler.view.defeat)]).toEqual([lines, defeat]);
    if (lines.endsWith('written'))
      expect(JSON.parse(node.stored ?? '')).toMatchObject({ generation: 6, floor: 5, members: ['alpha'] });
  });

  it('contends as soon as a device reports the peer off, and otherwise allows for slow detection', () => {
    const node = new WitnessNode({ ...CONTENDER, ...ON_BETA, ...SLOW_RING }).runUntil(1001);
    node.power.take({ type: 'power-known', question: 1, target: 'beta', powerStatus: 'off', aliveMsAgo: 9000 }, 1001);
    expect(node.take().lines(RECORD)).toBe(`0 ask-power, ${win(1001)}`);
  });

  const DEFEATED = { ...CONTENDER, record: null };

  it.each<[string, Script, boolean]>([
    ['it may still win', { ...CONTENDER, ...promisedBy('alpha') }, false],
    ['it has lost without a promise', DEFEATED, false],
    ['it has lost with a promise', { ...DEFEATED, ...promisedBy('alpha') }, true],
    ['its peer only lacks a manager', { ...DEFEATED, ...promisedBy('alpha'), beta: 'manager-gone' }, false],
    ['the record overrules it', { ...WINNER, record: { members: ['beta'], generation: 6 } }, true],
  ])('stops its resources if %s: $2', (_, script, expected) => {
    expect(new WitnessNode(script).handler.hasLostQuorum).toBe(expected);
  });
});

describe('a node that continues alone', () => {
  const renewal = (ms: number): string => `${ms} read, ${ms} swap, ${ms} renewed`;
  const REPLACING = {
    change: { terms: termsOf({ castingVote: 'alpha', witness: { ...LOCATION, url: 'https://new' } }), storedOn: [] },
  };

  it.each<[string, Script, string]>([
    ['has won', WINNER, `${renewal(0)}, 2000 read`],
    ['has the casting vote', ALONE, `${win(0)}, 0 read, 2000 read`],
    ['cannot write at first', { ...ALONE, answers: { swap: [FAILED] } }, `0 read, 0 swap, ${win(1000)}, 1000 read`],
    ['was replacing the witness', { ...ALONE, arbitration: REPLACING }, `0 read, 0 swap, ${win(0)}`],
    ['finds no record', { ...WINNER, record: null }, '0 read, 0 swap, 0 deleted, 0 renewed, 2000 read'],
    [
      'finds an old record',
      { ...WINNER, record: { generation: 1 } },
      '0 read, 0 swap, 0 overwritten, 0 renewed, 2000 read',
    ],
    [
      'finds a later record of its own',
      { ...WINNER, record: { members: ['alpha'], generation: 6 } },
      `${renewal(0)}, 2000 read`,
    ],
    [
      'finds a later record of its peer',
      { ...WINNER, record: { members: ['beta'], generation: 6 } },
      '0 read, 0 overruled',
    ],
    ['fails to renew', { ...WINNER, answers: { swap: [CONFLICT] } }, `0 read, 0 swap, ${renewal(2000)}`],
    ['cannot read', { ...WINNER, answers: { read: [FAILED, FAILED] } }, `0 read, 0 read, ${renewal(2000)}`],
  ])('and %s keeps the record as listed', (_, script, lines) => {
    expect(new WitnessNode(script).runUntil(2000).lines(RECORD)).toBe(lines);
  });

  it('renews the record once its disk has the win, even after a repair', () => {
    const node = new WitnessNode(ALONE);
    node.store(null);
    node.runUntil(2500).disk.storedGeneration = 6;
    node.take().runUntil(4500);
    expect(node.lines(/^[1-9]\d* (swap|renewed|test-swap)/)).toBe(
      '2000 swap, 2000 renewed, 2500 swap, 2500 renewed, 4500 test-swap',
    );
  });

  it('reports a witness at which it could not win again, until it could', () => {
    const node = new WitnessNode({ ...WINNER, answers: { 'test-read': [FAILED, FAILED] } });
    expect([2000, 4000].map((ms) => node.runUntil(ms).handler.view.health?.problem)).toEqual(['down', null]);
  });

  const silent = (silentMs: number) => ({ kind: 'silence', silentMs }) as const;
  const PROMISED: Script = {
    ...WINNER,
    terms: promisedBy('beta').terms ?? {},
    arbitration: { ...promisedBy('beta').arbitration, recorded: ['alpha'] },
  };

  // The peer's watchdog resets it within 7701 ms.
  rules<[Script, string, readonly number[]]>({
    'counts its peer as fenced after a silence as long as the promised watchdog needs': [
      [PROMISED, '0 ask-silence, 7701 ask-silence, 7701 self-fenced', [0, 7701]],
    ],
    'repeats a failed query of the silence, and waits only for the remaining time': [
      [
        { ...PROMISED, answers: { 'ask-silence': [FAILED, silent(4701), silent(7701)] } },
        '0 ask-silence, 100 ask-silence, 3100 ask-silence, 3100 self-fenced',
        [0, 0, 0],
      ],
    ],
    'does not count on the watchdog of a peer that is still in the ring': [
      [{ ...PROMISED, beta: 'manager-gone' }, '', []],
    ],
    'does not count on the watchdog in maintenance mode': [
      [{ ...PROMISED, more: `${witnessWith()}\n${MAINTENANCE}` }, '', []],
    ],
    'does not count on a watchdog that its peer has not promised': [[WINNER, '', []]],
  })((script, lines, enforced) => {
    const node = new WitnessNode(script).runUntil(9000);
    expect(node.lines(/silence|self-fenced/)).toBe(lines);
    expect(node.requests.flatMap((request) => ('enforceMs' in request ? [request.enforceMs] : []))).toEqual(enforced);
  });
});

describe('two nodes in contact', () => {
  const check = (ms: number): string => `${ms} test-read, ${ms} test-swap, ${ms} read`;
  const CHECKS = / (test-.*|read)$/;

  it.each<[string, Script, number, string, unknown]>([
    ['works', {}, 2000, `${check(0)}, 0 test-prove, ${check(2000)}`, null],
    ['fails once', { answers: { 'test-read': [FAILED] } }, 0, `0 test-read, ${check(0)}, 0 test-prove`, null],
    [
      'fails',
      { answers: { 'test-read': ALWAYS_FAILS } },
      5000,
      '0 test-read, 0 test-read, 5000 test-read, 5000 test-read',
      'down',
    ],
    [
      'is slow',
      { answers: { 'test-swap': [null, null] } },
      3000,
      '0 test-read, 0 test-swap, 1500 test-read, 1500 test-swap',
      'witness-slow',
    ],
    ['fails the proof', { answers: { 'test-prove': [FAILED] } }, 4999, `${check(0)}, 0 test-prove`, 'down'],
    ['has a foreign record', { record: { cluster: 'theirs' } }, 0, check(0), 'record-foreign'],
    ['is not configured', { more: '' }, 9000, '', undefined],
  ])('check a witness that %s as listed', (_, script, ms, lines, problem) => {
    const node = new WitnessNode(script).runUntil(ms);
    expect([node.lines(CHECKS), codeOf(node.handler.view.health?.problem)]).toEqual([lines, problem]);
  });

  it('repeat the proof in every 150th check, and at once for a new witness', () => {
    const node = new WitnessNode({}).runUntil(300_001);
    Object.assign(node.replica, { configuration: configurationOf({ more: witnessWith().replace('0.1', '0.2') }) });
    expect(node.take().lines(/prove/)).toBe('0 test-prove, 298000 test-prove, 300001 test-prove');
  });

  const BROKEN = { witness: { location: LOCATION, problem: 'down' } };
  const OWN = { alpha: WATCHDOG };
  const withPeer = (report: Partial<NodeReport>, script: Script = {}): Script => ({
    ...script,
    arbitration: { reports: { beta: reportOf(report) }, ...script.arbitration },
  });
  const DEPARTING = { isDeparting: true };
  const PENDING = { change: { terms: termsOf(), storedOn: [] } };

  it.each<[string, Script, Partial<Terms> | null]>([
    ['both are healthy', withPeer({ watchdog: WATCHDOG }), { watchdogs: { ...OWN, beta: WATCHDOG } }],
    ['a watchdog is withdrawn', withPeer({ watchdog: WATCHDOG, isWithdrawn: true }), { watchdogs: OWN }],
    ['the witness has recovered', withPeer({}, { terms: { castingVote: 'beta' } }), { watchdogs: OWN }],
    [
      'one has not tried the witness',
      withPeer({ witness: null }, { terms: { castingVote: 'beta' } }),
      { castingVote: 'beta', watchdogs: OWN },
    ],
    [
      'one has not tried a new witness',
      withPeer({ witness: null, watchdog: WATCHDOG }, { terms: { witness: null } }),
      null,
    ],
    [
      'one has tried another witness',
      withPeer({ witness: { location: { ...LOCATION, url: 'old' }, problem: 'down' } }),
      { watchdogs: OWN },
    ],
    ['the witness is broken', withPeer(BROKEN), { witness: null }],
    [
      'the witness is broken without devices',
      withPeer(BROKEN, { ...NO_DEVICES, ...ON_BETA }),
      { castingVote: 'beta', watchdogs: OWN },
    ],
    [
      'the witness is broken and a node has no device',
      withPeer(BROKEN, { fencing: '{ bmc: { agent: fence_lab, targets: [beta] } }', terms: { castingVote: 'beta' } }),
      { castingVote: 'beta', watchdogs: OWN },
    ],
    [
      'the witness is disarmed',
      withPeer({}, { more: witnessWith(', disarmed: true'), terms: { witness: null } }),
      { castingVote: 'alpha' },
    ],
    ['the witness is removed', withPeer({}, { more: '' }), { witness: null }],
    ['the peer departs', withPeer(DEPARTING), { castingVote: 'alpha', departing: 'beta' }],
    [
      'the peer departs while fencing decides',
      withPeer(DEPARTING, { terms: { witness: null } }),
      { witness: null, departing: 'beta' },
    ],
    [
      'both depart',
      withPeer(DEPARTING, { alpha: { backByMs: 9000 }, terms: { departing: 'beta' } }),
      { castingVote: 'alpha', departing: 'beta' },
    ],
    ['this node is not the DC', withPeer({}, { state: { dc: 'beta' } }), null],
    ['the peer cannot write', withPeer({}, { beta: { diskError: 'full' } }), null],
    ['the peer is catching up', withPeer({}, { beta: 'joining' }), null],
    ['a change is pending', withPeer({}, { arbitration: PENDING }), null],
  ])('change the terms as listed if %s', (_, script, terms) => {
    const { proposals } = new WitnessNode(script).runUntil(3000);
    expect(proposals.at(-1)).toEqual(terms ? termsOf({ ...terms, id: expect.any(String) }) : undefined);
  });

  const AGREED: Script = { terms: { watchdogs: OWN } };
  const UNRECORDED = { ...AGREED, arbitration: { recorded: [] } };

  it.each<[string, Script, string]>([
    ['is intact', AGREED, ''],
    ['predates their meeting', { ...UNRECORDED, record: { members: ['alpha'] } }, '0 propose, 0 swap, 0 written'],
    ['was deleted', { ...AGREED, record: null }, '0 propose, 0 swap, 0 deleted, 0 written'],
    [
      'has other settings',
      { terms: { watchdogs: OWN, witness: { ...LOCATION, timeoutMs: 1 } } },
      '0 propose, 0 swap, 0 written',
    ],
    [
      'is contended',
      { ...UNRECORDED, answers: { swap: [CONFLICT] } },
      '0 propose, 0 swap, 200 propose, 200 swap, 200 written',
    ],
  ])('write a record that %s only after both have stored the terms', (_, script, lines) => {
    const node = new WitnessNode(withPeer({}, script)).runUntil(5000);
    expect(node.lines(/ (propose|swap|written|deleted|overwritten)$/)).toBe(lines);
    expect(JSON.parse(node.stored ?? '')).toMatchObject({
      members: ['alpha', 'beta'],
      generation: lines ? 6 : 5,
      floor: lines ? 5 : 0,
    });
  });
});

describe('the watchdog', () => {
  const DEVICE = / (arm|disarm|reset)$/;
  const PROMISED = promisedBy('alpha');
  const OLD = { ...WATCHDOG, settings: { ...WATCHDOG.settings, timeoutMs: 9000 } };
  const DOOMED: Script = { ...PROMISED, ...NO_DEVICES, alpha: { fencing: fencing('no-device', { target: 'alpha' }) } };
  const NOT_OFFERED = { watchdog: null, watchdogError: null };

  it.each<[string, Script, string, Partial<NodeReport> | null]>([
    ['is offered', {}, '0 disarm, 0 arm', { watchdog: WATCHDOG, isDeparting: false }],
    ['stays armed for a promise', PROMISED, '0 arm', { watchdog: WATCHDOG }],
    [
      'keeps the settings of a promise',
      { terms: { watchdogs: { alpha: OLD } } },
      '0 arm',
      { watchdog: OLD, isWithdrawn: true },
    ],
    [
      'is armed again after an error',
      { ...PROMISED, answers: { arm: [FAILED] } },
      '0 arm, 5000 arm',
      { watchdog: WATCHDOG, watchdogError: null },
    ],
    [
      'reports its error',
      { ...PROMISED, answers: { arm: ALWAYS_FAILS } },
      '0 arm, 5000 arm',
      { watchdog: null, watchdogError: 'down' },
    ],
    ['delays the first report', { ...PROMISED, answers: { arm: [null] } }, '0 arm', null],
    [
      'is not offered in maintenance mode',
      { more: `${witnessWith()}\n${MAINTENANCE}`, answers: { disarm: [FAILED] } },
      '0 disarm, 200 disarm',
      NOT_OFFERED,
    ],
    ['is not offered with a disarmed witness', { more: witnessWith(', disarmed: true') }, '0 disarm', NOT_OFFERED],
    ['is not offered while fencing decides', { terms: { witness: null } }, '0 disarm', NOT_OFFERED],
    ['is not offered while the peer departs', { terms: { departing: 'beta' } }, '0 disarm', { isDeparting: false }],
    ['is not offered before a restart', { alpha: { backByMs: 9000 } }, '0 disarm', { isDeparting: true }],
    ['is not reported without a witness', { terms: { witness: null }, more: '' }, '0 disarm', null],
    ['is not changed before the agreement', { replica: { inSync: false } }, '', null],
    ['is disarmed without a promise', { ...CONTENDER, ...ON_ALPHA }, '0 disarm', null],
    ['is disarmed on an idle contender', { ...CONTENDER, ...PROMISED }, '0 disarm', null],
    ['is kept on a contender with a resource', { ...CONTENDER, ...PROMISED, ...ON_ALPHA }, '', null],
    ['is kept on a restarted contender', { ...RESTARTED, ...PROMISED }, '', null],
    ['is kept on a contender that is catching up', { ...CONTENDER, ...PROMISED, alpha: 'joining' }, '', null],
    [
      'is kept on a contender with a faulty state',
      { ...CONTENDER, ...PROMISED, replica: { integrity: { fault: {} } } },
      '',
      null,
    ],
  ])('%s', (_, script, lines, report) => {
    const node = new WitnessNode(script).runUntil(5000);
    expect(node.lines(DEVICE)).toBe(lines);
    expect(node.reports.slice(-1)).toMatchObject(report ? [report] : []);
    expect(node.reports.at(-1)?.isWithdrawn).toBe(report?.isWithdrawn);
  });

  it.each([true, false])('resets a member without a device, until it fails (failover test: %s)', (isTest) => {
    const node = new WitnessNode({ ...PROMISED, ...NO_DEVICES, answers: { reset: [undefined, FAILED] } });
    Object.assign(node.context.state.nodes[0] ?? {}, DOOMED.alpha, { fenceRequests: isTest ? FAILOVER_TEST : [] });
    expect(node.take().runUntil(2000).lines(DEVICE)).toBe('0 arm, 0 reset, 1000 reset, 2000 arm, 2000 reset');
    expect(node.requests.at(-1)).toMatchObject({ kind: 'reset', isTest });
    expect(node.reports).toContainEqual(expect.objectContaining({ watchdog: null, watchdogError: 'down' }));
  });
});

describe('an exit', () => {
  const PEER = { arbitration: { reports: { beta: reportOf() } } };
  const ARMED_PEER = { arbitration: { reports: { beta: reportOf({ watchdog: WATCHDOG }) } } };
  const STUCK: Script = { ...promisedBy('alpha'), ...ON_ALPHA };
  const ANNOUNCEMENT = { type: 'submit', commandId: 'restart', command: { type: 'announce-restart' } } as InputBody;
  const accepted = (commandId: string) => ({ commandId, acceptance: {} }) as Reply;

  it.each<[string, Script, number | null]>([
    ['the peer has the casting vote', PEER, 0],
    ["the peer's watchdog is armed", ARMED_PEER, 35_000],
    [
      "the peer's watchdog does not matter",
      { arbitration: { reports: { beta: reportOf({ watchdog: WATCHDOG, witness: null }) } }, terms: { witness: null } },
      0,
    ],
    ['the terms do not change', {}, 35_000],
    [
      'a change is pending',
      { terms: { departing: 'alpha' }, arbitration: { change: { terms: termsOf(), storedOn: [] } } },
      35_000,
    ],
    ['the peer has no manager', { beta: 'manager-gone' }, 35_000],
    ['the peer is gone', { beta: 'left' }, 0],
    ['a disk is broken, and the peer can win', { beta: { diskError: 'full' } }, 0],
    [
      'a disk is broken, and the peer cannot win',
      { beta: { diskError: 'full' }, terms: { castingVote: 'alpha' } },
      35_000,
    ],
    ['the witness is being removed', { more: '' }, 35_000],
    ['the witness was removed', { more: '', terms: { witness: null } }, 0],
    ['an idle node has a promise', { ...promisedBy('alpha'), beta: 'left' }, 0],
    ['the watchdog must stay armed', { ...STUCK, beta: 'left' }, null],
  ])('waits for the handover if %s: $2 ms', (_, script, ms) => {
    const node = new WitnessNode(script).take({ type: 'shut-down' }).runUntil(10);
    expect(node.take({ type: 'shut-down' }).runUntil(40_000).lines(/leave/)).toBe(ms === null ? '' : `${ms} leave`);
  });

  rules<[Script, InputBody, Reply, string]>({
    'for a restart is accepted as soon as the handover is complete': [
      [PEER, ANNOUNCEMENT, accepted('restart'), '0 accept'],
    ],
    'for a restart is accepted at the deadline if the peer does not complete the handover': [
      [{}, ANNOUNCEMENT, accepted('restart'), '5000 accept'],
    ],
    'for a restart is refused at the deadline if the watchdog must stay armed': [
      [STUCK, ANNOUNCEMENT, accepted('restart'), '5000 refuse'],
    ],
    'for a restart does not delay a refusal': [
      [STUCK, ANNOUNCEMENT, { commandId: 'restart', refusal: {} } as Reply, '0 refuse'],
    ],
    'for a restart does not delay the reply to another command': [
      [STUCK, ANNOUNCEMENT, accepted('other'), '0 accept'],
      [STUCK, { ...ANNOUNCEMENT, command: { type: 'cleanup' } } as InputBody, accepted('restart'), '0 accept'],
    ],
  })((script, input, reply, line) => {
    const node = new WitnessNode({ ...script, alpha: { backByMs: 60_000 } }).take(input, { replies: [reply] });
    expect(node.runUntil(9000).lines(/accept|refuse/)).toBe(line);
  });
});
