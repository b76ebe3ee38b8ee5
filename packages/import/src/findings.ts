/** The possible outcomes of importing one part of a Pacemaker configuration. */

/**
 * - `taken`: imported unchanged.
 * - `changed`: expressed differently, unnecessary or without effect; the reason says which.
 * - `blocking`: not supported by Nyx, and the cluster would behave differently without it.
 */
export type Fate = 'taken' | 'changed' | 'blocking';

export interface Judgement {
  readonly verdict: Fate;
  /** The explanation, as a complete clause. Empty if the item is imported unchanged. */
  readonly reason: string;
  /** Set on a change that the operator must act on or accept. The short report omits the other changes. */
  readonly needsDecision?: true;
}

export const TAKEN: Judgement = { verdict: 'taken', reason: '' };
export const changed = (reason: string): Judgement => ({ verdict: 'changed', reason });
export const toDecide = (reason: string): Judgement => ({ ...changed(reason), needsDecision: true });
export const blocking = (reason: string): Judgement => ({ verdict: 'blocking', reason });

/**
 * The verdicts reached during conversion, keyed by element ID, `option NAME`, `corosync PATH` or `corosync line N`. A
 * blocking verdict is final, so that a later verdict for the same element cannot hide it.
 */
export class Decisions extends Map<string, Judgement> {
  override set(subject: string, judgement: Judgement): this {
    return this.get(subject)?.verdict === 'blocking' ? this : super.set(subject, judgement);
  }
}
