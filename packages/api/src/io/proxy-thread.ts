/**
 * The proxy: a thread that takes what comes over TLS, so that the thread that decides is asked by nobody but the node's own
 * operator and, one whole request after the other, by whoever has a token.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { type Log, NyxError } from '@nyx/foundation';
import type { KnownCaller, MessageFromProxy, MessageToProxy, ProxyTask } from '../proxy/messages.ts';
import type { ShownCertificate } from './certificate.ts';
import type { TlsListener } from './listener.ts';

/** Who is let in. `onChange` calls its listener after each change, which is done once all listeners are. */
export interface KnownCallers {
  stored(): readonly KnownCaller[];
  onChange(listener: () => Promise<void>): void;
}

/** For what describes the connections; the bytes on their way lie outside of the heap. */
const HEAP_MEGABYTES = 256;
const RESTART_AFTER_MS = 1000;

/** The thread as the manager has it: kept up, and told of every change of the tokens. */
class ProxyThread implements TlsListener {
  readonly #program: URL;
  #task: Omit<ProxyTask, 'tokens'>;
  readonly #tokens: KnownCallers;
  readonly #log: Log;
  #thread: Worker | null = null;
  /** Who waits until the thread goes by what it was told, in the order of the telling. */
  #telling: (() => void)[] = [];
  #isClosed = false;
  address = '';

  constructor(program: URL, task: Omit<ProxyTask, 'tokens'>, tokens: KnownCallers, log: Log) {
    this.#program = program;
    this.#task = task;
    this.#tokens = tokens;
    this.#log = log;
    tokens.onChange(() => this.#tellTokens());
  }

  /** Resolves once it listens. */
  begin(): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const thread = new Worker(this.#program, {
      name: 'proxy',
      execArgv: [],
      workerData: { ...this.#task, tokens: this.#tokens.stored() } satisfies ProxyTask,
      resourceLimits: { maxOldGenerationSizeMb: HEAP_MEGABYTES },
    });
    // What it is told before it listens waits for it, so a token that is revoked meanwhile is not forgotten.
    this.#thread = thread;
    let isListening = false;
    let reason = 'its thread ended';
    thread.on('message', (message: MessageFromProxy) => {
      if (message.type === 'tokens-taken') this.#telling.shift()?.();
      else if (message.type === 'not-listening') reject(new NyxError('NYX_API_LISTENER_DOWN', message.reason));
      else {
        isListening = true;
        this.address = message.address;
        resolve();
      }
    });
    thread.on('error', (error) => {
      reason = String(error);
    });
    thread.once('exit', () => {
      this.#thread = null;
      for (const told of this.#telling.splice(0)) told();
      reject(new NyxError('NYX_API_LISTENER_DOWN', `The API is not reachable from elsewhere: ${reason}.`));
      if (isListening && !this.#isClosed) void this.#restart(reason);
    });
    return promise;
  }

  async #restart(reason: string): Promise<void> {
    this.#log.log('error', 'The proxy of the API ended and is started again', { reason });
    await delay(RESTART_AFTER_MS, undefined, { ref: false });
    if (this.#isClosed) return;
    await this.begin().catch((error: Error) => this.#restart(error.message));
  }

  /** Resolves once nobody is let in by other tokens. */
  async #tellTokens(): Promise<void> {
    if (this.#thread === null) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#telling.push(resolve);
    this.#thread.postMessage({ type: 'tokens', tokens: this.#tokens.stored() } satisfies MessageToProxy);
    await promise;
  }

  renew(certificate: ShownCertificate): void {
    this.#task = { ...this.#task, certificate };
    this.#thread?.postMessage({ type: 'certificate', certificate } satisfies MessageToProxy);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const thread = this.#thread;
    if (thread === null) return;
    const ended = new Promise((resolve) => thread.once('exit', resolve));
    thread.postMessage({ type: 'close' } satisfies MessageToProxy);
    await ended;
  }
}

/** Starts `program`, which calls `serveProxy`. Throws `NYX_API_LISTENER_DOWN` where it cannot listen. */
export async function startProxy(
  program: URL,
  task: Omit<ProxyTask, 'tokens'>,
  tokens: KnownCallers,
  log: Log,
): Promise<TlsListener> {
  const proxy = new ProxyThread(program, task, tokens, log);
  await proxy.begin();
  return proxy;
}
