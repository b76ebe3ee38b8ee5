/**
 * Tests, over real sockets, a read-only caller that sends endless queries, too many queries, or queries about the
 * host's files.
 */

import type { FileAccess } from '@nyx/crm/contract';
import { QueryWorker } from '@nyx/crm/query-worker';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { queryHandlers } from '../../crm/src/query-worker/query-handlers.ts';
import { createApiClient } from '../src/client/index.ts';
import { type ApiBed, apiBed } from './fixtures.ts';
import { scriptedEquipment } from './scripted-equipment.ts';

/** A query worker for which checking the file `/endless` never returns. */
const PROGRAM = new URL('../../crm/test/query-worker/worker-program.ts', import.meta.url);
const ENDLESS =
  'cluster: nyx\nkey: /endless\nnodes:\n  a: { id: 1, links: [10.0.0.1] }\n  b: { id: 2, links: [10.0.0.2] }\nfencing: unfenced\n';

let bed: ApiBed;
let queryWorker: QueryWorker;
let asked: number;
beforeEach(() => {
  bed = apiBed();
  queryWorker = new QueryWorker(PROGRAM);
  asked = 0;
  bed.service.checkConfiguration = (text, origin, caller) => {
    asked += 1;
    return queryWorker.ask(caller, 'check', () => [text, origin, null]);
  };
});
afterEach(async () => {
  queryWorker.close();
  await bed.remove();
});

async function callers(change: Parameters<ApiBed['start']>[0] = {}) {
  const { fingerprint, address } = (await bed.start(change)).certificate();
  const local = createApiClient({ socketPath: bed.socketPath });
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

it("a read-only user cannot probe the host's files through a configuration check or plan", async () => {
  const { check } = queryHandlers({ files: { inspect: () => null } });
  bed.service.checkConfiguration = async (text, origin, _caller, sight?: FileAccess) =>
    check(text, origin, null, sight);
  bed.service.planConfiguration = async ({ document, origin }, _caller?: string, sight?: FileAccess) => ({
    version: 1,
    check: check(document, origin, null, sight),
    refusal: null,
    consequences: null,
  });
  const { local, reader } = await callers();
  const document = ENDLESS.replace('/endless', '/root/diary');
  for (const client of [local, reader]) {
    const answers = [
      await client.checkConfiguration(document, 'x'),
      await client.planConfiguration({ document, origin: 'x' }),
    ];
    for (const answer of answers) expect(JSON.stringify(answer).includes('KEY_FILE_MISSING')).toBe(client === local);
  }
});

it('a read-only user is limited to eight concurrent agent queries, without blocking other users', async () => {
  const slow = Promise.withResolvers<void>();
  const agents = () => {
    asked += 1;
    return slow.promise.then(scriptedEquipment.agents);
  };
  const { local, reader } = await callers({ equipment: { ...scriptedEquipment, agents } });
  const open = Array.from({ length: 8 }, () => reader.agents());
  await expect.poll(() => asked, { timeout: 20_000 }).toBe(8);
  await expect(reader.manualOf('lsb:web')).rejects.toMatchObject({ code: 'NYX_CLUSTER_TOO_MANY_QUERIES' });
  expect(await local.manualOf('lsb:web')).toMatchObject({ agent: 'lsb:web' });
  slow.resolve();
  await Promise.all(open);
  expect(await reader.manualOf('lsb:web')).toMatchObject({ agent: 'lsb:web' });
});
