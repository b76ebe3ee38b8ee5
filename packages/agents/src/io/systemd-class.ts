/**
 * Resource agents of class `systemd`: units that are started and stopped through `systemctl`.
 *
 * `systemctl` waits for its job to finish. If the unit is still starting or stopping after that, this class waits
 * within the operation's timeout. While the cluster runs a unit, a drop-in file puts it under cluster control
 * (`unit-drop-in.ts`). The unit's own cgroup serves as the resource's cgroup.
 */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { errorMessage, parseAgentName, systemdUnit, t } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { CLUSTER_UNIT } from '../core/unit-drop-in.ts';
import {
  monitorExitCode,
  runs,
  startWithoutEffect,
  type UnitState,
  unitFailure,
  unusable,
} from '../core/unit-state.ts';
import {
  type OperationRun,
  type ResourceAgentClass,
  type RunOutcome,
  unimplemented,
  withoutRun,
} from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { type GroupProcesses, verifyWithCgroup } from './cgroup-verification.ts';
import { controlGroupHierarchy } from './control-group-root.ts';
import { HostCommands, Interrupted } from './host-commands.ts';
import { OPERATION_MARKER, type OperationRecords, RecordNotWritten } from './operation-records.ts';
import { afterEarlierSteps, describeEnd } from './program-class.ts';
import { isSystemdHost, noSystemdReason, SystemdTimeout, SystemdUnits } from './systemd-units.ts';

/** The timeout for removing a unit's drop-in file, which happens in the background. */
const RELEASE_TIMEOUT_MS = 60_000;
/**
 * A managed unit is ordered before nyxd, so systemd stops it after nyxd. While nyxd is shutting down, a stop without this
 * option would deadlock: the unit waits for nyxd, and nyxd waits for the unit.
 */
const WITHOUT_ORDERING = '--job-mode=ignore-dependencies';
const SHUTDOWN_POLL_MS = 500;

/** The resources' cgroups. For a unit, systemd creates the cgroup and Nyx adopts it. */
export interface UnitGroups extends GroupProcesses {
  adopt(resource: string, directory: string): void;
}

/** The result of an operation whose commands all exited on their own. */
interface Answer {
  readonly exitCode: number;
  readonly exitReason: string;
  /** Set if the unit is missing or cannot be loaded on this host; gives the reason. */
  readonly missing?: string;
  readonly isPackageStop?: true;
}

const SUCCESS: Answer = { exitCode: OCF_EXIT.success, exitReason: '' };

/** Returns the unit name for the agent `systemd:UNIT` or `service:NAME`. */
export function unitOf(agent: string): string {
  const name = parseAgentName(agent);
  return 'type' in name ? systemdUnit(name.type) : agent;
}

export class SystemdClass implements ResourceAgentClass {
  readonly #records: OperationRecords;
  readonly #surroundings: AgentProcessContext;
  readonly #groups: UnitGroups;
  readonly #hierarchy = controlGroupHierarchy();

  constructor(records: OperationRecords, surroundings: AgentProcessContext, groups: UnitGroups) {
    this.#records = records;
    this.#surroundings = surroundings;
    this.#groups = groups;
  }

  run(request: OperationRequest): OperationRun {
    const { clock } = this.#surroundings;
    const startedMs = clock.nowMs();
    let commands: HostCommands | null = null;
    let isCancelled = false;
    const execute = async (): Promise<RunOutcome> => {
      if (!(await isSystemdHost())) return withoutRun('not-installed', noSystemdReason());
      const record = this.#records.begin(request);
      try {
        const environment = { [OPERATION_MARKER]: record.marker };
        const onStarted = (pid: number): void => record.started(pid);
        commands = new HostCommands({ timeoutMs: request.timeoutMs, environment, onStarted }, this.#surroundings);
        if (isCancelled) commands.cancel();
        const ended = await this.#operate(request, new SystemdUnits(commands, request.onWait));
        const outcome = { ...ended, durationMs: clock.nowMs() - startedMs };
        return await verifyWithCgroup(request, outcome, this.#groups, clock);
      } finally {
        this.#records.end(record);
      }
    };
    const outcome = execute().catch((error: unknown) => ({
      ...failedOutcome(request, error),
      durationMs: clock.nowMs() - startedMs,
    }));
    return {
      outcome,
      cancel() {
        isCancelled = true;
        commands?.cancel();
      },
    };
  }

  async #operate(request: OperationRequest, units: SystemdUnits): Promise<RunOutcome> {
    const answer = await this.#answer(request, units);
    if (answer === null) return unimplemented(request);
    const { missing, ...ending } = answer;
    return missing === undefined ? { ...withoutRun('done', ''), ...ending } : withoutRun('not-installed', missing);
  }

  async #answer(request: OperationRequest, units: SystemdUnits): Promise<Answer | null> {
    switch (request.action) {
      case 'start':
        return this.#start(request, units);
      case 'stop':
        return this.#stop(request, units);
      case 'monitor':
        return this.#monitor(request, units);
      default:
        return null;
    }
  }

  async #start(request: OperationRequest, units: SystemdUnits): Promise<Answer> {
    const unit = unitOf(request.agent);
    const [before] = await units.show(unit);
    const missing = before ? unusable(unit, before) : null;
    if (!before || missing !== null) return notInstalled(missing);
    await units.take(unit, before);
    // Reset the failed state, or systemd's start rate limit could block the start. The cluster counts failures itself.
    if (before.activeState === 'failed') await units.systemctl('reset-failed', '--', unit);
    const { state, error } = await units.change('start', unit);
    await this.#adopt(request, state);
    if (runs(state)) return SUCCESS;
    const reasonOf = async (): Promise<string> => {
      if (state.activeState === 'failed') return unitFailure(state, await units.lastErrorLine(state));
      return error ?? startWithoutEffect(await units.systemdLog(unit));
    };
    return { exitCode: OCF_EXIT.genericError, exitReason: await reasonOf() };
  }

  async #stop(request: OperationRequest, units: SystemdUnits): Promise<Answer> {
    const unit = unitOf(request.agent);
    const [before, cluster] = await units.show(unit, CLUSTER_UNIT);
    if (before) await this.#adopt(request, before);
    // Also stop a unit that has a queued job: a start that timed out while waiting for another unit leaves one behind,
    // and the stop replaces it.
    if (before && (runs(before) !== false || before.hasJob)) {
      const { state, error } = await (cluster?.hasJob
        ? units.change('stop', unit, WITHOUT_ORDERING)
        : this.#unblockOnShutdown(request, units.change('stop', unit)));
      if (runs(state)) return { exitCode: OCF_EXIT.genericError, exitReason: error ?? '' };
    }
    this.#release(unit);
    return SUCCESS;
  }

  /** Waits for a stop job, and lifts its ordering if nyxd begins to shut down meanwhile. */
  async #unblockOnShutdown<Result>({ agent, timeoutMs }: OperationRequest, job: Promise<Result>): Promise<Result> {
    const commands = new HostCommands({ timeoutMs }, this.#surroundings);
    const units = new SystemdUnits(commands);
    const ended = Promise.allSettled([job]).then(() => commands.cancel());
    try {
      while (await Promise.race([ended, delay(SHUTDOWN_POLL_MS, true)])) {
        const [cluster] = await units.show(CLUSTER_UNIT);
        if (cluster?.hasJob) await units.systemctl('stop', '--no-block', WITHOUT_ORDERING, '--', unitOf(agent));
      }
    } catch {
      // The job alone decides the result of the operation.
    }
    return job;
  }

  async #monitor(request: OperationRequest, units: SystemdUnits): Promise<Answer> {
    const unit = unitOf(request.agent);
    const isProbe = request.intervalMs === 0;
    const shouldRun = !isProbe && !request.expectedExitCodes?.includes(OCF_EXIT.notRunning);
    const { state, isPackageStop } = await units.afterOutsideWork(unit, shouldRun, this.#surroundings.clock);
    await this.#adopt(request, state);
    const exitCode = monitorExitCode(state);
    if (exitCode === OCF_EXIT.success) {
      // A recurring monitor also installs Nyx's systemd drop-in file, because the unit may have been running before the
      // cluster began to manage it.
      if (!isProbe) await units.take(unit, state);
      return SUCCESS;
    }
    if (isProbe) {
      this.#release(unit);
      const missing = unusable(unit, state);
      return missing === null ? { exitCode, exitReason: '' } : notInstalled(missing);
    }
    if (request.expectedExitCodes?.includes(exitCode)) return { exitCode, exitReason: '' };
    if (isPackageStop) return { exitCode, exitReason: t`the unit was stopped during a package upgrade`, isPackageStop };
    return { exitCode, exitReason: unitFailure(state, await units.lastErrorLine(state)) };
  }

  async #adopt({ resource }: OperationRequest, { controlGroup }: UnitState): Promise<void> {
    const hierarchy = await this.#hierarchy;
    if (controlGroup !== '' && hierarchy !== null) this.#groups.adopt(resource, join(hierarchy, controlGroup));
  }

  #release(unit: string): void {
    const commands = new HostCommands({ timeoutMs: RELEASE_TIMEOUT_MS }, this.#surroundings);
    // Ignore errors: a leftover drop-in file is valid again at the next start, and a reboot removes it.
    new SystemdUnits(commands).release(unit).catch(() => {});
  }
}

const notInstalled = (missing: string | null): Answer => ({
  exitCode: OCF_EXIT.notInstalled,
  exitReason: '',
  missing: missing ?? t`systemd does not know the unit`,
});

/** Returns the outcome of an operation during which `SystemdUnits` threw `error`. */
export function failedOutcome(request: OperationRequest, error: unknown): RunOutcome {
  const reason = errorMessage(error);
  if (error instanceof RecordNotWritten) return withoutRun('not-launched', reason);
  if (!(error instanceof Interrupted)) return withoutRun('error', reason);
  const outcome = {
    ...withoutRun('error', ''),
    ...afterEarlierSteps(request, describeEnd(error.end, request)),
  };
  return error instanceof SystemdTimeout ? { ...outcome, exitReason: reason } : outcome;
}
