/**
 * Queries fence devices for the power status of unreachable nodes.
 *
 * A host without power runs nothing, so a status of `off` counts as fencing. The host is not powered off again: it may
 * be in the middle of a power cycle, and would then stay off. The status counts only if:
 *
 * - every device of a level reports it, and all of them report the host's power;
 * - the query began after the node last responded, because an earlier reply may predate the node's return;
 * - the node's incarnation is still the one that was queried;
 * - no order to power the host on can still take effect.
 *
 * A status of `on`, a missing reply and a late reply prove nothing about the host. They show which fencing levels this
 * node can reach, so each level is queried on its own: a dead BMC must not hold up the queries to a PDU.
 */

import { levelDefect, powerLevels, useOf } from '@nyx/config';
import type { Effects, InputOf } from '../../effects.ts';
import { type ClusterState, type ConfiguredState, findNode } from '../../replicated/state/cluster-state.ts';
import { fencingOf, mayBePoweringOn } from '../../replicated/state/fencing-operation.ts';
import { checkMsOf, QUERY_WAIT_MAX_MS, settlingMs } from './delay.ts';

/** The longest time that a device gets to reply. After that, the query can be repeated. */
const QUERY_TIMEOUT_MS = 10_000;

/** The inputs of a power status query. */
export interface PowerView extends ConfiguredState {
  readonly nowMs: number;
}

export type PowerStatusReply = InputOf<'power-known'>;

/** What this node knows about one fencing level of an unreachable node. Times are on its monotonic clock. */
export interface LevelContact {
  /** When the pending query began, or `null` if there is none. */
  readonly askedMs: number | null;
  /** The outcome of the latest query that has ended, or `null` if none has. */
  readonly latest: { readonly hasAnswered: boolean; readonly tookMs: number } | null;
}

/** The incarnation that was found powered off, and the first device of the level that reported it. */
export interface PowerProof {
  readonly incarnation: number;
  readonly device: string;
  /** The duration of the query. */
  readonly tookMs: number;
}

/** What one reply of the level that begins with `device` shows. `contradicted`: it reports `off`, but the host responds. */
export interface PowerFinding {
  readonly device: string;
  readonly verdict: 'on' | 'off' | 'contradicted' | 'unknown';
}

/** The fields of the fencing step with which the node `by` reports a proof. */
export const foundOffStep = (
  { configuration }: ConfiguredState,
  by: string,
  { incarnation, device, tookMs }: PowerProof,
) => {
  const agent = configuration.fencing.devices.find(({ id }) => id === device)?.agent ?? null;
  return {
    step: 'succeeded',
    action: 'status',
    by,
    incarnation,
    device,
    agent,
    durationMs: tookMs,
    agentMs: tookMs,
  } as const;
};

interface LevelQueries extends LevelContact {
  /** Identifies the pending or latest query. */
  readonly number: number;
  readonly incarnation: number;
  /** False if the level was distrusted, or an order to power the host on could still take effect, when the query began. */
  readonly canProve: boolean;
}

export class PowerStatusHandler {
  /** The queries about each target, by the first device of the level. */
  readonly #queries = new Map<string, Map<string, LevelQueries>>();
  readonly #proofs = new Map<string, PowerProof>();
  /** When this node first saw the unsettled power-on of each target. */
  readonly #poweringOnSinceMs = new Map<string, number>();
  #count = 0;

  /**
   * Queries the power status of the target's current incarnation, on each level that has no such query pending. The reply
   * of a distrusted level is never a proof, but can show that the level was repaired.
   *
   * With `withinMs`, each query ends within that time. A level is left out if so short a timeout could rule it out unjustly.
   */
  ask(
    { state, configuration, nowMs }: PowerView,
    target: string,
    effects: Effects,
    { includesDistrusted = false, withinMs = Number.POSITIVE_INFINITY } = {},
  ): void {
    const incarnation = findNode(state, target)?.incarnation ?? null;
    if (incarnation === null) return;
    const levels = powerLevels(configuration, target);
    const canProve = !this.#mayPowerOn({ state, configuration, nowMs }, target);
    // A reply that can prove nothing still helps to choose among several levels.
    if (!canProve && levels.length < 2) return;
    const addresses = configuration.nodes.find(({ name }) => name === target)?.links ?? [];
    const queries = this.#queries.get(target) ?? new Map<string, LevelQueries>();
    this.#queries.set(target, queries);
    for (const { device, level } of levels) {
      const { askedMs, latest } = this.contactOf(state, target, device);
      const isTrusted = (state.devices[device]?.distrustReason ?? null) === null;
      if (askedMs !== null || !(isTrusted || includesDistrusted)) continue;
      if (level[0] && levelDefect(configuration, level[0])) continue;
      if (level[0] && withinMs < QUERY_WAIT_MAX_MS + checkMsOf({ state, configuration }, level[0])) continue;
      const uses = level.map((each) => ({
        ...useOf(configuration, each, target),
        timeoutMs: Math.min(each.timeoutMs, QUERY_TIMEOUT_MS, withinMs),
      }));
      this.#count += 1;
      queries.set(device, {
        number: this.#count,
        incarnation,
        canProve: canProve && isTrusted,
        askedMs: nowMs,
        latest,
      });
      effects.agents.push({ type: 'ask-power', question: this.#count, target, addresses, uses });
    }
  }

  /**
   * Whether an order to power the target on may still take effect. The DC settles such an order, but a last survivor
   * that has rebooted has no DC yet, so the time is also counted here.
   */
  #mayPowerOn({ state, configuration, nowMs }: PowerView, target: string): boolean {
    const operation = fencingOf(state, target);
    if (!operation || !mayBePoweringOn(state, target)) {
      this.#poweringOnSinceMs.delete(target);
      return false;
    }
    const sinceMs = this.#poweringOnSinceMs.get(target) ?? nowMs;
    this.#poweringOnSinceMs.set(target, sinceMs);
    return (
      nowMs - sinceMs <
      settlingMs({ state, configuration }, operation.unsettled ?? { ...operation, hasAgentEnded: false })
    );
  }

  /** Handles a reply. Returns `null` if it does not belong to a pending query. */
  take({ question, target, powerStatus, aliveMsAgo }: PowerStatusReply, nowMs: number): PowerFinding | null {
    const queries = this.#queries.get(target);
    const [device, asked] = [...(queries ?? [])].find(([, { number }]) => number === question) ?? [];
    if (!device || !asked || asked.askedMs === null) return null;
    const tookMs = nowMs - asked.askedMs;
    queries?.set(device, { ...asked, askedMs: null, latest: { hasAnswered: powerStatus !== null, tookMs } });
    const wasSilent = aliveMsAgo !== null && nowMs - aliveMsAgo < asked.askedMs;
    if (powerStatus !== 'off') return { device, verdict: powerStatus ?? 'unknown' };
    if (!wasSilent) return { device, verdict: aliveMsAgo === null ? 'unknown' : 'contradicted' };
    if (!asked.canProve) return { device, verdict: 'unknown' };
    this.#proofs.set(target, { incarnation: asked.incarnation, device, tookMs });
    return { device, verdict: 'off' };
  }

  /** The queries about the target's current incarnation to the level that begins with `device`. */
  contactOf(state: ClusterState, target: string, device: string): LevelContact {
    const queries = this.#queries.get(target)?.get(device);
    const isCurrent = queries && queries.incarnation === findNode(state, target)?.incarnation;
    return isCurrent ? queries : { askedMs: null, latest: null };
  }

  /** The proof that the target's current incarnation is powered off, or `null`. */
  proofOf(state: ClusterState, target: string): PowerProof | null {
    const proof = this.#proofs.get(target);
    return proof && proof.incarnation === findNode(state, target)?.incarnation ? proof : null;
  }

  /** Discards the target's proof and queries, for example because it has responded again. */
  forget(target: string): void {
    this.#proofs.delete(target);
    this.#queries.delete(target);
  }
}
