/** A log file of bounded size whose writer never waits for the disk. */
import { appendFileSync } from 'node:fs';
import { appendFile, mkdir, rename, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { previousFileOf } from '@nyx/report/contract';

/** While the disk is slow, text beyond this length is dropped. */
const PENDING_MAX = 262_144;
const HUNG_AFTER_MS = 1000;
const PRIVATE = { mode: 0o600 };

/**
 * Appends text to a file, which replaces the previous file when it exceeds `bytesMax`. Only one write runs at a time,
 * so a hung disk occupies one thread of the pool. Nothing is synced, because that would compete with the writes that
 * a failover waits for. Text that cannot be written is dropped.
 */
export class RotatingFile {
  readonly #path: string;
  readonly #bytesMax: number;
  #pending = '';
  #writingSinceMs: number | null = null;

  constructor(path: string, bytesMax: number) {
    this.#path = path;
    this.#bytesMax = bytesMax;
  }

  append(text: string): void {
    if (this.#pending.length < PENDING_MAX) this.#pending += text;
    if (this.#writingSinceMs === null) void this.#write();
  }

  /** Writes the pending text synchronously, unless the disk seems hung. Call it only when the process exits. */
  flushAtExit(): void {
    if (this.#pending === '' || performance.now() - (this.#writingSinceMs ?? 0) > HUNG_AFTER_MS) return;
    try {
      appendFileSync(this.#path, this.#pending, PRIVATE);
      this.#pending = '';
    } catch {
      // An unwritable log must not change the exit status.
    }
  }

  async #write(): Promise<void> {
    while (this.#pending !== '') {
      this.#writingSinceMs = performance.now();
      await this.#makeRoom().catch(() => {});
      const text = this.#pending;
      this.#pending = '';
      await appendFile(this.#path, text, PRIVATE).catch(() => {});
    }
    this.#writingSinceMs = null;
  }

  async #makeRoom(): Promise<void> {
    const file = await stat(this.#path).catch(() => null);
    if (file === null) await mkdir(dirname(this.#path), { recursive: true, mode: 0o700 });
    else if (file.size >= this.#bytesMax) await rename(this.#path, previousFileOf(this.#path));
  }
}
