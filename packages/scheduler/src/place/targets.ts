/** Reads the target and the comparison of each slot from the choices. */

import type { Slot } from '../compile/slot.ts';
import type { Observation, ObservedSlot } from '../observe/observation.ts';
import type { Candidate } from '../plan/comparison.ts';
import type { Choice } from './candidates.ts';
import { type Context, promotableOn } from './fit.ts';
import type { Placeable, Unit } from './placeable.ts';
import type { ExplainedTarget, Target } from './placement.ts';
import { isFixed, observedSlot } from './resource-placeables.ts';

type Choices = ReadonlyMap<Unit, Choice>;

/** What was decided for a slot. `node` is `null` if it does not run. */
interface Decided extends Pick<ExplainedTarget, 'candidates' | 'promotion'> {
  readonly node: string | null;
  readonly isPromoted: boolean;
}

const UNDECIDED: Decided = { node: null, isPromoted: false, candidates: [], promotion: null };

export function targetsOf(
  context: Context,
  choices: Choices,
  slots: readonly Slot[],
  observation: Observation,
): ReadonlyMap<string, ExplainedTarget> {
  const promotions = new Map(context.placeables.flatMap((placeable) => promotionsIn(context, choices, placeable)));
  const decided = new Map<string, Decided>();
  for (const { units, promotes } of context.placeables) {
    for (const unit of promotes ? [] : units) {
      const { chosen = null, candidates = [] } = choices.get(unit) ?? {};
      const { isPromoted, promotion } = promotions.get(unit) ?? UNDECIDED;
      candidates.forEach((own, member) => {
        const node = chosen && member < chosen.running ? chosen.node.name : null;
        decided.set(unit.members[member]?.id ?? '', { node, isPromoted, candidates: own, promotion });
      });
    }
  }
  const targets = new Map<string, ExplainedTarget>();
  for (const slot of slots) {
    const own = decided.get(slot.id) ?? UNDECIDED;
    const observed = observedSlot(observation, slot);
    const target = isFixed(observed) ? presentTarget(slot, observed, own) : managedTarget(slot, own);
    targets.set(slot.id, { ...target, candidates: own.candidates, promotion: own.promotion });
  }
  return targets;
}

/** Gives the promotions on each node to its best instances. Each other instance gets the comparison that its node lost last. */
function promotionsIn(
  context: Context,
  choices: Choices,
  { units, promotes }: Placeable,
): readonly (readonly [Unit, Pick<Decided, 'isPromoted' | 'promotion'>])[] {
  if (!promotes) return [];
  const comparisons = units.flatMap((unit) => {
    const choice = choices.get(unit);
    return choice ? { node: choice.chosen?.node, candidates: choice.candidates[0] ?? [] } : [];
  });
  return context.nodes.flatMap((node) => {
    const won = comparisons.filter((each) => each.node === node);
    const complete = promotableOn(context, promotes, node).map(({ instance }) => instance);
    return [...new Set([...complete, ...context.allocation.unitsOn(promotes.clone, node)])].map((instance, index) => {
      const own = index < complete.length ? won[index] : undefined;
      const promotion: Candidate | null = (own ?? comparisons.at(-1))?.candidates[node.index] ?? null;
      return [instance, { isPromoted: own !== undefined, promotion }] as const;
    });
  });
}

function managedTarget({ isRemoved, targetRole, instance }: Slot, { node, isPromoted }: Decided): Target {
  if (node !== null) {
    return { role: !instance?.clone.isPromotable ? 'Started' : isPromoted ? 'Promoted' : 'Unpromoted', node };
  }
  if (isRemoved) return { role: 'Stopped', node, reason: { code: 'removed' } };
  return { role: 'Stopped', node, reason: targetRole === 'Stopped' ? null : { code: 'no-node' } };
}

/** A slot that the cluster does not control stays where and what it is. */
function presentTarget({ instance }: Slot, { copies }: ObservedSlot, { node }: Decided): Target {
  const copy = copies.find((each) => each.node === node) ?? copies[0];
  if (!copy) return { role: 'Stopped', node: null, reason: { code: 'unmanaged' } };
  if (!instance?.clone.isPromotable) return { role: 'Started', node: copy.node };
  return { role: copy.role === 'Promoted' ? 'Promoted' : 'Unpromoted', node: copy.node };
}
