/**
 * The simulated disk that holds a manager's state log, in the real byte format. It can be full, read-only or slow, and
 * can lose power in the middle of a write.
 */
import { type ClusterState, type LogWrite, StateLog, type Write } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';

export type DiskCondition = 'well' | 'full' | 'read-only';

const REASONS: Readonly<Record<Exclude<DiskCondition, 'well'>, string>> = {
  full: 'ENOSPC: no space left on device',
  'read-only': 'EROFS: read-only file system',
};
/** How often a hung write checks whether the disk has recovered. */
const HUNG_DISK_POLL_MS = 50;
const FIRST_CAPACITY = 2 ** 16;

/** The completion callback of a write. `failure` is `null` on success. */
export type Written = (failure: string | null) => void;

export class StateDisk {
  condition: DiskCondition = 'well';
  /** True if the state files have their reserved space, so that a full disk does not fail their writes. */
  hasReserve = false;
  /** No write completes before this time. */
  hungUntilMs = 0;
  flushMs: readonly [low: number, high: number] = [1, 8];
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  #bytes = Buffer.alloc(FIRST_CAPACITY);
  #length = 0;
  #log = new StateLog();
  /** Incremented for each manager start, so that pending writes of a previous manager are dropped. */
  #session = 0;
  #underWay: LogWrite | null = null;

  constructor(queue: EventQueue, random: SeededRandom) {
    this.#queue = queue;
    this.#random = random;
  }

  /** True if the disk is full, although no write fails. */
  get usesReserve(): boolean {
    return this.condition === 'full' && this.hasReserve;
  }

  get #error(): string | null {
    return this.condition === 'well' || this.usesReserve ? null : REASONS[this.condition];
  }

  /** True if a write would neither fail nor hang. */
  get isWritable(): boolean {
    return this.#error === null && this.#queue.nowMs >= this.hungUntilMs;
  }

  /** Opens the log for a new manager and recovers its state. `tornBytes` is the length of an incomplete last record. */
  open(): { readonly state: ClusterState | null; readonly tornBytes: number } {
    this.#session++;
    this.#underWay = null;
    this.#log = new StateLog();
    const recovered = this.#log.recover(this.#bytes.subarray(0, this.#length), 'the state log');
    if (recovered === null) this.#put({ bytes: StateLog.header(), atByte: 0 });
    else this.#length = this.#log.sizeBytes;
    return recovered ?? { state: null, tornBytes: 0 };
  }

  /** Returns the state that a manager would recover now, without changing the disk. */
  read(): ClusterState | null {
    return new StateLog().recover(this.#bytes.subarray(0, this.#length), 'the state log')?.state ?? null;
  }

  /**
   * Writes a record. Calls must not overlap. The callback is skipped if the host loses power or another manager opens
   * the log first.
   */
  write(write: Extract<Write, { type: 'state' | 'journal' }>, written: Written): void {
    const session = this.#session;
    const record = write.type === 'state' ? this.#log.state(write.text) : this.#log.journal(write.entries);
    this.#underWay = record;
    const [low, high] = this.flushMs;
    const end = (): void => {
      if (session !== this.#session) return;
      if (this.#queue.nowMs < this.hungUntilMs) {
        this.#queue.after(HUNG_DISK_POLL_MS, end);
        return;
      }
      this.#underWay = null;
      if (this.#error !== null) {
        if (this.condition === 'full') this.#putPart(record);
        written(this.#error);
        return;
      }
      this.#put(record);
      this.#log.flushed(record);
      written(null);
    };
    this.#queue.after(low + this.#random.unit() * (high - low), end);
  }

  /** Writes a block that holds no data, under the same rules as {@link write}. */
  test(written: Written): void {
    const session = this.#session;
    const end = (): void => {
      if (session !== this.#session) return;
      if (this.#queue.nowMs < this.hungUntilMs) this.#queue.after(HUNG_DISK_POLL_MS, end);
      else written(this.#error);
    };
    this.#queue.after(0, end);
  }

  /** Simulates a power loss. Any prefix of a write in progress may reach the disk. */
  losePower(): void {
    this.#session++;
    if (this.#underWay !== null && this.#error === null) this.#putPart(this.#underWay);
    this.#underWay = null;
  }

  /** Replaces the contents with those of another host's disk, or of an older copy of this one. */
  replaceBy(other: StateDisk): void {
    this.#bytes = Buffer.from(other.#bytes);
    this.#length = other.#length;
  }

  /** Replaces the contents with a whole log. */
  install(log: Buffer): void {
    this.#bytes = Buffer.from(log);
    this.#length = log.length;
  }

  #putPart({ bytes, atByte }: LogWrite): void {
    this.#put({ bytes: bytes.subarray(0, this.#random.between(0, bytes.length)), atByte });
  }

  #put({ bytes, atByte }: LogWrite): void {
    const end = atByte + bytes.length;
    if (end > this.#bytes.length) {
      const grown = Buffer.alloc(2 * end);
      this.#bytes.copy(grown, 0, 0, this.#length);
      this.#bytes = grown;
    }
    bytes.copy(this.#bytes, atByte);
    this.#length = Math.max(this.#length, end);
  }
}
