/** On the DC, compares the acknowledgments with the verdict (decision 0078). */
import type { HealthProblem } from '@nyx/contract';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { isRestartedByHost } from '../../replicated/state/instance-queries.ts';
import type { RecordedGap } from '../../reporting/service-events.ts';

/** A restart of a manager or of a resource hides some problems for a moment, although their causes last. */
const isInFlux = ({ settled, nodes, instances }: ClusterState): boolean =>
  !settled ||
  instances.some(isRestartedByHost) ||
  nodes.some(({ condition }) => ['joining', 'manager-gone', 'pending', 'leaving'].includes(condition));

/** An exception in the core freezes the cluster. A bug in the verdict must not, and a status request logs it. */
function problemsOrNull(problemsNow: () => readonly HealthProblem[]): readonly HealthProblem[] | null {
  try {
    return problemsNow();
  } catch {
    return null;
  }
}

export class AcknowledgmentReview {
  #isDue = false;
  /** The takeover gaps as JSON, if all of them were acknowledged at the last review. */
  #acknowledgedGaps: string | null = null;

  /** A verdict is too expensive for every plan of a failover, so a review runs only on request. */
  request(): void {
    this.#isDue = true;
  }

  /** If a review is due, returns the ids of the acknowledgments whose problems have ended. */
  review(state: ClusterState, problemsNow: () => readonly HealthProblem[]): readonly string[] {
    const isDue = this.#isDue && !isInFlux(state);
    this.#isDue = false;
    if (!isDue) return [];
    const known = state.alerting.acknowledgments;
    const problems = known.length === 0 ? [] : problemsOrNull(problemsNow);
    if (problems === null) return [];
    const gaps = problems.filter((problem) => problem.state === 'no-redundancy');
    const isCovered = gaps.length > 0 && gaps.every(({ acknowledgment }) => acknowledgment !== null);
    this.#acknowledgedGaps = isCovered ? JSON.stringify(state.alerting.takeoverGaps) : null;
    const current = new Set(problems.flatMap(({ id, acknowledgment }) => (acknowledgment ? id : [])));
    return known.map(({ id }) => id).filter((id) => !current.has(id));
  }

  /** Acknowledged gaps are no incident. An incident that stayed open for them would hide the next loss of redundancy. */
  covers(gaps: readonly RecordedGap[] | null): boolean {
    return gaps !== null && gaps.length > 0 && JSON.stringify(gaps) === this.#acknowledgedGaps;
  }
}
