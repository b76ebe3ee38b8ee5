/**
 * Decides whether to feed this node's watchdog. The caller operates the device.
 *
 * The watchdog is fed while the ring and all vital processes are healthy. Once the node has been quorate since boot, it
 * must also stay quorate or run no resources. The membership view alone does not prove quorum, because it goes stale if
 * this process stalls. So a quorum of members must also have answered a heartbeat sent within the published detection
 * time.
 *
 * Opening the device and setting its timeout also feed it, so they need the same permission as a write. Otherwise a
 * ring process in a restart loop would keep a partitioned host alive while its peers count it as fenced (see
 * `guard-terms.ts`).
 *
 * With a witness, the manager gives an *order* at run time. It adds one condition: the peer must answer heartbeats.
 */

import { t } from '@nyx/foundation';
import type { GuardTerms, WatchdogView } from '../../contract.ts';

/** Number of health checks, and therefore feeds, per watchdog timeout. */
const FEEDS_PER_TIMEOUT = 5;
const FEED_MS_MAX = 1000;
/**
 * The interval of the checks while the watchdog may not be fed. It is short because the device is counting down, also
 * before a restarted process has opened it. A quorum or a peer that returns late must still prevent the reset.
 */
const STARVED_CHECK_MS = 50;
/** The time from a failed write to the next check. */
const RETRY_MS = 100;
/**
 * The watchdog treats the ring as unhealthy if forming a new ring takes longer than this multiple of `detectionMs`, or
 * than `FORMING_MS_MIN` if that is longer.
 */
const FORMING_DETECTIONS = 20;
const FORMING_MS_MIN = 30_000;

/** The feed interval under an order. A restart of the ring or a contest for the witness gets the rest of the timeout. */
const ORDERED_FEED_MS = 200;
/** How long a vital process may be unhealthy under an order, whose timeout is too short for a restart of the manager. */
const RECOVERY_MS = 30_000;
/** Under an order, a feed must complete within this time after the detection time, or the process is killed. */
export const FEED_GRACE_MS = 150;
/** A device has failed if its host outlives an order to reset by this many timeouts. Some devices need two. */
const RESET_TIMEOUTS_MAX = 3;

/** The manager's order to feed the watchdog only while a peer answers. */
export interface WatchdogOrder {
  readonly detectionMs: number;
  readonly timeoutMs: number;
  /** If true, the watchdog is not fed again, unless it fails to reset the host. */
  readonly isReset: boolean;
}

/** A snapshot of this node's health. */
export interface WatchdogFacts {
  readonly unhealthy: readonly { readonly name: string; readonly reason: string }[];
  readonly isOperational: boolean;
  readonly quorate: boolean;
  /** True in two-node mode, where one node is a quorum and no reply from a peer is needed. */
  readonly twoNode: boolean;
  /** Age of the newest heartbeat that a quorum of members has answered, or infinity if there is none. */
  readonly answeredMs: number;
  /** Age of the newest heartbeat that any peer has answered, member or not. Only an order needs it. */
  readonly peerAnsweredMs?: number;
  /** True if this node may be running a resource that must be active on only one node. */
  readonly runsResources: boolean;
}

export type WatchdogInput =
  /** If `startsWithFeed` is true, the device counts as armed only after the next `fed`. */
  | { readonly type: 'opened'; readonly timeoutMs: number; readonly nowMs: number; readonly startsWithFeed?: boolean }
  /** The device could not be opened. */
  | { readonly type: 'unusable'; readonly reason: string; readonly nowMs: number }
  /** A write has failed. The device stays open and may be counting down, so the next check that permits a feed repeats it. */
  | { readonly type: 'feed-failed'; readonly reason: string }
  /** A write has succeeded. It matters only after `feed-failed` or `startsWithFeed`. */
  | { readonly type: 'fed' }
  | { readonly type: 'check'; readonly facts: WatchdogFacts; readonly nowMs: number }
  /** The node became quorate. This is a separate input because quorum can be gained and lost between two checks. */
  | { readonly type: 'quorate' }
  /** Gives or withdraws the order. It is ignored during an order to reset. */
  | { readonly type: 'order'; readonly order: WatchdogOrder | null }
  /**
   * The ring process is exiting. `isGraceful` is true for a graceful shutdown, after which the node needs no fencing.
   */
  | { readonly type: 'end'; readonly isGraceful: boolean; readonly nowMs: number };

export interface WatchdogEffects {
  /**
   * The operation that the caller must perform on the watchdog device. After `open`, it must report `opened` or
   * `unusable`. `disarm` must be performed even if the device was opened only by the previous ring process.
   */
  readonly device: 'open' | 'feed' | 'disarm' | 'nothing';
  /** The watchdog guarantees to publish. Present only if they changed. */
  readonly guard?: GuardTerms | null;
  /** If true, record until the next boot that the node has been quorate. */
  readonly rememberQuorate: boolean;
  /** A change to log: the reason why feeding stopped, or `null` if it resumed. */
  readonly starvedReason?: string | null;
  /** With a reason: only the peer's silence stops the feeding, as at the start of every failover through the witness. */
  readonly awaitsContest?: true;
  /** The host has outlived an order to reset. The order continues as an ordinary one. */
  readonly hasFailedToReset?: true;
  /** Milliseconds until the next check, or `null` for no further check. */
  readonly againMs: number | null;
}

const NOTHING: WatchdogEffects = { device: 'nothing', rememberQuorate: false, againMs: null };

const peerIsSilent = (): string => t`the peer does not answer heartbeats`;

export class WatchdogCore {
  readonly #detectionMs: number;
  readonly #isConfigured: boolean;
  #order: WatchdogOrder | null = null;
  #resetOrderedAtMs: number | null = null;
  #healthyAtMs: number | null = null;
  /** The device's timeout, or `null` while the device is not open. */
  #timeoutMs: number | null = null;
  #hasBeenQuorate: boolean;
  #operationalAtMs: number | null = null;
  #fedAtMs = 0;
  #previouslyFedAtMs = 0;
  /** Why the open device may not be counting down. A BMC that restarts, for example, fails writes and forgets its timer. */
  #doubt: string | null = null;
  #starvedFor: string | null = null;
  #unusableFor: string | null = null;

  /**
   * `detectionMs` is the time within which this node promises to stop feeding its watchdog after it is cut off.
   * `hasBeenQuorate` is true if the node has had quorum at any time since boot. `isConfigured` is false if the
   * ring has no watchdog of its own, so that the device is used only under an order.
   */
  constructor(detectionMs: number, hasBeenQuorate: boolean, isConfigured = true) {
    this.#isConfigured = isConfigured;
    this.#detectionMs = detectionMs;
    this.#hasBeenQuorate = hasBeenQuorate;
  }

  step(input: WatchdogInput): WatchdogEffects {
    switch (input.type) {
      case 'opened':
        this.#timeoutMs = input.timeoutMs;
        this.#operationalAtMs = input.nowMs;
        this.#fedAtMs = input.nowMs;
        this.#unusableFor = null;
        this.#doubt = input.startsWithFeed ? t`the watchdog device has not been fed yet` : null;
        return { ...NOTHING, ...(this.#doubt === null && this.#publication()), againMs: 0 };
      case 'feed-failed':
        this.#fedAtMs = this.#previouslyFedAtMs;
        return { ...NOTHING, ...this.#setDoubt(input.reason), againMs: RETRY_MS };
      case 'fed':
        return { ...NOTHING, ...this.#setDoubt(null), againMs: this.#feedIntervalMs() };
      case 'unusable': {
        const wasArmed = this.#timeoutMs !== null;
        this.#timeoutMs = null;
        this.#unusableFor = input.reason;
        const againMs = this.#order && ORDERED_FEED_MS;
        return { ...NOTHING, ...(wasArmed && this.#isConfigured && { guard: null }), againMs };
      }
      case 'order':
        return this.#takeOrder(input.order);
      case 'quorate': {
        const rememberQuorate = !this.#hasBeenQuorate;
        this.#hasBeenQuorate = true;
        return { ...NOTHING, rememberQuorate };
      }
      case 'check':
        return this.#checkReset(input.nowMs) ?? this.#check(input.facts, input.nowMs);
      case 'end':
        if (this.#order) return NOTHING;
        return this.#unusableFor === null && input.isGraceful ? { ...NOTHING, device: 'disarm' } : NOTHING;
    }
  }

  view(nowMs: number): WatchdogView {
    if (this.#timeoutMs === null) {
      const isWaiting = this.#unusableFor === null && this.#starvedFor !== null;
      const reason = this.#unusableFor ?? this.#starvedFor ?? t`the watchdog device has not been opened yet`;
      return { state: isWaiting ? 'starved' : 'unusable', timeoutMs: null, reason, fedMsAgo: null };
    }
    const whenPermitted = this.#doubt === null ? 'fed' : 'unusable';
    return {
      state: this.#starvedFor === null ? whenPermitted : 'starved',
      timeoutMs: this.#timeoutMs,
      reason: this.#starvedFor ?? this.#doubt ?? '',
      fedMsAgo: Math.round(nowMs - this.#fedAtMs),
    };
  }

  /**
   * True if the watchdog may be fed once now. The health snapshot `facts` must have been taken after the previous feed
   * completed.
   */
  mayFeed(facts: WatchdogFacts, nowMs: number): boolean {
    return this.#reasonToStarve(facts, nowMs) === null;
  }

  #takeOrder(order: WatchdogOrder | null): WatchdogEffects {
    const previous = this.#order;
    if (previous?.isReset) return NOTHING;
    this.#order = order;
    if (order || !previous || this.#isConfigured) return { ...NOTHING, againMs: 0 };
    this.#timeoutMs = null;
    this.#starvedFor = null;
    this.#healthyAtMs = null;
    return { ...NOTHING, device: 'disarm' };
  }

  /** Ends an overdue order to reset, so that the device cannot reset the host at some unexpected later time. */
  #checkReset(nowMs: number): WatchdogEffects | null {
    if (!this.#order?.isReset) return null;
    this.#resetOrderedAtMs ??= nowMs;
    if (nowMs - this.#resetOrderedAtMs <= RESET_TIMEOUTS_MAX * this.#order.timeoutMs) return null;
    this.#resetOrderedAtMs = null;
    this.#order = { ...this.#order, isReset: false };
    return { ...NOTHING, hasFailedToReset: true, againMs: 0 };
  }

  /** The peers may rely on the device only while it is known to count down. */
  #publication(): Pick<WatchdogEffects, 'guard'> {
    if (!this.#isConfigured || this.#timeoutMs === null) return {};
    const terms = { watchdogTimeoutMs: this.#timeoutMs, detectionMs: this.#detectionMs };
    return { guard: this.#doubt === null ? terms : null };
  }

  #setDoubt(doubt: string | null): Pick<WatchdogEffects, 'guard'> {
    const isChanged = (doubt === null) !== (this.#doubt === null);
    this.#doubt = doubt;
    return isChanged ? this.#publication() : {};
  }

  #feedIntervalMs(): number {
    return Math.min(this.#order ? ORDERED_FEED_MS : FEED_MS_MAX, (this.#timeoutMs ?? 0) / FEEDS_PER_TIMEOUT);
  }

  #check(facts: WatchdogFacts, nowMs: number): WatchdogEffects {
    const isInUse = this.#unusableFor === null && (this.#isConfigured || this.#timeoutMs !== null);
    if (!isInUse && !this.#order) return NOTHING;
    if (facts.unhealthy.length === 0 || this.#healthyAtMs === null) this.#healthyAtMs = nowMs;
    if (facts.isOperational || this.#operationalAtMs === null) this.#operationalAtMs = nowMs;
    const rememberQuorate = facts.quorate && facts.isOperational && !this.#hasBeenQuorate;
    this.#hasBeenQuorate ||= rememberQuorate;
    const reason = this.#reasonToStarve(facts, nowMs);
    const awaitsContest = reason === peerIsSilent();
    const isSame =
      (reason === null) === (this.#starvedFor === null) && awaitsContest === (this.#starvedFor === peerIsSilent());
    const starvedReason = isSame ? {} : { starvedReason: reason, ...(awaitsContest && { awaitsContest }) };
    this.#starvedFor = reason;
    const reports = { rememberQuorate, ...starvedReason };
    if (reason !== null) return { ...reports, device: 'nothing', againMs: STARVED_CHECK_MS };
    if (this.#timeoutMs === null) return { ...reports, device: 'open', againMs: null };
    this.#previouslyFedAtMs = this.#fedAtMs;
    this.#fedAtMs = nowMs;
    return { ...reports, device: 'feed', againMs: this.#feedIntervalMs() };
  }

  #reasonToStarve(facts: WatchdogFacts, nowMs: number): string | null {
    const ordered = this.#order && this.#reasonUnderOrder(this.#order, facts, nowMs);
    return ordered ?? (this.#isConfigured ? this.#configuredReason(facts, nowMs) : null);
  }

  #reasonUnderOrder(order: WatchdogOrder, facts: WatchdogFacts, nowMs: number): string | null {
    if (order.isReset) return t`the cluster has ordered this node to fence itself`;
    const [failed] = facts.unhealthy;
    if (failed && nowMs - (this.#healthyAtMs ?? nowMs) > RECOVERY_MS)
      return t`${failed.name} has not recovered: ${failed.reason}`;
    const isAnswered = (facts.peerAnsweredMs ?? Number.POSITIVE_INFINITY) <= order.detectionMs;
    return isAnswered ? null : peerIsSilent();
  }

  #configuredReason(facts: WatchdogFacts, nowMs: number): string | null {
    const [failed] = facts.unhealthy;
    if (failed) return t`${failed.name} is unhealthy: ${failed.reason}`;
    if (!this.#hasBeenQuorate || !facts.runsResources) return null;
    const formingMs = nowMs - (this.#operationalAtMs ?? nowMs);
    if (formingMs > Math.max(FORMING_MS_MIN, FORMING_DETECTIONS * this.#detectionMs)) {
      return t`this node has been unable to form a membership ring for ${Math.round(formingMs)} ms`;
    }
    if (!facts.quorate) return t`this node runs resources and has lost quorum`;
    if (facts.twoNode || facts.answeredMs <= this.#detectionMs) return null;
    return Number.isFinite(facts.answeredMs)
      ? t`this node runs resources and has had no reply from a quorum of nodes for ${Math.round(facts.answeredMs)} ms`
      : t`this node runs resources and has had no reply from a quorum of nodes yet`;
  }
}

/**
 * Returns the age of the newest heartbeat that members with a quorum of votes have answered. The local node counts with
 * age 0.
 */
export function quorumAnsweredMs(
  members: readonly { readonly votes: number; readonly answeredMs: number }[],
  votesNeeded: number,
): number {
  let votes = 0;
  for (const member of [...members].sort((left, right) => left.answeredMs - right.answeredMs)) {
    votes += member.votes;
    if (votes >= votesNeeded) return member.answeredMs;
  }
  return Number.POSITIVE_INFINITY;
}
