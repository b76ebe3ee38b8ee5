/**
 * Watches this node's local configuration file, and keeps it in sync with the current configuration unless an operator
 * has edited it.
 *
 * The file may be invalid or half written at any time, so it is parsed in the query worker and never on the main
 * thread.
 */

import { type StatsListener, unwatchFile, watchFile } from 'node:fs';
import { documentText, LIMITS, splitVersionComment, withVersion } from '@nyx/config';
import type { Log } from '@nyx/foundation';
import { readStart, replaceFile, trustedRealPath } from '@nyx/foundation/files';
import type { KeptDocument } from '../replicated/state/document-revisions.ts';

/** How often the file's timestamps and size are polled. */
const LOOK_EVERY_MS = 2000;
/** The delay before a failed comparison is retried. */
const RETRY_MS = 60_000;

type Outcome = 'up-to-date' | 'followed' | 'stays';

export interface LocalFileOptions {
  readonly path: string;
  /** The file's content when the manager started. */
  readonly text: string;
  /** Returns the digest of a configuration, or an empty string if it is invalid. */
  readonly digestOf: (document: string) => Promise<string>;
  /** True if this node can switch between the two configurations without a restart or a manual reload. */
  readonly mayFollow: (before: string, after: string) => Promise<boolean>;
  /**
   * Called with the file's new digest, which is empty if the file is missing or invalid, and with whether the file differs
   * from the configuration of the last {@link LocalFile.follow}.
   */
  readonly onDigest: (digest: string, differs: boolean) => void;
  readonly log: Log;
}

/** Returns `null` if the file is missing, too large or not UTF-8. Such a file is never replaced. */
const readText = (path: string): Promise<string | null> =>
  readStart(path, LIMITS.characters)
    .then((bytes) => documentText(bytes, path))
    .catch(() => null);

export class LocalFile {
  readonly #options: LocalFileOptions;
  /**
   * The content of the local configuration file when its digest was last reported. Null if the file is missing;
   * undefined if the digest must be reported again.
   */
  #text: string | null | undefined;
  #followed: KeptDocument | undefined;
  #retry: NodeJS.Timeout | undefined;
  #isClosed = false;
  readonly #look: StatsListener = () => void this.#read();

  constructor(options: LocalFileOptions) {
    this.#options = options;
    this.#text = options.text;
    watchFile(options.path, { interval: LOOK_EVERY_MS, persistent: false }, this.#look);
    // The file may have changed since it was read at startup.
    void this.#read();
  }

  async #read(): Promise<void> {
    const { path, digestOf, onDigest, log } = this.#options;
    clearTimeout(this.#retry);
    const followed = this.#followed;
    const text = await readText(path);
    if (text === this.#text || followed !== this.#followed) return;
    this.#text = text;
    try {
      const digest = text === null ? '' : await digestOf(text);
      const isCurrent = !followed || text === followed.document || digest === (await digestOf(followed.document));
      // Report the digest only if the file has not changed again in the meantime. If it has, the newer read reports its
      // own digest.
      if (text === this.#text && followed === this.#followed) onDigest(digest, !isCurrent);
    } catch (error) {
      if (this.#isClosed || text !== this.#text) return;
      log.log('warn', 'could not compare the local configuration file with the current configuration', {
        reason: String(error),
      });
      this.#text = undefined;
      this.#retry = setTimeout(() => void this.#read(), RETRY_MS).unref();
    }
  }

  /**
   * Writes the current configuration (the first history entry) to the file if the file holds an earlier version.
   *
   * Returns `stays` without writing if an operator has edited the file, or if the change needs a restart or a manual
   * reload. A status warning then explains what to do. Rejects if the write fails. In every case the digest is reported
   * afterward, because the warning waits for that report.
   */
  async follow(history: readonly KeptDocument[]): Promise<Outcome> {
    try {
      return await this.#update(history);
    } finally {
      this.#followed = history[0];
      this.#text = undefined;
      await this.#read();
    }
  }

  async #update([current, ...earlier]: readonly KeptDocument[]): Promise<Outcome> {
    const { path, mayFollow, log } = this.#options;
    const text = await readText(path);
    if (text === null || current === undefined) return 'stays';
    const { document, version } = splitVersionComment(text);
    if (await this.#isEquivalent(document, current)) return 'up-to-date';
    const isEarlierRevision = earlier.some((kept) => splitVersionComment(kept.document).document === document);
    if (!isEarlierRevision && !(await this.#isEquivalent(document, earlier[0]))) return 'stays';
    if (!(await mayFollow(document, current.document))) return 'stays';
    const next = { document: current.document, version: current.documentRevision.version };
    // The path may be a symbolic link. Replace its target, not the link. The new file is private, whatever the old one was,
    // because the configuration may have gained an inline secret.
    const target = await trustedRealPath(path);
    // If the operator changed only comments or layout in the local file, save a backup before overwriting it, so that
    // those edits can be recovered.
    if (!isEarlierRevision) await replaceFile(`${target}.before`, text);
    await replaceFile(target, version === null ? next.document : withVersion(next));
    log.log('info', 'updated the local configuration file to the current version', { path, version: next.version });
    return 'followed';
  }

  /** True if the two configurations differ at most in comments and layout. */
  async #isEquivalent(document: string, kept: KeptDocument | undefined): Promise<boolean> {
    if (kept === undefined || document === kept.document) return kept !== undefined;
    const { digestOf } = this.#options;
    return (await digestOf(document)) === (await digestOf(kept.document));
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    unwatchFile(this.#options.path, this.#look);
  }
}
