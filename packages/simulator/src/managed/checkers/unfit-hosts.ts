/** Decides from the true state of the hosts whether a member may be fenced as unfit. Part of guarantee 2. */
import { type InputBody, type PlacedPrimitive, placedPrimitives } from '@nyx/crm/core';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { servesOn, stoppedByOperator } from './true-verdict.ts';
import { hasRoleOn } from './world-history.ts';

/** A node retests an agent every 3 s, so the DC can miss a repair for about that long. */
const UNNOTICED_MS = 4000;

/** Whether a group, a clone or a chain of constraints connects the two primitives. */
function areRelated(
  configuration: Parameters<typeof placedPrimitives>[0],
  one: PlacedPrimitive,
  other: PlacedPrimitive,
) {
  const ties: readonly (readonly string[])[] = [
    ...placedPrimitives(configuration).map(({ primitive, group }) => [primitive.id, group ?? primitive.id]),
    ...configuration.constraints.map((each) => {
      if (each.kind === 'order') return each.stages.flatMap(({ steps }) => steps.map(({ resource }) => resource));
      return each.kind === 'colocation' ? [each.dependent, each.primary] : [];
    }),
  ];
  const found = new Set<string>([one.primitive.id]);
  for (const id of found) for (const tie of ties) if (tie.includes(id)) for (const each of tie) found.add(each);
  return found.has(other.primitive.id);
}

export class UnfitHosts {
  readonly #cluster: ManagedCluster;
  /** When each host was last unfit while a resource was down or its writes waited. */
  readonly #obstructedMs = new Map<ManagedHost, number>();
  readonly #frozen = new Set<ManagedHost>();
  #claimedMs = Number.NEGATIVE_INFINITY;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStep(host: ManagedHost, input: InputBody): void {
    if (input.type === 'submit' && input.command.type === 'claim-promotion')
      this.#claimedMs = this.#cluster.queue.nowMs;
    if (input.type !== 'copies') return;
    if (input.copies.some(({ frozen }) => frozen)) this.#frozen.add(host);
    else this.#frozen.delete(host);
  }

  onLook(): void {
    const { hosts, queue } = this.#cluster;
    for (const host of hosts) {
      if (!host.isPowered) this.#frozen.delete(host);
      const isWriteWaiting = this.#frozen.size > 0 || queue.nowMs - this.#claimedMs < UNNOTICED_MS;
      const obstructs = (!host.isFit && isWriteWaiting) || this.#blocksRecovery(host);
      if (obstructs && hosts.some((peer) => peer !== host && peer.isFit)) this.#obstructedMs.set(host, queue.nowMs);
    }
  }

  /** Whether a service is down against the operator's will, and its recovery needs an agent that the host cannot launch. */
  #blocksRecovery(host: ManagedHost): boolean {
    const { manager, unlaunchable, missingAgents, missingSecrets } = host;
    const configuration = manager?.core.configuration;
    if (!configuration || unlaunchable.size + missingAgents.size + missingSecrets.size === 0) return false;
    const cannotLaunch = ({ primitive: { id, parameters } }: PlacedPrimitive): boolean =>
      !host.canLaunch ||
      unlaunchable.has(id) ||
      missingAgents.has(id) ||
      Object.values(parameters).some((value) => typeof value === 'object' && missingSecrets.has(value.secret));
    const stopped = stoppedByOperator(host, manager.core.state.committed);
    const isHung = (each: ManagedHost, { primitive }: PlacedPrimitive): boolean =>
      primitive.id === 'web' && this.#cluster.hungServers.has(each);
    const isDown = (placed: PlacedPrimitive): boolean =>
      placed.meta.critical &&
      placed.meta.targetRole !== 'Stopped' &&
      !stopped.has(placed.primitive.id) &&
      !this.#cluster.hosts.some((each) => servesOn(each, placed) && !isHung(each, placed));
    const all = placedPrimitives(configuration);
    const isInTheWay = (placed: PlacedPrimitive): boolean =>
      isDown(placed) || hasRoleOn(host, placed.primitive.id, 'active');
    const lacking = all.filter((placed) => cannotLaunch(placed) && isInTheWay(placed));
    return all.some((down) => isDown(down) && lacking.some((each) => areRelated(configuration, down, each)));
  }

  mayBeFenced(target: ManagedHost): boolean {
    this.onLook();
    const atMs = this.#obstructedMs.get(target);
    return atMs !== undefined && this.#cluster.queue.nowMs - atMs < UNNOTICED_MS;
  }
}
