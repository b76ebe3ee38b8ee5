/** Writes a change of the configuration as the `nyxctl` command that makes it. */

import type { ConstraintChange, EntryChange, NamedEntryChange } from '@nyx/contract';
import { shellWord } from '@nyx/foundation';
import { formatConstraint, parseConstraint } from './constraint-syntax.ts';
import { type Noun, plainEntry } from './document-entries.ts';

/** Keys whose values may be sensitive: agent parameters, alert recipients, and URLs, which can grant access. */
const SENSITIVE_KEYS: readonly string[] = [
  'parameters',
  'parameters-on',
  'primitive',
  'group',
  'webhook',
  'proxy',
  'recipients',
  'clients',
  'monitor-url',
];

const isSetting = (noun: Noun, key: string): boolean =>
  plainEntry(noun, []).settings?.includes(key.split('.', 1)[0] ?? '') ?? true;

/** Omits `parameters.` unless the rest would be taken for a setting or an option. */
function shortKey(noun: Noun, key: string): string {
  const short = key.replace(/^parameters\.(?!-)/, '');
  return isSetting(noun, short) ? key : short;
}

function constraintArguments({ add, remove }: ConstraintChange): readonly string[] {
  const [text = '', old] = [add, remove].flatMap((each) =>
    each === undefined ? [] : formatConstraint(parseConstraint(each)),
  );
  const words = /^\w[\w.-]*( \w[\w.-]*)*$/.test(text) ? text.split(' ') : [text];
  return [add === undefined ? 'remove' : 'add', ...words, ...(old === undefined ? [] : ['--replace', old])];
}

function entryArguments(change: NamedEntryChange, isRedacted: boolean): readonly string[] {
  const { noun, verb, id, agent, set = {}, group, mode } = change;
  const option = (name: 'group' | 'before' | 'after' | 'when') => (change[name] ? [`--${name}`, change[name]] : []);
  const isHidden = (key: string): boolean =>
    isRedacted && (!isSetting(noun, key) || key.split('.').some((step) => SENSITIVE_KEYS.includes(step)));
  const named = [id, agent ?? ''].filter((word) => word !== '');
  const unset = (change.unset ?? []).map((key) => shortKey(noun, key));
  const rest = [
    ...Object.entries(set).map(([key, value]) => `${shortKey(noun, key)}=${isHidden(key) ? '...' : value}`),
    ...(['group', 'before', 'after'] as const).flatMap(option),
    ...Object.entries({
      '--no-group': verb === 'set' && group === '',
      '--no-clone': verb === 'set' && mode === 'single',
      '--clone': mode === 'clone',
      '--promotable': mode === 'promotable',
      '--replace': change.replace,
    }).flatMap(([flag, isGiven]) => (isGiven ? flag : [])),
  ];
  return verb === 'set' && rest.length === 0
    ? ['unset', ...named, ...unset, ...option('when')]
    : [verb, ...named, ...rest, ...unset.flatMap((key) => ['--unset', key]), ...option('when')];
}

const wordsOf = (change: EntryChange, isRedacted: boolean): readonly string[] => [
  'nyxctl',
  change.noun,
  ...(change.noun === 'constraint' ? constraintArguments(change) : entryArguments(change, isRedacted)),
];

/** Returns the command line, quoted for a POSIX shell. */
export const commandOfChange = (change: EntryChange): string => wordsOf(change, false).map(shellWord).join(' ');

/**
 * Returns the command for the configuration history, which has more readers than the configuration. Values of agent
 * parameters are hidden, because they may be passwords.
 */
export const originOfChange = (change: EntryChange): string => wordsOf(change, true).join(' ');
