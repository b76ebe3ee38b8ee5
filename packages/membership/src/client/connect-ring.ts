/**
 * The client library's connection to the ring process: sends requests, and receives replies and events.
 *
 * Unread events are queued. When too many are queued, the socket is paused, unless the client is waiting for a reply
 * that it can only get by reading on. The ring then applies backpressure, and eventually disconnects a client that does
 * not read.
 */
import { connect, type Socket } from 'node:net';
import {
  ERROR_CATALOGUE,
  type Incarnation,
  type NodeId,
  NyxError,
  type NyxErrorCode,
  translatedResponse,
} from '@nyx/foundation';
import type { GroupEvent, GroupMember, MembershipView, PeerSilence, RingStatus, WatchdogOrders } from '../contract.ts';
import { ReceivedEncodings, SentEncodings } from '../core/remembered-encodings.ts';
import {
  ClientFrame,
  type RequestBody,
  RingFrame,
  type RingFrameBody,
  type RingFrameBodyOf,
  type WatchdogOperation,
} from '../protocol/client.ts';
import { UnreadEvents } from './event-queue.ts';
import { CLIENT_FORMAT, decodePreamble, encodePreamble, FrameReader, PREAMBLE_BYTES } from './frame-stream.ts';
import { FrameWriter } from './frame-writer.ts';
import { ownPidNamespace } from './pid-namespace.ts';
import { createRegistryClient } from './registry-client.ts';
import type { GroupHandle, RingClient, RingClientOptions } from './ring-client.ts';
import { type SupervisedProcess, type SupervisionOptions, superviseBy } from './supervised-process.ts';
import {
  decodeGroupConfiguration,
  decodeGroupMember,
  decodeMembership,
  decodeSilence,
  groupMessageEncoding,
  multicastFrameEncoding,
} from './view-codec.ts';

export const DEFAULT_RING_SOCKET = '/run/nyx/ring.sock';
/** Maximum size of a group message. */
export const MESSAGE_BYTES_MAX = 16 * 1024 * 1024;
/** The socket is paused when more than this many events are unread. */
const WAITING_EVENTS_MAX = 4096;
/** Default time to wait for all members to persist a change of expected votes. */
const DURABLE_WITHIN_MS = 10_000;
/** How long `close` waits for the ring to process the disconnect message. */
const DISCONNECT_TIMEOUT_MS = 2000;

interface Pending<Value> {
  readonly resolve: (value: Value) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Connects to the ring's socket and resolves once the ring has assigned a client ID. Throws `NYX_RING_UNREACHABLE` if
 * the ring is not listening, or `NYX_RING_FORMAT_UNKNOWN` if the two sides have no protocol version in common.
 */
export async function connectRing(options: RingClientOptions = {}): Promise<RingClient> {
  const path = options.socketPath ?? DEFAULT_RING_SOCKET;
  const socket = connect(path);
  const connection = new RingConnection(socket, path);
  const close = (): void => connection.close();
  options.signal?.addEventListener('abort', close, { once: true });
  // Remove the listener, because one abort signal may be reused for many connections.
  socket.once('close', () => options.signal?.removeEventListener('abort', close));
  if (options.signal?.aborted) connection.close();
  await connection.welcomed;
  return connection;
}

class RingConnection implements RingClient {
  readonly closed: Promise<Error>;
  readonly welcomed: Promise<void>;
  readonly registry = createRegistryClient((operation, reply) => this.#ask({ type: 'registry', operation }, reply));
  readonly watchdog = createWatchdogClient((operation, reply) => this.#ask({ type: 'watchdog', operation }, reply));
  readonly #path: string;
  readonly #socket: Socket;
  readonly #writer: FrameWriter;
  readonly #reader = new FrameReader();
  readonly #requests = new Map<number, Pending<RingFrameBody> & { readonly isPoll: boolean }>();
  readonly #encodings = new SentEncodings<null>(multicastFrameEncoding);
  readonly #messages = new ReceivedEncodings<{ readonly group: string; readonly sender: GroupMember }>();
  /** Pending multicasts in send order. The ring acknowledges them with a cumulative count. */
  readonly #multicasts: Pending<void>[] = [];
  readonly #groups = new Map<string, UnreadEvents<GroupEvent>>();
  readonly #views = new Set<UnreadEvents<MembershipView>>();
  readonly #silences = new Set<UnreadEvents<PeerSilence>>();
  readonly #welcome = Promise.withResolvers<void>();
  readonly #closing = Promise.withResolvers<Error>();
  #onPing: () => void = () => this.#post({ type: 'beat' });
  #self: GroupMember | null = null;
  #latestView: MembershipView | null = null;
  #isWatching = false;
  #lastRequest = 0;
  #multicastsTaken = 0;
  #isPreambleRead = false;
  #refusal: NyxError | null = null;
  #ended: Error | null = null;

  constructor(socket: Socket, path: string) {
    this.#path = path;
    this.#socket = socket;
    this.#writer = new FrameWriter(socket);
    this.closed = this.#closing.promise;
    this.welcomed = this.#welcome.promise;
    // Avoid an unhandled rejection if the caller never awaits this promise.
    this.welcomed.catch(() => {});
    socket.on('connect', () => socket.write(encodePreamble(CLIENT_FORMAT, CLIENT_FORMAT)));
    socket.on('data', (chunk: Buffer) => this.#onData(chunk));
    socket.on('error', (error: NodeJS.ErrnoException) => this.#end(this.#describe(error)));
    socket.on('close', () => {
      const reason = this.#ended ?? this.#refusal ?? this.#lost('the ring process closed the connection');
      this.#end(reason);
      this.#closing.resolve(reason);
    });
  }

  membership(): AsyncIterable<MembershipView> {
    const queue = new UnreadEvents<MembershipView>(() => this.#resumeIfDue());
    if (this.#ended) queue.end(this.#ended);
    if (this.#latestView) queue.push(this.#latestView);
    this.#views.add(queue);
    this.#watch();
    return queue;
  }

  silences(): AsyncIterable<PeerSilence> {
    const queue = new UnreadEvents<PeerSilence>();
    if (this.#ended) queue.end(this.#ended);
    this.#silences.add(queue);
    this.#watch();
    return queue;
  }

  #watch(): void {
    if (this.#isWatching || this.#ended) return;
    this.#isWatching = true;
    this.#post({ type: 'watch-membership' });
  }

  async join(group: string): Promise<GroupHandle> {
    const self = this.#self;
    if (!self) throw this.#lost('the connection has not been established');
    if (this.#groups.has(group)) {
      throw new NyxError('NYX_RING_REQUEST_INVALID', `This connection has already joined the process group ${group}.`);
    }
    const events = new UnreadEvents<GroupEvent>(() => this.#resumeIfDue());
    this.#groups.set(group, events);
    try {
      await this.#ask({ type: 'join-group', group });
    } catch (error) {
      this.#groups.delete(group);
      throw error;
    }
    return {
      self,
      events,
      multicast: (payload, guarantee) => this.#multicast(group, payload, guarantee === 'safe'),
      leave: () => this.#leaveGroup(group),
    };
  }

  async status(): Promise<RingStatus> {
    const { json } = await this.#ask({ type: 'get-status' }, 'status');
    return JSON.parse(json) as RingStatus;
  }

  async reportFenced(node: NodeId, incarnation: Incarnation): Promise<void> {
    await this.#ask({ type: 'report-fenced', node, incarnation });
  }

  async giveUp(node: NodeId, incarnation: Incarnation): Promise<void> {
    await this.#ask({ type: 'give-up', node, incarnation });
  }

  async supervise(options: SupervisionOptions): Promise<SupervisedProcess> {
    const supervised = await superviseBy(
      {
        register: (given) => this.#register(given),
        ask: async (request) => {
          await this.#ask(request);
        },
        beat: () => this.#post({ type: 'beat' }),
      },
      options,
    );
    this.#onPing = supervised.onPing;
    return supervised.process;
  }

  async reportOccupied(occupied: boolean): Promise<void> {
    await this.#ask({ type: 'report-occupied', occupied });
  }

  async expectVotes(votes: number, withinMs = DURABLE_WITHIN_MS): Promise<boolean> {
    await this.#ask({ type: 'expect-votes', votes });
    const views = this.membership()[Symbol.asyncIterator]();
    const late = Promise.withResolvers<null>();
    const timer = setTimeout(() => late.resolve(null), withinMs);
    try {
      for (;;) {
        const next = await Promise.race([views.next(), late.promise]);
        if (next === null || next.done) return false;
        if (next.value.quorum.expectedVotes === votes) return true;
      }
    } finally {
      clearTimeout(timer);
      await views.return?.();
    }
  }

  async endWaitForAll(reason: string): Promise<void> {
    await this.#ask({ type: 'end-wait-for-all', reason });
  }

  async reloadFiles(): Promise<readonly string[]> {
    return (await this.#ask({ type: 'reload-files' }, 'report')).sentences;
  }

  async checkRestart(): Promise<void> {
    await this.#ask({ type: 'check-restart' }, 'report');
  }

  async runningSettings(): Promise<string> {
    return (await this.#ask({ type: 'running-settings' }, 'report')).sentences.join('');
  }

  async rotateKey(): Promise<readonly string[]> {
    return (await this.#ask({ type: 'rotate-key' }, 'report')).sentences;
  }

  async leaveCluster(): Promise<void> {
    await this.#ask({ type: 'leave-cluster' });
  }

  close(): void {
    if (this.#ended) return;
    if (this.#self) this.#sendDisconnect();
    else this.#socket.destroy();
    this.#end(this.#lost('this program closed the connection'));
  }

  /**
   * Sends the disconnect message and waits for the ring to close the socket. If the client closed first, the ring's
   * next write would fail and Node.js would discard the ring's unread input, including this message.
   */
  #sendDisconnect(): void {
    this.#post({ type: 'disconnect' });
    this.#writer.flush();
    this.#socket.resume();
    const timeout = setTimeout(() => this.#socket.destroy(), DISCONNECT_TIMEOUT_MS);
    this.#socket.once('close', () => clearTimeout(timeout));
  }

  async #register(options: SupervisionOptions): Promise<{ instance: number; state: Uint8Array | null }> {
    const request: RequestBody = {
      type: 'supervise',
      name: options.name,
      intervalMs: Math.ceil(options.intervalMs),
      processId: process.pid,
      pidNamespace: ownPidNamespace(),
      byPing: options.isHealthy !== undefined,
      recovery: options.recovery,
      whileQuorate: options.whileQuorate ?? false,
      vital: options.vital ?? false,
    };
    const { instance, hasState, state } = await this.#ask(request, 'supervised');
    return { instance, state: hasState ? state : null };
  }

  #multicast(group: string, payload: Uint8Array, safe: boolean): Promise<void> {
    if (this.#ended) return Promise.reject(this.#ended);
    if (!this.#groups.has(group)) {
      return Promise.reject(
        new NyxError('NYX_RING_REQUEST_INVALID', `This connection has left the process group ${group}.`),
      );
    }
    if (payload.length > MESSAGE_BYTES_MAX) {
      const message = `The message has ${payload.length} bytes, but the limit is ${MESSAGE_BYTES_MAX}.`;
      return Promise.reject(new NyxError('NYX_RING_REQUEST_INVALID', message));
    }
    if (safe) this.#post({ type: 'multicast', group, payload, safe });
    else this.#writer.sendPayload(this.#encodings.of(group, null), payload);
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#multicasts.push({ resolve, reject });
    this.#resumeIfDue();
    return promise;
  }

  async #leaveGroup(group: string): Promise<void> {
    const events = this.#groups.get(group);
    if (!events) return;
    await this.#ask({ type: 'leave-group', group });
    this.#groups.delete(group);
    events.end();
  }

  /** Sends a request that has no reply. */
  #post(body: RequestBody): void {
    if (!this.#ended) this.#writer.send(ClientFrame.encode({ request: 0, body }));
  }

  /** Sends a request and returns the ring's reply, which must have the given type. */
  async #ask<Type extends RingFrameBody['type'] = 'done'>(
    body: RequestBody,
    type?: Type,
  ): Promise<RingFrameBodyOf<Type>> {
    if (this.#ended) throw this.#ended;
    this.#lastRequest += 1;
    const request = this.#lastRequest;
    this.#writer.send(ClientFrame.encode({ request, body }));
    const { promise, resolve, reject } = Promise.withResolvers<RingFrameBody>();
    this.#requests.set(request, { resolve, reject, isPoll: type === 'registry-update' });
    this.#resumeIfDue();
    const answer = await promise;
    if (answer.type !== (type ?? 'done')) throw this.#lost(`unexpected reply ${answer.type} to ${body.type}`);
    return answer as RingFrameBodyOf<Type>;
  }

  #onData(chunk: Uint8Array): void {
    if (this.#ended) return;
    this.#reader.push(chunk);
    try {
      this.#readFrames();
    } catch (error) {
      this.#end(
        new NyxError('NYX_RING_CONNECTION_LOST', `The ring process sent an invalid frame: ${String(error)}.`, {
          cause: error,
        }),
      );
      this.#socket.destroy();
    }
    this.#balance();
  }

  #readFrames(): void {
    if (!this.#isPreambleRead && !this.#readPreamble()) return;
    for (let frame = this.#reader.next(); frame !== null; frame = this.#reader.next()) {
      if (frame === 'too-long') throw new Error('a protocol frame from the ring process exceeds the size limit');
      const message = this.#messages.read(frame);
      if (message !== null) {
        this.#onMessage(message.fields.group, message.fields.sender, message.payload);
        continue;
      }
      const { request, body } = RingFrame.decode(frame);
      // Ignore frame types that a later release has added.
      if (body !== null) this.#onFrame(request, translatedResponse(body));
    }
  }

  #onMessage(group: string, sender: GroupMember, payload: Uint8Array): void {
    this.#groups.get(group)?.push({ type: 'message', sender, payload });
  }

  #readPreamble(): boolean {
    const bytes = this.#reader.take(PREAMBLE_BYTES);
    if (bytes === null) return false;
    const formats = decodePreamble(bytes);
    if (!formats) throw new Error('the server is not a Nyx ring process');
    this.#isPreambleRead = true;
    return true;
  }

  #onFrame(request: number, body: RingFrameBody): void {
    switch (body.type) {
      case 'group-message': {
        const { group, payload } = body;
        const sender = decodeGroupMember(body.sender);
        this.#messages.remember(groupMessageEncoding(group, sender), { group, sender });
        this.#onMessage(group, sender, payload);
        break;
      }
      case 'multicasts-taken':
        this.#onMulticastsTaken(body.count);
        break;
      case 'group-configuration':
        this.#groups.get(body.group)?.push(decodeGroupConfiguration(body));
        break;
      case 'membership':
        this.#latestView = decodeMembership(body);
        for (const queue of this.#views) queue.push(this.#latestView);
        break;
      case 'silence':
        this.#onSilence(decodeSilence(body));
        break;
      case 'ping':
        this.#onPing();
        break;
      case 'welcome':
        this.#self = decodeGroupMember(body.self);
        this.#welcome.resolve();
        break;
      default:
        this.#onAnswer(request, body);
    }
  }

  #onSilence(silence: PeerSilence): void {
    for (const queue of this.#silences) {
      if (queue.isEnded) this.#silences.delete(queue);
      else queue.push(silence);
    }
  }

  #onAnswer(request: number, answer: RingFrameBody): void {
    const pending = this.#requests.get(request);
    this.#requests.delete(request);
    if (answer.type !== 'refusal') {
      pending?.resolve(answer);
      return;
    }
    const { code, message, remedy } = answer;
    const known = code in ERROR_CATALOGUE ? (code as NyxErrorCode) : 'NYX_RING_REQUEST_INVALID';
    const error = new NyxError(known, message, remedy ? { remedy } : {});
    if (pending) pending.reject(error);
    else if (request === 0) this.#refusal = error;
  }

  #onMulticastsTaken(count: number): void {
    const taken = this.#multicasts.splice(0, count - this.#multicastsTaken);
    this.#multicastsTaken = count;
    for (const { resolve } of taken) resolve();
  }

  /**
   * Resumes reading from the paused socket if possible. Called when the program consumes an event or starts waiting for
   * a reply.
   */
  #resumeIfDue(): void {
    if (this.#socket.isPaused()) this.#balance();
  }

  /** Pauses the socket if too many events are unread and no reply is pending. Otherwise resumes it. */
  #balance(): void {
    if (this.#ended) return;
    let waiting = 0;
    for (const queue of this.#groups.values()) waiting += queue.length;
    for (const queue of this.#views) {
      if (queue.isEnded) this.#views.delete(queue);
      else waiting += queue.length;
    }
    // A registry watch always has a poll pending, which must not disable flow control.
    const isAwaited = [...this.#requests.values()].some(({ isPoll }) => !isPoll) || this.#multicasts.length > 0;
    if (waiting > WAITING_EVENTS_MAX && !isAwaited) this.#socket.pause();
    else if (this.#socket.isPaused()) this.#socket.resume();
  }

  #describe(error: NodeJS.ErrnoException): Error {
    if (this.#self) return this.#lost(error.code ?? error.message);
    return new NyxError(
      'NYX_RING_UNREACHABLE',
      `Cannot connect to the ring process on ${this.#path} (${error.code ?? error.message}).`,
      {
        data: { path: this.#path },
        cause: error,
        ...(error.code === 'EACCES' && { remedy: 'Run the command as root.' }),
      },
    );
  }

  #lost(words: string): NyxError {
    return new NyxError(
      'NYX_RING_CONNECTION_LOST',
      `Lost the connection to the ring process on ${this.#path}: ${words}.`,
      {
        data: { path: this.#path },
      },
    );
  }

  #end(reason: Error): void {
    if (this.#ended) return;
    const error = this.#refusal ?? reason;
    this.#ended = error;
    this.#welcome.reject(error);
    for (const { reject } of this.#requests.values()) reject(error);
    for (const { reject } of this.#multicasts) reject(error);
    for (const queue of this.#groups.values()) queue.end(error);
    for (const queue of this.#views) queue.end(error);
    for (const queue of this.#silences) queue.end(error);
    this.#requests.clear();
    this.#multicasts.length = 0;
  }
}

type Ask = <Type extends 'done' | 'watchdog-armed' | 'silent-for'>(
  operation: WatchdogOperation,
  reply: Type,
) => Promise<RingFrameBodyOf<Type>>;

const createWatchdogClient = (ask: Ask): WatchdogOrders => ({
  async arm(settings) {
    const armed = await ask({ type: 'arm', ...settings }, 'watchdog-armed');
    const { driver, timeoutMs, lastFeedWithinMs, measuredResetMs } = armed;
    return { driver, timeoutMs, lastFeedWithinMs, ...(measuredResetMs > 0 && { measuredResetMs }) };
  },
  disarm: async () => void (await ask({ type: 'disarm' }, 'done')),
  reset: async (isTest) => void (await ask({ type: 'reset', isTest }, 'done')),
  silentMs: async (peer, enforceMs) => (await ask({ type: 'ask-silence', peer, enforceMs }, 'silent-for')).silentMs,
});
