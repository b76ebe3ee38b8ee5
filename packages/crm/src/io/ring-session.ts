/**
 * The manager's side of the ring: the group's events in their order, the membership, the links.
 *
 * Decides nothing. Messages that cannot be read are dropped and logged here.
 */

import type { Log, NyxErrorCode } from '@nyx/foundation';
import { within } from '@nyx/foundation';
import type { GroupConfiguration, GroupHandle, GroupMember, RingClient, RingStatus } from '@nyx/membership/client';
import type { InputBody } from '../controller/effects.ts';
import type { MessageBody } from '../controller/messages.ts';
import { decodeMessage, encodeManagerMessage } from './codec.ts';

export const MANAGER_GROUP = 'nyx.manager';
/** How long a cluster listens for former nodes is counted in these looks: `controller/sync/former-nodes.ts`. */
const LINK_POLL_MS = 400;
/** How long a new membership may wait for the figures of the one before. */
const SILENCE_QUERY_MS = 100;
/** How long the loss of a node may wait for what must be known by then. */
const BEFORE_LOSS_MS = 300;
/** What a busy host adds to that: it is late to read an answer, or to set its timer. */
const SKEW_MARGIN_MS = 100;
/** The word that a node is off is worth nothing without knowing when it was heard last. */
const HEARD_QUERY_MS = 1000;

export class RingSession {
  readonly #ring: RingClient;
  readonly #feed: (input: InputBody) => void;
  readonly #log: Log;
  readonly #nameOf: (id: number) => string;
  readonly #epochMs: () => number;
  readonly #beforeLoss: () => Promise<void>;
  #group: GroupHandle | null = null;
  #sending: Promise<void> = Promise.resolve();
  #poll: NodeJS.Timeout | null = null;
  #members: readonly GroupMember[] = [];
  #lost: ReadonlySet<string> = new Set();
  #toldOccupied = true;

  constructor(
    ring: RingClient,
    feed: (input: InputBody) => void,
    nameOf: (id: number) => string,
    epochMs: () => number,
    log: Log,
    /** Awaited before the loss of a node is told: what must be known by then. */
    beforeLoss: () => Promise<void>,
  ) {
    this.#ring = ring;
    this.#feed = feed;
    this.#nameOf = nameOf;
    this.#epochMs = epochMs;
    this.#log = log;
    this.#beforeLoss = beforeLoss;
  }

  /** Joins the group once the ring has shown its membership. `ended` settles when the ring is gone. */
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
        const lost = view.absent.filter((peer) => peer.state === 'lost' && !this.#lost.has(peer.name));
        const silentMs = await this.#silence(lost.map((peer) => peer.name));
        this.#lost = new Set(view.absent.filter((peer) => peer.state === 'lost').map((peer) => peer.name));
        this.#feed({ type: 'membership', view, silentMs });
        first();
      }
      return new Error('the ring ended the membership');
    } catch (error) {
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  async #followSilences(): Promise<void> {
    try {
      for await (const silence of this.#ring.silences()) this.#feed({ type: 'silence', ...silence });
    } catch {
      // The membership ends with the same connection, and tells why.
    }
  }

  async #followGroup(group: GroupHandle): Promise<Error> {
    try {
      for await (const event of group.events) {
        if (event.type === 'configuration') await this.#takeConfiguration(event);
        else this.#takeMessage(event.sender, event.payload);
      }
      return new Error('the ring ended the group');
    } catch (error) {
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  async #takeConfiguration(configuration: GroupConfiguration): Promise<void> {
    const lost = this.#members.filter(
      (member) => !configuration.members.some((other) => other.node === member.node && other.client === member.client),
    );
    const silentMs = await this.#silence(lost.map((member) => this.#nameOf(member.node)));
    if (configuration.kind === 'regular') this.#members = configuration.members;
    this.#feed({ type: 'group', configuration, silentMs });
  }

  /** How long ago each lost node was last heard on any link. */
  async #silence(lost: readonly string[]): Promise<Record<string, number>> {
    if (lost.length === 0) return {};
    const [status] = await Promise.all([
      within(this.#ring.status(), SILENCE_QUERY_MS),
      within(this.#beforeLoss(), BEFORE_LOSS_MS),
    ]);
    const silent: Record<string, number> = {};
    for (const name of status ? lost : []) {
      const measured = status ? heardMsAgo(status, name) : null;
      if (measured !== null) silent[name] = measured;
    }
    return silent;
  }

  #takeMessage(sender: GroupMember, payload: Uint8Array): void {
    const decoded = decodeMessage(payload);
    if (decoded.ok) {
      this.#feed({ type: 'message', sender, sentEpochMs: decoded.epochMs, body: decoded.body });
      return;
    }
    this.#log.log('error', 'a message of the group was dropped', {
      code: 'NYX_CLUSTER_MESSAGE_INVALID' satisfies NyxErrorCode,
      sender: this.#nameOf(sender.node),
      reason: decoded.reason,
    });
  }

  /** Multicasts in the order of the calls. What the ring does not take any more is lost with it. */
  send(body: MessageBody): void {
    const group = this.#group;
    if (!group) return;
    const payload = encodeManagerMessage(body, this.#epochMs());
    this.#sending = this.#sending
      .then(() => group.multicast(payload))
      .catch((error: unknown) => {
        this.#log.log('warn', 'the ring took a message no more', { kind: body.type, reason: String(error) });
      });
  }

  /** Resolves once the ring has taken, or refused, what was given to `send` until now. */
  async sent(): Promise<void> {
    await this.#sending;
  }

  async #pollLinks(): Promise<void> {
    const status = await within(this.#ring.status(), LINK_POLL_MS);
    if (status) {
      // Both sides of a cut count from the last answer, of which each had one in every interval.
      const detectionSkewMs = status.timing.heartbeatIntervalMs + SKEW_MARGIN_MS;
      // A ring of an earlier version, which runs on after an upgrade, tells of no estranged peers.
      const { links, refusedPeers, conflictingPeers: estrangedPeers } = status;
      this.#feed({ type: 'links', links, refusedPeers, estrangedPeers, detectionSkewMs });
    }
    this.#poll = setTimeout(() => void this.#pollLinks(), LINK_POLL_MS);
  }

  async reportFenced(id: number, incarnation: number): Promise<void> {
    try {
      await this.#ring.reportFenced(
        id as Parameters<RingClient['reportFenced']>[0],
        incarnation as Parameters<RingClient['reportFenced']>[1],
      );
    } catch (error) {
      this.#log.log('warn', 'the ring could not be told of an isolated node', { node: id, reason: String(error) });
    }
  }

  /** This start of a node is dead: the ring need not wait until it has been silent for long enough. */
  async giveUp(id: number, incarnation: number): Promise<void> {
    try {
      await this.#ring.giveUp(
        id as Parameters<RingClient['giveUp']>[0],
        incarnation as Parameters<RingClient['giveUp']>[1],
      );
    } catch (error) {
      this.#log.log('warn', 'the ring could not be told of a dead node', { node: id, reason: String(error) });
    }
  }

  async heardMsAgo(name: string): Promise<number | null> {
    const status = await within(this.#ring.status(), HEARD_QUERY_MS);
    return status ? heardMsAgo(status, name) : null;
  }

  /** This node may go on without having met all others since its boot. */
  async endWaitForAll(): Promise<void> {
    try {
      await this.#ring.endWaitForAll('the manager knows that nobody else can have gone on');
    } catch (error) {
      this.#log.log('error', 'the ring goes on waiting for all nodes', { reason: String(error) });
    }
  }

  /** Tells the ring, where it has changed, whether this node may run something that must run once. */
  tellOccupied(occupied: boolean): void {
    if (occupied === this.#toldOccupied) return;
    this.#toldOccupied = occupied;
    // A ring that is gone is told by its successor's manager.
    this.#ring.tellOccupied(occupied).catch(() => {});
  }

  async leaveCluster(): Promise<void> {
    await this.#sending;
    await this.#ring.leaveCluster();
  }

  close(): void {
    if (this.#poll) clearTimeout(this.#poll);
    this.#poll = null;
  }
}

/** Milliseconds since `peer` was last heard on any link. */
const heardMsAgo = ({ links }: RingStatus, peer: string): number | null =>
  links.find((link) => link.peer === peer)?.heardMsAgo ?? null;
