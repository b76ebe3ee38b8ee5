/** Tests that `why` and `why-not` give the reason that an operator would give, on the two-node reference cluster. */
import { describe, expect, it } from 'vitest';
import { MEMBERS, member, serviceOn, twoNodes } from '../../test/models.ts';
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
  it('says in one sentence that all is well', () => {
    const answer = why(twoNodes({ history: serviceOn('nyx-primary') }), 'nyx-service');
    expect(answer).toMatchObject({ reasons: [], because: null, remarks: [], suggestion: null });
    expect(answer.sentence).toBe('nyx-service runs on nyx-primary, and nyx-secondary could take it over');
  });

  it('names the failure that a restart follows, and offers to forget it', () => {
    const answer = why(twoNodes(failing(1)), 'res_nginx');
    expect(answer.sentence).toBe('res_nginx is to be recovered on nyx-primary');
    expect(reasons(answer)).toEqual(['res_nginx failed on nyx-primary (monitor: not running)']);
    expect(answer.suggestion).toMatchObject({ command: 'cleanup res_nginx', assumption: 'cleanup res_nginx' });
  });

  it('names a failure of one member as the reason for the move of the whole group', () => {
    const answer = why(twoNodes(failing(3)), 'nyx-service');
    expect(answer.sentence).toBe('nyx-service is to move from nyx-primary to nyx-secondary');
    expect(reasons(answer)).toEqual([
      'res_nginx failed 3 times on nyx-primary (monitor: not running), migration-threshold is 3, and it is not tried there again before a cleanup',
    ]);
  });

  it('names the standby, and nothing else, where a node is emptied', () => {
    const nodes = [{ ...member('nyx-primary', '1'), standby: true }, member('nyx-secondary', '2')];
    const answer = why(twoNodes({ nodes, history: serviceOn('nyx-primary') }), 'res_ip');
    expect(reasons(answer)).toEqual(['nyx-primary is in standby']);
  });

  it('speaks of no stop where a node is merely without its manager', () => {
    const nodes = [{ ...member('nyx-primary', '1'), presence: 'joining' as const }, member('nyx-secondary', '2')];
    const answer = why(twoNodes({ nodes, history: serviceOn('nyx-primary') }), 'res_ip');
    expect(answer.sentence).toBe('res_ip may run on nyx-primary, where nobody can be asked at present');
  });

  it('names every constraint that forbids a node', () => {
    const locations = ['a', 'b'].map((id) => ({ id, resource: 'nyx-service', node: 'nyx-primary', score: -1_000_000 }));
    const model = twoNodes({ history: serviceOn('nyx-secondary') });
    const answer = whyNot({ ...model, constraints: { ...model.constraints, locations } }, 'nyx-service', 'nyx-primary');
    expect(reasons(answer)).toEqual(['a', 'b'].map((id) => `constraint ${id} keeps nyx-service off nyx-primary`));
  });

  it('says that a mild wish against the other node leaves nobody to take over', () => {
    const locations = [{ id: 'small', resource: 'nyx-service', node: 'nyx-secondary', score: -50 }];
    const model = twoNodes({ history: serviceOn('nyx-primary') });
    const answer = why({ ...model, constraints: { ...model.constraints, locations } }, 'nyx-service');
    expect(answer.sentence).toBe('nyx-service runs on nyx-primary, and no other node could take it over');
    expect(reasons(answer)).toEqual([
      'more speaks against nyx-secondary than for it (-50), so res_filesystem does not run there even if no other node is left',
      'constraint small would rather not have nyx-service on nyx-secondary (-50)',
    ]);
  });

  it('says that the other node lacks the software, although no failure is counted for that', () => {
    const lacking = { exitCode: 5, exitReason: 'nginx binary not found' };
    const history = serviceOn('nyx-primary').map((entry) =>
      entry.node === 'nyx-secondary' && entry.resource === 'res_nginx'
        ? { ...entry, operations: entry.operations.map((probe) => ({ ...probe, ...lacking })) }
        : entry,
    );
    const answer = why(twoNodes({ history }), 'nyx-service');
    expect(answer.sentence).toBe('nyx-service runs on nyx-primary, and no other node could take it over');
    expect(reasons(answer)).toEqual([
      'res_nginx cannot run on nyx-secondary: something that it needs is not installed there (probe: exit code 5, "nginx binary not found")',
    ]);
    expect(answer.suggestion).toMatchObject({ command: 'cleanup res_nginx' });
  });

  it('names the fencing that a takeover waits for', () => {
    const nodes = [{ ...member('nyx-primary', '1'), presence: 'lost' as const }, member('nyx-secondary', '2')];
    const { actions } = why(twoNodes({ nodes, history: serviceOn('nyx-primary') }), 'res_ip');
    expect(actions[0]).toMatchObject({ kind: 'fence', action: 'fence_reboot@nyx-primary', waitsFor: [] });
    expect(actions.find(({ kind }) => kind === 'start')?.waitsFor).toContain('start res_filesystem on nyx-secondary');
  });

  it('says what a takeover waits for without quorum', () => {
    const nodes = [{ ...member('nyx-primary', '1'), presence: 'lost' as const }, member('nyx-secondary', '2')];
    const answer = why(twoNodes({ nodes, history: serviceOn('nyx-primary'), quorate: false }), 'res_ip');
    expect(reasons(answer).join()).toContain('no quorum');
  });

  it('gives scores as sums of named parts', () => {
    const { members } = why(twoNodes({ history: serviceOn('nyx-primary') }), 'nyx-service');
    expect(members.map(({ resource }) => resource)).toEqual(MEMBERS);
    for (const { score, parts } of members.flatMap(({ candidates }) => candidates)) {
      expect(parts.reduce((sum, part) => addScores(sum, part.score), 0)).toBe(score);
    }
  });

  it('offers the nearest name for one that is unknown', () => {
    expect(() => why(twoNodes(), 'res_ngnix')).toThrow(
      expect.objectContaining({ code: 'NYX_SCHEDULER_UNKNOWN_NAME', remedy: 'Did you mean "res_nginx"?' }),
    );
    expect(() => whyNot(twoNodes(), 'res_ip', 'nyx-secondry')).toThrow(
      expect.objectContaining({ remedy: 'Did you mean "nyx-secondary"?' }),
    );
  });
});
