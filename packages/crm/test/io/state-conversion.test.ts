/** A stored state that this release cannot use as it is keeps everything that probes cannot discover again. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '@nyx/foundation';
import { expect, it, onTestFinished } from 'vitest';
import { mayRunSomething } from '../../src/controller/instances/queries.ts';
import { invariantViolation } from '../../src/controller/invariants.ts';
import { conditionAfter } from '../../src/controller/replica/presence.ts';
import type { ClusterState } from '../../src/controller/state/cluster-state.ts';
import type { RequestedFencing } from '../../src/controller/state/fencing-operation.ts';
import { stateDigest } from '../../src/controller/sync/state-digest.ts';
import { readDocument, sha256 } from '../../src/io/environment.ts';
import { STATE_FORMAT, StateLog } from '../../src/io/state-log.ts';
import { StateStore } from '../../src/io/state-store.ts';
import { renderEntry, renderEvent } from '../../src/reporting/catalog.ts';

/** Written by the last build without feature levels: three nodes in maintenance mode, of which node-3 has left. */
const OLD: Pick<ClusterState, 'journal' | 'nodes'> & Record<string, unknown> = JSON.parse(
  readFileSync(new URL('state-without-feature-levels.json', import.meta.url), 'utf8'),
);

function logOf(state: object, format = STATE_FORMAT): Buffer {
  const log = new StateLog();
  log.journal(OLD.journal);
  const bytes = Buffer.concat([StateLog.header(), log.state(JSON.stringify({ ...state, journal: [] })).bytes]);
  bytes[8] = format;
  return bytes;
}

function recover(bytes: Buffer) {
  const { state, convertedBecause } = new StateLog().recover(bytes, 'state.log') ?? {};
  assert(state, 'the log has a state');
  return { state, convertedBecause };
}

const { state: converted } = recover(logOf(OLD, 1));

it('keeps the configuration, its history, users, overrides, attributes and events of an older build', () => {
  const { document, version, lineage, earlier, users, holds, attributes, agentAttributes, component, journal } = OLD;
  expect(
    [earlier, users, holds, agentAttributes, journal].every((list) => Array.isArray(list) && list.length > 0),
  ).toBe(true);
  expect(converted.committed).toMatchObject({ document, version, lineage, users, attributes, overrides: holds });
  expect(converted.committed).toMatchObject({
    earlierRevisions: earlier,
    documentRevision: OLD.edition,
    bootstrap: OLD.founding,
  });
  expect(converted).toMatchObject({ agentAttributes, primary: { component, lastRevision: OLD.heard }, journal });
  expect(recover(logOf({ ...OLD, soleOnDisk: 'node-2' }, 2)).state.primary.survivorOnDisk).toBe('node-2');
  expect(readDocument(String(document), '')).toMatchObject({ digest: converted.committed.documentDigest });
  expect(invariantViolation(converted)).toBeNull();
});

it('shows the text of the events and of a pending change that an older build stored without codes', () => {
  expect(converted.journal.map(renderEntry)).toEqual(OLD.journal);
  const { document, documentDigest, attributes, holds } = OLD;
  const proposal = {
    ...{ commandId: 'c-1', author: 'node-1', asker: { by: 'alice', reason: '' }, at: '', ring: '', origin: null },
    ...{ kind: 'attributes', summary: 'node-2 is now in standby', document, documentDigest, attributes, holds },
    ...{ isolatesFirst: false, revision: 1, durableOn: [] },
  };
  const { proposals } = recover(logOf({ ...OLD, proposals: [proposal] }, 1)).state;
  expect(proposals.map(({ summary }) => renderEvent(summary))).toEqual([proposal.summary]);
});

it('assumes that every node may run resources until it is probed, even a node that leaves gracefully', () => {
  const reading = readDocument(converted.committed.document, '');
  assert(reading.ok, 'the configuration is valid');
  expect(converted.nodes.map(({ condition }) => condition)).toEqual(['joining', 'joining', 'pending']);
  for (const node of converted.nodes) {
    expect(mayRunSomething(converted, reading.configuration, node.name)).toBe(true);
    expect(conditionAfter(node, { name: node.name, state: 'left', incarnation: node.incarnation })).toBe('pending');
  }
});

it('converts a state only if it is malformed or breaks an invariant, and rejects one with unusable users', () => {
  expect(recover(logOf(converted))).toEqual({ state: converted, convertedBecause: null });
  expect(recover(logOf({ ...converted, instances: [{}] })).convertedBecause).toContain('/instances/0');
  expect(recover(logOf({ ...converted, dc: 'node-9' }))).toEqual({
    state: converted,
    convertedBecause: expect.stringContaining('DC'),
  });
  expect(() => recover(logOf({ ...OLD, users: [{ name: 'alice' }] }))).toThrow('/users/0');
});

it('rewrites the log in the new format at the first write, so that an older build rejects it', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-state-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'state.log');
  writeFileSync(path, logOf(OLD, 1));
  const { store } = await StateStore.open(directory);
  await store.writeState(JSON.stringify({ ...converted, journal: [] }));
  await store.close();
  expect(readFileSync(path)[8]).toBe(STATE_FORMAT);
  expect(recover(readFileSync(path))).toEqual({ state: converted, convertedBecause: null });
});

it('has a digest that ignores key order and wording, but not facts', () => {
  const digestWith = (request: RequestedFencing): string =>
    stateDigest(
      { ...converted, nodes: converted.nodes.map((node) => ({ ...node, fenceRequests: [request] })) },
      sha256,
    );
  const digest = digestWith({ seq: 1, reason: 'requested', isFailoverTest: false });
  expect(digestWith({ isFailoverTest: false, reason: 'asked for', seq: 1 })).toBe(digest);
  expect(digestWith({ seq: 2, reason: 'requested', isFailoverTest: false })).not.toBe(digest);
});

it('keeps nodes fabric-fenced, in the state of an older build and in an inconsistent state', () => {
  const fenced = { incarnation: null, phase: 'cut-off', attempt: 0, definition: '', unfencedMs: null };
  const unfencing = [
    { ...fenced, node: 'node-1', phase: 'done', incarnation: 7, unfencedMs: 1 },
    { ...fenced, node: 'node-2' },
    { ...fenced, node: 'node-4' },
  ];
  const { state } = recover(logOf({ ...OLD, unfencing, formerNodes: [{ name: 'node-4', id: 4 }] }));
  expect(state.nodes.map(({ access }) => access.phase)).toEqual(['unknown', 'fabric-fenced', 'not-unfenced']);
  expect(state.formerNodes).toEqual([{ name: 'node-4', id: 4, isFabricFenced: true }]);
  expect(recover(logOf({ ...state, dc: 'node-9' })).state).toEqual(state);
});

it('keeps the evidence about fencing that an older build stored under other names', () => {
  const device = { state: 'failing', offDurationsMs: [] };
  const devices = { bmc: { ...device, trouble: 'timeout', disproof: 'wrong status', callsOff: ['node-1'] } };
  const nodes = OLD.nodes.map((node) => ({ ...node, condition: 'awaited', fencedIncarnation: 7, fencedBy: 'bmc' }));
  const { state } = recover(logOf({ ...OLD, devices, nodes }));
  expect(state.devices.bmc).toEqual({
    ...device,
    failure: 'timeout',
    distrustReason: 'wrong status',
    misreportedNodes: ['node-1'],
  });
  expect(state.nodes[0]).toMatchObject({ condition: 'pending', lastFenced: { incarnation: 7, device: 'bmc' } });
  expect(recover(logOf({ ...state, dc: 'node-9' })).state).toEqual(state);
});
