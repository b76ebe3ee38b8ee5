/**
 * Tests, over real sockets, a read-only caller that sends endless queries, or queries about the
 * host's files.
 */

import type { CheckScope } from '@nyx/contract';
import { QueryWorker } from '@nyx/crm/query-worker';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { queryHandlers } from '../../crm/src/query-worker/query-handlers.ts';
import { createApiClient } from '../src/client/index.ts';
import { type ApiFixture, apiFixture } from './fixtures.ts';

/** A query worker for which checking the file `/endless` never returns. */
const PROGRAM = new URL('../../crm/test/query-worker/worker-program.ts', import.meta.url);
const ENDLESS =
  'cluster: nyx\nkey-file: /endless\nnodes:\n  a: { id: 1, links: [10.0.0.1] }\n  b: { id: 2, links: [10.0.0.2] }\nfencing: unfenced\n';

let fixture: ApiFixture;
let queryWorker: QueryWorker;
let asked: number;
beforeEach(() => {
  fixture = apiFixture();
  queryWorker = new QueryWorker(PROGRAM);
  asked = 0;
  fixture.service.checkConfiguration = (text, origin, caller) => {
    asked += 1;
    return queryWorker.ask(caller, 'check', () => [text, origin, {}]);
  };
});
afterEach(async () => {
  queryWorker.close();
  await fixture.remove();
});

async function callers() {
  const { fingerprint, address } = (await fixture.start()).certificate();
  const local = createApiClient({ socketPath: fixture.socketPath });
  const { token } = await local.createToken('reader', 'viewer');
  const reader = createApiClient({ url: `https://${address}`, token, fingerprint: fingerprint ?? '' });
  return { local, reader };
}

it('endless queries from a read-only user do not block the manager', async () => {
  const { local, reader } = await callers();
  let underWay = 3;
  const hostile = Array.from({ length: underWay }, () =>
    reader.checkConfiguration(ENDLESS, 'x').catch((error: { readonly code: string }) => {
      underWay -= 1;
      return error.code;
    }),
  );
  await expect.poll(() => asked, { timeout: 20_000 }).toBe(3);
  for (let count = 0; count < 20; count++) await local.status();
  expect(underWay).toBe(3);
  queryWorker.close();
  expect(new Set(await Promise.all(hostile))).toEqual(new Set(['NYX_CLUSTER_NOT_READY']));
});

it("a read-only user cannot probe the host's files through a configuration check", async () => {
  const { check } = queryHandlers({ files: { inspect: () => null } });
  fixture.service.checkConfiguration = async (text, origin, _caller, scope?: CheckScope) =>
    check(text, origin, {}, scope);
  const { local, reader } = await callers();
  const document = ENDLESS.replace('/endless', '/root/diary');
  for (const client of [local, reader]) {
    const answer = await client.checkConfiguration(document, 'x');
    expect(JSON.stringify(answer).includes('KEY_FILE_MISSING')).toBe(client === local);
  }
});
