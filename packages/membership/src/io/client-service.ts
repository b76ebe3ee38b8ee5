/**
 * Serves the ring's clients: converts requests into core inputs, and core deliveries into frames for subscribed
 * clients.
 *
 * A group event is encoded only once for all of its recipients.
 */
import { assertNever, type Log, NyxError, type NyxErrorCode } from '@nyx/foundation';
import { groupMessageEncoding } from '../client/view-codec.ts';
import type { ClientView, GroupMember, MembershipView, PeerSilence, RingStatus, StatisticsView } from '../contract.ts';
import type { NodeEvent } from '../core/node.ts';
import { SentEncodings } from '../core/remembered-encodings.ts';
import type { GroupDelivery } from '../core/ring/effects.ts';
import type { GroupSubmission } from '../core/ring/inputs.ts';
import type { WatchdogOperation } from '../protocol/client.ts';
import type { ClientConnection, ConnectionOwner, GoneReason } from './client-connection.ts';
import type { QueryBudget } from './query-budget.ts';
import type { RegistryService } from './registry-service.ts';
import { type ClientRequest, type NumberedRequest, ringFrames } from './request-codec.ts';
import type { OperatorActions } from './ring-options.ts';
import type { Supervision } from './supervision.ts';
import type { WatchdogService } from './watchdog-service.ts';

export interface ClientServiceOptions {
  readonly step: (event: NodeEvent) => void;
  readonly self: Omit<GroupMember, 'client'>;
  readonly membership: () => MembershipView;
  readonly status: () => RingStatus;
  readonly supervision: Supervision;
  readonly registry: RegistryService;
  readonly watchdog: WatchdogService;
  readonly budget: QueryBudget;
  readonly messageBytesMax: number;
  /** Called when a client reports whether this node runs any resource that must be active on only one node. */
  readonly occupied: (occupied: boolean) => void;
  /** Sets the expected votes. Throws a {@link NyxError} if the value is invalid. */
  readonly expectVotes: (votes: number) => void;
  readonly operator: OperatorActions | undefined;
  /** Starts a graceful leave and resolves when it is complete. */
  readonly leaveCluster: () => Promise<void>;
  readonly connection: (number: number) => ClientConnection | undefined;
  readonly log: Log;
}

interface ClientState {
  readonly groups: Set<string>;
  isWatching: boolean;
  multicasts: number;
  multicastsAcknowledged: number;
  /** Messages from the current socket read that have not been submitted to the core yet. */
  messages: GroupSubmission[];
  /**
   * The ID of the client's `start-checks` request. It is kept because the reply may be delayed until the partition has
   * quorum.
   */
  startRequest: number;
  /** The name under which the client is supervised. */
  supervisedAs: string | null;
}

/**
 * Maximum groups per connection. Every ring member stores every group, so one client must not be able to exhaust their
 * memory.
 */
const GROUPS_MAX = 1024;
const TOO_SLOW: NyxErrorCode = 'NYX_RING_CLIENT_TOO_SLOW';
/** The requests that are still allowed during a graceful leave. */
const WHILE_LEAVING: ReadonlySet<ClientRequest['type']> = new Set<ClientRequest['type']>([
  'beat',
  'start-checks',
  'stop-checks',
  'store-state',
  'mark-failed',
  'get-status',
  'registry',
  'report-occupied',
  'watchdog',
  'leave-group',
  'leave-cluster',
  'watch-membership',
  'disconnect',
]);

type SupervisionRequest = Extract<
  ClientRequest,
  { readonly type: 'supervise' | 'start-checks' | 'stop-checks' | 'beat' | 'store-state' | 'mark-failed' }
>;

const invalid = (message: string): NyxError => new NyxError('NYX_RING_REQUEST_INVALID', message);

export class ClientService implements ConnectionOwner {
  readonly #options: ClientServiceOptions;
  readonly #clients = new Map<number, ClientState>();
  readonly #encodings = new SentEncodings(groupMessageEncoding);
  readonly #gone = new Map<string, number>();
  readonly #refusals = new Map<string, number>();
  #isLeaving = false;

  constructor(options: ClientServiceOptions) {
    this.#options = options;
  }

  onGreeted(connection: ClientConnection): void {
    this.#clients.set(connection.number, {
      groups: new Set(),
      isWatching: false,
      multicasts: 0,
      multicastsAcknowledged: 0,
      messages: [],
      startRequest: 0,
      supervisedAs: null,
    });
    connection.send(ringFrames.welcome({ ...this.#options.self, client: connection.number }));
  }

  onRequest(connection: ClientConnection, numbered: NumberedRequest): void {
    const { type } = numbered.request;
    // The manager, which is supervised, reads the status during a failover and must not wait behind other clients.
    if (type === 'registry' || (type === 'get-status' && !this.#clients.get(connection.number)?.supervisedAs)) {
      const { budget } = this.#options;
      const work = (): void => this.#handle(connection, numbered);
      if (!budget.tryRun(work)) budget.enqueue(work, connection.suspend());
    } else {
      this.#handle(connection, numbered);
    }
  }

  #handle(connection: ClientConnection, { number, request }: NumberedRequest): void {
    const client = this.#clients.get(connection.number);
    if (!client) return;
    try {
      if (this.#isLeaving && !WHILE_LEAVING.has(request.type)) {
        throw new NyxError('NYX_RING_LEAVING', 'This node is leaving the cluster.');
      }
      if (request.type !== 'multicast') this.#submit(connection.number, client);
      this.#serve(connection, client, number, request);
    } catch (error) {
      if (!(error instanceof NyxError)) throw error;
      this.#refuse(connection, number, error);
    }
  }

  onRead(connection: ClientConnection): void {
    const client = this.#clients.get(connection.number);
    if (!client || client.multicasts === client.multicastsAcknowledged) return;
    this.#submit(connection.number, client);
    client.multicastsAcknowledged = client.multicasts;
    connection.send(ringFrames.multicastsTaken(client.multicasts));
  }

  onRefused(code: NyxErrorCode): void {
    this.#refusals.set(code, (this.#refusals.get(code) ?? 0) + 1);
  }

  onGone(connection: ClientConnection, reason: GoneReason): void {
    this.#gone.set(reason, (this.#gone.get(reason) ?? 0) + 1);
    const client = this.#clients.get(connection.number);
    if (!client) return;
    this.#submit(connection.number, client);
    this.#clients.delete(connection.number);
    if (reason === 'too-slow') {
      const fields = { client: connection.number, groups: [...client.groups], code: TOO_SLOW };
      this.#options.log.log('warn', 'disconnected a client that was not reading its events', fields);
    }
    this.#options.registry.onGone(connection.number);
    this.#options.supervision.onClient({
      type: 'gone',
      client: connection.number,
      isClean: reason === 'clean',
    });
    if (reason === 'clean') {
      for (const group of client.groups) this.#options.step({ type: 'client-leave', client: connection.number, group });
    }
    const said = reason === 'too-slow' ? 'too-slow' : 'process-died';
    this.#options.step({ type: 'client-gone', client: connection.number, reason: said });
  }

  /** Starts rejecting requests that are not allowed during a graceful leave. */
  beginLeave(): void {
    this.#isLeaving = true;
  }

  /** Ends the connection of the supervised client with this name, as if its process had exited. */
  disconnectSupervised(name: string): void {
    for (const [number, { supervisedAs }] of this.#clients)
      if (supervisedAs === name) this.#options.connection(number)?.destroy();
  }

  /** Sends a ping to a supervised client. */
  ping(client: number): void {
    this.#options.connection(client)?.send(ringFrames.ping());
  }

  /** Notifies a supervised client that its health checks have started. */
  checksStarted(client: number): void {
    const request = this.#clients.get(client)?.startRequest ?? 0;
    if (request !== 0) this.#options.connection(client)?.send(ringFrames.done(request));
  }

  /** Returns the status of each connected client. */
  views(): readonly ClientView[] {
    return [...this.#clients].map(([number, client]) => {
      const connection = this.#options.connection(number);
      return {
        client: number,
        groups: [...client.groups].sort(),
        multicasts: client.multicasts,
        unreadBytes: connection?.unreadBytes ?? 0,
        throttled: connection?.isHeldBack ?? false,
      };
    });
  }

  /** Returns the counts of disconnected clients by cause and of rejected requests by error code. */
  counts(): Pick<StatisticsView, 'clientsGone' | 'refusals'> {
    return { clientsGone: Object.fromEntries(this.#gone), refusals: Object.fromEntries(this.#refusals) };
  }

  /** Sends a group event to its local recipients. */
  deliverGroupEvent(delivery: GroupDelivery): void {
    const { group, event, clients } = delivery;
    if (event.type === 'message') {
      const encoding = this.#encodings.of(group, event.sender);
      for (const number of clients) this.#options.connection(number)?.sendPayload(encoding, event.payload);
      return;
    }
    const frame = ringFrames.groupConfiguration(group, event);
    for (const number of clients) this.#options.connection(number)?.send(frame);
  }

  /** Sends a new view to all clients that watch the membership. */
  deliverMembership(view: MembershipView): void {
    const frame = ringFrames.membership(view);
    for (const [number, client] of this.#clients) {
      if (client.isWatching) this.#options.connection(number)?.send(frame);
    }
  }

  /** Notifies all clients that watch the membership that a peer is silent or is responding again. */
  deliverSilence(silence: PeerSilence): void {
    const frame = ringFrames.silence(silence);
    for (const [number, client] of this.#clients) {
      if (client.isWatching) this.#options.connection(number)?.send(frame);
    }
  }

  #joinGroup(connection: ClientConnection, client: ClientState, number: number, group: string): void {
    if (client.groups.has(group)) throw invalid(`This connection has already joined the process group ${group}.`);
    if (client.groups.size >= GROUPS_MAX)
      throw invalid(`A connection cannot join more than ${GROUPS_MAX} process groups.`);
    client.groups.add(group);
    connection.send(ringFrames.done(number));
    this.#options.step({ type: 'client-join', client: connection.number, group });
  }

  #serve(connection: ClientConnection, client: ClientState, number: number, request: ClientRequest): void {
    switch (request.type) {
      case 'multicast':
        this.#multicast(connection, client, request);
        break;
      case 'watch-membership':
        client.isWatching = true;
        connection.send(ringFrames.membership(this.#options.membership()));
        break;
      case 'join-group':
        this.#joinGroup(connection, client, number, request.group);
        break;
      case 'leave-group':
        if (!client.groups.delete(request.group))
          throw invalid(`This connection is not a member of the process group ${request.group}.`);
        this.#options.step({ type: 'client-leave', client: connection.number, group: request.group });
        connection.send(ringFrames.done(number));
        break;
      case 'report-fenced':
      case 'give-up':
      case 'end-wait-for-all':
        this.#options.step(request);
        connection.send(ringFrames.done(number));
        break;
      case 'supervise':
      case 'start-checks':
      case 'stop-checks':
      case 'beat':
      case 'store-state':
      case 'mark-failed':
        this.#supervise(connection, client, number, request);
        break;
      case 'registry':
        this.#options.registry.serve(connection, number, request.operation);
        break;
      case 'watchdog':
        this.#serveWatchdog(connection, number, request.operation);
        break;
      case 'report-occupied':
        this.#options.occupied(request.occupied);
        connection.send(ringFrames.done(number));
        break;
      case 'get-status':
        connection.send(ringFrames.status(number, this.#options.status()));
        break;
      case 'expect-votes':
        this.#options.expectVotes(request.votes);
        connection.send(ringFrames.done(number));
        break;
      case 'reload-files':
      case 'rotate-key':
      case 'check-restart':
      case 'running-settings':
        void this.#operate(connection, number, request.type);
        break;
      case 'leave-cluster':
        void this.#options.leaveCluster().then(() => connection.send(ringFrames.done(number)));
        break;
      case 'disconnect':
        connection.close();
        break;
      default:
        assertNever(request, 'unhandled client request');
    }
  }

  /**
   * Submits the client's pending multicasts to the core. Called before any other request of that client, to preserve
   * order.
   */
  #submit(number: number, client: ClientState): void {
    if (client.messages.length === 0) return;
    const { messages } = client;
    client.messages = [];
    this.#options.step({ type: 'client-multicast', client: number, messages });
  }

  async #operate(connection: ClientConnection, number: number, what: keyof OperatorActions): Promise<void> {
    try {
      const act = this.#options.operator?.[what];
      if (!act) throw invalid('This ring process does not support that request.');
      connection.send(ringFrames.report(number, await act()));
    } catch (error) {
      const cause = error instanceof NyxError ? error : invalid(`The request failed: ${String(error)}.`);
      this.#refuse(connection, number, cause);
    }
  }

  #serveWatchdog(connection: ClientConnection, number: number, operation: WatchdogOperation): void {
    this.#options.watchdog.serve(operation).then(
      (reply) => connection.send(ringFrames.reply(number, reply)),
      (error: NyxError) => this.#refuse(connection, number, error),
    );
  }

  #refuse(connection: ClientConnection, number: number, error: NyxError): void {
    this.onRefused(error.code);
    connection.send(ringFrames.refusal(number, error));
  }

  #supervise(connection: ClientConnection, state: ClientState, number: number, request: SupervisionRequest): void {
    const { supervision } = this.#options;
    const client = connection.number;
    switch (request.type) {
      case 'supervise':
        void this.#register(connection, state, number, request);
        return;
      case 'start-checks':
        state.startRequest = number;
        supervision.onClient({ type: 'start', client });
        return;
      case 'beat':
        supervision.onClient({ type: 'beat', client });
        return;
      case 'stop-checks':
        supervision.onClient({ type: 'stop', client });
        break;
      case 'store-state':
        supervision.onClient({ type: 'store', client, state: request.state });
        break;
      case 'mark-failed':
        supervision.onClient({ type: 'mark-failed', client, reason: request.reason });
        break;
      default:
        assertNever(request, 'unhandled request from a supervised process');
    }
    connection.send(ringFrames.done(number));
  }

  async #register(
    connection: ClientConnection,
    state: ClientState,
    number: number,
    { processId, terms }: ClientRequest & { type: 'supervise' },
  ): Promise<void> {
    const { supervision } = this.#options;
    const needsStarter = terms.recovery === 'restart' && processId !== null;
    // The client's next request may depend on its registration.
    const resume = needsStarter ? connection.suspend() : null;
    try {
      const starter = needsStarter ? await supervision.starterOf(terms.name, processId) : null;
      if (!this.#clients.has(connection.number)) return;
      const registered = supervision.register(connection.number, processId, terms, starter);
      state.supervisedAs = terms.name;
      connection.send(ringFrames.supervised(number, registered.instance, registered.state));
    } catch (error) {
      if (!(error instanceof NyxError)) throw error;
      this.#refuse(connection, number, error);
    } finally {
      resume?.();
    }
  }

  #multicast(connection: ClientConnection, client: ClientState, request: ClientRequest & { type: 'multicast' }): void {
    const { group, payload, isSafe } = request;
    const { messageBytesMax } = this.#options;
    // Multicasts are acknowledged cumulatively, so the only way to reject one is to close the connection.
    if (!client.groups.has(group)) {
      connection.refuse(
        'NYX_RING_REQUEST_INVALID',
        `A client must join the process group ${group} before sending to it.`,
        'malformed',
      );
      return;
    }
    if (payload.length > messageBytesMax) {
      const words = `The message has ${payload.length} bytes, but the limit is ${messageBytesMax}.`;
      connection.refuse('NYX_RING_REQUEST_INVALID', words, 'malformed');
      return;
    }
    client.multicasts += 1;
    const guarantee = isSafe ? 'safe' : 'agreed';
    client.messages.push({ group, payload, guarantee });
  }
}
