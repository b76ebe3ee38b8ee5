/**
 * The public interface for running agents: requests, results and ports. Contains no logic.
 *
 * The semantics follow the OCF resource agent API 1.1 and the stdin protocol of the `fence_*` agents. No promise here
 * rejects: an agent that fails, hangs, is missing or prints garbage produces a result, never an exception.
 */
import type { NyxError } from '@nyx/foundation';
import type { AgentMetadata } from './core/agent-metadata.ts';
import type { NeededProgram } from './core/host-needs.ts';
import type { UnitHazard } from './core/unit-hazards.ts';
import type { DatabaseContext } from './database/database-contract.ts';

/** An agent action. Agents may advertise other actions, so the list is open. */
export type OperationAction =
  | 'start'
  | 'stop'
  | 'monitor'
  | 'promote'
  | 'demote'
  | 'notify'
  | 'migrate_to'
  | 'migrate_from'
  | 'reload-agent'
  | 'validate-all'
  | 'meta-data'
  | (string & {});

/** A clone instance and its node: one entry of a clone notification list. */
export interface InstanceOnNode {
  readonly resource: string;
  readonly node: string;
}

/** The clone settings that are passed to each instance's agent (`OCF_RESKEY_CRM_meta_clone*`). */
export interface CloneContext {
  /** The instance number, starting at 0. */
  readonly instance: number;
  readonly max: number;
  readonly nodeMax: number;
  readonly globallyUnique: boolean;
  readonly notify: boolean;
  readonly promotable: boolean;
  readonly promotedMax: number;
  readonly promotedNodeMax: number;
}

/**
 * The clone notification lists. They are passed to `notify` and also to the actions themselves, because agents read
 * them there too. The lists describe the state at the time the transition was planned.
 */
export interface NotifyContext {
  /** Set only for the `notify` action. */
  readonly event?: { readonly type: 'pre' | 'post'; readonly operation: 'start' | 'stop' | 'promote' | 'demote' };
  readonly start: readonly InstanceOnNode[];
  readonly stop: readonly InstanceOnNode[];
  readonly promote: readonly InstanceOnNode[];
  readonly demote: readonly InstanceOnNode[];
  readonly active: readonly InstanceOnNode[];
  readonly promoted: readonly InstanceOnNode[];
  readonly unpromoted: readonly InstanceOnNode[];
  /** Instances that are not running on any node. */
  readonly inactive: readonly string[];
  /** Nodes where the clone may run. */
  readonly availableNodes: readonly string[];
  readonly allNodes: readonly string[];
}

/** The cluster's state of a DRBD resource on this node. */
export interface ReplicaState {
  /** The promotion score that the agent has set. */
  readonly score: string | null;
  readonly isOnlyInstance: boolean;
}

/** The manager's knowledge of the DRBD resource that an operation acts on. */
export interface ReplicaContext {
  /** Whether built-in agents are enabled, and both roles have a monitor that keeps the promotion score current. */
  readonly canSkipNotifications: boolean;
  /** Returns `null` unless this node has reported that the resource is up. */
  currentState(): ReplicaState | null;
  /** Resolves once the connection to a fenced peer is not being reset. */
  awaitReset(): Promise<void>;
}

/** A request to run one resource agent operation. */
export interface OperationRequest {
  /** An ID chosen by the caller. It must be unique while the operation is in progress. */
  readonly operationId: string;
  /**
   * The resource instance: the primitive's ID, with `:N` appended for a clone instance. Only one action runs at a time
   * for each instance.
   */
  readonly resource: string;
  /** The agent name as written in the configuration, such as `ocf:heartbeat:IPaddr2`. */
  readonly agent: string;
  readonly action: OperationAction;
  /** The interval of a recurring operation, or 0 for a one-time operation. A `monitor` with interval 0 is a probe. */
  readonly intervalMs: number;
  /** The timeout of one run, measured from the start of the agent process. */
  readonly timeoutMs: number;
  /** The resource's parameters, with secrets resolved. They are passed to the agent only through its environment. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The names of the `parameters` that are secrets. Their values are redacted from the agent's output. */
  readonly secretParameters?: readonly string[];
  /**
   * Meta attributes of the resource and the operation, such as `target-role`. Dashes become underscores in the agent's
   * environment.
   */
  readonly meta?: Readonly<Record<string, string>>;
  /**
   * How long to wait before the first run. The timeout does not include it. A delayed monitor at once reports the
   * resource's last result in place of its own. If that result is missing or not the expected one, it is not delayed.
   */
  readonly startDelayMs?: number;
  /** A recurring operation runs at whole intervals from this Unix time. Its first run is delayed accordingly. */
  readonly intervalOriginMs?: number;
  /** `OCF_CHECK_LEVEL` of a monitor. */
  readonly checkLevel?: number;
  /** The exit codes that mean healthy for a recurring monitor. Defaults to `[0]`; use `[8]` for a promoted instance. */
  readonly expectedExitCodes?: readonly number[];
  /**
   * Makes a monitor end as `not-launched` whenever a start would, even if the monitor itself needs no external program.
   */
  readonly isLaunchCheck?: boolean;
  /**
   * Follows the run that a previous manager began and the sweep has spared, instead of launching the agent. It ends with
   * the result of its script or its systemd start job, or at its original timeout. Any other run, such as that of a
   * built-in agent, was cut off: it ends as `cancelled` once its last command has exited. Needs no values of secrets.
   */
  readonly isInherited?: boolean;
  /** Pacemaker manages the resource, so a monitor must not put a systemd unit under Nyx's control. */
  readonly isObserved?: boolean;
  /** The local node. */
  readonly node: { readonly name: string; readonly id: number };
  readonly clone?: CloneContext;
  readonly notify?: NotifyContext;
  /** Set for a notification or a promotion of `ocf:linbit:drbd`. */
  readonly replica?: ReplicaContext;
  /** Set for a replicated database. It is called when a run begins, because a recurring monitor outlasts its request. */
  readonly database?: () => DatabaseContext | null;
  /** Returns the page that a systemd unit must serve. It is called when a run begins, so a change needs no restart. */
  readonly monitorUrl?: () => string | undefined;
  /** Set by the executor. A recurring monitor calls it while the resource is down for a restart or a package upgrade. */
  readonly onWait?: () => void;
}

/**
 * How an operation ended.
 *
 * - `done`: the agent exited on its own; `exitCode` is the agent's.
 * - `timed-out`: the agent's process group was killed at the timeout. Whether the action took effect is unknown.
 *   `exitCode` is 1.
 * - `cancelled`: the operation was canceled, before or after it started. `exitCode` is 1.
 * - `not-installed`: the agent is missing on this node or is not executable. `exitCode` is 5.
 * - `not-launched`: Nyx could not launch the resource agent, for example because `/run` is full or no process could be
 *   created. This says nothing about the resource. A start has had no effect; a stop by a built-in agent or by systemd
 *   may be incomplete, and can be repeated. `exitCode` is 1 and `exitReason` explains.
 * - `error`: a signal killed the agent, or the operation broke off after it may have taken effect. `exitCode` is 1 and
 *   `exitReason` explains.
 */
export type OperationStatus = 'done' | 'timed-out' | 'cancelled' | 'not-installed' | 'not-launched' | 'error';

export interface OperationResult {
  readonly operationId: string;
  readonly resource: string;
  readonly action: OperationAction;
  readonly intervalMs: number;
  readonly status: OperationStatus;
  /** An OCF exit code; see `OCF_EXIT`. */
  readonly exitCode: number;
  /** One printable line that explains the result, from the agent or from Nyx. May be empty. */
  readonly exitReason: string;
  /** The end of the agent's output: printable, with secrets redacted, at most {@link OUTPUT_TAIL_MAX} characters. */
  readonly stdoutTail: string;
  readonly stderrTail: string;
  /** How long the agent ran, measured with a monotonic clock. */
  readonly durationMs: number;
  /** Which implementation runs the resource. Set only for agents that have both. */
  readonly implementation?: Implementation;
  /** Set if the built-in agent fell back to the OCF script for this operation. Says what was unusual about the host. */
  readonly handedOver?: string;
  /** Set by a recurring monitor if the unit was stopped cleanly while a package manager ran, and is still stopped. */
  readonly isPackageStop?: true;
}

/** The maximum number of characters of stdout, and of stderr, in a result. */
export const OUTPUT_TAIL_MAX = 4096;

/**
 * Why a recurring operation's result is reported. `waiting` repeats the previous result: the resource is down for a
 * restart or a package upgrade on the host, and another report follows when that has ended.
 */
export type RecurringReportCause = 'first' | 'changed' | 'failed' | 'waiting';

/** A result of a recurring operation that must be reported to the controller. */
export interface RecurringReport {
  readonly request: OperationRequest;
  readonly result: OperationResult;
  readonly cause: RecurringReportCause;
  /**
   * What triggered this run of the monitor: its regular interval, or a kernel event saying that the resource lost a
   * process, an address or a mount.
   */
  readonly trigger: 'interval' | 'kernel event';
}

export type Implementation =
  | { readonly kind: 'built-in' }
  /** The OCF script is used. `cause` is a keyword, or the name of an unsupported parameter, but never its value. */
  | { readonly kind: 'script'; readonly cause: string };

/**
 * How a resource failure is detected: immediately through a kernel event, or by the next monitor. In the second case,
 * `reason` says what the host lacks.
 */
export type DeathDetection =
  { readonly by: 'kernel event' } | { readonly by: 'monitor interval'; readonly reason: string };

/**
 * Runs resource agents on this node.
 *
 * Actions on one resource run one at a time, in call order; different resources run concurrently. In a burst, actions
 * of one kind begin in call order, at least 16 a second, and each timeout begins with its agent. The executor also runs
 * recurring operations and reports their relevant results to the controller.
 */
export interface AgentExecutor {
  /**
   * Runs one action, after any actions already queued for the same resource. Never rejects.
   *
   * An action that changes the resource (start, stop, promote, demote, migrate_to, migrate_from) first cancels the
   * resource's recurring operations; the caller must schedule the monitors for the new state. A running monitor gets
   * one second to finish and is then killed, so that a hung monitor cannot delay a stop.
   *
   * While a process of an interrupted action survives SIGKILL, a stop does not succeed and a monitor does not report
   * "not running". After a `migrate_to` that was launched and is not known to have succeeded, a monitor fails instead of
   * reporting "running" until the resource is stopped or started. Both also hold after a manager restart.
   */
  execute(request: OperationRequest): Promise<OperationResult>;
  /** Cancels a queued or running operation, which then resolves as `cancelled`. Returns false if the ID is unknown. */
  cancel(operationId: string): boolean;

  /**
   * Runs `request` now, and again `intervalMs` after each run ends. Replaces any schedule with the same resource,
   * action and interval. A run that becomes due while another action on the resource is queued or running waits for
   * that action.
   */
  scheduleRecurring(request: OperationRequest): void;
  /** Uses `request` for the later runs of the schedule with its operation ID, if that still exists. The timing stays. */
  updateRecurring(request: OperationRequest): void;
  /**
   * Cancels a recurring operation. A run in progress continues but is not reported. Returns false if nothing was
   * scheduled.
   */
  cancelRecurring(resource: string, action: OperationAction, intervalMs: number): boolean;
  /** Returns the scheduled recurring operations, oldest first. */
  recurring(): readonly OperationRequest[];
  /**
   * Calls `listener` with the first result of each recurring operation, with each changed result, and with each
   * failure. Returns a function that unsubscribes.
   */
  onRecurringReport(listener: (report: RecurringReport) => void): () => void;

  /** Returns how this node would currently detect a failure of the resource. */
  deathDetection(resource: string): DeathDetection;

  /** Returns the operation that is running with this `OCF_RESOURCE_INSTANCE`, or `null`. `ended` never rejects. */
  runningAs(instance: string): { readonly timeoutMs: number; readonly ended: Promise<unknown> } | null;

  /** Whether the resource has lost all its processes since it last passed a monitor, or since this manager first saw them. Launches nothing. */
  hasExited(resource: string): boolean;

  /**
   * Launches a shell that does nothing, by the same steps as an agent. Resolves to the error, or to `null` if it ran.
   * Never rejects, but may take as long as a hung system disk does.
   */
  testLaunch(): Promise<string | null>;

  /**
   * Ends the agent processes that a previous manager left behind, except those of the operations with the IDs in `spared`.
   * Resolves to those of the IDs whose operations were launched. The caller must execute each with `isInherited`.
   *
   * Monitors are killed at once. So are fence agents, because their target may have returned. The `on` and `off` actions of
   * a fabric device get up to 30 s, because a node's unfencing must follow them, and so does any other operation.
   */
  sweepLeftovers(spared: readonly string[]): Promise<readonly string[]>;

  /** Cancels the recurring operations and all running agents. The resources themselves keep running. */
  close(): Promise<void>;
}

/** A primitive with its parameters on this node. Those that are secrets are omitted. */
export interface CheckedResource extends Pick<OperationRequest, 'agent' | 'parameters'> {
  readonly id: string;
  /** A resource that starts earlier may create its device or its interface. */
  readonly mayBeProvided: boolean;
}

export interface CheckResult {
  readonly result: 'passed' | 'failed' | 'not-checked';
  /** Empty if the check has passed. */
  readonly reason: string;
}

/**
 * Looks at resources outside their operations. No call runs an agent, and each is killed as soon as any resource on this
 * node starts, stops or changes its role. None rejects.
 */
export interface ResourceChecks {
  /**
   * Tests whether resources that do not run here could start, without creating a file. `absentPaths` have their content
   * on other nodes. The result omits the agents without a check, and is `null` if an operation has interrupted it.
   */
  check(
    resources: readonly CheckedResource[],
    absentPaths: readonly string[],
  ): Promise<Map<string, CheckResult> | null>;
  /** Returns the job of each timer, with the error of its last run or `null`. A job that is running is omitted. */
  jobsOf(timers: readonly CheckedResource[]): Promise<Map<string, { unit: string; error: string | null }>>;
  /** Tests the configuration of a running resource. `not-checked` means that it has no way to reload. */
  testReload(resource: CheckedResource): Promise<CheckResult>;
  reload(resource: CheckedResource): Promise<CheckResult>;
}

/** A fence agent action. An agent that supports only `reboot` is sent `reboot` instead of `off`. */
export type FenceAction = 'off' | 'on' | 'status' | 'monitor' | 'list';

/** A request to run a fence agent once. */
export interface FenceRequest {
  readonly operationId: string;
  /** The fence device's name in the configuration. */
  readonly device: string;
  /** The fence agent's program name, such as `fence_ipmilan`. */
  readonly agent: string;
  readonly action: FenceAction;
  /** The device revokes access instead of switching power. */
  readonly isFabric?: boolean;
  /** The name of the target node; omitted for `monitor` and `list`. */
  readonly target?: string;
  /**
   * The name under which the fence device knows the target (outlet, virtual machine), if it differs from the node name.
   */
  readonly plug?: string;
  /** The target's node ID. Used as the SCSI reservation key if the agent needs a key and `plug` is not set. */
  readonly targetId?: number;
  /** The device's parameters, with secrets resolved. They are passed to the agent only on stdin. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly secretParameters?: readonly string[];
  readonly timeoutMs: number;
}

export interface FenceResult {
  readonly operationId: string;
  readonly device: string;
  readonly action: FenceAction;
  readonly target: string | null;
  readonly status: OperationStatus;
  /**
   * True if the action is known to have taken effect: the agent exited in time with code 0 (or with 2, meaning "off",
   * for `status`). Always false after a timeout, even if the agent had done its work.
   */
  readonly succeeded: boolean;
  /**
   * The target's power state as reported by `status`. It is `unknown` for unclear replies, other actions and fabric
   * fencing agents.
   */
  readonly power: 'on' | 'off' | 'unknown';
  /** Present if the agent has no `status` action, and answered `monitor` instead. */
  readonly lacksStatus?: true;
  readonly exitCode: number;
  /** One printable line that explains the failure; empty on success. */
  readonly exitReason: string;
  readonly stdoutTail: string;
  readonly stderrTail: string;
  readonly durationMs: number;
}

/** Runs fence agents on this node. Each call makes one attempt; retries are up to the caller. */
export interface FenceExecutor {
  /** Never rejects. Requests run concurrently, even for the same device. */
  execute(request: FenceRequest): Promise<FenceResult>;
  /** Kills a running fence agent, whose request then resolves as `cancelled`. Returns false if the ID is unknown. */
  cancel(operationId: string): boolean;
  /**
   * Loads the agent's metadata in advance, so that fencing does not have to wait for it. Returns each parameter with its
   * default, or `null` if the metadata cannot be read.
   */
  prepare(agent: string): Promise<Readonly<Record<string, string | null>> | null>;
  close(): Promise<void>;
}

/** Information about the agents installed on this node. Reading metadata runs the agent's `meta-data` action. */
export interface AgentCatalogue {
  /**
   * Returns the sorted names of all resource agents on this node, including built-in ones, as written in a
   * configuration.
   */
  listResourceAgents(): Promise<readonly string[]>;
  /** Returns the sorted names of all fence agents on the search path. */
  listFenceAgents(): Promise<readonly string[]>;
  /**
   * Returns the agent's metadata, or an error that explains why it is unavailable. `agent` is a resource agent or
   * `fence_*`.
   */
  metadata(agent: string): Promise<AgentMetadata | NyxError>;
  /**
   * Returns facts about the host that the agent's metadata does not cover. This queries systemd, so do not await it on
   * an urgent path.
   */
  hostState(agent: string): Promise<AgentHostState>;
  /**
   * Returns the command that installs an agent on this host's distribution, or `null` if no package is known to contain it.
   * `installed` is the list of agents in which it is missing.
   */
  installCommand(agent: string, installed: readonly string[]): Promise<string | null>;
  /**
   * Returns the state of the named systemd units, omitting units that do not exist on this host. Returns `null` if
   * systemd is not running or does not respond.
   */
  units(...names: readonly string[]): Promise<readonly HostUnit[] | null>;
}

/** The programs that an agent is missing on this host, and host settings that conflict with the agent. */
export interface AgentHostState {
  readonly missingPrograms: readonly NeededProgram[];
  /** True if Nyx has a built-in version of the agent and does not need its script. */
  readonly isBuiltIn: boolean;
  /** If the host also starts the service at boot: the command that disables this. */
  readonly disableCommand: string | null;
  readonly hazards: readonly UnitHazard[];
}

/** A systemd unit on this host. */
export interface HostUnit {
  readonly unit: string;
  /** True if the host starts the unit at boot. */
  readonly isEnabled: boolean;
  readonly isActive: boolean;
}

/** A cluster event in the form that is sent to alert recipients. */
export interface AlertPayload {
  readonly cluster: string;
  /** The kind of the event, such as `node-lost`; `test` for a test alert requested by an operator. */
  readonly kind: string;
  /** The entry's sequence number in the event log. */
  readonly seq: number;
  /** The time of the event, as ISO 8601 in UTC. */
  readonly at: string;
  /** The web console of the sending node. Absent if that node accepts no remote connections. */
  readonly consoleUrl?: string;
  /** A one-sentence description of the event for the operator. */
  readonly text: string;
  readonly node: string | null;
  readonly nodeId: number | null;
  readonly resource: string | null;
  /** Details from the event log entry: `operation`, `exitCode`, `durationMs`, `from`, `to`. */
  readonly data: Readonly<Record<string, string | number | boolean | null>>;
}

export interface WebhookAddress {
  readonly webhook: string;
  /** The URL of the HTTP proxy through which the webhook is reached. */
  readonly proxy?: string;
}

/** The destination of one alert, with secrets resolved. */
export type AlertAddress =
  | ({ readonly to: 'mattermost' | 'webhook' } & WebhookAddress)
  | { readonly to: 'mail'; readonly recipients: readonly string[] }
  | {
      readonly to: 'ocf';
      readonly program: string;
      /** The recipient value passed to the alert agent; empty if the agent needs none. */
      readonly recipient: string;
      readonly parameters: Readonly<Record<string, string>>;
      /** The user to run the alert agent as; `null` means the same user as Nyx. */
      readonly user: string | null;
    };

export interface AlertDelivery {
  readonly address: AlertAddress;
  readonly payload: AlertPayload;
  /** Renders messages in the recipient's language. It is passed in so that `nyxctl` bundles no translations. */
  readonly localize?: <Result>(render: () => Result) => Result;
  /** The timeout of the delivery attempt. */
  readonly timeoutMs: number;
}

/** Whether an alert was delivered and, if not, the reason. The reason contains no secrets. */
export type Delivery = { readonly delivered: true } | { readonly delivered: false; readonly reason: string };

/** Sends alerts to webhooks, mail recipients and alert agents. */
export interface AlertSender {
  /** Makes one delivery attempt. Never rejects; retries are up to the caller. */
  send(delivery: AlertDelivery): Promise<Delivery>;
}

/** A line of a resource agent's output, or the result of its operation. It is printable and has no secrets. */
export interface AgentLogLine extends Pick<OperationRequest, 'resource' | 'action' | 'intervalMs'> {
  readonly level: 'info' | 'warn' | 'error';
  readonly message: string;
}

export { serviceUnits } from './core/host-needs.ts';
export { exposingIpmiParameters, IPMI_AGENTS } from './core/ipmi-password.ts';
export { describeOcfExit } from './core/ocf-exit-code.ts';
export type * from './database/database-contract.ts';
