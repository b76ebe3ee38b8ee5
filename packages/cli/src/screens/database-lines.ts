/** Describes the copies of a replicated database. */
import type { DatabaseCopyStatus, StatusView } from '@nyx/contract';
import { formatDuration, printableMessage } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { hangingText } from './text.ts';

const mebibytes = (bytes: number): number => Math.round(bytes / 2 ** 20);

const WORDS: Readonly<Record<DatabaseCopyStatus['state'], string>> = {
  primary: 'the last primary',
  current: 'current',
  'catching-up': 'catching up',
  broken: 'broken',
  rebuilding: 'waiting for a new copy',
  held: 'disconnected, may have writes that the primary lacks',
  outdated: 'not current',
  stopped: 'stopped',
  unknown: 'not on record',
};

/** Returns the state of a copy in a few words, with its progress, lag or error. */
export function copyWords({ state, rebuild, lagMs, error }: DatabaseCopyStatus): string {
  if (rebuild?.running) {
    const total = rebuild.totalBytes > rebuild.copiedBytes ? ` of about ${mebibytes(rebuild.totalBytes)}` : '';
    return `copying, ${mebibytes(rebuild.copiedBytes)}${total} MiB`;
  }
  if (state === 'broken' && error !== null) return `${WORDS[state]}: ${printableMessage(error)}`;
  // Redis fetches its copy by itself, once its files have been set aside.
  const copied = state === 'catching-up' && rebuild && mebibytes(rebuild.copiedBytes);
  const words = copied ? `${WORDS[state]}, ${copied} MiB copied` : WORDS[state];
  const hasLag = (state === 'catching-up' || state === 'current') && lagMs;
  return hasLag ? `${words}, ${formatDuration(lagMs)} behind` : words;
}

/** Returns the line about the replica of `resource`, or nothing unless that is a database with a primary on record. */
export function replicaLines(
  { databases = [] }: StatusView,
  resource: string,
  columns: number,
  styles: Styles,
): string[] {
  const database = databases.find((each) => each.resource === resource);
  if (!database?.primary) return [];
  return database.copies
    .filter(({ node, state }) => node !== database.primary && state !== 'primary')
    .flatMap((copy) =>
      hangingText('    ', `replica on ${copy.node}: ${copyWords(copy)}`, columns).map(
        copy.state === 'current' ? styles.dim : styles.warn,
      ),
    );
}
