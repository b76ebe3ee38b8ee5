/**
 * State machine that rotates the cluster key on all nodes while the ring is running.
 *
 * The node that receives the request coordinates. A step starts only after all nodes have confirmed the previous one,
 * so any two nodes always share a key: all nodes store the new key before any node encrypts with it, and all encrypt
 * with it before any node deletes the old key. If a rotation is interrupted, the nodes can still communicate, and it
 * can be retried. Each attempt deletes the unused keys of earlier attempts, so the key file stays small however often
 * the rotation fails. The caller provides encryption, file access and timers.
 */

/** Rotation messages, delivered in agreed order. The new key is encrypted separately for each node. */
export type RotationMessage =
  | { readonly step: 'begin'; readonly rotation: string; readonly publicKey: string }
  /** `keyIds` are the IDs of the sender's cluster keys, in the order of its key file. */
  | {
      readonly step: 'offer';
      readonly rotation: string;
      readonly publicKey: string;
      readonly keyIds: readonly string[];
    }
  /** `keep` are the IDs of the old keys that stay in the key files until the last step. */
  | {
      readonly step: 'hold';
      readonly rotation: string;
      readonly sealed: Readonly<Record<string, string>>;
      readonly keep: readonly string[];
    }
  | { readonly step: 'use' | 'drop'; readonly rotation: string }
  /** Confirms that the sender has completed a step and written its key file. */
  | { readonly step: 'held' | 'used' | 'dropped'; readonly rotation: string }
  | { readonly step: 'failed'; readonly rotation: string; readonly reason: string };

export type RotationInput =
  /** An operator requested a rotation on this node. */
  | { readonly type: 'ask'; readonly rotation: string; readonly publicKey: string }
  /** The current members of the rotation group. */
  | { readonly type: 'members'; readonly nodes: readonly number[] }
  | { readonly type: 'message'; readonly node: number; readonly message: RotationMessage }
  /** The result of this node's own step of the key rotation: `done` on success, or `error` on failure. */
  | { readonly type: 'done'; readonly rotation: string; readonly step: 'offer' | 'hold' | 'use' | 'drop' }
  | { readonly type: 'error'; readonly rotation: string; readonly reason: string }
  /** The rotation timed out. */
  | { readonly type: 'timeout' };

export type RotationWork =
  | { readonly type: 'send'; readonly message: RotationMessage }
  /**
   * Generate a key pair for this key rotation and send the public key, with which the coordinator will encrypt the new
   * cluster key.
   */
  | { readonly type: 'offer'; readonly rotation: string }
  /** Generate the new cluster key and send it to each node, encrypted with that node's public key. */
  | {
      readonly type: 'distribute';
      readonly rotation: string;
      readonly offers: ReadonlyMap<number, string>;
      readonly keep: readonly string[];
    }
  /** Decrypt the new key, write it after the keys in `keep` to the key file, and start accepting it for incoming traffic. */
  | {
      readonly type: 'hold';
      readonly rotation: string;
      readonly initiatorKey: string;
      readonly sealed: string;
      readonly keep: readonly string[];
    }
  /** Move the new key to the front of the key file and start encrypting with it. */
  | { readonly type: 'use'; readonly rotation: string }
  /** Delete all keys except the new one. */
  | { readonly type: 'drop'; readonly rotation: string }
  | { readonly type: 'answer'; readonly refusal: string | null };

type ConfirmationStep = 'offer' | 'held' | 'used' | 'dropped';

interface Leading {
  readonly rotation: string;
  awaits: ConfirmationStep;
  readonly offers: Map<number, string>;
  readonly keyIds: (readonly string[])[];
  readonly confirmed: Set<number>;
}

interface Following {
  readonly rotation: string;
  readonly initiator: number;
  readonly initiatorKey: string;
}

const NEXT: Readonly<Record<Exclude<ConfirmationStep, 'offer'>, 'use' | 'drop' | null>> = {
  held: 'use',
  used: 'drop',
  dropped: null,
};
const CONFIRMS = { hold: 'held', use: 'used', drop: 'dropped' } as const;
const TIMEOUT_REASONS: Readonly<Record<ConfirmationStep, string>> = {
  offer: 'not all nodes have answered in time',
  held: 'not all nodes have stored the new key in time',
  used: 'not all nodes have switched to the new key in time',
  dropped: 'not all nodes have deleted the old key in time',
};

/** Leaves room for the new key among the 16 keys that a node can announce to its peers. */
const KEPT_KEYS_MAX = 8;

/**
 * Returns the IDs of the keys that the nodes encrypt with: for each node, its first key that all nodes have. An
 * interrupted rotation can leave the nodes with different first keys.
 */
function keysInUse(lists: readonly (readonly string[])[]): readonly string[] {
  const isShared = (keyId: string): boolean => lists.every((list) => list.includes(keyId));
  return [...new Set(lists.flatMap((list) => list.find(isShared) ?? []))].slice(0, KEPT_KEYS_MAX);
}

/** A step that changes the key file. */
export type KeyStep = Extract<RotationWork, { type: 'hold' | 'use' | 'drop' }>;

/** Returns a node's keys after `step`. Throws if the step would leave the node without a key that its peers have. */
export function keysAfter<Key>(step: KeyStep, keys: readonly Key[], fresh: Key, idOf: (key: Key) => string): Key[] {
  const others = keys.filter((key) => idOf(key) !== idOf(fresh));
  if (step.type !== 'hold') return step.type === 'use' ? [fresh, ...others] : [fresh];
  const kept = others.filter((key) => step.keep.includes(idOf(key)));
  if (kept.length === 0) throw new Error('the key file was replaced during the key rotation');
  return [...kept, fresh];
}

export class RotationCore {
  readonly #self: number;
  /** The names of all configured nodes, by node ID. */
  names: ReadonlyMap<number, string>;
  #members: readonly number[] = [];
  #leading: Leading | null = null;
  #following: Following | null = null;
  #work: RotationWork[] = [];

  constructor(self: number, names: ReadonlyMap<number, string>) {
    this.#self = self;
    this.names = names;
  }

  /** Processes one input and returns the work to perform, in order. Never throws on messages from other nodes. */
  step(input: RotationInput): readonly RotationWork[] {
    switch (input.type) {
      case 'ask':
        this.#ask(input.rotation, input.publicKey);
        break;
      case 'members':
        this.#onMembers(input.nodes);
        break;
      case 'message':
        this.#onMessage(input.node, input.message);
        break;
      case 'done':
        if (input.step !== 'offer' && this.#following?.rotation === input.rotation) {
          this.#send({ step: CONFIRMS[input.step], rotation: input.rotation });
        }
        break;
      case 'error':
        this.#send({ step: 'failed', rotation: input.rotation, reason: input.reason });
        break;
      case 'timeout':
        this.#giveUp(`${this.#timeoutReason()}; missing: ${this.#listed(this.#missing())}`);
        break;
    }
    const work = this.#work;
    this.#work = [];
    return work;
  }

  #ask(rotation: string, publicKey: string): void {
    const absent = [...this.names.keys()].filter((node) => !this.#members.includes(node));
    if (this.#leading) return this.#refuse('a key rotation is already in progress');
    if (absent.length > 0) {
      return this.#refuse(
        `${this.#listed(absent)} cannot take part in the key rotation and would be locked out by the new key`,
      );
    }
    this.#leading = { rotation, awaits: 'offer', offers: new Map(), keyIds: [], confirmed: new Set() };
    this.#send({ step: 'begin', rotation, publicKey });
  }

  #onMembers(nodes: readonly number[]): void {
    const gone = this.#members.filter((node) => !nodes.includes(node));
    this.#members = nodes;
    if (this.#leading && gone.length > 0) this.#giveUp(`${this.#listed(gone)} left during the key rotation`);
    if (this.#following && gone.includes(this.#following.initiator)) this.#following = null;
  }

  #onMessage(node: number, message: RotationMessage): void {
    switch (message.step) {
      case 'begin':
        // If two rotations start at once, every node follows the one that is first in the agreed order.
        if (this.#following) {
          if (this.#leading?.rotation === message.rotation) {
            this.#leading = null;
            this.#refuse('another node is already rotating the key');
          }
          return;
        }
        this.#following = { rotation: message.rotation, initiator: node, initiatorKey: message.publicKey };
        this.#work.push({ type: 'offer', rotation: message.rotation });
        return;
      case 'hold':
      case 'use':
      case 'drop':
        this.#follow(node, message);
        return;
      case 'failed':
        if (this.#leading?.rotation === message.rotation) {
          this.#giveUp(`a step failed on ${this.#listed([node])}: ${message.reason}`);
        } else if (this.#following?.rotation === message.rotation) this.#following = null;
        return;
      default:
        this.#lead(node, message);
    }
  }

  #follow(node: number, message: Extract<RotationMessage, { step: 'hold' | 'use' | 'drop' }>): void {
    const following = this.#following;
    if (!following || following.rotation !== message.rotation || following.initiator !== node) return;
    const { rotation, initiatorKey } = following;
    if (message.step !== 'hold') {
      this.#work.push({ type: message.step, rotation });
      return;
    }
    const sealed = message.sealed[String(this.#self)];
    if (sealed !== undefined) this.#work.push({ type: 'hold', rotation, initiatorKey, sealed, keep: message.keep });
  }

  #lead(node: number, message: Extract<RotationMessage, { step: ConfirmationStep }>): void {
    const isOver = message.step === 'dropped' && this.#following?.rotation === message.rotation;
    const leading = this.#leading;
    if (leading?.rotation === message.rotation && leading.awaits === message.step) {
      if (message.step === 'offer') {
        leading.offers.set(node, message.publicKey);
        leading.keyIds.push(message.keyIds);
      }
      leading.confirmed.add(node);
      if (this.#missing().length === 0) this.#advance(leading);
    }
    if (isOver && node === this.#self) this.#following = null;
  }

  #advance(leading: Leading): void {
    const { rotation } = leading;
    leading.confirmed.clear();
    if (leading.awaits === 'offer') {
      const keep = keysInUse(leading.keyIds);
      if (keep.length === 0) return this.#giveUp('no cluster key is in the key files of all nodes');
      leading.awaits = 'held';
      this.#work.push({ type: 'distribute', rotation, offers: leading.offers, keep });
      return;
    }
    const next = NEXT[leading.awaits];
    if (next === null) {
      this.#leading = null;
      this.#work.push({ type: 'answer', refusal: null });
      return;
    }
    leading.awaits = CONFIRMS[next];
    this.#send({ step: next, rotation });
  }

  #giveUp(reason: string): void {
    const leading = this.#leading;
    if (!leading) return;
    this.#leading = null;
    this.#following = null;
    this.#send({ step: 'failed', rotation: leading.rotation, reason });
    this.#refuse(`${reason}; the nodes can still communicate, so run the command again to finish the rotation`);
  }

  #missing(): readonly number[] {
    return [...this.names.keys()].filter((node) => !this.#leading?.confirmed.has(node));
  }

  #timeoutReason(): string {
    return TIMEOUT_REASONS[this.#leading?.awaits ?? 'offer'];
  }

  #listed(nodes: readonly number[]): string {
    return nodes.map((node) => this.names.get(node) ?? `node ${node}`).join(', ');
  }

  #send(message: RotationMessage): void {
    this.#work.push({ type: 'send', message });
  }

  #refuse(refusal: string): void {
    this.#work.push({ type: 'answer', refusal });
  }
}
