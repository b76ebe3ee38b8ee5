/**
 * Session tokens. A token contains the user name and expiry time, and is signed with the user's session secret. Every
 * node has that secret and can verify the token locally. Replacing the secret ends all sessions of the user.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { UserCredentials } from '@nyx/crm/contract';

type Signer = Pick<UserCredentials, 'name' | 'sessionSecret'>;

const FORM = /^nyxs_(?<endS>\d{1,12})\.(?<signature>[\w-]{43})\.(?<name>[\w.-]{1,64})$/;

const signatureOf = ({ name, sessionSecret }: Signer, endS: number): Buffer =>
  createHmac('sha256', Buffer.from(sessionSecret, 'base64url')).update(`${endS} ${name}`).digest();

export function formatSessionToken(user: Signer, endMs: number): string {
  const endS = Math.floor(endMs / 1000);
  return `nyxs_${endS}.${signatureOf(user, endS).toString('base64url')}.${user.name}`;
}

/** True if the text has the prefix of a session token, whether or not it is valid. */
export const isSessionToken = (text: string): boolean => text.startsWith('nyxs_');

/** Returns the token's user and expiry time, or `null` if the token is expired or invalid. */
export function readSessionToken<User extends Signer>(
  token: string,
  users: readonly User[],
  nowMs: number,
): { readonly user: User; readonly endMs: number } | null {
  const { endS = '', signature = '', name = '' } = FORM.exec(token)?.groups ?? {};
  const user = users.find((each) => each.name === name);
  const endMs = Number(endS) * 1000;
  if (user === undefined || endMs <= nowMs) return null;
  return timingSafeEqual(signatureOf(user, Number(endS)), Buffer.from(signature, 'base64url')) ? { user, endMs } : null;
}
