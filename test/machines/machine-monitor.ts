/** A client for the QEMU Machine Protocol (QMP) over the stdin and stdout of the QEMU process. */
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';

interface Reply {
  readonly id?: number;
  readonly error?: { readonly desc: string };
}

interface Waiting {
  readonly resolve: () => void;
  readonly reject: (reason: Error) => void;
}

export class MachineMonitor {
  readonly #process: ChildProcess;
  readonly #waiting = new Map<number, Waiting>();
  #sequence = 0;

  /** The process must have been started with `-qmp stdio`. */
  constructor(process: ChildProcess) {
    const { stdin, stdout } = process;
    if (!stdin || !stdout) throw new Error('the QEMU process needs stdin and stdout pipes for QMP');
    this.#process = process;
    // Ignore write errors: if QEMU has exited, the exit handler rejects the pending commands.
    stdin.on('error', () => {});
    createInterface({ input: stdout }).on('line', (line) => this.#take(JSON.parse(line) as Reply));
    process.once('exit', () => {
      for (const { reject } of this.#waiting.values()) reject(new Error('the QEMU process has exited'));
    });
    void this.execute('qmp_capabilities').catch(() => {});
  }

  /** Runs a QMP command. Rejects with QEMU's error message if the command fails, and also if QEMU exits first. */
  execute(command: string, parameters: Readonly<Record<string, unknown>> = {}): Promise<void> {
    const id = this.#sequence++;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#process.stdin?.write(`${JSON.stringify({ execute: command, arguments: parameters, id })}\n`);
    });
  }

  #take({ id, error }: Reply): void {
    const waiting = id === undefined ? undefined : this.#waiting.get(id);
    if (id === undefined || !waiting) return;
    this.#waiting.delete(id);
    if (error) waiting.reject(new Error(error.desc));
    else waiting.resolve();
  }
}
