import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { serviceAddress, watchService } from './index.ts';

test('accepts only HTTP URLs and TCP addresses with a port', () => {
  expect(serviceAddress('http://192.168.2.235/')?.href).toBe('http://192.168.2.235/');
  expect(serviceAddress('tcp://[fd00::1]:5432')?.port).toBe('5432');
  for (const text of ['192.168.2.235', 'tcp://192.168.2.235', 'ftp://a/', 'http://'])
    expect(serviceAddress(text)).toBeNull();
});

test('reports when the responses cease and when they resume, each once', async () => {
  let status = 200;
  const server = createServer((_, answer) => answer.writeHead(status).end()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const changes: boolean[] = [];
  const watch = watchService(new URL(`http://127.0.0.1:${port}/`), 20, (isAnswered) => changes.push(isAnswered));
  onTestFinished(() => void watch.end());
  for (const next of [200, 503, 200]) {
    status = next;
    await expect.poll(() => changes.at(-1), { timeout: 20_000 }).toBe(next === 200);
  }
  expect(changes.filter((each, index) => each === changes[index - 1])).toEqual([]);
});
