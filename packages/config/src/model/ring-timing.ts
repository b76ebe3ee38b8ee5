/** Derives the manager's waits from the ring's timing. */
import type { PeerTiming, TimingProfile } from '@nyx/membership';
import type { TimingConfiguration } from './cluster-configuration.ts';

type Detection = Omit<PeerTiming, 'peer'>;

/** Extra margin for failure detection on a busy host, which may read replies or set timers late. */
const SKEW_MARGIN_MS = 100;

/** By how much the ring lets one node's last contact be later than its peer's. The daemon's test checks this copy too. */
const contactLeadMs = ({ heartbeatIntervalMs, suspicionTimeoutMs }: Detection): number =>
  Math.min(suspicionTimeoutMs, 8 * heartbeatIntervalMs);

/**
 * Returns by how many milliseconds the two sides of a partition may differ in detecting it. Each side counts from its
 * last contact, and the timeouts differ while `timing` is changed one node at a time.
 */
export function detectionSkewMs(timings: readonly Detection[]): number {
  const timeouts = timings.map(({ suspicionTimeoutMs }) => suspicionTimeoutMs);
  return Math.max(...timings.map(contactLeadMs)) + Math.max(...timeouts) - Math.min(...timeouts) + SKEW_MARGIN_MS;
}

/** The ring's timeouts by profile. A test in the daemon package compares them with the ring's own table. */
const RING_TIMEOUTS = {
  fast: { suspicionTimeoutMs: 96, tokenTimeoutMs: 400, consensusTimeoutMs: 480 },
  default: { suspicionTimeoutMs: 350, tokenTimeoutMs: 1000, consensusTimeoutMs: 1200 },
  'wide-area': { suspicionTimeoutMs: 3000, tokenTimeoutMs: 8000, consensusTimeoutMs: 9600 },
  vm: { suspicionTimeoutMs: 35_000, tokenTimeoutMs: 38_000, consensusTimeoutMs: 40_000 },
} as const satisfies Record<TimingProfile, TimingConfiguration['values']>;

/** Returns after how many milliseconds without a response the ring suspects a peer. */
export const suspicionTimeoutOf = ({ profile, values }: TimingConfiguration): number =>
  values.suspicionTimeoutMs ?? RING_TIMEOUTS[profile].suspicionTimeoutMs;

/**
 * Returns the milliseconds to add to a timeout that must outlast a paused host. Measuring local pauses would not do, because
 * an agent also waits for a paused peer: for its replicated disk, or for the ring to deliver an attribute.
 */
export const pauseAllowanceMs = (timing: TimingConfiguration): number =>
  timing.profile === 'vm' ? suspicionTimeoutOf(timing) : 0;

/** Returns by how many more milliseconds than with the default profile two nodes can differ in detecting a partition. */
export const detectionExcessMs = (timing: TimingConfiguration): number =>
  Math.max(0, suspicionTimeoutOf(timing) - RING_TIMEOUTS.default.suspicionTimeoutMs);

function ringFormationMs({ profile, values }: TimingConfiguration): number {
  const base = RING_TIMEOUTS[profile];
  return (values.tokenTimeoutMs ?? base.tokenTimeoutMs) + (values.consensusTimeoutMs ?? base.consensusTimeoutMs);
}

/**
 * Returns by how many milliseconds a lost token and the formation of a new ring can take longer with `timing` than with
 * the default profile, or 0. No message is delivered during that time.
 */
export const ringFormationExcessMs = (timing: TimingConfiguration): number =>
  Math.max(0, ringFormationMs(timing) - ringFormationMs({ profile: 'default', values: {} }));
