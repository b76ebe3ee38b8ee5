/**
 * Tests the backup file, and the checks that `nyxctl restore` makes. `test/namespaces/operation/backup.test.ts` tests a full restore.
 */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nothingSaved } from '@nyx/crm/stored-cluster';
import { keepMessagesAsData, t } from '@nyx/foundation';
import { formatKeyFile, generateKey } from '@nyx/membership/key-file';
import { expect, it, onTestFinished } from 'vitest';
import { filesOfNode, readBackup } from '../src/backup/backup-file.ts';
import { refuseOutdated } from '../src/commands/restore.ts';
import { nyxctlFixture } from './nyxctl-fixture.ts';

const document = 'cluster: nyx\nnodes:\n  no-such-host: { id: 1, links: [10.1.0.1] }\nfencing: unfenced\n';

it.each([
  ['a single-node backup that may predate other nodes', {}, [], 'would start a second copy of their services'],
  ['a backup of another host', {}, ['--alone'], 'is not in the backup'],
  ['a damaged backup', { secrets: null }, [], 'is not a backup'],
  ['a backup with a damaged key', { key: `nyx-key 1\n${'0'.repeat(63)}p\n` }, ['--alone'], 'The cluster key in'],
])('refuses %s', async (_, damage, options, words) => {
  const fixture = nyxctlFixture();
  onTestFinished(() => fixture.remove());
  const path = join(fixture.directory, 'backup');
  const key = formatKeyFile([generateKey()]);
  writeFileSync(path, JSON.stringify({ format: 'nyx-backup 1', document, key, secrets: {}, ...damage }));
  const { stderr } = await fixture.ask('restore', path, ...options);
  expect(stderr.replace(/\s+/g, ' ')).toContain(words);
});

it('warns of a floating address that two resources of the backup share', async () => {
  const fixture = nyxctlFixture();
  onTestFinished(() => fixture.remove());
  const path = join(fixture.directory, 'backup');
  const address = '{ agent: ocf:heartbeat:IPaddr2, parameters: { ip: 192.0.2.9 } }';
  const fields = { document: `${document}resources:\n  a: ${address}\n  b: ${address}\n`, secrets: {} };
  writeFileSync(path, JSON.stringify({ format: 'nyx-backup 1', key: formatKeyFile([generateKey()]), ...fields }));
  expect((await fixture.ask('restore', path)).stderr).toContain('warning NYX_CONFIG_DUPLICATE_ADDRESS');
});

it("takes rejected datagrams for a sign of an outdated backup only if they come from a node's address", () => {
  const problems = [{ code: 'NYX_CLUSTER_DATAGRAMS_REJECTED', summary: 'Datagrams are dropped.' }];
  const checkWith = (peer: string) => () =>
    refuseOutdated(problems, [{ peer, reason: 'unknown key', cause: 'unauthenticated' }], ['alpha', 'beta']);
  expect(checkWith('192.0.2.7')).not.toThrow();
  expect(checkWith('beta')).toThrow('The settings in the backup differ');
});

const DUMMY = 'ocf:heartbeat:Dummy';
const endMarking = keepMessagesAsData();
const MARKED = t`the local socket`;
endMarking();

/** Serves a cluster that lacks a secret. The test sets the answers of its `hosts`. */
async function backupFixture() {
  const fixture = nyxctlFixture();
  onTestFinished(() => fixture.remove());
  const [key, path] = [join(fixture.directory, 'key'), join(fixture.directory, 'backup')];
  writeFileSync(key, 'key');
  const web = `{ agent: ${DUMMY}, parameters: { fake: { secret: no-such-secret } } }`;
  const empty = nothingSaved();
  const state = {
    ...empty,
    version: 4,
    history: { ...empty.history, document: `${document}key-file: ${key}\nresources:\n  web: ${web}\n` },
    overrides: [{ kind: 'stop', node: null, resource: 'web', at: '2026-01-01T12:00:00.000Z', by: '', reason: MARKED }],
  };
  const hosts = new Map<string, object>();
  await fixture.startApi({ collectBackup: async () => ({ state, hosts: Object.fromEntries(hosts) }) });
  return { fixture, path, hosts };
}

it.each([
  ['a later format', '{"format":"nyx-backup 3"}', 'is a backup of format 3'],
  ['a truncated file', '{"format":"nyx-backup 2","key":"hunter2', 'is not a backup, or it is damaged'],
  ['a backup without its state', '{"format":"nyx-backup 2","key":"hunter2"}', 'is not a backup, or it is damaged'],
])('neither restores nor replaces %s', async (_, text, words) => {
  const { fixture, path } = await backupFixture();
  writeFileSync(path, text);
  const { stderr } = await fixture.ask('restore', path, '--alone');
  expect(stderr.replace(/\s+/g, ' ')).toContain(words);
  expect(stderr).not.toContain('hunter2');
  expect((await fixture.ask('backup', path)).code).toBe(4);
  expect(readFileSync(path, 'utf8')).toBe(text);
});

it('takes the stops, standby and maintenance modes of format 1, but not which node had the data', async () => {
  const { path } = await backupFixture();
  const resources = `resources:\n  web: { agent: ${DUMMY} }\n  db: { agent: ${DUMMY}, maintenance: true }\n`;
  const held = [
    'web is stopped',
    'only no-such-host has up-to-date data for data',
    ...['the cluster', 'no-such-host', 'web', 'db'].map((name) => `${name} is in maintenance mode`),
    'no-such-host is in standby',
  ];
  const fields = { document: document + resources, key: '', secrets: {}, held, witnessIdentity: 'identity' };
  writeFileSync(path, JSON.stringify({ format: 'nyx-backup 1', ...fields }));
  expect(readBackup(path).state).toMatchObject({
    overrides: [
      { kind: 'stop', node: null, resource: 'web' },
      { kind: 'maintenance', node: null, resource: null },
      { kind: 'maintenance', node: 'no-such-host', resource: null },
      { kind: 'maintenance', node: null, resource: 'web' },
    ],
    standby: { 'no-such-host': { standby: true } },
    witnessIdentity: 'identity',
  });
});

it('backs up privately despite a missing secret, and keeps the DRBD files of a node that does not answer', async () => {
  const { fixture, path, hosts } = await backupFixture();
  const files = {
    secrets: { bmc: 'hunter2' },
    secretVersions: [],
    certificate: {},
    drbd: { '/etc/drbd.d/r0.res': 'eA==' },
  };
  hosts.set('no-such-host', files);
  const first = await fixture.ask('backup', path);
  expect(first).toMatchObject({ code: 0, stderr: expect.stringContaining('no-such-secret is missing on this host') });
  expect(first.stdout + first.stderr).not.toContain('hunter2');
  expect(filesOfNode(readBackup(path), 'no-such-host')).toMatchObject(files);
  hosts.clear();
  expect((await fixture.ask('backup', path)).stderr).toContain('no-such-host did not answer');
  expect(readBackup(path).hosts).toEqual({ 'no-such-host': { ...files, secrets: {} } });
  expect(statSync(path).mode & 0o777).toBe(0o600);
});

it('keeps the marks of translatable messages on the way through the API and a pipe', async () => {
  const { fixture } = await backupFixture();
  expect(JSON.parse((await fixture.ask('backup', '-')).stdout).state.overrides[0].reason).toBe(MARKED);
  expect((await fixture.ask('backup', '-', '--json')).stdout).toContain('"reason": "the local socket"');
});
