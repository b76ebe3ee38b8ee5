/**
 * Tells whether root has changed data on a replica, which `read_only` does not prevent. Such statements are logged in a
 * domain of their own, so a harmless one such as FLUSH PRIVILEGES does not stop replication. Any other one, and any that
 * cannot be found in the binary log, means that the replica is no longer a true copy.
 */
import { join } from 'node:path';
import { writeMark } from '../data-directory.ts';
import { readSmallFile } from '../database-files.ts';
import type { ServerLayout } from '../driver.ts';
import { LOCAL_DOMAIN, parseGtids } from './gtid.ts';
import { type MariadbSession, type Row, sqlString } from './mariadb-client.ts';

/** Has the sequence number of the last local statement, if none before it has changed data. */
const HARMLESS_MARK = 'nyx-harmless';
const HARMLESS = /^(use `[^`]*`; )?(FLUSH|ANALYZE|OPTIMIZE)\s/i;
const EVENTS_MAX = 100_000;
const FIRST_EVENT = '4';

const lastLocal = (list = ''): number => parseGtids(list).find(({ domain }) => domain === LOCAL_DOMAIN)?.sequence ?? 0;

export class LocalStatements {
  readonly #layout: ServerLayout;
  readonly #session: MariadbSession;
  /** The last look that found nothing new. The search begins at its place in the binary log. */
  #clean: Row = {};
  /** Saves the repetition of a search that has failed. */
  #changedAt: string | null = null;

  constructor(layout: ServerLayout, session: MariadbSession) {
    this.#layout = layout;
    this.#session = session;
  }

  async haveChangedData(look: Row, signal: AbortSignal): Promise<boolean> {
    const last = lastLocal(look.logged);
    const harmless = await this.#lastHarmless();
    if (
      last > harmless &&
      (this.#changedAt === `${harmless}-${last}` || !(await this.#areHarmless(look, harmless, signal)))
    ) {
      this.#changedAt = `${harmless}-${last}`;
      return true;
    }
    await this.accept(look, signal);
    this.#clean = look;
    this.#changedAt = null;
    return false;
  }

  /** The data of a new primary is right by definition. */
  async accept(look: Row, signal: AbortSignal): Promise<void> {
    const last = lastLocal(look.logged);
    if (last !== (await this.#lastHarmless())) await writeMark(this.#layout, HARMLESS_MARK, String(last), signal);
  }

  async #lastHarmless(): Promise<number> {
    return Number((await readSmallFile(join(this.#layout.directory, HARMLESS_MARK)))?.text) || 0;
  }

  async #areHarmless(look: Row, after: number, signal: AbortSignal): Promise<boolean> {
    const places = new Map(
      [look, this.#clean].map((each) => [each.logFile, each === look ? FIRST_EVENT : each.logOffset]),
    );
    const found = new Set<number>();
    for (const [file = '', offset] of places) {
      if (file === '') continue;
      const search = `SHOW BINLOG EVENTS IN ${sqlString(file)} FROM ${Number(offset)} LIMIT ${EVENTS_MAX};`;
      const lines = await this.#session.lines(search, signal).catch(() => []);
      const texts = lines.map((line) => line.split('\t')[5] ?? '');
      for (const [index, text] of texts.entries())
        if (text.startsWith('GTID ') && HARMLESS.test(texts[index + 1] ?? '')) found.add(lastLocal(text));
    }
    signal.throwIfAborted();
    // The numbers continue after those of the primary, which `follow` has put into the replica's position.
    const starts = [after, lastLocal(look.applied)];
    let sequence = lastLocal(look.logged);
    while (found.has(sequence)) {
      sequence -= 1;
      if (starts.includes(sequence)) return true;
    }
    return false;
  }
}
