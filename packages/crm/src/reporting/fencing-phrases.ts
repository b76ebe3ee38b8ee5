/** The phrases about fencing and unfencing. */
import type { Names, With } from './template.ts';

/** The peer's turn in a fence race. `basis` says where its length comes from. */
type PeerTurn = { ms: number; basis: string };

const seconds = (ms: number): string => `${Number((ms / 1000).toFixed(2))} s`;
const getsTurn = ({ ms, basis }: PeerTurn): string => `gets ${seconds(ms)} to fence this node first (${basis})`;

export const FENCING_PHRASES = {
  // Why a node is fenced
  'target-lost': ({ target }: With<'target'>) => `${target} stopped responding and may still be running resources`,
  'target-planned': () => 'the scheduler requires fencing',
  'target-requested': () => 'requested by an operator',
  'target-requested-before-power-on': () => 'requested while the host was waiting to be powered on again',
  'failover-test': () => 'failover test',

  // Why fencing is impossible or has failed
  'device-untrusted': ({ distrustReason, needsCleanup }: With<'distrustReason'> & { needsCleanup: boolean }) =>
    `${distrustReason}, so the device is not trusted${needsCleanup ? ' until you run nyxctl cleanup' : ''}`,
  'no-device': ({ target, awaitsWatchdog }: With<'target'> & { awaitsWatchdog: boolean }) =>
    `no fence device is configured for ${target}${awaitsWatchdog ? `; ${target} counts as fenced once its watchdog has reset it` : ''}`,
  'lost-while-unfencing': ({ device, target }: With<'device' | 'target'>) =>
    `${device} cannot be used: ${target} was lost while being unfenced, and that unfencing could still restore its access`,
  'no-runner': ({ target }: With<'target'>) => `no other node is online to fence ${target}`,
  'runner-left': ({ node }: With<'node'>) => `${node} left the cluster while it was running the fence agent`,
  'kept-running': ({ device, target }: With<'device' | 'target'>) =>
    `${device} reported ${target} as off, but ${target} kept running`,
  'not-powered-off': ({ target, reason }: With<'target' | 'reason'>) => `${target} could not be powered off: ${reason}`,
  'reports-running-as-off': ({ device, targets }: With<'device'> & { targets: Names }) =>
    `${device} reports ${targets.map((target) => `${target} as off while ${target} is running`).join(', and ')}`,
  'no-reason': () => 'no reason was given',

  // Why fencing is delayed
  'time-unmeasured': ({ device }: With<'device'>) =>
    `fencing time not yet measured for ${device}; test failover in both directions or set its power_timeout`,
  'time-measured': ({ device }: With<'device'>) => `fencing time measured with ${device}`,
  'time-estimated': ({ device }: With<'device'>) => `fencing time estimated for ${device}`,
  'time-without-device': ({ target }: With<'target'>) => `no device can fence ${target}`,
  'no-fence-race': () => 'only the partition with quorum may fence',
  'restart-announced': ({ target }: With<'target'>) =>
    `${target} announced a restart and may rejoin before the delay ends`,
  'may-rejoin-soon': ({ target }: With<'target'>) =>
    `${target} had already restarted when it was last fenced, so it may rejoin soon`,
  'with-device-delay': ({ origin, device, ms }: With<'origin' | 'device'> & { ms: number }) =>
    `${origin}; ${device} has a configured delay of ${seconds(ms)}`,
  'with-grace-period': ({ origin, ms }: With<'origin'> & { ms: number }) =>
    `${origin}; the fencing grace period is ${seconds(ms)}`,
  'first-by-services': () => 'this node runs more services, so it fences first',
  'first-by-id': () => 'both nodes run equally many services and this node has the lower ID, so it fences first',
  'yields-by-services': (turn: PeerTurn) => `the peer runs more services, so it ${getsTurn(turn)}`,
  'yields-by-id': (turn: PeerTurn) => `the peer has the lower node ID, so it ${getsTurn(turn)}`,
  'yields-in-doubt': (turn: PeerTurn) => `services were moving when contact was lost, so the peer ${getsTurn(turn)}`,
  'yields-impaired': (turn: PeerTurn & { failure: string | null }) =>
    `this node has a network failure (${turn.failure}), so the peer ${getsTurn(turn)}`,

  // Why a node waits for unfencing
  'unfencing-retried': ({ node, error }: With<'node' | 'error'>) =>
    `unfencing of ${node} failed and will be retried (${error})`,
  'being-unfenced': ({ node }: With<'node'>) => `${node} is being unfenced`,
  'unfencing-awaits-stops': ({ node }: With<'node'>) =>
    `${node} was fabric-fenced and must stop all its resources before it is unfenced`,
  'unfencing-blocked': ({ node, stuck }: With<'node' | 'stuck'>) =>
    `${node} was fabric-fenced and cannot be unfenced until it has stopped ${stuck}. Reboot ${node}`,
};
