/** Simulates a faulty member that sends corrupted copies of its frames along with the correct ones. */
import type { NodeId } from '@nyx/foundation';
import type { FrameToSend } from '@nyx/membership/core/boundary';
import type { RingEffects } from '@nyx/membership/core/ring/effects';
import type { SeededRandom } from './seeded-random.ts';

const NONSENSE_PROBABILITY = 0.3;

/** Tracks which members send corrupted frames, and until when. */
export class FaultyMembers {
  readonly #random: SeededRandom;
  readonly #untilMs = new Map<NodeId, number>();

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /** True if any member has been faulty. Ordering and agreement are then not guaranteed; only eventual recovery is. */
  get hasBeenAny(): boolean {
    return this.#untilMs.size > 0;
  }

  /** Makes the node also send corrupted, but correctly encrypted, frames until `untilMs`. */
  make(node: NodeId, untilMs: number): void {
    this.#untilMs.set(node, untilMs);
  }

  endAll(): void {
    for (const node of this.#untilMs.keys()) this.#untilMs.set(node, 0);
  }

  /** Returns the effects of a step, with corrupted frames added if the node is faulty. */
  distort(node: NodeId, nowMs: number, effects: RingEffects): RingEffects {
    if ((this.#untilMs.get(node) ?? 0) <= nowMs) return effects;
    return { ...effects, send: withNonsense(effects.send, this.#random) };
  }
}

/** Returns the frames mixed with corrupted copies of some of them. */
function withNonsense(frames: readonly FrameToSend[], random: SeededRandom): readonly FrameToSend[] {
  return frames.flatMap((each) => {
    if (!random.chance(NONSENSE_PROBABILITY)) return [each];
    const changed = { to: each.to, frame: change(each.frame, random) };
    return random.chance(0.5) ? [changed, each] : [each, changed];
  });
}

function change(frame: Uint8Array, random: SeededRandom): Uint8Array {
  const changed = Uint8Array.from(frame);
  const count = random.between(1, 4);
  for (let turn = 0; turn < count && changed.length > 0; turn++) {
    changed[random.below(changed.length)] = random.below(256);
  }
  return random.chance(0.1) ? changed.subarray(0, random.below(changed.length + 1)) : changed;
}
