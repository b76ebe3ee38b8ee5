/**
 * Finds fence devices that call a running node off, before anything is taken over by their word (decision 0052).
 *
 * After each check that a device has passed, its level is asked for the power of the members that it is for: by the one member that would ask if
 * the target fell silent, one question at a time, and never while somebody is to be isolated. What follows from the answers is decided in
 * `replica/device-checks.ts`.
 */

import { type ClusterConfiguration, type DeviceUse, powerLevels, useOf } from '../../configuration/index.ts';
import type { Effects, InputBody } from '../effects.ts';
import { isInDoubt } from '../replica/device-checks.ts';
import { membersByRank } from '../replica/presence.ts';
import type { Replica } from '../replica/replica.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { pendingFencing } from '../state/fencing-operation.ts';

const TIMER = 'duties/check-power';
/**
 * Between a check and the question, so that a device has one request at a time: longer than the pause between its first two checks. Also between an
 * *off* and the question that is to confirm it, in which a device catches up with a host that was just switched on.
 */
const PAUSE_MS = 6000;

interface Question {
  /** The first of its level. */
  readonly device: string;
  readonly target: string;
  readonly uses: readonly DeviceUse[];
}

const keyOf = (device: string, target: string): string => `${device} ${target}`;

/** What an answer holds for: these members, and this address or plug. */
const groundOf = (epoch: string, { uses }: Question): string => JSON.stringify([epoch, uses]);

/** An isolation that no device is believed for does not count: it waits for just such an answer. */
const isIsolating = (state: ClusterState): boolean => pendingFencing(state).some(({ phase }) => phase !== 'no-device');

export class PowerCheckDuty {
  readonly #self: string;
  /** By device and target: what is to be asked once it can be, with the ground on which the last answer was *off*. */
  readonly #due = new Map<string, string | null>();
  #out: { readonly key: string; readonly ground: string } | null = null;
  #isPausing = false;

  constructor(self: string) {
    this.#self = self;
  }

  /** A check of the device by this node has ended. One that does not answer is not asked for more. */
  noteChecked(device: string, working: boolean, replica: Replica, effects: Effects): void {
    const targets = replica.configuration?.fencing.devices.find(({ id }) => id === device)?.targets ?? [];
    for (const key of targets.map((target) => keyOf(device, target))) {
      if (!working) this.#due.delete(key);
      else if (!this.#due.has(key)) this.#due.set(key, null);
    }
    if (this.#next(replica)) this.#pause(effects);
  }

  /** The state has changed: a target may have joined, or have to be isolated. */
  tend(replica: Replica, effects: Effects): void {
    if (this.#out && isIsolating(replica.state)) effects.agents.push({ type: 'cancel-power-check' });
    if (!this.#out && !this.#isPausing && this.#next(replica)) this.#pause(effects);
  }

  /** Takes a timer; false where it is none of this duty's. */
  takeTimer(id: string, replica: Replica, effects: Effects): boolean {
    if (id !== TIMER) return false;
    this.#isPausing = false;
    this.#ask(replica, effects);
    return true;
  }

  /** Takes the answer to the question that is out. The others are told only what changes something. */
  take({ word }: Extract<InputBody, { type: 'power-checked' }>, replica: Replica, effects: Effects): void {
    const out = this.#out;
    this.#out = null;
    const { epoch, state } = replica;
    const question = this.#questions(replica).find(({ device, target }) => keyOf(device, target) === out?.key);
    if (!out || !question || groundOf(epoch, question) !== out.ground) return this.tend(replica, effects);
    if (word === 'off' && this.#due.get(out.key) !== out.ground) {
      this.#due.set(out.key, out.ground);
      return this.#pause(effects);
    }
    this.#due.delete(out.key);
    const { device, target, uses } = question;
    const isDisproved = state.devices[device]?.callsOff?.includes(target) ?? false;
    const isNews = word === 'off' ? !isDisproved : uses.some((use) => isInDoubt(state.devices[use.device], target));
    if (word !== null && isNews) effects.send.push({ type: 'power-checked', epoch, device, target, word });
    // Without an answer the question may have had to give way to one that matters.
    if (word === null) this.tend(replica, effects);
    else if (!this.#isPausing) this.#ask(replica, effects);
  }

  #pause(effects: Effects): void {
    this.#isPausing = true;
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: PAUSE_MS });
  }

  #ask(replica: Replica, effects: Effects): void {
    const question = this.#out ? undefined : this.#next(replica);
    if (!question) return;
    const { device, target, uses } = question;
    this.#out = { key: keyOf(device, target), ground: groundOf(replica.epoch, question) };
    effects.agents.push({ type: 'check-power', target, uses });
  }

  #next(replica: Replica): Question | undefined {
    if (this.#due.size === 0 || isIsolating(replica.state)) return undefined;
    return this.#questions(replica).find(({ device, target }) => this.#due.has(keyOf(device, target)));
  }

  /** All that are this member's to put. */
  #questions({ configuration, state, inStep }: Replica): readonly Question[] {
    if (!configuration || !inStep) return [];
    const members = membersByRank(state).map(({ name }) => name);
    return members
      .filter((target) => members.find((name) => name !== target) === this.#self)
      .flatMap((target) => questionsAbout(configuration, target));
  }
}

const questionsAbout = (configuration: ClusterConfiguration, target: string): readonly Question[] =>
  powerLevels(configuration, target).map(({ device, level }) => ({
    device,
    target,
    uses: level.map((each) => useOf(configuration, each, target)),
  }));
