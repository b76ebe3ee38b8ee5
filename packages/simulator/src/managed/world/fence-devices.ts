/**
 * Simulated power fence devices and their agents. Each device has its own speed, cuts the power and replies at different
 * moments, can be temporarily broken, and is reached over a network that can fail. The devices
 * of one level are switched in parallel, so a level acts like its slowest device.
 */
import type { AgentWork, InputBody } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';
import { isPdu } from './documents.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';

/** The timing and outcome of one fence agent run. */
export interface FenceRun {
  /** The delay until the power is off, or `null` if the device does not cut it. */
  readonly cutMs: number | null;
  readonly answerMs: number;
  /** The duration of a status query or a check, if it differs from `answerMs`. */
  readonly statusMs?: number;
  /** Whether a check succeeds, if that differs from `succeeds`. */
  readonly passesCheck?: boolean;
  readonly succeeds: boolean;
}

/** The timing and outcome of one power status query. */
export interface PowerQueryRun {
  readonly answerMs: number;
  /** When the fence device samples the power state, as a fraction of its response time `answerMs`. */
  readonly looksAt: number;
  /** The state that the device reports regardless of the real one, or `null` to report the real state. */
  readonly says: 'on' | 'off' | null;
  readonly succeeds: boolean;
}

/** An order that a fence agent is asked to carry out. */
export interface FenceOrder {
  readonly target: string;
  readonly action: 'off' | 'on';
}

/** The defaults of a fence agent's `power_timeout` and `delay`, in seconds, by the name of the host that has the agent. */
export type FenceAgentVersions = Readonly<Record<string, { readonly powerTimeoutS: number; readonly delayS: number }>>;

/** The devices of a fencing level. */
export type Level = readonly { readonly device: string }[];

/** How the first device of a level behaves. `device` is its name. */
export interface DeviceBehavior {
  device(target: string, device?: string): FenceRun;
  /** Decides the result of a power status query. `isCheck` is true for a routine check, when no node is unreachable. */
  power(target: string, isCheck: boolean, device?: string): PowerQueryRun;
}

/** `null` stands for every host or every target. `kind` is the beginning of the devices' names. */
interface Outage {
  readonly requester: string | null;
  readonly target: string | null;
  readonly kind: string;
}

type Work = Extract<AgentWork, { type: 'fence' }>;
type Ending = Pick<Extract<InputBody, { type: 'fence-ended' }>, 'succeeded' | 'query' | 'queryMs'>;

/** The parts of the simulated cluster that the devices use. */
interface Surroundings {
  readonly queue: EventQueue;
  readonly terms: { readonly bmcsDieWithHosts?: boolean; readonly fenceAgents?: FenceAgentVersions };
  readonly behavior: DeviceBehavior & { bootMs(): number };
  host(name: string): ManagedHost;
  boot(host: ManagedHost): void;
}

/** One run of a fence agent. It outlives the manager that started it, until the next one starts or its host is off. */
interface Agent extends AgentHooks {
  readonly host: ManagedHost;
  readonly manager: ManagerProcess;
  readonly work: Work;
  readonly timeoutMs: number;
  /** After `switched`, the agent has seen the result and only its exit is outstanding, so it cannot be canceled. */
  stage: 'querying' | 'ordering' | 'switched' | 'ended';
  isAlive(): boolean;
  end(ending: Ending): void;
}

interface AgentHooks {
  /** Called when the agent begins an order in a turn of a fence race. */
  useTurn(): void;
  /** Called when the device cuts the power, even if the agent's host is dead by then. */
  cut(): void;
}

/** The time that a request takes to reach the device. */
const HEARD_MS = 20;
/** The time that an agent takes to print its metadata. */
const METADATA_MS = 150;
/** An agent repeats its request to an unreachable device this often, for this long, as `ipmitool` does. */
const RETRY_PAUSE_MS = 1000;
const RETRIES = 20;
/** The time that an `on` action takes. */
const POWER_ON_MS = 300;

/** The reply to `monitor`, which never reports a host as off. */
export const asCheck = ({ answerMs, statusMs = answerMs, succeeds, passesCheck = succeeds }: FenceRun) => ({
  answerMs: statusMs,
  succeeds: passesCheck,
  says: 'on',
});

export class FenceDevices {
  readonly #cluster: Surroundings;
  readonly #agents = new Set<Agent>();
  /** The current outages of the network between hosts and devices. */
  readonly #outages = new Set<Outage>();
  /** For each target and level, the `poweredSinceMs` of the boot that the level has ended. */
  readonly #switchedOff = new Map<string, number>();
  /**
   * The orders of a fence race that are on their way: the agent waits for its `delay`, or the device is about to cut the
   * power. An agent that retries an unreachable device has left its turn, which is a documented limit.
   */
  readonly #underWay = new Map<Agent, { readonly targetBoot: ManagedHost['agents']; isAccepted: boolean }>();

  constructor(cluster: Surroundings) {
    this.#cluster = cluster;
  }

  /** Makes the devices of `target` unreachable from `requester`. Returns the function that ends the outage. */
  disconnect(requester: string | null, target: string | null, kind = ''): () => void {
    const outage = { requester, target, kind };
    this.#outages.add(outage);
    return () => this.#outages.delete(outage);
  }

  reconnectAll(): void {
    this.#outages.clear();
  }

  #hasSwitchedOff(target: string, level: Level): boolean {
    const { isPowered, poweredSinceMs } = this.#cluster.host(target);
    return !isPowered && this.#switchedOff.get(`${target} ${level[0]?.device}`) === poweredSinceMs;
  }

  /** The true power status. A PDU knows only its outlet, which stays on when the host behind it dies. */
  isOff(target: string, level: Level): boolean {
    const isOutlet = level.some(({ device }) => isPdu(device));
    return isOutlet ? this.#hasSwitchedOff(target, level) : !this.#cluster.host(target).isPowered;
  }

  /** Whether `from` can reach every device of the level now. */
  isReachable(from: ManagedHost, target: string, level: Level): boolean {
    const isDead = (device: string): boolean =>
      !isPdu(device) &&
      this.#cluster.terms.bmcsDieWithHosts === true &&
      !this.#cluster.host(target).isPowered &&
      !this.#hasSwitchedOff(target, level);
    const isCut = (device: string): boolean =>
      [...this.#outages].some(
        (outage) =>
          (outage.requester ?? from.name) === from.name &&
          (outage.target ?? target) === target &&
          device.startsWith(outage.kind),
      );
    return from.launchesFenceAgents && !level.some(({ device }) => isCut(device) || isDead(device));
  }

  /** Calls `then` once the level is reachable, which may be at once, or when the agent gives up. */
  reach(from: ManagedHost, target: string, level: Level, limitMs: number, then: (isReached: boolean) => void): void {
    const isReached = this.isReachable(from, target, level);
    const leftMs = Math.min(limitMs, RETRIES * RETRY_PAUSE_MS) - RETRY_PAUSE_MS;
    if (isReached || leftMs < 0) then(isReached);
    else if (!from.launchesFenceAgents) this.#cluster.queue.after(1, () => then(false));
    else this.#cluster.queue.after(RETRY_PAUSE_MS, () => this.reach(from, target, level, leftMs, then));
  }

  /** Gives the manager the metadata of its host's agent, as the shell does before each check of a device. */
  describe(host: ManagedHost, manager: ManagerProcess, agent: string): void {
    const version = this.#cluster.terms.fenceAgents?.[host.name];
    if (!version || !host.launchesFenceAgents) return;
    const defaults = { power_timeout: String(version.powerTimeoutS), delay: String(version.delayS) };
    this.#cluster.queue.after(METADATA_MS, () => manager.take({ type: 'fence-agent-described', agent, defaults }));
  }

  /** Whether an order that `sender` began in its turn is on its way to the current boot of `target`. */
  hasTurnUnderWay(sender: string, target: ManagedHost): boolean {
    return [...this.#underWay].some(
      ([agent, { targetBoot, isAccepted }]) =>
        agent.host.name === sender && targetBoot === target.agents && (isAccepted || agent.isAlive()),
    );
  }

  /** Runs the agent on `host`. */
  run(host: ManagedHost, manager: ManagerProcess, work: Work, hooks: AgentHooks): void {
    const { queue } = this.#cluster;
    const { agents } = host;
    const startedMs = queue.nowMs;
    const agent: Agent = {
      host,
      manager,
      work,
      ...hooks,
      timeoutMs: Math.max(...work.devices.map((device) => device.timeoutMs)),
      stage: 'querying',
      isAlive: () => host.agents === agents && agent.stage !== 'ended',
      end: (ending) => {
        if (!agent.isAlive()) return;
        agent.stage = 'ended';
        this.#agents.delete(agent);
        const reason = ending.succeeded ? '' : 'the device does not answer';
        const durationMs = queue.nowMs - startedMs;
        manager.take({ type: 'fence-ended', run: work.run, target: work.target, reason, durationMs, ...ending });
      },
    };
    this.#agents.add(agent);
    if (work.query) this.#query(agent, startedMs + (work.query.respondWithinMs ?? Number.POSITIVE_INFINITY));
    else this.#order(agent, null);
  }

  /** Kills an agent. An order that has reached the device is executed regardless. */
  cancel(manager: ManagerProcess, run: number): void {
    const agent = [...this.#agents].find((each) => each.manager === manager && each.work.run === run);
    if (!agent) return;
    this.#cluster.queue.after(1, () => {
      if (agent.stage === 'querying') agent.end({ succeeded: false, query: 'failed' });
      else if (agent.stage === 'ordering') agent.end({ succeeded: false });
    });
  }

  /** Kills the agents of the host's previous manager, as a starting manager does. */
  killLeftovers(host: ManagedHost): void {
    for (const agent of this.#agents) if (agent.host === host) agent.end({ succeeded: false });
  }

  #query(agent: Agent, deadlineMs: number): void {
    const { queue, behavior } = this.#cluster;
    const { target, devices } = agent.work;
    const device = devices[0]?.device;
    const startedMs = queue.nowMs;
    const answer = (hasAnswered: boolean, isOff: boolean): void => {
      const hasStatus = hasAnswered && agent.work.query?.action === 'status';
      const power = isOff ? 'off' : 'on';
      if (queue.nowMs > deadlineMs) agent.end({ succeeded: false, query: hasAnswered ? 'late' : 'failed' });
      // The query and the order are separate processes, and only the manager starts the second.
      else if (agent.manager.isOver) agent.end({ succeeded: false });
      else if (agent.isAlive()) this.#order(agent, hasStatus ? power : null, queue.nowMs - startedMs);
    };
    this.reach(agent.host, target, devices, agent.timeoutMs, (isReached) => {
      if (!isReached) return answer(false, false);
      const { answerMs, succeeds, says } =
        agent.work.query?.action === 'monitor'
          ? asCheck(behavior.device(target, device))
          : behavior.power(target, true, device);
      const isOff = says === null ? this.isOff(target, devices) : says === 'off';
      queue.after(Math.min(answerMs, agent.timeoutMs), () => answer(succeeds && answerMs <= agent.timeoutMs, isOff));
    });
  }

  #order(agent: Agent, power: 'on' | 'off' | null, queryMs = 0): void {
    const { queue, terms } = this.#cluster;
    const { work, host, timeoutMs } = agent;
    agent.stage = 'ordering';
    if (typeof work.query?.respondWithinMs === 'number') {
      agent.useTurn();
      this.#underWay.set(agent, { targetBoot: this.#cluster.host(work.target).agents, isAccepted: false });
    }
    const delayS = Number(work.devices[0]?.parameters.delay ?? terms.fenceAgents?.[host.name]?.delayS ?? 0);
    const delayMs = work.action === 'on' ? 0 : Math.min(1000 * delayS, timeoutMs);
    if (delayMs === 0) this.#send(agent, power, queryMs, timeoutMs);
    else if (delayMs === timeoutMs) queue.after(delayMs, () => agent.end({ succeeded: false }));
    else queue.after(delayMs, () => this.#send(agent, power, queryMs, timeoutMs - delayMs));
  }

  #send(agent: Agent, power: 'on' | 'off' | null, queryMs: number, timeoutMs: number): void {
    const { queue, behavior } = this.#cluster;
    const { work } = agent;
    if (!agent.isAlive() || !this.isReachable(agent.host, work.target, work.devices)) this.#underWay.delete(agent);
    this.reach(agent.host, work.target, work.devices, timeoutMs, (isReached) => {
      if (!agent.isAlive()) return;
      if (!isReached) return agent.end({ succeeded: false });
      const { cutMs, answerMs, succeeds } = behavior.device(work.target, work.devices[0]?.device);
      queue.after(Math.min(HEARD_MS, cutMs ?? HEARD_MS), () => {
        if (!agent.isAlive()) return;
        if (work.action === 'on') return this.#powerOn(agent, succeeds);
        const underWay = this.#underWay.get(agent);
        if (underWay && cutMs !== null) underWay.isAccepted = true;
        else this.#underWay.delete(agent);
        if (cutMs !== null) queue.after(cutMs - HEARD_MS, () => this.#switchOff(agent, succeeds));
        const succeeded = succeeds && answerMs <= timeoutMs;
        queue.after(Math.min(answerMs, timeoutMs) - HEARD_MS, () =>
          agent.end({ succeeded, queryMs, ...(succeeded && power ? { query: power } : {}) }),
        );
      });
    });
  }

  #switchOff(agent: Agent, succeeds: boolean): void {
    if (succeeds && agent.stage === 'ordering') agent.stage = 'switched';
    this.#underWay.delete(agent);
    const { target, devices } = agent.work;
    this.#switchedOff.set(`${target} ${devices[0]?.device}`, this.#cluster.host(target).poweredSinceMs);
    agent.cut();
  }

  #powerOn(agent: Agent, succeeds: boolean): void {
    const cluster = this.#cluster;
    cluster.queue.after(POWER_ON_MS, () => agent.end({ succeeded: succeeds }));
    if (succeeds) cluster.queue.after(cluster.behavior.bootMs(), () => cluster.boot(cluster.host(agent.work.target)));
  }
}
