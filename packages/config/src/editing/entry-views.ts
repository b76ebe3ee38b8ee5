/** Lists and compares the entries of a configuration, with the keys that `nyxctl resource set` takes. */
import { isDeepStrictEqual } from 'node:util';
import type { EditableEntries, EditableEntry, EntryDifference } from '@nyx/contract';
import { readValue } from '../document/edit-document.ts';
import { Redactor, redactDocument } from '../document/redactor.ts';
import { defaultsValues } from '../document/to-document.ts';
import type { AlertRecipient } from '../model/cluster-configuration.ts';
import { alertEvents, DEFAULT_FAILURE_TIMEOUT_MS, DEFAULTS } from '../model/defaults.ts';
import { secretsNamed } from '../read-configuration.ts';
import { SETTINGS } from '../schema/document-schema.ts';
import { formatConstraint } from './constraint-syntax.ts';
import { below, constraintsIn, flowText, isTree } from './document-entries.ts';
import { cloneModeOf } from './resource-structure.ts';

type Settings = Record<string, string>;

function leaves(value: unknown, path: readonly string[]): readonly (readonly [string, string])[] {
  const isReference = isTree(value) && typeof value.secret === 'string' && path.at(-1) !== 'parameters';
  const isNested = Array.isArray(value) ? value.some(isTree) : isTree(value) && !isReference;
  if (isNested) return Object.entries(value ?? {}).flatMap(([key, inner]) => leaves(inner, [...path, key]));
  return value === undefined || value === null ? [] : [[path.join('.'), flowText(value)]];
}

const flattened = (value: unknown): Settings => Object.fromEntries(leaves(value, []));

/** Returns the entries of a mapping, each followed by its members. `outer` are the settings that they inherit. */
function entriesOf(root: unknown, mapping: object, outer: Settings = {}, group = ''): EditableEntry[] {
  return Object.keys(mapping).flatMap((id) => {
    const written = below(mapping, id);
    const own: Record<string, unknown> = { ...written, ...below(written, 'primitive'), group: null, primitive: null };
    const settings = flattened(own);
    const template = below(below(root, 'templates'), settings.template ?? '');
    const operations = Object.entries(below(template, 'operations')).filter(
      ([name]) => !(name in below(own, 'operations')),
    );
    const inherited = { ...outer, ...flattened({ ...template, operations: Object.fromEntries(operations) }) };
    const members = entriesOf(root, below(written, 'group'), { ...outer, ...settings }, id);
    return [{ id, group, mode: cloneModeOf(Object.keys(own)), settings, inherited }, ...members];
  });
}

/** Returns the entries that forms can edit. Inline secrets are redacted. */
export function editableEntries(document: string, version: number): EditableEntries {
  const root = readValue(redactDocument(document));
  const defaults = flattened(below(root, 'defaults'));
  return {
    version,
    resources: entriesOf(root, below(root, 'resources'), defaults),
    fenceDevices: entriesOf(root, below(root, 'fencing')),
    constraints: constraintsIn(readValue(document))
      .filter(isTree)
      .map((value) => ({ text: formatConstraint(value), value })),
    defaults,
    secrets: [...secretsNamed(document)],
  };
}

/** Returns the alerts of a valid or redacted document, with their effective events and without webhook addresses. */
export function alertSummaries(document: string) {
  const alerts = below(readValue(redactDocument(document)), 'alerts');
  return Object.keys(alerts).map((id) => {
    const { to, events, recipients = [] } = below(alerts, id);
    const kind = to as AlertRecipient['to'];
    const texts = (value: unknown): readonly string[] => [value].flat().map((each) => flowText(each));
    return { id, kind, events: texts(events ?? alertEvents(kind)), recipients: texts(recipients) };
  });
}

/** Returns every key of the section with its value as text. The value is `null` if it is derived from other settings. */
export function sectionSettings(document: string, section: 'defaults' | 'options') {
  const configured = flattened(below(readValue(document), section));
  const builtIn = flattened(defaultsValues({ ...DEFAULTS, failureTimeoutMs: DEFAULT_FAILURE_TIMEOUT_MS })[section]);
  return [...new Set([...SETTINGS[section], ...Object.keys(configured)])]
    .filter((key) => key !== 'when')
    .map((key) => ({ key, value: configured[key] ?? builtIn[key] ?? null, configured: key in configured }));
}

const NAMED_SECTIONS: readonly string[] = ['resources', 'fencing', 'nodes', 'alerts', 'templates'];

/** Returns the settings of each entry in a section. A section without named entries is one entry with an empty name. */
function comparable(root: Readonly<Record<string, unknown>>, section: string): ReadonlyMap<string, Settings> {
  const value = root[section];
  if (section === 'constraints') return new Map(constraintsIn(root).map((each) => [formatConstraint(each), {}]));
  if (value === undefined || value === null) return new Map();
  if (!NAMED_SECTIONS.includes(section) || !isTree(value)) return new Map([['', flattened(value)]]);
  return new Map(
    entriesOf(root, value).map(({ id, mode, settings }) => {
      const members = Object.keys(below(below(value, id), 'group')).join();
      return [id, { ...settings, group: members, ...(mode !== 'single' && { [mode]: '' }) }];
    }),
  );
}

/** Names the entries and keys that differ between two configurations. It has no values, so viewers may see it. */
export function entryDifferences(before: string, after: string): EntryDifference[] {
  const [one = {}, other = {}] = [before, after].map(readValue).map((root) => (isTree(root) ? root : {}));
  const redactor = new Redactor();
  return Object.keys({ ...other, ...one }).flatMap((section): EntryDifference[] => {
    if (JSON.stringify(one[section]) === JSON.stringify(other[section])) return [];
    const [old, now] = [comparable(one, section), comparable(other, section)];
    const found = [...new Set([...old.keys(), ...now.keys()])].flatMap((name): EntryDifference[] => {
      const [from, to, id] = [old.get(name), now.get(name), section === 'constraints' ? redactor.text(name) : name];
      if (!from || !to) return [{ change: to ? 'added' : 'removed', section, id, keys: [] }];
      const keys = Object.keys({ ...to, ...from }).filter((key) => key !== '' && from[key] !== to[key]);
      return isDeepStrictEqual(from, to) ? [] : [{ change: 'changed', section, id, keys }];
    });
    // The order of entries can matter too, as it does for fence devices.
    return found.length > 0 ? found : [{ change: 'changed', section, id: '', keys: [] }];
  });
}
