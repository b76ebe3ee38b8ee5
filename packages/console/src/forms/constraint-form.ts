/** The form of a constraint. Keys and sets of resources that it has no field for are kept as they are. */
import type { EditableEntries } from '@nyx/contract';
import { type Choice, FieldList, type FormContext, type FormModel, plainChoices } from './form-model.ts';

const shown = (value: unknown = ''): string => (typeof value === 'string' ? value : JSON.stringify(value));

class ConstraintFields extends FieldList {
  readonly context: FormContext;
  readonly value: Record<string, unknown>;

  constructor(context: FormContext, value: Readonly<Record<string, unknown>>) {
    super(context.inputs);
    this.context = context;
    this.value = { ...value };
  }

  put(key: string, text: string, value: unknown = text): void {
    if (text === '') delete this.value[key];
    else if (text !== shown(this.value[key])) this.value[key] = value;
  }

  /** Adds a list of the resources, in which a promotable clone also appears with each of its roles. */
  resource(key: string, label: string, preset = ''): void {
    const { entries, t } = this.context;
    const choices = entries.resources.flatMap(({ id, mode }): Choice[] => [
      [id, id],
      ...Object.entries(mode === 'promotable' ? t.roles : {}).map(
        ([role, name]): Choice => [`${role} ${id}`, `${id} (${name})`],
      ),
    ]);
    this.put(key, this.add({ key, label, choices, isRequired: true, initial: shown(this.value[key] ?? preset) }));
  }

  score(choices: readonly Choice[]): void {
    const { t } = this.context;
    if ('score-attribute' in this.value) return;
    const field = { key: 'score', label: t.strength, choices, initial: shown(this.value.score) };
    const score = this.addOpenList(field, { label: t.score, help: t.scoreHelp });
    this.put('score', score, /^-?\d+$/.test(score) ? Number(score) : score);
  }
}

function addLocation(form: ConstraintFields): void {
  const { t, nodes } = form.context;
  const old = 'avoid' in form.value ? 'avoid' : 'prefer';
  const key = form.add({ key: 'rule', label: t.rule, initial: old, choices: Object.entries(t.rules) });
  const node = form.addOpenList(
    { key, label: t.node, isRequired: true, initial: shown(form.value[old]), choices: plainChoices(nodes) },
    { label: t.condition, help: t.conditionHelp },
  );
  if (key !== old) form.put(old, '');
  form.put(key, node);
  form.score([
    ['', t.preference],
    ['must', t.mandatory],
  ]);
}

function addStep(form: ConstraintFields, step: unknown, index: number): unknown {
  const { t, entries } = form.context;
  const [key, label] = [`order.${index}`, t.step(index + 1)];
  const [oldId, oldAction = 'start'] = typeof step === 'string' ? step.split(/\s+/).toReversed() : [shown(step)];
  const id = form.add({
    key,
    label,
    isRequired: true,
    initial: oldId,
    choices: plainChoices(entries.resources.map((each) => each.id)),
  });
  if (typeof step !== 'string' && id === oldId) return step;
  const isPromotable = entries.resources.some((each) => each.id === id && each.mode === 'promotable');
  const choices = Object.entries(t.actions).slice(0, isPromotable ? 4 : 2);
  const action = form.add({ key: `${key}#action`, label: t.stepAction(index + 1), initial: oldAction, choices });
  if (id === oldId && action === oldAction) return step;
  return action === 'start' ? id : `${action} ${id}`;
}

function addOrder(form: ConstraintFields, resource: string): void {
  const {
    value,
    context: { t },
  } = form;
  const steps: unknown[] = Array.isArray(value.order) ? value.order : ['', resource];
  value.order = steps.map((step, index) => addStep(form, step, index));
  const kinds = [['', t.mandatory] as const, ...Object.entries(t.orderKinds)];
  form.put('kind', form.add({ key: 'kind', label: t.strength, initial: shown(value.kind), choices: kinds }));
  const choices = plainChoices(['', 'true', 'false']);
  const reverse = form.add({
    key: 'symmetrical',
    label: 'symmetrical',
    help: t.symmetrical,
    initial: shown(value.symmetrical),
    choices,
  });
  form.put('symmetrical', reverse, reverse === 'true');
}

/** Returns the form that edits `existing`, or else adds a constraint, by default for `resource`. */
export function constraintForm(
  context: FormContext,
  existing?: EditableEntries['constraints'][number],
  resource = '',
): FormModel {
  const { t } = context;
  const form = new ConstraintFields(context, existing?.value ?? {});
  const type =
    Object.keys(t.constraintTypes).find((key) => existing && key in existing.value) ??
    form.add({ key: 'type', label: t.constraintType, initial: 'locate', choices: Object.entries(t.constraintTypes) });
  if (type === 'order') addOrder(form, resource);
  else form.resource(type, t.nouns.resource, resource);
  if (type === 'locate') addLocation(form);
  if (type === 'colocate' || type === 'separate') {
    const key = type === 'colocate' ? 'with' : 'from';
    form.resource(key, t.partners[key]);
    form.score([[form.value.score === 'must' ? 'must' : '', t.mandatory]]);
  }
  const change = {
    noun: 'constraint',
    add: JSON.stringify(form.value),
    ...(existing && { remove: existing.text }),
  } as const;
  return { fields: form.fields, change, passwords: {} };
}
