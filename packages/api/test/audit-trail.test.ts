/** Tests the bounds of the audit trail, and its behavior on a failing disk. */
import { appendFileSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { expect, it, onTestFinished } from 'vitest';
import { type AuditEvent, AuditTrail } from '../src/audit/audit-trail.ts';
import { systemPorts, temporaryDirectory } from './fixtures.ts';

const EVENT: AuditEvent = { user: null, credential: null, address: null, action: 'signIn', object: {}, result: 'ok' };

function trailFixture(fileBytesMax = 1_000_000) {
  const { path: directory, remove } = temporaryDirectory();
  const logged: unknown[] = [];
  const log: typeof silentLog = { ...silentLog, log: (_level, _message, fields) => void logged.push(fields) };
  const trail = new AuditTrail({ ...systemPorts, directory, node: 'alpha', log, fileBytesMax });
  onTestFinished(() => trail.close().then(remove));
  return { trail, logged, directory, records: async (query = {}) => (await trail.read(query)).records };
}

it('counts all failures from any number of addresses in a bounded number of records', async () => {
  const { trail, logged, records } = trailFixture();
  for (let index = 0; index < 5000; index++)
    trail.count('anonymous', { ...EVENT, user: `user${index % 200}`, address: `2001:db8::${index}`, result: 'failed' });
  const total = async () => (await records()).reduce((sum, { count }) => sum + count, 0);
  await expect.poll(total).toBe(5000);
  await trail.close();
  await expect.poll(total).toBe(5000);
  expect(logged.length).toBeLessThanOrEqual(82);
  expect(logged.at(-1)).toMatchObject({ address: '*', user: '*', action: 'signIn' });
});

it('does not let one address hide the first failure of another', () => {
  const { trail, logged } = trailFixture();
  for (let index = 0; index < 100; index++) trail.count('anonymous', { ...EVENT, address: '::1', action: `${index}` });
  trail.count('anonymous', { ...EVENT, address: '::2' });
  expect(logged.at(-1)).toMatchObject({ address: '::2' });
});

it("discards old records within a class, and keeps an administrator's", async () => {
  const { trail, records } = trailFixture(300);
  trail.record('administrator', { ...EVENT, user: 'alice' });
  for (const user of ['operator', 'viewer', 'host', 'anonymous'] as const) {
    for (let index = 0; index < 10; index++) {
      trail.record(user, { ...EVENT, user });
      await records();
    }
    expect((await records({ user })).length).toBeLessThan(10);
  }
  expect(await records({ user: 'alice' })).toHaveLength(1);
  expect(await records({ since: '2999-01-01T00:00:00Z' })).toEqual([]);
  expect(await records({ until: '1999-01-01T00:00:00Z' })).toEqual([]);
});

it('removes control characters, and continues after a torn record', async () => {
  const { trail, records, logged, directory } = trailFixture();
  appendFileSync(join(directory, 'operator.jsonl'), '{}\n{"id":"torn');
  trail.record('operator', { ...EVENT, user: 'a\nb\u001b[2J', object: { name: 'c\u202ed\u009b' } });
  await expect.poll(records).toMatchObject([{ user: 'a b [2J', object: { name: 'c d' } }]);
  expect(logged).toMatchObject([{ user: 'a b [2J', object_name: 'c d' }]);
});

it('follows no planted link, and logs and warns until the file is writable again', async () => {
  const { trail, logged, directory } = trailFixture();
  const [file, victim] = [join(directory, 'operator.jsonl'), join(directory, 'victim')];
  appendFileSync(victim, '');
  symlinkSync(victim, file);
  await trail.begin('operator', EVENT);
  await expect.poll(() => trail.problems()).toMatchObject([{ code: 'NYX_API_AUDIT_NOT_STORED' }]);
  expect([logged.length, readFileSync(victim, 'utf8')]).toEqual([1, '']);
  rmSync(file);
  await expect.poll(() => trail.problems()).toEqual([]);
});
