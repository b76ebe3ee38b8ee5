/**
 * Computes how late a fence agent sends its order, and how long it then waits for the device.
 *
 * The parameters are those of the fence-agents package, with the meanings that its metadata gives them. A value that
 * cannot be read counts as the device's whole `timeout`, because an order may be late but a turn must not be short.
 */
import type { FenceDevice } from './cluster-configuration.ts';
import { plugsOf } from './fence-agents.ts';

/** Both values are in milliseconds. */
export interface OrderTime {
  /** From the start of the agent until it has sent its last order. */
  readonly delayMs: number;
  /** The longest time from that order to its effect that the agent accepts. */
  readonly limitMs: number;
}

/** The parameters of a fence agent, each with the default that its metadata gives. */
export type FenceAgentDefaults = Readonly<Record<string, string | null>>;

/** The default of `power_timeout` in the agents' shared library. It is assumed for an agent that states no limit. */
export const POWER_TIMEOUT_DEFAULT_MS = 20_000;
/**
 * Most agents for BMCs pause for a few seconds before they first ask for the result. Only a longer default of
 * `power_wait`, or one that the operator has set, says that the device is slower than its `power_timeout`.
 */
const USUAL_POWER_WAIT_MS = 5000;
/** The agents' library sleeps for this much more than a `delay`. */
const DELAY_EXCESS_MS = 1000;
/** Keeps a mistyped value within the range of a timer. */
const TIME_MAX_MS = 3_600_000;

/** The parameters that {@link orderTimeOf} reads. */
export const ORDER_TIME_PARAMETERS = [
  'delay',
  'random_sleep_range',
  'power_wait',
  'power_timeout',
  'stonith_status_sleep',
  'operation_timeout',
  'timeout',
  'disable_timeout',
] as const;
type Parameter = (typeof ORDER_TIME_PARAMETERS)[number];

/** Returns the times of an `off` through `device`, for the slowest of its targets. */
export function orderTimeOf(device: FenceDevice, defaults: FenceAgentDefaults): OrderTime {
  const { parameters, timeoutMs } = device;
  // Agents accept each name with hyphens too.
  const configured = (name: Parameter) => parameters[name] ?? parameters[name.replaceAll('_', '-')];
  const msOf = (value: unknown): number | null => {
    if (value === undefined || value === null || value === '') return null;
    const ms = typeof value === 'string' ? 1000 * Number(value) : Number.NaN;
    return ms >= 0 ? ms : timeoutMs;
  };
  const effectiveMs = (name: Parameter): number | null => msOf(configured(name)) ?? msOf(defaults[name]);

  const pauseMs = effectiveMs('delay') ?? 0;
  const waitMs = effectiveMs('power_wait') ?? 0;
  // The agent switches the plugs of one target in sequence, and waits after each.
  const plugCount = Math.max(1, ...device.targets.map((target) => plugsOf(device, target).length));
  const delayMs =
    (pauseMs > 0 ? pauseMs + DELAY_EXCESS_MS : 0) + (effectiveMs('random_sleep_range') ?? 0) + (plugCount - 1) * waitMs;

  // fence_virt calls its limit `timeout`. fence_kdump has that parameter too, but sends no order.
  const statedMs = effectiveMs('power_timeout') ?? (device.agent === 'fence_kdump' ? null : effectiveMs('timeout'));
  const disabling = configured('disable_timeout') ?? defaults.disable_timeout ?? '';
  const isUnlimited = statedMs === 0 || typeof disabling !== 'string' || /^(1|yes|on|true)$/i.test(disabling);
  // `power_timeout` really counts status queries, with a pause of `stonith_status_sleep` after each.
  const pollingMs =
    (statedMs ?? POWER_TIMEOUT_DEFAULT_MS) * Math.max(1, (effectiveMs('stonith_status_sleep') ?? 0) / 1000);
  const unlimitedMs = isUnlimited ? Math.max(timeoutMs, msOf(defaults.power_timeout) ?? 0) : 0;
  const lastWaitMs = configured('power_wait') !== undefined || waitMs > USUAL_POWER_WAIT_MS ? waitMs : 0;
  const limitMs = Math.max(lastWaitMs + Math.max(pollingMs, effectiveMs('operation_timeout') ?? 0), unlimitedMs);

  const bounded = (ms: number): number => Math.min(Math.ceil(ms), TIME_MAX_MS);
  return { delayMs: bounded(delayMs), limitMs: bounded(limitMs) };
}
