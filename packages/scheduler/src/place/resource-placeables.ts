/** Makes a placeable of each top-level resource, from its slots and from where they are. */

import { assert } from '@nyx/foundation';
import { NO_UTILIZATION } from '../compile/settings.ts';
import type { Slot } from '../compile/slot.ts';
import type { Observation, ObservedSlot } from '../observe/observation.ts';
import type { Placeable, PlacementNode, Unit } from './placeable.ts';
import { type Facts, ratingsOf, type SlotMember } from './ratings.ts';

export interface ResourceUnit extends Unit {
  readonly members: readonly SlotMember[];
}

export interface ResourcePlaceable extends Placeable {
  readonly units: readonly ResourceUnit[];
}

type Observed = Pick<SlotMember, 'slot' | 'observed'>;

/** Returns the placeables in configuration order. A removed slot belongs to none. */
export function resourcePlaceables(
  facts: Facts,
  slots: readonly Slot[],
  observation: Observation,
): readonly ResourcePlaceable[] {
  const slotsOf = Map.groupBy(
    slots.filter(({ isRemoved }) => !isRemoved),
    ({ top }) => top,
  );
  const nodeNamed = new Map(facts.nodes.map((node) => [node.name, node]));
  const stoppedOn = Map.groupBy(facts.model.justStopped ?? [], ({ resource }) => resource);
  const stopping = new Set(
    facts.model.inFlight.flatMap(({ kind, resource, node }) =>
      kind === 'stop' || kind === 'demote' ? `${resource} ${node}` : [],
    ),
  );
  const isGoingDown = ({ copies, records }: ObservedSlot, node: string): boolean =>
    copies.find((copy) => copy.node === node)?.recovery !== null ||
    (stopping.size > 0 && stopping.has(`${records.get(node)?.recordedAs} ${node}`));
  const countsCapacity = facts.model.options.placementStrategy !== 'default';
  return facts.model.resources.map(({ id }) => {
    const instances = instancesIn(slotsOf.get(id) ?? []).map((own) =>
      own.map((slot) => ({ slot, observed: observedSlot(observation, slot) })),
    );
    const own = instances[0]?.map(({ slot }) => slot) ?? [];
    const perNode = own[0]?.instance?.clone.perNode ?? 1;
    const units = withActiveNodes(instances, stoppedOn).map((instance) => {
      const members = instance.map(({ slot, observed, activeOn }) => ({
        id: slot.id,
        slot,
        observed,
        activeOn: activeOn.map((name) => nodeNamed.get(name)).filter((node) => node !== undefined),
        isJustStopped: activeOn.length > 0 && nodeNamesOf(observed).length === 0,
        isGoingDown: activeOn.some((node) => isGoingDown(observed, node)),
        isFixed: isFixed(observed),
        isBlocked: observed.isBlocked,
        utilization: countsCapacity ? slot.utilization : NO_UTILIZATION,
      }));
      return unitOf(facts, members);
    });
    const uncritical = own.findIndex(({ isCritical }, index) => index > 0 && !isCritical);
    return {
      id,
      units: withinLimit(units, perNode),
      perNode,
      parts: own.map(({ primitive, priority }) => ({ id: primitive.id, priority })),
      critical: uncritical === -1 ? own.length : uncritical,
      promotes: null,
    };
  });
}

const instancesIn = (slots: readonly Slot[]): readonly (readonly Slot[])[] =>
  slots[0]?.instance === null ? [slots] : [...Map.groupBy(slots, ({ instance }) => instance?.number).values()];

export const isFixed = ({ control, isBlocked }: ObservedSlot): boolean => control !== 'managed' || isBlocked;

export function observedSlot(observation: Observation, { id }: Slot): ObservedSlot {
  const observed = observation.slots.get(id);
  assert(observed, 'the observation must have an entry for every slot');
  return observed;
}

function unitOf(facts: Facts, members: readonly SlotMember[]): ResourceUnit {
  const ratings = ratingsOf(facts, members);
  const isAllowed = ({ index }: PlacementNode): boolean => ratings[index]?.[0]?.bans.length === 0;
  const currentNode = members.find(({ activeOn }) => activeOn.some(isAllowed))?.activeOn.find(isAllowed) ?? null;
  return { members, ratings, currentNode };
}

/** The instances on a node beyond `perNode` cannot stay there. */
function withinLimit(units: readonly ResourceUnit[], perNode: number): readonly ResourceUnit[] {
  if (units.length === 1) return units;
  const byNode = Map.groupBy(units, ({ currentNode }) => currentNode);
  const surplus = new Set([...byNode.values()].flatMap((there) => there.slice(perNode)));
  return units.map((unit) => (surplus.has(unit) ? { ...unit, currentNode: null } : unit));
}

/** A live migration that has begun is completed if possible, so only its target counts. */
const nodeNamesOf = ({ copies, migration }: ObservedSlot): readonly string[] =>
  migration ? [migration.target] : copies.map(({ node }) => node);

/**
 * Adds the names of the nodes that each slot is on. One that the current transition has stopped still counts as there, so that a restart or a
 * move keeps its target between the stop and the start. That ends when a member of its unit runs on another node.
 */
function withActiveNodes(
  instances: readonly (readonly Observed[])[],
  stoppedOn: ReadonlyMap<string, readonly { readonly node: string }[]>,
): readonly (readonly (Observed & { readonly activeOn: readonly string[] })[])[] {
  if (stoppedOn.size === 0) {
    return instances.map((members) =>
      members.map(({ slot, observed }) => ({ slot, observed, activeOn: nodeNamesOf(observed) })),
    );
  }
  const taken = new Set(instances.flat().flatMap(({ observed }) => nodeNamesOf(observed)));
  const formerNodes = ({ slot, observed }: Observed): readonly string[] => {
    // The instances of an anonymous clone are recorded under one name.
    const name = slot.instance?.clone.isUnique ? slot.id : slot.primitive.id;
    return isFixed(observed) ? [] : (stoppedOn.get(name) ?? []).map(({ node }) => node);
  };
  return instances.map((members) => {
    const isAnonymous = members[0]?.slot.instance?.clone.isUnique === false;
    const node =
      members.flatMap(({ observed }) => nodeNamesOf(observed))[0] ??
      members.flatMap(formerNodes).findLast((name) => !isAnonymous || !taken.has(name));
    if (node !== undefined) taken.add(node);
    return members.map((member) => {
      const active = nodeNamesOf(member.observed);
      return { ...member, activeOn: active.length > 0 ? active : formerNodes(member).filter((name) => name === node) };
    });
  });
}
