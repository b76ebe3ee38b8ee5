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
 * A status of `on`, a missing reply and a late reply prove nothing.
 */

import { levelDefect, powerLevels, useOf } from '@nyx/config';
import type { Effects, InputOf } from '../../effects.ts';
import { type ClusterState, type ConfiguredState, findNode } from '../../replicated/state/cluster-state.ts';
import { fencingOf, mayBePoweringOn } from '../../replicated/state/fencing-operation.ts';
import { settlingMs } from './delay.ts';

/** The longest time that a device gets to reply. After that, the query can be repeated. */
const QUERY_TIMEOUT_MS = 10_000;

/** The inputs of a power status query. */
export interface PowerView extends ConfiguredState {
  readonly nowMs: number;
}

export type PowerStatusReply = InputOf<'power-known'>;

/** The incarnation that was found powered off, and the first device of the level that reported it. */
export interface PowerProof {
  readonly incarnation: number;
  readonly device: string;
  /** The duration of the query. */
  readonly tookMs: number;
}

interface PendingQuery {
  readonly number: number;
  readonly incarnation: number;
  readonly askedMs: number;
}

export class PowerStatusHandler {
  /** The pending query for each target. */
  readonly #queries = new Map<string, PendingQuery>();
  readonly #proofs = new Map<string, PowerProof>();
  /** When this node first saw the unsettled power-on of each target. */
  readonly #poweringOnSinceMs = new Map<string, number>();
  #count = 0;

  /** Queries the power status of the target's current incarnation, unless such a query is pending. */
  ask({ state, configuration, nowMs }: PowerView, target: string, effects: Effects): void {
    const incarnation = findNode(state, target)?.incarnation ?? null;
    if (incarnation === null || this.#queries.get(target)?.incarnation === incarnation) return;
    if (this.#mayPowerOn({ state, configuration, nowMs }, target)) return;
    const levels = powerLevels(configuration, target).flatMap(({ device, level }) => {
      if ((state.devices[device]?.distrustReason ?? null) !== null) return [];
      if (level[0] && levelDefect(configuration, level[0])) return [];
      const uses = level.map((each) => useOf(configuration, each, target));
      return [{ device, uses: uses.map((use) => ({ ...use, timeoutMs: Math.min(use.timeoutMs, QUERY_TIMEOUT_MS) })) }];
    });
    if (levels.length === 0) return;
    this.#count += 1;
    this.#queries.set(target, { number: this.#count, incarnation, askedMs: nowMs });
    const addresses = configuration.nodes.find(({ name }) => name === target)?.links ?? [];
    effects.agents.push({ type: 'ask-power', question: this.#count, target, addresses, levels });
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
    return nowMs - sinceMs < settlingMs(configuration, operation.unsettled ?? { ...operation, hasAgentEnded: false });
  }

  /** Handles a reply. Returns false if it does not belong to the pending query. */
  take({ question, target, offBy, aliveMsAgo }: PowerStatusReply, nowMs: number): boolean {
    const asked = this.#queries.get(target);
    if (asked?.number !== question) return false;
    this.#queries.delete(target);
    const wasSilent = aliveMsAgo !== null && nowMs - aliveMsAgo < asked.askedMs;
    if (offBy === null || !wasSilent) return true;
    this.#proofs.set(target, { incarnation: asked.incarnation, device: offBy, tookMs: nowMs - asked.askedMs });
    return true;
  }

  /** When the pending query began, or `null` if there is none. */
  askedMs(target: string): number | null {
    return this.#queries.get(target)?.askedMs ?? null;
  }

  /** The proof that the target's current incarnation is powered off, or `null`. */
  proofOf(state: ClusterState, target: string): PowerProof | null {
    const proof = this.#proofs.get(target);
    return proof && proof.incarnation === findNode(state, target)?.incarnation ? proof : null;
  }

  /** Discards the target's proof and pending query, for example because it has responded again. */
  forget(target: string): void {
    this.#proofs.delete(target);
    this.#queries.delete(target);
  }
}
