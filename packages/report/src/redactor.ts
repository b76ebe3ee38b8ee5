/**
 * Removes secrets from the content of a report, in two ways. Known values are replaced wherever they occur, because an
 * agent can print its parameters in any form. Text that looks like a secret is replaced too, because a log can be
 * older than every stored configuration, and a node does not know the tokens that it has issued.
 */
import { isSecretName, isSecretParameter } from '@nyx/foundation';
import { isPair, isScalar, parseDocument, visit } from 'yaml';
import { KnownSecrets, type SecretMatch } from './known-secrets.ts';

const REDACTED = 'REDACTED';

/** The ways to give a value a name. Each captures the name. */
const NAMINGS = [
  /([\w-]{1,64})(?:=| = |\\?["']: ?)/,
  /--([\w-]{1,64}) +/,
  // Messages use colons and quotes too, so only unambiguous names count in HTTP headers, YAML, SQL and drbd.conf.
  /([\w-]{0,64}(?:passw(?:or)?d|api[_-]?key|(?:access|auth|private|vault)[_-]token)): ?/,
  /(password|shared-secret) +(?=\\?["'])/,
];
const VALUE = /\\"[^"\n]*"|"[^"\n]*"|'[^'\n]*'|(?:[^\s"\\]|\\[^\sn"]){1,4096}/;
/** Does not consume the value, which can contain further assignments. */
const ASSIGNMENT = new RegExp(
  `(?<![\\w-])(?:${NAMINGS.map(({ source }) => source).join('|')})(?=(${VALUE.source}))`,
  'gi',
);

/** Credentials without a name, in URLs and on the command lines of common clients. */
const POSITIONAL_SECRETS: readonly RegExp[] = [
  /(?<=:\/\/[^\s/:@]{0,128}:)[^\s/]+(?=@)/g,
  /(?<=https?:\/\/)[^\s/:@]+(?=@)/g,
  /(?<=Bearer |Authorization: Basic )[\w.~+/=-]+/g,
  /(?<=\bcurl\b.{0,200} (?:-u|--user) [^\s:]{1,64}:)[^\s"']+/g,
  new RegExp(
    `(?<=\\b(?:(?:mysql|mariadb)(?:-?admin|-?dump)? (?:.{0,200} )?-p|ipmitool\\b.{0,200} -P |sshpass -p |redis-cli\\b.{0,200} -a ))(?:${VALUE.source})`,
    'g',
  ),
];

const SECRET_FORMS: readonly RegExp[] = [
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
  // Only the end of an agent's output is kept, so a key can lack its first line.
  /(?<![\w+/=\\\n])[\w+/=\\\n]+-----END [A-Z ]*PRIVATE KEY-----/g,
  // API tokens, invitations and sessions.
  /nyx[is]?_[\w.-]{32,}/g,
  /\$(?:argon2\w+|2[aby]|[156y])\$[\w$=,+/.-]+/g,
  // Cluster keys, and digests, with which a reader could test guesses of a redacted password.
  /[0-9a-f]{64}/g,
  // A configuration error quotes its source line.
  /(?<= {2}\d{1,6} \| ).+/g,
];
/** The path of a webhook URL is its secret. */
const URL_PATH = /(https?:\/\/[^\s/?"'\\]+[/?])[^\s"'\\]+/g;

const matchesIn = (text: string, forms: readonly RegExp[]): readonly SecretMatch[] =>
  forms.flatMap((form) => [...text.matchAll(form)].map(({ 0: value, index }) => ({ start: index, value })));

/** Returns the values that their name or their position marks as secrets. */
const embeddedSecrets = (text: string): readonly SecretMatch[] => [
  ...[...text.matchAll(ASSIGNMENT)]
    .filter((match) => isSecretName(match.slice(1, -1).join('')))
    .map((match) => ({ start: match.index + match[0].length, value: match.at(-1) ?? '' })),
  ...matchesIn(text, POSITIONAL_SECRETS),
];

/** True if the value at `path` is a secret. Outside parameters, `secret` and `key` only name a secret or a file. */
function isSecretAt(path: readonly string[], value: string): boolean {
  const name = path.at(-1) ?? '';
  const isParameter = path.at(-2) === 'parameters' || path.at(-3) === 'parameters-on';
  return (isParameter || (name !== 'secret' && name !== 'key')) && isSecretParameter(name, value);
}

/** Returns `null` for invalid YAML. The parser's message is not passed on, because it would quote the text. */
function parseYaml(text: string) {
  // The failsafe schema keeps a password such as 0123 as it was written.
  const document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false, logLevel: 'error' });
  if (document.errors.length > 0) return null;
  // An unquoted password that starts with !, & or * is read as a tag, an anchor or an alias.
  let isMisread = false;
  visit(document, {
    Scalar: (_place, { value, tag, anchor }) => {
      isMisread ||= Boolean(tag?.startsWith('!') || (!value && (tag || anchor)));
    },
  });
  try {
    return isMisread ? null : { document, data: document.toJS() as unknown };
  } catch {
    return null;
  }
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
  readonly #known = new KnownSecrets();

  /** Adds a value to redact wherever it occurs. */
  addSecret(secret: string): void {
    this.#known.add(secret);
  }

  /** Adds the secrets that are written in a configuration. Invalid YAML counts too, because logged errors quote it. */
  addConfiguration(text: string): void {
    const parsed = parseYaml(text);
    if (parsed === null) {
      const lines = text.replace(/\{\s*secret: [\w.-]+\s*\}/g, '');
      this.#addEmbedded(lines.replace(/: +[!&*]*/g, '='));
      return;
    }
    mapStrings(parsed.data, (value, path) => {
      if (isSecretAt(path, value)) this.addSecret(value);
      this.#addEmbedded(value);
      return value;
    });
  }

  #addEmbedded(text: string): void {
    for (const { value } of embeddedSecrets(text)) {
      const unquoted = value.replace(/^["']|["']$/g, '');
      // A separator either ends the value, as in mount options, or is a part of it.
      const first = unquoted.replace(/[,;&}].*/, '');
      if (!/^(true|false)$/i.test(first)) this.addSecret(first);
      if (!/[,;&].*=/.test(unquoted) && unquoted !== first) this.addSecret(unquoted);
    }
  }

  text(text: string): string {
    // All matches are found in the original text, because one replacement could hide a part of another secret.
    const found = [
      ...this.#known.findIn(text),
      ...embeddedSecrets(text),
      ...[...text.matchAll(URL_PATH)].map(({ 0: url, 1: origin = '', index }) => ({
        start: index + origin.length,
        value: url.slice(origin.length),
      })),
      ...matchesIn(text, SECRET_FORMS),
    ];
    let [result, end] = ['', 0];
    for (const { start, value } of found.sort((one, other) => one.start - other.start)) {
      if (start > end || end === 0) result += text.slice(end, start) + REDACTED;
      end = Math.max(end, start + value.length);
    }
    return result + text.slice(end);
  }

  /** Redacts a string that has this path of keys in a document. */
  field(text: string, path: readonly string[]): string {
    return isSecretAt(path, text) ? REDACTED : this.text(text);
  }

  /** Redacts every string in JSON data. Timestamps are kept, even if a password is a year. */
  data<Data>(data: Data): Data {
    return mapStrings(data, (text, path) => (path.at(-1) === 'at' ? text : this.field(text, path)));
  }

  /** Redacts a configuration, and removes its comments, which can hold old passwords. Throws if it is not YAML. */
  configuration(text: string): string {
    const document = parseYaml(text)?.document;
    if (!document) throw new Error('the file is not valid YAML, so its secrets cannot be redacted');
    const noComments = { comment: null, commentBefore: null };
    Object.assign(document, noComments);
    visit(document, {
      Node: (place, node, ancestors) => {
        Object.assign(node, noComments);
        if (!isScalar(node) || typeof node.value !== 'string') return;
        // Without a space after the colon, the value becomes a part of the key.
        if (place === 'key') {
          node.value = node.value.replace(/^([\w-]+)[:=].+/, (key, name) =>
            isSecretName(name) ? `${name}:${REDACTED}` : key,
          );
          return;
        }
        const path = ancestors.flatMap((each) => (isPair(each) ? [String(each.key)] : []));
        node.value = this.field(node.value, path);
      },
    });
    return document.toString({ lineWidth: 0 });
  }
}
