export { checkDocument } from './check-document.ts';
export type { ConfigurationError, ConfigurationErrorCode } from './document/configuration-error.ts';
export { documentText } from './document/document-text.ts';
export * from './document/edit-document.ts';
export { linkNames, withLinkAddresses } from './document/link-names.ts';
export { localPartOf, setsRingPort } from './document/local-part.ts';
export type { NeededSecret } from './document/needed-secrets.ts';
export { neededSecrets } from './document/needed-secrets.ts';
export { type NeededInterface, neededInterfaces, parametersOnNode } from './document/node-parameters.ts';
export type { Path } from './document/places.ts';
export { nodesNamed } from './document/text-forms.ts';
export { toDocument } from './document/to-document.ts';
export * from './document/validation-environment.ts';
export { splitVersionComment, withUpdatedVersion, withVersion } from './document/version-comment.ts';
export type { DocumentComment } from './document/write-document.ts';
export { writeDocument } from './document/write-document.ts';
export { ALERT_EVENTS } from './model/alert-events.ts';
export * from './model/client-probes.ts';
export type {
  AlertConfiguration,
  AlertEvent,
  AlertRecipient,
  CloneConfiguration,
  ClusterConfiguration,
  ConfigurationDefaults,
  ConfiguredColocation,
  ConfiguredLocation,
  ConfiguredOrder,
  ConfiguredParameters,
  ConstraintConfiguration,
  FenceDevice,
  FencingConfiguration,
  InstanceRole,
  MonitorRole,
  MonitorSettings,
  NodeConfiguration,
  OperationOptions,
  OperationSettings,
  OrderedStage,
  OrderedStep,
  ParameterValue,
  PortConfiguration,
  PrimitiveConfiguration,
  QuorumConfiguration,
  ResourceConfiguration,
  ResourceGroup,
  ResourceMeta,
  ResourceOperations,
  SecretReference,
  ServiceAddress,
  SettingsWhile,
  TimingConfiguration,
  TimingName,
  WrittenMeta,
} from './model/cluster-configuration.ts';
export { SCORE_INFINITY } from './model/cluster-configuration.ts';
export { ancestorsOf, clusterPaths, isWithin, sharedPaths, unshareablePath } from './model/cluster-paths.ts';
export { dataResources } from './model/data-resources.ts';
export {
  DEFAULT_FAILURE_TIMEOUT_MS,
  DEFAULT_KEY_FILE,
  DEFAULTS,
  defaultTimeoutMs,
  FENCE_TIMEOUT_MS,
  FENCING_GRACE_PERIOD_MS,
  MULTICAST_TTL,
  PORTS,
  PREFERENCE_SCORE,
  UNFENCED_GRACE_PERIOD_MS,
  WATCHDOG_DEVICE,
  WATCHDOG_TIMEOUT_MS,
} from './model/defaults.ts';
export {
  argumentOf,
  type DrbdStatement,
  drbdLayoutsIn,
  parseDrbdConf,
  statementsIn,
  withKeyword,
} from './model/drbd-conf.ts';
export {
  conditionalSettings,
  managesSomething,
  type PlacedPrimitive,
  placedPrimitive,
  placedPrimitives,
  restartsIfTwice,
} from './model/effective-meta.ts';
export { exclusiveRole } from './model/exclusive-role.ts';
export { deviceDefects, isFabricAgent, needsUnfencing, plugsOf } from './model/fence-agents.ts';
export * from './model/fence-devices.ts';
export * from './model/fence-order-time.ts';
export { type FloatingAddress, floatingAddresses, isAddressAgent } from './model/floating-addresses.ts';
export { type HostIdentity, nodeNamedLike, nodeOfHost } from './model/host-identity.ts';
export * from './model/instances.ts';
export {
  isHostName,
  isInNetwork,
  isLoopback,
  isMulticastGroup,
  parseAddress,
  parseNetwork,
} from './model/ip-address.ts';
export { LIMITS } from './model/limits.ts';
export { consoleUrlOf, isListenAddress, listenAddresses } from './model/listen-addresses.ts';
export { forbidsMigration, mayMigrate } from './model/live-migration.ts';
export { changedNodeIds, keepsLinks, type LocalPart, localDifferences, mayFollow } from './model/local-differences.ts';
export { type LocalSettings, settingsOfNode } from './model/local-settings.ts';
export { constraintsToAdd, constraintsToWrite, missingTies } from './model/missing-ties.ts';
export { bansOn, isExcludedFrom, isNeverProbedOn, locationsOf } from './model/node-exclusion.ts';
export { type Replacements, replacementsBetween } from './model/replacements.ts';
export {
  type DatabaseKind,
  databaseNamed,
  databasePeer,
  type ReplicatedDatabase,
  replicatedDatabases,
} from './model/replicated-databases.ts';
export type { ReplicatedDisk } from './model/replicated-disks.ts';
export {
  DRBD_AGENT,
  DRBD_SYSCTL_FILE,
  drbdHandlerRemedy,
  drbdPoliciesIn,
  PACEMAKER_DRBD_HANDLERS,
  replicatedDisks,
} from './model/replicated-disks.ts';
export { unsafeRequirements, weakRequirementOf, withHonoredRequirements } from './model/requirements.ts';
export { allowsRetry } from './model/retry-defaults.ts';
export * from './model/ring-timing.ts';
export type { ServiceDefinition } from './model/service-layout.ts';
export { isSupporting, partsOfUsers, serviceLayout, topLevelOf } from './model/service-layout.ts';
export { stoppingBefore } from './model/stop-order.ts';
export * from './model/unsupported-drbd.ts';
export type { WitnessConfiguration, WitnessLocation } from './model/witness-settings.ts';
export { CONTEST_DELAY_MS, WITNESS_BACKENDS, WITNESS_CHECK_INTERVAL_MS } from './model/witness-settings.ts';
export * from './read-configuration.ts';
export { DocumentSchema, SETTINGS } from './schema/document-schema.ts';
export { editorSchema } from './schema/editor-schema.ts';
export { type SchemaNode, schemaNode } from './schema/schema-vocabulary.ts';
export { PORT_MAX, TTL_MAX } from './schema/transport-schema.ts';
export {
  expectedTakeoverMs,
  shortestWatchdogMs,
  toWitness,
  WATCHDOG_TIMEOUT_MAX_MS,
  witnessSections,
} from './schema/witness.ts';
