/** Finds where each slot is active, and whether the cluster may act on it. The status needs no more than this. */

import type { CompiledModel } from '../compile/compile.ts';
import { unitOf } from '../compile/names.ts';
import type { Slot } from '../compile/slot.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { entriesNaming } from '../plan/lookups.ts';
import { attributeHistory, type ReportedSlot } from './attribution.ts';
import { copiesOf } from './copies.ts';
import { isActive } from './instance-state.ts';
import { contactWith } from './nodes.ts';
import type { ObservedSlot } from './observation.ts';
import type { Report } from './reports.ts';

export interface LocatedSlot
  extends ReportedSlot,
    Pick<ObservedSlot, 'copies' | 'migration' | 'control' | 'isBlocked'> {
  readonly isMultipleActive: boolean;
}

export interface LocatedCluster extends CompiledModel {
  /** In configuration order. The members of a group, and the slots of a clone instance, are adjacent. Removed slots come last. */
  readonly slots: readonly LocatedSlot[];
}

export function locate(compiled: CompiledModel): LocatedCluster {
  const { model, resources } = compiled;
  const located = attributeHistory(model, resources).map((reported) => {
    const { copies, migration } = copiesOf(model, reported.slot, reported.own);
    const isMultipleActive =
      copies.length > 1 && migration?.stage !== 'sent' && competingCopies(model, reported.slot, copies) > 1;
    return { reported, copies, migration, isMultipleActive };
  });
  // The operator is to decide where the service runs, so the other members of its group wait too.
  const undecided = new Set(
    located.flatMap(({ reported: { slot }, isMultipleActive }) =>
      isMultipleActive && slot.multipleActive === 'block' ? unitOf(slot) : [],
    ),
  );
  const slots = located.map(({ reported: { slot, own, shared }, copies, migration, isMultipleActive }) => {
    const isBlocked = own.some(blocks) || (undecided.size > 0 && undecided.has(unitOf(slot)));
    const isHeld = own.some((report) => holdsInPlace(model, report));
    const control = slot.control === 'managed' && isHeld ? 'unmanaged' : slot.control;
    return { slot, own, shared, copies, migration, isMultipleActive, isBlocked, control };
  });
  return { ...compiled, slots };
}

/** Counts the copies that must not run together. One that may start without fencing does not compete with unreachable ones. */
function competingCopies({ nodes }: ClusterModel, slot: Slot, copies: ObservedSlot['copies']): number {
  if (!slot.ignoresLostNodes) return copies.length;
  return copies.filter((copy) => nodes.some((node) => node.name === copy.node && contactWith(node) === 'online'))
    .length;
}

/** The fencing of its node recovers even a blocked resource. */
const blocks = ({ node, state }: Report): boolean =>
  contactWith(node) !== 'absent' &&
  !node.fenceRequested &&
  state.kind === 'failed' &&
  state.failures.some(({ onFail }) => onFail === 'block');

function holdsInPlace({ pinned = [] }: ClusterModel, { node, recordedAs, state }: Report): boolean {
  if (!isActive(state)) return false;
  if (node.maintenance) return true;
  return contactWith(node) === 'online' && entriesNaming(pinned, recordedAs).some((pin) => pin.node === node.name);
}
