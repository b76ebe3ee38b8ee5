/**
 * Hashes and verifies passwords with Argon2id. Hashes are stored as PHC strings, which include their parameters.
 *
 * One hash takes 19 MiB and about 20 ms of CPU time. Hashing runs off the main thread, two at a time, and sign-ins are
 * rejected when too many are queued, so a flood of sign-ins cannot stall the manager.
 */
import { argon2, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import { NyxError, type Random, t } from '@nyx/foundation';

const digest = promisify(argon2);

const COST = { memory: 19_456, passes: 2, parallelism: 1 } as const;
const SALT_BYTES = 16;
const DIGEST_BYTES = 32;
const AT_ONCE_MAX = 2;
const WAITING_MAX = 16;

const FORM = /^\$argon2id\$v=19\$m=(\d+),t=(\d+),p=(\d+)\$([A-Za-z0-9+/]+)\$([A-Za-z0-9+/]+)$/;

/** Normalizes the password to NFC, because different keyboards can encode the same character differently. */
const bytesOf = (password: string): Buffer => Buffer.from(password.normalize('NFC'), 'utf8');

const withoutPadding = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64').replace(/=+$/, '');

const phcOf = (salt: Uint8Array, made: Uint8Array): string =>
  `$argon2id$v=19$m=${COST.memory},t=${COST.passes},p=${COST.parallelism}$${withoutPadding(salt)}$${withoutPadding(made)}`;

/** A dummy hash that is checked for unknown users, so that the response time does not reveal whether a user exists. */
const DUMMY_HASH = phcOf(Buffer.alloc(SALT_BYTES), Buffer.alloc(DIGEST_BYTES));

export class Passwords {
  readonly #random: Random;
  #running = 0;
  readonly #waiting: (() => void)[] = [];

  constructor(random: Random) {
    this.#random = random;
  }

  /**
   * Returns a salted hash of the password. It is never rejected for load, so that attackers cannot block a password
   * change.
   */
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

  /**
   * True if the password matches the stored hash `kept`. If `kept` is null, takes the same time and returns false.
   * Rejects with `NYX_API_SIGN_IN_BUSY` if too many checks are queued.
   */
  async matches(password: string, kept: string | null): Promise<boolean> {
    if (this.#waiting.length >= WAITING_MAX) {
      const detail = t`Too many sign-in attempts are in progress.`;
      throw new NyxError('NYX_API_SIGN_IN_BUSY', detail, { data: { retryAfterS: 1 } });
    }
    const [, memory, passes, parallelism, salt = '', wanted = ''] = FORM.exec(kept ?? DUMMY_HASH) ?? [];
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
