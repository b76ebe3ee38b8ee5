/** A client that keeps writing numbers to a database, and checks that each acknowledged number is still stored. */
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { waitFor } from '../../../../tools/lab/deadline.ts';
import { CLIENT_NAME } from '../../../../tools/lab/topology.ts';
import type { HostSite } from '../../host-site.ts';
import type { Database } from './database.ts';
import { RECOVERY_DEADLINE_MS } from './pair.ts';

/**
 * Opens a connection for five writes every 0.2 s, without waiting for earlier connections. A connection that hangs on a
 * dead server therefore does not lengthen the measured pause. `$0` is the database's script.
 */
const LOOP = `n=0
while sleep 0.2; do
  seq $((n + 1)) $((n + 5)) | timeout 10 bash -c "$0" &
  n=$((n + 5))
done`;

/** More writes than the connections of a few moments ago can still report. */
const PROGRESS_WRITES = 25;

export interface Tally {
  /** The writes that were acknowledged since the previous tally. */
  readonly acknowledged: number;
  /** The numbers that were acknowledged at any time and are not stored. */
  readonly lost: readonly number[];
  /** The longest time between two acknowledgments since the previous tally. */
  readonly pauseMs: number;
}

export class Writer {
  readonly #site: HostSite;
  readonly #database: Database;
  readonly #describe: () => Promise<string>;
  readonly #acknowledged: number[] = [];
  #forgotten = 0;
  #tallied = 0;
  #lastAtMs: number | null = null;
  #pauseMs = 0;

  /** The client ends with the site. `describe` explains a wait that has timed out. */
  constructor(site: HostSite, database: Database, describe: () => Promise<string>) {
    this.#describe = describe;
    this.#site = site;
    this.#database = database;
    createInterface({ input: this.#outputOf(LOOP, database.write) }).on('line', (line) => this.#record(Number(line)));
  }

  #outputOf(...script: readonly string[]): Readable {
    const { stdout } = this.#site.spawnIn(CLIENT_NAME, ['bash', '-c', ...script], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    if (!stdout) throw new Error('the client has no output');
    return stdout;
  }

  #record(number: number): void {
    const nowMs = performance.now();
    this.#pauseMs = Math.max(this.#pauseMs, nowMs - (this.#lastAtMs ?? nowMs));
    this.#lastAtMs = nowMs;
    this.#acknowledged.push(number);
  }

  /** Waits until the database has acknowledged further writes. */
  async untilProgress(): Promise<void> {
    const wanted = this.#acknowledged.length + PROGRESS_WRITES;
    await waitFor(
      'acknowledged writes',
      RECOVERY_DEADLINE_MS,
      () => this.#acknowledged.length >= wanted,
      this.#describe,
    );
  }

  /** Gives up the writes that have been acknowledged so far. */
  forgetWrites(): void {
    this.#forgotten = this.#acknowledged.length;
  }

  /** Waits for further writes, and then compares all acknowledged writes with the content of the database. */
  async tally(): Promise<Tally> {
    await this.untilProgress();
    const expected = [...this.#acknowledged];
    const counts = { acknowledged: expected.length - this.#tallied, pauseMs: this.#pauseMs };
    this.#tallied = expected.length;
    this.#pauseMs = 0;
    const stored = new Set((await text(this.#outputOf(this.#database.read))).split('\n').map(Number));
    return { ...counts, lost: expected.slice(this.#forgotten).filter((number) => !stored.has(number)) };
  }
}
