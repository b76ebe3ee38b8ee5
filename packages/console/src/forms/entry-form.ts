/** The form of a resource or a fence device. Its change names only the settings that the user has changed. */
import type { AgentManual, EditableEntry, NamedEntryChange } from '@nyx/contract';
import {
  type Choice,
  FieldList,
  type FormContext,
  type FormField,
  type FormModel,
  plainChoices,
} from './form-model.ts';

/** Fence agents declare these as optional because each has an alternative, but nearly every device needs them. */
const USUAL_FENCE_PARAMETERS: readonly string[] = ['ip', 'username', 'password'];
const BOOLEAN = plainChoices(['true', 'false']);

export const agentOfEntry = ({ settings, inherited }: EditableEntry): string => settings.agent ?? inherited.agent ?? '';

export const listItems = (list: string): readonly string[] => list.match(/[^[\], ]+/g) ?? [];

class EntryFields extends FieldList {
  readonly set: Record<string, string> = {};
  readonly unset: string[] = [];
  readonly passwords: Record<string, string> = {};
  readonly context: FormContext;
  readonly entry: EditableEntry;

  constructor(context: FormContext, entry: EditableEntry) {
    super(context.inputs);
    this.context = context;
    this.entry = entry;
  }

  /** Adds the field of a setting, and records a change of its value. */
  setting(field: Omit<FormField, 'value' | 'initial'>): string {
    const { key, control } = field;
    const initial = this.entry.settings[key] ?? '';
    const choices = field.choices && (control ? field.choices : [['', ''] as const, ...field.choices]);
    const value = this.add({ ...field, choices, initial, fallback: this.entry.inherited[key] ?? field.fallback });
    if (value !== initial && value !== '') this.set[key] = value;
    else if (value !== initial) this.unset.push(key);
    return value;
  }
}

function addParameter(form: EntryFields, parameter: AgentManual['parameters'][number], isUsual: boolean): void {
  const { t, entries } = form.context;
  const { name, type, defaultValue, values } = parameter;
  const key = `parameters.${name}`;
  const initial = form.entry.settings[key] ?? '';
  // An existing entry may get a required value in other ways, such as `parameters-on`.
  const isRequired =
    parameter.required && !defaultValue && (form.entry.id === '' || initial !== '') && !(key in form.entry.inherited);
  const fold = parameter.required || isUsual ? undefined : 'parameters';
  const field = { key, label: name, fold, help: parameter.description, details: parameter.longDescription } as const;
  if (!parameter.secret && !initial.startsWith('{ secret:') && initial !== 'REDACTED') {
    const choices = values.length > 0 ? plainChoices(values) : undefined;
    form.setting({ ...field, type, isRequired, fallback: defaultValue ?? '', choices });
    return;
  }
  const password = form.add({
    ...field,
    key: `${key}#new`,
    control: 'password',
    isRequired: isRequired && !(form.context.inputs[key] ?? initial),
    help: initial === '' ? t.newPassword : t.changedPassword,
  });
  const stored = entries.secrets.map((secret): Choice => [`{ secret: ${secret} }`, secret]);
  const choices = initial === 'REDACTED' ? [[initial, t.inlineSecret] as const, ...stored] : stored;
  if (password !== '') form.passwords[key] = password;
  else if (choices.length > 0) form.setting({ key, fold, label: t.storedSecret(name), choices });
}

/** Required parameters come first. Optional ones are folded, unless an entry with the same agent uses them. */
function addParameters(form: EntryFields, peers: readonly EditableEntry[], usual: readonly string[]): void {
  const declared = form.context.manual?.parameters ?? [];
  const plain = { description: '', longDescription: '', required: false, secret: false, defaultValue: null };
  const undeclared = Object.keys(form.entry.settings)
    .flatMap((key) => /^parameters\.(.+)/.exec(key)?.[1] ?? [])
    .filter((name) => !declared.some((each) => each.name === name))
    .map((name) => ({ ...plain, name, type: 'string' as const, values: [] }));
  const rank = ({ name, required }: (typeof declared)[number]): number =>
    (usual.includes(name) ? usual.indexOf(name) : usual.length) - (required ? 100 : 0);
  for (const each of [...declared, ...undeclared].toSorted((left, right) => rank(left) - rank(right))) {
    const isUsed = peers.some(({ settings }) => `parameters.${each.name}` in settings);
    addParameter(form, each, isUsed || usual.includes(each.name));
  }
}

function addOperations(form: EntryFields, isPromotable: boolean): void {
  const { t, manual, inputs } = form.context;
  const known = { ...form.entry.inherited, ...form.entry.settings };
  const advised = (name: string) => manual?.actions.find((action) => action.name === name);
  const common = { fold: 'operations', type: 'duration' } as const;
  const listed = new Set(Object.keys(known).flatMap((key) => /^operations\.monitor\.\d+/.exec(key) ?? []));
  for (const monitor of listed.size > 0 ? listed : ['operations.monitor']) {
    if (known[monitor] === '[]') {
      form.setting({ key: monitor, fold: 'operations', label: t.monitoring, choices: [['[]', t.disabled]] });
      continue;
    }
    const [interval, timeout, role] = [`${monitor}.interval`, `${monitor}.timeout`, known[`${monitor}.role`]];
    const suffix = role ? ` (${role})` : '';
    const isRequired =
      !(interval in form.entry.inherited) && (listed.size > 0 || !!(inputs[timeout] ?? known[timeout]));
    form.setting({
      ...common,
      key: interval,
      label: t.interval + suffix,
      isRequired,
      fallback: advised('monitor')?.interval,
    });
    form.setting({
      ...common,
      key: timeout,
      label: t.timeouts.monitor + suffix,
      fallback: advised('monitor')?.timeout,
    });
  }
  for (const name of (['start', 'stop', 'promote', 'demote'] as const).slice(0, isPromotable ? 4 : 2))
    form.setting({
      ...common,
      key: `operations.${name}.timeout`,
      label: t.timeouts[name],
      fallback: advised(name)?.timeout,
    });
}

function addMeta(form: EntryFields): void {
  const choices: Readonly<Record<string, readonly Choice[]>> = {
    'target-role': plainChoices(['Started', 'Stopped']),
    'is-managed': BOOLEAN,
    critical: BOOLEAN,
  };
  for (const [key, help] of Object.entries(form.context.t.meta))
    form.setting({ key, label: key, help, fold: 'meta', choices: choices[key] });
}

function addGroup(form: EntryFields): Pick<NamedEntryChange, 'group' | 'before' | 'after'> {
  const {
    entry,
    context: { t, entries },
  } = form;
  const groups = plainChoices([...new Set(entries.resources.flatMap(({ group }) => group || []))]);
  const group = form.addOpenList(
    { key: 'group', label: t.group, initial: entry.group, choices: [['', t.noGroup], ...groups] },
    { label: t.newGroup },
  );
  const members = entries.resources.flatMap((each) => (group !== '' && each.group === group ? each.id : []));
  const others = members.filter((id) => id !== entry.id);
  const moved = entry.id === '' || group !== entry.group ? { group } : {};
  const [first] = others;
  if (first === undefined) return moved;
  // A position is the name of the preceding member, or empty for the first.
  const initial = members.includes(entry.id) ? (members[members.indexOf(entry.id) - 1] ?? '') : others.at(-1);
  const choices = [['', t.first] as const, ...others.map((id): Choice => [id, t.after(id)])];
  const after = form.add({ key: 'position', label: t.position, help: t.memberOrder, initial, choices });
  if (after === initial) return moved;
  return { ...moved, ...(after === '' ? { before: first } : { after }) };
}

/** Adds the group, the position and the clone mode. A clone cannot be in a group, so each hides the other. */
function addPlacement(form: EntryFields, isGroup: boolean): Partial<NamedEntryChange> {
  const {
    entry,
    context: { t, inputs },
  } = form;
  const mayJoin = !isGroup && (inputs.mode ?? entry.mode) === 'single';
  const placed = mayJoin ? addGroup(form) : entry.group === '' ? {} : { group: '' };
  const isMember = mayJoin && (inputs.group ?? entry.group) !== '';
  const chosen = isMember
    ? ''
    : form.add({ key: 'mode', label: t.mode, initial: entry.mode, choices: Object.entries(t.modes) });
  const mode = chosen === 'clone' || chosen === 'promotable' ? chosen : 'single';
  const fallback = form.entry.settings[`${entry.mode}.instances`];
  if (mode !== 'single')
    form.setting({
      key: `${mode}.instances`,
      label: t.instances,
      type: 'integer',
      fallback: (mode !== entry.mode && fallback) || String(form.context.nodes.length),
    });
  if (mode === 'promotable')
    form.setting({ key: 'promotable.promoted', label: t.promoted, type: 'integer', fallback: '1' });
  return { ...placed, ...(mode !== entry.mode && { mode }) };
}

function addDevice(form: EntryFields): void {
  const { t, nodes } = form.context;
  const choices = plainChoices(nodes);
  const targets = listItems(
    form.setting({ key: 'targets', label: t.targets, control: 'nodes', choices, isRequired: true }),
  );
  for (const node of nodes) {
    const key = `plugs.${node}`;
    if (targets.includes(node)) form.setting({ key, label: t.plug(node), fold: 'device', fallback: node });
    else if (key in form.entry.settings) form.unset.push(key);
  }
  const option = (key: keyof typeof t.device) => ({ key, label: key, help: t.device[key], fold: 'device' }) as const;
  form.setting({ ...option('action'), choices: plainChoices(['off', 'reboot']) });
  form.setting({ ...option('timeout'), type: 'duration' });
  form.setting({ ...option('delay'), type: 'duration' });
  form.setting({ ...option('unfence'), choices: BOOLEAN });
}

/** Returns the form that edits `existing`, or else adds an entry, by default to `group`. */
export function entryForm(
  context: FormContext,
  noun: 'resource' | 'fence-device',
  existing?: EditableEntry,
  group = '',
): FormModel {
  const { t, entries } = context;
  const all = noun === 'fence-device' ? entries.fenceDevices : entries.resources;
  const outer = all.find(({ id }) => id === (context.inputs.group ?? group));
  const inherited = noun === 'fence-device' ? {} : { ...entries.defaults, ...outer?.settings };
  const form = new EntryFields(context, existing ?? { id: '', group, mode: 'single', settings: {}, inherited });
  const agent = existing
    ? agentOfEntry(existing)
    : form.add({ key: 'agent', label: t.agent, control: 'agent', help: context.manual?.description, isRequired: true });
  const { fields, set, unset, passwords } = form;
  if (!existing && agent === '') return { fields, passwords, change: { noun, verb: 'add', id: '' } };
  const id = existing?.id ?? form.add({ key: 'id', label: t.name, isRequired: true });
  const peers = all.filter((each) => agentOfEntry(each) === agent);
  if (noun === 'fence-device') addDevice(form);
  addParameters(form, peers, noun === 'fence-device' ? USUAL_FENCE_PARAMETERS : []);
  const placement = noun === 'resource' ? addPlacement(form, agent === '') : {};
  const isPromotable = [
    placement.mode ?? form.entry.mode,
    all.find((each) => each.id === form.entry.group)?.mode,
  ].includes('promotable');
  if (noun === 'resource' && agent !== '') addOperations(form, isPromotable);
  if (noun === 'resource') addMeta(form);
  return {
    fields,
    passwords,
    change: { noun, id, set, ...placement, ...(existing ? { verb: 'set', unset } : { verb: 'add', agent }) },
  };
}
