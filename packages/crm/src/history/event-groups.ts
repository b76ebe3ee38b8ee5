/**
 * Groups the event log into incidents. See `docs/decisions/0079-incidents-from-the-event-log.md`.
 *
 * The `cause` of an event is not enough: a transition names only its latest trigger, and an operator's command has no
 * cause at all. So an event joins, in this order, the outage of its service, the unfinished work on its service, the
 * incident of its cause, or that of a condition (`conditions.ts`). Otherwise it starts a new incident.
 */
import type { StoredEntry } from '../reporting/catalog.ts';
import { type ConditionTie, conditionTies, type Holds, linkEnds, SAME_FAULT_MS } from './conditions.ts';
import { eventMs, isRoutineEvent, namedIn } from './event-subjects.ts';
import type { ServiceOutage } from './service-outages.ts';

export interface EventGroup {
  readonly cause: StoredEntry;
  /** Includes the cause. An event that concerns several incidents, such as a common alert, is in each of them. */
  readonly entries: Set<StoredEntry>;
  readonly outages: ServiceOutage[];
  /** The conditions whose end has not been logged. */
  readonly open: Map<string, Holds>;
  /** When a condition last ended. */
  recoveredMs: number | null;
}

const isLinkEvent = ({ kind }: StoredEntry): boolean => kind === 'link-down' || kind === 'link-up';
const isNewFault = (entry: StoredEntry): boolean =>
  entry.kind === 'failure' || (entry.kind === 'node-lost' && entry.data.fenced !== true);
/** Events are compared by cluster time, because each has the wall clock of another node. */
const timeOf = (entry: StoredEntry): number => entry.clusterMs ?? eventMs(entry);
const hasEnded = ({ endMs, endClusterMs }: ServiceOutage, entry: StoredEntry): boolean =>
  endMs !== null && (endClusterMs ?? endMs) < timeOf(entry);
const isRecovered = ({ outages }: EventGroup, entry: StoredEntry): boolean =>
  outages.length > 0 && outages.every((outage) => hasEnded(outage, entry));

/** Moves the loss of a node before its symptoms, which can be logged a moment earlier. */
function causesFirst(entries: readonly StoredEntry[]): StoredEntry[] {
  const ordered: StoredEntry[] = [];
  for (const entry of entries) {
    const isSymptom = (other: StoredEntry): boolean =>
      (entry.kind === 'node-lost' || entry.kind === 'node-left') &&
      entry.data.managerOnly !== true &&
      (other.kind === 'link-down' || ['quorum-changed', 'promotion-claimed'].includes(other.code)) &&
      timeOf(entry) - timeOf(other) < SAME_FAULT_MS;
    ordered.splice(ordered.findLastIndex((other) => !isSymptom(other)) + 1, 0, entry);
  }
  return ordered;
}

class Grouping {
  readonly groups: EventGroup[] = [];
  readonly #serviceOf: (resource: string) => string;
  readonly #outagesByCause: ReadonlyMap<number | null, ServiceOutage[]>;
  readonly #placed = new Map<number | null, { readonly entry: StoredEntry; readonly group: EventGroup }>();
  readonly #conditions = new Map<string, { readonly group: EventGroup; readonly lastMs: number }>();
  /** The latest outage of each service. */
  readonly #outages = new Map<string, { readonly outage: ServiceOutage; readonly group: EventGroup }>();
  /** The incident for which each service is being started, stopped or moved, until the cluster settles. */
  readonly #work = new Map<string, EventGroup>();

  constructor(outages: readonly ServiceOutage[], serviceOf: (resource: string) => string) {
    this.#serviceOf = serviceOf;
    this.#outagesByCause = Map.groupBy(outages, ({ causeSeq }) => causeSeq);
  }

  add(entry: StoredEntry): void {
    const outages = this.#outagesByCause.get(entry.seq) ?? [];
    // These reports are added together with their outages.
    if (['service-down', 'service-back', 'outage'].includes(entry.kind) && outages.length === 0) return;
    const ties = this.#tiesOf(entry);
    const found = this.#candidates(entry, ties).find(
      (each) => each && !((isNewFault(entry) || outages.length > 0) && isRecovered(each, entry)),
    );
    const group: EventGroup = found ?? {
      cause: entry,
      entries: new Set(),
      outages: [],
      open: new Map(),
      recoveredMs: null,
    };
    if (!found) this.groups.push(group);
    group.entries.add(entry);
    this.#placed.set(entry.seq, { entry, group });
    for (const tie of ties) this.#noteCondition(tie, entry, group);
    if (entry.kind === 'node-joined') this.#conditions.delete(`removal ${entry.node}`);
    this.#noteWork(entry, group);
    for (const outage of outages) {
      group.outages.push(outage);
      for (const report of outage.reports) group.entries.add(report);
      this.#outages.set(outage.service, { outage, group });
    }
  }

  #holder(key: string): EventGroup | undefined {
    const group = this.#conditions.get(key)?.group;
    return group?.open.has(key) ? group : undefined;
  }

  /** The links of an absent node are down because the node is, so they have no condition of their own. */
  #tiesOf(entry: StoredEntry): readonly ConditionTie[] {
    const ties = conditionTies(entry);
    if (!isLinkEvent(entry) || ties.some(({ key }) => this.#holder(key))) return ties;
    const keys = linkEnds(entry).map((node) => `node ${node}`);
    const isSymptom = entry.kind === 'link-up' || keys.some((key) => this.#holder(key));
    return isSymptom ? keys.map((key) => ({ key, effect: 'follows', withinMs: SAME_FAULT_MS })) : ties;
  }

  #outageOf(service: string, entry: StoredEntry): EventGroup | undefined {
    const latest = this.#outages.get(service);
    return latest && !hasEnded(latest.outage, entry) ? latest.group : undefined;
  }

  #servicesOf(entry: StoredEntry): string[] {
    return namedIn(entry, 'resource').map(this.#serviceOf);
  }

  #candidates(entry: StoredEntry, ties: readonly ConditionTie[]): (EventGroup | undefined)[] {
    const cause = this.#placed.get(entry.cause);
    if (cause?.entry.kind === 'operation-started') return [cause.group];
    const byCondition = ties.map(({ key, withinMs }) => {
      const last = this.#conditions.get(key);
      return this.#holder(key) ?? (last && Math.abs(timeOf(entry) - last.lastMs) <= withinMs ? last.group : undefined);
    });
    const isOfOneService = entry.resource !== null || typeof entry.parameters.resource === 'string';
    const [service] = isOfOneService ? this.#servicesOf(entry) : [];
    if (service === undefined) return [cause?.group, ...byCondition];
    const work = entry.kind === 'operation-started' ? this.#work.get(service) : undefined;
    return [this.#outageOf(service, entry), work, cause?.group, ...byCondition];
  }

  #noteCondition({ key, effect, holds }: ConditionTie, entry: StoredEntry, group: EventGroup): void {
    const holder = this.#holder(key);
    // For example, one confirmation can be for two nodes that were lost at different times.
    if (effect !== 'begins') holder?.entries.add(entry);
    if (effect === 'follows' || (effect === 'mentions' && holder)) return;
    holder?.open.delete(key);
    if (holds) group.open.set(key, holds);
    else if (holder) holder.recoveredMs = eventMs(entry);
    this.#conditions.set(key, { group, lastMs: timeOf(entry) });
  }

  #noteWork(entry: StoredEntry, group: EventGroup): void {
    if (entry.kind === 'settled') this.#work.clear();
    if (entry.kind === 'failure' || entry.kind === 'command')
      for (const service of this.#servicesOf(entry)) this.#work.set(service, group);
    if (entry.kind !== 'transition-started') return;
    const trigger = this.#placed.get(entry.cause)?.entry;
    for (const service of this.#servicesOf(entry).filter((each) => !this.#work.has(each))) {
      this.#work.set(service, group);
      // The cluster had given up on the service, so the trigger is what unblocked it, such as a corrected configuration.
      if (trigger && trigger.resource === null) this.#outageOf(service, entry)?.entries.add(trigger);
    }
  }
}

/** Returns the incidents in the order of their causes. Groups that have only routine events are omitted. */
export function groupEvents(
  entries: readonly StoredEntry[],
  outages: readonly ServiceOutage[],
  serviceOf: (resource: string) => string,
): EventGroup[] {
  const grouping = new Grouping(outages, serviceOf);
  for (const entry of causesFirst(entries)) grouping.add(entry);
  return grouping.groups.filter((group) => group.outages.length > 0 || ![...group.entries].every(isRoutineEvent));
}
