/** The problems that client probes find while their service is not down. */

import { nextStepOf } from '@nyx/contract/problems';
import { joinClauses, joinSentences, listed, t } from '@nyx/foundation';
import { describeProbeFailure, type NodeProbe, type ProbeComparison, probesOf } from '../../health/client-probes.ts';
import type { ResourceAssessment } from '../../health/services.ts';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import type { Problem } from './problem.ts';

type Finding = Omit<Problem, 'kind' | 'subject' | 'services'>;

export const probeProblems = (
  view: ConfiguredState,
  assessments: ReadonlyMap<string, ResourceAssessment>,
): readonly Problem[] =>
  view.configuration.clients.flatMap(({ service: id }) => {
    const { health, probe } = assessments.get(id) ?? {};
    const probes = probesOf(view.state, id);
    const failure = describeProbeFailure(view, id);
    const unreliable = probes.filter(({ failedPercent }) => failedPercent !== null && health?.is === 'up');
    const unresolved = probes.filter(({ lookupError }) => lookupError !== null);
    const confirmed = probe?.isConfirmed ? probe : null;
    return [
      ...(confirmed?.finding === 'partly-answered' ? [partlyAnswered(id, confirmed.silentOn, failure)] : []),
      ...(confirmed?.finding === 'answered-locally' ? [answeredLocally(id, confirmed, failure)] : []),
      ...(unreliable.length > 0 ? [unreliableService(id, unreliable, failure)] : []),
      ...(unresolved.length > 0 ? [failedLookup(id, unresolved)] : []),
    ].map((finding) => ({
      ...finding,
      kind: 'probe',
      subject: { type: 'resources', resources: [id] },
      services: [id],
    }));
  });

const partlyAnswered = (id: string, nodes: readonly string[], failure: string | null): Finding => ({
  identity: [id],
  summary: t`${id} does not answer the client probe from ${listed(nodes)}.`,
  causes: [failure, t`It answers another node, so some clients may be affected.`],
  nextStep: nextStepOf(t`Check the route and the firewall between ${listed(nodes)} and the address of ${id}.`),
  nodes,
});

function answeredLocally(id: string, { answeredOn, silentOn }: ProbeComparison, failure: string | null): Finding {
  const [hosts, others] = [listed(answeredOn), listed(silentOn)];
  return {
    identity: [id, 'local'],
    summary: t`The client probe of ${id} succeeds only on its own host ${hosts}, so all clients may be affected.`,
    causes: [joinSentences([t`It fails on ${others}.`, failure])],
    nextStep: nextStepOf(t`Check the firewall of ${hosts}, and the route from ${others} to the address of ${id}.`),
    nodes: [...answeredOn, ...silentOn],
  };
}

/** It has no `nodes`, because they cross the threshold at different times, and each change would be a new incident. */
function unreliableService(id: string, probes: readonly NodeProbe[], failure: string | null): Finding {
  const percent = Math.max(...probes.map(({ failedPercent }) => failedPercent ?? 0));
  const nodes = listed(probes.map(({ node }) => node));
  return {
    identity: [id, 'unreliable'],
    summary: t`Many requests to ${id} fail.`,
    causes: [
      joinSentences([t`About ${percent}% of the client probes from ${nodes} failed in the last minute.`, failure]),
    ],
    nextStep: nextStepOf(t`Check the logs and the load of ${id}, and of the servers that it uses.`),
  };
}

function failedLookup(id: string, probes: readonly NodeProbe[]): Finding {
  const nodes = probes.map(({ node }) => node);
  const reasons = joinClauses([...new Set(probes.flatMap(({ lookupError }) => lookupError ?? []))]);
  return {
    identity: [id, 'lookup'],
    summary: t`The name lookup for the client probe of ${id} fails on ${listed(nodes)}: ${reasons}.`,
    causes: [t`The probe uses the last known address, if it has one.`],
    nextStep: nextStepOf(t`Check the host name, and the name servers of ${listed(nodes)}.`),
    nodes,
  };
}
