/** The description of a form. It is computed from the configuration and from what the user has entered so far. */
import type { AgentManual, EditableEntries, EntryChange, FieldProblem } from '@nyx/contract';
import { printable } from '@nyx/foundation/printable';
import type { FormWording } from '../texts/forms-english.ts';

export type Choice = readonly [value: string, label: string];

export interface FormField {
  /** The key of the setting. A further control for the same setting appends `#` and a word. */
  readonly key: string;
  readonly label: string;
  readonly value: string;
  readonly initial: string;
  readonly control?: 'password' | 'nodes' | 'agent';
  readonly choices?: readonly Choice[] | undefined;
  /** The folded section that holds the field. */
  readonly fold?: keyof FormWording['folds'] | undefined;
  readonly isRequired?: boolean;
  /** The value that applies while the field is empty. */
  readonly fallback?: string | undefined;
  readonly type?: AgentManual['parameters'][number]['type'];
  readonly help?: string | undefined;
  readonly details?: string;
}

export interface FormContext {
  readonly entries: EditableEntries;
  readonly nodes: readonly string[];
  readonly manual: AgentManual | null;
  /** Only the fields that the user has touched, so that they can be laid over a newer configuration. */
  readonly inputs: Readonly<Record<string, string>>;
  readonly t: FormWording;
}

export interface FormModel {
  readonly fields: readonly FormField[];
  readonly change: EntryChange;
  /** The new passwords, by key. They are not part of `change`. */
  readonly passwords: Readonly<Record<string, string>>;
}

type Described = Omit<FormField, 'value' | 'initial'> & { readonly initial?: string | undefined };

const OTHER = '*';

/** Collects the fields of a form. */
export class FieldList {
  readonly fields: FormField[] = [];
  readonly #inputs: FormContext['inputs'];

  constructor(inputs: FormContext['inputs']) {
    this.#inputs = inputs;
  }

  /** Adds a field and returns its value. The initial value is always a choice, and any other stale input is ignored. */
  add({ initial = '', ...field }: Described): string {
    const isListed = field.control === 'nodes' || field.choices?.some(([value]) => value === initial);
    const choices = field.choices && (isListed ? field.choices : [[initial, initial] as const, ...field.choices]);
    const input = this.#inputs[field.key] ?? initial;
    const value = !choices || field.control === 'nodes' || choices.some(([each]) => each === input) ? input : initial;
    this.fields.push({ ...field, choices, initial, value });
    // Pasted text often brings spaces or invisible characters, which the printed command could not show.
    return field.control === 'password' ? value : printable(value);
  }

  /** Adds a list whose last choice opens a text field, and returns the value of either. */
  addOpenList(field: Described, other: Pick<FormField, 'label' | 'help'>): string {
    const { key, choices = [], initial = '' } = field;
    const isOther = initial !== '' && !choices.some(([value]) => value === initial);
    const chosen = this.add({
      ...field,
      initial: isOther ? OTHER : initial,
      choices: [...choices, [OTHER, `${other.label}…`]],
    });
    if (chosen !== OTHER) return chosen;
    return this.add({ ...other, key: `${key}#other`, isRequired: true, initial: isOther ? initial : '' });
  }
}

export const plainChoices = (values: readonly string[]): readonly Choice[] => values.map((value) => [value, value]);

/** Returns the field at which to show a problem: that of its key, or else of a key above or below it. */
export function fieldOfProblem(fields: readonly FormField[], { field }: FieldProblem): FormField | undefined {
  return (
    fields.find(({ key }) => key === `${field}#other`) ??
    fields.find(({ key }) => key === field) ??
    fields.find(({ key }) => field.startsWith(`${key}.`) || key.startsWith(`${field}.`) || key.startsWith(`${field}#`))
  );
}
