/**
 * One cell of the table of procedures: an operator who takes the steps of a guide on the reference shape, and one fault.
 *
 * A shutdown and the reply to a command must come while the fault lasts. Any other step may have to wait for the repair.
 * The operator makes that repair only after the service runs again, or an exception to its availability applies.
 */
import { createHash } from 'node:crypto';
import {
  type ClusterCommand,
  type Effects,
  type InputBody,
  isOnline,
  type OperationInFlight,
  placedPrimitives,
} from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { type ManagedChecker, refusalOf } from '../checkers/checker.ts';
import { ProceduresNeverFence } from '../checkers/procedures-never-fence.ts';
import { PreviewsAreTrue } from '../checkers/true-previews.ts';
import { servesOn } from '../checkers/true-verdict.ts';
import { describeUnreadyWitness } from '../scenario/full-recovery.ts';
import { PROCEDURES_END, RESTART_ANNOUNCEMENT, restartsInPlace, STEP_WITHIN_MS } from '../scenario/procedures.ts';
import { parseFenceRun } from '../script/scripted-behavior.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import { type AgentRun, wayOf } from '../world/host-agents.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { thingOf } from '../world/things.ts';
import { ReferenceCluster } from './reference-cluster.ts';

/** The *host* is the one that the procedure works on, and the *peer* has the other replica. */
export type Fault = 'short-cut' | 'lasting-cut' | 'peer-dies' | 'manager-restarts' | 'host-dies' | 'peer-and-bmc-die';

export interface Disturbance {
  /** A command's type, an operation such as `stop-web`, or `signal`, `absent` or `rejoin` of a daemon. The first one counts. */
  readonly phase: string;
  readonly fault: Fault;
  readonly host: ManagedHost;
}

const LOOK_MS = 100;
const RETRY_MS = 2000;
/** Long enough to end the ring, but shorter than the grace period and than DRBD's timeout. */
const SHORT_CUT_MS = 1000;
/** The operation that meets the fault outlasts the grace period and the turns of both nodes. */
const SLOW_OPERATION_MS = 12_000;
/** The shortest times for which the cluster is watched after a fault. */
const BRIEF_FAULT_MS = 6000;
const LASTING_FAULT_MS = 20_000;
const ABSENT_MS = 2000;

const PREVIEWED = ['configure', 'start', 'stop', 'restart', 'move', 'cleanup', 'standby', 'unstandby', 'maintenance'];

export class ProcedureRun extends ReferenceCluster implements ManagedChecker {
  readonly property = PROCEDURES_END;
  evaluations = 0;
  /** The operations since {@link begin}, named like phases. */
  readonly operations: string[] = [];
  /** The fencings and the exceptions to availability, for the cell's result. */
  readonly remarks = new Set<string>();
  readonly #previews = new PreviewsAreTrue(this.cluster);
  readonly #effects = createHash('sha256');
  /** The hosts that the operator has stopped and not started again. A repair leaves them alone. */
  readonly #stopped = new Set<ManagedHost>();
  #usesPreviews = false;
  #disturbance: Disturbance | null = null;
  #struckMs: number | null = null;
  #repairedMs: number | null = null;

  /** Ends the preparation. */
  begin(disturbance: Disturbance | null, usesPreviews: boolean): void {
    const { cluster, behavior } = this;
    const { fault: ofVolume } = behavior;
    cluster.say('PROCEDURE begins');
    this.#disturbance = disturbance;
    this.#usesPreviews = usesPreviews;
    behavior.fault = (node, operation) => ({ ...ofVolume(node, operation), ...this.#enterOperation(operation) });
    cluster.addChecker(this);
    cluster.addChecker(this.#previews);
    if (!disturbance) cluster.addChecker(new ProceduresNeverFence(cluster));
  }

  /** Requires a healthy cluster that runs exactly its configuration. Returns a digest of all that the managers did. */
  finish(): string {
    this.#awaitConfiguration();
    if (this.#disturbance && this.#struckMs === null)
      throw new Violation('a cell reaches its fault', `the procedure has no phase ${this.#disturbance.phase}`);
    this.waitUntil('the fault is repaired', () => !this.#isFaulty);
    this.#awaitConfiguration();
    this.cluster.rest();
    return this.#effects.update(JSON.stringify(this.#running.map(({ manager }) => manager?.core.state))).digest('hex');
  }

  get hasPreviewed(): boolean {
    return this.#previews.evaluations > 0;
  }

  // The operator's steps.

  /** Previews a command, and repeats it until it is accepted. */
  submit(command: ClusterCommand, host?: ManagedHost): void {
    this.waitUntil(`${command.type} is accepted`, () => {
      if (this.attempt(command, host)) return true;
      this.runFor(RETRY_MS);
      return false;
    });
  }

  /** Submits each command and waits for its outcome, as `nyxctl` does. */
  perform(...commands: readonly ClusterCommand[]): void {
    for (const command of commands) {
      this.submit(command);
      this.runFor(LOOK_MS);
      this.waitUntil(`${command.type} has its outcome`, () => this.#running.some(isSettled));
      if (this.#struckMs === null) this.awaitSettled();
      this.#previews.conclude();
    }
  }

  /** Sends a command once. Returns true if it is accepted. */
  attempt(command: ClusterCommand, host = this.#running.find(({ answers }) => answers)): boolean {
    if (!host?.answers) return false;
    const { manager } = host;
    this.#previews.discard();
    if (this.#usesPreviews && PREVIEWED.includes(command.type)) this.#previews.preview(host, command);
    const request = this.ask(command, host.name);
    this.#enter(command.type);
    this.#require(`${command.type} is answered`, () => request.answer !== null || host.manager !== manager);
    const isAccepted = request.answer !== null && refusalOf(request) === null;
    if (isAccepted) this.availability.restartClock();
    return isAccepted;
  }

  /** `systemctl stop nyxd`, on all the hosts at once. */
  stopDaemon(...hosts: readonly ManagedHost[]): void {
    this.#stop(hosts, (host) => this.cluster.stopDaemon(host));
  }

  /** `poweroff`, on all the hosts at once. */
  powerOff(...hosts: readonly ManagedHost[]): void {
    this.#stop(hosts, (host) => this.cluster.shutDownHost(host));
  }

  /** Boots the hosts, or starts `nyxd` where they are on. */
  start(...hosts: readonly ManagedHost[]): void {
    for (const host of hosts) {
      this.#stopped.delete(host);
      if (host.isPowered) this.cluster.startRing(host);
      else this.cluster.boot(host);
    }
  }

  /** `systemctl restart nyxd`, as `deploy/nyxd-stop` performs it. */
  restartDaemon(host: ManagedHost): void {
    if (restartsInPlace(host, this.attempt(RESTART_ANNOUNCEMENT, host))) {
      this.cluster.crashRing(host);
      this.#stayAbsent();
    } else this.stopDaemon(host);
    this.#stopped.delete(host);
    this.cluster.startRing(host);
  }

  /** Waits until every host that the operator has not stopped is online, and no work is left. */
  awaitSettled(): void {
    const seesAll = ({ manager }: ManagedHost): boolean =>
      this.#running.every(({ name }) => isOnline(manager?.core.state.nodes.find((node) => node.name === name)));
    let calmLooks = 0;
    this.waitUntil('the cluster settles', () => {
      calmLooks = this.#running.every((host) => isSettled(host) && seesAll(host)) ? calmLooks + 1 : 0;
      return calmLooks > 2 && (this.#stopped.size > 0 || describeUnreadyWitness(this.cluster) === null);
    });
  }

  /** Waits until the status says that another node can take over. */
  awaitRedundancy(): void {
    this.awaitSettled();
    this.waitUntil('a takeover is promised', () => this.availability.promises().length > 0);
  }

  /** Lets a fault that has struck run its course, so that the next step does not cure an outage. */
  outlastFault(): void {
    this.#require('the service runs', () => this.#hasCoped);
    this.#noteException();
    const { exception } = this.availability;
    // Unless a host has died, Nyx itself has created the exception, for example by fencing the successor.
    if (exception && !this.cluster.hosts.some(({ isUnplugged }) => isUnplugged))
      throw new Violation('a shutdown leaves the service running on a healthy peer', `it is down: ${exception}`);
  }

  /** Waits for a condition that may need the repair of the fault. */
  waitUntil(what: string, isDone: () => boolean): void {
    this.#require(what, () => {
      if (this.#isFaulty && this.#hasCoped) this.#repair();
      return isDone();
    });
  }

  #require(what: string, isDone: () => boolean): void {
    const { queue } = this.cluster;
    const begunMs = queue.nowMs;
    this.evaluations++;
    while (!isDone()) {
      if (queue.nowMs - Math.max(begunMs, this.#repairedMs ?? this.#struckMs ?? 0) > STEP_WITHIN_MS)
        throw new Violation(this.property, `timed out waiting until ${what}`);
      this.runFor(LOOK_MS);
    }
  }

  #stop(hosts: readonly ManagedHost[], signal: (host: ManagedHost) => void): void {
    const daemons = hosts.map(({ ring }) => ({ ring, incarnation: ring.incarnation }));
    this.#previews.discard();
    for (const host of hosts) {
      this.#stopped.add(host);
      signal(host);
    }
    this.#enter('signal');
    this.#require('nyxd has exited', () =>
      daemons.every(({ ring, incarnation }) => !ring.isUp || ring.incarnation !== incarnation),
    );
    this.#stayAbsent();
  }

  #stayAbsent(): void {
    this.runFor(ABSENT_MS / 2);
    this.#enter('absent');
    this.runFor(ABSENT_MS / 2);
  }

  get #running(): readonly ManagedHost[] {
    return this.cluster.hosts.filter((host) => !this.#stopped.has(host));
  }

  #awaitConfiguration(): void {
    this.waitUntil('the hosts run exactly the configured resources', () => this.#runsConfiguration());
    this.awaitSettled();
  }

  #runsConfiguration(): boolean {
    const { hosts } = this.cluster;
    const configuration = this.active.manager?.core.configuration;
    if (!configuration) return false;
    const placed = placedPrimitives(configuration);
    const ways = new Map(placed.map(({ primitive }) => [thingOf(primitive.id), wayOf(primitive)]));
    return (
      this.availability.isRunning &&
      placed.every((each) => hosts.some((host) => servesOn(host, each))) &&
      hosts.every(({ agents }) =>
        [...(agents?.active ?? [])].every((thing) => agents?.waysOf(thing)[0] === ways.get(thing)),
      )
    );
  }

  // The fault.

  get #isFaulty(): boolean {
    return this.#struckMs !== null && this.#repairedMs === null;
  }

  get #hasCoped(): boolean {
    const { availability, cluster } = this;
    const isBrief = this.#disturbance?.fault === 'short-cut' || this.#disturbance?.fault === 'manager-restarts';
    const isRecent =
      this.#struckMs !== null && cluster.queue.nowMs - this.#struckMs < (isBrief ? BRIEF_FAULT_MS : LASTING_FAULT_MS);
    return !isRecent && (availability.isRunning || availability.exception !== null);
  }

  #noteException(): void {
    if (this.availability.exception) this.remarks.add(`exception: ${this.availability.exception}`);
  }

  #enterOperation({ kind, resource, intervalMs }: OperationInFlight): Partial<AgentRun> {
    if (intervalMs > 0) return {};
    const phase = `${kind}-${thingOf(resource)}`;
    this.operations.push(phase);
    return this.#enter(phase, LOOK_MS) ? { durationMs: SLOW_OPERATION_MS } : {};
  }

  /** Returns true if the fault strikes in this phase. */
  #enter(phase: string, afterMs = 1): boolean {
    const disturbance = this.#disturbance;
    if (disturbance?.phase !== phase || this.#struckMs !== null) return false;
    this.#struckMs = this.cluster.queue.nowMs;
    this.cluster.queue.after(afterMs, () => this.#strike(disturbance));
    return true;
  }

  #strike({ fault, host }: Disturbance): void {
    const { cluster } = this;
    const { network } = cluster.ring;
    const peer = host === this.active ? this.idle : this.active;
    cluster.say(`FAULT: ${fault}`);
    this.availability.restartClock();
    if (fault === 'manager-restarts') cluster.crashManager(host.manager ? host : peer);
    else if (fault === 'short-cut' || fault === 'lasting-cut') {
      for (const { id } of cluster.hosts) if (id !== host.id) network.sever(host.id, id);
      if (fault === 'short-cut') cluster.queue.after(SHORT_CUT_MS, () => network.healAll());
      else this.volume.isLinkBroken = host === this.active || host === this.idle;
    } else {
      const victim = fault === 'host-dies' ? host : peer;
      if (fault === 'peer-and-bmc-die') {
        this.behavior.devices.set(victim.name, parseFenceRun(['fails']));
        this.behavior.brokenDevices.add(victim.name);
      }
      victim.isUnplugged = true;
      cluster.cutPower(victim, 'injected fault');
    }
  }

  #repair(): void {
    const { cluster } = this;
    cluster.say('REPAIR: the fault ends');
    this.#noteException();
    this.#repairedMs = cluster.queue.nowMs;
    this.availability.restartClock();
    this.volume.isLinkBroken = false;
    this.behavior.devices.clear();
    this.behavior.brokenDevices.clear();
    cluster.ring.network.healAll();
    for (const host of cluster.hosts) host.isUnplugged = false;
    for (const host of this.#running) cluster.boot(host);
  }

  onStep({ hasTakenPart }: ManagedHost, input: InputBody, { send, agents }: Effects): void {
    if (!this.#disturbance && send.length + agents.length > 0) this.#effects.update(JSON.stringify([send, agents]));
    if (!hasTakenPart && input.type === 'group' && input.configuration.members.length > 1) this.#enter('rejoin');
  }

  onFencing(): void {
    this.#enter('fencing');
  }

  onPowerCut({ target }: FenceOrder): void {
    if (!this.cluster.host(target).isPowered) return;
    this.remarks.add(`${target} fenced`);
    const { fault } = this.#disturbance ?? {};
    const isTested = this.cluster.requests.some(({ command }) => command.type === 'test-failover');
    // Other checkers accept any failed stop as a reason, even if Nyx has made it fail.
    if (!isTested && (fault === 'peer-dies' || fault === 'host-dies' || fault === 'manager-restarts'))
      throw new Violation('a procedure fences no healthy, reachable host', `${target} is fenced`);
  }
}

const isSettled = ({ manager, hasTakenPart, agents }: ManagedHost): boolean =>
  hasTakenPart && manager?.core.state.settled === true && !agents?.isBusy;
