/** The only node with up-to-date data cannot be removed from the configuration. */

import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { updateNodeRecords } from '../../src/replicated/apply/commands/obsolete-records.ts';
import { lostClaimRefusal } from '../../src/replicated/apply/commands/overrides.ts';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { sendAccessEvent } from '../../src/replicated/apply/nodes/unfencing.ts';
import { applyCommand } from '../../src/replicated/apply-message.ts';
import { Replica } from '../../src/replicated/replica.ts';
import { document, settledState, TWO_NODES } from './two-nodes.ts';

const BEFORE = document('  data: { promotable: {}, primitive: { agent: ocf:pacemaker:Stateful } }\n');

it.each([
  ['is rejected if only beta has the up-to-date data', 'beta', ['NYX_CLUSTER_PROMOTION_CLAIMED']],
  ['is accepted if alpha has the up-to-date data', 'alpha', []],
])('removing beta %s', (_, node, refusals) => {
  const environment = cachingEnvironment();
  const reading = environment.readDocument(BEFORE, 'nyx.yaml');
  assert(reading.ok, 'the configuration is valid');
  const roster = TWO_NODES.map((each) => ({ ...each, votes: 1 }));
  const file = { path: 'nyx.yaml', digest: null, document: null };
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
  replica.state.committed.document = BEFORE;
  const requester = { by: 'ada', reason: '' };
  nodeRecord(replica.state, 'beta', 2).condition = 'fenced';
  replica.state.committed.overrides = [
    { kind: 'promotion', node, resource: 'data', ...requester, at: '2026-01-01T00:00:00.000Z' },
  ];
  const context = {
    ...replica.context({ name: 'alpha', epochMs: 0 }),
    members: ['alpha'],
    partitionRole: 'primary' as const,
  };
  const command = { type: 'configure', document: BEFORE.replace(/.*beta.*\n/g, ''), origin: 'test' } as const;
  applyCommand(context, { type: 'command', commandId: 'one', command, requester });
  expect(context.consequences.flatMap((each) => (each.type === 'refused' ? [each.refusal.code] : []))).toEqual(
    refusals,
  );
});

it('rejects renaming a resource while only one node has its up-to-date data', () => {
  const reading = cachingEnvironment().readDocument(BEFORE.replace('  data:', '  mirror:'), 'nyx.yaml');
  assert(reading.ok, 'the configuration is valid');
  const claim = { kind: 'promotion', node: 'beta', resource: 'data', by: 'beta', reason: '', at: '' } as const;
  expect(lostClaimRefusal(reading.configuration, [claim])?.message).toContain(
    'cannot remove data from the configuration',
  );
});

it('a fabric-fenced node that is replaced and later added again is still fabric-fenced', () => {
  const state = settledState();
  const beta = nodeRecord(state, 'beta', 2);
  beta.condition = 'fenced';
  sendAccessEvent(beta, 'FABRIC_FENCED');
  const phases = ['gamma', 'beta'].map((name) => {
    const reading = cachingEnvironment().readDocument(document().replaceAll('beta', name), 'nyx.yaml');
    assert(reading.ok, 'the configuration is valid');
    updateNodeRecords(state, reading.configuration);
    return state.nodes.slice(1).map(({ access }) => access.phase);
  });
  expect(phases).toEqual([['not-unfenced'], ['fabric-fenced']]);
  expect(state.formerNodes).toEqual([]);
});
