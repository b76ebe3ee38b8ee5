/** A backup brings back the users, the history and the stops, and never which replica was current. */
import { hash } from 'node:crypto';
import { type ClusterCommand, type ClusterState, documentRevisions, reportingOf, savedCluster } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { OTHER_BUILD } from '../../src/managed/checkers/other-build.ts';
import { DATA } from '../../src/managed/world/documents.ts';
import { restoreHost } from '../../src/managed/world/replaced-host.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const DOCUMENT = document('', 2, { resources: [...GROUP, 'mail', DATA] });
const NODES = ['node-1', 'node-2'];
const sessionSecret = hash('sha256', 'session', 'base64url');

const putUser = (name: string, passwordDigest: string): ClusterCommand => ({
  type: 'put-user',
  user: { name, role: 'administrator', passwordDigest, sessionSecret },
  replaces: null,
});

function createToken(name: string): ClusterCommand {
  const grant = { created: '2026-01-01T00:00:00.000Z', expires: null, parent: null, sha256: hash('sha256', name) };
  return {
    type: 'create-token',
    token: { ...grant, name, user: 'alice', role: 'viewer' },
    sessionSecret,
    createsOwner: false,
  };
}

function send(scene: Scene, ...commands: readonly ClusterCommand[]): void {
  for (const command of commands) expect(scene.ask('node-1', command).refusal).toBeUndefined();
  scene.settle();
}

function livedIn(): Scene {
  const scene = Scene.started({ document: DOCUMENT, isUnjudged: true });
  send(scene, putUser('alice', 'old'), putUser('bob', 'old'), createToken('prometheus'), {
    type: 'stop',
    resource: 'mail',
  });
  return scene;
}

const savedOf = (state: ClusterState) => savedCluster(state, reportingOf(state).journal);
const backupOf = (scene: Scene) => structuredClone(savedOf(scene.core('node-1').state));

/** Returns a new cluster whose hosts are restored from these backups, with all checkers. */
function restored(...backups: readonly ReturnType<typeof backupOf>[]): Scene {
  const scene = new Scene({ document: DOCUMENT });
  for (const [index, saved] of backups.entries())
    restoreHost(scene.cluster, scene.host(NODES[index] ?? ''), saved, new SeededRandom(`host ${index}`));
  scene.boot();
  scene.settle();
  return scene;
}

it.skipIf(OTHER_BUILD)('continues the users, the history and the stops, and starts nothing that was stopped', () => {
  const old = livedIn();
  send(old, { type: 'standby', nodes: ['node-1'], stopServices: false });
  const saved = backupOf(old);
  const scene = restored(saved, saved);
  scene.expectService('node-2');
  expect(scene.log.filter((line) => /^start mail|^start .* node-1|^fenced/.test(line))).toEqual([]);
  for (const name of NODES) {
    const state = scene.host(name).disk.read() ?? expect.fail();
    const { users, tokens, overrides, standby } = saved;
    expect(savedOf(state)).toMatchObject({ users, tokens, overrides, standby });
    expect(reportingOf(state).journal.slice(0, saved.events.length)).toEqual(saved.events);
    const versions = [...documentRevisions(state.committed)].map(({ documentRevision }) => documentRevision.version);
    expect(versions).toEqual([saved.version + 1, 1]);
    expect(state.committed.lineage[0]?.sequence).toBe(saved.version + 1);
  }
});

it('numbers its versions as feature level 1 does while a restored host lacks level 2', () => {
  const saved = backupOf(livedIn());
  const scene = new Scene({ document: DOCUMENT });
  scene.host('node-2').release = (environment) => ({ ...environment, featureLevel: 1 });
  for (const name of NODES) restoreHost(scene.cluster, scene.host(name), saved, new SeededRandom(name));
  scene.boot();
  scene.settle();
  for (const name of NODES) expect(scene.core(name).state.committed.lineage[0]?.sequence).toBe(1);
});

it('has nothing that says which replica was current', () => {
  const old = livedIn();
  old.write('node-1', { scope: 'cluster', owner: 'options', name: 'db-primary', value: 'node-1', delayMs: 0 });
  old.write('node-1', { scope: 'permanent', owner: 'node-2', name: 'db-outdated', value: '1', delayMs: 0 });
  expect(old.ask('node-1', { type: 'claim-promotion', resource: DATA, node: 'node-1' }).refusal).toBeUndefined();
  const saved = backupOf(old);
  // The events stay as history. No decision reads them.
  const { events, history, ...decisive } = saved;
  expect(Object.keys(decisive)).toEqual(['version', 'users', 'tokens', 'overrides', 'standby', 'witnessIdentity']);
  expect(JSON.stringify(decisive)).not.toMatch(/promotion|db-|master-/);
  const scene = new Scene({ document: DOCUMENT });
  restoreHost(scene.cluster, scene.host('node-1'), saved, new SeededRandom('host'));
  const { agentAttributes, lastPromoted, nodes } = scene.host('node-1').disk.read() ?? expect.fail();
  expect([agentAttributes, lastPromoted, nodes]).toEqual([[], {}, []]);
});

it.each([0, 1])('takes the later of two backups, if host %i has it', (index) => {
  const old = livedIn();
  const earlier = backupOf(old);
  send(old, { type: 'remove-user', name: 'bob' });
  const scene = restored(...[earlier, earlier].with(index, backupOf(old)));
  for (const name of NODES) expect(scene.core(name).state.committed.users.map((user) => user.name)).toEqual(['alice']);
});

it('gives a host no credential while it waits, and then the users and stops of the running cluster', () => {
  const scene = livedIn();
  const saved = backupOf(scene);
  send(scene, { type: 'remove-user', name: 'bob' }, putUser('alice', 'new'), putUser('carol', 'new'));
  send(scene, { type: 'revoke-token', name: 'prometheus' }, createToken('later'), { type: 'start', resource: 'mail' });
  const { users, tokens, overrides } = backupOf(scene);
  scene.kill('node-2');
  scene.runUntil(() => scene.fenced.length > 0);
  restoreHost(scene.cluster, scene.host('node-2'), saved, new SeededRandom('host'));
  expect(savedOf(scene.host('node-2').disk.read() ?? expect.fail())).toMatchObject({ users: [], tokens: [] });
  scene.boot('node-2');
  scene.runUntil(() => scene.host('node-2').disk.read()?.committed.version != null);
  scene.settle();
  for (const name of NODES) expect(savedOf(scene.core(name).state)).toMatchObject({ users, tokens, overrides });
  expect(scene.diverged).toEqual([]);
});

it('keeps the restored users when a node returns that has missed a later change', () => {
  const saved = backupOf(livedIn());
  const scene = restored(saved, saved);
  scene.kill('node-2');
  scene.runUntil(() => scene.fenced.length > 0);
  send(scene, { type: 'remove-user', name: 'bob' });
  scene.boot('node-2');
  scene.runUntil(() => scene.host('node-2').disk.read()?.committed.users.length === 1);
  expect(backupOf(scene)).toMatchObject({ users: [{ name: 'alice' }], tokens: [{ name: 'prometheus' }] });
});
