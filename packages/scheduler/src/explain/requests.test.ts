/**
 * Tests the explanations of operator overrides and their effects on other resources: each names the user, time and
 * reason, and the command that reverts it. Also tests that claims about failover match the plan with the current node
 * down.
 */

import { describe, expect, it } from 'vitest';
import { dummy, member, runningOn, serviceOn, stoppedOn, twoNodes } from '../../test/models.ts';
import {
  type ClusterModel,
  INFINITY,
  type OverrideModel,
  type ResourceHistory,
  schedule,
  why,
  whyNot,
} from '../index.ts';
import { GENERATED } from '../model/generated-constraints.ts';
import { settingsIn } from '../settings/meta-attributes.ts';
import { inject } from '../simulate/inject.ts';
import type { WhyAnswer } from './reasons.ts';

const [HERE, THERE] = ['nyx-primary', 'nyx-secondary'];
const REQUESTER = { at: '2026-12-21T12:00:00.000Z', by: 'root', reason: 'upgrade' } as const;
const WORDS = 'by root at 2026-12-21 12:00 UTC ("upgrade")';

const override = (kind: OverrideModel['kind'], resource: string | null, node: string | null = null): OverrideModel => ({
  kind,
  resource,
  node,
  ...REQUESTER,
});

const promotedOn = (node: string, resource: string): ResourceHistory => {
  const { operations } = runningOn(node, resource);
  const promoted = operations.slice(1, 2).map((start) => ({ ...start, id: 'p', operation: 'promote', callId: 3 }));
  return { node, resource, operations: [...operations.slice(0, 2), ...promoted] };
};

const RUNNING = [promotedOn(HERE, 'data'), runningOn(THERE, 'data'), ...serviceOn(HERE)];
const RESTING = RUNNING.map(({ node, resource }) => stoppedOn(node, resource));

/**
 * Returns a cluster whose service is colocated with the promoted instance of the clone `data`, which has the given meta
 * attributes.
 */
function withData(meta: Readonly<Record<string, string>>, overrides: Partial<ClusterModel> = {}): ClusterModel {
  const { resources, constraints } = twoNodes();
  const nodes = [member(HERE, '1'), member(THERE, '2')];
  return twoNodes({
    nodes: nodes.map((node) => ({ ...node, transientAttributes: { 'master-data': '10' } })),
    resources: [
      { kind: 'clone', id: 'data', settings: { promotable: true, ...settingsIn(meta) }, child: dummy('data') },
      ...resources,
    ],
    constraints: {
      ...constraints,
      colocations: [{ id: '1', dependent: 'nyx-service', primary: 'data', primaryRole: 'Promoted', score: INFINITY }],
    },
    history: RUNNING,
    overrides: [],
    ...overrides,
  });
}

const sentencesOf = ({ sentence, reasons }: Pick<WhyAnswer, 'sentence' | 'reasons'>): readonly string[] => [
  sentence,
  ...reasons.map((reason) => reason.sentence),
];

describe('an operator override or request', () => {
  const stopped = withData({ 'target-role': 'Stopped' }, { history: RESTING, overrides: [override('stop', 'data')] });
  const alone = withData({ maintenance: 'true' }, { overrides: [override('maintenance', 'data')] });
  const { options } = twoNodes();

  it.each([
    ['a stop', stopped, 'data', `data was stopped ${WORDS}`, 'start data'],
    ['a stop of a dependency', stopped, 'res_ip', `data was stopped ${WORDS}`, 'start data'],
    ['resource maintenance mode', alone, 'data', `data was put in maintenance mode ${WORDS}`, 'maintenance off data'],
    [
      'maintenance mode of a dependency',
      alone,
      'nyx-service',
      `data was put in maintenance mode ${WORDS}`,
      'maintenance off data',
    ],
    [
      'node maintenance mode',
      {
        ...inject(withData({}), [{ kind: 'node', node: THERE, state: 'maintenance' }]),
        overrides: [override('maintenance', null, THERE)],
      },
      'nyx-service',
      `${THERE} was put in maintenance mode ${WORDS}`,
      `maintenance off ${THERE}`,
    ],
    [
      'cluster maintenance mode',
      withData({}, { options: { ...options, maintenanceMode: true }, overrides: [override('maintenance', null)] }),
      'nyx-service',
      `the cluster was put in maintenance mode ${WORDS}`,
      'maintenance off',
    ],
  ])(
    'is reported with user, time, reason and the command that reverts it: %s',
    (_, model, resource, reason, command) => {
      const answer = why(model, resource);
      expect(answer.reasons.at(-1)?.sentence).toBe(reason);
      expect(answer.suggestion?.command).toBe(command);
    },
  );

  it('reports the state of resources on an unreachable node as uncertain', () => {
    const model = withData(
      {},
      { options: { ...options, maintenanceMode: true }, overrides: [override('maintenance', null)] },
    );
    const nodes = model.nodes.map((node) => (node.name === HERE ? { ...node, presence: 'lost' as const } : node));
    const dc = THERE;
    expect(why({ ...model, nodes, dc }, 'nyx-service').sentence).toBe(
      `nyx-service may be running on ${HERE}, which is unreachable, and the cluster will not start or stop it`,
    );
    expect(why({ ...model, nodes, dc }, 'data').sentence).toBe(
      `data runs on ${THERE}, and may be promoted on ${HERE}, which is unreachable, and the cluster will not start or stop it`,
    );
  });

  it('is distinguished from a configured setting, which a different command reverts', () => {
    const answer = why(withData({ 'target-role': 'Stopped' }, { history: RESTING }), 'nyx-service');
    expect(answer.reasons.at(-1)?.sentence).toBe('target-role of data is Stopped');
    expect(answer.suggestion?.command).toBe('resource unset data target-role');
    expect(why(withData({ 'is-managed': 'false' }), 'data').suggestion?.command).toBe('resource unset data is-managed');
  });

  it('is reported as a restart while the restart is in progress', () => {
    const answer = why(withData({ 'target-role': 'Stopped' }, { history: RESTING, restarting: ['data'] }), 'data');
    expect(sentencesOf(answer)).toContain('data is being restarted and will start again after it has stopped');
  });

  it('names the only node that has up-to-date data', () => {
    const condition = { kind: 'attribute', attribute: '#uname', comparison: 'ne', value: HERE } as const;
    const model = withData({}, { overrides: [override('promotion', 'data', HERE)] });
    const claim = {
      id: 'x',
      resource: 'data',
      role: 'Promoted',
      rules: [{ id: 'x', score: -INFINITY, condition }],
    } as const;
    const answer = why({ ...model, constraints: { ...model.constraints, locations: [claim] } }, 'nyx-service');
    expect(answer.reasons.at(-1)?.sentence).toBe(
      `only ${HERE} has had up-to-date data for data since 2026-12-21 12:00 UTC; the other nodes are outdated`,
    );
  });

  it('suggests a cleanup for a ban made with crm_resource', () => {
    const { constraints } = twoNodes();
    const ban = { ...GENERATED.ban('nyx-service'), resource: 'nyx-service', node: THERE, score: -INFINITY };
    const model = withData({}, { constraints: { ...constraints, locations: [ban] } });
    const { reasons, suggestion } = whyNot(model, 'nyx-service', THERE);
    expect(reasons[0]?.sentence).toContain(`nyx-service was banned from ${THERE} with crm_resource --ban`);
    expect(suggestion?.command).toBe('cleanup nyx-service');
  });
});

describe('the ability of a service to fail over', () => {
  const ordered = (model: ClusterModel): ClusterModel => {
    const [first, then] = ['data', 'nyx-service'];
    const order = { id: '2', first, firstAction: 'promote', then, thenAction: 'start', kind: 'mandatory' } as const;
    return { ...model, constraints: { ...model.constraints, colocations: [], orders: [order] } };
  };

  it.each([
    ['the cluster is healthy', withData({}), true],
    ['it is colocated with an unmanaged resource', withData({ maintenance: 'true' }), false],
    ['it is ordered after an unmanaged resource', ordered(withData({ maintenance: 'true' })), false],
    ['it is ordered after a resource that can run on any node', ordered(withData({})), true],
  ])('matches the plan with its node down: %s', (_, model, isTakenOver) => {
    const { sentence, reasons } = why(model, 'nyx-service');
    expect(sentence).toBe(
      `nyx-service runs on ${HERE}, ` +
        `and ${isTakenOver ? `its constraints allow a failover to ${THERE}` : 'cannot fail over to any other node'}`,
    );
    expect(reasons.length > 0).toBe(!isTakenOver);
    const without = schedule(inject(model, [{ kind: 'node', node: HERE, state: 'down' }]));
    const starts = without.summary.filter(({ resource, toNode }) => resource === 'res_ip' && toNode === THERE);
    expect(starts.some(({ blocked }) => !blocked)).toBe(isTakenOver);
  });

  it('is confirmed by why-not if the service only follows another resource', () => {
    expect(whyNot(withData({}), 'nyx-service', THERE).sentence).toBe(
      `nyx-service could run on ${THERE}, but it runs on ${HERE}`,
    );
  });
});

it('reports promotion scores that equal the sum of their parts, and marks the promoted node as chosen', () => {
  const { promotions } = whyNot(withData({}), 'data', THERE, 'Promoted');
  expect(promotions.map(({ node, verdict }) => [node, verdict])).toEqual([
    [HERE, 'chosen'],
    [THERE, 'possible'],
  ]);
  for (const { score, parts } of promotions) {
    expect(parts.reduce((sum, part) => sum + part.score, 0)).toBe(score);
    expect(new Set(parts.map(({ sentence }) => sentence)).size).toBe(parts.length);
  }
});
