/**
 * Resource agents of class `lsb`: the service of an init script, whether the script or a systemd unit has started it
 * (decision 0128).
 *
 * A service must be stopped by the supervisor that started it. systemd restarts a daemon that the script has killed, and
 * does not know a daemon that the script has started.
 */
import { t } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { followsDaemon, isMonitoredByUnit, isNative } from '../core/script-unit.ts';
import { isBusy, type UnitState, unusable } from '../core/unit-state.ts';
import { type ResourceAgentClass, type RunOutcome, unimplemented, withoutRun } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import type { OperationSteps } from './operation-steps.ts';
import { afterEarlierSteps } from './program-class.ts';
import { expectsRunning } from './systemd-class.ts';
import { afterUnitLookup } from './unit-lookup.ts';

/** `unmaskedScript` runs the script although its unit is masked. */
type Classes = Readonly<Record<'systemd' | 'script' | 'unmaskedScript', ResourceAgentClass>>;

const POLL_MS = 250;
/** How long a daemon may take to appear after a start that did not wait for it. */
const APPEARANCE_MS = 5000;

const hasSucceeded = ({ status, exitCode }: RunOutcome): boolean => status === 'done' && exitCode === OCF_EXIT.success;

export const lsbClass = (classes: Classes, surroundings: AgentProcessContext): ResourceAgentClass =>
  afterUnitLookup(surroundings, async (request, unit, steps) => {
    const operation = new ScriptOperation(classes, request, unit, steps);
    if (request.action === 'start') return operation.start();
    if (request.action === 'stop') return operation.stop();
    return request.action === 'monitor' ? operation.monitor() : unimplemented(request);
  });

class ScriptOperation {
  readonly #classes: Classes;
  readonly #request: OperationRequest;
  /** The state before the operation. */
  readonly #unit: UnitState | null;
  readonly #isUnitBusy: boolean;
  readonly #steps: OperationSteps;
  /** The script for `status` and `stop`. A start respects the mask. */
  readonly #script: ResourceAgentClass;

  constructor(classes: Classes, request: OperationRequest, unit: UnitState | null, steps: OperationSteps) {
    this.#classes = classes;
    this.#request = request;
    this.#unit = unit;
    this.#isUnitBusy = unit !== null && isBusy(unit);
    this.#steps = steps;
    this.#script = unit?.loadState === 'masked' ? classes.unmaskedScript : classes.script;
  }

  async monitor(): Promise<RunOutcome> {
    const { systemd } = this.#classes;
    if (isMonitoredByUnit(this.#unit, expectsRunning(this.#request))) return this.#run(systemd);
    const status = await this.#run(this.#script);
    if (status.status === 'not-installed' && isNative(this.#unit)) return this.#run(systemd);
    if (status.status !== 'done') return status;
    // If both agree, the unit's monitor also keeps a running unit under cluster control, and finds the parts of a stopped one.
    const agree = hasSucceeded(status) ? this.#isUnitBusy : isNative(this.#unit) && !this.#isUnitBusy;
    return agree ? this.#run(systemd) : status;
  }

  async start(): Promise<RunOutcome> {
    const { systemd, script } = this.#classes;
    const unit = this.#unit;
    if (unit?.loadState === 'masked') return this.#verifyStart(await this.#run(script), unusable(unit.id, unit));
    if (!isNative(unit)) return this.#run(script);
    if (this.#isUnitBusy && followsDaemon(unit)) return this.#run(systemd);
    const status = await this.#status();
    // The unit would start a second daemon beside one that runs outside it.
    if (hasSucceeded(status)) return status;
    // systemd does not start a unit that has stayed active without its daemon.
    const reset = this.#isUnitBusy ? await this.#run(systemd, { action: 'stop' }) : null;
    if (reset && !hasSucceeded(reset)) return reset;
    const started = await this.#run(systemd);
    return followsDaemon(unit) || status.status === 'not-installed' ? started : this.#verifyStart(started, null);
  }

  /** The start of an umbrella unit, or of Debian's script for a masked unit, also succeeds without a daemon. */
  async #verifyStart(started: RunOutcome, reason: string | null): Promise<RunOutcome> {
    if (!hasSucceeded(started)) return started;
    const reservedMs = this.#steps.remainingMs() - APPEARANCE_MS;
    do {
      const status = await this.#status();
      if (status.status !== 'done') return afterEarlierSteps(this.#request, status);
      if (hasSucceeded(status)) return started;
    } while (this.#steps.remainingMs() > reservedMs && (await this.#steps.pause(POLL_MS)));
    return withoutRun(
      'done',
      reason ?? t`the unit has started, but the init script reports that the service is not running`,
    );
  }

  async stop(): Promise<RunOutcome> {
    if (isNative(this.#unit) || this.#isUnitBusy) {
      const stopped = await this.#run(this.#classes.systemd);
      if (!hasSucceeded(stopped)) return stopped;
      const status = await this.#status();
      // A script that a native unit has replaced may have no working `status`, which is no reason to fence the node.
      const isGone = isNative(this.#unit) ? !hasSucceeded(status) : status.exitCode === OCF_EXIT.notRunning;
      if (status.status === 'not-installed' || (status.status === 'done' && isGone)) return stopped;
    }
    return this.#verifyStop(await this.#run(this.#script));
  }

  /** A daemon that Nyx has not started is outside the resource's cgroup, so only the script can tell that it is gone. */
  async #verifyStop(stopped: RunOutcome): Promise<RunOutcome> {
    if (!hasSucceeded(stopped)) return stopped;
    let status = await this.#status();
    while (hasSucceeded(status)) {
      await this.#steps.pause(POLL_MS);
      status = await this.#status();
      if (status.status === 'timed-out')
        return withoutRun('done', t`the init script reports that the service still runs after its stop`);
    }
    return status.status === 'done' ? stopped : status;
  }

  #status(): Promise<RunOutcome> {
    return this.#run(this.#script, { action: 'monitor', expectedExitCodes: [OCF_EXIT.notRunning] });
  }

  #run(agentClass: ResourceAgentClass, changes: Partial<OperationRequest> = {}): Promise<RunOutcome> {
    return this.#steps.run({ run: (request) => agentClass.run({ ...request, ...changes }) });
  }
}
