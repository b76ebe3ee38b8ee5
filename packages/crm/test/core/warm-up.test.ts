import { type ClusterModel, schedule } from '@nyx/scheduler';
import { expect, test } from 'vitest';
import { warmUpPlanner } from '../../src/dc/controller.ts';
import type { ControllerView } from '../../src/dc/cycle-memory.ts';
import { readDocument } from '../../src/environment.ts';
import { document, settledState } from './two-nodes.ts';

test('a member that is not the DC warms up by planning for the loss of all other nodes, without side effects', () => {
  const reading = readDocument(document(), 'nyx.yaml');
  if (!reading.ok) throw new Error(reading.refusal.message);
  const state = settledState();
  for (const agent of ['Filesystem', 'IPaddr2', 'nginx']) state.agents[`ocf:heartbeat:${agent}`] = null;
  const models: ClusterModel[] = [];
  const view: ControllerView = {
    self: { name: 'beta', id: 2 },
    epoch: 'epoch',
    state,
    configuration: reading.configuration,
    partitionRole: 'non-primary',
    nowMs: 0,
    epochMs: 0,
    clusterMs: 0,
    quorate: false,
    quorumLostMs: null,
    detectionSkewMs: 100,
    silentMs: () => 0,
    contactAtMs: () => 0,
    ownImpairment: null,
    isGivingUp: () => false,
    lacksStatus: () => false,
    agreedHolder: null,
    together: null,
    mayPeerResume: false,
    problems: () => [],
    silenceSince: () => null,
    isFrozen: false,
    idPrefix: 'beta',
    schedule(model) {
      models.push(model);
      return schedule(model);
    },
  };
  const before = structuredClone(state);
  warmUpPlanner(view);
  expect(state).toEqual(before);
  const [alone] = models;
  expect(alone && schedule(alone).graph.actions.map(({ node }) => node)).not.toContain('alpha');
  expect(alone && schedule(alone).assignment.resources.map(({ nextNode }) => nextNode)).toEqual([
    'beta',
    'beta',
    'beta',
  ]);
});
