/** Completes a `what-if` prediction with the services and the known failover problems in the cluster's status. */
import type { StatusView, WhatIfAnswer } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';

type Placement = WhatIfAnswer['placements'][number];

/** The scheduler assumes that fencing works. Where the manager knows better, the resources stay where they were. */
function withTakeoverGap(answer: WhatIfAnswer, { takeoverGaps, resources }: StatusView): WhatIfAnswer {
  const gap = takeoverGaps?.find(({ node }) => answer.lostNodes.includes(node));
  // Another assumption, such as the end of a standby, may close the gap.
  if (!gap || answer.assumed.length > 1) return answer;
  const held = new Set(resources.filter(({ id, group }) => gap.resources.includes(group ?? id)).map(({ id }) => id));
  const placements = answer.placements.map((each): Placement => {
    if (each.impact !== 'interrupted' || !held.has(each.resource)) return each;
    return { ...each, after: each.before.filter(({ node }) => node !== gap.node), impact: 'down' };
  });
  const obstacle = t`In the cluster's current state, ${listed(gap.resources)} would not fail over: ${gap.why}.`;
  return { ...answer, placements, obstacle };
}

function servingNodes(places: Placement['after']): string[] {
  const promoted = places.filter(({ role }) => role === 'Promoted');
  return [...new Set((promoted.length > 0 ? promoted : places).map(({ node }) => node))].sort();
}

/** Adds the impact on each service, which is the worst impact on its resources and their dependencies. */
export function withServiceImpacts(prediction: WhatIfAnswer, status: StatusView): WhatIfAnswer {
  const answer = withTakeoverGap(prediction, status);
  const byId = new Map(answer.placements.map((each) => [each.resource, each]));
  const services = status.services.map(({ id, resources, dependencies }) => {
    const own = resources.flatMap((each) => byId.get(each) ?? []);
    const from = servingNodes(own.flatMap(({ before }) => before));
    const impacts = from.length === 0 ? [] : [...resources, ...dependencies].map((each) => byId.get(each)?.impact);
    const impact = (['down', 'interrupted'] as const).find((each) => impacts.includes(each)) ?? ('none' as const);
    return { id, impact, from, to: impact === 'down' ? [] : servingNodes(own.flatMap(({ after }) => after)) };
  });
  return { ...answer, services };
}
