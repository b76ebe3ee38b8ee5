/** Tests password hashes: their format, and the limit on concurrent hashing. */
import { argon2Sync } from 'node:crypto';
import { expect, it } from 'vitest';
import { Passwords } from '../src/access/passwords.ts';
import { systemPorts } from './fixtures.ts';

const passwords = new Passwords(systemPorts.random);

it('hashes are salted PHC strings that match only their password', async () => {
  const [one, other] = [await passwords.digestOf('correct horse'), await passwords.digestOf('correct horse')];
  expect(one).toMatch(/^\$argon2id\$v=19\$m=19456,t=2,p=1\$[\w+/]{22}\$[\w+/]{43}$/);
  expect(one).not.toBe(other);
  expect(await passwords.matches('correct horse', one)).toBe(true);
  expect(await passwords.matches('correct horses', one)).toBe(false);
  expect(await passwords.matches('correct horse', null)).toBe(false);
});

it('hashes made with other cost parameters still match', async () => {
  const nonce = Buffer.alloc(16, 1);
  const cost = { memory: 64, passes: 1, parallelism: 2, tagLength: 16 };
  const made = argon2Sync('argon2id', { ...cost, message: 'correct horse', nonce });
  const text = (bytes: Buffer): string => bytes.toString('base64').replace(/=+$/, '');
  const kept = `$argon2id$v=19$m=64,t=1,p=2$${text(nonce)}$${text(made)}`;
  expect(await passwords.matches('correct horse', kept)).toBe(true);
  expect(await passwords.matches('another horse', kept)).toBe(false);
});

it('rejects checks while too many are queued, and accepts them again afterwards', async () => {
  const asked = await Promise.allSettled(Array.from({ length: 30 }, () => passwords.matches('guess', null)));
  const refused = asked.filter((each) => each.status === 'rejected');
  expect(refused).toHaveLength(12);
  for (const { reason } of refused) expect(reason).toMatchObject({ code: 'NYX_API_SIGN_IN_BUSY' });
  expect(await Promise.all(Array.from({ length: 18 }, () => passwords.matches('guess', null)))).not.toContain(true);
});

it('hashes a new password no matter how many checks are queued', async () => {
  const guesses = Promise.allSettled(Array.from({ length: 30 }, () => passwords.matches('guess', null)));
  await expect(passwords.digestOf('correct horse')).resolves.toContain('$argon2id$');
  await guesses;
});
