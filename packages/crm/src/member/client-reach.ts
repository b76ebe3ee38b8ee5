/**
 * Reports in node attributes whether clients can reach this node, and whether its services should move for that reason.
 *
 * The two differ after an interruption that has affected the peers too, or has separated this node from them. Each node
 * checks its network once a second, so a peer can look healthy before this node has noticed its own recovery. Only the
 * time during which an online peer was reachable and this node was not counts toward a move.
 */

import type { Effects } from '../effects.ts';
import type { AttributeChange } from '../replicated/messages/messages.ts';
import type { Replica } from '../replicated/replica.ts';
import { AVOIDED, findAttribute, UNREACHED } from '../replicated/state/agent-attributes.ts';
import { onlineNames } from '../replicated/state/cluster-state.ts';

const TIMER = 'client-reach/avoid';
/** Longer than it takes to replug a cable, and than the time between the network checks of two nodes. */
const UNREACHED_DELAY_MS = 3000;

export class ClientReach {
  /** `null` until the network check reports. A restarted manager keeps the attributes of its predecessor until then. */
  isReached: boolean | null = null;
  readonly #self: string;
  readonly #replica: Replica;
  /** Whether clients reach a peer but not this node, and whether that has lasted for the whole delay. */
  #disadvantage: 'none' | 'recent' | 'lasting' = 'none';
  #sent = '';

  constructor(self: string, replica: Replica) {
    this.#self = self;
    this.#replica = replica;
  }

  takeTimer(id: string): void {
    if (id === TIMER && this.#disadvantage === 'recent') this.#disadvantage = 'lasting';
  }

  /** Corrects this node's attributes after every step. A correction that is in transit is not repeated in its epoch. */
  follow(effects: Effects): void {
    if (this.isReached === null) return;
    this.#watchPeers(effects);
    const changes = this.#replica.inSync ? this.#corrections() : [];
    const report = changes.length === 0 ? '' : JSON.stringify([this.#replica.epoch, changes]);
    if (report !== '' && report !== this.#sent) effects.send.push({ type: 'attributes', writeId: null, changes });
    this.#sent = report;
  }

  #watchPeers(effects: Effects): void {
    const { inSync, state } = this.#replica;
    const isReachedPeer = (name: string): boolean => name !== this.#self && !this.#has(name, UNREACHED);
    if (this.isReached || !inSync || !onlineNames(state).some(isReachedPeer)) {
      if (this.#disadvantage === 'recent') effects.timers.push({ type: 'cancel', id: TIMER });
      this.#disadvantage = 'none';
    } else if (this.#disadvantage === 'none') {
      effects.timers.push({ type: 'arm', id: TIMER, delayMs: UNREACHED_DELAY_MS });
      this.#disadvantage = 'recent';
    }
  }

  #corrections(): AttributeChange[] {
    const owner = this.#self;
    const change = (name: string, isSet: boolean, delayMs: number): AttributeChange[] =>
      isSet === this.#has(owner, name)
        ? []
        : [{ scope: 'transient', owner, name, value: isSet ? 'broken' : null, delayMs }];
    if (this.isReached) return [...change(UNREACHED, false, 0), ...change(AVOIDED, false, 0)];
    // Only this node's recovery ends the avoidance. Otherwise a restart of the peer's manager could move the services back.
    const avoidance = this.#disadvantage === 'lasting' ? change(AVOIDED, true, 0) : [];
    return [...change(UNREACHED, true, UNREACHED_DELAY_MS), ...avoidance];
  }

  #has(owner: string, name: string): boolean {
    return findAttribute(this.#replica.state.agentAttributes, { scope: 'transient', owner, name })?.value != null;
  }
}
