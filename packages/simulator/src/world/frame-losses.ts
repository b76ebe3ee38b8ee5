/** Lets a trial drop selected ring frames regardless of the link state. */
import type { NodeId } from '@nyx/foundation';
import type { RingEffects } from '@nyx/membership/core/ring/effects';
import { decodeFrame } from '@nyx/membership/core/ring/frame-codec';
import type { RingFrame } from '@nyx/membership/core/ring/frames';

/** Returns true if a frame sent by `from` should be dropped. */
export type LosesFrame = (frame: RingFrame, from: NodeId) => boolean;

/** Returns the effects of a step without the dropped frames. */
export function withoutLostFrames(from: NodeId, effects: RingEffects, loses: LosesFrame | null): RingEffects {
  if (loses === null) return effects;
  const send = effects.send.filter(({ frame }) => {
    const decoded = decodeFrame(frame);
    return typeof decoded === 'string' || !loses(decoded, from);
  });
  return { ...effects, send };
}
