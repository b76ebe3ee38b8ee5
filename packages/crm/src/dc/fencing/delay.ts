/**
 * Computes the fencing delay, which decides the fence race when two nodes lose contact.
 *
 * Time is divided into rounds, in which each node has one turn. The second turn begins when the first would have fenced
 * its node. In the first round the holder goes first: the node that can run more services next (`ranking.ts`), or else
 * the one with the lower ID. In all later rounds the lower ID goes first, which needs no agreement.
 *
 * Whatever only one node knows makes it skip turns of its own, and never moves a turn. So the turns cannot overlap.
 * A node skips turns if it is *impaired*, so that it could not serve clients alone, if it is giving up its services, or if
 * it is not sure that its peer has the same holder.
 *
 * The length of a turn depends only on replicated data, and covers the slowest of the target's fencing levels. A node
 * can therefore use any level in its turn, and its peer need not know which devices it can reach.
 *
 * No turn begins before the grace period has passed, so that a brief outage causes no fencing. Both nodes count from
 * their last contact, which differs by less than the skew in each turn. A later response only makes a node skip turns.
 *
 * Safety does not depend on these delays, because no resource is taken over until fencing has been verified. A delay
 * that is too short can power off the wrong node, or both nodes.
 *
 * Each node computes the turns of both, so a change to their order or length needs a feature level. The times that the
 * agents need are replicated data too, and change in steps: see `replicated/state/order-times.ts`. For a change of the
 * configuration, see {@link duringCommit}.
 */

import {
  type ClusterConfiguration,
  devicesFor,
  FENCING_GRACE_PERIOD_MS,
  type FenceDevice,
  fencingLevelOf,
  levelDefect,
  POWER_TIMEOUT_DEFAULT_MS,
  replicatedDisks,
  stagesOf,
  suspicionTimeoutOf,
  UNFENCED_GRACE_PERIOD_MS,
} from '@nyx/config';
import type { DeviceTimes } from '../../replicated/messages/fencing-messages.ts';
import { isFabricDevice } from '../../replicated/rules/access.ts';
import type { Partition } from '../../replicated/rules/authority.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findNode,
  type NodeRecord,
} from '../../replicated/state/cluster-state.ts';
import type { UnsettledOrder } from '../../replicated/state/fencing-operation.ts';
import { type Fitness, unfitReason } from '../../replicated/state/fitness.ts';
import { longestTimes, NO_ORDER_TIMES, reportedBy, timeIn } from '../../replicated/state/order-times.ts';
import { claimantOf } from '../../replicated/state/overrides.ts';
import { usesFenceRace } from '../../replicated/state/witness-terms.ts';
import { type Phrase, phrase, phraseText } from '../../reporting/phrases.ts';
import { isFencedOnlyForLoss } from './targets.ts';
import { nextAttemptMs, type Turns } from './turns.ts';

/** The inputs of the tie-break. */
export interface TieBreak {
  readonly twoNode: boolean;
  readonly selfId: number;
  readonly peerId: number;
  /** The weight of each node when they lost contact; see `ranking.ts`. */
  readonly selfHeld: number;
  readonly peerHeld: number;
  /** See {@link impairmentOf}. An impaired node takes a later turn even if it is the holder. */
  readonly ownImpairment: string | null;
  /** True if the peer may have a different holder: see `member/fencing/holder-watch.ts`. */
  readonly isHolderInDoubt?: boolean;
  /** See `isGivingUp` in `ranking.ts`. */
  readonly isGivingUp?: boolean;
}

export interface FencingDelay {
  readonly ms: number;
  readonly origin: Phrase;
}

/** The assumed duration of a device check if none has been measured. */
const UNMEASURED_CHECK_MS = 500;
/**
 * An `off` is assumed to take as long as this many checks, because the agent also queries the status before and after
 * it.
 */
const OFF_PER_CHECK = 2;
/**
 * How long a pending status query may delay an attempt. A device that has two requests to answer takes longer for both,
 * and a late `off` hits the next boot of a host that was off already.
 */
export const QUERY_WAIT_MAX_MS = 3000;
/**
 * The assumed time from an order to the loss of power. Neither a check nor an `off` of a powered-off host measures it.
 */
const POWER_OFF_LATENCY_MS = 2000;
/** The next `off` is assumed to take at most this multiple of the slowest recent one. */
const OFF_MARGIN = 1.5;
/** The window for orders at the beginning of a turn, in addition to the time for a pending query and a new one. */
const WINDOW_MS = 2500;
/** The time in that window that is reserved for a status query, in addition to its usual duration. */
const RESPONSE_MS = 500;
/** The rounds that a node keeps while its peer may follow other times. They include its first turn in every case. */
const ROUNDS_DURING_CHANGE = 3;

/**
 * Returns why this node could not serve clients without its peer, or `null`. An unfit node keeps a running service,
 * unless DRBD would wait for a claim that the node cannot make.
 */
export function impairmentOf(
  { state, configuration }: Pick<Partition, 'state' | 'configuration'>,
  self: Fitness,
  networkFailure: string | null,
): string | null {
  if (networkFailure !== null) return phraseText('own-network-failure', { failure: networkFailure });
  if (configuration === null || unfitReason(self) === null) return null;
  const disks = replicatedDisks(configuration);
  const needsClaim = disks.length > 0 && disks.every(({ resource }) => claimantOf(state, resource) !== self.name);
  return needsClaim ? phraseText('own-unfitness') : null;
}

const holdsMore = (tie: TieBreak): boolean =>
  tie.selfHeld === tie.peerHeld ? tie.selfId < tie.peerId : tie.selfHeld > tie.peerHeld;

/** The round of this node's first turn, counted from 0. */
function firstRoundOf(tie: TieBreak): number {
  // The first round in which this node's turn follows the peer's turn of round 1.
  const afterPeer = tie.selfId < tie.peerId ? 2 : 1;
  if (tie.isHolderInDoubt) return tie.isGivingUp ? afterPeer : 1;
  const isImpaired = tie.ownImpairment !== null;
  // A broken direct cable impairs both nodes, and the holder should still win.
  if (!holdsMore(tie)) return isImpaired ? afterPeer : 0;
  return (isImpaired ? 1 : 0) + (tie.isGivingUp ? 1 : 0);
}

/** When this node's turns begin after the grace period, up to the first that repeats; see {@link Turns}. */
function turnBeginsMs(tie: TieBreak, { ofSelf, ofPeer, skippedRounds = 0 }: FencingTimes): readonly number[] {
  const goesFirst = (round: number): boolean => (round === 0 ? holdsMore(tie) : tie.selfId < tie.peerId);
  const first = skippedRounds + firstRoundOf(tie);
  const rounds = first === 0 ? [0, 1] : [first];
  return rounds.map((round) => round * (ofSelf.ms + ofPeer.ms) + (goesFirst(round) ? 0 : ofSelf.ms));
}

/** The longest time needed to fence this node (`ofSelf`) and to fence its peer (`ofPeer`). */
export interface FencingTimes {
  readonly ofSelf: FencingDelay;
  readonly ofPeer: FencingDelay;
  /** The first rounds, in which the peer may still follow other times. */
  readonly skippedRounds?: number;
  /** The number of rounds after which the peer may follow other times. */
  readonly roundCount?: number;
}

export function fencingTimesOf(
  state: ClusterState,
  configuration: ClusterConfiguration,
  { self, peer }: { readonly self: string; readonly peer: string },
  detectionSkewMs: number,
): FencingTimes {
  const lengthsWith = (times: DeviceTimes): FencingTimes => ({
    ofSelf: fencingTimeOf({ state, configuration, times }, self, detectionSkewMs),
    ofPeer: fencingTimeOf({ state, configuration, times }, peer, detectionSkewMs),
  });
  const { agreed, change } = state.orderTimes ?? NO_ORDER_TIMES;
  const before = lengthsWith(agreed);
  if (change === null) return before;
  const after = lengthsWith(change.next);
  if (after.ofSelf.ms === before.ofSelf.ms && after.ofPeer.ms === before.ofPeer.ms) return before;
  const idOf = (name: string): number => findNode(state, name)?.id ?? 0;
  if (idOf(self) < idOf(peer))
    return change.step === 'switched' ? after : { ...before, roundCount: ROUNDS_DURING_CHANGE };
  if (change.step === 'proposed') return before;
  return { ...after, skippedRounds: Math.ceil((ROUNDS_DURING_CHANGE * roundMsOf(before)) / roundMsOf(after)) };
}

const roundMsOf = ({ ofSelf, ofPeer }: FencingTimes): number => ofSelf.ms + ofPeer.ms;

/** Estimates use the median, because a check that was slowed by a busy host says nothing about the device. */
function medianOf(durationsMs: readonly number[]): number | null {
  const sorted = [...durationsMs].sort((left, right) => left - right);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? null;
}

/** How long the fencing level that begins with `device` usually takes to answer a query, in milliseconds. */
export const checkMsOf = ({ state, configuration }: ConfiguredState, device: FenceDevice): number =>
  Math.max(
    ...fencingLevelOf(configuration, device).map(
      ({ id }) => medianOf(state.devices[id]?.checkDurationsMs ?? []) ?? UNMEASURED_CHECK_MS,
    ),
  );

/** The time from an order to its effect that feature level 1 assumes. The stored order times can only extend it. */
export function assumedLimitMs({ parameters, timeoutMs }: FenceDevice): number {
  const limitMs = 1000 * Number(parameters.power_timeout ?? POWER_TIMEOUT_DEFAULT_MS / 1000);
  return limitMs > 0 ? Math.min(timeoutMs, limitMs) : timeoutMs;
}

/** The longest time from an order to its effect that the agent accepts. A slower device counts as broken. */
const limitMsOf = (times: DeviceTimes, device: FenceDevice): number =>
  Math.max(assumedLimitMs(device), timeIn(times, device.id).limitMs);

/** The time that a fencing level takes if each of its devices takes `msOf`. */
const levelTotal = (configuration: ClusterConfiguration, device: FenceDevice, msOf: (each: FenceDevice) => number) =>
  stagesOf(fencingLevelOf(configuration, device)).reduce((sum, stage) => sum + Math.max(...stage.map(msOf)), 0);

/** For how long an order with an unknown outcome can still take effect, in milliseconds. */
export function settlingMs(
  { state, configuration }: ConfiguredState,
  order: Pick<UnsettledOrder, 'device' | 'hasAgentEnded'>,
): number {
  const device = configuration.fencing.devices.find(({ id }) => id === order.device);
  if (!device) return POWER_TIMEOUT_DEFAULT_MS;
  // No peer relies on this time, so a report counts before it is agreed.
  const { agreed, reported } = state.orderTimes ?? NO_ORDER_TIMES;
  const times = longestTimes([agreed, ...Object.values(reported)]);
  return levelTotal(
    configuration,
    device,
    (each) => limitMsOf(times, each) + (order.hasAgentEnded ? 0 : each.timeoutMs),
  );
}

/** The window for orders against `target`, or `null` if no device switches its power. */
function orderWindow(
  state: ClusterState,
  configuration: ClusterConfiguration,
  target: string,
): Pick<Turns, 'windowMs' | 'responseMs'> | null {
  const devices = devicesFor(configuration, target).filter(({ id }) => !isFabricDevice(configuration, id));
  if (devices.length === 0) return null;
  const checkMs = Math.round(Math.max(...devices.map((device) => checkMsOf({ state, configuration }, device))));
  return { windowMs: WINDOW_MS + Math.min(checkMs, QUERY_WAIT_MAX_MS) + checkMs, responseMs: RESPONSE_MS + checkMs };
}

interface TimedState extends ConfiguredState {
  readonly times: DeviceTimes;
}

/** How long the level that begins with `device` may take from the start of its `off` until the target is fenced. */
function offTime({ state, configuration, times }: TimedState, device: FenceDevice): FencingDelay {
  const { offDurationsMs = [] } = state.devices[device.id] ?? {};
  const checkMs = checkMsOf({ state, configuration }, device);
  const delayMsOf = ({ id }: FenceDevice): number => timeIn(times, id).delayMs;
  // A status check does not show how long the power stays on after an order. A guess that is too short costs both nodes.
  if (offDurationsMs.length === 0 && !isFabricDevice(configuration, device.id)) {
    const ms = checkMs + levelTotal(configuration, device, (each) => delayMsOf(each) + limitMsOf(times, each));
    return { ms, origin: phrase('time-unmeasured', { device: device.id }) };
  }
  const estimate = OFF_PER_CHECK * checkMs + POWER_OFF_LATENCY_MS + levelTotal(configuration, device, delayMsOf);
  const measured = OFF_MARGIN * Math.max(0, ...offDurationsMs);
  return measured > estimate
    ? { ms: measured, origin: phrase('time-measured', { device: device.id }) }
    : { ms: estimate, origin: phrase('time-estimated', { device: device.id }) };
}

/** The length of a turn against `target`: the device delay, the window for orders, the slowest `off`, and the skew. */
function fencingTimeOf(view: TimedState, target: string, detectionSkewMs: number): FencingDelay {
  const { state, configuration } = view;
  const [slowest] = devicesFor(configuration, target)
    .filter((device) => !levelDefect(configuration, device))
    .map((device) => offTime(view, device))
    .sort((left, right) => right.ms - left.ms);
  if (!slowest) return { ms: 0, origin: phrase('time-without-device', { target }) };
  const windowMs = orderWindow(state, configuration, target)?.windowMs ?? 0;
  const delayMs = devicesFor(configuration, target)[0]?.delayMs ?? 0;
  return { ms: delayMs + windowMs + Math.round(slowest.ms) + detectionSkewMs, origin: slowest.origin };
}

/** Adds the configured delay of the first device that can fence `target`. */
export function withDelayOfDevice(
  { ms, origin }: FencingDelay,
  configuration: ClusterConfiguration,
  target: string,
): FencingDelay {
  const [device] = devicesFor(configuration, target);
  if (!device || device.delayMs === 0) return { ms, origin };
  return {
    ms: ms + device.delayMs,
    origin: phrase('with-device-delay', { origin, device: device.id, ms: device.delayMs }),
  };
}

/**
 * How long a node must be unreachable before it is fenced, unless its device reports it as off. It is at least the
 * suspicion timeout, because the first turn could otherwise be over before the loss is detected.
 * Without fencing, the takeover waits that long.
 */
export function fencingGracePeriodOf({ defaults, timing, fencing }: ClusterConfiguration): number {
  const defaultMs = Math.max(FENCING_GRACE_PERIOD_MS[timing.profile], fencing.enabled ? 0 : UNFENCED_GRACE_PERIOD_MS);
  return Math.max(defaults.fencingGracePeriodMs ?? defaultMs, suspicionTimeoutOf(timing));
}

/** Adds the remainder of the grace period to a turn's delay. `silentMs` is the time since the last response. */
export function withGracePeriod(
  { ms, origin }: FencingDelay,
  configuration: ClusterConfiguration,
  silentMs: number,
): FencingDelay {
  const gracePeriodMs = fencingGracePeriodOf(configuration);
  const leftMs = Math.max(0, Math.round(gracePeriodMs - silentMs));
  if (leftMs === 0) return { ms, origin };
  return {
    ms: ms + leftMs,
    origin: phrase('with-grace-period', { origin, ms: gracePeriodMs }),
  };
}

/** The delay before this node fences its peer, with the explanation that the status and the event log show. */
export function fencingDelay(tie: TieBreak, times: FencingTimes): FencingDelay {
  if (!tie.twoNode) return { ms: 0, origin: phrase('no-fence-race') };
  const ms = Math.min(...turnBeginsMs(tie, times));
  return { ms, origin: turnOrigin(tie, { ms, basis: times.ofSelf.origin }) };
}

function turnOrigin(tie: TieBreak, turn: { readonly ms: number; readonly basis: Phrase }): Phrase {
  if (tie.isHolderInDoubt) return phrase('yields-in-doubt', turn);
  if (tie.ownImpairment !== null) return phrase('yields-impaired', { ...turn, impairment: tie.ownImpairment });
  if (tie.isGivingUp) return phrase('yields-to-successor', turn);
  if (holdsMore(tie)) return phrase(tie.selfHeld > tie.peerHeld ? 'first-by-services' : 'first-by-id');
  return phrase(tie.peerHeld > tie.selfHeld ? 'yields-by-services' : 'yields-by-id', turn);
}

/** What a node does not know about its peer while a configuration with other turns is being committed. */
export interface CommitDoubt {
  /** This node has committed it, and its peer has not acknowledged that. */
  readonly isCommitUnseen?: boolean;
  /** This node has it only as a proposal. These are its times, without the skew. */
  readonly proposed?: { readonly gracePeriodMs: number; readonly roundMs: number };
}

/**
 * A partition can hide a commit from one node. So a node that has committed keeps only its first rounds until its peer
 * has acknowledged that, and a node that has only the proposal lets those rounds pass.
 */
function duringCommit(times: FencingTimes, { together, configuration, detectionSkewMs }: DelayView): FencingTimes {
  const { isCommitUnseen, proposed } = together ?? {};
  const limited = isCommitUnseen ? { ...times, roundCount: ROUNDS_DURING_CHANGE } : times;
  if (!proposed || roundMsOf(times) === 0) return limited;
  const endMs = proposed.gracePeriodMs + ROUNDS_DURING_CHANGE * (proposed.roundMs + 2 * detectionSkewMs);
  const rounds = Math.ceil((endMs - fencingGracePeriodOf(configuration)) / roundMsOf(times));
  return { ...limited, skippedRounds: Math.max(rounds, times.skippedRounds ?? 0) };
}

/** The longest round of a configuration, without the skew. */
export function longestRoundMs({ state, configuration }: ConfiguredState): number {
  const { agreed, change } = state.orderTimes ?? NO_ORDER_TIMES;
  const view = { state, configuration, times: longestTimes([agreed, change?.next ?? {}]) };
  return configuration.nodes.reduce((sum, { name }) => sum + fencingTimeOf(view, name, 0).ms, 0);
}

/** What the delay of a fencing operation depends on. */
export interface DelayView extends ConfiguredState {
  readonly self: { readonly name: string; readonly id: number };
  readonly nowMs: number;
  /** The maximum difference between the times at which two nodes detect that they lost each other. */
  readonly detectionSkewMs: number;
  /** How long ago a lost node last responded, or 0 if that is unknown. */
  readonly silentMs: (name: string) => number;
  /** When a lost node last had contact with this node. Unlike its last response, both nodes agree on that, within the skew. */
  readonly contactAtMs: (name: string) => number;
  readonly agreedHolder: string | null;
  /** The records from when both of two nodes were last online, which the peer uses too. `null` if they never were. */
  readonly together:
    | ({ readonly held: NodeRecord['heldAtLoss'] } & Pick<ClusterState, 'devices' | 'orderTimes'> & CommitDoubt)
    | null;
  readonly ownImpairment: string | null;
  /** See `ranking.ts`. */
  readonly isGivingUp: () => boolean;
}

/** The state with the records that the turns are computed from. */
const raceStateOf = ({ state, together }: DelayView): ClusterState =>
  together ? { ...state, devices: together.devices, orderTimes: together.orderTimes ?? NO_ORDER_TIMES } : state;

/** Whether this node's agents need a longer turn than its peer has agreed to. Its order could then cross the peer's. */
export function needsLongerTurn(view: DelayView, target: string): boolean {
  const { self, configuration, detectionSkewMs } = view;
  const state = raceStateOf(view);
  const times = reportedBy(view.state.orderTimes ?? NO_ORDER_TIMES, self.name);
  const { ofPeer } = fencingTimesOf(state, configuration, { self: self.name, peer: target }, detectionSkewMs);
  return fencingTimeOf({ state, configuration, times }, target, detectionSkewMs).ms > ofPeer.ms;
}

/**
 * The delay from now until the first attempt to fence `target`, and this node's turns if there is a fence race.
 * `restartLeftMs`: how much longer a restart that the target announced may take.
 */
export function firstAttempt(
  view: DelayView,
  target: string,
  restartLeftMs: number,
): FencingDelay & { readonly turns: Turns | null } {
  const { self, configuration, nowMs, together } = view;
  const state = raceStateOf(view);
  const node = findNode(state, target);
  if (!node || node.hasMissedDeadline || !isFencedOnlyForLoss(state, target)) return { ms: 0, origin: '', turns: null };
  const pair = { self: self.name, peer: target };
  const times = duringCommit(fencingTimesOf(state, configuration, pair, view.detectionSkewMs), view);
  // Without a usable device this node cannot race, and the operator should learn that without waiting for a turn.
  const twoNode = configuration.quorum.twoNode && times.ofPeer.ms > 0 && usesFenceRace(state);
  const ranks = {
    twoNode,
    selfId: self.id,
    peerId: node.id,
    ownImpairment: view.ownImpairment,
    isGivingUp: view.isGivingUp(),
    ...(together?.held ?? node.heldAtLoss),
  };
  const holder = holdsMore(ranks) ? self.name : target;
  // The peer may have seen this node's standby committed, and then skips a round for lack of an acknowledgment.
  const mayHaveChanged = holder === self.name && ranks.isGivingUp && state.proposals.length > 0;
  const tie = { ...ranks, isHolderInDoubt: view.agreedHolder !== holder || mayHaveChanged || !!together?.proposed };
  const inRace = fencingDelay(tie, times);
  const ofTurn = withDelayOfDevice(inRace, configuration, target);
  const silentMs = view.silentMs(target);
  const window = twoNode ? orderWindow(state, configuration, target) : null;
  const gracePeriodMs = fencingGracePeriodOf(configuration);
  const firstMs = view.contactAtMs(target) + gracePeriodMs + ofTurn.ms;
  const beginsMs = turnBeginsMs(tie, times).map((ms) => firstMs + (ms - inRace.ms));
  const roundMs = roundMsOf(times);
  const end = times.roundCount && { endMs: view.contactAtMs(target) + gracePeriodMs + times.roundCount * roundMs };
  const turns = window && { ...window, beginsMs, roundMs, ...end };
  const tieBreak = withGracePeriod(ofTurn, configuration, silentMs);
  const graceEndMs = nowMs + Math.max(0, gracePeriodMs - silentMs);
  const ms = turns ? Math.round(nextAttemptMs(turns, graceEndMs) - nowMs) : tieBreak.ms;
  const { lateFencingMs } = node;
  if (Math.max(lateFencingMs, restartLeftMs) <= ms) return { ms, origin: tieBreak.origin, turns };
  // A node that has announced a restart may not carry it out, and then takes its turns as usual.
  if (restartLeftMs >= lateFencingMs) {
    const untilMs = nextAttemptMs(turns, nowMs + restartLeftMs);
    return { ms: Math.round(untilMs - nowMs), origin: phrase('restart-announced', { target }), turns };
  }
  // A node that has rebooted does not race, so the attempt need not wait for a later turn.
  const origin = phrase('may-rejoin-soon', { target });
  return { ms: lateFencingMs, origin, turns: turns && { ...turns, beginsMs: [nowMs + lateFencingMs] } };
}
