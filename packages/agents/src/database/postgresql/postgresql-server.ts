/** Observes a PostgreSQL server, and changes its role. */
import { t } from '@nyx/foundation';
import type { PrimaryFacts, ReplicaFacts, ReplicationFault } from '../database-contract.ts';
import type { DatabaseServer, DriverCall, ServerLayout } from '../driver.ts';
import { stopServer } from '../server-processes.ts';
import type { Installation } from './installation.ts';
import { LocalSession, type ServerState } from './local-session.ts';
import { RemotePrimary } from './remote-primary.ts';
import { lowLimits, ORIGINAL_MARK, ServerStart } from './server-start.ts';
import { StandbyLink } from './standby-link.ts';
import { SynchronousMode } from './synchronous-mode.ts';
import { formatLsn, originComment, timelineName } from './timelines.ts';

/** A longer backlog may be waiting for a query or for `recovery_min_apply_delay`. */
const BACKLOG_MS = 200;

export class PostgresqlServer implements DatabaseServer {
  readonly #installation: Installation;
  readonly #session: LocalSession;
  readonly #mode: SynchronousMode;
  readonly #link: StandbyLink;
  /** When each waiting commit was first seen. The server knows only when its statement began. */
  #waitingSinceMs = new Map<string, number>();
  #caughtUpMs = -Infinity;
  /** Why the replay is paused. It is looked up once for each pause. */
  #pause: { readonly fault: ReplicationFault | null } | null = null;

  constructor(installation: Installation) {
    this.#installation = installation;
    this.#session = new LocalSession(installation);
    this.#mode = new SynchronousMode(installation, this.#session);
    this.#link = new StandbyLink(installation, this.#session);
  }

  async layout(): Promise<ServerLayout> {
    return this.#installation.layout;
  }

  validate(): Promise<void> {
    return this.#installation.validate();
  }

  identifyData(): Promise<string | null> {
    return this.#installation.identifyData();
  }

  async observe(call: DriverCall): Promise<PrimaryFacts | ReplicaFacts> {
    const state = await this.#session.state(call.signal, call.peer?.name);
    const { system, timeline, flushed, isEmpty } = state;
    const position = { history: `${system}:${timeline}`, offset: flushed };
    const facts = { position, isEmpty, description: `timeline ${timeline}, position ${formatLsn(flushed)}` };
    if (!state.isStandby) {
      const isSynchronous = await this.#mode.follow(state, call);
      const replica = { hasReplica: state.confirmed !== null, confirmedOffset: state.confirmed };
      return { ...facts, ...replica, role: 'primary', isSynchronous, waitingMs: this.#waitingMs(state) };
    }
    const { link, fault } = this.#link.describe(state);
    return {
      ...facts,
      role: 'replica',
      // A standby acknowledges only WAL that is on its disk.
      run: '',
      // Two timelines can have the same number, so only a stream shows that a position is one of the primary's.
      position: link === 'streaming' ? position : null,
      link,
      fault: (await this.#pauseFault(state, call.signal)) ?? fault,
      lagSeconds: this.#lagSeconds(state),
      unused: { lineage: system, isCopy: !(await this.#installation.has(ORIGINAL_MARK)) },
    };
  }

  #waitingMs({ waiting }: ServerState): number {
    const nowMs = performance.now();
    this.#waitingSinceMs = new Map(waiting?.map((commit) => [commit, this.#waitingSinceMs.get(commit) ?? nowMs]));
    return Math.floor(nowMs - Math.min(nowMs, ...this.#waitingSinceMs.values()));
  }

  /** After a quiet time, the last replayed commit is much older than the first one that waits. */
  #lagSeconds({ isIdle, replayed, flushed, replayAgeSeconds }: ServerState): number {
    if (isIdle || replayed === flushed) this.#caughtUpMs = performance.now();
    return Math.max(0, Math.floor(Math.min(replayAgeSeconds ?? 0, (performance.now() - this.#caughtUpMs) / 1000)));
  }

  /** A standby pauses by itself when the primary raises a limit above its own. */
  async #pauseFault({ isPaused }: ServerState, signal: AbortSignal): Promise<ReplicationFault | null> {
    if (!isPaused) this.#pause = null;
    else if (this.#pause === null) {
      const [low] = await lowLimits(this.#installation, (name) => this.#session.ask(`SHOW ${name};`, signal), signal);
      const message =
        low && t`${low.name} is lower than on the primary. Raise it to ${low.needed}, and restart this standby`;
      this.#pause = { fault: message ? { kind: 'apply', message } : null };
    }
    return this.#pause?.fault ?? null;
  }

  start(call: DriverCall): Promise<void> {
    this.close();
    return new ServerStart(this.#installation, call).run(null);
  }

  /** A fast shutdown ends the sessions of waiting commits without an answer. */
  async prepareStop(): Promise<void> {}

  async applyReceived(call: DriverCall): Promise<void> {
    const { signal } = call;
    this.#pause = null;
    const first = await this.#session.state(signal);
    // Such a standby shuts down if it is resumed. Its start raises the limit.
    if (await this.#pauseFault(first, signal)) await this.#link.restart(call);
    else if (first.isPaused) await this.#session.ask('SELECT pg_wal_replay_resume();', signal);
    const isApplied = ({ isIdle, replayed, flushed }: ServerState): boolean =>
      isIdle || (first.receiver !== null && replayed === flushed);
    const deadlineMs = performance.now() + BACKLOG_MS;
    if (isApplied(await this.#session.until((state) => isApplied(state) || performance.now() > deadlineMs, signal)))
      return;
    await this.#link.disconnect(call);
    if (!(await this.#session.until(({ isIdle, isPaused }) => isIdle || isPaused, signal)).isIdle)
      await this.applyReceived(call);
  }

  async promote(call: DriverCall): Promise<void> {
    const [installation, { signal }] = [this.#installation, call];
    // A standby that has paused for a low limit ignores a promotion.
    if (this.#pause !== null) await this.applyReceived(call);
    await this.#mode.require(call);
    // Its own wait would look only ten times a second.
    await this.#session.ask('SELECT pg_promote(false) WHERE pg_is_in_recovery();', signal);
    const { timeline } = await this.#session.until(({ isStandby }) => !isStandby, signal);
    this.#link.forget();
    // The session's shell is quicker than another program as the server's user.
    const [comment, file] = [originComment(timeline, installation.nodeName), `${timelineName(timeline)}.history`];
    await this.#session.ask(`\\! echo '${comment}' >>"$PGDATA/pg_wal/${file}"`, signal);
    await this.#mode.allowRewind(signal);
  }

  /** The shutdown sends all WAL to a connected standby, so that this server can follow it without a rewind. */
  async demote(call: DriverCall): Promise<void> {
    this.close();
    await stopServer(this.#installation.layout, call.timeoutMs / 2, call.signal);
    await this.start(call);
  }

  async synchronize(call: DriverCall, isOn: boolean): Promise<void> {
    await (isOn ? this.#mode.request(call) : this.#mode.switchOff(call.signal));
  }

  follow(call: DriverCall, mayDiscard: boolean): Promise<void> {
    return this.#link.follow(call, mayDiscard);
  }

  disconnect(call: DriverCall): Promise<void> {
    return this.#link.disconnect(call);
  }

  async sizeOfPrimary(call: DriverCall): Promise<number> {
    return (await RemotePrimary.find(this.#installation, call)).size(call.signal);
  }

  async copy(call: DriverCall, directory: string, onProgress: (copiedBytes: number) => void): Promise<void> {
    await (await RemotePrimary.find(this.#installation, call)).copy(directory, onProgress, call.signal);
  }

  close(): void {
    this.#mode.cancel();
    this.#link.forget();
    this.#session.close();
  }
}
