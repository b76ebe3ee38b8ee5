import { assert } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { denialOf, type PartitionIntent } from '../../src/controller/authority/authority.ts';
import { clusterModel } from '../../src/controller/planning/cluster-model.ts';
import { cachingEnvironment } from '../../src/io/environment.ts';
import { queryHandlers } from '../../src/query-worker/query-handlers.ts';
import { applyRuns, document, GROUP, settledState } from './two-nodes.ts';

const reading = cachingEnvironment().readDocument(document(), 'test');
assert(reading.ok, 'the configuration is valid');
const { configuration } = reading;

/** Returns a state in which every resource is stopped on both nodes. */
function probedState() {
  const state = settledState();
  state.document = document();
  for (const resource of GROUP)
    for (const node of ['alpha', 'beta']) applyRuns(state, { resource, node }, [['monitor', 0, 7]]);
  return state;
}

const START: PartitionIntent = { kind: 'start', resource: 'web', node: 'alpha' };

describe('the authority of a partition', () => {
  it.each([
    ['primary', true, { start: null, fence: null, unfence: null, commit: null }],
    ['primary', false, { start: null, fence: 'no-quorum', unfence: 'no-quorum', commit: 'no-quorum' }],
    [
      'contender',
      true,
      { start: 'peer-not-fenced', fence: null, unfence: 'peer-not-fenced', commit: 'peer-not-fenced' },
    ],
    ['apart', true, { start: 'no-quorum', fence: 'no-quorum', unfence: 'no-quorum', commit: 'no-quorum' }],
  ] as const)('follows from the role %s and quorate=%s', (partitionRole, quorate, expected) => {
    const partition = { state: probedState(), configuration, partitionRole, quorate };
    const intents: readonly PartitionIntent[] = [START, { kind: 'fence' }, { kind: 'unfence' }, { kind: 'commit' }];
    expect(Object.fromEntries(intents.map((intent) => [intent.kind, denialOf(partition, intent)]))).toEqual(expected);
  });

  it('covers a restart in place, but not a promotion, of a resource that was running on the node', () => {
    const state = probedState();
    applyRuns(state, { resource: 'web', node: 'alpha' }, [
      ['start', 0, 0],
      ['stop', 0, 0],
    ]);
    const partition = { state, configuration, partitionRole: 'contender' } as const;
    expect(denialOf(partition, START)).toBeNull();
    expect(denialOf(partition, { ...START, kind: 'promote' })).toBe('peer-not-fenced');
  });
});

it('a simulation names the gate that holds back an action, unless it has assumptions', () => {
  const state = probedState();
  // The disk of beta still calls it the last survivor, so nothing may start on alpha.
  state.soleOnDisk = 'beta';
  const basis = {
    state,
    partitionRole: 'primary',
    quorate: true,
    members: ['alpha', 'beta'],
    sender: 'alpha',
    epochMs: 0,
  } as const;
  const model = clusterModel({ state, configuration, epochMs: 0, quorate: true });
  const request = { changes: [], failures: [], fencingFails: [], run: false };
  const { simulate } = queryHandlers({});
  expect(simulate(model, request, basis).remarks).toEqual([
    'The start of disk on alpha is held back by the authority gate: too few nodes can write the cluster membership to disk.',
  ]);
  expect(simulate(model, { ...request, changes: [{ kind: 'quorum', quorate: true }] }, basis).remarks).toEqual([]);
});
