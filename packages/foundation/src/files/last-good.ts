/** Keeps what was last read from a file, for the time when its disk fails or hangs. */
import { within } from '../within.ts';

/** How long a read may take before the kept value is used. It is short, because it can delay fencing. */
const READ_WAIT_MS = 200;
/** With these errors, a working file system reports what an operator has done to the path. */
const ANSWERS = ['ENOENT', 'ENOTDIR', 'EISDIR', 'EACCES', 'ELOOP'];

/** True if a system call failed in a way that says nothing about the file, such as `EIO` or `EMFILE`. Follows `cause`. */
export function isReadFault(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { syscall, code = '' } = error as NodeJS.ErrnoException;
  return syscall === undefined ? isReadFault(error.cause) : !ANSWERS.includes(code);
}

export class LastGood<Value> {
  readonly #read: () => Promise<Value>;
  #kept: { readonly value: Value } | null;
  #reading: { readonly result: Promise<Value>; readonly waited: Promise<unknown> } | null = null;

  /** `known` is the file's value, if the caller has just written it. */
  constructor(read: () => Promise<Value>, known?: Value) {
    this.#read = read;
    this.#kept = known === undefined ? null : { value: known };
  }

  get hasValue(): boolean {
    return this.#kept !== null;
  }

  /**
   * Reads the file. Returns the kept value, if there is one, after a {@link isReadFault read fault} or once the read is
   * 200 ms old. Any other error discards that value, and is thrown. Callers share a read, so a hung disk occupies one
   * thread of the pool and delays only the first of them.
   */
  async get(): Promise<Value> {
    if (this.#reading === null) {
      const result = this.#refresh().finally(() => (this.#reading = null));
      this.#reading = { result, waited: within(result, READ_WAIT_MS) };
    }
    const { result, waited } = this.#reading;
    await waited;
    return this.#kept ? this.#kept.value : result;
  }

  async #refresh(): Promise<Value> {
    try {
      this.#kept = { value: await this.#read() };
      return this.#kept.value;
    } catch (error) {
      if (!isReadFault(error)) this.#kept = null;
      throw error;
    }
  }
}
