/** Applies a change of one entry to the text of the configuration file, for both `nyxctl` and the console. */
import { isDeepStrictEqual } from 'node:util';
import type { ConstraintChange, EntryChange, NamedEntryChange } from '@nyx/contract';
import { firstLookAlike, NyxError, t } from '@nyx/foundation';
import {
  type DocumentEdit,
  type DocumentPath,
  editDocument,
  flowYaml,
  readValue,
  scalarText,
} from '../document/edit-document.ts';
import { toDocument } from '../document/to-document.ts';
import { roomFor } from '../joining/index.ts';
import { readConfiguration } from '../read-configuration.ts';
import { constraintIndex, parseConstraint, valueText } from './constraint-syntax.ts';
import {
  type DocumentEntry,
  defaultFenceAction,
  documentEntry,
  entriesIn,
  plainEntry,
  removal,
  roomForDevices,
  settingPath,
  unknownEntry,
  writtenValue,
} from './document-entries.ts';
import { membersPath, restructure, wantedGroup } from './resource-structure.ts';

type Note = (text: string) => void;

export const isSecretReference = (value: string): boolean => /^\{\s*["']?secret\b/.test(value);

/** An agent parameter is text even if it starts with a bracket, as `[::1]:80` does. */
function assignment(key: string, path: DocumentPath, value: string): DocumentEdit {
  const isText = (path.at(-2) === 'parameters' || path.at(-3) === 'parameters-on') && !isSecretReference(value);
  const text = isText ? scalarText(value) : valueText(value);
  if (readValue(text) !== undefined) return { type: 'set', path, text };
  throw new NyxError('NYX_CLI_NOT_EDITED', t`The value of ${key} is not valid YAML.`, {
    remedy: t`Close all brackets and quotes, and separate entries with commas.`,
    data: { field: key },
  });
}

/** Returns the path of the operation that a setting belongs to, or `null` for any other setting. */
const operationAt = ({ agent }: DocumentEntry, path: DocumentPath): DocumentPath | null =>
  path[agent.length] === 'operations' && path.length > agent.length + 2 ? path.slice(0, agent.length + 2) : null;

/** A resource's own operation replaces that of its template as a whole, so it must start as a copy. */
function templateCopy(document: string, entry: DocumentEntry, path: DocumentPath): readonly DocumentEdit[] {
  const operation = operationAt(entry, path);
  const template = operation && writtenValue(document, [...entry.agent, 'template']);
  if (!operation || !template || writtenValue(document, operation) !== undefined) return [];
  const inherited = writtenValue(document, ['templates', String(template), ...operation.slice(-2)]);
  return inherited === undefined ? [] : [{ type: 'set', path: operation, text: flowYaml(inherited) }];
}

function withSettings(document: string, entry: DocumentEntry, change: NamedEntryChange, note: Note): string {
  const { noun, id, set = {}, unset = [], when } = change;
  let text = document;
  for (const [key, value] of Object.entries(set)) {
    const path = settingPath(entry, key, when);
    text = editDocument(text, [...templateCopy(text, entry, path), assignment(key, path, value)]);
  }
  for (const key of new Set(unset)) {
    const path = settingPath(entry, key, when);
    // An empty monitor would be invalid, and any empty operation would still hide that of the template.
    const operation = operationAt(entry, path);
    const isLast =
      operation?.length === path.length - 1 && Object.keys(writtenValue(text, operation) ?? {}).length === 1;
    if (writtenValue(text, path) === undefined) note(t`${key} is not set for ${id || noun} in the configuration.`);
    else text = editDocument(text, [{ type: 'remove', path: isLast ? operation : path }]);
  }
  return text;
}

/** Writes the entry at `own`, in place of any that is there. */
function written(document: string, own: DocumentPath, change: NamedEntryChange, note: Note): string {
  const { noun, id, agent = '', mode = 'single' } = change;
  const primitive = `{ ${noun === 'alert' ? 'to' : 'agent'}: ${scalarText(agent)} }`;
  const text = mode === 'single' ? primitive : `{ ${mode}: {}, primitive: ${primitive} }`;
  const bare = editDocument(document, [
    ...(noun === 'fence-device' ? roomForDevices(document) : []),
    ...(noun === 'node' ? roomFor(document, id) : [{ type: 'set', path: own, text, isBlock: true } as const]),
  ]);
  const entry = { ...plainEntry(noun, own), ...(mode !== 'single' && { agent: [...own, 'primitive'] }) };
  const whole = withSettings(bare, entry, change, note);
  if (noun === 'fence-device') return editDocument(whole, defaultFenceAction(whole, id, document));
  return (change.before ?? change.after) ? restructure(whole, change) : whole;
}

/** Returns the part of a configuration in which the order of keys matters. */
const resourceOrder = (document: string): readonly string[] => [...entriesIn(document, 'resource').keys()];

/** Returns a form in which `60s` equals `1min`, and a default equals an omitted value. */
function meaningOf(document: string): unknown {
  const read = readConfiguration(document, '');
  return [read.ok ? toDocument(read.configuration) : readValue(document), resourceOrder(document)];
}

function withEntry(document: string, change: NamedEntryChange, note: Note): string {
  const { noun, id } = change;
  const section = {
    'fence-device': 'fencing',
    node: 'nodes',
    alert: 'alerts',
    defaults: 'defaults',
    options: 'options',
  };
  const own = noun === 'resource' ? [...membersPath(wantedGroup(document, change) ?? ''), id] : [section[noun], id];
  const existing = entriesIn(document, noun).get(id);
  if (!existing) return written(document, own, change, note);
  const inPlace = isDeepStrictEqual(existing.own, own) ? written(document, own, change, note) : null;
  if (inPlace !== null && isDeepStrictEqual(meaningOf(inPlace), meaningOf(document))) return document;
  if (!change.replace) {
    throw new NyxError(
      'NYX_CLI_ENTRY_EXISTS',
      t`The configuration already has an entry named ${id}, with other settings.`,
      {
        remedy: t`To replace the whole entry, add --replace. To change single settings: [[nyxctl ${noun} set ${id} KEY=VALUE]]`,
      },
    );
  }
  // A resource that changes its group keeps its constraints, so only the last edit of its removal applies.
  return inPlace ?? written(editDocument(document, removal(document, noun, id).slice(-1)), own, change, note);
}

function constraintEdits(document: string, { add, remove }: ConstraintChange, note: Note): readonly DocumentEdit[] {
  const [present = -1, old = -1] = [add, remove].map((text) =>
    text === undefined ? -1 : constraintIndex(document, text),
  );
  const path = ['constraints', old];
  const unknown = t`Unknown constraint "${remove ?? ''}".`;
  if (add === undefined && old < 0) note(unknown);
  if (add === undefined || present >= 0) return old < 0 || old === present ? [] : [{ type: 'remove', path }];
  const wanted = parseConstraint(add);
  if (remove === undefined) return [{ type: 'add', path: ['constraints'], text: flowYaml(wanted) }];
  if (old < 0)
    throw new NyxError('NYX_CLI_NOT_EDITED', unknown, { remedy: t`List the constraints: [[nyxctl constraint list]]` });
  const before = parseConstraint(remove);
  return Object.keys({ ...wanted, ...before })
    .filter((key) => !isDeepStrictEqual(before[key], wanted[key]))
    .map((key) =>
      key in wanted
        ? { type: 'set', path: [...path, key], text: flowYaml(wanted[key]) }
        : { type: 'remove', path: [...path, key], keepsComments: true },
    );
}

function changed(document: string, change: EntryChange, note: Note): string {
  if (change.noun === 'constraint') return editDocument(document, constraintEdits(document, change, note));
  const { noun, verb, id } = change;
  if (verb === 'add') return withEntry(document, change, note);
  if (verb === 'set') {
    const text = noun === 'resource' ? restructure(document, change) : document;
    return withSettings(text, documentEntry(text, noun, id), change, note);
  }
  if (entriesIn(document, noun).has(id)) return editDocument(document, removal(document, noun, id));
  note(unknownEntry(document, noun, id));
  return document;
}

/**
 * An edit puts such a character in quotes, where validation accepts it, so the typed text is checked instead. A word that the
 * configuration already has passes, because a form sends it again.
 */
function refuseLookAlikes(document: string, change: EntryChange): void {
  const typed = change.noun === 'constraint' ? { constraint: change.add } : { when: change.when, ...change.set };
  for (const [field, value = ''] of Object.entries(typed)) {
    const text = /(^|\.)description$/.test(field) ? field : `${field} ${value}`;
    for (const { 0: word, index } of text.matchAll(/[^ ]+/g)) {
      const found = firstLookAlike(word);
      if (!found || JSON.stringify(readValue(document) ?? '').includes(JSON.stringify(word).slice(1, -1))) continue;
      const column = index + found.index - field.length;
      const message =
        column > 0
          ? t`Character ${column} of the value of ${field} is invisible, or only looks like ASCII: ${found.name}.`
          : t`The key ${field} has a character that is invisible, or only looks like ASCII: ${found.name}.`;
      throw new NyxError('NYX_CONFIG_LOOK_ALIKE', message, {
        remedy: t`Replace the character with its ASCII form, such as a plain space, or delete it if it has no width. If the value needs it, write the value in double quotes in the configuration file.`,
        data: { field },
      });
    }
  }
}

/**
 * Returns the edited text, without validating it. Everything that the change does not name stays as it is written, and a
 * change that would only reformat a value returns `document`.
 *
 * Removing something that is absent succeeds and calls `note`, so that a misspelled name is noticed. Throws
 * `NYX_CLI_ENTRY_EXISTS`, `NYX_CLI_NOT_EDITED`, `NYX_CONFIG_LOOK_ALIKE`, or the error for an unknown entry.
 */
export function applyEntryChange(document: string, change: EntryChange, note: Note = () => {}): string {
  refuseLookAlikes(document, change);
  const edited = changed(document, change, note);
  const isSame = [readValue, resourceOrder].every((read) => isDeepStrictEqual(read(edited), read(document)));
  return isSame ? document : edited;
}
