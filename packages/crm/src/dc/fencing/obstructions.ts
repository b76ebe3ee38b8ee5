/**
 * Decides whether an unfit member keeps a service down, and whether fencing it would bring that service back
 * (decision 0092). Being unfit is no reason by itself: a service that works on a sick host is left there.
 */

import {
  type PlacedPrimitive,
  placedPrimitive,
  primitiveOf,
  replicatedDisks,
  type ServiceDefinition,
  serviceLayout,
  withoutNumber,
} from '@nyx/config';
import { type ClusterModel, inject, type Schedule } from '@nyx/scheduler';
import { obstacleTo, type TakeoverView } from '../../health/takeover.ts';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import { isDiscoveryDisabled } from '../../replicated/rules/discovery.ts';
import { stopsOrDemotes } from '../../replicated/rules/safety.ts';
import { type ConfiguredState, type NodeRecord, onlineNames } from '../../replicated/state/cluster-state.ts';
import { hasExitedUnmonitored, isUnfit, isUnlaunchable } from '../../replicated/state/fitness.ts';
import { type Instance, instancesOf, instancesOn } from '../../replicated/state/instance.ts';
import { dependentNames, mayBePromotedAt, mayRun } from '../../replicated/state/instance-queries.ts';
import { claimantOf, effectiveOverrides, unmanagedBy } from '../../replicated/state/overrides.ts';
import { probeResultOf } from '../../replicated/state/probe-results.ts';
import { isInSync } from '../../replicated/state/volume-standing.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import { assumingRetries } from '../../scheduling/assumed-retries.ts';
import { avoidingNodes, hasServingRole, instancesOfTops, servedPrimitives } from '../../scheduling/avoided-nodes.ts';

export interface ObstructionView extends TakeoverView {
  readonly model: ClusterModel;
  /** The plan for `model`. */
  readonly plan: Schedule;
  /** The promotable resources for which a node keeps requesting a promotion claim. */
  readonly claimed: readonly string[];
}

/** An outage that lasts as long as a node is an unfit member. */
export interface Obstruction {
  readonly reason: Phrase;
  /** The ids of the primitives that are down, or whose writes wait. */
  readonly down: readonly string[];
  /** Lists the resources whose agents the node would have to launch. */
  readonly unlaunchable: () => readonly string[];
}

/** Returns what the node obstructs. That is nothing while it, or a resource on it, is in the operator's hands. */
export function obstructionsBy(view: ObstructionView, node: NodeRecord): readonly Obstruction[] {
  const { state, configuration } = view;
  const isInMaintenance = effectiveOverrides(state, configuration).some(
    (each) => each.kind === 'maintenance' && each.node === node.name,
  );
  const hasUnmanaged = instancesOn(state, node.name)
    .filter(mayRun)
    .flatMap(({ resource }) => primitiveOf(configuration, resource) ?? [])
    .some((placed) => unmanagedBy(state, configuration, placed, node.name) !== null);
  if (isInMaintenance || hasUnmanaged) return [];
  const { services } = serviceLayout(configuration);
  const suspect = asSuspect(view, node);
  const recoveries = services.flatMap((service) => blockedRecovery(view, suspect, service) ?? []);
  return [...blockedClaims(view, node), ...recoveries];
}

/** The facts about a node that are the same for every service. */
interface Suspect {
  readonly node: NodeRecord;
  /** Whether it is unfit and serves nothing. */
  readonly isDispensable: boolean;
  /** The instances that the plan stops or demotes there, and whose agents cannot be launched. */
  readonly stuck: readonly string[];
  /** Whether an `on-fail` setting leaves one of them to the operator. */
  readonly isOperators: boolean;
}

function asSuspect(view: ObstructionView, node: NodeRecord): Suspect {
  const { state, configuration, plan } = view;
  const instances = instancesOn(state, node.name);
  const stuck = instances
    .filter((each) => isUnlaunchable(state, each) && stopsOrDemotes(plan, each.resource, node.name))
    .map(({ resource }) => resource);
  return {
    node,
    isDispensable: isUnfit(node) && !instances.some((each) => hasServingRole(view, each)),
    stuck,
    isOperators: stuck.some((resource) => forbidsRecovery(primitiveOf(configuration, resource))),
  };
}

/** A claim needs the disk of every member, and the claiming node needs processes to make it and to resume I/O. */
function blockedClaims(view: ObstructionView, node: NodeRecord): readonly Obstruction[] {
  const { state, configuration, claimed } = view;
  const online = state.nodes.filter(isOnline);
  const isBlocked = (resource: string): boolean => {
    const isFrozenOn = (nodes: readonly NodeRecord[]) => replicasOf(view, resource, nodes).some(({ frozen }) => frozen);
    if (node.launchError !== null && isFrozenOn([node])) return true;
    if (node.diskError === null || claimantOf(state, resource) !== null) return false;
    // DRBD's handler goes on asking after a short interruption has ended.
    const replicas = replicasOf(view, resource, online);
    const hasReconnected = replicas.length > 1 && replicas.every(isInSync);
    return isFrozenOn(online) || (claimed.includes(resource) && !hasReconnected);
  };
  return [...serviceLayout(configuration).members]
    .filter(([resource, [first]]) => first?.clone?.promotion && isBlocked(resource))
    .map(([resource, members]) => ({
      reason: phrase('target-blocks-claim', { target: node.name, resource }),
      down: members.map(({ primitive }) => primitive.id),
      unlaunchable: () => [],
    }));
}

function replicasOf({ configuration }: ConfiguredState, resource: string, nodes: readonly NodeRecord[]) {
  const volumes = replicatedDisks(configuration).flatMap((disk) => (disk.resource === resource ? disk.name : []));
  return nodes.flatMap(({ replicas }) => replicas.filter(({ name }) => volumes.includes(name)));
}

/** A recovery needs a stop, a demotion or a probe wherever the service may be. */
function blockedRecovery(view: ObstructionView, suspect: Suspect, service: ServiceDefinition): Obstruction | null {
  const { state, configuration } = view;
  const { node } = suspect;
  const own = instancesOfTops(view, service.parts);
  const down = downPrimitives(view, suspect, service, own);
  if (down.length === 0) return null;
  const dependents = new Set(own.flatMap(({ resource }) => dependentNames(configuration, resource)));
  const related = [...new Set([...own, ...instancesOf(state, [...dependents])])];
  const isProgressing = related.some(
    (each) => !isUnlaunchable(state, each) && each.pending.some(({ kind }) => kind !== 'monitor'),
  );
  const isOnlySilent = down.every((id) => own.some((each) => idOf(each) === id && isWorking(view, each)));
  const needsProbe = (each: Instance): boolean =>
    !isOnlySilent && each.state === 'unknown' && !isDiscoveryDisabled(state, configuration, each.resource, node.name);
  const inTheWay = own
    .filter((each) => each.node === node.name && isUnlaunchable(state, each))
    .filter((each) => hasServingRole(view, each) || needsProbe(each))
    .map(({ resource }) => resource);
  // An instance of another service can be in the way too, as under an anti-colocation.
  const stuck = isOnlySilent ? [] : suspect.stuck;
  if (isProgressing || inTheWay.length + stuck.length === 0) return null;
  if (stuck.length > 0 && suspect.isOperators) return null;
  if (inTheWay.some((resource) => forbidsRecovery(primitiveOf(configuration, resource)))) return null;
  return {
    reason: phrase('target-blocks-recovery', { target: node.name, service: service.id }),
    down,
    unlaunchable: () => [...new Set([...inTheWay, ...stuck])],
  };
}

const idOf = ({ resource }: Instance): string => withoutNumber(resource);

/** Returns the service's primitives that are known to be down. `instances` are those of all its parts. */
function downPrimitives(
  view: ObstructionView,
  { isDispensable }: Suspect,
  { id, resources, dependencies }: ServiceDefinition,
  instances: readonly Instance[],
): readonly string[] {
  const { state, configuration } = view;
  const probe = probeResultOf(state, id);
  if (probe === 'answered') return [];
  const working = new Set(instances.filter((each) => isWorking(view, each)).map(idOf));
  // The first start of a new resource is no recovery, and is not worth the services that work on the node.
  const hasRun = new Set(instances.filter(({ resource }) => resource in state.lastNode).map(idOf));
  const expected = [...resources, ...dependencies].filter(
    (each) => placedPrimitive(configuration, each)?.meta.critical && (hasRun.has(each) || isDispensable),
  );
  const missing = expected.filter((each) => !working.has(each));
  // Silence is expected while a member is stopped, which may be on purpose.
  return missing.length === 0 && probe === 'silent' ? expected : missing;
}

/** Whether the instance may be doing its service's work, for all that the cluster knows. */
function isWorking(view: ConfiguredState, instance: Instance): boolean {
  if (!mayRun(instance) || hasExitedUnmonitored(view.state, instance)) return false;
  const isHung = isUnlaunchable(view.state, instance) && ['starting', 'promoting'].includes(instance.state);
  if (instance.state === 'failed' || isHung) return false;
  return !primitiveOf(view.configuration, instance.resource)?.clone?.promotion || hasServingRole(view, instance);
}

/** Whether an `on-fail` setting says that Nyx must not restart the resource elsewhere, or not fence a node for its stop. */
function forbidsRecovery(placed: PlacedPrimitive | undefined): boolean {
  if (!placed) return false;
  const { stop, monitors } = placed.primitive.operations;
  const ofMonitors = (monitors ?? []).some(
    ({ onFail }) => onFail === 'block' || onFail === 'stop' || onFail === 'ignore',
  );
  return ofMonitors || (stop.onFail ?? 'fence') !== 'fence';
}

/**
 * Returns the first obstruction that fencing the node would end, or `undefined`. The fit members `successors` must be
 * able to run, with current data, everything that works on the node, and the remaining members must keep their authority.
 */
export function curedByFencing(
  view: ObstructionView,
  node: NodeRecord,
  obstructions: readonly Obstruction[],
  successors: readonly string[],
): Obstruction | undefined {
  const { state, configuration, model, plan } = view;
  if (obstructions.length === 0 || successors.length === 0 || obstacleTo(view, node.name) !== null) return undefined;
  if (mayHaveNewerData(view, node)) return undefined;
  const others = onlineNames(state).filter((name) => name !== node.name && !successors.includes(name));
  const retried = assumingRetries(
    view,
    model,
    node.name,
    obstructions.flatMap(({ down }) => down),
  );
  const then = view.schedule(
    inject(avoidingNodes(view, retried, others), [{ kind: 'node', node: node.name, state: 'down' }]),
  );
  const blocked = new Set(then.blocked.map(({ resource }) => resource));
  const served = servedPrimitives(configuration, then, (each) => each.managed && !blocked.has(each.resource));
  const wanted = servedPrimitives(configuration, plan);
  const working = instancesOn(state, node.name).filter((each) => isWorking(view, each));
  if (working.map(idOf).some((id) => wanted.has(id) && !served.has(id))) return undefined;
  return obstructions.find(({ down }) => down.some((id) => served.has(id)));
}

/**
 * Whether the node may have acknowledged writes that no other replica has. A claim would say so, but an unfit node may
 * be unable to make one. DRBD goes on writing without it unless its fencing policy is `resource-and-stonith`.
 */
function mayHaveNewerData(view: ObstructionView, node: NodeRecord): boolean {
  const { state, configuration } = view;
  const peers = state.nodes.filter((each) => isOnline(each) && each !== node);
  const isClaiming = state.proposals.some(({ overrides }) =>
    overrides.some((each) => each.kind === 'promotion' && each.node === node.name),
  );
  return (
    isClaiming ||
    replicatedDisks(configuration).some(
      ({ resource, primitive }) =>
        mayBePromotedAt(state, primitive, node.name) &&
        !replicasOf(view, resource, peers).some(isInSync) &&
        !replicasOf(view, resource, [node]).some(({ frozen }) => frozen),
    )
  );
}
