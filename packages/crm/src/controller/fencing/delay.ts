/**
 * Who of two nodes that lost each other isolates the other at once, and who holds back for how long.
 *
 * Decides the tie-break of two nodes: the side that held the service goes first, because then the service goes on without
 * an interruption; where nobody held more, the lowest id. A side whose own networks are broken serves nobody, so it goes
 * after a side whose networks are not. That makes four turns, of which the two sides never have the same one:
 *
 *     0  the holder            2  the holder, with broken networks
 *     1  the other side        3  the other side, with broken networks
 *
 * Each turn begins when the previous one would have fenced this node. The turns then repeat: see `turns.ts`.
 *
 * No turn begins before the silence has lasted for a while: a cut that ends by itself is to cost nobody its node. Both sides count from the last
 * answer that they had of each other, so it moves their turns alike.
 *
 * Safety rests on none of this. Nothing is taken over before an isolation was verified, whoever went first and however long anything took: a
 * delay that is too short costs the wrong node its power, or both.
 */
import {
  type ClusterConfiguration,
  devicesFor,
  FENCING_GRACE_PERIOD_MS,
  type FenceDevice,
  fencingLevelOf,
  levelDefect,
} from '../../configuration/index.ts';
import { leavesRunning } from '../replica/unfencing.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import type { UnsettledOrder } from '../state/fencing-operation.ts';
import { isFencedForSilence } from './targets.ts';
import { nextAttemptMs, type Turns } from './turns.ts';

/** What the tie-break looks at. */
export interface TieBreak {
  readonly twoNode: boolean;
  readonly selfId: number;
  readonly peerId: number;
  /** How much each side alone ran when they lost each other. */
  readonly selfHeld: number;
  readonly peerHeld: number;
  /** Why this node takes its own interfaces for the broken ones, or `null`. Then it holds back although it holds the service. */
  readonly selfImpaired: string | null;
  /** True if the peer may have a different holder: see `holder-watch.ts`. The last two turns then go by node ID. */
  readonly isHolderInDoubt?: boolean;
}

export interface FencingDelay {
  readonly ms: number;
  readonly origin: string;
}

/** What a check of a device is taken to need, where none has been measured. */
const UNMEASURED_CHECK_MS = 500;
/** How much longer an isolation may take than a check: it is a check, an order, and a look at what came of it. */
const OFF_PER_CHECK = 2;
/** No device is taken to need longer by its checks alone: what an `off` took says more, and the service waits meanwhile. */
const CHECK_MAX_MS = 2500;
/** How long a power supply or its controller may go on after the order. No check tells, and of a target that was off already no `off` does. */
const POWER_GOES_MS = 2000;
/** The next `off` is assumed to take at most this multiple of the slowest recent one. */
const OFF_MARGIN = 1.5;
/** The default of the fence agents' parameter `power_timeout`: how long they wait for the power to change. */
const POWER_TIMEOUT_DEFAULT_S = 20;
/** The window for orders at the beginning of a turn, in addition to the time for two status queries. */
const WINDOW_MS = 2500;
/** The time in that window that is reserved for a status query, in addition to its usual duration. */
const RESPONSE_MS = 500;

const seconds = (ms: number): string => `${Number((ms / 1000).toFixed(2))} s`;

const holdsMore = (tie: TieBreak): boolean =>
  tie.selfHeld === tie.peerHeld ? tie.selfId < tie.peerId : tie.selfHeld > tie.peerHeld;

/** Which turn this side has, by the table above; 0 where more than two nodes vote. */
function turnOf(tie: TieBreak): 0 | 1 | 2 | 3 {
  if (!tie.twoNode) return 0;
  if (tie.isHolderInDoubt) return tie.selfId < tie.peerId ? 2 : 3;
  const isHolder = holdsMore(tie);
  if (tie.selfImpaired === null) return isHolder ? 0 : 1;
  return isHolder ? 2 : 3;
}

/** How long each of two nodes needs at most to isolate the other. */
export interface IsolationTimes {
  readonly ofSelf: FencingDelay;
  readonly ofPeer: FencingDelay;
}

export const isolationTimes = (
  state: ClusterState,
  configuration: ClusterConfiguration,
  { self, peer }: { readonly self: string; readonly peer: string },
  detectionSkewMs: number,
): IsolationTimes => ({
  ofSelf: isolationTime(state, configuration, self, detectionSkewMs),
  ofPeer: isolationTime(state, configuration, peer, detectionSkewMs),
});

/** The one in the middle; a check that met a busy host says nothing of the device. */
function medianOf(durationsMs: readonly number[]): number | null {
  const sorted = [...durationsMs].sort((left, right) => left - right);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? null;
}

const checkMsOf = (state: ClusterState, { id }: FenceDevice): number =>
  Math.min(CHECK_MAX_MS, medianOf(state.devices[id]?.checkDurationsMs ?? []) ?? UNMEASURED_CHECK_MS);

/** The longest time from an order to its effect that the agent accepts. A slower device counts as broken. */
function powerTimeoutMs({ parameters, timeoutMs }: FenceDevice): number {
  const limitMs = 1000 * Number(parameters.power_timeout ?? POWER_TIMEOUT_DEFAULT_S);
  return limitMs > 0 ? Math.min(timeoutMs, limitMs) : timeoutMs;
}

const levelTotal = (configuration: ClusterConfiguration, device: FenceDevice, msOf: (each: FenceDevice) => number) =>
  fencingLevelOf(configuration, device).reduce((sum, each) => sum + msOf(each), 0);

/** For how long an order with an unknown outcome can still take effect, in milliseconds. */
export function settlingMs(
  configuration: ClusterConfiguration,
  order: Pick<UnsettledOrder, 'device' | 'hasAgentEnded'>,
): number {
  const device = configuration.fencing.devices.find(({ id }) => id === order.device);
  if (!device) return POWER_TIMEOUT_DEFAULT_S * 1000;
  return levelTotal(configuration, device, (each) => powerTimeoutMs(each) + (order.hasAgentEnded ? 0 : each.timeoutMs));
}

/** The window for orders against `target`, or `null` if no device switches its power. */
function orderWindow(
  state: ClusterState,
  configuration: ClusterConfiguration,
  target: string,
): Pick<Turns, 'windowMs' | 'responseMs'> | null {
  const devices = devicesFor(configuration, target).filter(({ id }) => !leavesRunning(configuration, id));
  if (devices.length === 0) return null;
  const checkMs = Math.round(Math.max(...devices.map((device) => checkMsOf(state, device))));
  return { windowMs: WINDOW_MS + 2 * checkMs, responseMs: RESPONSE_MS + checkMs };
}

/** How long the level that begins with `device` may take from the start of its `off` until the target is fenced. */
function offTime(state: ClusterState, configuration: ClusterConfiguration, device: FenceDevice): FencingDelay {
  const { offDurationsMs = [] } = state.devices[device.id] ?? {};
  const checkMs = checkMsOf(state, device);
  // A status check does not show how long the power stays on after an order. A guess that is too short costs both nodes.
  if (offDurationsMs.length === 0 && !leavesRunning(configuration, device.id)) {
    const ms = checkMs + levelTotal(configuration, device, powerTimeoutMs);
    return { ms, origin: `fencing time not yet measured for ${device.id}; a failover test measures it` };
  }
  const estimate = OFF_PER_CHECK * checkMs + POWER_GOES_MS;
  const measured = OFF_MARGIN * Math.max(0, ...offDurationsMs);
  return measured > estimate
    ? { ms: measured, origin: `fencing time measured with ${device.id}` }
    : { ms: estimate, origin: `fencing time estimated for ${device.id}` };
}

/** The length of a turn against `target`: the window for orders, the slowest device's `off`, and the skew. */
function isolationTime(
  state: ClusterState,
  configuration: ClusterConfiguration,
  target: string,
  detectionSkewMs: number,
): FencingDelay {
  const [slowest] = devicesFor(configuration, target)
    .filter((device) => !levelDefect(configuration, device))
    .map((device) => {
      const { ms, origin } = offTime(state, configuration, device);
      return { ms: ms + device.delayMs, origin };
    })
    .sort((left, right) => right.ms - left.ms);
  if (!slowest) return { ms: 0, origin: `no device can fence ${target}` };
  const windowMs = orderWindow(state, configuration, target)?.windowMs ?? 0;
  return { ms: windowMs + Math.round(slowest.ms) + detectionSkewMs, origin: slowest.origin };
}

/** The delay with the time for which the first device for `target` is to wait in any case. */
export function withDelayOfDevice(
  { ms, origin }: FencingDelay,
  configuration: ClusterConfiguration,
  target: string,
): FencingDelay {
  const [device] = devicesFor(configuration, target);
  if (!device || device.delayMs === 0) return { ms, origin };
  return {
    ms: ms + device.delayMs,
    origin: `${origin}; ${device.id} has a configured delay of ${seconds(device.delayMs)}`,
  };
}

/** For how long a node must have been silent before it is isolated, unless its device says that it has no power. */
export const isolationPatienceMs = ({ defaults, timing }: ClusterConfiguration): number =>
  defaults.fencingGracePeriodMs ?? FENCING_GRACE_PERIOD_MS[timing.profile];

/** The delay of a turn with what is missing of the patience. `silentMs`: for how long the node has been silent. */
export function afterPatience(
  { ms, origin }: FencingDelay,
  configuration: ClusterConfiguration,
  silentMs: number,
): FencingDelay {
  const patienceMs = isolationPatienceMs(configuration);
  const leftMs = Math.max(0, Math.round(patienceMs - silentMs));
  if (leftMs === 0) return { ms, origin };
  return {
    ms: ms + leftMs,
    origin: `${origin}; the fencing grace period is ${seconds(patienceMs)}`,
  };
}

/** The delay before this node isolates its peer, in the words that `status` and journal show. */
export function fencingDelay(tie: TieBreak, { ofSelf, ofPeer }: IsolationTimes): FencingDelay {
  if (!tie.twoNode) return { ms: 0, origin: 'only the partition with quorum may fence' };
  const impaired = tie.isHolderInDoubt
    ? 'services were moving when contact was lost, so the peer'
    : `this node has a network failure (${tie.selfImpaired}), so the peer`;
  const yielding = (who: string, ms: number): FencingDelay => ({
    ms,
    origin: `${who} gets ${seconds(ms)} to fence this node first (${ofSelf.origin})`,
  });
  switch (turnOf(tie)) {
    case 0: {
      const why =
        tie.selfHeld > tie.peerHeld
          ? 'this node runs more services'
          : 'both nodes run equally many services and this node has the lower ID';
      return { ms: 0, origin: `${why}, so it fences first` };
    }
    case 1: {
      const why = tie.peerHeld > tie.selfHeld ? 'the peer runs more services' : 'the peer has the lower node ID';
      return yielding(`${why}, so it`, ofSelf.ms);
    }
    case 2:
      return yielding(impaired, ofPeer.ms + ofSelf.ms);
    case 3:
      return yielding(impaired, ofSelf.ms + ofPeer.ms + ofSelf.ms);
  }
}

/** What the delay of a fencing operation depends on. */
export interface DelayView {
  readonly self: { readonly name: string; readonly id: number };
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration;
  readonly nowMs: number;
  /** The maximum difference between the times at which two nodes detect that they lost each other. */
  readonly detectionSkewMs: number;
  /** How long ago a lost node last responded, or 0 if that is unknown. */
  readonly silentMs: (name: string) => number;
  readonly agreedHolder: string | null;
  readonly selfImpaired: string | null;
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
  const { self, state, configuration, nowMs } = view;
  const node = findNode(state, target);
  if (!node || node.isGivenUp || !isFencedForSilence(state, target)) return { ms: 0, origin: '', turns: null };
  const times = isolationTimes(state, configuration, { self: self.name, peer: target }, view.detectionSkewMs);
  // Without a usable device this node cannot race, and the operator should learn that without waiting for a turn.
  const twoNode = configuration.quorum.twoNode && times.ofPeer.ms > 0;
  const held = { selfHeld: node.othersHeldAtLoss, peerHeld: node.heldAtLoss };
  const tie = { twoNode, selfId: self.id, peerId: node.id, selfImpaired: view.selfImpaired, ...held };
  const isHolderInDoubt = view.agreedHolder !== (holdsMore(tie) ? self.name : target);
  const ofTurn = withDelayOfDevice(fencingDelay({ ...tie, isHolderInDoubt }, times), configuration, target);
  const silentMs = view.silentMs(target);
  const window = twoNode ? orderWindow(state, configuration, target) : null;
  const firstMs = nowMs - silentMs + isolationPatienceMs(configuration) + ofTurn.ms;
  const turns = window && { ...window, firstMs, roundMs: times.ofSelf.ms + times.ofPeer.ms };
  const tieBreak = afterPatience(ofTurn, configuration, silentMs);
  const ms = turns ? Math.round(nextAttemptMs(turns, nowMs) - nowMs) : tieBreak.ms;
  const returnMs = Math.max(node.struckLateMs, restartLeftMs);
  if (returnMs <= ms) return { ms, origin: tieBreak.origin, turns };
  const origin =
    returnMs === restartLeftMs
      ? `${target} announced a restart and may rejoin before the delay ends`
      : `${target} had already restarted when it was last fenced, so it may rejoin soon`;
  // A node that has restarted does not race, so the attempt need not wait for a later turn.
  return { ms: returnMs, origin, turns: turns && { ...turns, firstMs: nowMs + returnMs } };
}
