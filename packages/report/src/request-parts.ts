/** Asks every member of the ring for its part of a report. See decision 0062. */
import { randomBytes } from 'node:crypto';
import type { GroupEvent, GroupHandle, RingClient, RingStatus } from '@nyx/membership/client';
import { failureMessage, REPORT_GROUP } from './contract.ts';
import {
  decodePart,
  errorReason,
  formatPartRequest,
  type NodePart,
  PART_BYTES_MAX,
  type PartRequest,
  replyGroupOf,
  withTimeLimit,
} from './part.ts';

/** The replies so far. For each node, the outcome is its part or the reason why the part is missing. */
class Replies {
  readonly outcomes = new Map<number, NodePart | string>();
  readonly complete = Promise.withResolvers<void>();
  readonly #pending: Map<number, { readonly chunks: Uint8Array[]; bytes: number }>;
  readonly #failurePrefix: string;

  constructor(nodes: readonly number[], request: string) {
    this.#pending = new Map(nodes.map((node) => [node, { chunks: [], bytes: 0 }]));
    this.#failurePrefix = failureMessage(request, '');
  }

  takeChunk(event: GroupEvent): void {
    if (event.type !== 'message') return;
    const { sender, payload } = event;
    const received = this.#pending.get(sender.node);
    if (!received) return;
    received.chunks.push(Buffer.from(payload));
    received.bytes += payload.length;
    if (received.bytes > PART_BYTES_MAX) this.#settle(sender.node, 'its data exceeds the size limit');
    if (payload.length > 0) return;
    try {
      this.#settle(sender.node, decodePart(Buffer.concat(received.chunks)));
    } catch (error) {
      this.#settle(sender.node, `its data is unreadable (${errorReason(error)})`);
    }
  }

  takeNotice(event: GroupEvent, self: GroupHandle['self']): void {
    if (event.type === 'message') {
      const text = Buffer.from(event.payload).toString('utf8');
      if (text.startsWith(this.#failurePrefix)) this.#settle(event.sender.node, text.slice(this.#failurePrefix.length));
      return;
    }
    const others = event.members.filter(({ node, client }) => node !== self.node || client !== self.client);
    for (const id of this.#pending.keys()) {
      if (others.some(({ node }) => node === id)) continue;
      const hasLeft = event.left.some(({ node }) => node === id);
      this.#settle(
        id,
        hasLeft ? 'it left the ring during the collection' : 'its nyxd is starting, or is too old for reports',
      );
    }
  }

  #settle(node: number, outcome: NodePart | string): void {
    if (this.#pending.delete(node)) this.outcomes.set(node, outcome);
    if (this.#pending.size === 0) this.complete.resolve();
  }
}

async function follow(group: GroupHandle, take: (event: GroupEvent) => void): Promise<void> {
  for await (const event of group.events) take(event);
}

/**
 * Returns the parts that arrive within the time limit, and for every other node of the cluster the reason why its part
 * is missing. Never rejects. The caller closes `client`.
 */
export async function requestParts(
  client: RingClient,
  { membership }: RingStatus,
  wanted: Omit<PartRequest, 'id'>,
): Promise<{ readonly parts: NodePart[]; readonly absent: Map<string, string> }> {
  const request = { ...wanted, id: randomBytes(8).toString('hex') };
  const { members } = membership.configuration;
  const text = formatPartRequest(request);
  const replies = new Replies(
    members.map(({ node }) => node),
    text,
  );
  const ask = async (): Promise<void> => {
    const [chunks, notices] = await Promise.all([client.join(replyGroupOf(request)), client.join(REPORT_GROUP)]);
    await notices.multicast(Buffer.from(text));
    await Promise.race([
      replies.complete.promise,
      follow(chunks, (event) => replies.takeChunk(event)),
      follow(notices, (event) => replies.takeNotice(event, notices.self)),
    ]);
  };
  const failure = await withTimeLimit(ask(), request.limitMs).then(() => 'the ring closed the connection', errorReason);
  const parts: NodePart[] = [];
  const absent = new Map<string, string>(
    membership.absent.map(({ name, state }) => [name, `it is not a member of the ring (${state})`]),
  );
  for (const { node, name } of members) {
    const outcome = replies.outcomes.get(node) ?? failure;
    if (typeof outcome === 'string') absent.set(name, outcome);
    else parts.push(outcome);
  }
  return { parts, absent };
}
