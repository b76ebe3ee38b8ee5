/** Combines the results that the online nodes have reported for a service's client probe. */

import type { ConfirmedFinding } from '../messages/alert-messages.ts';
import { type ClusterState, isNodeOnline } from './cluster-state.ts';

/** `answered` if any node gets responses, `silent` if no node that probes does, and `null` if no node has a result. */
export function probeResultOf(state: ClusterState, service: string): 'answered' | 'silent' | null {
  const reports = state.probes.filter(({ node }) => isNodeOnline(state, node));
  if (reports.some(({ answered }) => answered.includes(service))) return 'answered';
  return reports.some(({ silent }) => silent.includes(service)) ? 'silent' : null;
}

/** Whether an online node has had no response for longer than the service needs after a start. */
export const isLongSilent = (state: ClusterState, service: string): boolean =>
  state.probes.some(({ node, longSilent }) => longSilent.includes(service) && isNodeOnline(state, node));

export const isAnsweredLocally = (findings: readonly ConfirmedFinding[], service: string): boolean =>
  findings.some((each) => each.service === service && each.finding === 'answered-locally');

/** A running service that has not answered for this long is down. It needs a moment to answer after its start. */
export const LONG_SILENCE_MS = 5000;
