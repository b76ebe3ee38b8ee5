/** Describes the state of each node in the terms of `crm_mon`, which agents parse. */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { NodeModel } from '../model/node.ts';
import { parseScore } from '../model/score.ts';
import type { LocatedCluster } from '../observe/locate.ts';
import type { ObservedNode } from '../observe/observation.ts';
import { observeNodes } from '../observe/observe.ts';
import type { DescribedNode } from './cluster-status.ts';

/** Returns the nodes, sorted by name. */
export function describeNodes(located: LocatedCluster): readonly DescribedNode[] {
  const { model, slots } = located;
  const busy = new Set(slots.flatMap(({ copies }) => copies.map(({ node }) => node)));
  const presences = new Map(model.nodes.map(({ name, presence }) => [name, presence]));
  return [...observeNodes(located).values()].map((node) => {
    const state = stateOf(model, node, presences.get(node.name) ?? 'left', busy.has(node.name));
    return { node: node.name, state, plain: state === 'online' || state === 'offline' };
  });
}

function stateOf(model: ClusterModel, node: ObservedNode, presence: NodeModel['presence'], isBusy: boolean): string {
  const { contact, fencing, standby, isInMaintenance } = node;
  // Without fencing, the scheduler takes a lost node for off. The status does not.
  if (fencing !== null || presence === 'lost') {
    if (contact === 'joining') return 'unclean (pending)';
    return contact === 'online' || presence === 'failed' ? 'unclean (online)' : 'unclean (offline)';
  }
  if (contact === 'joining') return 'pending';
  if (presence === 'neverSeen') return 'offline';
  if (contact === 'absent')
    return standby ? 'offline (standby)' : isInMaintenance ? 'offline (maintenance)' : 'offline';
  if (standby === 'on-fail') return 'standby (on-fail)';
  if (standby) return isBusy ? 'standby (with active resources)' : 'standby';
  if (isInMaintenance) return 'maintenance';
  const color = model.options.nodeHealthStrategy === 'none' ? undefined : warningColorOf(node);
  return color ? `online (health is ${color})` : 'online';
}

/** Returns the worst color of the node's health attributes, unless it is green. A negative score is red, and 0 is yellow. */
function warningColorOf({ attributes }: ObservedNode): string | undefined {
  const colors = [...attributes]
    .filter(([name]) => name.startsWith('#health'))
    .map(([, value]) => {
      const score = parseScore(value);
      return score === null ? value.toLowerCase() : score < 0 ? 'red' : score === 0 ? 'yellow' : 'green';
    });
  return ['red', 'yellow'].find((color) => colors.includes(color));
}
