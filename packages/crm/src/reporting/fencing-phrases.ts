/** The phrases about fencing and unfencing. */

import { describeDuration, joinClauses, t } from '@nyx/foundation';
import type { Names, With } from './template.ts';

/** The peer's turn in a fence race. `basis` says where its length comes from. */
type PeerTurn = { ms: number; basis: string };

export const FENCING_PHRASES = {
  // Why a node is fenced
  'target-lost': ({ target }: With<'target'>) => t`${target} stopped responding and may still be running resources`,
  'target-blocks-recovery': ({ target, service }: With<'target' | 'service'>) =>
    t`${service} is down, and ${target} cannot launch the agents that its recovery needs`,
  'target-blocks-claim': ({ target, resource }: With<'target' | 'resource'>) =>
    t`${target} is unfit, and keeps the cluster from recording which node has the current data of ${resource}`,
  'target-planned': () => t`the scheduler requires fencing`,
  'target-requested': () => t`requested by an operator`,
  'target-requested-before-power-on': () => t`requested while the host was waiting to be powered on again`,
  'failover-test': () => t`failover test`,
  'device-measurement': ({ device }: With<'device'>) => t`measurement of ${device}`,

  // Why fencing is impossible or has failed
  'device-untrusted': ({ distrustReason, needsCleanup }: With<'distrustReason'> & { needsCleanup: boolean }) =>
    needsCleanup
      ? t`${distrustReason}, so the device is not trusted until you run \`nyxctl cleanup\``
      : t`${distrustReason}, so the device is not trusted`,
  'no-device': ({ target, awaitsWatchdog }: With<'target'> & { awaitsWatchdog: boolean }) =>
    awaitsWatchdog
      ? t`no fence device is configured for ${target}; ${target} counts as fenced once its watchdog has reset it`
      : t`no fence device is configured for ${target}`,
  'lost-while-unfencing': ({ device, target }: With<'device' | 'target'>) =>
    t`${device} cannot be used: ${target} was lost while being unfenced, and that unfencing could still restore its access`,
  'no-runner': ({ target }: With<'target'>) => t`no other node is online to fence ${target}`,
  'successor-spared': ({ target }: With<'target'>) =>
    t`this node is about to exit, and only ${target} can run the services`,
  'turns-used-up': ({ target }: With<'target'>) =>
    t`the nodes lost contact while they were changing their turns to fence, and this node has no turn left. If ${target} is not running the services, fence it: [[nyxctl node fence ${target} --confirm=${target}]]`,
  'runner-left': ({ node }: With<'node'>) => t`${node} left the cluster while it was running the fence agent`,
  'kept-running': ({ device, target }: With<'device' | 'target'>) =>
    t`${device} reported ${target} as off, but ${target} kept running`,
  'not-powered-off': ({ target, reason }: With<'target' | 'reason'>) =>
    t`${target} could not be powered off: ${reason}`,
  'reports-running-as-off': ({ device, targets }: With<'device'> & { targets: Names }) =>
    joinClauses(targets.map((target) => t`${device} reports ${target} as off while ${target} is running`)),
  'no-reason': () => t`no reason was given`,

  // Why fencing is delayed
  'time-unmeasured': ({ device }: With<'device'>) =>
    t`fencing time not yet measured for ${device}; see \`nyxctl fence-device measure --help\``,
  'time-measured': ({ device }: With<'device'>) => t`fencing time measured with ${device}`,
  'time-estimated': ({ device }: With<'device'>) => t`fencing time of ${device}, with a safety margin`,
  'time-without-device': ({ target }: With<'target'>) => t`no device can fence ${target}`,
  'no-fence-race': () => t`only the partition with quorum may fence`,
  'restart-announced': ({ target }: With<'target'>) =>
    t`${target} announced a restart and may rejoin before the delay ends`,
  'may-rejoin-soon': ({ target }: With<'target'>) =>
    t`${target} had already restarted when it was last fenced, so it may rejoin soon`,
  'with-device-delay': ({ origin, device, ms }: With<'origin' | 'device'> & { ms: number }) =>
    t`${origin}; ${device} has a configured delay of ${describeDuration(ms)}`,
  'with-grace-period': ({ origin, ms }: With<'origin'> & { ms: number }) =>
    t`a lost node gets a grace period of ${describeDuration(ms)} to return; ${origin}`,
  'first-by-services': () => t`this node runs or is taking over more services, so it fences first`,
  'first-by-id': () => t`both nodes run equally many services and this node has the lower ID, so it fences first`,
  'yields-by-services': (turn: PeerTurn) =>
    t`the peer runs or is taking over more services, so it gets ${describeDuration(turn.ms)} to fence this node first (${turn.basis})`,
  'yields-by-id': (turn: PeerTurn) =>
    t`the peer has the lower node ID, so it gets ${describeDuration(turn.ms)} to fence this node first (${turn.basis})`,
  'yields-to-successor': (turn: PeerTurn) =>
    t`only the peer may run the services, so it gets ${describeDuration(turn.ms)} to fence this node first (${turn.basis})`,
  'yields-in-doubt': (turn: PeerTurn) =>
    t`services were moving or the fence devices were changing when contact was lost, so the peer gets ${describeDuration(turn.ms)} to fence this node first (${turn.basis})`,
  'own-network-failure': ({ failure }: With<'failure'>) => t`this node has a network failure (${failure})`,
  'own-unfitness': () => t`this node is unfit`,
  'yields-impaired': (turn: PeerTurn & { impairment: string | null }) =>
    t`${turn.impairment}, so the peer gets ${describeDuration(turn.ms)} to fence this node first (${turn.basis})`,

  // Why a node waits for unfencing
  'unfencing-retried': ({ node, error }: With<'node' | 'error'>) =>
    t`unfencing of ${node} failed and will be retried (${error})`,
  'being-unfenced': ({ node }: With<'node'>) => t`${node} is being unfenced`,
  'unfencing-awaits-stops': ({ node }: With<'node'>) =>
    t`${node} was fabric-fenced and must stop all its resources before it is unfenced`,
  'unfencing-blocked': ({ node, stuck }: With<'node' | 'stuck'>) =>
    t`${node} was fabric-fenced and cannot be unfenced until it has stopped ${stuck}. Reboot ${node}`,
};
