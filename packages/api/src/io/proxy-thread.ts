/**
 * Runs the proxy, a worker thread that handles all TLS connections. The manager's main thread therefore sees only
 * requests from the local operator, and complete, authenticated requests from the proxy.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { type Log, NyxError } from '@nyx/foundation';
import type { MessageFromProxy, MessageToProxy, ProxyTask } from '../proxy/messages.ts';
import type { TlsCertificate } from './certificate.ts';
import type { TlsListener } from './listener.ts';

/** The proxy's heap limit. It covers connection state; buffers for data in transit are outside the heap. */
const HEAP_MEGABYTES = 256;
const RESTART_AFTER_MS = 1000;

/**
 * The manager's handle on the proxy thread. It restarts the thread if it exits, and sends it every change of the
 * tokens.
 */
class ProxyThread implements TlsListener {
  readonly #program: URL;
  #task: ProxyTask;
  readonly #log: Log;
  #thread: Worker | null = null;
  #isClosed = false;
  address = '';

  constructor(program: URL, task: ProxyTask, log: Log) {
    this.#program = program;
    this.#task = task;
    this.#log = log;
  }

  /** Starts the thread, and resolves once it is listening. */
  begin(): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const thread = new Worker(this.#program, {
      name: 'proxy',
      execArgv: [],
      workerData: { ...this.#task } satisfies ProxyTask,
      resourceLimits: { maxOldGenerationSizeMb: HEAP_MEGABYTES },
    });
    // Store the thread handle before the thread listens. Token updates are then queued for the thread, so it does not
    // miss a token that is revoked during its startup.
    this.#thread = thread;
    let isListening = false;
    let reason = 'the proxy thread exited';
    thread.on('message', (message: MessageFromProxy) => {
      if (message.type === 'not-listening') reject(new NyxError('NYX_API_LISTENER_DOWN', message.reason));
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
      reject(new NyxError('NYX_API_LISTENER_DOWN', `The API is not reachable remotely: ${reason}.`));
      if (isListening && !this.#isClosed) void this.#restart(reason);
    });
    return promise;
  }

  async #restart(reason: string): Promise<void> {
    this.#log.log('error', 'The API proxy exited; restarting it', { reason });
    await delay(RESTART_AFTER_MS, undefined, { ref: false });
    if (this.#isClosed) return;
    await this.begin().catch((error: Error) => this.#restart(error.message));
  }

  renew(certificate: TlsCertificate): void {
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

/** Starts `program`, which calls `serveProxy`. Throws `NYX_API_LISTENER_DOWN` if the proxy cannot listen. */
export async function startProxy(
  program: URL,
  task: ProxyTask,

  log: Log,
): Promise<TlsListener> {
  const proxy = new ProxyThread(program, task, log);
  await proxy.begin();
  return proxy;
}
