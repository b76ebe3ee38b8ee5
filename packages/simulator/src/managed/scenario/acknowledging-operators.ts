/** Operators who try to acknowledge any problem that they see, including those that must be refused. */
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';

export const acknowledgingOperators = (cluster: ManagedCluster, random: SeededRandom): ManagedChecker => ({
  property: 'operators acknowledge problems',
  evaluations: 0,
  onStatuses(statuses) {
    if (statuses.size === 0) return;
    const [host, { verdict }] = random.pick([...statuses]);
    for (const { id, summary, acknowledgment } of verdict.problems) {
      if (!random.chance(acknowledgment ? 0.01 : 0.25)) continue;
      cluster.ask(host, acknowledgment ? { type: 'unacknowledge', id } : { type: 'acknowledge', id, summary }, 'known');
    }
  },
});
