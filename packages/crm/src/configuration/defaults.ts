/** What holds where the document says nothing, and why. */
import type { TimingProfile } from '@nyx/membership';
import {
  type AlertEvent,
  type AlertReceiver,
  type ConfigurationDefaults,
  type PlacementConfiguration,
  type PortConfiguration,
  SCORE_INFINITY,
} from './cluster-configuration.ts';

export const DEFAULTS: ConfigurationDefaults = {
  priority: 0,
  // What runs stays: a move interrupts the service, so a mere preference (50) does not cause one.
  stickiness: 100,
  migrationThreshold: 3,
  // Failures decay: three in a year are no reason to move.
  failureTimeoutMs: 3_600_000,
  targetRole: 'Started',
  isManaged: true,
  maintenance: false,
  critical: true,
  requires: null,
  multipleActive: 'stop-start',
  liveMigration: false,
  builtIn: true,
  operationTimeoutMs: 20_000,
  // What does not start at once hardly starts at the third time; another node may do better.
  startFailureIsFatal: true,
  fencingGracePeriodMs: null,
  withoutQuorum: 'stop',
};

export const PLACEMENT: PlacementConfiguration = {
  optIn: false,
  strategy: 'default',
  health: { strategy: 'none', base: 0, green: 0, yellow: 0, red: -SCORE_INFINITY },
};

/** The score of a preference without one: it decides where a resource starts, and moves nothing that runs. */
export const PREFERENCE_SCORE = 50;

/**
 * A switch that loses a link finds another way within a second or so, and a host that swaps is back by then. With `fast` hosts and networks are
 * promised to be better.
 */
export const FENCING_GRACE_PERIOD_MS: Readonly<Record<TimingProfile, number>> = {
  fast: 500,
  default: 1500,
  'wide-area': 8000,
};

/** Management controllers take their time: most answer within seconds, some need most of a minute. */
export const FENCE_TIMEOUT_MS = 60_000;

/** What Corosync and pcsd use as well: who looks on beside them takes others. */
export const PORTS: PortConfiguration = { ring: 5405, api: 2224 };

export const WATCHDOG_DEVICE = '/dev/watchdog';
/** Long enough that a restart of the ring process does not reset the host. */
export const WATCHDOG_TIMEOUT_MS = 10_000;

export const ALERT_TIMEOUT_MS = 10_000;
/** What people are told of where nothing is selected. */
const EVENTS_FOR_PEOPLE: readonly AlertEvent[] = ['service', 'redundancy'];
/** What alert agents expect, which choose by themselves. */
const EVENTS_FOR_PROGRAMS: readonly AlertEvent[] = ['fencing', 'node', 'operation'];

export const alertEvents = (to: AlertReceiver['to']): readonly AlertEvent[] =>
  to === 'ocf' ? EVENTS_FOR_PROGRAMS : EVENTS_FOR_PEOPLE;

/** Whether there are exactly two nodes with one vote each: then one of them may go on alone, unless written otherwise. */
export function isTwoEqualNodes(
  nodes: Readonly<Record<string, { readonly votes?: number | undefined } | undefined>>,
): boolean {
  const all = Object.values(nodes);
  return all.length === 2 && all.every((node) => (node?.votes ?? 1) === 1);
}
