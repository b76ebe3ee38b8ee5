import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { ResponseReport } from '../response-tracker.ts';
import { serviceAddress, type WatchOptions, watchService } from './index.ts';

test('accepts only HTTP URLs and TCP addresses with a port', () => {
  expect(serviceAddress('http://192.168.2.235/')?.href).toBe('http://192.168.2.235/');
  expect(serviceAddress('tcp://[fd00::1]:5432')?.port).toBe('5432');
  for (const text of ['192.168.2.235', 'tcp://192.168.2.235', 'ftp://a/', 'http://'])
    expect(serviceAddress(text)).toBeNull();
});

const DEADLINE = { timeout: 20_000 };

/** Polls a server at `origin`. It does not answer while `status` is `null`. */
async function watched(origin: string, options: WatchOptions = {}) {
  const site = { status: 200 as number | null, requests: 0, reports: [] as ResponseReport[] };
  const server = createServer((_, answer) => {
    site.requests += 1;
    if (site.status !== null) answer.writeHead(site.status).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = new URL(`${origin}:${(server.address() as AddressInfo).port}`);
  const watch = watchService(url, 20, { ...options, onChange: (report) => site.reports.push(report) });
  onTestFinished(() => {
    watch.end();
    server.close().closeAllConnections();
  });
  const until = (expected: Partial<ResponseReport>) =>
    expect.poll(() => site.reports.at(-1), DEADLINE).toMatchObject(expected);
  return { site, server, until };
}

test('reports why the responses cease, and when they resume', async () => {
  const { site, until } = await watched('http://127.0.0.1', { isExpected: (status) => status === 200 });
  for (const [status, failure] of [
    [403, 'the server answered with status 403'],
    [null, 'the request timed out'],
  ] as const) {
    site.status = status;
    await until({ isAnswered: false, failure });
    site.status = 200;
    await until({ isAnswered: true });
  }
});

test.each(['http://localhost', 'tcp://localhost', 'tcp://127.0.0.1'])('reports a refusal by %s', async (origin) => {
  const { server, until } = await watched(origin, { resolve: async () => [{ address: '127.0.0.1', family: 4 }] });
  await until({ isAnswered: true });
  server.close();
  await until({ isAnswered: false, failure: 'the connection was refused' });
});

test('a name that cannot be resolved is no result about the service', async () => {
  const { until } = await watched('http://www.test', { resolve: () => Promise.reject({ code: 'EAI_AGAIN' }) });
  await until({ isAnswered: null, lookupError: 'cannot resolve www.test (EAI_AGAIN)' });
});

test('uses the last address while a lookup hangs, and no probe begins another lookup', async () => {
  const hung = Promise.withResolvers<void>();
  onTestFinished(() => hung.resolve());
  let lookups = 0;
  const resolve = async () => {
    if (++lookups > 1) await hung.promise;
    return [{ address: '127.0.0.1', family: 4 }];
  };
  const { site, until } = await watched('http://www.test', { resolve });
  site.status = 503;
  await expect.poll(() => lookups, DEADLINE).toBe(2);
  await watched('http://other.test', { resolve });
  Object.assign(site, { status: 200, requests: 0 });
  await until({ isAnswered: true, lookupError: null });
  await expect.poll(() => site.requests, DEADLINE).toBeGreaterThan(10);
  expect(lookups).toBe(2);
});
