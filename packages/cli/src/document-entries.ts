/**
 * What commands call the entries of a configuration, as edits of its document: `port=80` of `web` is `resources.web.parameters.port`, wherever
 * `web` stands.
 */
import { type DocumentEdit, type DocumentPath, readValue, SETTINGS } from '@nyx/crm/configuration';
import { NyxError, nearestWord } from '@nyx/foundation';
import { UsageError } from './usage-error.ts';

type Tree = Readonly<Record<string, unknown>>;

const isTree = (value: unknown): value is Tree => typeof value === 'object' && value !== null && !Array.isArray(value);
const below = (tree: unknown, key: string): Tree => {
  const value = isTree(tree) ? tree[key] : undefined;
  return isTree(value) ? value : {};
};

/** Where the settings of an entry stand. */
export interface DocumentEntry {
  readonly own: DocumentPath;
  /** Where its agent stands, with parameters and operations: of a clone below what it copies. */
  readonly agent: DocumentPath;
  /** Keys that are settings; `null`: all. */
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

/** The settings of an entry at `own`, which has an agent there. */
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

/** The entry of that name. Throws where the document has none. */
export function documentEntry(document: string, noun: Noun, id: string): DocumentEntry {
  const root = readValue(document);
  if (noun === 'defaults') return plainEntry(noun, ['defaults']);
  const section = SECTIONS[noun];
  const entries = below(root, section);
  if (id in entries) {
    const entry = plainEntry(noun, [section, id]);
    return 'primitive' in below(entries, id) ? { ...entry, agent: [...entry.own, 'primitive'] } : entry;
  }
  const members =
    noun === 'resource'
      ? Object.keys(entries).map((group) => [group, below(below(entries, group), 'group')] as const)
      : [];
  const place = members.find(([, group]) => id in group);
  if (place) return plainEntry(noun, [section, place[0], 'group', id]);
  const near = nearestWord(id, [...Object.keys(entries), ...members.flatMap(([, group]) => Object.keys(group))]);
  throw new NyxError(UNKNOWN[noun], `${section} has no ${id}${near === null ? '.' : `. Did you mean ${near}?`}`);
}

/** Where a setting or parameter of the entry stands; `when`: the condition under which alone it holds. */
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

/** Taking settings out, as edits. Throws a {@link UsageError} for one that is not there. */
export function removals(
  document: string,
  entry: DocumentEntry,
  keys: readonly string[],
  when: string | null = null,
): readonly DocumentEdit[] {
  const root = readValue(document);
  return keys.map((key) => {
    const path = settingPath(entry, key, when);
    const value = path.reduce<unknown>((inner, each) => (isTree(inner) ? inner[each] : undefined), root);
    if (value === undefined) throw new UsageError(`${entry.own.at(-1)} has no ${key} in the configuration.`);
    return { type: 'remove', path };
  });
}

/** Text that stands for itself in YAML, also within brackets. */
const PLAIN = /^[\w./+=][\w./+=:-]*(?: [\w./+=][\w./+=:-]*)*$/;

/** A value as people give it, as YAML on one line: `{ ... }` and `[ ... ]` are taken as they are. */
export const valueText = (value: string): string =>
  /^[[{]/.test(value) || (PLAIN.test(value) && !value.endsWith(':') && !value.includes(': '))
    ? value
    : JSON.stringify(value);

/** `KEY=VALUE` as edits. Throws a {@link UsageError} for what is none. */
export const assignments = (
  entry: DocumentEntry,
  words: readonly string[],
  when: string | null = null,
): readonly DocumentEdit[] =>
  words.map((word) => {
    const at = word.indexOf('=');
    if (at < 1) throw new UsageError(`${word} is no setting.`, 'Write it as KEY=VALUE.');
    return { type: 'set', path: settingPath(entry, word.slice(0, at), when), text: valueText(word.slice(at + 1)) };
  });

/** Keys below which an agent's parameters stand, or an address that lets anybody write to a chat. */
const UNTOLD: readonly unknown[] = ['parameters', 'parameters-on', 'primitive', 'group', 'webhook', 'recipients'];

/**
 * `KEY=VALUE` for the history, which more people read than the document. A parameter of an agent may be a password, so its value is left out; what is
 * set of the cluster is told.
 */
export const tellable = (entry: DocumentEntry, words: readonly string[]): readonly string[] =>
  words.map((word) => {
    const [key = ''] = word.split('=', 1);
    const isSetting = entry.settings === null || entry.settings.includes(key.split('.', 1)[0] ?? '');
    return isSetting && !key.split('.').some((step) => UNTOLD.includes(step)) ? word : `${key}=...`;
  });

/** Every text in a value. */
function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

const constraintsIn = (root: unknown): readonly unknown[] => {
  const list = isTree(root) ? root.constraints : undefined;
  return Array.isArray(list) ? list : [];
};

/** Takes out what names one of `names`, which are about to go: nothing could be meant by it any more. Roles and steps stand before a name. */
function withoutMention(root: unknown, names: readonly string[]): readonly DocumentEdit[] {
  const isOfThem = (text: string): boolean => names.includes(text.split(' ').at(-1) ?? '');
  return constraintsIn(root)
    .flatMap((constraint, index) => (textsIn(constraint).some(isOfThem) ? [index] : []))
    .toReversed()
    .map((index) => ({ type: 'remove', path: ['constraints', index] }));
}

/** Takes an entry out, with the constraints that name it; the last member of a group goes with its group. */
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

/** Where the document does without devices, the first one takes the place of the word that says so. */
export function roomForDevices(document: string): readonly DocumentEdit[] {
  const root = readValue(document);
  return isTree(root) && root.fencing === 'unfenced' ? [{ type: 'set', path: ['fencing'], text: '' }] : [];
}

/** What only two nodes may say goes with one of them. It is the default once there are two again. */
const withoutTwoNode = (root: unknown): readonly DocumentEdit[] =>
  below(root, 'quorum')['two-node'] === true ? [{ type: 'remove', path: ['quorum', 'two-node'] }] : [];

/** Throws where every fence device would go with the node: nothing is started then, and whether to do without is for a person to say. */
function refuseLastDevice(root: unknown, node: string): void {
  const devices = below(root, 'fencing');
  const targets = Object.keys(devices).flatMap((device) => below(devices, device).targets);
  if (targets.length === 0 || targets.some((target) => target !== node)) return;
  if (below(root, 'watchdog')['self-fencing'] === true || Object.keys(below(root, 'resources')).length === 0) return;
  throw new NyxError(
    'NYX_CONFIG_NOTHING_STARTS',
    `The last fence device would go with ${node}, and without one no resource is started.`,
    {
      remedy:
        'First add one for a node that stays: nyxctl fence add. Or take the node out and write `fencing: unfenced` in one change: nyxctl edit',
    },
  );
}

/** A device has one target less, or goes with its last one. */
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

/** Separates the steps of an order on the command line. */
const THEN = 'then';

/** `locate web prefer alpha` as an entry of the list: each key of the file is followed by its value. */
export function constraintText(words: readonly string[]): string {
  const parts: [key: string, value: string[]][] = [];
  for (const word of words.flatMap((each) => each.split(/\s+/))) {
    // In a location it is a word of a condition: from 2030-01-31.
    const isOfCondition = word === 'from' && parts[0]?.[0] === 'locate';
    if (SETTINGS.constraint.includes(word) && !isOfCondition) parts.push([word, []]);
    else if (parts.length > 0) parts.at(-1)?.[1].push(word);
    else
      throw new UsageError(
        `A constraint does not begin with ${word}.`,
        `Begin with one of: locate, colocate, separate, order, ticket.`,
      );
  }
  const entries = parts.map(([key, value]) => {
    const steps = value.join(' ').split(` ${THEN} `).map(valueText);
    return `${key}: ${key === 'order' ? `[${steps.join(', ')}]` : steps.join(' ')}`;
  });
  return `{ ${entries.join(', ')} }`;
}

/** Lists and mappings as the file has them on one line. */
function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`;
  if (!isTree(value)) return String(value);
  const entries = Object.entries(value).map(([key, inner]) => `${key}: ${flowText(inner)}`);
  return `{ ${entries.join(', ')} }`;
}

/** The names of the devices or alerts of a document. */
export const entryNames = (document: string, noun: 'fence' | 'alert'): readonly string[] =>
  Object.keys(below(readValue(document), SECTIONS[noun]));

/** The tickets that constraints of the document are about. */
export const ticketNames = (document: string): readonly string[] =>
  constraintsIn(readValue(document)).flatMap((constraint) => (isTree(constraint) ? textsIn(constraint.ticket) : []));

/** The constraints of a document in the words that {@link constraintText} understands. */
export const constraintWords = (document: string): readonly string[] =>
  constraintsIn(readValue(document)).map((constraint) =>
    Object.entries(isTree(constraint) ? constraint : {})
      .map(([key, value]) => `${key} ${(key === 'order' ? [value].flat() : [value]).map(flowText).join(` ${THEN} `)}`)
      .join(' '),
  );
