import { readConfiguration } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import type { Ending } from '../effects.ts';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { emptyState } from '../replicated/state/cluster-state.ts';
import type { OperationInFlight } from '../replicated/state/instance.ts';
import { DETECTION_SUSPENDED } from '../replicated/state/instance.ts';
import { LocalServices } from './local-services.ts';

const read = readConfiguration(
  `cluster: site
nodes: { alpha: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
resources: { site: { group: { web: { agent: 'systemd:nginx' }, cache: { agent: 'systemd:redis' } } } }
`,
  'nyx.yaml',
);
const MONITOR = { operationId: '1', resource: 'web', operation: 'monitor', intervalMs: 1000 };
const SUCCESS: Ending = { status: 'done', exitCode: 0, exitReason: '', durationMs: 1 };

it.each([
  ['finds it stopped', { exitCode: 7 }],
  ['times out', { status: 'timed-out' }],
  ['waits for its restart', { detection: DETECTION_SUSPENDED }],
] as const)('does not count a service as running while its monitor %s', (_case, change) => {
  assert(read.ok, 'the configuration is valid');
  const services = new LocalServices();
  services.noteWork({ type: 'schedule', operation: MONITOR as OperationInFlight }, 0);
  const answers = [{}, change, {}].map((each) => {
    const report = { ...MONITOR, ...SUCCESS, expectedExitCode: 0, detection: null, ...each };
    services.noteInput({ type: 'recurring-report', trigger: 'interval', ...report }, 0);
    return services.isRunning(
      { ...read, state: emptyState(), self: 'alpha' },
      { id: 'web', acceptsUnmonitored: true },
      0,
    );
  });
  expect(answers).toEqual([true, false, true]);
});

it.each([
  [[], 'site', false],
  [['cache'], 'site', true],
  [['cache'], 'cache', false],
  [['web', 'cache'], 'site', false],
])('does not wait for the first start of a member of a serving group: added %j, %s', (added, id, expected) => {
  assert(read.ok, 'the configuration is valid');
  const services = new LocalServices();
  services.noteWork({ type: 'schedule', operation: MONITOR as OperationInFlight }, 0);
  const report = { ...MONITOR, ...SUCCESS, expectedExitCode: 0, detection: null };
  services.noteInput({ type: 'recurring-report', trigger: 'interval', ...report }, 0);
  const state = emptyState();
  reportingOf(state).work.added = added;
  expect(services.isRunning({ ...read, state, self: 'alpha' }, { id, acceptsUnmonitored: true }, 0)).toBe(expected);
});
