/**
 * The configuration file with which Nyx starts the server. It includes the site's file, and then says whether the standby
 * connects. It lies beside the socket, so it is in no backup or rewind, needs no room on the data disk, and has no effect
 * on a server that is started in another way.
 */
import { join } from 'node:path';
import { type Installation, literal } from './installation.ts';

/** The site's file may change these. */
const DEFAULTS = {
  wal_keep_size: '1GB',
  wal_sender_timeout: '5s',
  wal_receiver_timeout: '5s',
  wal_retrieve_retry_interval: '1s',
};

/** A standby without a primary may be promoted next, so neither a delay nor a query may hold up its backlog. */
const DISCONNECTED = {
  'nyx.link': 'none',
  primary_conninfo: '',
  recovery_min_apply_delay: '0',
  max_standby_streaming_delay: '0',
  max_standby_archive_delay: '0',
};

const quoted = (text: string): string => literal(text.replaceAll('\\', '\\\\'));

const linesOf = (settings: Readonly<Record<string, string>>): string =>
  Object.entries(settings)
    .map(([name, value]) => `${name} = ${quoted(value)}\n`)
    .join('');

export const linkSettingsFile = ({ socketDirectory, port }: Installation): string =>
  join(socketDirectory, `nyx-${port}.conf`);

/** `source` is the standby's connection string, or `null` for none. The server must be reloaded afterward. */
export async function writeLinkSettings(installation: Installation, source: string | null, signal: AbortSignal) {
  const link = source === null ? DISCONNECTED : { 'nyx.link': 'peer', primary_conninfo: source };
  const text = `# Written by Nyx.\n${linesOf(DEFAULTS)}include ${quoted(installation.siteSettings)}\n${linesOf(link)}`;
  const script = 'new=$(mktemp "$1.XXXXXX"); cat >"$new"; mv -T "$new" "$1"';
  await installation.script(script, [linkSettingsFile(installation)], signal, text);
}
