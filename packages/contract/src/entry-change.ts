/** Changes to single entries of the configuration, as `nyxctl` and the console's forms make them. */

import { type Static, Type } from 'typebox';
import type { ConfigurationPlan } from './configuration-plan.ts';
import { Closed, Nullable } from './schema-vocabulary.ts';

const OptionalText = (description: string) => Type.Optional(Type.String({ description }));
const Settings = (description: string) => Type.Record(Type.String(), Type.String(), { description });
const Mode = Type.Enum(['single', 'clone', 'promotable']);

const NamedEntryChange = Closed({
  noun: Type.Enum(['resource', 'fence-device', 'node', 'alert', 'defaults', 'options']),
  verb: Type.Enum(['add', 'set', 'remove']),
  id: Type.String(),
  agent: OptionalText('For `add`: the agent, or the kind of an alert.'),
  set: Type.Optional(Settings('Values by key, as in `nyxctl resource set`.')),
  unset: Type.Optional(Type.Array(Type.String())),
  when: OptionalText('The condition under which the settings apply.'),
  group: OptionalText('The group to put the resource in; empty for none.'),
  before: OptionalText('The group member that follows the resource.'),
  after: OptionalText('The group member that precedes the resource.'),
  mode: Type.Optional(Mode),
  replace: Type.Optional(Type.Boolean({ description: 'For `add`: replace an entry of this name.' })),
});
export type NamedEntryChange = Static<typeof NamedEntryChange>;

const ConstraintChange = Closed({
  noun: Type.Literal('constraint'),
  add: OptionalText('A constraint in the syntax of `nyxctl constraint add`, or as JSON.'),
  remove: OptionalText('The constraint to remove, or to replace with `add`.'),
});
export type ConstraintChange = Static<typeof ConstraintChange>;
export type EntryChange = NamedEntryChange | ConstraintChange;

export const EntryDraftRequest = Closed({
  base: Type.Integer({ minimum: 1, description: 'The configuration version to change.' }),
  change: Type.Union([NamedEntryChange, ConstraintChange]),
  secretKeys: Type.Optional(
    Type.Array(Type.String(), { description: 'Further keys to set, whose values the client will store as secrets.' }),
  ),
});
export type EntryDraftRequest = Static<typeof EntryDraftRequest>;

export const EntryDifference = Type.Object({
  change: Type.Enum(['added', 'removed', 'changed']),
  section: Type.String({ description: 'The top-level key of the configuration file.' }),
  id: Type.String({ description: 'The name of the entry, or the text of a constraint; empty for the section itself.' }),
  keys: Type.Array(Type.String(), { description: 'The settings that changed, without their values.' }),
});
export type EntryDifference = Static<typeof EntryDifference>;

const FieldProblem = Type.Object({
  severity: Type.Enum(['error', 'warning']),
  field: Type.String({ description: 'The key in the changed entry, or `id`; empty for a problem elsewhere.' }),
  message: Type.String(),
  allowed: Nullable(Type.String()),
  remedy: Type.String(),
});
export type FieldProblem = Static<typeof FieldProblem>;

export const EntryDraftAnswer = Type.Object({
  problems: Type.Array(FieldProblem, { description: 'All errors, and the warnings that the change introduces.' }),
  proposal: Nullable(
    Type.Object(
      {
        data: Type.Object({ document: Type.String(), origin: Type.String(), base: Type.Integer() }),
        command: Type.String({ description: 'The `nyxctl` command that makes the same change, quoted for a shell.' }),
        secrets: Settings('By key, the names of the secrets to store before the document is applied.'),
        differences: Type.Array(EntryDifference),
        plan: Type.Unsafe<ConfigurationPlan>(Type.Ref('ConfigurationPlan')),
      },
      { description: 'Null if there is an error.' },
    ),
  ),
});
export type EntryDraftAnswer = Static<typeof EntryDraftAnswer>;

const EditableEntry = Type.Object({
  id: Type.String(),
  group: Type.String({ description: 'The group that the resource is a member of; empty if there is none.' }),
  mode: Mode,
  settings: Settings('The written values by key, such as `parameters.ip`. Inline secrets are redacted.'),
  inherited: Settings('The values from the template, the group and `defaults`.'),
});
export type EditableEntry = Static<typeof EditableEntry>;

export const EditableEntries = Type.Object({
  version: Type.Integer(),
  resources: Type.Array(EditableEntry, { description: 'In file order. The members of a group follow it.' }),
  fenceDevices: Type.Array(EditableEntry),
  constraints: Type.Array(Type.Object({ text: Type.String(), value: Type.Record(Type.String(), Type.Unknown()) })),
  defaults: Settings('The section `defaults`.'),
  secrets: Type.Array(Type.String(), { description: 'The names of the secrets that the configuration uses.' }),
});
export type EditableEntries = Static<typeof EditableEntries>;

/** Queries that run in the query worker, and change nothing. They reject an unknown version. */
export interface ConfigurationEditor {
  entries(caller: string): Promise<EditableEntries>;
  draft(request: EntryDraftRequest, caller: string): Promise<EntryDraftAnswer>;
  /** Compares a version with the one before it. */
  differences(version: number, caller: string): Promise<EntryDifference[]>;
}
