/**
 * Lets a loss of quorum that ends within a moment pass without a stop.
 *
 * A brief fault of one node can split the ring so that no member has quorum until it has formed again. Stops need not hurry if
 * their resources cannot start elsewhere before their node is off. `docs/internals/crm/control.md` says why each other stop must.
 */

import { type ClusterConfiguration, weakRequirementOf } from '@nyx/config';
import type { GraphAction, Schedule } from '@nyx/scheduler';
import type { Effects } from '../../effects.ts';
import { canBeFabricFenced } from '../../replicated/rules/access.ts';
import { type ConfiguredState, onlineNames } from '../../replicated/state/cluster-state.ts';
import { usesWitness } from '../../replicated/state/witness-terms.ts';

const TIMER = 'controller/quorum-grace';
/** With their dispatch, the stops begin within a second. */
const GRACE_MS = 900;

export interface QuorumGraceView extends ConfiguredState {
  readonly quorate: boolean;
  readonly nowMs: number;
  /** When this member's ring lost its quorum, or `null` if it has quorum or has never had it. */
  readonly quorumLostMs: number | null;
}

/** A watchdog counts down from the loss of quorum until the last stop has ended, so any wait would be taken from that margin. */
const isFencedOnlyByPower = (configuration: ClusterConfiguration, node: string): boolean =>
  configuration.fencing.enabled &&
  !configuration.watchdog &&
  !configuration.witness &&
  !canBeFabricFenced(configuration, node);

/** Whether the grace period lasts. If so, this requests a plan for its end. */
export function awaitsQuorum(view: QuorumGraceView, effects: Effects): boolean {
  const { state, configuration, quorate, nowMs, quorumLostMs } = view;
  if (quorate || quorumLostMs === null || nowMs >= quorumLostMs + GRACE_MS || usesWitness(state)) return false;
  if (!onlineNames(state).some((node) => isFencedOnlyByPower(configuration, node))) return false;
  effects.timers.push({ type: 'arm', id: TIMER, delayMs: Math.ceil(quorumLostMs + GRACE_MS - nowMs) });
  return true;
}

export const endsQuorumGrace = (timer: string): boolean => timer === TIMER;

/** Returns the IDs of the stops and demotions that must not wait for the grace period, and of the actions that precede them. */
export function urgentActions(configuration: ClusterConfiguration, { graph }: Schedule): ReadonlySet<string> {
  const isUrgent = ({ kind, node, recordedAs }: GraphAction): boolean =>
    (kind === 'stop' || kind === 'demote') &&
    !(isFencedOnlyByPower(configuration, node ?? '') && weakRequirementOf(configuration, recordedAs ?? '') === null);
  const edgesTo = Map.groupBy(graph.edges, ({ then }) => then);
  const urgent = new Set(graph.actions.filter(isUrgent).map(({ id }) => id));
  for (const id of urgent) for (const { first } of edgesTo.get(id) ?? []) urgent.add(first);
  return urgent;
}
