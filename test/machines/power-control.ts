/**
 * An HTTP server through which fence agents power test machines off and on, like a BMC. It reports a machine as off
 * only after the machine's process has exited.
 */
import { createServer, type Server } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';

/** A machine that can be powered off and on. */
export interface PoweredMachine {
  readonly name: string;
  readonly isRunning: boolean;
  powerOn(): void;
  /** Resolves once all of the machine's processes have exited. */
  powerOff(): Promise<void>;
}

export class PowerControl {
  readonly #machines = new Map<string, PoweredMachine>();
  readonly #server: Server;
  /** The delay before each response, to simulate a slow BMC. */
  answersAfterMs = 0;

  /** Listens on a loopback TCP port if `at` is a number, and on a Unix socket if it is a path. */
  constructor(at: number | string) {
    this.#server = createServer(async (request, response) => {
      await pause(this.answersAfterMs);
      const [, first = '', name = '', action = ''] = (request.url ?? '').split('/');
      const { status, text } = await this.#answer(first, name, action).catch((error: unknown) => ({
        status: 500,
        text: String(error),
      }));
      response.writeHead(status, { 'content-type': 'text/plain', connection: 'close' }).end(`${text}\n`);
    });
    if (typeof at === 'number') this.#server.listen(at, '127.0.0.1');
    else this.#server.listen(at);
  }

  /** Registers a machine, replacing any earlier machine with the same name. */
  take(machine: PoweredMachine): void {
    this.#machines.set(machine.name, machine);
  }

  async #answer(first: string, name: string, action: string): Promise<{ status: number; text: string }> {
    if (first !== 'machines') return { status: 404, text: 'not found' };
    if (name === '') return { status: 200, text: [...this.#machines.keys()].join('\n') };
    const machine = this.#machines.get(name);
    if (!machine) return { status: 404, text: `unknown machine ${name}` };
    if (action === '') return { status: 200, text: machine.isRunning ? 'ON' : 'OFF' };
    if (action === 'off') await machine.powerOff();
    else if (action === 'on') machine.powerOn();
    else return { status: 400, text: `unknown action ${action}` };
    return { status: 200, text: `${name} is ${action}` };
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}
