/**
 * Runs the resource and fence agent actions that the manager core requests on this node, and reports the results back.
 * Secrets are resolved just before use. The core gets a result for each request, even if an executor throws.
 */
import type { FenceRequest, FenceResult } from '@nyx/agents/contract';
import type { DeviceUse } from '@nyx/config';
import { errorMessage, type Log, t, within } from '@nyx/foundation';
import type { AgentWork, InputBody } from '../effects.ts';
import type { FenceExecutorPort, NetworkEvidencePort } from '../ports.ts';
import { FenceRuns } from './fence-runs.ts';
import {
  clip,
  type ResourceAgentPorts,
  ResourceAgentRunner,
  resolveSecrets,
  validDurationMs,
} from './resource-agent-work.ts';

export interface AgentRunnerPorts extends ResourceAgentPorts {
  readonly fencing: FenceExecutorPort;
  readonly network: Pick<NetworkEvidencePort, 'kernelAnswer'>;
}

/** Liveness information from the ring. */
export interface RingLiveness {
  /** Milliseconds since the ring last heard from the node, or `null` if the ring does not answer in time. */
  readonly heardMsAgo: (name: string) => Promise<number | null>;
}

/**
 * Combines the replies of a fencing level to `status`. Returns `null` unless every device has answered. If a fence agent
 * reports something other than power, such as the state of a switch port, the target is never taken to be off.
 */
async function levelStatusOf(queries: readonly Promise<FenceResult | null>[]): Promise<'on' | 'off' | null> {
  const results = await Promise.all(queries.map((query) => query.catch(() => null)));
  const hasAnswered = (result: FenceResult | null) =>
    result?.succeeded && (result.power === 'off' || result.exitCode === 0);
  if (results.length === 0 || !results.every(hasAnswered)) return null;
  return results.every((result) => result?.power === 'off') ? 'off' : 'on';
}

export class AgentRunner {
  readonly #ports: AgentRunnerPorts & RingLiveness;
  readonly #node: { readonly name: string; readonly id: number };
  readonly #feed: (input: InputBody) => void;
  readonly #log: Log;
  readonly #resources: ResourceAgentRunner;
  readonly #fenceRuns: FenceRuns;
  /** The health check in progress for each device, as the JSON of its request. */
  readonly #checks = new Map<string, string>();
  /** The values of the secrets that the checks of the devices have used, by name. */
  readonly #checkedSecrets = new Map<string, string | undefined>();
  #checkCount = 0;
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
    this.#resources = new ResourceAgentRunner(ports, node, feed, log);
    this.#fenceRuns = new FenceRuns({
      node: node.name,
      fencing: ports.fencing,
      requestTo: (use, target) => this.#requestTo(use, target),
      explain: (reason) => this.#withNodeName(reason),
    });
  }

  carryOut(work: AgentWork): void {
    switch (work.type) {
      case 'fence':
        void this.#urgently(() => this.#fence(work));
        return;
      case 'cancel-fence':
        return this.#fenceRuns.cancel(work.run);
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
      default:
        return this.#resources.carryOut(work);
    }
  }

  /** Updates the recurring monitors, and tells the core if a check of a fence device is outdated. Never rejects. */
  async refreshSecrets(): Promise<void> {
    await this.#resources.refreshSecrets();
    for (const [name, checked] of this.#checkedSecrets) {
      const { value } = await resolveSecrets(this.#ports, { value: name }).catch(() => ({ value: checked }));
      if (value !== checked && this.#checkedSecrets.delete(name)) this.#feed({ type: 'device-secret-changed' });
    }
  }

  setObserving(isObserving: boolean): void {
    this.#resources.setObserving(isObserving);
  }

  async #fence(work: Extract<AgentWork, { type: 'fence' }>): Promise<void> {
    this.#feed({ type: 'fence-ended', run: work.run, target: work.target, ...(await this.#fenceRuns.run(work)) });
  }

  /** Queries one fencing level about an unreachable node. A missing or failed reply never counts as "off". */
  async #askPower({ question, target, addresses, uses }: Extract<AgentWork, { type: 'ask-power' }>): Promise<void> {
    const query = async (use: DeviceUse): Promise<FenceResult> => {
      this.#checkCount += 1;
      const operationId = `power-${target}-${use.device}-${this.#checkCount}`;
      return this.#ports.fencing.execute({ ...(await this.#requestTo(use, target)), operationId, action: 'status' });
    };
    // Probe the target's kernel over the network in parallel. If it answers, the target is running, so an "off" reply
    // from the fence device is stale or refers to a different host.
    const kernel = this.#ports.network.kernelAnswer(addresses);
    const powerStatus = await levelStatusOf(uses.map(query));
    const isAlive = powerStatus === 'off' && (await kernel) === 'answers';
    const aliveMsAgo = isAlive ? 0 : await this.#ports.heardMsAgo(target);
    this.#feed({ type: 'power-known', question, target, powerStatus, aliveMsAgo });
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

  /** Runs a routine check of the target's power state. */
  async #checkPower({ target, uses }: Extract<AgentWork, { type: 'check-power' }>): Promise<void> {
    const query = async (use: DeviceUse): Promise<FenceResult | null> => {
      this.#checkCount += 1;
      const operationId = `check-${use.device}-${target}-${this.#checkCount}`;
      if (this.#urgentCount === 0) this.#powerCheck.add(operationId);
      const request = await this.#requestTo(use, target);
      if (!this.#powerCheck.has(operationId)) return null;
      return this.#ports.fencing.execute({ ...request, operationId, action: 'status' });
    };
    const powerStatus = await levelStatusOf(uses.map(query));
    this.#powerCheck.clear();
    this.#feed({ type: 'power-checked', powerStatus });
  }

  async #askKernel({ target, addresses, isRepeated }: Extract<AgentWork, { type: 'ask-kernel' }>): Promise<void> {
    const kernel = await this.#ports.network.kernelAnswer(addresses);
    if (!isRepeated) this.#log.log('info', `${target} has missed a heartbeat`, { kernel });
    this.#feed({ type: 'kernel-known', target, kernel });
  }

  /** Rejects at the device's timeout. A secret that was never read is not in memory, so a hung disk blocks its read. */
  async #secretsOf({
    agent,
    secrets,
    timeoutMs,
  }: Pick<DeviceUse, 'agent' | 'secrets' | 'timeoutMs'>): Promise<Record<string, string>> {
    const values = resolveSecrets(this.#ports, secrets);
    if (await within(Promise.allSettled([values]), timeoutMs)) return values;
    throw new Error(t`${agent} timed out after ${timeoutMs} ms`);
  }

  async #requestTo(
    { device, agent, plug, targetId, parameters, secrets, timeoutMs, unfence }: DeviceUse,
    target: string,
  ): Promise<Omit<FenceRequest, 'operationId' | 'action'>> {
    return {
      device,
      agent,
      target,
      ...(unfence && { isFabric: true }),
      ...(plug === null ? {} : { plug }),
      ...(targetId === null ? {} : { targetId }),
      parameters: { ...parameters, ...(await this.#secretsOf({ agent, secrets, timeoutMs })) },
      secretParameters: Object.keys(secrets),
      timeoutMs,
    };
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
      const defaults = await this.#ports.fencing.prepare(agent);
      if (defaults) this.#feed({ type: 'fence-agent-described', agent, defaults });
      const secrets = await this.#secretsOf(work);
      for (const [parameter, name] of Object.entries(work.secrets)) this.#checkedSecrets.set(name, secrets[parameter]);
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
      return { working: result.succeeded, reason, durationMs: validDurationMs(result.durationMs) };
    } catch (error) {
      return { working: false, reason: this.#withNodeName(errorMessage(error)), durationMs: 0 };
    }
  }

  /** Appends this node's name to a fence agent's error, because the problem may not exist on other nodes. */
  #withNodeName(reason: string): string {
    return t`${clip(reason)} (on ${this.#node.name})`;
  }
}
