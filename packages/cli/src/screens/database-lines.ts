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
  rebuilding: 'being rebuilt',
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

/** Returns no copy unless `resource` is a database with a primary on record. */
function replicasOf({ databases = [] }: StatusView, resource: string): readonly DatabaseCopyStatus[] {
  const { primary, copies = [] } = databases.find((each) => each.resource === resource) ?? {};
  return primary ? copies.filter(({ node, state }) => node !== primary && state !== 'primary') : [];
}

/** Describes the replica of `resource` in the line of its service, which has no room for an error. */
export const replicaWords = (status: StatusView, resource: string): string[] =>
  replicasOf(status, resource).map(({ node, state }) => `replica on ${node}: ${state.replace('-', ' ')}`);

export const replicaLines = (status: StatusView, resource: string, columns: number, styles: Styles): string[] =>
  replicasOf(status, resource).flatMap((copy) =>
    hangingText('    ', `replica on ${copy.node}: ${copyWords(copy)}`, columns).map(
      copy.state === 'current' ? styles.dim : styles.warn,
    ),
  );
