/** Tables for the beginning of an operation, its result, and the reports of monitors: `apply/instances`. */

import { describe, expect, it } from 'vitest';
import {
  beginOperation,
  cancelMonitor,
  endedOperation,
  recordInterruption,
} from '../../src/replicated/apply/instances/operations.ts';
import { applyReport, applyResult } from '../../src/replicated/apply/instances/results.ts';
import type { Report, Result } from '../../src/replicated/messages/messages.ts';
import { reportingOf, seqAt, setBookmark } from '../../src/replicated/reporting/journal.ts';
import { noTransition } from '../../src/replicated/state/cluster-state.ts';
import { type Instance, instanceRecord, type OperationInFlight } from '../../src/replicated/state/instance.ts';
import { rules } from './rules.ts';
import {
  bookmarked,
  cluster,
  DUMMY,
  eventsOf,
  failure,
  MAINTENANCE,
  operation,
  record,
  type Situation,
  SUSPECTED,
  TO_BETA,
  WEB,
} from './situation.ts';

type Kind = OperationInFlight['kind'];
type Context = ReturnType<typeof cluster>;

const KEY = { resource: 'web', node: 'alpha' };
const ENDING = { status: 'done', exitCode: 0, exitReason: '', durationMs: 1, detection: 'poll' } as const;
const PROMOTABLE = { resources: `web: { promotable: {}, primitive: { ${DUMMY} } }` };
const CLONE = { resources: `web: { clone: {}, primitive: { ${DUMMY} } }` };
const UNMANAGED = { more: MAINTENANCE };
const onFail = (policy: string): Situation => ({
  resources: `web: { ${DUMMY}, operations: { monitor: { interval: 10s, on-fail: ${policy} } } }`,
});

/** Returns a cluster in which `web` has this record on alpha. */
const withWeb = (web: Instance['state'] | Partial<Instance>, situation: Situation = {}): Context =>
  cluster({ ...situation, on: { 'web@alpha': web, ...situation.on } });
const webIn = ({ state }: Context, node = 'alpha'): Instance => instanceRecord(state, { ...KEY, node });
const outputOf = (context: Context): string =>
  [...eventsOf(context), ...context.consequences.map(({ type }) => type)].join(' ');

describe('an operation', () => {
  rules<[Kind, Situation, Instance['state'] | null, readonly Kind[]]>({
    'begins on an online node': [['start', {}, 'starting', ['start']]],
    'that makes a resource run does not begin on a node that is shutting down': [
      ['start', { alpha: 'leaving' }, null, []],
      ['promote', { alpha: 'leaving' }, null, []],
      ['migrateFrom', { alpha: 'leaving' }, null, []],
    ],
    'that stops a resource begins during a shutdown, even if the peer is lost': [
      ['stop', { alpha: 'leaving', beta: 'lost' }, 'stopping', ['stop']],
    ],
    'does not begin on a node that is catching up': [['stop', { alpha: 'joining' }, null, []]],
    'that migrates a resource needs a target that stays online': [
      ['migrateTo', {}, 'migrating', ['migrateTo']],
      ['migrateTo', { beta: 'leaving' }, null, []],
    ],
    'ends the pending monitors only if it changes the instance': [
      ['stop', { on: { 'web@alpha': { pending: [operation('monitor')] } } }, 'stopping', ['stop']],
      ['notify', { on: { 'web@alpha': { pending: [operation('monitor')] } } }, 'stopped', ['monitor', 'notify']],
    ],
    'does not begin while another one is in flight': [
      [
        'stop',
        { on: { 'web@alpha': { pending: [operation('monitor'), operation('probe')] } } },
        null,
        ['monitor', 'probe'],
      ],
    ],
  })((kind, situation, current, pending) => {
    const context = cluster({ ...situation, state: { settled: true } });
    beginOperation(context, operation(kind, TO_BETA));
    expect([webIn(context).state, webIn(context).pending.map((each) => each.kind)]).toEqual([
      current ?? 'stopped',
      pending,
    ]);
    expect([outputOf(context), context.state.settled]).toEqual(
      current ? ['operation-started execute', false] : ['', true],
    );
    expect(webIn(context).startedWith !== null).toBe(current === 'starting');
    const receiving = { state: 'receiving', startedWith: {}, history: [{ status: 'pending', migrateSource: 'alpha' }] };
    expect(webIn(context, 'beta')).toMatchObject(current === 'migrating' ? receiving : { state: 'stopped' });
  });

  it('that starts a member of a group ends the attraction of its other nodes', () => {
    const stopped = ['web alpha', 'web beta', 'disk beta', 'mail beta'].map(
      (words) => words.split(' ') as [string, string],
    );
    const transition = { ...noTransition(), stopped: stopped.map(([resource, node]) => ({ resource, node })) };
    const context = cluster({
      resources: `site: { group: { disk: { ${DUMMY} }, ${WEB} } }, mail: { ${DUMMY} }`,
      state: { transition },
    });
    beginOperation(context, operation('start'));
    expect(context.state.transition.stopped).toEqual([KEY, { resource: 'mail', node: 'beta' }]);
  });

  it.each([
    [[record('start')], 'started'],
    [[], 'unknown'],
  ])('that cancels a monitor beside the history %j leaves the state %s', (others, current) => {
    const context = withWeb({ state: 'started', history: [...others, record('monitor', { intervalMs: 1 })] });
    cancelMonitor(context, { ...KEY, operation: 'monitor', intervalMs: 1 });
    expect([webIn(context), outputOf(context)]).toMatchObject([
      { state: current, history: others },
      'cancel-recurring',
    ]);
  });

  it('that another node has interrupted leaves the instance failed, without a failure', () => {
    const context = withWeb('receiving');
    recordInterruption(
      context,
      webIn(context),
      endedOperation(context, operation('migrateFrom'), { ...ENDING, exitCode: 1 }),
    );
    expect(webIn(context)).toMatchObject({ state: 'failed', history: [{ exitCode: 1 }], failures: [] });
  });
});

describe('a result', () => {
  function ended(
    before: Parameters<typeof withWeb>[0],
    run: Kind | OperationInFlight,
    changes: Partial<Result>,
    situation: Situation,
  ) {
    const context = withWeb(before, situation);
    const begun = typeof run === 'string' ? operation(run, { parameters: { new: '1' } }) : run;
    beginOperation(context, begun);
    reportingOf(context.state).journal.length = 0;
    context.consequences.length = 0;
    applyResult(context, { type: 'result', operationId: begun.operationId, ...ENDING, ...changes });
    return context;
  }

  const [DONE, FAILED] = ['operation-finished', 'operation-failed resource-failed'];
  const RUNS_ON_BETA = { on: { 'web@beta': { state: 'started', history: [record('monitor')] } } } as const;
  const RAN_ON_BETA = { state: { lastNode: { web: 'beta' }, lastPromoted: { web: 'beta' } } };
  const NEW = { startedWith: { parameters: { new: '1' } } };
  const OLD = { startedWith: expect.objectContaining({ parameters: {} }) };
  const ARRIVING = { on: { 'web@beta': 'stopped' } } as const;

  rules<[Parameters<typeof withWeb>[0], Kind | OperationInFlight, Partial<Result>, Situation, object, string]>({
    'of a successful start gives the node the ownership, and records how the instance is watched': [
      [
        'stopped',
        'start',
        { implementation: { kind: 'built-in' } },
        {},
        {
          state: 'started',
          pending: [],
          detection: 'poll',
          implementation: { kind: 'built-in' },
          ownership: { start: 'active' },
        },
        DONE,
      ],
    ],
    'of a start on a new node logs a move, ends the on-fail policies, and keeps the known implementation': [
      [
        { implementation: { kind: 'built-in' }, failures: [failure('monitor', 1, true)] },
        'start',
        {},
        RAN_ON_BETA,
        { implementation: { kind: 'built-in' }, failures: [{ predatesProbe: false }] },
        `${DONE} resource-moved`,
      ],
    ],
    'logs no move if the node is the same, or the role is not exclusive': [
      ['stopped', 'start', {}, { state: { lastNode: { web: 'alpha' } } }, {}, DONE],
      ['stopped', 'start', {}, { ...CLONE, ...RAN_ON_BETA }, {}, DONE],
      [
        'started',
        'promote',
        {},
        { resources: `web: { promotable: { promoted: 2 }, primitive: { ${DUMMY} } }`, ...RAN_ON_BETA },
        {},
        DONE,
      ],
    ],
    'of a start reports no duplicate, which only probes and monitors look for': [
      ['stopped', 'start', {}, RUNS_ON_BETA, {}, DONE],
    ],
    'is ignored if its operation is not in flight': [
      ['stopped', 'start', { operationId: 'earlier' }, {}, { state: 'starting' }, ''],
    ],
    'of a failed start bans the node at once, unless start-failure-is-fatal is off': [
      [
        { failures: [failure('stop', 1, true)] },
        'start',
        { exitCode: 1 },
        RAN_ON_BETA,
        {
          state: 'failed',
          detection: null,
          failures: [{ predatesProbe: true }, { count: 1_000_000, predatesProbe: false }],
        },
        FAILED,
      ],
      [
        'stopped',
        'start',
        { exitCode: 1 },
        { more: 'options: { start-failure-is-fatal: false }' },
        { failures: [{ count: 1 }] },
        FAILED,
      ],
    ],
    'of an unmanaged resource does not increase the fail count': [
      ['stopped', 'start', { exitCode: 1 }, UNMANAGED, { failures: [{ count: 0 }] }, FAILED],
    ],
    'of a start that timed out or was canceled is a failure, because it may have taken effect in part': [
      ['stopped', 'start', { status: 'timed-out' }, {}, { state: 'failed' }, FAILED],
      [
        'stopped',
        'start',
        { status: 'cancelled', exitCode: 1 },
        {},
        { state: 'failed', failures: [{ latest: { status: 'error' } }] },
        FAILED,
      ],
    ],
    'of an operation that a shutdown has canceled is not held against the instance': [
      [
        'started',
        'stop',
        { status: 'cancelled', exitCode: 1 },
        { alpha: 'leaving' },
        { state: 'failed', failures: [] },
        'operation-failed',
      ],
    ],
    'of a successful stop leaves the on-fail policies in effect': [
      [
        { state: 'started', failures: [failure('start', 1, true)] },
        'stop',
        {},
        { alpha: 'leaving' },
        { state: 'stopped', detection: null, failures: [{ predatesProbe: true }] },
        DONE,
      ],
    ],
    'of a stop with the old parameters needs a probe with the configured ones': [
      ['started', operation('stop', { asStarted: true }), {}, {}, { state: 'unknown' }, DONE],
    ],
    'of a promotion on a new node logs a move, and keeps the start parameters': [
      [
        'started',
        'promote',
        {},
        { ...PROMOTABLE, ...RAN_ON_BETA },
        { state: 'promoted', ...OLD },
        `${DONE} promotion-moved`,
      ],
    ],
    'of a notification is only logged': [
      [
        'started',
        'notify',
        { status: 'not-launched', exitCode: 1 },
        {},
        { state: 'started', history: [], launchFailure: null },
        'operation-failed',
      ],
    ],
    'of a probe confirms a stop with "not running" or "not installed"': [
      ['unknown', 'probe', { exitCode: 7 }, RUNS_ON_BETA, { state: 'stopped', startedWith: null }, DONE],
      ['unknown', 'probe', { exitCode: 5 }, {}, { state: 'stopped' }, DONE],
    ],
    'of a failed probe leaves an instance that must be stopped with the parameters of the probe': [
      ['unknown', 'probe', { exitCode: 1 }, {}, { state: 'failed', ...NEW }, FAILED],
    ],
    'of a canceled probe says nothing about the instance': [
      [
        'unknown',
        'probe',
        { status: 'cancelled', exitCode: 1 },
        { alpha: 'leaving' },
        { state: 'unknown', history: [], startedWith: null },
        DONE,
      ],
    ],
    '"promoted" means "started" for a resource without roles': [
      ['unknown', 'probe', { exitCode: 8 }, RAN_ON_BETA, { state: 'started', ...NEW }, DONE],
    ],
    'of a probe keeps the known start parameters, and logs no move': [
      [
        SUSPECTED,
        'probe',
        { exitCode: 8 },
        { ...PROMOTABLE, ...RAN_ON_BETA },
        { state: 'promoted', detection: 'poll', ...OLD },
        DONE,
      ],
    ],
    '"promoted" is believed for a removed resource, which may have had roles': [
      ['unknown', 'probe', { exitCode: 8 }, { resources: `mail: { ${DUMMY} }` }, { state: 'promoted' }, DONE],
    ],
    'of migrate_to begins the second half only if it succeeded and the resource is managed': [
      [
        'started',
        operation('migrateTo', TO_BETA),
        {},
        ARRIVING,
        { state: 'migrated' },
        `${DONE} operation-started execute`,
      ],
      ['started', operation('migrateTo', TO_BETA), {}, { ...ARRIVING, ...UNMANAGED }, { state: 'migrated' }, DONE],
      ['started', operation('migrateTo', TO_BETA), { exitCode: 1 }, ARRIVING, { state: 'failed' }, FAILED],
    ],
  })((before, run, changes, situation, after, output) => {
    const context = ended(before, run, changes, situation);
    expect([webIn(context), outputOf(context)]).toMatchObject([after, output]);
  });

  it('of a probe that finds a second instance triggers a plan', () => {
    const { state } = ended('unknown', 'probe', {}, RUNS_ON_BETA);
    expect(reportingOf(state).journal[0]).toMatchObject({
      code: 'probe-found-duplicate',
      seq: seqAt(state, 'trigger'),
      data: { alsoOn: 'beta' },
    });
    expect(state.lastNode).toEqual({});
  });

  it.each([
    ['start', true],
    ['promote', false],
  ] as const)(
    'of a %s that succeeds after a failure keeps its own on-fail policy in effect: %s',
    (kind, predatesProbe) => {
      const operations = 'operations: { start: { on-fail: stop }, promote: { on-fail: restart } }';
      const resources = `web: { promotable: {}, primitive: { ${DUMMY}, ${operations} } }`;
      const before = { history: [record(kind, { exitCode: 1 })], failures: [failure('stop'), failure(kind)] };
      expect(webIn(ended(before, kind, {}, { resources })).failures).toMatchObject([
        { predatesProbe: false },
        { predatesProbe },
      ]);
    },
  );

  it('of a migration begins its second half, with the cause of the transition', () => {
    const causes = [{ transition: 5 }, {}].map((announced) => {
      const { state } = ended('started', operation('migrateTo', TO_BETA), {}, bookmarked({ ...announced, trigger: 4 }));
      return reportingOf(state).journal.at(-1)?.cause;
    });
    expect(causes).toEqual([5, 4]);
  });

  it('records where the resource has stopped, run and been promoted', () => {
    const stopped = [KEY, { ...KEY, node: 'beta' }, { ...KEY, resource: 'mail' }];
    const { state } = ended('started', 'stop', {}, { state: { transition: { ...noTransition(), stopped } } });
    expect([state.transition.stopped, state.lastNode]).toEqual([[...stopped.slice(1), KEY], {}]);
    const { lastNode, lastPromoted, transition, callId } = ended('stopped', 'start', {}, {}).state;
    expect([lastNode, lastPromoted, transition.stopped, callId]).toEqual([{ web: 'alpha' }, {}, [], 1]);
  });

  it.each<[Kind, number, boolean]>([
    ['start', 0, true],
    ['promote', 0, true],
    ['start', 1, false],
    ['stop', 0, false],
  ])('of a %s with the exit code %i names its origin: %s', (kind, exitCode, hasOrigin) => {
    const [entry] = reportingOf(ended('stopped', kind, { exitCode }, PROMOTABLE).state).journal;
    expect(['originSeq', 'alsoOn'].map((key) => key in (entry?.data ?? {}))).toEqual([hasOrigin, false]);
  });
});

describe('during another attempt, a result', () => {
  const RETRY = { service: 'web', resources: ['web'], nodes: [], untried: [], attempts: 1 };
  const ATTEMPT: Situation = {
    state: {
      retries: [{ ...RETRY, phase: 'trying', sinceMs: 0, durationMs: 0 }],
      transition: { ...noTransition(), isAttempt: true },
    },
  };
  const after = (state: Instance['state'], name: string) => ({ state, failures: [failure(name)] });

  // A row has the exit code, and whether the end of the operation is logged.
  rules<[Parameters<typeof withWeb>[0], Kind, number, boolean]>({
    'is not logged if it repeats the failure of a start or probe': [
      [after('stopped', 'start'), 'start', 1, false],
      [after('unknown', 'monitor'), 'probe', 1, false],
    ],
    'is logged if it is another failure': [
      [after('stopped', 'start'), 'start', 5, true],
      [after('unknown', 'start'), 'probe', 1, true],
    ],
    'is logged if a stop fails again': [[after('failed', 'stop'), 'stop', 1, true]],
    'is not logged if it is a successful probe, or the stop after a failure': [
      ['unknown', 'probe', 7, false],
      ['failed', 'stop', 0, false],
    ],
    'is logged if it is any other success': [
      ['stopped', 'start', 0, true],
      ['started', 'stop', 0, true],
      ['failed', 'demote', 0, true],
    ],
  })((before, kind, exitCode, isLogged) => {
    const context = withWeb(before, ATTEMPT);
    beginOperation(context, operation(kind));
    applyResult(context, { type: 'result', operationId: kind, ...ENDING, exitCode });
    expect(eventsOf(context).some((code) => /^operation-(finished|failed)$/.test(code))).toBe(isLogged);
  });
});

describe('the report of a monitor', () => {
  const monitor = (exitCode: number) => record('monitor', { intervalMs: 10_000, exitCode });
  const FIRST: Partial<Instance> = { state: 'started', pending: [operation('monitor'), operation('notify')] };
  const HEALTHY: Partial<Instance> = { state: 'started', history: [record('start'), monitor(0)] };
  const BROKEN: Partial<Instance> = {
    state: 'failed',
    history: [record('start'), monitor(7)],
    failures: [{ ...failure('monitor'), latest: monitor(7) }],
  };
  const DETECTED = 'resource-failure-detected';
  const PACKAGE_STOP = { exitCode: 7, isPackageStop: true } as const;

  function reported(before: Partial<Instance>, changes: Partial<Report>, situation: Situation): Context {
    const context = withWeb(before, situation);
    const fields = {
      operationId: 'monitor',
      resource: 'web',
      operation: 'monitor',
      intervalMs: 10_000,
      expectedExitCode: 0,
    };
    if (before.pending?.length) setBookmark(context.state, 'operation monitor', 1);
    applyReport(context, { type: 'report', ...fields, ...ENDING, trigger: 'interval', digest: null, ...changes });
    return context;
  }

  rules<[Partial<Instance>, Partial<Report>, Situation, object, string]>({
    'ends only its own pending operation, and logs no success': [
      [FIRST, {}, {}, { pending: [{ kind: 'notify' }], history: [{ exitCode: 0 }], detection: 'poll' }, ''],
    ],
    'that finds an unknown instance running records its start parameters': [
      [{ ...FIRST, state: 'unknown' }, {}, {}, { state: 'started', startedWith: {} }, ''],
    ],
    'for the stopped role confirms a stop without a failure': [
      [
        { ...FIRST, state: 'stopped' },
        { exitCode: 7, expectedExitCode: 7 },
        { resources: `mail: { ${DUMMY} }` },
        { state: 'stopped' },
        '',
      ],
    ],
    'is ignored if the monitor was canceled or the instance has no record': [
      [{ ...FIRST, ...HEALTHY }, { exitCode: 7, operationId: 'canceled' }, {}, { state: 'started' }, ''],
      [HEALTHY, { exitCode: 7, resource: 'mail' }, {}, { state: 'started' }, ''],
    ],
    'for the stopped role never proves that a started instance has stopped': [
      [HEALTHY, { exitCode: 7, expectedExitCode: 7 }, {}, { state: 'started' }, ''],
    ],
    'that finds the resource dead counts one failure': [
      [HEALTHY, { exitCode: 7 }, {}, { state: 'failed', failures: [{ count: 1 }] }, DETECTED],
    ],
    'lists a failure without counting it if the resource is unmanaged or has on-fail: ignore': [
      [HEALTHY, { exitCode: 7 }, UNMANAGED, { failures: [{ count: 0 }] }, DETECTED],
      [HEALTHY, { exitCode: 1 }, onFail('ignore'), { state: 'started', failures: [{ count: 0 }] }, DETECTED],
    ],
    'that repeats a failure changes nothing': [[BROKEN, { exitCode: 7 }, {}, { failures: [{ count: 1 }] }, '']],
    'with another error is logged but not counted, because a resource can die in stages': [
      [BROKEN, { exitCode: 1 }, {}, { failures: [{ count: 1, latest: { exitCode: 1 } }] }, DETECTED],
    ],
    'that succeeds again leaves on-fail: stop in effect, but not on-fail: restart': [
      [BROKEN, {}, onFail('stop'), { state: 'started', failures: [{ predatesProbe: true }] }, ''],
      [BROKEN, {}, onFail('restart'), { failures: [{ predatesProbe: false }] }, ''],
    ],
    'that succeeds prolongs no policy unless it replaces a counted failure': [
      [
        { ...BROKEN, failures: [{ ...failure('monitor', 0), latest: monitor(7) }] },
        {},
        onFail('stop'),
        { failures: [{ predatesProbe: false }] },
        '',
      ],
      [{ ...BROKEN, ...FIRST, history: [] }, {}, onFail('stop'), { failures: [{ predatesProbe: false }] }, ''],
    ],
    'that fails again counts again, and keeps the earlier policy in effect': [
      [
        { ...HEALTHY, failures: [{ ...failure('monitor', 1, true), latest: monitor(7) }] },
        { exitCode: 7 },
        {},
        { failures: [{ count: 2, predatesProbe: true }] },
        DETECTED,
      ],
    ],
    'of a stop by a package upgrade causes a probe and no failure': [
      [HEALTHY, PACKAGE_STOP, {}, { state: 'unknown', failures: [] }, 'package-stop cancel-recurring'],
    ],
    'of a stop by a package upgrade is a failure if the instance is unmanaged or promoted': [
      [HEALTHY, PACKAGE_STOP, UNMANAGED, { state: 'failed' }, DETECTED],
      [{ ...HEALTHY, state: 'promoted' }, PACKAGE_STOP, PROMOTABLE, { state: 'failed' }, DETECTED],
    ],
  })((before, changes, situation, after, output) => {
    const context = reported(before, changes, situation);
    expect([webIn(context), outputOf(context)]).toMatchObject([after, output]);
  });

  rules<[Partial<Instance>, Report['status'], number | null]>({
    'that could not run is a launch failure, and not a failure of the resource': [
      [FIRST, 'not-launched', 1],
      [HEALTHY, 'not-installed', null],
    ],
  })((before, status, cause) => {
    const context = reported(before, { status }, {});
    expect(webIn(context)).toMatchObject({ launchFailure: {}, failures: [] });
    expect([context.consequences, reportingOf(context.state).journal]).toMatchObject([
      [{ type: 'cancel-recurring' }],
      [{ cause }],
    ]);
  });

  rules<[Partial<Instance>, number, Record<string, string>, object]>({
    'records with its first result the promoted node, and the location if none is known': [
      [FIRST, 0, {}, [{ web: 'alpha' }, {}]],
      [FIRST, 8, { web: 'beta' }, [{ web: 'beta' }, { web: 'alpha' }]],
    ],
    'records no location for a stopped instance, or with a later result': [
      [{ ...FIRST, state: 'stopped' }, 7, {}, [{}, {}]],
      [BROKEN, 8, {}, [{}, {}]],
    ],
  })((before, exitCode, lastNode, expected) => {
    const { state } = reported(
      before,
      { exitCode, expectedExitCode: exitCode },
      { ...PROMOTABLE, state: { lastNode } },
    );
    expect([state.lastNode, state.lastPromoted]).toEqual(expected);
  });

  rules<[Situation, string, readonly string[]]>({
    'after a package stop keeps the resource, or its group, on its node': [
      [{}, 'mail', ['mail beta', 'web alpha']],
      [{ resources: `site: { group: { ${WEB} } }` }, 'mail', ['mail beta', 'site alpha']],
    ],
    "after a package stop does not replace an operator's pending move": [[{}, 'web', ['web beta']]],
    'after a package stop ties no clone to a node': [[CLONE, 'mail', ['mail beta']]],
  })((situation, resource, expected) => {
    const moves = [{ resource, to: 'beta', from: 'alpha' }];
    const { state } = reported(HEALTHY, PACKAGE_STOP, {
      ...situation,
      state: { transition: { ...noTransition(), moves } },
    });
    expect(state.transition.moves.map((move) => `${move.resource} ${move.to}`)).toEqual(expected);
  });

  rules<[string, number, Partial<Report>, Instance['fallback']]>({
    'of a crash allows a fallback only after a run of 30 s': [
      ['start', 30_000, { trigger: 'kernel event' }, 'possible'],
      ['start', 29_000, { trigger: 'kernel event' }, 'over'],
      ['monitor', 30_000, { trigger: 'kernel event' }, 'possible'],
    ],
    'of a crash does not count the time since the previous monitor as part of the run': [
      ['start', 40_000, {}, 'possible'],
      ['start', 39_000, {}, 'over'],
      ['start', 50_000, { status: 'timed-out', durationMs: 20_000 }, 'over'],
    ],
  })((since, agoMs, changes, expected) => {
    const clusterMs = 100_000;
    const history = [
      record('stop', { lastChangeMs: 0 }),
      record(since, { id: 'since', lastChangeMs: clusterMs - agoMs }),
      monitor(0),
    ];
    const situation = { resources: `web: { ${DUMMY}, migration-threshold: 1 }`, state: { clusterMs } };
    const context = reported({ ...HEALTHY, history }, { exitCode: 7, ...changes }, situation);
    expect(webIn(context)?.fallback).toBe(expected);
  });

  it.each([
    ['interval', FIRST, 1],
    ['kernel event', HEALTHY, null],
  ] as const)('names the trigger %s and the cause in its event', (trigger, before, cause) => {
    const [entry] = reportingOf(reported(before, { exitCode: 7, trigger }, {}).state).journal;
    expect(entry).toMatchObject({
      cause,
      parameters: { isKernelEvent: trigger === 'kernel event' },
      data: { trigger },
    });
  });
});
