/** Carries out the fencing runs that the manager core requests on this node. Each run is answered by `fence-ended`. */
import type { FenceRequest, FenceResult } from '@nyx/agents/contract';
import { type DeviceUse, stagesOf } from '@nyx/config';
import { errorMessage, t } from '@nyx/foundation';
import type { AgentWork, InputBody } from '../effects.ts';
import type { FenceExecutorPort } from '../ports.ts';

type Work = Extract<AgentWork, { type: 'fence' }>;
type Ending = Omit<Extract<InputBody, { type: 'fence-ended' }>, 'type' | 'run' | 'target'>;

export interface FenceRunParts {
  readonly node: string;
  readonly fencing: FenceExecutorPort;
  /** Builds the request for a device, with its secrets resolved. */
  readonly requestTo: (use: DeviceUse, target: string) => Promise<Omit<FenceRequest, 'operationId' | 'action'>>;
  /** Shortens a failure reason and adds this node's name. */
  readonly explain: (reason: string) => string;
}

interface Run {
  readonly number: number;
  /** The agent operations in progress. */
  readonly operations: Set<string>;
  isCanceled: boolean;
}

/** The result of one agent action. `reason` is empty on success. */
interface Answer {
  readonly reason: string;
  readonly durationMs: number;
  readonly result: FenceResult | null;
}

const canceledReason = (): string => t`the fencing action was canceled`;

export class FenceRuns {
  readonly #parts: FenceRunParts;
  readonly #runs = new Map<number, Run>();

  constructor(parts: FenceRunParts) {
    this.#parts = parts;
  }

  /** Kills the run's agents and starts no further ones. Does nothing if the run has ended. */
  cancel(number: number): void {
    const run = this.#runs.get(number);
    if (!run) return;
    run.isCanceled = true;
    for (const operationId of run.operations) this.#parts.fencing.cancel(operationId);
  }

  /** Fences, unfences or powers on the target. This succeeds once every device has succeeded. Never rejects. */
  async run(work: Work): Promise<Ending> {
    const run: Run = { number: work.run, operations: new Set(), isCanceled: false };
    this.#runs.set(run.number, run);
    try {
      return await this.#steps(run, work);
    } finally {
      this.#runs.delete(run.number);
    }
  }

  async #steps(run: Run, { target, action, devices, ownAccess = [], query }: Work): Promise<Ending> {
    let durationMs = 0;
    for (const use of ownAccess) {
      const answer = await this.#askOwnAccess(run, use);
      durationMs += answer.durationMs;
      if (answer.reason !== '') return { succeeded: false, reason: answer.reason, durationMs, query: 'failed' };
    }
    let power: 'on' | 'off' | undefined;
    if (query) {
      const powerDevices = devices.filter(({ unfence }) => !unfence);
      const answers = await Promise.all(powerDevices.map((use) => this.#execute(run, use, target, query.action)));
      durationMs += Math.max(0, ...answers.map((answer) => answer.durationMs));
      // A prompt failure does not stop the run: the agent may lack this action, and `off` would fail as promptly.
      if (run.isCanceled || durationMs > (query.respondWithinMs ?? Number.POSITIVE_INFINITY)) {
        const failure = run.isCanceled ? canceledReason() : answers.find(({ reason }) => reason !== '')?.reason;
        return { succeeded: false, reason: failure ?? '', durationMs, query: failure ? 'failed' : 'late' };
      }
      power = (['off', 'on'] as const).find((status) =>
        answers.every(({ result }) => result?.succeeded && result.power === status),
      );
    }
    const queried = query ? { queryMs: durationMs } : {};
    for (const stage of stagesOf(devices)) {
      const answers = await Promise.all(stage.map((use) => this.#execute(run, use, target, action)));
      durationMs += Math.max(...answers.map((answer) => answer.durationMs));
      const failure = answers.find(({ reason }) => reason !== '');
      if (failure) return { succeeded: false, reason: failure.reason, durationMs };
    }
    return { succeeded: true, reason: '', durationMs, ...queried, ...(power ? { query: power } : {}) };
  }

  /**
   * Asks a fabric fence device whether this node has itself been fenced, in which case it must not fence others.
   * Returns an empty `reason` if this node may proceed. It may also proceed if the device does not answer, because the
   * next device may be the fallback for exactly that failure.
   */
  async #askOwnAccess(run: Run, use: DeviceUse): Promise<Answer> {
    const { node, explain } = this.#parts;
    const answer = await this.#execute(run, use, node, 'status');
    const { result } = answer;
    if (run.isCanceled || result?.status === 'cancelled') return { ...answer, reason: explain(canceledReason()) };
    const isFenced = result?.succeeded && /^\s*status:\s*off\s*$/im.test(result.stdoutTail);
    const reason = isFenced
      ? t`${node} cannot fence other nodes because ${use.device} reports that it is fenced itself`
      : '';
    return { ...answer, reason };
  }

  async #execute(
    run: Run,
    use: DeviceUse,
    target: string,
    action: 'off' | 'on' | 'status' | 'monitor',
  ): Promise<Answer> {
    const { fencing, requestTo, explain } = this.#parts;
    const operationId = `fence-${target}-${run.number}-${use.device}-${action}`;
    try {
      const request = await requestTo(use, target);
      if (run.isCanceled) return { reason: explain(canceledReason()), durationMs: 0, result: null };
      run.operations.add(operationId);
      const result = await fencing.execute({ ...request, operationId, action });
      const { status, exitCode, exitReason } = result;
      const succeeded = result.succeeded === true && status === 'done' && (action === 'status' || exitCode === 0);
      const failure = exitReason || t`${use.agent} failed with status ${status} and exit code ${exitCode}`;
      const durationMs = Number.isFinite(result.durationMs) ? Math.max(0, result.durationMs) : 0;
      return { reason: succeeded ? '' : explain(failure), durationMs, result };
    } catch (error) {
      return { reason: explain(errorMessage(error)), durationMs: 0, result: null };
    } finally {
      run.operations.delete(operationId);
    }
  }
}
