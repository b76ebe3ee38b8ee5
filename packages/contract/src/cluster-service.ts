/** The client interface of the resource manager: commands and queries. The REST API depends only on this interface. */
import type {
  ClusterCommand,
  CommandAcceptance,
  CommandOutcome,
  ConfigurationChange,
  PlannedCommand,
  Submitter,
} from './commands.ts';
import type { ConfigurationCheck } from './configuration-check.ts';
import type { ConfigurationRevision, RevisionWithDocument } from './configuration-history.ts';
import type { CommandPlan, CommandRefusals, ConfigurationPlan } from './configuration-plan.ts';
import type { ConfigurationEditor } from './entry-change.ts';
import type { WhatIfAnswer, WhyAnswer, WhyNotAnswer } from './explanation.ts';
import type { UserDirectory } from './grants.ts';
import type { ClusterHistory } from './history.ts';
import type { JoiningNode, JoinPreview, NodeFiles } from './joining.ts';
import type { JournalEntry } from './journal.ts';
import type { MonitoringView } from './monitoring-view.ts';
import type { Recovery } from './recovery.ts';
import type { ResourceDefinition } from './resource-details.ts';
import type { RingOperations } from './ring-operations.ts';
import type { Simulation, SimulationRequest } from './simulation.ts';
import type { LinkStatus, StatusView } from './status-view.ts';

/**
 * `host`, the default, also validates against this host's files and agents and the stored configurations. `document` starts
 * no program, inspects no file and compares with no stored secret, so it is safe for an untrusted document.
 */
export type CheckScope = 'host' | 'document';

/** A load balancer's question about a resource, group or clone. */
export interface ServiceCheck {
  readonly id: string;
  readonly role?: 'promoted' | 'unpromoted';
  /** Whether the last known state counts while no monitor runs. */
  readonly acceptsUnmonitored: boolean;
}

/** The numbers that the console draws over time. */
export interface TrendSample {
  readonly nodesOnline: number;
  readonly resourcesStarted: number;
  readonly failures: number;
  /** The links of this node. */
  readonly links: readonly Pick<LinkStatus, 'peer' | 'link' | 'state' | 'roundTripUs'>[];
}

export interface ClusterQueries {
  status(): StatusView;
  /** The names in the status, without the cost of computing it. `resources` ends with the groups. */
  names(): { readonly nodes: readonly string[]; readonly resources: readonly string[] };
  /** Unlike `status`, this is cheap enough to call periodically without a client. Does not run the scheduler. */
  sample(): TrendSample;
  monitoring(): MonitoringView;
  /** True if the service runs on this node, the node is quorate and its ring responds. Does not run the scheduler. */
  isServing(check: ServiceCheck): boolean;
  /**
   * Calls `listener` after the status changes, at most once per event-loop tick. Returns a function that unsubscribes.
   */
  onStatus(listener: () => void): () => void;
  /** Returns the stored events after `seq`, oldest first. */
  eventsAfter(seq: number): readonly JournalEntry[];
  /** Returns the seq of the oldest stored event. A reader that needs older events has missed them. */
  oldestEvent(): number;
  /** Returns the current history, extended by the `saved` outages that have left the event log. */
  history(saved: readonly (readonly JournalEntry[])[]): ClusterHistory;
  onEvent(listener: (entry: JournalEntry) => void): () => void;
  /** Returns the current configuration as YAML, with its version and digest. */
  configurationDocument(): { readonly version: number; readonly digest: string; readonly document: string };
  /** Returns the stored versions of the configuration, newest first. */
  configurationHistory(): readonly ConfigurationRevision[];
  /** Returns the configuration at `version`. Throws `NYX_CLUSTER_UNKNOWN_VERSION` if that version is not stored. */
  configurationAt(version: number): RevisionWithDocument;
  /**
   * Validates a configuration: its syntax, its semantics, and the agents and files that it needs on this host. Changes
   * nothing. Validation errors are returned in the result, not thrown.
   *
   * This query and the following ones run in the query worker, outside the controller's thread, with time and memory
   * limits. Callers, identified by `caller`, are served in turn. Each query may reject with `NYX_CLUSTER_TOO_MANY_QUERIES`
   * or `NYX_CLUSTER_QUERY_TOO_COSTLY`.
   */
  checkConfiguration(document: string, origin: string, caller: string, scope?: CheckScope): Promise<ConfigurationCheck>;
  /** Returns a stored configuration without its secrets and comments. */
  redactDocument(document: string, caller: string): Promise<string>;
  /**
   * Returns the actions that applying the configuration would cause. Changes nothing. Validation errors are returned in
   * the result. Rejects with `NYX_CLUSTER_NOT_READY` if this node has no cluster state yet.
   */
  planConfiguration(change: ConfigurationChange, caller: string): Promise<ConfigurationPlan>;
  /**
   * Like `planConfiguration`, but also runs `validate-all` for the new and changed resources on this node. That is no
   * preview: agents run as root, and some change the host.
   */
  validateWithAgents(change: ConfigurationChange, caller: string): Promise<ConfigurationPlan>;
  /**
   * Returns the actions that the command would cause. Changes nothing, and does not check whether absent nodes respond.
   * Rejects with the error that the real command would get, or with `NYX_CLUSTER_NOT_READY` if this node lacks the
   * state to decide.
   */
  planCommand(command: PlannedCommand, caller: string): Promise<CommandPlan>;
  /** Checks each command on its own, as {@link ClusterCommands.submit} would. Changes nothing. */
  checkCommands(commands: readonly PlannedCommand[], caller: string): Promise<CommandRefusals>;
  /** Returns the redacted settings and the constraints of a resource. Rejects with `NYX_CLUSTER_UNKNOWN_RESOURCE`. */
  resourceDefinition(id: string, caller: string): Promise<ResourceDefinition>;
  /**
   * Runs a simulation on this node's view of the cluster. Changes nothing. Rejects with `NYX_CLUSTER_UNKNOWN_*` if
   * the request names an unknown object, or `NYX_CLUSTER_NOT_READY` if this node has no cluster state yet.
   */
  simulate(request: SimulationRequest, caller: string): Promise<Simulation>;
  /** Explains the placement of a resource. Rejects like {@link simulate}. */
  why(resource: string, caller: string): Promise<WhyAnswer>;
  /** Explains why the resource is not assigned to the node, or not in `role` there. Rejects like {@link simulate}. */
  whyNot(resource: string, node: string, role: 'Promoted' | null, caller: string): Promise<WhyNotAnswer>;
  /**
   * Predicts what the cluster would do under assumptions such as `node a down`. Rejects like {@link simulate}, and with
   * `NYX_SCHEDULER_ASSUMPTION` if an assumption cannot be parsed.
   */
  whatIf(assumptions: readonly string[], caller: string): Promise<WhatIfAnswer>;
  /**
   * Returns the facts that an operator needs before confirming with `recover` that absent nodes are powered off. Checks
   * whether each absent node responds on the network, which takes at most 3 s. Never rejects.
   */
  recovery(): Promise<Recovery>;
}

export interface ClusterCommands {
  /**
   * Submits a command. Resolves once it is durable on every present member, and rejects with a `NyxError` if it is
   * refused. The requester defaults to this node. A new configuration is first validated as by {@link
   * ClusterQueries.checkConfiguration}, with the requester as the caller.
   */
  submit(command: ClusterCommand, requester?: Submitter): Promise<CommandAcceptance>;
  /** Resolves once all actions caused by the command are done or blocked, or after `timeoutMs`. */
  settle(command: ClusterCommand, acceptance: CommandAcceptance, timeoutMs: number): Promise<CommandOutcome>;
}

export interface ClusterMembers {
  /**
   * Adds a node: applies a configuration that includes it, and resolves with the files that it needs once the local
   * ring has the new node list. May be repeated until the node has joined. Rejects with `NYX_CLUSTER_NODE_EXISTS`,
   * `NYX_CLUSTER_NO_COMMON_NETWORK`, or any error of a configuration change.
   *
   * With `replaces`, the host becomes that node instead, and only the node's link addresses change. That is refused
   * while the node's old host may run resources or could continue alone.
   */
  admit(joiningNode: JoiningNode, requester: Submitter, replaces?: string): Promise<NodeFiles>;
  /** Returns the configuration that {@link admit} would apply, and changes nothing. */
  previewJoin(joiningNode: JoiningNode, requester: Submitter, replaces?: string): Promise<JoinPreview>;
}

export interface ClusterService extends ClusterQueries, ClusterCommands, ClusterMembers {
  /** Operations on the local ring process. */
  readonly ring: RingOperations;
  readonly users: UserDirectory;
  readonly editor: ConfigurationEditor;
}
