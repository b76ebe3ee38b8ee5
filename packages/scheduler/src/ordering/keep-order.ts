/**
 * Makes order constraints hold over a sequence of plans, each of which is computed while operations are in flight and
 * knows nothing of the plans before it. See `docs/decisions/0043-order-without-memory.md`.
 *
 * A prerequisite changes only while its dependents are down. A *change* is a planned action or an operation in flight.
 * An instance is *steady* if it has the required role, no change and no recovery due. Then:
 *
 * 1. A dependent goes down unless an instance of its prerequisite is steady.
 * 2. It goes down before the prerequisite changes, even if the change is a start. So every later plan sees the same
 *    reason for the restart, until the dependent has stopped.
 * 3. It comes up after the prerequisite has changed.
 * 4. If it cannot go down, a healthy prerequisite stays up. On a node that shuts down, a failed one does too.
 *
 * The orderings that these rules add are the last to be dropped if the plan has a cycle.
 */

import {
  type Dependency,
  dependenciesOf,
  type Exclusion,
  exclusionsOf,
  type RisingOperation,
  type Step,
} from '../constraints/dependencies.ts';
import { invert } from '../constraints/order.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { awaitedProbe } from '../replay/in-flight.ts';
import { listsInstance } from '../replay/lookups.ts';
import { actionsOn, clearFlag, has, orderActions } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { isAvailable } from '../state/availability.ts';
import { type Action, type Cluster, type Node, primitivesOf, type Resource, ROLE, topOf } from '../state/cluster.ts';
import { blockMisplaced } from './keep-colocation.ts';
import { probesOf } from './probes.ts';
import { propagateOrders } from './propagate.ts';

/** Adds the restarts and orderings that the rules above require. Runs after all other orderings have been propagated. */
export function keepOrder(cluster: Cluster): void {
  const dependencies = dependenciesOf(cluster);
  // Propagation can notice that a group will not start only after it has restarted some dependents for that start.
  if (cluster.actions.some((action) => action.task === 'running' && !has(action, ACTION.runnable | ACTION.optional)))
    propagateOrders(cluster);
  // A rule applies only once the rules before it change nothing. A restart for the sake of a start that turns out to be
  // blocked would be repeated by every plan.
  const hold = (each: Dependency): boolean => holdPrerequisite(cluster, each);
  const rules = [blockDependents, takeDependentsDown, forbidMigrations, hold, followInstances];
  // Actions only become required or unrunnable, never the reverse, so this ends.
  while (blockMisplaced(cluster) || rules.some((rule) => dependencies.filter(rule).length > 0))
    propagateOrders(cluster);
  for (const dependency of dependencies) orderChanges(cluster, dependency);
  for (const exclusion of exclusionsOf(cluster)) orderExclusion(cluster, exclusion);
}

/** Fencing implies the stops on an unclean node. A live migration changes nothing for other resources. */
const isChange = (action: Action): boolean =>
  action.inFlight ||
  (has(action, ACTION.runnable) &&
    !has(action, ACTION.optional | ACTION.migratable) &&
    (!has(action, ACTION.pseudo) || action.node?.unclean === true));

const isRequired = (action: Action): boolean => !has(action, ACTION.optional);

const isReachable = (node: Node | null): boolean => node?.online === true && !node.unclean && !node.pending;

const changesOf = ({ primitives, operation }: Step): readonly Action[] =>
  primitives.flatMap((primitive) => actionsOn(primitive, operation, null).filter(isChange));

const nodesInRole = ({ role, runningOn }: Resource, operation: RisingOperation): readonly Node[] =>
  operation === 'start' || role === ROLE.promoted ? runningOn : [];

/** What the plan does with a prerequisite. */
interface Prospect {
  readonly changes: readonly Action[];
  readonly probes: readonly Action[];
  readonly steady: readonly { readonly node: Node; readonly members: readonly Resource[] }[];
  /** The nodes on which an alternative has the role at the end of the plan. */
  readonly future: readonly { readonly node: Node }[];
}

function prospectOf({ alternatives, first }: Dependency): Prospect {
  const changesIn = (primitives: readonly Resource[]): readonly Action[] =>
    [invert(first), first].flatMap((operation) => changesOf({ primitives, operation }));
  const isSteady = (member: Resource, node: Node): boolean =>
    nodesInRole(member, first).includes(node) &&
    !changesIn([member]).some((change) => change.node === node) &&
    // An unmanaged resource can hold up the recovery of a failed one.
    !(member.failed && isReachable(node) && actionsOn(member, invert(first), node).some(isRequired));
  const willHaveRole = (member: Resource, node: Node): boolean =>
    member.assignedTo === node &&
    member.nextRole >= (first === 'promote' ? ROLE.promoted : ROLE.started) &&
    // A promotion is not even planned if the start before it cannot run.
    (actionsOn(member, first, node).length > 0 || nodesInRole(member, first).includes(node)) &&
    actionsOn(member, first, node).every((action) => has(action, ACTION.runnable));
  return {
    changes: alternatives.flatMap(changesIn),
    probes: alternatives.flat().flatMap(probesOf),
    steady: alternatives.flatMap((members) =>
      (members[0]?.runningOn ?? [])
        .filter((node) => members.every((member) => isSteady(member, node)))
        .map((node) => ({ node, members })),
    ),
    future: alternatives.flatMap((members) => {
      const node = members[0]?.assignedTo;
      return node && members.every((member) => willHaveRole(member, node)) ? [{ node }] : [];
    }),
  };
}

/** Returns the part of a prospect that counts for a dependent on `node`. */
function seenFrom({ isLocal }: Dependency, prospect: Prospect, node: Node | null): Prospect {
  if (!isLocal) return prospect;
  const here = <Each extends { readonly node: Node | null }>(all: readonly Each[]): readonly Each[] =>
    all.filter((each) => each.node === node);
  const { changes, probes, steady, future } = prospect;
  return { changes: here(changes), probes: here(probes), steady: here(steady), future: here(future) };
}

/** A probe may still find the prerequisite running. But a change does not wait for a probe that cannot run. */
const isInterrupted = ({ steady, probes, changes }: Prospect): boolean =>
  steady.length === 0 && probes.every((probe) => changes.length > 0 && !has(probe, ACTION.runnable));

/** Makes the actions unrunnable. Like the rules below, returns true if that changed the plan. */
function block(actions: readonly Action[]): boolean {
  const runnable = actions.filter((action) => has(action, ACTION.runnable));
  for (const action of runnable) clearFlag(action, ACTION.runnable);
  return runnable.length > 0;
}

/** Blocks the dependents of a prerequisite that will not be up. */
function blockDependents(dependency: Dependency): boolean {
  const { dependents, then, isSymmetric } = dependency;
  const prospect = prospectOf(dependency);
  const lacksPrerequisite = (up: Action): boolean => {
    const seen = seenFrom(dependency, prospect, up.node);
    if (seen.future.length > 0) return false;
    if (has(up, ACTION.optional)) return isSymmetric && isInterrupted(seen);
    // The action would not wait for a probe that cannot run.
    return seen.steady.length === 0 && seen.probes.every((probe) => !has(probe, ACTION.runnable));
  };
  return block(dependents.flatMap((dependent) => actionsOn(dependent, then, null)).filter(lacksPrerequisite));
}

/** Takes each dependent out of its role on the nodes that `isDue` selects, and back into it if the plan allows that. */
function restartDependents(dependency: Dependency, isDue: (dependent: Resource, node: Node) => boolean): boolean {
  const { dependents, then, isSymmetric } = dependency;
  let isChanged = false;
  for (const dependent of isSymmetric ? dependents : []) {
    for (const node of nodesInRole(dependent, then)) {
      const [down] = actionsOn(dependent, invert(then), node);
      if (!down || !has(down, ACTION.optional) || !isDue(dependent, node)) continue;
      clearFlag(down, ACTION.optional);
      isChanged = true;
      for (const up of actionsOn(dependent, then, null)) {
        orderActions(down, up, ORDER.ordered | ORDER.firstImpliesThen);
        up.reason ??= {
          code: 'required',
          resource: dependency.alternatives[0]?.[0]?.baseId ?? '',
          task: dependency.first,
        };
      }
    }
  }
  return isChanged;
}

const isPlanned = (action: Action): boolean => isChange(action) && !action.inFlight;

/** Applies rule 1. */
function takeDependentsDown(dependency: Dependency): boolean {
  const prospect = prospectOf(dependency);
  // Propagation repeats a promotion without a demotion, and the next plan would not know that it is still due.
  const isRepeated = (dependent: Resource, node: Node): boolean =>
    actionsOn(dependent, dependency.then, node).some(isPlanned);
  return restartDependents(
    dependency,
    (dependent, node) => isRepeated(dependent, node) || isInterrupted(seenFrom(dependency, prospect, node)),
  );
}

/**
 * Replaces a live migration by a stop and a start if the prerequisite is interrupted on both nodes, or if it has stops
 * and starts. A clone stops before it starts, so the migration could neither precede the stops nor follow the starts.
 */
function forbidMigrations(dependency: Dependency): boolean {
  const { dependents, first, then, isSymmetric } = dependency;
  const stops = (isSymmetric && then === 'start' ? dependents : [])
    .flatMap((dependent) => dependent.runningOn.flatMap((node) => actionsOn(dependent, 'stop', node)))
    .filter((stop) => has(stop, ACTION.migratable) && !stop.inFlight);
  if (stops.length === 0) return false;
  const prospect = prospectOf(dependency);
  const isRestarting = [first, invert(first)].every((task) =>
    prospect.changes.some((change) => change.task === task && !change.inFlight),
  );
  const isLost = (node: Node | null): boolean => isInterrupted(seenFrom(dependency, prospect, node));
  const forbidden = stops.filter(
    ({ node, resource }) => isRestarting || (isLost(node) && isLost(resource?.assignedTo ?? null)),
  );
  for (const stop of forbidden) clearFlag(stop, ACTION.migratable);
  return forbidden.length > 0;
}

/** Restarts the dependents that follow an instance of a clone into its role, although another instance is steady. */
function followInstances(dependency: Dependency): boolean {
  const { alternatives, first, follows } = dependency;
  if (follows === 'none') return false;
  const primitives = alternatives.flat();
  // A probe may still show that the start is needless or blocked.
  const unknown = primitives.flatMap(probesOf).map(({ node }) => node);
  const rising = changesOf({ primitives, operation: first }).filter(
    (up) => isPlanned(up) && !unknown.includes(up.node),
  );
  return restartDependents(dependency, (_, node) => rising.some((up) => follows === 'all' || up.node === node));
}

/** Returns the reachable nodes on which a dependent cannot go down, or has failed to stop. */
function stuckNodes({ dependents, blocked, then }: Dependency): readonly (Node | null)[] {
  const unrunnable = dependents
    .flatMap((dependent) => nodesInRole(dependent, then).flatMap((node) => actionsOn(dependent, invert(then), node)))
    .filter((down) => !has(down, ACTION.runnable | ACTION.optional | ACTION.pseudo));
  const failed = blocked.flatMap((each) =>
    each.failedOperations.filter(
      ({ node, record }) => record.operation === 'stop' && nodesInRole(each, then).includes(node),
    ),
  );
  return [...unrunnable, ...failed].map(({ node }) => node).filter(isReachable);
}

/**
 * Applies rule 4. Propagation blocks only the stop that directly follows the stop of a blocked resource. Without quorum,
 * every stop is attempted, except on a node that shuts down.
 */
function holdPrerequisite({ quorate }: Cluster, dependency: Dependency): boolean {
  const { alternatives, first, isSymmetric } = dependency;
  const stuck = stuckNodes(dependency);
  if (!isSymmetric || stuck.length === 0) return false;
  const prospect = prospectOf(dependency);
  const healthy = new Set(alternatives.filter((members) => !members.some(({ failed }) => failed)).flat());
  const mayHold = (member: Resource, node: Node | null): boolean =>
    (quorate && healthy.has(member)) || (node?.shutdown === true && stuck.includes(node));
  const held = stuck
    .map((node) => seenFrom(dependency, prospect, node))
    .flatMap(({ steady, changes }) => (steady.length === 0 ? changes : []))
    .filter((change) => change.task === invert(first) && isPlanned(change) && isReachable(change.node));
  const withSuccessors = (member: Resource): readonly Action[] =>
    held
      .filter(({ resource, node }) => resource === member && mayHold(member, node))
      .flatMap((down) => [down, ...actionsOn(member, 'stop', down.node), ...promotionsInstead(member)]);
  return block(alternatives.flat().flatMap(withSuccessors));
}

/** Returns the promotions that may count on the demotion of a member. A blocked demotion does not block them by itself. */
const promotionsInstead = (member: Resource): readonly Action[] =>
  member.role === ROLE.promoted
    ? changesOf({ primitives: primitivesOf(topOf(member)), operation: 'promote' }).filter(isPlanned)
    : [];

/** Applies rules 2 and 3. */
function orderChanges(cluster: Cluster, dependency: Dependency): void {
  const { dependents, then, isSymmetric } = dependency;
  const prospect = prospectOf(dependency);
  for (const up of changesOf({ primitives: dependents, operation: then })) {
    orderAll(cluster, awaitedBeforeRising(cluster, seenFrom(dependency, prospect, up.node), up.node), [up]);
    // A probe of the prerequisite may rule out the node to which a dependent moves, and the stop would be needless.
    const probes = prospect.probes.filter(({ node }) => node === up.node);
    if (isSymmetric) orderAll(cluster, probes, departuresFor(up), ORDER.ordered);
  }
  if (!isSymmetric || prospect.changes.length === 0) return;
  // If a migration loses its target before it has ended, the plan has a restart, but the next one has another migration.
  const arrivals = dependency.alternatives
    .flat()
    .flatMap((primitive) => actionsOn(primitive, 'migrate_from', null).filter(({ inFlight }) => inFlight));
  for (const dependent of dependents) {
    for (const down of changesOf({ primitives: [dependent], operation: invert(then) })) {
      orderAll(cluster, arrivals, [down]);
      orderAll(cluster, [down], seenFrom(dependency, prospect, down.node).changes);
    }
    // A dependent that may be running is taken down only once the probes have shown what is running.
    const suspects = probesOf(dependent).filter((probe) => isListed(cluster.model.suspected, probe));
    for (const node of [...nodesInRole(dependent, then), ...suspects.map((probe) => probe.node)]) {
      const { steady, changes, probes } = seenFrom(dependency, prospect, node);
      if (steady.length > 0 || changes.length === 0) continue;
      if (node?.pending) orderAll(cluster, [awaitedProbe(cluster, dependent, node)], changes);
      else if (!actionsOn(dependent, invert(then), node).some(isChange))
        orderAll(cluster, [...probes, ...suspects.filter((probe) => probe.node === node)], changes);
    }
  }
}

/** Returns the stops of a healthy resource that a start moves away from a node on which it could stay. */
function departuresFor({ task, resource, node: target }: Action): readonly Action[] {
  if (task !== 'start' || !resource || resource.failed) return [];
  return changesOf({ primitives: [resource], operation: 'stop' }).filter(
    ({ node }) => node !== null && node !== target && isAvailable(node),
  );
}

/** Returns the actions of a prerequisite that a start or promotion on `node` waits for. */
function awaitedBeforeRising(cluster: Cluster, prospect: Prospect, node: Node | null): readonly Action[] {
  const { steady, changes, probes } = prospect;
  if (steady.some((each) => !each.node.pending)) return changes.filter((change) => change.node === node);
  // The manager that is absent may have been stopping the prerequisite.
  const unconfirmed = steady.flatMap((each) => each.members.map((member) => awaitedProbe(cluster, member, each.node)));
  return [...changes, ...probes, ...unconfirmed];
}

function orderExclusion(cluster: Cluster, { steps: [one, other], isSerialized }: Exclusion): void {
  const actionsOf = (step: Step): readonly Action[] => [
    ...changesOf(step),
    ...(isSerialized ? migrationsOf(step) : []),
  ];
  const [firsts, thens] = [actionsOf(one), actionsOf(other)];
  const inFlight = (actions: readonly Action[]): readonly Action[] => actions.filter((action) => action.inFlight);
  orderAll(cluster, [...inFlight(firsts), ...unfinished(cluster, one)], thens);
  orderAll(cluster, [...inFlight(thens), ...unfinished(cluster, other)], firsts);
  if (!isSerialized) return;
  const [begun, waiting] = [thens.filter(endsMigration), thens.filter((action) => !endsMigration(action))];
  orderAll(cluster, begun, firsts, ORDER.ordered | ORDER.serialize);
  orderAll(cluster, firsts, waiting, ORDER.ordered | ORDER.serialize);
}

/** Returns the operations of the live migrations that replace a start. */
const migrationsOf = ({ primitives, operation }: Step): readonly Action[] =>
  (operation === 'start' ? primitives : [])
    .flatMap((primitive) => ['migrate_to', 'migrate_from'].flatMap((task) => actionsOn(primitive, task, null)))
    .filter((action) => action.inFlight || (isRequired(action) && has(action, ACTION.runnable)));

/** True for the second half of a live migration whose first half has begun. */
const endsMigration = ({ task, resource }: Action): boolean =>
  task === 'migrate_from' &&
  resource !== null &&
  actionsOn(resource, 'migrate_to', null).every(({ inFlight }) => inFlight);

/** An agent outlives its manager. Returns the probes that will show that the step has ended on the nodes without one. */
const unfinished = (cluster: Cluster, { primitives, operation }: Step): readonly Action[] =>
  (cluster.model.unfinished ?? [])
    .filter((each) => each.operation === operation)
    .flatMap(({ node: name, resource }) => {
      const node = cluster.nodeByName.get(name);
      if (!node?.pending) return [];
      const own = primitives.filter(
        (each) => [each.id, each.baseId].includes(resource) && each.runningOn.includes(node),
      );
      return own.map((primitive) => awaitedProbe(cluster, primitive, node));
    });

/** Orders operations that an agent runs. An action whose agent cannot be launched would be awaited forever. */
function orderAll(
  { model }: Cluster,
  firsts: readonly Action[],
  thens: readonly Action[],
  flags: number = ORDER.ordered | ORDER.guaranteed,
): void {
  for (const first of firsts) {
    if (has(first, ACTION.pseudo) || (!first.inFlight && isListed(model.unlaunchable, first))) continue;
    for (const then of thens) if (!has(then, ACTION.pseudo)) orderActions(first, then, flags);
  }
}

const isListed = (instances: ClusterModel['suspected'], { resource, node }: Action): boolean =>
  resource !== null && node !== null && listsInstance(instances, resource, node);
