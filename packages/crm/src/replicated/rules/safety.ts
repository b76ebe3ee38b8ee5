/**
 * The final checks before a start or promotion: whether the resource could be active on more nodes than it may.
 *
 * The scheduler already orders starts after probes and fencing. These checks state the same rule a second time, briefly
 * and from the replicated state alone, because running a service twice is the one mistake that cannot be undone.
 */

import {
  type ClusterConfiguration,
  mayMigrate,
  nameInState,
  placedPrimitives,
  placesOf,
  unfencingDevices,
  weakRequirementOf,
  withoutNumber,
} from '@nyx/config';
import { indexBy } from '@nyx/foundation';
import type { GraphAction, OperationRecord, Schedule } from '@nyx/scheduler';
import { assignmentsOf } from '@nyx/scheduler/replay';
import type { Denial } from '../../reporting/denials.ts';
import { isLeaving, isOnline } from '../machines/node-machine.ts';
import {
  type ClusterState,
  findNode,
  isNodeFabricFenced,
  isNodeOnline,
  lostNames,
  type NodeRecord,
} from '../state/cluster-state.ts';
import { findInstance, type InstanceKey, instancesOf } from '../state/instance.ts';
import {
  dependentNames,
  hasLaunchFailure,
  instanceNames,
  isConfirmedUnpromoted,
  mayBePromotedAt,
  mayRun,
  mayRunAt,
  operationsInFlight,
  stateOf,
} from '../state/instance-queries.ts';
import { denialOf, type Partition } from './authority.ts';
import { awaitsProbe, isDiscoveryDisabled } from './discovery.ts';
import { isOwner } from './ownership.ts';

/** Whether a returning node may be running resources that this partition does not know about. */
export const isCatchingUpUncertain = (node: NodeRecord): boolean =>
  node.uncertain && (node.condition === 'joining' || node.condition === 'manager-gone');

/**
 * Whether starts must wait because the first probes have not finished on all members.
 *
 * Until the first other operation, a start waits for the probes of all resources, since their results may change
 * placement. After that, an unrelated slow probe does not delay a recovery.
 */
export const awaitsFirstProbes = (state: ClusterState, plan: Schedule): boolean =>
  !hasBegun(state) &&
  plan.graph.actions.some(
    (action) => action.kind === 'probe' && isNodeOnline(state, action.node ?? '') && !isWithheld(state, action),
  );

/** Whether any operation other than a probe has run or is in flight. A reboot clears the history of its node. */
const hasBegun = (state: ClusterState): boolean =>
  // The history of an offline node may date from before all managers restarted.
  state.instances.some(({ node, history }) => isNodeOnline(state, node) && !history.every(isProbe)) ||
  operationsInFlight(state).some((operation) => operation.kind !== 'probe');

const isProbe = (record: OperationRecord): boolean => record.operation === 'monitor' && record.intervalMs === 0;

/** Whether every resource has been probed on the node. Until then, the node may still have resources to stop. */
export const isProbed = (state: ClusterState, configuration: ClusterConfiguration, node: string): boolean =>
  instanceNames(configuration).every((resource) => !awaitsProbe(state, configuration, resource, node));

/** The fields of an action that the safety checks need. `recordedAs` is the resource's name in the state. */
type CheckedAction = Pick<GraphAction, 'kind' | 'recordedAs' | 'node' | 'migrateSource' | 'migrateTarget'>;

/** A start or promotion of a resource on a node, or a live migration to that node. */
interface Activation {
  readonly kind: 'start' | 'promote';
  readonly resource: string;
  readonly node: string;
  /** The source of a live migration, or `null`. */
  readonly from: string | null;
}

function activationOf(action: CheckedAction): Activation | null {
  const { kind, recordedAs: resource, node, migrateSource, migrateTarget } = action;
  if (resource === null || node === null) return null;
  if (kind === 'start' || kind === 'promote') return { kind, resource, node, from: null };
  const isMigration = kind === 'migrateTo' || kind === 'migrateFrom';
  return isMigration && migrateTarget !== null
    ? { kind: 'start', resource, node: migrateTarget, from: migrateSource }
    : null;
}

/** Returns why the partition may not begin the action, if it is a start or a promotion. */
export function startDenialOf(partition: Partition, action: CheckedAction): Denial | null {
  const activation = activationOf(action);
  return activation && denialOf(partition, activation);
}

/**
 * False if the action starts or promotes a resource that may already have that role on as many other nodes as allowed.
 * `alongside` are the actions that begin at the same time, which the state does not show yet.
 */
export function isExclusive(
  { state, configuration, partitionRole }: Partition,
  action: CheckedAction,
  alongside: readonly CheckedAction[] = [],
): boolean {
  const activation = activationOf(action);
  if (activation === null) return true;
  if (configuration === null) return false;
  if (action.kind === 'migrateTo' && stateOf(state, activation.resource, activation.node) !== 'stopped') return false;
  // `requires: quorum` and `nothing` accept a second instance on a lost node, and `nothing` even without quorum.
  const requires = weakRequirementOf(configuration, activation.resource);
  const ignoresLostNodes = requires === 'nothing' || (requires === 'quorum' && partitionRole === 'primary');
  const beginsOn = alongside
    .filter(({ kind, recordedAs }) => kind === activation.kind && recordedAs === activation.resource)
    .map(({ node }) => node);
  const elsewhere = state.nodes
    .filter((other) => other.name !== activation.node && other.name !== activation.from)
    .filter((other) => !(ignoresLostNodes && other.condition === 'lost'))
    .filter((other) => beginsOn.includes(other.name) || !isSurelyIdle(state, configuration, activation, other));
  return elsewhere.length < maxNodesFor(configuration, activation);
}

/** The checks above, for an operation that begins without passing `dc/gates.ts`, such as the end of a live migration. */
export const maySafelyBegin = (partition: Partition, action: CheckedAction): boolean =>
  !isWithheld(partition.state, action) && startDenialOf(partition, action) === null && isExclusive(partition, action);

const WITHOUT_AGENT: readonly GraphAction['kind'][] = ['cancel', 'clearFailCount', 'deleteHistory'];

/** Whether the action needs an agent that its node cannot launch. */
export const isWithheld = (state: ClusterState, { kind, recordedAs, node }: CheckedAction): boolean =>
  recordedAs !== null && node !== null && !WITHOUT_AGENT.includes(kind) && hasLaunchFailure(state, recordedAs, node);

/**
 * Whether every resource has been probed on the node. A probe that cannot be launched is skipped (see
 * `suspectUnprobed`), unless the resource was running there: that one must be stopped before a shutdown.
 */
export const hasNoProbeToRun = (state: ClusterState, configuration: ClusterConfiguration, node: string): boolean =>
  instanceNames(configuration)
    .filter((resource) => awaitsProbe(state, configuration, resource, node))
    .every((resource) => hasLaunchFailure(state, resource, node) && !mayRunAt(state, resource, node));

/** An instance that its node may be live-migrating. `target` is `null` if this state does not know where to. */
interface Sender extends InstanceKey {
  readonly target: string | null;
}

/**
 * Returns the instances that may be migrating away. A node can be sending without this state knowing while it is
 * returning, and until its probe has ended, which waits for the migration.
 */
export function possibleSenders(state: ClusterState, configuration: ClusterConfiguration): readonly Sender[] {
  const migratable = placedPrimitives(configuration).filter((placed) => mayMigrate(configuration, placed));
  const names = migratable.map(({ primitive }) => primitive.id);
  return instancesOf(state, names).flatMap((instance) => {
    const { resource, pending } = instance;
    const node = findNode(state, instance.node);
    // Without fencing, a lost node counts as running nothing.
    if (!node || !mayRun(instance) || (node.condition === 'lost' && !configuration.fencing.enabled)) return [];
    const target = pending.find(({ kind }) => kind === 'migrateTo')?.migration?.target ?? null;
    const isUnobserved = isOnline(node)
      ? pending.some(({ kind }) => kind === 'probe')
      : node.condition === 'pending' || isCatchingUpUncertain(node);
    return target !== null || isUnobserved ? [{ resource, node: node.name, target }] : [];
  });
}

export const mayReceiveMigration = (state: ClusterState, configuration: ClusterConfiguration, node: string): boolean =>
  possibleSenders(state, configuration).some(({ target }) => target === null || target === node);

function maxNodesFor(configuration: ClusterConfiguration, { kind, resource }: Activation): number {
  const { running, promoted } = placesOf(configuration, resource);
  return kind === 'start' ? running : promoted;
}

/**
 * Whether the action starts or promotes a resource on a node that owns it (`ownership.ts`). Such an action need not wait
 * for lost nodes to be fenced, since they must fence this node before they start the resource. Fabric fencing is the exception: a node
 * keeps running after it, and cannot tell that it was fenced.
 */
export function restartsInPlace(
  state: ClusterState,
  configuration: ClusterConfiguration,
  action: CheckedAction,
): boolean {
  const activation = activationOf(action);
  return (
    activation !== null &&
    activation.from === null &&
    configuration.fencing.enabled &&
    unfencingDevices(configuration, activation.node).length === 0 &&
    isOwner(state, activation) &&
    maySafelyBegin({ state, configuration, partitionRole: 'primary' }, action) &&
    !hasLostDependent(state, configuration, activation.resource)
  );
}

/** A dependent on a lost node cannot be stopped first. If that node returned, the dependent would miss its restart. */
function hasLostDependent(state: ClusterState, configuration: ClusterConfiguration, resource: string): boolean {
  const lost = lostNames(state);
  return instancesOf(state, dependentNames(configuration, resource)).some(
    (each) => lost.includes(each.node) && mayRun(each),
  );
}

/**
 * Returns the instances that need another probe. The plan assumes that they are stopped or unpromoted, and would start
 * or promote the resource elsewhere or shut the node down, but their records do not prove it. An expired failure is one
 * cause. A probe discards the failures that a recovery rests on, so it is never requested for an instance that is blocked
 * or whose node the plan fences.
 */
export function unconfirmedInstances(
  state: ClusterState,
  configuration: ClusterConfiguration,
  plan: Schedule,
): readonly InstanceKey[] {
  // The instances of an anonymous clone share one name in the state, but each may have its own node.
  const instances = Map.groupBy(plan.assignment.resources, ({ resource }) => nameInState(configuration, resource));
  const fenced = new Set(plan.nodes.filter(({ unclean }) => unclean).map(({ node }) => node));
  const nodes = state.nodes.filter(
    (node) => isOnline(node) && !fenced.has(node.name) && !isNodeFabricFenced(state, node.name),
  );
  return [...instances].flatMap(([resource, all]) => {
    // Nothing is started for an unmanaged resource, and its monitor would contradict each new probe again.
    const isWanted = all.some(({ managed, nextNode }) => managed && nextNode !== null);
    const isOpen = (node: string): boolean => {
      // Its probe cannot be launched. A request for another one would clear the launch failure, in an endless loop.
      if (stateOf(state, resource, node) === 'unknown' && hasLaunchFailure(state, resource, node)) return false;
      const own = all.filter((each) => each.nextNode === node || each.currentNodes.includes(node));
      if (own.some(({ blocked }) => blocked) || stopsOrDemotes(plan, resource, node)) return false;
      if (own.length === 0) return stateOf(state, resource, node) !== 'unknown' && mayRunAt(state, resource, node);
      const isPromotedElsewhere = all.some((each) => each.nextRole === 'Promoted' && !own.includes(each));
      const isTakenForUnpromoted = own.every((each) => each.currentRole === 'Unpromoted');
      return isPromotedElsewhere && isTakenForUnpromoted && mayBePromotedAt(state, resource, node);
    };
    return nodes
      .filter((node) => (isWanted || isLeaving(node)) && isOpen(node.name))
      .map(({ name }) => ({ resource, node: name }));
  });
}

/**
 * Returns the instances that the plan leaves running although their latest operation is a failed stop. Once that failure
 * has expired, the scheduler relies on the start before it, but the stop may have ended the resource.
 */
export const expiredStops = (
  state: ClusterState,
  configuration: ClusterConfiguration,
  plan: Schedule,
): readonly InstanceKey[] =>
  state.instances
    .filter(
      ({ state: current, history, pending }) =>
        current === 'failed' &&
        pending.length === 0 &&
        history.findLast(({ intervalMs }) => intervalMs === 0)?.operation === 'stop',
    )
    .filter(({ resource, node }) => isNodeOnline(state, node) && !stopsOrDemotes(plan, resource, node))
    .filter(({ resource, node }) =>
      assignmentsOf(plan, withoutNumber(resource))
        .filter((each) => each.managed && !each.blocked && each.nextNode === node && each.currentNodes.includes(node))
        .some((each) => nameInState(configuration, each.resource) === resource),
    )
    .map(({ resource, node }) => ({ resource, node }));

/** Returns those of a plan's actions that are for the resource with this name in the state. */
export const actionsFor = indexBy(({ recordedAs }: GraphAction) => recordedAs);

export const stopsOrDemotes = ({ graph }: Schedule, resource: string, on: string): boolean =>
  actionsFor(graph.actions, resource).some(({ kind, node }) => (kind === 'stop' || kind === 'demote') && node === on);

/** Whether the resource certainly does not have the requested role on `other`. */
function isSurelyIdle(
  state: ClusterState,
  configuration: ClusterConfiguration,
  activation: Activation,
  other: NodeRecord,
): boolean {
  const { kind, resource } = activation;
  // The resources on a fabric-fenced node cannot change shared data, so they may be taken over.
  if (isNodeFabricFenced(state, other.name)) return true;
  const isIdle =
    (kind === 'start'
      ? stateOf(state, resource, other.name) === 'stopped'
      : isConfirmedUnpromoted(state, resource, other.name)) ||
    isDiscoveryDisabled(state, configuration, resource, other.name);
  const mayBeActive = kind === 'start' ? mayRunAt : mayBePromotedAt;
  const pending = findInstance(state, resource, other.name)?.pending ?? [];
  const isBusy = pending.some((operation) => kind === 'start' || operation.kind === 'promote');
  const isUnconfigured = !configuration.nodes.some(({ name }) => name === other.name);
  // An unreachable node may have acted on messages that never arrived here, so its records alone do not prove that it is idle.
  const cannotHaveBegun = isIdle && !isBusy && (isUnconfigured || isOwner(state, activation));
  switch (other.condition) {
    case 'fenced':
    case 'never-seen':
      return true;
    case 'left':
      return !mayBeActive(state, resource, other.name);
    case 'lost':
    case 'pending':
      return !configuration.fencing.enabled || cannotHaveBegun;
    case 'online':
    case 'leaving':
      // A probe that cannot be launched may never run. Nyx cannot have started the resource there in place of its owner.
      if (hasLaunchFailure(state, resource, other.name) && !mayRunAt(state, resource, other.name) && !isIdle)
        return !isBusy && isOwner(state, activation);
      return isIdle && !isBusy;
    case 'joining':
    case 'manager-gone':
      return other.uncertain ? cannotHaveBegun : !mayBeActive(state, resource, other.name) && !isBusy;
  }
}
