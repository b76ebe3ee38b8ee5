/** A test cluster whose nodes serve the Pacemaker-compatible commands through the real client and a real socket. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { silentLog } from '@nyx/foundation';
import { PROGRAM_NAMES } from '../../src/agent-programs/answer-program.ts';
import { listenForPrograms, type ProgramSocket } from '../../src/io/program-socket.ts';
import { ManagerFixture } from '../io/managers-on-rings.ts';

const CALL_MANAGER = fileURLToPath(new URL('../../../daemon/programs/call-manager', import.meta.url));

export interface Called {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export class ProgramFixture extends ManagerFixture {
  readonly #sockets = new Map<string, ProgramSocket>();
  readonly #running = new Set<ChildProcess>();

  /** The directory of the commands, which agents get as `HA_SBIN_DIR` and in `PATH`. */
  get programs(): string {
    return join(this.directory, 'programs');
  }

  socketOf(name: string): string {
    return join(this.directory, `programs-${name}.sock`);
  }

  layOut(): void {
    mkdirSync(this.programs);
    for (const name of PROGRAM_NAMES) symlinkSync(CALL_MANAGER, join(this.programs, name));
  }

  async listen(name: string): Promise<void> {
    const manager = this.manager(name);
    const socket = await listenForPrograms(this.socketOf(name), (call) => manager.answerProgram(call), silentLog);
    this.#sockets.set(name, socket);
  }

  /** Starts the query worker in advance. On a busy machine, loading it from source outlasts a command's timeout. */
  async loadQueryWorker(name: string): Promise<void> {
    await this.manager(name).why('web', 'test');
  }

  async silence(name: string): Promise<void> {
    await this.#sockets.get(name)?.close();
    this.#sockets.delete(name);
  }

  /** Runs a shell command in the environment of an agent on the node. */
  run(name: string, line: string, variables: Readonly<Record<string, string>> = {}): Promise<Called> {
    const child = spawn('/bin/bash', ['-c', line], {
      env: {
        PATH: `${this.programs}:/usr/sbin:/usr/bin:/sbin:/bin`,
        HA_SBIN_DIR: this.programs,
        NYX_PROGRAM_SOCKET: this.socketOf(name),
        OCF_RESOURCE_INSTANCE: 'web',
        OCF_RESKEY_crm_feature_set: '3.20.5',
        ...variables,
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#running.add(child);
    child.once('exit', () => this.#running.delete(child));
    const output = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].setEncoding('utf8').on('data', (text: string) => {
        output[stream] += text;
      });
    }
    return new Promise((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (exitCode) => resolve({ exitCode, ...output }));
    });
  }

  override async close(): Promise<void> {
    for (const child of this.#running) child.kill('SIGKILL');
    for (const name of [...this.#sockets.keys()]) await this.silence(name);
    await super.close();
  }
}
