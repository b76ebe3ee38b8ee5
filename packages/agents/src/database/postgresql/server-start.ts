/** Starts the server as a standby, whatever it was before. A crashed primary then recovers without writing any WAL. */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { t } from '@nyx/foundation';
import { pollUntil } from '../../builtin/builtin-agent.ts';
import { readProcessStrings } from '../../host/host-files.ts';
import { readKernelFile, readKernelLink } from '../../host/kernel-files.ts';
import { sendSignal } from '../../host/process-identity.ts';
import { asUser } from '../client-programs.ts';
import { PROMOTED_MARK } from '../data-directory.ts';
import { readSmallFile } from '../database-files.ts';
import { type DriverCall, DriverError, NEEDS_COPY } from '../driver.ts';
import { serverProcesses, stopServer } from '../server-processes.ts';
import { type Installation, literal } from './installation.ts';
import { linkSettingsFile, writeLinkSettings } from './link-settings.ts';
import { RemotePrimary } from './remote-primary.ts';
import { confirmedNames } from './synchronous-mode.ts';

/** The data was not a standby or a base backup when Nyx first started it. */
export const ORIGINAL_MARK = 'nyx-original';

const POLL_MS = 10;
/** After this time without connections, the server may be waiting for WAL that it does not have. */
const STALL_MS = 2000;
const ASLEEP_MS = 200;

/** A standby does not run if one of these is lower than on its primary. The values are their labels in the control file. */
const LIMITS = {
  max_connections: 'max_connections setting',
  max_worker_processes: 'max_worker_processes setting',
  max_wal_senders: 'max_wal_senders setting',
  max_prepared_transactions: 'max_prepared_xacts setting',
  max_locks_per_transaction: 'max_locks_per_xact setting',
};

/**
 * `postgresql.auto.conf` outranks Nyx's file, and a copy or a rewind brings the peer's. No server is running, but
 * PostgreSQL would take the PID in an old lock file for one, if it belongs to a zombie or to another process of this user.
 */
const PREPARE = `cd "$1"; rm -f postmaster.pid
[ ! "$(sed -n 2p "$3" 2>/dev/null)" -ef . ] || rm -f "$3"
if [ -e backup_label ]; then rm -f ${ORIGINAL_MARK}; elif [ ! -e standby.signal ]; then : >${ORIGINAL_MARK}; fi
: >standby.signal
file=postgresql.auto.conf; : >>$file
text=$(sed -E '/^\\s*synchronous_standby_names\\b/Id; s/^\\s*primary_conninfo\\b/#&/I' $file; echo "$2")
[ "$text" = "$(cat $file)" ] || { printf '%s\\n' "$text" >"$file.nyx"; sync "$file.nyx"; mv "$file.nyx" "$file"; }`;

const titleOf = async (pid: number): Promise<string> =>
  (await readProcessStrings(pid, 'cmdline').catch(() => [])).join(' ');

export interface Limit {
  readonly name: string;
  readonly needed: number;
}

/** Returns the limits that are lower than those of the server that wrote the WAL. */
export async function lowLimits(
  installation: Installation,
  settingOf: (name: string) => Promise<string>,
  signal: AbortSignal,
): Promise<Limit[]> {
  const control = await installation.controlData(signal);
  const low: Limit[] = [];
  for (const [name, label] of Object.entries(LIMITS)) {
    const needed = Number(control.get(label));
    if (Number(await settingOf(name)) < needed) low.push({ name, needed });
  }
  return low;
}

export class ServerStart {
  readonly #installation: Installation;
  readonly #call: DriverCall;
  readonly #giveUpMs: number;
  /** The data is a primary's, and has not been started as a standby since. */
  #isFreshPrimary = false;

  constructor(installation: Installation, call: DriverCall) {
    this.#installation = installation;
    this.#call = call;
    this.#giveUpMs = performance.now() + (call.timeoutMs * 3) / 4;
  }

  /** Returns once the server accepts connections. `source` is its `primary_conninfo`. */
  async run(source: string | null): Promise<void> {
    const [installation, { signal }] = [this.#installation, this.#call];
    if (await installation.isHalfRewound())
      throw new DriverError(NEEDS_COPY, t`a rewind of ${installation.datadir} was interrupted`);
    if (!(await installation.has('PG_VERSION')))
      throw new DriverError(NEEDS_COPY, t`this node has no data in ${installation.datadir}`);
    this.#isFreshPrimary = !(await installation.has('standby.signal')) && !(await installation.has('backup_label'));
    await writeLinkSettings(installation, source, signal);
    // Most starts need no look at the limits, which takes six programs. The WAL can raise them more than once.
    for (let raised: Limit[] = []; !(await this.#launch(raised));) {
      const needed = await lowLimits(installation, (name) => installation.siteSetting(name, signal), signal).catch(
        () => raised,
      );
      if (JSON.stringify(needed) === JSON.stringify(raised)) throw await this.#failure();
      // Otherwise no limit could ever be lowered, because each promotion would record the raised one again.
      const isLastPrimary = !this.#call.rejoins && raised.length === 0 && (await installation.has(PROMOTED_MARK));
      if (isLastPrimary && (await this.#recoverAlone()) && (await this.#launch([]))) return;
      raised = needed;
    }
  }

  #postgres(...options: readonly string[]): string[] {
    return [join(this.#installation.bindir, 'postgres'), ...options, '-D', this.#installation.pgdata];
  }

  /** The hints are for `pg_rewind`. Without `ALTER SYSTEM`, commits would wait forever for a lost standby. */
  async #requiredSettings(): Promise<string[]> {
    const version = Number((await readSmallFile(this.#installation.file('PG_VERSION')))?.text);
    return ['hot_standby=on', 'wal_log_hints=on', ...(version >= 17 ? ['allow_alter_system=on'] : [])];
  }

  /** Returns `false` if the server exits. */
  async #launch(raised: readonly Limit[]): Promise<boolean> {
    const [installation, { peer, programs, signal }] = [this.#installation, this.#call];
    const names = `synchronous_standby_names = ${literal(confirmedNames(peer))}`;
    const socketLock = join(installation.socketDirectory, `.s.PGSQL.${installation.port}.lock`);
    await installation.script(PREPARE, [installation.datadir, names, socketLock], signal);
    // These options follow the site's own, and so replace them.
    const settings = [...(await this.#requiredSettings()), ...raised.map(({ name, needed }) => `${name}=${needed}`)];
    const options = `${installation.startOptions} -c "config_file=$file" -c ${settings.join(' -c ')}`;
    const script = `umask 027; file=$1 log=$2; shift 2; true >>"$log" || log=/dev/null; cd /
      setsid "$@" ${options} </dev/null >>"$log" 2>&1 & echo $!`;
    const words = ['sh', '-c', script, 'sh', linkSettingsFile(installation), installation.logFile];
    const [file = '', ...rest] = asUser(installation.user, ...words, ...this.#postgres());
    const { exitCode, stdout, errorLine } = await programs.runAsResource(file, ...rest);
    if (exitCode !== 0) throw new Error(errorLine);
    return this.#untilReady(Number(stdout), raised);
  }

  /** `pg_ctl` would look only ten times a second. */
  async #untilReady(pid: number, raised: readonly Limit[]): Promise<boolean> {
    const [installation, { signal, rejoins }] = [this.#installation, this.#call];
    let [stallMs, isConnected] = [performance.now() + STALL_MS, false];
    while (readKernelLink(`/proc/${pid}/cwd`) !== '') {
      const lines = (await readSmallFile(installation.layout.pidFile))?.text?.split('\n') ?? [];
      if (Number(lines[0]) === pid && lines[7]?.trim() === 'ready') return true;
      await pause(POLL_MS, undefined, { signal });
      if (performance.now() < stallMs) continue;
      stallMs = performance.now() + STALL_MS;
      if (!(await this.#waitsForWal())) continue;
      // A standby opens only when it knows all running transactions. One with many subtransactions hides them until its
      // end is in the WAL. A crashed primary must write such a record, and a standby gets it from the primary.
      if (this.#isFreshPrimary) {
        await stopServer(installation.layout, STALL_MS, signal);
        return (await this.#recoverAlone()) && this.#launch(raised);
      }
      if (!rejoins || (await installation.has(PROMOTED_MARK))) continue;
      if (performance.now() > this.#giveUpMs)
        throw new DriverError(NEEDS_COPY, t`the standby does not get the WAL that it needs to start`);
      if (isConnected) continue;
      await writeLinkSettings(installation, (await RemotePrimary.find(installation, this.#call)).source, signal);
      sendSignal(pid, 'SIGHUP');
      isConnected = true;
    }
    await stopServer(installation.layout, 0, signal);
    return false;
  }

  /** The process that replays the WAL runs or waits for the disk, and sleeps only at the end. */
  async #waitsForWal(): Promise<boolean> {
    for (const pid of await serverProcesses(this.#installation.layout)) {
      if (!/: startup\b/.test(await titleOf(pid))) continue;
      const isAwake = (): boolean => !/^State:\s+S/m.test(readKernelFile(`/proc/${pid}/status`));
      return !(await pollUntil(isAwake, ASLEEP_MS, this.#call.signal));
    }
    return false;
  }

  /** Lets a former primary end its own timeline with a shutdown checkpoint. In single-user mode, it accepts no clients. */
  async #recoverAlone(): Promise<boolean> {
    const installation = this.#installation;
    this.#isFreshPrimary = false;
    const script = `rm -f "$1/standby.signal" "$1/postmaster.pid"; log=$2; shift 2
      exec "$@" ${installation.startOptions} -c wal_log_hints=on -c wal_keep_size=1GB template1 >>"$log" 2>&1`;
    const words = [installation.datadir, installation.logFile, ...this.#postgres('--single')];
    return installation.script(script, words, this.#call.signal).then(
      () => true,
      () => false,
    );
  }

  /** A new copy does not help against an error in the configuration, and is possible only beside a primary. */
  async #failure(): Promise<Error> {
    const [installation, { signal, rejoins }] = [this.#installation, this.#call];
    const script = `tail -n 30 "$1" | grep -Eo '(FATAL|PANIC): .*|postgres: .*' | grep -v 'database system is' | tail -n 1`;
    const reason = (await installation.script(script, [installation.logFile], signal)).trim();
    const message = t`PostgreSQL did not start. Its log ${installation.logFile} says: ${reason}`;
    await installation.siteSetting('port', signal);
    return rejoins ? new DriverError(NEEDS_COPY, message) : new Error(message);
  }
}
