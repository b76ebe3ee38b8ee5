/** Where each slot should be when the cluster has settled. It says nothing about whether or how the slot can get there. */

import type { PlanReason } from '../model/plan-reason.ts';
import type { ActiveRole } from '../observe/observation.ts';
import type { Candidate } from '../plan/comparison.ts';

/** One target for each slot, by its ID. */
export type Placement = ReadonlyMap<string, Target>;

export type Target =
  | { readonly role: ActiveRole; readonly node: string }
  /** `reason` is `null` if the slot is stopped on request. */
  | { readonly role: 'Stopped'; readonly node: null; readonly reason: PlanReason | null };

/** A target with the comparison that has led to it. */
export type ExplainedTarget = Target & {
  /** One for each node, in the order of their names. Empty for a removed slot. */
  readonly candidates: readonly Candidate[];
  /** How the slot's node fared in the comparison for the promotion. `null` unless it is a placed instance of a promotable clone. */
  readonly promotion: Candidate | null;
};
