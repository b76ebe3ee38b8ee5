/**
 * Prevents a resource from counting as running after a live migration from this node that did not succeed.
 *
 * Such a migration can leave the resource suspended, and the libvirt agent reports a paused guest as running. The
 * cluster stops the resource when it learns of the failure, but a manager restart or a partition can lose the result,
 * and a cleanup discards it. So each migration is recorded before its agent starts. The records are stored under `/run`:
 * like the resource, they survive a manager restart but not a reboot.
 */

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '@nyx/foundation';
import { ensureOwnDirectorySync, replaceFileSync } from '@nyx/foundation/files';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { type OperationRun, type ResourceAgentClass, type RunOutcome, withoutRun } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { inSteps, type OperationSteps } from './operation-steps.ts';

const RUNNING: readonly number[] = [OCF_EXIT.success, OCF_EXIT.degraded];

/** The results that end a record. A start can follow a stop whose failure is ignored, and must not fail in a loop. */
const ENDING_CODES: Readonly<Record<string, number>> = {
  stop: OCF_EXIT.success,
  start: OCF_EXIT.success,
  migrate_from: OCF_EXIT.success,
  monitor: OCF_EXIT.notRunning,
};

const hasEndedWith = ({ status, exitCode }: RunOutcome, code: number): boolean =>
  status === 'done' && exitCode === code;

/**
 * Wraps an agent class. From the launch of a `migrate_to`, a monitor fails instead of reporting "running". That ends
 * when the migration, a stop, a start or a `migrate_from` succeeds, or a monitor reports "not running".
 */
export class UnfinishedMigrations implements ResourceAgentClass {
  readonly #agents: ResourceAgentClass;
  readonly #directory: string;
  readonly #surroundings: AgentProcessContext;

  constructor(agents: ResourceAgentClass, directory: string, surroundings: AgentProcessContext) {
    this.#agents = agents;
    this.#directory = directory;
    this.#surroundings = surroundings;
    ensureOwnDirectorySync(directory);
  }

  run(request: OperationRequest): OperationRun {
    const { action } = request;
    const record = join(this.#directory, `${encodeURIComponent(request.resource)}.begun`);
    if (action === 'migrate_to') return inSteps(request, this.#surroundings, (steps) => this.#migrate(steps, record));
    const endingCode = ENDING_CODES[action];
    if (endingCode === undefined || !existsSync(record)) return this.#agents.run(request);
    return inSteps(request, this.#surroundings, async (steps) => {
      const outcome = await steps.run(this.#agents);
      if (hasEndedWith(outcome, endingCode)) rmSync(record, { force: true });
      if (action !== 'monitor' || !RUNNING.some((code) => hasEndedWith(outcome, code))) return outcome;
      const exitReason = t`its live migration from this node did not complete`;
      return { ...outcome, exitCode: OCF_EXIT.genericError, exitReason };
    });
  }

  async #migrate(steps: OperationSteps, record: string): Promise<RunOutcome> {
    const wasUnfinished = existsSync(record);
    try {
      if (!wasUnfinished) replaceFileSync(record, '');
    } catch (error) {
      const { code = String(error) } = error as NodeJS.ErrnoException;
      return withoutRun('not-launched', t`cannot write to ${this.#directory} (${code})`);
    }
    const outcome = await steps.run(this.#agents);
    const wasLaunched = outcome.status !== 'not-launched' && outcome.status !== 'not-installed';
    if (wasLaunched ? hasEndedWith(outcome, OCF_EXIT.success) : !wasUnfinished) rmSync(record, { force: true });
    return outcome;
  }
}
