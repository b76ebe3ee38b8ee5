/** Tables for the checks that an action passes before it is dispatched: `rules/safety.ts` and the gates of the DC. */

import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { GATES, type GateInput, mayRunWhileFrozen, runGates } from '../../src/dc/gates.ts';
import { awaitsReprobe } from '../../src/dc/planning/reprobe-waits.ts';
import { NODE_CONDITIONS } from '../../src/replicated/machines/node-machine.ts';
import {
  awaitsFirstProbes,
  expiredStops,
  hasNoProbeToRun,
  isCatchingUpUncertain,
  isExclusive,
  isProbed,
  isWithheld,
  maySafelyBegin,
  restartsInPlace,
  unconfirmedInstances,
} from '../../src/replicated/rules/safety.ts';
import type { Instance } from '../../src/replicated/state/instance.ts';
import { clusterModel } from '../../src/scheduling/cluster-model.ts';
import {
  access,
  action,
  CACHE,
  cluster,
  DATA,
  DUMMY,
  migration,
  operation,
  planOf,
  record,
  SHARED_DISK,
  type Situation,
  SUSPECTED,
  UNLAUNCHABLE,
  WEB,
} from './situation.ts';

const OWNED: Partial<Instance> = { ownership: { start: 'released', promote: 'released' } };
const PROBING: Partial<Instance> = { pending: [operation('probe')] };
const START = action('start web alpha');

describe('a start on alpha', () => {
  const GONE = 'never-seen fenced';
  const ABSENT = 'never-seen joining manager-gone fenced left';
  const ALL_BUT_UNREACHABLE = 'never-seen joining online leaving manager-gone fenced left';
  const ALL = NODE_CONDITIONS.join(' ');
  const requiring = (what: string): Situation => ({ nodeCount: 3, resources: `web: { ${DUMMY}, requires: ${what} }` });

  it.each<[string, Situation, boolean, string]>([
    ['stopped', {}, false, ALL_BUT_UNREACHABLE],
    ['stopped, and uncertain', {}, true, 'never-seen online leaving fenced left'],
    ['stopped, and owned by alpha', { on: { 'web@alpha': OWNED } }, true, ALL],
    ['busy, and owned by alpha', { on: { 'web@alpha': OWNED, 'web@beta': PROBING } }, false, 'never-seen fenced left'],
    ['running, and owned by alpha', { on: { 'web@alpha': OWNED, 'web@beta': 'started' } }, true, GONE],
    ['running', { on: { 'web@beta': 'started' } }, false, GONE],
    ['suspected', { on: { 'web@beta': SUSPECTED } }, false, GONE],
    ['never probed', { on: { 'web@beta': null } }, false, ABSENT],
    ['never probed, and owned by alpha', { on: { 'web@alpha': OWNED, 'web@beta': null } }, false, ABSENT],
    ['not launchable', { on: { 'web@beta': UNLAUNCHABLE } }, false, ABSENT],
    [
      'not launchable, and owned by alpha',
      { on: { 'web@alpha': OWNED, 'web@beta': UNLAUNCHABLE } },
      false,
      ALL_BUT_UNREACHABLE,
    ],
    [
      'not launchable and busy',
      { on: { 'web@alpha': OWNED, 'web@beta': { ...UNLAUNCHABLE, ...PROBING } } },
      false,
      'never-seen fenced left',
    ],
    [
      'not launchable and suspected',
      { on: { 'web@alpha': OWNED, 'web@beta': { ...UNLAUNCHABLE, ...SUSPECTED } } },
      false,
      GONE,
    ],
    [
      'not launchable and stopped',
      { on: { 'web@beta': { ...UNLAUNCHABLE, state: 'stopped' } } },
      false,
      ALL_BUT_UNREACHABLE,
    ],
    [
      'running without fencing',
      { fencing: 'unfenced', on: { 'web@beta': 'started' } },
      false,
      'never-seen pending lost fenced',
    ],
    [
      'running, and requires quorum',
      { ...requiring('quorum'), on: { 'web@beta': 'started' } },
      false,
      'never-seen lost fenced',
    ],
    [
      'running, for a contender',
      { ...requiring('quorum'), role: 'contender', on: { 'web@beta': 'started' } },
      false,
      GONE,
    ],
    [
      'running, and requires nothing',
      { ...requiring('nothing'), role: 'contender', on: { 'web@beta': 'started' } },
      false,
      'never-seen lost fenced',
    ],
  ])(
    'of a resource that on beta is %s is exclusive in the listed conditions of beta',
    (_, situation, uncertain, expected) => {
      const conditions = NODE_CONDITIONS.filter((condition) =>
        isExclusive(cluster({ ...situation, beta: { condition, uncertain } }), START),
      );
      expect(conditions.join(' ')).toBe(expected);
    },
  );
});

it.each<[string, Situation, GraphAction, readonly string[], boolean]>([
  ['a stop', { on: { 'web@beta': 'started' } }, action('stop web alpha', { migrateTarget: 'alpha' }), [], true],
  ['a start of no resource', { beta: 'lost' }, action('start - alpha'), [], true],
  ['a start on no node', { beta: 'lost' }, action('start web -'), [], true],
  ['a migration without a target', { beta: 'lost' }, action('migrateTo web alpha'), [], true],
  ['a start beside its own instance', { on: { 'web@alpha': 'started' } }, START, [], true],
  [
    'a start beside a fabric-fenced node',
    { beta: access('fabric-fenced'), on: { 'web@beta': 'started' } },
    START,
    [],
    true,
  ],
  ['a start beside a lost, unconfigured node', { gamma: 'lost', on: { 'web@gamma': 'stopped' } }, START, [], true],
  ['a start beside another start', {}, START, ['start web beta'], false],
  ['a start beside other actions', {}, START, ['stop web beta', 'start mail beta'], true],
  ['a start of a clone', { resources: CACHE, on: { 'cache@beta': 'started' } }, action('start cache alpha'), [], true],
  [
    'a promotion beside a replica',
    { resources: DATA, on: { 'data@beta': { state: 'started', ...PROBING } } },
    action('promote data alpha'),
    [],
    true,
  ],
  [
    'a promotion beside a failed replica',
    { resources: DATA, on: { 'data@beta': 'failed' } },
    action('promote data alpha'),
    [],
    false,
  ],
  [
    'a promotion beside a replica that has left',
    { resources: DATA, beta: 'left', on: { 'data@beta': 'started' } },
    action('promote data alpha'),
    [],
    true,
  ],
  [
    'a promotion beside a pending one',
    {
      resources: DATA,
      on: { 'data@beta': { state: 'started', pending: [operation('monitor'), operation('promote')] } },
    },
    action('promote data alpha'),
    [],
    false,
  ],
  ['a migration', { on: { 'web@alpha': 'started' } }, migration('migrateTo'), [], true],
  ['a migration to a failed instance', { on: { 'web@beta': 'failed' } }, migration('migrateTo'), [], false],
  [
    'the end of a migration',
    { on: { 'web@alpha': 'migrated', 'web@beta': 'receiving' } },
    migration('migrateFrom'),
    [],
    true,
  ],
  ['the end of a migration beside a lost node', { nodeCount: 3, gamma: 'lost' }, migration('migrateFrom'), [], false],
])('%s is exclusive: $4', (_, situation, checked, alongside, expected) => {
  expect(
    isExclusive(
      cluster(situation),
      checked,
      alongside.map((each) => action(each)),
    ),
  ).toBe(expected);
});

it.each<[string, Situation, GraphAction, boolean, boolean]>([
  ['an owned resource', { beta: 'lost' }, START, true, true],
  ['a stop', {}, action('stop web alpha'), true, false],
  ['a resource that is not owned', { on: { 'web@alpha': 'stopped' } }, START, true, false],
  ['a migration', { on: { 'web@beta': OWNED } }, migration('migrateTo'), true, false],
  ['a cluster without fencing', { fencing: 'unfenced' }, START, true, false],
  ['fabric fencing', { fencing: SHARED_DISK }, START, true, false],
  ['a second instance', { on: { 'web@beta': 'started' } }, START, false, false],
  ['a launch failure', { on: { 'web@alpha': { ...OWNED, ...UNLAUNCHABLE } } }, START, false, false],
  ['a contender', { role: 'contender', on: { 'web@alpha': 'stopped' } }, START, false, false],
  ['a lost dependent', { beta: 'lost', on: { 'mail@beta': 'started', 'mail@alpha': 'stopped' } }, START, true, false],
  ['a running dependent', { beta: 'lost', on: { 'mail@alpha': 'started' } }, START, true, true],
])('%s is safe, and restarts in place, as listed', (_, situation, checked, isSafe, isInPlace) => {
  const order = { resources: `${WEB}, mail: { ${DUMMY} }`, more: 'constraints: [{ order: [web, mail] }]' };
  const view = cluster({ ...order, ...situation, on: { 'web@alpha': OWNED, ...situation.on } });
  expect([maySafelyBegin(view, checked), restartsInPlace(view.state, view.configuration, checked)]).toEqual([
    isSafe,
    isInPlace,
  ]);
});

it('nothing starts without a configuration', () => {
  expect(isExclusive({ ...cluster(), configuration: null }, START)).toBe(false);
});

it('only a returning node that was unreachable is uncertain while it catches up', () => {
  const nodes = NODE_CONDITIONS.flatMap(
    (condition) => cluster({ beta: { condition, uncertain: true }, alpha: condition }).state.nodes,
  );
  expect(nodes.filter(isCatchingUpUncertain).map(({ name, condition }) => `${name} ${condition}`)).toEqual([
    'beta joining',
    'beta manager-gone',
  ]);
});

it('a launch failure withholds only the actions that need that agent', () => {
  const { state } = cluster({ on: { 'web@alpha': UNLAUNCHABLE } });
  const actions = ['stop web alpha', 'cancel web alpha', 'stop web beta', 'stop - alpha', 'stop web -'];
  expect(actions.filter((words) => isWithheld(state, action(words)))).toEqual(['stop web alpha']);
});

it.each<[string, Situation, string, boolean]>([
  ['only probes', { on: { 'web@alpha': { history: [record('monitor')], ...PROBING } } }, 'probe web beta', true],
  ['no probe in the plan', {}, 'monitor web beta', false],
  ['a probe on an absent node', { beta: 'lost' }, 'probe web beta', false],
  ['a probe that cannot be launched', { on: { 'web@beta': UNLAUNCHABLE } }, 'probe web beta', false],
  [
    'an earlier start',
    { on: { 'web@alpha': { history: [record('monitor'), record('start')] } } },
    'probe web beta',
    false,
  ],
  [
    'a recurring monitor',
    { on: { 'web@alpha': { history: [record('monitor', { intervalMs: 1 })] } } },
    'probe web beta',
    false,
  ],
  [
    'a start on an absent node',
    { alpha: 'fenced', on: { 'web@alpha': { history: [record('start')] } } },
    'probe web beta',
    true,
  ],
  [
    'a start in flight',
    { on: { 'web@alpha': { pending: [operation('probe'), operation('start')] } } },
    'probe web beta',
    false,
  ],
])('with %s, starts wait for the first probes: $3', (_, situation, planned, waits) => {
  expect(awaitsFirstProbes(cluster(situation).state, planOf('start web alpha', planned))).toBe(waits);
});

it.each<[Partial<Instance> | null, boolean, boolean]>([
  [{}, true, true],
  [null, false, false],
  [UNLAUNCHABLE, false, true],
  [{ ...UNLAUNCHABLE, ...SUSPECTED }, false, false],
])('a node with the instance %j is probed: %s, and has no probe to run: %s', (instance, ...expected) => {
  const { state, configuration } = cluster({ resources: `${WEB}, ${CACHE}`, on: { 'web@alpha': instance } });
  expect([isProbed(state, configuration, 'alpha'), hasNoProbeToRun(state, configuration, 'alpha')]).toEqual(expected);
});

describe('another probe', () => {
  type Assignment = Partial<Schedule['assignment']['resources'][number]>;
  const assigning = (assignments: readonly Assignment[], ...actions: string[]): Schedule => {
    const base = {
      resource: 'web',
      managed: true,
      blocked: false,
      nextNode: 'alpha',
      currentNodes: [],
      nextRole: 'Started',
    };
    const resources = assignments.map((each) => ({ ...base, ...each }));
    return { ...planOf(...actions), assignment: { resources } } as unknown as Schedule;
  };
  const FAILED: Situation = { on: { 'web@beta': 'failed' } };
  const PROMOTED = { nextRole: 'Promoted' } as const;
  const REPLICA = { nextNode: 'beta', currentNodes: ['beta'], currentRole: 'Unpromoted' } as const;

  it.each<[string, Situation, Schedule, boolean]>([
    ['that the plan takes for stopped', FAILED, assigning([{}]), true],
    ['that is stopped', {}, assigning([{}]), false],
    ['that needs a probe anyway', { on: { 'web@beta': SUSPECTED } }, assigning([{}]), false],
    ['that the plan stops', FAILED, assigning([{}], 'monitor web beta', 'stop web beta'), false],
    ['that the plan demotes', FAILED, assigning([{}], 'demote web beta'), false],
    ['beside other actions', FAILED, assigning([{}], 'stop web alpha', 'monitor web beta'), true],
    ['of an unmanaged resource', FAILED, assigning([{ managed: false }]), false],
    ['of a resource that runs nowhere', FAILED, assigning([{ nextNode: null }]), false],
    ['of a clone that runs somewhere', FAILED, assigning([{ nextNode: null }, {}]), true],
    ['on a node that shuts down', { ...FAILED, beta: 'leaving' }, assigning([{ nextNode: null }]), true],
    ['on a lost node', { ...FAILED, beta: 'lost' }, assigning([{}]), false],
    ['on a fabric-fenced node', { ...FAILED, beta: access('fabric-fenced') }, assigning([{}]), false],
    [
      'on a node that the plan fences',
      FAILED,
      { ...assigning([{}]), nodes: [{ node: 'beta', unclean: true }] } as never,
      false,
    ],
    [
      'on a node that the plan keeps',
      FAILED,
      { ...assigning([{}]), nodes: [{ node: 'beta', unclean: false }] } as never,
      true,
    ],
    ['that the plan knows', FAILED, assigning([{ currentNodes: ['beta'] }]), false],
    ['that the plan takes for unpromoted', FAILED, assigning([PROMOTED, REPLICA]), true],
    ['whose role is unknown', { on: { 'web@beta': SUSPECTED } }, assigning([PROMOTED, REPLICA]), true],
    [
      'whose probe cannot be launched',
      { on: { 'web@beta': { ...SUSPECTED, ...UNLAUNCHABLE } } },
      assigning([PROMOTED, REPLICA]),
      false,
    ],
    [
      'whose stop cannot be launched',
      { on: { 'web@beta': { ...UNLAUNCHABLE, state: 'failed' } } },
      assigning([{}]),
      true,
    ],
    ['that is confirmed unpromoted', { on: { 'web@beta': 'started' } }, assigning([PROMOTED, REPLICA]), false],
    ['that is blocked', FAILED, assigning([PROMOTED, REPLICA, { ...REPLICA, blocked: true }]), false],
    [
      'that the plan takes for promoted',
      FAILED,
      assigning([PROMOTED, REPLICA, { ...REPLICA, currentRole: 'Promoted' }]),
      false,
    ],
    ['that is to be promoted itself', FAILED, assigning([{}, { ...REPLICA, ...PROMOTED }]), false],
  ])('is needed for an instance %s: $3', (_, situation, plan, isNeeded) => {
    const { state, configuration } = cluster(situation);
    expect(unconfirmedInstances(state, configuration, plan)).toEqual(
      isNeeded ? [{ resource: 'web', node: 'beta' }] : [],
    );
  });

  const history = [record('start'), record('stop'), record('monitor', { intervalMs: 1 })];
  const KEPT = { currentNodes: ['alpha'] };

  it.each<[string, Partial<Instance>, Schedule, boolean]>([
    ['that the plan leaves running', {}, assigning([KEPT]), true],
    ['that has not failed', { state: 'started' }, assigning([KEPT]), false],
    ['that is busy', PROBING, assigning([KEPT]), false],
    ['that was started since', { history: history.toReversed() }, assigning([KEPT]), false],
    ['that the plan stops', {}, assigning([KEPT], 'stop web alpha'), false],
    ['that is unmanaged', {}, assigning([{ ...KEPT, managed: false }]), false],
    ['that is blocked', {}, assigning([{ ...KEPT, blocked: true }]), false],
    ['that moves', {}, assigning([{ ...KEPT, nextNode: 'beta' }]), false],
    ['that the plan starts', {}, assigning([{}]), false],
  ])('is needed after the failed stop of an instance %s: $3', (_, instance, plan, isNeeded) => {
    const expired = (situation: Situation) => {
      const { state, configuration } = cluster({
        ...situation,
        on: { 'web@alpha': { state: 'failed', history, ...instance } },
      });
      return expiredStops(state, configuration, plan);
    };
    expect([expired({}), expired({ alpha: 'lost' })]).toEqual([
      isNeeded ? [{ resource: 'web', node: 'alpha' }] : [],
      [],
    ]);
  });
});

function gateInput(situation: Situation, plan: Schedule, unchanged = plan, quorate = true): GateInput {
  const view = cluster(situation);
  view.state.clusterMs = 1000;
  return { ...view, plan, model: clusterModel({ ...view, epochMs: 1000, quorate }), schedule: () => unchanged };
}

it.each<[string, Situation, readonly string[], Readonly<Record<string, string>>]>([
  ['nothing', {}, ['start web alpha', 'shutdown - beta'], {}],
  [
    'a start without authority',
    { role: 'contender' },
    ['start web alpha', 'stop web beta'],
    { 'start web alpha': 'authority' },
  ],
  [
    'a missing agent',
    { on: { 'web@alpha': UNLAUNCHABLE } },
    ['probe web alpha', 'stop web beta'],
    { 'probe web alpha': 'launch' },
  ],
  [
    'the first starts',
    {},
    ['probe web beta', 'start web alpha', 'migrateTo web alpha'],
    { 'start web alpha': 'first-probes', 'migrateTo web alpha': 'first-probes' },
  ],
  ['a second start', {}, ['start web alpha', 'start web beta'], { 'start web beta': 'exclusivity' }],
  [
    'only the start that is not exclusive',
    { on: { 'web@beta': 'failed' } },
    ['start web alpha', 'start web beta'],
    { 'start web alpha': 'exclusivity' },
  ],
  [
    'a start without access',
    { fencing: SHARED_DISK },
    ['start web alpha', 'stop web beta'],
    { 'start web alpha': 'unfencing' },
  ],
  ['a shutdown of no node', {}, ['shutdown - -'], { 'shutdown - -': 'shutdown' }],
  [
    'the shutdown of a busy node',
    { resources: `${WEB}, ${CACHE}`, on: { 'web@beta': 'stopping' } },
    ['shutdown - beta', 'shutdown - alpha'],
    { 'shutdown - beta': 'shutdown' },
  ],
  [
    'the shutdown of an unprobed node',
    { on: { 'web@beta': null } },
    ['shutdown - beta'],
    { 'shutdown - beta': 'shutdown' },
  ],
  [
    'the shutdown of a draining node',
    { beta: access('fabric-fenced'), alpha: access('fabric-fenced'), on: { 'web@beta': 'started' } },
    ['shutdown - beta', 'shutdown - alpha'],
    { 'shutdown - beta': 'shutdown' },
  ],
  ['no shutdown for an unmanaged resource', { on: { 'web@beta': 'started' } }, ['shutdown - beta'], {}],
])('the gates hold back %s', (_, situation, planned, expected) => {
  const { held, passed } = runGates(gateInput(situation, planOf(...planned)));
  expect(Object.fromEntries(held.map(({ action: { id }, gate }) => [id, gate]))).toEqual(expected);
  expect(passed.map(({ id }) => id).toSorted()).toEqual(planned.filter((id) => !(id in expected)).toSorted());
});

it('a shutdown waits for the unconfirmed instances of its own node', () => {
  const { actions } = planOf('shutdown - alpha', 'shutdown - beta').graph;
  const unconfirmed = ['beta', 'gamma'].map((node) => ({ resource: 'web', node }));
  expect(GATES.shutdown(actions, gateInput({}, planOf()), unconfirmed)).toEqual([actions[0]]);
});

it.each<[string, string | GraphAction, string, boolean, boolean]>([
  ['start web alpha', 'fence - beta', 'stop', true, true],
  ['start web alpha', action('fence - alpha', { operation: 'on' }), 'stop', true, false],
  ['start web alpha', 'stop web beta', 'stop', false, false],
  ['stop web alpha', 'stop web beta', 'stop', true, false],
  ['stop web alpha', 'stop web beta', 'stop', false, true],
  ['demote web alpha', 'stop web beta', 'demote', false, true],
  ['stop web alpha', 'stop web beta', 'freeze', false, false],
  ['stop web alpha', 'demote web alpha', 'stop', false, false],
  ['stop web beta', 'demote web beta', 'stop', false, false],
])(
  '%s, ordered after %j, with the policy %s and quorum: %s, begins at once: %s',
  (then, before, policy, quorate, begins) => {
    const { graph, ...rest } = planOf(before, then);
    const plan = {
      ...rest,
      graph: { ...graph, edges: [{ first: graph.actions[0]?.id, then }] },
    } as unknown as Schedule;
    const input = gateInput({ on: { 'web@alpha': OWNED } }, plan, plan, quorate);
    const model = { ...input.model, options: { ...input.model.options, noQuorumPolicy: policy } } as ClusterModel;
    expect(runGates({ ...input, model }).passed.some(({ id }) => id === then)).toBe(begins);
  },
);

it.each<[string, Situation['on'], string, readonly string[], boolean]>([
  ['a running instance', {}, 'monitor cache alpha', ['stop cache beta'], true],
  ['a stopped instance', { 'cache@alpha': 'stopped' }, 'monitor cache alpha', [], false],
  ['an instance that has other work', {}, 'monitor cache alpha', ['stop cache beta', 'stop cache alpha'], false],
  [
    'an agent that cannot be launched',
    { 'cache@alpha': { ...UNLAUNCHABLE, state: 'started' } },
    'monitor cache alpha',
    [],
    false,
  ],
  ['another operation', {}, 'stop cache alpha', [], false],
  ['a resource that never ran', { 'web@alpha': UNLAUNCHABLE }, 'monitor cache alpha', [], false],
  [
    'a withheld stop',
    { 'web@beta': { ...UNLAUNCHABLE, state: 'started' }, 'web@alpha': UNLAUNCHABLE },
    'monitor cache alpha',
    ['stop web beta'],
    false,
  ],
])('behind a probe that cannot be launched, %s is monitored: $4', (_, on, behind, others, passes) => {
  const instances = { 'web@alpha': { ...UNLAUNCHABLE, ...SUSPECTED }, 'cache@alpha': 'started' as const, ...on };
  const input = gateInput(
    { resources: `${WEB}, ${CACHE}`, on: instances },
    planOf('probe web alpha', ...others),
    planOf(behind, ...others),
  );
  expect(runGates(input).passed.some(({ id }) => id === behind)).toBe(passes);
});

describe('while instances are probed again', () => {
  const RUNNING = { 'web@beta': SUSPECTED };
  const waiting = (situation: Situation, planned: string, actions: readonly string[], unchanged = planOf()) => {
    const { state, model, plan, schedule } = gateInput(situation, planOf(planned), unchanged);
    return actions.filter((words) => awaitsReprobe(state, model, plan, schedule)(action(words)));
  };

  it.each<[Situation, string, boolean]>([
    [{ on: RUNNING }, 'probe web beta', true],
    [{ on: RUNNING }, 'monitor web beta', false],
    [{}, 'probe web beta', false],
    [{ on: RUNNING, beta: 'manager-gone' }, 'pseudo', true],
    [{ on: RUNNING, beta: 'manager-gone' }, 'probe web beta', true],
    [{ beta: 'manager-gone' }, 'pseudo', false],
    [{ on: RUNNING, beta: { condition: 'lost', backByMs: 1001 } }, 'pseudo', true],
    [{ on: RUNNING, beta: { condition: 'lost', backByMs: 1000 } }, 'pseudo', false],
    [{ on: RUNNING, beta: { backByMs: 1001 } }, 'pseudo', false],
  ])('in %j with the plan %s, a start waits: %s', (situation, planned, waits) => {
    expect(waiting(situation, planned, ['start web alpha']).length > 0).toBe(waits);
  });

  it('only the changes wait that would not be needed afterward', () => {
    const kinds = ['start', 'promote', 'stop', 'demote', 'monitor'];
    const actions = kinds.flatMap((kind) => [`${kind} web alpha`, `${kind} web beta`]);
    const unchanged = planOf('start web beta', 'promote web beta', 'stop web beta');
    const endings = ['stop web alpha', 'demote web alpha', 'demote web beta'];
    expect(waiting({ on: RUNNING, beta: 'manager-gone' }, 'pseudo', actions, unchanged)).toEqual(endings);
    // A probe can also find that the place of a start is taken.
    const beginnings = ['start web alpha', 'promote web alpha'];
    expect(waiting({ on: RUNNING }, 'probe web beta', actions, unchanged)).toEqual([...beginnings, ...endings]);
  });
});

it.each<[string, Situation, boolean, boolean]>([
  ['with quorum', { more: 'constraints: [{ locate: web, prefer: alpha }]' }, true, false],
  ['without quorum', {}, false, true],
  ['outside the primary partition', { role: 'non-primary' }, true, true],
  ['on a node that shuts down', { alpha: 'leaving' }, true, true],
])('a frozen cluster %s only monitors, and stops resources: $3', (_, situation, quorate, stops) => {
  const kinds = ['probe', 'monitor', 'stop', 'demote', 'shutdown', 'start', 'promote'];
  const allowed = kinds.filter((kind) => mayRunWhileFrozen({ ...cluster(situation), quorate }, kind, 'alpha'));
  expect(allowed).toEqual(kinds.slice(0, stops ? 5 : 2));
});
