/**
 * `resource`, `node`, `fence`, `alert`, `defaults` and `constraint`: the most common configuration changes, implemented
 * as edits of the configuration file that preserve its comments and order. Like `config apply`, each command shows the
 * plan, asks for confirmation and submits the whole document.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  type DocumentEdit,
  type DocumentPath,
  editDocument,
  readConfiguration,
  readValue,
  toDocument,
} from '@nyx/crm/configuration';
import { roomFor } from '@nyx/crm/joining';
import { NyxError, printable } from '@nyx/foundation';
import type { Command, CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';
import {
  assignments,
  constraintIndex,
  constraintText,
  constraintWords,
  defaultFenceAction,
  documentEntry,
  entriesIn,
  type Noun,
  plainEntry,
  redactedSettings,
  removal,
  roomForDevices,
  settingPath,
  unknownEntry,
  valueText,
  writtenValue,
} from '../document-entries.ts';
import { DRAFT_OPTIONS, submitDraft } from '../draft.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { UsageError } from '../usage-error.ts';

interface Change {
  readonly edits: readonly DocumentEdit[];
  /** The arguments after `nyxctl`, as recorded in the configuration history. */
  readonly words: readonly string[];
}

async function changeDocument(
  context: CommandContext,
  options: GivenOptions,
  changeOf: (document: string) => Change,
): Promise<ExitCode> {
  const { document, version } = await context.api().configuration();
  const { edits, words } = changeOf(document);
  const origin = ['nyxctl', ...words].join(' ');
  const edited = editDocument(document, edits);
  // An edit that only reformats a value is dropped. The document is submitted even then, because it may be outdated,
  // and only the cluster can tell that nothing changes.
  const isSame = isDeepStrictEqual(readValue(edited), readValue(document));
  return submitDraft(context, options, { document: isSame ? document : edited, origin, base: version });
}

const ADD_OPTIONS: OptionDescriptions = {
  replace: { help: 'Replace an existing entry of this name that has other settings' },
  ...DRAFT_OPTIONS,
};

/** Returns a form in which `60s` equals `1min`, and a default equals an omitted value. */
function meaningOf(document: string): unknown {
  const read = readConfiguration(document, '');
  return read.ok ? toDocument(read.configuration) : readValue(document);
}

/** Adds the entry at the path `own`. Throws `NYX_CLI_ENTRY_EXISTS` if that would replace an entry without `--replace`. */
function addEntry(
  context: CommandContext,
  options: GivenOptions,
  [{ noun, what }, own]: readonly [Shape, DocumentPath],
  changeOf: (document: string) => Change,
): Promise<ExitCode> {
  const id = String(own.at(-1));
  return changeDocument(context, options, (document) => {
    const { edits, words } = changeOf(document);
    const existing = entriesIn(document, noun).get(id);
    if (!existing) return { edits, words };
    const isInPlace = isDeepStrictEqual(existing.own, own);
    if (isInPlace && isDeepStrictEqual(meaningOf(editDocument(document, edits)), meaningOf(document)))
      return { edits: [], words };
    if (!options.has('replace')) {
      throw new NyxError(
        'NYX_CLI_ENTRY_EXISTS',
        `The configuration already has ${what} named ${id}, with other settings.`,
        {
          remedy: `To replace the whole entry, add --replace. To change single settings: nyxctl ${noun} set ${id} KEY=VALUE`,
        },
      );
    }
    // A resource that changes its group keeps its constraints, so only the last edit of its removal applies.
    const leaving = isInPlace ? [] : removal(document, noun, id).slice(-1);
    return { edits: [...leaving, ...edits], words: [...words, '--replace'] };
  });
}

/** Removing something that is absent succeeds, so a note must reveal a misspelled name. */
function alreadyAbsent({ terminal }: CommandContext, note: string): readonly DocumentEdit[] {
  terminal.note(note);
  return [];
}

const MANY = 1000;
const KEYS: Readonly<Record<Noun, string>> = {
  resource: 'stickiness or operations.start.timeout; any other KEY is an agent parameter',
  fence: 'targets, delay or with; any other KEY is an agent parameter',
  alert: 'events or timeout; any other KEY is a parameter of the alert agent',
  node: 'votes, attributes.NAME or capacity.NAME',
  defaults: 'stickiness, migration-threshold or without-quorum',
};
const settingsHelp = (noun: Noun): string =>
  `KEY is a key of the configuration file, such as ${KEYS[noun]}. VALUE may use the YAML forms { ... } and [ ... ].`;

const WHEN: OptionDescriptions = {
  when: {
    value: 'CONDITION',
    help: 'Change the settings that apply only while CONDITION is true, such as "weekdays 6 and hours 22-23"',
  },
};
/** Only resources and defaults can have time-dependent settings, so only they take `--when`. */
const optionsOf = ({ noun }: Shape): OptionDescriptions =>
  noun === 'resource' || noun === 'defaults' ? { ...WHEN, ...DRAFT_OPTIONS } : DRAFT_OPTIONS;

interface Shape {
  readonly noun: Noun;
  /** The entry's description in help text (`what`), and its placeholder in the usage line (`name`). */
  readonly what: string;
  readonly name: string;
  readonly example: string;
  readonly setting: string;
}

/** Returns the `--when` option as recorded in the configuration history. */
const whenWords = (options: GivenOptions): readonly string[] => {
  const condition = options.value('when');
  return condition === null ? [] : ['--when', condition];
};

const setting = (shape: Shape): Command => {
  const { noun, what, name, example, setting: given } = shape;
  const isNamed = name !== '';
  return {
    summary: `Change settings of ${what}`,
    argumentsUsage: `${isNamed ? `${name} ` : ''}KEY=VALUE...`,
    argumentCount: [isNamed ? 2 : 1, MANY],
    options: optionsOf(shape),
    details: [settingsHelp(noun)],
    examples: [['nyxctl', noun, 'set', ...(isNamed ? [example] : []), given].join(' ')],
    async run(context, given, options) {
      const [id, words] = isNamed ? [given[0] ?? '', given.slice(1)] : ['', given];
      return changeDocument(context, options, (document) => {
        const entry = documentEntry(document, noun, id);
        const named = isNamed ? [id] : [];
        return {
          edits: assignments(entry, words, options.value('when')),
          words: [noun, 'set', ...named, ...redactedSettings(entry, words), ...whenWords(options)],
        };
      });
    },
  };
};

const unsetting = (shape: Shape): Command => {
  const { noun, what, name, example, setting: given } = shape;
  const isNamed = name !== '';
  return {
    summary: `Reset settings of ${what}`,
    argumentsUsage: `${isNamed ? `${name} ` : ''}KEY...`,
    argumentCount: [isNamed ? 2 : 1, MANY],
    options: optionsOf(shape),
    details: ['Removes each KEY from the configuration, so that its default applies.'],
    examples: [['nyxctl', noun, 'unset', ...(isNamed ? [example] : []), given.split('=', 1)[0]].join(' ')],
    async run(context, given, options) {
      const [id, keys] = isNamed ? [given[0] ?? '', given.slice(1)] : ['', given];
      return changeDocument(context, options, (document) => ({
        edits: [...new Set(keys)].flatMap((key) => {
          const path = settingPath(documentEntry(document, noun, id), key, options.value('when'));
          if (writtenValue(document, path) !== undefined) return [{ type: 'remove', path } as const];
          return alreadyAbsent(context, `${key} is not set for ${id || noun} in the configuration.`);
        }),
        words: [noun, 'unset', ...given, ...whenWords(options)],
      }));
    },
  };
};

const removing = ({ noun, what, name, example }: Shape, details: readonly string[]): Command => ({
  summary: `Remove ${what} from the configuration`,
  argumentsUsage: name,
  argumentCount: [1, 1],
  options: DRAFT_OPTIONS,
  details,
  examples: [`nyxctl ${noun} remove ${example}`],
  async run(context, [id = ''], options) {
    return changeDocument(context, options, (document) => ({
      edits: entriesIn(document, noun).has(id)
        ? removal(document, noun, id)
        : alreadyAbsent(context, unknownEntry(document, noun, id)),
      words: [noun, 'remove', id],
    }));
  },
});

const RESOURCE: Shape = {
  noun: 'resource',
  what: 'a resource',
  name: 'RESOURCE',
  example: 'web',
  setting: 'stickiness=200',
};
const NODE: Shape = { noun: 'node', what: 'a node', name: 'NODE', example: 'nyx-third', setting: 'attributes.rack=b' };
const DEVICE: Shape = {
  noun: 'fence',
  what: 'a fence device',
  name: 'DEVICE',
  example: 'power-third',
  setting: 'timeout=90s',
};
const ALERT: Shape = { noun: 'alert', what: 'an alert', name: 'ALERT', example: 'chat', setting: 'timeout=30s' };
const DEFAULTS: Shape = {
  noun: 'defaults',
  what: 'the resource defaults',
  name: '',
  example: '',
  setting: 'stickiness=200',
};

const PLACES: OptionDescriptions = {
  group: { value: 'GROUP', help: 'Append the resource to this group, creating the group if needed' },
  clone: { help: 'Clone the resource: run an instance on every node' },
  promotable: { help: 'Make a promotable clone: run an instance on every node and promote one' },
};

export const resourceAdd: Command = {
  summary: 'Add a resource',
  argumentsUsage: 'RESOURCE AGENT [KEY=VALUE...]',
  argumentCount: [2, MANY],
  options: { ...PLACES, ...ADD_OPTIONS },
  details: [settingsHelp('resource')],
  examples: [
    'nyxctl resource add vip ocf:heartbeat:IPaddr2 ip=192.168.2.9 --group web',
    'nyxctl resource add cache ocf:heartbeat:redis --clone stickiness=200',
  ],
  async run(context, [id = '', agent = '', ...words], options) {
    const places = Object.keys(PLACES).filter((name) => options.has(name));
    if (places.length > 1) throw new UsageError(`--${places.join(' and --')} cannot be used together.`);
    const [place] = places;
    const group = options.value('group');
    const own = group === null ? ['resources', id] : ['resources', group, 'group', id];
    return addEntry(context, options, [RESOURCE, own], () => {
      const plain = plainEntry('resource', own);
      const isCopied = place === 'clone' || place === 'promotable';
      const text = `{ agent: ${valueText(agent)} }`;
      const entry = isCopied ? { ...plain, agent: [...own, 'primitive'] } : plain;
      const placed = place === undefined ? [] : [`--${place}`, ...(group === null ? [] : [group])];
      return {
        edits: [
          { type: 'set', path: own, text: isCopied ? `{ ${place}: {}, primitive: ${text} }` : text, isBlock: true },
          ...assignments(entry, words),
        ],
        words: ['resource', 'add', id, agent, ...redactedSettings(entry, words), ...placed],
      };
    });
  },
};
export const resourceRemove = removing(RESOURCE, [
  'Stops the resource and removes the constraints that refer to it. RESOURCE may be a group.',
]);
export const resourceSet = setting(RESOURCE);
export const resourceUnset = unsetting(RESOURCE);

export const nodeAdd: Command = {
  summary: 'Add a node to the configuration',
  argumentsUsage: 'NODE KEY=VALUE...',
  argumentCount: [2, MANY],
  options: ADD_OPTIONS,
  details: ['Afterwards, copy the configuration file and the cluster key to the new node, and start nyxd there.'],
  examples: ['nyxctl node add nyx-third id=3 links=[12.0.1.3,10.77.1.3]'],
  async run(context, [name = '', ...words], options) {
    const entry = plainEntry('node', ['nodes', name]);
    return addEntry(context, options, [NODE, entry.own], (document) => ({
      edits: [...roomFor(document, name), ...assignments(entry, words)],
      words: ['node', 'add', name, ...redactedSettings(entry, words)],
    }));
  },
};
export const nodeRemove = removing(NODE, [
  'The node must have left the cluster or been fenced. Constraints that refer to it, and fence devices with no other target, are removed too.',
]);
export const nodeSet = setting(NODE);
export const nodeUnset = unsetting(NODE);

export const fenceAdd: Command = {
  summary: 'Add a fence device',
  argumentsUsage: 'DEVICE AGENT KEY=VALUE...',
  argumentCount: [3, MANY],
  options: ADD_OPTIONS,
  details: [settingsHelp('fence')],
  examples: ['nyxctl fence add power-third fence_ipmilan targets=[nyx-third] ip=10.0.9.3'],
  async run(context, [id = '', agent = '', ...words], options) {
    const entry = plainEntry('fence', ['fencing', id]);
    return addEntry(context, options, [DEVICE, entry.own], (document) => {
      const edits: readonly DocumentEdit[] = [
        ...roomForDevices(document),
        { type: 'set', path: entry.own, text: `{ agent: ${valueText(agent)} }` },
        ...assignments(entry, words),
      ];
      return {
        edits: [...edits, ...defaultFenceAction(editDocument(document, edits), id, document)],
        words: ['fence', 'add', id, agent, ...redactedSettings(entry, words)],
      };
    });
  },
};
export const fenceRemove = removing(DEVICE, [
  'If a node without a fence device is lost, its resources do not fail over.',
]);
export const fenceSet = setting(DEVICE);
export const fenceUnset = unsetting(DEVICE);

export const alertAdd: Command = {
  summary: 'Add an alert recipient',
  argumentsUsage: 'ALERT KIND KEY=VALUE...',
  argumentCount: [3, MANY],
  options: ADD_OPTIONS,
  details: [
    'KIND is mattermost or webhook (with webhook=ADDRESS), mail (with recipients=[ADDRESS,...]), or ocf for an alert agent (with program=PATH).',
    'By default, an alert is sent when a service goes down or recovers, and when redundancy is lost or restored; an ocf alert ' +
      'agent receives fencing, node and operation events instead. Use events=[...] to change that. To send a test message: nyxctl alert test ALERT',
  ],
  examples: [
    "nyxctl alert add chat mattermost webhook='{ secret: mattermost }'",
    'nyxctl alert add on-call mail recipients=[ops@example.org] events=[service]',
  ],
  async run(context, [id = '', kind = '', ...words], options) {
    const entry = plainEntry('alert', ['alerts', id]);
    return addEntry(context, options, [ALERT, entry.own], () => ({
      edits: [{ type: 'set', path: entry.own, text: `{ to: ${valueText(kind)} }` }, ...assignments(entry, words)],
      words: ['alert', 'add', id, kind, ...redactedSettings(entry, words)],
    }));
  },
};
export const alertRemove = removing(ALERT, ['No further alerts are sent to this recipient.']);
export const alertSet = setting(ALERT);
export const alertUnset = unsetting(ALERT);

export const defaultsSet = setting(DEFAULTS);
export const defaultsUnset = unsetting(DEFAULTS);

export const constraintAdd: Command = {
  summary: 'Add a location, colocation or ordering constraint',
  argumentsUsage: 'WORD...',
  argumentCount: [2, MANY],
  options: DRAFT_OPTIONS,
  details: [
    'Write each key of the constraint as in the configuration file, followed by its value. Join the steps of an ordering constraint with "then".',
  ],
  examples: [
    'nyxctl constraint add locate web prefer nyx-primary',
    'nyxctl constraint add colocate web with promoted data',
    'nyxctl constraint add order promote data then web',
    "nyxctl constraint add locate web avoid 'pingd < 1' score must",
    'nyxctl constraint add order disks then [web,mail]',
  ],
  async run(context, words, options) {
    return changeDocument(context, options, (document) => ({
      edits:
        constraintIndex(document, words) >= 0
          ? []
          : [{ type: 'add', path: ['constraints'], text: constraintText(words) }],
      words: ['constraint', 'add', ...words],
    }));
  },
};

export const constraintList: Command = {
  summary: 'List constraints and their numbers',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {},
  details: ['Constraints are shown in the syntax of constraint add.'],
  examples: ['nyxctl constraint list'],
  async run(context) {
    const { document } = await context.api().configuration();
    const constraints = constraintWords(document).map((text, index) => ({ number: index + 1, text }));
    context.result(constraints);
    const lines = constraints.map(({ number, text }) => `${String(number).padStart(3)}  ${printable(text)}`);
    for (const line of lines.length === 0 ? ['No constraints are configured.'] : lines) context.terminal.print(line);
    return EXIT.done;
  },
};

export const constraintRemove: Command = {
  summary: 'Remove a constraint',
  argumentsUsage: 'NUMBER | WORD...',
  argumentCount: [1, MANY],
  options: DRAFT_OPTIONS,
  details: [
    'Give the number shown by constraint list, or the words of constraint add. Use the words in scripts, because the numbers change.',
  ],
  examples: ['nyxctl constraint remove 2', 'nyxctl constraint remove locate web prefer nyx-primary'],
  async run(context, given, options) {
    const text = given.join(' ');
    const isNumber = !text.includes(' ');
    return changeDocument(context, options, (document) => {
      const index = isNumber ? Number(text) - 1 : constraintIndex(document, given);
      if (!isNumber && index < 0)
        return {
          edits: alreadyAbsent(context, `Unknown constraint "${text}".`),
          words: ['constraint', 'remove', text],
        };
      const words = constraintWords(document)[index];
      if (words === undefined) {
        throw new UsageError(`Unknown constraint number ${text}.`, 'List the constraints: nyxctl constraint list');
      }
      // Record the removed constraint's text in the history rather than its number, because the remaining constraints
      // are renumbered.
      return {
        edits: [{ type: 'remove', path: ['constraints', index] }],
        words: ['constraint', 'remove', `(${words})`],
      };
    });
  },
};
