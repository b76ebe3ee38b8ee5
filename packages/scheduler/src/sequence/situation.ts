/** The input of the sequence stage: the results of the stages before it. */

import type { ConstrainedCluster } from '../observe/observe.ts';
import type { Placement } from '../place/placement.ts';

export interface Situation extends ConstrainedCluster {
  readonly placement: Placement;
}
