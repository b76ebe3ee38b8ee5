/**
 * Encodes and decodes manager messages. Incoming messages are validated here once, so later code can trust them. A
 * malformed message is returned as an error value and never throws.
 */

import { errorMessage } from '@nyx/foundation';
import { bytes, double, message, string, uint32 } from '@nyx/foundation/protobuf';
import { MESSAGE_BYTES_MAX } from '@nyx/membership/client';
import { Compile, type Validator } from 'typebox/compile';
import { Value } from 'typebox/value';
import { MESSAGE_SCHEMAS, type MessageBody, type MessageType } from '../replicated/messages/messages.ts';
import type { Moment } from '../replicated/messages/moment.ts';
import { withoutUnknownFields } from '../schema-parts.ts';

/**
 * The message format version that this release writes, and the only one that it reads. Releases that can share a
 * cluster keep the format and raise the feature level instead.
 */
export const MESSAGE_FORMAT = 4;

/** The frame defined in `proto/manager.proto`, where its fields are documented. */
export const ManagerFrame = message({
  format: [1, uint32],
  kind: [2, string],
  epochMs: [3, double],
  body: [4, bytes],
  clusterMs: [5, double],
});

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });

export function encodeManagerMessage(body: MessageBody, sent: Moment): Uint8Array {
  const text = encoder.encode(JSON.stringify(body));
  return ManagerFrame.encode({ format: MESSAGE_FORMAT, kind: body.type, ...sent, body: text });
}

export type Decoded =
  | { readonly ok: true; readonly body: MessageBody; readonly sent: Moment }
  | { readonly ok: false; readonly reason: string };

const validators = new Map<MessageType, Validator>();

function validatorOf(kind: MessageType): Validator {
  const known = validators.get(kind);
  if (known) return known;
  const made = Compile(withoutUnknownFields(MESSAGE_SCHEMAS[kind])) as unknown as Validator;
  validators.set(kind, made);
  return made;
}

/** Precompiles one message schema, which otherwise happens on first use. Returns false once all are compiled. */
export function compileNextSchema(): boolean {
  const kinds = Object.keys(MESSAGE_SCHEMAS) as MessageType[];
  const next = kinds.find((kind) => !validators.has(kind));
  if (next !== undefined) validatorOf(next);
  return next !== undefined;
}

const isKind = (kind: string): kind is MessageType => Object.hasOwn(MESSAGE_SCHEMAS, kind);

/** Returns why the ring or the members would reject an encoded message, or `null` if it can be sent. */
export function sendingError(kind: MessageType, payload: Uint8Array): string | null {
  if (payload.length > MESSAGE_BYTES_MAX)
    return `a ${kind} message has ${payload.length} bytes, but the limit is ${MESSAGE_BYTES_MAX}`;
  const decoded = decodeMessage(payload);
  return decoded.ok ? null : decoded.reason;
}

/** Decodes and validates a message, and drops its unknown fields. Never throws. */
export function decodeMessage(payload: Uint8Array): Decoded {
  try {
    const frame = ManagerFrame.decode(payload);
    if (frame.format !== MESSAGE_FORMAT) {
      return {
        ok: false,
        reason: `unsupported message format ${frame.format}; this release supports format ${MESSAGE_FORMAT}`,
      };
    }
    if (!isKind(frame.kind)) return { ok: false, reason: `unknown message kind ${JSON.stringify(frame.kind)}` };
    const sent = { epochMs: frame.epochMs, clusterMs: frame.clusterMs };
    if (!Object.values(sent).every(Number.isFinite))
      return { ok: false, reason: 'the message timestamp is not a finite number' };
    let body: unknown = JSON.parse(decoder.decode(frame.body));
    const validator = validatorOf(frame.kind);
    // Parts of messages are copied into the state, which an unknown field would make unreadable.
    let isValid = validator.Check(body);
    if (!isValid) {
      body = Value.Clean(MESSAGE_SCHEMAS[frame.kind], body);
      isValid = validator.Check(body);
    }
    if (!isValid) {
      const [first] = validator.Errors(body);
      return {
        ok: false,
        reason: `a ${frame.kind} message is malformed at ${first?.instancePath || 'its root'}: ${first?.message ?? 'no match'}`,
      };
    }
    return { ok: true, body: body as MessageBody, sent };
  } catch (error) {
    return {
      ok: false,
      reason: `could not decode a message: ${errorMessage(error)}`,
    };
  }
}
