/**
 * Removes secrets from reports and configurations, in two ways. Known values are replaced wherever they occur, because an
 * agent can print its parameters in any form. Text that looks like a secret is replaced too, because a log can be
 * older than every stored configuration, and a node does not know the tokens that it has issued.
 */

import {
  embeddedSecrets,
  embeddedSecretValues,
  isSecretName,
  isSecretParameter,
  KnownSecrets,
  matchesIn,
  REDACTED,
  replaceMatches,
  t,
} from '@nyx/foundation';
import { isPair, isScalar, parseDocument, visit } from 'yaml';
import { isOversized } from './parse-yaml.ts';
import type { Path } from './places.ts';

/** Text that may reveal a secret. It is hidden as a precaution, but causes no warning. */
const SUSPECT_FORMS: readonly RegExp[] = [
  // Cluster keys, and digests, with which a reader could test guesses of a redacted password.
  /[0-9a-f]{64}/g,
  // A configuration error quotes its source line.
  /(?<= {2}\d{1,6} \| ).+/g,
];
/** The path of a webhook URL is its secret. */
const URL_PATH = /(https?:\/\/[^\s/?"'\\]+[/?])[^\s"'\\]+/g;

/** True if the value at `path` is passed on to an agent or a server, and so is neither a name nor a keyword of Nyx. */
export function isFreeText(path: Path): boolean {
  const keys = path.filter((step) => typeof step === 'string');
  return (
    ['webhook', 'recipients', 'url', 'clients', 'monitor-url'].includes(keys.at(-1) ?? '') ||
    (keys[0] === 'alerts' && keys[2] === 'proxy' && keys.length === 3) ||
    ['parameters', 'attributes'].includes(keys.at(-2) ?? '') ||
    keys.at(-3) === 'parameters-on'
  );
}

/** True if the value at `path` is a secret. Outside parameters, `secret` only names one. */
function isSecretAt(path: readonly string[], value: string): boolean {
  const name = path.at(-1) ?? '';
  return (isFreeText(path) || name !== 'secret') && isSecretParameter(name, value);
}

/** Returns `null` for invalid or oversized YAML. The parser's message is not passed on, because it would quote the text. */
function parseYaml(text: string) {
  if (isOversized(text)) return null;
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
    for (const value of embeddedSecretValues(text)) this.addSecret(value);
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
      ...matchesIn(text, SUSPECT_FORMS),
    ];
    return replaceMatches(text, found, REDACTED);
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
    return rewriteValues(text, (value, path) => this.field(value, path));
  }
}

/** Rewrites each value and removes the comments. `hasAnchor` means that an alias may use the value elsewhere. */
function rewriteValues(
  text: string,
  rewrite: (value: string, path: readonly string[], hasAnchor: boolean) => string,
): string {
  const document = parseYaml(text)?.document;
  if (!document) throw new Error(t`the file is not valid YAML, so its secrets cannot be redacted`);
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
      node.value = rewrite(
        node.value,
        path,
        [...ancestors, node].some((each) => 'anchor' in each && each.anchor),
      );
    },
  });
  return document.toString({ lineWidth: 0 });
}

/**
 * Returns a configuration as viewers and operators see it: without secrets and comments. The configuration need not be
 * valid. Text that is not YAML is hidden completely.
 */
export function redactDocument(text: string): string {
  const [byValue, byForm] = [new Redactor(), new Redactor()];
  try {
    byValue.addConfiguration(text);
    // The status shows names and agents. If `systemd:postgresql` became `systemd:REDACTEDql`, that would reveal the password.
    return rewriteValues(text, (value, path, hasAnchor) =>
      hasAnchor ? REDACTED : (isFreeText(path) ? byValue : byForm).field(value, path),
    );
  } catch {
    return `${REDACTED}\n`;
  }
}
