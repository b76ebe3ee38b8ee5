/** The API client reads the status of a daemon that has not been upgraded yet. */
import { expect, it } from 'vitest';
import { withCurrentNames } from '../src/client/older-status.ts';
import { healthyStatus } from './statuses.ts';

it('converts the field names of an older daemon, and leaves a current status unchanged', () => {
  const test = { node: 'nyx-primary', at: '2026-01-01T00:00:00.000Z' };
  const current = healthyStatus({
    overrides: [{ kind: 'stop', node: null, resource: 'web', at: test.at, by: 'root', reason: '' }],
    lastFailoverTest: { ...test, downtimeMs: 1200, rejoined: true },
  });
  const { manager, nodes, overrides, replicas, lastFailoverTest: _, ...rest } = current;
  const converted = withCurrentNames({
    ...rest,
    manager: { ...manager, state: 'in-charge' },
    nodes: nodes.map(({ pending, ...node }) => ({ ...node, awaiting: pending })),
    holds: overrides,
    copies: replicas,
    lastRehearsal: { ...test, awayMs: 1200, isBack: true },
  });
  expect(converted).toEqual(current);
  expect(withCurrentNames(current)).toBe(current);
});

it('reports the health as unknown if the daemon computes no verdict', () => {
  const { verdict: _, services: __, ...older } = healthyStatus();
  expect(withCurrentNames(older)).toMatchObject({ ...older, verdict: { severity: 'unknown' }, services: [] });
});
