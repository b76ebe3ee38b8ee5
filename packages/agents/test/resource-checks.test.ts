/** Tests that a check gives way to an operation, and that a unit's monitor waits for its page. */
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { expect, it, onTestFinished } from 'vitest';
import type { OperationRequest } from '../src/contract.ts';
import { withoutRun } from '../src/io/agent-class.ts';
import { createAgents } from '../src/io/create-agents.ts';
import { withPageMonitor } from '../src/io/page-monitor.ts';

const clock = { nowMs: () => performance.now() };
const REQUEST: OperationRequest = {
  ...{ operationId: 'one', resource: 'web', agent: 'systemd:web', action: 'monitor', parameters: {} },
  ...{ intervalMs: 10_000, timeoutMs: 60_000, node: { name: 'one', id: 1 } },
};

it('an operation on any resource kills a check, which then has no result', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-checks-'));
  const agents = createAgents({ runDirectory: directory, clock, wallClock: { epochMs: Date.now }, log: silentLog });
  onTestFinished(() => agents.close().then(() => rmSync(directory, { recursive: true })));
  const [httpd, pidFile] = [join(directory, 'nginx'), join(directory, 'pid')];
  writeFileSync(httpd, `#!/bin/sh\necho $$ >${pidFile}.new; mv ${pidFile}.new ${pidFile}; exec sleep infinity`, {
    mode: 0o755,
  });
  const resource = { id: 'page', agent: 'ocf:heartbeat:nginx', parameters: { httpd }, mayBeProvided: false };
  const checked = agents.checks.check([resource], []);
  await expect.poll(() => existsSync(pidFile)).toBe(true);
  await agents.executor.execute({ ...REQUEST, agent: 'ocf:nobody:missing', action: 'start', intervalMs: 0 });
  expect(await checked).toBeNull();
  expect(existsSync(`/proc/${readFileSync(pidFile, 'utf8').trim()}`)).toBe(false);
});

/** `exitCodes` are those of the unit's own operations, of which the last repeats. The server drops `dropped` requests first. */
async function outcomeOf(request: Partial<OperationRequest>, exitCodes: number[], dropped: number | 'hangs') {
  let count = 0;
  const server = createServer(({ socket }, response) => {
    if (dropped === 'hangs') return;
    count += 1;
    if (count <= dropped) socket.destroy();
    else response.writeHead(503).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const run = () => {
    const exitCode = (exitCodes.length > 1 ? exitCodes.shift() : exitCodes[0]) ?? 0;
    return { outcome: Promise.resolve({ ...withoutRun('done', ''), exitCode }), cancel() {} };
  };
  const monitorUrl = () => `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return withPageMonitor({ run }, clock).run({ ...REQUEST, monitorUrl, ...request }).outcome;
}

it.each<[string, Partial<OperationRequest>, number[], number | 'hangs', number]>([
  ['any status is a response', {}, [0], 0, 0],
  ['a start waits for a server that is not ready', { action: 'start', intervalMs: 0 }, [0], 3, 0],
  ['a server that hangs fails the monitor', { timeoutMs: 500 }, [0], 'hangs', 1],
  ['a crash during the wait is reported as such', {}, [0, 7], 1, 7],
  ['a probe requests nothing', { intervalMs: 0 }, [0], 'hangs', 0],
  ['a stop requests nothing', { action: 'stop', intervalMs: 0 }, [0], 'hangs', 0],
])('with a monitor-url, %s', async (_, request, exitCodes, dropped, exitCode) => {
  expect(await outcomeOf(request, exitCodes, dropped)).toMatchObject({ status: 'done', exitCode });
});
