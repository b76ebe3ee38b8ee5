/** Validates the formats of string values: names, durations, addresses, agents and conditions. */
import {
  formatDuration,
  isIdentifier,
  isNodeName,
  isNyxError,
  nearestWord,
  parseAgentName,
  parseDurationMs,
  t,
  toEnglish,
  truncated,
} from '@nyx/foundation';
import { serviceAddress, serviceAddressWords } from '@nyx/foundation/service';
import { type Condition, isTimeZoneName, readCondition } from '@nyx/scheduler/rules';
import type { InstanceRole } from '../model/cluster-configuration.ts';
import { isHostName, isMulticastGroup, parseAddress, parseNetwork } from '../model/ip-address.ts';
import type { SchemaRule, TextForm } from '../schema/schema-vocabulary.ts';
import type { DocumentProblem } from './problem.ts';

const CLUSTER_NAME = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$/;
const SECRET_NAME = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$/;
const FENCE_AGENT = /^fence_[A-Za-z0-9_-]+$/;
const PATH = /^\/(?!.*(^|\/)\.\.(\/|$))[^\0]*[^/\0]$/;
const IDENTIFIER_LENGTH_MAX = 128;

/** A description of each format, as a phrase that can follow "must be". */
export const formWords = (): Readonly<Record<TextForm, string>> => ({
  'cluster-name': t`a name of at most 64 letters, digits, \`_\`, \`.\` and \`-\` that begins with a letter or digit`,
  'node-name': t`a name of at most 64 letters, digits, \`.\` and \`-\`, with at least one letter, beginning and ending with a letter or digit`,
  identifier: t`a name of letters, digits, \`_\`, \`.\` and \`-\` that begins with a letter or \`_\``,
  'node-reference': t`the name of a node`,
  nodes: t`the name of a node, or a condition such as \`rack = a\`, \`pingd < 1 or not defined pingd\`, \`hours 9-17\``,
  'time-condition': t`a time condition, such as \`weekdays 6 and hours 22-23\``,
  'time-zone': t`the IANA name of a time zone, such as \`Asia/Tokyo\`, \`America/New_York\` or \`UTC\``,
  'attribute-name': t`a name of letters, digits, \`_\`, \`.\`, \`:\`, \`#\` and \`-\``,
  'resource-reference': t`a resource ID, optionally preceded by the role \`promoted\` or \`unpromoted\``,
  'ordered-step': t`a resource ID, optionally preceded by \`start\` (the default), \`stop\`, \`promote\` or \`demote\``,
  'secret-name': t`the name of a file in /etc/nyx/secrets: letters, digits, \`_\`, \`.\` and \`-\``,
  duration: t`a duration: a number and one of the units ms, s, min, h, d, such as \`10s\``,
  address: t`an IPv4 or IPv6 address, such as \`10.0.1.1\``,
  network: t`an IP address or a network, such as \`10.0.0.5\` or \`10.0.0.0/24\``,
  'multicast-group': t`an IPv4 multicast address, or an IPv6 one with more than link-local scope`,
  path: t`an absolute file path`,
  tree: t`an absolute file path`,
  'service-address': serviceAddressWords(),
  agent: t`\`ocf:PROVIDER:TYPE\`, such as \`ocf:heartbeat:IPaddr2\`; \`systemd:UNIT\`, \`lsb:SCRIPT\` or \`service:NAME\``,
  'fence-agent': t`the name of a fence agent, such as \`fence_ipmilan\``,
  verbatim: t`a string`,
});

/** Returns an error if `text` does not have the format that `rule` requires, or `null`. `name` labels the value. */
export function formProblem(text: string, rule: SchemaRule, name: string): DocumentProblem | null {
  switch (rule.form) {
    case 'duration':
      return durationProblem(text, rule, name);
    case 'address':
      return addressProblem(text, name);
    case 'network':
      return parseNetwork(text) ? null : networkProblem(text, name);
    case 'multicast-group':
      return isMulticastGroup(text) ? null : groupProblem(text, name);
    case 'agent':
      return agentProblem(text, name);
    case 'cluster-name':
      return CLUSTER_NAME.test(text) ? null : nameProblem(text, rule.form, name);
    case 'node-name':
      return isUsableNodeName(text) ? null : nameProblem(text, rule.form, name);
    case 'identifier':
      return isUsableIdentifier(text) ? null : nameProblem(text, rule.form, name);
    case 'secret-name':
      return SECRET_NAME.test(text) ? null : nameProblem(text, rule.form, name);
    case 'fence-agent':
      return FENCE_AGENT.test(text) ? null : fenceAgentProblem(text, name);
    case 'tree':
      return PATH.test(text.replace(/\/$/, '')) ? null : pathProblem(text, name);
    case 'path':
      return PATH.test(text) ? null : pathProblem(text, name);
    case 'service-address':
      return serviceAddress(text) === null ? wordsProblem(text, rule.form, name, 'http://192.168.2.235/') : null;
    case 'attribute-name':
      return isUsableAttribute(text) ? null : nameProblem(text, rule.form, name);
    case 'nodes':
      return nodesProblem(text, name);
    case 'time-condition':
      return timeConditionProblem(text, name);
    case 'time-zone':
      return isTimeZoneName(text) ? null : timeZoneProblem(text, name);
    case 'resource-reference':
      return instancesNamed(text) === null ? wordsProblem(text, rule.form, name, 'promoted data') : null;
    case 'ordered-step':
      return orderedStep(text) === null ? wordsProblem(text, rule.form, name, 'start web') : null;
    default:
      return null;
  }
}

/** Names are keys of JavaScript objects, each of which already has `constructor`, `__proto__` and a few more. */
const isUsableKey = (text: string): boolean => !(text in Object.prototype);

/**
 * True if `text` can be a node name. It must contain a letter, because JavaScript would reorder an all-digit object key
 * and so change the node order.
 */
const isUsableNodeName = (text: string): boolean => isNodeName(text) && /[A-Za-z]/.test(text) && isUsableKey(text);

const isUsableIdentifier = (text: string): boolean =>
  isIdentifier(text) && text.length <= IDENTIFIER_LENGTH_MAX && isUsableKey(text);

const isUsableAttribute = (text: string): boolean =>
  /^[A-Za-z0-9_#][A-Za-z0-9_.:#-]*$/.test(text) && text.length <= IDENTIFIER_LENGTH_MAX && isUsableKey(text);

/** Parses a single word as a node name, and anything longer as a condition. Returns `null` if it is invalid. */
export function nodesNamed(text: string): { readonly node: string } | { readonly condition: Condition } | null {
  if (!/[\s()=<>!"]/.test(text.trim())) return { node: text.trim() };
  const read = readCondition(text);
  return read.ok ? { condition: read.condition } : null;
}

const nodesProblem = (text: string, name: string): DocumentProblem | null =>
  nodesNamed(text) === null ? conditionProblem(text, 'nodes', name) : null;

/** Returns the syntax error in a condition, or `null`. */
function conditionProblem(text: string, form: TextForm, name: string): DocumentProblem | null {
  const read = readCondition(text);
  if (read.ok) return null;
  const { expected, found } = read;
  return {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message:
      found === ''
        ? t`${name} cannot be ${quoted(text)}: expected ${expected} at the end`
        : t`${name} cannot be ${quoted(text)}: expected ${expected}, found ${quoted(found)}`,
    allowed: formWords()[form],
    remedy: text.includes('"') || found !== '' ? t`Correct the condition.` : t`Complete the condition.`,
  };
}

/** Meta attributes apply to a resource on every node, so their conditions may depend only on time. */
function timeConditionProblem(text: string, name: string): DocumentProblem | null {
  const read = readCondition(text);
  if (!read.ok) return conditionProblem(text, 'time-condition', name);
  if (isAboutTime(read.condition)) return null;
  return {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: t`${name} cannot be ${quoted(text)}: meta attributes cannot depend on the node`,
    allowed: formWords()['time-condition'],
    remedy: t`Remove the node tests from the condition. Only placement and parameters can depend on the node.`,
  };
}

const isAboutTime = (condition: Condition): boolean =>
  condition.kind === 'and' || condition.kind === 'or' ? condition.parts.every(isAboutTime) : condition.kind === 'date';

export const timeZoneProblem = (text: string, name: string): DocumentProblem => ({
  code: 'NYX_CONFIG_WRONG_VALUE',
  message: t`${name} cannot be ${quoted(text)}`,
  allowed: formWords()['time-zone'],
  remedy: t`Choose a name from the output of \`timedatectl list-timezones\`.`,
});

const nameProblem = (text: string, form: TextForm, name: string): DocumentProblem => ({
  code: 'NYX_CONFIG_NAME',
  message: t`${name} cannot be ${quoted(text)}`,
  allowed: formWords()[form],
  remedy: t`Choose another name.`,
});

const STEPS = ['start', 'stop', 'promote', 'demote'] as const;

/** Parses a step of an order constraint into its action and resource. Returns `null` if it is invalid. */
export function orderedStep(
  text: string,
): { readonly action: (typeof STEPS)[number]; readonly resource: string } | null {
  const named = wordBefore(text);
  if (named === null) return null;
  const action = named.word === null ? 'start' : STEPS.find((step) => step === named.word);
  return action === undefined ? null : { action, resource: named.resource };
}

/** Parses a resource reference with an optional role. Returns `null` if it is invalid. */
export function instancesNamed(text: string): { readonly resource: string; readonly role: InstanceRole | null } | null {
  const named = wordBefore(text);
  switch (named?.word) {
    case null:
      return { resource: named.resource, role: null };
    case 'promoted':
      return { resource: named.resource, role: 'Promoted' };
    case 'unpromoted':
      return { resource: named.resource, role: 'Unpromoted' };
    default:
      return null;
  }
}

/** A stage of an order constraint as written: one step, a list of unordered steps, or alternatives under `any`. */
type WrittenStage =
  string | readonly (string | undefined)[] | { readonly any?: readonly (string | undefined)[] | undefined };

/** Normalizes the stages of an order constraint. Steps that could not be parsed are left out. */
export const stagesOf = (
  order: readonly (WrittenStage | undefined)[],
): readonly { readonly steps: readonly string[]; readonly isOneEnough: boolean }[] =>
  order.map((stage) => {
    if (stage === undefined) return { steps: [], isOneEnough: false };
    if (typeof stage === 'string') return { steps: [stage], isOneEnough: false };
    const isOneEnough = 'any' in stage;
    const steps = (isOneEnough ? stage.any : (stage as readonly (string | undefined)[])) ?? [];
    return { steps: steps.filter((step) => step !== undefined), isOneEnough };
  });

/** Splits a reference into an optional leading word and the resource name. */
function wordBefore(text: string): { readonly word: string | null; readonly resource: string } | null {
  const [first = '', second, ...more] = text.trim().split(/\s+/);
  if (more.length > 0 || first === '') return null;
  return second === undefined ? { word: null, resource: first } : { word: first, resource: second };
}

const wordsProblem = (text: string, form: TextForm, name: string, example: string): DocumentProblem => ({
  code: 'NYX_CONFIG_WRONG_VALUE',
  message: t`${name} cannot be ${quoted(text)}`,
  allowed: formWords()[form],
  remedy: t`Write it like \`${example}\`.`,
});

const pathProblem = (text: string, name: string): DocumentProblem => ({
  code: 'NYX_CONFIG_WRONG_VALUE',
  message: t`${name} cannot be ${quoted(text)}`,
  allowed: t`an absolute file path, without \`..\``,
  remedy: t`Write the full path, beginning with \`/\`.`,
});

/** Common unsupported spellings of duration units, and the units to suggest instead. */
const OTHER_UNITS: Readonly<Record<string, readonly string[]>> = {
  m: ['min', 'ms'],
  sec: ['s'],
  secs: ['s'],
  second: ['s'],
  seconds: ['s'],
  mins: ['min'],
  minute: ['min'],
  minutes: ['min'],
  hr: ['h'],
  hour: ['h'],
  hours: ['h'],
  day: ['d'],
  days: ['d'],
  msec: ['ms'],
};

function durationProblem(text: string, rule: SchemaRule, name: string): DocumentProblem | null {
  const milliseconds = parseDurationMs(text);
  if (milliseconds === null) return malformedDuration(text, name);
  const minMs = rule.minMs ?? 0;
  const maxMs = rule.maxMs ?? Number.MAX_SAFE_INTEGER;
  if (milliseconds >= minMs && milliseconds <= maxMs) return null;
  const bound = milliseconds < minMs ? minMs : maxMs;
  return {
    code: 'NYX_CONFIG_OUT_OF_RANGE',
    message:
      milliseconds < minMs
        ? t`${name} is ${quoted(text)}, which is too short`
        : t`${name} is ${quoted(text)}, which is too long`,
    allowed: t`from ${formatDuration(minMs)} to ${formatDuration(maxMs)}`,
    remedy:
      milliseconds < minMs
        ? t`Write ${quoted(formatDuration(bound))} for the minimum.`
        : t`Write ${quoted(formatDuration(bound))} for the maximum.`,
  };
}

function malformedDuration(text: string, name: string): DocumentProblem {
  if (/^\d+(\.\d+)?$/.test(text)) {
    return {
      code: 'NYX_CONFIG_DURATION_WITHOUT_UNIT',
      message: t`${name} is ${quoted(text)}, which has no unit`,
      allowed: formWords().duration,
      remedy: t`Write ${quoted(`${text}s`)} for seconds or ${quoted(`${text}ms`)} for milliseconds.`,
    };
  }
  const [, number = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([A-Za-z]+)$/.exec(text) ?? [];
  const meant = parseDurationMs(`${number}${unit}`) === null ? (OTHER_UNITS[unit.toLowerCase()] ?? []) : [unit];
  const suggestions = meant.map((known) => quoted(`${number}${known}`)).join(t` or `);
  return {
    code: 'NYX_CONFIG_DURATION',
    message: t`${name} cannot be ${quoted(text)}`,
    allowed: formWords().duration,
    remedy:
      suggestions === '' ? t`Write a number and a unit without a space, such as \`10s\`.` : t`Write ${suggestions}.`,
  };
}

const networkProblem = (text: string, name: string): DocumentProblem => ({
  code: 'NYX_CONFIG_ADDRESS',
  message: t`${name} cannot be ${quoted(text)}`,
  allowed: formWords().network,
  remedy: t`Write a node's IP address, or a network with its prefix length. \`0.0.0.0/0\` matches all IPv4 addresses.`,
});

const groupProblem = (text: string, name: string): DocumentProblem => ({
  code: 'NYX_CONFIG_ADDRESS',
  message: t`${name} is ${quoted(text)}, which is not a usable multicast group`,
  allowed: formWords()['multicast-group'],
  remedy: t`Write an address such as \`239.192.0.1\` or \`ff15::1\`, or remove \`group\` to use the default.`,
});

function addressProblem(text: string, name: string): DocumentProblem | null {
  const address = parseAddress(text);
  if (address?.usable) return null;
  const withoutPrefix = text.replace(/\/\d+$/, '');
  return {
    code: 'NYX_CONFIG_ADDRESS',
    message:
      address === null
        ? t`${name} cannot be ${quoted(text)}`
        : t`${name} is ${quoted(text)}, which is not a valid host address`,
    allowed: formWords().address,
    remedy: parseAddress(withoutPrefix)?.usable
      ? t`Write ${quoted(withoutPrefix)} without the prefix length.`
      : isHostName(text)
        ? t`Write the IP address. \`nyxctl\` replaces a host name under \`links\` only if it resolves to one address that is not a loopback address.`
        : t`Write the node's IP address on that network.`,
  };
}

/** The supported resource agent classes. */
const AGENT_CLASSES: readonly string[] = ['ocf', 'systemd', 'lsb', 'service'];

function agentProblem(text: string, name: string): DocumentProblem | null {
  if (text === REMOTE_NODE) return remoteNodeProblem();
  const parsed = parseAgentName(text);
  if (!isNyxError(parsed) && parsed.class !== 'fence') return null;
  const [agentClass = '', ...parts] = text.split(':');
  return {
    code: 'NYX_CONFIG_AGENT_CLASS',
    message: t`${name} cannot be ${quoted(text)}`,
    allowed: formWords().agent,
    remedy: agentRemedy(text, agentClass, parts),
  };
}

const REMOTE_NODE = 'ocf:pacemaker:remote';
const remoteNodeProblem = (): DocumentProblem => ({
  code: 'NYX_CONFIG_NOT_YET',
  message: t`this version of Nyx does not support Pacemaker Remote nodes`,
  remedy: t`Install Nyx on that host and add it under \`nodes\`, or keep its resources under Pacemaker for now.`,
});

function agentRemedy(text: string, agentClass: string, parts: readonly string[]): string {
  if (agentClass === 'stonith' || text.startsWith('fence_'))
    return t`Configure fence agents as devices under \`fencing\`.`;
  if (agentClass === 'ocf' && parts.length === 1)
    return t`Include the provider, as in ${quoted(`ocf:heartbeat:${parts[0]}`)}.`;
  const near = nearestWord(agentClass, AGENT_CLASSES);
  if (near !== null && near !== agentClass && parts.length > 0)
    return t`Did you mean ${quoted([near, ...parts].join(':'))}?`;
  return t`Begin with the agent class, as in \`ocf:heartbeat:IPaddr2\`.`;
}

const fenceAgentProblem = (text: string, name: string): DocumentProblem => ({
  code: 'NYX_CONFIG_AGENT_CLASS',
  message: t`${name} cannot be ${quoted(text)}`,
  allowed: formWords()['fence-agent'],
  remedy: text.startsWith('stonith:fence_')
    ? t`Write ${quoted(text.slice('stonith:'.length))}.`
    : t`Use a fence agent. Its name begins with \`fence_\`.`,
});

/** Truncates text to 60 characters for a message. */
export const shortened = (text: string): string => (toEnglish(text).length > 60 ? truncated(text, 57, '...') : text);

/** Formats text for a message: truncated, printable and in backquotes. */
export const quoted = (text: string): string => `\`${printableInPlace(shortened(text))}\``;

const LISTED_MAX = 32;

/** Formats a list of names for a message. A long list is truncated and ends with "and N more". */
export function listedNames(names: readonly string[], between = ', '): string {
  const shown = names.slice(0, LISTED_MAX).map((name) => printableInPlace(shortened(name)));
  const more = names.length - shown.length;
  return more === 0 ? shown.join(between) : t`${shown.join(between)} and ${more} more`;
}

/**
 * Replaces each tab with an arrow and each other unprintable character with a box, so that columns stay aligned. Keeps the
 * marks of messages.
 */
export const printableInPlace = (text: string): string =>
  text
    .replaceAll('\t', '→')
    .replace(/[\p{Cc}\p{Co}\p{Cn}\p{Zl}\p{Zp}]/gu, (character) => (toEnglish(character) === '' ? character : '□'));
