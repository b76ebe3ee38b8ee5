/** What the files that order the steps share. */

import type { Slot } from '../compile/slot.ts';
import type { SlotPlans } from './prerequisite.ts';
import type { Situation } from './situation.ts';
import { entryOf, isListed } from './slot-state.ts';
import { isInFlight, type SlotStep, type Step } from './step.ts';
import type { Waits } from './waits.ts';

export interface Ordering extends Situation {
  readonly plans: SlotPlans;
  readonly fencings: readonly Step[];
  readonly waits: Waits;
}

/** Returns the probes of the slots. A probe whose agent cannot be launched would be awaited forever, so it is left out. */
export const probesOf = ({ model, plans }: Ordering, slots: readonly Slot[]): readonly SlotStep[] =>
  [...new Set(slots.flatMap((slot) => entryOf(plans, slot).state.probes))].filter(
    (probe) => isInFlight(probe) || !isListed(model.unlaunchable, probe.slot, probe.node),
  );
