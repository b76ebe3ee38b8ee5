/** Tests that the self-fencing checker counts only accepted heartbeats as signs of life. */
import { incarnation, nodeId } from '@nyx/foundation';
import { encodeLinkMessage, type LinkMessage } from '@nyx/membership/core/links/link-codec';
import { ENVELOPE_BYTES, HEADER_BYTES } from '@nyx/membership/core/protection/datagram-header';
import { beforeEach, expect, test } from 'vitest';
import type { WorldTruth } from '../src/checkers/checker.ts';
import { SelfFencingIsWaitedFor } from '../src/checkers/self-fencing-waits.ts';
import { makeScenario } from '../src/scenario/scenario.ts';
import type { Packet } from '../src/world/body.ts';
import { SeededRandom } from '../src/world/seeded-random.ts';

const WATCHDOG_MS = 400;
const CAP_MS = 200;
/** The maximum suspicion timeout, six watchdog timeouts and the minimum margin. */
const WAIT_MS = CAP_MS + 6 * WATCHDOG_MS + 1000;
const MEMBER = { node: nodeId(1), incarnation: incarnation(11), name: '1/11' };
const LOST = { node: nodeId(2), incarnation: incarnation(22) };

const numbers = {
  seq: 9,
  echoSeq: 8,
  echoHeldUs: 0,
  contactAgeMs: 0,
  echoSession: 7,
  paddingBytes: 0,
  longestArrived: 0,
  asks: false,
  multicast: null,
  flooded: false,
};
const HEARTBEAT: LinkMessage = { type: 'heartbeat', ...numbers };
const FRAGMENT: LinkMessage = { type: 'fragment', frameSeq: 1, index: 0, count: 1, bytes: new Uint8Array(8) };

function packetOf(message: LinkMessage, sentMs: number): Packet {
  const text = Buffer.concat(encodeLinkMessage(message));
  const bytes = new Uint8Array(text.length + ENVELOPE_BYTES);
  bytes.set(text, HEADER_BYTES);
  const way = { from: LOST.node, to: MEMBER.node, link: 0, address: '', sourceAddress: '' };
  return { ...way, incarnation: LOST.incarnation, id: sentMs, sentMs, bytes };
}

let nowMs = 0;
let rejectedDatagrams = 0;
let isStalled = false;
let isRunning = false;
let checker = new SelfFencingIsWaitedFor({} as WorldTruth);

beforeEach(() => {
  nowMs = 0;
  rejectedDatagrams = 0;
  isStalled = false;
  isRunning = false;
  const drawn = makeScenario(new SeededRandom('self-fencing'), null);
  const truth: Partial<WorldTruth> = {
    scenario: { ...drawn, watchdogTimeoutMs: WATCHDOG_MS },
    suspicionCapMs: CAP_MS,
    nowMs: () => nowMs,
    recordOf: () => null,
    isStalled: () => isStalled,
    mayRunResources: () => isRunning,
    rejectedDatagrams: () => ({ all: rejectedDatagrams, replayed: 0 }),
  };
  checker = new SelfFencingIsWaitedFor(truth as WorldTruth);
});

function arrives(message: LinkMessage, sentMs: number, isRejected = false): void {
  const packet = packetOf(message, sentMs);
  checker.onPacketArrived(MEMBER, packet);
  if (isStalled) return;
  if (isRejected) rejectedDatagrams++;
  checker.onPacketHandled(MEMBER, packet);
}

/** Makes the member end its wait and consider the lost node reset at `atMs`. */
function fences(atMs: number): void {
  nowMs = atMs;
  checker.onTrace(MEMBER, { type: 'reset-wait-elapsed', ...LOST });
  checker.onTrace(MEMBER, { type: 'self-fenced', ...LOST });
}

test('the wait starts at the last heartbeat received', () => {
  arrives(HEARTBEAT, 100);
  arrives(HEARTBEAT, 500);
  expect(() => fences(100 + WAIT_MS)).toThrow(checker.property);
  fences(500 + WAIT_MS);
});

test('a heartbeat queued during a stall counts as received', () => {
  arrives(HEARTBEAT, 100);
  isStalled = true;
  arrives(HEARTBEAT, 500);
  expect(() => fences(100 + WAIT_MS)).toThrow(checker.property);
});

test('rejected heartbeats and other packets do not extend the wait', () => {
  arrives(HEARTBEAT, 100);
  arrives(HEARTBEAT, 500, true);
  arrives(FRAGMENT, 600);
  fences(100 + WAIT_MS);
});

test('no wait is long enough while the host still runs its resources', () => {
  isRunning = true;
  expect(() => fences(10 * WAIT_MS)).toThrow('may still run');
});

test('a member must finish its own wait before it considers a node reset', () => {
  arrives(HEARTBEAT, 100);
  nowMs = 100 + WAIT_MS;
  expect(() => checker.onTrace(MEMBER, { type: 'self-fenced', ...LOST })).toThrow(checker.property);
});
