/** Follows the resource operations that a previous manager began, until they end or reach their original timeout. */

import { setTimeout as delay } from 'node:timers/promises';
import { t } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { beginsWithFastStop } from '../core/filesystem-parameters.ts';
import { lsbExitCode } from '../core/lsb-exit-code.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { runs, unitFailure } from '../core/unit-state.ts';
import { type ResourceAgentClass, type RunOutcome, withoutRun } from './agent-class.ts';
import type { AgentLog } from './agent-log.ts';
import { type AgentProcess, adoptAgentProcess, endOfShellStatus } from './agent-process.ts';
import { verifyWithCgroup } from './cgroup-verification.ts';
import { HostCommands } from './host-commands.ts';
import type { InheritedRecord } from './operation-records.ts';
import { type AgentClassParts, runOutcome } from './program-class.ts';
import { failedOutcome, unitOf } from './systemd-class.ts';
import { isSystemdHost, SystemdUnits } from './systemd-units.ts';

const UNIT_POLL_MS = 200;
/** The time that systemd gets to report a job's result, even if the timeout has expired while no manager was running. */
const UNIT_QUERY_MS = 5000;

const cutOff = (): RunOutcome => withoutRun('cancelled', t`a restart of the cluster manager interrupted the operation`);

/** Returns the class for requests with `isInherited`. It launches no agent. */
export const inheritedClass = (parts: AgentClassParts, log: AgentLog): ResourceAgentClass => ({
  run(request) {
    const record = parts.records.inherited(request.operationId);
    return record ? new InheritedRun(request, record, parts, log) : { outcome: Promise.resolve(cutOff()), cancel() {} };
  },
});

class InheritedRun {
  readonly outcome: Promise<RunOutcome>;
  readonly #request: OperationRequest;
  readonly #record: InheritedRecord;
  readonly #parts: AgentClassParts;
  readonly #process: AgentProcess | null;
  readonly #commands: HostCommands;
  #isKilled = false;

  constructor(request: OperationRequest, record: InheritedRecord, parts: AgentClassParts, log: AgentLog) {
    const { surroundings, records } = parts;
    const timeoutMs = record.remainingMs();
    this.#request = request;
    this.#record = record;
    this.#parts = parts;
    // The agent may have got older values of its secrets, which could not be redacted from its output.
    const output = request.secretParameters?.length ? null : () => log.reader(request);
    this.#process = record.process && adoptAgentProcess(record.process, timeoutMs, output, surroundings);
    this.#commands = new HostCommands({ timeoutMs: Math.max(timeoutMs, UNIT_QUERY_MS) }, surroundings);
    this.outcome = this.#follow()
      .finally(() => records.end(record, this.#isKilled))
      .catch((error: unknown) => failedOutcome(request, error))
      .then((outcome) => ({ ...outcome, durationMs: this.#durationMs() }));
  }

  cancel(): void {
    this.#process?.cancel();
    this.#commands.cancel();
  }

  #durationMs(): number {
    return this.#request.timeoutMs - this.#record.remainingMs();
  }

  async #follow(): Promise<RunOutcome> {
    const request = this.#request;
    const { agent, action } = request;
    const watched = await this.#process?.outcome;
    const status = this.#record.exitStatus();
    if (watched && watched.end.kind !== 'exited') {
      this.#isKilled = true;
      return runOutcome(request, watched);
    }
    if (status === null) {
      // The manager itself ran the steps of this operation. Only a systemd job has continued without it.
      const isJob = action === 'start' && !agent.startsWith('ocf:') && (await isSystemdHost());
      return isJob ? this.#followStartJob() : cutOff();
    }
    // The script may have made only the fast attempt, after which the previous manager would have kept trying.
    if (status === OCF_EXIT.genericError && beginsWithFastStop(request)) return cutOff();
    const end = endOfShellStatus(agent.startsWith('ocf:') ? status : lsbExitCode(action, status));
    this.#isKilled = watched !== undefined && end.kind !== 'exited';
    const { stdout, stderr } = watched ?? cutOff();
    const outcome = runOutcome(request, { end, stdout, stderr, durationMs: this.#durationMs() });
    // The processes that exist long after a stop may have been started by an administrator, so a probe judges those.
    return watched ? verifyWithCgroup(request, outcome, this.#parts.groups, this.#parts.surroundings.clock) : outcome;
  }

  async #followStartJob(): Promise<RunOutcome> {
    const units = new SystemdUnits(this.#commands);
    for (; ; await delay(UNIT_POLL_MS)) {
      const [state] = await units.show(unitOf(this.#request.agent));
      if (!state || state.hasJob || runs(state) === null) continue;
      if (runs(state)) return { ...withoutRun('done', ''), exitCode: OCF_EXIT.success };
      if (state.activeState !== 'failed') return cutOff();
      return withoutRun('done', unitFailure(state, await units.lastErrorLine(state)));
    }
  }
}
