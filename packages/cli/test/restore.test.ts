/**
 * Tests the checks that `nyxctl restore` makes. `test/namespaces/operation/joining.test.ts` tests a full restore.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { refuseOutdated } from '../src/commands/backup.ts';
import { nyxctlFixture } from './nyxctl-fixture.ts';

const document = 'cluster: nyx\nnodes:\n  no-such-host: { id: 1, links: [10.1.0.1] }\nfencing: unfenced\n';

it.each([
  ['a single-node backup that may predate other nodes', {}, [], 'would start a second copy of their services'],
  ['a backup of another host', {}, ['--alone'], 'is not in the backup'],
  ['a damaged backup', null, [], 'is not a backup'],
])('refuses %s', async (_, secrets, options, words) => {
  const fixture = nyxctlFixture();
  onTestFinished(() => fixture.remove());
  const path = join(fixture.directory, 'backup');
  writeFileSync(path, JSON.stringify({ format: 'nyx-backup 1', document, key: '', secrets }));
  const { stderr } = await fixture.ask('restore', path, ...options);
  expect(stderr.replace(/\s+/g, ' ')).toContain(words);
});

it("takes rejected datagrams for a sign of an outdated backup only if they come from a node's address", () => {
  const problems = [{ code: 'NYX_CLUSTER_DATAGRAMS_REJECTED', summary: 'Datagrams are dropped.' }];
  const checkWith = (peer: string) => () =>
    refuseOutdated(problems, [{ peer, reason: 'unknown key', cause: 'unauthenticated' }], ['alpha', 'beta']);
  expect(checkWith('192.0.2.7')).not.toThrow();
  expect(checkWith('beta')).toThrow('The settings in the backup differ');
});

it('backs up despite a missing secret, and restore warns about resources that were stopped', async () => {
  const fixture = nyxctlFixture();
  onTestFinished(() => fixture.remove());
  const [key, path] = [join(fixture.directory, 'key'), join(fixture.directory, 'backup')];
  writeFileSync(key, 'key');
  const web = '{ agent: ocf:heartbeat:Dummy, parameters: { fake: { secret: no-such-secret } } }';
  const asked = { at: '2026-01-01T12:00:00.000Z', by: 'alice', reason: '' };
  fixture.service.documents = [
    { ...asked, version: 4, origin: '', document: `${document}key-file: ${key}\nresources:\n  web: ${web}\n` },
  ];
  fixture.service.show({ overrides: [{ ...asked, kind: 'stop', node: null, resource: 'web' }] });
  await fixture.startApi();
  expect(await fixture.ask('backup', path)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('The secret no-such-secret is missing on this host'),
  });
  expect((await fixture.ask('restore', path, '--alone')).stderr).toMatch(/web\s+is\s+stopped/);
  expect((await fixture.ask('restore', path, '--alone', '--yes')).stderr).toContain('This host');
});
