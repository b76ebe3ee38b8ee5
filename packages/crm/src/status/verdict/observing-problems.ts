/** Adapts the problems to a cluster that Pacemaker manages, where the usual advice would be useless or harmful. */
import { nextStepOf, type ProblemDraft } from '@nyx/contract/problems';
import { t } from '@nyx/foundation';
import { observerRemedy } from '../../reporting/denials.ts';
import type { HealthFacts } from './health-facts.ts';

const OF_RESOURCES: readonly ProblemDraft['kind'][] = ['outage', 'probe', 'resource', 'stop', 'failure'];
const OF_NODES: readonly ProblemDraft['kind'][] = ['quorum', 'fencing', 'node'];

function adapted(draft: ProblemDraft): ProblemDraft {
  if (OF_RESOURCES.includes(draft.kind))
    return { ...draft, nextStep: nextStepOf(t`Check the resources in Pacemaker: crm_mon -1`) };
  if (OF_NODES.includes(draft.kind)) return { ...draft, details: [], nextStep: nextStepOf(observerRemedy()) };
  return draft;
}

export function whileObserving(
  { status, services }: HealthFacts,
  drafts: readonly ProblemDraft[],
): readonly ProblemDraft[] {
  // The hosts withdraw the critical form of this problem a moment after the handover, when it would already cause an alert.
  if (!status.observing)
    return drafts.filter(({ code, severity }) => code !== 'NYX_CLUSTER_HANDOVER_UNFINISHED' || severity !== 'critical');
  return [
    ...drafts.map(adapted),
    {
      kind: 'maintenance',
      identity: ['observing'],
      state: 'maintenance',
      summary: t`Nyx only observes the resources of Pacemaker`,
      nextStep: nextStepOf(t`To hand the resources over to Nyx, run: [[nyxctl adopt]]`),
      services: services.map(({ id }) => id),
    },
  ];
}
