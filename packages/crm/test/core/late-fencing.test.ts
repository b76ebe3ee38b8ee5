/** A late result from a fence agent belongs to the fencing operation that ran the agent, not to a later one. */

import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { Controller } from '../../src/dc/controller.ts';
import { noEffects } from '../../src/effects.ts';
import { cachingEnvironment } from '../../src/environment.ts';
import { LocalWorkHandler } from '../../src/member/local-work-handler.ts';
import { applyFencing } from '../../src/replicated/apply/nodes/fencing.ts';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { fencingStep } from '../../src/replicated/messages/fencing-messages.ts';
import { Replica } from '../../src/replicated/replica.ts';
import { findNode } from '../../src/replicated/state/cluster-state.ts';
import { endFencing, type FencingOperation, fencingOf } from '../../src/replicated/state/fencing-operation.ts';
import { document, settledState, TWO_NODES } from './two-nodes.ts';

const FIRST_START = 11;
const SECOND_START = 12;

const operationOn = (incarnation: number): FencingOperation => ({
  id: 1,
  steps: 0,
  switchesPower: true,
  isFailoverTest: false,
  replacesPowerOn: false,
  isOfUnfitNode: false,
  triedDevices: [],
  lateResponsesMs: {},
  unsettled: null,
  target: 'beta',
  incarnation,
  phase: 'running',
  attempt: 1,
  device: 'power-beta',
  agent: 'fence_lab',
  action: 'reboot',
  by: 'alpha',
  reason: 'it was lost',
  sinceMs: 0,
  delayMs: 0,
  lastError: null,
});

/**
 * Sets up node alpha of a two-node cluster, and returns the component that runs its local work and its copy of the
 * replicated state. The test changes that state directly.
 */
function setUpAlpha(): { readonly localWork: LocalWorkHandler; readonly replica: Replica } {
  const environment = cachingEnvironment();
  const reading = environment.readDocument(document(), 'nyx.yaml');
  assert(reading.ok, 'the configuration is valid');
  const file = { path: 'nyx.yaml', digest: null, document: null };
  const roster = TWO_NODES.map((node) => ({ ...node, votes: 1 }));
  const self = {
    ...TWO_NODES[0],
    boot: 'first',
    roster,
    file,
    shared: {},
    twoNode: true,
    ringPort: 290,
    waitForAll: false,
  };
  const replica = new Replica(self, environment, settledState());
  replica.configuration = reading.configuration;
  return {
    localWork: new LocalWorkHandler('alpha', { note: null, state: null, operations: [], clockShiftMs: 0 }),
    replica,
  };
}

function begin({ localWork, replica }: ReturnType<typeof setUpAlpha>, incarnation: number, action: string): number {
  nodeRecord(replica.state, 'beta', 2).fencing = operationOn(incarnation);
  const effects = noEffects();
  const step = { epoch: '', target: 'beta', device: 'power-beta', by: 'alpha', attempt: 1, isLost: true };
  const order = fencingStep({ ...step, step: 'started', incarnation, action });
  localWork.take({ type: 'fence', node: 'alpha', order }, replica, 0, effects);
  const [work] = effects.agents;
  assert(work?.type === 'fence', 'the agent is run');
  return work.run;
}

it('reports a fencing result for the incarnation that the agent was run against', () => {
  const { localWork, replica } = setUpAlpha();
  const runs = [FIRST_START, SECOND_START].map((incarnation) => begin({ localWork, replica }, incarnation, 'reboot'));
  const reported = runs.map((run) => {
    const effects = noEffects();
    const answer = { type: 'fence-ended', run, target: 'beta', succeeded: true, reason: '', durationMs: 1 } as const;
    localWork.report({ ...answer, nowMs: 0, epochMs: 0 }, replica, new Controller(), effects);
    return effects.send.flatMap((body) => (body.type === 'fencing' ? [body.incarnation] : []));
  });
  expect(reported).toEqual([[FIRST_START], [SECOND_START]]);
});

it.each([
  ['is canceled once the target has been fenced by other means', 'fenced', FIRST_START, ['cancel-fence']],
  ['is canceled once the target has rejoined', 'online', FIRST_START, ['cancel-fence']],
  ['keeps running if a different incarnation of the target was fenced', 'fenced', SECOND_START, []],
  ['keeps running while the target is lost', 'lost', FIRST_START, []],
] as const)('a fence agent %s', (_, condition, incarnation, ended) => {
  const { localWork, replica } = setUpAlpha();
  Object.defineProperty(replica, 'inSync', { value: true });
  begin({ localWork, replica }, FIRST_START, 'off');
  const beta = findNode(replica.state, 'beta');
  assert(beta, 'beta has a node record');
  Object.assign(beta, { condition, incarnation });
  const effects = noEffects();
  localWork.follow(replica, effects);
  expect(effects.agents.map(({ type }) => type).filter((type) => type === 'cancel-fence')).toEqual(ended);
});

it.each([
  ['does not mark its device as failing if the target was fenced by other means', FIRST_START, undefined],
  ['marks its device as failing if the target is not fenced', SECOND_START, 'failing'],
])('a fence agent that fails %s', (_, fenced, state) => {
  const { localWork, replica } = setUpAlpha();
  const run = begin({ localWork, replica }, FIRST_START, 'off');
  const effects = noEffects();
  const answer = {
    type: 'fence-ended',
    run,
    target: 'beta',
    succeeded: false,
    reason: 'ended',
    durationMs: 1,
  } as const;
  localWork.report({ ...answer, nowMs: 0, epochMs: 0 }, replica, new Controller(), effects);
  const [reported] = effects.send;
  assert(reported?.type === 'fencing', 'the result is sent to the other nodes');
  Object.assign(findNode(replica.state, 'beta') ?? {}, {
    fencing: null,
    lastFenced: { incarnation: fenced, device: null },
  });
  applyFencing(replica.context({ name: 'alpha', epochMs: 0 }), reported);
  expect(replica.state.devices['power-beta']?.state).toBe(state);
});

it.each([
  ['is recorded if it failed in its status query', 'failed', FIRST_START, true],
  ['is recorded if its status query was late', 'late', FIRST_START, true],
  ['is recorded if it failed after its status query', 'on', FIRST_START, true],
  ['says nothing about the agent of a later operation', 'failed', SECOND_START, false],
] as const)('the end of an agent that has outlived its operation %s', (_, query, latest, hasAgentEnded) => {
  const { localWork, replica } = setUpAlpha();
  const run = begin({ localWork, replica }, FIRST_START, 'off');
  if (latest !== FIRST_START) begin({ localWork, replica }, latest, 'off');
  endFencing(replica.state, 'beta');
  const effects = noEffects();
  const answer = { type: 'fence-ended', run, target: 'beta', succeeded: false, reason: '', durationMs: 1 } as const;
  localWork.report({ ...answer, query, nowMs: 0, epochMs: 0 }, replica, new Controller(), effects);
  for (const body of effects.send)
    if (body.type === 'fencing') applyFencing(replica.context({ name: 'alpha', epochMs: 0 }), body);
  expect(fencingOf(replica.state, 'beta')?.unsettled).toMatchObject({ action: 'off', hasAgentEnded });
});
