/** Tests `read-status`, which implements `nyxctl status --json` without starting Node. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const PROGRAM = fileURLToPath(new URL('../programs/read-status', import.meta.url));

/** Returns the program's output when the API responds with `answer`. With `null`, no server is listening. */
async function printed(answer: RequestListener | null): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-status-'));
  const socket = join(directory, 'api.sock');
  const server = createServer(answer ?? undefined);
  if (answer) await new Promise<void>((listening) => server.listen(socket, listening));
  try {
    return (await promisify(execFile)(PROGRAM, [socket, '/bin/echo', 'nyxctl', 'status', '--json'])).stdout;
  } finally {
    server.close();
    rmSync(directory, { recursive: true });
  }
}

const answering =
  (status: number, text: string): RequestListener =>
  ({ method, url }, response) => {
    const isAsked = method === 'GET' && url === '/api/v1/status';
    response.writeHead(isAsked ? status : 404, { 'content-length': Buffer.byteLength(text) }).end(text);
  };

it('prints the status as nyxctl does', async () => {
  const status = {
    cluster: 'nyx',
    words: ['a "quoted" \\ word, {with}: all [of] it', 'zwölf\n\u2028', ''],
    nested: { none: null, numbers: [1.5, -2e21, 0], isEmpty: [{}, [], [[]], { a: {} }] },
    settled: true,
  };
  expect(await printed(answering(200, JSON.stringify(status)))).toBe(`${JSON.stringify(status, null, 2)}\n`);
});

it.each([
  ['no server is listening', null],
  ['the API returns an error', answering(503, '{}')],
  [
    'the response is truncated',
    (_: unknown, response: Parameters<RequestListener>[1]) => {
      response.writeHead(200, { 'content-length': 100 }).write('{"cluster":', () => response.destroy());
    },
  ],
] as const)('falls back to nyxctl if %s', async (_, answer) => {
  expect(await printed(answer)).toBe('nyxctl status --json\n');
});

it('leaves no alarm pending for nyxctl', async () => {
  const { stdout } = await promisify(execFile)(PROGRAM, ['/nonexistent', '/usr/bin/perl', '-e', 'print alarm 0']);
  expect(stdout).toBe('0');
});
