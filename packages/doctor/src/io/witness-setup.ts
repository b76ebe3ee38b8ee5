/**
 * Makes each manager test a new witness with its credentials, before they are stored as a secret.
 *
 * The requests use their own process group, so the credentials never enter the replicated state. The ring encrypts them, and
 * only root on a node can join a group. See decision 0063.
 */
import { randomUUID } from 'node:crypto';
import { WITNESS_BACKENDS, type WitnessLocation } from '@nyx/config';
import { isNyxError, NyxError, type NyxErrorCode, printable, within } from '@nyx/foundation';
import type { GroupHandle, RingClient } from '@nyx/membership/client';
import { type Static, Type } from 'typebox';
import { Compile } from 'typebox/compile';
import { proveWitness } from './witness-facts.ts';

const GROUP = 'nyx.witness-setup';
const REPLY_LIMIT_MS = 30_000;
/** An upper bound on the consecutive requests of one compare-and-swap test. */
const PROOF_REQUESTS = 20;

const OptionalText = Type.Union([Type.String(), Type.Null()]);
const Request = Type.Object({
  format: Type.Literal(1),
  type: Type.Literal('test'),
  id: Type.String(),
  cluster: Type.String(),
  location: Type.Object({
    backend: Type.Enum(WITNESS_BACKENDS),
    url: Type.String(),
    secret: OptionalText,
    fingerprint: OptionalText,
    caFile: OptionalText,
    region: OptionalText,
    timeoutMs: Type.Number(),
  }),
  credentials: OptionalText,
});
const Reply = Type.Object({
  format: Type.Literal(1),
  type: Type.Literal('reply'),
  id: Type.String(),
  error: Type.Union([Type.Object({ code: Type.String(), message: Type.String(), remedy: Type.String() }), Type.Null()]),
});
type Request = Static<typeof Request>;
type Reply = Static<typeof Reply>;

const isMessage = Compile(Type.Union([Request, Reply]));

const send = (group: GroupHandle, message: Request | Reply): Promise<void> =>
  group.multicast(Buffer.from(JSON.stringify(message)));

/** Does not report a parse error, because its text quotes the payload. */
function readMessage(payload: Uint8Array): Request | Reply | null {
  try {
    const message: unknown = JSON.parse(new TextDecoder().decode(payload));
    return isMessage.Check(message) ? message : null;
  } catch {
    return null;
  }
}

/** Answers the requests of {@link prepareWitness}. Rejects when the ring connection is lost. */
export async function serveWitnessSetup(ring: RingClient): Promise<void> {
  const group = await ring.join(GROUP);
  for await (const event of group.events) {
    if (event.type !== 'message') continue;
    const request = readMessage(event.payload);
    if (request === null || request.type === 'reply') continue;
    proveWitness(request.location, request.credentials, `${request.cluster}-setup-${group.self.node}`)
      .then(() => null, replyError)
      .then((error) => send(group, { format: 1, type: 'reply', id: request.id, error }))
      // The loop ends with the same error.
      .catch(() => {});
  }
}

function replyError(error: unknown): Reply['error'] {
  const { code, message, remedy } = isNyxError(error) ? error : new NyxError('NYX_WITNESS_NOT_ADDED', String(error));
  // The usual remedy is to correct the stored secret, which does not exist yet.
  return { code, message, remedy: code === 'NYX_WITNESS_DENIED' ? 'Check the credentials, and try again.' : remedy };
}

interface WitnessSetup {
  readonly cluster: string;
  readonly nodes: readonly { readonly id: number; readonly name: string }[];
  readonly location: WitnessLocation;
  readonly credentials: string | null;
}

/**
 * Resolves when every node has tested the store. Rejects with `NYX_WITNESS_NOT_ADDED` or with the error of a node's test. The
 * caller closes `ring`.
 */
export async function prepareWitness(ring: RingClient, { nodes, ...setup }: WitnessSetup): Promise<void> {
  const group = await ring.join(GROUP);
  const events = group.events[Symbol.asyncIterator]();
  const notAdded = (name: string, problem: string): NyxError =>
    new NyxError('NYX_WITNESS_NOT_ADDED', `The witness was not added, because ${printable(name)} ${problem}.`);
  const id = randomUUID();
  const replies = new Map<number, Reply>();
  await send(group, { format: 1, type: 'test', id, ...setup });
  for (const { id: node, name } of nodes) {
    while (!replies.has(node)) {
      const next = await within(events.next(), REPLY_LIMIT_MS + PROOF_REQUESTS * setup.location.timeoutMs);
      if (next === null || next.done) throw notAdded(name, 'did not reply');
      const event = next.value;
      if (event.type === 'message') {
        const reply = readMessage(event.payload);
        if (reply?.type === 'reply' && reply.id === id) replies.set(event.sender.node, reply);
        continue;
      }
      const managers = event.members.filter(
        (each) => each.node !== group.self.node || each.client !== group.self.client,
      );
      const absent = nodes.find((wanted) => !managers.some((each) => each.node === wanted.id));
      if (absent) throw notAdded(absent.name, 'is offline or runs an older version of Nyx');
    }
    const error = replies.get(node)?.error;
    if (!error) continue;
    const { message } = notAdded(name, `cannot use it: ${printable(error.message)}`);
    throw new NyxError(error.code as NyxErrorCode, message, { remedy: printable(error.remedy) });
  }
}
