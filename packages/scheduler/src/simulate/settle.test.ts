/** Tests that carrying out a plan in a simulation keeps what the history has shown. */
import { expect, it } from 'vitest';
import { dummy, runningOn, stoppedOn, twoNodes } from '../../test/models.ts';
import { DEFAULT_OPTIONS } from '../model/options.ts';
import { schedule } from '../schedule.ts';
import { settle } from './settle.ts';

it('a crashed resource stays stopped when maintenance mode cancels its monitor', () => {
  const { operations, ...running } = runningOn('nyx-primary', 'web');
  const crashes = operations
    .filter(({ intervalMs }) => intervalMs > 0)
    .map((monitor) => ({ ...monitor, id: 'web_last_failure_0', callId: 9, exitCode: 7 }));
  const { model, rounds } = settle(
    twoNodes({
      options: { ...DEFAULT_OPTIONS, maintenanceMode: true },
      resources: [dummy('web')],
      history: [{ ...running, operations: [...operations, ...crashes] }, stoppedOn('nyx-secondary', 'web')],
    }),
  );
  expect(rounds).toHaveLength(1);
  expect(schedule(model).assignment.resources).toMatchObject([{ currentRole: 'Stopped' }]);
});
