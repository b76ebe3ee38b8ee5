/** A file with a short list of entries, rewritten whole at each change. Secrets are kept in it by their digests. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { NyxError } from '@nyx/foundation';
import { type Static, type TSchema, Type } from 'typebox';
import { Value } from 'typebox/value';
import { isMissing, writeStoredFile } from './stored-file.ts';

const FORMAT_VERSION = 1;

/** What is kept of a secret. It has so many random bits that it cannot be searched, and nothing slower is needed. */
export const digestOfSecret = (secret: string): string => createHash('sha256').update(secret).digest('hex');

export interface ListFile<Entry> {
  entries(): readonly Entry[];
  /** One change after the other: what `next` makes of the entries holds once it is stored, and not at all where it cannot be. */
  change(next: (now: readonly Entry[]) => readonly Entry[]): Promise<void>;
  /** Calls `listener` after each change, which is done once all listeners are. */
  onChange(listener: () => Promise<void>): void;
}

/** How a kind of file is written: the key of its list, what an entry is, and how many there are at most. */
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
    throw new NyxError('NYX_API_STORED_FILE_INVALID', `${path} cannot be read: ${(cause as Error).message}.`, {
      cause,
    });
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new NyxError('NYX_API_STORED_FILE_INVALID', `${path} is not JSON.`, { cause });
  }
  const version = (value as { formatVersion?: unknown } | null)?.formatVersion;
  if (typeof version === 'number' && version !== FORMAT_VERSION) {
    const detail = `${path} has format version ${version}; this version of Nyx knows ${FORMAT_VERSION}.`;
    throw new NyxError('NYX_API_STORED_FILE_INVALID', detail);
  }
  const file = Type.Object({
    formatVersion: Type.Literal(FORMAT_VERSION),
    [key]: Type.Array(entry, { maxItems: entriesMax }),
  });
  if (!Value.Check(file, value)) {
    const [first] = Value.Errors(file, value);
    const detail = `${path} does not hold ${key}: ${first?.instancePath ?? ''} ${first?.message ?? ''}.`;
    throw new NyxError('NYX_API_STORED_FILE_INVALID', detail);
  }
  return (value as Record<string, unknown[]>)[key] ?? [];
}

/** Opens the entries at `path`; a file that is not there has none. Throws `NYX_API_STORED_FILE_INVALID`. */
export async function openListFile<Schema extends TSchema>(
  path: string,
  form: ListFileForm<Schema>,
): Promise<ListFile<Static<Schema>>> {
  let entries = (await readEntries(path, form)) as readonly Static<Schema>[];
  const listeners: (() => Promise<void>)[] = [];
  let lastChange: Promise<unknown> = Promise.resolve();
  return {
    entries: () => entries,
    change(next) {
      const changed = lastChange.then(async () => {
        const wanted = next(entries);
        const text = JSON.stringify({ formatVersion: FORMAT_VERSION, [form.key]: wanted }, null, 2);
        await writeStoredFile(path, `${text}\n`);
        entries = wanted;
        await Promise.all(listeners.map((listener) => listener()));
      });
      lastChange = changed.catch(() => {});
      return changed;
    },
    onChange(listener) {
      listeners.push(listener);
    },
  };
}
