/**
 * Decides how much of a group a colocated resource needs. Normally that is all of it. But if a member waits for that resource, the
 * loss of a later member would come back through the resource, and stop the earlier ones.
 */

import type { ClusterModel } from '../model/cluster-model.ts';
import { INFINITY } from '../model/score.ts';
import type { Referent } from './referents.ts';

/** For each stage, the stages that one of its members cannot run without. */
export type Waits = ReadonlyMap<string, readonly { readonly member: number; readonly awaited: string }[]>;

/** Names the start or the promotion of a top-level resource. */
export const stageOf = ({ top }: Referent, isPromotion: boolean): string =>
  isPromotion ? `promote ${top.id}` : top.id;

/** Reads the mandatory orders and colocations. */
export function waitsOf({ constraints, resources }: ClusterModel, referents: ReadonlyMap<string, Referent>): Waits {
  const wait = (then: string, promotesThen: boolean, first: string, promotesFirst: boolean) => {
    const [waiting, awaited] = [referents.get(then), referents.get(first)];
    if (!waiting || !awaited) return [];
    return { stage: stageOf(waiting, promotesThen), member: waiting.first, awaited: stageOf(awaited, promotesFirst) };
  };
  const isUp = (action: string): boolean => action === 'start' || action === 'promote';
  const all = [
    ...resources.flatMap(({ kind, id }) => (kind === 'clone' ? wait(id, true, id, false) : [])),
    ...constraints.colocations.flatMap(({ score, dependent, dependentRole, primary, primaryRole }) =>
      score >= INFINITY ? wait(dependent, dependentRole === 'Promoted', primary, primaryRole === 'Promoted') : [],
    ),
    ...constraints.orders.flatMap((order) =>
      order.kind === 'mandatory' && !('sets' in order) && isUp(order.firstAction) && isUp(order.thenAction)
        ? wait(order.then, order.thenAction === 'promote', order.first, order.firstAction === 'promote')
        : [],
    ),
  ];
  return Map.groupBy(all, ({ stage }) => stage);
}

/** Returns the position of the last member of `primary` that the stage `dependent` needs: the first one that waits for it, if any. */
export function lastNeeded(waits: Waits, primary: Referent, dependent: string): number {
  const group = stageOf(primary, false);
  const earlier = (waits.get(group) ?? []).filter(({ member }) => member < primary.last);
  const seen = new Set([group]);
  for (const { member, awaited } of earlier.toSorted((left, right) => left.member - right.member)) {
    const open = [awaited];
    for (const stage of open) {
      if (stage === dependent) return member;
      if (!seen.has(stage)) for (const next of waits.get(stage) ?? []) open.push(next.awaited);
      seen.add(stage);
    }
  }
  return primary.last;
}
