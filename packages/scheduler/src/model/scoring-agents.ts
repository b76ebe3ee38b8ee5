/** Recognizes the agents that are known to set promotion scores: DRBD's, and those of the databases in the recipes. */

import type { CloneModel } from './resource.ts';
import { primitivesIn } from './resource-tree.ts';

const SCORING_TYPES: readonly string[] = ['drbd', 'pgsql', 'pgsqlms', 'mariadb', 'mysql', 'redis'];

/** True if the clone has such an agent. The lack of a score then says that an instance's data may be outdated. */
export const setsPromotionScores = (clone: CloneModel): boolean =>
  primitivesIn(clone).some(({ agent }) => SCORING_TYPES.includes(agent.type));
