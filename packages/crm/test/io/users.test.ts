/** Users are replicated to every member and persist like the configuration. Their credentials are never exposed. */
import { afterEach, expect, it } from 'vitest';
import { document } from '../core/two-nodes.ts';
import { ManagerFixture, reached } from './managers-on-rings.ts';

const fixture = new ManagerFixture(['alpha', 'beta'], document());
afterEach(() => fixture.close());

const NAMES = ['alpha', 'beta'] as const;
const secretOf = (letter: string): string => letter.repeat(43);
const user = (name: string, letter: string, role: 'viewer' | 'administrator' = 'administrator') => ({
  name,
  role,
  passwordDigest: `$argon2id$${letter}-digest-of-${name}`,
  sessionSecret: secretOf(letter),
});

const areMembers = (): boolean =>
  NAMES.every((name) => {
    const { nodes, settled } = fixture.manager(name).status();
    return settled && nodes.every(({ state }) => state === 'online');
  });
const untilMembers = (): Promise<void> => reached(areMembers, () => fixture.describe());

it('users are replicated, survive manager restarts and a total power loss, and their credentials never leak', async () => {
  await Promise.all(NAMES.map((name) => fixture.boot(name)));
  await untilMembers();
  const alice = user('alice', 'a');
  const bob = user('bob', 'b', 'viewer');
  const [alpha, beta] = NAMES.map((name) => fixture.manager(name));
  const told: string[][] = [];
  beta?.users.onChange(() => told.push((beta?.users.known() ?? []).map(({ name }) => name)));
  await alpha?.submit({ type: 'put-user', user: alice, replaces: null }, { by: 'root', reason: '' });
  await beta?.submit({ type: 'put-user', user: bob, replaces: null });
  await reached(
    () => alpha?.users.known().length === 2,
    () => fixture.describe(),
  );
  expect(alpha?.users.known()).toEqual([alice, bob]);
  expect(beta?.users.known()).toEqual([alice, bob]);
  expect(told).toEqual([['alice'], ['alice', 'bob']]);

  await fixture.killManager('beta');
  // Wait for the membership change to finish, because commands are rejected during it.
  await reached(
    () => alpha?.status().nodes.every(({ name, state }) => (state === 'online') === (name === 'alpha')) === true,
    () => fixture.describe(),
  );
  const renewed = { ...alice, sessionSecret: secretOf('c') };
  await alpha?.submit({ type: 'end-sessions', name: 'alice', sessionSecret: renewed.sessionSecret });
  await alpha?.submit({ type: 'remove-user', name: 'bob' });
  await expect(alpha?.submit({ type: 'remove-user', name: 'bob' })).resolves.toMatchObject({ isUnchanged: true });
  const late = { type: 'put-user', user: user('alice', 'd'), replaces: alice.sessionSecret } as const;
  await expect(alpha?.submit(late)).rejects.toMatchObject({ code: 'NYX_CLUSTER_USER_CHANGED' });
  await fixture.startManager('beta');
  await untilMembers();
  expect(fixture.manager('beta').users.known()).toEqual([renewed]);

  const said = NAMES.map((name) => {
    const manager = fixture.manager(name);
    const documents = manager.configurationHistory().map(({ version }) => manager.configurationAt(version));
    const shown = [manager.status(), manager.eventsAfter(0), manager.configurationDocument(), documents];
    return JSON.stringify([shown, fixture.node(name).log.lines]);
  }).join('\n');
  expect(said).toContain('user alice was created with the role administrator (version 2, by root)');
  expect(said).not.toMatch(/digest-of|a{43}|b{43}|c{43}|d{43}/);

  await Promise.all(NAMES.map((name) => fixture.kill(name)));
  await Promise.all(NAMES.map((name) => fixture.boot(name)));
  await untilMembers();
  for (const name of NAMES) expect(fixture.manager(name).users.known()).toEqual([renewed]);
}, 60_000);
