/** The messages that report checks and tests of fence devices, outside fencing operations. See `messages.ts`. */
import { Type } from 'typebox';
import { Epoch, Name, OneOf } from '../../schema-parts.ts';

/** The result of a fence device check. */
export const DeviceChecked = Type.Object({
  type: Type.Literal('device-checked'),
  device: Name,
  working: Type.Boolean(),
  reason: Type.String(),
  durationMs: Type.Number({ minimum: 0 }),
});

/**
 * The power status that the level of `device` reports for a member, queried and answered within `epoch`. The target
 * itself replies to `off` with `runs`, which proves that the report was wrong.
 */
export const PowerChecked = Type.Object({
  type: Type.Literal('power-checked'),
  epoch: Epoch,
  device: Name,
  target: Name,
  powerStatus: OneOf('on', 'off', 'runs'),
});

/** The result of `nyxctl fence test`. It corresponds to `DeviceTest` in the contract. */
export const DeviceTested = Type.Object({
  type: Type.Literal('device-tested'),
  device: Name,
  failedFor: Type.Array(Name),
  onFor: Type.Array(Name),
  reason: Type.String(),
});
