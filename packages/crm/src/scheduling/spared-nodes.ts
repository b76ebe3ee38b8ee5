/**
 * Decides when a failed stop does not justify fencing.
 *
 * Fencing a node after a failed stop lets another node take the resource over. If no node could, fencing would only
 * take the node's healthy services down as well. The resource is then blocked, as with `on-fail: block`. The scheduler
 * decides which of the two applies, by planning the cluster without the node.
 */

import { type ClusterConfiguration, primitiveOf } from '@nyx/config';
import {
  type ClusterModel,
  inject,
  judgeResult,
  type ResourceAssignment,
  type Schedule,
  schedule,
} from '@nyx/scheduler';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { wouldHaveQuorum } from '../replicated/rules/authority.ts';
import { type ClusterState, type ConfiguredState, findNode, isInStandby } from '../replicated/state/cluster-state.ts';
import { failedStopsOn, hasFailedStop } from '../replicated/state/failures.ts';
import { fencingOf, isFencingRequested, isUnderFencingOrder } from '../replicated/state/fencing-operation.ts';
import { isFit } from '../replicated/state/fitness.ts';
import { findInstance, type Instance, instancesOn } from '../replicated/state/instance.ts';
import { instanceHistory } from '../replicated/state/instance-queries.ts';
import { isOnProbationFor } from '../replicated/state/probation.ts';
import { isRetried } from '../replicated/state/retries.ts';
import { assumingRetries } from './assumed-retries.ts';
import { endedResources } from './ended-resources.ts';

interface SparingView extends ConfiguredState {
  /** The model in which every failed stop blocks its resource. */
  readonly blocking: ClusterModel;
}

const hasFailedProbe = ({ state, history }: Instance): boolean =>
  state !== 'stopped' &&
  history.some(
    (record) => record.operation === 'monitor' && record.intervalMs === 0 && judgeResult(record) === 'failed',
  );

const blockingOn = (model: ClusterModel, names: readonly string[]): ClusterModel => ({
  ...model,
  nodes: model.nodes.map((node) => (names.includes(node.name) ? { ...node, blocksOnFailedStop: true } : node)),
});

/** Returns the model in which a failed stop blocks the resource on each member that is not worth fencing. */
export function withSparedNodes(
  state: ClusterState,
  configuration: ClusterConfiguration,
  model: ClusterModel,
): ClusterModel {
  if (!configuration.fencing.enabled || !state.instances.some(hasFailedStop)) return model;
  const failing = model.nodes
    .filter(({ name, presence }) => presence === 'member' && failedStopsOn(state, name).length > 0)
    .map(({ name }) => name)
    .filter((name) => fencingOf(state, name)?.phase !== 'running');
  const view = { state, configuration, blocking: { ...blockingOn(model, failing), quorate: true } };
  const spared = failing.filter((name) => !isWorthFencing(view, name));
  return blockingOn(model, spared);
}

function isWorthFencing({ state, configuration, blocking }: SparingView, node: string): boolean {
  const isBeingFenced = (name: string): boolean => isUnderFencingOrder(state, name) || isFencingRequested(state, name);
  const others = state.nodes
    .filter(isOnline)
    .filter(({ name, condition }) => name !== node && condition !== 'leaving' && !isBeingFenced(name))
    .map(({ name }) => name);
  const failed = failedStopsOn(state, node);
  // A reboot clears the failures of a node, but does not repair a stop that fails everywhere.
  const hasFailedAlike = (other: string): boolean =>
    failed.every((resource) => {
      const stop = instanceHistory(state, resource, node).findLast(({ operation }) => operation === 'stop');
      return isOnProbationFor(findNode(state, other), resource, stop?.lastChangeMs ?? 0);
    });
  const successors = others.filter(
    (name) => !isInStandby(state, name) && !hasFailedAlike(name) && isFit(findNode(state, name)),
  );
  if (successors.length === 0 || !wouldHaveQuorum(configuration, { voters: others })) return false;
  // An agent that is broken everywhere fails its probe on every node, so the decision waits for the other nodes' probes.
  const canManage = (other: string, resource: string): boolean => {
    const instance = findInstance(state, resource, other);
    if (!instance || instance.history.length === 0) return false;
    return !hasFailedStop(instance) && !hasFailedProbe(instance);
  };
  const idOf = (resource: string): string => primitiveOf(configuration, resource)?.primitive.id ?? resource;
  const placed = ({ assignment }: Schedule): readonly ResourceAssignment[] =>
    assignment.resources.filter(({ nextNode, nextRole }) => nextNode !== null && nextRole !== 'Stopped');
  const manageable = failed.filter((resource) => successors.some((other) => canManage(other, resource))).map(idOf);

  // Other nodes that cannot stop the same resource would be fenced next, so they do not keep it blocked.
  const history = blocking.history.filter(
    (each) => !manageable.includes(idOf(each.resource)) || !failedStopsOn(state, each.node).includes(each.resource),
  );
  // The cleanup of an attempt is worth a node only if another one can take over without a further attempt.
  const retried = failed.every((resource) => isRetried(state, resource))
    ? { ...blocking, failCounts: blocking.failCounts.map((each) => ({ ...each, isWaived: false })) }
    : assumingRetries({ state, configuration }, blocking, node, failed);
  const fenced = inject({ ...retried, history }, [{ kind: 'node', node, state: 'down' }]);
  const then = schedule(fenced);
  const running = (plan: Schedule): readonly ResourceAssignment[] =>
    placed(plan).filter(({ resource }) => !plan.blocked.some((each) => each.resource === resource));
  const takenOver = running(then).filter(({ nextNode }) => successors.some((name) => name === nextNode));
  if (takenOver.some(({ resource }) => manageable.includes(idOf(resource)))) return true;

  // The blocked resource can also hold up others, for example those that must stop after it.
  const now = schedule(blocking);
  const roleOf = ({ resource, nextRole }: Pick<ResourceAssignment, 'resource' | 'nextRole'>): string =>
    `${idOf(resource)} ${nextRole === 'Promoted'}`;
  const served = new Set(running(now).flatMap((each) => [roleOf(each), roleOf({ ...each, nextRole: 'Started' })]));
  // A promoted instance whose move is blocked keeps serving, unless its node has to be vacated.
  const mayStay = findNode(state, node)?.condition === 'online' && !isInStandby(state, node);
  for (const { resource, state: role } of instancesOn(state, node))
    if (mayStay && role === 'promoted') served.add(roleOf({ resource, nextRole: 'Promoted' }));
  // Taking over only the first members of its group would bring no service back.
  const groupOf = (resource: string): string => primitiveOf(configuration, resource)?.group ?? idOf(resource);
  const stuck = new Set(failed.map(idOf));
  const critical = failed.filter((each) => primitiveOf(configuration, each)?.meta.critical);
  const broken = new Set(critical.filter((each) => mayStay && !manageable.includes(idOf(each))).map(groupOf));
  const heldUp = takenOver.filter(({ resource }) => !stuck.has(idOf(resource)) && !broken.has(groupOf(resource)));
  if (heldUp.some((each) => !served.has(roleOf(each)))) return true;

  // A resource that is meant to be stopped needs no successor. Fencing completes its stop, but not at the cost of another
  // service.
  const wanted = new Set(placed(schedule(unrestricted(fenced, node))).map(({ resource }) => idOf(resource)));
  if (manageable.every((id) => wanted.has(id))) return false;
  const { stopped, demoted } = endedResources(now, then, new Set([node]), configuration);
  return [...stopped, ...demoted].every((id) => !wanted.has(id));
}

/** Returns the model in which the fenced node is back and may run any resource that is meant to run. */
const unrestricted = (fenced: ClusterModel, node: string): ClusterModel => ({
  ...inject(fenced, [
    { kind: 'node', node, state: 'up' },
    { kind: 'node', node, state: 'online' },
  ]),
  options: { ...fenced.options, symmetricCluster: true, nodeHealthStrategy: 'none' },
  constraints: { ...fenced.constraints, locations: [], colocations: [] },
});
