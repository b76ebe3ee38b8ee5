/**
 * Monitors DRBD resources. `drbdsetup events2` signals each change, and a separate query fetches the state and resync
 * progress.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import type { ReplicatedVolume } from '@nyx/contract';
import type { ReplicatedCopy, ReplicationPort } from '@nyx/crm';
import { within } from '@nyx/foundation';
import { drbdObjects, parseDrbdState } from './drbd-state.ts';
import { parseDrbdVolumes } from './drbd-volumes.ts';

const DRBDSETUP = 'drbdsetup';
const ANSWER_LIMIT_MS = 5000;
const RETRY_MS = 2000;
/** Debounce delay: DRBD emits several events for one state change. */
const GATHER_MS = 100;
/**
 * Polling interval while a resource is out of sync, because DRBD 8.4 emits no progress events. Also the delay before
 * restarting `drbdsetup` after it exits.
 */
const PROGRESS_EVERY_MS = 10_000;

/**
 * One process runs both steps, so that a manager that dies in between does not leave the resource `StandAlone`. It
 * connects even if `drbdadm` gave up on the first step, which the kernel may still have completed.
 */
const RESET_CONNECTION = 'drbdadm disconnect --force "$0"; drbdadm connect "$0"';

const isWhole = ({ disk, connection, differingKib, verifying }: ReplicatedCopy): boolean =>
  disk === 'UpToDate' && connection === 'Connected' && differingKib === 0 && !verifying;

export class DrbdWatch implements ReplicationPort {
  readonly #program: string;
  readonly #listeners = new Set<(copies: readonly ReplicatedCopy[]) => void>();
  #names: readonly string[] = [];
  #events: ChildProcess | null = null;
  #timer: NodeJS.Timeout | null = null;
  #reported = '[]';
  #lastState = '';
  #checkCount = 0;
  /** The resources whose connection is being reset. */
  readonly #resetting = new Set<string>();

  constructor(program: string = DRBDSETUP) {
    this.#program = program;
    process.once('exit', () => this.#events?.kill());
  }

  /** The latest output of `drbdsetup events2 --now`, or an empty string. */
  get lastState(): string {
    return this.#lastState;
  }

  watch(names: readonly string[]): void {
    this.#names = names;
    if (names.length === 0) {
      this.#events?.kill();
      this.#events = null;
    } else if (this.#events === null) this.#listen();
    this.#checkIn(0);
  }

  onChange(listener: (copies: readonly ReplicatedCopy[]) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #listen(): void {
    const events = spawn(this.#program, ['events2', 'all'], { stdio: ['ignore', 'pipe', 'ignore'] });
    this.#events = events;
    events.stdout.on('data', () => this.#checkIn(GATHER_MS));
    let isOver = false;
    const listenAgain = (): void => {
      if (isOver) return;
      isOver = true;
      // `drbdsetup` may fail until the first DRBD resource is up, because the kernel module may not be loaded yet.
      setTimeout(() => {
        if (this.#events === events) this.#listen();
      }, PROGRESS_EVERY_MS).unref();
    };
    events.once('error', listenAgain);
    events.once('exit', listenAgain);
  }

  #checkIn(delayMs: number): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#timer = null;
      void this.#check();
    }, delayMs);
    this.#timer.unref();
  }

  async #check(): Promise<void> {
    if (this.#names.length === 0) return this.#report([]);
    this.#checkCount += 1;
    const look = this.#checkCount;
    const answer = await this.#ask();
    // A late result must not overwrite that of a newer query.
    if (look !== this.#checkCount) return;
    // The query failed. Keep the last known state and retry, because no further event may arrive.
    if (answer === null) return this.#checkIn(RETRY_MS);
    this.#lastState = answer;
    const copies = parseDrbdState(answer).filter(({ name }) => this.#names.includes(name));
    // A reset passes through `StandAlone`, which would be reported as a split brain.
    this.#report(copies.map((copy) => (this.#resetting.has(copy.name) ? { ...copy, connection: 'Connecting' } : copy)));
    if (!copies.every(isWhole) && this.#timer === null) this.#checkIn(PROGRESS_EVERY_MS);
  }

  async thaw(name: string): Promise<void> {
    const devices = drbdObjects((await this.#ask()) ?? '').filter(
      ({ kind, words }) => kind === 'device' && words.get('name') === name,
    );
    for (const { words } of devices)
      await promisify(execFile)(this.#program, ['resume-io', words.get('minor') ?? ''], { timeout: ANSWER_LIMIT_MS });
  }

  async resetConnection(name: string): Promise<void> {
    const connection = drbdObjects((await this.#ask()) ?? '').find(
      ({ kind, words }) => kind === 'connection' && words.get('name') === name,
    )?.words;
    // DRBD 8.4 calls its one connection `peer`. DRBD 9 can have several, and its reaction to a forced disconnect is untested.
    if (connection?.get('connection') !== 'Connected' || connection.get('conn-name') !== 'peer') return;
    this.#resetting.add(name);
    try {
      const [status] = await once(
        spawn('sh', ['-c', RESET_CONNECTION, name], { detached: true, stdio: 'ignore' }),
        'exit',
      );
      if (status !== 0) throw new Error(`drbdadm connect ${name} exited with status ${status}`);
    } finally {
      this.#resetting.delete(name);
      void this.#check();
    }
  }

  async forcePrimary(name: string): Promise<void> {
    // `drbdadm` has its own timeout.
    await promisify(execFile)('drbdadm', ['primary', '--force', name]);
  }

  async copies(): Promise<readonly ReplicatedCopy[]> {
    return parseDrbdState((await this.#ask()) ?? '').filter(({ name }) => this.#names.includes(name));
  }

  async volumes(): Promise<readonly ReplicatedVolume[]> {
    const answer = this.#names.length === 0 ? null : await this.#ask();
    return answer === null ? [] : parseDrbdVolumes(answer, this.#names);
  }

  /** The timeout of `execFile` only sends a signal, which does not end a process that waits for a lock in DRBD. */
  #ask(): Promise<string | null> {
    const words = ['events2', '--now', '--statistics', 'all'];
    const answer = promisify(execFile)(this.#program, words, { timeout: ANSWER_LIMIT_MS }).then(({ stdout }) => stdout);
    return within(answer, ANSWER_LIMIT_MS);
  }

  #report(copies: readonly ReplicatedCopy[]): void {
    const text = JSON.stringify(copies);
    if (text === this.#reported) return;
    this.#reported = text;
    for (const listener of this.#listeners) listener(copies);
  }
}
