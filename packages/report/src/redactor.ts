/**
 * Removes secrets from the content of a report, in two ways. Known values are replaced wherever they occur, because an
 * agent can print its parameters in any form. Text that looks like a secret is replaced too, because a log can be
 * older than every stored configuration, and a node does not know the tokens that it has issued.
 */
import { isPair, isScalar, parseDocument, visit } from 'yaml';

const REDACTED = 'REDACTED';
/** Replacing a shorter value everywhere would destroy the text. It is redacted only next to its parameter name. */
const SECRET_LENGTH_MIN = 4;
/** Agent output and error messages are truncated, so the start or the end of a secret can occur alone. */
const FRAGMENT_LENGTH = { min: 12, max: 128 };

const SECRET_NAME =
  /passw|passphrase|pwd|secret|token|community|credential|webhook|authorization|[\w-]key$|pass$|[_-]pw$|(^|[_-])auth$/i;
const HARMLESS_NAME = /(file|path|dir|script|timeout|interval|received)$|^token-/i;
const isSecretName = (name: string): boolean => SECRET_NAME.test(name) && !HARMLESS_NAME.test(name);

/** Matches the name in `name=value`, `"name": value` and `--name value`, and captures the value without consuming it. */
const ASSIGNMENT =
  /(?<![\w-])(?:([\w-]{1,64})(?:=|\\?["']: ?)|--([\w-]{1,64}) +|([\w-]{0,64}passw(?:or)?d): )(?=(\\"[^"\n]*"|"[^"\n]*"|'[^'\n]*'|[^\s"\\]{1,1024}))/gi;
const URL_PASSWORD = /(?<=:\/\/[^\s/:@]{0,128}:)[^\s/]+(?=@)/g;

const SECRET_FORMS: readonly RegExp[] = [
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
  // Only the end of an agent's output is kept, so a key can lack its first line.
  /(?<![\w+/=\\\n])[\w+/=\\\n]+-----END [A-Z ]*PRIVATE KEY-----/g,
  // API tokens, invitations and sessions.
  /nyx[is]?_[\w.-]{32,}/g,
  /\$(?:argon2\w+|2[aby]|[156y])\$[\w$=,+/.-]+/g,
  // Cluster keys, and digests, with which a reader could test guesses of a redacted password.
  /[0-9a-f]{64}/g,
  /(?<=Bearer |Authorization: Basic )[\w.~+/=-]+/g,
  URL_PASSWORD,
  // A configuration error quotes its source line.
  /(?<= {2}\d{1,6} \| ).+/g,
];
/** The path of a webhook URL is its secret. */
const URL_PATH = /(https?:\/\/[^\s/?"'\\]+[/?])[^\s"'\\]+/g;

/** Returns the values that are assigned to the name of a secret, with their offsets. */
const assignedSecrets = (text: string) =>
  [...text.matchAll(ASSIGNMENT)]
    .filter(([, assigned, option, label]) => isSecretName(assigned ?? option ?? label ?? ''))
    .map((match) => ({ start: match.index + match[0].length, value: match[4] ?? '' }));

/** True if the configuration value at `path` is a secret. `{ secret: NAME }` only names one. */
function isSecretAt(path: readonly string[]): boolean {
  const name = path.at(-1) ?? '';
  if (name === 'secret') return path.at(-2) === 'parameters' || path.at(-3) === 'parameters-on';
  return isSecretName(name);
}

function parseYaml(text: string) {
  // The failsafe schema keeps a password such as 0123 as it was written.
  const document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false, logLevel: 'error' });
  // The parser's message would quote the text.
  if (document.errors.length > 0) throw new Error('the file is not valid YAML, so its secrets cannot be redacted');
  return document;
}

/** Returns a copy of JSON data in which `change` has replaced every string. */
export function mapStrings<Data>(data: Data, change: (text: string, path: readonly string[]) => string): Data {
  const copy = (value: unknown, path: readonly string[]): unknown => {
    if (typeof value === 'string') return change(value, path);
    if (Array.isArray(value)) return value.map((each) => copy(each, path));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, copy(each, [...path, key])]));
  };
  return copy(data, []) as Data;
}

export class Redactor {
  readonly #known = new Set<string>();
  #pattern: RegExp | null = null;

  /** Adds a value to redact, also where it is escaped, encoded, truncated or split into lines. */
  addSecret(secret: string): void {
    this.#pattern = null;
    for (const line of secret.split('\n').map((each) => each.trim())) {
      if (line.length < SECRET_LENGTH_MIN || this.#known.has(line)) continue;
      const base64 = Buffer.from(line).toString('base64').replace(/=+$/, '');
      for (const form of [line, JSON.stringify(line).slice(1, -1), encodeURIComponent(line.toWellFormed()), base64])
        this.#known.add(form);
      const own = line.replace(/^https?:\/\/[^/]*/, '');
      for (let length = FRAGMENT_LENGTH.min; length <= Math.min(own.length, FRAGMENT_LENGTH.max); length += 1) {
        this.#known.add(own.slice(0, length)).add(own.slice(-length));
      }
    }
  }

  /** Adds the secrets that are written in a configuration. Throws if the text is not YAML. */
  addConfiguration(text: string): void {
    mapStrings<unknown>(parseYaml(text).toJS(), (value, path) => {
      if (isSecretAt(path)) this.addSecret(value);
      for (const inner of assignedSecrets(value)) this.addSecret(inner.value.replace(/^["']|["']$|[,;].*/g, ''));
      for (const [password] of value.matchAll(URL_PASSWORD)) this.addSecret(password);
      return value;
    });
  }

  text(text: string): string {
    // All matches are found in the original text, because one replacement could hide a part of another secret.
    this.#pattern ??= new RegExp(
      [...this.#known]
        .sort((one, other) => other.length - one.length)
        .map((secret) => secret.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
        .join('|') || '(?!)',
      'g',
    );
    const found = [
      ...assignedSecrets(text),
      ...[...text.matchAll(URL_PATH)].map(({ 0: url, 1: origin = '', index }) => ({
        start: index + origin.length,
        value: url.slice(origin.length),
      })),
      ...[this.#pattern, ...SECRET_FORMS].flatMap((form) =>
        [...text.matchAll(form)].map(({ 0: value, index }) => ({ start: index, value })),
      ),
    ];
    let [result, end] = ['', 0];
    for (const { start, value } of found.sort((one, other) => one.start - other.start)) {
      if (start >= end) result += text.slice(end, start) + REDACTED;
      end = Math.max(end, start + value.length);
    }
    return result + text.slice(end);
  }

  /** Redacts a string that has this path of keys in a document. */
  field(text: string, path: readonly string[]): string {
    return isSecretAt(path) ? REDACTED : this.text(text);
  }

  /** Redacts every string in JSON data. Timestamps are kept, even if a password is a year. */
  data<Data>(data: Data): Data {
    return mapStrings(data, (text, path) => (path.at(-1) === 'at' ? text : this.field(text, path)));
  }

  /** Redacts a configuration, and removes its comments, which can hold old passwords. Throws if it is not YAML. */
  configuration(text: string): string {
    const document = parseYaml(text);
    const noComments = { comment: null, commentBefore: null };
    Object.assign(document, noComments);
    visit(document, {
      Node: (place, node, ancestors) => {
        Object.assign(node, noComments);
        if (!isScalar(node) || place === 'key' || typeof node.value !== 'string') return;
        const path = ancestors.flatMap((each) => (isPair(each) ? [String(each.key)] : []));
        node.value = this.field(node.value, path);
      },
    });
    return document.toString({ lineWidth: 0 });
  }
}
