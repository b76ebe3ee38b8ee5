/** The input of the sequence stage: the results of the stages before it. */

import type { Slot } from '../compile/slot.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { Observation } from '../observe/observation.ts';
import type { Placement } from '../place/placement.ts';

export interface Situation {
  readonly model: ClusterModel;
  /** In configuration order. The members of a group, and the slots of a clone instance, are adjacent. Removed slots come last. */
  readonly slots: readonly Slot[];
  readonly observation: Observation;
  readonly placement: Placement;
}
