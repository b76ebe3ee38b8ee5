/**
 * The effects that one step of the membership core returns.
 *
 * The caller must apply them in this order: start `persist`, then `send`, `timers`, `deliver` and `trace`. It does not
 * wait for persist requests. The core holds back anything that depends on one until an input confirms that it is
 * durable.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { AbsentPeer, GroupEvent, GroupMember, MembershipView, RingConfiguration, RingId } from '../../contract.ts';
import type { FrameToSend } from '../boundary.ts';
import type { SetVotes } from '../quorum/expected-votes.ts';
import type { RingTimer } from './inputs.ts';

/** Persist that ring sequence numbers up to `upTo` may have been used, then confirm with `ring-seq-reserved`. */
export interface ReserveRingSeq {
  readonly type: 'reserve-ring-seq';
  readonly upTo: number;
}

/**
 * Record that wait-for-all is satisfied, until the next boot or {@link ForgetBoot}. The next process start reads this
 * as `waitForAllSatisfied`.
 */
export interface RememberWaitForAll {
  readonly type: 'remember-wait-for-all';
}

/**
 * Delete all per-boot state before the process exits. That state exists so that a restart after a crash can resume.
 * After a graceful shutdown, the next start must behave like the first one after a boot.
 */
export interface ForgetBoot {
  readonly type: 'forget-boot';
}

/** Persist the expected votes, then confirm with `votes-stored`. */
export interface StoreVotes {
  readonly type: 'store-votes';
  readonly set: SetVotes;
}

export type PersistRequest = ReserveRingSeq | RememberWaitForAll | ForgetBoot | StoreVotes;

export interface ArmTimer {
  readonly type: 'arm';
  readonly timer: RingTimer;
  readonly delayMs: number;
}

export interface CancelTimer {
  readonly type: 'cancel';
  readonly timer: RingTimer;
}

export type TimerChange = ArmTimer | CancelTimer;

/** A new ring configuration. All messages up to the next such delivery belong to it. */
export interface ConfigurationDelivery {
  readonly type: 'configuration';
  readonly configuration: RingConfiguration;
}

/** The membership view has changed. */
export interface MembershipDelivery {
  readonly type: 'membership';
  readonly view: MembershipView;
}

/** A group event for local clients. `clients` is sorted and never empty. */
export interface GroupDelivery {
  readonly type: 'group';
  readonly group: string;
  readonly clients: readonly number[];
  readonly event: GroupEvent;
}

/** Pause or resume reading from a client, to bound its backlog of unsent messages. */
export interface ClientThrottled {
  readonly type: 'client-throttled';
  readonly client: number;
  readonly throttled: boolean;
}

/** The graceful leave is complete. The core ignores all further input. */
export interface LeftCluster {
  readonly type: 'left-cluster';
}

export type RingDelivery = ConfigurationDelivery | MembershipDelivery | GroupDelivery | ClientThrottled | LeftCluster;

export type RingState = 'gather' | 'commit' | 'recovery' | 'operational';

/** Why the node entered the Gather state. */
export type GatherReason =
  | 'start'
  | 'peer-suspected'
  | 'peer-restarted'
  | 'token-lost'
  | 'commit-token-lost'
  | 'join-received'
  | 'merge'
  | 'peer-left'
  | 'member-failed-to-receive'
  | 'sequence-exhausted'
  | 'member-moved-on'
  | 'not-synchronized'
  | 'consensus-timeout';

/** Why a frame was dropped. */
export type FrameDropReason =
  | 'undecodable'
  | 'invalid'
  | 'peer-not-reachable'
  | 'old-incarnation'
  | 'foreign-ring'
  | 'stale'
  | 'duplicate'
  | 'not-in-configuration'
  | 'format-unknown'
  | 'frozen'
  | 'out-of-window'
  | 'left';

/** A protocol event for the log and the black box. Traces do not affect behavior. */
export type RingTrace =
  | {
      readonly type: 'state';
      readonly from: RingState;
      readonly to: RingState;
      readonly ring: RingId;
    }
  | {
      readonly type: 'gather';
      /** The protocol state that the node was in before it entered Gather. */
      readonly from: RingState;
      readonly reason: GatherReason;
      readonly members: readonly NodeId[];
      readonly failed: readonly NodeId[];
    }
  | { readonly type: 'consensus-timeout'; readonly failed: readonly NodeId[] }
  | {
      readonly type: 'recovery';
      readonly ring: RingId;
      readonly format: number;
      /** Number of old-ring messages to retransmit. */
      readonly messages: number;
      readonly transitional: readonly NodeId[];
    }
  | { readonly type: 'installed'; readonly ring: RingId; readonly members: readonly NodeId[] }
  /**
   * Old-ring messages that cannot be delivered, because they follow a gap and their senders are not in the transitional
   * configuration.
   */
  | { readonly type: 'left-behind'; readonly ring: RingId; readonly count: number }
  | { readonly type: 'token-late'; readonly silentMs: number }
  | { readonly type: 'token-retransmitted'; readonly to: NodeId }
  | { readonly type: 'messages-retransmitted'; readonly count: number }
  | { readonly type: 'merge'; readonly with: readonly NodeId[] }
  | { readonly type: 'reservation-pending'; readonly ringSeq: number }
  | {
      readonly type: 'synchronized';
      readonly ring: RingId;
      /** All process groups and their members, as of this point in the agreed message order. */
      readonly groups: readonly { readonly group: string; readonly members: readonly GroupMember[] }[];
      readonly absent: readonly AbsentPeer[];
    }
  /** A client canceled wait-for-all. */
  | { readonly type: 'wait-for-all-ended'; readonly reason: string }
  /** This member has waited long enough for a lost node's watchdog reset, and announces that to the other members. */
  | { readonly type: 'reset-wait-elapsed'; readonly node: NodeId; readonly incarnation: Incarnation }
  /** All members agree that a lost node has been reset by its watchdog. */
  | { readonly type: 'self-fenced'; readonly node: NodeId; readonly incarnation: Incarnation }
  | { readonly type: 'peer-refused'; readonly node: NodeId; readonly reason: string }
  | { readonly type: 'frame-dropped'; readonly from: NodeId; readonly reason: FrameDropReason };

/** The effects of one step. The comment at the top of this file gives their order. */
export interface RingEffects {
  readonly persist: readonly PersistRequest[];
  readonly send: readonly FrameToSend[];
  readonly timers: readonly TimerChange[];
  readonly deliver: readonly RingDelivery[];
  readonly trace: readonly RingTrace[];
  /** A member that forwards the token but does not receive messages. The link layer must test its links. */
  readonly failedToReceive: NodeId | null;
}
