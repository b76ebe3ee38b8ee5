/**
 * The configuration of a cluster as the rest of Nyx sees it: checked, complete, readonly.
 *
 * It decides nothing. `readConfiguration` makes it from the document that people write, and
 * `renderConfiguration` writes that document again. Everything keeps the order in which it was written,
 * because that order breaks ties. Durations are in milliseconds, ids and names are the document's own.
 */
import type { NodeId, NodeName, ResourceId } from '@nyx/foundation';
import type { LinkPolicy, TimingProfile } from '@nyx/membership';
import type {
  Condition,
  NodeHealthStrategy,
  NoQuorumPolicy,
  OnFail,
  OrderedOperation,
  PlacementStrategy,
  TicketConstraint,
} from '@nyx/scheduler';

/** A node of the cluster. */
export interface NodeConfiguration {
  readonly name: NodeName;
  readonly id: NodeId;
  /** One IP address a link, the first link first; as many on every node. */
  readonly links: readonly string[];
  /** What the node counts in the quorum. */
  readonly votes: number;
  /** What conditions may ask of it, by name. */
  readonly attributes: Readonly<Record<string, string>>;
  /** What it has for resources to use, by name. */
  readonly capacity: Readonly<Record<string, number>>;
  /** What runs on it is left alone. */
  readonly maintenance: boolean;
}

/** The ring timings that may be set one by one. The names are those of the ring's `TimingView`. */
export type TimingName =
  | 'heartbeatIntervalMs'
  | 'suspicionTimeoutMs'
  | 'tokenTimeoutMs'
  | 'tokenRetransmitMs'
  | 'joinTimeoutMs'
  | 'consensusTimeoutMs'
  | 'mergeIntervalMs';

/** Where the nodes listen. */
export interface PortConfiguration {
  /** UDP, of the first link; each further link has the next one. */
  readonly ring: number;
  /** TCP, of the API and the console. */
  readonly api: number;
}

/** A profile, and the single values that replace the profile's. */
export interface TimingConfiguration {
  readonly profile: TimingProfile;
  readonly values: Readonly<Partial<Record<TimingName, number>>>;
}

export interface QuorumConfiguration {
  /** True by default where exactly two nodes are listed, with one vote each. */
  readonly twoNode: boolean;
  /** Follows `twoNode` unless written. */
  readonly waitForAll: boolean;
}

/**
 * The value of an agent's parameter: the text exactly as it was written (`0755` stays `0755`), or the
 * name of a secret, which is a file that each node has.
 */
export type ParameterValue = string | SecretReference;
export interface SecretReference {
  readonly secret: string;
}
export type ConfiguredParameters = Readonly<Record<string, ParameterValue>>;

/** A device that can isolate nodes. */
export interface FenceDevice {
  readonly id: string;
  /** The agent's program: `fence_ipmilan`. */
  readonly agent: string;
  /** The nodes that it can isolate; never empty. */
  readonly targets: readonly NodeName[];
  readonly parameters: ConfiguredParameters;
  /** How long one run of the agent may take. */
  readonly timeoutMs: number;
  /** What isolates a node: switched off, or off and then on again. */
  readonly action: 'off' | 'reboot';
  /** The device's own name (outlet, virtual machine) of each target that has one. */
  readonly plugs: Readonly<Record<string, string>>;
  /** Other devices that must have switched the target off as well: a host with two power supplies is off only then. */
  readonly with: readonly string[];
  /** How long a node that was lost is left alone before the device is used. */
  readonly delayMs: number;
  /** It cuts its targets off from a disk or a network and leaves them running: each of them is unfenced through it before it runs anything. */
  readonly unfence: boolean;
}

/**
 * Fencing. `enabled` is false only where the document says `fencing: unfenced`: then a lost node's
 * resources are taken over without knowing that they have stopped there.
 */
export interface FencingConfiguration {
  readonly enabled: boolean;
  readonly devices: readonly FenceDevice[];
}

/** A role of the instances of a promotable resource. */
export type InstanceRole = 'Promoted' | 'Unpromoted';
export type MonitorRole = 'Started' | 'Stopped' | InstanceRole;

/** A single operation. `null`: as the agent advises, else the default of the cluster. */
export interface OperationSettings {
  readonly timeoutMs: number | null;
  readonly onFail: OnFail | null;
}

export interface MonitorSettings extends OperationSettings {
  readonly intervalMs: number;
  /** The role in which it runs; `Started`: in any; `Stopped`: where the resource is not, to see that it stays so. */
  readonly role: MonitorRole;
  /** How thoroughly it looks (`OCF_CHECK_LEVEL`); 0 is the agent's ordinary look. */
  readonly checkLevel: number;
}

export interface ResourceOperations {
  readonly start: OperationSettings;
  readonly stop: OperationSettings;
  readonly promote: OperationSettings;
  readonly demote: OperationSettings;
  /** What instances of a clone are told of each other. */
  readonly notify: OperationSettings;
  /** The two ends of a live migration: the source sends, and then the target receives. */
  readonly migrateTo: OperationSettings;
  readonly migrateFrom: OperationSettings;
  /** `null`: the monitors that the agent advises. An empty list: none. */
  readonly monitors: readonly MonitorSettings[] | null;
}

/** How a resource is to be treated, complete. */
export interface ResourceMeta {
  /** Who goes first where not all can run. */
  readonly priority: number;
  /** How strongly it stays where it is. */
  readonly stickiness: number;
  /** The number of failures on a node after which it moves; `null`: it never moves for them. */
  readonly migrationThreshold: number | null;
  /** How long after the last failure the failures are forgotten; `null`: never. */
  readonly failureTimeoutMs: number | null;
  /** `Unpromoted`, of what can be promoted: it runs, and is not. */
  readonly targetRole: 'Started' | 'Unpromoted' | 'Stopped';
  /** False: it is watched, and never started or stopped. */
  readonly isManaged: boolean;
  /** It is left alone: neither started, stopped nor watched. */
  readonly maintenance: boolean;
  /** False: it stops rather than have what it runs with move for its failures. */
  readonly critical: boolean;
  /** What has to be so before it starts; `null`: unfencing where a device cuts nodes off, else fencing where lost nodes are isolated, else quorum. */
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing' | null;
  /** What is done where more of it are found running than may be. */
  readonly multipleActive: 'stop-start' | 'stop-unexpected' | 'stop-only' | 'block';
  /** Whether it moves without a stop, by its agent's `migrate_to` and `migrate_from`. */
  readonly liveMigration: boolean;
  /** False: the agent's script runs, also where Nyx has the agent built in. */
  readonly builtIn: boolean;
}

/** What can be otherwise at some times: settings that nothing but plans is made with. */
export type TimedSettings = Readonly<
  Partial<Omit<ResourceMeta, 'targetRole' | 'isManaged' | 'maintenance' | 'builtIn'>>
>;

/** Settings that hold while a condition about the time does. Of several the last has the say. */
export interface SettingsWhile {
  readonly condition: Condition;
  readonly settings: TimedSettings;
}

/** What is written at a resource, and nothing that it inherits. See `primitivesOf`. */
export interface WrittenMeta extends Partial<ResourceMeta> {
  /** Never empty. */
  readonly when?: readonly SettingsWhile[];
}

export interface PrimitiveConfiguration {
  readonly kind: 'primitive';
  readonly id: ResourceId;
  /** The agent as people write it: `ocf:heartbeat:IPaddr2`. */
  readonly agent: string;
  readonly parameters: ConfiguredParameters;
  /** What replaces single parameters on some nodes or at some times: by the name of a node, or a condition as it is written. Of several the last has the say. */
  readonly parametersOn: Readonly<Record<string, ConfiguredParameters>>;
  /** What it uses of a node's capacity, by name. */
  readonly utilization: Readonly<Record<string, number>>;
  readonly operations: ResourceOperations;
  readonly meta: WrittenMeta;
}

/** Members start in order and on one node, and stop in reverse. Never empty. */
export interface ResourceGroup {
  readonly kind: 'group';
  readonly id: ResourceId;
  readonly members: readonly PrimitiveConfiguration[];
  readonly meta: WrittenMeta;
}

/** How many instances are promoted, at most. */
export interface PromotionLimits {
  readonly maximum: number;
  readonly perNode: number;
}

/** A primitive or group that runs in several instances. What it copies has its id, and attributes at members of a group alone. */
export interface CloneConfiguration {
  readonly kind: 'clone';
  readonly id: ResourceId;
  readonly copied: PrimitiveConfiguration | ResourceGroup;
  /** How many instances there are, at most; `null`: as many as nodes. */
  readonly instances: number | null;
  readonly perNode: number;
  /** What is ordered after the clone waits until so many run; 0: until all do that can. */
  readonly minimum: number;
  /** Instances can be told apart: each does something else, so each runs once. */
  readonly unique: boolean;
  /** What is ordered after the clone waits for the instance on its own node alone. */
  readonly interleave: boolean;
  /** Instances start one after the other. */
  readonly ordered: boolean;
  /** Instances are told of what others do; `null`: where their agent wants to know. */
  readonly notify: boolean | null;
  /** `null`: instances have one role. */
  readonly promotion: PromotionLimits | null;
  readonly meta: WrittenMeta;
}

export type ResourceConfiguration = PrimitiveConfiguration | ResourceGroup | CloneConfiguration;

/** The score of `must`: it outweighs every other score. */
export const SCORE_INFINITY = 1_000_000;

/** "This resource is wanted, or not wanted, on these nodes." */
export interface ConfiguredLocation {
  readonly kind: 'location';
  /** Its number in the document; those of one constraint that names several resources share it. */
  readonly id: string;
  readonly resource: ResourceId;
  /** Only instances in that role are meant. */
  readonly role: InstanceRole | null;
  /** One node, or all for which a condition holds. */
  readonly nodes: NodeName | Condition;
  /** Above 0: preferred. Below 0: avoided. Plus or minus {@link SCORE_INFINITY}: `must`. 0 allows them where resources run on named nodes alone. */
  readonly score: number;
  /** The attribute of each node that has the score in its place. */
  readonly scoreAttribute: string | null;
  /** On which nodes it is looked whether the resource runs there: on all; not on these; on these alone. */
  readonly discovery: 'always' | 'never' | 'exclusive';
}

/** "The dependent runs where the primary runs", or for a score below 0 "not where". The primary is placed first. */
export interface ConfiguredColocation {
  readonly kind: 'colocation';
  /** Its number in the document; those of one constraint that names several resources share it. */
  readonly id: string;
  readonly dependent: ResourceId;
  /** Only instances in that role are meant; for the primary alike. */
  readonly dependentRole: InstanceRole | null;
  readonly primary: ResourceId;
  readonly primaryRole: InstanceRole | null;
  /** Above 0: together. Below 0: apart. Plus or minus {@link SCORE_INFINITY}: `must`. Never 0. */
  readonly score: number;
  /** Nodes with one value of this attribute count as one; `null`: each node by itself. */
  readonly by: string | null;
  /** Whether the primary moves for the failures of the dependent; `null`: where the dependent is critical. */
  readonly influence: boolean | null;
}

export interface OrderedStep {
  readonly action: OrderedOperation;
  readonly resource: ResourceId;
}

/** Steps between which there is no order. */
export interface OrderedStage {
  /** At least one. */
  readonly steps: readonly OrderedStep[];
  /** Whether one of them is enough for what comes after: of a clone one instance. */
  readonly isOneEnough: boolean;
}

/** "Each stage comes after the one before it." */
export interface ConfiguredOrder {
  readonly kind: 'order';
  /** Its number in the document; those of one constraint that names several resources share it. */
  readonly id: string;
  /** At least two. */
  readonly stages: readonly OrderedStage[];
  readonly strictness: 'mandatory' | 'optional' | 'serialize';
  /** Whether the reverse steps come in the reverse order. */
  readonly symmetrical: boolean;
}

/** "This resource runs only while the ticket is granted." */
export interface ConfiguredTicket {
  readonly kind: 'ticket';
  /** Its number in the document; those of one constraint that names several resources share it. */
  readonly id: string;
  readonly ticket: string;
  readonly resource: ResourceId;
  /** Only instances in that role are meant. */
  readonly role: InstanceRole | null;
  readonly onLoss: TicketConstraint['lossPolicy'];
}

export type ConstraintConfiguration = ConfiguredLocation | ConfiguredColocation | ConfiguredOrder | ConfiguredTicket;

/** How nodes are chosen where no constraint decides. */
export interface PlacementConfiguration {
  /** Whether resources run only where a constraint prefers them. */
  readonly optIn: boolean;
  /** How the capacity of nodes counts. */
  readonly strategy: PlacementStrategy;
  /** What the attributes of nodes that begin with `#health` do, whose values are `red`, `yellow`, `green` or a score. */
  readonly health: {
    readonly strategy: NodeHealthStrategy;
    readonly base: number;
    readonly green: number;
    readonly yellow: number;
    readonly red: number;
  };
}

/** What holds where neither a resource nor its group says otherwise. */
export interface ConfigurationDefaults extends ResourceMeta {
  readonly when?: readonly SettingsWhile[];
  /** How long an operation may take where neither the resource nor the agent's metadata says. */
  readonly operationTimeoutMs: number;
  /** Whether a resource moves with its first failed start, whatever its migration threshold is. */
  readonly startFailureIsFatal: boolean;
  /** For how long a node must have been silent before it is isolated, unless its device says that it has no power; `null`: by the timing profile. */
  readonly fencingGracePeriodMs: number | null;
  /** What nodes without quorum do with what they run. */
  readonly withoutQuorum: Exclude<NoQuorumPolicy, 'fence'>;
}

/** What an alert can select; which entries of the journal that is, `controller/news/selection.ts` says. */
export type AlertEvent = 'service' | 'redundancy' | 'failover' | 'fencing' | 'failure' | 'node' | 'operation';

/** Who is told, and how: a channel of Mattermost, whoever takes JSON, people by mail, a program that Pacemaker knows as an alert agent. */
export type AlertReceiver =
  | { readonly to: 'mattermost' | 'webhook'; readonly webhook: ParameterValue }
  | { readonly to: 'mail'; readonly recipients: readonly string[] }
  | {
      readonly to: 'ocf';
      readonly program: string;
      /** The program runs once for each; without any, once. */
      readonly recipients: readonly string[];
      readonly parameters: ConfiguredParameters;
      /** Whom it runs as; `null`: root. */
      readonly user: string | null;
    };

export interface AlertConfiguration {
  readonly id: string;
  readonly receiver: AlertReceiver;
  readonly events: readonly AlertEvent[];
  /** How long one delivery may take. */
  readonly timeoutMs: number;
}

/** Where clients reach a service, a top-level resource: `http://…`, `https://…` or `tcp://ADDRESS:PORT`. */
export interface ServiceAddress {
  readonly service: string;
  readonly address: string;
}

/** The device that resets a host when its ring process does not feed it. */
export interface WatchdogConfiguration {
  readonly device: string;
  readonly timeoutMs: number;
  /** Whether a lost node counts as fenced once its own watchdog must have reset it. */
  readonly selfFencing: boolean;
}

export interface ClusterConfiguration {
  readonly cluster: string;
  readonly nodes: readonly NodeConfiguration[];
  /** The path of the file with the cluster's shared key. */
  readonly keyFile: string;
  /** On which of the links that are up a frame travels: the first, all, or each in turn. */
  readonly linkPolicy: LinkPolicy;
  readonly ports: PortConfiguration;
  readonly timing: TimingConfiguration;
  readonly quorum: QuorumConfiguration;
  /** `null`: no watchdog guards the nodes. */
  readonly watchdog: WatchdogConfiguration | null;
  readonly fencing: FencingConfiguration;
  readonly resources: readonly ResourceConfiguration[];
  readonly constraints: readonly ConstraintConfiguration[];
  readonly placement: PlacementConfiguration;
  /** Everything is left alone: nothing is started, stopped or watched. */
  readonly maintenance: boolean;
  readonly defaults: ConfigurationDefaults;
  readonly alerts: readonly AlertConfiguration[];
  /** Each node asks there, so that people are told for how long clients were without an answer. Nothing is decided by it. */
  readonly clients: readonly ServiceAddress[];
}
