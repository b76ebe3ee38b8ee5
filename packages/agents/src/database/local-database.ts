/** Runs the operations and orders of one database on this node, in the steps that all kinds of servers share. */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { errorMessage, t } from '@nyx/foundation';
import { type BuiltinAnswer, ocfAnswer } from '../builtin/builtin-agent.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { DirectoryExchange, PROMOTED_MARK, removeMark, USED_MARK, writeMark } from './data-directory.ts';
import type { DatabaseFacts, DatabaseOrder, RebuildProgress, RoleFacts } from './database-contract.ts';
import { fileStatus } from './database-files.ts';
import { type DatabaseServer, type DriverCall, DriverError, NEEDS_COPY, type ServerLayout } from './driver.ts';
import { findServer, isSuspended, serverProcesses, stopServer } from './server-processes.ts';

/** How long a look at the server waits for its answer. */
const LOOK_MS = 3000;
const RETRY_MS = 100;
/** How long the server of a rebuilt copy gets for its shutdown. Its files are only kept in case of a mistake. */
const REPLACED_STOP_MS = 30_000;
const SUCCESS = ocfAnswer(OCF_EXIT.success);

export interface LocalListener {
  onFacts(facts: DatabaseFacts): void;
  onProgress(progress: RebuildProgress): void;
}

export class LocalDatabase {
  readonly #server: DatabaseServer;
  readonly #listener: LocalListener;
  #queue: Promise<unknown> = Promise.resolve();
  /** An order is at work on a replica, and may restart it. That is no failure of the resource. */
  #isRestarting = false;

  constructor(server: DatabaseServer, listener: LocalListener) {
    this.#server = server;
    this.#listener = listener;
  }

  get isRestarting(): boolean {
    return this.#isRestarting;
  }

  close(): void {
    this.#server.close();
  }

  /** Runs an OCF action. */
  async run(action: string, call: DriverCall): Promise<BuiltinAnswer> {
    if (action === 'notify' || (action === 'monitor' && this.#isRestarting)) return SUCCESS;
    try {
      return await this.#inTurn(() => (action === 'monitor' ? this.#monitor(call) : this.#change(action, call)));
    } catch (error) {
      return ocfAnswer(error instanceof DriverError ? error.exitCode : OCF_EXIT.genericError, errorMessage(error));
    }
  }

  /** Carries out an order. Returns the directory of the former files after a rebuild. */
  async carryOut(order: DatabaseOrder, call: DriverCall): Promise<string | null> {
    if (order.type === 'rebuild') return this.#rebuild(call);
    await this.#inTurn(() => this.#thenLook(call, () => this.#obey(order, call)));
    return null;
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => {});
    return result;
  }

  async #thenLook<Result>(call: DriverCall, work: () => Promise<Result>): Promise<Result> {
    call.signal.throwIfAborted();
    try {
      return await work();
    } finally {
      await this.#look(call).catch(() => {});
    }
  }

  /** Reports and returns the facts. */
  async #look(call: DriverCall): Promise<DatabaseFacts> {
    const layout = await this.#server.layout();
    const signal = AbortSignal.any([call.signal, AbortSignal.timeout(LOOK_MS)]);
    const role = await this.#ask(layout, { ...call, signal });
    // A canceled look says nothing about the server.
    call.signal.throwIfAborted();
    const markOf = (name: string) => fileStatus(join(layout.directory, name));
    const isUsed = role.role === 'primary' || (role.role === 'replica' && role.link === 'streaming');
    // A full disk must not hide the facts. The next look tries again.
    if (isUsed) await this.#correctMarks(layout, role.role === 'primary', signal).catch(() => {});
    const promoted = await markOf(PROMOTED_MARK);
    const wasUsed = role.role === 'replica' && role.unused !== null && (promoted ?? (await markOf(USED_MARK)));
    const facts: DatabaseFacts = {
      ...(wasUsed ? { ...role, unused: null } : role),
      data: await this.#server.identifyData(),
      wasPrimary: promoted !== null || role.role === 'primary',
      promotionMark: promoted && String(Math.floor(promoted.birthtimeMs / 1000)),
    };
    this.#listener.onFacts(facts);
    return facts;
  }

  async #ask(layout: ServerLayout, call: DriverCall): Promise<RoleFacts> {
    const main = await findServer(layout);
    if (main === null) {
      this.#server.close();
      if ((await serverProcesses(layout)).length === 0) return { role: 'stopped' };
      return { role: 'silent', reason: t`the server has crashed, and some of its processes still run` };
    }
    // The workers of a suspended server go on answering, but no client can connect.
    if (isSuspended(main)) return { role: 'silent', reason: t`the server's process ${main} is suspended` };
    return this.#server.observe(call).catch((error: unknown) => ({
      role: 'silent',
      reason: call.signal.aborted ? t`the server does not answer` : errorMessage(error),
    }));
  }

  /** A server can also be promoted by hand, or by an earlier release. */
  async #correctMarks(layout: ServerLayout, isPrimary: boolean, signal: AbortSignal): Promise<void> {
    const has = async (name: string) => (await fileStatus(join(layout.directory, name))) !== null;
    if (!(await has(USED_MARK))) await writeMark(layout, USED_MARK, '', signal);
    if (isPrimary === (await has(PROMOTED_MARK))) return;
    await (isPrimary ? markPromotion(layout, signal) : removeMark(layout, PROMOTED_MARK, signal));
  }

  /** A server that is busy or in recovery gets most of the timeout to answer. */
  async #monitor(call: DriverCall): Promise<BuiltinAnswer> {
    // A node that lacks the software runs no server.
    const layout = await this.#server.layout().catch(() => null);
    if (layout === null) return ocfAnswer(OCF_EXIT.notRunning);
    const deadlineMs = performance.now() + call.timeoutMs - 2 * LOOK_MS;
    for (;;) {
      const facts = await this.#look(call);
      if (facts.role === 'stopped') return ocfAnswer(OCF_EXIT.notRunning);
      if (facts.role !== 'silent') return facts.role === 'primary' ? ocfAnswer(OCF_EXIT.runningPromoted) : SUCCESS;
      if (facts.hasFailed || performance.now() >= deadlineMs || (await findServer(layout)) === null)
        return ocfAnswer(OCF_EXIT.genericError, facts.reason);
      await pause(RETRY_MS, undefined, { signal: call.signal });
    }
  }

  async #change(action: string, call: DriverCall): Promise<BuiltinAnswer> {
    switch (action) {
      case 'validate-all':
        await this.#server.validate();
        return SUCCESS;
      case 'start':
        return this.#thenLook(call, () => this.#start(call));
      case 'stop':
        return this.#thenLook(call, () => this.#stop(call, (call.timeoutMs * 3) / 4));
      case 'promote':
        return this.#thenLook(call, () => this.#promote(call));
      case 'demote':
        return this.#thenLook(call, () => this.#demote(call));
      default:
        return ocfAnswer(OCF_EXIT.unimplemented);
    }
  }

  async #start(call: DriverCall): Promise<BuiltinAnswer> {
    if (call.startRefusal !== null) return ocfAnswer(OCF_EXIT.notConfigured, call.startRefusal);
    await this.#server.validate();
    const layout = await this.#server.layout();
    if ((await findServer(layout)) !== null) return this.#demote(call);
    await stopServer(layout, 0, call.signal);
    await this.#server.start(call);
    return SUCCESS;
  }

  /** Without a layout, Nyx still ends a server that it has started, through the resource's cgroup. */
  async #stop(call: DriverCall, graceMs: number): Promise<BuiltinAnswer> {
    const layout = await this.#server.layout().catch(() => null);
    if (layout === null) return SUCCESS;
    const [startedMs, main] = [performance.now(), await findServer(layout)];
    const signal = AbortSignal.any([call.signal, AbortSignal.timeout(Math.floor(graceMs / 2))]);
    if (main !== null && !isSuspended(main)) await this.#server.prepareStop({ ...call, signal }).catch(() => {});
    this.#server.close();
    await stopServer(layout, graceMs - (performance.now() - startedMs), call.signal);
    return SUCCESS;
  }

  /** The cluster has decided by an earlier report, so this checks the copy again, before and after the wait. */
  async #promote(call: DriverCall): Promise<BuiltinAnswer> {
    const facts = await this.#checkPromotion(call);
    if (facts.role !== 'replica') return SUCCESS;
    // An operator who has made this copy the primary has given up what it cannot apply.
    const isChosen = call.promotable?.data !== undefined && call.promotable.run === undefined;
    if (!isChosen || facts.fault?.kind !== 'apply') await this.#server.applyReceived(call);
    await this.#checkPromotion(call);
    await markPromotion(await this.#server.layout(), call.signal);
    await this.#server.promote(call);
    return SUCCESS;
  }

  async #checkPromotion(call: DriverCall): Promise<DatabaseFacts> {
    const facts = await this.#look(call);
    if (facts.role === 'silent') throw new Error(facts.reason);
    if (facts.role === 'stopped') throw new DriverError(OCF_EXIT.notRunning, t`the server is not running`);
    const { data = facts.data, run } = call.promotable ?? {};
    const hasRun = run === undefined || facts.role === 'primary' || facts.run === run;
    if (call.promotable !== null && data === facts.data && hasRun) return facts;
    throw new Error(t`this copy is not current, so its promotion could lose commits`);
  }

  /** A crashed server is no primary, and its crash must count only once. One that hangs is left to the stop that follows. */
  async #demote(call: DriverCall): Promise<BuiltinAnswer> {
    const layout = await this.#server.layout();
    // Workers, or a child that writes a snapshot, can outlive the main process.
    if ((await findServer(layout)) === null) await stopServer(layout, 0, call.signal);
    const facts = await this.#look(call);
    if (facts.role === 'primary') await this.#server.demote(call);
    return facts.role === 'silent' ? ocfAnswer(OCF_EXIT.genericError, facts.reason) : SUCCESS;
  }

  async #obey(order: Exclude<DatabaseOrder, { type: 'rebuild' }>, call: DriverCall): Promise<void> {
    if (order.type === 'observe') return;
    // An operation may have changed the role while the order was waiting for its turn.
    const { role } = await this.#look(call);
    if (role !== (order.type === 'synchronize' ? 'primary' : 'replica'))
      throw new Error(t`the server's role has changed`);
    if (order.type === 'synchronize') return this.#server.synchronize(call, order.isOn);
    if (order.type === 'disconnect') return this.#server.disconnect(call);
    await this.#whileRestarting(true, () =>
      order.type === 'apply' ? this.#server.applyReceived(call) : this.#server.follow(call, order.mayDiscard),
    );
  }

  async #whileRestarting<Result>(isRunning: boolean, work: () => Promise<Result>): Promise<Result> {
    this.#isRestarting = isRunning;
    try {
      return await work();
    } finally {
      this.#isRestarting = false;
    }
  }

  /** The copy is made beside the running server, which is stopped only for the exchange. */
  async #rebuild(call: DriverCall): Promise<string | null> {
    await this.#server.validate().catch((error: unknown) => {
      if (!(error instanceof DriverError && error.exitCode === NEEDS_COPY)) throw error;
    });
    const totalBytes = await this.#server.sizeOfPrimary(call);
    const exchange = await DirectoryExchange.prepare(await this.#server.layout(), totalBytes, call.signal);
    try {
      const report = (copiedBytes: number): void => this.#listener.onProgress({ copiedBytes, totalBytes });
      report(0);
      await this.#server.copy(call, exchange.copy, report);
      return await this.#inTurn(() => this.#thenLook(call, () => this.#replaceFiles(exchange, call)));
    } catch (error) {
      await exchange.discard(AbortSignal.timeout(REPLACED_STOP_MS)).catch(() => {});
      throw error;
    }
  }

  async #replaceFiles(exchange: DirectoryExchange, call: DriverCall): Promise<string | null> {
    const { role } = await this.#look(call);
    if (role === 'primary') throw new Error(t`the server's role has changed`);
    return this.#whileRestarting(role !== 'stopped', async () => {
      await this.#stop(call, REPLACED_STOP_MS);
      // An exchange that is cut off between its two renames would leave no data directory.
      const former = await exchange.complete(AbortSignal.timeout(call.timeoutMs));
      if (role !== 'stopped') await this.#server.start(call);
      return former;
    });
  }
}

const markPromotion = (layout: ServerLayout, signal: AbortSignal): Promise<void> =>
  writeMark(layout, PROMOTED_MARK, `${new Date().toISOString().slice(0, 19).replace('T', ' ')} UTC\n`, signal);
