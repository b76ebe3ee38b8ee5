/** Migration from Pacemaker to Nyx: configuration import and handover checks. */

export type { Account, Finding } from './account.ts';
export { API_PORT_BESIDE, asManaging, asObserving, differingSections, withApiPort, withNewImport } from './beside.ts';
export { compareFailures, type FailureComparison, type SimulateTransition } from './compare-failures.ts';
export { drbdBansIn } from './convert-cluster.ts';
export type { DrbdBan } from './drbd-bans.ts';
export {
  type HandOverInput,
  handOverObstacles,
  importObstacles,
  isInMaintenance,
  missingPacemakerNodes,
} from './hand-over.ts';
export { hostNamesToImport, type ImportedCluster, type ImportInput, importCluster } from './import-cluster.ts';
export { importForSimulation } from './imported-model.ts';
export { banFor, partedVolumes, soleHolders } from './replica-handover.ts';
export type { HostFindings, Risk } from './risks.ts';
export type { PacemakerTimeZone } from './time-rules.ts';
