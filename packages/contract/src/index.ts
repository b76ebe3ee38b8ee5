export type { Registry, RegistryEntry, RegistryType, RegistryWatch } from '@nyx/membership/client';
export { AuditListing, AuditQuery, AuditRecord, LocalAction, NodeAuditRecords } from './audit.ts';
export type * from './cluster-service.ts';
export * from './commands.ts';
export { ConfigurationCheck, ConfigurationProblem } from './configuration-check.ts';
export { ConfigurationRevision, RevisionWithDocument } from './configuration-history.ts';
export { CommandPlan, CommandRefusals, ConfigurationPlan } from './configuration-plan.ts';
export { DatabaseCopyStatus, DatabaseStatus } from './database-status.ts';
export * from './drbd-layout.ts';
export * from './entry-change.ts';
export {
  AgentManual,
  AlertRecipientSummary,
  type DeviceTest,
  type Equipment,
  InstalledAgents,
  TestReport,
} from './equipment.ts';
export type { JournalKind } from './event-kinds.ts';
export { type Doctor, Examination, HostFinding } from './examination.ts';
export * from './explanation.ts';
export { describeFailoverStep, FailoverStep } from './failover-step.ts';
export type { AccessState, GrantCommand, UserDirectory } from './grants.ts';
export {
  Grants,
  NO_GRANTS,
  NodeTokenUses,
  type StoredInvitation,
  type StoredToken,
  TokenName,
  TokenUse,
} from './grants.ts';
export * from './handover.ts';
export * from './history.ts';
export { JoiningNode, JoinPreview, NodeFiles } from './joining.ts';
export { JournalEntry, JournalKindSchema } from './journal.ts';
export type { MonitoredLocation, MonitoredNode, MonitoringView } from './monitoring-view.ts';
export { BY_CONFIGURATION, Override, StoredOverride } from './overrides.ts';
export type { NodeProblem, Warning } from './problems.ts';
export { Recovery, UnconfirmedNode } from './recovery.ts';
export type { ReplicatedVolume, ReplicationCounters } from './replicated-volume.ts';
export { type ResourceArrival, type ResourceDefinition, ResourceDetails } from './resource-details.ts';
export * from './resource-log.ts';
export { ExpectedVotesReport, type RingOperations, RingReport } from './ring-operations.ts';
export { linkStatusOf, type RingReading, ringReading } from './ring-reading.ts';
export { RingView } from './ring-view.ts';
export {
  SecretChange,
  SecretName,
  SecretSummary,
  type Secrets,
  type SecretUse,
  SITE_CERTIFICATE_SECRET,
} from './secrets.ts';
export { type Simulation, SimulationRequest, SimulationSchema } from './simulation.ts';
export { isSoftdog } from './softdog.ts';
export * from './standby.ts';
export * from './status-view.ts';
export { describeRole, hasRole, Revision, ROLES, User, UserCredentials, UserName, UserRole } from './users.ts';
export * from './verdict.ts';
