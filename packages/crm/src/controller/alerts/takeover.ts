/**
 * Determines whether failover is possible now, by asking the scheduler which resources would stop if a node failed.
 *
 * This is the only implementation of that check. The status shows the result, a change causes an alert, and a failover
 * test is refused if there is a gap.
 */

import { type ClusterModel, inject, placementWords, type Schedule } from '@nyx/scheduler';
import { floatingAddresses } from '../../configuration/floating-addresses.ts';
import { type ClusterConfiguration, primitiveOf } from '../../configuration/index.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import type { RecordedGap } from '../../reporting/service-events.ts';
import { votesOf, wouldHaveQuorum } from '../authority/authority.ts';
import { isOnline } from '../nodes/node-machine.ts';
import { endedResources } from '../planning/ended-resources.ts';
import { unpromotableVolumes } from '../planning/unpromotable-volumes.ts';
import type { Environment } from '../replica/context.ts';
import { isUnreachableForClients } from '../state/agent-attributes.ts';
import { type ConfiguredState, onlineNames } from '../state/cluster-state.ts';
import { usesWitness } from '../witness/terms.ts';
import { arbitrationObstacle, fencingObstacle, needsFencing } from './readiness.ts';
import { serviceOf } from './services.ts';
import { unavailableNodes } from './unavailable-nodes.ts';

export interface TakeoverView extends ConfiguredState {
  readonly schedule: Environment['schedule'];
}

/** Returns the online nodes that are the only node to run a resource, or to have it promoted. */
export const holdersIn = ({ state, configuration }: TakeoverView, plan: Schedule): readonly string[] =>
  onlineNames(state).filter((name) => heldBy(configuration, plan, name).length > 0);

/**
 * Returns the services that no node would take over if `node` failed now, and the reason. Returns `null` if there are
 * none. `model` and `plan` must belong to the current state.
 */
export function takeoverGap(view: TakeoverView, model: ClusterModel, plan: Schedule, node: string): RecordedGap | null {
  const { configuration } = view;
  const gap = (ids: readonly string[], why: Phrase): RecordedGap => ({
    node,
    resources: [...new Set(ids.flatMap((id) => primitiveOf(configuration, id) ?? []).map(serviceOf))],
    why,
  });
  const obstacle = obstacleTo(view, node);
  if (obstacle !== null) return gap(heldBy(configuration, plan, node), obstacle);
  const unfenceable = fencingObstacle(view, node);
  const waiting = heldBy(configuration, plan, node).filter(
    (id) => !usesWitness(view.state) || needsFencing(configuration, id),
  );
  if (unfenceable !== null && (waiting.length > 0 || !usesWitness(view.state))) return gap(waiting, unfenceable);
  const without = inject(model, [{ kind: 'node', node, state: 'down' }]);
  const then = view.schedule(without);
  const { stopped, demoted } = endedResources(plan, then, new Set([node]), configuration);
  const ended = [...stopped, ...demoted].filter((id) => primitiveOf(configuration, id) !== undefined);
  const [first] = ended;
  if (first === undefined) {
    const hidden = unreachableAddresses(view, heldBy(configuration, plan, node), then);
    const [ids, successors] = [hidden.map(({ id }) => id), new Set(hidden.map(({ successor }) => successor))];
    return ids.length === 0 ? null : gap(ids, phrase('successors-unreachable', { nodes: [...successors] }));
  }
  const unfit = unpromotableVolumes(view.state, configuration).find(({ primitive }) => demoted.includes(primitive));
  return gap(ended, unfit?.why ?? placementWords(without, then, first));
}

/** Returns the floating addresses in `held` that the plan `then` moves to a node that clients cannot reach. */
function unreachableAddresses({ state, configuration }: TakeoverView, held: readonly string[], then: Schedule) {
  return floatingAddresses(configuration, held).flatMap(({ resource: id }) => {
    const successor = then.assignment.resources.find(({ resource }) => resource === id)?.nextNode ?? null;
    return successor !== null && isUnreachableForClients(state.agentAttributes, successor) ? [{ id, successor }] : [];
  });
}

/** Returns the primitives that run only on the node, or are promoted only there. */
function heldBy(configuration: ClusterConfiguration, { assignment }: Schedule, node: string): readonly string[] {
  const instances = Map.groupBy(
    assignment.resources,
    ({ resource }) => primitiveOf(configuration, resource)?.primitive.id,
  );
  return [...instances].flatMap(([id, all]) => {
    const running = all.filter(({ currentNodes }) => currentNodes.length > 0);
    const promoted = running.filter(({ currentRole }) => currentRole === 'Promoted');
    const places = (promoted.length > 0 ? promoted : running).flatMap(({ currentNodes }) => currentNodes);
    return id !== undefined && places.length > 0 && places.every((place) => place === node) ? [id] : [];
  });
}

/** Returns the reason why no resource at all can fail over from the node, or `null`. */
function obstacleTo({ state, configuration }: TakeoverView, node: string): Phrase | null {
  const others = state.nodes.filter(({ name }) => name !== node);
  const nodes = unavailableNodes(state, others);
  if (nodes.length === others.length)
    return nodes.length === 0 ? phrase('no-other-node') : phrase('nodes-unavailable', { nodes });
  const present = others.filter(isOnline).map(({ name }) => name);
  if (!wouldHaveQuorum(configuration, { voters: present })) return phrase('successors-inquorate', { nodes: present });
  if (configuration.quorum.twoNode && state.primary.survivorOnDisk === node)
    return phrase('join-not-written', { node });
  const votes = votesOf(configuration, present);
  const outdated = others.filter(isOnline).find(({ ringVotes }) => ringVotes !== null && 2 * votes <= ringVotes);
  if (outdated) return phrase('ring-outdated', { node: outdated.name });
  return arbitrationObstacle(state, present[0] ?? '');
}
