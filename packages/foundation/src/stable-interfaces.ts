/**
 * Declares the interfaces that every 1.x release keeps. The configuration file, alerts and the names on a host need no
 * declaration, because `tools/stable` records them whole. Anything else that is not listed here is unstable.
 *
 * An entry can never be taken back, so add one only when a script or a monitoring system needs it. See "Make an interface
 * stable" in `CONTRIBUTING.md`.
 */

const words = (text: string): readonly string[] => text.match(/\S+/g) ?? [];

/** REST operations, by `operationId`. Their role, parameters and request body are stable too. */
export const STABLE_OPERATIONS = words(`
  getHealth getServiceHealth getRoleHealth getMetrics getStatus listEvents listAuditRecords examineHosts
  getConfiguration putConfiguration checkConfiguration planConfiguration
  standbyNode unstandbyNode fenceNode setMaintenance
  moveResource stopResource startResource restartResource cleanupResource cleanupAll
  listSecrets setSecret removeSecret listTokens createToken revokeToken listUsers putUser removeUser
  inviteNode withdrawInvitation installCertificate`);

/**
 * Response fields, by the name of their schema, or by the `operationId` if the schema has no name. A path passes through
 * arrays, and includes its parents. The values of an enumeration, such as the states, are stable with their field.
 */
export const STABLE_FIELDS: Readonly<Record<string, readonly string[]>> = {
  Problem: words('type title status detail code remedy'),
  Health: words('status'),
  StatusView:
    words(`cluster seenBy at verdict services manager.state quorum.quorate quorum.votes quorum.expectedVotes dc
    settled configuration.version requiredFeatureLevel overrides fencing witness nodes resources replicas takeoverGaps
    failures lastEvent`),
  ClusterVerdict:
    words(`state severity headline problems.id problems.state problems.severity problems.code problems.summary
    problems.services problems.nodes problems.acknowledgment.by problems.acknowledgment.reason problems.acknowledgment.at`),
  ServiceStatus: words('id state severity resources nodes addresses'),
  NodeStatus: words('name id version state standby dc links'),
  LinkStatus: words('peer link state'),
  ResourceStatus: words('id agent group state managed node activeOn instances failCounts'),
  InstanceStatus: words('node role failed'),
  FencingStatus: words('enabled devices.id devices.targets devices.state pending.target'),
  WitnessStatus: words('state'),
  ReplicaStatus: words('resource node disk connection'),
  TakeoverGap: words('node resources why'),
  FailureStatus: words('resource node operation exitCode reason at'),
  Override: words('kind node resource at by reason'),
  EventList: words('oldest missed events'),
  JournalEntry: words('seq at kind message node resource cause'),
  listAuditRecords: words(`records.id records.at records.node records.user records.address records.action records.result
    records.count truncated missingNodes`),
  Examination: words('nodes findings'),
  HostFinding: words('kind severity nodes message remedy'),
  CommandAnswer: words('changed acceptance outcome'),
  CommandAcceptance: words('seq version summary'),
  CommandOutcome:
    words(`settled errors.kind errors.node errors.resources errors.message moved.resource moved.from moved.to
    restarted.resource blocked.resource blocked.why`),
  CurrentConfiguration: words('version document'),
  ConfigurationCheck: words('valid featureLevel problems'),
  ConfigurationProblem: words('severity code line column message remedy'),
  ConfigurationPlan:
    words(`changed version check refusal.code refusal.message refusal.remedy consequences.changes.sentence
    consequences.changes.interrupts`),
  listSecrets: words('secrets.name secrets.changedAt secrets.missingOn'),
  setSecret: words('changed missingOn'),
  removeSecret: words('changed missingOn'),
  listTokens: words('tokens'),
  TokenSummary: words('name user role createdAt expiresAt'),
  CreatedToken: words('changed name role expiresAt token'),
  revokeToken: words('changed'),
  listUsers: words('users'),
  User: words('name role'),
  CreatedInvitation: words('id invitation expiresAt'),
  withdrawInvitation: words('changed'),
  installCertificate: words('changed missingOn expiresAt'),
};

export interface StableCommand {
  readonly options: readonly string[];
  /** What `--json` prints: keys of {@link STABLE_FIELDS}, and top-level fields that the command adds, as `NAME:TYPE`. */
  readonly json: readonly string[];
}

const command = (options: string, json: string): StableCommand => ({ options: words(options), json: words(json) });
const change = (options = ''): StableCommand => command(`${options} reason no-wait timeout`, 'CommandAnswer');

export const STABLE_GLOBAL_OPTIONS = words('json socket url token-file fingerprint');

/** Commands of `nyxctl`. Their arguments and exit codes are stable too. */
export const STABLE_COMMANDS: Readonly<Record<string, StableCommand>> = {
  status: command('check', 'StatusView'),
  events: command('follow resource node since until', 'JournalEntry'),
  audit: command('user since until failed limit', 'listAuditRecords'),
  doctor: command('', 'Examination'),
  'config show': command('output', 'CurrentConfiguration'),
  'config check': command('document-only', 'ConfigurationCheck'),
  'config plan': command('redact', 'ConfigurationPlan'),
  'config apply': change('yes'),
  standby: change('all yes'),
  unstandby: change('all'),
  move: change(),
  cleanup: change('node yes'),
  stop: change('yes'),
  start: change('yes'),
  restart: change('yes'),
  'maintenance on': change(),
  'maintenance off': change(),
  'cluster stop': command('all yes reason timeout', 'changed:boolean'),
  'cluster start': command('all reason timeout', 'changed:boolean'),
  'node fence': change('confirm'),
  setup: command('protection timing link name timeout', 'changed:boolean'),
  join: command('link name timeout', 'changed:boolean'),
  'invitation create': command('', 'CreatedInvitation address:string'),
  'invitation remove': command('', 'withdrawInvitation'),
  backup: command('', 'changed:boolean'),
  restore: command('yes timeout', 'changed:boolean'),
  'secret set': command('', 'setSecret'),
  'secret list': command('', 'listSecrets'),
  'secret remove': command('', 'removeSecret'),
  'user add': command('role', 'CommandAnswer'),
  'user password': command('', 'CommandAnswer'),
  'user role': command('', 'CommandAnswer'),
  'user list': command('', 'listUsers'),
  'user remove': command('', 'CommandAnswer'),
  'token create': command('role expires user', 'CreatedToken'),
  'token list': command('', 'listTokens'),
  'token remove': command('', 'revokeToken'),
  'certificate fingerprint': command('', 'fingerprint:string'),
  'certificate install': command('cert key this-node', 'installCertificate'),
};

/** Metrics, with their types and labels. */
export const STABLE_METRICS = words(`
  nyx_up nyx_quorate nyx_cluster_state nyx_cluster_severity nyx_problems nyx_problems_acknowledged nyx_events_total
  nyx_service_state nyx_service_down nyx_takeover_missing nyx_node_state nyx_resource_active nyx_resource_failures
  nyx_link_up nyx_link_round_trip_seconds nyx_fencing_enabled nyx_fencing_device_up nyx_witness_state nyx_witness_up
  nyx_certificate_expiry_timestamp_seconds nyx_certificate_lifetime_seconds`);

/** The errors to which a script can react, and the problems that an operator may want to route. */
export const STABLE_ERRORS = words(`
  NYX_API_UNREACHABLE NYX_API_TIMED_OUT NYX_API_CERTIFICATE_MISMATCH NYX_API_CERTIFICATE_INVALID NYX_API_INVALID_REQUEST
  NYX_API_UNKNOWN_ROUTE NYX_API_UNAUTHENTICATED NYX_API_FORBIDDEN NYX_API_TOKEN_EXISTS NYX_API_USER_EXISTS
  NYX_API_INVITATION_INVALID NYX_API_INVITATION_OVER NYX_API_TOO_MANY_CHANGES NYX_API_TOO_MANY_FAILURES
  NYX_API_BODY_TOO_LARGE NYX_API_INTERNAL NYX_API_LISTENER_DOWN NYX_API_CERTIFICATE_EXPIRING NYX_API_AUDIT_NOT_STORED
  NYX_CLI_USAGE NYX_CLI_FILE_UNREADABLE NYX_CLI_FILE_NOT_WRITTEN NYX_CLI_FILE_EXISTS NYX_CLI_ALREADY_MEMBER
  NYX_CLI_HOST_NOT_READY
  NYX_CLUSTER_NOT_QUORATE NYX_CLUSTER_NOT_READY NYX_CLUSTER_WAITING_FOR_PEERS NYX_CLUSTER_PEER_LOST NYX_CLUSTER_OVERTAKEN
  NYX_CLUSTER_OUTCOME_UNKNOWN NYX_CLUSTER_NOT_DURABLE NYX_CLUSTER_TOO_MANY_QUERIES NYX_CLUSTER_OLDER_MEMBER
  NYX_CLUSTER_UNKNOWN_NODE NYX_CLUSTER_UNKNOWN_RESOURCE NYX_CLUSTER_UNKNOWN_USER NYX_CLUSTER_NODE_IN_USE
  NYX_CLUSTER_NODE_EXISTS NYX_CLUSTER_SERVICE_STOPS NYX_CLUSTER_MOVE_REFUSED NYX_CLUSTER_START_REFUSED
  NYX_CLUSTER_STALE_REPLICA
  NYX_CLUSTER_NOT_MANAGED NYX_CLUSTER_CONFIRMATION NYX_CLUSTER_NO_FENCE_DEVICE NYX_CLUSTER_FILE_DIFFERS
  NYX_CLUSTER_DIVERGED NYX_CLUSTER_FENCING_FAILS NYX_CLUSTER_UNFENCED NYX_CLUSTER_STOP_BLOCKED NYX_CLUSTER_NODE_UNFIT
  NYX_CLUSTER_STATE_INCONSISTENT NYX_CLUSTER_WITNESS_UNUSABLE NYX_CLUSTER_DISK_FULL NYX_CLUSTER_ALERT_UNDELIVERED
  NYX_CONFIG_SYNTAX NYX_CONFIG_UNKNOWN_KEY NYX_CONFIG_MISSING_KEY NYX_CONFIG_UNKNOWN_REFERENCE NYX_CONFIG_UNKNOWN_AGENT
  NYX_CONFIG_SECRET_MISSING NYX_HOST_SECRET_IN_USE NYX_HOST_RESTART_NEEDED
  NYX_CLUSTER_SETTINGS_PENDING`);

/**
 * Kinds of events: those that a configuration can select for an alert, and those of changes. The codes and parameters of
 * events follow the wording of messages, so none is stable.
 */
export const STABLE_EVENT_KINDS = words(`
  service-down service-back failover failure multiple-active operation-finished operation-failed problem problem-resolved
  node-joined node-lost node-left witness divergence fencing-delayed fencing-started fencing-succeeded fencing-failed
  powered-on power-on-failed unfencing-failed configuration command`);

/** The values of the label `kind` of the metrics for problems. */
export const STABLE_PROBLEM_KINDS = words('node unfenced device witness link');

/** Findings of `nyxctl doctor`. Their severity may change. */
export const STABLE_FINDINGS = words(`
  node-absent version-differs nyx-not-enabled other-manager-runs other-manager-enabled disk-nearly-full link-dead
  single-link links-share-network links-share-switch clock-differs fencing-fails not-fenced drbd-can-lose-writes
  watchdog-is-softdog watchdog-in-vm witness-fails failover-untested`);

/** The programs that agents and DRBD call. Their exit codes are stable too. */
export const STABLE_AGENT_PROGRAMS = words(`
  attrd_updater cibadmin crm_attribute crm_error crm_failcount crm_master crm_mon crm_node crm_resource crm_simulate
  drbd-fence-peer drbd-unfence-peer pacemakerd stonith_admin`);
