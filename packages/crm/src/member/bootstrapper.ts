/**
 * Bootstraps a new cluster. The DC proposes its own configuration file once no member is still joining.
 *
 * Every member must write the configuration to disk. If one cannot, the DC repeats the proposal, because there is no
 * operator command that could be retried.
 */
import type { Effects } from '../effects.ts';
import type { Membership, Replica } from '../replicated/replica.ts';

const RETRY_TIMER = 'bootstrap/retry';
const RETRY_MS = 5000;
/**
 * An epoch ends with a list of all members, which in a large cluster exceeds the 256 characters of a command id. Its start is
 * still unique: it has the ring id, the change number and the first members, which differ between partitions.
 */
const EPOCH_PREFIX_LENGTH = 200;

export class Bootstrapper {
  /** The id of the proposal that is pending or waiting for a retry. */
  #commandId = '';
  #attempts = 0;

  /** Proposes the first configuration, unless there is a configuration or a pending proposal. */
  propose(
    { state, epoch }: Pick<Replica, 'state' | 'epoch'>,
    { file: { document, digest }, witnessIdentity }: Pick<Membership, 'file' | 'witnessIdentity'>,
    effects: Effects,
  ): void {
    const allReady = state.nodes.every((node) => node.condition !== 'joining');
    const prefix = `bootstrap ${epoch.slice(0, EPOCH_PREFIX_LENGTH)} `;
    const isProposed = this.#commandId.startsWith(prefix);
    if (state.committed.version || state.proposals.length > 0 || !allReady || isProposed) return;
    if (document === null || digest === null) return;
    this.#attempts += 1;
    this.#commandId = `${prefix}${this.#attempts}`;
    const restored = witnessIdentity === undefined ? {} : { witnessIdentity };
    effects.send.push({ type: 'bootstrap', commandId: this.#commandId, document, documentDigest: digest, ...restored });
  }

  noteRefused(commandId: string, effects: Effects): void {
    if (commandId === this.#commandId) effects.timers.push({ type: 'arm', id: RETRY_TIMER, delayMs: RETRY_MS });
  }

  /** Returns true if `id` is the retry timer. The caller then proposes the configuration again. */
  takeTimer(id: string): boolean {
    if (id !== RETRY_TIMER) return false;
    this.#commandId = '';
    return true;
  }
}
