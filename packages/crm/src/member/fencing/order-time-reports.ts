/**
 * Reports the times that this node's fence agents need, if the turns of feature level 1 do not allow for them. Each node
 * reports for itself, because the hosts can have different versions of an agent.
 */

import { type FenceAgentDefaults, type FenceDevice, type OrderTime, orderTimeOf } from '@nyx/config';
import { assumedLimitMs } from '../../dc/fencing/delay.ts';
import type { Effects, InputOf } from '../../effects.ts';
import { supportsOrderTimes } from '../../replicated/apply/nodes/order-times.ts';
import type { Replica } from '../../replicated/replica.ts';
import { areSameTimes, NO_ORDER_TIMES, reportedBy, timeIn } from '../../replicated/state/order-times.ts';

export class OrderTimeReports {
  readonly #self: string;
  /** The latest metadata of each agent. A failure to read it again changes nothing. */
  readonly #defaults = new Map<string, FenceAgentDefaults>();
  /** The inputs of the latest review. */
  #reviewed: readonly unknown[] = [];

  constructor(self: string) {
    this.#self = self;
  }

  take({ agent, defaults }: InputOf<'fence-agent-described'>, replica: Replica, effects: Effects): void {
    if (JSON.stringify(this.#defaults.get(agent)) === JSON.stringify(defaults)) return;
    this.#defaults.set(agent, defaults);
    this.#reviewed = [];
    this.follow(replica, effects);
  }

  follow({ state, configuration, epoch, inSync }: Replica, effects: Effects): void {
    if (!configuration || !inSync || !(state.orderTimes || supportsOrderTimes(state))) return;
    const stored = reportedBy(state.orderTimes ?? NO_ORDER_TIMES, this.#self);
    const inputs = [configuration, epoch, JSON.stringify(stored)];
    if (inputs.every((input, index) => input === this.#reviewed[index])) return;
    this.#reviewed = inputs;
    const entries = configuration.fencing.devices
      .filter(({ targets }) => targets.some((target) => target !== this.#self))
      .flatMap((device) => {
        const time = this.#timeOf(device, timeIn(stored, device.id));
        return time.delayMs > 0 || time.limitMs > assumedLimitMs(device) ? [[device.id, time] as const] : [];
      });
    const times = Object.fromEntries(entries);
    if (!areSameTimes(times, stored)) effects.send.push({ type: 'order-times', times });
  }

  /** Without the metadata, as just after a restart, the stored time may grow but not shrink. */
  #timeOf(device: FenceDevice, stored: OrderTime): OrderTime {
    const defaults = this.#defaults.get(device.agent);
    const time = orderTimeOf(device, defaults ?? {});
    if (defaults) return time;
    return { delayMs: Math.max(time.delayMs, stored.delayMs), limitMs: Math.max(time.limitMs, stored.limitMs) };
  }
}
