/**
 * Embeds the ring in a process: start it, leave the cluster, and read its status. Programs that only connect to a ring
 * use `@nyx/membership/client`.
 */
export type * from './contract.ts';
export { contactLeadMs } from './core/links/contact-tracker.ts';
export type { LinkedNode, LinkPolicy } from './core/links/links-io.ts';
export type { SupervisionReport } from './core/supervision/terms.ts';
export { formatKeyFile, generateKey, readKeyFile, replaceKeyFile } from './io/key-file.ts';
export { keyIdOf } from './io/node-keyring.ts';
export type { ProgramStarter, StartOutcome } from './io/process-control.ts';
export type { ProtocolStep } from './io/protocol-steps.ts';
export {
  type DatagramInFlight,
  DEFAULT_RING_PORT,
  type MulticastOptions,
  type OperatorActions,
  type RingOptions,
  type RingQuorumOptions,
  type RunningRing,
} from './io/ring-options.ts';
export { checkRingState } from './io/ring-store.ts';
export { startRing } from './io/start-ring.ts';
export { checkTiming, TIMING_PROFILES, type TimingProfile } from './io/timing-profiles.ts';
export type { WatchdogDevice, WatchdogHost } from './io/watchdog.ts';
