/**
 * A revocation is never undone (docs/reference/guarantees.md). Each cell of the table has its own user, so one merge of two
 * histories decides all cells.
 */

import { hash } from 'node:crypto';
import { type ClusterCommand, messageOf, reportingOf } from '@nyx/crm/core';
import { expect, it } from 'vitest';
import { StateDisk } from '../../src/managed/world/state-disk.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { Scene } from './scene.ts';

type Side = 'winner' | 'loser';

/**
 * What is valid after the merge, if the revocation was made on the winning side, on the losing side, or on both. `again` then
 * creates the same name, or changes the same setting once more. Before the revocations, the user gets the token `late`, creates
 * the token `child` with the first token, and creates the user `guest`, all on the winning side.
 */
const TABLE: Readonly<Record<string, readonly [winner: string, loser: string, both: string]>> = {
  removal: ['guest', '', 'guest'],
  'removal again': [
    'administrator password:winner+ session:winner+ guest',
    '',
    'administrator password:winner+ session:winner+ guest',
  ],
  revocation: thrice('administrator password:first session:first invitation:first token:late guest'),
  'revocation again': [
    'administrator password:first session:first invitation:first token:late token:winner+ guest',
    'administrator password:first session:first invitation:first token:late guest',
    'administrator password:first session:first invitation:first token:late token:winner+ guest',
  ],
  withdrawal: thrice('administrator password:first session:first token:first token:late token:child guest'),
  'withdrawal again': [
    'administrator password:first session:first invitation:winner+ token:first token:late token:child guest',
    'administrator password:first session:first token:first token:late token:child guest',
    'administrator password:first session:first invitation:winner+ token:first token:late token:child guest',
  ],
  'sign-out': [
    'administrator password:first session:winner invitation:first token:first token:late token:child guest',
    'administrator password:first session:loser invitation:first token:first guest',
    'administrator password:first invitation:first token:first guest',
  ],
  'sign-out again': [
    'administrator password:first session:winner+ invitation:first token:first token:late token:child guest',
    'administrator password:first session:loser+ invitation:first token:first guest',
    'administrator password:first invitation:first token:first guest',
  ],
  // The winner demotes to operator, and the loser to viewer. Each then promotes by one step.
  demotion: [
    'operator password:first session:winner token:first token:late token:child guest',
    'viewer password:first session:loser token:first',
    'viewer password:first token:first',
  ],
  'demotion again': [
    'administrator password:first session:winner+ token:first token:late token:child guest',
    'operator password:first session:loser+ token:first',
    'operator password:first token:first',
  ],
  password: [
    'administrator password:winner session:winner invitation:first token:first token:late token:child guest',
    'administrator password:loser session:loser invitation:first token:first guest',
    'administrator invitation:first token:first guest',
  ],
  'password again': [
    'administrator password:winner+ session:winner+ invitation:first token:first token:late token:child guest',
    'administrator password:loser+ session:loser+ invitation:first token:first guest',
    'administrator invitation:first token:first guest',
  ],
};

function thrice(valid: string): readonly [string, string, string] {
  return [valid, valid, valid];
}

const CELLS = Object.entries(TABLE).flatMap(([row, outcomes]) =>
  (['winner', 'loser', 'both'] as const).map((where, column) => {
    const name = `${row} ${where}`.replaceAll(' ', '.');
    return { name, kind: row.split(' ')[0], isRepeated: row.endsWith('again'), where, valid: outcomes[column] ?? '' };
  }),
);
type Cell = (typeof CELLS)[number];

/** The secrets of a user are derived from a label that says when they were created. */
const LABELS = ['first', 'late', 'child', 'winner', 'winner+', 'loser', 'loser+'];
const marker = (name: string, label: string): string => hash('sha256', `${name} ${label}`, 'base64url');
const sha256 = (kind: string, name: string, label: string): string => hash('sha256', `${kind} ${name} ${label}`);
const TIMES = { created: '2026-01-01T00:00:00.000Z', expires: '2027-01-01T00:00:00.000Z' };

const putUser = (name: string, label: string, more = {}): ClusterCommand => ({
  type: 'put-user',
  user: { name, role: 'administrator', passwordDigest: label, sessionSecret: marker(name, label) },
  replaces: null,
  ...more,
});

function createToken(user: string, label: string, name = user, parent: string | null = null): ClusterCommand {
  const token = { ...TIMES, name, user, role: 'viewer', parent, sha256: sha256('token', user, label) } as const;
  return { type: 'create-token', token, sessionSecret: marker(user, 'first'), createsOwner: false };
}

function invite(user: string, label: string): ClusterCommand {
  const secret = { sha256: sha256('invitation', user, label), keyId: 'key' };
  const invitation = { ...TIMES, ...secret, id: user, user, isOwned: true, parent: null, node: null };
  return { type: 'create-invitation', invitation, sessionSecret: marker(user, 'first') };
}

function revocationOf({ name, kind }: Cell, side: Side): readonly [ClusterCommand, again: ClusterCommand] {
  const again = `${side}+`;
  const signOut = (label: string) => ({ type: 'end-sessions', name, sessionSecret: marker(name, label) }) as const;
  const [lower, higher] =
    side === 'winner' ? (['operator', 'administrator'] as const) : (['viewer', 'operator'] as const);
  if (kind === 'removal') return [{ type: 'remove-user', name }, putUser(name, again)];
  if (kind === 'revocation') return [{ type: 'revoke-token', name }, createToken(name, again)];
  if (kind === 'withdrawal') return [{ type: 'withdraw-invitation', id: name }, invite(name, again)];
  if (kind === 'sign-out') return [signOut(side), signOut(again)];
  if (kind === 'password') return [putUser(name, side), putUser(name, again)];
  return [
    { ...signOut(side), type: 'set-role', role: lower },
    { ...signOut(again), type: 'set-role', role: higher },
  ];
}

function send(scene: Scene, node: string, commands: readonly ClusterCommand[]): void {
  for (const command of commands) expect(scene.ask(node, command).refusal, JSON.stringify(command)).toBeUndefined();
}

function started(nodeCount: number): Scene {
  const scene = Scene.started({ nodeCount, isUnjudged: true });
  for (const { name } of CELLS)
    send(scene, 'node-1', [putUser(name, 'first'), createToken(name, 'first'), invite(name, 'first')]);
  return scene;
}

function revokeOn(scene: Scene, node: string, side: Side): void {
  for (const cell of CELLS) {
    const { name, where, isRepeated } = cell;
    if (side === 'winner') {
      const child = createToken(name, 'child', `${name}.child`, sha256('token', name, 'first'));
      const guest = putUser(`${name}.guest`, 'first', { createdBy: name });
      send(scene, node, [createToken(name, 'late', `${name}.late`), child, guest]);
    }
    if (where === side || where === 'both') send(scene, node, revocationOf(cell, side).slice(0, isRepeated ? 2 : 1));
  }
}

function validOn(scene: Scene, node: string, { name }: Cell): readonly string[] {
  const { users, grants } = scene.core(node).state.committed;
  const user = users.find((each) => each.name === name);
  const labels = (kind: string, isValid: (label: string) => boolean) =>
    LABELS.filter(isValid).map((label) => `${kind}:${label}`);
  const granted = (kind: string, list: readonly { readonly sha256: string }[]) =>
    labels(kind, (label) => list.some((grant) => grant.sha256 === sha256(kind, name, label)));
  return [
    ...(user ? [user.role] : []),
    ...labels('password', (label) => user?.passwordDigest === label),
    ...labels('session', (label) => user?.sessionSecret === marker(name, label)),
    ...granted('invitation', grants.invitations),
    ...granted('token', grants.tokens),
    ...(users.some((each) => each.name === `${name}.guest`) ? ['guest'] : []),
  ];
}

function expectTable(scene: Scene, ...nodes: readonly string[]): void {
  scene.settle();
  for (const node of nodes) {
    expect(scene.core(node).fault).toBeNull();
    expect(CELLS.map((cell) => `${cell.name}: ${validOn(scene, node, cell).join(' ')}`)).toEqual(
      CELLS.map(({ name, valid }) => `${name}: ${valid}`),
    );
  }
}

/** Cuts the power of all hosts, boots one of them, and confirms that the others are off. */
function recoverAlone(scene: Scene, node: string): void {
  const names = scene.cluster.hosts.map(({ name }) => name);
  scene.kill(...names);
  scene.runFor(2000);
  scene.boot(node);
  scene.runFor(10_000);
  expect(scene.core(node).recovery().needsRoot).toBe(true);
  send(scene, node, [{ type: 'recover', confirm: names.filter((name) => name !== node) }]);
  scene.settle();
}

it('two nodes keep the revocations of both, although a manager restarts during the merge and the power fails after it', () => {
  const scene = started(2);
  scene.lose('node-2');
  revokeOn(scene, 'node-1', 'loser');
  recoverAlone(scene, 'node-2');
  revokeOn(scene, 'node-2', 'winner');
  scene.boot('node-1');
  scene.awaitRound('node-2', 'node-1');
  scene.restartManager('node-2');
  scene.runFor(10_000);
  expectTable(scene, 'node-1', 'node-2');
  expect(reportingOf(scene.core('node-1').state).journal.map(messageOf)).toContain(
    'the revocations of node-1 were merged: user removal.loser was deleted',
  );
  scene.kill('node-1', 'node-2');
  scene.runFor(2000);
  scene.boot();
  expectTable(scene, 'node-1', 'node-2');
});

it('a majority keeps the revocations of a recovered node, also when a third node returns that has missed them', () => {
  const scene = started(3);
  recoverAlone(scene, 'node-1');
  revokeOn(scene, 'node-1', 'loser');
  scene.kill('node-1');
  scene.boot('node-2', 'node-3');
  scene.runUntil(() => scene.placeOf('web') !== null);
  revokeOn(scene, 'node-2', 'winner');
  scene.kill('node-3');
  scene.boot('node-1');
  scene.runFor(10_000);
  expectTable(scene, 'node-1', 'node-2');
  scene.boot('node-3');
  expectTable(scene, 'node-1', 'node-2', 'node-3');
});

it('a node that is recovered from an old image of its disk brings no credential back, and nor does an empty disk', () => {
  const scene = started(2);
  const [image, empty] = [1, 2].map(() => new StateDisk(scene.cluster.queue, new SeededRandom('disk')));
  if (!image || !empty) expect.fail();
  image.replaceBy(scene.host('node-2').disk);
  revokeOn(scene, 'node-2', 'loser');
  scene.kill('node-1', 'node-2');
  scene.host('node-2').disk.replaceBy(image);
  recoverAlone(scene, 'node-2');
  revokeOn(scene, 'node-2', 'winner');
  scene.boot('node-1');
  expectTable(scene, 'node-1', 'node-2');
  scene.lose('node-1');
  scene.host('node-1').disk.replaceBy(empty);
  scene.boot('node-1');
  expectTable(scene, 'node-1', 'node-2');
});

/** Sends a command as a remote client: with the token that is named after `user`, or in a session. */
function sendAs(scene: Scene, node: string, user: string, kind: 'token' | 'session', command: ClusterCommand): void {
  const requester = { by: user, reason: '', credential: { user, kind, id: user } };
  scene
    .host(node)
    .manager?.take({ type: 'submit', commandId: `remote-${scene.cluster.queue.nowMs}`, command, requester });
  scene.runFor(2000);
}

const revokedUseOn = (scene: Scene, node: string) =>
  scene
    .core(node)
    .status()
    .verdict.problems.find(({ code }) => code === 'NYX_CLUSTER_REVOKED_CREDENTIAL_USED');

function withUsers(nodeCount: number): Scene {
  const scene = Scene.started({ nodeCount, isUnjudged: true });
  for (const name of ['ada', 'bob']) send(scene, 'node-1', [putUser(name, 'first'), createToken(name, 'first')]);
  return scene;
}

it.each([
  ['token', 'winner', 'revoke-token'],
  ['session', 'loser', 'remove-user'],
] as const)('the use of a revoked %s by the %s is a problem until it is acknowledged', (kind, side, type) => {
  const scene = withUsers(2);
  const act = (node: string, isUsing: boolean): void => {
    if (isUsing) {
      sendAs(scene, node, 'ada', kind, putUser('extra', 'first'));
      sendAs(scene, node, 'extra', 'session', putUser('further', 'first'));
      sendAs(scene, node, 'bob', kind, putUser('welcome', 'first'));
    }
    // A client must not be able to hide its commands by revoking its own credential.
    send(scene, node, [{ type, name: 'ada' }]);
  };
  const restartAll = (): void => {
    scene.kill('node-1', 'node-2');
    scene.runFor(2000);
    scene.boot();
    scene.settle();
  };
  sendAs(scene, 'node-1', 'ada', kind, putUser('early', 'first'));
  scene.lose('node-2');
  act('node-1', side === 'loser');
  recoverAlone(scene, 'node-2');
  act('node-2', side === 'winner');
  scene.boot('node-1');
  scene.settle();
  restartAll();
  const problem = revokedUseOn(scene, 'node-1');
  expect(problem?.summary).toMatch(/: ada and extra created or changed the user extra and the user further\.$/);
  expect(problem?.id).toMatch(/^security-/);
  expect(revokedUseOn(scene, 'node-2')).toEqual(problem);
  scene.lose('node-2');
  scene.ask('node-1', { type: 'acknowledge', id: problem?.id ?? '', summary: '' }, 'reviewed');
  restartAll();
  for (const node of ['node-1', 'node-2']) expect(revokedUseOn(scene, node)).toBeUndefined();
});

it('a use before the revocation is no problem, also if the nodes learn of both at different times', () => {
  const scene = withUsers(3);
  scene.lose('node-3');
  sendAs(scene, 'node-1', 'ada', 'token', putUser('extra', 'first'));
  expect(reportingOf(scene.core('node-1').state).credentialUses.unchecked).toHaveLength(1);
  scene.kill('node-1');
  scene.boot('node-3');
  scene.settle();
  send(scene, 'node-2', [{ type: 'revoke-token', name: 'ada' }]);
  scene.boot('node-1');
  scene.settle();
  expect(reportingOf(scene.core('node-1').state).credentialUses).toMatchObject({ unchecked: [], revoked: [] });
});
