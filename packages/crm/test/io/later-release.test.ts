/** Data from a later release: informational parts are kept as they are, and parts that safety depends on are not trusted. */

import { describe, expect, it } from 'vitest';
import { sha256 } from '../../src/environment.ts';
import { eventLevel } from '../../src/history/event-subjects.ts';
import { readRecord, recordText } from '../../src/member/witness/record.ts';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import { writeEntry } from '../../src/replicated/reporting/record.ts';
import type { ClusterState } from '../../src/replicated/state/cluster-state.ts';
import { withLatestEvents } from '../../src/replicated/state/reporting-data.ts';
import { stateDigest } from '../../src/replicated/state/state-digest.ts';
import { FENCING_TERMS } from '../../src/replicated/state/witness-terms.ts';
import { renderEntry } from '../../src/reporting/catalog.ts';
import { phrase } from '../../src/reporting/phrases.ts';
import { StateLog } from '../../src/storage/state-log.ts';
import { readSnapshot } from '../../src/storage/state-reader.ts';
import { applyRuns, settledState } from '../core/two-nodes.ts';

/** Returns a valid state that has a record in each part that the tests change. */
function filledState(): ClusterState {
  const state = settledState();
  const why = phrase('no-reason');
  const at = '2027-01-01T00:00:00.000Z';
  const author = { by: 'alice', reason: '', at };
  const revision = { ...author, version: 1, origin: '' };
  state.committed.documentRevision = revision;
  state.committed.earlierRevisions = [{ ...revision, start: 0, end: 0, text: '' }];
  state.committed.users = [{ name: 'alice', role: 'viewer', passwordDigest: '', sessionSecret: 'a'.repeat(43) }];
  state.committed.overrides = [{ ...author, kind: 'stop', node: null, resource: 'disk' }];
  const location = { url: '', secret: null, fingerprint: null, caFile: null, region: null, timeoutMs: 1 };
  const terms = { ...FENCING_TERMS, witness: { ...location, backend: 'etcd' as const } };
  state.arbitration = { cluster: '', terms, change: null, reports: {}, generation: 0, recorded: [] };
  state.agentAttributes = [{ scope: 'permanent', owner: 'alpha', name: 'rack', value: 'a', planned: 'a', delayMs: 0 }];
  state.devices.power = {
    state: 'failing',
    failure: why,
    distrustReason: null,
    offDurationsMs: [],
    checkDurationsMs: [],
  };
  state.blocked = [{ resource: 'disk', why, awaits: { node: 'beta', event: 'fencing' } }];
  state.divergences = [{ node: 'beta', versions: why, file: '' }];
  reportingOf(state).lastFailoverTest = { node: 'beta', at, downtimeMs: null, rejoined: true };
  state.takeoverGaps = [{ node: 'alpha', resources: [], cause: 'other', why }];
  reportingOf(state).pendingAlerts = [{ alert: 'mail', seq: 1, atMs: 0 }];
  state.acknowledgments = [{ ...author, id: 'a', summary: '' }];
  nodeRecord(state, 'beta', 2).fencing = {
    id: 1,
    steps: 0,
    target: 'beta',
    incarnation: 1,
    phase: 'delayed',
    attempt: 0,
    device: null,
    agent: null,
    action: 'off',
    switchesPower: true,
    by: null,
    reason: why,
    isFailoverTest: false,
    replacesPowerOn: false,
    isOfUnfitNode: false,
    sinceMs: 0,
    delayMs: 0,
    lastError: null,
    triedDevices: [],
    lateResponsesMs: {},
    unsettled: null,
  };
  applyRuns(state, { resource: 'disk', node: 'alpha' }, [['start', 0, 0]]);
  writeEntry(state, { by: 'alpha', epochMs: 0 }, { code: 'user-deleted', parameters: { name: 'bob' } });
  return state;
}

/** Returns the state with a value that this release never writes at `path`. A last key `later` is an unknown field. */
function stateWith(path: string): ClusterState {
  const state: ClusterState = JSON.parse(JSON.stringify(filledState()));
  const keys = path.split('.');
  const last = keys.pop() ?? '';
  const parent = keys.reduce<object>((part, key) => Reflect.get(part, key), state);
  expect(last in parent).toBe(last !== 'later');
  Reflect.set(parent, last, last === 'later' ? { nested: [1] } : 'from-a-later-release');
  return state;
}

function afterRestart(state: ClusterState) {
  const log = new StateLog();
  log.journal(reportingOf(state).journal);
  const bytes = Buffer.concat([StateLog.header(), log.state(JSON.stringify(withLatestEvents(state, 0))).bytes]);
  return new StateLog().recover(bytes, 'state.log');
}

describe('informational data', () => {
  it.each([
    'reporting.journal.0.kind',
    'reporting.journal.0.code',
    'reporting.journal.0.later',
    'reporting.journal.0.data.later',
    'reporting.journal.0.parameters.later',
    'committed.documentRevision.later',
    'committed.earlierRevisions.0.later',
    'reporting.later',
    'takeoverGaps.0.cause',
    'takeoverGaps.0.later',
    'reporting.pendingAlerts.0.later',
    'acknowledgments.0.later',
    'blocked.0.later',
    'blocked.0.awaits.event',
    'blocked.0.why.code',
    'divergences.0.later',
    'reporting.lastFailoverTest.later',
    'devices.power.failure.code',
    'nodes.1.fencing.reason.code',
    'nodes.1.fencing.reason.later',
  ])('with an unknown %s is kept on disk and in a snapshot, with the same digest', (path) => {
    const state = stateWith(path);
    expect(afterRestart(state)).toMatchObject({ state, convertedBecause: null });
    expect(stateDigest(readSnapshot(JSON.stringify(state)), sha256)).toBe(stateDigest(state, sha256));
  });

  it.each(['fencing-postponed-forever', 'constructor'])('shows an event of the kind %s, without an alert', (kind) => {
    const [entry] = reportingOf(stateWith('reporting.journal.0.code')).journal;
    if (!entry) throw new Error('the state has no event');
    Object.assign(entry, { kind });
    expect(renderEntry(entry)).toMatchObject({ kind, message: expect.stringContaining('from-a-later-release') });
    expect(eventLevel(entry)).toBe('info');
  });
});

describe('data that safety depends on', () => {
  it.each([
    'later',
    'committed.later',
    'committed.users.0.role',
    'committed.users.0.later',
    'committed.overrides.0.kind',
    'committed.overrides.0.later',
    'committed.grants.later',
    'primary.later',
    'primary.component.later',
    'arbitration.terms.later',
    'arbitration.terms.witness.backend',
    'agentAttributes.0.scope',
    'devices.power.state',
    'devices.power.later',
    'nodes.1.condition',
  ])('with an unknown %s is refused', (path) => {
    const state = stateWith(path);
    expect(() => afterRestart(state)).toThrow('contains an unusable state');
    expect(() => readSnapshot(JSON.stringify(state))).toThrow('malformed');
  });

  it.each([
    'nodes.1.later',
    'nodes.1.access.phase',
    'nodes.1.fencing.phase',
    'nodes.1.fencing.later',
    'instances.0.state',
    'instances.0.later',
    'instances.0.history.0.status',
    'transition.later',
  ])('with an unknown %s is discovered again after a restart, and refused in a snapshot', (path) => {
    const state = stateWith(path);
    expect(afterRestart(state)).toMatchObject({
      state: { instances: [], committed: state.committed },
      convertedBecause: expect.stringContaining('malformed'),
    });
    expect(() => readSnapshot(JSON.stringify(state))).toThrow('malformed');
  });

  it('lets no node win with a witness record that has an unknown field', () => {
    const state = filledState();
    const text = recordText(state, { generation: 1, floor: 0, members: ['alpha', 'beta'], nonce: '' });
    const membersIn = (each: string) => readRecord(state, 'alpha', { text: each, version: '1' }).members;
    expect([membersIn(text), membersIn(text.replace('{', '{"later":1,'))]).toEqual([['alpha', 'beta'], []]);
  });
});
