/**
 * The manager without its I/O: the decision logic, the message codec and the state log format. The simulator uses it.
 */
export {
  type DatabaseKind,
  defaultTimeoutMs,
  detectionSkewMs,
  type PlacedPrimitive,
  placedPrimitives,
  powerLevels,
  primitiveOf,
  settingsOfNode,
  stoppingBefore,
} from '@nyx/config';
export type { ClusterCommand, JournalEntry, StatusView } from '@nyx/contract';
export { fencingGracePeriodOf } from './dc/fencing/delay.ts';
export type {
  AgentWork,
  AlertEffect,
  DatabaseWork,
  Effects,
  Ending,
  InheritedCheckpoint,
  InputBody,
  Reply,
  ResourceAgentWork,
  Silence,
  WitnessAnswer,
  WitnessWork,
  Write,
} from './effects.ts';
export { cachingEnvironment } from './environment.ts';
export { clusterHistory } from './history/cluster-history.ts';
export { decodeMessage, encodeManagerMessage, sendingError } from './io/codec.ts';
export { withWrite } from './io/disk-writer.ts';
export { fullDisk } from './io/host-problems.ts';
export { MANAGER_GROUP } from './io/ring-session.ts';
export { ManagerCore } from './manager-core.ts';
export { AlertQueue } from './member/alerts/alert-queue.ts';
export { reviewClaim } from './member/claim-review.ts';
export { dryRunCommand, predictRefusal } from './member/dry-run.ts';
export { heardMsAgo, silencesOf } from './member/peer-silence.ts';
export { statePredictor } from './member/state-predictor.ts';
export type { Environment } from './replicated/apply/context.ts';
export { isMember, isOnline } from './replicated/machines/node-machine.ts';
export { type AttributeChange, deliveryOf, type MessageBody } from './replicated/messages/messages.ts';
export { Replica } from './replicated/replica.ts';
export { reportingOf } from './replicated/reporting/journal.ts';
export { onFailOf } from './replicated/rules/operation-settings.ts';
export { relatedTo } from './replicated/rules/removal.ts';
export { findAttribute } from './replicated/state/agent-attributes.ts';
export type { ClusterState } from './replicated/state/cluster-state.ts';
export { documentRevisions } from './replicated/state/document-revisions.ts';
export { listFailures } from './replicated/state/failures.ts';
export { fencingOperations, isFencingRequested, pendingFencing } from './replicated/state/fencing-operation.ts';
export { ALERT_TURN_MS } from './replicated/state/incidents.ts';
export {
  DETECTION_BY_KERNEL,
  DETECTION_SUSPENDED,
  findInstance,
  type OperationInFlight,
} from './replicated/state/instance.ts';
export { instanceHistory, mayRun, operationsInFlight } from './replicated/state/instance-queries.ts';
export { mayTakeOver, unmanagedBy } from './replicated/state/overrides.ts';
export type { ReportingData } from './replicated/state/reporting-data.ts';
export { withLatestEvents } from './replicated/state/reporting-data.ts';
export { safetyData } from './replicated/state/state-digest.ts';
export { messageOf, type StoredEntry } from './reporting/catalog.ts';
export { renderPhrase } from './reporting/phrases.ts';
export { withVerdict } from './status/verdict/verdict.ts';
export { whatIfQuestion } from './status/witness-what-if.ts';
export { restoredLog, type SavedCluster, savedCluster } from './storage/saved-cluster.ts';
export { type LogWrite, StateLog } from './storage/state-log.ts';
