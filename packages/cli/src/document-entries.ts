/**
 * Translates command arguments into edits of the configuration file. For example, `port=80` for resource `web` sets
 * `resources.web.parameters.port`, or the equivalent path if `web` is in a group or clone.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  type DocumentEdit,
  type DocumentPath,
  isFabricAgent,
  pathAsWritten,
  readValue,
  SETTINGS,
} from '@nyx/crm/configuration';
import { NyxError, nearestWord } from '@nyx/foundation';
import { UsageError } from './usage-error.ts';

type Tree = Readonly<Record<string, unknown>>;

export const isTree = (value: unknown): value is Tree =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const below = (tree: unknown, key: string): Tree => {
  const value = isTree(tree) ? tree[key] : undefined;
  return isTree(value) ? value : {};
};

/** The location of an entry's settings in the configuration file. */
export interface DocumentEntry {
  readonly own: DocumentPath;
  /** Path of the mapping that holds the agent, parameters and operations. For a clone, this is its `primitive`. */
  readonly agent: DocumentPath;
  /** The keys that are settings rather than agent parameters, or `null` if all keys are settings. */
  readonly settings: readonly string[] | null;
}

export type Noun = 'resource' | 'node' | 'fence' | 'alert' | 'defaults';
const SECTIONS = { resource: 'resources', node: 'nodes', fence: 'fencing', alert: 'alerts' } as const;
const UNKNOWN = {
  resource: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
  node: 'NYX_CLUSTER_UNKNOWN_NODE',
  fence: 'NYX_CLUSTER_UNKNOWN_DEVICE',
  alert: 'NYX_CLUSTER_UNKNOWN_ALERT',
} as const;
const ABOUT_AGENT: readonly string[] = [
  'agent',
  'template',
  'parameters',
  'parameters-on',
  'utilization',
  'operations',
];
const ABOUT_COPIES: readonly string[] = ['clone', 'promotable', 'primitive', 'group'];

/** Describes a configuration entry that has its settings and its agent in the same mapping, at the path `own`. */
export function plainEntry(noun: Noun, own: DocumentPath): DocumentEntry {
  const settings = {
    resource: [...SETTINGS.resource, 'template', ...ABOUT_COPIES],
    fence: SETTINGS.fenceDevice,
    alert: SETTINGS.alert,
    node: null,
    defaults: null,
  };
  return { own, agent: own, settings: settings[noun] };
}

/** Returns all entries of one kind by ID, including the members of groups. */
export function entriesIn(document: string, noun: Noun): ReadonlyMap<string, DocumentEntry> {
  if (noun === 'defaults') return new Map([['', plainEntry(noun, ['defaults'])]]);
  const section = SECTIONS[noun];
  const written = below(readValue(document), section);
  const entries = new Map<string, DocumentEntry>();
  for (const id of Object.keys(written)) {
    const entry = plainEntry(noun, [section, id]);
    entries.set(id, 'primitive' in below(written, id) ? { ...entry, agent: [...entry.own, 'primitive'] } : entry);
    for (const member of Object.keys(below(below(written, id), 'group')))
      entries.set(member, plainEntry(noun, [section, id, 'group', member]));
  }
  return entries;
}

export function unknownEntry(document: string, noun: Noun, id: string): string {
  const near = nearestWord(id, [...entriesIn(document, noun).keys()]);
  return `Unknown ${noun === 'fence' ? 'fence device' : noun} "${id}".${near === null ? '' : ` Did you mean ${near}?`}`;
}

/** Returns the entry with this ID. Throws if the configuration has no such entry. */
export function documentEntry(document: string, noun: Noun, id: string): DocumentEntry {
  if (noun === 'defaults') return plainEntry(noun, ['defaults']);
  const entry = entriesIn(document, noun).get(id);
  if (entry) return entry;
  throw new NyxError(UNKNOWN[noun], unknownEntry(document, noun, id));
}

/** Returns the value at `path`, or `undefined` if the document does not set it. */
export const writtenValue = (document: string, path: DocumentPath): unknown =>
  pathAsWritten(document, path).reduce<unknown>(
    (inner, each) => (isTree(inner) ? inner[each] : undefined),
    readValue(document),
  );

/**
 * Returns the path of one of the entry's settings or parameters. With `when`, returns the path of the value that
 * applies only under that condition.
 */
export function settingPath(
  { own, agent, settings }: DocumentEntry,
  key: string,
  when: string | null = null,
): DocumentPath {
  const [first = '', ...rest] = key.split('.');
  const isParameter = settings !== null && !settings.includes(first);
  if (when !== null) return isParameter ? [...agent, 'parameters-on', when, key] : [...own, 'when', when, key];
  if (isParameter) return [...agent, 'parameters', key];
  const owner = ABOUT_AGENT.includes(first) ? agent : own;
  return first === 'parameters' ? [...owner, first, rest.join('.')] : [...owner, first, ...rest];
}

/** Matches text that needs no quotes in YAML, even inside brackets. */
const PLAIN = /^[\w./+=][\w./+=:-]*(?: [\w./+=][\w./+=:-]*)*$/;

/**
 * Converts a command-line value to single-line YAML. Values of the form `{ ... }` and `[ ... ]` are passed through
 * unchanged.
 */
export const valueText = (value: string): string =>
  /^[[{]/.test(value) || (PLAIN.test(value) && !value.endsWith(':') && !value.includes(': '))
    ? value
    : JSON.stringify(value);

/** Converts `KEY=VALUE` arguments to edits. Throws a {@link UsageError} for an argument of any other form. */
export const assignments = (
  entry: DocumentEntry,
  words: readonly string[],
  when: string | null = null,
): readonly DocumentEdit[] =>
  words.map((word) => {
    const at = word.indexOf('=');
    if (at < 1) throw new UsageError(`Invalid setting "${word}".`, 'Use the form KEY=VALUE.');
    return { type: 'set', path: settingPath(entry, word.slice(0, at), when), text: valueText(word.slice(at + 1)) };
  });

/**
 * Keys whose values may be sensitive: agent parameters, alert recipients and webhook URLs (which grant write access to
 * a chat).
 */
const SENSITIVE_KEYS: readonly unknown[] = [
  'parameters',
  'parameters-on',
  'primitive',
  'group',
  'webhook',
  'recipients',
];

/**
 * Redacts `KEY=VALUE` arguments for the configuration history, which has more readers than the configuration itself.
 * Values of agent parameters are hidden because they may be passwords. Values of Nyx's own settings are kept.
 */
export const redactedSettings = (entry: DocumentEntry, words: readonly string[]): readonly string[] =>
  words.map((word) => {
    const [key = ''] = word.split('=', 1);
    const isSetting = entry.settings === null || entry.settings.includes(key.split('.', 1)[0] ?? '');
    return isSetting && !key.split('.').some((step) => SENSITIVE_KEYS.includes(step)) ? word : `${key}=...`;
  });

/** Returns all strings nested in a value. */
function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

const constraintsIn = (root: unknown): readonly unknown[] => {
  const list = isTree(root) ? root.constraints : undefined;
  return Array.isArray(list) ? list : [];
};

/**
 * Returns the indexes of the constraints that refer to one of `names`. Only the last word of a reference is
 * compared, because a role or action may precede the name.
 */
export function constraintsAbout(root: unknown, names: readonly string[]): readonly number[] {
  const isOfThem = (text: string): boolean => names.includes(text.split(' ').at(-1) ?? '');
  return constraintsIn(root).flatMap((constraint, index) => (textsIn(constraint).some(isOfThem) ? [index] : []));
}

const withoutMention = (root: unknown, names: readonly string[]): readonly DocumentEdit[] =>
  constraintsAbout(root, names)
    .toReversed()
    .map((index) => ({ type: 'remove', path: ['constraints', index] }));

/**
 * Returns the edits that remove an entry and the constraints that refer to it. Removing the last member of a group also
 * removes the group.
 */
export function removal(document: string, noun: Noun, id: string): readonly DocumentEdit[] {
  const root = readValue(document);
  const { own } = documentEntry(document, noun, id);
  if (noun === 'node') {
    refuseLastDevice(root, id);
    return [
      ...withoutMention(root, [id]),
      ...withoutTarget(root, id),
      ...withoutTwoNode(root),
      { type: 'remove', path: own },
    ];
  }
  if (noun !== 'resource') return [{ type: 'remove', path: own }];
  const [section = '', group = ''] = own;
  const members = Object.keys(below(below(below(root, String(section)), String(group)), 'group'));
  const isLast = own.length > 2 && members.length === 1;
  const names = own.length === 2 ? [id, ...members] : isLast ? [id, String(group)] : [id];
  return [...withoutMention(root, names), { type: 'remove', path: isLast ? [section, group] : own }];
}

/** Returns the edit that clears `fencing: unfenced` or `fencing: {}`, so that the first fence device can be added. */
export function roomForDevices(document: string): readonly DocumentEdit[] {
  const root = readValue(document);
  const isEmpty = isTree(root) && 'fencing' in root && Object.keys(below(root, 'fencing')).length === 0;
  return isEmpty ? [{ type: 'set', path: ['fencing'], text: '' }] : [];
}

/**
 * Returns the edit that gives the new fence device `id` the action `reboot`, so that a fenced host is powered on again.
 * There is none for fabric fencing, or if the cluster already has a device that keeps its hosts off. A device that
 * is already in the document `before` keeps its behavior.
 */
export function defaultFenceAction(document: string, id: string, before = ''): readonly DocumentEdit[] {
  const devices = below(readValue(document), 'fencing');
  const switchesPower = (name: string): boolean => {
    const { agent, unfence } = below(devices, name);
    return unfence !== true && !isFabricAgent(String(agent));
  };
  const replaced = below(readValue(before), 'fencing')[id];
  const keepsHostsOff = isTree(replaced)
    ? replaced.action !== 'reboot'
    : Object.keys(devices).some(
        (name) => name !== id && switchesPower(name) && below(devices, name).action !== 'reboot',
      );
  if (keepsHostsOff || !switchesPower(id) || below(devices, id).action !== undefined) return [];
  return [{ type: 'set', path: ['fencing', id, 'action'], text: 'reboot' }];
}

/**
 * Returns the edit that removes `quorum.two-node`, which is valid only with exactly two nodes. Nothing is lost, because
 * two-node mode is the default for two nodes.
 */
const withoutTwoNode = (root: unknown): readonly DocumentEdit[] =>
  below(root, 'quorum')['two-node'] === true ? [{ type: 'remove', path: ['quorum', 'two-node'] }] : [];

/**
 * Throws if removing the node would remove the last fence device. No resource would start after that, and only the
 * operator may decide to run without fencing.
 */
function refuseLastDevice(root: unknown, node: string): void {
  const devices = below(root, 'fencing');
  const targets = Object.keys(devices).flatMap((device) => below(devices, device).targets);
  if (targets.length === 0 || targets.some((target) => target !== node)) return;
  if (below(root, 'watchdog')['self-fencing'] === true || Object.keys(below(root, 'resources')).length === 0) return;
  throw new NyxError(
    'NYX_CONFIG_NOTHING_STARTS',
    `Removing ${node} would remove the last fence device, and no resource starts without one.`,
    {
      remedy:
        'First add a device for a remaining node: nyxctl fence add. Or remove the node and set `fencing: unfenced` in a single change: nyxctl edit',
    },
  );
}

/**
 * Returns the edits that remove `node` from the targets of all fence devices. A device with no other target is removed.
 */
function withoutTarget(root: unknown, node: string): readonly DocumentEdit[] {
  const devices = below(root, 'fencing');
  return Object.keys(devices).flatMap((device): readonly DocumentEdit[] => {
    const { targets, plugs } = below(devices, device);
    if (!Array.isArray(targets) || !targets.includes(node)) return [];
    if (targets.length === 1) return [{ type: 'remove', path: ['fencing', device] }];
    const plug: DocumentPath = ['fencing', device, 'plugs', node];
    return [
      { type: 'remove', path: ['fencing', device, 'targets', targets.indexOf(node)] },
      ...(isTree(plugs) && node in plugs ? [{ type: 'remove', path: plug } as const] : []),
    ];
  });
}

/** Separates the steps of an ordering constraint on the command line. */
const THEN = 'then';

/**
 * Converts arguments such as `locate web prefer alpha` to a YAML constraint. Each configuration key is followed by its
 * value.
 */
export function constraintText(words: readonly string[]): string {
  const parts: [key: string, value: string[]][] = [];
  for (const word of words.flatMap((each) => each.split(/\s+/))) {
    // In a location constraint, `from` is part of a date condition (from 2030-01-31), not a key.
    const isOfCondition = word === 'from' && parts[0]?.[0] === 'locate';
    if (SETTINGS.constraint.includes(word) && !isOfCondition) parts.push([word, []]);
    else if (parts.length > 0) parts.at(-1)?.[1].push(word);
    else
      throw new UsageError(
        `A constraint cannot start with "${word}".`,
        'Start with one of: locate, colocate, separate, order, ticket.',
      );
  }
  const entries = parts.map(([key, value]) => {
    const steps = value.join(' ').split(` ${THEN} `).map(valueText);
    return `${key}: ${key === 'order' ? `[${steps.join(', ')}]` : steps.join(' ')}`;
  });
  return `{ ${entries.join(', ')} }`;
}

/** Returns the index of the constraint that the arguments describe, or -1. */
export function constraintIndex(document: string, words: readonly string[]): number {
  const wanted = readValue(constraintText(words));
  return constraintsIn(readValue(document)).findIndex((constraint) => isDeepStrictEqual(constraint, wanted));
}

/** Formats a value as single-line YAML (flow style). */
export function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`;
  if (!isTree(value)) return String(value);
  const entries = Object.entries(value).map(([key, inner]) => `${key}: ${flowText(inner)}`);
  return `{ ${entries.join(', ')} }`;
}

/** Returns the names of the fence devices or alerts in a configuration. */
export const entryNames = (document: string, noun: 'fence' | 'alert'): readonly string[] =>
  Object.keys(below(readValue(document), SECTIONS[noun]));

/** Returns the tickets that the configuration's constraints refer to. */
export const ticketNames = (document: string): readonly string[] =>
  constraintsIn(readValue(document)).flatMap((constraint) => (isTree(constraint) ? textsIn(constraint.ticket) : []));

/** Returns the configuration's constraints in the syntax that {@link constraintText} accepts. */
export const constraintWords = (document: string): readonly string[] =>
  constraintsIn(readValue(document)).map((constraint) =>
    Object.entries(isTree(constraint) ? constraint : {})
      .map(([key, value]) => `${key} ${(key === 'order' ? [value].flat() : [value]).map(flowText).join(` ${THEN} `)}`)
      .join(' '),
  );
