/** A stored state that is malformed or inconsistent keeps everything that probes cannot discover again. */

import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { readDocument, sha256 } from '../../src/environment.ts';
import { conditionAfter, nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import { writeEntry } from '../../src/replicated/reporting/record.ts';
import type { RequestedFencing } from '../../src/replicated/state/fencing-operation.ts';
import { mayRunSomething } from '../../src/replicated/state/instance-queries.ts';
import { invariantViolation } from '../../src/replicated/state/invariants.ts';
import { emptyReporting } from '../../src/replicated/state/reporting-data.ts';
import { stateDigest } from '../../src/replicated/state/state-digest.ts';
import { StateLog } from '../../src/storage/state-log.ts';
import { applyRuns, document, settledState } from '../core/two-nodes.ts';

/** Alpha runs a resource, beta is fabric-fenced, and gamma has left. */
const STORED = settledState();
STORED.committed.document = document();
STORED.committed.users = [{ name: 'alice', role: 'viewer', passwordDigest: '', sessionSecret: 'a'.repeat(43) }];
STORED.primary.survivorOnDisk = 'alpha';
STORED.formerNodes = [{ name: 'delta', id: 4, isFabricFenced: true }];
STORED.agentAttributes = [{ scope: 'permanent', owner: 'alpha', name: 'rack', value: 'a', planned: 'a', delayMs: 0 }];
STORED.devices['power-beta'] = {
  state: 'failing',
  failure: 'timeout',
  distrustReason: 'wrong status',
  offDurationsMs: [],
  checkDurationsMs: [],
};
const [alpha, beta] = [nodeRecord(STORED, 'alpha', 1), nodeRecord(STORED, 'beta', 2)];
alpha.access = { ...alpha.access, incarnation: 1, unfencedMs: 1 };
beta.access = { ...beta.access, phase: 'fabric-fenced' };
beta.lastFenced = { incarnation: 7, device: 'power-beta' };
nodeRecord(STORED, 'gamma', 3).condition = 'left';
applyRuns(STORED, { resource: 'disk', node: 'alpha' }, [['start', 0, 0]]);
writeEntry(STORED, { by: 'alpha', epochMs: 0 }, { code: 'user-deleted', parameters: { name: 'bob' } });

function logOf(state: object): Buffer {
  const log = new StateLog();
  log.journal(reportingOf(STORED).journal);
  return Buffer.concat([StateLog.header(), log.state(JSON.stringify(state)).bytes]);
}

function recover(bytes: Buffer) {
  const { state, convertedBecause } = new StateLog().recover(bytes, 'state.log') ?? {};
  assert(state, 'the log has a state');
  return { state, convertedBecause };
}

const { state: converted } = recover(logOf({ ...STORED, dc: 'node-9' }));

it('keeps the configuration, users, attributes, fence devices and events, but no resource records', () => {
  const { committed, primary, agentAttributes, devices, reporting } = STORED;
  expect(converted).toMatchObject({ committed, primary, agentAttributes, devices, reporting, instances: [] });
  expect(invariantViolation(converted)).toBeNull();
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
  expect(() => recover(logOf({ ...STORED, committed: { ...STORED.committed, users: [{ name: 'alice' }] } }))).toThrow(
    '/users/0',
  );
});

it('has a digest that ignores key order and wording, but not facts', () => {
  const digestWith = (request: RequestedFencing): string =>
    stateDigest(
      { ...converted, nodes: converted.nodes.map((node) => ({ ...node, fenceRequests: [request] })) },
      sha256,
    );
  const digest = digestWith({ reason: 'requested', isFailoverTest: false });
  expect(digestWith({ isFailoverTest: false, reason: 'asked for' })).toBe(digest);
  expect(digestWith({ reason: 'requested', isFailoverTest: true })).not.toBe(digest);
});

it('keeps nodes fabric-fenced, and does not trust the access of the others', () => {
  expect(converted.nodes.map(({ access }) => access.phase)).toEqual(['unknown', 'fabric-fenced', 'not-unfenced']);
  expect(converted.nodes[1]?.lastFenced).toEqual(beta.lastFenced);
  expect(converted.formerNodes).toEqual(STORED.formerNodes);
});

it.each([null, 7, { lastSeq: -1, incidents: [null], bookmarks: [] }])(
  'keeps all safety data if the reporting part is %j',
  (reporting) => {
    const { state, convertedBecause } = recover(logOf({ ...STORED, reporting }));
    expect([state, convertedBecause]).toEqual([{ ...STORED, reporting: emptyReporting() }, null]);
  },
);
