/**
 * Decodes and validates client requests, and encodes the ring's replies and events.
 *
 * Any local program with access to the socket can be a client, so all input is either a valid request or raises {@link
 * MalformedFrame}.
 */
import { type Incarnation, isIncarnation, isNodeId, type NodeId, type NyxError, truncated } from '@nyx/foundation';
import { ownPidNamespace } from '../client/pid-namespace.ts';
import { encodeRegistryValue } from '../client/registry-client.ts';
import { encodeGroupConfiguration, encodeMembership, MalformedFrame } from '../client/view-codec.ts';
import type { GroupConfiguration, GroupMember, MembershipView, PeerSilence, RingStatus } from '../contract.ts';
import type { SupervisionTerms } from '../core/supervision/terms.ts';
import {
  ClientFrame,
  type RegistryOperation,
  type RequestBody,
  RingFrame,
  type RingFrameBody,
  type WatchdogOperation,
} from '../protocol/client.ts';
import type { RegistryEntry, RegistryUpdate } from '../registry-contract.ts';

const GROUP_NAME_BYTES_MAX = 128;
const PROGRAM_NAME_MAX = 128;
const STATE_BYTES_MAX = 1024 * 1024;
const REASON_MAX = 500;
/** Enough for the longest key and value. Decoding is not charged to the query budget, so it must be cheap. */
const REGISTRY_FRAME_BYTES_MAX = 16 * 1024;
/** Maximum interval. Node.js timers support only about 24 days and fire immediately for longer delays. */
const INTERVAL_MS_MAX = 24 * 3600 * 1000;

type ConvertedRequest =
  | { readonly type: 'multicast'; readonly group: string; readonly payload: Uint8Array; readonly isSafe: boolean }
  | { readonly type: 'report-fenced'; readonly node: NodeId; readonly incarnation: Incarnation | null }
  | { readonly type: 'give-up'; readonly node: NodeId; readonly incarnation: Incarnation }
  | { readonly type: 'supervise'; readonly processId: number | null; readonly terms: SupervisionTerms }
  | { readonly type: 'registry'; readonly operation: RegistryOperation }
  | { readonly type: 'watchdog'; readonly operation: WatchdogOperation };

/** A validated request. Most have the same fields as in the frame. */
export type ClientRequest = ConvertedRequest | Exclude<RequestBody, { readonly type: ConvertedRequest['type'] }>;

export interface NumberedRequest {
  /** The request number, or 0 if no reply is expected. */
  readonly number: number;
  readonly request: ClientRequest;
}

/** Decodes a client frame. Throws {@link MalformedFrame} with the reason if it is invalid. */
export function decodeRequest(bytes: Uint8Array): NumberedRequest {
  let frame: ReturnType<typeof ClientFrame.decode>;
  try {
    frame = ClientFrame.decode(bytes);
  } catch {
    throw new MalformedFrame('the frame cannot be decoded');
  }
  if (frame.body === null) throw new MalformedFrame('the request type is unknown to this release');
  if (frame.body.type === 'registry' && bytes.length > REGISTRY_FRAME_BYTES_MAX) {
    throw new MalformedFrame(`a registry request must be at most ${REGISTRY_FRAME_BYTES_MAX} bytes`);
  }
  return { number: frame.request, request: checkedRequest(frame.body) };
}

function checkedRequest(body: RequestBody): ClientRequest {
  switch (body.type) {
    case 'multicast':
      return { type: 'multicast', group: groupName(body.group), payload: body.payload, isSafe: body.safe };
    case 'join-group':
    case 'leave-group':
      return { type: body.type, group: groupName(body.group) };
    case 'report-fenced':
      return fencedOf(body);
    case 'give-up':
      return givenUpOf(body);
    case 'supervise':
      return superviseOf(body);
    case 'store-state':
      if (body.state.length > STATE_BYTES_MAX) {
        throw new MalformedFrame(`the stored state of a supervised process must be at most ${STATE_BYTES_MAX} bytes`);
      }
      return { type: 'store-state', state: body.state.slice() };
    case 'mark-failed':
    case 'end-wait-for-all':
      return { type: body.type, reason: truncated(body.reason, REASON_MAX, '') };
    case 'registry':
      if (body.operation === null) throw new MalformedFrame('the registry operation is unknown to this release');
      return { type: 'registry', operation: body.operation };
    case 'watchdog':
      if (body.operation === null) throw new MalformedFrame('the watchdog operation is unknown to this release');
      return { type: 'watchdog', operation: body.operation };
    default:
      return body;
  }
}

function groupName(name: string): string {
  const bytes = Buffer.byteLength(name);
  if (bytes === 0 || bytes > GROUP_NAME_BYTES_MAX) {
    throw new MalformedFrame(`a group name must have 1 to ${GROUP_NAME_BYTES_MAX} bytes, not ${bytes}`);
  }
  return name;
}

function fencedOf({ node, incarnation }: Extract<RequestBody, { type: 'report-fenced' }>): ClientRequest {
  if (!isNodeId(node)) throw new MalformedFrame(`the fencing report has the invalid node ID ${node}`);
  if (incarnation !== 0 && !isIncarnation(incarnation)) {
    throw new MalformedFrame(`the fencing report has the invalid incarnation ${incarnation}`);
  }
  return { type: 'report-fenced', node, incarnation: incarnation === 0 ? null : incarnation };
}

function givenUpOf({ node, incarnation }: Extract<RequestBody, { type: 'give-up' }>): ClientRequest {
  if (!isNodeId(node) || !isIncarnation(incarnation)) {
    throw new MalformedFrame(`the eviction request has an invalid node ID (${node}) or incarnation (${incarnation})`);
  }
  return { type: 'give-up', node, incarnation };
}

const isRecovery = (word: string): word is SupervisionTerms['recovery'] =>
  word === 'quit' || word === 'restart' || word === 'report';

function superviseOf(body: Extract<RequestBody, { type: 'supervise' }>): ClientRequest {
  const { name, intervalMs, processId, whileQuorate, vital } = body;
  const recovery = body.recovery || 'report';
  if (name === '' || name.length > PROGRAM_NAME_MAX) {
    throw new MalformedFrame(`the name of a supervised process must have 1 to ${PROGRAM_NAME_MAX} characters`);
  }
  if (intervalMs > INTERVAL_MS_MAX) {
    throw new MalformedFrame(`the heartbeat interval of a supervised process must be at most ${INTERVAL_MS_MAX} ms`);
  }
  if (!isRecovery(recovery))
    throw new MalformedFrame('the recovery policy of a supervised process must be quit, restart or report');
  const check = body.byPing ? 'ping' : 'event';
  const terms: SupervisionTerms = { name, check, intervalMs, recovery, whileQuorate, vital };
  const hasLocalPid = processId !== 0 && body.pidNamespace === ownPidNamespace();
  return { type: 'supervise', processId: hasLocalPid ? processId : null, terms };
}

const encodeEntry = (entry: RegistryEntry) => ({ key: entry.key, value: encodeRegistryValue(entry) });

/** Encodes a frame. `request` is the number of the request that it answers, or 0 for an event. */
const encode = (body: RingFrameBody, request = 0): Uint8Array => RingFrame.encode({ request, body });

const NO_STATE = new Uint8Array(0);

/** Encoders for the frames that the ring sends to clients. */
export const ringFrames = {
  welcome: (self: GroupMember) => encode({ type: 'welcome', self }),
  done: (request: number) => encode({ type: 'done' }, request),
  reply: (request: number, body: RingFrameBody) => encode(body, request),
  refusal: (request: number, { code, message, remedy }: NyxError) =>
    encode({ type: 'refusal', code, message, remedy }, request),
  status: (request: number, status: RingStatus) => encode({ type: 'status', json: JSON.stringify(status) }, request),
  supervised: (request: number, instance: number, state: Uint8Array | null) =>
    encode({ type: 'supervised', instance, hasState: state !== null, state: state ?? NO_STATE }, request),
  report: (request: number, sentences: readonly string[]) => encode({ type: 'report', sentences }, request),
  registryEntry: (request: number, entry: RegistryEntry, isUnchanged = false) =>
    encode({ type: 'registry-entry', ...encodeEntry(entry), isUnchanged }, request),
  registryPage: (request: number, entries: readonly RegistryEntry[], hasMore: boolean) =>
    encode({ type: 'registry-page', entries: entries.map(encodeEntry), hasMore }, request),
  registryUpdate(request: number, update: RegistryUpdate) {
    const changes = update.changes.map((change) => ({
      key: change.key,
      before: encodeRegistryValue(change.old),
      after: encodeRegistryValue(change.new),
    }));
    return encode({ type: 'registry-update', missed: update.missed, changes }, request);
  },
  ping: () => encode({ type: 'ping' }),
  multicastsTaken: (count: number) => encode({ type: 'multicasts-taken', count }),
  membership: (view: MembershipView) => encode(encodeMembership(view)),
  silence: (silence: PeerSilence) => encode({ ...silence, type: 'silence' }),
  groupConfiguration: (group: string, configuration: GroupConfiguration) =>
    encode(encodeGroupConfiguration(group, configuration)),
};
