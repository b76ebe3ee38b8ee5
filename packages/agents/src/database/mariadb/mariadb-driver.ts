/** The driver of `ocf:nyx:mariadb`: a MariaDB primary and a semisynchronous replica. See `docs/guides/recipes/mariadb.md`. */
import { join } from 'node:path';
import { errorMessage, t } from '@nyx/foundation';
import { OCF_EXIT } from '../../core/ocf-exit-code.ts';
import { birthOf, freeBytes, RESERVE_BYTES } from '../data-directory.ts';
import type { PrimaryFacts, ReplicaFacts, ReplicationFault, SilentFacts } from '../database-contract.ts';
import { fileStatus } from '../database-files.ts';
import {
  type DatabaseDriver,
  type DatabaseServer,
  type DriverCall,
  DriverError,
  NEEDS_COPY,
  type ServerLayout,
} from '../driver.ts';
import { stopServer } from '../server-processes.ts';
import { LocalStatements } from './local-statements.ts';
import { applyBacklog, CLIENTS_GRACE_MS, relayIndexOf, replayRelayLog, stopReceiving } from './mariadb-backlog.ts';
import { MariadbSession, type Row } from './mariadb-client.ts';
import { copyPrimary, sizeOfPrimary } from './mariadb-copy.ts';
import {
  applyError,
  changedData,
  fullDisk,
  hasBacklog,
  hasStoppedAtFullDisk,
  isReceiving,
  LOOK,
  primaryFacts,
  replicaFacts,
  waitsForDisk,
} from './mariadb-facts.ts';
import { ASYNCHRONOUS, endCommits, promotion, synchronous } from './mariadb-primary.ts';
import { launchServer } from './mariadb-process.ts';
import { adoptBackup, connect, restoredPosition } from './mariadb-replica.ts';
import { layoutOf, MARIADB_PARAMETERS, type MariadbSettings } from './mariadb-settings.ts';

/** How long a killed server may take to release its memory. */
const KILL_MS = 60_000;
/** A primary that has not ended its commits after this time hangs, for example in a write. */
const END_COMMITS_MS = 15_000;

/** Measures how long successive looks have shown the same thing. */
class Stopwatch {
  #seen: string | undefined;
  #sinceMs = 0;

  elapsedMs(seen: string | undefined): number {
    if (seen === undefined || seen !== this.#seen) this.#sinceMs = performance.now();
    this.#seen = seen;
    return Math.floor(performance.now() - this.#sinceMs);
  }
}

class MariadbServer implements DatabaseServer {
  readonly #settings: MariadbSettings;
  readonly #layout: ServerLayout;
  readonly #session: MariadbSession;
  readonly #local: LocalStatements;
  /** The process list has only the age of a statement, most of which may have been work. */
  readonly #waiting = new Stopwatch();
  readonly #paused = new Stopwatch();
  #refusal: ReplicationFault | null = null;

  constructor(settings: MariadbSettings) {
    this.#settings = settings;
    this.#layout = layoutOf(settings);
    this.#session = new MariadbSession(settings);
    this.#local = new LocalStatements(this.#layout, this.#session);
  }

  layout(): Promise<ServerLayout> {
    return Promise.resolve(this.#layout);
  }

  async validate(): Promise<void> {
    const { binary, config, replication_passwd } = this.#settings;
    if (replication_passwd === '')
      throw new DriverError(OCF_EXIT.notConfigured, t`the required parameter ${'replication_passwd'} is not set`);
    for (const file of [binary, config].filter((each) => each.includes('/')))
      if ((await fileStatus(file)) === null)
        throw new DriverError(OCF_EXIT.notInstalled, t`${file} is missing. Install the package mariadb-server`);
  }

  /** A restore with rsync keeps the directories, and replaces the files. */
  async identifyData(): Promise<string | null> {
    const { datadir } = this.#settings;
    const system = await birthOf(join(datadir, 'mysql'));
    return system && `${system}:${await birthOf(join(datadir, 'ibdata1'))}`;
  }

  async observe({ signal }: DriverCall): Promise<PrimaryFacts | ReplicaFacts | SilentFacts> {
    const look = await this.#look(signal);
    const isDiskFull = await waitsForDisk(this.#session, signal);
    const waitingMs = this.#waiting.elapsedMs(Number(look.waiting) > 0 ? look.confirmed : undefined);
    // The server would wait forever, and every commit with it. A restart fails, so a current replica takes over.
    if (look.isReplica === '0' && isDiskFull) return { role: 'silent', reason: fullDisk(), hasFailed: true };
    if (look.isReplica === '0') return primaryFacts(look, waitingMs);
    return replicaFacts(look, {
      run: await this.#runOf(look),
      refusal: this.#refusal,
      hasChangedData: await this.#local.haveChangedData(look, signal),
      isRestored: (await restoredPosition(this.#settings, look)) !== null,
      isDiskFull,
      hasRoomAgain:
        hasStoppedAtFullDisk(look) && !isDiskFull && (await freeBytes(this.#settings.datadir, signal)) >= RESERVE_BYTES,
      pausedMs: this.#paused.elapsedMs(hasBacklog(look) ? (look.Slave_SQL_Running ?? '') : undefined),
    });
  }

  /** An administrator may have ended the kept session. */
  #look(signal: AbortSignal): Promise<Row> {
    return this.#session.ask(LOOK, signal).catch(() => this.#session.ask(LOOK, signal));
  }

  /** The server writes the PID file at each start, and creates a new index whenever it discards its relay logs. */
  async #runOf(look: Row): Promise<string> {
    const index = relayIndexOf(this.#settings, look);
    return `${(await fileStatus(this.#settings.pid))?.mtimeMs}-${index ? await birthOf(index) : 0}`;
  }

  async start(call: DriverCall): Promise<void> {
    const { datadir, config } = this.#settings;
    if ((await this.identifyData()) === null) throw new DriverError(NEEDS_COPY, t`this node has no data in ${datadir}`);
    this.#refusal = null;
    await launchServer(this.#settings, call, call.rejoins).catch((error: unknown) => {
      // The server refuses to cut its log before a statement that it cannot undo. `follow` then finds that it is ahead.
      if (!call.rejoins || call.signal.aborted) throw error;
      return launchServer(this.#settings, call, false);
    });
    const look = await this.#look(call.signal);
    if (look.hasLog !== '1')
      throw new DriverError(OCF_EXIT.notConfigured, t`the server has no binary log. Set log_bin in ${config}`);
    await adoptBackup(this.#session, this.#settings, look, call.signal);
  }

  /** After a restart, only a promotion uses the relay log. A server that waits for free space can neither apply that nor shut down. */
  async prepareStop(call: DriverCall): Promise<void> {
    const look = await this.#look(call.signal).catch(() => null);
    if (look?.isReplica !== '1' || (await waitsForDisk(this.#session, call.signal))) return this.demote(call);
    await stopReceiving(this.#session, call.signal);
    await applyBacklog(this.#session, call.signal);
  }

  applyReceived({ signal }: DriverCall): Promise<void> {
    return applyBacklog(this.#session, signal);
  }

  async promote({ signal, isMixed }: DriverCall): Promise<void> {
    await stopReceiving(this.#session, signal);
    await replayRelayLog(this.#session, this.#settings, signal);
    // Only an operator gets a replica with an error this far. Another one may have received more since `applyReceived`.
    if (applyError(await this.#look(signal)) === null) await applyBacklog(this.#session, signal);
    const look = await this.#look(signal);
    await this.#local.accept(look, signal);
    await this.#session.ask(promotion(look, isMixed), signal);
    this.#refusal = null;
    await this.#forgetSource(signal);
  }

  /** Monitoring tools would report a stopped replica. A thread that is still ending must not delay the promotion. */
  async #forgetSource(signal: AbortSignal): Promise<void> {
    const look = await this.#look(signal);
    if (look.Slave_SQL_Running === 'No' && !isReceiving(look)) await this.#session.ask('RESET SLAVE ALL;', signal);
  }

  /**
   * Only the end of the process keeps a waiting commit from being acknowledged. The server then stays stopped, because
   * only a start after the other node's promotion may discard that commit.
   */
  async demote({ signal }: DriverCall): Promise<void> {
    const limited = AbortSignal.any([signal, AbortSignal.timeout(END_COMMITS_MS)]);
    await endCommits(this.#session, limited).catch(() => stopServer(this.#layout, 0, AbortSignal.timeout(KILL_MS)));
  }

  async synchronize({ signal }: DriverCall, isOn: boolean): Promise<void> {
    // After a timeout, the mode stays enabled without effect until the replica acknowledges another commit.
    const isInEffect = (await this.#look(signal)).isWaitingOn === 'ON';
    await this.#session.ask(`${isOn && isInEffect ? '' : ASYNCHRONOUS} ${isOn ? synchronous() : ''}`, signal);
    if (isOn) await this.#forgetSource(signal);
  }

  /** The server cannot undo a commit. Its crash recovery has already discarded all that may be discarded. */
  async follow(call: DriverCall, mayDiscard: boolean): Promise<void> {
    await this.disconnect(call);
    await applyBacklog(this.#session, call.signal, CLIENTS_GRACE_MS);
    try {
      const hasChanged = await this.#local.haveChangedData(await this.#look(call.signal), call.signal);
      const message = hasChanged ? changedData() : await connect(this.#session, this.#settings, call, mayDiscard);
      if (message !== null) this.#refusal = { kind: 'history', message };
    } catch (error) {
      this.#refusal = { kind: 'link', message: errorMessage(error) };
      throw error;
    }
  }

  async disconnect({ signal }: DriverCall): Promise<void> {
    this.#refusal = null;
    await this.#session.ask('SET GLOBAL rpl_semi_sync_slave_enabled = OFF;', signal);
    await stopReceiving(this.#session, signal);
  }

  sizeOfPrimary(call: DriverCall): Promise<number> {
    return sizeOfPrimary(this.#settings, call);
  }

  copy(call: DriverCall, directory: string, onProgress: (copiedBytes: number) => void): Promise<void> {
    return copyPrimary(this.#settings, call, directory, onProgress);
  }

  close(): void {
    this.#session.close();
  }
}

const action = (name: string, timeoutS: number, intervalS?: number, role?: 'Promoted' | 'Unpromoted') => ({
  name,
  timeoutMs: timeoutS * 1000,
  intervalMs: intervalS === undefined ? null : intervalS * 1000,
  depth: 0,
  role: role ?? null,
  automatic: false,
});

export const mariadbDriver: DatabaseDriver = {
  metadata: {
    name: 'mariadb',
    version: '2.0',
    shortDescription: 'Manages a MariaDB primary and its semisynchronous replica',
    parameters: MARIADB_PARAMETERS,
    actions: [
      ...['start', 'stop', 'promote', 'demote'].map((name) => action(name, 120)),
      action('monitor', 30, 5, 'Promoted'),
      action('monitor', 30, 2, 'Unpromoted'),
      // The agent of the earlier release connects its replica when it is notified of a promotion.
      action('notify', 90),
      action('validate-all', 5),
    ],
  },
  open: ({ parameters }) => new MariadbServer(parameters as MariadbSettings),
};
