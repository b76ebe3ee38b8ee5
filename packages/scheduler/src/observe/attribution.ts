/** Decides which slot each entry of the history belongs to, and adds slots for the entries that no configured one takes. */

import { type CompiledResource, instanceSlot, removedSlot } from '../compile/resources.ts';
import type { CloneSettings, Slot } from '../compile/slot.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import { isActive } from './instance-state.ts';
import { type Entry, entriesIn, type Report, readReport } from './reports.ts';

export interface ReportedSlot {
  readonly slot: Slot;
  /** The reports that describe this slot and no other, at most one for each node. */
  readonly own: readonly Report[];
  /** The same, except in an anonymous clone: there, all instances share one array with all reports of the primitive. */
  readonly shared: readonly Report[];
}

/** Returns the configured slots in configuration order, and then the removed ones. */
export function attributeHistory(model: ClusterModel, resources: readonly CompiledResource[]): readonly ReportedSlot[] {
  const entries = entriesIn(model);
  const namesOf = Map.groupBy(entries.keys(), stripInstance);
  const unclaimed = new Set(entries.keys());
  const claim = (slot: Slot, name: string): readonly Report[] => {
    unclaimed.delete(name);
    return (entries.get(name) ?? []).map((entry) => readReport(model, slot, entry));
  };
  const byName = (slot: Slot): ReportedSlot => {
    const own = claim(slot, slot.id);
    return { slot, own, shared: own };
  };
  const slotsOf = ({ clone, members }: CompiledResource): readonly ReportedSlot[] => {
    if (clone === null) return members.map(byName);
    const names = members.map(({ id }) => namesOf.get(id) ?? []);
    if (clone.isUnique) return uniqueInstances(clone, members, names.flat()).map(byName);
    const reports = members.map((member, index) => (names[index] ?? []).flatMap((name) => claim(member, name)));
    return anonymousInstances(clone, members, reports);
  };
  const configured: ReportedSlot[] = [];
  for (const resource of resources) for (const reported of slotsOf(resource)) configured.push(reported);
  const removed = [...unclaimed].flatMap((name) => {
    const agent = agentOf(entries.get(name) ?? []);
    return agent ? byName(removedSlot(model, name, agent)) : [];
  });
  const surplus = configured.filter(({ slot }) => slot.isRemoved);
  return [...configured.filter(({ slot }) => !slot.isRemoved), ...surplus, ...removed];
}

/** Without an agent, nothing can be done about a removed resource. The manager names it wherever the resource may run. */
const agentOf = (entries: readonly Entry[]) =>
  entries.find(({ history }) => history?.agent && (history.operations.length > 0 || history.assumedRole))?.history
    ?.agent;

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, number) => number);

/** Returns the slots of the configured instances, and of any others that the history names. */
function uniqueInstances(clone: CloneSettings, members: readonly Slot[], names: readonly string[]): readonly Slot[] {
  const recorded = names.flatMap((name) => /^[^:]+:(0|[1-9]\d*)$/.exec(name)?.[1] ?? []).map(Number);
  const numbers = [...new Set([...upTo(clone.instances), ...recorded])].sort((left, right) => left - right);
  return numbers.flatMap((number) => members.map((member) => instanceSlot(member, clone, number)));
}

/** The active reports of one instance, all from one node. The index is that of the member. */
type ActiveInstance = readonly (Report | undefined)[];

/**
 * Gives each node's active members one instance number, beginning with 0. `reports` has the reports of each member. If
 * more instances are active than allowed, the most dispensable ones get the numbers that count as removed.
 */
function anonymousInstances(
  clone: CloneSettings,
  members: readonly Slot[],
  reports: readonly (readonly Report[])[],
): readonly ReportedSlot[] {
  const found = activeInstances(reports);
  const instances =
    found.length > clone.instances
      ? found.toSorted((left, right) => dispensability(left) - dispensability(right))
      : found;
  return upTo(Math.max(clone.instances, instances.length)).flatMap((number) =>
    members.map((member, index) => {
      const report = instances[number]?.[index];
      return { slot: instanceSlot(member, clone, number), own: report ? [report] : [], shared: reports[index] ?? [] };
    }),
  );
}

function activeInstances(reports: readonly (readonly Report[])[]): readonly ActiveInstance[] {
  const active = reports.map((ofMember) =>
    Map.groupBy(
      ofMember.filter(({ state }) => isActive(state)),
      ({ node }) => node,
    ),
  );
  const nodes = new Set(active.flatMap((byNode) => [...byNode.keys()]));
  // A CIB can show an instance on one node under several names, and each of them needs its own stop.
  return [...nodes].flatMap((node) => {
    const here = active.map((byNode) => byNode.get(node) ?? []);
    const count = here.reduce((most, { length }) => Math.max(most, length), 0);
    return upTo(count).map((place) => here.map((ofMember) => ofMember[place]));
  });
}

/** In this order, an instance is worth keeping if it is promoted, on a node where it can stay, healthy, and complete. */
function dispensability(instance: ActiveInstance): number {
  const reports = instance.filter((report) => report !== undefined);
  const merits = [
    reports.some(({ state }) => state.kind === 'running' && state.level === 'promoted'),
    reports.every(({ node }) => node.presence === 'member' && !node.standby && !node.shutdownRequested),
    reports.every(({ state }) => state.kind === 'running'),
    reports.length === instance.length,
  ];
  return merits.reduce((rank, has) => rank * 2 + (has ? 0 : 1), 0);
}
