import { expect, it } from 'vitest';
import { emptyState } from '../../replicated/state/cluster-state.ts';
import { AcknowledgmentReview } from './acknowledgment-review.ts';

it('keeps an acknowledgment while the verdict fails, and ends it once its problem is known to be gone', () => {
  const state = { ...emptyState(), settled: true };
  state.alerting.acknowledgments = [{ id: 'link-1', summary: '', by: 'alice', reason: 'new cable', at: '', seq: 0 }];
  const review = new AcknowledgmentReview();
  review.request();
  expect(review.review(state, () => JSON.parse(''))).toEqual([]);
  review.request();
  expect(review.review(state, () => [])).toEqual(['link-1']);
});
