/** Maps the keys under `timing` to their internal names. */
import type { TimingName } from './cluster-configuration.ts';

export const TIMING_KEYS = [
  ['heartbeat-interval', 'heartbeatIntervalMs'],
  ['suspicion-timeout', 'suspicionTimeoutMs'],
  ['token-timeout', 'tokenTimeoutMs'],
  ['token-retransmit', 'tokenRetransmitMs'],
  ['join-timeout', 'joinTimeoutMs'],
  ['consensus-timeout', 'consensusTimeoutMs'],
  ['merge-interval', 'mergeIntervalMs'],
] as const satisfies readonly (readonly [string, TimingName])[];

export const TIMING_PROFILES = ['fast', 'default', 'wide-area', 'vm'] as const;
