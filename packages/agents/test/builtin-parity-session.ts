/**
 * Runs the scenario table with the OCF scripts and with their built-in versions in private namespaces, and prints one
 * JSON line per scenario. `builtin-parity.test.ts` starts this program with `unshare`.
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { type Agents, createAgents, type OperationResult } from '../src/index.ts';
import { clocks, until } from './agent-fixture.ts';
import { BEHAVIOURS, type Behaviour, LOOP_CONTROL, type Step } from './behaviours.ts';
import { separateFromHost } from './own-namespaces.ts';

const [directory = '', controlGroup = '', ocfRoot = '', group = '', only = ''] = process.argv.slice(2);
const TIMEOUT_MS = 120_000;

const neighbour = spawn('unshare', ['--net', 'sleep', 'infinity'], { stdio: 'ignore' });
const variables = {
  FIXTURE: directory,
  PEER: `/proc/${neighbour.pid}/ns/net`,
  NODE: process.execPath,
  DISK: '/run/disk',
  STORE: '/run/store',
  LABEL: directory.slice(-12),
  LOOP: '',
};
const shell = (script: string): string =>
  execFileSync('sh', ['-c', script], {
    encoding: 'utf8',
    env: { ...process.env, ...variables },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
const succeeds = (script: string): boolean => shell(`if (${script}) >/dev/null; then echo yes; fi`) !== '';

// The Filesystem script requires modprobe even if it needs no module, and not every host has it.
mkdirSync(join(directory, 'programs'));
writeFileSync(join(directory, 'programs', 'modprobe'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
process.env.PATH = `${process.env.PATH}:${join(directory, 'programs')}`;

const configuration = (name: string, more = ''): void =>
  // Root is the only user in a user namespace, so the nginx workers must run as root.
  writeFileSync(
    join(directory, `${name}.conf`),
    `user root;\nworker_processes 1;\npid ${directory}/${name}.pid;\nerror_log ${directory}/error.log;\n${more}
events {}\nhttp { access_log off; server { listen 127.0.0.1:8099; } }\n`,
  );
configuration('nginx');
configuration('other');
writeFileSync(join(directory, 'including.conf'), `include ${directory}/ngin*.conf;\n`);
configuration('broken', 'nonsense on;');
mkdirSync(join(directory, 'source'));
mkdirSync(join(directory, 'target'));
writeFileSync(join(directory, 'file'), '');
symlinkSync(join(directory, 'target'), join(directory, 'link'));

separateFromHost();

if (BEHAVIOURS[group]?.needs === LOOP_CONTROL) {
  variables.LOOP =
    shell(`set -e; mkdir $STORE; mkfs.ext4 -q /run/store.image 32M >&2; mount -o loop /run/store.image $STORE
    mkfs.ext4 -q -L $LABEL $STORE/image 8M >&2; losetup --find --show $STORE/image`).trim();
  process.on('exit', () => shell('fsfreeze --unfreeze $STORE; losetup --detach $LOOP'));
  // Use a separate device name, because the script mistakes mounts of /dev/loop10 for mounts of /dev/loop1.
  shell('cp -a $LOOP $DISK; ln -s $DISK $DISK.link');
}

/** Creates two interfaces on this host, with a second host attached to the first interface. */
async function connect(): Promise<void> {
  shell(`ip link add service0 type veth peer name peer0; ip link add other0 type veth peer name other1`);
  await until('the other host is there', () => succeeds('ip link set peer0 netns $PEER'));
  shell(`for each in service0 other0 other1; do ip link set $each up; done
    ip address add 192.0.2.1/24 dev service0; ip address add 2001:db8::1/64 dev service0 nodad
    nsenter --net=$PEER sh -c 'ip link set peer0 up
      ip address add 192.0.2.77/24 dev peer0; ip address add 2001:db8::77/64 dev peer0 nodad'`);
}

const newManager = (): Agents =>
  createAgents({ runDirectory: join(directory, 'run'), controlGroup, ocfRoots: [ocfRoot], log: silentLog, ...clocks });
let agents = newManager();
let serial = 0;

const filledIn = (parameters: Behaviour['parameters']): Record<string, string> =>
  Object.fromEntries(
    Object.entries(parameters).map(([name, value]) => [
      name,
      value.replace(/\$(FIXTURE|DISK|LABEL)/, (_, variable: keyof typeof variables) => variables[variable]),
    ]),
  );

async function execute(
  { agent, parameters }: Behaviour,
  { action, timeoutMs = TIMEOUT_MS, cancelIf, otherResource }: Extract<Step, { action: string }>,
  isBuiltIn: boolean,
): Promise<OperationResult> {
  const operationId = `operation-${serial++}`;
  const result = agents.executor.execute({
    operationId,
    resource: otherResource ? 'other' : `res_${agent}`,
    agent: `ocf:heartbeat:${agent}`,
    action,
    intervalMs: 0,
    timeoutMs,
    parameters: filledIn(otherResource ?? parameters),
    meta: { 'built-in': String(isBuiltIn) },
    node: { name: 'alpha', id: 1 },
  });
  if (cancelIf !== undefined) {
    await until(cancelIf, () => succeeds(cancelIf));
    agents.executor.cancel(operationId);
  }
  return result;
}

/** Removes the processes, interfaces and mounts of a scenario. */
const CLEAN_UP = `while pkill -KILL -f "^(sleep 60|$NODE -e)"; do sleep 0.02; done
  for each in service0 other0; do ip link delete $each; done
  for each in $(cut -d' ' -f5 /proc/self/mountinfo | grep "^$FIXTURE/" | tac); do umount --lazy --no-canonicalize $each; done; true`;

/** Runs a scenario. `isBuiltIn` chooses the implementation for each action. */
async function run(behaviour: Behaviour, isBuiltIn: (index: number) => boolean): Promise<object> {
  if (behaviour.agent.startsWith('IP')) await connect();
  const [exitCodes, seen, reasons]: [number[], string[], string[]] = [[], [], []];
  let handsOver = false;
  for (const step of behaviour.steps) {
    if (step === 'restart the manager') {
      await agents.close();
      agents = newManager();
      await agents.executor.sweepLeftovers([]);
    } else if (typeof step === 'object' && 'shell' in step) shell(step.shell);
    else {
      const result = await execute(
        behaviour,
        typeof step === 'string' ? { action: step } : step,
        isBuiltIn(exitCodes.length),
      );
      exitCodes.push(result.exitCode);
      reasons.push(`${result.handedOver ?? result.implementation?.kind}: ${result.status} ${result.exitReason}`);
      handsOver ||= result.handedOver !== undefined;
      if (behaviour.look !== undefined) seen.push(shell(behaviour.look));
    }
  }
  shell(CLEAN_UP);
  return { exitCodes, seen, reasons, handsOver };
}

for (const behaviour of BEHAVIOURS[group]?.rows.filter(({ title }) => title.includes(only)) ?? []) {
  const runs = {
    ...(behaviour.isBuiltInOnly ? {} : { script: await run(behaviour, () => false) }),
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
await agents.close();
neighbour.kill('SIGKILL');
