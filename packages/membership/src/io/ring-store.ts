/**
 * Persistent state of the ring process. Reserved ring sequence numbers and expected votes survive reboots. The
 * wait-for-all and was-quorate flags last until the next boot or graceful shutdown.
 *
 * A power failure leaves the old or the new version of a durable file. The ring never blocks on these writes: a failed
 * write is retried, and the wall clock stands in for a reservation that cannot be written
 * (see `sequence-reservation.ts`).
 */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { formatDuration, type Log, NyxError, silentLog, type WallClock } from '@nyx/foundation';
import { ensureOwnDirectorySync, replaceFile } from '@nyx/foundation/files';
import type { SetVotes } from '../core/quorum/expected-votes.ts';
import { highestAtRequest, reservedByClock, usedBeforeStart } from '../core/ring/sequence-reservation.ts';
import { BootMark, readIfThere } from './boot-mark.ts';
import { readSequence, SEQUENCE_FORMAT, testSequenceFile, writeSequence } from './sequence-file.ts';

const SEEN_FORMAT = 'nyx-all-nodes-seen 1';
const VOTES_FORMAT = 'nyx-expected-votes 1';
const QUORATE_FORMAT = 'nyx-was-quorate 1';
const RETRY_MS = 1000;
/** A restart is safe if the clock reaches the reserved numbers within this time, well before the peers stop waiting. */
const RESTART_DELAY_MAX_MS = 5000;

export interface RingStoreOptions {
  /** Directory for state that survives a reboot. */
  readonly stateDirectory: string;
  /** Directory for state that is cleared at reboot. */
  readonly runDirectory: string;
  readonly log: Log;
  readonly wallClock?: WallClock;
}

export interface RememberedState {
  readonly reservedRingSeq: number;
  readonly waitForAllSatisfied: boolean;
}

/** Reads the stored state without creating or changing a file. Throws `NYX_RING_STATE_UNUSABLE`. */
export const checkRingState = (directories: Pick<RingStoreOptions, 'stateDirectory' | 'runDirectory'>): void =>
  new RingStore({ ...directories, log: silentLog }).check();

export class RingStore {
  readonly #options: RingStoreOptions;
  readonly #sequencePath: string;
  readonly #allSeen: BootMark;
  readonly #quorate: BootMark;
  readonly #votesPath: string;
  #wantedVotes: SetVotes | null = null;
  #votesWriting: Promise<void> = Promise.resolve();
  #wantedSeq = 0;
  /** Why the last write of the reservation failed, or `null`. */
  #writeError: string | null = null;
  /** Runs while a reservation is not on disk. */
  #clockTimer: NodeJS.Timeout | undefined;
  #isWriting = false;
  #retry: NodeJS.Timeout | null = null;
  #isClosed = false;

  constructor(options: RingStoreOptions) {
    this.#options = options;
    this.#sequencePath = join(options.stateDirectory, 'ring-sequence');
    this.#allSeen = new BootMark(join(options.runDirectory, 'all-nodes-seen'), SEEN_FORMAT, options.log);
    this.#votesPath = join(options.stateDirectory, 'expected-votes');
    this.#quorate = new BootMark(join(options.runDirectory, 'was-quorate'), QUORATE_FORMAT, options.log);
  }

  check(): void {
    this.#loadSequence();
    this.loadVotes();
  }

  /** Creates missing directories and reads the stored state. Throws `NYX_RING_STATE_UNUSABLE`. */
  load(): RememberedState {
    makeDirectory(this.#options.stateDirectory, 0o700);
    makeDirectory(this.#options.runDirectory, 0o755);
    const reservedRingSeq = usedBeforeStart(this.#loadSequence(), this.#epochMs());
    return { reservedRingSeq, waitForAllSatisfied: this.#allSeen.isSet };
  }

  /**
   * Persists that sequence numbers up to `upTo` may have been used, then calls `onDurable` with the persisted number.
   * While the write fails or hangs, calls `onDurable` once a second with the number that the wall clock covers.
   */
  reserveRingSeq(upTo: number, onDurable: (upTo: number) => void): void {
    this.#wantedSeq = Math.max(this.#wantedSeq, upTo);
    this.#clockTimer ??= setInterval(() => this.#reserveByClock(onDurable), RETRY_MS);
    if (!this.#isWriting) void this.#writeSequence(onDurable);
  }

  /** Returns why neither the disk nor the clock covers the next ring sequence number, or `null` if one does. */
  reservationProblem(): string | null {
    if (this.#clockTimer === undefined) return null;
    return this.#clockProblem(highestAtRequest(this.#wantedSeq), RETRY_MS, this.#writeError ?? 'the write hangs');
  }

  /** Returns why a restarted ring process could not reserve a ring sequence number in time, or `null`. */
  async restartProblem(): Promise<string | null> {
    if (this.#clockProblem(this.#wantedSeq, RESTART_DELAY_MAX_MS, '') === null) return null;
    const written = testSequenceFile(this.#sequencePath);
    const hung = delay(RESTART_DELAY_MAX_MS, 'the write hangs', { ref: false });
    const error = await Promise.race([written.then(() => null, describeError), hung]);
    return error === null ? null : this.#clockProblem(this.#wantedSeq, RESTART_DELAY_MAX_MS, error);
  }

  #clockProblem(seq: number, toleranceMs: number, writeError: string): string | null {
    const behindMs = seq - this.#epochMs();
    if (behindMs <= toleranceMs) return null;
    // Rounded coarsely, so that the status does not change every second.
    const behind = formatDuration(Math.ceil(behindMs / 60_000) * 60_000);
    return (
      `this node cannot write ${this.#sequencePath} (${writeError}), ` +
      `and its clock is up to ${behind} behind the clock from which the ring's number was taken`
    );
  }

  #epochMs(): number {
    return this.#options.wallClock?.epochMs() ?? Date.now();
  }

  #reserveByClock(onDurable: (upTo: number) => void): void {
    if (!this.#isClosed) onDurable(reservedByClock(this.#wantedSeq, this.#epochMs()));
  }

  /** Records that wait-for-all is satisfied, until the next boot or `forgetBoot`. */
  rememberAllNodesSeen(): void {
    this.#allSeen.set('after a restart of Nyx, wait-for-all will wait for all nodes again');
  }

  /** Synchronously clears all per-boot flags. */
  forgetBoot(): void {
    this.#allSeen.forget();
    this.#quorate.forget();
  }

  /** Returns the expected votes that an operator set at runtime, or `null`. Throws `NYX_RING_STATE_UNUSABLE`. */
  loadVotes(): SetVotes | null {
    const text = readIfThere(this.#votesPath);
    if (text === null) return null;
    const [format, ...digits] = text.split('\n');
    const [version = 0, votes = 0] = digits.map(Number);
    if (format === VOTES_FORMAT && version > 0 && votes > 0) return { version, votes };
    throw new NyxError(
      'NYX_RING_STATE_UNUSABLE',
      `${this.#votesPath} does not contain expected votes in the format "${VOTES_FORMAT}".`,
      {
        data: { path: this.#votesPath },
        remedy:
          'If another node is running, delete the damaged file. This node will then get the expected votes from that node.',
      },
    );
  }

  /**
   * Persists the expected votes and then calls `onDurable`. Failed writes are retried. Writes are serialized, and the
   * last value wins.
   */
  storeVotes(set: SetVotes, onDurable: (set: SetVotes) => void): void {
    this.#wantedVotes = set;
    this.#votesWriting = this.#votesWriting.then(() => this.#writeVotes(set, onDurable));
  }

  /** True if this node has been quorate since its boot or its last graceful shutdown. */
  loadQuorate(): boolean {
    return this.#quorate.isSet;
  }

  /** Records that this node has been quorate, until the next boot or `forgetBoot`. */
  rememberQuorate(): void {
    this.#quorate.set(
      'if Nyx restarts, the watchdog will not reset this host for lack of quorum until the host has been quorate again',
    );
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#clockTimer);
    if (this.#retry) clearTimeout(this.#retry);
  }

  async #writeSequence(onDurable: (upTo: number) => void): Promise<void> {
    this.#isWriting = true;
    const upTo = this.#wantedSeq;
    const warning = setTimeout(() => {
      const fields = { path: this.#sequencePath };
      this.#options.log.log('warn', 'writing the reserved ring sequence numbers to disk is slow', fields);
    }, RETRY_MS).unref();
    try {
      await writeSequence(this.#sequencePath, upTo);
    } catch (error) {
      const fields = { path: this.#sequencePath, error, retryMs: RETRY_MS };
      if (this.#writeError === null)
        this.#options.log.log('error', 'cannot write the reserved ring sequence numbers to disk; retrying', fields);
      this.#writeError = describeError(error);
      if (!this.#isClosed) this.#retry = setTimeout(() => void this.#writeSequence(onDurable), RETRY_MS);
      this.#reserveByClock(onDurable);
      return;
    } finally {
      clearTimeout(warning);
    }
    this.#writeError = null;
    if (this.#isClosed) return;
    onDurable(upTo);
    if (this.#wantedSeq > upTo) return this.#writeSequence(onDurable);
    this.#isWriting = false;
    clearInterval(this.#clockTimer);
    this.#clockTimer = undefined;
  }

  async #writeVotes(set: SetVotes, onDurable: (set: SetVotes) => void): Promise<void> {
    while (!this.#isClosed && this.#wantedVotes === set) {
      try {
        await replaceFile(this.#votesPath, `${VOTES_FORMAT}\n${set.version}\n${set.votes}\n`);
        if (!this.#isClosed) onDurable(set);
        return;
      } catch (error) {
        const fields = { path: this.#votesPath, error, retryMs: RETRY_MS };
        this.#options.log.log('error', 'cannot write the expected votes to disk; retrying', fields);
        await delay(RETRY_MS, undefined, { ref: false });
      }
    }
  }

  #loadSequence(): number {
    const text = readIfThere(this.#sequencePath, 'latin1');
    if (text === null) return 0;
    const seq = readSequence(text);
    if (seq > 0) return seq;
    throw new NyxError(
      'NYX_RING_STATE_UNUSABLE',
      `${this.#sequencePath} does not contain a ring sequence number in the format "${SEQUENCE_FORMAT}".`,
      {
        data: { path: this.#sequencePath },
        remedy:
          'Delete the damaged file only if all other nodes are running and this node is not a member. ' +
          'This node will then get the ring sequence number from them.',
      },
    );
  }
}

const describeError = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? String(error);

function makeDirectory(path: string, mode: number): void {
  try {
    ensureOwnDirectorySync(path, mode);
  } catch (cause) {
    throw new NyxError('NYX_RING_STATE_UNUSABLE', `Cannot use the directory ${path}: ${(cause as Error).message}.`, {
      data: { path },
      cause,
    });
  }
}
