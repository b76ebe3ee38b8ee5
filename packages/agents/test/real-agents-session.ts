/**
 * Runs agents from Debian's resource-agents package through their lifecycle in private namespaces, and prints the
 * result of each action as a JSON line. `real-agents.test.ts` starts this program with `unshare`.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NyxError, silentLog } from '@nyx/foundation';
import { createAgents, type OperationResult } from '../src/index.ts';
import { clocks, until } from './agent-fixture.ts';
import { separateFromHost } from './own-namespaces.ts';

const [directory = '', controlGroup = ''] = process.argv.slice(2);
// The test's user namespace maps only root, so the nginx workers must run as root.
const NGINX_CONFIGURATION = `
user root;
worker_processes 2;
pid ${directory}/nginx.pid;
error_log ${directory}/error.log;
events {}
http { access_log off; server { listen 127.0.0.1:8099; location / { return 200 "served\\n"; } } }
`;
const MONITOR_INTERVAL_MS = 10_000;

const run = (file: string, ...args: string[]): string => execFileSync(file, args, { encoding: 'utf8' });
const print = (name: string, value: unknown): boolean => process.stdout.write(`${JSON.stringify([name, value])}\n`);

// The Filesystem script requires modprobe even if it needs no module, and not every host has it.
const programs = join(directory, 'programs');
mkdirSync(programs);
writeFileSync(join(programs, 'modprobe'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
process.env.PATH = `${process.env.PATH}:${programs}`;

separateFromHost();
run('ip', 'link', 'add', 'service0', 'type', 'veth', 'peer', 'name', 'service1');
for (const link of ['service0', 'service1']) run('ip', 'link', 'set', link, 'up');
for (const name of ['source', 'target']) mkdirSync(join(directory, name));
writeFileSync(join(directory, 'nginx.conf'), NGINX_CONFIGURATION);

const { executor, catalogue, close } = createAgents({
  runDirectory: join(directory, 'run'),
  controlGroup,
  log: silentLog,
  ...clocks,
});

let serial = 0;
async function operate(
  type: string,
  action: string,
  parameters: Record<string, string>,
  checkLevel?: number,
): Promise<OperationResult> {
  const result = await executor.execute({
    operationId: `operation-${serial++}`,
    resource: `res_${type}`,
    agent: `ocf:heartbeat:${type}`,
    action,
    intervalMs: 0,
    timeoutMs: 60_000,
    parameters,
    node: { name: 'alpha', id: 1 },
    ...(checkLevel === undefined ? {} : { checkLevel }),
  });
  const { status, exitCode, exitReason } = result;
  print(`${type} ${action}`, status === 'done' ? exitCode : `${status}: ${exitReason}`);
  return result;
}

async function lifecycle(
  type: string,
  parameters: Record<string, string>,
  whileStarted: () => Promise<void>,
): Promise<void> {
  for (const action of ['monitor', 'start', 'start', 'monitor']) await operate(type, action, parameters);
  await whileStarted();
  for (const action of ['stop', 'stop', 'monitor']) await operate(type, action, parameters);
}

/** Kills the resource outside the cluster after its first recurring monitor, and prints how the failure is detected. */
async function deathOf(
  type: string,
  parameters: Record<string, string>,
  end: () => void | Promise<void>,
): Promise<void> {
  const died = Promise.withResolvers<string>();
  const forget = executor.onRecurringReport(({ cause, trigger, result }) => {
    if (cause === 'first') {
      print(`${type} detection`, executor.deathDetection(`res_${type}`).by);
      void end();
    } else died.resolve(`${trigger} ${result.exitCode}`);
  });
  executor.scheduleRecurring({
    operationId: `recurring ${type}`,
    resource: `res_${type}`,
    agent: `ocf:heartbeat:${type}`,
    action: 'monitor',
    intervalMs: MONITOR_INTERVAL_MS,
    timeoutMs: 60_000,
    parameters,
    node: { name: 'alpha', id: 1 },
  });
  print(`${type} death`, await died.promise);
  forget();
}

const address = { ip: '192.0.2.10', cidr_netmask: '24', nic: 'service0' };
await lifecycle('IPaddr2', address, async () => {
  print('address', run('ip', '-o', '-4', 'address', 'show', 'dev', 'service0').includes('192.0.2.10/24'));
  await deathOf('IPaddr2', address, () => void run('ip', 'address', 'delete', '192.0.2.10/24', 'dev', 'service0'));
});

// The script fails to stop a route whose interface has disappeared.
await lifecycle('Route', { destination: '198.51.100.0/24', device: 'service0' }, async () => {
  run('ip', 'link', 'delete', 'service0');
});

const filesystem = {
  device: join(directory, 'source'),
  directory: join(directory, 'target'),
  fstype: 'none',
  options: 'bind',
};
await lifecycle('Filesystem', filesystem, async () => {
  print('mounted', readFileSync('/proc/self/mounts', 'utf8').includes(` ${directory}/target `));
  await operate('Filesystem', 'monitor', filesystem, 20);
  await deathOf('Filesystem', filesystem, () => void run('umount', join(directory, 'target')));
});

/** Returns the pids of the nginx master and its workers, once all are running. */
async function nginxProcesses(): Promise<number[]> {
  const master = readFileSync(join(directory, 'nginx.pid'), 'latin1').trim();
  const workers = (): string[] => readFileSync(`/proc/${master}/task/${master}/children`, 'latin1').trim().split(' ');
  await until('both workers are up', () => workers().length === 2);
  return [master, ...workers()].map(Number);
}

const nginx = { configfile: join(directory, 'nginx.conf') };
await lifecycle('nginx', nginx, async () => {
  const answer = await fetch('http://127.0.0.1:8099/');
  print('page', await answer.text());
  await deathOf('nginx', nginx, async () => {
    for (const pid of await nginxProcesses()) process.kill(pid, 'SIGKILL');
  });
});

const unreadable: string[] = [];
for (const agent of await catalogue.listResourceAgents()) {
  const metadata = await catalogue.metadata(agent);
  if (metadata instanceof NyxError) unreadable.push(`${agent}: ${metadata.message}`);
}
print('agents without metadata', unreadable);
await close();
