/**
 * Ranks two nodes by the services that each can run next, for the fence race and for the witness.
 *
 * A resource counts for the node that runs it, unless that node must give its service up and the peer can take it. The
 * peer is then the service's *successor*. Both nodes rank after every message and must get the same result, so this uses
 * neither the scheduler nor the time.
 */

import {
  type ClusterConfiguration,
  isExcludedFrom,
  locationsOf,
  type PlacedPrimitive,
  primitiveOf,
  replicatedDisks,
  SCORE_INFINITY,
  serviceLayout,
  topLevelOf,
} from '@nyx/config';
import { memoized } from '@nyx/foundation';
import { isLeaving } from '../../replicated/machines/node-machine.ts';
import { onFailOf } from '../../replicated/rules/operation-settings.ts';
import { bansIn } from '../../replicated/state/agent-attributes.ts';
import { type ConfiguredState, isInStandby, type NodeRecord } from '../../replicated/state/cluster-state.ts';
import { unfitReason } from '../../replicated/state/fitness.ts';
import { instancesOn } from '../../replicated/state/instance.ts';
import { fenceRaceWeights, mayRunAt } from '../../replicated/state/instance-queries.ts';
import { claimantOf, isKeptStopped, namesOf, unmanagedBy } from '../../replicated/state/overrides.ts';

interface Service {
  /** The service's own primitives. */
  readonly own: readonly PlacedPrimitive[];
  /** Its own primitives, and those that it depends on. */
  readonly primitives: readonly PlacedPrimitive[];
  /** Whether the configuration bans one of `primitives` from the node. */
  readonly isBannedOn: (node: string) => boolean;
}
/** Whether the node must give the service up, or may not get it. */
type Bar = (service: Service, node: string) => boolean;

/** Between its stop and its start, a service runs nowhere. Its successor then wins a tie. */
const SUCCESSOR_WEIGHT = 0.5;

/** Returns each node's weight, by name. The heavier node goes first. */
export function servingWeights(cluster: ConfiguredState): ReadonlyMap<string, number> {
  const isBarred = barOf(cluster, null);
  const isMoved: Bar = (service, node) =>
    cluster.state.transition.moves.some(
      ({ resource, from, to }) => (to === null ? node === from : node !== to) && includes(service, resource),
    );
  const successors = soleSuccessors(cluster, (service, node) => isBarred(service, node) || isMoved(service, node));
  return weightsWith(cluster, successors);
}

/**
 * Whether the node `self` may keep no service, and its peer is the better survivor. The peer may not know: this also
 * counts a standby that is only proposed, and a shutdown that only this node has seen.
 */
export function isGivingUp(cluster: ConfiguredState, self: string, isShuttingDown: boolean): boolean {
  const entersStandby = cluster.state.proposals.some(({ attributes }) => attributes[self]?.standby);
  const isBarred = barOf(cluster, isShuttingDown || entersStandby ? self : null);
  if (!wantedServices(cluster).every((service) => isBarred(service, self))) return false;
  const successors = soleSuccessors(cluster, isBarred);
  const weights = weightsWith(cluster, successors);
  return successors.size > 0 && Math.max(...weights.values()) > (weights.get(self) ?? 0);
}

function weightsWith({ state, configuration }: ConfiguredState, successors: ReadonlyMap<string, string>) {
  if (successors.size === 0) return fenceRaceWeights(state);
  const successorOf = (resource: string) => successors.get(primitiveOf(configuration, resource)?.primitive.id ?? '');
  const weights = new Map(fenceRaceWeights(state, successorOf));
  for (const node of new Set(successors.values())) weights.set(node, (weights.get(node) ?? 0) + SUCCESSOR_WEIGHT);
  return weights;
}

/** Returns the successor of each primitive whose service only one of the two nodes may run. */
function soleSuccessors(cluster: ConfiguredState, isBarred: Bar): ReadonlyMap<string, string> {
  const { state, configuration } = cluster;
  const successors = new Map<string, string>();
  const nodes = state.nodes.filter(({ name }) => configuration.nodes.some((node) => node.name === name));
  if (nodes.length !== 2) return successors;
  for (const service of wantedServices(cluster)) {
    const [only, other] = nodes.filter(({ name }) => !isBarred(service, name));
    if (!only || other || unfitReason(only) !== null) continue;
    const canMove = (placed: PlacedPrimitive): boolean =>
      hasCurrentData(cluster, placed, only) &&
      nodes.every(({ name }) => !unmanagedBy(state, configuration, placed, name));
    const { primitives } = service;
    if (primitives.every(canMove)) for (const { primitive } of primitives) successors.set(primitive.id, only.name);
  }
  return successors;
}

const servicesOf = memoized((configuration: ClusterConfiguration): readonly Service[] => {
  const { services, members } = serviceLayout(configuration);
  const isBanned = (placed: PlacedPrimitive, node: string): boolean =>
    isExcludedFrom(configuration, placed, node) ||
    locationsOf(configuration, placed).some(
      ({ nodes, role, score }) => nodes === node && role === 'Promoted' && score <= -SCORE_INFINITY,
    );
  return services.map(({ id, parts }) => {
    const primitives = parts.flatMap((part) => members.get(part) ?? []);
    const bans = new Map<string, boolean>();
    const isBannedOn = (node: string): boolean => {
      if (!bans.has(node))
        bans.set(
          node,
          primitives.some((placed) => isBanned(placed, node)),
        );
      return bans.get(node) === true;
    };
    return { own: members.get(id) ?? [], primitives, isBannedOn };
  });
});

const wantedServices = ({ state, configuration }: ConfiguredState): readonly Service[] =>
  servicesOf(configuration).filter(({ own }) => own.some((placed) => !isKeptStopped(state, placed)));

const includes = (service: Service, resource: string): boolean =>
  service.primitives.some((placed) => namesOf(placed).includes(resource));

/** The bars that outlast the loss of the peer: a shutdown, standby and bans. The node `departing` is barred in any case. */
function barOf({ state, configuration }: ConfiguredState, departing: string | null): Bar {
  const standsByOnFail = (node: string): boolean =>
    instancesOn(state, node).some(({ resource, failures }) =>
      failures.some(({ latest }) => onFailOf(configuration, resource, latest) === 'standby'),
    );
  const unavailable = state.nodes
    .filter((node) => isLeaving(node) || isInStandby(state, node.name) || standsByOnFail(node.name))
    .map(({ name }) => name);
  const bansOfAgents = bansIn(state.agentAttributes);
  return (service, node) =>
    node === departing ||
    unavailable.includes(node) ||
    bansOfAgents.some((ban) => ban.node === node && includes(service, ban.resource)) ||
    service.isBannedOn(node);
}

/** Whether the node could be promoted without its peer. True for a resource that is not promotable. */
function hasCurrentData({ state, configuration }: ConfiguredState, placed: PlacedPrimitive, node: NodeRecord): boolean {
  if (!placed.clone?.promotion) return true;
  const claimant = claimantOf(state, topLevelOf(placed));
  if (claimant !== null) return claimant === node.name;
  const volume = replicatedDisks(configuration).find(({ primitive }) => primitive === placed.primitive.id);
  const isBehind = node.replicas.some(({ name, disk }) => name === volume?.name && disk !== 'UpToDate');
  return !isBehind && mayRunAt(state, placed.primitive.id, node.name);
}
