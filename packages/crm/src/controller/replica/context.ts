/**
 * What the functions that apply a message are given, and what they may ask of the member that applies it.
 */

import type { NyxErrorCode } from '@nyx/foundation';
import type { ClusterModel, Schedule } from '@nyx/scheduler';
import type { ClusterConfiguration } from '../../configuration/index.ts';
import type { Fencing } from '../fencing/fencing-messages.ts';
import type { OperationInFlight } from '../instances/instance.ts';
import type { AttributeChange, MessageBody, Snapshot } from '../messages.ts';
import type { CommandSummary } from '../reporting/command-events.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { Writer } from '../state/journal.ts';
import type { Digest } from '../state/lineage.ts';
import type { Agreement, Standing } from '../sync/primary-component.ts';

/** Pure functions that the core is built with. */
export interface Environment {
  /** The highest feature level that `readDocument` and the rest of this release support. */
  readonly featureLevel: number;
  /** A collision-resistant digest; SHA-256 in hexadecimal. */
  readonly digest: Digest;
  /** The configuration that a document writes, or the first mistake in it. */
  readonly readDocument: (document: string, origin: string) => DocumentReading;
  /** Parses and validates a snapshot. Throws if the text is not a state. */
  readonly readSnapshot: (text: string) => ClusterState;
  /** The scheduler. */
  readonly schedule: (model: ClusterModel) => Schedule;
}

/** `digest` is of what the document says, so comments and layout make no difference. */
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

/** Why a command is not carried out: the parts of a `NyxError`. */
export interface Refusal {
  readonly code: NyxErrorCode;
  readonly message: string;
  readonly remedy?: string;
}

/** What a request comes to: the summary for the journal, or why it is refused. */
export type RequestOutcome =
  | {
      readonly summary: CommandSummary;
      readonly node?: string;
      readonly resource?: string;
      /** Whether it must outlive a crash of all members once it was acknowledged. */
      readonly durable: boolean;
      readonly details?: Pick<Acceptance, 'interruptsServices'>;
      then(seq: number): void;
    }
  | Refusal;

export interface Acceptance {
  readonly seq: number;
  readonly version: number;
  readonly summary: CommandSummary;
  readonly interruptsServices?: boolean;
}

/**
 * Why the cluster does not have a resource run: people want it so, nobody may touch it, it may run on a node that is not there, or it
 * cannot.
 */
export type Idleness = 'stopped' | 'left-alone' | 'out-of-reach' | 'blocked';

export interface Whereabout {
  /** The present nodes where it runs. */
  readonly running: readonly string[];
  /** Those of them where it is promoted. */
  readonly promoted: readonly string[];
  /** Absent nodes where it may run, or be promoted if it can be. */
  readonly outOfReach: readonly string[];
  /** Null where it runs, and is promoted if it can be. */
  readonly idle: Idleness | null;
  /** The cluster can do nothing for it, which may be so also while it runs. */
  readonly isBlocked: boolean;
  /** It has failed somewhere, and that is remembered. */
  readonly hasFailed: boolean;
}

export interface Whereabouts {
  readonly configuration: ClusterConfiguration;
  /** Of every configured primitive, by its id, in the order of the configuration. */
  readonly of: ReadonlyMap<string, Whereabout>;
}

/**
 * When whoever gave a command is answered.
 *
 * - `now`
 * - `written`: once every present member has the effect on its disk, or has said that it cannot write.
 */
export type AnswerTime = 'now' | 'written';

/**
 * What one member has to do because of the agreed order. From a message every member derives the same list; `node` says whose business an
 * item is.
 */
export type Consequence =
  | { readonly type: 'send'; readonly body: MessageBody }
  /** The members of the present epoch have come to an agreement, or wait for others. */
  /** `commandId`: the word of a person that it rests on. */
  | { readonly type: 'agreement'; readonly agreement: Agreement; readonly commandId: string | null }
  /** This member is the source of a state for others; `afterWrite`: once its own disk has what it says. */
  | {
      readonly type: 'snapshot';
      readonly epoch: string;
      readonly parts: readonly Snapshot[];
      readonly afterWrite: boolean;
    }
  /** The state was taken over from another member, or from the disk: nothing is known of this node's resources. */
  | { readonly type: 'adopted' }
  /** This member's own versions are not in what it took over. */
  | { readonly type: 'diverged'; readonly versions: string; readonly state: ClusterState }
  /** This member has the state in the present epoch, and must tell so once it is on disk. */
  | { readonly type: 'in-step' }
  /** The record of who may decide has changed and should be on disk soon. */
  | { readonly type: 'component-changed' }
  /** This member waits for its peers no more: its ring need not either. */
  | { readonly type: 'wait-ended' }
  | { readonly type: 'execute'; readonly node: string; readonly operation: OperationInFlight }
  | {
      readonly type: 'cancel-recurring';
      readonly node: string;
      readonly resource: string;
      readonly operation: string;
      readonly intervalMs: number;
    }
  /** The state as it is now must get to this member's disk, and everybody must hear of it. */
  | { readonly type: 'write'; readonly commandId: string }
  /** A member has a request's effect on its disk, or cannot write: it waits for no more. */
  | { readonly type: 'written'; readonly commandId: string; readonly node: string; readonly isDurable: boolean }
  /** A member has the whole state of a revision on its disk, or cannot write it. */
  | { readonly type: 'state-written'; readonly node: string; readonly revision: number; readonly isDurable: boolean }
  | { readonly type: 'configuration-changed' }
  /** What an agent on `node` wrote can be read here from now on. */
  | {
      readonly type: 'attributes-written';
      readonly writeId: string | null;
      readonly node: string;
      readonly changes: readonly AttributeChange[];
    }
  /** The same of a ticket, which is answered once disks have it by the name `commandId`; `null` where the members write nothing. */
  | {
      readonly type: 'ticket-written';
      readonly writeId: string;
      readonly node: string;
      readonly commandId: string | null;
    }
  | {
      readonly type: 'accepted';
      readonly commandId: string;
      readonly acceptance: Acceptance;
      /** Where everything was before anything of it was carried out; null where no configuration was in force. */
      readonly found: Whereabouts | null;
      readonly answer: AnswerTime;
    }
  | {
      readonly type: 'refused';
      readonly commandId: string;
      readonly refusal: Refusal;
      readonly answer: AnswerTime;
    }
  /** `node` is to run the fence agent as the `started` step says. */
  | { readonly type: 'fence'; readonly node: string; readonly order: Fencing }
  /** `node` is to run the agents that let it in again. */
  | { readonly type: 'unfence'; readonly node: string; readonly attempt: number; readonly definition: string }
  | {
      readonly type: 'fenced';
      readonly node: string;
      readonly target: string;
      readonly id: number;
      readonly incarnation: number | null;
    }
  /** The level of `device` says that `node` has no power. If it reads this, it says so. */
  | { readonly type: 'called-off'; readonly node: string; readonly device: string }
  /** A node has asked for leave. */
  | { readonly type: 'leave-begun'; readonly node: string }
  | { readonly type: 'take-leave'; readonly node: string }
  | {
      readonly type: 'restart-announced';
      readonly node: string;
      /** The start that is about to end: a promise of another one holds no longer. */
      readonly incarnation: number | null;
      readonly withinMs: number;
    };

export interface ApplyContext {
  readonly state: ClusterState;
  readonly environment: Environment;
  /** The configuration in force; replaced by a change. */
  configuration: ClusterConfiguration | null;
  /** What the present members may do. */
  readonly standing: Standing;
  /** The present epoch, empty while its members have not agreed, and the ring that it belongs to. */
  readonly epoch: string;
  readonly ring: string;
  readonly ringSeq: number;
  /** The change of groups in the ring by which the members came together. */
  readonly groupChange: number;
  /** Names of the group's present members. */
  readonly members: readonly string[];
  readonly sender: string;
  readonly writer: Writer;
  readonly consequences: Consequence[];
}
