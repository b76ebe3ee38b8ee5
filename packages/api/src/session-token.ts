/**
 * The token of a session. It names the user and its end, and is signed with a secret that every node has of the user: so each of them can
 * check it without asking anybody, and a new secret ends all sessions of that user.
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

/** Whether a text is meant to be the token of a session, be it good or not. */
export const isSessionToken = (text: string): boolean => text.startsWith('nyxs_');

/** Whose session the token is and when that ends; `null` where it has ended, or never was. */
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
