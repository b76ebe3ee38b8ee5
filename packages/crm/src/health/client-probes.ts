/** Compares the state of a service's resources with the results of its client probe on the online nodes. */

import { joinClauses, t } from '@nyx/foundation';
import type { ProbeDetail, ProbeFinding } from '../replicated/messages/alert-messages.ts';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { type ClusterState, type ConfiguredState, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { findOpenIncident } from '../replicated/state/incidents.ts';
import { LONG_SILENCE_MS, probeResultOf } from '../replicated/state/probe-results.ts';

/** A probe counts as silent after this long without a response. It can miss a shorter interruption. */
export const PROBE_GAP_MS = 1000;

/**
 * How long each finding must last before it counts. A service needs a moment to answer after its start, and a probe needs
 * a moment to notice a failure.
 */
export const FINDING_DELAY_MS: Readonly<Record<ProbeFinding, number>> = {
  unanswered: LONG_SILENCE_MS,
  'answered-locally': 5000,
  'partly-answered': 5000,
  served: 2500,
};

export interface ProbeComparison {
  readonly finding: ProbeFinding;
  /** The DC has seen the finding last for its delay. */
  readonly isConfirmed: boolean;
  readonly silentOn: readonly string[];
  readonly answeredOn: readonly string[];
}

/**
 * Returns how the probes contradict the resources, which are all running or not, or `null` if they do not. `hosts` are the
 * nodes of the service.
 */
export function compareProbes(
  state: ClusterState,
  service: string,
  isRunning: boolean,
  hosts: readonly string[],
): ProbeComparison | null {
  const reports = state.probes.filter(({ node }) => isNodeOnline(state, node));
  const silentOn = reports.filter(({ silent }) => silent.includes(service)).map(({ node }) => node);
  const answeredOn = reports.filter(({ answered }) => answered.includes(service)).map(({ node }) => node);
  const isAnswered = answeredOn.length > 0;
  if (isRunning ? silentOn.length === 0 : !isAnswered || silentOn.length > 0) return null;
  const isHost = (node: string): boolean => hosts.includes(node);
  const partly = answeredOn.every(isHost) && !silentOn.every(isHost) ? 'answered-locally' : 'partly-answered';
  const finding = !isRunning ? 'served' : isAnswered ? partly : 'unanswered';
  // An outage that only the probes have found goes on after a restart of a manager, or a change of the address.
  const incident = findOpenIncident(reportingOf(state).incidents, service);
  const isOngoing = incident?.origin === 'unplanned' && incident.causeSeq === null;
  // A confirmed silence stays confirmed when it spreads to more nodes, or fewer.
  const isConfirmed =
    (finding === 'unanswered' && isOngoing) ||
    reportingOf(state).probeFindings.some(
      (each) => each.service === service && (each.finding === 'served') === !isRunning,
    );
  return { finding, isConfirmed, silentOn, answeredOn };
}

/** Returns the cluster time since which the probes of all nodes have been silent, once the DC has confirmed that. */
export const unansweredSinceMs = (state: ClusterState, service: string): number | undefined =>
  reportingOf(state).probeFindings.find((each) => each.service === service && each.finding === 'unanswered')?.sinceMs;

export type NodeProbe = ProbeDetail & { readonly node: string };

/** Returns the details of the service's probe on each online node, in the order of the nodes. */
export const probesOf = (state: ClusterState, service: string): readonly NodeProbe[] =>
  state.nodes.flatMap(({ name: node }) => {
    const details = reportingOf(state).probeDetails.find((each) => each.node === node)?.details;
    const detail = details?.find((each) => each.service === service);
    return detail && isNodeOnline(state, node) ? [{ ...detail, node }] : [];
  });

/** Says in a sentence why the service's probe fails, or returns `null` if no node has given a reason. */
export function describeProbeFailure({ state, configuration }: ConfiguredState, service: string): string | null {
  const reasons = new Set(probesOf(state, service).flatMap(({ failure }) => failure ?? []));
  const address = configuration.clients.find((each) => each.service === service)?.address;
  if (address === undefined || reasons.size === 0) return null;
  // The user information and the query may contain secrets.
  const shown = address.replace(/(?<=:\/*)[^/].*@/, '').replace(/[?#].*/, '');
  return t`Probe of ${shown}: ${joinClauses([...reasons])}.`;
}

/**
 * Whether the service has an outage, and its probe has no result from after its recovery. Within {@link PROBE_GAP_MS}, each
 * probe either confirms the recovery or becomes silent.
 */
export function awaitsResponse({ state, configuration }: ConfiguredState, service: string): boolean {
  const incident = findOpenIncident(reportingOf(state).incidents, service);
  if (!incident || !configuration.clients.some((each) => each.service === service)) return false;
  const [result, probes] = [probeResultOf(state, service), probesOf(state, service)];
  // A new manager has no result yet. A probe without an address never gets one.
  if (result === null)
    return incident.lastHealthyMs !== null && probes.every(({ lookupError }) => lookupError === null);
  return (
    result === 'answered' &&
    !probes.some(({ recoveredMs }) => recoveredMs !== null && recoveredMs === incident.recoveredMs)
  );
}
