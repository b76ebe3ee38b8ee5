/**
 * The resource agent executor. It combines the per-resource operation queues, the agent classes and the recurring
 * operations.
 *
 * The guarantees are documented on the `AgentExecutor` interface.
 */
import { assert, printableMessage, t, type WallClock } from '@nyx/foundation';
import type { AgentExecutor, DeathDetection, OperationRequest, OperationResult, RecurringReport } from '../contract.ts';
import { alignedWaitMs, impliedMonitorCode } from '../core/monitor-timing.ts';
import { ocfInstanceName } from '../core/ocf-environment.ts';
import { describeOcfExit, OCF_EXIT } from '../core/ocf-exit-code.ts';
import { isRecurringFailure, recurringReportCause } from '../core/recurring-report.ts';
import { ResourceQueue } from '../core/resource-queue.ts';
import { type OperationRun, operationResult, type ResourceAgentClass, withoutRun } from './agent-class.ts';
import type { AgentLog } from './agent-log.ts';
import { LaunchPacer } from './launch-pacer.ts';
import type { OperationRecords } from './operation-records.ts';

/** How long a running recurring operation may block a one-time operation before it is killed. */
const MAKE_ROOM_MS = 1000;
/**
 * Delays for repeating a monitor that still reports success after the resource's processes have exited. A zombie stays
 * in the process table until its parent reaps it, which can take seconds, and agents mistake it for a running process.
 */
const RECHECKS_MS: readonly number[] = [200, 400, 800, 1600, 3200];
/** A timer can fire slightly early. Without this gap, an aligned monitor could run twice for one point in time. */
const ALIGNED_GAP_MS = 50;
const CHANGING_ACTIONS: ReadonlySet<string> = new Set([
  'start',
  'stop',
  'promote',
  'demote',
  'migrate_to',
  'migrate_from',
]);

/** Called on a kernel event for a resource: its last process exited, or its address or mount changed. */
export type OnKernelNotice = (notice: 'processes ended' | 'state changed') => void;

/** Notifies the executor that a resource may have failed. */
export interface DeathWatch {
  detection(resource: string): DeathDetection;
  /** Whether the resource has processes that do its work. An address or a mount has none. */
  hasProcesses(request: OperationRequest): boolean;
  /** Prepares to watch a resource that is being probed on this node and may run here later. */
  prepare(request: OperationRequest): void;
  /** Starts watching the resource of `request`. */
  watch(request: OperationRequest, onNotice: OnKernelNotice): void;
  unwatch(resource: string): void;
  close(): void;
}

/** The executor's dependencies. */
export interface AgentExecutorParts {
  readonly classOf: (agent: string) => ResourceAgentClass;
  /** Follows the operations that a previous manager began. */
  readonly inherited: ResourceAgentClass;
  readonly records: OperationRecords;
  readonly testLaunch: AgentExecutor['testLaunch'];
  /** Called before an operation that changes a resource is queued. */
  readonly onChangeDue?: () => void;
  readonly deathWatch: DeathWatch;
  readonly wallClock: WallClock;
  readonly log: AgentLog;
}

interface Single {
  readonly request: OperationRequest;
  readonly settle: (result: OperationResult) => void;
}

interface Recurring {
  readonly key: string;
  request: OperationRequest;
  timer: NodeJS.Timeout | null;
  reported: OperationResult | null;
  /** How a failure of the resource would be detected (kernel event or monitor), as last reported to the controller. */
  detectedBy: DeathDetection['by'] | null;
  trigger: RecurringReport['trigger'];
  /**
   * The delays before the remaining extra monitor runs. These runs are made if the resource's processes have exited but
   * the monitor still reports success.
   */
  rechecksMs: readonly number[];
}

interface Lane {
  readonly queue: ResourceQueue;
  run: (OperationRun & { readonly request: OperationRequest }) | null;
  makeRoom: NodeJS.Timeout | null;
}

const recurringKey = (resource: string, action: string, intervalMs: number): string =>
  `${action} ${intervalMs} ${resource}`;

export class NodeAgentExecutor implements AgentExecutor {
  readonly #parts: AgentExecutorParts;
  readonly #lanes = new Map<string, Lane>();
  /** One for each kind of operation, so that a stop does not queue behind the probes and monitors of other resources. */
  readonly #pacers = new Map<string, LaunchPacer>();
  readonly #singles = new Map<string, Single>();
  readonly #recurring = new Map<string, Recurring>();
  readonly #listeners = new Set<(report: RecurringReport) => void>();
  /** The last known state of each resource, as the exit code of a monitor. */
  readonly #lastCodes = new Map<string, number | null>();
  /** The last monitor of each resource that had processes, until it is found to work without any. */
  readonly #withProcesses = new Map<string, OperationRequest>();
  #isClosed = false;

  constructor(parts: AgentExecutorParts) {
    this.#parts = parts;
  }

  execute(request: OperationRequest): Promise<OperationResult> {
    const refusal = this.#isClosed
      ? t`the agent executor on this node has been shut down`
      : this.#singles.has(request.operationId)
        ? t`an operation with the ID ${request.operationId} is already in progress`
        : null;
    if (refusal !== null) {
      // If the ID is in use, that operation may have reached its agent.
      const outcome = withoutRun(this.#isClosed ? 'not-launched' : 'error', refusal);
      return Promise.resolve(operationResult(request, outcome));
    }
    if (CHANGING_ACTIONS.has(request.action)) {
      this.#parts.onChangeDue?.();
      this.#endRecurringOf(request.resource);
    } else this.#parts.deathWatch.prepare(request);
    return new Promise((settle) => {
      this.#singles.set(request.operationId, { request, settle });
      this.#lane(request.resource).queue.add(request.operationId);
      this.#pump(request.resource);
    });
  }

  cancel(operationId: string): boolean {
    const single = this.#singles.get(operationId);
    if (!single) return false;
    const lane = this.#lane(single.request.resource);
    if (lane.queue.remove(operationId)) {
      const outcome = withoutRun('cancelled', t`the operation was canceled before it started`);
      this.#settleSingle(operationId, operationResult(single.request, outcome));
      this.#pump(single.request.resource);
    } else lane.run?.cancel();
    return true;
  }

  scheduleRecurring(request: OperationRequest): void {
    if (this.#isClosed) return;
    const key = recurringKey(request.resource, request.action, request.intervalMs);
    this.#endRecurring(key);
    const recurring: Recurring = {
      key,
      request,
      timer: null,
      reported: null,
      trigger: 'interval',
      rechecksMs: [],
      detectedBy: null,
    };
    this.#recurring.set(key, recurring);
    this.#parts.deathWatch.watch(request, (notice) =>
      this.#onNotice(request.resource, notice === 'processes ended' ? RECHECKS_MS : []),
    );
    this.#armFirst(recurring);
  }

  updateRecurring(request: OperationRequest): void {
    const recurring = this.#recurring.get(recurringKey(request.resource, request.action, request.intervalMs));
    if (recurring?.request.operationId === request.operationId) recurring.request = request;
  }

  #armFirst(recurring: Recurring): void {
    const { key, request } = recurring;
    const epochMs = this.#parts.wallClock.epochMs();
    const waitMs = alignedWaitMs(request, epochMs, request.startDelayMs ?? 0);
    const exitCode = (request.expectedExitCodes ?? [0]).find((code) => code === this.#lastCodes.get(request.resource));
    if (waitMs === 0 || exitCode === undefined) return this.#comeDue(key, 'interval');
    // The transition waits for a monitor's first result, and the delay can be a day.
    recurring.timer = setTimeout(() => {
      recurring.timer = setTimeout(() => this.#comeDue(key, 'interval'), waitMs);
      const outcome = { ...withoutRun('done', ''), exitCode };
      this.#report(recurring, operationResult(request, outcome), 'interval');
    });
  }

  cancelRecurring(resource: string, action: string, intervalMs: number): boolean {
    const wasScheduled = this.#endRecurring(recurringKey(resource, action, intervalMs));
    this.#unwatchIdle(resource);
    return wasScheduled;
  }

  recurring(): readonly OperationRequest[] {
    return [...this.#recurring.values()].map(({ request }) => request);
  }

  onRecurringReport(listener: (report: RecurringReport) => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  deathDetection(resource: string): DeathDetection {
    return this.#parts.deathWatch.detection(resource);
  }

  runningAs(instance: string): ReturnType<AgentExecutor['runningAs']> {
    const run = this.#lanes.values().find((lane) => lane.run && ocfInstanceName(lane.run.request) === instance)?.run;
    return run ? { timeoutMs: run.request.timeoutMs, ended: run.outcome } : null;
  }

  hasExited(resource: string): boolean {
    const monitor = this.#withProcesses.get(resource);
    return monitor !== undefined && !this.#parts.deathWatch.hasProcesses(monitor);
  }

  testLaunch(): Promise<string | null> {
    return this.#parts.testLaunch();
  }

  sweepLeftovers(spared: readonly string[]): Promise<readonly string[]> {
    return this.#parts.records.sweep(spared);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const key of [...this.#recurring.keys()]) this.#endRecurring(key);
    this.#parts.deathWatch.close();
    for (const operationId of [...this.#singles.keys()]) this.cancel(operationId);
    const runs = [...this.#lanes.values()].flatMap(({ run }) => run ?? []);
    for (const run of runs) run.cancel();
    await Promise.all(runs.map((run) => run.outcome));
    this.#parts.log.close();
  }

  #lane(resource: string): Lane {
    const existing = this.#lanes.get(resource);
    if (existing) return existing;
    const lane: Lane = { queue: new ResourceQueue(), run: null, makeRoom: null };
    this.#lanes.set(resource, lane);
    return lane;
  }

  /** Starts the resource's next operation, if one can run now. */
  #pump(resource: string): void {
    const lane = this.#lane(resource);
    const entry = lane.queue.next();
    if (entry) {
      if (entry.recurring) this.#runRecurring(lane, entry.id);
      else this.#runSingle(lane, entry.id);
    } else if (lane.queue.mustMakeRoom && lane.makeRoom === null) {
      const { run } = lane;
      lane.makeRoom = setTimeout(() => run?.cancel(), MAKE_ROOM_MS);
    } else if (lane.queue.isIdle) this.#lanes.delete(resource);
  }

  #run(lane: Lane, request: OperationRequest): Promise<OperationResult> {
    const run = request.isInherited ? this.#parts.inherited.run(request) : this.#runInTurn(request);
    lane.run = { request, outcome: run.outcome, cancel: () => run.cancel() };
    return run.outcome.then((outcome) => {
      lane.run = null;
      if (lane.makeRoom) clearTimeout(lane.makeRoom);
      lane.makeRoom = null;
      lane.queue.finish();
      const result = operationResult(request, outcome);
      const isInformative = request.action !== 'notify' && !(request.intervalMs > 0 && result.status === 'cancelled');
      if (isInformative) this.#lastCodes.set(request.resource, impliedMonitorCode(request.action, result));
      this.#noteProcesses(request, result);
      return result;
    });
  }

  #noteProcesses(request: OperationRequest, { status, exitCode }: OperationResult): void {
    const { action, resource } = request;
    const isRunning = action === 'monitor' && (exitCode === OCF_EXIT.success || exitCode === OCF_EXIT.runningPromoted);
    // Any monitor counts, because a manager that restarts on a sick host can launch none.
    if (action === 'monitor' && this.#parts.deathWatch.hasProcesses(request))
      this.#withProcesses.set(resource, request);
    else if (status === 'done' && (isRunning || CHANGING_ACTIONS.has(action))) this.#withProcesses.delete(resource);
  }

  /** Launches the agent after the operation's start delay, when its turn has come. The timeout begins only then. */
  #runInTurn(request: OperationRequest): OperationRun {
    const { promise: outcome, resolve } = Promise.withResolvers<Awaited<OperationRun['outcome']>>();
    const kind = request.intervalMs > 0 ? 'recurring' : request.action;
    const pacer = this.#pacers.get(kind) ?? new LaunchPacer();
    this.#pacers.set(kind, pacer);
    let run: OperationRun | null = null;
    const launch = (): Promise<unknown> => {
      run = this.#parts.classOf(request.agent).run(request);
      resolve(run.outcome);
      return run.outcome;
    };
    const delayMs = request.intervalMs === 0 ? request.startDelayMs : 0;
    const timer = delayMs ? setTimeout(() => pacer.add(launch), delayMs) : void pacer.add(launch);
    const cancel = (): void => {
      clearTimeout(timer);
      pacer.remove(launch);
      if (run) run.cancel();
      else resolve(withoutRun('cancelled', t`the operation was canceled before it started`));
    };
    return { outcome, cancel };
  }

  #runSingle(lane: Lane, operationId: string): void {
    const single = this.#singles.get(operationId);
    assert(single, 'every queued operation must have a stored request');
    const { request } = single;
    void this.#run(lane, request).then((result) => {
      this.#logResult(request, result);
      this.#settleSingle(operationId, result);
      this.#pump(request.resource);
    });
  }

  #runRecurring(lane: Lane, key: string): void {
    const recurring = this.#recurring.get(key);
    assert(recurring, 'a recurring operation that is due must not have been canceled');
    const { request, trigger } = recurring;
    recurring.trigger = 'interval';
    if (recurring.timer) clearTimeout(recurring.timer);
    const onWait = (): void => {
      const result = recurring.reported;
      if (this.#recurring.get(key) !== recurring || result === null || isRecurringFailure(request, result)) return;
      // The next result must be reported even if it equals the previous one.
      recurring.reported = null;
      for (const listener of this.#listeners) listener({ request, result, cause: 'waiting', trigger });
    };
    void this.#run(lane, { ...request, onWait }).then((result) => {
      // Discard the result if the recurring operation was replaced or canceled while it ran.
      if (this.#recurring.get(key) === recurring) {
        this.#armNext(recurring, result);
        this.#report(recurring, result, trigger);
      }
      this.#pump(request.resource);
    });
  }

  #armNext(recurring: Recurring, result: OperationResult): void {
    const { key, request } = recurring;
    const [waitMs, ...later] = isRecurringFailure(request, result) ? [] : recurring.rechecksMs;
    recurring.rechecksMs = later;
    const earliestMs = request.intervalOriginMs === undefined ? request.intervalMs : ALIGNED_GAP_MS;
    const regularMs = alignedWaitMs(request, this.#parts.wallClock.epochMs(), earliestMs);
    const isRecheck = waitMs !== undefined && waitMs < regularMs;
    recurring.timer = setTimeout(
      () => this.#comeDue(key, isRecheck ? 'kernel event' : 'interval'),
      isRecheck ? waitMs : regularMs,
    );
  }

  #comeDue(key: string, trigger: RecurringReport['trigger']): void {
    const recurring = this.#recurring.get(key);
    if (!recurring) return;
    if (trigger === 'kernel event') recurring.trigger = trigger;
    const { resource } = recurring.request;
    this.#lane(resource).queue.addDue(key);
    this.#pump(resource);
  }

  #onNotice(resource: string, rechecksMs: readonly number[]): void {
    const monitors = [...this.#recurring.values()].filter(
      ({ request }) => request.resource === resource && request.action === 'monitor',
    );
    monitors.sort((left, right) => left.request.intervalMs - right.request.intervalMs);
    const [first] = monitors;
    if (!first) return;
    first.rechecksMs = rechecksMs;
    this.#comeDue(first.key, 'kernel event');
  }

  #report(recurring: Recurring, result: OperationResult, trigger: RecurringReport['trigger']): void {
    const { request } = recurring;
    const { by } = this.deathDetection(request.resource);
    // Report a change in how failures are detected (kernel event or monitor) only on regular monitor runs. On a run
    // triggered by a kernel event, the cgroup may be empty merely because the resource has just failed.
    const isWatchedOtherwise = trigger === 'interval' && by !== recurring.detectedBy;
    const cause = recurringReportCause(request, recurring.reported, result) ?? (isWatchedOtherwise ? 'changed' : null);
    if (cause === null) return;
    recurring.reported = result;
    recurring.detectedBy = by;
    if (isRecurringFailure(request, result)) this.#logResult(request, result);
    for (const listener of this.#listeners) listener({ request, result, cause, trigger });
  }

  #settleSingle(operationId: string, result: OperationResult): void {
    const single = this.#singles.get(operationId);
    this.#singles.delete(operationId);
    single?.settle(result);
  }

  #endRecurringOf(resource: string): void {
    for (const { key, request } of [...this.#recurring.values()]) {
      if (request.resource === resource) this.#endRecurring(key);
    }
    this.#unwatchIdle(resource);
  }

  #endRecurring(key: string): boolean {
    const recurring = this.#recurring.get(key);
    if (!recurring) return false;
    if (recurring.timer) clearTimeout(recurring.timer);
    this.#recurring.delete(key);
    this.#lanes.get(recurring.request.resource)?.queue.removeDue(key);
    return true;
  }

  #unwatchIdle(resource: string): void {
    const isWatched = [...this.#recurring.values()].some(({ request }) => request.resource === resource);
    if (!isWatched) this.#parts.deathWatch.unwatch(resource);
  }

  #logResult(request: OperationRequest, result: OperationResult): void {
    const { action, agent, operationId, intervalMs } = request;
    // A success with an exit reason is only a partial success, and is logged as a warning.
    const isSuccess = result.exitCode === OCF_EXIT.success && result.exitReason === '';
    const isExpected = result.status === 'done' && (isSuccess || action === 'monitor') && intervalMs === 0;
    const text = {
      level: isExpected ? 'info' : 'warn',
      message: printableMessage(this.#describeResult(result)),
    } as const;
    this.#parts.log.write(request, text, {
      agent,
      operationId,
      intervalMs,
      status: result.status,
      exitCode: result.exitCode,
      durationMs: Math.round(result.durationMs),
      ...(result.handedOver === undefined ? {} : { handedOver: result.handedOver }),
    });
  }

  #describeResult({ status, exitCode, exitReason }: OperationResult): string {
    const what = status === 'done' ? describeOcfExit(exitCode) : status;
    return exitReason ? `${what} (${exitReason})` : what;
  }
}
