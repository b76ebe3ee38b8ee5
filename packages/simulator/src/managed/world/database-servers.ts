/**
 * Models a replicated database on two hosts, its driver, and a client that writes all the time. It checks that no
 * acknowledged write is lost: a promoted copy has them all, and no rewind or resynchronization erases one.
 *
 * The three kinds differ in what a replica keeps. PostgreSQL stores what it has received. The others lose what they have
 * not applied when they restart, and Redis copies its primary by itself. The client of Redis sends `WAIT`.
 * A switchover of Redis must also keep the writes that still wait, because other clients have got their reply.
 */

import type { DatabaseKind, DatabaseWork, Effects, InputBody, OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedChecker, OperatorRequest } from '../checkers/checker.ts';
import { DATA } from './documents.ts';
import type { AgentEnding, AgentRun } from './host-agents.ts';
import type { ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';

type DatabaseEvent = Extract<InputBody, { type: 'database' }>['event'];
type Facts = Extract<DatabaseEvent, { type: 'facts' }>['facts'];

const TICK_MS = 100;
/** A replica receives and applies this many writes in a tick, and the client makes one. */
const WRITES_PER_TICK = 8;
const ORDER_MS = { observe: 5, synchronize: 30, disconnect: 30, follow: 200, apply: 200, rebuild: 2000 } as const;
const NEEDS_COPY = 90;

const AGENTS = { postgresql: 'ocf:nyx:pgsqlms', mariadb: 'ocf:nyx:mariadb', redis: 'ocf:nyx:redis' } as const;

/** Returns `document` with a database and its address in place of its resources. */
export const withDatabase = (document: string, kind: DatabaseKind): string =>
  document.replace(
    /^resources:[\s\S]*/m,
    `resources:
  ${DATA}:
    promotable: {}
    migration-threshold: never
    retry: true
    primitive: { agent: "${AGENTS[kind]}", operations: { monitor: [{ interval: 1s, role: Promoted }, { interval: 2s, role: Unpromoted }] } }
  address: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: 192.0.2.7 } }
constraints: [{ colocate: address, with: promoted ${DATA} }, { order: [promote ${DATA}, address] }]
`,
  );

interface Files {
  readonly id: string;
  /** The writes, by their numbers. */
  log: number[];
  applied: number;
  wasPrimary: boolean;
  isUnused: boolean;
}

interface Server {
  run: string;
  isLinked: boolean;
  hasDiverged: boolean;
  isPaused: boolean;
  isSynchronous: boolean;
  /** Redis was demoted with writes that its replica lacks. It is a switchover while clients and the peer reach the host. */
  ahead: 'switchover' | 'failover' | null;
  /** The commits that wait for the replica, by their place in the log. */
  waiting: { readonly index: number; readonly sinceMs: number }[];
}

interface Copy {
  readonly host: ManagedHost;
  files: Files | null;
  server: Server | null;
  /** An operator has given up the other copy's writes in favor of this one. */
  isForced: boolean;
}

export class DatabaseServers implements ManagedChecker {
  readonly property = 'no acknowledged write of a database is lost';
  evaluations = 0;
  isLinkBroken = false;
  /** The hosts that clients cannot reach. */
  readonly unreached = new Set<ManagedHost>();
  lastAcknowledgedMs = 0;
  readonly #cluster: ManagedCluster;
  readonly #kind: DatabaseKind;
  readonly #copies: readonly Copy[];
  /** The writes that every primary must have. */
  readonly #acknowledged = new Set<number>();
  /** The acknowledged writes that an operator has given up. Only an operator may erase them. */
  readonly #stranded = new Set<number>();
  #count = 0;

  constructor(cluster: ManagedCluster, kind: DatabaseKind) {
    this.#cluster = cluster;
    this.#kind = kind;
    this.#copies = cluster.hosts
      .slice(0, 2)
      .map((host) => ({ host, files: { ...this.#newFiles([]), isUnused: true }, server: null, isForced: false }));
    cluster.scores.isSetByOthers = (thing) => thing === DATA;
    const { behavior } = cluster;
    const agent = behavior.agent.bind(behavior);
    behavior.agent = (host, operation) => ({ ...agent(host, operation), ...this.#refusal(host, operation) });
    this.#tick();
  }

  get primary(): ManagedHost | undefined {
    return this.#copies.find((copy) => this.#isPrimary(copy))?.host;
  }

  // Faults.

  pauseReplica(isPaused: boolean): void {
    for (const copy of this.#copies) if (copy.server && !this.#isPrimary(copy)) copy.server.isPaused = isPaused;
  }

  /** As when an administrator stops and starts MariaDB's replication. */
  discardRelayLog(): void {
    for (const copy of this.#copies) if (copy.server && !this.#isPrimary(copy)) this.#beginRun(copy);
  }

  /** Puts an old backup in place of the files of a stopped server, unless they have the only copy of a write. */
  restoreBackup(host: ManagedHost): boolean {
    const copy = this.#copyOn(host);
    const other = copy && this.#other(copy).files;
    if (!copy?.files || copy.server || !other || this.#stranded.size > 0) return false;
    if (this.#missingIn(other.log.slice(0, this.#kind === 'postgresql' ? undefined : other.applied)).length > 0)
      return false;
    copy.files = this.#newFiles(copy.files.log.slice(0, copy.files.log.length >> 1));
    return true;
  }

  // What the cluster does.

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    const copy = resource === DATA && this.#copyOn(host);
    if (!copy) return;
    const server = { run: '', isLinked: false, hasDiverged: false, isPaused: false, isSynchronous: true, waiting: [] };
    copy.server = isActive ? { ...server, ahead: null } : null;
    this.#beginRun(copy);
  }

  onPromoted(host: ManagedHost, resource: string, isPromoted: boolean): void {
    const copy = resource === DATA ? this.#copyOn(host) : undefined;
    if (!copy?.server || !copy.files) return;
    Object.assign(copy.server, {
      isLinked: false,
      hasDiverged: false,
      isPaused: false,
      isSynchronous: true,
      waiting: [],
      ahead: null,
    });
    if (!isPromoted) return this.#handOver(copy);
    const former = this.#other(copy);
    if (former.server?.ahead === 'switchover' && this.#isServing(former.host) && !copy.isForced)
      throw new Violation(this.property, `a switchover to ${host.name} loses the last writes of ${former.host.name}`);
    // Beside a node at feature level 1, the timeouts of these servers end synchronous mode.
    if (this.#kind !== 'postgresql' && host.manager?.core.databaseContext(DATA)?.isMixed)
      copy.server.isSynchronous = false;
    this.evaluations++;
    const missing = this.#missingIn(copy.files.log);
    if (missing.length > 0 && !copy.isForced)
      throw new Violation(this.property, `${host.name} is promoted without ${missing.length} acknowledged writes`);
    for (const write of missing) this.#acknowledged.delete(write) && this.#stranded.add(write);
    Object.assign(copy.files, { applied: copy.files.log.length, wasPrimary: true, isUnused: false });
  }

  onAgent(host: ManagedHost, { resource }: OperationInFlight, ending: AgentEnding | null): void {
    if (resource === DATA && ending?.status === 'done') this.#report(host);
  }

  onStep(host: ManagedHost, input: InputBody, effects: Effects): void {
    const copy = this.#copyOn(host);
    // A former primary that is recovered alone cannot know that its peer has continued.
    if (copy && input.type === 'submit' && input.command.type === 'recover')
      copy.isForced ||= copy.files?.wasPrimary === true;
    for (const work of effects.databases) this.#carryOut(host, work);
  }

  /** Call this before an operator's command is sent, because it takes effect even if its reply is lost. */
  expect({ command }: Pick<OperatorRequest, 'command'>): void {
    if (command.type !== 'promote-database' && command.type !== 'rebuild-database') return;
    const copy = this.#copyOn(this.#cluster.host(command.node));
    if (copy && command.type === 'promote-database') copy.isForced = true;
    else for (const write of copy?.files?.log ?? []) this.#stranded.delete(write);
  }

  // The driver.

  #refusal(host: ManagedHost, { resource, kind }: OperationInFlight): Partial<AgentRun> {
    const copy = resource === DATA && this.#copyOn(host);
    if (!copy) return {};
    if (kind === 'start' && copy.files === null) return { takesEffect: false, exitCode: NEEDS_COPY };
    if (kind !== 'promote' || this.#isPrimary(copy)) return {};
    const promotable = host.manager?.core.databaseContext(DATA)?.promotable;
    const { data = copy.files?.id, run = copy.server?.run } = promotable ?? {};
    if (!promotable || data !== copy.files?.id || run !== copy.server?.run) return { takesEffect: false, exitCode: 1 };
    return { effectAt: 0 };
  }

  /** The demotion of Redis waits for a replica that makes progress. */
  #handOver(copy: Copy): void {
    const { files, server, host } = copy;
    if (this.#kind !== 'redis' || !files || !server) return;
    const { files: theirs, server: replica } = this.#other(copy);
    if (theirs && replica?.isLinked && !replica.hasDiverged && !this.isLinkBroken && follows(theirs.log, files.log))
      theirs.log = [...files.log];
    else if (theirs?.log.at(-1) !== files.log.at(-1))
      server.ahead = host.manager?.core.databaseContext(DATA)?.isMixed === false ? 'switchover' : 'failover';
  }

  #carryOut(host: ManagedHost, { order }: DatabaseWork): void {
    const { manager } = host;
    const copy = this.#copyOn(host);
    this.#cluster.queue.after(ORDER_MS[order.type], () => {
      if (!copy || manager === null || host.manager !== manager) return;
      if (order.type !== 'observe') this.#cluster.say(`${host.name} orders ${JSON.stringify(order)}`);
      const error = order.type === 'observe' ? null : this.#obey(copy, order);
      const progress = { copiedBytes: 1 << 20, totalBytes: 1 << 20 };
      if (order.type === 'rebuild' && error === null)
        manager.take({ type: 'database', resource: DATA, event: { type: 'progress', progress } });
      this.#report(host);
      manager.take({
        type: 'database',
        resource: DATA,
        event: { type: 'order-ended', order, end: { error, formerDirectory: null } },
      });
    });
  }

  #obey(copy: Copy, order: DatabaseWork['order']): string | null {
    const { server, files } = copy;
    const source = this.#sourceOf(copy);
    if (this.#isPrimary(copy) !== (order.type === 'synchronize')) return "the server's role has changed";
    if (order.type === 'rebuild') {
      if (!source) return 'the primary does not answer';
      this.#discard(copy, source);
      copy.files = this.#newFiles([...source.log]);
      if (server) Object.assign(server, { isLinked: false, hasDiverged: false });
      this.#beginRun(copy);
      return null;
    }
    if (!server || !files) return 'the server is not running';
    if (order.type === 'synchronize') server.isSynchronous = order.isOn;
    if (order.type === 'apply') server.isPaused = false;
    if (order.type === 'disconnect') Object.assign(server, { isLinked: false, hasDiverged: false });
    if (order.type !== 'follow') return null;
    if (!source) return 'the primary does not answer';
    server.ahead = null;
    const mayRewind = order.mayDiscard && this.#kind !== 'mariadb';
    if (!follows(files.log, source.log) && mayRewind) this.#discard(copy, source);
    Object.assign(server, { isLinked: true, hasDiverged: !follows(files.log, source.log) });
    return null;
  }

  #report(host: ManagedHost): void {
    const copy = this.#copyOn(host);
    if (copy)
      host.manager?.take({ type: 'database', resource: DATA, event: { type: 'facts', facts: this.#factsOf(copy) } });
  }

  #factsOf(copy: Copy): Facts {
    const { files, server } = copy;
    const ofFiles = {
      data: files?.id ?? null,
      wasPrimary: files?.wasPrimary ?? false,
      promotionMark: files?.wasPrimary ? files.id : null,
    };
    if (!files || !server) return { ...ofFiles, role: 'stopped' };
    const position = { history: 'log', offset: files.log.length };
    const shared = { ...ofFiles, position, description: `${files.log.length} writes`, isEmpty: false };
    if (this.#isPrimary(copy)) {
      const replica = this.#other(copy);
      const waitingMs = this.#cluster.queue.nowMs - (server.waiting[0]?.sinceMs ?? this.#cluster.queue.nowMs);
      const hasReplica = this.#isStreaming(replica);
      const confirmedOffset = hasReplica ? (replica.files?.log.length ?? null) : null;
      return {
        ...shared,
        role: 'primary',
        isSynchronous: server.isSynchronous,
        hasReplica,
        waitingMs,
        confirmedOffset,
      };
    }
    const link = this.#isStreaming(copy) ? 'streaming' : server.isLinked ? 'connecting' : 'none';
    const fault = {
      kind: server.hasDiverged ? 'history' : 'link',
      message: server.hasDiverged ? 'diverged' : 'no route',
    } as const;
    return {
      ...shared,
      role: 'replica',
      run: server.run,
      isAhead: server.ahead !== null,
      link,
      fault: link === 'connecting' ? fault : null,
      lagSeconds: Math.floor(((files.log.length - files.applied) * TICK_MS) / 1000),
      unused: files.isUnused ? { lineage: 'new', isCopy: copy !== this.#copies[0] } : null,
    };
  }

  // The servers.

  #tick(): void {
    for (const { server, host } of this.#copies)
      if (server?.ahead === 'switchover' && !this.#isServing(host)) server.ahead = 'failover';
    for (const copy of this.#copies) if (!this.#isPrimary(copy)) this.#replicate(copy);
    for (const copy of this.#copies) if (this.#isPrimary(copy)) this.#commit(copy);
    this.#cluster.queue.after(TICK_MS, () => this.#tick());
  }

  #replicate(copy: Copy): void {
    const { files, server } = copy;
    if (!files || !server) return;
    const source = server.isLinked && !server.hasDiverged ? this.#sourceOf(copy) : null;
    if (source && !follows(files.log, source.log)) {
      if (this.#kind === 'redis') this.#discard(copy, source);
      else server.hasDiverged = true;
    }
    if (source && !server.hasDiverged) {
      files.log.push(...source.log.slice(files.log.length, files.log.length + WRITES_PER_TICK));
      Object.assign(files, { wasPrimary: false, isUnused: false });
      copy.isForced = false;
    }
    if (!server.isPaused) files.applied = Math.min(files.log.length, files.applied + WRITES_PER_TICK);
  }

  #commit(copy: Copy): void {
    const { files, server, host } = copy;
    if (!files || !server) return;
    const replica = this.#other(copy);
    const received = this.#isStreaming(replica) ? (replica.files?.log.length ?? 0) : 0;
    const done = server.waiting.filter(({ index }) => !server.isSynchronous || index < received);
    server.waiting = server.waiting.slice(done.length);
    for (const { index } of done) this.#acknowledged.add(files.log[index] ?? 0);
    if (done.length > 0) this.lastAcknowledgedMs = this.#cluster.queue.nowMs;
    if (!host.agents?.active.has('address') || this.unreached.has(host) || server.waiting.length >= WRITES_PER_TICK)
      return;
    server.waiting.push({ index: files.log.length, sinceMs: this.#cluster.queue.nowMs });
    files.applied = files.log.push(++this.#count);
  }

  /** Cuts the copy's log back to what it shares with the primary's. */
  #discard(copy: Copy, source: Files): void {
    const { files, host } = copy;
    if (!files) return;
    const shared = files.log.findIndex((write, index) => source.log[index] !== write);
    const dropped = shared < 0 ? [] : files.log.splice(shared);
    this.evaluations++;
    if (dropped.some((write) => this.#acknowledged.has(write) || this.#stranded.has(write)))
      throw new Violation(this.property, `${host.name} erases acknowledged writes that its primary lacks`);
    files.applied = Math.min(files.applied, files.log.length);
    this.#beginRun(copy);
  }

  #beginRun({ files, server }: Copy): void {
    if (this.#kind === 'postgresql') return;
    if (files) files.log.length = files.applied;
    if (server) server.run = `run ${++this.#count}`;
  }

  #newFiles(log: number[]): Files {
    return { id: `files ${++this.#count}`, log, applied: log.length, wasPrimary: false, isUnused: false };
  }

  #missingIn(log: readonly number[]): number[] {
    return [...this.#acknowledged.difference(new Set(log))];
  }

  #copyOn(host: ManagedHost): Copy | undefined {
    return this.#copies.find((copy) => copy.host === host);
  }

  #other(copy: Copy): Copy {
    return this.#copies.find((other) => other !== copy) ?? copy;
  }

  #isPrimary({ host }: Copy): boolean {
    return host.agents?.promoted.has(DATA) ?? false;
  }

  /** Whether clients reach the host, and every running manager has it online. */
  #isServing(host: ManagedHost): boolean {
    const isOnlineFor = ({ manager }: ManagedHost): boolean =>
      manager?.core.status().nodes.some(({ name, state }) => name === host.name && state === 'online') ?? true;
    return host.manager !== null && !this.unreached.has(host) && this.#cluster.hosts.every(isOnlineFor);
  }

  /** Returns the files of the peer, if it is a primary that the copy can reach. */
  #sourceOf(copy: Copy): Files | null {
    const other = this.#other(copy);
    return !this.isLinkBroken && this.#isPrimary(other) ? other.files : null;
  }

  #isStreaming(copy: Copy): boolean {
    const { files, server } = copy;
    const source = server?.isLinked && !server.hasDiverged ? this.#sourceOf(copy) : null;
    return source !== null && files !== null && follows(files.log, source.log);
  }
}

/** Whether `log` is the beginning of `source`. Equal writes have equal predecessors, so the last one decides. */
const follows = (log: readonly number[], source: readonly number[]): boolean => log.at(-1) === source[log.length - 1];
