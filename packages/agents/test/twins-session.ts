/**
 * Runs the table of behaviours through the agents' scripts and through what is built in for them, inside namespaces of its own, and prints a line of
 * JSON for each row. Started by `twins.test.ts` with `unshare`.
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { createAgents } from '../src/index.ts';
import { clocks, until } from './agent-bed.ts';
import { BEHAVIOURS, type Behaviour } from './behaviours.ts';
import { showOwnInterfaces } from './own-namespaces.ts';

const [directory = '', controlGroup = '', only = ''] = process.argv.slice(2);
const TIMEOUT_MS = 120_000;

const neighbour = spawn('unshare', ['--net', 'sleep', 'infinity'], { stdio: 'ignore' });
const variables = { BED: directory, PEER: `/proc/${neighbour.pid}/ns/net` };
const environment = { ...process.env, ...variables };
const shell = (script: string): string =>
  execFileSync('sh', ['-c', script], { encoding: 'utf8', env: environment, stdio: ['ignore', 'pipe', 'ignore'] });

// Filesystem looks for modprobe even where it needs no module, and not every host has it.
mkdirSync(join(directory, 'programs'));
writeFileSync(join(directory, 'programs', 'modprobe'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
process.env.PATH = `${process.env.PATH}:${join(directory, 'programs')}`;

const configuration = (name: string, more = ''): void =>
  // The one user of a user namespace is root: there is no other for the workers to become.
  writeFileSync(
    join(directory, `${name}.conf`),
    `user root;\nworker_processes 1;\npid ${directory}/${name}.pid;\nerror_log ${directory}/error.log;\n${more}
events {}\nhttp { access_log off; server { listen 127.0.0.1:8099; } }\n`,
  );
configuration('nginx');
configuration('rival');
writeFileSync(join(directory, 'including.conf'), `include ${directory}/ngin*.conf;\n`);
configuration('broken', 'nonsense on;');
mkdirSync(join(directory, 'source'));
mkdirSync(join(directory, 'target'));
writeFileSync(join(directory, 'file'), '');
symlinkSync(join(directory, 'target'), join(directory, 'link'));

shell('mount -t tmpfs tmpfs /run; ip link set lo up');
showOwnInterfaces();

/** A network with two interfaces of this host, and another host on the first. */
async function connect(): Promise<void> {
  shell(`ip link add service0 type veth peer name peer0; ip link add other0 type veth peer name other1`);
  await until('the other host is there', () => {
    try {
      shell('ip link set peer0 netns $PEER');
      return true;
    } catch {
      return false;
    }
  });
  shell(`for each in service0 other0 other1; do ip link set $each up; done
    ip address add 192.0.2.1/24 dev service0; ip address add 2001:db8::1/64 dev service0 nodad
    nsenter --net=$PEER sh -c 'ip link set peer0 up
      ip address add 192.0.2.77/24 dev peer0; ip address add 2001:db8::77/64 dev peer0 nodad'`);
}

const { executor, close } = createAgents({
  runDirectory: join(directory, 'run'),
  controlGroup,
  log: silentLog,
  ...clocks,
});
let serial = 0;

const filledIn = (parameters: Behaviour['parameters']): Record<string, string> =>
  Object.fromEntries(Object.entries(parameters).map(([name, value]) => [name, value.replace('$BED', directory)]));

/** Runs a row; `isBuiltIn` says who does the next action. */
async function run(
  { agent, parameters, steps, look }: Behaviour,
  isBuiltIn: (index: number) => boolean,
): Promise<object> {
  await connect();
  const [exitCodes, seen, reasons]: [number[], string[], string[]] = [[], [], []];
  let durationMs = 0;
  for (const step of steps) {
    if (typeof step === 'object') {
      shell(step.shell);
      continue;
    }
    const result = await executor.execute({
      operationId: `operation-${serial++}`,
      resource: `res_${agent}`,
      agent: `ocf:heartbeat:${agent}`,
      action: step,
      intervalMs: 0,
      timeoutMs: TIMEOUT_MS,
      parameters: filledIn(parameters),
      meta: { 'built-in': String(isBuiltIn(exitCodes.length)) },
      node: { name: 'alpha', id: 1 },
    });
    exitCodes.push(result.exitCode);
    reasons.push(`${result.implementation}: ${result.status} ${result.exitReason}`);
    durationMs += result.durationMs;
    if (look !== undefined) seen.push(shell(look));
  }
  shell('for each in service0 other0; do ip link delete $each; done; umount $BED/target $BED/target || true');
  return { exitCodes, seen, reasons, durationMs };
}

for (const behaviour of BEHAVIOURS.filter(({ title }) => title.includes(only))) {
  const runs = {
    script: await run(behaviour, () => false),
    builtIn: await run(behaviour, () => true),
    ...(behaviour.isShared
      ? {
          inTurns: await run(behaviour, (index) => index % 2 === 0),
          inOtherTurns: await run(behaviour, (index) => index % 2 === 1),
        }
      : {}),
  };
  process.stdout.write(`${JSON.stringify({ title: behaviour.title, runs })}\n`);
}
await close();
neighbour.kill('SIGKILL');
