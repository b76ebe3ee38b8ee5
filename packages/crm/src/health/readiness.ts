/** Determines from the replicated state whether a node could continue without its peer, and could fence it. */
import { type ClusterConfiguration, devicesFor, fencingLevelOf, levelDefect, weakRequirementOf } from '@nyx/config';
import {
  type ClusterState,
  type ConfiguredState,
  hasSelfFencing,
  isNodeOnline,
} from '../replicated/state/cluster-state.ts';
import { instanceNames } from '../replicated/state/instance-queries.ts';
import { mayTakeOver } from '../replicated/state/overrides.ts';
import {
  type Arbitration,
  couldContinue,
  dependsOnWitness,
  hasCastingVote,
  hasSeenRecord,
  isSame,
  reliablePromiseOf,
  selfFencingMs,
  unstoredId,
} from '../replicated/state/witness-terms.ts';
import { type Phrase, phrase } from '../reporting/phrases.ts';
import type { Obstacle } from '../reporting/service-events.ts';

/** Whether the resource may be taken over only from a node that has been fenced. */
export const needsFencing = (configuration: ClusterConfiguration, resource: string): boolean =>
  weakRequirementOf(configuration, resource) === null;

/** Returns why the node could not be fenced if it failed now, by a device or by its watchdog, or `null`. */
export function fencingObstacle(view: ConfiguredState, node: string, hasWatchdogFailed = false): Obstacle | null {
  const { state, configuration } = view;
  if (!configuration.fencing.enabled || (hasSelfFencing(view) && !hasWatchdogFailed)) return null;
  if (selfFencingMs(state, node) !== null) return null;
  const devices = devicesFor(configuration, node).filter((device) => !levelDefect(configuration, device));
  if (devices.length === 0 && hasWatchdogFailed)
    return { cause: 'fence-device', why: phrase('no-device-or-watchdog', { node }) };
  if (devices.length === 0 && configuration.watchdog?.selfFencing)
    return { cause: 'fence-device', why: phrase('self-fencing-pending') };
  if (devices.length === 0)
    return configuration.witness
      ? { cause: 'witness', why: phrase('no-device-or-watchdog', { node }) }
      : { cause: 'fence-device', why: phrase('no-usable-device', { node }) };
  const isBroken = (id: string): boolean =>
    state.devices[id]?.state === 'failing' || state.devices[id]?.distrustReason != null;
  // Every device of a fencing level must work, for example both outlets of a host with two power supplies.
  const broken = devices.map((device) => fencingLevelOf(configuration, device).find(({ id }) => isBroken(id))?.id);
  return broken.every((id) => id !== undefined)
    ? { cause: 'fence-device', why: phrase('devices-broken', { devices: [...new Set(broken)], node }) }
    : null;
}

/** Returns why the arbitration terms would not let `survivor` continue if its peer failed now, or `null`. */
export function arbitrationObstacle(state: ClusterState, survivor: string): Obstacle | null {
  if (!state.arbitration || !dependsOnWitness(state, [survivor]) || hasCastingVote(state, survivor)) return null;
  const { terms, reports } = state.arbitration;
  if (terms.castingVote !== null && terms.castingVote !== survivor)
    return { cause: 'witness', why: phrase('only-casting-vote', { node: terms.castingVote }) };
  const problem = reports[survivor]?.witness?.problem;
  if (problem) return { cause: 'witness', why: phrase('witness-problem', { nodes: [survivor], problem }) };
  return couldContinue(state, survivor) ? null : { cause: 'witness-changing', why: phrase('witness-not-recorded') };
}

/** Whether the obstacle comes from {@link fencingObstacle} or {@link arbitrationObstacle}. A ready witness has neither. */
export const isRuledOutWhenReady = ({ cause }: Obstacle): boolean =>
  cause === 'fence-device' || cause === 'witness' || cause === 'witness-changing';

export interface WitnessReadiness {
  readonly state: 'ready' | 'changing' | 'degraded' | 'unusable' | 'disarmed';
  readonly reason: Phrase;
}

const changing = (reason: Phrase): WitnessReadiness => ({ state: 'changing', reason });

/** Returns the state of the witness for two nodes that are in contact. */
export function witnessReadiness(view: ConfiguredState, arbitration: Arbitration): WitnessReadiness {
  const { witness, nodes } = view.configuration;
  const { terms, change, reports, recorded } = arbitration;
  if (!witness) return changing(phrase('witness-being-removed'));
  const names = nodes.map(({ name }) => name as string);
  const unstored = names.filter((name) => unstoredId(view.state, name) !== undefined);
  const storing = changing(phrase('terms-not-stored', { nodes: unstored }));
  if (change) return storing;
  if (terms.departing !== null) return changing(phrase('handing-over', { node: terms.departing }));
  if (witness.isDisarmed) {
    if (terms.castingVote === null || Object.keys(terms.watchdogs).length > 0)
      return changing(phrase('witness-being-disarmed'));
    return { state: 'disarmed', reason: phrase('only-casting-vote', { node: terms.castingVote }) };
  }
  const checked = names.filter(
    (name) => isNodeOnline(view.state, name) && isSame(reports[name]?.witness?.location, witness.location),
  );
  const [problem] = checked.flatMap((name) => reports[name]?.witness?.problem ?? []);
  if (problem) {
    const failing = checked.filter((name) => reports[name]?.witness?.problem);
    return { state: 'unusable', reason: phrase('witness-problem', { nodes: failing, problem }) };
  }
  if (checked.length < names.length)
    return changing(phrase('witness-unchecked', { nodes: names.filter((name) => !checked.includes(name)) }));
  if (!isSame(terms.witness, witness.location) || terms.castingVote !== null || recorded.length < names.length)
    return unstored.length > 0 ? storing : changing(phrase('witness-not-recorded'));
  const unnamed = names.filter((name) => !hasSeenRecord(arbitration, name));
  if (unnamed.length > 0) return changing(phrase('witness-unchecked', { nodes: unnamed }));
  const [unready] = names.flatMap((name) => fencingReadiness(view, name) ?? []);
  return unready ?? { state: 'ready', reason: phrase('witness-decides') };
}

/** Returns `null` if the winner could take over from the node in the configured way. */
function fencingReadiness(view: ConfiguredState, node: string): WitnessReadiness | null {
  const { state, configuration } = view;
  const error = state.arbitration?.reports[node]?.watchdogError;
  if (error) return { state: 'degraded', reason: phrase('watchdog-failed', { node, error }) };
  const isNeeded = instanceNames(configuration).some((resource) => needsFencing(configuration, resource));
  const settings = configuration.witness?.watchdog;
  if (settings && !isSame(reliablePromiseOf(state, node)?.settings, settings)) {
    if (mayTakeOver(state, configuration)) return changing(phrase('watchdog-pending', { node }));
    if (isNeeded) return { state: 'degraded', reason: phrase('watchdogs-suspended') };
  }
  const obstacle = isNeeded ? fencingObstacle(view, node) : null;
  return obstacle === null ? null : { state: 'degraded', reason: obstacle.why };
}

/** Describes what happens under the current terms if a node fails while the witness is unusable. */
export function withoutWitness({ terms }: Arbitration): Phrase {
  if (terms.castingVote !== null) return phrase('only-casting-vote', { node: terms.castingVote });
  return phrase(terms.witness ? 'witness-still-needed' : 'fencing-decides');
}
