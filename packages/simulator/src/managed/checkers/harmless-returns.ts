/**
 * Checks that a host's return stops nothing by itself (guarantee 11): after a return, every stop, demotion or live
 * migration on another host needs a fault or a command that the cluster has not finished handling.
 */
import type { ConfiguredLocation } from '@nyx/config';
import {
  type InputBody,
  isOnline,
  type ManagerCore,
  mayRun,
  type OperationInFlight,
  placedPrimitives,
  primitiveOf,
  relatedTo,
} from '@nyx/crm/core';
import { entryOf, Violation } from '../../checkers/checker.ts';
import { nodesAllowedFor } from '../world/documents.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { isEqualScore } from '../world/promotion-scores.ts';
import type { ManagedChecker } from './checker.ts';

const REASONS: readonly InputBody['type'][] = ['submit', 'shut-down', 'network-failure', 'write-attributes'];
const INTERRUPTING: readonly OperationInFlight['kind'][] = ['stop', 'demote', 'migrateTo'];
/** The exit codes with which a probe reports a state: running, stopped and promoted. */
const STATES: readonly number[] = [0, 7, 8];

/** What has happened around one manager since its partition was last at rest. */
interface Watch {
  /** A command, a failure or a real second copy may explain any stop. */
  hasReason: boolean;
  /** The loss of a peer explains any stop, except of the resources that were taken over since. `null` without a loss. */
  takenOver: Set<string> | null;
  readonly returned: Set<ManagedHost>;
  /** The primitives that ran nowhere, or were promoted nowhere although they can be, when one of those hosts returned. */
  readonly down: Set<string>;
  peers: readonly ManagedHost[];
  version: string | undefined;
  quietLooks: number;
}

export class ReturnsStopNothing implements ManagedChecker {
  readonly property = "a host's return stops nothing by itself";
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #watches = new Map<ManagedHost, Watch>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  #noteReason(): void {
    for (const watch of this.#watches.values()) Object.assign(watch, { hasReason: true, quietLooks: 0 });
  }

  onRecovered(host: ManagedHost): void {
    this.#watches.delete(host);
  }

  onStep(host: ManagedHost, input: InputBody): void {
    const { type } = input;
    const { manager } = host;
    if (!manager) return;
    const version = manager.core.state.committed.version?.digest;
    const watch = entryOf(this.#watches, host, (): Watch => {
      return {
        hasReason: true,
        takenOver: null,
        returned: new Set(),
        down: new Set(),
        peers: [],
        version,
        quietLooks: 0,
      };
    });
    if (REASONS.includes(type) && !isEqualScore(input)) this.#noteReason();
    // A merge can bring a command that was given in another partition.
    if (version !== watch.version) Object.assign(watch, { version, hasReason: true, quietLooks: 0 });
    if (type !== 'membership') return;
    const peers = this.#cluster.hosts.filter((peer) => peer !== host && manager.sees(peer.id));
    if (watch.peers.some((peer) => !peers.includes(peer))) watch.takenOver = new Set();
    for (const peer of peers.filter((each) => !watch.peers.includes(each))) {
      watch.returned.add(peer);
      for (const id of this.#downIn(manager.core)) watch.down.add(id);
      if (holdsLimitedRole(peer)) watch.hasReason = true;
      if (!watch.hasReason) this.evaluations++;
    }
    Object.assign(watch, { peers, quietLooks: 0 });
  }

  #downIn({ configuration }: ManagerCore): readonly string[] {
    return (configuration ? placedPrimitives(configuration) : []).flatMap(({ primitive: { id }, clone }) =>
      this.#cluster.hosts.some(({ agents }) => agents?.[clone?.promotion ? 'promoted' : 'active'].has(id)) ? [] : id,
    );
  }

  onAgent(_host: ManagedHost, { kind, expectedExitCode }: OperationInFlight, ending: AgentEnding | null): void {
    const expected = kind === 'probe' ? STATES : [expectedExitCode];
    if (ending && (ending.status !== 'done' || !expected.includes(ending.exitCode))) this.#noteReason();
  }

  onOperation(host: ManagedHost, { kind, operation, resource }: OperationInFlight): void {
    const watch = this.#watches.get(host);
    const core = host.manager?.core;
    if (!watch || !core) return;
    if (kind === 'start' || kind === 'promote') watch.takenOver?.add(resource);
    if (!INTERRUPTING.includes(kind) || watch.hasReason || watch.takenOver?.has(resource) === false) return;
    const returned = [...watch.returned].map(({ name }) => name);
    const mayMove =
      (!staysInPlace(core) ||
        followsBan(core, resource) ||
        followsPreference(core, resource, host.name, returned) ||
        makesRoom(core, resource, watch.down)) &&
      core.state.nodes.some((node) => returned.includes(node.name) && isOnline(node));
    if (returned.length === 0 || mayMove) return;
    const names = returned.join(' and ');
    throw new Violation(this.property, `${host.name} began to ${operation} ${resource} after ${names} had returned`);
  }

  onLook(): void {
    if (this.#cluster.hosts.some((host) => host.isPowered && !host.isFit)) this.#noteReason();
    for (const [host, watch] of this.#watches) {
      watch.quietLooks = [host, ...watch.peers].every(isAtRest) ? watch.quietLooks + 1 : 0;
      // A result that is still on its way to the managers has arrived by the second look.
      if (watch.quietLooks < 2) continue;
      Object.assign(watch, { hasReason: false, takenOver: null });
      watch.returned.clear();
      watch.down.clear();
    }
  }
}

/** True if the host really has, or may be entering, a role that not every node may have at once. */
const holdsLimitedRole = ({ agents }: ManagedHost): boolean =>
  agents !== null &&
  (agents.isBusy || agents.promoted.size > 0 || [...agents.active].some((each) => nodesAllowedFor(each) < Infinity));

/** True if no work waits for a node, for quorum, or for the end of a failure. */
function isAtRest({ answers, agents, manager, hasTakenPart }: ManagedHost): boolean {
  if (!answers || !hasTakenPart || agents?.isBusy || !manager?.core.quorate) return false;
  const { state, configuration } = manager.core;
  return (
    state.settled &&
    state.nodes.every(({ name, condition, networkFailure }) => {
      const instances = state.instances.filter(({ node }) => node === name);
      if (condition === 'left') return !instances.some(mayRun);
      if (condition === 'lost') return !configuration?.fencing.enabled;
      if (condition !== 'online') return condition === 'fenced';
      return (
        !networkFailure && instances.every(({ failures, launchFailure }) => failures.length === 0 && !launchFailure)
      );
    })
  );
}

/** An agent's ban is a location constraint outside the configuration. It can move the banned resource and its relatives. */
function followsBan({ configuration, state }: ManagerCore, resource: string): boolean {
  const banned = state.agentAttributes.filter(({ scope }) => scope === 'ban').map(({ name }) => name);
  const placed = configuration && primitiveOf(configuration, resource);
  return !!placed && relatedTo(configuration, banned).has(placed.primitive.id);
}

/** True if the locations of the resource and its relatives can outweigh its stickiness on `node`, in favor of a returned host. */
function followsPreference(
  { configuration }: ManagerCore,
  resource: string,
  node: string,
  returned: readonly string[],
): boolean {
  const placed = configuration && primitiveOf(configuration, resource);
  if (!placed) return false;
  const related = relatedTo(configuration, [placed.primitive.id]);
  const locations = configuration.constraints.filter((each) => each.kind === 'location');
  const pullOf = ({ resource: subject, role, nodes, score, scoreAttribute, discovery }: ConfiguredLocation): number => {
    const isImpartial = configuration.nodes.every(({ name }) =>
      locations.some((each) => each.resource === subject && each.nodes === name && each.score === score),
    );
    if (!related.has(subject) || isImpartial) return 0;
    if (scoreAttribute !== null || discovery === 'exclusive' || configuration.placement.optIn) return Infinity;
    if (typeof nodes === 'string' && !(score < 0 ? nodes === node : returned.includes(nodes))) return 0;
    // A role has no stickiness.
    return role === null ? Math.abs(score) : Infinity;
  };
  const pull = locations.reduce((sum, each) => sum + pullOf(each), 0);
  return placedPrimitives(configuration).some(
    ({ primitive, meta }) => related.has(primitive.id) && pull > 0 && pull >= meta.stickiness,
  );
}

/**
 * True if a separation among the resource's relatives gives one of them a use for a further node: it is down, it would rather be
 * on another node, or a clone could have more instances.
 */
function makesRoom(core: ManagerCore, resource: string, down: ReadonlySet<string>): boolean {
  const { configuration, state } = core;
  const placed = configuration && primitiveOf(configuration, resource);
  if (!placed) return false;
  const related = relatedTo(configuration, [placed.primitive.id]);
  const separated = configuration.constraints.flatMap((each) =>
    each.kind === 'colocation' && each.score < 0 && related.has(each.dependent) ? [each.dependent, each.primary] : [],
  );
  if (separated.length === 0) return false;
  const names = configuration.nodes.map(({ name }): string => name);
  const scoresOf = (id: string) => state.agentAttributes.filter(({ name }) => name === `master-${id}`);
  return (
    names.some((node) => followsPreference(core, resource, node, names)) ||
    placedPrimitives(configuration).some(
      ({ primitive: { id }, group, clone }) =>
        related.has(id) &&
        (down.has(id) ||
          new Set(scoresOf(id).map(({ value }) => value)).size > 1 ||
          (clone !== null && separated.some((each) => [clone.id, group, id].includes(each)))),
    )
  );
}

/** True if every resource is sticky, and no setting other than a location or a separation can give it a reason to use one more node. */
function staysInPlace({ configuration }: ManagerCore): boolean {
  if (!configuration) return false;
  const { constraints, placement } = configuration;
  return (
    placement.strategy === 'default' &&
    placement.health.strategy === 'none' &&
    placedPrimitives(configuration).every(
      ({ meta, clone }) => meta.stickiness > 0 && (!clone || (clone.interleave && !clone.unique)),
    ) &&
    constraints.every((each) => each.kind !== 'colocation' || Math.abs(each.score) >= 1_000_000)
  );
}
