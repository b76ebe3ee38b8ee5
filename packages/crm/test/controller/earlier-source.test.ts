/** During a rolling upgrade, a snapshot may come from an older version that lacks some fields of the state. */
import { assert } from '@nyx/foundation';
import type { GroupMember } from '@nyx/membership/client';
import { expect, it } from 'vitest';
import type { MessageBody } from '../../src/controller/messages.ts';
import { Replica } from '../../src/controller/replica/replica.ts';
import { type ClusterState, emptyState } from '../../src/controller/state/cluster-state.ts';
import { bringIntoForce } from '../../src/controller/state/lineage.ts';
import { splitSnapshot } from '../../src/controller/sync/round.ts';
import { cachingEnvironment } from '../../src/io/environment.ts';
import { document, settledState, TWO_NODES } from './two-nodes.ts';

const environment = cachingEnvironment();
const reading = environment.readDocument(document(), 'nyx.yaml');
assert(reading.ok, 'the configuration is valid');

function foundedState(): ClusterState {
  const state = settledState();
  const founding = { kind: 'founding', origin: 'nyx.yaml', documentDigest: '', attributes: {}, holds: [] } as const;
  const asker = { by: 'alpha', reason: '' };
  const rest = { commandId: 'c', author: 'alpha', asker, at: '', ring: '1.1', summary: '', isolatesFirst: false };
  const proposal = { ...founding, ...rest, document: document(), revision: 1, durableOn: [] };
  bringIntoForce(state, proposal, environment.digest);
  return state;
}

const members = TWO_NODES.map(({ id }) => ({ node: id, incarnation: 1, client: 1 }) as unknown as GroupMember);
const replicaOf = (index: 0 | 1, state: ClusterState | null): Replica => {
  const file = { path: 'nyx.yaml', digest: reading.digest, document: document() };
  const roster = TWO_NODES.map((node) => ({ ...node, votes: 1 }));
  const self = { ...TWO_NODES[index], boot: 'first', roster, file, shared: {}, twoNode: true, waitForAll: false };
  const replica = new Replica(self, environment, state);
  const ring = { seq: 5, representative: 1 } as never;
  const change = { type: 'configuration', kind: 'regular', ring, change: 1, members, joined: [], left: [] } as const;
  replica.takeMembers(change, { incarnation: 1, absent: [], silentMs: {} });
  return replica;
};

it('fields that are missing from a snapshot get the defaults of a new cluster', () => {
  const replicas = [replicaOf(0, foundedState()), replicaOf(1, null)] as const;
  const deliver = (sender: GroupMember | undefined, body: MessageBody): void => {
    assert(sender, 'the sender is a member');
    for (const replica of replicas) replica.takeMessage({ sender, epochMs: 0, body });
  };
  const summaries = replicas.map(({ consequences }) => consequences.find((each) => each.type === 'send'));
  for (const [index, summary] of summaries.entries()) if (summary) deliver(members[index], summary.body);
  const [source, newcomer] = replicas;
  const snapshot = source.consequences.find((each) => each.type === 'snapshot');
  assert(snapshot, 'the joining node is sent a snapshot');
  const { users: _, ...known } = JSON.parse(snapshot.parts.map(({ text }) => text).join('')) as ClusterState;
  for (const part of splitSnapshot(snapshot.epoch, JSON.stringify(known))) deliver(members[0], part);
  expect(newcomer.inStep).toBe(true);
  expect(newcomer.state).toEqual({ ...emptyState(), ...known });
  expect(newcomer.state.users).toEqual([]);
});
