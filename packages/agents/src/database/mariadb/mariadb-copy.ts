/** Copies the primary by loading its dump into a temporary server, which no client can reach. */
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { t } from '@nyx/foundation';
import { ClientProgram, runClient } from '../client-programs.ts';
import { fileStatus } from '../database-files.ts';
import type { DriverCall } from '../driver.ts';
import { askPrimary, asReplicator, LOAD } from './mariadb-client.ts';
import { createDirectories, serverWords } from './mariadb-process.ts';
import type { MariadbSettings } from './mariadb-settings.ts';

const POLL_MS = 50;
const PROGRESS_EVERY_MS = 1000;
/** An empty server needs no recovery, so one that takes longer hangs. */
const START_MS = 120_000;
/** The system tables and the undo logs of an empty server. */
const EMPTY_BYTES = 64 << 20;

/** The replica's own server may still run, with its large buffer pool. */
const TEMPORARY = ['--skip-log-bin', '--innodb-buffer-pool-size=256M', '--innodb-flush-log-at-trx-commit=0'];
const DUMP = '--all-databases --routines --events --dump-history --single-transaction --master-data --gtid';
const COPY = `set -o pipefail; mariadb-dump "$@" --max-allowed-packet=1G ${DUMP} | MYSQL_PWD= ${LOAD} -u root -S "$0"`;

/** The temporary server would share these files with the real one, and they would not be exchanged. */
const ELSEWHERE =
  /^--((?:innodb.(?:data.home|log.group.home).dir|innodb.undo.directory|aria.log.dir.path|log.bin|relay.log))=\//m;

export async function sizeOfPrimary(settings: MariadbSettings, call: DriverCall): Promise<number> {
  const tables = 'SELECT SUM(data_length + index_length) FROM information_schema.tables';
  const { row } = await askPrimary(settings, call, `@@innodb_log_file_size + (${tables}) AS bytes`);
  return Number(row.bytes) + EMPTY_BYTES;
}

export async function copyPrimary(
  settings: MariadbSettings,
  call: DriverCall,
  directory: string,
  onProgress: (copiedBytes: number) => void,
): Promise<void> {
  const { signal } = call;
  const defaults = `--defaults-file=${settings.config}`;
  const options = await runClient({ words: ['my_print_defaults', defaults, '--mysqld'] }, signal);
  const [, option] = ELSEWHERE.exec(`${options}${settings.additional_parameters.replaceAll(' ', '\n')}`) ?? [];
  if (option) throw new Error(t`${option} names an absolute path. A copy needs all files in the data directory`);
  const { host } = await askPrimary(settings, call, '1');
  await createDirectories(settings, signal);
  const files = [`--datadir=${directory}`, ...TEMPORARY];
  await runClient({ user: 'mysql', words: ['mariadb-install-db', defaults, '--skip-test-db', ...files] }, signal);

  // The server names its relay logs after the PID file.
  const [socket, pidFile] = [join(directory, 'copy.sock'), join(directory, basename(settings.pid))];
  const offline = [`--socket=${socket}`, `--pid-file=${pidFile}`, '--skip-networking', '--event-scheduler=OFF'];
  const words = serverWords(settings, [...files, ...offline, '--max-allowed-packet=1G']);
  const server = new ClientProgram({ user: 'mysql', words });
  const du = { words: ['sh', '-c', 'du -sb "$0" || true', directory] };
  const report = (): void =>
    void runClient(du, signal).then(
      (text) => server.child.exitCode === null && onProgress(Number.parseInt(text, 10) || 0),
      () => {},
    );
  const progress = setInterval(report, PROGRESS_EVERY_MS);
  try {
    const deadlineMs = performance.now() + Math.min(START_MS, call.timeoutMs);
    while ((await fileStatus(pidFile)) === null) {
      const hasEnded = await Promise.race([server.ended.then(() => true), pause(POLL_MS, false, { signal })]);
      if (hasEnded || performance.now() > deadlineMs)
        throw new Error(t`the temporary server did not start. See ${settings.log}`);
    }
    const dump = asReplicator(settings, host);
    await runClient({ ...dump, words: ['bash', '-c', COPY, socket, ...dump.words] }, signal);
    server.child.kill('SIGTERM');
    await server.succeeded(signal);
  } finally {
    clearInterval(progress);
    server.kill();
    await server.ended;
  }
}
