/**
 * Keeps one of two nodes from writing its state while the peer's next manager may still resume (`resumption.ts`).
 *
 * A node whose peer has no manager is the primary partition. If it then acknowledged a change, or stored that it is the
 * last survivor, and the peer resumed and fenced it, changes would be lost. Both need a disk write. So the writes wait
 * until the peer's manager is back, the peer is fenced or has left, or the peer's ring has proved that it was in contact
 * for too long to resume.
 */

import type { Effects } from '../../effects.ts';
import type { Environment } from '../../replicated/apply/context.ts';
import type { Replica } from '../../replicated/replica.ts';
import { isGone, type NodeRecord } from '../../replicated/state/cluster-state.ts';
import type { RingWatch } from '../ring-watch.ts';
import { allowsResumption, contactAfterExitMs } from './resumption.ts';

const CONTACT_TIMER = 'write-hold/contact';
const CONFIRMATION_TIMER = 'write-hold/confirmation';
/**
 * A ring that breaks up delivers a safe message although the peer may lack it. The shell reports that ring change
 * separately from the message, and at most this much later.
 */
const VIEW_LAG_MS = 500;

export class WriteHold {
  readonly #replica: Replica;
  readonly #ring: RingWatch;
  readonly #environment: Environment;
  /** The last epoch in which the peer had no manager. The loss of the peer then begins no new epoch. */
  #hold: { readonly epoch: string; isReleased: boolean } | null = null;
  /** The epoch and the ring whose contact with the peer is being timed. */
  #contact: string | null = null;

  constructor(replica: Replica, ring: RingWatch, environment: Environment) {
    this.#replica = replica;
    this.#ring = ring;
    this.#environment = environment;
  }

  /** The peer whose next manager may resume, or `null` if this node may write. */
  awaitedPeer(): NodeRecord | null {
    const { state, configuration, epoch, isPrimary, selfId } = this.#replica;
    const peer = state.nodes.find(({ id }) => id !== selfId);
    if (!isPrimary || !configuration || !peer || isGone(peer)) return null;
    if (this.#hold?.epoch !== epoch && peer.condition === 'manager-gone') {
      const mayResume = allowsResumption({ state, configuration }, this.#environment, peer.name).includes(true);
      this.#hold = { epoch, isReleased: !mayResume };
    }
    return this.#hold?.epoch === epoch && !this.#hold.isReleased ? peer : null;
  }

  /** Times the contact. It starts again in each ring, because a manager of the peer may have run in a ring between. */
  follow(effects: Effects): void {
    const { configuration, epoch } = this.#replica;
    const peer = this.awaitedPeer();
    const ring = this.#ring.membership?.configuration;
    const isInContact = ring?.kind === 'regular' && ring.members.some(({ node }) => node === peer?.id);
    const contact = isInContact ? `${epoch} ${ring.ring.seq}` : null;
    if (contact === this.#contact) return;
    this.#contact = contact;
    effects.timers.push(
      { type: 'cancel', id: CONFIRMATION_TIMER },
      contact !== null && configuration
        ? { type: 'arm', id: CONTACT_TIMER, delayMs: contactAfterExitMs(configuration) }
        : { type: 'cancel', id: CONTACT_TIMER },
    );
  }

  /** Returns whether the timer has ended the hold. A timer alone proves no contact: this host may have been frozen. */
  takeTimer(id: string, effects: Effects): boolean {
    if (this.#contact === null || this.#hold === null) return false;
    if (id === CONTACT_TIMER) effects.send.push({ type: 'contact', contact: this.#contact });
    if (id !== CONFIRMATION_TIMER) return false;
    this.#hold.isReleased = true;
    return true;
  }

  /** Takes the delivery of a `contact` message, which the peer's ring has received by then. */
  takeContact(contact: string, effects: Effects): void {
    if (contact === this.#contact) effects.timers.push({ type: 'arm', id: CONFIRMATION_TIMER, delayMs: VIEW_LAG_MS });
  }
}
