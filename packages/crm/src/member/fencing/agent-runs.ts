/**
 * Runs the fence agent on this node when the replicated state says so, cancels it when its order is no longer wanted,
 * and reports the result.
 */

import { type DeviceUse, fencingLevelOf, unfencingDevices, useOf } from '@nyx/config';
import { settlingMs } from '../../dc/fencing/delay.ts';
import type { Effects, InputOf } from '../../effects.ts';
import { isMember } from '../../replicated/machines/node-machine.ts';
import { type Fencing, fencingStep } from '../../replicated/messages/fencing-messages.ts';
import type { Replica } from '../../replicated/replica.ts';
import { canBeFabricFenced, hasAccess } from '../../replicated/rules/access.ts';
import { type ClusterState, findNode } from '../../replicated/state/cluster-state.ts';
import { fencingOf, isFencingRequested } from '../../replicated/state/fencing-operation.ts';
import type { PowerCheckHandler } from './power-check-handler.ts';

type Ending = InputOf<'fence-ended'>;

/** One run of the agent. It keeps its own copy of the order, because a merge can replace the replicated state. */
interface AgentRun {
  /** The `started` step, with the incarnation that the agent acts on. */
  readonly order: Fencing;
  readonly switchesPower: boolean;
  /** The target was a member when the run began, so it had power. */
  readonly wasMember: boolean;
  /** The last epoch whose members know of the run. */
  knownIn: string;
  isCanceled: boolean;
  hasEnded: boolean;
}

const TIMER_PREFIX = 'local/order/';

export class FenceAgentRuns {
  readonly #self: string;
  /** The running agents, and the ended ones whose orders may still take effect. */
  readonly #runs = new Map<number, AgentRun>();
  readonly #powerChecks: PowerCheckHandler;

  constructor(self: string, powerChecks: PowerCheckHandler) {
    this.#powerChecks = powerChecks;
    this.#self = self;
  }

  /** The orders to power devices that may still take effect. */
  get orders(): readonly Fencing[] {
    return [...this.#runs.values()].flatMap(({ order, switchesPower }) => (switchesPower ? [order] : []));
  }

  /** Takes over the previous manager's orders. The shell kills their agents at startup, so their outcome is unknown. */
  inherit(orders: readonly Fencing[], { state, configuration }: Replica, effects: Effects): void {
    if (!configuration) return;
    for (const [index, order] of orders.entries()) {
      // The runs of this manager have positive numbers.
      const run = -1 - index;
      this.#runs.set(run, {
        order,
        switchesPower: true,
        wasMember: false,
        knownIn: '',
        isCanceled: true,
        hasEnded: true,
      });
      const delayMs = settlingMs({ state, configuration }, { device: order.device, hasAgentEnded: true });
      effects.timers.push({ type: 'arm', id: `${TIMER_PREFIX}${run}`, delayMs });
    }
  }

  start(run: number, order: Fencing, replica: Replica, nowMs: number, effects: Effects): void {
    const { configuration, state, epoch } = replica;
    const { target } = order;
    const respondWithinMs = order.orderByMs === null ? null : order.orderByMs - nowMs;
    const device = configuration?.fencing.devices.find(({ id }) => id === order.device);
    if (!configuration || !device) return;
    const level = fencingLevelOf(configuration, device).map((each) => useOf(configuration, each, target));
    const switchesPower = level.some(({ unfence }) => !unfence);
    const wasMember = isMember(findNode(state, target));
    this.#runs.set(run, { order, switchesPower, wasMember, knownIn: epoch, isCanceled: false, hasEnded: false });
    if (order.action === 'on') {
      effects.agents.push({ type: 'fence', run, target, action: 'on', devices: level.filter((use) => !use.unfence) });
      return;
    }
    // A host that was already off is not powered on again, so its power status is needed even without a fence race.
    const needsStatus = order.action === 'reboot' && !wasMember;
    // `status` is the better proof that the device is reachable, because some agents answer `monitor` without asking it.
    const action = respondWithinMs !== null && this.#powerChecks.lacksStatus(device.id, target) ? 'monitor' : 'status';
    effects.agents.push({
      type: 'fence',
      run,
      target,
      action: 'off',
      devices: level,
      ownAccess: this.#accessInDoubt(replica),
      ...(respondWithinMs !== null || needsStatus ? { query: { action, respondWithinMs } } : {}),
    });
  }

  /**
   * In a two-node partition, a node keeps running after its peer has fabric-fenced it, and must not fence the peer in
   * return. The devices do not prevent that: a switch obeys both nodes, and newer versions of `fence_scsi` register any
   * node that calls them.
   */
  #accessInDoubt({ configuration, state, partitionRole }: Replica): readonly DeviceUse[] {
    const self = this.#self;
    if (!configuration || partitionRole !== 'contender') return [];
    if (!canBeFabricFenced(configuration, self) || !hasAccess(state, self)) return [];
    return unfencingDevices(configuration, self).map((each) => useOf(configuration, each, self));
  }

  /** The target responds to heartbeats again. An agent that is still retrying could reach its device at any moment now. */
  noteHeard(target: string, effects: Effects): void {
    for (const [run, { order, switchesPower }] of this.#runs) {
      if (order.target === target && order.isRevocable && switchesPower) this.#cancel(run, effects);
    }
  }

  /**
   * A target that has rebooted is not reported as responding again, because it is a new incarnation. Its agent cannot be
   * left to {@link follow}, which acts only after the target's manager has started and every manager has synchronized.
   */
  noteRing({ configuration }: InputOf<'membership'>['view'], effects: Effects): void {
    for (const [run, { order, switchesPower }] of this.#runs) {
      const member = configuration.members.find(({ name }) => name === order.target);
      if (member && member.incarnation !== order.incarnation && order.isRevocable && switchesPower)
        this.#cancel(run, effects);
    }
  }

  /** Follows the replicated state. Call this only while the state is current. */
  follow({ state, epoch }: Replica, effects: Effects): void {
    for (const [run, agent] of this.#runs) {
      if (!agent.hasEnded && isObsolete(state, agent)) this.#cancel(run, effects);
      if (agent.knownIn === epoch) continue;
      agent.knownIn = epoch;
      if (agent.switchesPower && !isOrderRecorded(state, agent))
        effects.send.push({ ...agent.order, epoch, step: 'unsettled', mayTakeEffect: true });
    }
  }

  #cancel(run: number, effects: Effects): void {
    const agent = this.#runs.get(run);
    if (!agent || agent.isCanceled || agent.hasEnded) return;
    agent.isCanceled = true;
    effects.agents.push({ type: 'cancel-fence', run });
  }

  /** Reports the end of a run. `elapsedMs` is the age of the operation, if this node knows it. */
  report(ending: Ending, { epoch, configuration, state }: Replica, elapsedMs: number | null, effects: Effects): void {
    const agent = this.#runs.get(ending.run);
    if (!agent || agent.hasEnded) return;
    const { order } = agent;
    const { succeeded, query, durationMs, queryMs = 0 } = ending;
    const device = configuration?.fencing.devices.find(({ id }) => id === order.device);
    if (device && query === 'failed' && Math.ceil(durationMs) >= device.timeoutMs)
      this.#powerChecks.noteStatusTimeout(device.id, order.target);
    const failure = agent.isCanceled ? 'aborted' : query === 'late' ? 'late' : 'failed';
    const mayTakeEffect = !succeeded && agent.switchesPower && query !== 'late' && query !== 'failed';
    // An agent returns at once if the host is already off. A run that may have cut no power can only raise the estimate.
    const offMs = durationMs - queryMs;
    const measured = (device && state.devices[device.id]?.offDurationsMs) ?? [];
    const isSlowest = measured.length > 0 && offMs > Math.max(...measured);
    const isMeasurement = !agent.switchesPower || agent.wasMember || query === 'on' || isSlowest;
    effects.send.push(
      fencingStep({
        ...order,
        epoch,
        step: succeeded ? 'succeeded' : failure,
        action: query === 'off' ? 'off' : order.action,
        reason: ending.reason,
        durationMs: elapsedMs ?? durationMs + order.delayMs,
        agentMs: durationMs,
        offMs: isMeasurement ? offMs : null,
        mayTakeEffect,
      }),
    );
    // Otherwise the target could not fence for the agent's whole timeout. An earlier attempt's order may still take effect.
    if (!succeeded && !mayTakeEffect && hasOutlivedOperation(state, agent))
      effects.send.push({ ...order, epoch, step: 'unsettled', mayTakeEffect: true });
    agent.hasEnded = true;
    if (mayTakeEffect && configuration) {
      const delayMs = settlingMs({ state, configuration }, { device: order.device, hasAgentEnded: true });
      effects.timers.push({ type: 'arm', id: `${TIMER_PREFIX}${ending.run}`, delayMs });
    } else this.#runs.delete(ending.run);
  }

  takeTimer(id: string): void {
    if (id.startsWith(TIMER_PREFIX)) this.#runs.delete(Number(id.slice(TIMER_PREFIX.length)));
  }
}

/** Whether the run's operation has ended, and the replicated state assumes that this agent is still running. */
function hasOutlivedOperation(state: ClusterState, { order }: AgentRun): boolean {
  const operation = fencingOf(state, order.target);
  if (operation?.phase !== 'ended' || operation.unsettled?.hasAgentEnded !== false) return false;
  return operation.attempt === order.attempt && operation.incarnation === order.incarnation;
}

/** Whether the replicated state knows that the run's order may take effect. */
function isOrderRecorded(state: ClusterState, { order, hasEnded }: AgentRun): boolean {
  const operation = fencingOf(state, order.target);
  return operation !== undefined && (operation.unsettled !== null || (!hasEnded && operation.by === order.by));
}

/**
 * Whether the agent must be canceled. An agent that keeps retrying an unreachable device would switch the power
 * whenever that device responds again.
 */
function isObsolete(state: ClusterState, { order, switchesPower }: AgentRun): boolean {
  const node = findNode(state, order.target);
  const isSame = node?.incarnation === order.incarnation;
  const isRequested = isFencingRequested(state, order.target);
  // Of an administrator's two commands, the later one counts.
  if (order.action === 'on') return node?.condition !== 'fenced' || (order.ground === 'request' && isRequested);
  // The target was fenced by other means, such as an operator's confirmation, which also ends earlier requests.
  if (node?.condition === 'fenced' && isSame) return !isRequested;
  // A fabric agent is left to finish, because the target's unfencing is ordered after it.
  if (!switchesPower || !node || !isMember(node)) return false;
  return !isSame || (order.isLost && !isRequested);
}
