import { schedule } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { noEffects } from '../../src/controller/effects.ts';
import type { OperationInFlight } from '../../src/controller/instances/instance.ts';
import { operationsInFlight } from '../../src/controller/instances/queries.ts';
import type { MessageBody } from '../../src/controller/messages.ts';
import { Controller, type ControllerView } from '../../src/controller/planning/controller.ts';
import { applyMessage } from '../../src/controller/replica/apply.ts';
import { cachingEnvironment, readDocument } from '../../src/io/environment.ts';
import { document, settledState } from './two-nodes.ts';

const NOT_RUNNING = 7;

/**
 * Returns a DC that has begun to start the test's resource group. The messages that it sends are delivered immediately.
 */
function startingGroup() {
  const reading = readDocument(document(), 'nyx.yaml');
  if (!reading.ok) throw new Error(reading.refusal.message);
  const state = { ...settledState(), dc: 'alpha' };
  for (const node of state.nodes) node.isOnRecord = true;
  for (const agent of ['Filesystem', 'IPaddr2', 'nginx']) state.agents[`ocf:heartbeat:${agent}`] = null;
  const shared = { state, configuration: reading.configuration, epoch: 'epoch', partitionRole: 'primary' } as const;
  const view: ControllerView = {
    ...shared,
    ...{
      self: { name: 'alpha', id: 1 },
      idPrefix: 'alpha',
      nowMs: 0,
      epochMs: 0,
      quorate: true,
      problems: () => [],
      schedule,
    },
    ...{ detectionSkewMs: 100, silentMs: () => 0, ownNetworkFailure: null, agreedHolder: null, isFrozen: false },
  };
  const context = {
    ...shared,
    ...{ environment: cachingEnvironment(), ring: 'ring', ringSeq: 1, groupChange: 1, members: ['alpha', 'beta'] },
    ...{ sender: 'alpha', writer: { by: 'alpha', epochMs: 0 }, consequences: [] },
  };
  const controller = new Controller();
  const effects = noEffects();
  const deliver = (body: MessageBody): void => {
    applyMessage(context, body);
    controller.noteDelivery(body, effects);
    controller.noteChange(view, effects);
  };
  const planOn = (): void => {
    for (controller.plan(view, effects); effects.send.length > 0; controller.plan(view, effects)) {
      for (const body of effects.send.splice(0)) deliver(body);
    }
  };
  const end = (kind: OperationInFlight['kind'], exitCode: number): void => {
    for (const { operationId } of operationsInFlight(state).filter((each) => each.kind === kind)) {
      deliver({
        type: 'result',
        operationId,
        status: 'done',
        exitCode,
        exitReason: '',
        durationMs: 1,
        detection: null,
      });
    }
    planOn();
  };
  const fireTimers = (): void => {
    for (const { type, id } of effects.timers.splice(0)) {
      if (type === 'arm' && id.startsWith('controller/')) controller.takeTimer(view, id, effects);
    }
    planOn();
  };
  controller.noteChange(view, effects);
  planOn();
  end('probe', NOT_RUNNING);
  const inFlight = () =>
    operationsInFlight(state)
      .map(({ kind, resource }) => `${kind} ${resource}`)
      .toSorted();
  return { deliver, planOn, end, fireTimers, inFlight };
}

describe('the start operations of a group', () => {
  it('run in sequence without replanning, and the monitors begin after the last start', () => {
    const { end, inFlight } = startingGroup();
    for (const resource of ['disk', 'address', 'web']) {
      expect(inFlight()).toEqual([`start ${resource}`]);
      end('start', 0);
    }
    expect(inFlight()).toEqual(['monitor address', 'monitor disk', 'monitor web']);
  });

  it('no longer delay the monitors once the replanning delay has expired', () => {
    const { end, fireTimers, inFlight } = startingGroup();
    end('start', 0);
    fireTimers();
    expect(inFlight()).toEqual(['monitor disk', 'start address']);
  });

  it('do not delay replanning after the transition is aborted', () => {
    const { deliver, planOn, end, inFlight } = startingGroup();
    end('start', 0);
    deliver({ type: 'observed', quorum: null, links: [], absent: [], silentMs: {}, disk: 'it is full' });
    planOn();
    expect(inFlight()).toEqual(['monitor disk', 'start address']);
  });
});
