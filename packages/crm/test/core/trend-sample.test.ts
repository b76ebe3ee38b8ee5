import { expect, test } from 'vitest';
import { countsOf } from '../../src/status/trend-sample.ts';
import { applyRuns, settledState } from './two-nodes.ts';

test('a sample counts each running resource once, and neither failed resources nor nodes in standby', () => {
  const state = settledState();
  state.committed.attributes.beta = { standby: true };
  for (const node of ['alpha', 'beta']) applyRuns(state, { resource: 'web', node }, [['start', 0, 0]]);
  applyRuns(state, { resource: 'address', node: 'alpha' }, [['start', 0, 1]]);
  applyRuns(state, { resource: 'disk', node: 'alpha' }, [['monitor', 0, 7]]);
  expect(countsOf(state, true)).toEqual({ nodesOnline: 1, resourcesStarted: 1, failures: 1 });
  expect(countsOf(state, false)).toEqual({ nodesOnline: 0, resourcesStarted: 0, failures: 1 });
});
