/**
 * What goes into the manager's core and the work that it owes to the outside after each step.
 */

import type { AlertPayload, OperationStatus } from '@nyx/agents/contract';
import type {
  GroupConfiguration,
  GroupMember,
  LinkView,
  MembershipView,
  PeerSilence,
  RingStatus,
} from '@nyx/membership/client';
import type { DeviceUse } from '../configuration/index.ts';
import type { NeededSecret } from '../configuration/needed-secrets.ts';
import type { ClusterCommand, CommandAcceptance, Requester } from '../contract/commands.ts';
import type { DeviceTest } from '../contract/equipment.ts';
import type { JournalEntry } from '../contract/journal.ts';
import type { AgentRecommendations, KernelAnswer, LocalNetworkFailure, ReplicatedCopy } from '../ports.ts';
import type { OperationInFlight } from './instances/instance.ts';
import type { AttributeChange, MessageBody } from './messages.ts';
import type { Refusal } from './replica/context.ts';
import type { StoredEntry } from './reporting/catalog.ts';

/** One thing that has happened. `nowMs` is monotonic; `epochMs` is civil time, for what people read. */
export type Input = { readonly nowMs: number; readonly epochMs: number } & InputBody;

export type InputBody =
  /** The ring's view changed. */
  | {
      readonly type: 'membership';
      readonly view: MembershipView;
      /** Milliseconds since the last answer of each node that has just been lost, where the shell could tell. */
      readonly silentMs: Readonly<Record<string, number>>;
    }
  /** The group's members changed, at this place in the agreed order. */
  | {
      readonly type: 'group';
      readonly configuration: GroupConfiguration;
      /** Milliseconds since the last answer of each node that has just been lost, where the shell could tell. */
      readonly silentMs: Readonly<Record<string, number>>;
    }
  /** The next message in the agreed order. `sentEpochMs` is the sender's civil time. */
  | { readonly type: 'message'; readonly sender: GroupMember; readonly sentEpochMs: number; readonly body: MessageBody }
  /** A member sent a message that this release cannot decode. */
  | { readonly type: 'unreadable-message'; readonly node: number; readonly reason: string }
  /** A write that carried this token is on disk. */
  | { readonly type: 'persisted'; readonly token: string }
  | { readonly type: 'persist-failed'; readonly token: string | null; readonly reason: string }
  | { readonly type: 'timer'; readonly id: string }
  /** The turn to plan that an effect asked for. Events that waited meanwhile have been handled. */
  | { readonly type: 'plan' }
  | {
      readonly type: 'submit';
      readonly commandId: string;
      readonly command: ClusterCommand;
      readonly asker: Requester;
    }
  | ({ readonly type: 'operation-ended'; readonly operationId: string; readonly detection: string | null } & Ending)
  | ({
      readonly type: 'recurring-report';
      readonly operationId: string;
      readonly resource: string;
      readonly operation: string;
      readonly intervalMs: number;
      readonly expectedExitCode: number;
      readonly trigger: 'interval' | 'kernel event';
      readonly detection: string | null;
    } & Ending)
  | {
      readonly type: 'fence-ended';
      readonly run: number;
      readonly target: string;
      readonly succeeded: boolean;
      readonly reason: string;
      readonly durationMs: number;
      /** The result of the status query before the order, if notable. After `late` and `failed`, no order was sent. */
      readonly query?: 'off' | 'late' | 'failed';
    }
  /** A member has missed a heartbeat, or answers again. */
  | ({ readonly type: 'silence' } & PeerSilence)
  /** Whether the kernel of a member that is silent answers; `unknown` where its silence would show nothing. */
  | { readonly type: 'kernel-known'; readonly target: string; readonly kernel: KernelAnswer }
  /**
   * `offBy`: the first device of a level all of whose devices say that the target has no power, or `null`. `aliveMsAgo`: how long ago the target last
   * showed that it lives, as looked for after the answer; `null` where that is not known.
   */
  | {
      readonly type: 'power-known';
      readonly question: number;
      readonly target: string;
      readonly offBy: string | null;
      readonly aliveMsAgo: number | null;
    }
  | {
      readonly type: 'device-checked';
      readonly device: string;
      readonly working: boolean;
      readonly reason: string;
      readonly durationMs: number;
    }
  | ({ readonly type: 'device-tested' } & DeviceTest)
  /** `off`: every device of the level says that the host has no power. `on`: all have answered, and one that it is on. Else `null`. */
  | { readonly type: 'power-checked'; readonly word: 'on' | 'off' | null }
  | {
      readonly type: 'links';
      readonly links: readonly LinkView[];
      /** Peers that the ring does not let in: another key, other settings. */
      readonly refusedPeers: RingStatus['refusedPeers'];
      readonly conflictingPeers: RingStatus['conflictingPeers'];
      /** By how much two nodes may differ in noticing that they lost each other. */
      readonly detectionSkewMs: number;
    }
  /** Why this node takes its own network for the broken one, or null where it does not any more. */
  | { readonly type: 'impairment'; readonly trouble: LocalNetworkFailure | null }
  /** An alert has reached its receiver. */
  | { readonly type: 'alert-delivered'; readonly alert: string; readonly seq: number }
  /** Which alerts could not be delivered from here, in words; `null` once all have been. */
  | { readonly type: 'alert-trouble'; readonly reason: string | null }
  /** The clients of a service get answers again, after so long without one. */
  | { readonly type: 'clients-answered'; readonly service: string; readonly silentMs: number }
  | { readonly type: 'copies'; readonly copies: readonly ReplicatedCopy[] }
  /** This node's own configuration file was written; the digest is empty where it is no configuration. */
  | { readonly type: 'file-written'; readonly digest: string }
  | { readonly type: 'described'; readonly agents: Readonly<Record<string, AgentRecommendations | null>> }
  | { readonly type: 'launch-checked'; readonly resource: string; readonly canLaunch: boolean }
  /** The result of `check-secrets`: the first secret that cannot be read, or `null` if all can. */
  | {
      readonly type: 'secrets-checked';
      readonly commandId: string;
      readonly unreadable: (NeededSecret & { readonly reason: string }) | null;
    }
  /** What a dead predecessor's agents had left running is over. */
  | { readonly type: 'swept' }
  /** An agent of this node writes attributes. Answered by {@link Effects.attributesWritten}, unless the members come apart meanwhile. */
  | { readonly type: 'write-attributes'; readonly writeId: string; readonly changes: readonly AttributeChange[] };

export interface Ending {
  readonly status: OperationStatus;
  readonly exitCode: number;
  readonly exitReason: string;
  readonly durationMs: number;
  /** Of an agent that exists in two forms, which of them runs the resource. */
  readonly implementation?: string;
}

/** Something to be written, in the order given. A token is answered with `persisted` or `persist-failed`. */
export type Write =
  | { readonly type: 'state'; readonly text: string; readonly token: string | null }
  | { readonly type: 'journal'; readonly entries: readonly StoredEntry[] }
  /** A second history that must not be lost: the state as it was and its document, under the directory of such histories. */
  | { readonly type: 'diverged'; readonly file: string; readonly text: string; readonly document: string };

export type TimerEffect =
  | { readonly type: 'arm'; readonly id: string; readonly delayMs: number }
  | { readonly type: 'cancel'; readonly id: string };

/** Work for the resource agents of this node. */
export type ResourceAgentWork =
  | { readonly type: 'execute'; readonly operation: OperationInFlight }
  | { readonly type: 'schedule'; readonly operation: OperationInFlight }
  /** End this operation before its time. It is answered as any other, with the status `cancelled`. */
  | { readonly type: 'cancel'; readonly operationId: string }
  | {
      readonly type: 'cancel-recurring';
      readonly resource: string;
      readonly operation: string;
      readonly intervalMs: number;
    }
  /** Everything on this node is to be found out anew. */
  | { readonly type: 'cancel-all-recurring' }
  /** Finds out whether the operation would reach its agent now, without running it. Answered by `launch-checked`. */
  | { readonly type: 'check-launch'; readonly operation: OperationInFlight }
  /** Tries to read the secrets that a proposed configuration needs. Answered by `secrets-checked`. */
  | { readonly type: 'check-secrets'; readonly commandId: string; readonly secrets: readonly NeededSecret[] }
  | { readonly type: 'describe'; readonly agents: readonly string[] };

/** Agents to be run or ended on this node. */
export type AgentWork =
  | ResourceAgentWork
  | {
      readonly type: 'fence';
      /** No two runs of fence agents in a manager's life have the same number. */
      readonly run: number;
      readonly target: string;
      /** `on` unfences this node, or powers another node on. */
      readonly action: 'off' | 'on';
      /** Query the target's power status first. If that takes longer than `respondWithinMs`, send no order. */
      readonly query?: { readonly respondWithinMs: number | null };
      /** All must do it. None, of an unfencing, where the devices are gone from the configuration meanwhile. */
      readonly devices: readonly DeviceUse[];
      /** Asked first about this node: where one says that it is cut off, nothing is done and the run has failed. */
      readonly ownAccess?: readonly DeviceUse[];
    }
  /** End this run before its time, if it still is under way. It is answered as one that failed. */
  | { readonly type: 'cancel-fence'; readonly run: number }
  | {
      readonly type: 'check-device';
      readonly device: string;
      readonly agent: string;
      readonly parameters: Readonly<Record<string, string>>;
      readonly secrets: Readonly<Record<string, string>>;
      readonly timeoutMs: number;
    }
  /** Whether the target has power. Answered by `power-known` as soon as all devices of a level say *off*, or when nobody has more to say. */
  | {
      readonly type: 'ask-power';
      readonly question: number;
      readonly target: string;
      /** Where the target's kernel would answer if it lived. */
      readonly addresses: readonly string[];
      readonly levels: readonly { readonly device: string; readonly uses: readonly DeviceUse[] }[];
    }
  /** What a level says of a member that runs. One at a time, answered by `power-checked`; it gives way to every `ask-power` and `fence`. */
  | { readonly type: 'check-power'; readonly target: string; readonly uses: readonly DeviceUse[] }
  /** End that question before its time, if it still is out. */
  | { readonly type: 'cancel-power-check' }
  /** Whether the kernel of the target answers. Answered by `kernel-known`. */
  | { readonly type: 'ask-kernel'; readonly target: string; readonly addresses: readonly string[] };

export type Reply =
  | { readonly commandId: string; readonly acceptance: CommandAcceptance }
  | { readonly commandId: string; readonly refusal: Refusal };

/** An event that someone is to be told of. */
export interface AlertEffect {
  /** The alert's id in the configuration, which says who that is when it is sent. */
  readonly alert: string;
  /** When it happened, by civil time. */
  readonly atMs: number;
  readonly news: AlertPayload;
}

/**
 * Work owed after one step, to be carried out in the order of the fields: what `writes` holds must be handed to the
 * disk before any of `send` leaves. A write that others rely on is answered by an input, and the message that says so
 * is sent only then.
 */
export interface Effects {
  readonly writes: Write[];
  readonly send: MessageBody[];
  readonly timers: TimerEffect[];
  readonly agents: AgentWork[];
  /** Incarnations that the ring must be told of as isolated. */
  readonly fenced: { readonly id: number; readonly incarnation: number }[];
  /** Incarnations that the ring is to go on without now: they are dead. */
  readonly givenUp: { readonly id: number; readonly incarnation: number }[];
  readonly replies: Reply[];
  /** Writes of agents that can be read here from now on, or were refused. */
  readonly attributesWritten: { readonly writeId: string; readonly refusal: Refusal | null }[];
  /** All that is to be delivered from here now, in order; null where that is as it was. What is not among them any more is no concern of this node. */
  alerts: readonly AlertEffect[] | null;
  /** New entries of the journal, in order. */
  readonly journal: JournalEntry[];
  /** What the status shows may have changed. */
  statusChanged: boolean;
  /** Give a `plan` input once the events that wait now have been handled. */
  planWanted: boolean;
  /** Everything has moved away: leave the ring and end. */
  leave: boolean;
  /** This node was isolated and yet runs, or may not take part: end this manager, to begin anew. */
  restart: string | null;
  /** This node may go on without having met all others since its boot: the ring need not wait for them either. */
  endWaitForAll: boolean;
}

export const noEffects = (): Effects => ({
  writes: [],
  send: [],
  timers: [],
  agents: [],
  fenced: [],
  givenUp: [],
  replies: [],
  attributesWritten: [],
  alerts: null,
  journal: [],
  statusChanged: false,
  planWanted: false,
  leave: false,
  restart: null,
  endWaitForAll: false,
});
