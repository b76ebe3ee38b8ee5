/** Restarts a supervised program through `systemctl`, so that it keeps the limits and the sandbox of its unit. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import {
  isResourceProcess,
  isSystemdAnswer,
  ownerOf,
  queryUnits,
  readUnitStates,
  restartStep,
  type SupervisedUnit,
  serviceOf,
  UNIT_PROPERTIES,
  type UnitState,
} from '@nyx/agents/units';
import { errorMessage, type Log } from '@nyx/foundation';
import type { ProgramStarter, StartOutcome } from '@nyx/membership';

const SYSTEMCTL_TIMEOUT_MS = 20_000;
const POLL_MS = 500;

const LEFT_TO_CLUSTER: ProgramStarter = {
  beforeTermination: async () => 'SIGTERM',
  start: async () => ({ type: 'declined', reason: 'the program belongs to a resource, which the cluster recovers' }),
};

/** Resolves to `null` if no service manager is responsible for the process. Rejects if it cannot be restarted. */
export async function findStarter(
  processId: number,
  configurationFile: string,
  log: Log,
): Promise<ProgramStarter | null> {
  const groups = await readFile(`/proc/${processId}/cgroup`, 'utf8');
  if (isResourceProcess(groups, await readFile(`/proc/${processId}/environ`, 'utf8'))) return LEFT_TO_CLUSTER;
  if (!existsSync('/run/systemd/system')) return null;
  const name = serviceOf(groups);
  if (name === null) throw new Error(`process ${processId} is not in a systemd service, so it could not be restarted`);
  const configuration = await readFile(configurationFile, 'utf8');
  const owner = await queryUnits(show, (lookup) => ownerOf(name, processId, lookup, configuration));
  if (owner === null)
    throw new Error(`process ${processId} is not the main process of ${name}, so it could not be restarted`);
  return owner === 'cluster' ? LEFT_TO_CLUSTER : new UnitStarter(owner, processId, configurationFile, log);
}

class UnitStarter implements ProgramStarter {
  readonly #unit: SupervisedUnit;
  readonly #configurationFile: string;
  readonly #log: Log;
  /** systemd may still name this process just after its exit. */
  #lastProcessId: number;
  #wasTerminated = false;

  constructor(unit: SupervisedUnit, processId: number, configurationFile: string, log: Log) {
    this.#unit = unit;
    this.#lastProcessId = processId;
    this.#configurationFile = configurationFile;
    this.#log = log;
  }

  async beforeTermination(): Promise<NodeJS.Signals> {
    // systemd unloads a unit that has exited successfully, so a stop by the operator can be seen only now.
    const [state] = await show(this.#unit.name).catch(() => []);
    this.#wasTerminated = state?.mainProcessId === this.#lastProcessId && state.activeState !== 'deactivating';
    // It even deletes a transient unit, unless that has failed.
    return this.#wasTerminated && state?.fileState === 'transient' ? 'SIGKILL' : 'SIGTERM';
  }

  async start(isWanted: () => boolean): Promise<StartOutcome> {
    try {
      return await this.#attempt(isWanted);
    } catch (error) {
      this.#log.log('warn', 'could not restart a supervised process', {
        unit: this.#unit.name,
        reason: errorMessage(error),
      });
      return { type: 'retry' };
    }
  }

  /** The ring replaces an attempt that has no result when the time for the registration ends. */
  async #attempt(isWanted: () => boolean): Promise<StartOutcome> {
    const { name } = this.#unit;
    for (let hasStarted = false; ; await delay(POLL_MS)) {
      const configuration = await readFile(this.#configurationFile, 'utf8');
      const step = await queryUnits(show, (lookup) =>
        restartStep(this.#unit, this.#wasTerminated, lookup, configuration),
      );
      if (step.type === 'declined') return step;
      if (!isWanted() || (step.type === 'start' && hasStarted)) return { type: 'retry' };
      if (step.type === 'start') {
        // An ordinary start would also start the unit's dependencies, which may be resources that run on another node.
        await systemctl('start', '--no-block', '--job-mode=ignore-requirements', '--', name);
        hasStarted = true;
        this.#wasTerminated = false;
      }
      const processId = (await show(name))[0]?.mainProcessId;
      if (!processId || processId === this.#lastProcessId) continue;
      this.#lastProcessId = processId;
      this.#wasTerminated = false;
      return { type: 'started', processId };
    }
  }
}

/** Repeats the request while systemd does not reply, as during its upgrade. */
async function show(...units: readonly string[]): Promise<readonly UnitState[]> {
  const deadlineMs = performance.now() + SYSTEMCTL_TIMEOUT_MS;
  for (; ; await delay(POLL_MS)) {
    try {
      return readUnitStates(await systemctl('show', `--property=${UNIT_PROPERTIES}`, '--', ...units));
    } catch (error) {
      if (isSystemdAnswer(errorMessage(error)) || performance.now() > deadlineMs) throw error;
    }
  }
}

async function systemctl(...words: readonly string[]): Promise<string> {
  const options = { timeout: SYSTEMCTL_TIMEOUT_MS, env: { PATH: process.env.PATH } };
  try {
    return (await promisify(execFile)('systemctl', words, options)).stdout;
  } catch (cause) {
    throw new Error((cause as { stderr?: string }).stderr?.trim() || 'systemd did not answer', { cause });
  }
}
