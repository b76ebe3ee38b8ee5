/**
 * Resource agents of class `systemd`: units that are started and stopped through `systemctl`.
 *
 * `systemctl` waits for its job to finish. If the unit is still starting or stopping after that, this class waits
 * within the operation's timeout. While the cluster runs a unit, a drop-in file puts it under cluster control
 * (`unit-drop-in.ts`). The unit's own cgroup serves as the resource's cgroup.
 */
import { join } from 'node:path';
import { describeDuration, errorMessage, parseAgentName, printable, systemdUnit, t } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { leftoverParts } from '../core/unit-graph.ts';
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
import { processesBelow } from './resource-groups.ts';
import { isSystemdHost, noSystemdReason, SystemdTimeout, SystemdUnits } from './systemd-units.ts';
import { stopUnit } from './unit-stop.ts';

/** The timeout for removing a unit's drop-in file, which happens in the background. */
const RELEASE_TIMEOUT_MS = 60_000;
const PHASE_TIMEOUT_MS = 2000;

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
  /** Further units that must have no processes, or else the resource has not stopped. */
  readonly parts?: readonly UnitState[];
}

const SUCCESS: Answer = { exitCode: OCF_EXIT.success, exitReason: '' };

/** Returns the unit name for the agent `systemd:UNIT`, `service:NAME` or `lsb:SCRIPT`. */
export function unitOf(agent: string): string {
  const name = parseAgentName(agent);
  if (!('type' in name)) return agent;
  return name.class === 'lsb' ? `${name.type.replace(/\.sh$/, '')}.service` : systemdUnit(name.type);
}

/** True for the recurring monitor of an active resource. */
export const expectsRunning = ({ intervalMs, expectedExitCodes }: OperationRequest): boolean =>
  intervalMs > 0 && !expectedExitCodes?.includes(OCF_EXIT.notRunning);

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
        const answer = await this.#answer(request, new SystemdUnits(commands, request.onWait));
        const outcome = { ...outcomeOf(request, answer), durationMs: clock.nowMs() - startedMs };
        return await verifyWithCgroup(request, outcome, await this.#groupsWith(answer?.parts ?? []), clock);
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

  /** Counts the processes of `parts` among those of the resource. With `KillMode=process`, they outlive their unit. */
  async #groupsWith(parts: readonly UnitState[]): Promise<GroupProcesses> {
    const hierarchy = await this.#hierarchy;
    const directories = parts.flatMap(({ controlGroup }) =>
      hierarchy && controlGroup ? join(hierarchy, controlGroup) : [],
    );
    return {
      processesOf: (resource) => [...this.#groups.processesOf(resource), ...directories.flatMap(processesBelow)],
    };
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
    const { state, error } = await units.start(unit).catch((cause: unknown) => this.#rethrowWithPhase(request, cause));
    await this.#adopt(request, state);
    if (runs(state)) {
      // The start may have loaded further units that are parts of this one, or that order it after nyxd.
      await units.take(unit, state);
      return SUCCESS;
    }
    const reasonOf = async (): Promise<string> => {
      if (state.activeState === 'failed') return unitFailure(state, await units.lastErrorLine(state));
      return error ?? startWithoutEffect(await units.systemdLog(unit));
    };
    return { exitCode: OCF_EXIT.genericError, exitReason: await reasonOf() };
  }

  /** Adds to a timeout what the unit is doing, such as `start-pre`. The stop that follows destroys that evidence. */
  async #rethrowWithPhase({ agent, timeoutMs }: OperationRequest, error: unknown): Promise<never> {
    if (!(error instanceof Interrupted) || error instanceof SystemdTimeout || error.end.kind !== 'timed-out')
      throw error;
    const unit = unitOf(agent);
    const phase = await new HostCommands({ timeoutMs: PHASE_TIMEOUT_MS }, this.#surroundings)
      .call('systemctl', 'show', '--value', '--property=SubState', '--', unit)
      .then(
        ({ stdout }) => printable(stdout),
        () => '',
      );
    if (phase === '') throw error;
    throw new SystemdTimeout(
      error,
      t`timed out after ${describeDuration(timeoutMs)}, with ${unit} in the state ${phase}`,
    );
  }

  async #stop(request: OperationRequest, units: SystemdUnits): Promise<Answer> {
    const unit = unitOf(request.agent);
    const newCommands = (): HostCommands => new HostCommands({ timeoutMs: request.timeoutMs }, this.#surroundings);
    const before = await units.stateOf(unit);
    await this.#adopt(request, before);
    const error = await stopUnit(units, before, newCommands);
    if (error !== null) return { exitCode: OCF_EXIT.genericError, exitReason: error };
    const parts = await units.query((lookup) => leftoverParts(before, lookup));
    this.#release(unit);
    return { ...SUCCESS, parts };
  }

  async #monitor(request: OperationRequest, units: SystemdUnits): Promise<Answer> {
    const unit = unitOf(request.agent);
    const isProbe = request.intervalMs === 0;
    const shouldRun = expectsRunning(request);
    const { state, isPackageStop } = await units.afterOutsideWork(unit, shouldRun, this.#surroundings.clock);
    await this.#adopt(request, state);
    const exitCode = monitorExitCode(state);
    if (exitCode === OCF_EXIT.success) {
      // A recurring monitor also installs Nyx's systemd drop-in file, because the unit may have been running before the
      // cluster began to manage it. An observer removes the file, which a rollback to Pacemaker leaves behind.
      if (request.isObserved) await units.release(unit);
      else if (!isProbe) await units.take(unit, state);
      return SUCCESS;
    }
    const parts = shouldRun ? [] : await units.query((lookup) => leftoverParts(state, lookup));
    if (isProbe) {
      this.#release(unit);
      const missing = unusable(unit, state);
      return missing === null ? { exitCode, exitReason: '', parts } : notInstalled(missing);
    }
    if (request.expectedExitCodes?.includes(exitCode)) return { exitCode, exitReason: '', parts };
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

function outcomeOf(request: OperationRequest, answer: Answer | null): RunOutcome {
  if (answer === null) return unimplemented(request);
  const { missing, parts: _, ...ending } = answer;
  return missing === undefined ? { ...withoutRun('done', ''), ...ending } : withoutRun('not-installed', missing);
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
