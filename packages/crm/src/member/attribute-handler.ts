/**
 * Handles attributes on this member. It multicasts the writes of local agents, restores this node's attributes after a
 * partition, and on the DC ends the delay of dampened attributes.
 */

import { t } from '@nyx/foundation';
import type { Effects, InputOf } from '../effects.ts';
import type { ConsequenceOf } from '../replicated/apply/context.ts';
import type { Replica } from '../replicated/replica.ts';
import { type AttributeTable, changesToRestore, isDampened, withChange } from '../replicated/state/agent-attributes.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import type { Refusal } from '../reporting/refusals.ts';
import { refusalByLimits } from './attribute-limits.ts';

const TIMER = 'attributes/';

const notInSync = (): Refusal => ({
  code: 'NYX_CLUSTER_NOT_READY',
  message: t`this node has not received the cluster state yet`,
});

export class AttributeHandler {
  readonly #self: string;
  /** The state object that was last seen, and its attributes. */
  #state: ClusterState | null = null;
  #table: AttributeTable = [];
  /** The attributes when this member last knew that a primary partition had all its writes, or adopted a state. */
  #base: AttributeTable = [];
  /** The attribute names whose dampening timer is running. */
  readonly #delayed = new Set<string>();

  constructor(self: string) {
    this.#self = self;
  }

  /**
   * Multicasts an agent's write. The member need not be caught up: a restarted manager first waits for old agents,
   * which may be writing attributes.
   */
  write(input: InputOf<'write-attributes'>, replica: Replica, effects: Effects): void {
    const { writeId, changes } = input;
    const refusal = replica.inSync ? refusalByLimits(replica.state.agentAttributes, changes) : notInSync();
    if (refusal) effects.attributesWritten.push({ writeId, refusal });
    else effects.send.push({ type: 'attributes', writeId, changes: changes.map((change) => ({ ...change })) });
  }

  /** Handles a write that was applied to this replica, and acknowledges it if it came from a local agent. */
  take({ writeId, node, changes }: ConsequenceOf<'attributes-written'>, replica: Replica, effects: Effects): void {
    const { state } = replica;
    // A write that follows a newly adopted state is newer than this node's own values.
    this.#table = this.#state === state ? state.agentAttributes : changes.reduce(withChange, this.#table);
    if (node === this.#self && writeId !== null) effects.attributesWritten.push({ writeId, refusal: null });
  }

  follow(replica: Replica, effects: Effects): void {
    const { inSync, state } = replica;
    if (!inSync) return;
    if (this.#state !== null && this.#state !== state) this.#restore(state, effects);
    // A write that arrives in a transitional configuration may have reached no other node.
    if (this.#state !== state || (replica.isPrimary && !replica.isTransitional)) this.#base = state.agentAttributes;
    this.#state = state;
    this.#table = state.agentAttributes;
    if (state.dc !== this.#self) return;
    for (const attribute of state.agentAttributes) {
      const { name, delayMs } = attribute;
      if (!isDampened(attribute) || this.#delayed.has(name)) continue;
      this.#delayed.add(name);
      effects.timers.push({ type: 'arm', id: TIMER + name, delayMs });
    }
  }

  /** Sends this node's attributes again after the state was replaced: the other partition has outdated values. */
  #restore(state: ClusterState, effects: Effects): void {
    const changes = changesToRestore(
      { ours: this.#table, theirs: state.agentAttributes, base: this.#base },
      this.#self,
    );
    if (changes.length > 0) effects.send.push({ type: 'attributes', writeId: null, changes });
  }

  takeTimer(id: string, replica: Replica, effects: Effects): void {
    if (!id.startsWith(TIMER)) return;
    const name = id.slice(TIMER.length);
    this.#delayed.delete(name);
    const { epoch, inSync, state } = replica;
    if (!inSync || state.dc !== this.#self) return;
    if (state.agentAttributes.some((attribute) => attribute.name === name && isDampened(attribute))) {
      effects.send.push({ type: 'dampened', epoch, name });
    }
  }
}
