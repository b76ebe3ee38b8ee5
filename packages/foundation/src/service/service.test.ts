import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { serviceAddress, watchService } from './index.ts';

async function serve(port: number): Promise<Server> {
  const server = createServer((_, answer) => answer.end('here')).listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

test('what can be asked is a page or a port', () => {
  expect(serviceAddress('http://192.168.2.235/')?.href).toBe('http://192.168.2.235/');
  expect(serviceAddress('tcp://[fd00::1]:5432')?.port).toBe('5432');
  for (const text of ['192.168.2.235', 'tcp://192.168.2.235', 'ftp://a/', 'http://'])
    expect(serviceAddress(text)).toBeNull();
});

test('the time without an answer is told with the next answer, and none before the first', async () => {
  const silences: number[] = [];
  const first = await serve(0);
  const { port } = first.address() as AddressInfo;
  const watch = watchService(new URL(`http://127.0.0.1:${port}/`), 10, (ms) => silences.push(ms));
  await watch.nextAnswer();
  expect(silences).toEqual([]);
  first.close();
  await once(first, 'close');
  const closedMs = performance.now();
  // Long enough that some questions have met nobody.
  while (performance.now() - closedMs < 100) await new Promise(setImmediate);
  const second = await serve(port);
  await watch.nextAnswer();
  second.close();
  expect(watch.end()).toBeGreaterThanOrEqual(100);
  expect(Math.max(...silences)).toBeGreaterThanOrEqual(100);
});
