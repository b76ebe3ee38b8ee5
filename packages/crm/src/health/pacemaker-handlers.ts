/**
 * Finds the volumes whose DRBD handlers need Pacemaker. No takeover by such a node is promised. Nyx still tries it, and
 * the node stays fit, because a switchover calls no handler (decision 0129).
 */
import { replicatedDisks } from '@nyx/config';
import { isOnline } from '../replicated/machines/node-machine.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { phrase } from '../reporting/phrases.ts';
import type { Obstacle } from '../reporting/service-events.ts';

/** Returns one entry for each affected volume on each online node, with the files that name the handlers. */
export function volumesNeedingPacemaker({ state, configuration }: ConfiguredState) {
  if (configuration.observing) return [];
  return state.nodes.filter(isOnline).flatMap(({ name: node, pacemakerHandlers = [] }) =>
    [...Map.groupBy(pacemakerHandlers, ({ volume }) => volume)].flatMap(([volume, handlers]) => {
      const disk = replicatedDisks(configuration).find(({ name }) => name === volume);
      return disk ? { ...disk, node, paths: [...new Set(handlers.map(({ path }) => path))] } : [];
    }),
  );
}

export const handlerObstacle = ({
  resource,
  node,
}: {
  readonly resource: string;
  readonly node: string;
}): Obstacle => ({
  cause: 'handler',
  why: phrase('handler-needs-pacemaker', { resource, node }),
});
