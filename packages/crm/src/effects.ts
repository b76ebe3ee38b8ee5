/** The options and inputs of the manager's core, and the effects that each step returns for the shell to carry out. */

import type {
  AlertPayload,
  DatabaseContext,
  DatabaseFacts,
  DatabaseOrder,
  Implementation,
  OperationStatus,
  OrderEnd,
  RebuildProgress,
} from '@nyx/agents/contract';
import type { DeviceUse, FenceAgentDefaults, NeededSecret, WitnessLocation } from '@nyx/config';
import type {
  ClusterCommand,
  CommandAcceptance,
  DeviceTest,
  JournalEntry,
  NodeProblem,
  Submitter,
} from '@nyx/contract';
import type {
  GroupConfiguration,
  GroupMember,
  LinkView,
  MembershipView,
  PeerSilence,
  RingStatus,
} from '@nyx/membership/client';
import type { KernelAnswer, LocalNetworkFailure, ProbeChange } from './ports.ts';
import type { ConsequenceOf, Environment } from './replicated/apply/context.ts';
import type { TimerEffect } from './replicated/machines/machine.ts';
import type { AgentRecommendations, PacemakerHandler, ReplicatedCopy } from './replicated/messages/agent-messages.ts';
import type { AttributeChange, MessageBody, MessageOf } from './replicated/messages/messages.ts';
import type { Moment } from './replicated/messages/moment.ts';
import type { ArmedWatchdog } from './replicated/messages/witness-messages.ts';
import type { Membership } from './replicated/replica.ts';
import type { ReportingFailure } from './replicated/reporting/guard.ts';
import type { ClusterState } from './replicated/state/cluster-state.ts';
import type { OperationInFlight } from './replicated/state/instance.ts';
import type { StoredEntry } from './reporting/catalog.ts';
import type { Refusal } from './reporting/refusals.ts';

interface StoreRequest {
  readonly location: WitnessLocation;
  readonly key: string;
}

export type WitnessRequest =
  /** A linearizable read. Answered by `record`. */
  | ({ readonly kind: 'read' } & StoreRequest)
  /** Writes `text` if the record has `version`, or is missing if that is `null`. Answered by `done` or `conflict`. */
  | ({ readonly kind: 'swap'; readonly version: string | null; readonly text: string } & StoreRequest)
  /** Proves on the scratch record `key` that the store accepts writes and does compare-and-swap. Answered by `done`. */
  | ({ readonly kind: 'prove' } & StoreRequest)
  /** Makes the ring feed this watchdog only while the peer answers, until `disarm` or a reboot. Answered by `armed`. */
  | { readonly kind: 'arm'; readonly settings: ArmedWatchdog['settings'] }
  /** Answered by `done`, also if no watchdog was armed. */
  | { readonly kind: 'disarm' }
  /** Stops feeding the armed watchdog. Answered by `done`, or by `failed` once the host's reset is overdue. */
  | { readonly kind: 'reset'; readonly isTest: boolean }
  /** Asks the ring when it last heard the peer, and to ignore the peer until that is `enforceMs` ago. Answered by `silence`. */
  | { readonly kind: 'ask-silence'; readonly peer: string; readonly enforceMs: number };

export type WitnessWork = WitnessRequest & { readonly id: number };

export type WitnessAnswer =
  | { readonly kind: 'record'; readonly stored: { readonly text: string; readonly version: string } | null }
  | { readonly kind: 'done' | 'conflict' }
  | { readonly kind: 'armed'; readonly watchdog: ArmedWatchdog }
  /** For a peer that the ring has never heard, `silentMs` is at most the time since the ring began to listen. */
  | { readonly kind: 'silence'; readonly silentMs: number }
  /** Any request can fail or time out. A failed swap may still take effect, at any later time. */
  | { readonly kind: 'failed'; readonly reason: string; readonly remedy?: string };

/** Replaces one of the files that a manager keeps for the next one; see `member/checkpoint/checkpoint.ts`. */
export interface CheckpointWrite {
  readonly file: 'note' | 'state' | `operation-${string}`;
  /** `null` removes the file. */
  readonly text: string | null;
}

/** The files that earlier managers have written since the host booted, each `null` if it is missing. */
export interface InheritedCheckpoint extends Readonly<Record<'note' | 'state', string | null>> {
  /** The texts of the `operation-*` files. */
  readonly operations: readonly string[];
  /** Added to a time in the note, it gives that time on this manager's monotonic clock. */
  readonly clockShiftMs: number;
}

export interface ManagerCoreOptions {
  readonly self: Membership;
  readonly cluster: string;
  /** Unique to this run of the manager. Part of the ids of the operations that it dispatches. */
  readonly startId: string;
  readonly environment: Environment;
  /** The state that was read from disk, or `null` if there is none. */
  readonly recovered: ClusterState | null;
  readonly checkpoint: InheritedCheckpoint;
  /** The directory in which diverged configuration histories are saved for the operator. */
  readonly divergedDirectory: string;
}

/** The ages, in milliseconds, of the last responses of a lost node. */
export interface Silence {
  /** Since the last contact. Both nodes find nearly the same moment, so the turns count from it. */
  readonly contactMsAgo: number;
  /** Since the last reply, from which the grace period counts. The peer may rely on a single one (`member/checkpoint/write-hold.ts`). */
  readonly repliedMsAgo: number;
}

/** One event for the core. `nowMs` is monotonic time; `epochMs` is wall-clock time. */
export type Input = { readonly nowMs: number; readonly epochMs: number } & InputBody;

export type InputBody =
  /** The ring's view changed. */
  | {
      readonly type: 'membership';
      readonly view: MembershipView;
      /** The silence of each newly lost node, if the shell knows it. */
      readonly silences: Readonly<Record<string, Silence>>;
    }
  /** The group's membership changed at this position in the agreed order. */
  | {
      readonly type: 'group';
      readonly configuration: GroupConfiguration;
      /** The silence of each newly lost node, if the shell knows it. */
      readonly silences: Readonly<Record<string, Silence>>;
    }
  /** The next message in the agreed order. */
  | { readonly type: 'message'; readonly sender: GroupMember; readonly sent: Moment; readonly body: MessageBody }
  /** A member sent a message that this release cannot decode. */
  | { readonly type: 'unreadable-message'; readonly node: number; readonly reason: string }
  /** A message of the step that has just ended is invalid or too large, and was not sent. */
  | { readonly type: 'unsent'; readonly body: MessageBody; readonly reason: string }
  /** The write with this token is on disk. */
  | { readonly type: 'persisted'; readonly token: string }
  | { readonly type: 'persist-failed'; readonly token: string | null; readonly reason: string }
  | { readonly type: 'timer'; readonly id: string }
  /** The core may plan now, as `planWanted` requested. The events that were queued have been handled. */
  | { readonly type: 'plan' }
  /** `nyxd` has been told to stop. Unlike the `leave` command, this cannot be refused. */
  | { readonly type: 'shut-down' }
  | {
      readonly type: 'submit';
      readonly commandId: string;
      readonly command: ClusterCommand;
      readonly requester: Submitter;
    }
  | ({ readonly type: 'operation-ended'; readonly operationId: string; readonly detection: string | null } & Ending)
  | (Ending & { readonly type: 'recurring-report' } & Omit<MessageOf<'report'>, 'type' | 'digest' | keyof Ending>)
  | {
      readonly type: 'fence-ended';
      readonly run: number;
      readonly target: string;
      readonly succeeded: boolean;
      readonly reason: string;
      readonly durationMs: number;
      /** The result of the status query before the order, if it had one. After `late` and `failed`, no order was sent. */
      readonly query?: 'on' | 'off' | 'late' | 'failed';
      /** With a success: the part of `durationMs` that passed before the order, if a query preceded it. */
      readonly queryMs?: number;
    }
  /** A member has missed a heartbeat, or responds again. */
  | ({ readonly type: 'silence' } & PeerSilence)
  /** Whether an unreachable member's kernel responds. It is `unknown` if a missing reply would prove nothing. */
  | { readonly type: 'kernel-known'; readonly target: string; readonly kernel: KernelAnswer }
  /**
   * `powerStatus` is as in `power-checked`. `aliveMsAgo` is the time since the target's last sign of life, checked after
   * the devices replied, or `null` if unknown.
   */
  | {
      readonly type: 'power-known';
      readonly question: number;
      readonly target: string;
      readonly powerStatus: 'on' | 'off' | null;
      readonly aliveMsAgo: number | null;
    }
  | { readonly type: 'witness-answer'; readonly id: number; readonly answer: WitnessAnswer }
  | MessageOf<'device-checked'>
  | { readonly type: 'fence-agent-described'; readonly agent: string; readonly defaults: FenceAgentDefaults }
  | ({ readonly type: 'device-tested' } & DeviceTest)
  /**
   * `off`: all devices of the level report the host as off. `on`: all replied, and at least one reports it as on.
   * Otherwise `null`.
   */
  | { readonly type: 'power-checked'; readonly powerStatus: 'on' | 'off' | null }
  | {
      readonly type: 'links';
      readonly links: readonly LinkView[];
      /** Peers that the ring rejects, for example because their key or settings differ. */
      readonly refusedPeers: RingStatus['refusedPeers'];
      readonly conflictingPeers: RingStatus['conflictingPeers'];
      /** The maximum difference between the times at which two nodes detect that they have lost contact. */
      readonly detectionSkewMs: number;
    }
  /** The peers outside the ring whose kernels answer have changed. Only the status reads them. */
  | { readonly type: 'kernels-answering'; readonly peers: readonly string[] }
  /** This node has detected a local network failure, or (with null) the failure has ended. */
  | { readonly type: 'network-failure'; readonly failure: LocalNetworkFailure | null }
  /** An alert was delivered to its recipient. */
  | { readonly type: 'alert-delivered'; readonly alert: string; readonly seq: number }
  /** The digests of the keys in this node's key file, and of those that the host which it replaces has. */
  | { readonly type: 'keys'; readonly keys: string[]; readonly retiredKeys: string[] }
  | ({ readonly type: 'client-probe' } & ProbeChange)
  | { readonly type: 'pacemaker-handlers'; readonly handlers: PacemakerHandler[] }
  | { readonly type: 'database'; readonly resource: string; readonly event: DatabaseEvent }
  | { readonly type: 'copies'; readonly copies: readonly ReplicatedCopy[] }
  /**
   * This node's configuration file was written. The digest is empty if the file is not a valid configuration. `differs`:
   * it is not the configuration to which the node has last tried to update it.
   */
  | { readonly type: 'file-written'; readonly digest: string; readonly differs: boolean }
  | { readonly type: 'described'; readonly agents: Readonly<Record<string, AgentRecommendations | null>> }
  | {
      readonly type: 'launch-checked';
      readonly resource: string;
      readonly status: OperationStatus;
      readonly exitReason: string;
    }
  /** The result of `test-launch`: why no process can be launched, or `null`. */
  | { readonly type: 'launch-tested'; readonly error: string | null }
  | { readonly type: 'exited-found'; readonly resources: readonly string[] }
  /** The result of `check-secrets`: the first secret that cannot be read, or `null` if all can. */
  | {
      readonly type: 'secrets-checked';
      readonly commandId: string;
      readonly unreadable: (NeededSecret & { readonly reason: string }) | null;
    }
  /** A secret that the last check of a fence device used has another value now. */
  | { readonly type: 'device-secret-changed' }
  /** Replaces the problems that one part of this node has found. */
  | { readonly type: 'problems'; readonly source: string; readonly problems: readonly NodeProblem[] }
  /** The previous manager's agents have ended, except for the `inheritedOperations` that it had `launched`. */
  | { readonly type: 'swept'; readonly launched: readonly string[] }
  /**
   * A local agent writes attributes. Answered by {@link Effects.attributesWritten}, unless the cluster is partitioned
   * meanwhile. `by` is the running operation that the agent belongs to, if any. `writer-ended` then follows.
   */
  | {
      readonly type: 'write-attributes';
      readonly writeId: string;
      readonly changes: readonly AttributeChange[];
      readonly by?: { readonly resource: string; readonly timeoutMs: number };
    }
  | { readonly type: 'writer-ended'; readonly resource: string };

export type InputOf<Type extends InputBody['type']> = Extract<InputBody, { readonly type: Type }>;

export interface Ending {
  readonly status: OperationStatus;
  readonly exitCode: number;
  readonly exitReason: string;
  readonly durationMs: number;
  /** For an agent that has two implementations, the one that runs the resource. */
  readonly implementation?: Implementation;
}

/** A disk write. Writes are made in order. One with a token is answered by `persisted` or `persist-failed`. */
export type Write =
  | { readonly type: 'state'; readonly text: string; readonly token: string | null }
  /** Writes and flushes a block that holds no data. */
  | { readonly type: 'test'; readonly token: string }
  | { readonly type: 'journal'; readonly entries: readonly StoredEntry[] }
  /** Saves a diverged history, both its state and its document, in the directory for diverged histories. */
  | { readonly type: 'diverged'; readonly file: string; readonly text: string; readonly document: string };

/** Work for the resource agents of this node. */
export type ResourceAgentWork =
  | { readonly type: 'execute'; readonly operation: OperationInFlight }
  /** Follows an operation that a previous manager launched. It ends as `cancelled` if that manager's exit cut it off. */
  | { readonly type: 'resume'; readonly operation: OperationInFlight }
  | { readonly type: 'schedule'; readonly operation: OperationInFlight }
  /** Cancels the operation. Its result is reported as usual, with the status `cancelled`. */
  | { readonly type: 'cancel'; readonly operationId: string }
  | Omit<ConsequenceOf<'cancel-recurring'>, 'node'>
  /** Cancels all recurring operations, because every resource on this node will be probed again. */
  | { readonly type: 'cancel-all-recurring' }
  /** Finds out whether the operation would reach its agent now, without running it. Answered by `launch-checked`. */
  | { readonly type: 'check-launch'; readonly operation: OperationInFlight }
  /** Launches a process that does nothing, the way an agent is launched. Answered by `launch-tested`, unless it hangs. */
  | { readonly type: 'test-launch' }
  /** Asks the kernel which of the resources have lost all their processes. Answered by `exited-found`. */
  | { readonly type: 'find-exited'; readonly resources: readonly string[] }
  /** Tries to read the secrets that a proposed configuration needs. Answered by `secrets-checked`. */
  | { readonly type: 'check-secrets'; readonly commandId: string; readonly secrets: readonly NeededSecret[] }
  | { readonly type: 'describe'; readonly agents: readonly string[] };

/** A request to run or cancel agents on this node. */
export type AgentWork =
  | ResourceAgentWork
  | {
      readonly type: 'fence';
      /** Identifies this run of fence agents. Unique within one manager process. */
      readonly run: number;
      readonly target: string;
      /** `on` unfences this node, or powers another node on. */
      readonly action: 'off' | 'on';
      /** Run `action` first, to see that the devices respond. If that takes longer than `respondWithinMs`, send no order. */
      readonly query?: { readonly action: 'status' | 'monitor'; readonly respondWithinMs: number | null };
      /**
       * All of these devices must succeed. Empty for an unfencing whose devices have been removed from the
       * configuration.
       */
      readonly devices: readonly DeviceUse[];
      /** Queried first about this node. If one reports it as fabric-fenced, the run fails without sending an order. */
      readonly ownAccess?: readonly DeviceUse[];
    }
  /** Cancels the run if it is still in progress. It is then reported as failed. */
  | { readonly type: 'cancel-fence'; readonly run: number }
  | ({ readonly type: 'check-device' } & Pick<DeviceUse, 'device' | 'agent' | 'parameters' | 'secrets' | 'timeoutMs'>)
  /** Queries one fencing level for the power status of an unreachable node. Answered by `power-known`. */
  | {
      readonly type: 'ask-power';
      readonly question: number;
      readonly target: string;
      /** The addresses at which the target's kernel would respond if it were running. */
      readonly addresses: readonly string[];
      readonly uses: readonly DeviceUse[];
    }
  /**
   * Queries one fencing level for the power status of a running member. Only one check runs at a time, and `ask-power`
   * and `fence` take precedence. Answered by `power-checked`.
   */
  | { readonly type: 'check-power'; readonly target: string; readonly uses: readonly DeviceUse[] }
  /** Cancels the `check-power` query, if it is still running. */
  | { readonly type: 'cancel-power-check' }
  /** Checks whether the target's kernel responds. Answered by `kernel-known`. */
  | {
      readonly type: 'ask-kernel';
      readonly target: string;
      readonly addresses: readonly string[];
      readonly isRepeated: boolean;
    };

export type Reply =
  | { readonly commandId: string; readonly acceptance: CommandAcceptance }
  | { readonly commandId: string; readonly refusal: Refusal };

/** An alert to deliver. */
export interface AlertEffect {
  /** The alert's id in the configuration. The recipient is looked up when the alert is sent. */
  readonly alert: string;
  /** The wall-clock time of the event. */
  readonly atMs: number;
  readonly payload: AlertPayload;
}

/**
 * The work that results from one step. The shell carries it out in the order of the fields: `writes` must be handed to
 * the disk before any message in `send` leaves. If other members rely on a write, an input reports its completion, and
 * only then does the core send the confirming message.
 */
/** What the driver of a database reports. The facts after an operation or an order come before its result. */
export type DatabaseEvent =
  | { readonly type: 'facts'; readonly facts: DatabaseFacts }
  | { readonly type: 'progress'; readonly progress: RebuildProgress }
  | { readonly type: 'order-ended'; readonly order: DatabaseOrder; readonly end: OrderEnd };

export interface DatabaseWork {
  readonly resource: string;
  readonly order: DatabaseOrder;
  readonly context: DatabaseContext;
}

export interface Effects {
  /** Each must be stored, or its file removed, before any other effect. */
  readonly checkpoint: CheckpointWrite[];
  readonly writes: Write[];
  readonly send: MessageBody[];
  readonly timers: TimerEffect[];
  readonly agents: AgentWork[];
  readonly databases: DatabaseWork[];
  readonly witness: WitnessWork[];
  /** Incarnations to report to the ring as fenced. */
  readonly fenced: { readonly id: number; readonly incarnation: number }[];
  /** Incarnations that are known to be dead. The ring removes them immediately. */
  readonly evicted: { readonly id: number; readonly incarnation: number }[];
  readonly replies: Reply[];
  /** The attribute writes of local agents that are now readable on this node, or were refused. */
  readonly attributesWritten: { readonly writeId: string; readonly refusal: Refusal | null }[];
  /**
   * All alerts that this node must deliver now, in order, or null if the list is unchanged. This node is no longer
   * responsible for an alert that has left the list.
   */
  alerts: readonly AlertEffect[] | null;
  /** New entries of the event log, in order. */
  readonly journal: JournalEntry[];
  /** An exception in reporting code, for the log. */
  reportingFailure: ReportingFailure | null;
  /** Bugs in Nyx that the step has survived. The shell logs them, and the simulator fails. */
  readonly bugs: string[];
  /** Warnings for all users who are logged in on this host. */
  readonly broadcasts: string[];
  /** The cluster status may have changed. */
  statusChanged: boolean;
  /** Requests a `plan` input after the currently queued events have been handled. */
  planWanted: boolean;
  /** The graceful shutdown is complete: leave the ring and exit. */
  leave: boolean;
  /** The reason why the shutdown cannot be graceful: exit, and end the ring without a leave message. */
  uncleanExit: string | null;
  /** The reason why this manager must restart, for example because its node was fenced but is still running. */
  restart: string | null;
  /** This node may continue without having seen all other nodes since its boot, so the ring can end `wait-for-all`. */
  endWaitForAll: boolean;
}

export const noEffects = (): Effects => ({
  checkpoint: [],
  writes: [],
  send: [],
  timers: [],
  agents: [],
  databases: [],
  witness: [],
  fenced: [],
  evicted: [],
  replies: [],
  attributesWritten: [],
  alerts: null,
  journal: [],
  reportingFailure: null,
  bugs: [],
  broadcasts: [],
  statusChanged: false,
  planWanted: false,
  leave: false,
  uncleanExit: null,
  restart: null,
  endWaitForAll: false,
});
