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

/** Tells the peer's replica from a user's further replicas, among those that have their copy and receive the log. */
export class AttachedReplicas {
  /** Until then, the peer may connect from an address that is none of its links, as on a site that replicates by name. */
  #knowsPeer = false;

  /** `furtherCount` counts the other replicas that satisfy `min-replicas-to-write`. */
  read(info: RedisInfo, addresses: readonly string[]) {
    // The connection from before a reboot or a break can stay listed for a minute, beside the new one.
    const replicas = listOf(info, /^slave\d+$/)
      .filter(({ state }) => state === 'online')
      .map(({ ip = '', offset, lag }) => ({ address: ip, offset: Number(offset), silentSeconds: Number(lag) }))
      .toSorted((one, other) => one.silentSeconds - other.silentSeconds);
    const isPeer = ({ address }: { address: string }): boolean => addresses.includes(address);
    this.#knowsPeer ||= replicas.some(isPeer);
    if (!this.#knowsPeer) return { replica: replicas[0] ?? null, furtherCount: 0 };
    const further = replicas.filter((each) => !isPeer(each) && each.silentSeconds <= SILENCE_MAX_SECONDS);
    return { replica: replicas.find(isPeer) ?? null, furtherCount: further.length };
  }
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
