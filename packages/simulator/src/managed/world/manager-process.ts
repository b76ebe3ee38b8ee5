/**
 * One manager process: the production state machine, with an I/O shell that runs in virtual time. While the process is
 * stalled, its inputs are queued. On resuming, it handles them and then the expired timers.
 */

import type { ClusterState, ReportingData } from '@nyx/crm/core';
import {
  type AlertEffect,
  decodeMessage,
  deliveryOf,
  type Effects,
  encodeManagerMessage,
  fullDisk,
  type InputBody,
  MANAGER_GROUP,
  type ManagerCore,
  type MessageBody,
  reportingOf,
  type Silence,
  sendingError,
  type WitnessAnswer,
  type WitnessWork,
} from '@nyx/crm/core';
import type { ConflictingPeer, MembershipView } from '@nyx/membership';
import type { NodeDelivery } from '@nyx/membership/core/node';
import { Violation } from '../../checkers/checker.ts';
import type { EventQueue } from '../../world/event-queue.ts';
import { type AlertRoute, SimulatedAlertSender } from './alert-sender.ts';
import type { RingConnection } from './ring-connection.ts';
import type { StateWriter } from './state-writer.ts';

/** The host facilities that a manager uses. */
export interface ManagerPorts {
  readonly queue: EventQueue;
  readonly ring: RingConnection;
  readonly disk: StateWriter;
  readonly handOver: (write: Effects['checkpoint'][number]) => void;
  /** Reads the host's monotonic clock and wall clock. */
  readonly now: () => { readonly nowMs: number; readonly epochMs: number };
  /** The rate of the timers of the witness procedures, which race against the watchdogs. */
  readonly witnessClockRate: () => number;
  /** Returns, by node name, how long ago each newly lost node was last heard from. */
  readonly silences: (names: readonly string[]) => Readonly<Record<string, Silence>>;
  readonly nameOf: (id: number) => string;
  readonly runAgent: (work: Effects['agents'][number]) => void;
  readonly runWitnessWork: (work: WitnessWork, answer: (answer: WitnessAnswer) => void) => void;
  /** Called when an alert reaches its recipient. */
  readonly onAlert: (alert: AlertEffect) => void;
  readonly alertRoute: () => AlertRoute;
  readonly onReplies: (replies: Effects['replies']) => void;
  /** Called to shut the ring daemon down gracefully, after all resources have moved away. */
  readonly leave: () => void;
  readonly exitUncleanly: (reason: string) => void;
  /** Called when the manager asks to be restarted. */
  readonly restart: (reason: string) => void;
  /** Called after each step of the state machine. */
  readonly onStep: (input: InputBody, effects: Effects) => void;
}

/** The delay before planning. As in production, inputs that arrive in the meantime are handled before the next plan. */
const PLAN_TURN_MS = 3;
const LOOK_MS = 400;

export class ManagerProcess {
  readonly core: ManagerCore;
  readonly startedMs: number;
  /** Peers with a conflicting node list. Simulated nodes always list each other, so only tests set this. */
  conflictingPeers: readonly ConflictingPeer[] = [];
  /** True if a test has corrupted a state on purpose. Otherwise a manager with a fault is a violation. */
  toleratesFaults = false;
  /** A test has damaged a reporting part, so exceptions in reporting code and copies are expected. */
  toleratesDamagedReporting = false;
  /** Changes the messages that this manager sends. Unless a test sets it, a message that cannot be sent is a violation. */
  damage: ((body: MessageBody) => MessageBody) | null = null;
  readonly #ports: ManagerPorts;
  readonly #alertSender: SimulatedAlertSender;
  readonly #inbox: InputBody[] = [];
  readonly #timers = new Map<string, object>();
  readonly #due: string[] = [];
  #stalledSinceMs: number | null = null;
  /** The agent work that waits until the queued inputs are handled, or `null` if there are no such inputs. */
  #deferredWork: Effects['agents'] | null = null;
  #isOver = false;
  #planQueued = false;
  #wasDiskFull = false;
  #members: readonly { readonly node: number; readonly client: number }[] = [];
  #lost: ReadonlySet<string> = new Set();
  #view: MembershipView | null = null;

  constructor(core: ManagerCore, ports: ManagerPorts) {
    this.core = core;
    this.#ports = ports;
    this.startedMs = ports.queue.nowMs;
    this.#alertSender = new SimulatedAlertSender({
      queue: ports.queue,
      epochMs: () => ports.now().epochMs,
      route: ports.alertRoute,
      show: ports.onAlert,
      onDelivered: ({ alert, payload: { seq } }) => this.take({ type: 'alert-delivered', alert, seq }),
    });
  }

  get client(): number {
    return this.#ports.ring.client;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /** When the current stall began, or `null` if the process is not stalled. */
  get stalledSinceMs(): number | null {
    return this.#stalledSinceMs;
  }

  /** True if the node is a ring member in this manager's latest view. */
  sees(node: number): boolean {
    return this.#view?.configuration.members.some((member) => member.node === node) ?? false;
  }

  /** True if the other manager is in this manager's process group. The group merges later than the ring. */
  hasMember(other: ManagerProcess): boolean {
    return this.#members.some(({ client }) => client === other.client);
  }

  /** Passes the initial membership view to the manager and joins the managers' group. */
  join(view: MembershipView, detectionSkewMs: number): void {
    this.take(this.#membership(view));
    this.#look(detectionSkewMs, this.core.state.formerNodes.length > 0);
    this.#ports.ring.send({ type: 'client-join', client: this.client, group: MANAGER_GROUP });
  }

  /**
   * Reports the link status to the manager. With `isRepeated`, repeats the report periodically, which the manager needs
   * only while it watches for nodes that were removed from the cluster.
   */
  #look(detectionSkewMs: number, isRepeated: boolean): void {
    if (this.#isOver) return;
    this.take({ type: 'links', links: [], refusedPeers: [], conflictingPeers: this.conflictingPeers, detectionSkewMs });
    if (isRepeated) this.#ports.queue.after(LOOK_MS, () => this.#look(detectionSkewMs, true));
  }

  /** Reports a change of the free space, as the production shell does. */
  noteFreeSpace(node: string, isFull: boolean): void {
    if (isFull === this.#wasDiskFull) return;
    this.#wasDiskFull = isFull;
    this.take({ type: 'problems', source: 'disk', problems: fullDisk(node, isFull ? '/var/lib/nyx/manager' : null) });
  }

  /** Ends the manager abruptly, as in a crash. */
  end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#alertSender.owe([]);
    this.#ports.ring.send({ type: 'client-gone', client: this.client, reason: 'process-died' });
  }

  stall(durationMs: number): void {
    if (this.#isOver || this.#stalledSinceMs !== null) return;
    const { queue } = this.#ports;
    this.#stalledSinceMs = queue.nowMs;
    queue.after(durationMs, () => {
      this.#stalledSinceMs = null;
      this.#takeInbox();
      for (const id of this.#due.splice(0)) this.#fire(id);
    });
  }

  /**
   * Handles the inputs that were queued during a stall. In production, a fence agent starts only after asynchronous file
   * lookups, so these inputs come first, and a run that they cancel starts no process.
   */
  #takeInbox(): void {
    const deferred: Effects['agents'] = [];
    this.#deferredWork = deferred;
    for (const input of this.#inbox.splice(0)) this.take(input);
    this.#deferredWork = null;
    for (const work of deferred) {
      if (work.type === 'fence' && deferred.some((each) => each.type === 'cancel-fence' && each.run === work.run)) {
        const { run, target, query } = work;
        const ending = { run, target, succeeded: false, reason: 'the fencing action was canceled', durationMs: 0 };
        this.take({ type: 'fence-ended', ...ending, ...(query ? { query: 'failed' } : {}) });
      } else if (!this.#isOver) this.#ports.runAgent(work);
    }
  }

  /** Handles an input now, or queues it while the process is stalled. */
  take(input: InputBody): void {
    if (this.#isOver) return;
    if (this.#stalledSinceMs !== null) {
      this.#inbox.push(input);
      return;
    }
    if (input.type === 'membership') this.#view = input.view;
    const effects = this.core.step({ ...this.#ports.now(), ...input });
    this.#ports.onStep(input, effects);
    const { fault } = this.core;
    if (fault !== null && !this.toleratesFaults)
      throw new Violation('no manager finds its state inconsistent or throws', `${fault.reason}\n${fault.stack}`);
    if (effects.bugs.length > 0 && input.type !== 'unsent')
      throw new Violation('state machines get only events that they expect', effects.bugs.join('; '));
    if (!this.toleratesFaults && !this.toleratesDamagedReporting) checkReporting(effects);
    if (!this.toleratesFaults) checkCopy(effects, this.core.state);
    this.#carryOut(effects);
  }

  get reporting(): ReportingData {
    return reportingOf(this.core.state);
  }

  /** Handles a delivery from the ring daemon. */
  takeFromRing(delivery: NodeDelivery): void {
    if (delivery.type === 'silence') return this.take(delivery);
    if (delivery.type === 'membership') return this.take(this.#membership(delivery.view));
    if (delivery.type !== 'group') return;
    const { event } = delivery;
    if (event.type === 'message') {
      const decoded = decodeMessage(event.payload);
      if (!decoded.ok) throw new Error(`a manager sent a message that cannot be decoded: ${decoded.reason}`);
      return this.take({ type: 'message', sender: event.sender, sent: decoded.sent, body: decoded.body });
    }
    const lost = this.#members.filter(
      (member) => !event.members.some((other) => other.node === member.node && other.client === member.client),
    );
    if (event.kind === 'regular') this.#members = event.members;
    const silences = this.#ports.silences(lost.map((member) => this.#ports.nameOf(member.node)));
    this.take({ type: 'group', configuration: event, silences });
  }

  #membership(view: MembershipView): InputBody {
    const lost = view.absent.filter((peer) => peer.state === 'lost').map((peer) => peer.name as string);
    const silences = this.#ports.silences(lost.filter((name) => !this.#lost.has(name)));
    this.#lost = new Set(lost);
    return { type: 'membership', view, silences };
  }

  /** Executes the effects in the order that the state machine's contract requires. */
  #carryOut(effects: Effects): void {
    const { disk, ring, runAgent, onReplies } = this.#ports;
    for (const write of effects.checkpoint) this.#ports.handOver(write);
    for (const write of effects.writes) disk.write(write);
    const unsent = effects.send.flatMap((body) => this.#send(body));
    for (const timer of effects.timers) {
      if (timer.type === 'arm') this.#arm(timer.id, timer.delayMs);
      else this.#timers.delete(timer.id);
    }
    for (const work of effects.agents) {
      if (this.#deferredWork && (work.type === 'fence' || work.type === 'cancel-fence')) this.#deferredWork.push(work);
      else runAgent(work);
    }
    for (const work of effects.witness)
      this.#ports.runWitnessWork(work, (answer) => this.take({ type: 'witness-answer', id: work.id, answer }));
    for (const { id, incarnation } of effects.fenced) this.#reportFenced(id, incarnation);
    for (const { id, incarnation } of effects.evicted) this.#giveUp(id, incarnation);
    if (effects.alerts !== null) this.#alertSender.owe(effects.alerts);
    if (effects.replies.length > 0) onReplies(effects.replies);
    if (effects.planWanted) this.#queuePlan();
    if (effects.endWaitForAll) ring.send({ type: 'end-wait-for-all', reason: 'the manager may run without its peers' });
    if (effects.leave) this.#ports.leave();
    if (effects.uncleanExit !== null) this.#ports.exitUncleanly(effects.uncleanExit);
    if (effects.restart !== null) this.#ports.restart(effects.restart);
    for (const input of unsent) this.take(input);
  }

  /** Multicasts a message, or returns the input that reports why it cannot be sent. */
  #send(body: MessageBody): readonly InputBody[] {
    const { ring, now } = this.#ports;
    const payload = encodeManagerMessage(this.damage?.(body) ?? body, {
      epochMs: now().epochMs,
      clusterMs: this.core.clusterMs,
    });
    // Without `damage`, the receivers check the message, which fails the run.
    const reason = this.damage && sendingError(body.type, payload);
    if (reason !== null) return [{ type: 'unsent', body, reason }];
    const message = { group: MANAGER_GROUP, payload, guarantee: deliveryOf(body) };
    ring.send({ type: 'client-multicast', client: this.client, messages: [message] });
    return [];
  }

  #reportFenced(id: number, dead: number): void {
    const event = { type: 'report-fenced', node: id, incarnation: dead };
    this.#ports.ring.send(event as Parameters<RingConnection['send']>[0]);
  }

  #giveUp(id: number, dead: number): void {
    const event = { type: 'give-up', node: id, incarnation: dead };
    this.#ports.ring.send(event as Parameters<RingConnection['send']>[0]);
  }

  #queuePlan(): void {
    if (this.#planQueued) return;
    this.#planQueued = true;
    this.#ports.queue.after(PLAN_TURN_MS, () => {
      this.#planQueued = false;
      this.take({ type: 'plan' });
    });
  }

  #arm(id: string, delayMs: number): void {
    const timer = {};
    this.#timers.set(id, timer);
    const rate = id.startsWith('witness/') ? this.#ports.witnessClockRate() : 1;
    this.#ports.queue.after(delayMs / rate, () => {
      if (this.#timers.get(id) !== timer) return;
      if (this.#stalledSinceMs === null) this.#fire(id);
      else this.#due.push(id);
    });
  }

  #fire(id: string): void {
    if (!this.#timers.delete(id)) return;
    this.take({ type: 'timer', id });
  }
}

/** A cluster survives both of these, so no other check would notice them. */
function checkReporting({ reportingFailure: failure, send }: Effects): void {
  if (failure) throw new Violation('reporting code does not throw', `${failure.reason}\n${failure.stack}`);
  if (send.some(({ type }) => type === 'reporting-differs'))
    throw new Violation('equal builds derive the same reporting part', 'a member asks for a copy');
}

/** The replica keeps the JSON of its state, so a change that bypasses it would leave an old state on the disk too. */
function checkCopy({ checkpoint }: Effects, state: ClusterState): void {
  const copy = checkpoint.find(({ file }) => file === 'state')?.text;
  if (!copy || copy.startsWith(JSON.stringify({ ...state, reporting: undefined }).slice(0, -1))) return;
  throw new Violation('the checkpoint has the present state', `it differs from revision ${state.revision}`);
}
