/** Interprets the fields of Redis's `INFO`. See https://redis.io/docs/latest/commands/info/. */
import type { RedisInfo } from './redis-session.ts';

/** A synchronous primary refuses writes once its replica has been silent for longer than this. */
export const SILENCE_MAX_SECONDS = 2;
/** A replica confirms its offset once a second. */
const CONFIRMATION_EVERY_MS = 1000;

/** Splits a value such as `ip=10.0.0.1,port=6379`. */
const partsOf = (value: string): RedisInfo => Object.fromEntries(value.split(',').map((part) => part.split('=')));

const listOf = (info: RedisInfo, name: RegExp): RedisInfo[] =>
  Object.entries(info).flatMap(([key, value]) => (name.test(key) ? [partsOf(value)] : []));

export const isPrimary = (info: RedisInfo): boolean => info.role === 'master';

export const keyCount = (info: RedisInfo): number =>
  listOf(info, /^db\d+$/).reduce((sum, { keys }) => sum + Number(keys), 0);

export const isEmpty = (info: RedisInfo): boolean =>
  info.loading === '0' && keyCount(info) === 0 && !Number(info.number_of_functions);

export const positionOf = (info: RedisInfo) => ({
  history: info.master_replid ?? '',
  offset: Number(info.master_repl_offset),
});

/** A replica has no source while it is pointed to port 0, or to the name that `ocf:heartbeat:redis` uses for that. */
export const hasSource = (info: RedisInfo): boolean =>
  info.master_port !== '0' && info.master_host !== 'no-such-master';

/** Returns the replica that has its copy and receives the log. The peer's addresses tell it from a user's own replica. */
export function attachedReplica(info: RedisInfo, addresses: readonly string[]) {
  const replicas = listOf(info, /^slave\d+$/);
  const replica = replicas.find(({ ip = '' }) => addresses.includes(ip)) ?? replicas[0];
  if (replica?.state !== 'online') return null;
  return { address: replica.ip ?? '', offset: Number(replica.offset), silentSeconds: Number(replica.lag) };
}

/**
 * Measures how long a primary's writes have been unconfirmed. Redis only knows when the replica last answered, and a
 * replica that applies nothing, as under `CLIENT PAUSE`, goes on answering.
 */
export class UnconfirmedWrites {
  #seen: { readonly offset: number; readonly atMs: number }[] = [];

  /** Returns the age of the oldest unconfirmed write, beyond the usual delay of a confirmation. */
  note(offset: number, confirmedOffset: number, nowMs: number): number {
    this.#seen = [...this.#seen, { offset, atMs: nowMs }].filter((each) => each.offset > confirmedOffset);
    return Math.max(0, Math.round(nowMs - (this.#seen[0]?.atMs ?? nowMs)) - CONFIRMATION_EVERY_MS);
  }

  forget(): void {
    this.#seen = [];
  }
}
