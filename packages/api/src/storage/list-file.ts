/** A JSON file with a short list of entries, rewritten in full on each change. Secrets are stored only as digests. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { NyxError, t } from '@nyx/foundation';
import { type Static, type TSchema, Type } from 'typebox';
import { Value } from 'typebox/value';
import { isMissing, writeStoredFile } from './stored-file.ts';

const FORMAT_VERSION = 1;

/**
 * Returns the digest under which a secret is stored. The secrets are too random to guess, so a slow password hash is
 * unnecessary.
 */
export const digestOfSecret = (secret: string): string => createHash('sha256').update(secret).digest('hex');

export interface ListFile<Entry> {
  entries(): readonly Entry[];
  /**
   * Replaces the entries with the result of `next`. Changes run one at a time, and each takes effect only after it has
   * been written to disk.
   */
  change(next: (now: readonly Entry[]) => readonly Entry[]): Promise<void>;
}

/** The format of a list file: the JSON key of the list, the schema of an entry, and the maximum number of entries. */
export interface ListFileForm<Schema extends TSchema> {
  readonly key: string;
  readonly entry: Schema;
  readonly entriesMax: number;
}

async function readEntries(path: string, { key, entry, entriesMax }: ListFileForm<TSchema>): Promise<unknown[]> {
  let text: string;
  try {
    text = await readFile(path, 'utf8');
  } catch (cause) {
    if (isMissing(cause)) return [];
    throw new NyxError('NYX_API_STORED_FILE_INVALID', t`${path} cannot be read: ${(cause as Error).message}.`, {
      cause,
    });
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new NyxError('NYX_API_STORED_FILE_INVALID', t`${path} is not valid JSON.`, { cause });
  }
  const version = (value as { formatVersion?: unknown } | null)?.formatVersion;
  if (typeof version === 'number' && version !== FORMAT_VERSION) {
    const detail = t`${path} has format version ${version}; this version of Nyx supports only ${FORMAT_VERSION}.`;
    throw new NyxError('NYX_API_STORED_FILE_INVALID', detail);
  }
  const file = Type.Object({
    formatVersion: Type.Literal(FORMAT_VERSION),
    [key]: Type.Array(entry, { maxItems: entriesMax }),
  });
  if (!Value.Check(file, value)) {
    const [first] = Value.Errors(file, value);
    const detail = t`${path} does not contain valid ${key}: ${first?.instancePath ?? ''} ${first?.message ?? ''}.`;
    throw new NyxError('NYX_API_STORED_FILE_INVALID', detail);
  }
  return (value as Record<string, unknown[]>)[key] ?? [];
}

/** Opens the list at `path`; a missing file is an empty list. Throws `NYX_API_STORED_FILE_INVALID`. */
export async function openListFile<Schema extends TSchema>(
  path: string,
  form: ListFileForm<Schema>,
): Promise<ListFile<Static<Schema>>> {
  let entries = (await readEntries(path, form)) as readonly Static<Schema>[];
  let lastChange: Promise<unknown> = Promise.resolve();
  return {
    entries: () => entries,
    change(next) {
      const changed = lastChange.then(async () => {
        const wanted = next(entries);
        const text = JSON.stringify({ formatVersion: FORMAT_VERSION, [form.key]: wanted }, null, 2);
        await writeStoredFile(path, `${text}\n`);
        entries = wanted;
      });
      lastChange = changed.catch(() => {});
      return changed;
    },
  };
}
