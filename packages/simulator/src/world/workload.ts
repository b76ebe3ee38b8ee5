/** The client workload of ring simulations, and unique, verifiable message payloads. */

const SEPARATOR = '|'.charCodeAt(0);
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** The permanent client on every node. It joins {@link GROUP} when the node starts and receives every message. */
export const PERMANENT_CLIENT = 1;
export const GROUP = 'witnesses';
/** The guest client, which repeatedly joins and leaves its group. */
export const GUEST = 2;
export const GUEST_GROUP = 'guests';

/**
 * The filler bytes for payloads. The pattern's length is prime, so that no two fragments of a payload are identical.
 */
const FILLING = filling(65_521);
/**
 * Only every Nth byte of a test payload is verified. No fragment is shorter than N bytes, so every fragment is sampled.
 */
const SAMPLE = 61;

function filling(length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  let value = 1;
  for (let index = 0; index < length; index++) {
    value = (Math.imul(value, 1_103_515_245) + 12_345) >>> 0;
    bytes[index] = value >>> 16;
  }
  return bytes;
}

/** Returns the offset in the filler at which a message's payload begins. */
function fillingAt(id: string): number {
  let value = 0;
  for (let index = 0; index < id.length; index++) value = (value * 31 + id.charCodeAt(index)) % FILLING.length;
  return value;
}

/** Returns a unique payload of `bytes` bytes, or longer if the ID does not fit. */
export function makePayload(id: string, bytes: number): Uint8Array {
  const head = encoder.encode(id);
  const payload = new Uint8Array(Math.max(bytes, head.length + 1));
  payload.set(head);
  payload[head.length] = SEPARATOR;
  let from = fillingAt(id);
  for (let at = head.length + 1; at < payload.length; from = 0) {
    const part = FILLING.subarray(from, from + payload.length - at);
    payload.set(part, at);
    at += part.length;
  }
  return payload;
}

/** True if the payload matches what {@link makePayload} returns for `id` and `bytes`. */
export function isAsMade(payload: Uint8Array, id: string, bytes: number): boolean {
  const headLength = id.length + 1;
  if (payload.length !== Math.max(bytes, headLength)) return false;
  const from = fillingAt(id) - headLength;
  for (let at = payload.length - 1; at >= headLength; at -= SAMPLE) {
    if (payload[at] !== FILLING[(from + at) % FILLING.length]) return false;
  }
  return true;
}

export function readMessageId(payload: Uint8Array): string {
  const end = payload.indexOf(SEPARATOR);
  return decoder.decode(payload.subarray(0, Math.max(end, 0)));
}
