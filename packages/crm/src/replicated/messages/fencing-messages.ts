/** The messages about fencing operations, and about the checks and tests of fence devices. */
import { type Static, Type } from 'typebox';
import { Phrase } from '../../reporting/phrases.ts';
import { Count, Epoch, Name, Nullable, OneOf, ReadonlyFields, Table } from '../../schema-parts.ts';

/**
 * Steps that the DC decides. They apply only in the epoch that they name.
 *
 * - `wanted`: the operation begins.
 * - `started`: the node `by` is to run the agent. With the action `on`, it powers the target on again.
 * - `no-device`: no attempt is possible.
 * - `cancelled`: the operation is no longer needed.
 * - `settled`: the unsettled order whose revision is in `attempt` can no longer take effect.
 */
const DECISIONS = ['wanted', 'started', 'no-device', 'cancelled', 'settled'] as const;

/**
 * Steps that the node running the agent reports. They apply in every epoch.
 *
 * - `succeeded`, `failed`: the agent's result. The DC also sends `succeeded`, with the action `status`, for a host that
 *   was found powered off.
 * - `aborted`: Nyx canceled the agent. That says nothing about the device.
 * - `late`: the device responded after the node's turn in a fence race had ended, so no order was sent.
 * - `unsettled`: an order from an earlier epoch may still take effect. The record of it may have been lost in a merge.
 */
const REPORTS = ['succeeded', 'failed', 'aborted', 'late', 'unsettled'] as const;

export const Fencing = Type.Object({
  type: Type.Literal('fencing'),
  epoch: Epoch,
  step: OneOf(...DECISIONS, ...REPORTS),
  target: Name,
  /** The sender considered the target lost. The decision then applies only while the target is lost. */
  isLost: Type.Boolean(),
  incarnation: Nullable(Count),
  attempt: Count,
  device: Nullable(Type.String()),
  agent: Nullable(Type.String()),
  action: Type.String(),
  by: Nullable(Type.String()),
  reason: Phrase,
  delayMs: Type.Number({ minimum: 0 }),
  /** Since the operation began, including its delay and earlier attempts. */
  durationMs: Type.Number({ minimum: 0 }),
  /** The duration of the agent alone. */
  agentMs: Type.Number({ minimum: 0 }),
  /** With `succeeded`: the duration of the `off` alone, or `null` if the host may have had no power to cut. */
  offMs: Nullable(Type.Number({ minimum: 0 })),
  /** With `wanted`: whether an operator, the target's loss, its unfitness or a plan calls for the fencing. `request` also marks an administrator's power-on. */
  ground: Nullable(OneOf('request', 'loss', 'unfit', 'plan')),
  /**
   * With `started` in a fence race: the order is sent only if the device has answered a query by this time. It is
   * on the sender's monotonic clock. The sender is the only member then, so it runs the agent itself.
   */
  orderByMs: Nullable(Type.Number()),
  /** With `started`: the agent is canceled as soon as the target responds to heartbeats, even before it has rejoined. */
  isRevocable: Type.Boolean(),
  /** With a report other than `succeeded`: the order may have reached the device. */
  mayTakeEffect: Type.Boolean(),
});
export type Fencing = Static<typeof Fencing>;

export const isFencingDecision = ({ step }: Fencing): boolean => (DECISIONS as readonly string[]).includes(step);

/** Builds a step, with neutral values in the fields that are not given. */
export const fencingStep = (fields: Pick<Fencing, 'epoch' | 'step' | 'target'> & Partial<Fencing>): Fencing => ({
  type: 'fencing',
  isLost: false,
  incarnation: null,
  attempt: 0,
  device: null,
  agent: null,
  action: 'off',
  by: null,
  reason: '',
  delayMs: 0,
  durationMs: 0,
  agentMs: 0,
  offMs: null,
  ground: null,
  orderByMs: null,
  isRevocable: false,
  mayTakeEffect: false,
  ...fields,
});

/** At `revision`, the sender saw the holder change. See `member/fencing/holder-watch.ts`. */
export const HolderSeen = Type.Object({ type: Type.Literal('holder-seen'), epoch: Epoch, revision: Count });

/** The `OrderTime` of each fence device that has one, by its ID. */
export const DeviceTimes = Table(ReadonlyFields({ delayMs: Count, limitMs: Count }));
export type DeviceTimes = Readonly<Static<typeof DeviceTimes>>;

export const ChangeStep = OneOf('proposed', 'limited', 'switched');

/** The times that the sender's fence agents need. They replace its previous report. See `state/order-times.ts`. */
export const OrderTimesReport = Type.Object({ type: Type.Literal('order-times'), times: DeviceTimes });

/** The sender's turns follow this step of the change with this revision. */
export const OrderTimesSeen = Type.Object({
  type: Type.Literal('order-times-seen'),
  epoch: Epoch,
  revision: Count,
  step: ChangeStep,
});

/** Its delivery proves that the peer's ring has received it. See `member/checkpoint/write-hold.ts`. */
export const Contact = Type.Object({ type: Type.Literal('contact'), contact: Type.String() });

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
 * itself replies to `off` with `runs`, which proves that the report was wrong. For a target that has left, the DC sends
 * `runs` (`dc/fencing/departure-watch.ts`).
 */
export const PowerChecked = Type.Object({
  type: Type.Literal('power-checked'),
  epoch: Epoch,
  device: Name,
  target: Name,
  powerStatus: OneOf('on', 'off', 'runs'),
});

/** The result of `nyxctl fence-device test`. It corresponds to `DeviceTest` in the contract. */
export const DeviceTested = Type.Object({
  type: Type.Literal('device-tested'),
  device: Name,
  failedFor: Type.Array(Name),
  onFor: Type.Array(Name),
  reason: Type.String(),
});

/** Before it fences a member, the DC asks every member to test itself, and the agents of `resources`. */
export const FitnessQuery = Type.Object({
  type: Type.Literal('fitness-query'),
  id: Type.String(),
  resources: Type.Array(Name),
});

/** The result of tests that ended after the query `id` was delivered. */
export const FitnessReply = Type.Object({
  type: Type.Literal('fitness-reply'),
  id: Type.String(),
  isFit: Type.Boolean(),
});
