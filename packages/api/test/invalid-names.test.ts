/** Tests that an invalid name is explained in words. */
import { expect, it } from 'vitest';
import { localApi } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

it.each([
  ['PUT', 'users/a%20b', { role: 'viewer', password: 'correct horse' }, 'letter or digit'],
  ['PUT', `users/${'a'.repeat(65)}`, { role: 'viewer', password: 'correct horse' }, 'at most 64'],
  ['POST', 'tokens', { name: '-ci', role: 'viewer' }, 'letter or digit'],
  ['PUT', 'secrets/1st', { value: 'hidden' }, 'letter or underscore'],
] as const)('%s %s gives the rule for names', async (method, path, payload, rule) => {
  const api = await localApi(new ScriptedCluster());
  const problem = (await api.inject({ method, url: `/api/v1/${path}`, payload })).json();
  expect(problem).toMatchObject({ status: 400, detail: 'The name is invalid.', remedy: expect.stringContaining(rule) });
});
