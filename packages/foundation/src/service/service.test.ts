import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { serviceAddress, watchService } from './index.ts';

test('accepts only HTTP URLs and TCP addresses with a port', () => {
  expect(serviceAddress('http://192.168.2.235/')?.href).toBe('http://192.168.2.235/');
  expect(serviceAddress('tcp://[fd00::1]:5432')?.port).toBe('5432');
  for (const text of ['192.168.2.235', 'tcp://192.168.2.235', 'ftp://a/', 'http://'])
    expect(serviceAddress(text)).toBeNull();
});

test('reports a gap when the next response arrives, but not before the first response', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const server = createServer((_, answer) => {
    const isStarting = nowMs < 300;
    if (isStarting) nowMs += 100;
    answer.writeHead(isStarting ? 503 : 200).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const silences: number[] = [];
  const watch = watchService(new URL(`http://127.0.0.1:${port}/`), 10, (ms) => silences.push(ms));
  await watch.nextAnswer();
  expect([nowMs, silences]).toEqual([300, []]);
  nowMs += 1000;
  await watch.nextAnswer();
  server.close();
  expect([watch.end(), silences]).toEqual([1000, [1000]]);
});
