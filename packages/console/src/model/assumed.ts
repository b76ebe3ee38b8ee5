/** The cluster as it would be once everything that an answer to `what-if` tells has been done: drawn as the real one is. */
import type { ResourceStatus, StatusView, WhatIfAnswer } from '@nyx/crm/contract';

type Step = WhatIfAnswer['summary'][number];

function afterStep(resource: ResourceStatus, { toNode, toRole, blocked }: Step): ResourceStatus {
  if (blocked) return { ...resource, state: 'blocked', operation: null };
  const isStopped = toNode === null || toRole === 'Stopped';
  const node = isStopped ? null : toNode;
  return {
    ...resource,
    node,
    activeOn: node === null ? [] : [node],
    state: isStopped ? 'stopped' : 'started',
    operation: null,
  };
}

export function assumedStatus(status: StatusView, { summary }: WhatIfAnswer): StatusView {
  const fenced = new Set(summary.flatMap(({ fenceOperation, node }) => (fenceOperation === null ? [] : (node ?? []))));
  return {
    ...status,
    nodes: status.nodes.map((node) => {
      const isCut = fenced.has(node.name) || fenced.has(status.seenBy);
      const links = isCut ? node.links.map((link) => ({ ...link, state: 'down' as const })) : node.links;
      return fenced.has(node.name) ? { ...node, links, state: 'fenced', dc: false } : { ...node, links };
    }),
    resources: status.resources.map((resource) => {
      const step = summary.findLast((each) => each.resource === resource.id);
      // Instances of a clone are on several nodes, and a step is about one of them.
      return step === undefined || resource.instances !== null ? resource : afterStep(resource, step);
    }),
  };
}
