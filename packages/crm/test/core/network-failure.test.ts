/** Resource failures during a network failure of a node are cleared when its network recovers. */
import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { applyObserved } from '../../src/replicated/apply/nodes/observations.ts';
import type { Observed } from '../../src/replicated/messages/messages.ts';
import { Replica } from '../../src/replicated/replica.ts';
import { listFailures } from '../../src/replicated/state/failures.ts';
import { applyRuns, document, settledState, TWO_NODES } from './two-nodes.ts';

const BROKEN_MS = 1_700_000_000_000;

it.each([
  ['is cleared if it happened during the network failure', 'alpha', BROKEN_MS + 100, []],
  ['is cleared if it happened just before the network failure was detected', 'alpha', BROKEN_MS - 100, []],
  ['is kept if it happened long before the network failure', 'alpha', BROKEN_MS - 60_000, ['web']],
  ['is kept if it happened on another node', 'beta', BROKEN_MS + 100, ['web']],
])('a resource failure %s', (_, node, failedMs, left) => {
  const environment = cachingEnvironment();
  const reading = environment.readDocument(document(), 'nyx.yaml');
  assert(reading.ok, 'the configuration is valid');
  const roster = TWO_NODES.map((each) => ({ ...each, votes: 1 }));
  const file = { path: 'nyx.yaml', digest: null, document: null };
  const self = {
    ...TWO_NODES[0],
    boot: 'first',
    roster,
    file,
    shared: {},
    twoNode: true,
    ringPort: 290,
    waitForAll: false,
  };
  const replica = new Replica(self, environment, settledState());
  replica.configuration = reading.configuration;
  const reportNetwork = (networkFailure: string | null, clusterMs: number): void => {
    const observed: Observed = { type: 'observed', links: [], quorum: null, absent: [], silentMs: {}, networkFailure };
    replica.state.clusterMs = clusterMs;
    applyObserved(replica.context({ name: 'alpha', epochMs: 0 }), observed);
  };
  reportNetwork('enp2s0 is switched off', BROKEN_MS);
  applyRuns(replica.state, { resource: 'web', node }, [['start', 0, 1]], { clusterMs: failedMs });
  reportNetwork(null, BROKEN_MS + 10_000);
  expect(listFailures(replica.state).map(({ resource }) => resource)).toEqual(left);
});
