/**
 * Whether nodes that fell silent have power, by the word of their fence devices.
 *
 * A host without power runs nothing, so the word *off* is all that its isolation is to prove, and nobody has to switch it off once more: it may be in the
 * middle of a power cycle, and would stay off. The word counts
 *
 * - of every device of a level, as of an `off`, where all of them tell of the host's power;
 * - where the question was put after the last sign of life: an earlier one may have been answered before the node came back;
 * - for the start of the node that had fallen silent;
 * - unless an order to power the host on may still take effect.
 *
 * *On*, silence and a late answer prove nothing.
 */

import { type ClusterConfiguration, levelDefect, powerLevels, useOf } from '../../configuration/index.ts';
import type { Effects, InputBody } from '../effects.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import { fencingOf, mayBePoweringOn } from '../state/fencing-operation.ts';
import { settlingMs } from './delay.ts';

/** A device that has not answered by then is as good as silent: the question is put anew. */
const ANSWER_MS = 10_000;

/** What a question about a node rests on. */
export interface PowerView {
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration;
  readonly nowMs: number;
}

export type PowerAnswer = Extract<InputBody, { readonly type: 'power-known' }>;

/** The start of a node that had no power, and the first device of the level that said so. */
export interface PowerProof {
  readonly incarnation: number;
  readonly device: string;
  /** From the question to the answer. */
  readonly tookMs: number;
}

interface Question {
  readonly number: number;
  readonly incarnation: number;
  readonly askedMs: number;
}

export class PowerDuty {
  /** By target: the question that is out. Another one is put once it was answered. */
  readonly #questions = new Map<string, Question>();
  readonly #proofs = new Map<string, PowerProof>();
  /** When this node first saw the unsettled power-on of each target. */
  readonly #poweringOnSinceMs = new Map<string, number>();
  #count = 0;

  /** Asks whether the target's present start has power, unless that is being asked already. */
  ask({ state, configuration, nowMs }: PowerView, target: string, effects: Effects): void {
    const incarnation = findNode(state, target)?.incarnation ?? null;
    if (incarnation === null || this.#questions.get(target)?.incarnation === incarnation) return;
    if (this.#mayComeOn({ state, configuration, nowMs }, target)) return;
    const levels = powerLevels(configuration, target).flatMap(({ device, level }) => {
      if ((state.devices[device]?.disproof ?? null) !== null) return [];
      if (level[0] && levelDefect(configuration, level[0])) return [];
      const uses = level.map((each) => useOf(configuration, each, target));
      return [{ device, uses: uses.map((use) => ({ ...use, timeoutMs: Math.min(use.timeoutMs, ANSWER_MS) })) }];
    });
    if (levels.length === 0) return;
    this.#count += 1;
    this.#questions.set(target, { number: this.#count, incarnation, askedMs: nowMs });
    const addresses = configuration.nodes.find(({ name }) => name === target)?.links ?? [];
    effects.agents.push({ type: 'ask-power', question: this.#count, target, addresses, levels });
  }

  /**
   * Whether an order to power the target on may still take effect. The DC settles such an order, but a last survivor
   * that has rebooted has no DC yet, so the time is also counted here.
   */
  #mayComeOn({ state, configuration, nowMs }: PowerView, target: string): boolean {
    const operation = fencingOf(state, target);
    if (!operation || !mayBePoweringOn(state, target)) {
      this.#poweringOnSinceMs.delete(target);
      return false;
    }
    const sinceMs = this.#poweringOnSinceMs.get(target) ?? nowMs;
    this.#poweringOnSinceMs.set(target, sinceMs);
    return nowMs - sinceMs < settlingMs(configuration, operation.unsettled ?? { ...operation, hasAgentEnded: false });
  }

  /** Takes an answer; false where it is none to the question that is out. */
  take({ question, target, offBy, aliveMsAgo }: PowerAnswer, nowMs: number): boolean {
    const asked = this.#questions.get(target);
    if (asked?.number !== question) return false;
    this.#questions.delete(target);
    const wasSilent = aliveMsAgo !== null && nowMs - aliveMsAgo < asked.askedMs;
    if (offBy === null || !wasSilent) return true;
    this.#proofs.set(target, { incarnation: asked.incarnation, device: offBy, tookMs: nowMs - asked.askedMs });
    return true;
  }

  /** When the question was put that is out, or `null`. */
  askedMs(target: string): number | null {
    return this.#questions.get(target)?.askedMs ?? null;
  }

  /** What shows that the target's present start is dead, or `null`. */
  proofOf(state: ClusterState, target: string): PowerProof | null {
    const proof = this.#proofs.get(target);
    return proof && proof.incarnation === findNode(state, target)?.incarnation ? proof : null;
  }

  /** The node shows that it lives: whatever was said before is void. */
  forget(target: string): void {
    this.#proofs.delete(target);
    this.#questions.delete(target);
  }
}
