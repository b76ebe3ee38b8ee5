/**
 * A flag file in the run directory that stays set until the host reboots.
 *
 * It survives the process, so it is still there after a crash and restart. The run directory is in memory, so the
 * synchronous writes never block on a disk and take effect in call order.
 */

import { readFileSync, rmSync } from 'node:fs';
import { type Log, NyxError } from '@nyx/foundation';
import { replaceFileSync } from '@nyx/foundation/files';

export class BootMark {
  readonly #path: string;
  readonly #text: string;
  readonly #log: Log;

  /** `format` is the first line of the file and identifies the flag. */
  constructor(path: string, format: string, log: Log) {
    this.#path = path;
    this.#text = `${format}\n${bootId()}\n`;
    this.#log = log;
  }

  /**
   * True if the flag was set during this boot and not cleared. Throws `NYX_RING_STATE_UNUSABLE` if the file is
   * unreadable.
   */
  get isSet(): boolean {
    return readIfThere(this.#path) === this.#text;
  }

  /** Sets the flag. A failure is logged with `consequence`, which describes the effect on the next start. */
  set(consequence: string): void {
    try {
      replaceFileSync(this.#path, this.#text);
    } catch (error) {
      this.#log.log('warn', `cannot write a state file in the run directory; ${consequence}`, {
        path: this.#path,
        error,
      });
    }
  }

  forget(): void {
    try {
      rmSync(this.#path, { force: true });
    } catch (error) {
      this.#log.log(
        'error',
        'cannot delete a stale state file during shutdown; remove the file before the next start',
        {
          path: this.#path,
          error,
        },
      );
    }
  }
}

/** Returns a file's text, or `null` if it does not exist. Throws `NYX_RING_STATE_UNUSABLE` if it is unreadable. */
export function readIfThere(path: string, encoding: BufferEncoding = 'utf8'): string | null {
  try {
    return readFileSync(path, encoding);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw new NyxError('NYX_RING_STATE_UNUSABLE', `Cannot read ${path}.`, { data: { path }, cause });
  }
}

/**
 * Returns the kernel's boot ID, or an empty string if it is unavailable. Flags then rely on the run directory being
 * cleared at boot.
 */
export function bootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch {
    return '';
  }
}
