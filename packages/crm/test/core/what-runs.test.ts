/**
 * Status, simulation, the scheduler and the safety checks agree on where a resource runs, for any operation history.
 */
import { assert } from '@nyx/foundation';
import { hasSurelyStopped, resourceActivity, schedule } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import type { ClusterState } from '../../src/replicated/state/cluster-state.ts';
import { clusterModel } from '../../src/scheduling/cluster-model.ts';
import { resourceStatuses } from '../../src/status/resource-status.ts';
import { applyRuns, document, type Run, settledState } from './two-nodes.ts';

const NOW_MS = 1_700_000_000_000;

/**
 * The results that the controller can record, as operation, interval and exit code. Exit code 124 stands for a timeout.
 */
const PROBES = [0, 1, 5, 7, 124].map((exitCode) => ['monitor', 0, exitCode] as const);
const LATER = (['start', 'stop'] as const)
  .flatMap((operation) => [0, 1, 124].map((exitCode) => [operation, 0, exitCode] as const))
  .concat([0, 1, 7].map((exitCode) => ['monitor', 10_000, exitCode] as never));

/** Returns every history that consists of a probe and up to `length` later operations. */
function shortHistories(length: number): readonly (readonly Run[])[] {
  const histories: (readonly Run[])[] = PROBES.map((probe) => [probe]);
  for (const history of histories) {
    if (history.length <= length) histories.push(...LATER.map((run) => [...history, run]));
  }
  return histories;
}

/** Returns the state of a settled cluster in which web has the history `runs` on alpha and was only probed on beta. */
function stateAfter(runs: readonly Run[], managed: boolean): ClusterState {
  const state = settledState();
  const options = { clusterMs: NOW_MS, blame: managed ? 'counted' : 'listed' } as const;
  applyRuns(state, { resource: 'web', node: 'alpha' }, runs, options);
  applyRuns(state, { resource: 'web', node: 'beta' }, [['monitor', 0, 7]], options);
  return state;
}

const environment = cachingEnvironment();

function configurationWith(settings: string) {
  const text = document().replace(
    /resources:[\s\S]*$/,
    `resources:\n  web: { agent: "ocf:heartbeat:nginx", ${settings} }\n`,
  );
  const reading = environment.readDocument(text, 'test');
  assert(reading.ok, `the configuration is valid: ${JSON.stringify(reading)}`);
  return reading.configuration;
}

describe('the operation history', () => {
  const monitored = (onFail: string): string => `operations: { monitor: { interval: 10s, on-fail: ${onFail} } }`;

  it.each([
    ['restart', monitored('restart'), true],
    ['ignore', monitored('ignore'), true],
    ['block', monitored('block'), true],
    ['failures that expire', 'failure-timeout: 1s', true],
    ['unmanaged', 'is-managed: false', false],
  ])(
    'gives status, simulation and scheduler the same result, and the safety check never contradicts it: %s',
    (_, settings, managed) => {
      const configuration = configurationWith(settings);
      const histories = shortHistories(2);
      expect(histories.length).toBeGreaterThan(223);
      for (const runs of histories) {
        const state = stateAfter(runs, managed);
        state.clusterMs = NOW_MS + 2000;
        const model = clusterModel({ state, configuration, epochMs: NOW_MS + 2000, quorate: true });
        const plan = schedule(model);
        const label = runs.map((run) => run.join(' ')).join(', ');
        const [status] = resourceStatuses({
          isCurrent: true,
          state,
          configuration,
          epochMs: NOW_MS + 2000,
          plan,
          membership: null,
        } as unknown as Parameters<typeof resourceStatuses>[0]);
        const [simulated] = resourceActivity(model);
        assert(status !== undefined && simulated !== undefined, 'web is in the status and the simulation');
        const planned = plan.assignment.resources[0];
        expect(status.activeOn, label).toEqual(planned?.currentNodes);
        expect(status.activeOn, label).toEqual(simulated.activeOn);
        expect(status.state === 'stopped' || status.state === 'blocked', label).toBe(simulated.role === 'Stopped');
        if (simulated.failure && !simulated.failure.ignored) expect(status.state, label).toBe('failed');
        for (const { node, history, state: instanceState } of state.instances) {
          if (hasSurelyStopped(history))
            expect([instanceState, status.activeOn.includes(node)], label).toEqual(['stopped', false]);
        }
      }
    },
  );
});
