/** Moves a resource within and between groups, and into or out of a clone. It keeps its settings and comments. */

import type { EditableEntry, NamedEntryChange } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import { type DocumentEdit, type DocumentPath, editDocument } from '../document/edit-document.ts';
import { ABOUT_AGENT, documentEntry, entriesIn, isTree, writtenValue } from './document-entries.ts';

type Mode = EditableEntry['mode'];

function keysAt(document: string, path: DocumentPath): readonly string[] {
  const value = writtenValue(document, path);
  return isTree(value) ? Object.keys(value) : [];
}

export const cloneModeOf = (keys: readonly string[]): Mode =>
  (['clone', 'promotable'] as const).find((mode) => keys.includes(mode)) ?? 'single';

const groupAt = (own: DocumentPath): string => (own.length > 2 ? String(own[1]) : '');

/** The mapping that holds the members of a group, or the top-level resources for an empty name. */
export const membersPath = (group: string): DocumentPath =>
  group === '' ? ['resources'] : ['resources', group, 'group'];

const misplaced = (field: string, message: string, remedy: string): NyxError =>
  new NyxError('NYX_CLI_NOT_EDITED', message, { remedy, data: { field } });

/** Returns the group that a change names, directly or through a member. Throws if that cannot be the resource's group. */
export function wantedGroup(document: string, { id, group, before, after }: NamedEntryChange): string | undefined {
  const neighbor = before ?? after;
  if (neighbor !== undefined) {
    const found = groupAt(documentEntry(document, 'resource', neighbor).own);
    if (found !== '' && found === (group ?? found) && neighbor !== id) return found;
    throw misplaced('position', t`${id} cannot be placed next to ${neighbor}.`, t`Name another member of the group.`);
  }
  const isTaken = group === id || entriesIn(document, 'resource').has(group ?? '');
  if (group && isTaken && keysAt(document, membersPath(group)).length === 0)
    throw misplaced('group', t`${group} is a resource, not a group.`, t`Choose another name.`);
  return group;
}

const moves = (keys: readonly string[], from: DocumentPath, to: DocumentPath): readonly DocumentEdit[] =>
  keys.map((key) => ({ type: 'move', path: [...from, key], to }));

const dissolving = (path: DocumentPath): DocumentEdit => ({ type: 'remove', path, keepsComments: true });

function withMode(document: string, id: string, mode: Mode): string {
  const { own } = documentEntry(document, 'resource', id);
  const keys = keysAt(document, own);
  const old = cloneModeOf(keys);
  if (old === mode) return document;
  if (groupAt(own) !== '')
    throw misplaced('mode', t`${id} is a member of a group, so it cannot be cloned.`, t`Clone the whole group.`);
  const [primitive, options] = [
    [...own, 'primitive'],
    [...own, old],
  ];
  if (mode === 'single') {
    const unwrap = [...moves(keysAt(document, primitive), primitive, own), dissolving(primitive)];
    return editDocument(document, [...(keys.includes('primitive') ? unwrap : []), dissolving(options)]);
  }
  const shared = keysAt(document, options).filter((key) => !key.startsWith('promoted'));
  const wrapped = keys.filter((key) => ABOUT_AGENT.includes(key));
  return editDocument(document, [
    { type: 'set', path: [...own, mode], text: '{}' },
    ...(old === 'single'
      ? moves(wrapped, own, primitive)
      : [...moves(shared, options, [...own, mode]), dissolving(options)]),
  ]);
}

function withGroup(document: string, id: string, group: string): string {
  const { own } = documentEntry(document, 'resource', id);
  const old = groupAt(own);
  if (old === group) return document;
  if (keysAt(document, own).some((key) => key === 'group' || key === 'primitive')) {
    const message = t`${id} is a group or a clone, so it cannot be a member of a group.`;
    throw misplaced('group', message, t`Use colocation and order constraints instead.`);
  }
  const isLast = old !== '' && keysAt(document, membersPath(old)).length === 1;
  return editDocument(document, [
    { type: 'move', path: own, to: membersPath(group) },
    ...(isLast ? [dissolving(['resources', old])] : []),
  ]);
}

/** Gives an existing resource the group, position and clone mode of the change. A group that becomes empty is removed. */
export function restructure(document: string, change: NamedEntryChange): string {
  const { id, mode, before, after } = change;
  const group = wantedGroup(document, change);
  let text = mode === 'single' ? withMode(document, id, mode) : document;
  if (group !== undefined) text = withGroup(text, id, group);
  if (mode !== undefined) text = withMode(text, id, mode);
  const neighbor = before ?? after;
  if (neighbor === undefined) return text;
  const path = membersPath(group ?? '');
  const others = keysAt(text, path).filter((key) => key !== id);
  const keys = others.toSpliced(others.indexOf(neighbor) + Number(before === undefined), 0, id);
  return editDocument(text, [{ type: 'reorder', path, keys }]);
}
