/** Where each slot should be when the cluster has settled. It says nothing about whether or how the slot can get there. */

import type { PlanReason } from '../model/plan-reason.ts';
import type { ActiveRole } from '../observe/observation.ts';

/** One target for each slot, by its ID. */
export type Placement = ReadonlyMap<string, Target>;

export type Target =
  | { readonly role: ActiveRole; readonly node: string }
  /** `reason` is `null` if the slot is stopped on request. */
  | { readonly role: 'Stopped'; readonly node: null; readonly reason: PlanReason | null };
