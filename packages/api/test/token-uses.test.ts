/** Tests that the listing of tokens shows their last use on any node, and that the audit trail names an ended token. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeTokenUses } from '@nyx/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import type { StartApiOptions } from '../src/index.ts';
import { TokenUses } from '../src/storage/token-uses.ts';
import { apiFixture } from './fixtures.ts';

async function started(options: Partial<StartApiOptions> = {}) {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  const clock = { nowMs: Date.now() };
  const start = () => fixture.start({ wallClock: { epochMs: () => clock.nowMs }, ...options });
  const api = await start();
  const root = createApiClient({ socketPath: fixture.socketPath, user: 'root' });
  const { token, createdAt } = await root.createToken('monitoring', 'viewer', { expiresIn: '1d' });
  const { address, fingerprint } = await root.certificate();
  const remote = createApiClient({ url: `https://${address}`, token, fingerprint: fingerprint ?? '' });
  const lastUse = async () => (await root.tokens()).tokens[0]?.lastUsedAt;
  return { fixture, clock, start, api, root, remote, createdAt, lastUse };
}

const iso = (ms: number): string => new Date(ms).toISOString();

it('lists the last use without a command to the cluster, and keeps it through a restart', async () => {
  const { fixture, clock, start, api, remote, lastUse } = await started();
  expect(await lastUse()).toBeNull();
  const submit = vi.spyOn(fixture.service, 'submit');
  for (const _ of [1, 2]) {
    clock.nowMs += 5000;
    await remote.nodes();
    expect(await lastUse()).toBe(iso(clock.nowMs));
  }
  expect(submit).not.toHaveBeenCalled();
  await api.close();
  await start();
  expect(await lastUse()).toBe(iso(clock.nowMs));
});

it('writes the first use at once, and the later ones together', async () => {
  const { users } = (await started({})).fixture.service;
  const write = vi.fn(async () => {});
  const uses = new TokenUses(users, [], write);
  write.mockClear();
  for (let ms = 0; ms < 1000; ms++) for (const token of users.grants().tokens) uses.note(token, iso(ms));
  expect(write).toHaveBeenCalledTimes(1);
  await uses.close();
  expect(write.mock.calls.slice(1)).toMatchObject([[[{ lastUsed: iso(999) }]]]);
});

it("keeps a peer's later use while that peer is silent, and ignores an earlier token of the same name", async () => {
  let answers = new Map<number, NodeTokenUses>();
  const { clock, root, createdAt, lastUse } = await started({ shareTokenUses: async () => async () => answers });
  const use = { name: 'monitoring', created: createdAt, lastUsed: iso(clock.nowMs + 1000) };
  answers = new Map([[2, { uses: [use, { ...use, created: iso(0), lastUsed: iso(clock.nowMs + 2000) }] }]]);
  expect(await root.tokens()).toMatchObject({ tokens: [{ lastUsedAt: use.lastUsed }], missingNodes: [] });
  answers = new Map();
  expect([await lastUse(), (await root.tokens()).missingNodes]).toEqual([use.lastUsed, ['nyx-secondary']]);
});

it.each(['revoked', 'expired'])('names a token in the audit trail that was %s before its first use', async (end) => {
  const { clock, root, remote, lastUse } = await started();
  if (end === 'revoked') await root.revokeToken('monitoring');
  else clock.nowMs += 2 * 86_400_000;
  await expect(remote.nodes()).rejects.toMatchObject({ code: 'NYX_API_UNAUTHENTICATED' });
  expect((await root.audit.list({ failed: true })).records).toMatchObject([
    { user: 'hacluster', credential: { kind: 'token', id: 'monitoring' }, result: 'NYX_API_UNAUTHENTICATED' },
  ]);
  expect(await lastUse()).toBeFalsy();
});

it('leaves a file of a newer format unchanged', async () => {
  const { fixture, start, api, root } = await started();
  await api.close();
  const path = join(fixture.directory, 'lib', 'token-uses.json');
  writeFileSync(path, '{"formatVersion":2}');
  const next = await start();
  await root.createToken('another', 'viewer');
  await next.close();
  expect(readFileSync(path, 'utf8')).toBe('{"formatVersion":2}');
});
