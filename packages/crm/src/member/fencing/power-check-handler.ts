/**
 * Detects fence devices that report a running node as off, before such a report can cause a takeover (decision 0052).
 *
 * After a device passes a check, its level is queried for the power status of each target that is a member. The member
 * that would query if the target became unreachable does this, one query at a time, and never during fencing.
 * `apply/nodes/device-checks.ts` applies the results.
 */

import { type ClusterConfiguration, type DeviceUse, powerLevels, useOf } from '@nyx/config';
import type { Effects, InputOf } from '../../effects.ts';
import { needsStatusCheck } from '../../replicated/apply/nodes/device-checks.ts';
import { membersByRank } from '../../replicated/apply/nodes/presence.ts';
import type { Replica } from '../../replicated/replica.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { pendingFencing } from '../../replicated/state/fencing-operation.ts';

const TIMER = 'local/check-power';
/**
 * The pause between a check and the query. It is longer than the pause between a device's first two checks, so the
 * device gets one request at a time. It also precedes the query that confirms an `off`, because a device may be slow to
 * notice that a host was just powered on.
 */
const PAUSE_MS = 6000;

interface PowerCheckQuery {
  /** The first device of the level. */
  readonly device: string;
  readonly target: string;
  readonly uses: readonly DeviceUse[];
}

const keyOf = (device: string, target: string): string => `${device} ${target}`;

/** A reply is valid only for the same membership and the same device settings, such as the address or plug. */
const queryBasisOf = (epoch: string, { uses }: PowerCheckQuery): string => JSON.stringify([epoch, uses]);

/** Ignores operations without a usable device: they may be waiting for a power check to restore trust in a device. */
const isFencingPending = (state: ClusterState): boolean =>
  pendingFencing(state).some(({ phase }) => phase !== 'no-device');

export class PowerCheckHandler {
  readonly #self: string;
  /** The queries that are due, by device and target. The value is the `queryBasisOf` of an unconfirmed `off`, or `null`. */
  readonly #due = new Map<string, string | null>();
  #pending: { readonly key: string; readonly basis: string } | null = null;
  #isPausing = false;
  /** Whether each level reports its target's status. A level that has done so may miss one query, such as a canceled one. */
  readonly #statusSupport = new Map<string, 'works' | 'missed-once' | 'lacking'>();

  constructor(self: string) {
    this.#self = self;
  }

  /** Whether the level that begins with `device` is known not to report the target's power status. */
  lacksStatus(device: string, target: string): boolean {
    return this.#statusSupport.get(keyOf(device, target)) === 'lacking';
  }

  /** A status query timed out during fencing. If the level has answered before, it is more likely to be unreachable. */
  noteStatusTimeout(device: string, target: string): void {
    if (!this.#statusSupport.has(keyOf(device, target))) this.#statusSupport.set(keyOf(device, target), 'lacking');
  }

  /** Handles the end of a device check on this node. A device that failed its check is not queried. */
  noteChecked(device: string, working: boolean, replica: Replica, effects: Effects): void {
    const targets = replica.configuration?.fencing.devices.find(({ id }) => id === device)?.targets ?? [];
    for (const key of targets.map((target) => keyOf(device, target))) {
      if (!working) this.#due.delete(key);
      else if (!this.#due.has(key)) this.#due.set(key, null);
    }
    if (this.#next(replica)) this.#pause(effects);
  }

  /** Follows a change of the replicated state: a target may have joined, or fencing may have begun. */
  follow(replica: Replica, effects: Effects): void {
    if (this.#pending && isFencingPending(replica.state)) effects.agents.push({ type: 'cancel-power-check' });
    if (!this.#pending && !this.#isPausing && this.#next(replica)) this.#pause(effects);
  }

  takeTimer(id: string, replica: Replica, effects: Effects): void {
    if (id !== TIMER) return;
    this.#isPausing = false;
    this.#startQuery(replica, effects);
  }

  /** Handles the reply to the pending query. The result is multicast only if it would change the state. */
  take({ powerStatus }: InputOf<'power-checked'>, replica: Replica, effects: Effects): void {
    const pending = this.#pending;
    this.#pending = null;
    const { epoch, state } = replica;
    const query = this.#queries(replica).find(({ device, target }) => keyOf(device, target) === pending?.key);
    if (!pending || !query || queryBasisOf(epoch, query) !== pending.basis) return this.follow(replica, effects);
    const afterMiss = this.#statusSupport.get(pending.key) === 'works' ? 'missed-once' : 'lacking';
    this.#statusSupport.set(pending.key, powerStatus === null ? afterMiss : 'works');
    if (powerStatus === 'off' && this.#due.get(pending.key) !== pending.basis) {
      this.#due.set(pending.key, pending.basis);
      return this.#pause(effects);
    }
    this.#due.delete(pending.key);
    const { device, target, uses } = query;
    const isDistrusted = state.devices[device]?.misreportedNodes?.includes(target) ?? false;
    const isChange =
      powerStatus === 'off' ? !isDistrusted : uses.some((use) => needsStatusCheck(state.devices[use.device], target));
    if (powerStatus !== null && isChange)
      effects.send.push({ type: 'power-checked', epoch, device, target, powerStatus });
    // A query without a reply may have been canceled in favor of a more urgent request.
    if (powerStatus === null) this.follow(replica, effects);
    else if (!this.#isPausing) this.#startQuery(replica, effects);
  }

  #pause(effects: Effects): void {
    this.#isPausing = true;
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: PAUSE_MS });
  }

  #startQuery(replica: Replica, effects: Effects): void {
    const query = this.#pending ? undefined : this.#next(replica);
    if (!query) return;
    const { device, target, uses } = query;
    this.#pending = { key: keyOf(device, target), basis: queryBasisOf(replica.epoch, query) };
    effects.agents.push({ type: 'check-power', target, uses });
  }

  #next(replica: Replica): PowerCheckQuery | undefined {
    if (this.#due.size === 0 || isFencingPending(replica.state)) return undefined;
    return this.#queries(replica).find(({ device, target }) => this.#due.has(keyOf(device, target)));
  }

  /** All queries that this member is responsible for. */
  #queries({ configuration, state, inSync }: Replica): readonly PowerCheckQuery[] {
    if (!configuration || !inSync) return [];
    const members = membersByRank(state).map(({ name }) => name);
    return members
      .filter((target) => members.find((name) => name !== target) === this.#self)
      .flatMap((target) => queriesAbout(configuration, target));
  }
}

const queriesAbout = (configuration: ClusterConfiguration, target: string): readonly PowerCheckQuery[] =>
  powerLevels(configuration, target).map(({ device, level }) => ({
    device,
    target,
    uses: level.map((each) => useOf(configuration, each, target)),
  }));
