/**
 * Tests `why` on a Nyx configuration: it names the user who set an override, and refers to constraints by their numbers
 * in the configuration.
 */

import { placedPrimitives } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { type ClusterModel, modelPredictor, placementWords, schedule, whatIf, why, whyNot } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { type OverrideCommand, overridesAfter } from '../../src/replicated/apply/commands/overrides.ts';
import type { ModelInput } from '../../src/replicated/model/whole-model.ts';
import { clusterModel } from '../../src/scheduling/cluster-model.ts';
import { resourceStatuses } from '../../src/status/resource-status.ts';
import { applyRuns, document, settledState } from './two-nodes.ts';

const CONSTRAINTS = `
  site: { agent: "ocf:heartbeat:apache" }
  cache: { agent: "ocf:heartbeat:redis" }
  data: { promotable: {}, primitive: { agent: "ocf:pacemaker:Stateful" } }
constraints:
  - { locate: cache, prefer: alpha }
  - { colocate: [site, cache], with: service }
  - { order: [service, [site, cache]] }
  - { locate: service, avoid: disk = slow, score: must }
`;

/** Returns the cluster after the commands. No resource is running yet. */
function clusterAfter(...commands: readonly OverrideCommand[]): Pick<ModelInput, 'state' | 'configuration'> {
  const reading = cachingEnvironment().readDocument(document(CONSTRAINTS.slice(1)), 'test');
  assert(reading.ok, `the configuration is valid: ${JSON.stringify(reading)}`);
  const { configuration } = reading;
  const state = settledState();
  for (const command of commands) {
    const asked = { by: 'ada', reason: 'new disk', at: '2026-12-21T12:00:00.000Z' };
    const held = overridesAfter(configuration, state, command, asked);
    assert('overrides' in held, `the command is accepted: ${JSON.stringify(held)}`);
    state.committed.overrides = held.overrides;
  }
  return { state, configuration };
}

const NOW = { epochMs: 1_800_000_000_000, quorate: true } as const;
const modelAfter = (...commands: readonly OverrideCommand[]): ClusterModel =>
  clusterModel({ ...clusterAfter(...commands), ...NOW });

const ASKED = 'by ada at 2026-12-21 12:00 UTC ("new disk")';

describe('a command that sets an override', () => {
  const alone = (nodes: readonly string[], resources: readonly string[]): OverrideCommand => ({
    type: 'maintenance',
    begins: true,
    nodes: [...nodes],
    resources: [...resources],
  });

  it.each([
    ['stop', { type: 'stop', resource: 'service' }, `service was stopped ${ASKED}`, 'start service'],
    [
      'maintenance of a resource',
      alone([], ['service']),
      `service was put in maintenance mode ${ASKED}`,
      'maintenance off service',
    ],
    ['maintenance', alone([], []), `the cluster was put in maintenance mode ${ASKED}`, 'maintenance off'],
  ] as const)(
    'is given as the reason, with the command that undoes it, for the resource and its dependents: %s',
    (_, command, reason, end) => {
      const model = modelAfter(command);
      for (const resource of ['service', 'web', 'site']) {
        const { reasons, suggestion } = why(model, resource);
        expect(reasons.at(-1)?.sentence, resource).toBe(reason);
        expect(suggestion?.command, resource).toBe(end);
      }
    },
  );
});

it('the status of a resource in maintenance mode says where it was running and promoted when maintenance began', () => {
  const { state, configuration } = clusterAfter({ type: 'maintenance', begins: true, nodes: [], resources: ['data'] });
  applyRuns(state, { resource: 'data', node: 'alpha' }, [
    ['start', 0, 0],
    ['promote', 0, 0],
  ]);
  applyRuns(state, { resource: 'data', node: 'beta' }, [['start', 0, 0]]);
  const input = { isCurrent: true, state, configuration, epochMs: NOW.epochMs, plan: null, membership: null };
  const statuses = resourceStatuses(input as unknown as Parameters<typeof resourceStatuses>[0]);
  expect(statuses.find(({ id }) => id === 'data')?.why).toContain(
    'it was running on alpha and beta, promoted on alpha',
  );
});

describe('a constraint', () => {
  it('is identified by its number in the configuration, however many resources it names', () => {
    const { locations, colocations, orders } = modelAfter().constraints;
    const numbers = (all: readonly { readonly id: string }[]): readonly string[] => all.map(({ id }) => id);
    expect([numbers(locations), numbers(colocations), numbers(orders)]).toEqual([
      ['1', '4'],
      ['2', '2'],
      ['3', '3'],
    ]);
  });

  it('is removed as a whole by that number', () => {
    const model = modelAfter({ type: 'stop', resource: 'service' });
    expect(whyNot(model, 'cache', 'alpha').reasons[0]?.sentence).toContain('(constraint 2)');
    const { differences } = whatIf(modelPredictor(model), ['remove constraint 2', 'remove constraint 3']);
    expect(differences.map(({ resource }) => resource).toSorted()).toEqual(['cache', 'site']);
  });
});

describe('a resource that is not in its desired state', () => {
  /** `running` maps resources to their nodes. Everywhere else, a probe has found the resource stopped. */
  function modelOf(more: string, running: Readonly<Record<string, readonly string[]>>): ClusterModel {
    const reading = cachingEnvironment().readDocument(document(more), 'test');
    assert(reading.ok, `the configuration is valid: ${JSON.stringify(reading)}`);
    const { configuration } = reading;
    const state = settledState();
    for (const { primitive } of placedPrimitives(configuration)) {
      const { id: resource } = primitive;
      for (const node of ['alpha', 'beta']) {
        applyRuns(state, { resource, node }, [['monitor', 0, running[resource]?.includes(node) ? 0 : 7]]);
      }
    }
    return clusterModel({ state, configuration, ...NOW });
  }
  const AGENT = 'agent: "ocf:pacemaker:Stateful"';
  const BOTH = ['alpha', 'beta'];
  const sentencesOf = (model: ClusterModel, resource: string): string =>
    why(model, resource)
      .reasons.map(({ sentence }) => sentence)
      .join('; ');

  it('stays active on two nodes until an operator intervenes if multiple-active is block', () => {
    const { sentence, reasons, suggestion } = why(
      modelOf(`  one: { ${AGENT}, multiple-active: block }\n`, { one: BOTH }),
      'one',
    );
    expect(sentence).toBe('one runs on alpha and beta, and the cluster will not start or stop it');
    expect(reasons[0]?.sentence).toContain('multiple-active is block');
    expect(suggestion?.command).toBe('cleanup one');
  });

  const CLONE = `{ clone: {}, primitive: { ${AGENT} } }`;
  const STOPPED = `  base: { clone: {}, primitive: { ${AGENT} }, target-role: Stopped }\n`;

  it.each([
    ['a primitive ordered after the clone', `{ ${AGENT} }`, 'order: [base, top]'],
    ['a clone ordered after the clone', CLONE, 'order: [base, top]'],
    ['a clone colocated with the clone', CLONE, 'colocate: top, with: base'],
    [
      'a promotion ordered after the clone',
      `{ promotable: {}, primitive: { ${AGENT} } }`,
      'order: [base, promote top]',
    ],
  ])('is blocked by a stopped clone, according to both status and why: %s', (_, top, constraint) => {
    const model = modelOf(`${STOPPED}  top: ${top}\nconstraints:\n  - { ${constraint} }\n`, {});
    const chain = /constraint 1.*; target-role of base is Stopped$/;
    expect(placementWords(model, schedule(model), 'top')).toMatch(chain);
    expect(sentencesOf(model, 'top')).toMatch(chain);
  });

  it.each([
    [
      'on-fail is stop',
      { operation: 'monitor', intervalMs: 10_000, exitCode: 1 },
      ['alpha'],
      /its monitor operation has on-fail=stop$/,
    ],
    [
      'it is not installed',
      { operation: 'monitor', intervalMs: 0, exitCode: 5, expectedExitCode: 7 },
      BOTH,
      /cannot run on alpha and beta: .* missing or invalid .*exit code 5/,
    ],
  ])('is stopped after a failure, according to both status and why: %s', (_, how, nodes, pattern) => {
    const well = modelOf(`  one: { ${AGENT}, operations: { monitor: { interval: 10s, on-fail: stop } } }\n`, {});
    const failure = { id: 'failure', callId: 2, status: 'done', expectedExitCode: 0, ...how } as const;
    const history = well.history.map((entry) =>
      entry.resource === 'one' && nodes.includes(entry.node) ? { ...entry, operations: [failure] } : entry,
    );
    const model = { ...well, history };
    expect(placementWords(model, schedule(model), 'one')).toMatch(pattern);
    expect(sentencesOf(model, 'one')).toMatch(pattern);
  });

  it('has a reason for a stopped member of its cloned group', () => {
    const group = `{ first: { ${AGENT} }, second: { ${AGENT}, target-role: Stopped } }`;
    const { reasons } = why(modelOf(`  pair: { clone: {}, group: ${group} }\n`, { first: BOTH }), 'pair');
    expect(reasons[0]?.sentence).toContain('target-role');
  });
});
