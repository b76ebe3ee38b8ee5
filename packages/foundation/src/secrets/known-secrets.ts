/**
 * Finds known secrets in text, also where they are escaped, encoded, truncated or split into lines.
 *
 * It does not build a regular expression from them: that is slow for a key file, and for a large secret it fails with an
 * error that quotes every secret.
 */

/** Replacing a shorter value everywhere would destroy the text. It is redacted only next to its parameter name. */
const SECRET_LENGTH_MIN = 4;
/** Agent output and error messages are truncated and wrapped, so a secret is recognized by fragments of this length. */
const FRAGMENT_LENGTH = 12;
/** To save memory, the fragments of a longer secret do not overlap. */
const OVERLAP_LENGTH_MAX = 1024;

export interface SecretMatch {
  readonly start: number;
  readonly value: string;
}

const escaped = (text: string): string => JSON.stringify(text).slice(1, -1);

/** Returns the encodings at each position in a longer text, without the characters that depend on the neighbors. */
function base64Forms(secret: string): readonly string[] {
  const bytes = Buffer.from(secret);
  const embedded = [0, 1, 2].map((offset) =>
    Buffer.concat([Buffer.alloc(offset), bytes])
      .toString('base64')
      .slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3)),
  );
  return [bytes.toString('base64').replace(/=+$/, ''), ...embedded];
}

/** Returns the ways in which a program or a shell trace prints a value, before and after the log escapes it. */
function formsOf(secret: string): ReadonlySet<string> {
  const printed = [secret, escaped(secret), secret.replaceAll("'", "'\\''")];
  return new Set([
    ...printed,
    ...printed.map(escaped),
    encodeURIComponent(secret.toWellFormed()),
    ...base64Forms(secret),
  ]);
}

export class KnownSecrets {
  /** The fragments, by their first {@link SECRET_LENGTH_MIN} characters. */
  readonly #fragments = new Map<string, Set<string>>();

  add(secret: string): void {
    for (const line of secret.split('\n').map((each) => each.trim())) {
      if (line.length < SECRET_LENGTH_MIN) continue;
      for (const form of formsOf(line)) {
        this.#addFragment(form);
        // The host of a webhook may be a node or the service address, which must stay readable elsewhere.
        const own = form.replace(/^https?(:\/\/[^/@]*|%3A%2F%2F[\w.-]*)/, '');
        if (own.length < FRAGMENT_LENGTH) continue;
        const step = own.length > OVERLAP_LENGTH_MAX ? FRAGMENT_LENGTH : 1;
        for (let end = own.length; end >= FRAGMENT_LENGTH; end -= step) {
          this.#addFragment(own.slice(end - FRAGMENT_LENGTH, end));
        }
      }
    }
  }

  /** Returns all occurrences, which can overlap. */
  findIn(text: string): readonly SecretMatch[] {
    const found: SecretMatch[] = [];
    for (let start = 0; start + SECRET_LENGTH_MIN <= text.length; start += 1) {
      for (const value of this.#fragments.get(text.slice(start, start + SECRET_LENGTH_MIN)) ?? []) {
        if (text.startsWith(value, start)) found.push({ start, value });
      }
    }
    return found;
  }

  #addFragment(fragment: string): void {
    const head = fragment.slice(0, SECRET_LENGTH_MIN);
    this.#fragments.set(head, (this.#fragments.get(head) ?? new Set<string>()).add(fragment));
  }
}

/** Replaces the matches with `placeholder`. Matches that overlap or touch become one placeholder. */
export function replaceMatches(text: string, matches: readonly SecretMatch[], placeholder: string): string {
  let [result, end] = ['', 0];
  for (const { start, value } of matches.toSorted((one, other) => one.start - other.start)) {
    if (start > end || end === 0) result += text.slice(end, start) + placeholder;
    end = Math.max(end, start + value.length);
  }
  return result + text.slice(end);
}
