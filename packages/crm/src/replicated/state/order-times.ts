/**
 * The times that fence devices need beyond those that feature level 1 assumes, as the nodes derive them from the
 * metadata of their agents. A cluster whose devices need no more stores nothing, so it can still be downgraded.
 *
 * Two nodes compute their turns from these times, and a partition can hide a change from either of them. So a change
 * takes three steps, and each node takes one only after it has seen the other's. Whatever steps the two have applied,
 * their turns cannot overlap (`dc/fencing/delay.ts`):
 *
 * | step       | the node with the lower ID                | its peer                          | ended by     |
 * |------------|-------------------------------------------|-----------------------------------|--------------|
 * | `proposed` | only its first turns of the old schedule  | the old schedule                  | the lower ID |
 * | `limited`  | the same                                  | the new schedule after those turns | its peer     |
 * | `switched` | the new schedule                          | the same                          | the lower ID |
 */
import type { OrderTime } from '@nyx/config';
import type { Static } from 'typebox';
import { Count, Nullable, ReadonlyFields, Table } from '../../schema-parts.ts';
import { ChangeStep, DeviceTimes } from '../messages/fencing-messages.ts';

/** The feature level that introduced these records. */
export const ORDER_TIMES_LEVEL = 2;

export const OrderTimes = ReadonlyFields({
  /** What each node needs with its own version of the agents, by the node's name. */
  reported: Table(DeviceTimes),
  /** The times that the turns allow for. */
  agreed: DeviceTimes,
  /** The change of `agreed` that is under way. `revision` identifies it. */
  change: Nullable(ReadonlyFields({ next: DeviceTimes, step: ChangeStep, revision: Count })),
});
export type OrderTimes = Static<typeof OrderTimes>;

export const NO_ORDER_TIMES: OrderTimes = { reported: {}, agreed: {}, change: null };

const NO_TIME: OrderTime = { delayMs: 0, limitMs: 0 };

export const timeIn = (times: DeviceTimes, device: string): OrderTime =>
  (Object.hasOwn(times, device) ? times[device] : undefined) ?? NO_TIME;

/** The longest times of each device, in the order of the devices' IDs. */
export function longestTimes(all: readonly DeviceTimes[]): DeviceTimes {
  const devices = [...new Set(all.flatMap((times) => Object.keys(times)))].sort();
  const longest = (device: string, key: keyof OrderTime) => Math.max(...all.map((times) => timeIn(times, device)[key]));
  return Object.fromEntries(
    devices.map((device) => [device, { delayMs: longest(device, 'delayMs'), limitMs: longest(device, 'limitMs') }]),
  );
}

export const areSameTimes = (one: DeviceTimes, other: DeviceTimes): boolean =>
  JSON.stringify(longestTimes([one])) === JSON.stringify(longestTimes([other]));

export const reportedBy = ({ reported }: OrderTimes, node: string): DeviceTimes =>
  (Object.hasOwn(reported, node) ? reported[node] : undefined) ?? {};

/** Whether the node with the lower ID ends the step. Otherwise its peer does. */
export const isEndedByLowerId = (step: Static<typeof ChangeStep>): boolean => step !== 'limited';
