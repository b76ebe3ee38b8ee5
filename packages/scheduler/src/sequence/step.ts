/** The unit of a plan. `actions.ts` adds the parameters and settings that make a step an action of the graph. */

import type { Slot } from '../compile/slot.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { ActionKind, GraphAction } from '../plan/schedule.ts';

export interface Step {
  readonly kind: ActionKind;
  /** `null` for a step of a node, and for a barrier. */
  readonly slot: Slot | null;
  readonly node: string | null;
  /**
   * - `planned`: the step begins when the steps before it have succeeded.
   * - `in-flight`: the step has begun, so it waits for nothing.
   * - `implied`: the step needs no work. The loss or the fencing of its node has the same effect.
   */
  readonly state: 'planned' | 'in-flight' | 'implied';
  readonly reason: PlanReason | null;
  /** The name of the operation, if the kind does not determine it. */
  readonly operation?: string;
  readonly intervalMs?: number;
  /** Defaults to 0. */
  readonly expectedExitCode?: number;
  readonly migration?: { readonly source: string; readonly target: string };
  readonly notify?: NonNullable<GraphAction['notify']>;
}

export interface SlotStep extends Step {
  readonly slot: Slot;
  readonly node: string;
}

/** The steps that change the role of a slot, in the order in which they run. */
export const ROLE_CHANGES = ['demote', 'stop', 'start', 'promote'] as const;

export const planned = (kind: ActionKind, slot: Slot, node: string, reason: PlanReason | null = null): SlotStep => ({
  kind,
  slot,
  node,
  state: 'planned',
  reason,
});

/** Returns the node that the step concerns. For both halves of a live migration, that is the target. */
export const placeOf = ({ node, migration }: SlotStep): string => migration?.target ?? node;

export const isPlanned = ({ state }: Step): boolean => state === 'planned';

export const isInFlight = ({ state }: Step): boolean => state === 'in-flight';

export const ofKind = <Each extends Step>(steps: readonly Each[], ...kinds: readonly ActionKind[]): readonly Each[] =>
  steps.length === 0 ? steps : steps.filter(({ kind }) => kinds.includes(kind));

export const onNode = <Each extends { readonly node: string | null }>(
  items: readonly Each[],
  node: string | null,
): readonly Each[] => (items.length === 0 ? items : items.filter((each) => each.node === node));
