/**
 * `resource`, `node`, `fence-device`, `alert`, `defaults`, `options` and `constraint`: the most common configuration changes, implemented
 * as edits of the configuration file that preserve its comments and order. Like `config apply`, each command shows the
 * plan and submits the whole document.
 */
import { dataResources, readConfiguration, SETTINGS } from '@nyx/config';
import { applyEntryChange, constraintWords, type Noun, originOfChange } from '@nyx/config/editing';
import type { EntryChange, NamedEntryChange } from '@nyx/contract';
import { marked, printable } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import { confirmPrompt, DRAFT_OPTIONS, submitDraft } from '../changes/draft.ts';
import type { Command, CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { attemptLines } from './equipment.ts';

/** True for a new fence device, a new resource without data, and a client probe. `edited` is the changed document. */
function isRoutineChange(change: EntryChange, edited: string): boolean {
  if (change.noun === 'constraint' || change.replace) return false;
  const { noun, verb, id, set = {}, ...rest } = change;
  if (noun !== 'resource') return noun === 'fence-device' && verb === 'add';
  if (verb !== 'add') return Object.keys(set).join() === 'clients' && Object.keys(rest).length === 0;
  const read = readConfiguration(edited, '');
  // A promotable clone replicates data, whichever agent it has.
  return read.ok && change.mode !== 'promotable' && !dataResources(read.configuration).includes(id);
}

async function changeDocument(
  context: CommandContext,
  options: GivenOptions,
  wanted: EntryChange | ((document: string) => EntryChange),
): Promise<ExitCode> {
  const { document, version } = await context.api().configuration();
  const change = typeof wanted === 'function' ? wanted(document) : wanted;
  const edited = applyEntryChange(document, change, (note) => context.terminal.note(note));
  // After a change of a fence device, `testingDevice` suggests the next step, which depends on the test.
  const next = change.noun === 'fence-device' && change.verb !== 'remove' ? null : 'status';
  const isRoutine = confirmPrompt(context, options) !== null && isRoutineChange(change, edited);
  // An unchanged document is submitted too, because it may be outdated. Only the cluster can tell that nothing changes.
  return submitDraft(context, options, {
    document: edited,
    origin: originOfChange(change),
    base: version,
    next,
    isRoutine,
  });
}

/** Parses `KEY=VALUE` arguments. Throws a {@link UsageError} for an argument of any other form. */
const assignments = (words: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    words.map((word) => {
      const at = word.indexOf('=');
      if (at < 1) throw new UsageError(`Invalid setting "${word}".`, 'Use the form KEY=VALUE.');
      return [word.slice(0, at), word.slice(at + 1)];
    }),
  );

const EXCLUSIVE_OPTIONS = [
  ['group', 'clone', 'promotable'],
  ['before', 'after', 'clone', 'promotable'],
  ['clone', 'promotable', 'no-clone'],
  ['group', 'no-group'],
  ['before', 'after', 'no-group'],
];

/** Returns the parts of a change that are given as options. */
function optionParts(options: GivenOptions): Partial<NamedEntryChange> {
  for (const names of EXCLUSIVE_OPTIONS) {
    const given = names.filter((name) => options.has(name));
    if (given.length > 1) throw new UsageError(`--${given.join(' and --')} cannot be used together.`);
  }
  const valued = options.inOrder.filter(({ name }) => ['group', 'before', 'after', 'when'].includes(name));
  const unset = options.inOrder.flatMap(({ name, value }) => (name === 'unset' ? (value ?? []) : []));
  return {
    ...Object.fromEntries(valued.map(({ name, value }) => [name, value])),
    ...(unset.length > 0 && { unset }),
    ...(options.has('no-group') && { group: '' }),
    ...(options.has('no-clone') && { mode: 'single' }),
    ...(options.has('clone') && { mode: 'clone' }),
    ...(options.has('promotable') && { mode: 'promotable' }),
    ...(options.has('replace') && { replace: true }),
  };
}

const ADD_OPTIONS: OptionDescriptions = {
  replace: { help: 'Replace an existing entry of this name that has other settings' },
  ...DRAFT_OPTIONS,
};

const adding =
  (noun: Noun): Command['run'] =>
  async (context, [id = '', ...rest], options) => {
    const given =
      noun === 'node' ? { set: assignments(rest) } : { agent: rest[0] ?? '', set: assignments(rest.slice(1)) };
    return changeDocument(context, options, { ...optionParts(options), noun, verb: 'add', id, ...given });
  };

const KEYS: Readonly<Record<Noun, string>> = {
  resource:
    'stickiness, operations.start.timeout or clients (the URL of the client probe); any other KEY is an agent parameter',
  'fence-device': 'targets, delay or with; any other KEY is an agent parameter',
  alert: 'events or timeout; any other KEY is a parameter of the alert agent',
  node: 'votes, attributes.NAME or capacity.NAME',
  defaults: 'stickiness, migration-threshold or operation-timeout',
  options: 'without-quorum or fencing-grace-period',
};
const settingsHelp = (noun: Noun): string =>
  `KEY is a key of the configuration file, such as ${KEYS[noun]}. VALUE may use the YAML forms { ... } and [ ... ].`;

const WHEN: OptionDescriptions = {
  when: {
    value: 'CONDITION',
    help: 'Change the settings that apply only while CONDITION is true, such as "weekdays 6 and hours 22-23" (experimental)',
  },
};
/** Only resources and defaults can have time-dependent settings, so only they take `--when`. */
const optionsOf = ({ noun }: Shape): OptionDescriptions =>
  noun === 'resource' || noun === 'defaults' ? { ...WHEN, ...DRAFT_OPTIONS } : DRAFT_OPTIONS;

interface Shape {
  readonly noun: Noun;
  /** The entry's placeholder in the usage line. */
  readonly name: string;
  readonly example: string;
  readonly setting: string;
}

const setting = (shape: Shape, more: OptionDescriptions = {}): Command => {
  const { noun, name, example, setting: given } = shape;
  const isNamed = name !== '';
  return {
    argumentsUsage: `${isNamed ? `${name} ` : ''}[KEY=VALUE...]`,
    options: {
      ...more,
      unset: { value: 'KEY', help: 'Also reset this setting; may be repeated' },
      ...optionsOf(shape),
    },
    details: [settingsHelp(noun)],
    examples: [['nyxctl', noun, 'set', ...(isNamed ? [example] : []), given].join(' ')],
    async run(context, given, options) {
      const [id, words] = isNamed ? [given[0] ?? '', given.slice(1)] : ['', given];
      const parts = optionParts(options);
      if (words.length === 0 && Object.keys(parts).every((part) => part === 'when'))
        throw new UsageError('No change was given.', 'Add a setting in the form KEY=VALUE.');
      return changeDocument(context, options, { ...parts, noun, verb: 'set', id, set: assignments(words) });
    },
  };
};

const unsetting = (shape: Shape): Command => {
  const { noun, name, example, setting: given } = shape;
  const isNamed = name !== '';
  return {
    argumentsUsage: `${isNamed ? `${name} ` : ''}KEY...`,
    options: optionsOf(shape),
    details: ['Removes each KEY from the configuration, so that its default applies.'],
    examples: [['nyxctl', noun, 'unset', ...(isNamed ? [example] : []), given.split('=', 1)[0]].join(' ')],
    async run(context, given, options) {
      const [id, unset] = isNamed ? [given[0] ?? '', given.slice(1)] : ['', [...given]];
      return changeDocument(context, options, { ...optionParts(options), noun, verb: 'set', id, unset });
    },
  };
};

const removing = ({ noun, name, example }: Shape, details: readonly string[]): Command => ({
  argumentsUsage: name,
  options: DRAFT_OPTIONS,
  details,
  examples: [`nyxctl ${noun} remove ${example}`],
  run: (context, [id = ''], options) => changeDocument(context, options, { noun, verb: 'remove', id }),
});

const RESOURCE: Shape = {
  noun: 'resource',

  name: 'RESOURCE',
  example: 'web',
  setting: 'stickiness=200',
};
const NODE: Shape = { noun: 'node', name: 'NODE', example: 'nyx-third', setting: 'attributes.rack=b' };
const DEVICE: Shape = {
  noun: 'fence-device',

  name: 'DEVICE',
  example: 'power-third',
  setting: 'timeout=90s',
};
const ALERT: Shape = { noun: 'alert', name: 'ALERT', example: 'chat', setting: 'timeout=30s' };
const DEFAULTS: Shape = {
  noun: 'defaults',

  name: '',
  example: '',
  setting: 'stickiness=200',
};
const OPTIONS: Shape = { noun: 'options', name: '', example: '', setting: 'fencing-grace-period=5s' };

const PLACES: OptionDescriptions = {
  group: { value: 'GROUP', help: 'Append the resource to this group, creating the group if needed' },
  before: { value: 'MEMBER', help: 'Put the resource directly before this member of a group' },
  after: { value: 'MEMBER', help: 'Put the resource directly after this member of a group' },
  clone: { help: 'Clone the resource: run an instance on every node' },
  promotable: { help: 'Make a promotable clone: run an instance on every node and promote one' },
};

export const resourceAdd: Command = {
  argumentsUsage: 'RESOURCE AGENT [KEY=VALUE...]',
  options: { ...PLACES, ...ADD_OPTIONS },
  details: [settingsHelp('resource')],
  examples: [
    'nyxctl resource add vip ocf:heartbeat:IPaddr2 ip=192.168.2.9 --group web',
    'nyxctl resource add cache ocf:heartbeat:redis --clone stickiness=200',
  ],
  run: adding('resource'),
};
export const resourceRemove = removing(RESOURCE, [
  'Stops the resource and removes the constraints that refer to it. RESOURCE may be a group.',
]);
export const resourceSet = setting(RESOURCE, {
  ...PLACES,
  'no-group': { help: 'Take the resource out of its group' },
  'no-clone': { help: 'Run a single instance instead of a clone' },
});
export const resourceUnset = unsetting(RESOURCE);

export const nodeAdd: Command = {
  argumentsUsage: 'NODE KEY=VALUE...',
  options: ADD_OPTIONS,
  details: ['Afterwards, copy the configuration file and the cluster key to the new node, and start nyxd there.'],
  examples: ['nyxctl node add nyx-third id=3 links=[10.0.1.3,10.77.1.3]'],
  run: adding('node'),
};
export const nodeSet = setting(NODE);
export const nodeUnset = unsetting(NODE);

/** Makes `command` test the device that it has changed. The change is committed by then, and stays. */
const testingDevice = (command: Command): Command => ({
  ...command,
  details: [
    ...command.details,
    marked`Afterwards the command tests the device as \`nyxctl fence-device test\` does, except with --json or --no-wait. If the test fails, the change stays, and the exit code is 1.`,
  ],
  async run(context, given, options) {
    const code = await command.run(context, given, options);
    if (code === EXIT.refused || options.has('json') || options.has('no-wait')) return code;
    const [{ terminal, program }, device = ''] = [context, given[0]];
    terminal.print(`Testing ${printable(device)}. No node is powered off.`);
    const report = await context
      .api()
      .testDevice(device)
      .catch(() => null);
    for (const line of report ? attemptLines(report) : []) terminal.print(line);
    if (report?.works) {
      if (code === EXIT.done) terminal.print(terminal.styles.dim(marked`Next: [[${program} status]]`));
      return code;
    }
    terminal.note(
      marked`${printable(device)} is configured, but has not passed its test. Repeat the test: [[${program} fence-device test ${printable(device)}]]`,
    );
    return code === EXIT.done ? EXIT.failed : code;
  },
});

export const fenceAdd = testingDevice({
  argumentsUsage: 'DEVICE AGENT KEY=VALUE...',
  options: ADD_OPTIONS,
  details: [settingsHelp('fence-device')],
  examples: ['nyxctl fence-device add bmc-3 fence_ipmilan targets=[nyx-third] ip=10.0.9.3'],
  run: adding('fence-device'),
});
export const fenceRemove = removing(DEVICE, [
  'If a node without a fence device is lost, its resources do not fail over.',
]);
export const fenceSet = testingDevice(setting(DEVICE));
export const fenceUnset = testingDevice(unsetting(DEVICE));

export const alertAdd: Command = {
  argumentsUsage: 'ALERT KIND KEY=VALUE...',
  options: ADD_OPTIONS,
  details: [
    'KIND is mattermost or webhook (with webhook=ADDRESS, and optionally proxy=URL), mail (with recipients=[ADDRESS,...]), or ocf for an alert agent (with program=PATH).',
    'By default, an alert is sent when a service goes down or recovers, and when a problem has lasted a minute or is resolved; an ocf alert ' +
      marked`agent receives fencing, node and operation events instead. To choose other kinds of events, use events=[...]. For Japanese alerts, add language=ja. To send a test message: [[nyxctl alert test ALERT]]`,
  ],
  examples: [
    "nyxctl alert add chat mattermost webhook='{ secret: mattermost }'",
    'nyxctl alert add ops mail recipients=[ops@example.org] events=[service-down]',
  ],
  run: adding('alert'),
};
export const alertRemove = removing(ALERT, ['No further alerts are sent to this recipient.']);
export const alertSet = setting(ALERT);
export const alertUnset = unsetting(ALERT);

export const defaultsSet = setting(DEFAULTS);
export const defaultsUnset = unsetting(DEFAULTS);
export const optionsSet = setting(OPTIONS);
export const optionsUnset = unsetting(OPTIONS);

function givenConstraint(text: string): string {
  const [first = ''] = text.split(/\s/, 1);
  if (first.startsWith('{') || SETTINGS.constraint.includes(first)) return text;
  throw new UsageError(
    `A constraint cannot start with "${first}".`,
    'Start with one of: locate, colocate, separate, order.',
  );
}

/** Replaces a number by the constraint's text, which stays meaningful in the history when the numbers change. */
function existingConstraint(document: string, given: string): string {
  const text = given.includes(' ') ? givenConstraint(given) : constraintWords(document)[Number(given) - 1];
  if (text !== undefined) return text;
  throw new UsageError(`Unknown constraint number ${given}.`, marked`List the constraints: [[nyxctl constraint list]]`);
}

export const constraintAdd: Command = {
  argumentsUsage: 'WORD...',
  options: {
    replace: { value: 'CONSTRAINT', help: 'Change this constraint, given by its number or its quoted words' },
    ...DRAFT_OPTIONS,
  },
  details: [
    'Write each key of the constraint as in the configuration file, followed by its value. Join the steps of an ordering constraint with "then". The YAML form { ... } is accepted too.',
  ],
  examples: [
    'nyxctl constraint add locate web prefer nyx-primary',
    'nyxctl constraint add colocate web with promoted data',
    'nyxctl constraint add order promote data then web',
    "nyxctl constraint add locate web avoid 'pingd < 1' score must",
    'nyxctl constraint add order disks then [web,mail]',
  ],
  async run(context, words, options) {
    const [add, old] = [givenConstraint(words.join(' ')), options.value('replace')];
    return changeDocument(context, options, (document) => ({
      noun: 'constraint',
      add,
      ...(old !== null && { remove: existingConstraint(document, old) }),
    }));
  },
};

export const constraintList: Command = {
  argumentsUsage: '',
  options: {},
  details: ['Constraints are shown in the syntax of constraint add.'],
  examples: ['nyxctl constraint list'],
  async run(context) {
    const { document } = await context.api().configuration();
    const constraints = constraintWords(document).map((text, index) => ({ number: index + 1, text }));
    context.result({ constraints });
    const lines = constraints.map(({ number, text }) => `${String(number).padStart(3)}  ${printable(text)}`);
    for (const line of lines.length === 0 ? ['No constraints are configured.'] : lines) context.terminal.print(line);
    return EXIT.done;
  },
};

export const constraintRemove: Command = {
  argumentsUsage: 'NUMBER | WORD...',
  options: DRAFT_OPTIONS,
  details: [
    'Give the number shown by constraint list, or the words of constraint add. Use the words in scripts, because the numbers change.',
  ],
  examples: ['nyxctl constraint remove 2', 'nyxctl constraint remove locate web prefer nyx-primary'],
  run: (context, given, options) =>
    changeDocument(context, options, (document) => ({
      noun: 'constraint',
      remove: existingConstraint(document, given.join(' ')),
    })),
};

const banCommand = (verb: 'ban' | 'unban', details: string): Command => ({
  argumentsUsage: 'RESOURCE NODE',
  options: DRAFT_OPTIONS,
  details: [details],
  examples: [`nyxctl ${verb} web nyx-secondary`],
  run(context, [resource, node], options) {
    const text = `locate ${resource} avoid ${node} score must`;
    return changeDocument(context, options, { noun: 'constraint', [verb === 'ban' ? 'add' : 'remove']: text });
  },
});

export const ban = banCommand(
  'ban',
  'Adds the constraint "locate RESOURCE avoid NODE score must". Until unban, the resource never runs on NODE, even if no ' +
    marked`other node is left. To move a resource once: [[nyxctl move RESOURCE]]`,
);
export const unban = banCommand(
  'unban',
  marked`Removes the constraint that ban added. To list the bans: [[nyxctl constraint list]]`,
);
