/** An invalid command line. Reported on stderr with exit code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
  /** A suggestion, such as the correct spelling. If `null`, the user is pointed to the help. */
  readonly offer: string | null;

  constructor(message: string, offer: string | null = null) {
    super(message);
    this.offer = offer;
  }
}
