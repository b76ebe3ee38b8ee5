/**
 * The manager's end of the control socket (`listener/control-protocol.ts`). The listener may be compromised, so it gets
 * one connection and one bounded reply per request, and is replaced if it sends anything else.
 */
import type { Socket } from 'node:net';
import { type BindResult, type ListenerSettings, parseReply, REPLY_BYTES_MAX } from '../listener/control-protocol.ts';
import type { ListenerProcess } from './listener-process.ts';

/** Silence is counted in checks instead of time, so that a stalled manager does not blame the listener. */
const UNRESPONSIVE_AFTER_CHECKS = 5;
const REPLACED_AFTER_CHECKS = 20;
/** A listener connects once in its life, and restarts take time. */
const CONNECTIONS_PER_CHECK_MAX = 10;

export type ListenerState =
  | { readonly kind: 'down' | 'unresponsive' }
  | { readonly kind: 'up'; readonly settings: ListenerSettings; readonly results: readonly BindResult[] };

export class ListenerControl {
  state: ListenerState = { kind: 'down' };
  readonly #process: ListenerProcess;
  readonly #onState: () => void;
  #settings: ListenerSettings = null;
  #socket: Socket | null = null;
  #request: { readonly settings: ListenerSettings; reply: string } | null = null;
  #silentChecks = 0;
  #connections = 0;
  #isFaulty = false;

  /** Calls `onState` whenever {@link state} may have changed. */
  constructor(listener: ListenerProcess, onState: () => void) {
    this.#process = listener;
    this.#onState = onState;
  }

  accept(socket: Socket): void {
    socket.on('error', () => {});
    this.#connections += 1;
    if (this.#connections > CONNECTIONS_PER_CHECK_MAX) this.#reject();
    if (this.#socket !== null || this.#isFaulty) {
      socket.destroy();
      return;
    }
    this.#socket = socket;
    socket.setEncoding('latin1').on('data', (text: string) => this.#receive(text));
    socket.once('close', () => {
      this.#socket = null;
      this.#request = null;
      this.#enter({ kind: 'down' });
    });
    this.send(this.#settings);
  }

  /** Sends the settings as soon as the listener is connected and has answered the previous request. */
  send(settings: ListenerSettings): void {
    this.#settings = settings;
    // A listener that replies without reading must not make the write buffer grow.
    if (this.#socket === null || this.#request !== null || this.#socket.writableLength > 0) return;
    this.#request = { settings, reply: '' };
    this.#socket.write(`${JSON.stringify(settings)}\n`);
  }

  /** Starts a missing listener, and kills a faulty or hung one. Call this periodically. */
  check(): void {
    this.#connections = 0;
    this.#silentChecks += 1;
    if (this.#isFaulty || this.#silentChecks > REPLACED_AFTER_CHECKS) {
      this.#isFaulty = false;
      this.#silentChecks = 0;
      this.#socket?.destroy();
      this.#process.kill();
      return;
    }
    if (this.state.kind === 'up' && this.#silentChecks > UNRESPONSIVE_AFTER_CHECKS)
      this.#enter({ kind: 'unresponsive' });
    this.#process.ensureStarted();
  }

  /** Asks the listener to finish its responses and exit, and kills it if it is still connected after `graceMs`. */
  async close(graceMs: number): Promise<void> {
    const socket = this.#socket;
    this.#isFaulty = true;
    if (socket === null) {
      this.#process.kill();
      return;
    }
    const timer = setTimeout(() => {
      this.#process.kill();
      socket.destroy();
    }, graceMs);
    await new Promise((resolve) => socket.end().once('close', resolve));
    clearTimeout(timer);
  }

  #receive(text: string): void {
    const request = this.#request;
    if (request === null || request.reply.length + text.length > REPLY_BYTES_MAX) {
      this.#reject();
      return;
    }
    request.reply += text;
    if (!text.includes('\n')) return;
    const { settings, reply } = request;
    const results = parseReply(reply, settings?.hosts.length ?? 0);
    if (results === null) {
      this.#reject();
      return;
    }
    this.#request = null;
    this.#silentChecks = 0;
    this.#enter({ kind: 'up', settings, results });
    if (settings !== this.#settings) this.send(this.#settings);
  }

  #reject(): void {
    this.#isFaulty = true;
    this.#socket?.destroy();
  }

  #enter(state: ListenerState): void {
    this.state = state;
    this.#onState();
  }
}
