/**
 * Performs a simulated manager's disk writes in order, as production does. Reports the result of each write that
 * carries a completion token.
 */
import { type InputBody, type Write, withWrite } from '@nyx/crm/core';
import type { StateDisk } from './state-disk.ts';

export interface WriterPorts {
  readonly answer: (input: InputBody) => void;
  /** Called when a write is on disk. */
  readonly onWritten: (write: Write) => void;
}

export class StateWriter {
  readonly #disk: StateDisk;
  readonly #ports: WriterPorts;
  #waiting: Write[] = [];
  #isWriting = false;

  constructor(disk: StateDisk, ports: WriterPorts) {
    this.#disk = disk;
    this.#ports = ports;
  }

  write(write: Write): void {
    this.#waiting = withWrite(this.#waiting, write);
    if (!this.#isWriting) this.#next();
  }

  #next(): void {
    const write = this.#waiting.shift();
    this.#isWriting = write !== undefined;
    if (write === undefined) return;
    if (write.type === 'test') return this.#disk.test((failure) => this.#ended(write, failure));
    if (write.type === 'state' || write.type === 'journal') {
      this.#disk.write(write, (failure) => this.#ended(write, failure));
      return;
    }
    this.#ports.onWritten(write);
    this.#next();
  }

  #ended(write: Write, failure: string | null): void {
    const token = 'token' in write ? write.token : null;
    if (failure === null) this.#ports.onWritten(write);
    if (failure !== null) this.#ports.answer({ type: 'persist-failed', token, reason: failure });
    else if ('token' in write) this.#ports.answer({ type: 'persisted', token: token ?? '' });
    this.#next();
  }
}
