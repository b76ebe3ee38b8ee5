/** Merges three histories in every order. `packages/simulator/test/managed/revocations.test.ts` has whole clusters. */
import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Agreed } from './agreement/primary-component.ts';
import { type AccessCommand, accessAfter } from './apply/commands/users.ts';
import type { ApplyContext } from './apply/context.ts';
import { mergeRevocations, summarizeAccess } from './merge-revocations.ts';
import type { Summary } from './messages/messages.ts';
import { accessOf, recordChange } from './state/access-history.ts';
import { type ClusterState, emptyState, type Proposal } from './state/cluster-state.ts';

const digest = (text: string): string => hash('sha256', text);
const KINDS = ['password', 'remove', 'sign-out', 'token', 'revoke', 'merge'] as const;

/** Each command with another `serial` brings new secrets. */
function commandOf(kind: string, name: string, serial: number): AccessCommand {
  const sessionSecret = `marker ${serial}`;
  const user = { name, role: 'administrator', passwordDigest: `password ${serial}`, sessionSecret } as const;
  const token = { name, user: name, role: 'viewer', sha256: `token ${serial}`, parent: null, expires: null } as const;
  if (kind === 'password') return { type: 'put-user', user, replaces: null };
  if (kind === 'sign-out') return { type: 'end-sessions', name, sessionSecret };
  if (kind === 'token')
    return { type: 'create-token', token: { ...token, created: '' }, sessionSecret, createsOwner: true };
  return { type: kind === 'remove' ? 'remove-user' : 'revoke-token', name };
}

function changed(state: ClusterState, command: AccessCommand, author: number) {
  const change = accessAfter(state, command);
  return 'code' in change ? {} : recordChange(state, change, `node-${author}`);
}

const commit = (state: ClusterState, command: AccessCommand, author = 1) =>
  Object.assign(state.committed, changed(state, command, author));

function merge(winner: ClusterState, loser: ClusterState, loserPartition = ['loser']): void {
  const context = { state: winner, environment: { digest }, writer: { by: 'winner', epochMs: 0 } };
  const summary = { name: 'loser', component: { members: loserPartition, recoveries: 0 }, ...summarizeAccess(loser) };
  mergeRevocations(context as ApplyContext, { inSync: ['winner'] } as unknown as Agreed, summary as unknown as Summary);
}

const secretsOf = ({ committed: { users, grants } }: ClusterState): string[] =>
  [
    ...users.flatMap(({ passwordDigest, sessionSecret }) => [passwordDigest, sessionSecret]),
    ...grants.tokens.map(({ sha256 }) => sha256),
  ].filter((secret) => secret !== '');

it('never brings back a secret that either side has ended, and an earlier state of the same history ends none', () => {
  const node = fc.constantFrom(0, 1, 2);
  const step = fc.tuple(fc.constantFrom(...KINDS, 'merge'), node, node, fc.constantFrom('ada', 'constructor'));
  const check = (steps: readonly (readonly [string, number, number, string])[]): void => {
    const sides = [0, 1, 2].map(() => ({ state: emptyState(), ended: [] as string[], past: [] as ClusterState[] }));
    for (const [serial, [kind, index, otherIndex, name]] of steps.entries()) {
      const [side = expect.fail(), other = expect.fail()] = [sides[index], sides[otherIndex]];
      const before = secretsOf(side.state);
      if (kind === 'merge') {
        merge(side.state, other.state);
        Object.assign(side, { ended: [...new Set([...side.ended, ...other.ended])], past: [] });
        sides[otherIndex] = structuredClone(side);
      } else {
        side.past.push(structuredClone(side.state));
        commit(side.state, commandOf(kind, name, serial), index + 1);
        side.ended.push(...before.filter((secret) => !secretsOf(side.state).includes(secret)));
      }
      expect(secretsOf(side.state).filter((secret) => side.ended.includes(secret))).toEqual([]);
    }
    for (const { state, past } of sides) {
      const before = JSON.stringify(state.committed.users) + secretsOf(state);
      for (const earlier of past) merge(state, earlier);
      expect(JSON.stringify(state.committed.users) + secretsOf(state)).toBe(before);
    }
  };
  fc.assert(fc.property(fc.array(step, { minLength: 30, maxLength: 60 }), check), { numRuns: 100 });
});

it('remembers a revocation after any number of later ones, without growing', () => {
  const current = emptyState();
  commit(current, commandOf('token', 'ada', 0));
  const stale = structuredClone(current);
  for (let serial = 1; serial < 2000; serial++)
    commit(current, commandOf(serial % 2 ? 'remove' : 'token', 'ada', serial));
  expect(current.committed.accessHistory).toEqual({ seen: { 'node-1 0': 2000 }, created: {}, changed: {} });
  merge(stale, current);
  expect(secretsOf(stale)).toEqual([]);
});

/** Returns a state in which ada has a token, with `command` as a pending proposal of node 1. */
function stateWith(command: AccessCommand | null): ClusterState {
  const state = emptyState();
  commit(state, commandOf('token', 'ada', 0));
  if (command) state.proposals.push(changed(state, command, 1) as Proposal);
  return state;
}

it.each([
  ['applies a stored proposal that may have been acknowledged', ['loser'], false],
  ['ignores a stored proposal that the winner has seen rejected', ['loser', 'winner'], true],
])('%s', (_, partition, survives) => {
  const winner = stateWith(null);
  merge(winner, stateWith(commandOf('revoke', 'ada', 1)), partition);
  expect(secretsOf(winner).includes('token 0')).toBe(survives);
});

it('applies a revocation to pending proposals too', () => {
  const [winner, loser] = [stateWith(commandOf('token', 'bob', 1)), stateWith(null)];
  commit(loser, commandOf('revoke', 'ada', 2), 2);
  merge(winner, loser);
  expect(accessOf(winner, winner.proposals).grants.tokens.map(({ name }) => name)).toEqual(['bob']);
});

it('does not take a token whose creation is still pending for a revoked one', () => {
  const create = commandOf('token', 'bob', 1);
  const [behind, ahead] = [stateWith(create), stateWith(null)];
  commit(ahead, create);
  merge(behind, ahead);
  merge(ahead, behind, ['loser', 'winner']);
  expect(secretsOf(ahead)).toContain('token 1');
});
