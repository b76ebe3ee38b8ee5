/** Connects a standby to the primary, rewinds it if necessary, and finds out why it does not stream. */
import { errorMessage, t } from '@nyx/foundation';
import { runClient } from '../client-programs.ts';
import { PROMOTED_MARK, removeMark } from '../data-directory.ts';
import type { ReplicaFacts, ReplicationFault } from '../database-contract.ts';
import type { DriverCall } from '../driver.ts';
import { stopServer } from '../server-processes.ts';
import type { Installation } from './installation.ts';
import { writeLinkSettings } from './link-settings.ts';
import type { LocalSession, ServerState } from './local-session.ts';
import { RemotePrimary } from './remote-primary.ts';
import { ServerStart } from './server-start.ts';
import { type Past, relate, segmentName, timelineName } from './timelines.ts';

/** A receiver whose WAL is gone says `streaming` for a moment in each attempt. */
const STEADY_MS = 500;
const PROBE_EVERY_MS = 2000;
/** PostgreSQL retries forever if its WAL is gone or does not fit, and says so only in its log. */
const STALLED_MS = 10_000;
const SHUTDOWN_MS = 60_000;
/** A rewound standby opens only once it has caught up with the end of the rewind. */
const REOPEN_MS = 600_000;
const PAGE_BYTES = 8192;

/** A standby that has a source, but receives nothing. */
interface Outage {
  readonly stop: AbortController;
  nextProbeMs: number;
  /** Since when the primary has accepted every probe, while the standby has waited at this position. */
  stall: { readonly replayed: number | null; readonly sinceMs: number } | null;
  fault: ReplicationFault | null;
}

export class StandbyLink {
  readonly #installation: Installation;
  readonly #session: LocalSession;
  /** Why the last order to follow has left the standby disconnected. */
  #refusal: ReplicationFault | null = null;
  #receiver: { readonly pid: number; readonly sinceMs: number } | null = null;
  #outage: Outage | null = null;

  constructor(installation: Installation, session: LocalSession) {
    this.#installation = installation;
    this.#session = session;
  }

  describe(state: ServerState): Pick<ReplicaFacts, 'link' | 'fault'> {
    const isStreaming = this.#isStreaming(state);
    if (isStreaming || state.link === 'none' || state.source === '') this.#endOutage();
    if (state.link === 'none')
      return { link: this.#refusal?.kind === 'history' ? 'connecting' : 'none', fault: this.#refusal };
    if (isStreaming) return { link: 'streaming', fault: null };
    if (state.source === '')
      return { link: 'connecting', fault: { kind: 'link', message: t`primary_conninfo has been set to nothing` } };
    this.#outage ??= {
      stop: new AbortController(),
      nextProbeMs: performance.now() + STEADY_MS,
      stall: null,
      fault: null,
    };
    if (performance.now() >= this.#outage.nextProbeMs) void this.#probe(this.#outage, state);
    return { link: 'connecting', fault: this.#outage.fault };
  }

  #isStreaming({ receiver }: ServerState): boolean {
    if (receiver === null) return false;
    if (this.#receiver?.pid !== receiver.pid) this.#receiver = { pid: receiver.pid, sinceMs: performance.now() };
    return receiver.hasData || performance.now() - this.#receiver.sinceMs >= STEADY_MS;
  }

  /** Connects as the receiver does, because no view has the receiver's error. Runs beside the looks. */
  async #probe(outage: Outage, { source, replayed, isIdle }: ServerState): Promise<void> {
    outage.nextProbeMs = Infinity;
    try {
      await new RemotePrimary(this.#installation, source).past(outage.stop.signal);
      if (!isIdle || outage.stall?.replayed !== replayed) outage.stall = { replayed, sinceMs: performance.now() };
      const message = t`the primary accepts this standby, but no longer has the WAL that continues its data`;
      outage.fault = performance.now() - outage.stall.sinceMs < STALLED_MS ? null : { kind: 'history', message };
    } catch (error) {
      outage.stall = null;
      outage.fault = { kind: 'link', message: errorMessage(error) };
    }
    outage.nextProbeMs = performance.now() + PROBE_EVERY_MS;
  }

  #endOutage(): void {
    this.#outage?.stop.abort();
    this.#outage = null;
  }

  forget(): void {
    this.#refusal = null;
    this.#endOutage();
  }

  async disconnect(call: DriverCall): Promise<void> {
    this.forget();
    const { link, source } = await this.#session.state(call.signal);
    // A server that was started in another way does not read Nyx's file.
    if (link === null) return this.restart(call);
    if (link === 'none' && source === '') return;
    await this.#connect(null, call.signal);
    await this.#session.until(({ receiver }) => receiver === null, call.signal);
  }

  async restart(call: DriverCall): Promise<void> {
    await this.#stop(call.signal);
    await new ServerStart(this.#installation, call).run(null);
  }

  async #stop(signal: AbortSignal): Promise<void> {
    this.#session.close();
    await stopServer(this.#installation.layout, SHUTDOWN_MS, signal);
  }

  async #connect(source: string | null, signal: AbortSignal): Promise<void> {
    // `ALTER SYSTEM` outranks Nyx's file. The statement needs room on the disk, so it runs only if there is a value.
    const reset = `SELECT 'ALTER SYSTEM RESET primary_conninfo' FROM pg_settings
      WHERE name = 'primary_conninfo' AND sourcefile LIKE '%/postgresql.auto.conf' \\gexec`;
    await this.#session.ask(reset, signal);
    await writeLinkSettings(this.#installation, source, signal);
    await this.#session.reload(
      (state) => state.source === (source ?? '') && state.link === (source ? 'peer' : 'none'),
      signal,
    );
  }

  /** Checks the data first: a standby that has fetched a history file which does not fit it never starts again. */
  async follow(call: DriverCall, mayDiscard: boolean): Promise<void> {
    await this.disconnect(call);
    try {
      const message = await this.#join(await RemotePrimary.find(this.#installation, call), call, mayDiscard);
      this.#refusal = message === null ? null : { kind: 'history', message };
    } catch (error) {
      if (!call.signal.aborted) this.#refusal = { kind: 'link', message: errorMessage(error) };
      throw error;
    }
  }

  /** Returns why the data cannot follow, or `null` once it does. */
  async #join(primary: RemotePrimary, call: DriverCall, mayDiscard: boolean): Promise<string | null> {
    const [installation, { signal }] = [this.#installation, call];
    const own = await this.#ownPast(signal);
    const theirs = await primary.past(signal);
    const relation = relate(own, theirs, (await installation.has(PROMOTED_MARK)) ? installation.nodeName : null);
    if (relation === 'forked')
      return mayDiscard ? this.#rewind(primary, theirs, call) : t`this copy has WAL that the primary lacks`;
    if (relation === 'unrelated' || !(mayDiscard || (await this.#hasSameWal(primary, own, signal))))
      return t`this copy has another history than the primary`;
    await this.#connect(primary.source, signal);
    return null;
  }

  /** The standby aims for the newest timeline that it has a file for. */
  async #ownPast(signal: AbortSignal): Promise<Past> {
    const { system, replayed } = await this.#session.until(({ isIdle, isPaused }) => isIdle || isPaused, signal);
    const newest = `SELECT left(max(name), 8) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{8}[.]history$';`;
    const timeline = Number.parseInt((await this.#session.ask(newest, signal)) || '1', 16);
    const read = `SELECT pg_read_file('pg_wal/${timelineName(timeline)}.history', 0, 1 << 24, true);`;
    return { system, timeline, offset: replayed ?? 0, history: await this.#session.ask(read, signal) };
  }

  /**
   * A backup that was started by hand stays on its timeline, and writes other records at the same positions. So this compares
   * the last WAL file. If the primary lacks that file or does not show it, the standby's own checks of each record remain.
   */
  async #hasSameWal(primary: RemotePrimary, { timeline, offset }: Past, signal: AbortSignal): Promise<boolean> {
    const size = Number(await this.#session.ask('SELECT bytes_per_wal_segment FROM pg_control_init();', signal));
    const file = `pg_wal/${segmentName(timeline, Math.floor((offset - 1) / size), size)}`;
    // After a switch to the next file, the standby may not have received the padding.
    const read = (name: string) => `pg_read_binary_file('${name}', 0, ${offset % size || PAGE_BYTES}, true)`;
    const digest = `SELECT sha256(coalesce(${read(file)}, ${read(`${file}.partial`)}));`;
    const [own, theirs] = [await this.#session.ask(digest, signal), await primary.ask(digest, signal).catch(() => '')];
    return own === theirs || own === '' || theirs === '';
  }

  /** The dry run finds most obstacles while the data is still whole. */
  async #rewind(primary: RemotePrimary, theirs: Past, call: DriverCall): Promise<string | null> {
    const [installation, { signal }] = [this.#installation, call];
    let isStopped = false;
    try {
      await primary.publishTimeline(theirs.timeline, signal);
      isStopped = true;
      await this.#stop(signal);
      await primary.rewind(signal, '--dry-run');
    } catch (error) {
      signal.throwIfAborted();
      if (isStopped) await new ServerStart(installation, call).run(null);
      // If the primary is gone, the next order tries again.
      await primary.past(signal);
      return t`this copy cannot be rewound: ${errorMessage(error)}`;
    }
    const asRoot = (script: string) =>
      runClient({ words: ['sh', '-ec', `${script}; sync "\${0%/*}/"`, installation.rewindMark] }, signal);
    await asRoot('rm -f "$0"; dd if=/dev/null of="$0" conv=excl,fsync status=none');
    await primary.rewind(signal);
    // The rewind has copied the primary's mark.
    await removeMark(installation.layout, PROMOTED_MARK, signal);
    await asRoot('rm "$0"');
    const reopening = { ...call, signal: AbortSignal.any([signal, AbortSignal.timeout(REOPEN_MS)]) };
    await new ServerStart(installation, reopening).run(primary.source);
    return null;
  }
}
