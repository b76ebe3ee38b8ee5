/**
 * Tests that a DRBD primary writes without its peer only after the cluster has restricted promotion to it, and that the
 * restriction lasts as long as the peer may be outdated.
 */

import { readConfiguration } from '@nyx/config';
import type { ClusterCommand } from '@nyx/contract';
import { assert, silentLog } from '@nyx/foundation';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PromotionClaims } from '../../src/io/promotion-claims.ts';
import type { ReplicatedCopy } from '../../src/replicated/messages/agent-messages.ts';
import { document, settledState } from '../core/two-nodes.ts';

const DISK = '  data: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 } } }\n';
const FABRIC = '  scsi: { agent: fence_scsi, targets: [alpha, beta], unfence: true }\n';
const WHOLE = {
  name: 'r0',
  disk: 'UpToDate',
  peerDisk: 'UpToDate',
  connection: 'Connected',
  donePercent: null,
  differingKib: 0,
};
const PARTED = { ...WHOLE, peerDisk: 'DUnknown', connection: 'Connecting' };
const ALONE = { ...PARTED, primary: true };
const FROZEN = { ...ALONE, frozen: true };

/** Sets up node alpha. DRBD's last event reported `copy`, and a fresh query reports the peer's disk as `peerDisk`. */
function nodeWith(copy: ReplicatedCopy, peerDisk: string | null, claimant: string | null = null, settings = '') {
  const reading = readConfiguration(document(DISK).replace('fencing:\n', `${settings}$&${FABRIC}`), 'test');
  assert(reading.ok, 'the test configuration is valid');
  const state = settledState();
  const claim = (node: string | null): void => {
    state.committed.overrides =
      node === null ? [] : [{ kind: 'promotion', resource: 'data', node, by: node, reason: '', at: '' }];
  };
  claim(claimant);
  for (const each of state.nodes) if (each.name === 'beta') each.replicas = [WHOLE];
  const node = { done: [] as string[], mayDecide: true, answer: Promise.resolve(), thawed: Promise.resolve() };
  const submit = async (command: ClusterCommand): Promise<void> => {
    if (!node.mayDecide) throw new Error('beta is not fenced');
    claim(command.type === 'claim-promotion' ? command.node : null);
    node.done.push(command.type);
  };
  let fresh = peerDisk === null ? [] : [{ ...copy, peerDisk }];
  let tell = (_: readonly ReplicatedCopy[]): void => {};
  const latest = new PromotionClaims({
    self: 'alpha',
    core: { state, configuration: reading.configuration },
    submit,
    log: silentLog,
    replication: {
      onChange: (listener) => {
        tell = listener;
        return () => {};
      },
      copies: async () => {
        await node.answer;
        return fresh;
      },
      resetConnection: async (name) => void node.done.push(`reset ${name}`),
      thaw: async () => {
        node.done.push('thaw');
        await node.thawed;
        tell([{ ...copy, frozen: false }]);
      },
    },
  });
  // A test first finishes its setup.
  void Promise.resolve().then(() => tell([copy]));
  const handler = () => latest.forHandler(() => submit({ type: 'claim-promotion', resource: 'data', node: 'alpha' }));
  const resynchronize = (): void => {
    fresh = [WHOLE];
    tell(fresh);
  };
  return Object.assign(node, { handler, resynchronize, state, claims: latest });
}

const minutePasses = () => vi.advanceTimersByTimeAsync(60_000);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a volume whose handler failed stays frozen until its claim is committed, and then resumes', async () => {
  const node = nodeWith(FROZEN, 'DUnknown');
  node.mayDecide = false;
  await minutePasses();
  expect(node.done).toEqual([]);
  node.mayDecide = true;
  await minutePasses();
  expect(node.done).toEqual(['claim-promotion', 'thaw']);
});

test('releases the claim once the peer is up to date', async () => {
  const node = nodeWith(WHOLE, 'UpToDate', 'alpha');
  await minutePasses();
  expect(node.done).toEqual(['release-promotion']);
});

test('claims a volume whose peer lost its disk, although DRBD calls no handler', async () => {
  const node = nodeWith({ ...WHOLE, peerDisk: 'Diskless' }, 'Diskless');
  await minutePasses();
  expect(node.done).toEqual(['claim-promotion']);
});

test.each([
  ["the peer was lost after DRBD's last event", WHOLE, 'DUnknown', 'alpha'],
  ['the peer has no disk', WHOLE, 'Diskless', 'alpha'],
  ['the frozen volume is itself inconsistent', { ...FROZEN, disk: 'Inconsistent' }, 'DUnknown', null],
  ['a secondary loses its peer', PARTED, 'DUnknown', null],
  ['DRBD does not answer', WHOLE, null, 'alpha'],
  ['another node holds the claim', WHOLE, 'UpToDate', 'beta'],
  ['the peer of a frozen volume is back', FROZEN, 'UpToDate', null],
])('does nothing if %s', async (_, copy, peerDisk, claimant) => {
  const node = nodeWith(copy, peerDisk, claimant);
  await minutePasses();
  expect(node.done).toEqual([]);
});

test('keeps a claim if the link fails again while the previous claim is being released', async () => {
  const node = nodeWith(WHOLE, 'UpToDate', 'alpha');
  const answer = Promise.withResolvers<void>();
  node.answer = answer.promise;
  await minutePasses();
  const handled = node.handler();
  await minutePasses();
  answer.resolve();
  await handled;
  expect(node.done).toEqual(['release-promotion', 'claim-promotion']);
});

const fencedBy = (device: string | null) => ({ condition: 'fenced', lastFenced: { incarnation: 1, device } });
const MAINTENANCE = { kind: 'maintenance', resource: 'data', node: null, by: '', reason: '', at: '' } as const;

test.each([
  ['a device verified that the peer is off', fencedBy('power-beta'), [], ['reset r0']],
  ['the peer was fabric-fenced', fencedBy('scsi'), [], []],
  ['no device verified the fencing', fencedBy(null), [], []],
  ['the peer has returned', { ...fencedBy('power-beta'), condition: 'online' }, [], []],
  ['the fenced node has no replica', { ...fencedBy('power-beta'), replicas: [] }, [], []],
  ['the volume is in maintenance mode', fencedBy('power-beta'), [MAINTENANCE], []],
])('resets only a managed connection to a dead peer: %s', (_, peer, overrides, expected) => {
  const { state, claims, done } = nodeWith(WHOLE, 'UpToDate');
  claims.noteFencedNodes();
  Object.assign(state.nodes.find(({ name }) => name === 'beta') ?? {}, peer);
  state.committed.overrides = overrides;
  claims.noteFencedNodes();
  claims.noteFencedNodes();
  expect(done).toEqual(expected);
});

test('claims a volume as soon as DRBD reports the loss of the other disk', async () => {
  const node = nodeWith({ ...WHOLE, peerDisk: 'Diskless' }, 'Diskless');
  await vi.advanceTimersByTimeAsync(0);
  expect(node.done).toEqual(['claim-promotion']);
});

test.each(['DUnknown', 'Outdated', 'Inconsistent'])(
  'a primary whose peer is %s claims without a handler',
  async (peerDisk) => {
    const node = nodeWith({ ...ALONE, peerDisk }, peerDisk);
    await minutePasses();
    expect(node.done).toEqual(['claim-promotion']);
  },
);

test.each([ALONE, FROZEN])('an observer neither claims a volume nor resumes it', async (copy) => {
  const node = nodeWith(copy, 'DUnknown', null, 'observing: { nodes: c1 }\n');
  await minutePasses();
  expect(node.done).toEqual([]);
});

test('in maintenance mode, claims a volume only to resume its writes', async () => {
  const nodes = [ALONE, FROZEN].map((copy) => nodeWith(copy, 'DUnknown'));
  for (const { state } of nodes) state.committed.overrides = [MAINTENANCE];
  await minutePasses();
  expect(nodes.map(({ done }) => done[0])).toEqual([undefined, 'claim-promotion']);
});

test('a secondary claims for a peer that has written alone', async () => {
  const { state } = nodeWith(PARTED, 'DUnknown');
  for (const each of state.nodes) if (each.name === 'beta') each.standings = [{ name: 'r0', standing: 'ahead' }];
  await minutePasses();
  expect(state.committed.overrides).toMatchObject([{ kind: 'promotion', node: 'beta' }]);
});

test('a hung request to resume I/O blocks no handler, and keeps the claim until it has ended', async () => {
  const node = nodeWith(FROZEN, 'DUnknown');
  const thawed = Promise.withResolvers<void>();
  node.thawed = thawed.promise;
  await minutePasses();
  void node.handler();
  node.resynchronize();
  await minutePasses();
  expect(node.done).toEqual(['claim-promotion', 'thaw', 'claim-promotion']);
  thawed.reject(new Error('killed'));
  await minutePasses();
  expect(node.done.at(-1)).toBe('release-promotion');
});
