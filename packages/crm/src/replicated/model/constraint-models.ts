/** Translates configured constraints, operators' moves and agents' bans into the scheduler's constraints. */

import {
  type ClusterConfiguration,
  type ConstraintConfiguration,
  floatingAddresses,
  isPromotable,
  type OrderedStage,
  placedPrimitives,
  primitiveOf,
} from '@nyx/config';
import { memoized } from '@nyx/foundation';
import type {
  ClusterModel,
  ColocationConstraint,
  Condition,
  LocationConstraint,
  OrderConstraint,
  ResourceSet,
} from '@nyx/scheduler';
import { GENERATED, INFINITY } from '@nyx/scheduler/replay';
import { phraseText, renderPhrase } from '../../reporting/phrases.ts';
import { isDiscoveryDisabled } from '../rules/discovery.ts';
import { replicasKeptDown } from '../rules/held-replicas.ts';
import { isOwner } from '../rules/ownership.ts';
import { unpromotableCopies } from '../rules/unpromotable-volumes.ts';
import { bansIn, isAvoidedForClients } from '../state/agent-attributes.ts';
import { type ClusterState, isGone } from '../state/cluster-state.ts';
import type { InstanceKey } from '../state/instance.ts';
import { launchFailures, mayRun, mayRunAt } from '../state/instance-queries.ts';

type Constraints = ClusterModel['constraints'];
type OrderedStep = OrderedStage['steps'][number];

export const constraintModels = (state: ClusterState, configuration: ClusterConfiguration): Constraints => ({
  ...configuredConstraints(configuration),
  locations: locations(state, configuration),
});

const configuredConstraints = memoized(
  ({ constraints }: ClusterConfiguration): Constraints => ({
    locations: constraints.flatMap(location),
    colocations: constraints.flatMap(colocation),
    orders: constraints.flatMap(orders),
  }),
);

function location(constraint: ConstraintConfiguration): readonly LocationConstraint[] {
  if (constraint.kind !== 'location') return [];
  const { id, resource, role, nodes, score, scoreAttribute, discovery } = constraint;
  const shared = { id, resource, ...(role === null ? {} : { role }), discovery };
  if (typeof nodes === 'string' && scoreAttribute === null) return [{ ...shared, node: nodes, score }];
  const condition = typeof nodes === 'string' ? isNode(nodes) : nodes;
  return [{ ...shared, rules: [{ id, score, ...(scoreAttribute === null ? {} : { scoreAttribute }), condition }] }];
}

function locations(state: ClusterState, configuration: ClusterConfiguration): readonly LocationConstraint[] {
  // A move to any other node would only stop the resource if none is left.
  const possible = state.transition.moves.filter(
    ({ from, to }) => to !== null || state.nodes.some((node) => node.name !== from && !isGone(node)),
  );
  const moves = possible.map((move) => ({
    ...GENERATED.move(move.resource),
    resource: move.resource,
    // For a promotable resource, a move applies to the promoted role.
    ...(isPromotable(configuration, move.resource) ? { role: 'Promoted' as const } : {}),
    node: move.to ?? move.from,
    score: move.to === null ? -INFINITY : INFINITY,
  }));
  const bans = bansIn(state.agentAttributes).map(({ node, resource }) => ({
    ...GENERATED.ban(resource),
    resource,
    node,
    score: -INFINITY,
  }));
  const unfit = unpromotableCopies(state, configuration).map(({ resource, node, why }) => ({
    ...GENERATED.unusableReplica(resource, renderPhrase(why)),
    resource,
    role: 'Promoted' as const,
    node,
    score: -INFINITY,
  }));
  const held = replicasKeptDown({ state, configuration }).map(({ disk: { resource }, node, holder }) => ({
    ...GENERATED.heldReplica(resource, phraseText('replica-held', { resource, node, holder })),
    resource,
    node,
    score: -INFINITY,
  }));
  return [
    ...configuredConstraints(configuration).locations,
    ...moves,
    ...bans,
    ...unfit,
    ...held,
    ...launchBans(state, configuration),
    ...promotionRestrictions(state),
    ...reachable(state, configuration),
  ];
}

/**
 * Keeps a resource from starting, or from being promoted, on a node that cannot launch its agent. An instance that runs
 * there is not banned: its stop would be withheld, after its dependents had been stopped for nothing.
 *
 * A probe that cannot be launched is left out of the plan, so that unrelated actions do not wait for it. The final
 * safety check still keeps the resource from starting elsewhere, so a running instance must not be stopped for a move.
 */
const launchBans = (state: ClusterState, configuration: ClusterConfiguration): readonly LocationConstraint[] =>
  launchFailures(state).flatMap((instance): readonly LocationConstraint[] => {
    const placed = primitiveOf(configuration, instance.resource);
    if (!placed) return [];
    const resource = placed.clone?.id ?? placed.primitive.id;
    const ban = { ...GENERATED.launchFailure(resource), resource, node: instance.node, score: -INFINITY };
    if (!mayRun(instance) && instance.state !== 'unknown') return [ban];
    if (!mayRun(instance)) {
      const others = placed.clone ? [] : unreachableTargets(state, configuration, instance);
      return [{ ...ban, discovery: 'never' }, ...others.map((node) => ({ ...ban, node }))];
    }
    return instance.state === 'started' && placed.clone?.promotion ? [{ ...ban, role: 'Promoted' }] : [];
  });

/** Returns the nodes that a running resource cannot move to while `unprobed` has not been probed. */
function unreachableTargets(
  state: ClusterState,
  configuration: ClusterConfiguration,
  unprobed: InstanceKey,
): readonly string[] {
  const { resource, node } = unprobed;
  const others = state.nodes.map(({ name }) => name).filter((name) => name !== node);
  const idle = others.filter(
    (name) => !mayRunAt(state, resource, name) && !isOwner(state, { kind: 'start', resource, node: name }),
  );
  return idle.length === others.length || isDiscoveryDisabled(state, configuration, resource, node) ? [] : idle;
}

/** Returns a condition that matches only the named node. */
export const isNode = (name: string): Condition => ({
  kind: 'attribute',
  attribute: '#uname',
  comparison: 'eq',
  value: name,
});

/** Restricts promotion to one node when the data on the other nodes may be outdated. */
const promotionRestrictions = ({ committed }: ClusterState): readonly LocationConstraint[] =>
  committed.overrides.flatMap(({ kind, node, resource }) => {
    if (kind !== 'promotion' || node === null || resource === null) return [];
    const condition = { kind: 'attribute', attribute: '#uname', comparison: 'ne', value: node } as const;
    const id = promotionRestrictionId(resource);
    return [{ id, resource, role: 'Promoted', rules: [{ id, score: -INFINITY, condition }] }];
  });

/** Returns the id of the constraint that restricts a resource's promotion to one node. */
export const promotionRestrictionId = (resource: string): string => `latest-data-of-${resource}`;

/** Outweighs any stickiness except `must`. */
export const REACH_SCORE = 100_000;

/** If clients cannot reach some nodes, services with a floating address prefer the other nodes. */
function reachable(state: ClusterState, configuration: ClusterConfiguration): readonly LocationConstraint[] {
  const names = configuration.nodes.map(({ name }) => name as string);
  const reached = names.filter((name) => !isAvoidedForClients(state.agentAttributes, name));
  if (reached.length === names.length) return [];
  const addresses = new Set(floatingAddresses(configuration).map(({ resource }) => resource));
  const services = new Set(
    placedPrimitives(configuration).flatMap(({ primitive, group }) =>
      addresses.has(primitive.id) ? [group ?? primitive.id] : [],
    ),
  );
  return [...services].flatMap((resource) =>
    reached.map((node) => ({
      ...GENERATED.clients(resource, node),
      resource,
      node,
      score: REACH_SCORE,
    })),
  );
}

function colocation(constraint: ConstraintConfiguration): readonly ColocationConstraint[] {
  if (constraint.kind !== 'colocation') return [];
  const { id, dependent, dependentRole, primary, primaryRole, score, by, influence } = constraint;
  return [
    {
      id,
      dependent,
      ...(dependentRole === null ? {} : { dependentRole }),
      primary,
      ...(primaryRole === null ? {} : { primaryRole }),
      score,
      ...(by === null ? {} : { nodeAttribute: by }),
      ...(influence === null ? {} : { influence }),
    },
  ];
}

/** Orders each step after each step of the previous stage or, with `serialize`, after every step before it. */
function orders(constraint: ConstraintConfiguration): Constraints['orders'] {
  if (constraint.kind !== 'order') return [];
  const { id, stages, strictness: kind, symmetrical } = constraint;
  const between = (first: OrderedStep, then: OrderedStep): OrderConstraint => ({
    id,
    first: first.resource,
    firstAction: first.action,
    then: then.resource,
    thenAction: then.action,
    kind,
    symmetrical,
  });
  if (kind === 'serialize') {
    const steps = stages.flatMap((stage) => stage.steps);
    return steps.flatMap((first, index) => steps.slice(index + 1).map((then) => between(first, then)));
  }
  return stages.slice(1).flatMap((stage, index): Constraints['orders'] => {
    const before = stages[index] ?? stage;
    if (before.isOneEnough && before.steps.length > 1) {
      const sets = [setOf(`${id} (first)`, before), setOf(`${id} (then)`, stage)];
      return [{ id, kind, symmetrical, sets }];
    }
    return before.steps.flatMap((first) =>
      stage.steps.map((then) => ({ ...between(first, then), ...(before.isOneEnough ? { requireAll: false } : {}) })),
    );
  });
}

/** Validation ensures that all steps have the same action in a stage where one step is enough. */
const setOf = (id: string, { steps, isOneEnough }: OrderedStage): ResourceSet => ({
  id,
  resources: steps.map(({ resource }) => resource),
  requireAll: !isOneEnough,
  ...(steps[0] ? { action: steps[0].action } : {}),
});
