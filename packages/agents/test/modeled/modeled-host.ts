/**
 * A model of the kernel for the table tests of the built-in agents. `builtin-parity.test.ts` compares the agents with their
 * scripts on a real kernel. The model adds the states and failures that a real kernel does not produce on request.
 * No signal, datagram or program of an agent reaches the real host.
 */
import dgram from 'node:dgram';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { onTestFinished, vi } from 'vitest';
import {
  type BuiltinAgent,
  type BuiltinCall,
  type ProgramEnd,
  UnusualHostState,
} from '../../src/builtin/builtin-agent.ts';

export interface HostModel {
  /** The contents of the files, and the targets of the links, below `/proc` and `/sys`. */
  readonly kernel?: Readonly<Record<string, string>>;
  /** The IPv4 addresses in CIDR notation, by interface or label. */
  readonly addresses?: Readonly<Record<string, readonly string[]>>;
  /** The files below `/dev` and `/usr`, each with its real path. A real path below `/dev/sd` is a block device. */
  readonly files?: Readonly<Record<string, string>>;
  /** The processes in the resource's cgroup. */
  readonly group?: readonly number[];
  /** What happens after a line of the log that begins with the key: the end of the program, and the changes of the kernel. */
  readonly reactions?: Readonly<Record<string, Partial<ProgramEnd> & Pick<HostModel, 'kernel'>>>;
  readonly call?: Partial<BuiltinCall>;
}

export const FAILS = { exitCode: 2, errorLine: 'it failed' } as const;

const isOfKernel = (path: unknown): path is string => /^\/(proc|sys)\b(?!\/self\/fd)/.test(String(path));
const isModeledFile = (path: unknown): path is string => /^\/(dev|usr|etc)\//.test(String(path));

function found<Value>(value: Value | undefined): Value {
  if (value === undefined) throw Object.assign(new Error('no such file'), { code: 'ENOENT' });
  return value;
}

/** Replaces a function of Node.js for the paths that the model has. */
function model<Owner extends object>(
  owner: Owner,
  name: keyof Owner & string,
  covers: typeof isOfKernel,
  answer: (path: string) => unknown,
): void {
  const functions = owner as Record<string, (...args: unknown[]) => unknown>;
  const real = found(functions[name]);
  vi.spyOn(functions, name).mockImplementation((path, ...rest) => (covers(path) ? answer(path) : real(path, ...rest)));
}

function install(
  { addresses = {}, files = {} }: HostModel,
  kernel: Record<string, string>,
  note: (line: string) => unknown,
): void {
  const read = (path: string): string => found(kernel[path]);
  model(fs, 'readFileSync', isOfKernel, read);
  model(fs, 'readlinkSync', isOfKernel, read);
  model(fs, 'readdirSync', isOfKernel, () => [...new Set(Object.keys(kernel).map((path) => path.split('/')[2]))]);
  model(fs.promises, 'readFile', isOfKernel, async (path) => read(path));
  model(fs.promises, 'realpath', isModeledFile, async (path) => found(files[path]));
  model(
    fs.promises,
    'stat',
    isModeledFile,
    async (path) => found(files[path]) && { isBlockDevice: () => files[path]?.startsWith('/dev/sd') },
  );
  vi.spyOn(fs.promises, 'mkdir').mockRejectedValue(new Error('the file system is read-only'));
  const entries = Object.entries(addresses).map(([name, all]) => [
    name,
    all.map((cidr) => ({ cidr, address: cidr.split('/')[0] })),
  ]);
  vi.spyOn(os, 'networkInterfaces').mockReturnValue(Object.fromEntries(entries));
  vi.spyOn(process, 'kill').mockImplementation((pid, signal) => Boolean(note(`${signal} ${pid}`)) as true);
  vi.spyOn(dgram, 'createSocket').mockImplementation((type) => {
    const send = (_text: string, _port: number, address: string, end: () => void) =>
      note(`${type} ${address}`) && end();
    return { once() {}, close() {}, send } as unknown as dgram.Socket;
  });
  // The pauses between polls take no time, and no file call times out on a busy machine.
  const realTimeout = setTimeout;
  const modeledTimeout = (end: () => void, ms = 0) => (ms <= 100 ? setImmediate(end) : realTimeout(end, 3_600_000));
  vi.spyOn(globalThis, 'setTimeout').mockImplementation(modeledTimeout as unknown as typeof setTimeout);
  syncBuiltinESMExports();
}

function uninstall(): void {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
}

/**
 * Runs an action. `outcome` is the exit code with its reason, `script: …` for a handover to the OCF script, or `error: …`.
 * `log` has the programs, signals and datagrams in order.
 */
export async function runOn(
  host: HostModel,
  agent: BuiltinAgent,
  action: string,
  parameters: Readonly<Record<string, string>>,
): Promise<{ readonly outcome: string; readonly log: readonly string[] }> {
  const [log, kernel] = [[] as string[], { ...host.kernel }];
  const note = (...words: readonly string[]): ProgramEnd => {
    const line = words.join(' ');
    const [, reaction] = Object.entries(host.reactions ?? {}).find(([start]) => line.startsWith(start)) ?? [];
    if (log.push(line) > 100) throw new Error('the agent does not end');
    Object.assign(kernel, reaction?.kernel);
    return { exitCode: 0, stdout: '', errorLine: '', ...reaction };
  };
  const programs: BuiltinCall['programs'] = {
    run: async (...words) => note(...words),
    runAsResource: async (...words) => note('resource:', ...words),
    startInBackground: (...words) => note('background:', ...words),
    killBackground: async () => void note('kill background'),
    groupProcesses: () => (host.group ?? []).map((pid) => ({ pid })),
  };
  const names = { resource: 'resource', nodeName: 'alpha', stateDirectory: '' };
  const rest = { timeoutMs: 400, signal: new AbortController().signal, devices: { mountsOf: () => [] } };
  onTestFinished(uninstall);
  install(host, kernel, note);
  const outcome = await agent.run({ action, parameters, programs, ...names, ...rest, ...host.call }).then(
    ({ exitCode, exitReason }) => `${exitCode} ${exitReason}`.trim(),
    (error: Error) => `${error instanceof UnusualHostState ? 'script' : 'error'}: ${error.message}`,
  );
  uninstall();
  return { outcome, log };
}
