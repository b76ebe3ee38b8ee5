/** Copies the placements of a `what-if` response into a status, so that the prediction is drawn like the real cluster. */
import type { ResourceStatus, StatusView, WhatIfAnswer } from '@nyx/contract';

function placed(resource: ResourceStatus, { after, impact }: WhatIfAnswer['placements'][number]): ResourceStatus {
  const { id, instances } = resource;
  const main = instances === null ? after[0] : after.find(({ role }) => role === 'Promoted');
  return {
    ...resource,
    state: after.length > 0 ? 'started' : impact === 'down' ? 'blocked' : 'stopped',
    node: main?.node ?? null,
    activeOn: after.map(({ node }) => node),
    instances: instances && after.map((place) => ({ id, ...place, failed: false })),
    lastSeen: [],
    operation: null,
  };
}

export function assumedStatus(status: StatusView, { placements, lostNodes }: WhatIfAnswer): StatusView {
  return {
    ...status,
    nodes: status.nodes.map((node) => {
      const isCut = lostNodes.includes(node.name) || lostNodes.includes(status.seenBy);
      const links = isCut ? node.links.map((link) => ({ ...link, state: 'down' as const })) : node.links;
      return lostNodes.includes(node.name) ? { ...node, links, state: 'lost', dc: false } : { ...node, links };
    }),
    resources: status.resources.map((resource) => {
      const placement = placements.find((each) => each.resource === resource.id);
      return placement ? placed(resource, placement) : resource;
    }),
    // The state of replication and the next takeover are not predicted, and the current ones would be wrong.
    replicas: [],
    services: [],
  };
}
