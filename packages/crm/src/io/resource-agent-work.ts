/**
 * Runs the resource agent operations that the manager core requests on this node, and reports the results back. Secrets
 * are resolved just before use. An operation that does not reach its agent ends as `not-launched`, never as a failure.
 */

import type {
  DatabaseContext,
  OperationRequest,
  OperationResult,
  RecurringReport,
  ReplicaContext,
} from '@nyx/agents/contract';
import { errorMessage, type Log, t, truncated, within } from '@nyx/foundation';
import type { AgentWork, Ending, InputBody, ResourceAgentWork } from '../effects.ts';
import type { DescribeAgent, OperationExecutorPort, ResolveSecret } from '../ports.ts';
import type { AgentRecommendations } from '../replicated/messages/agent-messages.ts';
import { DETECTION_BY_KERNEL, DETECTION_SUSPENDED, type OperationInFlight } from '../replicated/state/instance.ts';

export interface ResourceAgentPorts {
  readonly executor: OperationExecutorPort;
  readonly describeAgent: DescribeAgent;
  readonly resolveSecret: ResolveSecret;
  /** Returns `null` unless the resource is a DRBD resource. */
  readonly replicaOf?: (resource: string) => ReplicaContext | null;
  /** Returns `null` unless the resource is a replicated database. */
  readonly databaseOf?: (resource: string) => DatabaseContext | null;
  readonly monitorUrlOf?: (resource: string) => string | undefined;
}

const STATUSES: readonly string[] = ['done', 'timed-out', 'cancelled', 'not-installed', 'not-launched', 'error'];
const REASON_LENGTH_MAX = 500;
/** How long a probe's result waits for the agent's metadata. An agent that hangs there must not delay a failover. */
const METADATA_WAIT_MS = 2000;

const migrationMeta = ({ migration }: OperationInFlight): Readonly<Record<string, string>> =>
  migration === null ? {} : { migrate_source: migration.source, migrate_target: migration.target };

/** Returns the clone notification data to pass to the agent. */
function notifyOf({ notify }: OperationInFlight): Pick<OperationRequest, 'notify'> {
  if (notify === null) return {};
  return { notify: { ...notify.lists, ...(notify.event === null ? {} : { event: notify.event }) } };
}

export class ResourceAgentRunner {
  readonly #ports: ResourceAgentPorts;
  readonly #node: OperationRequest['node'];
  readonly #feed: (input: InputBody) => void;
  readonly #log: Log;
  /** The metadata reads in progress for probes, by agent. */
  readonly #metadataReads = new Map<string, Promise<void>>();
  /** The last recurring operation with secrets that was scheduled, by resource, action and interval. */
  readonly #withSecrets = new Map<string, OperationInFlight>();
  #isObserving = false;

  constructor(ports: ResourceAgentPorts, node: OperationRequest['node'], feed: (input: InputBody) => void, log: Log) {
    this.#ports = ports;
    this.#node = node;
    this.#feed = feed;
    this.#log = log;
    ports.executor.onRecurringReport((report) => this.#reportRecurring(report));
  }

  carryOut(work: ResourceAgentWork): void {
    const { executor } = this.#ports;
    switch (work.type) {
      case 'execute':
        return void this.#execute(work.operation);
      case 'resume': {
        // The agent has its secrets already, so an unreadable one must not end the operation as `not-launched`.
        const secretParameters = Object.keys(work.operation.secrets);
        return void this.#execute({ ...work.operation, secrets: {} }, { isInherited: true, secretParameters });
      }
      case 'schedule':
        return void this.#schedule(work.operation);
      case 'cancel':
        return void executor.cancel(work.operationId);
      case 'cancel-recurring':
        return void executor.cancelRecurring(work.resource, work.operation, work.intervalMs);
      case 'cancel-all-recurring':
        for (const { resource, action, intervalMs } of executor.recurring())
          executor.cancelRecurring(resource, action, intervalMs);
        return;
      case 'check-launch':
        return void this.#checkLaunch(work.operation);
      case 'test-launch':
        return void executor
          .testLaunch()
          .then((error) => this.#feed({ type: 'launch-tested', error: error && clip(error) }));
      case 'find-exited': {
        const resources = work.resources.filter((resource) => executor.hasExited(resource));
        return queueMicrotask(() => this.#feed({ type: 'exited-found', resources }));
      }
      case 'check-secrets':
        return void this.#checkSecrets(work);
      case 'describe':
        return void this.#describe(work.agents);
    }
  }

  /** A monitor with an outdated password would fail, and so restart its resource. Never rejects. */
  async refreshSecrets(): Promise<void> {
    for (const operation of this.#withSecrets.values()) {
      // If a secret has become unreadable, the monitor keeps its last value.
      const request = await this.#requestOf(operation).catch(() => null);
      if (request !== null) this.#ports.executor.updateRecurring(request);
    }
  }

  /** Runs the monitors again at a handover or a rollback, so that they take or release their systemd units at once. */
  setObserving(isObserving: boolean): void {
    if (isObserving === this.#isObserving) return;
    this.#isObserving = isObserving;
    const { executor } = this.#ports;
    for (const request of executor.recurring()) executor.scheduleRecurring({ ...request, isObserved: isObserving });
  }

  async #execute(operation: OperationInFlight, more: Partial<OperationRequest> = {}): Promise<void> {
    const metadataRead = operation.kind === 'probe' ? this.#readMetadataAgain(operation.agent) : null;
    const ending = await this.#run(operation, more);
    if (metadataRead) await within(metadataRead, METADATA_WAIT_MS);
    const detection = this.#detection(operation.resource);
    this.#feed({ type: 'operation-ended', operationId: operation.operationId, detection, ...ending });
  }

  /**
   * Every probe also reads the agent's metadata, because the agent may have been upgraded. The metadata is reported
   * before the probe's result, so the start that follows the probe already gets the new timeout.
   */
  #readMetadataAgain(agent: string): Promise<void> {
    const read =
      this.#metadataReads.get(agent) ?? this.#describe([agent]).finally(() => this.#metadataReads.delete(agent));
    this.#metadataReads.set(agent, read);
    return read;
  }

  async #run(operation: OperationInFlight, more: Partial<OperationRequest>): Promise<Ending> {
    let request: OperationRequest;
    try {
      request = { ...(await this.#requestOf(operation)), ...more };
    } catch (error) {
      return endingOfError('not-launched', error);
    }
    try {
      return endingOf(await this.#ports.executor.execute(request));
    } catch (error) {
      // An executor that throws may have launched the agent first.
      return endingOfError('error', error);
    }
  }

  /** Runs a probe in place of the operation, only to see whether it reaches the agent. Its exit code is discarded. */
  async #checkLaunch(operation: OperationInFlight): Promise<void> {
    const { status, exitReason } = await this.#run(
      {
        ...operation,
        operation: 'monitor',
        intervalMs: 0,
        checkLevel: null,
        options: {},
        migration: null,
        notify: null,
      },
      { operationId: `${operation.operationId}-launch-check`, isLaunchCheck: true },
    );
    this.#feed({ type: 'launch-checked', resource: operation.resource, status, exitReason });
  }

  async #schedule(operation: OperationInFlight): Promise<void> {
    if (Object.keys(operation.secrets).length > 0)
      this.#withSecrets.set(`${operation.resource} ${operation.operation} ${operation.intervalMs}`, operation);
    try {
      this.#ports.executor.scheduleRecurring(await this.#requestOf(operation));
    } catch (error) {
      const ending = endingOfError('not-launched', error);
      this.#feed({ type: 'operation-ended', operationId: operation.operationId, detection: null, ...ending });
    }
  }

  async #requestOf(operation: OperationInFlight): Promise<OperationRequest> {
    const secrets = await resolveSecrets(this.#ports, operation.secrets);
    const { databaseOf, monitorUrlOf } = this.#ports;
    const replica = ['notify', 'promote'].includes(operation.kind) && this.#ports.replicaOf?.(operation.resource);
    return {
      operationId: operation.operationId,
      resource: operation.resource,
      agent: operation.agent,
      action: operation.operation,
      intervalMs: operation.intervalMs,
      timeoutMs: operation.timeoutMs,
      ...operation.options,
      parameters: { ...operation.parameters, ...secrets, ...operation.options?.parameters },
      secretParameters: Object.keys(operation.secrets),
      meta: { ...operation.meta, ...migrationMeta(operation) },
      ...(operation.checkLevel === null ? {} : { checkLevel: operation.checkLevel }),
      expectedExitCodes: [operation.expectedExitCode],
      node: this.#node,
      ...(operation.clone === null ? {} : { clone: operation.clone }),
      ...notifyOf(operation),
      ...(replica && { replica }),
      ...(databaseOf?.(operation.resource) && { database: () => databaseOf(operation.resource) }),
      ...(operation.agent.startsWith('systemd:') && { monitorUrl: () => monitorUrlOf?.(operation.resource) }),
      ...(this.#isObserving && { isObserved: true }),
    };
  }

  async #checkSecrets({ commandId, secrets }: Extract<AgentWork, { type: 'check-secrets' }>): Promise<void> {
    for (const needed of secrets) {
      try {
        await this.#ports.resolveSecret(needed.secret);
      } catch (error) {
        const unreadable = { ...needed, reason: clip(errorMessage(error)) };
        return this.#feed({ type: 'secrets-checked', commandId, unreadable });
      }
    }
    this.#feed({ type: 'secrets-checked', commandId, unreadable: null });
  }

  #reportRecurring(report: RecurringReport): void {
    const { request } = report;
    this.#feed({
      type: 'recurring-report',
      operationId: request.operationId,
      resource: request.resource,
      operation: request.action,
      intervalMs: request.intervalMs,
      expectedExitCode: request.expectedExitCodes?.[0] ?? 0,
      trigger: report.trigger,
      ...(report.result.isPackageStop && { isPackageStop: true }),
      detection: report.cause === 'waiting' ? DETECTION_SUSPENDED : this.#detection(request.resource),
      ...endingOf(report.result),
    });
  }

  #detection(resource: string): string | null {
    try {
      return this.#ports.executor.deathDetection(resource).by === 'kernel event' ? DETECTION_BY_KERNEL : null;
    } catch {
      return null;
    }
  }

  async #describe(agents: readonly string[]): Promise<void> {
    const described = await Promise.all(
      agents.map(async (agent): Promise<[string, AgentRecommendations | null]> => {
        try {
          return [agent, await this.#ports.describeAgent(agent)];
        } catch (error) {
          this.#log.log('warn', `could not read the metadata of ${agent}`, { reason: errorMessage(error) });
          return [agent, null];
        }
      }),
    );
    this.#feed({ type: 'described', agents: Object.fromEntries(described) });
  }
}

/** Returns the values of the secrets, by parameter. Rejects if a secret cannot be read. */
export async function resolveSecrets(
  ports: Pick<ResourceAgentPorts, 'resolveSecret'>,
  secrets: Readonly<Record<string, string>>,
): Promise<Record<string, string>> {
  const values: Record<string, string> = {};
  for (const [parameter, name] of Object.entries(secrets)) values[parameter] = await ports.resolveSecret(name);
  return values;
}

const endingOfError = (status: Ending['status'], error: unknown): Ending => ({
  status,
  exitCode: 1,
  exitReason: clip(errorMessage(error)),
  durationMs: 0,
});

export const clip = (text: string): string =>
  text.length > REASON_LENGTH_MAX ? truncated(text, REASON_LENGTH_MAX, '...') : text;

export const validDurationMs = (durationMs: unknown): number =>
  typeof durationMs === 'number' && Number.isFinite(durationMs) && durationMs >= 0 ? durationMs : 0;

/** Converts an executor result for the core. A malformed result becomes a failed operation. */
function endingOf(result: OperationResult): Ending {
  const { status, exitCode, exitReason, durationMs, implementation } = result;
  if (!STATUSES.includes(status) || !Number.isInteger(exitCode) || exitCode < 0 || typeof exitReason !== 'string') {
    return {
      status: 'error',
      exitCode: 1,
      exitReason: t`the executor returned a malformed result`,
      durationMs: 0,
    };
  }
  const ending = { status, exitCode, exitReason: clip(exitReason), durationMs: validDurationMs(durationMs) };
  return implementation ? { ...ending, implementation } : ending;
}
