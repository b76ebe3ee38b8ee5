/**
 * What this member does about attributes: it passes on what agents of its node write, gives its node's attributes back to a cluster that was apart
 * from it, and as the DC ends the delay of dampened ones.
 */
import type { Effects, InputBody } from './effects.ts';
import type { Consequence, Refusal } from './replica/context.ts';
import type { Replica } from './replica/replica.ts';
import { type AttributeTable, changesToRestore, isDampened, withChange } from './state/agent-attributes.ts';
import { refusalByLimits } from './state/attribute-limits.ts';
import type { ClusterState } from './state/cluster-state.ts';

const TIMER = 'attributes/';

const NOT_IN_STEP: Refusal = {
  code: 'NYX_CLUSTER_NOT_READY',
  message: 'this node has not received the cluster state yet',
};

export class AttributeDuty {
  readonly #self: string;
  /** The copy of the state that was looked at last, and its attributes. */
  #state: ClusterState | null = null;
  #table: AttributeTable = [];
  /** Names whose delay runs. */
  readonly #delayed = new Set<string>();

  constructor(self: string) {
    this.#self = self;
  }

  /** Sends what an agent writes. It needs no caught-up member: a manager that begins anew waits for agents that may be writing. */
  write(input: Extract<InputBody, { type: 'write-attributes' }>, replica: Replica, effects: Effects): void {
    const { writeId, changes } = input;
    const refusal = replica.inStep ? refusalByLimits(replica.state.agentAttributes, changes) : NOT_IN_STEP;
    if (refusal) effects.attributesWritten.push({ writeId, refusal });
    else effects.send.push({ type: 'attributes', writeId, changes: changes.map((change) => ({ ...change })) });
  }

  /** An agent's write was applied here: what it reads from now on has it. */
  take(
    { writeId, node, changes }: Extract<Consequence, { type: 'attributes-written' }>,
    replica: Replica,
    effects: Effects,
  ): void {
    const { state } = replica;
    // What comes after a state that was just taken over is newer than what this node knows by itself.
    this.#table = this.#state === state ? state.agentAttributes : changes.reduce(withChange, this.#table);
    if (node === this.#self && writeId !== null) effects.attributesWritten.push({ writeId, refusal: null });
  }

  tend(replica: Replica, effects: Effects): void {
    const { inStep, state } = replica;
    if (!inStep) return;
    if (this.#state !== null && this.#state !== state) this.#restore(state, effects);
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

  /** The state was taken over from members that this one was apart from. Of this node's attributes it knows better. */
  #restore(state: ClusterState, effects: Effects): void {
    const changes = changesToRestore(this.#table, state.agentAttributes, this.#self);
    if (changes.length > 0) effects.send.push({ type: 'attributes', writeId: null, changes });
  }

  /** Takes a timer; false where it is none of this duty's. */
  takeTimer(id: string, replica: Replica, effects: Effects): boolean {
    if (!id.startsWith(TIMER)) return false;
    const name = id.slice(TIMER.length);
    this.#delayed.delete(name);
    const { epoch, inStep, state } = replica;
    if (!inStep || state.dc !== this.#self) return true;
    if (state.agentAttributes.some((attribute) => attribute.name === name && isDampened(attribute))) {
      effects.send.push({ type: 'dampened', epoch, name });
    }
    return true;
  }
}
