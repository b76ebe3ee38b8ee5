/**
 * Takes this node from the request to shut down to the manager's exit, in bounded time (decision 0098).
 *
 * The intention is kept here, because a merge can replace the replicated state. The DC stops the node's resources and
 * then releases it. If a wait expires first, the node exits *uncleanly*: it sends no leave message, so its peers treat it
 * as lost, and fence it before they take over.
 */

import { exclusiveRole, primitiveOf } from '@nyx/config';
import { listed, t } from '@nyx/foundation';
import type { Effects, Input, InputOf } from '../effects.ts';
import type { ConsequenceOf } from '../replicated/apply/context.ts';
import { isLeaving } from '../replicated/machines/node-machine.ts';
import type { Replica } from '../replicated/replica.ts';
import { areAllMembersLeaving } from '../replicated/rules/departure.ts';
import { mayReceiveMigration } from '../replicated/rules/safety.ts';
import { awaitsManager, findNode, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { failedStopsOn, hasFailedStop } from '../replicated/state/failures.ts';
import { isUnlaunchable } from '../replicated/state/fitness.ts';
import { instancesOn } from '../replicated/state/instance.ts';
import {
  dependentNames,
  makesRun,
  mayRun,
  mayRunOn,
  mayRunSomething,
  operationsOnOnlineNodes,
} from '../replicated/state/instance-queries.ts';
import { unmanagedBy } from '../replicated/state/overrides.ts';
import type { Refusal } from '../reporting/refusals.ts';
import type { DiskHandler } from './disk-handler.ts';
import type { LocalRole } from './local-role.ts';
import type { WitnessHandler } from './witness/witness-handler.ts';

const TICK_TIMER = 'shutdown/tick';
const TICK_MS = 200;
const START_TIMER = 'shutdown/starts';
/** How long a start in flight may continue. The resource would be stopped right afterward. */
const START_GRACE_MS = 10_000;

/** The total time that a shutdown may spend in each wait. No event resets these clocks, so flapping links cannot prolong it. */
const LIMITS_MS = {
  /** No partition has admitted this node, so it can stop nothing. */
  admission: 30_000,
  /** A restarting peer that finds this node gone would wait for an operator. */
  'restarting-peer': 120_000,
  /** A stop has failed here, or cannot be launched. */
  'own-stops': 15_000,
  /** No related operation runs, and the DC has not released this node. This outlasts the deadline of a joining peer. */
  release: 150_000,
  /** The handover at the witness, or to a peer whose manager is returning. */
  handover: 45_000,
  /** The last events are being written. */
  disk: 5000,
} as const;
type Wait = keyof typeof LIMITS_MS;

interface ShutdownParts {
  readonly self: string;
  readonly replica: Replica;
  readonly localRole: LocalRole;
  readonly disk: DiskHandler;
  readonly witness: WitnessHandler;
  readonly submit: (input: InputOf<'submit'>) => void;
  /** Whether a heartbeat link to any peer is up. */
  readonly isReached: () => boolean;
  /** Whether the agents of the previous manager have ended. */
  readonly isSwept: () => boolean;
  /** False while this node has work to finish first. That work must have a deadline of its own. */
  readonly mayExit: () => boolean;
}

export class Shutdown {
  readonly #parts: ShutdownParts;
  #phase: 'none' | 'requested' | 'exited' = 'none';
  /** Whether the `leave` command accepts an outage. */
  #stopServices = false;
  /** The epoch of the `leave` command that has no reply yet. */
  #askedIn: string | null = null;
  /** A release is valid only in its epoch: the members of the next one may not know of this node's stops. */
  #releasedIn: string | null = null;
  #uncleanReason: string | null = null;
  #hasFlushed = false;
  #isTick = false;
  readonly #waitedMs = new Map<Wait, number>();

  constructor(parts: ShutdownParts) {
    this.#parts = parts;
  }

  /** Whether this node has been told to shut down. That cannot be undone. */
  get isRequested(): boolean {
    return this.#phase !== 'none';
  }

  /** Whether this node stops no more resources, and is about to exit. */
  get isExiting(): boolean {
    return this.#uncleanReason !== null || this.#releasedIn === this.#parts.replica.epoch;
  }

  request(effects: Effects): void {
    if (this.isRequested) return;
    this.#phase = 'requested';
    effects.timers.push({ type: 'arm', id: TICK_TIMER, delayMs: 0 });
  }

  take({ type, node }: ConsequenceOf<'leave-begun' | 'shut-down'>, effects: Effects): void {
    if (node !== this.#parts.self) return;
    this.request(effects);
    this.#stopServices = true;
    if (type === 'shut-down') this.#release(effects);
    else effects.timers.push({ type: 'arm', id: START_TIMER, delayMs: START_GRACE_MS });
  }

  /** Call this at the end of every step, also of one that has failed. */
  finishStep(input: Input, effects: Effects): void {
    if (this.#phase !== 'requested') return;
    this.#isTick = input.type === 'timer' && input.id === TICK_TIMER;
    if (this.#isTick) effects.timers.push({ type: 'arm', id: TICK_TIMER, delayMs: TICK_MS });
    if (input.type === 'timer' && input.id === START_TIMER) this.#cancelStarts(effects);
    if (this.isExiting) return this.#exit(effects);
    if (this.#isTick) this.#awaitRelease(effects);
    const reply = effects.replies.find(({ commandId }) => commandId === this.#commandId);
    if (reply && 'refusal' in reply) this.#takeRefusal(reply.refusal, effects);
  }

  get #commandId(): string {
    return `shutdown-${this.#parts.self}`;
  }

  /** Counts the current tick toward a wait. Returns false once that wait has expired. */
  #mayWait(wait: Wait): boolean {
    const waitedMs = (this.#waitedMs.get(wait) ?? 0) + (this.#isTick ? TICK_MS : 0);
    this.#waitedMs.set(wait, waitedMs);
    return waitedMs < LIMITS_MS[wait];
  }

  #awaitRelease(effects: Effects): void {
    const { self, replica, localRole, isSwept } = this.#parts;
    const { state, inSync } = replica;
    if (!localRole.isAdmitted) {
      if (!this.#mayWait('admission') || this.#hasNothingToLose()) this.#giveUp(localRole.reason(inSync), effects);
      return;
    }
    if (inSync && isNodeOnline(state, self) && !isLeaving(findNode(state, self))) {
      this.#ask();
      if (this.#mayWait('restarting-peer')) return;
    }
    if (!isSwept() || this.#awaitsOperation()) return;
    if (this.#mayWait(this.#unstoppable().length > 0 ? 'own-stops' : 'release')) return;
    if (this.#hasStoppedAll()) this.#release(effects);
    else this.#giveUp(this.#obstacle(), effects);
  }

  /** Whether no peer would fence this node for an unclean exit, no watchdog would reset it, and it runs no resource. */
  #hasNothingToLose(): boolean {
    const { self, replica, isReached } = this.#parts;
    if (!replica.round?.agreement || replica.configuration?.watchdog) return false;
    return !isReached() && mayRunOn(replica.state, self).length === 0;
  }

  #ask(): void {
    const { self, replica, submit } = this.#parts;
    if (this.#askedIn === replica.epoch) return;
    this.#askedIn = replica.epoch;
    const command = { type: 'leave', stopServices: this.#stopServices } as const;
    submit({ type: 'submit', commandId: this.#commandId, command, requester: { by: self, reason: '' } });
  }

  /** The stop of `nyxd` cannot be refused, so a refusal becomes a warning. */
  #takeRefusal({ code, message }: Refusal, effects: Effects): void {
    this.#askedIn = null;
    if (this.#stopServices || code === 'NYX_CLUSTER_NOT_READY' || code === 'NYX_CLUSTER_OUTCOME_UNKNOWN') return;
    const waitedMs = this.#waitedMs.get('restarting-peer') ?? 0;
    if (code === 'NYX_CLUSTER_OTHER_RESTARTS' && waitedMs < LIMITS_MS['restarting-peer']) return;
    this.#stopServices = true;
    effects.timers.push({ type: 'arm', id: TICK_TIMER, delayMs: 0 });
    effects.broadcasts.push(
      code === 'NYX_CLUSTER_NODE_UNFIT'
        ? t`Nyx is stopping on this host although a node is unfit: ${message}.`
        : t`Nyx is stopping on this host and no other node can take over: ${message}.`,
    );
  }

  #cancelStarts(effects: Effects): void {
    const { self, replica } = this.#parts;
    for (const { node, kind, operationId } of operationsOnOnlineNodes(replica.state))
      if (node === self && makesRun(kind)) effects.agents.push({ type: 'cancel', operationId });
  }

  /** Whether the stops here may be waiting for an operation. It has a timeout of its own, unless its launch hangs. */
  #awaitsOperation(): boolean {
    const { self, replica } = this.#parts;
    const { state, configuration, inSync } = replica;
    if (!inSync || !configuration) return false;
    const related = new Set(mayRunOn(state, self).flatMap((name) => [name, ...dependentNames(configuration, name)]));
    return operationsOnOnlineNodes(state)
      .filter(({ kind, node }) => kind !== 'monitor' && !findNode(state, node)?.launchError)
      .some(({ node, resource }) => isLeaving(findNode(state, node)) || related.has(resource));
  }

  #unstoppable(): readonly string[] {
    const { self, replica } = this.#parts;
    return instancesOn(replica.state, self)
      .filter((each) => mayRun(each) && (hasFailedStop(each) || isUnlaunchable(replica.state, each)))
      .map(({ resource }) => resource);
  }

  #obstacle(): string {
    const resources = this.#unstoppable();
    return resources.length > 0
      ? t`${listed(resources)} could not be stopped`
      : t`the stops of its resources have waited too long for other nodes`;
  }

  #hasStoppedAll(): boolean {
    const { self, replica } = this.#parts;
    const { state, configuration, inSync, integrity } = replica;
    if (!inSync || !configuration || integrity.fault !== null || !isLeaving(findNode(state, self))) return false;
    return !mayRunSomething(state, configuration, self) && !mayReceiveMigration(state, configuration, self);
  }

  #release(effects: Effects): void {
    const { self, replica, witness } = this.#parts;
    if (this.#uncleanReason !== null) return;
    // The DC does not wait for a resource that has become unmanaged since its stop failed.
    if (failedStopsOn(replica.state, self).length > 0) return this.#giveUp(this.#obstacle(), effects);
    const exposed = this.#leftToWatchdog();
    if (exposed.length > 0) return this.#giveUp(t`${listed(exposed)} could not be stopped`, effects);
    this.#releasedIn = replica.epoch;
    witness.handOver(effects);
  }

  /**
   * Returns the resources that stay up for an unmanaged one, while a majority elsewhere may take them over once it counts this node
   * as reset. A graceful exit would disarm the watchdog on which that majority relies.
   */
  #leftToWatchdog(): readonly string[] {
    const { self, replica } = this.#parts;
    const { state, configuration, partitionRole } = replica;
    if (!configuration?.watchdog?.selfFencing || partitionRole !== 'non-primary') return [];
    return mayRunOn(state, self).filter((resource) => {
      const placed = primitiveOf(configuration, resource);
      return (
        placed && exclusiveRole(configuration, resource) && unmanagedBy(state, configuration, placed, null) === null
      );
    });
  }

  #giveUp(reason: string, effects: Effects): void {
    this.#uncleanReason = reason;
    if (!this.#parts.replica.inSync) return;
    effects.send.push({ type: 'observed', quorum: null, links: [], absent: [], silentMs: {}, uncleanExit: reason });
    effects.broadcasts.push(t`Nyx is exiting without a graceful shutdown, so this host may be fenced: ${reason}.`);
  }

  #exit(effects: Effects): void {
    const { replica, witness, mayExit } = this.#parts;
    const { state, configuration, inSync } = replica;
    const isClean = this.#uncleanReason === null;
    const awaitsWitness = isClean && !witness.hasHandedOver;
    const awaitsPeer = inSync && awaitsManager(state);
    if ((awaitsWitness || awaitsPeer) && this.#mayWait('handover')) return;
    if (awaitsWitness) return this.#giveUp(t`its watchdog is still armed`, effects);
    if (!mayExit()) return;
    if ((!isClean || areAllMembersLeaving(state)) && !this.#flush(effects) && this.#mayWait('disk')) return;
    this.#phase = 'exited';
    // Without fencing, the peers take over from a lost node at once, but not from one that has left resources running.
    if (isClean || (inSync && configuration?.fencing.enabled === false)) effects.leave = true;
    else effects.uncleanExit = this.#uncleanReason;
  }

  /** Writes the events that no other member may live to store. Returns whether they are on disk. */
  #flush(effects: Effects): boolean {
    const { replica, disk } = this.#parts;
    // The DC reports the outage after the release, so the write waits for one whole tick.
    if (!this.#hasFlushed && this.#isTick && this.#waitedMs.get('disk')) {
      this.#hasFlushed = true;
      disk.flush(replica, effects);
    }
    return this.#hasFlushed && !disk.isFlushing;
  }
}
