/**
 * The true resource state of one host, and the simulated resource agents that change it. Agents take time, can fail
 * with or without an effect, can hang until their timeout, and outlive the manager that started them.
 */

import type { Ending, InputBody, OperationInFlight } from '@nyx/crm/core';
import { DETECTION_BY_KERNEL, DETECTION_SUSPENDED } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';
import { Things, thingOf } from './things.ts';

/** The timing and outcome of one resource agent run. */
export interface AgentRun {
  readonly durationMs: number;
  /** The fraction of `durationMs` after which the operation takes effect, if it does. */
  readonly effectAt: number;
  readonly takesEffect: boolean;
  /** The exit code, or `null` to use the code that a working agent would return. */
  readonly exitCode: number | null;
  /** Holds the agent up before its work, until the gate opens, fails it, or the operation times out. */
  readonly gate?: (waitedMs: number) => 'open' | 'closed' | 'fails';
}

export type AgentEnding = Pick<Ending, 'status' | 'exitCode' | 'exitReason'>;

export interface AgentPorts {
  readonly queue: EventQueue;
  /** Decides the timing and outcome of an agent run. */
  readonly draw: (operation: OperationInFlight) => AgentRun;
  /** Returns why an operation would not reach its agent now, or `null` if it would. */
  readonly launchError: (operation: OperationInFlight) => LaunchError | null;
  /** Called when an agent begins, with `null`, and when it ends. */
  readonly onAgent: (operation: OperationInFlight, ending: AgentEnding | null) => void;
  /** Called when a thing starts or stops running on this host. */
  readonly onActive: (resource: string, isActive: boolean) => void;
  /** Called when an instance on this host becomes promoted or stops being promoted. */
  readonly onPromoted: (resource: string, isPromoted: boolean) => void;
  /** Returns the agents of a live migration's target host, or `null` if that host is off. */
  readonly agentsOf: (host: string) => HostAgents | null;
  /** True if the kernel reports the exit of a resource's last process. */
  readonly noticesDeaths: boolean;
}

interface Running {
  readonly operation: OperationInFlight;
  answer: (ending: Ending) => void;
  /** `orphaned` means that the manager that started the agent has exited. `ended` includes cancellation. */
  state: 'running' | 'orphaned' | 'ended';
  startedMs: number;
}

interface Recurring {
  readonly operation: OperationInFlight;
  lastExitCode: number | null;
}

const NOT_RUNNING = 7;
const RUNNING_PROMOTED = 8;
const FAILED = 1;
const FIRST_MONITOR_MS = 10;
const GATE_POLL_MS = 100;
const CANCELLED: AgentEnding = {
  status: 'cancelled',
  exitCode: 1,
  exitReason: '',
};

export type LaunchError = typeof CANCELLED;

type Report = Extract<InputBody, { type: 'recurring-report' }>;

/**
 * Returns an operation's agent and parameters as one string. An agent only finds and stops a resource that was started
 * with the same string.
 */
export const wayOf = ({ agent, parameters }: { readonly agent: string; readonly parameters: object }): string =>
  `${agent} ${JSON.stringify(parameters, Object.keys(parameters).toSorted())}`;

/** Operations that fail if the resource is not running. */
const NEEDS_RUNNING: readonly string[] = ['promote', 'migrate_from'];

const ENDS_MIGRATION: readonly string[] = ['migrate_to', 'migrate_from', 'stop', 'start'];

const CHANGES_NOTHING: readonly string[] = ['monitor', 'notify'];

export class HostAgents {
  readonly active = new Things();
  /** The active resources that are promoted. */
  readonly promoted = new Things();
  /**
   * The agent and parameter combinations with which each resource is running on this host. A manually started resource
   * has an empty list, and an agent finds it with any parameters.
   */
  readonly #ways = new Map<string, readonly string[]>();
  /** Resources whose last stop failed. */
  readonly stopFailed = new Things();
  /** Resources that are down while the host restarts them. Their monitors wait instead of failing. */
  readonly #restarting = new Set<string>();
  /** Resources whose live migration has not succeeded. As with the real executor, their monitors fail. */
  readonly #unfinishedMigrations = new Set<string>();
  readonly #ports: AgentPorts;
  /** The queue of agent runs for each resource. Only the first run in each queue is executing. */
  readonly #runs = new Map<string, Running[]>();
  /** How agents have ended without a manager, by operation id. */
  readonly #unreported = new Map<string, Ending>();
  readonly #recurring = new Map<string, Recurring>();
  #report: (report: Report) => void = () => {};
  #isPowered = true;

  constructor(ports: AgentPorts) {
    this.#ports = ports;
  }

  /** Sends the results of recurring operations to a newly started manager. */
  serve(report: (report: Report) => void): void {
    this.#report = report;
  }

  /**
   * Returns the agent and parameter combinations with which a resource runs on this host. More than one indicates a
   * bug.
   */
  waysOf(resource: string): readonly string[] {
    return this.#ways.get(thingOf(resource)) ?? [];
  }

  /** Returns the resource names under which agents have run for a thing since the boot. */
  namesOf(thing: string): readonly string[] {
    return [...this.#runs.keys()].filter((resource) => thingOf(resource) === thing);
  }

  #finds(operation: OperationInFlight): boolean {
    const ways = this.waysOf(operation.resource);
    return this.active.has(operation.resource) && (ways.length === 0 || ways.includes(wayOf(operation)));
  }

  /** Returns the exit code that a working agent would return. */
  #exitCodeOf(operation: OperationInFlight): number {
    const isFound = this.#finds(operation);
    if (operation.operation === 'monitor') {
      if (!isFound) return NOT_RUNNING;
      if (this.#unfinishedMigrations.has(operation.resource)) return FAILED;
      return this.promoted.has(operation.resource) ? RUNNING_PROMOTED : 0;
    }
    return NEEDS_RUNNING.includes(operation.operation) && !isFound ? FAILED : 0;
  }

  #setPromoted(resource: string, isPromoted: boolean): void {
    if (this.promoted.has(resource) === isPromoted) return;
    if (isPromoted) this.promoted.add(resource);
    else this.promoted.delete(resource);
    this.#ports.onPromoted(resource, isPromoted);
  }

  /** Applies the effect of an agent operation. */
  #change(operation: OperationInFlight, target: HostAgents | null): void {
    const resource = thingOf(operation.resource);
    switch (operation.operation) {
      case 'start':
      case 'stop':
        return this.#startOrStop(operation);
      case 'migrate_to':
        return this.#handOver(operation, target);
      case 'promote':
      case 'demote':
        if (this.#finds(operation)) this.#setPromoted(resource, operation.operation === 'promote');
        return;
      default:
        return;
    }
  }

  #startOrStop(operation: OperationInFlight): void {
    const resource = thingOf(operation.resource);
    const others = this.waysOf(resource).filter((way) => way !== wayOf(operation));
    if (operation.operation === 'start') {
      const isNew = this.#ways.has(resource) && others.length === this.waysOf(resource).length;
      this.#ways.set(resource, [...others, wayOf(operation)]);
      if (isNew) this.#ports.onActive(resource, true);
      this.#set(resource, true);
    } else if (this.#finds(operation)) {
      this.#ways.set(resource, others);
      if (others.length === 0) this.#set(resource, false);
    }
  }

  /**
   * Moves a live-migrating resource atomically, so it runs on exactly one host at any time. Has no effect if the target
   * has lost power since the migration began.
   */
  #handOver(operation: OperationInFlight, target: HostAgents | null): void {
    if (target === null || !target.#isPowered || !this.#finds(operation)) return;
    this.#startOrStop({ ...operation, operation: 'stop' });
    target.#startOrStop({ ...operation, operation: 'start' });
  }

  /** True if any agent is running, other than a recurring monitor. */
  get isBusy(): boolean {
    return [...this.#runs.values()].some((runs) => runs.length > 0);
  }

  /** Kills the previous manager's agents, except for the `spared` operations. Returns those that it had launched. */
  sweep(spared: readonly string[]): readonly string[] {
    const running = [...this.#runs.values()].flat().map(({ operation }) => operation.operationId);
    for (const operationId of running) if (!spared.includes(operationId)) this.cancel(operationId);
    return spared.filter((operationId) => running.includes(operationId) || this.#unreported.has(operationId));
  }

  resume(operation: OperationInFlight, answer: (ending: Ending) => void): void {
    const ending = this.#unreported.get(operation.operationId);
    const [run] = this.#runs.get(operation.resource) ?? [];
    if (ending) {
      this.#endMigration(operation, ending);
      this.#ports.queue.after(1, () => answer(ending));
    } else if (run) Object.assign(run, { answer, state: 'running' });
  }

  /** Handles the manager's exit: running agents continue, while queued and recurring operations are dropped. */
  orphan(): void {
    this.#recurring.clear();
    this.#report = () => {};
    for (const runs of this.#runs.values()) {
      const [first] = runs;
      if (first) first.state = 'orphaned';
      runs.splice(1);
    }
  }

  /** Handles a power loss: all resources stop. */
  losePower(): void {
    this.#isPowered = false;
    for (const resource of [...this.active]) this.#set(resource, false);
  }

  /** Already false while a power loss ends the resources. */
  get isPowered(): boolean {
    return this.#isPowered;
  }

  /**
   * Starts a resource outside the cluster's control, as an administrator might. Its agent sees it as running, whatever
   * parameters the agent is given.
   */
  startByHand(resource: string): void {
    this.#set(resource, true);
  }

  /** Makes a running resource crash. */
  crashResource(resource: string): void {
    if (!this.active.has(resource)) return;
    this.#set(resource, false);
    if (!this.#ports.noticesDeaths) return;
    for (const recurring of this.#recurring.values()) {
      if (thingOf(recurring.operation.resource) === resource) this.#look(recurring, 'kernel event');
    }
  }

  /** Begins or finishes a restart outside the cluster's control, as a package upgrade causes. */
  setRestarting(resource: string, isRestarting: boolean): void {
    if (isRestarting) this.#restarting.add(resource);
    else this.#restarting.delete(resource);
    this.#set(resource, !isRestarting);
    for (const recurring of this.#recurring.values()) {
      if (thingOf(recurring.operation.resource) !== resource) continue;
      recurring.lastExitCode = null;
      this.#look(recurring, 'kernel event');
    }
  }

  execute(operation: OperationInFlight, answer: (ending: Ending) => void): void {
    const { resource } = operation;
    if (!CHANGES_NOTHING.includes(operation.operation)) this.#endRecurring((each) => each.resource === resource);
    const runs = this.#runs.get(resource) ?? [];
    this.#runs.set(resource, runs);
    runs.push({ operation, answer, state: 'running', startedMs: 0 });
    if (runs.length === 1) this.#begin(runs);
  }

  cancel(operationId: string): void {
    for (const runs of this.#runs.values()) {
      const run = runs.find(({ operation }) => operation.operationId === operationId);
      if (run) this.#end(runs, run, CANCELLED);
    }
  }

  schedule(operation: OperationInFlight): void {
    const recurring: Recurring = { operation, lastExitCode: null };
    const key = `${operation.resource}/${operation.operation}/${operation.intervalMs}`;
    this.#recurring.set(key, recurring);
    const look = (): void => {
      if (this.#recurring.get(key) !== recurring || !this.#isPowered) return;
      this.#look(recurring, 'interval');
      this.#ports.queue.after(operation.intervalMs, look);
    };
    this.#ports.queue.after(FIRST_MONITOR_MS, look);
  }

  get monitors(): readonly OperationInFlight[] {
    return [...this.#recurring.values()].map(({ operation }) => operation);
  }

  cancelRecurring(resource: string, operation: string, intervalMs: number): void {
    this.#recurring.delete(`${resource}/${operation}/${intervalMs}`);
  }

  cancelAllRecurring(): void {
    this.#recurring.clear();
  }

  #endRecurring(ends: (operation: OperationInFlight) => boolean): void {
    for (const [key, { operation }] of this.#recurring) if (ends(operation)) this.#recurring.delete(key);
  }

  #look(recurring: Recurring, trigger: Report['trigger']): void {
    const { operation } = recurring;
    const { exitCode, durationMs } = this.#ports.draw(operation);
    const isHanging = durationMs > operation.timeoutMs;
    const isRestarting = this.#restarting.has(operation.resource);
    const found = exitCode ?? (isRestarting ? 0 : this.#exitCodeOf(operation));
    const launchError = this.#ports.launchError(operation);
    const hasChanged = recurring.lastExitCode !== found || found !== operation.expectedExitCode;
    recurring.lastExitCode = launchError === null ? found : null;
    if (!hasChanged && !isHanging && launchError === null) return;
    const { resource, operationId, intervalMs, expectedExitCode } = operation;
    const ending: AgentEnding = launchError ?? {
      status: isHanging ? 'timed-out' : 'done',
      exitCode: isHanging ? 1 : found,
      exitReason: '',
    };
    this.#ports.onAgent(operation, ending);
    this.#report({
      type: 'recurring-report',
      operationId,
      resource,
      operation: operation.operation,
      intervalMs,
      expectedExitCode,
      trigger,
      detection: isRestarting ? DETECTION_SUSPENDED : this.detection,
      durationMs: Math.min(durationMs, operation.timeoutMs),
      ...ending,
    });
  }

  /**
   * The mechanism that reports a resource crash on this host immediately, or `null` if only the next monitor detects
   * it.
   */
  get detection(): string | null {
    return this.#ports.noticesDeaths ? DETECTION_BY_KERNEL : null;
  }

  #begin(runs: Running[]): void {
    const [run] = runs;
    if (run === undefined) return;
    const { queue, draw } = this.#ports;
    const { operation } = run;
    const isRunning = (): boolean => this.#isPowered && run.state !== 'ended';
    const launchError = this.#ports.launchError(operation);
    if (launchError !== null) {
      queue.after(1, () => isRunning() && this.#end(runs, run, launchError));
      return;
    }
    const drawn = draw(operation);
    run.startedMs = queue.nowMs;
    this.#ports.onAgent(operation, null);
    if (operation.operation === 'migrate_to') this.#unfinishedMigrations.add(operation.resource);
    const pass = (): void => {
      if (!isRunning()) return;
      const waitedMs = queue.nowMs - run.startedMs;
      const leftMs = Math.max(0, operation.timeoutMs - waitedMs);
      const gate = drawn.gate?.(waitedMs) ?? 'open';
      if (gate === 'closed' && leftMs > 0) queue.after(GATE_POLL_MS, pass);
      else this.#work(runs, run, gate === 'open' ? drawn : { ...drawn, takesEffect: false, exitCode: FAILED }, leftMs);
    };
    pass();
  }

  #work(
    runs: Running[],
    run: Running,
    { durationMs, effectAt, takesEffect, exitCode }: AgentRun,
    leftMs: number,
  ): void {
    const { queue } = this.#ports;
    const { operation } = run;
    const isRunning = (): boolean => this.#isPowered && run.state !== 'ended';
    const target = operation.migration && this.#ports.agentsOf(operation.migration.target);
    if (takesEffect && durationMs * effectAt < leftMs) {
      queue.after(durationMs * effectAt, () => {
        if (isRunning()) this.#change(operation, target);
      });
    }
    queue.after(Math.min(durationMs, leftMs), () => {
      if (!isRunning()) return;
      if (durationMs > leftMs) {
        this.#end(runs, run, { status: 'timed-out', exitCode: 1, exitReason: 'it did not end in time' });
        return;
      }
      const found = this.#exitCodeOf(operation);
      this.#end(runs, run, { status: 'done', exitCode: exitCode ?? found, exitReason: exitCode ? 'it failed' : '' });
    });
  }

  #end(runs: Running[], run: Running, ending: AgentEnding): void {
    const wasOrphaned = run.state === 'orphaned';
    const wasFirst = runs[0] === run;
    run.state = 'ended';
    runs.splice(runs.indexOf(run), 1);
    if (run.operation.operation === 'stop' && ending.status !== 'not-launched' && ending.status !== 'not-installed') {
      if (ending.exitCode === 0) this.stopFailed.delete(run.operation.resource);
      else this.stopFailed.add(run.operation.resource);
    }
    if (!wasOrphaned) this.#endMigration(run.operation, ending);
    const durationMs = run.startedMs === 0 ? 0 : this.#ports.queue.nowMs - run.startedMs;
    if (wasFirst) this.#ports.onAgent(run.operation, ending);
    if (wasOrphaned) this.#unreported.set(run.operation.operationId, { ...ending, durationMs });
    else run.answer({ ...ending, durationMs });
    if (wasFirst) this.#begin(runs);
  }

  #endMigration({ resource, operation }: OperationInFlight, { status, exitCode }: AgentEnding): void {
    const isStopped = operation === 'monitor' && exitCode === NOT_RUNNING;
    const hasSucceeded = ENDS_MIGRATION.includes(operation) && exitCode === 0;
    if (status === 'done' && (isStopped || hasSucceeded)) this.#unfinishedMigrations.delete(resource);
  }

  #set(resource: string, isActive: boolean): void {
    if (!isActive) {
      this.#ways.delete(resource);
      this.#setPromoted(resource, false);
    }
    if (this.active.has(resource) === isActive) return;
    if (isActive) this.active.add(resource);
    else this.active.delete(resource);
    this.#ports.onActive(resource, isActive);
  }
}
