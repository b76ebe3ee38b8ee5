/** The collector process: collects this node's part, and sends it to `nyxctl report` through the ring. */
import { getPriority, setPriority } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { connectRing, type GroupHandle } from '@nyx/membership/client';
import { collectPart } from './collect-part.ts';
import { encodePart, type NodePaths, parsePartRequest, replyGroupOf, withTimeLimit } from './part.ts';

/** A message of the manager waits behind at most one chunk per node. */
const CHUNK_BYTES = 8192;
/** The pause after a chunk, for each member. All nodes together send at most 1.6 MB per second. */
const PAUSE_MS = 5;

/** A third of the CPU share of the manager or an agent. With less, a report of an overloaded host runs out of time. */
const NICENESS = 5;

/** Lowers the CPU priority of this process and its later children. */
export const lowerPriority = (): void => setPriority(Math.max(getPriority(), NICENESS));

/** Answers a request that reached this node at `clockMs`. Rejects at the request's time limit, or if the ring is lost. */
export async function answerReportRequest(text: string, clockMs: number, paths: NodePaths): Promise<void> {
  lowerPriority();
  const request = parsePartRequest(text);
  const { range, limitMs, examiner } = request;
  const client = await connectRing({ socketPath: join(paths.runDirectory, 'ring.sock') });
  const answer = async (): Promise<void> => {
    const ring = await client.status();
    const { self, configuration } = ring.membership;
    const part = await collectPart({
      paths,
      range,
      clockMs,
      ring,
      limitMs: limitMs / 3,
      examine: examiner === self.node ? (api) => api.examine() : null,
    });
    const bytes = encodePart(part);
    await send(await client.join(replyGroupOf(request)), bytes, PAUSE_MS * configuration.members.length);
  };
  await withTimeLimit(answer(), limitMs).finally(() => client.close());
  await client.closed;
}

/** Sends each chunk only after the previous one was delivered. An empty chunk marks the end. */
async function send(group: GroupHandle, bytes: Buffer, pauseMs: number): Promise<void> {
  let offset = 0;
  const sendChunk = () => group.multicast(bytes.subarray(offset, offset + CHUNK_BYTES));
  await sendChunk();
  for await (const event of group.events) {
    if (event.type !== 'message' || event.sender.node !== group.self.node) continue;
    if (event.payload.length === 0) return;
    offset += CHUNK_BYTES;
    await delay(pauseMs);
    await sendChunk();
  }
}
