/**
 * The model watchdog of one boot of a lab node. The node's `/dev/watchdog` is a FIFO, and this is its reader, outside
 * the node. As in Linux, any write feeds the device, a close after `V` stops it, and any other last close feeds it. A
 * FIFO has no ioctl, so a number in a write sets the timeout in seconds.
 */
import { constants, openSync } from 'node:fs';
import { Socket } from 'node:net';

export class ModelWatchdog {
  readonly #reset: () => void;
  #reader: Socket;
  #timeoutMs = 60_000;
  #mayStop = false;
  #countdown: NodeJS.Timeout | undefined;

  constructor(path: string, reset: () => void) {
    this.#reset = reset;
    this.#reader = this.#read(path);
  }

  close(): void {
    this.#stop();
    this.#reader.destroy();
  }

  #read(path: string): Socket {
    const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    const reader = new Socket({ fd, readable: true, writable: false });
    reader.setEncoding('latin1').on('data', (text: string) => {
      const seconds = text.match(/\d+/g)?.at(-1);
      if (seconds) this.#timeoutMs = Number(seconds) * 1000;
      this.#mayStop = text.endsWith('V');
      this.#feed();
    });
    return reader.on('end', () => {
      // The next reader opens before this one closes, so that a writer always finds a reader.
      this.#reader = this.#read(`/proc/self/fd/${fd}`);
      if (this.#mayStop) this.#stop();
      else this.#feed();
      this.#mayStop = false;
    });
  }

  #stop(): void {
    clearTimeout(this.#countdown);
    this.#countdown = undefined;
  }

  #feed(): void {
    this.#stop();
    // If the controller itself was stalled, it first reads the feeds that arrived meanwhile.
    const expire = () => setImmediate(() => this.#countdown === countdown && this.#reset());
    const countdown: NodeJS.Timeout = setTimeout(expire, this.#timeoutMs);
    this.#countdown = countdown;
  }
}
