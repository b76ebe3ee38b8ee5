/** Decides when this node's watchdog is armed (rule 4). The ring feeds it, and keeps it armed while no manager runs. */

import { mayRunExclusive } from '../../health/exclusive.ts';
import type { ArmedWatchdog, NodeReport } from '../../replicated/messages/witness-messages.ts';
import { mustResetItself } from '../../replicated/rules/self-reset.ts';
import { findNode, isNodeOnline } from '../../replicated/state/cluster-state.ts';
import { failoverTestOf } from '../../replicated/state/fencing-operation.ts';
import { mayTakeOver } from '../../replicated/state/overrides.ts';
import { dependsOnWitness, isSame, promiseOf, usesWitness } from '../../replicated/state/witness-terms.ts';
import type { Member } from './member.ts';
import { pause, type Steps, until } from './procedure.ts';

type Settings = ArmedWatchdog['settings'];

/** `unagreed`: the members of this epoch have not agreed yet. `contending`: the peer is absent and this node has not won. */
export type Situation = 'unagreed' | 'together' | 'contending' | 'alone';

const RETRY_MS = { arm: 5000, disarm: 200, reset: 1000 } as const;

export class WatchdogControl {
  /** True once this node has been told to shut down. It gets no more operations. */
  isLeaving = false;
  readonly #member: Member;
  readonly #situation: () => Situation;
  /** `unknown` while a request is pending, and at first, because an earlier manager may have armed the watchdog. */
  #device: ArmedWatchdog | 'disarmed' | 'unknown' = 'unknown';
  #error: string | null = null;

  constructor(member: Member, situation: () => Situation) {
    this.#member = member;
    this.#situation = situation;
  }

  get isDisarmed(): boolean {
    return this.#device === 'disarmed';
  }

  /** This node's report, or `null` while the first one of an epoch waits for the result of arming. */
  report(isFirst: boolean): Omit<NodeReport, 'witness'> | null {
    const offered = this.#offered();
    const armed = typeof this.#device === 'string' ? null : this.#device;
    // A later report must not wait, because the peer may still rely on the watchdog in the previous one.
    if (isFirst && offered && !armed && this.#error === null) return null;
    const isWithdrawn = armed !== null && !isSame(armed.settings, offered);
    return {
      watchdog: armed,
      ...(isWithdrawn && { isWithdrawn }),
      watchdogError: offered && this.#error,
      isDeparting: this.#isDeparting,
    };
  }

  /** Makes the device follow the terms, for as long as the manager runs. */
  *run(): Steps {
    const current = () => (typeof this.#device === 'string' ? this.#device : this.#device.settings);
    for (;;) {
      yield until(() => this.#wanted() !== 'unchanged' && !isSame(this.#wanted(), current()));
      const wanted = this.#wanted();
      if (wanted === 'reset') {
        yield* this.#reset();
        continue;
      }
      // The ring refuses other settings while it is armed.
      const mustDisarm = typeof wanted === 'string' || (!this.isDisarmed && this.#promise === null);
      const request = mustDisarm ? ({ kind: 'disarm' } as const) : ({ kind: 'arm', settings: wanted } as const);
      this.#device = 'unknown';
      const answer = yield request;
      if (answer.kind === 'failed') {
        this.#error = answer.reason;
        yield pause(RETRY_MS[request.kind], () => !isSame(this.#wanted(), wanted));
      } else {
        this.#device = answer.kind === 'armed' ? answer.watchdog : 'disarmed';
        if (isSame(current(), wanted)) this.#error = null;
      }
    }
  }

  /** Returns only if the watchdog fails to reset the host. The next report then withdraws it. */
  *#reset(): Steps {
    const isTest = failoverTestOf(this.#member.replica.state, this.#member.self.name) !== undefined;
    for (;;) {
      const answer = yield { kind: 'reset', isTest };
      if (answer.kind === 'failed') {
        this.#device = 'unknown';
        this.#error = answer.reason;
      }
      yield pause(RETRY_MS.reset);
      if (answer.kind === 'failed') return;
    }
  }

  get #promise(): ArmedWatchdog | null {
    return promiseOf(this.#member.replica.state, this.#member.self.name);
  }

  get #isDeparting(): boolean {
    const { replica, self, step } = this.#member;
    return this.isLeaving || (findNode(replica.state, self.name)?.backByMs ?? 0) > step().clusterMs;
  }

  /** The watchdog that this node is willing to promise. */
  #offered(): Settings | null {
    const { state, configuration } = this.#member.replica;
    if (!configuration?.witness || configuration.witness.isDisarmed || !usesWitness(state)) return null;
    const isHandingOver = this.#isDeparting || state.arbitration?.terms.departing;
    return isHandingOver || !mayTakeOver(state, configuration) ? null : configuration.witness.watchdog;
  }

  #wanted(): Settings | 'disarmed' | 'reset' | 'unchanged' {
    const situation = this.#situation();
    if (situation === 'unagreed') return 'unchanged';
    const { replica, self } = this.#member;
    // Only a fence device can give the peer this node's resources now.
    if (situation === 'contending' && !dependsOnWitness(replica.state, [self.name])) return 'disarmed';
    if (situation !== 'together') return this.#promise === null || this.#isIdle() ? 'disarmed' : 'unchanged';
    if (mustResetItself(replica.state, replica.configuration, self.name)) return 'reset';
    if (this.isLeaving && this.#isIdle()) return 'disarmed';
    return this.#promise?.settings ?? this.#offered() ?? 'disarmed';
  }

  #isIdle(): boolean {
    const { replica, self } = this.#member;
    const { state, configuration, inSync, integrity } = replica;
    if (!inSync || !configuration || integrity.fault !== null || !isNodeOnline(state, self.name)) return false;
    return !mayRunExclusive({ state, configuration }, self.name);
  }
}
