/**
 * The outcome of a command: which resources moved, were restarted or are blocked. It is computed in the same way for
 * all commands, by comparing the resource locations with those before the command.
 */

import { namesInState, placedPrimitives, primitiveOf, withoutNumber } from '@nyx/config';
import type { CommandOutcome } from '@nyx/contract';
import { listedInFull } from '@nyx/foundation';
import { nodesStillRunning } from '../../replicated/apply/commands/locations.ts';
import type { ResourceLocation, ResourceLocations } from '../../replicated/apply/context.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { stateOf } from '../../replicated/state/instance-queries.ts';
import { messageOf } from '../../reporting/catalog.ts';
import { renderPhrase } from '../../reporting/phrases.ts';

type Move = CommandOutcome['moved'][number];

/** `seq` is the command's event log entry, and `before` holds the locations before the command took effect. */
export function outcomeSince(
  seq: number,
  before: ResourceLocations,
  state: ClusterState,
  now: ResourceLocations,
): Omit<CommandOutcome, 'settled'> {
  const retired = new Set(state.removal?.retired);
  const isRemoved = (id: string): boolean => retired.has(id) || !now.of.has(id);
  const moved = [
    ...[...now.of].flatMap(([resource, place]) => {
      if (isRemoved(resource)) return [];
      const placed = primitiveOf(now.configuration, resource);
      const names = placed ? namesInState(now.configuration, placed) : [];
      const earlier = before.of.get(resource);
      // A resource whose start has failed counts as active until it is stopped, but it has not moved there.
      const running = place.running.filter(
        (node) => earlier?.running.includes(node) || !names.some((name) => stateOf(state, name, node) === 'failed'),
      );
      return moveOf(resource, earlier, { ...place, running }, placed?.clone?.promotion != null) ?? [];
    }),
    ...placedPrimitives(before.configuration).flatMap((placed) => {
      const { id } = placed.primitive;
      if (!isRemoved(id)) return [];
      const from = before.of.get(id)?.running ?? [];
      const to = nodesStillRunning(state, before.configuration, placed);
      // A resource that already had to stop, and still has not, is no outcome of this command.
      return from.length === to.length && (to.length === 0 || placed.meta.targetRole === 'Stopped')
        ? []
        : [{ resource: id, from: nodeListText(from), to: nodeListText(to), promotion: false, removed: true }];
    }),
  ];
  return {
    moved,
    restarted: restartedSince(seq, before, state, now).filter(
      ({ resource }) => !moved.some((move) => move.resource === resource),
    ),
    blocked: state.blocked.map(({ resource, why }) => {
      const { idle = null, isBlocked = false } = before.of.get(resource) ?? {};
      const idleNow = now.of.get(resource)?.idle;
      // Maintenance mode for the repair of a failed resource is not what has stopped it.
      const isUnderRepair = idle === 'blocked' && idleNow === 'unmanaged';
      return {
        resource,
        why: renderPhrase(why),
        wasBefore: isUnderRepair || ((idle !== null || isBlocked) && idle === idleNow),
      };
    }),
    incidents: incidentsSince(seq, state),
    errors: [],
  };
}

/** Each resource's latest failure or multiple-active event since `seq`. The final state may not show these. */
function incidentsSince(seq: number, state: ClusterState): CommandOutcome['incidents'] {
  const latest = new Map<string, string>();
  for (const entry of reportingOf(state).journal) {
    const { seq: own, kind, resource, data } = entry;
    if (own > seq && resource !== null && (kind === 'failure' || 'alsoOn' in data))
      latest.set(withoutNumber(resource), messageOf(entry));
  }
  return [...latest].map(([resource, message]) => ({ resource, message }));
}

/**
 * For a promotable resource that was or is promoted, the move is that of the promoted role, because its instances run
 * wherever they can. A resource on an unreachable node has moved once it runs elsewhere.
 */
function moveOf(
  resource: string,
  before: ResourceLocation | undefined,
  now: ResourceLocation,
  isPromotable: boolean,
): Move | null {
  const isPromotion = isPromotable && (before?.promoted.length ?? 0) + now.promoted.length > 0;
  const of = (place: ResourceLocation | undefined): string | null =>
    place ? (nodeListText(isPromotion ? place.promoted : place.running) ?? nodeListText(place.unreachableOn)) : null;
  const [from, to] = [of(before), of(now)];
  return from === to ? null : { resource, from, to, promotion: isPromotion, removed: false };
}

/** The resources that run on the same node as before, and have been started there since `seq`. */
function restartedSince(
  seq: number,
  before: ResourceLocations,
  state: ClusterState,
  now: ResourceLocations,
): CommandOutcome['restarted'] {
  const starts = reportingOf(state).journal.filter(
    (entry) => entry.seq > seq && entry.kind === 'operation-finished' && entry.data.operation === 'start',
  );
  return placedPrimitives(now.configuration).flatMap(({ primitive: { id } }) => {
    const own = starts.filter(
      ({ resource }) => resource !== null && primitiveOf(now.configuration, resource)?.primitive.id === id,
    );
    const on = (now.of.get(id)?.running ?? []).filter(
      (node) => before.of.get(id)?.running.includes(node) && own.some((entry) => entry.node === node),
    );
    const nodesText = nodeListText(on);
    return nodesText === null ? [] : [{ resource: id, on: nodesText }];
  });
}

const nodeListText = (nodes: readonly string[]): string | null =>
  nodes.length === 0 ? null : listedInFull(nodes.toSorted());
