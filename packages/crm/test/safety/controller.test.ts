/** Tables for the controller of `dc/controller.ts`: when the DC plans, and which decisions a plan sends. */

import { expect, it } from 'vitest';
import { Controller, warmUpPlanner } from '../../src/dc/controller.ts';
import type { ControllerView } from '../../src/dc/cycle-memory.ts';
import { type Effects, noEffects } from '../../src/effects.ts';
import { fencingStep } from '../../src/replicated/messages/fencing-messages.ts';
import type { Dispatch, MessageBody } from '../../src/replicated/messages/messages.ts';
import type { AgentAttribute } from '../../src/replicated/state/agent-attributes.ts';
import { rules } from './rules.ts';
import {
  access,
  cluster,
  environment,
  fencing,
  operation,
  planOf,
  REQUESTED,
  record,
  SHARED_DISK,
  type Situation,
  WATCHDOG,
} from './situation.ts';

/** Returns the view of the DC alpha. Every plan has the listed actions. */
function viewOf(
  situation: Situation,
  planned: readonly string[] = [],
  changes: Partial<ControllerView> = {},
): ControllerView {
  const context = cluster({ ...situation, state: { agents: { 'ocf:heartbeat:Dummy': null }, ...situation.state } });
  const schedule: ControllerView['schedule'] = (model) => {
    const plan = environment.schedule(model);
    return { ...plan, summary: [], graph: { ...plan.graph, ...planOf(...planned).graph } };
  };
  return {
    ...{
      ...context,
      schedule,
      self: { name: 'alpha', id: 1 },
      nowMs: 0,
      epochMs: 0,
      clusterMs: 0,
      quorate: true,
      isFrozen: false,
      idPrefix: 'dc',
    },
    ...{
      quorumLostMs: null,
      detectionSkewMs: 0,
      silentMs: () => 0,
      contactAtMs: () => 0,
      agreedHolder: 'alpha',
      together: null,
      ownImpairment: null,
      isGivingUp: () => false,
    },
    ...{ mayPeerResume: false, lacksStatus: () => false, problems: () => [], silenceSince: () => null },
    ...changes,
  } as ControllerView;
}

function effectsOf(act: (effects: Effects) => void): Effects {
  const effects = noEffects();
  act(effects);
  return effects;
}

function decisionsOf(controller: Controller, view: ControllerView | null): readonly MessageBody[] {
  controller.noteChange(null, noEffects());
  return effectsOf((effects) => controller.plan(view, effects)).send.filter(({ type }) => type !== 'incidents');
}

function wordsOf(body: MessageBody): readonly string[] {
  if (body.type === 'dispatch') return body.shutdowns.map((node) => `shutdown ${node}`);
  return ['step' in body ? `${body.type} ${body.step}` : body.type];
}

const FROZEN = { isFrozen: true };
const INQUORATE = { quorate: false };
const SHUTDOWN = ['shutdown - beta'];
const PROBED = { history: [record('monitor', { exitCode: 7, expectedExitCode: 7 })] };
const UNRECORDED: Situation = { nodeCount: 3, primary: { recordedOn: ['alpha'] } };
const DRAINING: Situation = { beta: { condition: 'leaving', ...access('fabric-fenced') }, role: 'non-primary' };

it.each<[string, Situation, readonly string[], Partial<ControllerView>, string]>([
  ['nothing to do', {}, [], {}, 'settled'],
  ['a settled cluster', { state: { settled: true } }, [], {}, ''],
  ['an agent without metadata', { state: { agents: {} } }, [], {}, ''],
  ['an operation in flight', { on: { 'web@beta': { pending: [operation('probe')] } } }, [], {}, ''],
  ['an uncertain node that is catching up', { beta: { condition: 'joining', uncertain: true } }, [], {}, ''],
  ['an unfencing in progress', { beta: access('granting') }, [], {}, ''],
  ['a fencing in progress', { beta: { condition: 'lost', fencing: fencing('running') } }, [], {}, ''],
  ['a fencing without a device', { beta: { condition: 'lost', fencing: fencing('no-device') } }, [], {}, 'settled'],
  ['a membership that disks are recording', UNRECORDED, [], {}, ''],
  [
    'a membership that no disk can record',
    { ...UNRECORDED, beta: { diskError: 'full' }, gamma: 'fenced' },
    [],
    {},
    'settled',
  ],
  [
    'a membership that a majority has recorded',
    { nodeCount: 3, primary: { recordedOn: ['alpha', 'beta'] } },
    [],
    {},
    'settled',
  ],
  ['a watchdog that is being armed', { terms: { watchdogs: { beta: WATCHDOG } } }, [], {}, ''],
  ['the watchdog of an absent node', { terms: { watchdogs: { beta: WATCHDOG } }, beta: 'fenced' }, [], {}, 'settled'],
  [
    'a watchdog outside the primary partition',
    { terms: { watchdogs: { beta: WATCHDOG } }, role: 'non-primary' },
    [],
    {},
    'settled',
  ],
  ['a lost node', { beta: 'lost' }, [], {}, 'fencing wanted'],
  ['a lost node and no quorum', { beta: 'lost' }, [], INQUORATE, 'settled'],
  ['a node without access', { fencing: SHARED_DISK, beta: 'fenced' }, [], {}, 'unfencing started'],
  ['a node without access and no quorum', { fencing: SHARED_DISK }, [], INQUORATE, 'settled'],
  ['a shutdown', {}, SHUTDOWN, {}, 'shutdown beta'],
  [
    'the shutdown of a draining node that is not probed',
    { ...DRAINING, on: { 'web@beta': null } },
    SHUTDOWN,
    {},
    'settled',
  ],
  ['a shutdown of another node beside a draining one', DRAINING, ['shutdown - alpha'], {}, 'shutdown alpha'],
  ['a frozen state', { beta: 'lost' }, SHUTDOWN, FROZEN, ''],
  ['a frozen state and a request', { beta: { fenceRequests: REQUESTED } }, [], FROZEN, 'fencing wanted'],
  ['a frozen state and a shutdown', { beta: 'leaving' }, SHUTDOWN, FROZEN, 'shutdown beta'],
  [
    'a frozen state and a busy node',
    { beta: 'leaving', on: { 'web@beta': { ...PROBED, state: 'stopping' } } },
    SHUTDOWN,
    FROZEN,
    '',
  ],
])('with %s, a plan decides as listed', (_, situation, planned, changes, expected) => {
  expect(
    decisionsOf(new Controller(), viewOf(situation, planned, changes))
      .flatMap(wordsOf)
      .join(),
  ).toBe(expected);
});

it.each([{}, FROZEN])(
  'in the view %j, a shutdown is sent once in each epoch, unless it could not be sent',
  (changes) => {
    const [controller, view] = [
      new Controller(),
      viewOf({ beta: 'leaving', state: { settled: true } }, SHUTDOWN, changes),
    ];
    const [dispatch = expect.fail()] = decisionsOf(controller, view);
    const countAfter = (act: (effects: Effects) => void): number => {
      effectsOf(act);
      return decisionsOf(controller, view).length;
    };
    const counts = [
      countAfter((effects) => controller.noteUnsent(dispatch, effects)),
      countAfter((effects) => controller.noteUnsent({ ...dispatch, shutdowns: ['alpha'] } as Dispatch, effects)),
      countAfter((effects) => controller.noteEpoch(effects)),
    ];
    expect(counts).toEqual([1, 0, 1]);
  },
);

const step = (name: 'wanted' | 'failed') => fencingStep({ epoch: 'epoch', target: 'beta', step: name });

rules<[object, boolean]>({
  'the next plan waits for the delivery of each decision': [
    [{ type: 'dispatch' }, true],
    [{ type: 'settled' }, true],
    [{ type: 'unfencing', step: 'started' }, true],
    [step('wanted'), true],
  ],
  'the delivery of a result does not count as that of a decision': [
    [{ type: 'unfencing', step: 'failed' }, false],
    [{ type: 'result', step: 'started' }, false],
    [step('failed'), false],
  ],
})((body, isDecision) => {
  const controller = new Controller();
  const deliver = () => effectsOf((effects) => controller.noteDelivery(body as MessageBody, effects)).planWanted;
  expect([deliver(), decisionsOf(controller, viewOf({})).length, decisionsOf(controller, viewOf({})).length]).toEqual([
    false,
    1,
    0,
  ]);
  const parts = [{ type: 'dispatch' }, { type: 'dispatch' }] as Dispatch[];
  expect(effectsOf((effects) => controller.sendInParts(parts, effects)).send).toEqual(parts);
  expect([deliver(), deliver()]).toEqual([false, isDecision]);
});

it('no plan is asked for while a decision is in transit, or by a change of the group', () => {
  const controller = new Controller();
  const change = () => effectsOf((effects) => controller.noteChange(null, effects)).planWanted;
  change();
  expect([decisionsOf(controller, viewOf({})).length, change()]).toEqual([1, false]);
  expect(effectsOf((effects) => controller.noteEpoch(effects)).planWanted).toBe(false);
});

it('a change asks for one plan, and a member that is not the DC drops it', () => {
  const controller = new Controller();
  const change = () => effectsOf((effects) => controller.noteChange(null, effects)).planWanted;
  const expire = (id: string) => effectsOf((effects) => controller.takeTimer(null, id, effects)).planWanted;
  expect([change(), change(), decisionsOf(controller, null), change()]).toEqual([true, false, [], true]);
  const plansAt = (id: string) => decisionsOf(controller, null) && expire(id);
  expect(['controller/recheck', 'controller/plan-pause', 'absence/beta'].map(plansAt)).toEqual([true, true, false]);
});

rules<[Partial<ControllerView>, readonly string[], readonly string[]]>({
  'with quorum, the fencing of a lost node does not wait for a plan': [[{}, ['fencing wanted'], []]],
  'without quorum, a lost node is fenced neither before nor by the plan': [[INQUORATE, [], ['settled']]],
})((changes, urgent, planned) => {
  const [controller, view] = [new Controller(), viewOf({ beta: 'lost' }, [], changes)];
  expect(effectsOf((effects) => controller.noteChange(view, effects)).send.flatMap(wordsOf)).toEqual(urgent);
  expect(decisionsOf(controller, view).flatMap(wordsOf)).toEqual(planned);
});

rules<[boolean, Partial<ControllerView> | null, number, readonly string[]]>({
  'a DC with authority takes the status "off" for fencing': [[true, {}, 1, ['fencing succeeded']]],
  'the answer to another query proves nothing': [[true, {}, 2, []]],
  'a node without quorum or authority does not take the status "off" for fencing': [
    [true, INQUORATE, 1, []],
    [true, null, 1, []],
    [false, {}, 1, []],
  ],
})((mayDecide, changes, question, expected) => {
  const [controller, view] = [new Controller(), viewOf({ beta: 'lost' }, [], changes ?? {})];
  controller.power.ask(view, 'beta', noEffects());
  const answer = { type: 'power-known', question, target: 'beta', powerStatus: 'off', aliveMsAgo: 1 } as const;
  const { send } = effectsOf((effects) =>
    controller.notePower(mayDecide ? view : null, changes && view, answer, effects),
  );
  expect(send.flatMap(wordsOf)).toEqual(expected);
  expect(controller.power.contactOf(view.state, 'beta', 'power-beta').askedMs !== null).toBe(question !== 1);
});

const WAITING: Situation = {
  beta: { condition: 'lost', fencing: fencing('delayed') },
  fencing: '{ other: { agent: fence_lab, targets: [alpha] } }',
};

it.each<[string, Situation, (controller: Controller, view: ControllerView, timer: string, effects: Effects) => void]>([
  ['a timer', WAITING, (controller, view, timer, effects) => controller.takeTimer(view, timer, effects)],
  [
    'a heartbeat',
    WAITING,
    (controller, view, _, effects) =>
      controller.noteHeard({ ...view, silentMs: () => 9000, contactAtMs: () => view.nowMs - 9000 }, 'beta', effects),
  ],
  [
    'a power status',
    { beta: { condition: 'lost', fencing: fencing('delayed') } },
    (controller, view, timer, effects) => {
      controller.takeTimer({ ...view, quorate: true }, timer, effects);
      const answer = { type: 'power-known', question: 1, target: 'beta', powerStatus: 'on', aliveMsAgo: null } as const;
      controller.notePower(view, view, answer, effects);
    },
  ],
])('a decision after %s needs authority, and holds the next plan until it is delivered', (_, situation, happen) => {
  const outcomes = [true, false].map((quorate) => {
    const [controller, view] = [new Controller(), viewOf(situation)];
    const { timers } = effectsOf((effects) => controller.noteChange(view, effects));
    decisionsOf(controller, null);
    const timer = timers.find(({ type }) => type === 'arm')?.id ?? '';
    const { send } = effectsOf((effects) => happen(controller, { ...view, quorate, nowMs: 1500 }, timer, effects));
    const isHeld = decisionsOf(controller, viewOf({})).length === 0;
    return [isHeld, ...send.map((body) => effectsOf((effects) => controller.noteDelivery(body, effects)).planWanted)];
  });
  expect(outcomes).toEqual([[true, true], [false]]);
});

it.each<[string, Situation['on'], readonly string[] | null, boolean]>([
  ['has announced them', {}, null, false],
  ['has found nothing to do', {}, [], false],
  ['has only probed', { 'web@alpha': null, 'web@beta': null }, null, true],
  ['was waiting for a result', { 'web@alpha': { pending: [operation('probe')] } }, [], true],
])('a plan names the attributes that have changed, if the plan before it %s: $3', (_, on, planned, isNamed) => {
  const controller = new Controller();
  const state = {
    agentAttributes: [{ scope: 'ban', owner: 'beta', name: 'web', value: 'true', planned: 'true' } as AgentAttribute],
  };
  const probed = { 'web@alpha': PROBED, 'web@beta': PROBED };
  const real = { schedule: environment.schedule };
  const views = [
    viewOf({}),
    viewOf({ state, on: { ...probed, ...on } }, planned ?? [], planned ? {} : real),
    viewOf({ state, on: probed }, [], real),
  ];
  const [, , last] = views.map((view) => {
    controller.noteEpoch(noEffects());
    return decisionsOf(controller, view);
  });
  expect(last).toMatchObject([{ announce: {}, because: isNamed ? { omitted: 0 } : null }]);
});

it.each([
  [null, { type: 'cancel' }],
  [1001, { delayMs: 100 }],
  [6000, { delayMs: 5000 }],
])('a plan that is valid until %s sets its timer to %j', (recheckAtMs, timer) => {
  const schedule: ControllerView['schedule'] = (model) => ({ ...viewOf({}).schedule(model), recheckAtMs });
  const controller = new Controller();
  controller.noteChange(null, noEffects());
  const { timers } = effectsOf((effects) => controller.plan(viewOf({}, [], { schedule, epochMs: 1000 }), effects));
  expect(timers.filter(({ id }) => id === 'controller/recheck')).toMatchObject([timer]);
});

it('a warm-up plans a takeover, and leaves the state unchanged', () => {
  const presences: string[] = [];
  const view = viewOf({ role: 'contender' }, [], { quorate: false });
  const schedule: ControllerView['schedule'] = (model) => {
    presences.push(`${model.quorate} ${model.nodes.map(({ presence }) => presence === 'member')}`);
    return view.schedule(model);
  };
  warmUpPlanner({ ...view, schedule });
  expect([presences[0], view.state]).toEqual(['true true,false', viewOf({}).state]);
});
