/**
 * The self-contained tokens: sessions of users, and the tokens with which nodes read each other's status.
 *
 * A session is signed with a key that exists only in the memory of one manager, so no file is enough to forge one. The
 * signature also covers the cluster key and the user's session marker. Changing either ends the session.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { UserCredentials } from '@nyx/contract';
import type { SessionKeys } from './session-keys.ts';

type Owner = Pick<UserCredentials, 'name' | 'sessionSecret'>;

export const SESSION_MS = 12 * 3_600_000;
/** How far the clock of the issuing node may be ahead. Without a limit, a wrong clock would issue tokens for years. */
const CLOCK_SKEW_MS = 3_600_000;

const SESSION_FORM = /^nyxs_(?<endS>\d{1,12})\.(?<id>[\w-]{1,16})\.(?<signature>[\w~-]+)\.(?<name>[\w.-]{1,64})$/;
const PEER_FORM = /^nyxn_(?<endS>\d{1,12})\.(?<code>[\w-]{43})\.(?<node>.+)$/;

export interface Session<User = Owner> {
  readonly user: User;
  /** A random name for the audit trail. */
  readonly id: string;
  /** The expiry time, in seconds since 1970. */
  readonly endS: number;
}

export interface TokenKeys {
  readonly sessionKeys: Pick<SessionKeys, 'sign' | 'verify'>;
  /** Returns the current cluster key. */
  readonly clusterKey: () => Uint8Array;
}

const authenticationCode = (
  { clusterKey }: Pick<TokenKeys, 'clusterKey'>,
  ...claims: readonly (string | number)[]
): Buffer => createHmac('sha256', clusterKey()).update(JSON.stringify(claims)).digest();

const signedBytes = ({ user, id, endS }: Session, keys: TokenKeys): Buffer =>
  authenticationCode(keys, 'nyx session', user.name, user.sessionSecret, id, endS);

const isCurrent = (endS: number, nowMs: number): boolean =>
  endS * 1000 > nowMs && endS * 1000 <= nowMs + SESSION_MS + CLOCK_SKEW_MS;

/** True if the text has the prefix of a session or peer token, whether or not it is valid. */
export const isSessionToken = (text: string): boolean => /^nyx[sn]_/.test(text);

export const formatSessionToken = (session: Session, keys: TokenKeys): string =>
  `nyxs_${session.endS}.${session.id}.${keys.sessionKeys.sign(signedBytes(session, keys))}.${session.user.name}`;

/** Returns the session, or `null` if the token is invalid, expired or revoked. */
export function readSessionToken<User extends Owner>(
  token: string,
  users: readonly User[],
  keys: TokenKeys,
  nowMs: number,
): Session<User> | null {
  const { endS, id = '', signature = '', name = '' } = SESSION_FORM.exec(token)?.groups ?? {};
  const claims = { id, endS: Number(endS) };
  if (!isCurrent(claims.endS, nowMs)) return null;
  const user = users.find((each) => each.name === name);
  // Verify for an unknown user too, so that the response time does not reveal which users exist.
  const signed = signedBytes({ ...claims, user: user ?? { name, sessionSecret: '' } }, keys);
  return keys.sessionKeys.verify(signed, signature) && user !== undefined ? { ...claims, user } : null;
}

/** A peer token needs only the cluster key, so it also works for a node that has restarted during a partition. */
export const formatPeerToken = (node: string, endS: number, keys: Pick<TokenKeys, 'clusterKey'>): string =>
  `nyxn_${endS}.${authenticationCode(keys, 'nyx peer', node, endS).toString('base64url')}.${node}`;

/** Returns the name of the node, or `null` if the token is invalid or expired. */
export function readPeerToken(token: string, keys: TokenKeys, nowMs: number): string | null {
  const { endS, code = '', node = '' } = PEER_FORM.exec(token)?.groups ?? {};
  if (!isCurrent(Number(endS), nowMs)) return null;
  const expected = authenticationCode(keys, 'nyx peer', node, Number(endS));
  return timingSafeEqual(expected, Buffer.from(code, 'base64url')) ? node : null;
}
