/** Estimates from the event log how long a node needs to stop the resources for which its watchdog would reset it. */
import { type ClusterConfiguration, exclusiveRole, placedPrimitives, stoppingBefore, withoutNumber } from '@nyx/config';
import type { JournalEntry } from '@nyx/contract';

export type OperationEvent = Pick<JournalEntry, 'kind' | 'resource' | 'data'>;

export interface StopTime {
  /** The longest sequence of stops that wait for each other, with the slowest recorded duration of each. */
  readonly ms: number;
  /** The group or resource that stops last in that sequence. `null` if no stop is recorded. */
  readonly slowest: string | null;
  /** The groups and resources with a stop that the events do not show. It counts as 0. */
  readonly unmeasured: readonly string[];
}

/** Returns the longest successful run of each operation, by `RESOURCE OPERATION`. */
function longestRuns(events: readonly OperationEvent[]): ReadonlyMap<string, number> {
  const longest = new Map<string, number>();
  for (const { kind, resource, data } of events) {
    if (kind !== 'operation-finished' || resource === null || typeof data.durationMs !== 'number') continue;
    const key = `${withoutNumber(resource)} ${data.operation}`;
    longest.set(key, Math.max(longest.get(key) ?? 0, data.durationMs));
  }
  return longest;
}

/** Assumes that one node runs all resources. A promotable resource has to be demoted, but not stopped. */
export function stopTimeOf(configuration: ClusterConfiguration, events: readonly OperationEvent[]): StopTime {
  const [runs, earlier] = [longestRuns(events), stoppingBefore(configuration)];
  const ownMs = (id: string): number | undefined =>
    runs.get(`${id} ${exclusiveRole(configuration, id) === 'promoted' ? 'demote' : 'stop'}`);
  const totals = new Map<string, number>();
  function totalMs(id: string): number {
    const ms = totals.get(id) ?? (ownMs(id) ?? 0) + Math.max(0, ...earlier(id).map(totalMs));
    totals.set(id, ms);
    return ms;
  }
  const exclusive = placedPrimitives(configuration)
    .filter(({ primitive }) => exclusiveRole(configuration, primitive.id) !== null)
    .map(({ primitive: { id }, group }) => ({
      name: group ?? id,
      ms: totalMs(id),
      isMeasured: ownMs(id) !== undefined,
    }));
  const [slowest] = exclusive.filter(({ ms }) => ms > 0).toSorted((left, right) => right.ms - left.ms);
  return {
    ms: slowest?.ms ?? 0,
    slowest: slowest?.name ?? null,
    unmeasured: [...new Set(exclusive.filter(({ isMeasured }) => !isMeasured).map(({ name }) => name))],
  };
}
