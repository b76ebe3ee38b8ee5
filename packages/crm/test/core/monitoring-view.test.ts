/** Tests the data for monitoring: configured values and node attributes. */
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { withChange } from '../../src/replicated/state/agent-attributes.ts';
import { monitoringView } from '../../src/status/monitoring-view.ts';
import type { StatusInput } from '../../src/status/view-input.ts';
import { document, GROUP, settledState } from './two-nodes.ts';

const CONSTRAINTS = `constraints:
  - { locate: service, prefer: alpha }
  - { locate: service, avoid: beta, score: must }
  - { locate: service, avoid: hours 8-17 }
defaults: { migration-threshold: 3 }
`;

function inputWith(change: Partial<StatusInput> = {}): StatusInput {
  const reading = cachingEnvironment().readDocument(document(CONSTRAINTS), 'test');
  assert(reading.ok, `the configuration is valid: ${JSON.stringify(reading)}`);
  const members = [{ name: 'alpha', id: 1 }];
  const membership = { configuration: { ring: { seq: 64, representative: 1 }, members }, quorum: { quorate: true } };
  return {
    state: settledState(),
    configuration: reading.configuration,
    epochMs: 1_700_000_000_000,
    isCurrent: true,
    membership,
    ...change,
  } as unknown as StatusInput;
}

test('reports the configured scores and thresholds, except scores that depend on a condition', () => {
  const { locations, thresholds, ring } = monitoringView(inputWith());
  expect(locations.map(({ node, score }) => [node, score])).toEqual([
    ['alpha', 50],
    ['beta', -1_000_000],
  ]);
  expect(thresholds).toEqual(GROUP.map((resource) => ({ resource, failures: 3 })));
  expect(ring).toBe('1/64');
});

test('omits private attributes and attributes that do not belong to a node', () => {
  const state = settledState();
  for (const [scope, owner] of [
    ['permanent', 'alpha'],
    ['transient', 'beta'],
    ['private', 'alpha'],
    ['cluster', 'alpha'],
  ] as const) {
    const change = { scope, owner, name: scope, value: 'here', delayMs: 0 };
    state.agentAttributes = withChange(state.agentAttributes, change);
  }
  const { nodes } = monitoringView(inputWith({ state }));
  expect(nodes.map(({ name, isMember, attributes }) => [name, isMember, attributes])).toEqual([
    ['alpha', true, { permanent: 'here' }],
    ['beta', false, { transient: 'here' }],
  ]);
});
