/** Gathers the facts about each slot that hold whatever the plan does: its copies, its operations in flight and its probes. */

import { assert } from '@nyx/foundation';
import type { Slot } from '../compile/slot.ts';
import { OCF } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { InFlightAction } from '../model/history.ts';
import { stripInstance } from '../model/names.ts';
import type { Copy, Observation, ObservedNode, ObservedSlot } from '../observe/observation.ts';
import type { Target } from '../place/placement.ts';
import { entriesNaming } from '../plan/lookups.ts';
import type { ActionKind } from '../plan/schedule.ts';
import type { Situation } from './situation.ts';
import { onNode, planned, type SlotStep } from './step.ts';

export interface SlotState extends Omit<ObservedSlot, 'copies' | 'bans' | 'failedOn' | 'promotionScores'> {
  readonly slot: Slot;
  readonly target: Target;
  readonly copies: readonly ReachedCopy[];
  /** The operations in flight, other than probes. */
  readonly inFlight: readonly SlotStep[];
  /** The probes that may find the slot active. The instances of an anonymous clone share them. */
  readonly probes: readonly SlotStep[];
  /** The joining nodes on which the slot may be active unnoticed. */
  readonly unprobedOn: readonly string[];
  /** The source of a completed live migration, if it still needs its stop and can run it. */
  readonly uncleanedSource: string | null;
}

export interface ReachedCopy extends Copy {
  /**
   * How the cluster can end the copy.
   *
   * - `agent`: by a stop.
   * - `fencing`: by the fencing of its node, which the plan contains.
   * - `gone`: it counts as ended, because its node is absent and the slot waits for no fencing.
   * - `joining`: not before the node's manager has joined.
   * - `unfenceable`: not before the node can be fenced.
   */
  readonly reach: 'agent' | 'fencing' | 'gone' | 'joining' | 'unfenceable';
  /** The operations that the history lists without a result, as that of a CIB can. */
  readonly pending: readonly string[];
  /** The operation in flight that is taking the copy down, if any. */
  readonly ending: 'stop' | 'demote' | null;
}

export function reachOf(
  { observation }: Situation,
  slot: Slot,
  copy: Pick<Copy, 'node' | 'hasFailedStop'>,
): ReachedCopy['reach'] {
  const { contact, fencing } = entryOf(observation.nodes, copy.node);
  if (contact === 'absent' && (fencing === null || slot.ignoresLostNodes)) return 'gone';
  if (fencing === null) return contact === 'online' ? 'agent' : 'joining';
  if (fencing.isPossible) return 'fencing';
  return contact === 'online' && !copy.hasFailedStop ? 'agent' : 'unfenceable';
}

export const nodeModelOf = ({ nodes }: ClusterModel, node: string) => nodes.find(({ name }) => name === node);

/** True if the node runs operations, and will not be fenced. */
export const isInService = ({ contact, fencing }: ObservedNode): boolean => contact === 'online' && fencing === null;

export function entryOf<Key, Value>(map: ReadonlyMap<Key, Value>, key: Key): Value {
  const value = map.get(key);
  assert(value !== undefined, 'every stage must describe every slot and node');
  return value;
}

/** Returns the name that a history has for the slot by default. The instances of an anonymous clone share one. */
export const sharedName = ({ id, primitive, instance }: Slot): string =>
  instance && !instance.clone.isUnique ? primitive.id : id;

export const recordedName = ({ slots }: Observation, slot: Slot, node: string): string =>
  entryOf(slots, slot.id).records.get(node)?.recordedAs ?? sharedName(slot);

/** Whether a list of the model, such as `suspected`, names the slot on the node. */
export const isListed = (list: ClusterModel['suspected'], slot: Slot, node: string): boolean =>
  list !== undefined && [slot.id, slot.primitive.id].some((id) => onNode(entriesNaming(list, id), node).length > 0);

export function slotStates(situation: Situation): readonly SlotState[] {
  const { model, slots } = situation;
  const byName = Map.groupBy(slots, sharedName);
  const operations = Map.groupBy(model.inFlight.filter(isAwaited), ({ resource = '' }) =>
    byName.has(resource) ? resource : stripInstance(resource),
  );
  const states = new Map<Slot, SlotState>();
  for (const [name, instances] of byName) {
    const begun = (operations.get(name) ?? [])
      .filter(({ node }) => situation.observation.nodes.has(node))
      .map((action) => ({ action, step: stepInFlight(ownerOn(situation, instances, action.node), action) }));
    const steps = distinct(begun.map(({ step }) => step));
    const running = begun.filter(({ action }) => !action.hasEnded).map(({ step }) => step);
    const probing = probesOf(situation, instances, steps);
    for (const slot of instances) states.set(slot, stateOf(situation, slot, steps, running, probing));
  }
  return slots.map((slot) => entryOf(states, slot));
}

/** `steps` are in flight for the slots that share its name, and the agents of those in `running` have not returned yet. */
function stateOf(
  situation: Situation,
  slot: Slot,
  steps: readonly SlotStep[],
  running: readonly SlotStep[],
  { probes, unprobedOn }: Pick<SlotState, 'probes' | 'unprobedOn'>,
): SlotState {
  const { observation, placement } = situation;
  const { copies, knownOn, records, control, isBlocked, migration } = entryOf(observation.slots, slot.id);
  const isEnding = (node: string, kind: ActionKind): boolean =>
    running.some((step) => step.slot === slot && step.node === node && step.kind === kind);
  const source = migration?.stage === 'received' && observation.nodes.get(migration.source);
  return {
    slot,
    target: entryOf(placement, slot.id),
    copies: copies.map((copy) => ({
      ...copy,
      reach: reachOf(situation, slot, copy),
      pending: records.get(copy.node)?.pending ?? [],
      ending: ENDINGS.find((kind) => isEnding(copy.node, kind)) ?? null,
    })),
    knownOn,
    records,
    control,
    isBlocked,
    migration,
    inFlight: steps.filter((step) => step.slot === slot && step.kind !== 'probe'),
    probes,
    unprobedOn,
    uncleanedSource: source && isInService(source) ? source.name : null,
  };
}

const ENDINGS = ['stop', 'demote'] as const;

const distinct = (steps: readonly SlotStep[]): readonly SlotStep[] =>
  steps.length <= 1
    ? steps
    : [...new Map(steps.map((step) => [`${step.kind} ${step.intervalMs} ${step.node}`, step])).values()];

/** Nothing in a plan waits for a notification or a cancellation that has begun. */
const isAwaited = ({ kind }: InFlightAction): boolean => kind !== 'fence' && kind !== 'notify' && kind !== 'cancel';

function stepInFlight(slot: Slot, action: InFlightAction): SlotStep {
  const { kind, node, intervalMs = 0, migrateSource: source, migrateTarget: target } = action;
  return {
    ...planned(kind, slot, node),
    state: 'in-flight',
    ...(kind === 'monitor' && { intervalMs }),
    ...(kind === 'probe' && { expectedExitCode: OCF.notRunning }),
    ...(source !== undefined && target !== undefined && { migration: { source, target } }),
  };
}

/** Of the slots that share a name, returns the one that is active on the node, or else the one that is placed there. */
export function ownerOn({ observation, placement }: Situation, instances: readonly Slot[], node: string): Slot {
  const [first] = instances as readonly [Slot];
  if (instances.length === 1) return first;
  return (
    instances.find(({ id }) => onNode(entryOf(observation.slots, id).copies, node).length > 0) ??
    instances.find(({ id }) => entryOf(placement, id).node === node) ??
    first
  );
}

/** A slot is probed on each node that does not know its state, unless `discovery` forbids it and nothing started it there. */
function probesOf(
  situation: Situation,
  instances: readonly Slot[],
  inFlight: readonly SlotStep[],
): Pick<SlotState, 'probes' | 'unprobedOn'> {
  const { model, observation } = situation;
  const probes = inFlight.filter(({ kind }) => kind === 'probe');
  const unprobedOn: string[] = [];
  const slot = instances.find(({ isRemoved }) => !isRemoved);
  if (!slot) return { probes, unprobedOn };
  const { knownOn } = entryOf(observation.slots, slot.id);
  if (knownOn.size === observation.nodes.size) return { probes, unprobedOn };
  for (const { name, contact, fencing } of observation.nodes.values()) {
    if (knownOn.has(name) || contact === 'absent' || fencing !== null || onNode(probes, name).length > 0) continue;
    const isSearched = slot.discoverableOn.has(name) && !nodeModelOf(model, name)?.runsNothingElse;
    if (!isSearched && !isListed(model.suspected, slot, name)) continue;
    if (contact === 'joining') unprobedOn.push(name);
    else
      probes.push({ ...planned('probe', ownerOn(situation, instances, name), name), expectedExitCode: OCF.notRunning });
  }
  return { probes, unprobedOn };
}
