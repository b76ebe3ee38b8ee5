/**
 * A whole simulated cluster: hosts, ring daemons, managers, agents, fence devices, disks and operators. The ring and
 * the managers run the production state machines. Everything else is modeled and gives checkers the true state.
 */
import { createHash } from 'node:crypto';
import type {
  ClusterCommand,
  Effects,
  Environment,
  InputBody,
  JournalEntry,
  OperationInFlight,
  Reply,
} from '@nyx/crm/core';
import { cachingEnvironment, MANAGER_GROUP } from '@nyx/crm/core';
import type { MembershipView, PeerSilence } from '@nyx/membership';
import type { GroupDelivery } from '@nyx/membership/core/ring/effects';
import type { Checker, SimulatedProcess } from '../../checkers/checker.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { ClusterWorld } from '../../world/cluster-world.ts';
import type { EventQueue } from '../../world/event-queue.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { type ManagedChecker, type OperatorRequest, showStatuses } from '../checkers/checker.ts';
import { OTHER_BUILD, OtherBuildAgrees } from '../checkers/other-build.ts';
import { nameOfNode, SHARED_DISK } from './documents.ts';
import { type DeviceBehavior, type FenceAgentVersions, FenceDevices, type FenceOrder } from './fence-devices.ts';
import { type AgentRun, HostAgents } from './host-agents.ts';
import { ManagedHost } from './managed-host.ts';
import { ManagerProcess } from './manager-process.ts';
import { buildManager } from './production-manager.ts';
import { PromotionScores } from './promotion-scores.ts';
import { runResourceAgent } from './resource-agent-work.ts';
import { RingConnection } from './ring-connection.ts';
import { SignsOfLife } from './signs-of-life.ts';
import { StateDisk } from './state-disk.ts';
import { StateWriter } from './state-writer.ts';
import { WitnessStores } from './witness-stores.ts';
import { WitnessWatchdogs } from './witness-watchdogs.ts';

/** Decides how the modeled agents, devices and hosts behave. */
export interface ClusterBehavior extends DeviceBehavior {
  agent(host: ManagedHost, operation: OperationInFlight): AgentRun;
  /** The nodes whose fence devices are broken now. */
  readonly brokenDevices?: ReadonlySet<string>;
  /** The nodes whose fence device was made to report "off" regardless of the real state. */
  readonly calledOff?: ReadonlySet<string>;
  /** Returns the delay before an exited manager is restarted. */
  managerRestMs(): number;
  /** Returns the delay before a host boots after its fence device has powered it on. */
  bootMs(): number;
}

type Schedule = ReturnType<Environment['schedule']>;

export interface ClusterTerms {
  readonly ring: Scenario;
  readonly document: string;
  readonly noticesDeaths: boolean;
  /** The version of the fence agent on each host. The agent of any other host has no metadata. */
  readonly fenceAgents?: FenceAgentVersions;
  /** The maximum difference between the times at which two nodes detect that they lost each other. */
  detectionSkewMs: number;
  readonly clockSkewMaxMs: number;
  /** True if the hosts can also reach each other over the service network, even while the cluster links are down. */
  readonly hasOtherNetwork: boolean;
  /** True if a BMC stops responding when its host loses power, unless the BMC itself has switched the host off. */
  readonly bmcsDieWithHosts?: boolean;
  readonly environment?: Environment;
  /** Another cluster, whose time and witness this one shares. */
  readonly site?: Pick<ManagedCluster, 'queue' | 'witness'>;
}

export const EPOCH_START_MS = Date.UTC(2026, 0, 1);
/** The range of times from a manager's start until it is connected to its ring daemon. */
const MANAGER_START_MS = [150, 600] as const;
const LOOK_MS = 500;
const FIRST_CLIENT = 100;
const SWEEP_POLL_MS = 50;

export class ManagedCluster implements Checker {
  readonly property = 'managers receive the deliveries of their ring';
  evaluations = 0;
  readonly ring: ClusterWorld;
  readonly hosts: readonly ManagedHost[];
  readonly requests: OperatorRequest[] = [];
  readonly environment: Environment;
  readonly devices = new FenceDevices(this);
  readonly watchdogs = new WitnessWatchdogs(this);
  readonly witness: WitnessStores;
  readonly scores: PromotionScores;
  /** The hosts whose web server answers no request until it is stopped. */
  readonly hungServers = new Set<ManagedHost>();
  /** The hosts that may write to the shared disk. Relevant only with fabric fencing. */
  readonly registered = new Set<string>();
  /** The fence agents currently operating on the shared disk, each with the manager that started it. */
  readonly #atDisk: { readonly agents: HostAgents | null; readonly manager: ManagerProcess }[] = [];
  /**
   * Simulates a scheduler bug by removing all ordering dependencies of actions of this kind from every plan. Only the
   * manager's last safety check before running an action can then hold it back.
   */
  unorderedAction: 'start' | 'promote' | null = null;
  /** Building a status runs the scheduler, so checkers do not get one at every look. */
  looksPerStatus = 8;
  behavior: ClusterBehavior;
  readonly terms: ClusterTerms;
  readonly #random: SeededRandom;
  readonly #signs: SignsOfLife;
  readonly #checkers: ManagedChecker[] = [];
  readonly #say: (words: string) => void;
  /** The event log entry last written to the trace under each sequence number. */
  readonly #reported = new Map<number, string>();
  #clients = FIRST_CLIENT;

  constructor(terms: ClusterTerms, behavior: ClusterBehavior, random: SeededRandom, say: (words: string) => void) {
    this.terms = terms;
    const { environment = cachingEnvironment() } = terms;
    const otherBuild = OTHER_BUILD && new OtherBuildAgrees(OTHER_BUILD);
    if (otherBuild) this.addChecker(otherBuild);
    // A cluster that has both builds works at the lower level.
    const featureLevel = Math.min(environment.featureLevel, otherBuild?.environment.featureLevel ?? Infinity);
    this.environment = { ...environment, featureLevel, schedule: (model) => this.#plan(environment.schedule(model)) };
    this.behavior = behavior;
    this.#random = random;
    this.#say = say;
    this.ring = new ClusterWorld(terms.ring, random.stream('ring'), () => {}, terms.site?.queue);
    this.ring.addChecker(this);
    this.#signs = new SignsOfLife(this);
    this.witness = terms.site?.witness ?? new WitnessStores(this, random.stream('witness'));
    this.hosts = this.ring.hosts.map((node) => {
      const disk = new StateDisk(this.queue, random.stream(`state disk ${node.id}`));
      const skewMs = random.stream(`clock ${node.id}`).unit() * terms.clockSkewMaxMs;
      return new ManagedHost(node, disk, terms.document, skewMs);
    });
    this.scores = new PromotionScores(this.hosts);
    this.addChecker(this.scores);
    this.#lookLater();
  }

  get queue(): EventQueue {
    return this.ring.queue;
  }

  addChecker(checker: ManagedChecker): void {
    this.#checkers.push(checker);
  }

  host(name: string): ManagedHost {
    const host = this.hosts.find((each) => each.name === name);
    if (!host) throw new Error(`unknown host ${name}`);
    return host;
  }

  /** True if the host's resources can write to shared data, that is, the host is not fabric-fenced. */
  canWrite(host: ManagedHost): boolean {
    return !host.document.includes(SHARED_DISK) || this.registered.has(host.name);
  }

  say(words: string): void {
    this.#say(words);
  }

  // Methods with which simulated operators and faults act on hosts.

  /** Powers a host on. Its ring daemon starts after `startsAfterMs`. */
  boot(host: ManagedHost, startsAfterMs = 0): void {
    if (host.isPowered || host.isUnplugged) return;
    const agents = this.#agentsOf(host);
    host.agents = agents;
    host.hasStartedRing = false;
    host.poweredSinceMs = this.queue.nowMs;
    host.frozenUntilMs = 0;
    host.runFiles.clear();
    this.registered.delete(host.name);
    this.#say(`${host.name} boots`);
    for (const checker of this.#checkers) checker.onBoot?.(host);
    this.queue.after(startsAfterMs, () => {
      if (host.agents === agents) this.startRing(host);
    });
  }

  /** Starts the ring daemon and the manager on a powered host. */
  startRing(host: ManagedHost): void {
    if (!host.isPowered || !host.canStartDaemon || host.ring.isUp || (host.isUnplugged && host.hasLeft)) return;
    host.hasLeft = false;
    host.hasExitedUncleanly = false;
    host.hasStartedRing = true;
    this.ring.start(host.ring);
    this.watchdogs.onRingStart(host);
    this.#startManagerSoon(host);
  }

  cutPower(host: ManagedHost, reason: string): void {
    if (!host.isPowered) return;
    this.#say(`${host.name} loses power: ${reason}`);
    this.#endManager(host);
    host.disk.losePower();
    this.watchdogs.onPowerLoss(host);
    host.agents?.losePower();
    host.agents = null;
    this.ring.crash(host.ring, true);
    for (const checker of this.#checkers) checker.onPowerLoss?.(host);
  }

  reset(host: ManagedHost, isOrdered: boolean): void {
    for (const checker of this.#checkers) checker.onReset?.(host, isOrdered);
    this.cutPower(host, 'reset by its watchdog');
    this.boot(host, this.behavior.bootMs());
  }

  /** Stalls all processes on a host. If `kernelAnswers` is true, the kernel still answers network probes. */
  stall(host: ManagedHost, durationMs: number, kernelAnswers: boolean): void {
    if (!host.isPowered) return;
    host.ring.stall(durationMs);
    host.manager?.stall(durationMs);
    if (!kernelAnswers) host.frozenUntilMs = this.queue.nowMs + durationMs;
  }

  /** Sends SIGTERM to the ring daemon, as `systemctl stop nyxd` does. The daemon passes it on to each of its managers. */
  stopDaemon(host: ManagedHost): void {
    if (!host.ring.isUp) return;
    host.stopping ??= 'daemon';
    host.manager?.take({ type: 'shut-down' });
  }

  /** Stops the ring daemon, and powers the host off once the daemon has exited. */
  shutDownHost(host: ManagedHost): void {
    if (!host.ring.isUp) return this.cutPower(host, 'shut down');
    host.stopping = 'host';
    this.stopDaemon(host);
  }

  /** Crashes the ring daemon, which also ends the manager. The host's resources keep running. */
  crashRing(host: ManagedHost): void {
    this.ring.crash(host.ring, false);
  }

  /** Crashes the manager. The ring daemon starts a new one after `restMs`. */
  crashManager(host: ManagedHost, restMs = this.behavior.managerRestMs()): void {
    if (host.manager === null) return;
    this.#endManager(host);
    this.#startManagerSoon(host, restMs);
  }

  /** Sends an operator command to a host's manager. Returns `null` if the host has no manager. */
  ask(host: ManagedHost, command: ClusterCommand, reason = ''): OperatorRequest | null {
    const { manager } = host;
    if (manager === null) return null;
    const id = `request-${this.requests.length + 1}`;
    const askedMs = this.queue.nowMs;
    const request: OperatorRequest = { id, host: host.name, command, askedMs, answer: null, answeredMs: null };
    this.requests.push(request);
    manager.take({ type: 'submit', commandId: id, command, requester: { by: host.name, reason } });
    return request;
  }

  // Events from the ring daemon to its clients.

  onGroupDelivery(process: SimulatedProcess, delivery: GroupDelivery): void {
    if (delivery.group !== MANAGER_GROUP) return;
    const connection = this.#connectionTo(process);
    if (connection && delivery.clients.includes(connection.client)) connection.receive(delivery);
  }

  onSilence(process: SimulatedProcess, silence: PeerSilence): void {
    this.#connectionTo(process)?.receive({ type: 'silence', ...silence });
  }

  onView(process: SimulatedProcess, view: MembershipView): void {
    this.#connectionTo(process)?.receive({ type: 'membership', view });
  }

  onEnded(process: SimulatedProcess, how: 'crashed' | 'left'): void {
    const host = this.#hostOf(process);
    host.hasLeft = how === 'left';
    if (host.hasLeft) for (const checker of this.#checkers) checker.onLeave?.(host);
    if (host.manager) this.#say(`the ring process of ${host.name} ${how === 'left' ? 'has left' : 'ends'}`);
    this.#endManager(host);
    if (host.stopping === 'host' && host.isPowered) this.queue.after(0, () => this.cutPower(host, 'shut down'));
    host.stopping = null;
  }

  #hostOf(process: SimulatedProcess): ManagedHost {
    return this.hosts[process.node - 1] as ManagedHost;
  }

  #connectionTo(process: SimulatedProcess): RingConnection | null {
    const host = this.#hostOf(process);
    return host.ring.incarnation === process.incarnation ? host.connection : null;
  }

  // Methods that run the simulated managers.

  #plan(plan: Schedule): Schedule {
    if (this.unorderedAction === null) return plan;
    const { actions, edges } = plan.graph;
    const unorderedAction = new Set(actions.filter(({ kind }) => kind === this.unorderedAction).map(({ id }) => id));
    return { ...plan, graph: { ...plan.graph, edges: edges.filter(({ then }) => !unorderedAction.has(then)) } };
  }

  #startManagerSoon(host: ManagedHost, restMs = 0): void {
    const { incarnation } = host.ring;
    const random = this.#random.stream(`manager ${++this.#clients}`);
    const client = this.#clients;
    const [low, high] = MANAGER_START_MS;
    this.queue.after(restMs + low + random.unit() * (high - low), () => {
      const isSame = host.ring.incarnation === incarnation && incarnation !== null;
      if (isSame && host.manager === null) this.#startManager(host, client, random);
    });
  }

  #startManager(host: ManagedHost, client: number, random: SeededRandom): void {
    const { agents } = host;
    const view = host.ring.body?.membership.view();
    if (!agents || !view) return;
    const { state, tornBytes } = host.disk.open();
    for (const checker of this.#checkers) checker.onRecovered?.(host, tornBytes);
    const core = buildManager({
      host,
      startId: createHash('sha256').update(`${host.name} ${client}`).digest('hex').slice(0, 8),
      recovered: state,
      environment: this.environment,
    });
    const connection = new RingConnection(host.ring, client, this.queue, random, (delivery) =>
      manager.takeFromRing(delivery),
    );
    const manager: ManagerProcess = new ManagerProcess(
      core,
      this.#portsOf(host, connection, () => manager),
    );
    host.connection = connection;
    host.manager = manager;
    this.#say(`the manager of ${host.name} starts`);
    this.devices.killLeftovers(host);
    agents.serve((report) => manager.take(report));
    const launched = agents.sweep(core.inheritedOperations);
    manager.join(view, this.terms.detectionSkewMs);
    if (host.stopping) manager.take({ type: 'shut-down' });
    this.#sweep(agents, manager, launched);
  }

  /** Notifies the manager once the previous manager's fabric fence agents have finished. */
  #sweep(agents: HostAgents, manager: ManagerProcess, launched: readonly string[]): void {
    const isAtDisk = this.#atDisk.some((other) => other.agents === agents && other.manager !== manager);
    if (isAtDisk) this.queue.after(SWEEP_POLL_MS, () => this.#sweep(agents, manager, launched));
    else manager.take({ type: 'swept', launched });
  }

  #portsOf(
    host: ManagedHost,
    ring: RingConnection,
    self: () => ManagerProcess,
  ): ConstructorParameters<typeof ManagerProcess>[1] {
    const disk = new StateWriter(host.disk, {
      answer: (input) => self().take(input),
      onWritten: (write) => {
        for (const checker of this.#checkers) checker.onWritten?.(host, write);
      },
    });
    return {
      queue: this.queue,
      ring,
      disk,
      handOver: ({ file, text }) => {
        if (text === null || host.unlaunchable.has('all')) host.runFiles.delete(file);
        else host.runFiles.set(file, text);
      },
      now: () => ({ nowMs: host.ring.clockMs, epochMs: EPOCH_START_MS + this.queue.nowMs + host.clockSkewMs }),
      witnessClockRate: () => host.watchdog.clockRate,
      silences: (names) => this.#signs.silences(host, names),
      nameOf: nameOfNode,
      runAgent: (work) => this.#runAgent(host, self(), work),
      runWitnessWork: (work, answer) =>
        'location' in work ? this.witness.request(host.name, work, answer) : this.watchdogs.request(host, work, answer),
      alertRoute: () => host.alertRoute,
      onAlert: (alert) => {
        for (const checker of this.#checkers) checker.onAlert?.(host, alert);
      },
      onReplies: (replies) => {
        for (const reply of replies) this.#onReply(reply);
      },
      leave: () => this.ring.leave(host.ring),
      exitUncleanly: (reason) => {
        this.#say(`${host.name} exits without a graceful shutdown: ${reason}`);
        host.hasExitedUncleanly = true;
        this.crashRing(host);
      },
      restart: (reason) => {
        this.#say(`the manager of ${host.name} restarts itself: ${reason}`);
        this.crashManager(host);
      },
      onStep: (input, effects) => this.#onStep(host, input, effects),
    };
  }

  #endManager(host: ManagedHost): void {
    if (host.manager === null) return;
    host.manager.end();
    host.manager = null;
    host.hasTakenPart = false;
    host.connection = null;
    host.awaySinceMs ??= this.queue.nowMs;
    host.agents?.orphan();
    this.#say(`the manager of ${host.name} has exited`);
  }

  #onStep(host: ManagedHost, input: InputBody, effects: Effects): void {
    host.hasTakenPart ||= host.manager?.core.mayStartNewResources ?? false;
    if (host.hasTakenPart) host.awaySinceMs = null;
    for (const entry of effects.journal) this.#traceEntry(host, entry);
    for (const checker of this.#checkers) checker.onStep?.(host, input, effects);
  }

  /** Writes an event log entry to the trace, unless the same entry was already traced under that sequence number. */
  #traceEntry(host: ManagedHost, { seq, by, kind, message }: JournalEntry): void {
    const words = `${seq} ${kind}: ${message}`;
    if (this.#reported.get(seq) === `${by} ${words}`) return;
    this.#reported.set(seq, `${by} ${words}`);
    this.#say(`[${host.name}] ${words}`);
  }

  #onReply(reply: Reply): void {
    const request = this.requests.find(({ id }) => id === reply.commandId);
    if (!request) return;
    request.answer = reply;
    request.answeredMs = this.queue.nowMs;
    const words = 'acceptance' in reply ? 'accepted' : `refused: ${reply.refusal.message}`;
    this.#say(`${request.host} answers ${request.id} (${request.command.type}): ${words}`);
    for (const checker of this.#checkers) checker.onAnswer?.(request);
  }

  // Methods that run the simulated agents.

  #agentsOf(host: ManagedHost): HostAgents {
    return new HostAgents({
      queue: this.queue,
      draw: (operation) => this.behavior.agent(host, operation),
      launchError: (operation) => host.launchError(operation),
      onAgent: (operation, ending) => {
        for (const checker of this.#checkers) checker.onAgent?.(host, operation, ending);
      },
      onActive: (resource, isActive) => {
        this.#say(`${resource} ${isActive ? 'runs' : 'has stopped'} on ${host.name}`);
        for (const checker of this.#checkers) checker.onActive?.(host, resource, isActive);
      },
      onPromoted: (resource, isPromoted) => {
        this.#say(`${resource} is ${isPromoted ? '' : 'no longer '}promoted on ${host.name}`);
        for (const checker of this.#checkers) checker.onPromoted?.(host, resource, isPromoted);
      },
      agentsOf: (name) => this.hosts.find((each) => each.name === name)?.agents ?? null,
      noticesDeaths: this.terms.noticesDeaths,
    });
  }

  #runAgent(host: ManagedHost, manager: ManagerProcess, work: Effects['agents'][number]): void {
    const { agents } = host;
    if (!agents) return;
    switch (work.type) {
      case 'fence':
        return this.#fence(host, manager, work);
      case 'cancel-fence':
        return this.devices.cancel(manager, work.run);
      case 'cancel-power-check':
        return;
      case 'check-device':
        this.devices.describe(host, manager, work.agent);
        return this.#signs.checkDevice(host, manager, work);
      case 'check-power':
        return this.#signs.checkPower(host, manager, work);
      case 'ask-power':
        return this.#signs.askPower(host, manager, work);
      case 'ask-kernel':
        return this.#signs.askKernel(host, manager, this.host(work.target));
      default:
        if (work.type === 'execute') for (const checker of this.#checkers) checker.onOperation?.(host, work.operation);
        return runResourceAgent(work, { host, agents, manager, queue: this.queue });
    }
  }

  #fence(
    host: ManagedHost,
    manager: ManagerProcess,
    work: Extract<Effects['agents'][number], { type: 'fence' }>,
  ): void {
    const { target, action, devices } = work;
    if (work.ownAccess?.length && !this.canWrite(host)) return this.#register(host, manager, work);
    if (devices.every(({ unfence }) => unfence)) return this.#register(host, manager, work);
    const order: FenceOrder = { target, action };
    this.#say(`${host.name} runs the fence agent to power ${action} ${target} with ${devices[0]?.device}`);
    for (const checker of this.#checkers)
      (action === 'on' ? checker.onPowerOn : checker.onFencing)?.call(checker, host, order);
    this.devices.run(host, manager, work, {
      useTurn: () => {
        for (const checker of this.#checkers) checker.onTurnUsed?.(host, target);
      },
      cut: () => {
        for (const checker of this.#checkers) checker.onPowerCut?.(order);
        this.cutPower(this.host(target), `fenced by ${host.name}`);
      },
    });
  }

  /** Models SCSI persistent reservations: a host registers itself, and only a registered host can evict another. */
  #register(
    host: ManagedHost,
    manager: ManagerProcess,
    { run, target, action, devices }: Extract<Effects['agents'][number], { type: 'fence' }>,
  ): void {
    const { agents } = host;
    if (devices.length === 0)
      return manager.take({ type: 'fence-ended', run, target, succeeded: true, reason: '', durationMs: 0 });
    const { answerMs, succeeds } = this.behavior.device(target);
    const timeoutMs = Math.max(...devices.map((device) => device.timeoutMs));
    const durationMs = Math.min(answerMs, timeoutMs);
    const work = { agents, manager };
    this.#atDisk.push(work);
    this.queue.after(durationMs, () => {
      this.#atDisk.splice(this.#atDisk.indexOf(work), 1);
      if (host.agents !== agents) return;
      const succeeded = succeeds && answerMs <= timeoutMs && (action === 'on' || this.registered.has(host.name));
      if (succeeded && action === 'on') this.registered.add(target);
      else if (succeeded) this.registered.delete(target);
      if (succeeded) this.#say(`${host.name} ${action === 'on' ? 'registers with' : `fences ${target} from`} the disk`);
      if (succeeded && action === 'on') for (const checker of this.#checkers) checker.onRegistered?.(host);
      const reason = succeeded ? '' : 'reservation conflict';
      manager.take({ type: 'fence-ended', run, target, succeeded, reason, durationMs });
    });
  }

  #lookLater(count = 0): void {
    this.queue.after(LOOK_MS, () => {
      for (const { name, manager, disk } of this.hosts) manager?.noteFreeSpace(name, disk.usesReserve);
      for (const checker of this.#checkers) checker.onLook?.();
      if (count % this.looksPerStatus === 0) showStatuses(this.hosts, this.#checkers);
      this.#lookLater(count + 1);
    });
  }

  /** Runs the checkers' final checks. Call this once the cluster has settled. */
  rest(): void {
    for (const checker of this.#checkers) checker.atRest?.();
  }
}
