/**
 * Invariants that every plan must satisfy. Each is a function that returns a list of violations.
 *
 * The checks use only the scheduler's output, not its internal state.
 */

import {
  type ClusterModel,
  type GraphAction,
  inject,
  type ResourceAssignment,
  type ResourceModel,
  type Schedule,
  schedule,
  settle,
} from '../src/index.ts';
import { configuredTree } from '../src/model/resource-tree.ts';
import { INFINITY } from '../src/model/score.ts';
import { metaAttributes } from '../src/settings/meta-attributes.ts';
import { withPresentSettings } from '../src/settings/present-settings.ts';

const ROUNDS_MAX = 5;

/** Serializes the node and resource state without timestamps or call order, so that repeated states can be detected. */
const stateOf = (model: ClusterModel): string =>
  JSON.stringify([
    model.nodes,
    model.failCounts.map(({ node, resource, count }) => [node, resource, count]),
    model.history
      .map(({ node, resource, operations }) => [
        node,
        resource,
        operations
          .map(({ operation, intervalMs, status, exitCode, digests }) =>
            JSON.stringify([operation, intervalMs, status, exitCode, digests ?? null]),
          )
          .sort(),
      ])
      .sort(),
  ]);

/**
 * Checks convergence: applying successive plans must reach an empty plan within five rounds, without repeating a state.
 */
export function convergenceViolations(model: ClusterModel): readonly string[] {
  let now = model;
  const seen = new Set<string>();
  for (let round = 0; round <= ROUNDS_MAX; round += 1) {
    const state = stateOf(now);
    const step = settle(now, {}, 1);
    if (step.rounds.length === 0) return [];
    if (seen.has(state)) return [`round ${round} starts from the same state as an earlier round`];
    seen.add(state);
    now = step.model;
  }
  return [`actions are still scheduled after ${ROUNDS_MAX} rounds`];
}

/** Returns a function that lists all direct and indirect predecessors of an action. */
function ancestors({ graph }: Schedule): (id: string) => ReadonlySet<string> {
  const before = new Map<string, string[]>();
  for (const { first, then } of graph.edges) before.set(then, [...(before.get(then) ?? []), first]);
  return (id) => {
    const found = new Set<string>();
    const open = [id];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      for (const first of before.get(next) ?? []) {
        if (found.has(first)) continue;
        found.add(first);
        open.push(first);
      }
    }
    return found;
  };
}

const actionsOf = (plan: Schedule, resource: string): readonly GraphAction[] =>
  plan.graph.actions.filter((action) => action.resource === resource);

/**
 * Checks that a resource starts on a node only after it has stopped on every other node where it is active. Live
 * migration is not covered.
 */
export function multipleActiveViolations(plan: Schedule): readonly string[] {
  const before = ancestors(plan);
  return plan.assignment.resources.flatMap((assigned) => {
    const own = actionsOf(plan, assigned.resource);
    const starts = own.filter(({ kind }) => kind === 'start');
    return starts.flatMap((start) =>
      assigned.currentNodes
        .filter((node) => node !== start.node)
        .filter((node) => {
          const stop = own.find((action) => action.operation === 'stop' && action.node === node);
          return !stop || !before(start.id).has(stop.id);
        })
        .map((node) => `${start.id} does not wait for the stop on ${node}`),
    );
  });
}

/**
 * Checks that a resource starts only after its in-flight operations on all nodes have finished. Otherwise an in-flight
 * start could make it multiple-active, or an in-flight probe could find it already active. Recurring monitors are
 * exempt.
 */
export function startsDuringInFlight(plan: Schedule): readonly string[] {
  const before = ancestors(plan);
  const underWay = plan.graph.actions.filter(({ inFlight, kind }) => inFlight && kind !== 'monitor');
  return plan.graph.actions
    .filter(({ kind, inFlight }) => kind === 'start' && !inFlight)
    .flatMap((start) =>
      underWay
        .filter(({ id, resource }) => resource === start.resource && !before(start.id).has(id))
        .map(({ id }) => `${start.id} does not wait for ${id}, which is in flight`),
    );
}

/** Checks that no cycle is broken at a wait for fencing, or at one that keeps a resource from running twice. */
export function unsafeOmissions({ graph }: Schedule): readonly string[] {
  const actions = new Map(graph.actions.map((action) => [action.id, action]));
  return graph.leftOut
    .filter((edge) => {
      const [first, then] = [actions.get(edge.first), actions.get(edge.then)];
      if (!first || !then || !BRINGS_UP.has(then.kind)) return false;
      const isOwn = first.resource === then.resource && ['monitor', 'demote', 'stop'].includes(first.operation);
      return isOwn || first.kind === 'fence';
    })
    .map(({ first, then }) => `${then} does not wait for ${first}`);
}

/**
 * Returns models of an interrupted transition: the first actions of the plan are in flight when an operator puts one of
 * their nodes in standby and disables probes on it. There is one model for each such node.
 */
export function interrupted(model: ClusterModel): readonly ClusterModel[] {
  const { graph } = schedule(model);
  const later = new Set(graph.edges.map(({ then }) => then));
  const inFlight = graph.actions.filter(({ id }) => !later.has(id)).flatMap(underWay);
  return [...new Set(inFlight.map(({ node }) => node))].map((node) => {
    const changed = inject({ ...model, inFlight }, [{ kind: 'node', node, state: 'standby' }]);
    const unprobed = model.resources.map(({ id }) => ({
      id: `unprobed-${id}`,
      resource: id,
      node,
      score: 0,
      discovery: 'never' as const,
    }));
    const locations = [...changed.constraints.locations, ...unprobed];
    return { ...changed, constraints: { ...changed.constraints, locations } };
  });
}

function underWay(action: GraphAction): ClusterModel['inFlight'] {
  const { kind, node, resource, intervalMs } = action;
  if (node === null || resource === null || !OPERATIONS.has(kind)) return [];
  return [{ kind: kind as 'start', node, resource, ...(kind === 'monitor' ? { intervalMs } : {}) }];
}

const OPERATIONS: ReadonlySet<string> = new Set(['probe', 'start', 'stop', 'monitor', 'promote', 'demote']);

function metaOf(model: ClusterModel, id: string): Readonly<Record<string, string>> | null {
  const base = id.replace(/(?::\d+)+$/, '');
  const find = (resource: ResourceModel, inherited: Readonly<Record<string, string>>): typeof inherited | null => {
    const meta = { ...inherited, ...metaAttributes(resource.settings) };
    switch (resource.kind) {
      case 'primitive':
        return resource.id === base || resource.id === id
          ? { class: resource.agent.class, type: resource.agent.type, ...meta }
          : null;
      case 'group':
        return resource.members.map((member) => find(member, meta)).find((found) => found !== null) ?? null;
      case 'clone':
        return find(resource.child, meta);
    }
  };
  const defaults = metaAttributes(model.resourceDefaults ?? {});
  return model.resources.map((resource) => find(resource, defaults)).find((found) => found !== null) ?? null;
}

/** True if the resource must not be recovered until its lost node has been fenced. */
export function waitsForFencing(model: ClusterModel, resource: string): boolean {
  const meta = metaOf(model, resource);
  if (!model.options.fencingEnabled || meta === null || meta.class === 'stonith') return false;
  return meta.requires === undefined || meta.requires === 'fencing' || meta.requires === 'unfencing';
}

const BRINGS_UP = new Set(['start', 'promote', 'migrateFrom']);

/**
 * Checks that a resource that was active on an unclean node is started, promoted or migrated elsewhere only after that
 * node is fenced.
 */
export function recoveredTooEarly(model: ClusterModel, plan: Schedule): readonly string[] {
  const unclean = plan.nodes.filter((node) => node.unclean).map(({ node }) => node);
  const before = ancestors(plan);
  const isAffected = ({ resource, currentNodes }: ResourceAssignment): boolean =>
    waitsForFencing(model, resource) && currentNodes.some((node) => unclean.includes(node));
  return plan.assignment.resources.filter(isAffected).flatMap((assigned) =>
    actionsOf(plan, assigned.resource)
      .filter(({ kind, node }) => BRINGS_UP.has(kind) && node !== null)
      .flatMap((action) =>
        assigned.currentNodes
          .filter((node) => unclean.includes(node) && node !== action.node)
          .filter((node) => {
            const fencing = plan.graph.actions.find(({ kind, node: target }) => kind === 'fence' && target === node);
            return !fencing || !before(action.id).has(fencing.id);
          })
          .map((node) => `${action.id} does not wait for the fencing of ${node}`),
      ),
  );
}

function withoutStickiness(resource: ResourceModel): ResourceModel {
  const { stickiness: _own, ...settings } = resource.settings;
  switch (resource.kind) {
    case 'group':
      return { ...resource, settings, members: resource.members.map((each) => withoutStickiness(each) as typeof each) };
    case 'clone':
      return { ...resource, settings, child: withoutStickiness(resource.child) as typeof resource.child };
    default:
      return { ...resource, settings };
  }
}

/**
 * Gives all resources infinite stickiness and schedules until the cluster is stable. Returns null if it does not
 * converge.
 */
export function stickyAndSettled(model: ClusterModel): ClusterModel | null {
  const present = withPresentSettings(model);
  const sticky: ClusterModel = {
    ...present,
    resourceDefaults: { ...present.resourceDefaults, stickiness: INFINITY },
    resources: present.resources.map(withoutStickiness),
  };
  const { model: end, settled } = settle(sticky, {}, ROUNDS_MAX);
  return settled ? end : null;
}

/**
 * Gives resources an incentive to move: brings all offline nodes back and makes each top-level primitive prefer every
 * node but its current one.
 */
export function withMoveIncentives(settled: ClusterModel): ClusterModel {
  const away = settled.nodes.filter(({ presence }) => presence === 'left');
  const invited = inject(
    settled,
    away.map(({ name }) => ({ kind: 'node', node: name, state: 'up' })),
  );
  const primitives = schedule(settled).assignment.resources;
  const preferences = primitives
    .filter(({ resource, top }) => resource === top)
    .flatMap(({ resource, currentNodes }) =>
      invited.nodes
        .filter(({ name }) => !currentNodes.includes(name))
        .map(({ name }) => ({ id: `prefer-${resource}-${name}`, resource, node: name, score: 1000 })),
    );
  return {
    ...invited,
    constraints: { ...invited.constraints, locations: [...invited.constraints.locations, ...preferences] },
  };
}

/**
 * Checks that no resource with infinite stickiness moves because other nodes join or are preferred. A move is allowed
 * only if the resource or a mandatory dependent is banned from the current node, which includes an unavailable
 * node: an order can block the stop on a standby node until another node joins.
 */
export function needlessMoves(settled: ClusterModel): readonly string[] {
  const { summary, assignment } = schedule(withMoveIncentives(settled));
  const isExcluded = (resource: string | null, node: string | null): boolean =>
    assignment.resources
      .find((assigned) => assigned.resource === resource)
      ?.candidates.some(
        (each) => each.node === node && (each.bans.length > 0 || each.lostBy?.criterion === 'dependents'),
      ) === true;
  return summary
    .filter(
      ({ verb, resource, fromNode }) => (verb === 'Move' || verb === 'Migrate') && !isExcluded(resource, fromNode),
    )
    .map(({ verb, resource, fromNode, toNode }) => `${verb} ${resource} ${fromNode} -> ${toNode}`);
}

/** True if the directed graph formed by `links` has a cycle. */
function hasLoop(links: readonly (readonly [string, string])[]): boolean {
  const next = new Map<string, string[]>();
  for (const [from, to] of links) next.set(from, [...(next.get(from) ?? []), to]);
  return links.some(([from, to]) => {
    const seen = new Set([to]);
    const open = [to];
    for (let at = open.pop(); at !== undefined; at = open.pop()) {
      if (at === from) return true;
      for (const each of next.get(at) ?? []) {
        if (seen.has(each)) continue;
        seen.add(each);
        open.push(each);
      }
    }
    return false;
  });
}

/**
 * True if the cluster may never converge because of its configuration:
 * - ordering constraints form a cycle;
 * - colocations form a cycle that includes a negative colocation;
 * - placement uses utilization, so resources that do not all fit may keep displacing each other;
 * - a device provides unfencing, which is repeated until its changed definition takes effect.
 */
export function constraintsContradict(model: ClusterModel): boolean {
  const topOf = new Map(model.resources.flatMap((resource) => idsOf(resource).map((id) => [id, resource.id] as const)));
  const top = (id: string): string => topOf.get(id) ?? id;
  const { orders, colocations } = model.constraints;
  const members = (sets: readonly { readonly resources: readonly string[] }[]) => sets.flatMap((set) => set.resources);
  const orderLinks = orders.flatMap((order): (readonly [string, string])[] =>
    'first' in order ? [[top(order.first), top(order.then)]] : pairsInOrder(members(order.sets).map(top)),
  );
  const pairs = colocations.map(({ dependent, primary, score }) => ({
    ends: [top(dependent), top(primary)] as const,
    score,
  }));
  const apart = pairs.filter(({ score }) => score < 0);
  const together = pairs.flatMap(({ ends: [left, right] }): (readonly [string, string])[] => [
    [left, right],
    [right, left],
  ]);
  const isTied = apart.some(({ ends: [left, right] }) => {
    const others = together.filter(
      ([from, to]) => !(from === left && to === right) && !(from === right && to === left),
    );
    return (
      pairs.filter(({ ends }) => ends.includes(left) && ends.includes(right)).length > 1 || reaches(others, left, right)
    );
  });
  const unfences = model.resources.some((resource) => resource.otherMeta?.provides?.includes('unfencing') === true);
  const mayNotFit = model.options.placementStrategy !== 'default';
  return isTied || unfences || mayNotFit || hasLoop(orderLinks);
}

const reaches = (links: readonly (readonly [string, string])[], from: string, to: string): boolean =>
  hasLoop([...links, [to, from]].filter(([left, right]) => left !== right) as (readonly [string, string])[]) &&
  new Set(links.flat()).has(from) &&
  new Set(links.flat()).has(to);

const pairsInOrder = (ids: readonly string[]): (readonly [string, string])[] =>
  ids.flatMap((left, place) => ids.slice(place + 1).map((right) => [left, right] as const));

const idsOf = (resource: ResourceModel): readonly string[] => configuredTree(resource).map(({ id }) => id);
