/**
 * This node's own configuration file. It counts as what it says now and not as what it said when the manager started, and it says what is
 * in force as long as nobody writes anything else there.
 *
 * People write it at any time, also with mistakes and half-way: whoever reads it for this never does so in the thread that decides.
 */
import { type StatsListener, unwatchFile, watchFile } from 'node:fs';
import { readFile, realpath, stat } from 'node:fs/promises';
import type { Log } from '@nyx/foundation';
import { replaceFile } from '@nyx/foundation/files';
import { takenFrom, withVersion } from '../configuration/index.ts';
import type { KeptDocument } from '../controller/state/editions.ts';

/** The file is looked at so often, by its times and size alone. */
const LOOK_EVERY_MS = 2000;
/** A question about it that could not be answered is asked again after this long. */
const RETRY_MS = 60_000;
const PERMISSION_BITS = 0o777;

export interface OwnFileOptions {
  readonly path: string;
  /** What the manager started with. */
  readonly text: string;
  /** The digest of what a document says; empty where it is no configuration. */
  readonly digestOf: (document: string) => Promise<string>;
  /** Whether this node may go from the one document to the other at once. */
  readonly mayFollow: (before: string, after: string) => Promise<boolean>;
  /** Called with the digest of what the file says now, empty where it is gone or no configuration. */
  readonly onDigest: (digest: string) => void;
  readonly log: Log;
}

export class OwnFile {
  readonly #options: OwnFileOptions;
  /** What was told last: null where there is no file, undefined where that is not known. */
  #text: string | null | undefined;
  #retry: NodeJS.Timeout | undefined;
  #isClosed = false;
  readonly #look: StatsListener = () => void this.#read();

  constructor(options: OwnFileOptions) {
    this.#options = options;
    this.#text = options.text;
    watchFile(options.path, { interval: LOOK_EVERY_MS, persistent: false }, this.#look);
    // It may have been written since it was read for the start.
    void this.#read();
  }

  async #read(): Promise<void> {
    const { path, digestOf, onDigest, log } = this.#options;
    clearTimeout(this.#retry);
    const text = await readFile(path, 'utf8').catch(() => null);
    if (text === this.#text) return;
    this.#text = text;
    try {
      const digest = text === null ? '' : await digestOf(text);
      // Else it was written again meanwhile, and is read for that.
      if (text === this.#text) onDigest(digest);
    } catch (error) {
      if (this.#isClosed || text !== this.#text) return;
      log.log('warn', 'the configuration file of this node could not be compared with the one in force', {
        reason: String(error),
      });
      this.#text = undefined;
      this.#retry = setTimeout(() => void this.#read(), RETRY_MS).unref();
    }
  }

  /**
   * Puts the first of `editions`, which is in force, into a file that says what was in force before. One that a person has changed `stays`,
   * and so does one whose node could not go by the other at once: a warning says what to do. Rejects where it cannot be written.
   */
  async follow([inForce, ...earlier]: readonly KeptDocument[]): Promise<'in force already' | 'followed' | 'stays'> {
    const { path, mayFollow, log } = this.#options;
    const text = await readFile(path, 'utf8').catch(() => null);
    if (text === null || inForce === undefined) return 'stays';
    const { document, version } = takenFrom(text);
    if (await this.#saysTheSame(document, inForce)) return 'in force already';
    const isEdition = earlier.some((edition) => edition.document === document);
    if (!isEdition && !(await this.#saysTheSame(document, earlier[0]))) return 'stays';
    if (!(await mayFollow(document, inForce.document))) return 'stays';
    const next = { document: inForce.document, version: inForce.edition.version };
    // People may keep it elsewhere and have a link here.
    const target = await realpath(path);
    const mode = (await stat(target)).mode & PERMISSION_BITS;
    // It has comments of its own, which somebody may want back.
    if (!isEdition) await replaceFile(`${target}.before`, text, mode);
    await replaceFile(target, version === null ? next.document : withVersion(next), mode);
    log.log('info', 'the configuration file of this node says what is in force', { path, version: next.version });
    await this.#read();
    return 'followed';
  }

  /** Whether nothing but comments and layout differ. */
  async #saysTheSame(document: string, edition: KeptDocument | undefined): Promise<boolean> {
    if (edition === undefined || document === edition.document) return edition !== undefined;
    const { digestOf } = this.#options;
    return (await digestOf(document)) === (await digestOf(edition.document));
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    unwatchFile(this.#options.path, this.#look);
  }
}
