/**
 * Chooses the form in which a write names the version that it replaces. Some S3 stores refuse every `If-Match` whose ETag has
 * the standard quotes. Another store might ignore one without them, so that form is used only after it has passed the proof.
 */
import { isNyxError } from '@nyx/foundation';
import { hasRefusedAll, type Pace } from './proof.ts';
import type { ConditionForm } from './store.ts';

export class ConditionForms {
  readonly #forms: readonly ConditionForm[];
  readonly #prove: (form: ConditionForm, scratchKey: string, pace: Pace) => Promise<void>;
  readonly #pace: Pace = { isNeeded: false };
  #proved: ConditionForm | null = null;
  #trial: Promise<void> | null = null;

  constructor(
    forms: readonly ConditionForm[],
    prove: (form: ConditionForm, scratchKey: string, pace: Pace) => Promise<void>,
  ) {
    this.#forms = forms;
    this.#prove = prove;
  }

  get current(): ConditionForm {
    return this.#proved ?? 'standard';
  }

  /** Proves the current form or, if the store refuses every write in that form, the other. Rejects as a proof does. */
  async choose(scratchKey: string): Promise<void> {
    const { current } = this;
    const other = this.#forms.find((form) => form !== current);
    try {
      await this.#adopt(current, scratchKey);
    } catch (error) {
      if (!other || !hasRefusedAll(error)) throw error;
      await this.#adopt(other, scratchKey);
    }
  }

  /**
   * Call this when the store has refused `form` with the current version of `key`. That happens to a new client, which must
   * write before its first proof. Resolves to whether another form is proved now.
   */
  async replace(form: ConditionForm, key: string): Promise<boolean> {
    const other = this.#forms.find((each) => each !== form);
    if (other && this.current === form) {
      this.#trial ??= this.#adopt(other, `${key}_form`).finally(() => {
        this.#trial = null;
      });
      await this.#trial;
    }
    return this.current !== form;
  }

  async #adopt(form: ConditionForm, scratchKey: string): Promise<void> {
    try {
      await this.#prove(form, scratchKey, this.#pace);
      this.#proved = form;
    } catch (error) {
      if (this.#proved === form && isNyxError(error) && error.code === 'NYX_WITNESS_UNSAFE') this.#proved = null;
      throw error;
    }
  }
}
