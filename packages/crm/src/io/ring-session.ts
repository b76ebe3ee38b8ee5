/**
 * The manager's connection to the ring: ordered group messages, membership changes and link status.
 *
 * It makes no decisions. Messages that cannot be decoded are logged and dropped here.
 */

import { detectionSkewMs } from '@nyx/config';
import { type Incarnation, type Log, type NodeId, type NyxErrorCode, within } from '@nyx/foundation';
import type { GroupConfiguration, GroupHandle, GroupMember, RingClient, RingStatus } from '@nyx/membership/client';
import type { InputBody, Silence } from '../effects.ts';
import { heardMsAgo, silencesOf } from '../member/peer-silence.ts';
import { deliveryOf, type MessageBody } from '../replicated/messages/messages.ts';
import type { Moment } from '../replicated/messages/moment.ts';
import { isRingViewCurrent } from '../status/local-services.ts';
import { decodeMessage, encodeManagerMessage, sendingError } from './codec.ts';

export const MANAGER_GROUP = 'nyx.manager';
/**
 * How often the manager polls the ring's link status. The controller also uses these polls as a clock when it waits for
 * removed nodes.
 */
const LINK_POLL_MS = 400;
/** How long the report of a lost node may wait for the `beforeLoss` callback. */
const BEFORE_LOSS_MS = 300;
/**
 * The timeout for asking the ring when it last heard from a node. Without that information, a fence device's report
 * that the node is off cannot be trusted.
 */
const HEARD_QUERY_MS = 1000;

export class RingSession {
  readonly #ring: RingClient;
  readonly #feed: (input: InputBody) => void;
  readonly #log: Log;
  readonly #nameOf: (id: number) => string;
  readonly #now: () => Moment;
  readonly #beforeLoss: () => Promise<void>;
  #group: GroupHandle | null = null;
  #sending: Promise<void> = Promise.resolve();
  #poll: NodeJS.Timeout | null = null;
  #isClosed = false;
  #members: readonly GroupMember[] = [];
  #lost: ReadonlySet<string> = new Set();
  #reportedOccupied = true;
  #polled: { readonly status: RingStatus; readonly askedMs: number } | null = null;

  constructor(
    ring: RingClient,
    feed: (input: InputBody) => void,
    nameOf: (id: number) => string,
    now: () => Moment,
    log: Log,
    /** Runs before a lost node is reported, to collect information that the core needs by then. */
    beforeLoss: () => Promise<void>,
  ) {
    this.#ring = ring;
    this.#feed = feed;
    this.#nameOf = nameOf;
    this.#now = now;
    this.#log = log;
    this.#beforeLoss = beforeLoss;
  }

  /**
   * Waits for the first membership, then joins the manager group. `ended` resolves when the ring connection is lost.
   */
  async begin(): Promise<{ readonly ended: Promise<Error> }> {
    const first = Promise.withResolvers<void>();
    const membership = this.#followMembership(first.resolve);
    await Promise.race([first.promise, membership.then((error) => Promise.reject(error))]);
    await this.#pollLinks();
    this.#group = await this.#ring.join(MANAGER_GROUP);
    const events = this.#followGroup(this.#group);
    void this.#followSilences();
    return { ended: Promise.race([membership, events, this.#ring.closed]) };
  }

  async #followMembership(first: () => void): Promise<Error> {
    try {
      for await (const view of this.#ring.membership()) {
        const lost = view.absent.filter(({ state }) => state === 'lost').map(({ name }) => name);
        const silences = await this.#silences(lost.filter((name) => !this.#lost.has(name)));
        this.#lost = new Set(lost);
        this.#feed({ type: 'membership', view, silences });
        first();
      }
      return new Error('the local ring process closed the stream of membership updates');
    } catch (error) {
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  async #followSilences(): Promise<void> {
    try {
      for await (const silence of this.#ring.silences()) this.#feed({ type: 'silence', ...silence });
    } catch {
      // Ignore a connection error here. The membership stream uses the same connection and reports it.
    }
  }

  async #followGroup(group: GroupHandle): Promise<Error> {
    try {
      for await (const event of group.events) {
        if (event.type === 'configuration') await this.#takeConfiguration(event);
        else this.#takeMessage(event.sender, event.payload);
      }
      return new Error('the local ring process closed the stream of group messages');
    } catch (error) {
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  async #takeConfiguration(configuration: GroupConfiguration): Promise<void> {
    const lost = this.#members.filter(
      (member) => !configuration.members.some((other) => other.node === member.node && other.client === member.client),
    );
    const silences = await this.#silences(lost.map((member) => this.#nameOf(member.node)));
    if (configuration.kind === 'regular') this.#members = configuration.members;
    this.#feed({ type: 'group', configuration, silences });
  }

  async #silences(lost: readonly string[]): Promise<Record<string, Silence>> {
    if (lost.length === 0) return {};
    // The fencing turns count from the last contact, so no stall of either process may hide or shift it. The query needs no
    // timeout, because a ring that does not answer would not deliver the start of a fencing either.
    const [status] = await Promise.all([this.#ring.status(), within(this.#beforeLoss(), BEFORE_LOSS_MS)]);
    return silencesOf(status.links, lost, Math.round(Number(process.hrtime.bigint()) / 1e6 - status.hostClockMs));
  }

  #takeMessage(sender: GroupMember, payload: Uint8Array): void {
    const decoded = decodeMessage(payload);
    if (decoded.ok) {
      this.#feed({ type: 'message', sender, sent: decoded.sent, body: decoded.body });
      return;
    }
    this.#log.log('error', "dropped an invalid message from a node's cluster manager", {
      code: 'NYX_CLUSTER_MESSAGE_INVALID' satisfies NyxErrorCode,
      sender: this.#nameOf(sender.node),
      reason: decoded.reason,
    });
    this.#feed({ type: 'unreadable-message', node: sender.node, reason: decoded.reason });
  }

  /**
   * Multicasts a message, in call order. If it is invalid or too large, returns the input that tells the core. If the
   * ring connection has failed, the message is logged and dropped.
   */
  send(body: MessageBody): InputBody | null {
    const group = this.#group;
    if (!group) return null;
    const payload = encodeManagerMessage(body, this.#now());
    const reason = sendingError(body.type, payload);
    if (reason !== null) return { type: 'unsent', body, reason };
    this.#sending = this.#sending
      .then(() => group.multicast(payload, deliveryOf(body)))
      .catch((error: unknown) => {
        this.#log.log('warn', 'could not pass a multicast message to the local ring process', {
          kind: body.type,
          reason: String(error),
        });
      });
    return null;
  }

  /** Resolves once the ring has accepted or rejected all messages passed to `send` so far. */
  async sent(): Promise<void> {
    await this.#sending;
  }

  /** False if the ring process hangs, or has not caught up with a stall yet. */
  get isCurrent(): boolean {
    return this.#polled !== null && isRingViewCurrent(this.#polled.status, performance.now() - this.#polled.askedMs);
  }

  async #pollLinks(): Promise<void> {
    const askedMs = performance.now();
    const status = await within(this.#ring.status(), LINK_POLL_MS);
    if (this.#isClosed) return;
    if (status) {
      this.#polled = { status, askedMs };
      const skewMs = detectionSkewMs([status.timing, ...status.differingTimings]);
      const { links, refusedPeers, conflictingPeers } = status;
      this.#feed({ type: 'links', links, refusedPeers, conflictingPeers, detectionSkewMs: skewMs });
    }
    this.#poll = setTimeout(() => void this.#pollLinks(), LINK_POLL_MS);
  }

  async reportFenced(id: number, incarnation: number): Promise<void> {
    try {
      await this.#ring.reportFenced(id as NodeId, incarnation as Incarnation);
    } catch (error) {
      this.#log.log('warn', 'could not report a fenced node to the local ring process', {
        node: id,
        reason: String(error),
      });
    }
  }

  /** Reports that this incarnation of a node is dead, so that the ring evicts it without waiting for the timeout. */
  async giveUp(id: number, incarnation: number): Promise<void> {
    try {
      await this.#ring.giveUp(id as NodeId, incarnation as Incarnation);
    } catch (error) {
      this.#log.log('warn', 'could not report a dead node to the local ring process', {
        node: id,
        reason: String(error),
      });
    }
  }

  async heardMsAgo(name: string): Promise<number | null> {
    const status = await within(this.#ring.status(), HEARD_QUERY_MS);
    return status ? heardMsAgo(status.links, name) : null;
  }

  /** Cancels `wait-for-all`, so that this node can have quorum without having seen all nodes since it booted. */
  async endWaitForAll(): Promise<void> {
    try {
      await this.#ring.endWaitForAll(
        'the cluster manager has determined that no other node can have run the cluster without this node',
      );
    } catch (error) {
      this.#log.log(
        'error',
        'could not cancel wait-for-all; the local ring process still withholds quorum until it has seen all nodes',
        {
          reason: String(error),
        },
      );
    }
  }

  /** Reports to the ring, on each change, whether this node may be running a resource that must not run twice. */
  tellOccupied(occupied: boolean): void {
    if (occupied === this.#reportedOccupied) return;
    this.#reportedOccupied = occupied;
    // Ignore the error. If the ring has exited, the next manager reports this to the new ring.
    this.#ring.reportOccupied(occupied).catch(() => {});
  }

  async leaveCluster(): Promise<void> {
    await this.#sending;
    await this.#ring.leaveCluster();
  }

  close(): void {
    this.#isClosed = true;
    if (this.#poll) clearTimeout(this.#poll);
  }
}
