/** `pnpm lab`: runs one lab command. The exit statuses are listed in `--help`. */

import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { isNyxError, NyxError } from '@nyx/foundation';
import { type Invocation, LAB_HELP, parseCommandLine } from './command-line.ts';
import type { LabStatus } from './contract.ts';
import { describeFault } from './controller/faults.ts';
import { childrenOf, signalProcess } from './controller/processes.ts';
import { Lab } from './lab-client.ts';
import { LabDirectory } from './lab-directory.ts';
import { installPackages, missingPackages, missingPackagesError, requirePackages } from './packages.ts';
import { installS3Servers } from './servers/s3-servers.ts';

const EXIT = { done: 0, failed: 1, usage: 2, unavailable: 3, notRun: 125 } as const;

/** A command's result, as a JSON value and as text. */
interface Answer {
  readonly value: unknown;
  readonly words: string;
}

const said = (words: string, value: object = {}): Answer => ({ value: { done: words, ...value }, words });

function exitStatusOf(error: unknown): number {
  if (!isNyxError(error)) return EXIT.failed;
  if (error.code === 'NYX_LAB_USAGE') return EXIT.usage;
  return error.code === 'NYX_LAB_NOT_UP' || error.code === 'NYX_LAB_MISSING_PACKAGES' ? EXIT.unavailable : EXIT.failed;
}

function describeStatus(status: LabStatus): string {
  const lines = [`lab in ${status.directory}, running as ${status.mode === 'root' ? 'root' : 'an unprivileged user'}`];
  for (const machine of status.machines) {
    const state = machine.power === 'off' ? 'off' : machine.paused ? 'paused' : `on, ${machine.processes} processes`;
    const addresses = machine.interfaces.map(
      ({ name, address, port }) => `${name} ${address}${port === 'up' ? '' : ' (down)'}`,
    );
    lines.push(`  ${machine.name.padEnd(14)} ${state.padEnd(18)} ${addresses.join('  ')}`);
  }
  lines.push(
    ...(status.faults.length === 0
      ? ['  no network faults']
      : status.faults.map((fault) => `  fault: ${describeFault(fault)}`)),
  );
  if (status.fencing === 'broken') lines.push('  fencing is set to fail (undo with: pnpm lab repair-fencing)');
  for (const sentence of status.missing) lines.push(`  not available in this lab: ${sentence}`);
  return lines.join('\n');
}

async function carryOut(
  invocation: Exclude<Invocation, { command: 'exec' | 'help' | 'logs' | 'console' }>,
): Promise<Answer> {
  const directory = LabDirectory.default();
  const lab = new Lab(directory);
  switch (invocation.command) {
    case 'up': {
      const configuration =
        invocation.config === null ? {} : { configuration: readFileSync(invocation.config, 'utf8') };
      const service = invocation.service === null ? {} : { service: invocation.service };
      await requirePackages({ ask: true });
      // Import lazily: this module loads the ring's sources, which would slow down all other commands.
      const { bringUp } = await import('./bring-up.ts');
      const { buildConsole } = await import('../../deploy/build/console.ts');
      const { nodes, fencingTakesSeconds } = invocation;
      await buildConsole();
      await bringUp(directory, { nodes, fencingTakesSeconds, owned: false, ...configuration, ...service });
      const status = await lab.status();
      return {
        value: status,
        words: `${describeStatus(status)}\nIn a few seconds, run: pnpm lab exec nyx-primary -- nyxctl status`,
      };
    }
    case 'down': {
      const wasUp = lab.isUp();
      await lab.down();
      return said(wasUp ? 'the lab is down' : 'no lab was running; any leftover files were removed');
    }
    case 'status': {
      const status = await lab.status();
      return { value: status, words: describeStatus(status) };
    }
    case 'packages': {
      if (invocation.install && invocation.software) await installS3Servers();
      const missing = missingPackages(invocation.software);
      if (missing.length === 0) return said('all required packages are installed', { missing });
      if (!invocation.install) throw missingPackagesError(missing);
      await installPackages(missing);
      return said(`installed ${missing.join(', ')} without starting or enabling their services`, { missing: [] });
    }
    case 'stop':
      return outcomeOf(lab.stop(invocation.machine, invocation.timeoutMs));
    case 'kill':
    case 'start':
    case 'pause':
    case 'resume':
      return outcomeOf(lab.request({ command: invocation.command, node: invocation.machine }));
    case 'break-fencing':
    case 'repair-fencing':
      return outcomeOf(lab.request({ command: 'fencing', works: invocation.command === 'repair-fencing' }));
    case 'heal':
      return outcomeOf(lab.heal());
    case 'fault':
      return outcomeOf(lab.request(invocation));
  }
}

async function outcomeOf(request: Promise<{ readonly done: string; readonly atMs: number }>): Promise<Answer> {
  const { done, atMs } = await request;
  return said(done, { atMs });
}

/** Runs a command in a machine, attached to this terminal, and returns its exit status. */
async function runInside(machine: string, argv: readonly string[]): Promise<number> {
  const child = await new Lab(LabDirectory.default()).spawnIn(machine, argv, { stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      for (const command of childrenOf(child.pid ?? -1)) signalProcess(command, signal);
    });
  }
  return new Promise((resolve) => {
    child.on('error', () => resolve(EXIT.notRun));
    child.on('exit', (code, signal) => resolve(code ?? 128 + (signal ? constants.signals[signal] : 0)));
  });
}

/** Forwards a local port to the node's console until this process is killed. Never resolves. */
async function leadToConsole(node: string): Promise<number> {
  const url = await new Lab(LabDirectory.default()).consoleUrl(node, new AbortController().signal);
  process.stdout.write(
    `${url}\nSign in as hacluster. To create that user, run: pnpm lab exec ${node} -- nyxctl user add\n`,
  );
  return new Promise(() => {});
}

async function printLog(machine: string): Promise<number> {
  const lab = new Lab(LabDirectory.default());
  await lab.machine(machine);
  lab.log(machine).pipe(process.stdout);
  return EXIT.done;
}

async function main(words: readonly string[]): Promise<number> {
  let json = words.includes('--json');
  try {
    const parsed = parseCommandLine(words);
    json = parsed.json;
    const { invocation } = parsed;
    if (invocation.command === 'help') {
      process.stdout.write(LAB_HELP);
      return EXIT.done;
    }
    if (invocation.command === 'exec') {
      return await runInside(invocation.machine, invocation.argv).catch((error: unknown) => {
        if (isNyxError(error) && error.code === 'NYX_LAB_NOT_UP') throw error;
        report(error, false);
        return EXIT.notRun;
      });
    }
    if (invocation.command === 'logs') return await printLog(invocation.machine);
    if (invocation.command === 'console') return await leadToConsole(invocation.machine);
    const answer = await carryOut(invocation);
    process.stdout.write(`${json ? JSON.stringify(answer.value) : answer.words}\n`);
    return EXIT.done;
  } catch (error) {
    report(error, json);
    return exitStatusOf(error);
  }
}

/** Prints an error to stderr. With `--json`, also prints it to stdout as one JSON line. */
function report(error: unknown, json: boolean): void {
  const { code, message, remedy } =
    error instanceof NyxError ? error : { code: 'NYX_LAB_COMMAND_FAILED', message: String(error), remedy: '' };
  if (json) process.stdout.write(`${JSON.stringify({ error: { code, message, remedy } })}\n`);
  process.stderr.write(`${code}: ${message}\n${remedy ? `${remedy}\n` : ''}`);
}

process.exitCode = await main(process.argv.slice(2));
