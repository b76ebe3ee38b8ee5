/**
 * Decides which remaining messages of an old ring are delivered, and in which configuration.
 *
 * Following extended virtual synchrony, messages belong to the old regular configuration up to the first gap, or the
 * first safe message that is not known to have reached all members. The rest belongs to the transitional configuration,
 * whose members move to the new ring together and have the same messages by now. After a gap, only messages from
 * transitional members are delivered, because any other message may depend on the missing one.
 */
import type { NodeId } from '@nyx/foundation';
import type { MessageFrame } from '../ring/frames.ts';
import type { RingInstance } from './ring-instance.ts';

export interface FinalDelivery {
  readonly regular: readonly MessageFrame[];
  readonly transitional: readonly MessageFrame[];
  /**
   * Number of messages from the old ring that were received but cannot be delivered, because they follow a missing
   * message.
   */
  readonly leftBehind: number;
}

/**
 * Removes and returns the undelivered messages of `ring`. `safeUpTo` is the highest sequence number that any
 * transitional member knows to have reached all old members, and may therefore have delivered.
 */
export function takeFinalDelivery(
  ring: RingInstance,
  transitional: readonly NodeId[],
  safeUpTo: number,
): FinalDelivery {
  ring.safeUpTo = Math.max(ring.safeUpTo, Math.min(safeUpTo, ring.store.aru));
  const regular: MessageFrame[] = [];
  for (let message = ring.nextDeliverable(); message !== null; message = ring.nextDeliverable()) regular.push(message);
  const rest: MessageFrame[] = [];
  let gap = false;
  let leftBehind = 0;
  for (let seq = ring.deliveredUpTo + 1; seq <= ring.store.high; seq++) {
    const message = ring.store.get(seq);
    if (message === undefined) gap = true;
    else if (!gap || transitional.includes(message.sender)) rest.push(message);
    else leftBehind++;
  }
  ring.deliveredUpTo = ring.store.high;
  return { regular, transitional: rest, leftBehind };
}
