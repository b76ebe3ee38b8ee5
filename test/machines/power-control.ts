/**
 * Switches machines off and on for the fence agents inside them, as a management board does for a host. A machine
 * counts as off once its process has ended: that was seen, not assumed.
 */
import { createServer, type Server } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';

/** What has power that can be cut. */
export interface PoweredMachine {
  readonly name: string;
  readonly isRunning: boolean;
  powerOn(): void;
  /** Settles once nothing of it runs any more. */
  powerOff(): Promise<void>;
}

export class PowerControl {
  readonly #machines = new Map<string, PoweredMachine>();
  readonly #server: Server;
  /** How long each answer takes: management boards are slow. */
  answersAfterMs = 0;

  /** Answers at a port of the loopback address, or at a path. */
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

  /** Gives power over a machine, in the place of an earlier one of its name. */
  take(machine: PoweredMachine): void {
    this.#machines.set(machine.name, machine);
  }

  async #answer(first: string, name: string, action: string): Promise<{ status: number; text: string }> {
    if (first !== 'machines') return { status: 404, text: 'nothing is here' };
    if (name === '') return { status: 200, text: [...this.#machines.keys()].join('\n') };
    const machine = this.#machines.get(name);
    if (!machine) return { status: 404, text: `there is no machine ${name}` };
    if (action === '') return { status: 200, text: machine.isRunning ? 'ON' : 'OFF' };
    if (action === 'off') await machine.powerOff();
    else if (action === 'on') machine.powerOn();
    else return { status: 400, text: `${action} is nothing that can be done here` };
    return { status: 200, text: `${name} is ${action}` };
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}
