/** Applies the acknowledgments of problems (decision 0078). */
import type { ClusterState } from '../state/cluster-state.ts';
import type { StoredAcknowledgment } from '../state/incidents.ts';
import { featureLevelRefusal } from '../sync/feature-level.ts';

/** Acknowledgments have no effect after a downgrade of any node, because that node could not end them. */
export const acknowledgmentsIn = (state: ClusterState): readonly StoredAcknowledgment[] =>
  featureLevelRefusal(state, 5) === null ? (state.alerting.acknowledgments ?? []) : [];
