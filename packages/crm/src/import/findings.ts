/** What becomes of the parts of a Pacemaker cluster's configuration. */

/**
 * - `taken`: Nyx has the same.
 * - `changed`: it is said otherwise, is not needed, or has no effect; the reason tells which.
 * - `blocking`: Nyx cannot do it, and the cluster would be another one without it.
 */
export type Fate = 'taken' | 'changed' | 'blocking';

export interface Judgement {
  readonly verdict: Fate;
  /** Why, as a whole clause; empty for what is taken over as it is. */
  readonly reason: string;
}

export const TAKEN: Judgement = { verdict: 'taken', reason: '' };
export const changed = (reason: string): Judgement => ({ verdict: 'changed', reason });
export const blocking = (reason: string): Judgement => ({ verdict: 'blocking', reason });

/**
 * Judgements that the conversion has made, by what they are about: the id of an element, `option NAME`, `corosync PATH` or `corosync line N`.
 * A blocking judgement is final, so that a later remark about the same element cannot hide it.
 */
export class Decisions extends Map<string, Judgement> {
  override set(subject: string, judgement: Judgement): this {
    return this.get(subject)?.verdict === 'blocking' ? this : super.set(subject, judgement);
  }
}
