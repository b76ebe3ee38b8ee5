/**
 * Talks to one Redis server. Redis replies before it replicates, so its synchronous mode is `min-replicas-to-write`:
 * the primary refuses writes once its replica is silent. See https://redis.io/docs/latest/operate/oss_and_stack/management/replication/.
 */
import { basename, dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { errorMessage, t } from '@nyx/foundation';
import { OCF_EXIT } from '../../core/ocf-exit-code.ts';
import { asUser, type ClientSession, runClient } from '../client-programs.ts';
import type { PrimaryFacts, ReplicaFacts, ReplicationFault } from '../database-contract.ts';
import { fileStatus, readSmallFile } from '../database-files.ts';
import { type DatabaseServer, type DriverCall, DriverError, NEEDS_COPY, type ServerLayout } from '../driver.ts';
import { serverProcesses } from '../server-processes.ts';
import { type RedisConfig, type RedisPaths, readRedisConfig, redisPaths, renamedCommand } from './redis-config.ts';
import {
  AttachedReplicas,
  hasSource,
  isEmpty,
  isPrimary,
  keyCount,
  positionOf,
  SILENCE_MAX_SECONDS,
  UnconfirmedWrites,
} from './redis-facts.ts';
import { identifyFiles, lastWriteMs, prepareFiles } from './redis-files.ts';
import { askInfo, openSession, parseInfo, type RedisInfo } from './redis-session.ts';

const POLL_MS = 20;
const PEER_ANSWER_MS = 10_000;
/** A link counts as broken after this time without a message. A primary sends one every second. */
const LINK_SILENCE_SECONDS = 4;
/** The same for a primary that an earlier release has started, which sends one every 10 s. */
const MIXED_LINK_SILENCE_SECONDS = 15;
/** Redis has no replica without a source. A connection to this one fails at once, without a lookup. */
const NO_SOURCE = ['127.0.0.1', '0'];

/** The settings that override the configuration file. */
const SETTINGS = Object.entries({
  // A crashed primary is promoted again, so it must have stored every write that it has acknowledged.
  appendfsync: 'always',
  'no-appendfsync-on-rewrite': 'no',
  // A failed snapshot loses nothing, and must not make a server that looks healthy refuse all writes.
  'stop-writes-on-bgsave-error': 'no',
  'replica-read-only': 'yes',
  'min-replicas-max-lag': String(SILENCE_MAX_SECONDS),
  'repl-ping-replica-period': '1',
  'repl-diskless-sync-delay': '0',
});

const setSynchronous = (isOn: boolean): string =>
  `CONFIG SET ${SETTINGS.flat().join(' ')} min-replicas-to-write ${Number(isOn)}`;

export class RedisServer implements DatabaseServer {
  readonly #parameters: Readonly<Record<'config' | 'bin' | 'client_bin' | 'user' | 'rundir' | 'port', string>>;
  readonly #session: ClientSession;
  readonly #unconfirmed = new UnconfirmedWrites();
  readonly #replicas = new AttachedReplicas();
  #config: RedisConfig | null = null;
  /** The run of the server that was ordered to follow, and has data that this would discard. */
  #refusedRun: string | null = null;
  /** The run of the server whose demotion has ended before the replica had all of its writes. */
  #aheadRun: string | null = null;
  /** When the link was last in order, and when its fault was last read from the log. */
  #link: { atMs: number; streamedAtMs: number; fault: ReplicationFault | null };

  constructor(parameters: Readonly<Record<string, string>>) {
    const { config = '', bin = '', client_bin = '', user = '', rundir = '', port = '' } = parameters;
    this.#parameters = { config, bin, client_bin, user, rundir, port };
    this.#link = { atMs: performance.now(), streamedAtMs: performance.now(), fault: null };
    this.#session = openSession(async () => ({
      program: client_bin,
      user,
      options: ['-s', this.#socket],
      password: (await readRedisConfig(config).catch(() => this.#config))?.get('requirepass'),
    }));
  }

  get #socket(): string {
    return join(this.#parameters.rundir, 'redis.sock');
  }

  async #paths(): Promise<RedisPaths> {
    const config = this.#config ?? (await readRedisConfig(this.#parameters.config));
    const paths = redisPaths(config, this.#parameters.config);
    this.#config = config;
    return paths;
  }

  async layout(): Promise<ServerLayout> {
    const { user, rundir, bin } = this.#parameters;
    const { directory } = await this.#paths();
    const pidFile = join(rundir, 'redis-server.pid');
    return { directory, user, pidFile, processNames: [basename(bin)], stopSignal: 'SIGTERM' };
  }

  async validate(): Promise<void> {
    const { bin, client_bin, config } = this.#parameters;
    for (const program of [bin, client_bin])
      if (!(await fileStatus(program)))
        throw new DriverError(OCF_EXIT.notInstalled, t`${program} is missing. Install the package redis-server`);
    this.#config = await readRedisConfig(config);
    await this.#paths();
    // As an argument, this setting could make the server load append-only files that it had stopped writing long ago.
    if (this.#config.get('appendonly')?.toLowerCase() !== 'yes')
      throw new DriverError(OCF_EXIT.notInstalled, t`${config} must set appendonly to yes`);
    const command = renamedCommand(this.#config);
    if (command !== null)
      throw new DriverError(OCF_EXIT.notInstalled, t`${config} must not rename the command ${command}`);
  }

  async identifyData(): Promise<string | null> {
    return identifyFiles(await this.#paths(), await this.layout());
  }

  async observe(call: DriverCall): Promise<PrimaryFacts | ReplicaFacts> {
    const info = await askInfo(this.#session, call.signal);
    const written = new Date(await lastWriteMs(await this.#paths())).toISOString().slice(0, 19).replace('T', ' ');
    const description = isEmpty(info) ? t`no keys` : t`keys: ${keyCount(info)}, last write: ${written} UTC`;
    const facts = { description, isEmpty: isEmpty(info), position: positionOf(info) };
    return isPrimary(info)
      ? { ...facts, ...(await this.#primaryFacts(info, call)) }
      : { ...facts, ...(await this.#replicaFacts(info, call)) };
  }

  async #primaryFacts(info: RedisInfo, { peer, isMixed, signal }: DriverCall) {
    const { replica, furtherCount } = this.#replicas.read(info, peer?.addresses ?? []);
    // Redis reports this field only while it enforces a number of replicas.
    const isSynchronous = info.min_slaves_good_slaves !== undefined;
    if (isSynchronous && !isMixed) await this.#requireReplicas(1 + furtherCount, signal);
    if (!isSynchronous || replica === null) this.#unconfirmed.forget();
    const { offset } = positionOf(info);
    return {
      role: 'primary',
      isSynchronous,
      hasReplica: replica !== null && replica.silentSeconds <= SILENCE_MAX_SECONDS,
      waitingMs: this.#unconfirmed.note(offset, replica?.offset ?? offset, performance.now()),
      confirmedOffset: replica?.offset ?? null,
    } as const;
  }

  /** Redis only counts its replicas, so a user's further replica would let it write on without the peer. */
  async #requireReplicas(count: number, signal: AbortSignal): Promise<void> {
    const [, required] = await this.#session.ask('CONFIG GET min-replicas-to-write', signal);
    if (Number(required) !== count) await this.#session.ask(`CONFIG SET min-replicas-to-write ${count}`, signal);
  }

  /** From the start of a full resynchronization until its copy is on disk, or forever if Redis could not load it. */
  async #isResynchronizing(info: RedisInfo): Promise<boolean> {
    const { loading, aof_rewrite_scheduled, aof_enabled, aof_rewrite_in_progress } = info;
    if ([info.master_sync_in_progress, loading, aof_rewrite_scheduled].includes('1') || aof_enabled === '0')
      return true;
    return aof_rewrite_in_progress === '1' && (await fileStatus((await this.#paths()).firstAppendFile)) !== null;
  }

  async #replicaFacts(info: RedisInfo, call: DriverCall) {
    const isResynchronizing = await this.#isResynchronizing(info);
    return {
      role: 'replica',
      // A resynchronization that begins and ends between two looks drops nothing, unless the history has changed.
      run: [info.run_id, info.master_replid, ...(isResynchronizing ? ['resynchronizing'] : [])].join('-'),
      ...(isResynchronizing && { position: null }),
      ...(this.#aheadRun === info.run_id && !hasSource(info) && { isAhead: true }),
      ...(info.master_sync_in_progress === '1' && { copiedBytes: Number(info.master_sync_read_bytes) }),
      ...(await this.#linkFacts(info, isResynchronizing, call)),
      unused: isEmpty(info) && !isResynchronizing ? { lineage: 'empty', isCopy: false } : null,
    } as const;
  }

  async #linkFacts(
    info: RedisInfo,
    isResynchronizing: boolean,
    { isMixed, signal }: DriverCall,
  ): Promise<Pick<ReplicaFacts, 'link' | 'fault' | 'lagSeconds'>> {
    const nowMs = performance.now();
    const silenceMax = isMixed ? MIXED_LINK_SILENCE_SECONDS : LINK_SILENCE_SECONDS;
    const isUp = info.master_link_status === 'up' && Number(info.master_last_io_seconds_ago) <= silenceMax;
    const isStreaming = isUp && !isResynchronizing;
    const hasApplied = isStreaming && info.slave_read_repl_offset === info.slave_repl_offset;
    // Without a connection there is no backlog, and a lag would keep the replica of a dead primary from its promotion.
    if (hasApplied || !hasSource(info) || !(isUp || isResynchronizing)) this.#link.streamedAtMs = nowMs;
    const lagSeconds = Math.max(0, Math.floor((nowMs - this.#link.streamedAtMs) / 1000) - 1);
    if (isUp || info.master_sync_in_progress === '1' || info.loading === '1' || !hasSource(info))
      Object.assign(this.#link, { atMs: nowMs, fault: null });
    else if (nowMs - this.#link.atMs > SILENCE_MAX_SECONDS * 1000) {
      const source = `${info.master_host}:${info.master_port}`;
      const warning = info.master_link_status === 'up' ? null : await this.#lastWarning(signal);
      const message = warning === null ? t`${source} does not answer` : t`no connection to ${source}: ${warning}`;
      Object.assign(this.#link, { atMs: nowMs, fault: { kind: 'link', message } });
    }
    if (hasSource(info)) return { link: isStreaming ? 'streaming' : 'connecting', fault: this.#link.fault, lagSeconds };
    if (this.#refusedRun !== info.run_id || isEmpty(info)) return { link: 'none', fault: null, lagSeconds };
    const message = t`Redis would discard the keys of this copy, which the cluster does not know`;
    return { link: 'connecting', fault: { kind: 'history', message }, lagSeconds };
  }

  /** Redis names the cause of a failed start or connection only in its log. */
  async #lastWarning(signal: AbortSignal): Promise<string | null> {
    const words = ['tail', '-n', '4', this.#config?.get('logfile') || '/dev/null'];
    const lines = await runClient({ user: this.#parameters.user, words }, signal).catch(() => '');
    return [...lines.matchAll(/^\d+:\w [^#*]+ # (.*)/gm)].at(-1)?.[1] ?? null;
  }

  async start(call: DriverCall): Promise<void> {
    const { bin, config, user, rundir } = this.#parameters;
    const [paths, layout] = [await this.#paths(), await this.layout()];
    if (!(await fileStatus(paths.directory))) throw new DriverError(NEEDS_COPY, t`${paths.directory} is missing`);
    await prepareFiles(paths, layout, call.signal);
    const script = '[ -d "$0" ] || { mkdir -p "$0" && chown --no-dereference "$1:" "$0"; }';
    await runClient({ words: ['sh', '-c', script, rundir, user] }, call.signal);
    const own = { daemonize: 'yes', supervised: 'no', pidfile: layout.pidFile, unixsocket: this.#socket };
    const options = [...SETTINGS, ...Object.entries(own)].flatMap(([name, value]) => [`--${name}`, value]);
    // Redis quotes a faulty line of its configuration, which can have the password. Its last line names the cause.
    const lastLine = 'said=$("$@" 2>&1) || { printf "%s\\n" "$said" | tail -n 1 >&2; exit 1; }';
    const server = [bin, config, ...options, '--replicaof', ...NO_SOURCE];
    const [program = '', ...words] = asUser(user, 'sh', '-c', lastLine, 'sh', ...server);
    const started = await call.programs.runAsResource(program, ...words);
    if (started.exitCode !== 0) throw new Error(t`Redis has exited: ${started.errorLine}`);
    while ((await serverProcesses(layout)).length > 0) {
      const info = (await fileStatus(this.#socket)) && (await askInfo(this.#session, call.signal).catch(() => null));
      if (info?.loading === '0') return;
      await pause(POLL_MS, undefined, { signal: call.signal });
    }
    throw await this.#startFailure(paths, call.signal);
  }

  async #startFailure({ manifest }: RedisPaths, signal: AbortSignal): Promise<Error> {
    const { bin, user } = this.#parameters;
    const [warning, checker] = [await this.#lastWarning(signal), join(dirname(bin), 'redis-check-aof')];
    const isDamaged =
      (await fileStatus(manifest)) !== null &&
      (await fileStatus(checker)) !== null &&
      (await runClient({ user, words: [checker, manifest] }, signal).catch(() => null)) === null;
    const message = warning === null ? t`Redis has exited` : t`Redis has exited: ${warning}`;
    return new DriverError(isDamaged ? NEEDS_COPY : OCF_EXIT.genericError, message);
  }

  async prepareStop(call: DriverCall): Promise<void> {
    const info = await askInfo(this.#session, call.signal).catch(async (error: unknown) => {
      // A script that does not end makes Redis refuse every other command, and ignore the stop signal.
      if (errorMessage(error).startsWith('BUSY ')) await this.#session.ask('SHUTDOWN NOSAVE NOW', call.signal);
      throw error;
    });
    if (isPrimary(info)) await this.demote(call);
    // The append-only files have everything. A snapshot would take long, and a full disk would prevent the shutdown.
    if (info.aof_enabled === '1')
      await this.#session.ask('CONFIG SET shutdown-on-sigterm "nosave now force"', call.signal);
  }

  /** Redis applies each command as it reads it, unless it is paused. */
  async applyReceived({ signal }: DriverCall): Promise<void> {
    await this.#session.ask('CLIENT UNPAUSE', signal);
    for (let before: string | undefined; ;) {
      const info = await askInfo(this.#session, signal);
      const offsets = `${info.slave_read_repl_offset} ${info.slave_repl_offset}`;
      const isBusy = info.loading === '1' || info.aof_rewrite_in_progress === '1';
      if (isBusy && (await this.#isResynchronizing(info))) await pause(POLL_MS, undefined, { signal });
      else if (offsets === before) return;
      before = offsets;
    }
  }

  async promote({ isMixed, signal }: DriverCall): Promise<void> {
    // In one request, the promotion would also happen if the setting is refused.
    await this.#session.ask(setSynchronous(!isMixed), signal);
    await this.#session.ask('REPLICAOF NO ONE', signal);
  }

  /** The replica stays attached to the demoted server, and both keep their history, so neither needs a new copy. */
  async demote(call: DriverCall): Promise<void> {
    const info = parseInfo(await this.#session.ask(`CLIENT PAUSE ${call.timeoutMs} WRITE\nINFO`, call.signal));
    this.#aheadRun = (await this.#untilReplicaHas(info, call)) ? null : (info.run_id ?? null);
    await this.#session.ask(`REPLICAOF ${NO_SOURCE.join(' ')}`, call.signal);
    // Clients must look for the new primary. Their paused writes were never executed.
    await this.#session.ask('CLIENT KILL TYPE normal\nCLIENT KILL TYPE pubsub\nCLIENT UNPAUSE', call.signal);
  }

  /** Waits until the replica has the log up to the position in `paused`, or has stopped making progress. Returns which. */
  async #untilReplicaHas(paused: RedisInfo, call: DriverCall): Promise<boolean> {
    const replicaIn = (info: RedisInfo) => this.#replicas.read(info, call.peer?.addresses ?? []).replica;
    const [{ history, offset }, first] = [positionOf(paused), replicaIn(paused)];
    if (first === null || first.offset >= offset) return first !== null;
    // The replica's own confirmation takes up to a second, in which no client can write.
    const [peer, done] = [this.#openPeer(first.address), new AbortController()];
    const askPeer = async (signal: AbortSignal): Promise<void> => {
      for (;;) {
        const position = positionOf(await askInfo(peer, signal));
        if (position.history === history && position.offset >= offset) return done.abort();
        await pause(POLL_MS, undefined, { signal });
      }
    };
    const asking = askPeer(done.signal).catch(() => {});
    try {
      let progress = { offset: first.offset, atMs: performance.now() - first.silentSeconds * 1000 };
      while (!done.signal.aborted && performance.now() - progress.atMs < (SILENCE_MAX_SECONDS + 1) * 1000) {
        const replica = replicaIn(await askInfo(this.#session, call.signal));
        if (replica === null || replica.offset >= offset) return replica !== null;
        if (replica.offset > progress.offset) progress = { offset: replica.offset, atMs: performance.now() };
        await pause(POLL_MS, undefined, { signal: call.signal });
      }
      return done.signal.aborted;
    } finally {
      done.abort();
      await asking;
      peer.close();
    }
  }

  async synchronize({ signal }: DriverCall, isOn: boolean): Promise<void> {
    await this.#session.ask(setSynchronous(isOn), signal);
  }

  /** Redis cannot compare two copies. It replaces the replica's data unless that continues the primary's history. */
  async follow(call: DriverCall, mayDiscard: boolean): Promise<void> {
    const info = await askInfo(this.#session, call.signal);
    this.#refusedRun = mayDiscard || isEmpty(info) ? null : (info.run_id ?? null);
    if (this.#refusedRun !== null) return;
    this.#aheadRun = null;
    await this.#session.ask(`REPLICAOF ${await sourceOf(call)} ${this.#parameters.port}`, call.signal);
  }

  async disconnect({ signal }: DriverCall): Promise<void> {
    this.#refusedRun = null;
    await this.#session.ask(`REPLICAOF ${NO_SOURCE.join(' ')}`, signal);
  }

  #openPeer(host: string): ClientSession {
    const { client_bin, user, port } = this.#parameters;
    const [name, password] = [this.#config?.get('masteruser'), this.#config?.get('masterauth')];
    const options = ['-h', host, '-p', port, ...(name ? ['--user', name] : [])];
    return openSession(async () => ({ program: client_bin, user, options, password }));
  }

  async sizeOfPrimary(call: DriverCall): Promise<number> {
    const host = await sourceOf(call);
    const [peer, timeout] = [this.#openPeer(host), AbortSignal.timeout(PEER_ANSWER_MS)];
    try {
      const info = await askInfo(peer, AbortSignal.any([call.signal, timeout]));
      if (!isPrimary(info)) throw new Error(t`the server on ${host} is not a primary`);
      // The replica stores the primary's snapshot, and then the same data as an append-only file.
      return 2 * Math.min(Number(info.used_memory), Number(info.aof_current_size ?? Infinity));
    } catch (error) {
      throw timeout.aborted ? new Error(t`${host} does not answer`) : error;
    } finally {
      peer.close();
    }
  }

  /** Leaves the directory empty. A server that starts from files has no history, so `follow` would copy everything again. */
  async copy(): Promise<void> {}

  close(): void {
    this.#session.close();
  }
}

/** A site that was set up for `ocf:heartbeat:redis` has that agent's entry in `/etc/hosts`, and replicates by name. */
async function sourceOf({ peer }: DriverCall): Promise<string> {
  if (peer === null) throw new Error(t`the database has no other node`);
  const isByName = /^[^#\n]*\sno-such-master\b/m.test((await readSmallFile('/etc/hosts'))?.text ?? '');
  return isByName ? peer.name : (peer.addresses[0] ?? peer.name);
}
