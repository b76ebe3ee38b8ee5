/** The default configuration values, and the reasons for them. */

import type { TimingProfile } from '@nyx/membership';
import { RESOURCE_DEFAULTS } from '@nyx/scheduler/rules';
import { EVENTS_FOR_PROGRAMS, OPERATOR_EVENTS } from './alert-events.ts';
import {
  type AlertEvent,
  type AlertRecipient,
  type ConfigurationDefaults,
  type PlacementConfiguration,
  type PortConfiguration,
  type ResourceMeta,
  SCORE_INFINITY,
} from './cluster-configuration.ts';

/** Failures expire, because three failures in a year are no reason to move a resource. */
export const DEFAULT_FAILURE_TIMEOUT_MS = 3_600_000;

export const META_DEFAULTS: ResourceMeta = {
  ...RESOURCE_DEFAULTS,
  // The default stickiness exceeds the default location preference (50), so that a preference alone never moves a
  // running service and interrupts it.
  stickiness: 100,
  migrationThreshold: 3,
  failureTimeoutMs: 'default',
  retry: null,
};

export const DEFAULTS: ConfigurationDefaults = {
  ...META_DEFAULTS,
  operationTimeoutMs: null,
  // A failed start rarely succeeds on retry, so try another node right away.
  startFailureIsFatal: true,
  concurrentStarts: 16,
  fencingGracePeriodMs: null,
  acceptsDataLoss: false,
  withoutQuorum: 'stop',
};

const OPERATION_TIMEOUT_MS = 20_000;

/** Returns the timeout of an operation that has none of its own. A recommendation never shortens `operation-timeout`. */
export const defaultTimeoutMs = (
  { operationTimeoutMs }: ConfigurationDefaults,
  recommendedMs: number | null = null,
): number => Math.max(operationTimeoutMs ?? 0, recommendedMs ?? 0) || OPERATION_TIMEOUT_MS;

export const PLACEMENT: PlacementConfiguration = {
  optIn: false,
  strategy: 'default',
  health: { strategy: 'none', base: 0, green: 0, yellow: 0, red: -SCORE_INFINITY },
};

/**
 * The default score of a location constraint. It decides where a resource starts, but is lower than the default
 * stickiness.
 */
export const PREFERENCE_SCORE = 50;

/**
 * The default `fencing-grace-period` of each timing profile. It covers a switch rerouting after a link failure or a
 * host stalled by swapping, which take about a second. `fast` assumes better hosts and networks.
 */
export const FENCING_GRACE_PERIOD_MS: Readonly<Record<TimingProfile, number>> = {
  fast: 500,
  default: 1500,
  'wide-area': 8000,
  vm: 35_000,
};

/**
 * The shortest default without fencing, where a needless takeover runs a service twice. It exceeds the 6.6 s of
 * Corosync's default token and consensus timeouts.
 */
export const UNFENCED_GRACE_PERIOD_MS = 7000;

/** The default fence agent timeout. Most BMCs respond within seconds, but some need almost a minute. */
export const FENCE_TIMEOUT_MS = 60_000;

/** The default ports. Only root can bind those of the ring (decision 0119). The API has the port of pcsd. */
export const PORTS: PortConfiguration = { ring: 290, api: 2224 };

export const MULTICAST_TTL = 1;

export const WATCHDOG_DEVICE = '/dev/watchdog';
/** The default watchdog timeout. It is long enough that a restart of the ring process does not reset the host. */
export const WATCHDOG_TIMEOUT_MS = 10_000;

export const ALERT_TIMEOUT_MS = 10_000;

export const alertEvents = (to: AlertRecipient['to']): readonly AlertEvent[] =>
  to === 'ocf' ? EVENTS_FOR_PROGRAMS : OPERATOR_EVENTS;

/** True if there are exactly two nodes with one vote each. Two-node mode is then enabled by default. */
export function isTwoEqualNodes(
  nodes: Readonly<Record<string, { readonly votes?: number | undefined } | undefined>>,
): boolean {
  const all = Object.values(nodes);
  return all.length === 2 && all.every((node) => (node?.votes ?? 1) === 1);
}

/** The default path of the cluster key. */
export const DEFAULT_KEY_FILE = '/etc/nyx/cluster.key';
