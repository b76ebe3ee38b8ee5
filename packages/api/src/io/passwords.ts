/**
 * Passwords as they are kept: digests by Argon2id, written as PHC strings, so that each says how it was made.
 *
 * A digest takes 19 MiB and some 20 ms of a processor. They are made beside the thread that decides, two at a time, and whoever would have
 * to wait for long to sign in is sent away: so no number of sign-ins keeps the manager from its work.
 */
import { argon2, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import { NyxError, type Random } from '@nyx/foundation';

const digest = promisify(argon2);

const COST = { memory: 19_456, passes: 2, parallelism: 1 } as const;
const SALT_BYTES = 16;
const DIGEST_BYTES = 32;
const AT_ONCE_MAX = 2;
const WAITING_MAX = 16;

const FORM = /^\$argon2id\$v=19\$m=(\d+),t=(\d+),p=(\d+)\$([A-Za-z0-9+/]+)\$([A-Za-z0-9+/]+)$/;

/** One character may be typed in several ways, and keyboards differ in that. */
const bytesOf = (password: string): Buffer => Buffer.from(password.normalize('NFC'), 'utf8');

const withoutPadding = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64').replace(/=+$/, '');

const phcOf = (salt: Uint8Array, made: Uint8Array): string =>
  `$argon2id$v=19$m=${COST.memory},t=${COST.passes},p=${COST.parallelism}$${withoutPadding(salt)}$${withoutPadding(made)}`;

/** What is compared with where there is no such user, so that this takes as long. */
const NOBODY = phcOf(Buffer.alloc(SALT_BYTES), Buffer.alloc(DIGEST_BYTES));

export class Passwords {
  readonly #random: Random;
  #running = 0;
  readonly #waiting: (() => void)[] = [];

  constructor(random: Random) {
    this.#random = random;
  }

  /** The digest to be kept, with a salt of its own. It is never refused: guessers must not keep a password from being changed. */
  digestOf(password: string): Promise<string> {
    const salt = this.#random.bytes(SALT_BYTES);
    return this.#inTurn(async () => {
      const made = await digest('argon2id', {
        ...COST,
        message: bytesOf(password),
        nonce: salt,
        tagLength: DIGEST_BYTES,
      });
      return phcOf(salt, made);
    });
  }

  /** Whether `kept` is a digest of the password. Takes as long where it is null, and is false then. Rejects with `NYX_API_SIGN_IN_BUSY` where too many wait. */
  async matches(password: string, kept: string | null): Promise<boolean> {
    if (this.#waiting.length >= WAITING_MAX) {
      const detail = 'Too many people sign in at this moment.';
      throw new NyxError('NYX_API_SIGN_IN_BUSY', detail, { data: { retryAfterS: 1 } });
    }
    const [, memory, passes, parallelism, salt = '', wanted = ''] = FORM.exec(kept ?? NOBODY) ?? [];
    const expected = Buffer.from(wanted, 'base64');
    return this.#inTurn(async () => {
      const made = await digest('argon2id', {
        message: bytesOf(password),
        nonce: Buffer.from(salt, 'base64'),
        memory: Number(memory),
        passes: Number(passes),
        parallelism: Number(parallelism),
        tagLength: expected.length,
      });
      return timingSafeEqual(made, expected) && kept !== null;
    });
  }

  async #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#running < AT_ONCE_MAX) this.#running += 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await work();
    } finally {
      const next = this.#waiting.shift();
      if (next) next();
      else this.#running -= 1;
    }
  }
}
