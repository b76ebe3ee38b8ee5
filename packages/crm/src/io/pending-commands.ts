/** The commands that this manager has submitted to its core and that have no reply yet. */

import type { ClusterCommand, CommandAcceptance, Submitter } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { InputBody, Reply } from '../effects.ts';

export class PendingCommands {
  readonly #startId: string;
  readonly #feed: (input: InputBody) => void;
  readonly #waiting = new Map<string, PromiseWithResolvers<CommandAcceptance>>();
  #count = 0;

  constructor(startId: string, feed: (input: InputBody) => void) {
    this.#startId = startId;
    this.#feed = feed;
  }

  /** Resolves when the cluster has accepted the command. Rejects with a `NyxError` if it is refused. */
  submit(command: ClusterCommand, requester: Submitter): Promise<CommandAcceptance> {
    this.#count += 1;
    const commandId = `${this.#startId}-${this.#count}`;
    const waiting = Promise.withResolvers<CommandAcceptance>();
    this.#waiting.set(commandId, waiting);
    this.#feed({ type: 'submit', commandId, command, requester });
    return waiting.promise;
  }

  take(reply: Reply): void {
    const waiting = this.#waiting.get(reply.commandId);
    if (!waiting) return;
    this.#waiting.delete(reply.commandId);
    if ('acceptance' in reply) waiting.resolve({ ...reply.acceptance });
    else waiting.reject(new NyxError(reply.refusal.code, reply.refusal.message, reply.refusal));
  }

  /** Rejects all pending commands, because the manager has stopped for `reason`. */
  close(reason: string): void {
    const message = t`the manager stopped while the command was in progress: ${reason}`;
    for (const waiting of this.#waiting.values()) waiting.reject(new NyxError('NYX_CLUSTER_OUTCOME_UNKNOWN', message));
    this.#waiting.clear();
  }
}
