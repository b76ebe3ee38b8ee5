/**
 * Runs the resource and fence agent actions that the manager core requests on this node, and reports the results back.
 * Secrets are resolved just before use. The core gets a result for each request, even if an executor throws.
 */
import type { FenceRequest, OperationRequest, OperationResult, RecurringReport } from '@nyx/agents/contract';
import type { Log } from '@nyx/foundation';
import type { DeviceUse } from '../configuration/index.ts';
import type { AgentWork, Ending, InputBody } from '../controller/effects.ts';
import type { OperationInFlight } from '../controller/instances/instance.ts';
import type {
  AgentRecommendations,
  DescribeAgent,
  FenceExecutorPort,
  NetworkEvidencePort,
  OperationExecutorPort,
  ResolveSecret,
} from '../ports.ts';

export interface AgentRunnerPorts {
  readonly executor: OperationExecutorPort;
  readonly fencing: FenceExecutorPort;
  readonly describeAgent: DescribeAgent;
  readonly resolveSecret: ResolveSecret;
  readonly network: Pick<NetworkEvidencePort, 'kernelAnswer'>;
}

/** Liveness information from the ring. */
export interface RingLiveness {
  /** Milliseconds since the ring last heard from the node, or `null` if the ring does not answer in time. */
  readonly heardMsAgo: (name: string) => Promise<number | null>;
}

const STATUSES: readonly string[] = ['done', 'timed-out', 'cancelled', 'not-installed', 'error'];
const REASON_LENGTH_MAX = 500;
/** How long a probe's result waits for the agent's metadata. An agent that hangs there must not delay a failover. */
const METADATA_WAIT_MS = 2000;

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

const migrationMeta = ({ migration }: OperationInFlight): Readonly<Record<string, string>> =>
  migration === null ? {} : { migrate_source: migration.source, migrate_target: migration.target };

/** Returns the clone notification data to pass to the agent. */
function notifyOf({ notify }: OperationInFlight): Pick<OperationRequest, 'notify'> {
  if (notify === null) return {};
  return { notify: { ...notify.lists, ...(notify.event === null ? {} : { event: notify.event }) } };
}

export class AgentRunner {
  readonly #ports: AgentRunnerPorts & RingLiveness;
  readonly #node: { readonly name: string; readonly id: number };
  readonly #feed: (input: InputBody) => void;
  readonly #log: Log;
  /** The ID of the fence agent operation in progress, by fencing run. */
  readonly #fencing = new Map<number, string>();
  /** The health check in progress for each device, as the JSON of its request. */
  readonly #checks = new Map<string, string>();
  #checkCount = 0;
  /** The metadata reads in progress for probes, by agent. */
  readonly #metadataReads = new Map<string, Promise<void>>();
  /**
   * The operation IDs of the routine power status check in progress. Cleared when fencing or an urgent power query
   * cancels that check.
   */
  readonly #powerCheck = new Set<string>();
  /** The number of fencing actions and power queries for unreachable nodes that are in progress. */
  #urgentCount = 0;

  constructor(
    ports: AgentRunnerPorts & RingLiveness,
    node: { readonly name: string; readonly id: number },
    feed: (input: InputBody) => void,
    log: Log,
  ) {
    this.#ports = ports;
    this.#node = node;
    this.#feed = feed;
    this.#log = log;
    ports.executor.onRecurringReport((report) => this.#reportRecurring(report));
  }

  carryOut(work: AgentWork): void {
    switch (work.type) {
      case 'execute':
        void this.#execute(work.operation);
        return;
      case 'schedule':
        void this.#schedule(work.operation);
        return;
      case 'cancel':
        this.#ports.executor.cancel(work.operationId);
        return;
      case 'cancel-recurring':
        this.#ports.executor.cancelRecurring(work.resource, work.operation, work.intervalMs);
        return;
      case 'cancel-all-recurring':
        for (const request of this.#ports.executor.recurring()) {
          this.#ports.executor.cancelRecurring(request.resource, request.action, request.intervalMs);
        }
        return;
      case 'fence':
        void this.#urgently(() => this.#fence(work));
        return;
      case 'cancel-fence': {
        const operationId = this.#fencing.get(work.run);
        if (operationId !== undefined) this.#ports.fencing.cancel(operationId);
        return;
      }
      case 'check-device':
        void this.#checkDevice(work);
        return;
      case 'ask-power':
        void this.#urgently(() => this.#askPower(work));
        return;
      case 'check-power':
        void this.#checkPower(work);
        return;
      case 'cancel-power-check':
        return this.#endPowerCheck();
      case 'ask-kernel':
        void this.#askKernel(work);
        return;
      case 'describe':
        void this.#describe(work.agents);
        return;
    }
  }

  async #execute(operation: OperationInFlight): Promise<void> {
    const metadataRead = operation.kind === 'probe' ? this.#readMetadataAgain(operation.agent) : null;
    const ending = await this.#run(operation);
    if (metadataRead) await settledWithin(metadataRead, METADATA_WAIT_MS);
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

  async #run(operation: OperationInFlight): Promise<Ending> {
    try {
      return endingOf(await this.#ports.executor.execute(await this.#requestOf(operation)));
    } catch (error) {
      return { status: 'error', exitCode: 1, exitReason: clip(messageOf(error)), durationMs: 0 };
    }
  }

  async #schedule(operation: OperationInFlight): Promise<void> {
    try {
      this.#ports.executor.scheduleRecurring(await this.#requestOf(operation));
    } catch (error) {
      const ending: Ending = { status: 'error', exitCode: 1, exitReason: clip(messageOf(error)), durationMs: 0 };
      this.#feed({ type: 'operation-ended', operationId: operation.operationId, detection: null, ...ending });
    }
  }

  async #requestOf(operation: OperationInFlight): Promise<OperationRequest> {
    const secrets = await this.#resolve(operation.secrets);
    return {
      operationId: operation.operationId,
      resource: operation.resource,
      agent: operation.agent,
      action: operation.operation,
      intervalMs: operation.intervalMs,
      timeoutMs: operation.timeoutMs,
      parameters: { ...operation.parameters, ...secrets },
      secretParameters: Object.keys(operation.secrets),
      meta: { ...operation.meta, ...migrationMeta(operation) },
      ...(operation.checkLevel === null ? {} : { checkLevel: operation.checkLevel }),
      expectedExitCodes: [operation.expectedExitCode],
      node: this.#node,
      ...(operation.clone === null ? {} : { clone: operation.clone }),
      ...notifyOf(operation),
    };
  }

  async #resolve(secrets: Readonly<Record<string, string>>): Promise<Record<string, string>> {
    const values: Record<string, string> = {};
    for (const [parameter, name] of Object.entries(secrets)) values[parameter] = await this.#ports.resolveSecret(name);
    return values;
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
      detection: this.#detection(request.resource),
      ...endingOf(report.result),
    });
  }

  #detection(resource: string): string | null {
    try {
      return this.#ports.executor.deathDetection(resource).by === 'kernel event' ? 'kernel event' : null;
    } catch {
      return null;
    }
  }

  /**
   * Fences or unfences the target. This succeeds once every device has succeeded. For a reboot, the result is reported
   * after power-off, without waiting for power-on.
   */
  async #fence({ run, target, action, devices, ownAccess = [] }: Extract<AgentWork, { type: 'fence' }>): Promise<void> {
    let durationMs = 0;
    let reason = '';
    const steps = [
      ...ownAccess.map((use) => () => this.#askOwnAccess(use, run)),
      ...devices.map((use) => () => this.#useDevice(use, target, action === 'on' ? 'on' : 'off', run)),
    ];
    for (const step of steps) {
      const answer = await step();
      durationMs += answer.durationMs;
      reason = answer.reason;
      if (reason !== '') break;
    }
    this.#feed({ type: 'fence-ended', run, target, succeeded: reason === '', reason, durationMs });
    // The target is safely off, so a failure to power it on again is not a fencing failure.
    if (reason !== '' || action !== 'reboot') return;
    for (const use of devices) if (!use.unfence) await this.#useDevice(use, target, 'on', run);
  }

  /**
   * Queries the target's power state. Reports the first fencing level whose devices all say "off". A missing or failed
   * reply never counts as "off".
   */
  async #askPower({ question, target, addresses, levels }: Extract<AgentWork, { type: 'ask-power' }>): Promise<void> {
    const isOff = async (use: DeviceUse): Promise<boolean> => {
      this.#checkCount += 1;
      const result = await this.#ports.fencing.execute({
        ...(await this.#requestTo(use, target)),
        operationId: `power-${target}-${use.device}-${this.#checkCount}`,
        action: 'status',
      });
      return result.succeeded && result.power === 'off';
    };
    // Probe the target's kernel over the network in parallel. If it answers, the target is running, so an "off" reply
    // from the fence device is stale or refers to a different host.
    const kernel = this.#ports.network.kernelAnswer(addresses);
    const answers = levels.map(async ({ device, uses }) => {
      const areOff = await Promise.all(uses.map(isOff));
      return areOff.length > 0 && areOff.every((each) => each)
        ? device
        : Promise.reject(new Error('the fence device does not report the node as powered off'));
    });
    const offBy = await Promise.any(answers).catch(() => null);
    const aliveMsAgo = offBy !== null && (await kernel) === 'answers' ? 0 : await this.#ports.heardMsAgo(target);
    this.#feed({ type: 'power-known', question, target, offBy, aliveMsAgo });
  }

  /**
   * Runs failover-critical work and cancels a routine `check-power`, because many devices serve one request at a time.
   */
  async #urgently(work: () => Promise<void>): Promise<void> {
    this.#endPowerCheck();
    this.#urgentCount += 1;
    try {
      await work();
    } finally {
      this.#urgentCount -= 1;
    }
  }

  #endPowerCheck(): void {
    for (const operationId of this.#powerCheck) this.#ports.fencing.cancel(operationId);
    this.#powerCheck.clear();
  }

  /**
   * Runs a routine check of the target's power state. If a fence agent reports something other than power, such as the
   * state of a switch port, the target is never taken to be off.
   */
  async #checkPower({ target, uses }: Extract<AgentWork, { type: 'check-power' }>): Promise<void> {
    const wordOf = async (use: DeviceUse): Promise<'on' | 'off' | null> => {
      this.#checkCount += 1;
      const operationId = `check-${use.device}-${target}-${this.#checkCount}`;
      if (this.#urgentCount === 0) this.#powerCheck.add(operationId);
      const request = await this.#requestTo(use, target);
      if (!this.#powerCheck.has(operationId)) return null;
      const { succeeded, power, exitCode } = await this.#ports.fencing.execute({
        ...request,
        operationId,
        action: 'status',
      });
      if (!succeeded) return null;
      return power === 'off' ? 'off' : exitCode === 0 ? 'on' : null;
    };
    const words = await Promise.all(uses.map((use) => wordOf(use).catch(() => null)));
    this.#powerCheck.clear();
    this.#feed({ type: 'power-checked', word: words.includes(null) ? null : words.includes('on') ? 'on' : 'off' });
  }

  async #askKernel({ target, addresses }: Extract<AgentWork, { type: 'ask-kernel' }>): Promise<void> {
    const kernel = await this.#ports.network.kernelAnswer(addresses);
    this.#log.log('info', `${target} has missed a heartbeat`, { kernel });
    this.#feed({ type: 'kernel-known', target, kernel });
  }

  async #requestTo(
    { device, agent, plug, targetId, parameters, secrets, timeoutMs }: DeviceUse,
    target: string,
  ): Promise<Omit<FenceRequest, 'operationId' | 'action'>> {
    return {
      device,
      agent,
      target,
      ...(plug === null ? {} : { plug }),
      ...(targetId === null ? {} : { targetId }),
      parameters: { ...parameters, ...(await this.#resolve(secrets)) },
      secretParameters: Object.keys(secrets),
      timeoutMs,
    };
  }

  /**
   * Asks a fabric fence device whether this node has itself been fenced, in which case it must not fence others.
   * Returns an empty `reason` if this node may proceed. It may also proceed if the device does not answer, because the
   * next device may be the fallback for exactly that failure.
   */
  async #askOwnAccess(use: DeviceUse, run: number): Promise<{ readonly reason: string; readonly durationMs: number }> {
    const { name } = this.#node;
    const operationId = `access-${run}-${use.device}`;
    this.#fencing.set(run, operationId);
    const result = await this.#requestTo(use, name)
      .then((request) => this.#ports.fencing.execute({ ...request, operationId, action: 'status' }))
      .catch(() => null);
    this.#fencing.delete(run);
    const durationMs = durationOf(result?.durationMs ?? 0);
    if (result?.status === 'cancelled')
      return { reason: this.#withNodeName('the fencing action was canceled'), durationMs };
    const isCutOff = result?.succeeded && /^\s*status:\s*off\s*$/im.test(result.stdoutTail);
    return {
      reason: isCutOff ? `${name} cannot fence other nodes because ${use.device} reports that it is fenced itself` : '',
      durationMs,
    };
  }

  /** Runs one fence agent action. Returns the duration and the failure reason (empty on success). Never rejects. */
  async #useDevice(
    use: DeviceUse,
    target: string,
    action: 'off' | 'on',
    run: number,
  ): Promise<{ readonly reason: string; readonly durationMs: number }> {
    const { device, agent } = use;
    try {
      const operationId = `fence-${target}-${run}-${device}-${action}`;
      this.#fencing.set(run, operationId);
      const result = await this.#ports.fencing.execute({
        ...(await this.#requestTo(use, target)),
        operationId,
        action,
      });
      const succeeded = result.succeeded === true && result.status === 'done' && result.exitCode === 0;
      const said = result.exitReason || `${agent} failed with status ${result.status} and exit code ${result.exitCode}`;
      return { reason: succeeded ? '' : this.#withNodeName(said), durationMs: durationOf(result.durationMs) };
    } catch (error) {
      return { reason: this.#withNodeName(messageOf(error)), durationMs: 0 };
    } finally {
      this.#fencing.delete(run);
    }
  }

  /**
   * Checks a device's health. If the same check is still running, the new one is skipped, because a slow device is not
   * broken. If the device's configuration has changed, the new check runs and the old result is discarded.
   */
  async #checkDevice(work: Extract<AgentWork, { type: 'check-device' }>): Promise<void> {
    const { device } = work;
    const question = JSON.stringify(work);
    if (this.#checks.get(device) === question) return;
    this.#checks.set(device, question);
    const answer = await this.#askDevice(work);
    if (this.#checks.get(device) !== question) return;
    this.#checks.delete(device);
    this.#feed({ type: 'device-checked', device, ...answer });
  }

  async #askDevice(
    work: Extract<AgentWork, { type: 'check-device' }>,
  ): Promise<{ readonly working: boolean; readonly reason: string; readonly durationMs: number }> {
    const { device, agent, timeoutMs } = work;
    this.#checkCount += 1;
    const operationId = `check-${device}-${this.#checkCount}`;
    try {
      await this.#ports.fencing.prepare(agent);
      const secrets = await this.#resolve(work.secrets);
      const result = await this.#ports.fencing.execute({
        operationId,
        device,
        agent,
        action: 'monitor',
        parameters: { ...work.parameters, ...secrets },
        secretParameters: Object.keys(work.secrets),
        timeoutMs,
      });
      const reason = result.succeeded ? '' : this.#withNodeName(result.exitReason);
      return { working: result.succeeded, reason, durationMs: durationOf(result.durationMs) };
    } catch (error) {
      return { working: false, reason: this.#withNodeName(messageOf(error)), durationMs: 0 };
    }
  }

  /** Appends this node's name to a fence agent's error, because the problem may not exist on other nodes. */
  #withNodeName(reason: string): string {
    return `${clip(reason)} (on ${this.#node.name})`;
  }

  async #describe(agents: readonly string[]): Promise<void> {
    const described = await Promise.all(
      agents.map(async (agent): Promise<[string, AgentRecommendations | null]> => {
        try {
          return [agent, await this.#ports.describeAgent(agent)];
        } catch (error) {
          this.#log.log('warn', `could not read the metadata of ${agent}`, { reason: messageOf(error) });
          return [agent, null];
        }
      }),
    );
    this.#feed({ type: 'described', agents: Object.fromEntries(described) });
  }
}

function settledWithin(work: Promise<void>, limitMs: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, limitMs);
    void work.finally(() => {
      clearTimeout(timer);
      resolve();
    });
  });
}

const clip = (text: string): string =>
  text.length > REASON_LENGTH_MAX ? `${text.slice(0, REASON_LENGTH_MAX)}...` : text;

const durationOf = (durationMs: unknown): number =>
  typeof durationMs === 'number' && Number.isFinite(durationMs) && durationMs >= 0 ? durationMs : 0;

/** Converts an executor result for the core. A malformed result becomes a failed operation. */
function endingOf(result: OperationResult): Ending {
  const { status, exitCode, exitReason, durationMs, implementation } = result;
  if (!STATUSES.includes(status) || !Number.isInteger(exitCode) || exitCode < 0 || typeof exitReason !== 'string') {
    return {
      status: 'error',
      exitCode: 1,
      exitReason: 'the executor returned a malformed result',
      durationMs: 0,
    };
  }
  const ending = { status, exitCode, exitReason: clip(exitReason), durationMs: durationOf(durationMs) };
  return typeof implementation === 'string' ? { ...ending, implementation: clip(implementation) } : ending;
}
