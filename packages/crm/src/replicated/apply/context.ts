/**
 * The context that message handlers receive, and the work that they can request from the member that applies the
 * message.
 */

import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterCommand, Requester } from '@nyx/contract';
import type { ClusterModel, Schedule } from '@nyx/scheduler';
import type { CommandSummary } from '../../reporting/command-events.ts';
import type { Phrase } from '../../reporting/phrases.ts';
import type { Refusal } from '../../reporting/refusals.ts';
import type { Agreement, PartitionRole } from '../agreement/primary-component.ts';
import type { Fencing } from '../messages/fencing-messages.ts';
import type { AttributeChange, Dispatch, MessageBody, MessageOf, Snapshot } from '../messages/messages.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { OperationInFlight } from '../state/instance.ts';
import type { Digest } from '../state/lineage.ts';
import type { SealedReporting } from '../state/reporting-data.ts';
import type { Writer } from '../state/writer.ts';

/** Pure functions that are injected into the core. */
export interface Environment {
  /** Only for display: decisions depend on the feature level. */
  readonly nyxVersion: string;
  /** The highest feature level that `readDocument` and the rest of this release support. */
  readonly featureLevel: number;
  /** A collision-resistant digest; SHA-256 in hexadecimal. */
  readonly digest: Digest;
  /** Parses a document. Returns its configuration, or its first validation error. */
  readonly readDocument: (document: string, origin: string) => DocumentReading;
  /** Parses and validates a snapshot. Throws if the text is not a state. */
  readonly readSnapshot: (text: string) => ClusterState;
  /** Parses a reporting part. Its malformed fields start empty. Throws if the text is not JSON. */
  readonly readReporting: (text: string) => SealedReporting;
  /** The scheduler. */
  readonly schedule: (model: ClusterModel) => Schedule;
}

/** A parsed document. `digest` covers only the content, so comments and layout do not affect it. */
export type DocumentReading =
  | {
      readonly ok: true;
      readonly configuration: ClusterConfiguration;
      readonly document: string;
      readonly digest: string;
      /** The lowest feature level at which a node can read all keys and values in the document. */
      readonly featureLevel: number;
    }
  | { readonly ok: false; readonly refusal: Refusal };

/** The result of validating a request: its summary for the event log and its effect (`then`), or a refusal. */
export type RequestOutcome =
  | {
      readonly summary: CommandSummary;
      readonly node?: string;
      readonly resource?: string;
      /** Whether the request, once acknowledged, must survive a crash of all members. */
      readonly durable: boolean;
      readonly details?: Pick<Acceptance, 'interruptsServices' | 'mustShutDown'>;
      then(): void;
    }
  | Refusal;

export interface Acceptance {
  readonly seq: number;
  readonly version: number;
  readonly summary: CommandSummary;
  readonly interruptsServices?: boolean;
  readonly mustShutDown?: boolean;
  readonly isUnchanged?: true;
}

/**
 * Why a resource is not running or not promoted: an operator stopped it, it is unmanaged or in maintenance mode, it may
 * be running on an unreachable node, or it cannot run.
 */
export type IdleReason = 'stopped' | 'unmanaged' | 'unreachable' | 'blocked';

export interface ResourceLocation {
  /** The online nodes on which the resource is running. */
  readonly running: readonly string[];
  /** The online nodes on which the resource is promoted. */
  readonly promoted: readonly string[];
  /** The absent nodes on which the resource may be running or, if it is promotable, may be promoted. */
  readonly unreachableOn: readonly string[];
  /** `null` if the resource is running or, if it is promotable, is promoted. */
  readonly idle: IdleReason | null;
  /** Whether the resource is blocked. A running resource can be blocked too. */
  readonly isBlocked: boolean;
  /** Whether the resource has a recorded failure on any node. */
  readonly hasFailed: boolean;
}

export interface ResourceLocations {
  readonly configuration: ClusterConfiguration;
  /** The location of every configured primitive, by id, in configuration order. */
  readonly of: ReadonlyMap<string, ResourceLocation>;
}

/**
 * When the requester of a command gets the reply.
 *
 * - `now`: immediately.
 * - `written`: once every present member has written the effect to disk, or has reported that it cannot.
 */
export type AnswerTime = 'now' | 'written';

/**
 * Work that results from applying a message. Every member derives the same list from a message. If an item is meant for
 * one member, `node` names that member.
 */
export type Consequence =
  | { readonly type: 'send'; readonly body: MessageBody }
  /**
   * The members of the current epoch have reached an agreement, or are waiting for other nodes.
   * `commandId` identifies the operator's confirmation on which the agreement is based, if any.
   */
  | { readonly type: 'agreement'; readonly agreement: Agreement; readonly commandId: string | null }
  /** This member must send its state to other members. With `afterWrite`, it must first write that state to disk. */
  | {
      readonly type: 'snapshot';
      readonly epoch: string;
      readonly parts: readonly Snapshot[];
      readonly afterWrite: boolean;
    }
  /** The state came from another member or from disk, so the state of this node's resources is unknown. */
  | { readonly type: 'adopted' }
  /** This member has configuration versions that are missing from the state that it is about to adopt. */
  | { readonly type: 'diverged'; readonly versions: Phrase; readonly state: ClusterState }
  /** This member is in sync in the current epoch, and must report that once the state is on disk. */
  | { readonly type: 'in-sync' }
  /** The primary partition record has changed and should be written to disk soon. */
  | { readonly type: 'component-changed' }
  /** New arbitration terms were proposed or have taken effect. */
  | { readonly type: 'terms-changed' }
  /** The stop phase of a restart has ended. A state on disk that still has the request would repeat the restart. */
  | { readonly type: 'restart-continued' }
  /** This member no longer waits for its peers, so its ring can stop waiting too. */
  | { readonly type: 'wait-ended' }
  | { readonly type: 'execute'; readonly node: string; readonly operation: OperationInFlight }
  | ({ readonly type: 'cancel-recurring' } & Dispatch['cancels'][number])
  /** This member must write the current state to disk and report the result to all members. */
  | { readonly type: 'write'; readonly commandId: string }
  /** A member has written a request's effect to disk, or has failed to. The reply no longer waits for that member. */
  | { readonly type: 'written'; readonly commandId: string; readonly node: string; readonly isDurable: boolean }
  /** A member has written the complete state at `revision` to disk, or has failed to. */
  | { readonly type: 'state-written'; readonly node: string; readonly revision: number; readonly isDurable: boolean }
  | { readonly type: 'configuration-changed' }
  /** The attributes that an agent on `node` wrote are now readable on this member. */
  | {
      readonly type: 'attributes-written';
      readonly writeId: string | null;
      readonly node: string;
      readonly changes: readonly AttributeChange[];
    }
  | {
      readonly type: 'accepted';
      readonly commandId: string;
      readonly acceptance: Acceptance;
      /** The resource locations before the command took effect, or `null` if there was no configuration. */
      readonly priorLocations: ResourceLocations | null;
      readonly answer: AnswerTime;
    }
  | {
      readonly type: 'refused';
      readonly commandId: string;
      readonly refusal: Refusal;
      readonly answer: AnswerTime;
    }
  /** `node` must run the fence agent as the `started` step specifies. */
  | { readonly type: 'fence'; readonly node: string; readonly order: Fencing }
  /** `node` must run the agents that unfence it. */
  | { readonly type: 'unfence'; readonly node: string; readonly attempt: number; readonly definition: string }
  | { readonly type: 'fenced'; readonly node: string; readonly id: number; readonly incarnation: number | null }
  /** The fencing level of `device` reports `node` as off. If `node` receives this, it replies that it is running. */
  | { readonly type: 'reported-off'; readonly node: string; readonly device: string }
  /** A node has requested a graceful shutdown. */
  | { readonly type: 'leave-begun'; readonly node: string }
  | { readonly type: 'shut-down'; readonly node: string }
  | {
      readonly type: 'restart-announced';
      readonly node: string;
      /** The incarnation that is about to end. The announcement does not apply to any other incarnation. */
      readonly incarnation: number | null;
      readonly withinMs: number;
    };

export type ConsequenceOf<Type extends Consequence['type']> = Extract<Consequence, { readonly type: Type }>;

export interface ApplyContext {
  readonly state: ClusterState;
  readonly environment: Environment;
  /** The current configuration. Committing a change replaces it. */
  configuration: ClusterConfiguration | null;
  /** The role of this partition, which determines what its members may do. */
  readonly partitionRole: PartitionRole;
  /** The current epoch, or an empty string until its members have agreed. `ring` and `ringSeq` identify its ring. */
  readonly epoch: string;
  readonly ring: string;
  readonly ringSeq: number;
  /** The number of the group change, within the ring, that formed this membership. */
  readonly groupChange: number;
  /** The names of the group's current members. */
  readonly members: readonly string[];
  readonly sender: string;
  readonly writer: Writer;
  readonly consequences: Consequence[];
}

export type CommandOf<Type extends ClusterCommand['type']> = Extract<ClusterCommand, { readonly type: Type }>;

/** The context in which a command is validated. A cluster without a configuration refuses every command earlier. */
export interface CommandContext extends Omit<ApplyContext, 'configuration'> {
  readonly configuration: ClusterConfiguration;
  readonly requester: Requester;
}

export type CommandMessage<Command = ClusterCommand> = MessageOf<'command'> & { readonly command: Command };

/** Refuses a command that has changed nothing, so the reply need not wait for a disk. */
export function refuseCommand(context: Pick<ApplyContext, 'consequences'>, commandId: string, refusal: Refusal): void {
  context.consequences.push({ type: 'refused', commandId, refusal, answer: 'now' });
}
