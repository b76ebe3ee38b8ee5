/** Tests the registry through the client library, on real rings. */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { RegistryChange, RegistryWatch } from '../src/client/index.ts';
import { RingFixture } from './real-rings.ts';

let fixture: RingFixture;
beforeEach(() => {
  fixture = new RingFixture(2);
});
afterEach(() => fixture.close());

const times = <Value>(count: number, call: (index: number) => Promise<Value>) =>
  Promise.all(Array.from({ length: count }, (_, index) => call(index)));

async function firstChange(watch: RegistryWatch, isWanted = (_change: RegistryChange) => true) {
  for await (const { changes } of watch) if (changes.some(isWanted)) return changes.find(isWanted);
  return undefined;
}

test('watchers see members, the configuration and statistics change', async () => {
  const one = await fixture.start(0);
  const { registry } = await one.client();
  const member = await registry.watch('runtime.members.node-2.state');
  const link = await registry.watch('stats.links.node-2.0.state');
  const config = await registry.watch('config.');
  await fixture.start(1);
  expect(await firstChange(member, (change) => change.new?.value === 'joined')).toMatchObject({ kind: 'changed' });
  expect(await firstChange(link)).toMatchObject({ old: { value: 'down' }, new: { value: 'up' } });
  await one.ring.changeNodes(one.options.nodes.slice(0, 1), { twoNode: false, waitForAll: false });
  expect(await firstChange(config)).toMatchObject({ kind: 'deleted', key: 'config.nodes.node-2.id', new: null });
});

test('every documented key exists', async () => {
  const { registry } = await (await fixture.start(0)).client();
  await fixture.start(1);
  const page = readFileSync(new URL('../../../docs/reference/registry.md', import.meta.url), 'utf8');
  const keys = [...page.matchAll(/^\| `.*\| `((?:config|runtime|stats)\.[^`]+)`/gm)].map(([, key = '']) =>
    key.replace('NODE', 'node-2'),
  );
  expect(keys.length).toBeGreaterThan(20);
  await expect.poll(async () => (await registry.list()).map(({ key }) => key)).toEqual(expect.arrayContaining(keys));
});

test('no entry contains the cluster key', async () => {
  const key = randomBytes(32);
  const { registry } = await (await fixture.start(0, { keys: [key] })).client();
  const entries = await registry.list();
  for (const form of [key.toString('hex'), key.toString('base64'), key.toString('base64url'), key.join()]) {
    expect(entries.map(({ value }) => value).join()).not.toContain(form);
  }
  expect(entries.filter((entry) => /^config\..*key/.test(entry.key))).toEqual([]);
});

test('a list of many pages is complete, and a watcher that did not read is told what it missed', async () => {
  const { registry } = await (await fixture.start(0)).client();
  const watch = await registry.watch('app.');
  const entries = await times(100, (index) => registry.set(`app.${999 - index}`, 'str', 'x'.repeat(4096)));
  expect(await registry.list('app.')).toEqual(entries.map(({ changed: _, ...entry }) => entry).toReversed());
  const { value } = await watch[Symbol.asyncIterator]().next();
  expect([value.missed, value.changes.length]).toEqual([63, 37]);
});

test('another client is served in the middle of a burst of requests, and no request is lost', async () => {
  const one = await fixture.start(0);
  const [{ registry }, other] = [await one.client(), await one.client()];
  await registry.set('a.n', 'u32', 0);
  const first = registry.increment('a.n');
  const burst = times(1000, () => registry.increment('a.n'));
  await first;
  expect((await other.registry.get('a.n')).value).toBeLessThan(1000);
  expect((await burst).map(({ value }) => value)).toEqual(Array.from({ length: 1000 }, (_, index) => index + 2));
});

test('a watch is released when it or its connection closes, and throws when the ring stops', async () => {
  const one = await fixture.start(0);
  for (let round = 0; round < 3; round += 1) {
    const client = await one.client();
    const closed = await client.registry.watch('app.');
    const reading = firstChange(closed);
    closed.close();
    expect(await reading).toBeUndefined();
    await times(64, () => client.registry.watch());
    client.close();
    await expect.poll(() => one.ring.status().statistics.clients).toEqual([]);
  }
  const watch = await (await one.client()).registry.watch('app.');
  await one.ring.close();
  await expect(firstChange(watch)).rejects.toMatchObject({ code: 'NYX_RING_CONNECTION_LOST' });
});
