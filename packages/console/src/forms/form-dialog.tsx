/** The dialog that adds, edits or removes an entry of the configuration: a form, then a preview, then the result. */

import { type AnswerOf, to } from '@nyx/api/requests';
import type {
  EditableEntries,
  EntryChange,
  EntryDraftAnswer,
  FieldProblem,
  SITE_CERTIFICATE_SECRET,
  StatusView,
} from '@nyx/contract';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { FormButton, type FormSubject, openForm } from '../parts/edit-buttons.tsx';
import { Modal } from '../parts/modal.tsx';
import { untilAnswered, useRemovalSignal } from '../parts/queries.ts';
import { ApiError, ask } from '../session.ts';
import { formTexts } from '../texts/forms.ts';
import { texts } from '../texts/index.ts';
import { constraintForm } from './constraint-form.ts';
import { agentOfEntry, entryForm } from './entry-form.ts';
import { FieldViews } from './field-views.tsx';
import { type FormModel, fieldOfProblem } from './form-model.ts';
import {
  type AppliedChange,
  ApplyForm,
  asApiError,
  DialogResult,
  differenceText,
  Pending,
  PlanView,
  ProblemText,
  takeFocus,
  useLoaded,
} from './review.tsx';

/** It has the private key of the site certificate, which no agent needs. */
const CERTIFICATE_SECRET: typeof SITE_CERTIFICATE_SECRET = 'nyx.site-certificate';

interface StepProperties {
  readonly subject: FormSubject;
  readonly status: StatusView;
  readonly entries: EditableEntries;
  readonly reload: () => Promise<void>;
  readonly close: () => void;
}

interface Preview extends EntryDraftAnswer {
  readonly proposal: NonNullable<EntryDraftAnswer['proposal']>;
  readonly secrets: Readonly<Record<string, string>>;
  readonly isRemoval: boolean;
}

function PreviewStep({
  preview,
  subject,
  back,
  status,
  reload,
  close,
}: StepProperties & { readonly preview: Preview; readonly back: () => void }) {
  const t = formTexts();
  const { secrets, isRemoval } = preview;
  const { data, plan, command, differences } = preview.proposal;
  const [result, setResult] = useState<AppliedChange | null>(null);
  const [isRefused, setRefused] = useState(plan.refusal !== null);
  if (result) return <DialogResult result={result} isBrief close={close} />;
  // The form moves on to a newer version only after the user has seen that there is one.
  const isOvertaken = isRefused && Math.max(plan.version, status.configuration.version) > data.base;
  const stopsResource =
    isRemoval && subject.noun === 'resource' && plan.consequences?.changes.some(({ interrupts }) => interrupts);
  const leave = async (): Promise<void> => {
    if (isOvertaken) await reload();
    back();
  };
  return (
    <div class="preview" tabIndex={-1} ref={takeFocus} data-weight={isRemoval ? 'grave' : undefined}>
      {differences.length === 0 ? null : (
        <section class="consequences">
          <h3>{t.changes}</h3>
          <ul>
            {differences.map(differenceText).map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </section>
      )}
      {preview.problems.map((problem) => (
        <ProblemText key={problem.message} problem={problem} />
      ))}
      {plan.refusal && isOvertaken ? (
        <ProblemText problem={{ ...plan.refusal, remedy: '' }} />
      ) : (
        <PlanView plan={plan} hasWarnings={false} />
      )}
      <ApplyForm
        change={plan.changed && !isOvertaken ? data : null}
        command={plan.changed ? command : ''}
        secrets={secrets}
        words={isRemoval ? t.remove : undefined}
        nameToType={stopsResource ? subject.id : undefined}
        onApplied={setResult}
        onRefused={() => setRefused(true)}
      >
        <button type="button" class={isOvertaken ? 'main' : 'quiet'} onClick={leave}>
          {isOvertaken ? t.reload : t.back}
        </button>
      </ApplyForm>
    </div>
  );
}

/** Returns the form for the inputs so far. `model` is `null` if the entry to edit does not exist. */
function useModel({ subject, status, entries }: StepProperties, inputs: Readonly<Record<string, string>>) {
  const all = { resource: entries.resources, 'fence-device': entries.fenceDevices, constraint: [] }[subject.noun];
  const entry = all.find(({ id }) => id === subject.id);
  const constraint = entries.constraints.find(({ text }) => text === subject.id);
  const agent = entry ? agentOfEntry(entry) : inputs.agent;
  const loaded = useLoaded(agent ? to('GET agents/{id}', { path: { id: agent } }) : null);
  const manual = loaded instanceof ApiError ? null : loaded;
  const context = { entries, inputs, manual, nodes: status.nodes.map(({ name }) => name), t: formTexts() };
  const model =
    subject.noun === 'constraint'
      ? constraintForm(context, constraint, subject.resource)
      : entryForm(context, subject.noun, entry, 'group' in subject ? subject.group : '');
  const kind = subject.noun === 'fence-device' ? 'fenceAgents' : 'resourceAgents';
  return {
    model: subject.id !== undefined && !entry && !constraint ? null : model,
    agents: { kind, used: all.flatMap((each) => agentOfEntry(each) || []) } as const,
    isLoading: !!agent && loaded === null,
    about: loaded instanceof ApiError ? loaded.message : entry && agent,
  };
}

const removalOf = ({ noun, id = '' }: FormSubject): FormModel => {
  const change: EntryChange = noun === 'constraint' ? { noun, remove: id } : { noun, verb: 'remove', id };
  return { change, fields: [], passwords: {} };
};

async function draftOf(
  { fields, change, passwords }: FormModel,
  base: number,
  signal: AbortSignal,
): Promise<{ problems: readonly FieldProblem[]; preview?: Preview }> {
  const missing = fields.filter(({ isRequired, value }) => isRequired && value.trim() === '');
  if (missing.length > 0)
    return {
      problems: missing.map(({ key }) => ({
        severity: 'error',
        field: key,
        message: formTexts().missing,
        allowed: null,
        remedy: '',
      })),
    };
  try {
    const body = { base, change, secretKeys: Object.keys(passwords) };
    const answer = await untilAnswered(() => ask(to('POST configuration/draft', { body }), signal), signal);
    if (answer instanceof ApiError) throw answer;
    const { problems, proposal } = answer;
    if (!proposal) return { problems };
    const values = { ...('set' in change && change.set), ...passwords };
    const secrets = Object.fromEntries(
      Object.entries(proposal.secrets).map(([key, name]) => [name, values[key] ?? '']),
    );
    const isRemoval = change.noun === 'constraint' ? change.add === undefined : change.verb === 'remove';
    return { problems: isRemoval ? [] : problems, preview: { problems, proposal, secrets, isRemoval } };
  } catch (error) {
    const { message, remedy } = asApiError(error);
    return { problems: [{ severity: 'error', field: '', message, allowed: null, remedy }] };
  }
}

function FormHead({ subject, entries }: StepProperties) {
  const t = formTexts();
  if (Object.keys(subject).length === 1) {
    return (
      <div class="acts">
        {(['resource', 'fence-device', 'constraint'] as const).map((noun) => (
          <button
            key={noun}
            type="button"
            aria-pressed={noun === subject.noun}
            onClick={() => {
              openForm.value = { noun };
            }}
          >
            {t.nouns[noun]}
          </button>
        ))}
      </div>
    );
  }
  const members = entries.resources.filter(({ group }) => subject.noun === 'resource' && group === subject.id);
  return members.length === 0 ? null : (
    <div class="matches">
      <h3>{t.members}</h3>
      {members.map(({ id }, index) => (
        <FormButton key={id} subject={{ noun: 'resource', id }} words={`${index + 1}. ${id}`} />
      ))}
    </div>
  );
}

function showFirstError(form: HTMLFormElement | null): void {
  const invalid = [...(form?.querySelectorAll<HTMLElement>('[aria-invalid="true"]') ?? [])];
  for (const control of invalid) control.closest('details')?.setAttribute('open', '');
  (invalid[0] ?? form)?.focus({ preventScroll: true });
  form?.querySelector('.field-problem')?.scrollIntoView({ block: 'center' });
}

function FormSteps(properties: StepProperties) {
  const { subject, entries, close } = properties;
  const t = formTexts();
  const removal = useRemovalSignal();
  const form = useRef<HTMLFormElement>(null);
  const [inputs, setInputs] = useState<Readonly<Record<string, string>>>({});
  const [problems, setProblems] = useState<readonly FieldProblem[]>([]);
  const [step, setStep] = useState<{ isWorking?: boolean; preview?: Preview | undefined }>({});
  const { model, agents, isLoading, about } = useModel(properties, inputs);
  // After the first paint, this could take the focus from a control that the user has already chosen.
  useLayoutEffect(() => {
    if (!step.isWorking) showFirstError(form.current);
  }, [step]);
  if (step.preview) return <PreviewStep {...properties} preview={step.preview} back={() => setStep({})} />;
  if (model === null) return <Unavailable error={new ApiError(404, t.gone(subject.id ?? ''))} close={close} />;
  const isBusy = isLoading || step.isWorking === true;
  const review = async (event: Event, wanted: FormModel): Promise<void> => {
    event.preventDefault();
    setStep({ isWorking: true });
    const draft = await draftOf(wanted, entries.version, removal);
    setProblems(draft.problems);
    setStep({ preview: draft.preview });
  };
  const enter = (key: string, value: string): void => {
    setInputs((old) => ({ ...old, [key]: value }));
    setProblems((old) =>
      old.filter((each) => key !== 'agent' && (fieldOfProblem(model.fields, each)?.key ?? key) !== key),
    );
  };
  return (
    <form ref={form} class="entry-form" tabIndex={-1} onSubmit={(event) => review(event, model)}>
      {/* Cancel must work while the preview is retried. */}
      <div class="form-body" inert={step.isWorking}>
        <FormHead {...properties} />
        {about ? <p class="muted">{about}</p> : null}
        <FieldViews
          fields={model.fields.filter(({ key }) => !isLoading || key === 'agent')}
          problems={problems}
          agents={agents}
          enter={enter}
        />
      </div>
      <footer>
        {subject.id === undefined ? null : (
          <button
            type="button"
            data-weight="grave"
            disabled={isBusy}
            onClick={(event) => review(event, removalOf(subject))}
          >
            {t.remove}…
          </button>
        )}
        <button type="button" class="quiet" onClick={close}>
          {texts().page.cancel}
        </button>
        <button type="submit" class="main" disabled={isBusy}>
          {isBusy ? texts().page.loading : t.preview}
        </button>
      </footer>
    </form>
  );
}

const Unavailable = ({ error, close }: { readonly error: ApiError | null; readonly close: () => void }) => (
  <>
    <Pending error={error} />
    <footer>
      <button type="button" class="quiet" onClick={close}>
        {texts().page.cancel}
      </button>
    </footer>
  </>
);

/** Adds the stored secrets that the configuration does not use yet. */
function withSecrets(entries: EditableEntries, stored: AnswerOf<'GET secrets'> | ApiError | null): EditableEntries {
  if (stored === null || stored instanceof ApiError) return entries;
  const names = stored.secrets.map(({ name }) => name).filter((name) => name !== CERTIFICATE_SECRET);
  return { ...entries, secrets: [...new Set([...entries.secrets, ...names])].sort() };
}

export function FormDialog({ status }: { readonly status: StatusView }) {
  const t = formTexts();
  const [entries, setEntries] = useState<EditableEntries | ApiError | null>(null);
  const removal = useRemovalSignal();
  const reload = () => untilAnswered(() => ask(to('GET configuration/entries')), removal).then(setEntries, () => {});
  useEffect(() => {
    void reload();
  }, []);
  // The list waits for the other nodes, so the form opens without it.
  const stored = useLoaded(to('GET secrets'));
  const subject = openForm.value;
  if (subject === null) return null;
  return (
    <Modal
      title={subject.id === undefined ? t.adding[subject.noun] : t.editing(subject.id)}
      onClose={() => {
        openForm.value = null;
      }}
    >
      {(close) =>
        entries === null || entries instanceof ApiError ? (
          <Unavailable error={entries} close={close} />
        ) : (
          <FormSteps key={subject} entries={withSecrets(entries, stored)} {...{ subject, status, close, reload }} />
        )
      }
    </Modal>
  );
}
