/**
 * Finds the entries of the configuration file, and their settings. For example, `port=80` for resource `web` sets
 * `resources.web.parameters.port`, or the equivalent path if `web` is in a group or clone.
 */

import { joinSentences, marked, NyxError, nearestWord, t } from '@nyx/foundation';
import { type DocumentEdit, type DocumentPath, readValue } from '../document/edit-document.ts';
import { isFabricAgent } from '../model/fence-agents.ts';
import { SETTINGS } from '../schema/document-schema.ts';

type Tree = Readonly<Record<string, unknown>>;

export const isTree = (value: unknown): value is Tree =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const below = (tree: unknown, key: string): Tree => {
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

export type Noun = 'resource' | 'node' | 'fence-device' | 'alert' | 'defaults' | 'options';
const SECTIONS = { resource: 'resources', node: 'nodes', 'fence-device': 'fencing', alert: 'alerts' } as const;
const UNKNOWN = {
  resource: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
  node: 'NYX_CLUSTER_UNKNOWN_NODE',
  'fence-device': 'NYX_CLUSTER_UNKNOWN_DEVICE',
  alert: 'NYX_CLUSTER_UNKNOWN_ALERT',
} as const;
export const ABOUT_AGENT: readonly string[] = [
  'agent',
  'template',
  'monitor-url',
  'parameters',
  'parameters-on',
  'utilization',
  'operations',
];
/** Mappings whose keys may contain dots. */
const NAMED_VALUES: readonly string[] = ['parameters', 'plugs', 'attributes', 'capacity', 'utilization'];
const ABOUT_COPIES: readonly string[] = ['clone', 'promotable', 'primitive', 'group'];

/** Describes a configuration entry that has its settings and its agent in the same mapping, at the path `own`. */
export function plainEntry(noun: Noun, own: DocumentPath): DocumentEntry {
  const settings = {
    resource: [...SETTINGS.resource, 'template', ...ABOUT_COPIES],
    'fence-device': SETTINGS.fenceDevice,
    alert: SETTINGS.alert,
    node: null,
    defaults: null,
    options: null,
  };
  return { own, agent: own, settings: settings[noun] };
}

/** Returns all entries of one kind by ID, including the members of groups. */
export function entriesIn(document: string, noun: Noun): ReadonlyMap<string, DocumentEntry> {
  if (noun === 'defaults' || noun === 'options') return new Map([['', plainEntry(noun, [noun])]]);
  const section = SECTIONS[noun];
  const written = below(readValue(document), section);
  const entries = new Map<string, DocumentEntry>();
  for (const id of Object.keys(written)) {
    const entry = plainEntry(noun, [section, id]);
    entries.set(id, 'primitive' in below(written, id) ? { ...entry, agent: [...entry.own, 'primitive'] } : entry);
    // A group has no agent, so an unknown key is a misspelled setting.
    if ('group' in below(written, id)) entries.set(id, { ...entry, settings: null });
    for (const member of Object.keys(below(below(written, id), 'group')))
      entries.set(member, plainEntry(noun, [section, id, 'group', member]));
  }
  return entries;
}

export function unknownEntry(document: string, noun: Noun, id: string): string {
  const near = nearestWord(id, [...entriesIn(document, noun).keys()]);
  return joinSentences([
    noun === 'fence-device' ? t`Unknown fence device "${id}".` : t`Unknown ${noun} "${id}".`,
    near && t`Did you mean ${near}?`,
  ]);
}

/** Returns the entry with this ID. Throws if the configuration has no such entry. */
export function documentEntry(document: string, noun: Noun, id: string): DocumentEntry {
  if (noun === 'defaults' || noun === 'options') return plainEntry(noun, [noun]);
  const entry = entriesIn(document, noun).get(id);
  if (entry) return entry;
  throw new NyxError(UNKNOWN[noun], unknownEntry(document, noun, id));
}

/** Returns the value at `path`, or `undefined` if the document does not set it. */
export const writtenValue = (document: string, path: DocumentPath): unknown =>
  path.reduce<unknown>(
    (inner, each) => (isTree(inner) || Array.isArray(inner) ? (inner as Tree)[each] : undefined),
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
  // A client probe belongs to the top-level resource, also if a member of a group is named.
  if (first === 'clients' && own[0] === 'resources') return [...own.slice(0, 2), first, ...rest];
  const owner = ABOUT_AGENT.includes(first) ? agent : own;
  return NAMED_VALUES.includes(first) && rest.length > 0
    ? [...owner, first, rest.join('.')]
    : [...owner, first, ...rest];
}

/** Returns all strings nested in a value. */
function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

export const constraintsIn = (root: unknown): readonly unknown[] => {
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
 * Returns the edits that remove an entry, and the constraints that refer to it. Removing the last
 * member of a group also removes the group.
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
      remedy: marked`First add a device for a remaining node: [[nyxctl fence-device add --help]]. Or remove the node and set \`fencing: unfenced\` in a single change: [[nyxctl config edit]]`,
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

/** Formats a value for display, like single-line YAML without quotes. */
export function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`;
  if (!isTree(value)) return String(value);
  const entries = Object.entries(value).map(([key, inner]) => `${key}: ${flowText(inner)}`);
  return `{ ${entries.join(', ')} }`;
}

/** Returns the names of the fence devices or alerts in a configuration. */
export const entryNames = (document: string, noun: 'fence-device' | 'alert'): readonly string[] =>
  Object.keys(below(readValue(document), SECTIONS[noun]));
