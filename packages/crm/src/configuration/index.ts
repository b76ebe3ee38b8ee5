export { checkDocument } from './check-document.ts';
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
} from './cluster-configuration.ts';
export { SCORE_INFINITY } from './cluster-configuration.ts';
export type { ConfigurationError, ConfigurationErrorCode } from './configuration-error.ts';
export { FENCING_GRACE_PERIOD_MS } from './defaults.ts';
export { DocumentSchema, SETTINGS } from './document-schema.ts';
export {
  type DocumentEdit,
  type DocumentPath,
  editDocument,
  flowYaml,
  readValue,
  scalarText,
} from './edit-document.ts';
export { editorSchema } from './editor-schema.ts';
export {
  managesSomething,
  mayMigrate,
  type PlacedPrimitive,
  placedPrimitive,
  placedPrimitives,
  restartsIfTwice,
} from './effective-meta.ts';
export { deviceDefects, isFabricAgent } from './fence-agents.ts';
export {
  type DeviceUse,
  devicesFor,
  fencingLevelOf,
  levelDefect,
  powerLevels,
  splitSecrets,
  unfencingDevices,
  useOf,
} from './fence-devices.ts';
export { floatingAddresses } from './floating-addresses.ts';
export { type HostIdentity, nodeOfHost } from './host-identity.ts';
export {
  instanceCount,
  isPromotable,
  nameInState,
  namesInState,
  type Places,
  placesOf,
  primitiveOf,
  withoutNumber,
} from './instances.ts';
export { isInNetwork, parseAddress, parseNetwork } from './ip-address.ts';
export { isHostName, linkNames, withLinkAddresses } from './link-names.ts';
export { isListenAddress, listenAddresses } from './listen-addresses.ts';
export { changedNodeIds, keepsLinks, type LocalPart, localDifferences, mayFollow } from './local-differences.ts';
export { localPartOf } from './local-part.ts';
export { type LocalSettings, settingsOfNode } from './local-settings.ts';
export {
  agentsNamed,
  type ReadConfigurationResult,
  readConfiguration,
  readNewConfiguration,
  secretsNamed,
} from './read-configuration.ts';
export { drbdHandlerRemedy, PACEMAKER_DRBD_HANDLERS, replicatedDisks } from './replicated-disks.ts';
export { unsafeRequirements, weakRequirementOf, withHonoredRequirements } from './requirements.ts';
export { detectionSkewMs, pauseAllowanceMs, ringFormationExcessMs, suspicionTimeoutOf } from './ring-timing.ts';
export { type SchemaNode, schemaNode } from './schema-vocabulary.ts';
export { stoppingBefore } from './stop-order.ts';
export { toDocument } from './to-document.ts';
export type {
  AgentDescription,
  CheckTiming,
  FileFacts,
  HostFiles,
  KnownAgents,
  ValidationEnvironment,
} from './validation-environment.ts';
export { SECRETS_DIRECTORY, writeSecret } from './validation-environment.ts';
export { splitVersionComment, withVersion } from './version-comment.ts';
export { shortestWatchdogMs, toWitness, witnessEntry } from './witness.ts';
export type { WitnessConfiguration, WitnessLocation } from './witness-settings.ts';
export { WITNESS_BACKENDS } from './witness-settings.ts';
