/**
 * Tests the explanations of operator overrides and their effects on other resources: each names the user, time and
 * reason, and the command that reverts it. Also tests that claims about failover match the plan with the current node
 * down.
 */
import { describe, expect, it } from 'vitest';
import { dummy, member, runningOn, serviceOn, stoppedOn, twoNodes } from '../../test/models.ts';
import { type ClusterModel, type HoldModel, INFINITY, type ResourceHistory, schedule, why, whyNot } from '../index.ts';
import { inject } from '../simulate/inject.ts';
import type { WhyAnswer } from './reasons.ts';

const [HERE, THERE] = ['nyx-primary', 'nyx-secondary'];
const ASKED = { at: '2026-12-21T12:00:00.000Z', by: 'root', reason: 'upgrade' } as const;
const WORDS = 'by root at 2026-12-21 12:00 UTC ("upgrade")';

const hold = (kind: HoldModel['kind'], resource: string | null, node: string | null = null): HoldModel => ({
  kind,
  resource,
  node,
  ...ASKED,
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
      { kind: 'clone', id: 'data', meta: { promotable: 'true', ...meta }, child: dummy('data') },
      ...resources,
    ],
    constraints: {
      ...constraints,
      colocations: [{ id: '1', dependent: 'nyx-service', primary: 'data', primaryRole: 'Promoted', score: INFINITY }],
    },
    history: RUNNING,
    holds: [],
    ...overrides,
  });
}

const told = ({ sentence, reasons }: Pick<WhyAnswer, 'sentence' | 'reasons'>): readonly string[] => [
  sentence,
  ...reasons.map((reason) => reason.sentence),
];

describe('what somebody has asked for', () => {
  const stopped = withData({ 'target-role': 'Stopped' }, { history: RESTING, holds: [hold('stop', 'data')] });
  const alone = withData({ maintenance: 'true' }, { holds: [hold('maintenance', 'data')] });
  const { options } = twoNodes();

  it.each([
    ['a stop', stopped, 'data', `data was stopped ${WORDS}`, 'start data'],
    ['a stop of what it needs', stopped, 'res_ip', `data was stopped ${WORDS}`, 'start data'],
    ['a maintenance', alone, 'data', `data was put in maintenance ${WORDS}`, 'maintenance off data'],
    ['that of what it needs', alone, 'nyx-service', `data was put in maintenance ${WORDS}`, 'maintenance off data'],
    [
      'that of a node',
      {
        ...inject(withData({}), [{ kind: 'node', node: THERE, state: 'maintenance' }]),
        holds: [hold('maintenance', null, THERE)],
      },
      'nyx-service',
      `${THERE} was put in maintenance ${WORDS}`,
      `maintenance off ${THERE}`,
    ],
    [
      'that of the cluster',
      withData({}, { options: { ...options, maintenanceMode: true }, holds: [hold('maintenance', null)] }),
      'nyx-service',
      `the whole cluster was put in maintenance ${WORDS}`,
      'maintenance off',
    ],
  ])('is named with who, when, why and its end: %s', (_, model, resource, reason, command) => {
    const answer = why(model, resource);
    expect(answer.reasons.at(-1)?.sentence).toBe(reason);
    expect(answer.suggestion?.command).toBe(command);
  });

  it('leaves open what runs on a node that does not answer', () => {
    const model = withData({}, { options: { ...options, maintenanceMode: true }, holds: [hold('maintenance', null)] });
    const nodes = model.nodes.map((node) => (node.name === HERE ? { ...node, presence: 'lost' as const } : node));
    const dc = THERE;
    expect(why({ ...model, nodes, dc }, 'nyx-service').sentence).toBe(
      `nyx-service may run on ${HERE}, which does not answer, and is left alone`,
    );
    expect(why({ ...model, nodes, dc }, 'data').sentence).toBe(
      `data runs on ${THERE}, and may be promoted on ${HERE}, which does not answer, and is left alone`,
    );
  });

  it('is told apart from what the configuration says, which has another end', () => {
    const answer = why(withData({ 'target-role': 'Stopped' }, { history: RESTING }), 'nyx-service');
    expect(answer.reasons.at(-1)?.sentence).toBe('target-role of data is Stopped');
    expect(answer.suggestion?.command).toBe('resource unset data target-role');
    expect(why(withData({ 'is-managed': 'false' }), 'data').suggestion?.command).toBe('resource unset data is-managed');
  });

  it('is a restart for as long as that takes', () => {
    const answer = why(withData({ 'target-role': 'Stopped' }, { history: RESTING, restarting: ['data'] }), 'data');
    expect(told(answer)).toContain('data is being restarted, and starts again once it has stopped');
  });

  it('is where the latest data are, as long as no other node has them', () => {
    const condition = { kind: 'attribute', attribute: '#uname', comparison: 'ne', value: HERE } as const;
    const model = withData({}, { holds: [hold('promotion', 'data', HERE)] });
    const claim = {
      id: 'x',
      resource: 'data',
      role: 'Promoted',
      rules: [{ id: 'x', score: -INFINITY, condition }],
    } as const;
    const answer = why({ ...model, constraints: { ...model.constraints, locations: [claim] } }, 'nyx-service');
    expect(answer.reasons.at(-1)?.sentence).toBe(
      `${HERE} alone has the latest data of data since 2026-12-21 12:00 UTC, and the others have not caught up`,
    );
  });

  it('is a ban with crm_resource, which a cleanup ends', () => {
    const { constraints } = twoNodes();
    const ban = { id: 'ban of nyx-service', resource: 'nyx-service', node: THERE, score: -INFINITY };
    const model = withData({}, { constraints: { ...constraints, locations: [ban] } });
    const { reasons, suggestion } = whyNot(model, 'nyx-service', THERE);
    expect(reasons[0]?.sentence).toContain(`nyx-service was banned from ${THERE} with crm_resource --ban`);
    expect(suggestion?.command).toBe('cleanup nyx-service');
  });
});

describe('whether another node could take a service over', () => {
  const ordered = (model: ClusterModel): ClusterModel => {
    const [first, then] = ['data', 'nyx-service'];
    const order = { id: '2', first, firstAction: 'promote', then, thenAction: 'start', kind: 'mandatory' } as const;
    return { ...model, constraints: { ...model.constraints, colocations: [], orders: [order] } };
  };

  it.each([
    ['all is well', withData({}), true],
    ['it follows what is left alone', withData({ maintenance: 'true' }), false],
    ['it is ordered after that', ordered(withData({ maintenance: 'true' })), false],
    ['it is ordered after what starts anywhere', ordered(withData({})), true],
  ])('is what a plan without its node would do: %s', (_, model, isTakenOver) => {
    const { sentence, reasons } = why(model, 'nyx-service');
    expect(sentence).toBe(
      `nyx-service runs on ${HERE}, and ${isTakenOver ? THERE : 'no other node'} could take it over`,
    );
    expect(reasons.length > 0).toBe(!isTakenOver);
    const without = schedule(inject(model, [{ kind: 'node', node: HERE, state: 'down' }]));
    const starts = without.summary.filter(({ resource, toNode }) => resource === 'res_ip' && toNode === THERE);
    expect(starts.some(({ blocked }) => !blocked)).toBe(isTakenOver);
  });

  it('is not denied by why-not where it only follows another resource', () => {
    expect(whyNot(withData({}), 'nyx-service', THERE).sentence).toBe(
      `nyx-service could run on ${THERE}, and runs on ${HERE}`,
    );
  });
});

it('weighs promotions by sums that agree with their parts, and never calls the promoted node impossible', () => {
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
