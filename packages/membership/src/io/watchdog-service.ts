/** Serves the clients' watchdog requests one at a time, so that a disarm never overtakes an earlier arm. */
import { errorMessage, NyxError } from '@nyx/foundation';
import type { RingFrameBody, WatchdogOperation } from '../protocol/client.ts';
import type { Watchdog } from './watchdog.ts';

export class WatchdogService {
  readonly #watchdog: Watchdog;
  readonly #silentMs: (peer: string, enforceMs: number) => number | null;
  #previous: Promise<unknown> = Promise.resolve();

  /** `silentMs` returns how long the named peer has had no answer, or `null` if there is no such peer. */
  constructor(watchdog: Watchdog, silentMs: (peer: string, enforceMs: number) => number | null) {
    this.#watchdog = watchdog;
    this.#silentMs = silentMs;
  }

  /** Resolves to the reply, or rejects with `NYX_RING_WATCHDOG_FAILED`. */
  serve(operation: WatchdogOperation): Promise<RingFrameBody> {
    const reply = this.#previous.then(() => this.#perform(operation));
    this.#previous = reply.catch(() => {});
    return reply.catch((cause: unknown) => {
      throw new NyxError('NYX_RING_WATCHDOG_FAILED', errorMessage(cause), { cause });
    });
  }

  async #perform(operation: WatchdogOperation): Promise<RingFrameBody> {
    switch (operation.type) {
      case 'arm':
        return { type: 'watchdog-armed', measuredResetMs: 0, ...(await this.#watchdog.arm(operation)) };
      case 'disarm':
        this.#watchdog.disarm();
        return { type: 'done' };
      case 'reset':
        this.#watchdog.reset(operation.isTest);
        return { type: 'done' };
      case 'ask-silence': {
        const silentMs = this.#silentMs(operation.peer, operation.enforceMs);
        if (silentMs === null) throw new Error(`${operation.peer} is not a peer of this node`);
        return { type: 'silent-for', silentMs };
      }
    }
  }
}
