/** Tests that `why` and `why-not` give the reason that an operator would give, on the two-node reference cluster. */
import { describe, expect, it } from 'vitest';
import { dummy, MEMBERS, member, runningOn, serviceOn, stoppedOn, twoNodes } from '../../test/models.ts';
import { ban, colocate, modelOf, promotable } from '../../test/placement/sketch.ts';
import { addScores, type ClusterModel, why, whyNot } from '../index.ts';
import type { WhyAnswer } from './reasons.ts';

const reasons = ({ reasons: all }: Pick<WhyAnswer, 'reasons'>): readonly string[] =>
  all.map(({ sentence }) => sentence);

const failing = (count: number): Partial<ClusterModel> => ({
  history: serviceOn('nyx-primary').map((entry) =>
    entry.node === 'nyx-primary' && entry.resource === 'res_nginx'
      ? {
          ...entry,
          operations: entry.operations.map((each) => (each.intervalMs > 0 ? { ...each, exitCode: 7 } : each)),
        }
      : entry,
  ),
  failCounts: [
    { node: 'nyx-primary', resource: 'res_nginx', operation: 'monitor', intervalMs: 10_000, count, lastFailureMs: 1 },
  ],
});

describe('why', () => {
  it('describes a healthy resource in one sentence', () => {
    const answer = why(twoNodes({ history: serviceOn('nyx-primary') }), 'nyx-service');
    expect(answer).toMatchObject({ reasons: [], remarks: [], suggestion: null });
    expect(answer.sentence).toBe(
      'nyx-service runs on nyx-primary, and its constraints allow a failover to nyx-secondary',
    );
  });

  it('names the failure that causes a recovery, and suggests a cleanup', () => {
    const answer = why(twoNodes(failing(1)), 'res_nginx');
    expect(answer.sentence).toBe('res_nginx will be recovered on nyx-primary');
    expect(reasons(answer)).toEqual(['res_nginx failed on nyx-primary (monitor: not running)']);
    expect(answer.suggestion).toMatchObject({ command: 'cleanup res_nginx', assumption: 'cleanup res_nginx' });
  });

  it('names the unmanaged member that keeps an earlier one from stopping', () => {
    const members = [dummy('res_ip', { 'target-role': 'Stopped' }), dummy('res_nginx', { 'is-managed': 'false' })];
    const model = twoNodes({
      resources: [{ kind: 'group', id: 'site', settings: {}, members }],
      history: serviceOn('nyx-primary').filter(({ resource }) => members.some(({ id }) => id === resource)),
    });
    expect(reasons(why(model, 'res_ip')).join('; ')).toMatch(
      /res_ip waits for the stop of res_nginx.*is-managed of res_nginx/,
    );
  });

  it('names a failure of one member as the reason for the move of the whole group', () => {
    const answer = why(twoNodes(failing(3)), 'nyx-service');
    expect(answer.sentence).toBe('nyx-service will move from nyx-primary to nyx-secondary');
    expect(reasons(answer)).toEqual([
      'res_nginx failed 3 times on nyx-primary (monitor: not running), ' +
        'migration-threshold is 3, so it is banned from that node until a cleanup',
    ]);
  });

  it('gives standby as the only reason when resources leave a standby node', () => {
    const nodes = [{ ...member('nyx-primary', '1'), standby: true }, member('nyx-secondary', '2')];
    const answer = why(twoNodes({ nodes, history: serviceOn('nyx-primary') }), 'res_ip');
    expect(reasons(answer)).toEqual(['nyx-primary is in standby']);
  });

  it('does not report a stop when only the cluster manager of the node is down', () => {
    const nodes = [{ ...member('nyx-primary', '1'), presence: 'joining' as const }, member('nyx-secondary', '2')];
    const answer = why(twoNodes({ nodes, history: serviceOn('nyx-primary') }), 'res_ip');
    expect(answer.sentence).toBe('res_ip may be running on nyx-primary, where the cluster manager is not responding');
  });

  it.each([
    ['start', [], 'the start of res_filesystem on nyx-primary is in progress'],
    ['stop', serviceOn('nyx-primary'), 'the stop of res_filesystem on nyx-primary is in progress'],
  ] as const)('does not treat a %s in flight as done', (kind, history, sentence) => {
    const model = twoNodes({ history, inFlight: [{ kind, resource: 'res_filesystem', node: 'nyx-primary' }] });
    expect(why(model, 'res_filesystem').sentence).toBe(sentence);
    expect(why(model, 'nyx-service').sentence).toMatch(new RegExp(`^nyx-service is not fully running: .*${sentence}`));
  });

  it('names every constraint that bans a node', () => {
    const locations = ['a', 'b'].map((id) => ({ id, resource: 'nyx-service', node: 'nyx-primary', score: -1_000_000 }));
    const model = twoNodes({ history: serviceOn('nyx-secondary') });
    const answer = whyNot({ ...model, constraints: { ...model.constraints, locations } }, 'nyx-service', 'nyx-primary');
    expect(reasons(answer)).toEqual(['a', 'b'].map((id) => `constraint ${id} bans nyx-service from nyx-primary`));
  });

  it('reports that a small negative score on the other node prevents failover', () => {
    const locations = [{ id: 'small', resource: 'nyx-service', node: 'nyx-secondary', score: -50 }];
    const model = twoNodes({ history: serviceOn('nyx-primary') });
    const answer = why({ ...model, constraints: { ...model.constraints, locations } }, 'nyx-service');
    expect(answer.sentence).toBe('nyx-service runs on nyx-primary, and cannot fail over to any other node');
    expect(reasons(answer)).toEqual([
      'the total score of nyx-secondary is negative (-50), ' +
        'so res_filesystem will not run there even if no other node is available',
      'constraint small avoids nyx-secondary for nyx-service (-50)',
    ]);
  });

  it('reports missing software on the other node even though the fail count is zero', () => {
    const lacking = { exitCode: 5, exitReason: 'nginx binary not found' };
    const history = serviceOn('nyx-primary').map((entry) =>
      entry.node === 'nyx-secondary' && entry.resource === 'res_nginx'
        ? { ...entry, operations: entry.operations.map((probe) => ({ ...probe, ...lacking })) }
        : entry,
    );
    const answer = why(twoNodes({ history }), 'nyx-service');
    expect(answer.sentence).toBe('nyx-service runs on nyx-primary, and cannot fail over to any other node');
    expect(reasons(answer)).toEqual([
      'res_nginx cannot run on nyx-secondary: a required program or configuration file is ' +
        'missing or invalid (probe: exit code 5, “nginx binary not found”)',
    ]);
    expect(answer.suggestion).toMatchObject({ command: 'cleanup res_nginx' });
  });

  it('names the fencing action that a failover waits for', () => {
    const nodes = [{ ...member('nyx-primary', '1'), presence: 'lost' as const }, member('nyx-secondary', '2')];
    const { actions } = why(twoNodes({ nodes, history: serviceOn('nyx-primary') }), 'res_ip');
    expect(actions[0]).toMatchObject({ kind: 'fence', action: 'fence_off@nyx-primary', waitsFor: [] });
    expect(actions.find(({ kind }) => kind === 'start')?.waitsFor).toContain('start res_filesystem on nyx-secondary');
  });

  it('reports that a failover is waiting for quorum', () => {
    const nodes = [{ ...member('nyx-primary', '1'), presence: 'lost' as const }, member('nyx-secondary', '2')];
    const answer = why(twoNodes({ nodes, history: serviceOn('nyx-primary'), quorate: false }), 'res_ip');
    expect(reasons(answer).join()).toContain('no quorum');
  });

  it('names only the missing quorum if a resource on a lost node needs no fencing', () => {
    const model = twoNodes({
      nodes: [{ ...member('nyx-primary', '1'), presence: 'lost' }, member('nyx-secondary', '2')],
      resources: [dummy('web', { requires: 'quorum' })],
      history: [runningOn('nyx-primary', 'web'), stoppedOn('nyx-secondary', 'web')],
      quorate: false,
    });
    expect(reasons(why(model, 'web'))).toEqual([
      'this partition has no quorum because nyx-primary is absent (without-quorum is stop)',
    ]);
  });

  it('gives scores as sums of named parts', () => {
    const { members } = why(twoNodes({ history: serviceOn('nyx-primary') }), 'nyx-service');
    expect(members.map(({ resource }) => resource)).toEqual(MEMBERS);
    for (const { score, parts } of members.flatMap(({ candidates }) => candidates)) {
      expect(parts.reduce((sum, part) => addScores(sum, part.score), 0)).toBe(score);
    }
  });

  it('suggests the closest match for an unknown name', () => {
    expect(() => why(twoNodes(), 'res_ngnix')).toThrow(
      expect.objectContaining({ code: 'NYX_CLUSTER_UNKNOWN_RESOURCE', remedy: 'Did you mean "res_nginx"?' }),
    );
    expect(() => whyNot(twoNodes(), 'res_ip', 'nyx-secondry')).toThrow(
      expect.objectContaining({ remedy: 'Did you mean "nyx-secondary"?' }),
    );
  });
});

describe('why, for the dependent of a stopped resource with symmetrical=false,', () => {
  const order = { id: 'after', first: 'res_ip', firstAction: 'start', then: 'res_nginx', thenAction: 'start' } as const;
  const WAITS = [
    'res_nginx starts only after res_ip (constraint after), and res_ip cannot start',
    'target-role of res_ip is Stopped',
  ];
  const answerFor = (parts: Partial<ClusterModel>): WhyAnswer => {
    const model = twoNodes({
      resources: [dummy('res_ip', { 'target-role': 'Stopped' }), dummy('res_nginx', { 'resource-stickiness': '100' })],
      ...parts,
    });
    const orders = [{ ...order, kind: 'mandatory', symmetrical: false } as const];
    return why({ ...model, constraints: { ...model.constraints, orders } }, 'res_nginx');
  };

  it('names the order that blocks the start', () => {
    const history = serviceOn('nyx-primary').map(({ node, resource }) => stoppedOn(node, resource));
    expect(reasons(answerFor({ history }))).toEqual(WAITS);
  });

  it('names the failure and the order that prevents the recovery', () => {
    expect(reasons(answerFor(failing(1)))).toEqual([
      'res_nginx failed on nyx-primary (monitor: not running)',
      ...WAITS,
    ]);
  });

  it('reports a stop instead of a move that cannot end', () => {
    const nodes = [{ ...member('nyx-primary', '1'), standby: true }, member('nyx-secondary', '2')];
    const answer = answerFor({ nodes, history: serviceOn('nyx-primary') });
    expect(answer.sentence).toBe('res_nginx runs on nyx-primary, and will be stopped');
    expect(reasons(answer)).toEqual(['nyx-primary is in standby', ...WAITS]);
  });
});

describe('a choice that a dependent decides', () => {
  const withDependent = (colocationScore: number, locationScore: number): ClusterModel =>
    twoNodes({
      resources: [dummy('db'), dummy('app')],
      constraints: {
        colocations: [{ id: '1', dependent: 'app', primary: 'db', score: colocationScore }],
        locations: [{ id: '2', resource: 'app', node: 'nyx-primary', score: locationScore }],
        orders: [],
      },
    });

  it('does not say that the primary cannot run where only its dependent is banned', () => {
    expect(whyNot(withDependent(1_000_000, -1_000_000), 'db', 'nyx-primary').sentence).toBe(
      'db could run on nyx-primary, but it will start on nyx-secondary',
    );
  });

  it('does not deny the failover of a second volume, which follows the first', () => {
    const model = modelOf({
      nodes: 3,
      resources: [promotable('one'), promotable('two'), 'app'],
      now: 'one* two* app | one two | one two',
      scores: { one: [10, 10, 10], two: [10, 10, 10] },
      constraints: [colocate('app', 'promoted one'), colocate('app', 'promoted two'), ban('app', 'n2')],
    });
    expect(why(model, 'two').sentence).toBe('two is promoted on n1 and unpromoted on n2 and n3');
  });

  it('names the resource and the node of a score that a separated dependent would get', () => {
    expect(why(withDependent(-1_000_000, 500), 'db').members[0]?.candidates[0]).toMatchObject({
      node: 'nyx-secondary',
      parts: [{ sentence: 'constraint 2 (app on nyx-primary)', score: 500 }],
    });
  });
});
