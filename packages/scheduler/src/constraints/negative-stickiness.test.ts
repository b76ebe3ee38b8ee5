/** Tests that negative stickiness does not move a resource. */
import { expect, it } from 'vitest';
import { dummy, runningOn, stoppedOn, twoNodes } from '../../test/models.ts';
import { schedule } from '../schedule.ts';

it('treats negative stickiness as zero', () => {
  const model = twoNodes({
    resources: [dummy('web', { 'resource-stickiness': '-100' })],
    history: [runningOn('nyx-primary', 'web'), stoppedOn('nyx-secondary', 'web')],
  });
  const { summary, assignment } = schedule(model);
  expect(summary).toEqual([]);
  expect(assignment.resources[0]?.candidates.map(({ score }) => score)).toEqual([0, 0]);
});
