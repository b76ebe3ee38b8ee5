/**
 * Founds a new cluster with this member's file, as the DC, once every present member can take part.
 *
 * Each member must have the configuration on its disk. Where one cannot write it the founding is proposed again, because nobody else will.
 */
import type { Effects } from './effects.ts';
import type { Membership, Replica } from './replica/replica.ts';

const RETRY_TIMER = 'founding/retry';
const RETRY_MS = 5000;

export class Founding {
  /** The proposal that is under way, or waits to be made again. */
  #commandId = '';
  #attempts = 0;

  /** Proposes it where there is neither a configuration nor a proposal in the present epoch. */
  propose({ state, epoch }: Replica, { document, digest }: Membership['file'], effects: Effects): void {
    const allReady = state.nodes.every((node) => node.condition !== 'joining');
    const isUnderWay = this.#commandId.startsWith(`bootstrap ${epoch} `);
    if (state.version || state.proposals.length > 0 || !allReady || isUnderWay) return;
    if (document === null || digest === null) return;
    this.#attempts += 1;
    this.#commandId = `bootstrap ${epoch} ${this.#attempts}`;
    effects.send.push({ type: 'found', commandId: this.#commandId, document, documentDigest: digest });
  }

  noteRefused(commandId: string, effects: Effects): void {
    if (commandId === this.#commandId) effects.timers.push({ type: 'arm', id: RETRY_TIMER, delayMs: RETRY_MS });
  }

  /** Takes a timer; true where it is time to propose the founding again. */
  takeTimer(id: string): boolean {
    if (id !== RETRY_TIMER) return false;
    this.#commandId = '';
    return true;
  }
}
