import type { Incarnation, NodeId } from '@nyx/foundation';
import { type Checker, type CoreStep, entryOf, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
/** Multiplier that packs a frame's length above its 32-bit checksum in one number. */
const SUM_BOUND = 2 ** 32;

/**
 * Checks that the link layer hands the ring protocol only frames that the peer really sent, and each no more often than
 * it was sent. This detects wrong reassembly of fragments, and duplicates that arrive over several links.
 */
export class FramesArriveWhole implements Checker {
  readonly property = 'the link layer passes a frame to the ring unchanged and at most once';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** How many times each process has sent each frame. Keyed by process name, then by the frame's hash. */
  readonly #sent = new Map<string, Map<number, number>>();
  /**
   * How many times the link layer has handed each frame to the ring protocol. Keyed by receiver and sender, then by the
   * frame's hash.
   */
  readonly #given = new Map<string, Map<number, number>>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onStep(process: SimulatedProcess, { input, effects }: CoreStep): void {
    if (this.#truth.scenario.linkCount === 0) return;
    for (const { frame } of effects.send) count(entryOf(this.#sent, process.name, makeCounts), fingerprint(frame));
    if (input.type === 'peer-frame') this.#onFrame(process, input);
  }

  #onFrame(
    process: SimulatedProcess,
    { from, incarnation, frame }: { from: NodeId; incarnation: Incarnation; frame: Uint8Array },
  ): void {
    this.evaluations++;
    const sender = `${from}/${incarnation}`;
    const print = fingerprint(frame);
    const sentCount = this.#sent.get(sender)?.get(print) ?? 0;
    const givenCount = count(entryOf(this.#given, `${process.name} ${sender}`, makeCounts), print);
    if (givenCount <= sentCount) return;
    const words =
      `${process.name} received a frame of ${frame.length} bytes ${givenCount} times, ` +
      `but ${sender} sent it ${sentCount} times`;
    throw new Violation(this.property, words);
  }
}

const makeCounts = (): Map<number, number> => new Map();

/** Increments the count for a fingerprint and returns the new count. */
function count(counts: Map<number, number>, print: number): number {
  const times = (counts.get(print) ?? 0) + 1;
  counts.set(print, times);
  return times;
}

/** Hashes a frame four bytes at a time, for speed: most frames are long. */
function fingerprint(bytes: Uint8Array): number {
  const { length } = bytes;
  let sum = FNV_OFFSET;
  let index = 0;
  for (; index + 3 < length; index += 4) {
    const low = (bytes[index] as number) | ((bytes[index + 1] as number) << 8);
    const high = ((bytes[index + 2] as number) << 16) | ((bytes[index + 3] as number) << 24);
    sum = Math.imul(sum ^ low ^ high, FNV_PRIME);
    sum ^= sum >>> 15;
  }
  for (; index < length; index++) sum = Math.imul(sum ^ (bytes[index] as number), FNV_PRIME);
  return (sum >>> 0) + length * SUM_BOUND;
}
