/**
 * Decides which values are secrets, for validation, import, the API, agent output and reports. Agent metadata rarely
 * marks secrets, so they are recognized by their name, their position or their form.
 */
import type { SecretMatch } from './known-secrets.ts';

/** Stands for a secret in a report, and in a configuration that is shown to a viewer or an operator. */
export const REDACTED = 'REDACTED';

const SECRET_NAME =
  /passw|passphrase|pwd|secret|token|community|credential|webhook|authorization|cookie|[\w-]key$|(?<!by|com)pass$|(^|[_-])(pw|auth|psk|pin)$/i;
const HARMLESS_NAME = /(file|path|dir|script|timeout|interval|received)$|^token-/i;

/** True if the name of a parameter, option or variable suggests that its value is a secret. */
export const isSecretName = (name: string): boolean => SECRET_NAME.test(name) && !HARMLESS_NAME.test(name);

/** Settings that only have the name of a secret, as NAME=VALUE. */
const HARMLESS_SETTINGS: readonly RegExp[] = [
  /^[^=]*=(true|false|yes|no|on|off|0|1|)$/i,
  // The IPMI authentication type, a SCSI reservation key, and key files. A key in base64 can start with a slash too.
  /^auth=(md5|password|none)$/i,
  /^(reservation_)?key=(0x)?[0-9a-f]{1,16}$/i,
  /^[^=]*key=\/(etc|home|opt|root|run|srv|usr|var)\//i,
];

/** True if the whole value of a parameter is a secret. A switch such as `check_passwd_use_empty` is not. */
export const isSecretParameter = (name: string, value: string): boolean =>
  (isSecretName(name) || name === 'key') && !HARMLESS_SETTINGS.some((form) => form.test(`${name}=${value}`));

/** The ways to give a value a name. Each captures the name. */
const NAMINGS = [
  /([\w-]{1,64})(?:=| = |\\?["']: ?)/,
  /--([\w-]{1,64}) +/,
  // Messages use colons and quotes too, so only unambiguous names count in HTTP headers, YAML, SQL and drbd.conf.
  /([\w-]{0,64}(?:passw(?:or)?d|api[_-]?key|(?:access|auth|private|vault)[_-]token)): ?/,
  /(x-[\w-]{1,64}|cookie): ?/,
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
  /(?<=Bearer |[Aa]uthorization: ?\w{1,16} )[\w.~+/=-]+/g,
  /(?<=[?&](?:key|sig|signature)=)[^\s"'&\\]+/g,
  // The webhooks of Mattermost, Slack, Discord, Teams and Telegram.
  /(?<=https?:\/\/(?:\S{1,200}\/(?:web)?hook(?:s|b2)?\/|hooks\.[\w.-]{1,64}\/|api\.telegram\.org\/))[^\s"'\\]+/g,
  /(?<=\bcurl\b.{0,200} (?:-u|--user) [^\s:]{1,64}:)[^\s"']+/g,
  new RegExp(
    `(?<=\\b(?:(?:mysql|mariadb)(?:-?admin|-?dump)? (?:.{0,200} )?-p|ipmitool\\b.{0,200} -P |sshpass -p |snmp[a-z]{3,8}\\b.{0,200} -[cAX] |redis-cli\\b.{0,200} -a ))(?:${VALUE.source})`,
    'g',
  ),
];

const SECRET_FORMS: readonly RegExp[] = [
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
  // Only the end of an agent's output is kept, so a key can lack its first line.
  /(?<![\w+/=\\\n])[\w+/=\\\n]+-----END [A-Z ]*PRIVATE KEY-----/g,
  // API tokens, invitations, sessions and sign-in codes.
  /nyx[isnc]?_[\w.~-]{32,}/g,
  /\$(?:argon2\w+|2[aby]|[156y])\$[\w$=,+/.-]+/g,
];

/** A credential of Nyx. Its length and an uppercase letter tell it from a name, such as that of a resource or a metric. */
const CREDENTIAL = /nyx[isnc]?_(?=[\w.~-]{0,64}[A-Z])[\w.~-]{40,}/g;

/** Replaces each API token, invitation, session and sign-in code with {@link REDACTED}. Also works on JSON. */
export const withoutCredentials = (text: string): string => text.replace(CREDENTIAL, REDACTED);

/** Redacts DRBD's shared secret in the command lines that `drbdadm` prints, for example when a connection fails. */
export const withoutDrbdSecret = (text: string): string => text.replace(/(?<=--shared-secret=)\S+/g, REDACTED);

/** True if the text contains an API token, an invitation, a session or a sign-in code, whether or not it is valid. */
export const hasCredential = (text: string): boolean => text.search(CREDENTIAL) >= 0;

/** Returns every match of `forms`, which must have the flag `g`. */
export const matchesIn = (text: string, forms: readonly RegExp[]): readonly SecretMatch[] =>
  forms.flatMap((form) => [...text.matchAll(form)].map(({ 0: value, index }) => ({ start: index, value })));

/** Returns the values that their name, their position or their form marks as secrets. */
export const embeddedSecrets = (text: string): readonly SecretMatch[] => [
  ...[...text.matchAll(ASSIGNMENT)]
    .filter((match) => isSecretName(match.slice(1, -1).join('')))
    .map((match) => ({ start: match.index + match[0].length, value: match.at(-1) ?? '' })),
  ...matchesIn(text, POSITIONAL_SECRETS),
  ...matchesIn(text, SECRET_FORMS),
];

/** Returns the secrets inside a text such as a URL or a command line, as a program would print them alone. */
export const embeddedSecretValues = (text: string): readonly string[] =>
  embeddedSecrets(text).flatMap(({ value }) => {
    const unquoted = value.replace(/^["']|["']$/g, '');
    // A separator either ends the value, as in mount options, or is a part of it.
    const first = unquoted.replace(/[,;&}].*/, '');
    const readings = /[,;&].*=/.test(unquoted) ? [first] : [...new Set([first, unquoted])];
    return readings.filter((each) => !/^(true|false|)$/i.test(each));
  });

/** Returns the secrets in a parameter: its whole value, parts of it, or both. */
export const secretsInParameter = (name: string, value: string): readonly string[] => [
  ...(isSecretParameter(name, value) ? [value] : []),
  ...embeddedSecretValues(value),
];

/** True if a parameter is a secret or contains one. */
export const hasSecret = (name: string, value: string): boolean => secretsInParameter(name, value).length > 0;
