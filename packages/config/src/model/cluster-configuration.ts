/**
 * The cluster configuration as the rest of Nyx uses it: validated, with defaults filled in, and read-only.
 *
 * `readConfiguration` builds it from the YAML file, and `toDocument` converts it back. All lists keep the order of the
 * file, because that order breaks ties. Durations are in milliseconds. IDs and names are those in the file.
 */

import type { MessageLanguage, NodeId, NodeName, ResourceId } from '@nyx/foundation';
import type { LinkPolicy, MulticastOptions, TimingProfile, TimingView } from '@nyx/membership';
import type {
  Condition,
  NodeHealthStrategy,
  NoQuorumPolicy,
  OnFail,
  OrderedOperation,
  PlacementStrategy,
  ResourceSettings,
} from '@nyx/scheduler';
import type { ALERT_EVENTS } from './alert-events.ts';
import type { WitnessConfiguration } from './witness-settings.ts';

/** A node of the cluster. */
export interface NodeConfiguration {
  readonly name: NodeName;
  readonly id: NodeId;
  /** One IP address per link, in link order. Every node has the same number of links. */
  readonly links: readonly string[];
  /** The node's quorum votes. */
  readonly votes: number;
  /** Node attributes, which conditions can test. */
  readonly attributes: Readonly<Record<string, string>>;
  /** The node's capacity for resource utilization, by name. */
  readonly capacity: Readonly<Record<string, number>>;
  /** True if the node is in maintenance mode. */
  readonly maintenance: boolean;
}

/** The ring timings that can be set individually. */
export type TimingName = Exclude<keyof TimingView, 'profile'>;

/** The addresses on which the nodes serve remote API clients. */
interface ListenerConfiguration {
  /** A list contains IP addresses and networks. */
  readonly addresses: 'all' | 'none' | readonly string[];
  readonly excludesFloating: boolean;
}

/** The ports that the nodes listen on. */
export interface PortConfiguration {
  /** The UDP port of the first link. Each further link uses the next port. */
  readonly ring: number;
  /** The TCP port of the API and the web console. */
  readonly api: number;
}

/** A timing profile, and the values that override it. */
export interface TimingConfiguration {
  readonly profile: TimingProfile;
  readonly values: Readonly<Partial<Record<TimingName, number>>>;
}

export interface QuorumConfiguration {
  /** Whether two-node quorum mode is on. Defaults to true if there are exactly two nodes with one vote each. */
  readonly twoNode: boolean;
  /**
   * Corosync's `wait_for_all`: a starting cluster has no quorum until all nodes have been seen. Defaults to the value
   * of `twoNode`.
   */
  readonly waitForAll: boolean;
}

/**
 * An agent parameter's value: the text exactly as written (`0755` stays `0755`), or the name of a secret, which is a
 * file on each node.
 */
export type ParameterValue = string | SecretReference;
export interface SecretReference {
  readonly secret: string;
}
export type ConfiguredParameters = Readonly<Record<string, ParameterValue>>;

/** A device that can fence nodes. */
export interface FenceDevice {
  readonly id: string;
  /** The fence agent, such as `fence_ipmilan`. */
  readonly agent: string;
  /** The nodes that the device can fence. Never empty. */
  readonly targets: readonly NodeName[];
  readonly parameters: ConfiguredParameters;
  /** The timeout for one run of the agent. */
  readonly timeoutMs: number;
  /** The fencing action: power off, or power off and then on again. */
  readonly action: 'off' | 'reboot';
  /** The device's name for a target (an outlet or a virtual machine), by node name. */
  readonly plugs: Readonly<Record<string, string>>;
  /** Other devices that must also fence the target, for example when a host has two power supplies. */
  readonly with: readonly string[];
  /** How long to wait after a node is lost before using this device. */
  readonly delayMs: number;
  /**
   * True for fabric fencing that requires unfencing: the device blocks storage or network access and leaves the target
   * running. Each target is unfenced before it runs resources.
   */
  readonly unfence: boolean;
}

/**
 * The fencing settings. `enabled` is false only with `fencing: unfenced`. The resources of a lost node then fail over
 * without proof that they have stopped.
 */
export interface FencingConfiguration {
  readonly enabled: boolean;
  readonly devices: readonly FenceDevice[];
}

/** The role of an instance of a promotable clone. */
export type InstanceRole = 'Promoted' | 'Unpromoted';
export type MonitorRole = 'Started' | 'Stopped' | InstanceRole;

/** The settings of an operation that only the executing node interprets. */
export interface OperationOptions {
  /** Agent parameters that override those of the resource. */
  readonly parameters?: Readonly<Record<string, string>>;
  readonly startDelayMs?: number;
  /** A monitor runs at whole intervals from this Unix time. */
  readonly intervalOriginMs?: number;
}

/** The settings of one operation. `null` selects the agent's recommended value or else the cluster default. */
export interface OperationSettings {
  readonly timeoutMs: number | null;
  readonly onFail: OnFail | null;
  /** Absent if no option is set. */
  readonly options?: OperationOptions;
}

export interface MonitorSettings extends OperationSettings {
  readonly intervalMs: number;
  /** The role to monitor. `Started` means any active role; `Stopped` checks nodes where the resource must not run. */
  readonly role: MonitorRole;
  /** The monitor depth (`OCF_CHECK_LEVEL`). 0 is the agent's basic check. */
  readonly checkLevel: number;
}

export interface ResourceOperations {
  readonly start: OperationSettings;
  readonly stop: OperationSettings;
  readonly promote: OperationSettings;
  readonly demote: OperationSettings;
  /** The settings of the `notify` operation, which delivers clone notifications. */
  readonly notify: OperationSettings;
  /** The two steps of a live migration: `migrate_to` on the source, then `migrate_from` on the target. */
  readonly migrateTo: OperationSettings;
  readonly migrateFrom: OperationSettings;
  /** `null` selects the longest timeout of the monitors. */
  readonly probeTimeoutMs: number | null;
  /** `null` selects the monitors that the agent recommends. An empty list disables monitoring. */
  readonly monitors: readonly MonitorSettings[] | null;
}

/** The complete meta attributes of a resource. */
export interface ResourceMeta extends Omit<ResourceSettings, 'failureTimeoutMs'> {
  /** Only `default` is ever suspended. */
  readonly failureTimeoutMs: ResourceSettings['failureTimeoutMs'] | 'default';
  /** Whether the resource is tried again when failures have left it without a node. `null`: see `allowsRetry`. */
  readonly retry: boolean | null;
}

/** The meta attributes that can vary with time. Only the scheduler reads them. */
export type TimedSettings = Readonly<
  Partial<Omit<ResourceMeta, 'targetRole' | 'isManaged' | 'maintenance' | 'builtIn' | 'retry'>>
>;

/** Settings that apply while a time condition is true. If several match, the last one wins. */
export interface SettingsWhile {
  readonly condition: Condition;
  readonly settings: TimedSettings;
}

/** The meta attributes set on a resource itself, without inherited values. See `placedPrimitives`. */
export interface WrittenMeta extends Partial<ResourceMeta> {
  /** Time-dependent overrides. Never an empty list. */
  readonly when?: readonly SettingsWhile[];
}

interface WithFiles {
  /** The absolute paths that must be equal on all nodes. Never an empty list. */
  readonly files?: readonly string[];
}

export interface PrimitiveConfiguration extends WithFiles {
  readonly kind: 'primitive';
  readonly id: ResourceId;
  /** The resource agent, such as `ocf:heartbeat:IPaddr2`. */
  readonly agent: string;
  readonly parameters: ConfiguredParameters;
  /** Parameter overrides, keyed by node name or condition text. If several match, the last one wins. */
  readonly parametersOn: Readonly<Record<string, ConfiguredParameters>>;
  /** How much of a node's capacity the resource uses, by name. */
  readonly utilization: Readonly<Record<string, number>>;
  readonly operations: ResourceOperations;
  /** The page that the monitor of a systemd unit requests. */
  readonly monitorUrl?: string;
  readonly meta: WrittenMeta;
}

/** A non-empty group. Its members run on one node, start in order and stop in reverse order. */
export interface ResourceGroup extends WithFiles {
  readonly kind: 'group';
  readonly id: ResourceId;
  readonly members: readonly PrimitiveConfiguration[];
  readonly meta: WrittenMeta;
}

/** Which instances of a clone are promoted. */
export interface PromotionSettings {
  /** The maximum number of promoted instances in the cluster. */
  readonly maximum: number;
  readonly perNode: number;
  /** False if the agent never sets promotion scores, so that locations of the promoted role supply them. */
  readonly hasScores: boolean;
}

/**
 * A clone: a primitive or group that runs as several instances. `copied` is the wrapped primitive or group. It has the
 * same ID as the clone and no meta attributes of its own, although group members can have some.
 */
export interface CloneConfiguration extends WithFiles {
  readonly kind: 'clone';
  readonly id: ResourceId;
  readonly copied: PrimitiveConfiguration | ResourceGroup;
  /** The maximum number of instances. `null` means the number of nodes. */
  readonly instances: number | null;
  readonly perNode: number;
  /** Resources ordered after the clone wait until this many instances run. 0 means all instances that can run. */
  readonly minimum: number;
  /** Pacemaker's `globally-unique`: each instance does different work, so each may run only once. */
  readonly unique: boolean;
  /** If true, a resource ordered after the clone waits only for the instance on its own node. */
  readonly interleave: boolean;
  /** If true, instances start one at a time. */
  readonly ordered: boolean;
  /** Whether instances receive clone notifications. `null` enables them if the agent supports `notify`. */
  readonly notify: boolean | null;
  /** `null` if the clone is not promotable. */
  readonly promotion: PromotionSettings | null;
  readonly meta: WrittenMeta;
}

export type ResourceConfiguration = PrimitiveConfiguration | ResourceGroup | CloneConfiguration;

/** The score of `must` (Pacemaker's INFINITY). It outweighs every other score. */
export const SCORE_INFINITY = 1_000_000;

/** A location constraint: the resource prefers or avoids these nodes. */
export interface ConfiguredLocation {
  readonly kind: 'location';
  /** The constraint's number in the file. Entries expanded from one constraint share it. */
  readonly id: string;
  readonly resource: ResourceId;
  /** If set, the constraint applies only to instances in this role. */
  readonly role: InstanceRole | null;
  /** One node, or all nodes that match a condition. */
  readonly nodes: NodeName | Condition;
  /**
   * Positive prefers the nodes and negative avoids them; ±{@link SCORE_INFINITY} is `must`. In an opt-in cluster, 0
   * allows the nodes.
   */
  readonly score: number;
  /** A node attribute that supplies the score instead of `score`. */
  readonly scoreAttribute: string | null;
  /** Where to probe for the resource: on all nodes, not on these nodes, or only on these nodes. */
  readonly discovery: 'always' | 'never' | 'exclusive';
}

/**
 * A colocation constraint: the dependent runs on the primary's node, or avoids it if the score is negative. The primary
 * is placed first.
 */
export interface ConfiguredColocation {
  readonly kind: 'colocation';
  /** The constraint's number in the file. Entries expanded from one constraint share it. */
  readonly id: string;
  readonly dependent: ResourceId;
  /** If set, the constraint applies only to instances in this role. `primaryRole` works the same way. */
  readonly dependentRole: InstanceRole | null;
  readonly primary: ResourceId;
  readonly primaryRole: InstanceRole | null;
  /** Positive keeps the resources together and negative separates them; ±{@link SCORE_INFINITY} is `must`. Never 0. */
  readonly score: number;
  /** Nodes with the same value of this attribute count as one location. With `null`, each node is its own location. */
  readonly by: string | null;
  /** Whether failures of the dependent can move the primary. `null` uses the dependent's `critical` setting. */
  readonly influence: boolean | null;
}

export interface OrderedStep {
  readonly action: OrderedOperation;
  readonly resource: ResourceId;
}

/** A set of steps that are not ordered among themselves. */
export interface OrderedStage {
  /** The steps of this stage of an order constraint. Never empty. */
  readonly steps: readonly OrderedStep[];
  /**
   * If true, the next stage of the order constraint waits for only one of this stage's steps, or for one instance of a
   * clone.
   */
  readonly isOneEnough: boolean;
}

/** An order constraint: each stage runs after the previous stage. */
export interface ConfiguredOrder {
  readonly kind: 'order';
  /** The constraint's number in the file. */
  readonly id: string;
  /** The stages of the order constraint, in sequence. There are at least two. */
  readonly stages: readonly OrderedStage[];
  readonly strictness: 'mandatory' | 'optional' | 'serialize';
  /** If true, the opposite actions (stop, demote) run in reverse order. */
  readonly symmetrical: boolean;
}

export type ConstraintConfiguration = ConfiguredLocation | ConfiguredColocation | ConfiguredOrder;

/** Cluster-wide settings for choosing nodes. */
export interface PlacementConfiguration {
  /** If true, a resource runs only on nodes that a location constraint prefers. */
  readonly optIn: boolean;
  /** How node capacity affects placement. */
  readonly strategy: PlacementStrategy;
  /** How `#health*` node attributes affect placement. Their values are `red`, `yellow`, `green` or a score. */
  readonly health: {
    readonly strategy: NodeHealthStrategy;
    readonly base: number;
    readonly green: number;
    readonly yellow: number;
    readonly red: number;
  };
}

/** Cluster-wide defaults, which a resource or its group can override. */
export interface ConfigurationDefaults extends ResourceMeta {
  readonly when?: readonly SettingsWhile[];
  /** The least timeout of an operation that has none of its own. With `null`, the agent's recommendation decides. */
  readonly operationTimeoutMs: number | null;
  /** If true, one failed start moves the resource, regardless of its migration threshold. */
  readonly startFailureIsFatal: boolean;
  /** How many starts, promotions, reloads and outgoing live migrations may run on one node at once. */
  readonly concurrentStarts: number;
  /**
   * How long a node must be unreachable before it is fenced, unless its fence device reports it as powered off. `null`
   * uses the timing profile's value.
   */
  readonly fencingGracePeriodMs: number | null;
  /** The operator's consent to replicated or shared data without fencing. */
  readonly acceptsDataLoss: boolean;
  /** What a partition without quorum does with its running resources. */
  readonly withoutQuorum: NoQuorumPolicy;
}

export type AlertEvent = (typeof ALERT_EVENTS)[number];

/** An alert recipient: a Mattermost channel, a JSON webhook, email addresses, or a Pacemaker-style alert agent. */
export type AlertRecipient =
  | { readonly to: 'mattermost' | 'webhook'; readonly webhook: ParameterValue; readonly proxy?: ParameterValue }
  | { readonly to: 'mail'; readonly recipients: readonly string[] }
  | {
      readonly to: 'ocf';
      readonly program: string;
      /** The agent runs once per recipient, or once if there are no recipients. */
      readonly recipients: readonly string[];
      readonly parameters: ConfiguredParameters;
      /** The user that the agent runs as. `null` means root. */
      readonly user: string | null;
    };

export interface AlertConfiguration {
  readonly id: string;
  readonly receiver: AlertRecipient;
  readonly events: readonly AlertEvent[];
  /** Absent for English. */
  readonly language?: MessageLanguage;
  /** The timeout for one delivery. */
  readonly timeoutMs: number;
}

/** The address at which clients reach a top-level resource: `http://…`, `https://…` or `tcp://ADDRESS:PORT`. */
export interface ServiceAddress {
  readonly service: string;
  readonly address: string;
  /** The only HTTP status that counts as a response. See `client-probes.ts` for the default. */
  readonly status?: number;
}

/** The watchdog device, which resets the host if the ring process stops feeding it. */
export interface WatchdogConfiguration {
  readonly device: string;
  readonly timeoutMs: number;
  /** If true, a lost node counts as fenced once enough time has passed for its watchdog to reset it. */
  readonly selfFencing: boolean;
}

export interface ClusterConfiguration {
  readonly cluster: string;
  readonly nodes: readonly NodeConfiguration[];
  /** The path of the file with the cluster's shared key. */
  readonly keyFile: string;
  /** How cluster traffic uses the working links: only the first, all of them at once, or each in turn. */
  readonly linkPolicy: LinkPolicy;
  /** The settings of the multicast transport, or `null` for unicast. */
  readonly multicast: MulticastOptions | null;
  readonly ports: PortConfiguration;
  readonly listener?: ListenerConfiguration;
  readonly timing: TimingConfiguration;
  readonly quorum: QuorumConfiguration;
  /** `null` if no watchdog is configured. */
  readonly watchdog: WatchdogConfiguration | null;
  readonly witness?: WitnessConfiguration;
  readonly fencing: FencingConfiguration;
  readonly resources: readonly ResourceConfiguration[];
  readonly constraints: readonly ConstraintConfiguration[];
  readonly placement: PlacementConfiguration;
  /** The IANA time zone of all time conditions. Absent means UTC. */
  readonly timeZone?: string;
  /** Cluster-wide maintenance mode: no resource is started, stopped or monitored. */
  readonly maintenance: boolean;
  /** Present while Pacemaker manages the resources: the checksum of each section at the last import, by its key. */
  readonly observing?: Readonly<Record<string, string>>;
  readonly defaults: ConfigurationDefaults;
  readonly alerts: readonly AlertConfiguration[];
  /**
   * Service addresses that each node probes to measure the downtime that clients see. The results never affect
   * placement or fencing.
   */
  readonly clients: readonly ServiceAddress[];
}
