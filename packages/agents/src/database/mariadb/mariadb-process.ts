/** Starts the process of a MariaDB server. */
import { dirname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { t } from '@nyx/foundation';
import { OCF_EXIT } from '../../core/ocf-exit-code.ts';
import { readKernelLink } from '../../host/kernel-files.ts';
import { asUser, runClient } from '../client-programs.ts';
import { freeBytes } from '../data-directory.ts';
import { fileStatus } from '../database-files.ts';
import { type DriverCall, DriverError, NEEDS_COPY } from '../driver.ts';
import { findServer, stopServer } from '../server-processes.ts';
import { layoutOf, type MariadbSettings } from './mariadb-settings.ts';

const POLL_MS = 20;
const SPACE_EVERY_MS = 2000;
/** A disk with less room counts as full. */
const FULL_BYTES = 1 << 20;

const AS_REPLICA = [
  '--read-only',
  '--skip-slave-start',
  '--log-slave-updates',
  '--gtid-strict-mode',
  '--sync-binlog=1',
  '--innodb-flush-log-at-trx-commit=1',
  '--skip-rpl-semi-sync-master-enabled',
  '--skip-rpl-semi-sync-slave-enabled',
  // By default, a replica gives up after about a day of attempts.
  '--master-retry-count=4294967295',
];

/** The server has no exit code for damaged files. */
const DAMAGED =
  /InnoDB: .*(corrupt|was not found|Missing)|Crash recovery failed|Can't init tc log|Can't open and lock privilege tables/i;

/** Returns the words that run the server with the operator's further arguments, which a shell splits, and then `options`. */
export const serverWords = (settings: MariadbSettings, options: readonly string[]): string[] => [
  'bash',
  '-c',
  `exec "$0" "$1" ${settings.additional_parameters} "\${@:2}"`,
  settings.binary,
  `--defaults-file=${settings.config}`,
  `--log-error=${settings.log}`,
  ...options,
];

/** A boot empties `/run`, and Debian's server logs to the journal, so these directories can be missing. */
export async function createDirectories(settings: MariadbSettings, signal: AbortSignal): Promise<void> {
  for (const directory of new Set([settings.pid, settings.socket, settings.log].map(dirname)))
    if ((await fileStatus(directory)) === null)
      await runClient({ words: ['install', '-d', '-o', 'mysql', '-g', 'mysql', directory] }, signal);
}

/** On a full disk, a starting server would wait until the timeout, and the promotion of the other node with it. */
async function requireSpace(settings: MariadbSettings, signal: AbortSignal): Promise<void> {
  if ((await freeBytes(settings.datadir, signal)) >= FULL_BYTES) return;
  await stopServer(layoutOf(settings), 0, signal);
  throw new Error(t`the disk of ${settings.datadir} is full`);
}

/**
 * Starts a read-only server, and returns once it listens. With `truncates`, a crash recovery discards the transactions
 * that are in the binary log but not yet in the tables. A primary has acknowledged none that its replica lacks.
 */
export async function launchServer(settings: MariadbSettings, call: DriverCall, truncates: boolean): Promise<void> {
  const { datadir, pid, socket, log } = settings;
  const layout = layoutOf(settings);
  await requireSpace(settings, call.signal);
  await createDirectories(settings, call.signal);
  const logStart = (await fileStatus(log))?.size ?? 0;
  const role = `--loose-init-rpl-role=${truncates ? 'SLAVE' : 'MASTER'}`;
  const options = [`--datadir=${datadir}`, `--pid-file=${pid}`, `--socket=${socket}`, role, ...AS_REPLICA];
  // After a boot, the new server can get the PID that is still in the file.
  const script = 'rm -f "$1"; shift; : >>"$0" || exit; setsid "$@" </dev/null >>"$0" 2>&1 & echo $!';
  const [file = '', ...words] = asUser(layout.user, 'sh', '-c', script, log, pid, ...serverWords(settings, options));
  const { exitCode, stdout, errorLine } = await call.programs.runAsResource(file, ...words);
  if (exitCode !== 0) throw new Error(errorLine);
  for (let checkedMs = performance.now(); readKernelLink(`/proc/${Number(stdout)}/cwd`) !== '';) {
    if ((await findServer(layout)) !== null) return;
    if (performance.now() - checkedMs >= SPACE_EVERY_MS) {
      await requireSpace(settings, call.signal);
      checkedMs = performance.now();
    }
    await pause(POLL_MS, undefined, { signal: call.signal });
  }
  const tail = { user: layout.user, words: ['sh', '-c', 'tail -c "+$1" "$0" | tail -n 100', log, `${logStart + 1}`] };
  const output = await runClient(tail, call.signal);
  const reason = /\[ERROR\] (.*)/.exec(output)?.[1] ?? output.trim().split('\n').at(-1) ?? '';
  const code = DAMAGED.test(output) ? NEEDS_COPY : OCF_EXIT.genericError;
  throw new DriverError(code, t`the server did not start: ${reason}. See ${log}`);
}
