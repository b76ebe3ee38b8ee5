import { readConfiguration } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import type { Ending } from '../effects.ts';
import type { OperationInFlight } from '../replicated/state/instance.ts';
import { DETECTION_SUSPENDED } from '../replicated/state/instance.ts';
import { LocalServices } from './local-services.ts';

const read = readConfiguration(
  `cluster: site
nodes: { alpha: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
resources: { web: { agent: 'systemd:nginx' } }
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
    return services.isRunning(read.configuration, { id: 'web', acceptsUnmonitored: true }, 0);
  });
  expect(answers).toEqual([true, false, true]);
});
