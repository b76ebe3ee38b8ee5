/** What members tell each other of fence devices while nobody is to be isolated. Decides nothing: see `../messages.ts`. */
import { Type } from 'typebox';
import { Epoch, Name, OneOf } from '../message-parts.ts';

/** A check of a fence device. */
export const DeviceChecked = Type.Object({
  type: Type.Literal('device-checked'),
  device: Name,
  working: Type.Boolean(),
  reason: Type.String(),
  durationMs: Type.Number({ minimum: 0 }),
});

/**
 * What the level of `device` says of the power of a member, asked and answered within `epoch`. `runs` is the target's own answer to `off`, and so
 * shows that it has outlived that word.
 */
export const PowerChecked = Type.Object({
  type: Type.Literal('power-checked'),
  epoch: Epoch,
  device: Name,
  target: Name,
  word: OneOf('on', 'off', 'runs'),
});

/** What came of `nyxctl fence test`: a `DeviceTest` of the contract. */
export const DeviceTested = Type.Object({
  type: Type.Literal('device-tested'),
  device: Name,
  failedFor: Type.Array(Name),
  onFor: Type.Array(Name),
  reason: Type.String(),
});
