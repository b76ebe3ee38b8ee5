/**
 * The manager without its I/O: the decision logic, the message codec and the state log format. The simulator uses it.
 */
export {
  detectionSkewMs,
  type PlacedPrimitive,
  placedPrimitives,
  settingsOfNode,
  stoppingBefore,
} from '@nyx/config';
export type { ClusterCommand, JournalEntry, StatusView, TicketState } from '@nyx/contract';
export { AlertQueue } from './controller/alerts/alert-queue.ts';
export { dryRunCommand, predictRefusal } from './controller/dry-run.ts';
export type {
  AgentWork,
  AlertEffect,
  Effects,
  Ending,
  InputBody,
  Reply,
  ResourceAgentWork,
  Write,
} from './controller/effects.ts';
export { listFailures } from './controller/instances/failures.ts';
export { DETECTION_SUSPENDED, findInstance, type OperationInFlight } from './controller/instances/instance.ts';
export { instanceHistory, operationsInFlight } from './controller/instances/queries.ts';
export { ManagerCore } from './controller/manager-core.ts';
export type { AttributeChange, MessageBody } from './controller/messages.ts';
export { isMember, isOnline } from './controller/nodes/node-machine.ts';
export type { Environment } from './controller/replica/context.ts';
export { findAttribute } from './controller/state/agent-attributes.ts';
export type { ClusterState } from './controller/state/cluster-state.ts';
export { documentRevisions } from './controller/state/document-revisions.ts';
export { fencingOperations, isFencingRequested, pendingFencing } from './controller/state/fencing-operation.ts';
export { mayTakeOver, unmanagedBy } from './controller/state/overrides.ts';
export { ticketChanges } from './controller/state/tickets.ts';
export type { WitnessAnswer, WitnessWork } from './controller/witness/work.ts';
export { clusterHistory } from './history/cluster-history.ts';
export { decodeMessage, encodeManagerMessage, sendingError } from './io/codec.ts';
export { cachingEnvironment } from './io/environment.ts';
export { MANAGER_GROUP } from './io/ring-session.ts';
export { type LogWrite, StateLog } from './io/state-log.ts';
export { messageOf, type StoredEntry } from './reporting/catalog.ts';
export { renderPhrase } from './reporting/phrases.ts';
export { withVerdict } from './status/verdict/verdict.ts';
export { whatIfQuestion } from './status/witness-what-if.ts';
