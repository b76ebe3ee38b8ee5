/** One entry of the error catalog. */

export interface ErrorDescription {
  /** What the error means, in one sentence. */
  readonly meaning: string;
  /** How to fix the error, in one sentence. */
  readonly remedy: string;
}
