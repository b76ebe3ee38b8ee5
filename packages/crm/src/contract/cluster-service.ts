/**
 * The manager as its clients see it: commands and queries. The REST API is written against this and
 * nothing else of the resource manager.
 */
import type {
  ClusterCommand,
  CommandAcceptance,
  CommandOutcome,
  ConfigurationChange,
  PlannedCommand,
  Requester,
} from './commands.ts';
import type { ConfigurationCheck } from './configuration-check.ts';
import type { ConfigurationRevision, RevisionWithDocument } from './configuration-history.ts';
import type { CommandPlan, ConfigurationPlan } from './configuration-plan.ts';
import type { WhatIfAnswer, WhyAnswer, WhyNotAnswer } from './explanation.ts';
import type { JoiningNode, NodeFiles } from './joining.ts';
import type { JournalEntry } from './journal.ts';
import type { MonitoringView } from './monitoring-view.ts';
import type { Recovery } from './recovery.ts';
import type { RingOperations } from './ring-operations.ts';
import type { Simulation, SimulationRequest } from './simulation.ts';
import type { StatusView } from './status-view.ts';
import type { UserDirectory } from './users.ts';

/** Whether a check looks at the files that a document names, as it does by default. A document can name any file of the host. */
export type FileAccess = 'with-files' | 'without-files';

export interface ClusterQueries {
  status(): StatusView;
  monitoring(): MonitoringView;
  /** Calls `listener` after each change of the status, at most once a turn of the event loop; returns how to stop. */
  onStatus(listener: (status: StatusView) => void): () => void;
  /** Journal entries after `seq` that are still kept, oldest first. */
  eventsAfter(seq: number): readonly JournalEntry[];
  /** The oldest entry still kept; a reader that asks for older ones has missed some. */
  oldestEvent(): number;
  onEvent(listener: (entry: JournalEntry) => void): () => void;
  /** The configuration in force, as the document that people write. */
  configurationDocument(): { readonly version: number; readonly digest: string; readonly document: string };
  /** The documents that were in force and are still kept, the latest first. */
  configurationHistory(): readonly ConfigurationRevision[];
  /** The document that was in force at `version`. Throws `NYX_CLUSTER_UNKNOWN_VERSION` where it is not kept. */
  configurationAt(version: number): RevisionWithDocument;
  /**
   * What would be said of a configuration document if it were applied here: its form, its meaning, and this
   * host's agents and files. Changes nothing and rejects for no mistake of the document.
   *
   * This question and the following ones are answered apart from the thread that decides, within limits of time and memory.
   * Callers take turns, and `caller` tells them apart. Each may reject with `NYX_CLUSTER_ADVISOR_BUSY` and
   * `NYX_CLUSTER_ADVICE_TOO_COSTLY`.
   */
  checkConfiguration(document: string, origin: string, caller: string, sight?: FileAccess): Promise<ConfigurationCheck>;
  /**
   * What would follow if the document were put in force now. Changes nothing. Rejects for no mistake of the document, and with
   * `NYX_CLUSTER_NOT_READY` where this node does not know the cluster yet.
   */
  planConfiguration(change: ConfigurationChange, caller: string, sight?: FileAccess): Promise<ConfigurationPlan>;
  /**
   * What would follow from the command now. Changes nothing, and looks for nobody on the network. Rejects with what the members would
   * refuse it for, and with `NYX_CLUSTER_NOT_READY` where this node cannot know.
   */
  planCommand(command: PlannedCommand, caller: string): Promise<CommandPlan>;
  /**
   * What would happen to the cluster as this node knows it. Changes nothing.
   * Rejects with `NYX_SCHEDULER_UNKNOWN_NAME` where the request names what the cluster has not, `NYX_CLUSTER_NOT_READY`
   * where this node does not know the cluster yet.
   */
  simulate(request: SimulationRequest, caller: string): Promise<Simulation>;
  /** Why the resource is where it is. Rejects as {@link simulate}. */
  why(resource: string, caller: string): Promise<WhyAnswer>;
  /** Why the resource is not to be on the node, with `role` in that role. Rejects as {@link simulate}. */
  whyNot(resource: string, node: string, role: 'Promoted' | null, caller: string): Promise<WhyNotAnswer>;
  /**
   * What would follow if the assumptions held, each in words. Rejects as {@link simulate}, and with
   * `NYX_SCHEDULER_ASSUMPTION` for words that mean nothing.
   */
  whatIf(assumptions: readonly string[], caller: string): Promise<WhatIfAnswer>;
  /**
   * What to know before saying, by the command `recover`, that absent nodes are off. Looks for each of them on the network, which takes
   * 3 s at most. Never rejects.
   */
  recovery(): Promise<Recovery>;
}

export interface ClusterCommands {
  /**
   * Resolves once the command is durable on every present member; rejects with a `NyxError` where it is refused.
   * `asker` is by default this node itself. A configuration is checked first, as by {@link ClusterQueries.checkConfiguration} for whoever asks.
   */
  submit(command: ClusterCommand, asker?: Requester): Promise<CommandAcceptance>;
  /** Resolves once what follows from the command is done or blocked, or `timeoutMs` have passed. */
  settle(acceptance: CommandAcceptance, timeoutMs: number): Promise<CommandOutcome>;
}

export interface ClusterMembers {
  /**
   * Takes a new node in: puts a configuration in force that has it, and resolves with its files once this node's ring knows it. May be asked
   * for again until the node was there. Rejects with `NYX_CLUSTER_NODE_EXISTS`, `NYX_CLUSTER_NO_COMMON_NETWORK` and whatever
   * keeps the configuration from being changed.
   */
  admit(newcomer: JoiningNode, asker: Requester): Promise<NodeFiles>;
}

export interface ClusterService extends ClusterQueries, ClusterCommands, ClusterMembers {
  /** The ring of this node. */
  readonly ring: RingOperations;
  readonly users: UserDirectory;
}
