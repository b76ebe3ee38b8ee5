/**
 * Determines whether failover is possible now, by asking the scheduler which resources would stop if a node failed.
 *
 * This is the only implementation of that check. The status shows the result, a change causes an alert, and a failover
 * test is refused if there is a gap.
 */

import {
  type ClusterConfiguration,
  floatingAddresses,
  isExcludedFrom,
  primitiveOf,
  replicatedDatabases,
  replicatedDisks,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import { type ClusterModel, inject, noTakeoverWords, type Schedule } from '@nyx/scheduler';
import type { Environment } from '../replicated/apply/context.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import type { Successor } from '../replicated/messages/alert-messages.ts';
import { votesOf, wouldHaveQuorum } from '../replicated/rules/authority.ts';
import { isDurable } from '../replicated/rules/durability.ts';
import { unpromotableCopies } from '../replicated/rules/unpromotable-volumes.ts';
import { isUnreachableForClients } from '../replicated/state/agent-attributes.ts';
import { type ConfiguredState, findNode, onlineNames } from '../replicated/state/cluster-state.ts';
import { effectiveOverrides } from '../replicated/state/overrides.ts';
import { usesFenceRace } from '../replicated/state/witness-terms.ts';
import { phrase } from '../reporting/phrases.ts';
import type { Obstacle, RecordedGap } from '../reporting/service-events.ts';
import { endedResources } from '../scheduling/ended-resources.ts';
import { planWithFutureScores } from './future-scores.ts';
import { handlerObstacle, volumesNeedingPacemaker } from './pacemaker-handlers.ts';
import { arbitrationObstacle, fencingObstacle, needsFencing } from './readiness.ts';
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
  const gap = (ids: readonly string[], obstacle: Obstacle): RecordedGap => ({
    node,
    resources: topsOf(configuration, ids),
    ...obstacle,
  });
  const obstacle = obstacleTo(view, node);
  if (obstacle !== null) return gap(heldBy(configuration, plan, node), obstacle);
  const unfenceable = fencingObstacle(view, node);
  const waiting = heldBy(configuration, plan, node).filter(
    (id) => usesFenceRace(view.state) || needsFencing(configuration, id),
  );
  if (unfenceable !== null && (waiting.length > 0 || usesFenceRace(view.state))) return gap(waiting, unfenceable);
  const without = withoutNode(model, node);
  const then = view.schedule(without);
  // A removal stops resources whether or not the node fails.
  const stopping = new Set(view.state.removal && endedResources(plan, plan, new Set([node]), configuration).stopped);
  const endedIn = (later: Schedule): readonly string[] => {
    const { stopped, demoted } = endedResources(plan, later, new Set([node]), configuration);
    return [...stopped, ...demoted].filter((id) => !stopping.has(id));
  };
  // A node has only one gap, so what is certain to end comes before what is uncertain.
  const hopeful = planWithFutureScores(configuration, without, then, view.schedule);
  const best = hopeful?.plan ?? then;
  const ended = endedIn(best);
  const uncertain = hopeful ? endedIn(then).filter((id) => !ended.includes(id)) : [];
  const refused = volumesNeedingPacemaker(view).filter(
    (volume) => isPromotedIn(best, volume) && isPromotedIn(plan, { ...volume, node }),
  );
  if (refused[0])
    return gap([...refused.map(({ primitive }) => primitive), ...ended, ...uncertain], handlerObstacle(refused[0]));
  if (ended.length === 0) {
    const hidden = unreachableAddresses(view, heldBy(configuration, plan, node), best);
    const [ids, successors] = [hidden.map(({ id }) => id), new Set(hidden.map(({ successor }) => successor))];
    if (ids.length > 0)
      return gap(ids, { cause: 'other', why: phrase('successors-unreachable', { nodes: [...successors] }) });
    return hopeful && uncertain.length > 0 ? gap(uncertain, { cause: 'unscored', why: hopeful.why }) : null;
  }
  const certainGap = (obstacle: Obstacle): RecordedGap => ({
    ...gap(ended, obstacle),
    ...(uncertain.length > 0 && { uncertain: topsOf(configuration, uncertain) }),
  });
  const { demoted } = endedResources(plan, best, new Set([node]), configuration);
  const unfit = unpromotableCopies(view.state, configuration).find(
    (copy) => copy.node !== node && demoted.includes(copy.primitive),
  );
  if (unfit) return certainGap({ cause: 'replica', why: unfit.why });
  const known = placementObstacle(view, best, node, ended);
  if (known) return certainGap(known);
  const why = noTakeoverWords(without, then, ended[0] ?? '', node);
  return certainGap({ cause: 'scheduler', why, ...(hasMaintenance(view) && { isInMaintenance: true }) });
}

export const hasMaintenance = ({ state, configuration }: ConfiguredState): boolean =>
  effectiveOverrides(state, configuration).some(({ kind }) => kind === 'maintenance');

const topsOf = (configuration: ClusterConfiguration, ids: readonly string[]): string[] => [
  ...new Set(ids.flatMap((id) => primitiveOf(configuration, id) ?? []).map(topLevelOf)),
];

const isPromotedIn = ({ assignment }: Schedule, { primitive, node }: { primitive: string; node: string }): boolean =>
  assignment.resources.some(
    ({ resource, nextNode, nextRole }) =>
      nextRole === 'Promoted' && nextNode === node && withoutNumber(resource) === primitive,
  );

const withoutNode = (model: ClusterModel, node: string): ClusterModel =>
  inject(model, [{ kind: 'node', node, state: 'down' }]);

/** Returns why the plan `then` has no node for the primitives `ended`, if that reason has a specific next step. */
function placementObstacle(
  view: ConfiguredState,
  then: Schedule,
  node: string,
  ended: readonly string[],
): Obstacle | null {
  const { state, configuration } = view;
  const others = state.nodes.filter(({ name }) => name !== node);
  const all = ended.flatMap((id) => primitiveOf(configuration, id) ?? []);
  for (const placed of all) {
    const allowed = others.filter(({ name }) => !isExcludedFrom(configuration, placed, name));
    if (allowed.length === 0)
      return { cause: 'pinned', why: phrase('pinned-to-node', { resource: topLevelOf(placed), node }) };
  }
  const ids = new Set(ended);
  for (const { resource, candidates } of then.assignment.resources) {
    if (!ids.has(withoutNumber(resource))) continue;
    const nodes = candidates
      .filter(({ available, bans }) => available && bans.some(({ kind }) => kind === 'failures'))
      .map((candidate) => candidate.node);
    const failedResource = withoutNumber(resource);
    if (nodes.length > 0)
      return {
        cause: 'failures',
        failedResource,
        why: phrase('failed-on-successors', { resource: failedResource, nodes }),
      };
  }
  return null;
}

/** Whether the DC replicates the successors. Of two nodes, the successor is always the other one. */
export const recordsSuccessors = ({ configuration }: ConfiguredState): boolean => configuration.nodes.length > 2;

/** Returns where the top-level resources of `node` would run, or be promoted, if it failed now. */
export function successorsOf(view: TakeoverView, model: ClusterModel, plan: Schedule, node: string): Successor[] {
  const held = new Set(heldBy(view.configuration, plan, node));
  const found = new Map<string, Successor>();
  for (const { resource: name, nextNode, nextRole } of view.schedule(withoutNode(model, node)).assignment.resources) {
    const placed = primitiveOf(view.configuration, name);
    if (!placed || !held.has(placed.primitive.id) || nextNode === null || nextRole === 'Unpromoted') continue;
    const resource = topLevelOf(placed);
    found.set(resource, { resource, from: node, to: nextNode });
  }
  return [...found.values()];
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
export function obstacleTo({ state, configuration }: ConfiguredState, node: string): Obstacle | null {
  const others = state.nodes.filter(({ name }) => name !== node);
  const nodes = unavailableNodes(state, others);
  if (nodes.length === others.length)
    return nodes.length === 0
      ? { cause: 'no-other-node', why: phrase('no-other-node') }
      : { cause: 'nodes-unavailable', why: phrase('nodes-unavailable', { nodes }) };
  const present = others.filter(isOnline).map(({ name }) => name);
  if (!wouldHaveQuorum(configuration, { voters: present }))
    return { cause: 'quorum', why: phrase('successors-inquorate', { nodes: present }) };
  const unwritable = present.filter((name) => findNode(state, name)?.diskError);
  const disks = present.filter((name) => !unwritable.includes(name));
  const needsRecord = replicatedDisks(configuration).length + replicatedDatabases(configuration).length > 0;
  if (needsRecord && !isDurable(configuration, false, { disks }))
    return { cause: 'nodes-unavailable', why: phrase('claim-not-storable', { nodes: unwritable }) };
  if (configuration.quorum.twoNode && state.primary.survivorOnDisk === node)
    return { cause: 'other', why: phrase('join-not-written', { node }) };
  const votes = votesOf(configuration, present);
  const outdated = others.filter(isOnline).find(({ ringVotes }) => ringVotes !== null && 2 * votes <= ringVotes);
  if (outdated) return { cause: 'other', why: phrase('ring-outdated', { node: outdated.name }) };
  return arbitrationObstacle(state, present[0] ?? '');
}
