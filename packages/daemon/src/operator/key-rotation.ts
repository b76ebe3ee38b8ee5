/**
 * Performs this node's I/O for cluster key rotation: messages in a dedicated process group, encryption, and the key
 * file.
 */
import { randomBytes } from 'node:crypto';
import { errorMessage, type Log, NyxError } from '@nyx/foundation';
import { type EnvelopeKeys, generateEnvelopeKeys, openKey, sealKey } from '@nyx/foundation/envelope';
import { generateKey, keyIdOf, type LinkedNode, type RunningRing, replaceKeyFile } from '@nyx/membership';
import { type GroupHandle, ringConnections } from '@nyx/membership/client';
import {
  type KeyStep,
  keysAfter,
  RotationCore,
  type RotationInput,
  type RotationMessage,
  type RotationWork,
} from './rotation-core.ts';

const GROUP = 'nyx.keys';
/** Timeout for the whole rotation. Each step needs only a few messages and one small file write. */
const LIMIT_MS = 60_000;

export interface KeyRotationOptions {
  readonly self: number;
  readonly nodes: readonly LinkedNode[];
  readonly keyFile: string;
  /** The current keys. The first is used for encryption. */
  readonly keys: readonly Uint8Array[];
  readonly ring: Pick<RunningRing, 'socketPath' | 'replaceKeys'>;
  /** Called with this node's keys after each rotation step. */
  readonly onKeys: (keys: readonly Uint8Array[]) => void;
  readonly log: Log;
}

export class KeyRotation {
  readonly #options: KeyRotationOptions;
  readonly #core: RotationCore;
  readonly #ending = new AbortController();
  #keys: readonly Uint8Array[];
  #group: GroupHandle | null = null;
  #envelope: EnvelopeKeys | null = null;
  #newKey: Uint8Array | null = null;
  /** The key file writes and the offers, which run one at a time. A write can outlast the rotation that it belongs to. */
  #queue: Promise<void> = Promise.resolve();
  #asked: PromiseWithResolvers<void> | null = null;

  constructor(options: KeyRotationOptions) {
    this.#options = options;
    this.#keys = options.keys;
    this.#core = new RotationCore(options.self, namesOf(options.nodes));
  }

  /** Joins the rotation group and takes part in rotations until {@link close} is called. */
  start(): void {
    void this.#takePart().catch((error: unknown) => {
      this.#options.log.log('warn', 'this node cannot take part in cluster key rotation', {
        reason: String(error),
      });
    });
  }

  close(): void {
    this.#ending.abort();
  }

  /** Updates the node list and the keys after the local files were reloaded. */
  onFilesReloaded(nodes: readonly LinkedNode[], keys: readonly Uint8Array[]): void {
    this.#core.names = namesOf(nodes);
    this.#keys = keys;
  }

  /** Replaces the key on all nodes. Rejects with `NYX_RING_KEY_NOT_REPLACED` and the reason. */
  async rotate(): Promise<void> {
    if (!this.#group || this.#asked) {
      const reason = this.#group ? 'a key rotation is already in progress' : 'this node is not ready yet';
      throw new NyxError('NYX_RING_KEY_NOT_REPLACED', `The cluster key was not rotated: ${reason}.`);
    }
    const asked = Promise.withResolvers<void>();
    this.#asked = asked;
    const timer = setTimeout(() => this.#step({ type: 'timeout' }), LIMIT_MS);
    this.#envelope = generateEnvelopeKeys();
    const rotation = randomBytes(8).toString('hex');
    this.#step({ type: 'ask', rotation, publicKey: this.#envelope.publicKey });
    await asked.promise.finally(() => {
      clearTimeout(timer);
      this.#asked = null;
    });
  }

  async #takePart(): Promise<void> {
    const { socketPath } = this.#options.ring;
    for await (const client of ringConnections({ socketPath, signal: this.#ending.signal })) {
      try {
        this.#group = await client.join(GROUP);
        for await (const event of this.#group.events) {
          if (event.type === 'configuration') {
            if (event.kind === 'regular') this.#step({ type: 'members', nodes: event.members.map(({ node }) => node) });
          } else this.#onPayload(event.sender.node, event.payload);
        }
      } catch (error) {
        this.#options.log.log('debug', 'lost the connection to the process group that coordinates key rotation', {
          reason: String(error),
        });
      }
      this.#group = null;
    }
  }

  #onPayload(node: number, payload: Uint8Array): void {
    try {
      const message = JSON.parse(Buffer.from(payload).toString('utf8')) as RotationMessage;
      this.#step({ type: 'message', node, message });
    } catch (error) {
      this.#options.log.log('warn', 'dropped an invalid key rotation message', { node, reason: String(error) });
    }
  }

  #step(input: RotationInput): void {
    for (const work of this.#core.step(input)) this.#carryOut(work);
  }

  #carryOut(work: RotationWork): void {
    switch (work.type) {
      case 'send':
        this.#send(work.message);
        return;
      case 'answer':
        if (work.refusal === null) this.#asked?.resolve();
        else {
          const message = `The cluster key was not rotated: ${work.refusal}.`;
          this.#asked?.reject(new NyxError('NYX_RING_KEY_NOT_REPLACED', message));
        }
        return;
      case 'offer':
        // Generate a key pair, unless this node started the key rotation: it then already has one, and sent the public
        // key in the `begin` message.
        if (!this.#asked || !this.#envelope) this.#envelope = generateEnvelopeKeys();
        this.#offer(work.rotation, this.#envelope.publicKey);
        return;
      case 'distribute':
        this.#distribute(work);
        return;
      default:
        this.#queue = this.#queue.then(() => this.#change(work));
    }
  }

  #offer(rotation: string, publicKey: string): void {
    this.#queue = this.#queue.then(() =>
      this.#send({ step: 'offer', rotation, publicKey, keyIds: this.#keys.map(keyIdOf) }),
    );
  }

  #distribute({ rotation, offers, keep }: Extract<RotationWork, { type: 'distribute' }>): void {
    const envelope = this.#envelope;
    if (!envelope) return;
    const key = generateKey();
    const sealed = [...offers].map(([node, offered]) => [
      String(node),
      sealKey(key, envelope, offered, contextOf(rotation, node)),
    ]);
    this.#send({ step: 'hold', rotation, sealed: Object.fromEntries(sealed), keep });
  }

  async #change(work: KeyStep): Promise<void> {
    const { rotation } = work;
    const { log } = this.#options;
    try {
      if (work.type === 'hold') {
        if (!this.#envelope) throw new Error('this node has no key pair with which to decrypt the new cluster key');
        this.#newKey = openKey(work.sealed, this.#envelope, work.initiatorKey, contextOf(rotation, this.#options.self));
      }
      const fresh = this.#newKey;
      if (!fresh) throw new Error('this node has not received the new cluster key');
      await this.#take(keysAfter(work, this.#keys, fresh, keyIdOf));
      log.log('info', 'completed a step of the cluster key rotation', { step: work.type });
      this.#step({ type: 'done', rotation, step: work.type });
    } catch (error) {
      const reason = errorMessage(error);
      log.log('error', 'a step of the cluster key rotation failed', { step: work.type, reason });
      this.#step({ type: 'error', rotation, reason });
    }
  }

  /**
   * Writes the key file before using the keys, so that after a crash this node restarts with the keys that its peers
   * expect.
   */
  async #take(keys: readonly Uint8Array[]): Promise<void> {
    await replaceKeyFile(this.#options.keyFile, keys);
    this.#keys = keys;
    this.#options.ring.replaceKeys(keys);
    this.#options.onKeys(keys);
  }

  #send(message: RotationMessage): void {
    this.#group?.multicast(Buffer.from(JSON.stringify(message))).catch(() => {});
  }
}

const namesOf = (nodes: readonly LinkedNode[]): ReadonlyMap<number, string> =>
  new Map(nodes.map(({ id, name }) => [id, name]));

const contextOf = (rotation: string, node: number): string => `${rotation} ${node}`;
