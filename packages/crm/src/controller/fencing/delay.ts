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
 * Each turn begins when everybody before it would have isolated this node, and a side acts only if it is still there then: whoever
 * came before it was dead.
 *
 * No turn begins before the silence has lasted for a while: a cut that ends by itself is to cost nobody its node. Both sides count from the last
 * answer that they had of each other, so it moves their turns alike.
 *
 * Safety rests on none of this. Nothing is taken over before an isolation was verified, whoever went first and however long anything took: a
 * delay that is too short costs the wrong node its power, or both.
 */
import { type ClusterConfiguration, devicesFor, FENCING_GRACE_PERIOD_MS } from '../../configuration/index.ts';
import type { ClusterState } from '../state/cluster-state.ts';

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

const seconds = (ms: number): string => `${Number((ms / 1000).toFixed(2))} s`;

/** Which turn this side has, by the table above; 0 where more than two nodes vote. */
function turnOf(tie: TieBreak): 0 | 1 | 2 | 3 {
  if (!tie.twoNode) return 0;
  const isHolder = tie.selfHeld === tie.peerHeld ? tie.selfId < tie.peerId : tie.selfHeld > tie.peerHeld;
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

/** The slowest recent `off` of the devices that can isolate `target`, at least what one is taken to need, plus the skew. */
function isolationTime(
  state: ClusterState,
  configuration: ClusterConfiguration,
  target: string,
  detectionSkewMs: number,
): FencingDelay {
  const devices = devicesFor(configuration, target);
  let slowest = 0;
  let origin = `no device can fence ${target}`;
  for (const device of devices) {
    const { offDurationsMs = [], checkDurationsMs = [] } = state.devices[device.id] ?? {};
    const checkMs = Math.min(CHECK_MAX_MS, medianOf(checkDurationsMs) ?? UNMEASURED_CHECK_MS);
    const estimate = OFF_PER_CHECK * checkMs + POWER_GOES_MS;
    const measured = Math.max(0, ...offDurationsMs);
    const [ofAgent, how] =
      measured > estimate
        ? [measured, `fencing time measured with ${device.id}`]
        : [estimate, `fencing time estimated for ${device.id}`];
    const duration = ofAgent + device.delayMs;
    if (duration > slowest || slowest === 0) {
      slowest = duration;
      origin = how;
    }
  }
  if (devices.length === 0) return { ms: 0, origin };
  return { ms: Math.round(slowest) + detectionSkewMs, origin };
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
  const impaired = `this node has a network failure (${tie.selfImpaired}), so the peer`;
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
