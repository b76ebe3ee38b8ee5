import { assert } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { queryHandlers } from '../../src/query-worker/query-handlers.ts';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { denialOf, type PartitionIntent } from '../../src/replicated/rules/authority.ts';
import type { ClusterState } from '../../src/replicated/state/cluster-state.ts';
import { applyRuns, document, GROUP, settledState } from './two-nodes.ts';

const reading = cachingEnvironment().readDocument(document(), 'test');
assert(reading.ok, 'the configuration is valid');
const { configuration } = reading;

/** Returns a state in which every resource is stopped on both nodes. */
function probedState() {
  const state = settledState();
  state.committed.document = document();
  state.committed.version = { sequence: 1, digest: 'd', predecessor: '', ring: '1.1', author: 'a', by: 'a', at: '' };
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
    ['non-primary', true, { start: 'no-quorum', fence: 'no-quorum', unfence: 'no-quorum', commit: 'no-quorum' }],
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

describe('a simulation', () => {
  function remarksOf(state: ClusterState, ...assume: readonly string[]) {
    const members = ['alpha', 'beta'];
    const member = { ready: true, reason: '', isRecovered: false, isWaiting: false, frozenBy: null };
    const basis = {
      ...member,
      state,
      partitionRole: 'primary',
      quorate: true,
      members,
      sender: 'alpha',
      epochMs: 0,
      clusterMs: 0,
    } as const;
    return queryHandlers({}).simulate(basis, { assume, failures: [], fencingFails: [], run: false }).remarks;
  }

  /** The group runs on beta, whose disk still calls it the last survivor. Until that changes, alpha may start nothing. */
  function runningOnBeta(diskError: string | null) {
    const state = probedState();
    for (const resource of GROUP) applyRuns(state, { resource, node: 'beta' }, [['start', 0, 0]]);
    state.primary.survivorOnDisk = 'beta';
    nodeRecord(state, 'beta', 2).diskError = diskError;
    return state;
  }

  const heldStart = (resource: string) =>
    `The start of ${resource} on alpha is held back by the authority gate: too few nodes can write the cluster membership to disk.`;

  it('names the gate that holds back an action now', () => {
    const state = probedState();
    state.primary.survivorOnDisk = 'beta';
    expect(remarksOf(state)).toEqual([heldStart('disk')]);
  });

  it.each([
    ['standby', 'disk full', GROUP],
    ['standby', null, []],
    ['down', 'disk full', []],
    ['unclean', 'disk full', []],
  ] as const)('with a node assumed %s and the disk error %s holds back %j', (state, diskError, held) => {
    expect(remarksOf(runningOnBeta(diskError), `node beta ${state}`)).toEqual(held.map(heldStart));
  });
});
