/**
 * The client for a running lab: sends requests to the controller, runs commands in the machines, and shuts the lab
 * down. Used by the command line, the demo, the benchmarks and the tests.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createReadStream, existsSync, readFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { type AddressInfo, connect, createServer, isIPv4 } from 'node:net';
import { join } from 'node:path';
import { type ApiClient, createApiClient } from '@nyx/api/client';
import { NyxError } from '@nyx/foundation';
import type {
  DiskState,
  LabErrorReply,
  LabOutcome,
  LabRequest,
  LabSpecification,
  LabStatus,
  MachineStatus,
} from './contract.ts';
import { joining, legacyGroupsOf, removeControlGroup } from './controller/control-groups.ts';
import { networkNamespaceOf, onlyInNamespace } from './controller/namespace-guard.ts';
import { childrenOf, isRunning, signalProcess } from './controller/processes.ts';
import { waitFor } from './deadline.ts';
import type { LabDirectory, LabRecord } from './lab-directory.ts';
import { type CommandResult, requireCommand, withoutMessageMarks } from './system-command.ts';

const API_PORT = 2224;

const DOWN_DEADLINE_MS = 15_000;

export class Lab {
  readonly directory: LabDirectory;

  constructor(directory: LabDirectory) {
    this.directory = directory;
  }

  /** True while the lab's keeper process is running. */
  isUp(): boolean {
    const record = this.directory.readRecord();
    return record !== null && isRunning(record.keeper);
  }

  /**
   * Sends a request to the controller. Rejects with NYX_LAB_NOT_UP if no lab is running, or with the controller's
   * error.
   */
  async request(request: Exclude<LabRequest, { command: 'status' }>): Promise<LabOutcome> {
    return (await this.#call(request)) as LabOutcome;
  }

  async status(): Promise<LabStatus> {
    return (await this.#call({ command: 'status' })) as LabStatus;
  }

  kill = (node: string): Promise<LabOutcome> => this.request({ command: 'kill', node });
  start = (node: string): Promise<LabOutcome> => this.request({ command: 'start', node });
  stop = (node: string, timeoutMs = 120_000): Promise<LabOutcome> => this.request({ command: 'stop', node, timeoutMs });
  setDisk = (node: string, state: DiskState): Promise<LabOutcome> => this.request({ command: 'disk', node, state });
  heal = (): Promise<LabOutcome> => this.request({ command: 'heal' });

  /** Returns a machine's status. Rejects if the lab has no machine with that name. */
  async machine(name: string): Promise<MachineStatus> {
    const found = (await this.status()).machines.find((machine) => machine.name === name);
    if (!found) throw new NyxError('NYX_LAB_UNKNOWN_NODE', `unknown machine ${name}`);
    return found;
  }

  /**
   * Starts a command as root in a machine, with that machine's PATH. Rejects if the machine is off. The command never
   * runs in another network namespace: see {@link onlyInNamespace}.
   */
  async spawnIn(machine: string, command: readonly string[], options: SpawnOptions = {}): Promise<ChildProcess> {
    const { pid, networkNamespace } = await this.machine(machine);
    if (pid === null || networkNamespace === null) throw new NyxError('NYX_LAB_NODE_OFF', `${machine} is powered off`);
    const specification = this.#specification();
    const group = specification.cgroupDirectory === null ? [] : ['cgroup'];
    const joinGroup = 'echo 0 >"$1/cgroup.procs"; shift; exec "$@"';
    const joined = specification.cgroupMount === null ? [] : ['sh', '-c', joinGroup, 'sh', specification.cgroupMount];
    // Run the command under a shell that stays outside the lab machine and reaps it, because a machine cannot shut down
    // until all its processes are reaped. nsenter is unsuitable as the parent: it stops itself when its child is
    // paused.
    const parent = ['sh', '-c', '"$@"; exit "$?"', 'sh'];
    const toLab = ['--no-fork', ...this.#switchNamespaces()];
    // `pid` is valid only in the lab's /proc. With --target, the nsenter of Debian 13 looks it up in its own PID namespace,
    // and would run the command beside an unrelated process of the host.
    const toMachine = [
      '--no-fork',
      `--mount=/proc/${pid}/ns/mnt`,
      ...['net', 'pid', 'uts', 'ipc', ...group].map((kind) => `--${kind}=/proc/${pid}/ns/${kind}`),
      `--root=/proc/${pid}/root`,
      `--wd=/proc/${pid}/cwd`,
    ];
    const environment = [
      'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
      'HOME=/root',
      'LANG=C.UTF-8',
      ...(process.env.TERM ? [`TERM=${process.env.TERM}`] : []),
    ];
    const enter = [...toLab, '--', 'nsenter', ...toMachine, '--', ...onlyInNamespace(networkNamespace)];
    const words = [...enter, ...parent, ...joined, 'env', '-i', ...environment, ...command];
    if (!specification.systemDisks?.hasLimits || specification.cgroupDirectory === null)
      return spawn('nsenter', words, options);
    const limited = joining(legacyGroupsOf(specification.cgroupDirectory, machine));
    return spawn('sh', ['-c', `${limited}exec nsenter "$@"`, 'sh', ...words], options);
  }

  /**
   * Returns a URL on 127.0.0.1 that is forwarded to the console of a node or at an IPv4 address, through the client
   * machine. Forwarding stops when `signal` aborts.
   */
  async consoleUrl(node: string, signal: AbortSignal): Promise<string> {
    const interfaces = isIPv4(node) ? [] : (await this.machine(node)).interfaces;
    const host = interfaces.find(({ network }) => network === 'service')?.address ?? node;
    const path = `/run/door-${randomUUID()}.sock`;
    const forwarder = join(import.meta.dirname, 'clients', 'port-forwarder.ts');
    const client = await this.machine('client');
    const switchPid = this.#switchPid();
    const options: SpawnOptions = { stdio: ['pipe', 'pipe', 'inherit'] };
    const child = await this.spawnIn('client', [process.execPath, forwarder, path, host, String(API_PORT)], options);
    if (child.stdout) await once(child.stdout, 'data');
    const server = createServer((outer) => {
      const inner = connect({ path: `/proc/${switchPid}/root/proc/${client.pid}/root${path}` });
      for (const socket of [outer, inner]) socket.on('error', () => outer.destroy());
      outer.on('close', () => inner.destroy());
      inner.on('close', () => outer.destroy());
      outer.pipe(inner).pipe(outer);
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    signal.addEventListener('abort', () => {
      server.close();
      child.stdin?.end();
    });
    return `https://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  }

  /** Runs a command in a machine and returns its exit status and output. */
  async exec(machine: string, command: readonly string[], input = ''): Promise<CommandResult> {
    const child = await this.spawnIn(machine, command, { stdio: ['pipe', 'pipe', 'pipe'] });
    const result = await new Promise<CommandResult>((resolve, reject) => {
      let stdout = '';
      let stderr = '';
      child.stdout?.setEncoding('utf8').on('data', (chunk) => {
        stdout += chunk;
      });
      child.stderr?.on('data', (chunk) => {
        stderr += chunk;
      });
      child.on('error', reject);
      child.on('close', (code) => resolve({ status: code ?? 1, stdout, stderr }));
      child.stdin?.on('error', () => {});
      child.stdin?.end(input);
    });
    return withoutMessageMarks(command.join(' '), result);
  }

  /** Returns a client for a node's REST API. Calls fail while the node is off or its manager is down. */
  api(node: string): ApiClient {
    return createApiClient({ socketPath: this.directory.apiSocketOf(node) });
  }

  /** Kills all processes of the lab and removes everything it created. Also succeeds if the lab is not running. */
  async down(): Promise<void> {
    const record = this.directory.readRecord();
    const disks = this.directory.systemDiskOf('');
    // A process that waits for a frozen disk would outlive the lab. The command fails for a disk that is not frozen.
    const thaw = 'for disk in "$0"/*/; do mountpoint -q "$disk" && fsfreeze --unfreeze "$disk"; done';
    if (this.isUp() && existsSync(disks)) await this.execOnSwitch(['sh', '-c', thaw, disks]).catch(() => {});
    if (record) await endLab(record);
    this.directory.remove();
  }

  /** Runs a command on the lab's switch and returns its output. Rejects if it fails. */
  execOnSwitch(command: readonly string[], input = ''): Promise<string> {
    const [program = '', ...words] = [...this.switchPrefix(), ...command];
    return requireCommand(program, words, input);
  }

  /** Returns the command prefix that runs a program on the lab's switch. */
  switchPrefix(): readonly string[] {
    return ['nsenter', ...this.#switchNamespaces(), '--', ...onlyInNamespace(networkNamespaceOf(this.#switchPid()))];
  }

  /** Returns the host's PID of the first process in the lab's outer namespaces. */
  #switchPid(): number {
    const inside = childrenOf(this.#requireRecord().keeper.pid)[0];
    if (!inside) throw this.#notUp();
    return inside.pid;
  }

  /** Returns the `nsenter` options for the lab's outer namespaces, which contain the switch. */
  #switchNamespaces(): readonly string[] {
    const user = this.#specification().mode === 'user' ? ['--user', '--preserve-credentials'] : [];
    return ['--target', String(this.#switchPid()), ...user, '--mount', '--net', '--pid'];
  }

  #specification(): LabSpecification {
    return JSON.parse(readFileSync(this.directory.specificationFile, 'utf8')) as LabSpecification;
  }

  #notUp(): NyxError {
    return new NyxError('NYX_LAB_NOT_UP', `no lab is running in ${this.directory.path}`);
  }

  #requireRecord(): LabRecord {
    const record = this.directory.readRecord();
    if (!record || !isRunning(record.keeper)) throw this.#notUp();
    return record;
  }

  async #call(request: LabRequest): Promise<unknown> {
    this.#requireRecord();
    const { status, body } = await new Promise<{ status: number; body: string }>((resolve, reject) => {
      // Use a new connection for each request. The controller could close a kept-alive connection just as it is reused.
      const outgoing = httpRequest({
        socketPath: this.directory.controlSocket,
        path: '/',
        method: 'POST',
        agent: false,
      });
      outgoing.on('response', (answer) => {
        let text = '';
        answer.on('data', (chunk) => {
          text += chunk;
        });
        answer.on('end', () => resolve({ status: answer.statusCode ?? 500, body: text }));
        answer.on('error', reject);
      });
      outgoing.on('error', (cause) => reject(this.isUp() ? cause : this.#notUp()));
      outgoing.end(JSON.stringify(request));
    });
    const answer: unknown = JSON.parse(body);
    if (status === 200) return answer;
    const { code, message, remedy } = answer as LabErrorReply;
    throw new NyxError(code, message, { remedy });
  }

  /** Returns a stream of a machine's boot and service output since `up`. */
  log(machine: string): NodeJS.ReadableStream {
    return createReadStream(this.directory.logOf(machine));
  }
}

/** Kills a command started by {@link Lab.spawnIn}, and its parent outside the machine. */
export function endCommand(child: ChildProcess): void {
  for (const command of childrenOf(child.pid ?? -1)) signalProcess(command, 'SIGKILL');
  child.kill('SIGKILL');
}

/** Kills the processes of a recorded lab, unless their PIDs have been reused, and removes its control groups. */
export async function endLab(record: LabRecord): Promise<void> {
  if (isRunning(record.keeper)) {
    // Killing PID 1 of the lab's namespace makes the kernel kill all other processes in the lab.
    for (const first of childrenOf(record.keeper.pid)) signalProcess(first, 'SIGKILL');
    await waitFor('the lab to shut down', DOWN_DEADLINE_MS, () => !isRunning(record.keeper)).catch(() =>
      signalProcess(record.keeper, 'SIGKILL'),
    );
  }
  const { controlGroup } = record;
  if (controlGroup !== null) {
    await waitFor('the control groups to be removed', DOWN_DEADLINE_MS, () =>
      [controlGroup, ...legacyGroupsOf(controlGroup)].every(removeControlGroup),
    );
  }
}
