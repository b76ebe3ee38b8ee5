/**
 * Encodes and decodes link-layer messages (`proto/links.proto`).
 *
 * Decoding accepts any input from an authenticated but possibly faulty peer. It returns a validated message or `null`,
 * and never throws. The wire types stay private to this file.
 */
import { type Incarnation, isIncarnation } from '@nyx/foundation';
import type { ValueOf } from '@nyx/foundation/protobuf';
import * as protocol from '../../protocol/links.ts';
import type { RingIntervals } from '../boundary.ts';
import { PayloadEncoding } from '../payload-encoding.ts';
import { bytesOfHexadecimal, hexadecimal } from '../protection/datagram-header.ts';
import { KEY_ID_BYTES, SESSION_BYTES } from '../protection/keyring.ts';

export const CHALLENGE_BYTES = 16;
/** Maximum number of fragments per frame, which also limits the frame size. */
export const FRAGMENTS_MAX = 4096;
/** Maximum number of key IDs in a hello. */
export const KEYS_MAX = 16;
const SETTINGS_MAX = 1024;

/** The timing settings that a node tells its peers, in whole milliseconds. */
export interface StatedTiming extends RingIntervals {
  readonly heartbeatIntervalMs: number;
  readonly suspicionTimeoutMs: number;
}

export interface Hello {
  readonly type: 'hello';
  readonly incarnation: Incarnation;
  readonly challenge: Uint8Array;
  /**
   * The handshake challenge last received from the recipient, sent back to prove that this message is fresh. Empty if
   * there is none.
   */
  readonly echo: Uint8Array;
  /** ID of the recipient's session that the sender has accepted, or empty. */
  readonly acceptedSession: Uint8Array;
  readonly formats: readonly number[];
  readonly settingsDigest: Uint8Array;
  readonly keyIds: readonly string[];
  readonly timing: StatedTiming | null;
}

export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly seq: number;
  readonly echoSeq: number;
  readonly echoHeldUs: number;
  /** Short ID of the recipient's session whose heartbeat this message acknowledges. See {@link sessionMark}. */
  readonly echoSession: number;
  /** The time since the sender's last contact with the recipient. See `contact-tracker.ts`. */
  readonly contactAgeMs: number;
  /** The number of padding bytes. */
  readonly paddingBytes: number;
  readonly longestArrived: number;
  /** True if a flood makes the sender drop datagrams from the recipient on this link. */
  readonly flooded: boolean;
  /** True if the sender has missed heartbeat replies and requests an immediate one. */
  readonly asks: boolean;
  /** `null` unless the sender is configured for multicast. */
  readonly multicast: MulticastReport | null;
}

/** The highest round and the largest recent datagram size of the probes that arrived from the report's recipient. */
export interface MulticastReport {
  readonly round: number;
  readonly longestArrived: number;
}

interface MulticastProbe {
  readonly type: 'multicast-probe';
  readonly round: number;
  readonly padding: Uint8Array;
}

export interface Fragment {
  readonly type: 'fragment';
  readonly frameSeq: number;
  readonly index: number;
  readonly count: number;
  readonly bytes: Uint8Array;
}

export interface SettingsReport {
  readonly type: 'settings-report';
  readonly echo: Uint8Array;
  readonly settings: ReadonlyMap<string, string>;
  readonly quorate: boolean;
  /** True if the recipient is not in the sender's node list. */
  readonly denies: boolean;
}

/** Several complete frames batched in one datagram. */
export interface Fragments {
  readonly type: 'fragments';
  readonly fragments: readonly Fragment[];
}

export type LinkMessage = Hello | Heartbeat | Fragment | Fragments | SettingsReport | MulticastProbe;

type Wire = ValueOf<typeof protocol.LinkMessage>;
type BodyOf<Type extends string> = Extract<Wire['body'], { readonly type: Type }>;

/** Returns the first four bytes of a session ID as a number. */
export const sessionMark = (session: Uint8Array): number =>
  (((session[0] ?? 0) << 24) | ((session[1] ?? 0) << 16) | ((session[2] ?? 0) << 8) | (session[3] ?? 0)) >>> 0;

/**
 * Encodes `message` for encryption, as one or two buffers. A fragment's payload is returned as a separate buffer to
 * avoid copying it. Concatenating the encodings of several fragments gives the encoding of the batch.
 */
export function encodeLinkMessage(message: LinkMessage): readonly Uint8Array[] {
  if (message.type !== 'fragment') return [protocol.LinkMessage.encode(wireMessage(message))];
  const { bytes } = message;
  const empty = protocol.LinkMessage.encode(wireMessage({ ...message, bytes: NO_BYTES }));
  return [new PayloadEncoding(empty).head(bytes.length), bytes];
}

/** Returns the size in bytes of an encoded message. */
export const lengthOf = (parts: readonly Uint8Array[]): number => parts.reduce((sum, part) => sum + part.length, 0);

const NO_BYTES = new Uint8Array(0);

function wireMessage(message: LinkMessage): Wire {
  switch (message.type) {
    case 'fragment':
      return { body: null, fragments: [message] };
    case 'fragments':
      return { body: null, fragments: message.fragments };
    case 'heartbeat':
      return { body: { ...message, padding: new Uint8Array(message.paddingBytes) }, fragments: [] };
    case 'multicast-probe':
      return { body: message, fragments: [] };
    case 'hello':
      return { body: { ...message, keyIds: message.keyIds.map(bytesOfHexadecimal) }, fragments: [] };
    case 'settings-report': {
      const settings = [...message.settings].map(([name, value]) => ({ name, value }));
      return { body: { ...message, settings }, fragments: [] };
    }
  }
}

/** Decodes a message, or returns `null` if it is invalid. */
export function decodeLinkMessage(bytes: Uint8Array): LinkMessage | null {
  let message: Wire;
  try {
    message = protocol.LinkMessage.decode(bytes);
  } catch {
    return null;
  }
  const { body, fragments } = message;
  if (fragments.length > 0) return checkedFragments(fragments);
  switch (body?.type) {
    case 'heartbeat':
      return checkedHeartbeat(body);
    case 'hello':
      return checkedHello(body);
    case 'settings-report':
      return checkedSettings(body);
    case 'multicast-probe':
      return body;
    default:
      return null;
  }
}

const isDigest = (bytes: Uint8Array): boolean => bytes.length === CHALLENGE_BYTES;
const isEmptyOr = (length: number, bytes: Uint8Array): boolean => bytes.length === 0 || bytes.length === length;

function checkedFragments(encoded: Wire['fragments']): Fragment | Fragments | null {
  const [first] = encoded;
  if (encoded.length === 1 && first) return checkedFragment(first);
  const fragments: Fragment[] = [];
  for (const each of encoded) {
    const fragment = checkedFragment(each);
    if (fragment?.count !== 1) return null;
    fragments.push(fragment);
  }
  return { type: 'fragments', fragments };
}

function checkedFragment({ frameSeq, index, count, bytes }: Wire['fragments'][number]): Fragment | null {
  if (frameSeq === 0 || count > FRAGMENTS_MAX || index >= count) return null;
  return { type: 'fragment', frameSeq, index, count, bytes };
}

const checkedHeartbeat = ({ padding, ...heartbeat }: BodyOf<'heartbeat'>): Heartbeat | null =>
  heartbeat.seq === 0 ? null : { ...heartbeat, paddingBytes: padding.length };

function checkedHello(hello: BodyOf<'hello'>): Hello | null {
  const { incarnation, challenge, echo, acceptedSession, settingsDigest, keyIds } = hello;
  if (!isIncarnation(incarnation) || !isDigest(challenge) || !isDigest(settingsDigest)) return null;
  if (!isEmptyOr(CHALLENGE_BYTES, echo) || !isEmptyOr(SESSION_BYTES, acceptedSession)) return null;
  if (keyIds.length > KEYS_MAX || keyIds.some((keyId) => keyId.length !== KEY_ID_BYTES)) return null;
  if (hello.timing && Object.values(hello.timing).includes(0)) return null;
  return { ...hello, incarnation, keyIds: keyIds.map(hexadecimal) };
}

function checkedSettings({ settings, ...report }: BodyOf<'settings-report'>): SettingsReport | null {
  if (!isDigest(report.echo) || settings.length > SETTINGS_MAX) return null;
  return { ...report, settings: new Map(settings.map(({ name, value }) => [name, value])) };
}
