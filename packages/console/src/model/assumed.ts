/**
 * Applies the actions of a `what-if` response to a status, so that the predicted cluster can be drawn like the real
 * one.
 */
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

/** `dead` is the node that is assumed to be lost. With a witness, the actions may not include its fencing. */
export function assumedStatus(status: StatusView, { summary }: WhatIfAnswer, dead?: string): StatusView {
  const fenced = new Set(summary.flatMap(({ fenceOperation, node }) => (fenceOperation === null ? [] : (node ?? []))));
  return {
    ...status,
    nodes: status.nodes.map((node) => {
      const isCut = [node.name, status.seenBy].some((name) => fenced.has(name) || name === dead);
      const links = isCut ? node.links.map((link) => ({ ...link, state: 'down' as const })) : node.links;
      if (fenced.has(node.name)) return { ...node, links, state: 'fenced', dc: false };
      return node.name === dead ? { ...node, links, state: 'lost', dc: false } : { ...node, links };
    }),
    resources: status.resources.map((resource) => {
      const step = summary.findLast((each) => each.resource === resource.id);
      // Show clones as they are now, without the predicted actions: a clone runs on several nodes, and each action
      // describes only one instance.
      return step === undefined || resource.instances !== null ? resource : afterStep(resource, step);
    }),
  };
}
