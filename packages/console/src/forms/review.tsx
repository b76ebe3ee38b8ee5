/** The last step of every configuration change: its plan, its reason, its command, and then its result. */

import type { CommandAnswer } from '@nyx/api/client';
import { type ApiRequest, to } from '@nyx/api/requests';
import type { ConfigurationChange, ConfigurationPlan, EntryDifference, FieldProblem } from '@nyx/contract';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { withReason } from '../model/acts.ts';
import { NameConfirmation } from '../parts/name-confirmation.tsx';
import { PlanEffects } from '../parts/plan-effects.tsx';
import { untilAnswered } from '../parts/queries.ts';
import { ApiError, ask } from '../session.ts';
import { formTexts } from '../texts/forms.ts';
import { texts } from '../texts/index.ts';

/** Makes the event log name the console as the source of a configuration. */
export const ORIGIN = '@console';

export const asApiError = (error: unknown): ApiError =>
  error instanceof ApiError ? error : new ApiError(0, texts().page.failed);

/** Returns the answer to a GET request, or `null` while it loads. Only a change of `round` loads it again. */
export function useLoaded<Answer>(request: ApiRequest<Answer> | null, round = 0): Answer | ApiError | null {
  const path = request?.target;
  const [loaded, setLoaded] = useState<{ path: string; answer: Answer | ApiError } | null>(null);
  useEffect(() => {
    if (request === null) return;
    const own = new AbortController();
    void untilAnswered(() => ask(request, own.signal), own.signal)
      .catch(asApiError)
      .then((answer) => own.signal.aborted || setLoaded({ path: request.target, answer }));
    return () => own.abort();
  }, [path, round]);
  return loaded && loaded.path === path ? loaded.answer : null;
}

type Described = Pick<FieldProblem, 'message' | 'remedy'> & Partial<FieldProblem>;

export const ProblemText = ({ problem: { severity, message, allowed, remedy } }: { readonly problem: Described }) => (
  <p class="field-problem" role="alert" data-tone={severity === 'warning' ? 'warn' : 'bad'}>
    <b>{message}</b>
    {allowed ? <span>{formTexts().allowed(allowed)}</span> : null}
    {remedy ? <span>{remedy}</span> : null}
  </p>
);

/** Stands in for data that is loading, or could not be loaded. */
export const Pending = ({ error }: { readonly error: ApiError | null }) =>
  error ? <ProblemText problem={error} /> : <p class="muted">{texts().page.loading}</p>;

export function differenceText({ change, section, id, keys }: EntryDifference): string {
  const t = formTexts();
  const subject = id === '' ? section : `${t.sections[section] ?? section} ${id}`;
  return (
    t.differences[change](subject) +
    (keys.length > 0 ? ` (${keys.map((key) => (key === 'group' ? t.membership : key)).join(', ')})` : '')
  );
}

/** Shows what a configuration would cause, or why it cannot be applied. A form shows its own warnings, without lines. */
export function PlanView({
  plan,
  hasWarnings = true,
}: {
  readonly plan: ConfigurationPlan;
  readonly hasWarnings?: boolean;
}) {
  const t = texts();
  const { check, refusal, consequences, restartKeys } = plan;
  if (refusal) return <ProblemText problem={refusal} />;
  if (consequences && plan.changed === false) return <p>{t.configuration.noChange}</p>;
  return (
    <>
      {(hasWarnings || consequences === null ? check.problems : []).map((each) => (
        <ProblemText key={each.rendered} problem={{ ...each, message: formTexts().atLine(each.line, each.message) }} />
      ))}
      {consequences && <PlanEffects {...consequences} />}
      {restartKeys.length > 0 ? <p>{formTexts().needsRestart(restartKeys.join(', '))}</p> : null}
    </>
  );
}

export interface AppliedChange extends CommandAnswer {
  readonly missingSecrets: readonly (readonly [secret: string, node: string])[];
}

interface ResultProperties {
  readonly result: AppliedChange;
  /** Omits the cluster's summary, which matters only if the change can require a reload or a restart. */
  readonly isBrief?: boolean;
}

export function ChangeResult({ result: { changed, acceptance, outcome, missingSecrets }, isBrief }: ResultProperties) {
  const t = formTexts().result;
  const { moved = [], restarted = [], blocked = [], incidents = [] } = outcome ?? {};
  const errors = [
    ...(outcome?.errors ?? []).map(({ message }) => message),
    ...blocked.filter(({ wasBefore }) => !wasBefore).map(({ resource, why }) => t.blocked(resource, why)),
    ...incidents.map(({ message }) => message),
    ...missingSecrets.map((each) => t.missingSecret(...each)),
  ];
  const effects = [
    ...moved.map(({ resource, from, to, promotion }) =>
      to === null
        ? t[promotion ? 'demoted' : 'stopped'](resource, from ?? '')
        : t[promotion ? 'promoted' : 'started'](resource, to),
    ),
    ...restarted.map(({ resource, on }) => t.restarted(resource, on)),
  ];
  return (
    <div class="consequences applied" role="status">
      <b>{changed ? t[outcome?.errors.length ? 'failed' : 'applied'](acceptance.version) : t.unchanged}</b>
      {isBrief ? null : <p class="muted">{acceptance.summary}</p>}
      <ul>
        {errors.map((text) => (
          <li key={text} data-tone="bad">
            {text}
          </li>
        ))}
        {(outcome?.settled ? effects : [t.unsettled]).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </div>
  );
}

interface ApplyProperties {
  /** `null` while there is nothing that could be applied. */
  readonly change: ConfigurationChange | null;
  readonly command: string;
  /** The secrets to store first, by name. */
  readonly secrets?: Readonly<Record<string, string>>;
  readonly words?: string | undefined;
  /** The name that the user must type first. */
  readonly nameToType?: string | undefined;
  readonly onSent?: () => void;
  readonly onApplied: (result: AppliedChange) => void;
  readonly onRefused?: () => void;
  /** The button that leaves without applying. */
  readonly children: ComponentChildren;
}

/** Stores the secrets, and then applies the change. They are deleted again if the change has certainly not been applied. */
async function applyChange(
  change: ConfigurationChange,
  secrets: Readonly<Record<string, string>>,
  reason: string,
): Promise<AppliedChange> {
  const missingSecrets: [string, string][] = [];
  let isSent = false;
  try {
    for (const [name, value] of Object.entries(secrets))
      for (const node of (await ask(to('PUT secrets/{name}', { path: { name }, body: { value } }))).missingOn)
        missingSecrets.push([name, node]);
    isSent = true;
    const answer = await ask(to('PUT configuration', { query: { wait: 'settled', reason }, body: change }));
    return { ...answer, missingSecrets };
  } catch (error) {
    const { status } = asApiError(error);
    // The names are unique to this draft, and the API refuses to delete a secret that is in use.
    if (!isSent || (status >= 400 && status < 500))
      await Promise.allSettled(
        Object.keys(secrets).map((name) => ask(to('DELETE secrets/{name}', { path: { name } }))),
      );
    throw error;
  }
}

export function ApplyForm(properties: ApplyProperties) {
  const { change, command, secrets = {}, words, nameToType = '', onSent, onApplied, onRefused, children } = properties;
  const t = texts();
  const [reason, setReason] = useState('');
  const [typed, setTyped] = useState('');
  const [isWorking, setWorking] = useState(false);
  const [error, setError] = useState<ApiError | null>(null);
  useEffect(() => {
    if (change) setError(null);
  }, [change?.document]);
  const mayApply = change !== null && typed === nameToType && !isWorking;
  const apply = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!mayApply) return;
    setWorking(true);
    setError(null);
    onSent?.();
    try {
      onApplied(await applyChange(change, secrets, reason.trim()));
      setReason('');
    } catch (cause) {
      const failure = asApiError(cause);
      setError(failure.status === 0 ? new ApiError(0, failure.message, formTexts().result.unknown) : failure);
      onRefused?.();
    }
    setWorking(false);
  };
  return (
    <form class="apply" onSubmit={apply}>
      {nameToType === '' ? null : <NameConfirmation name={nameToType} typed={typed} onInput={setTyped} />}
      <label>
        {t.ask.reason}
        <input value={reason} maxLength={1000} onInput={({ currentTarget }) => setReason(currentTarget.value)} />
      </label>
      {error ? <ProblemText problem={error} /> : null}
      <footer>
        {isWorking ? null : children}
        <button type="submit" class="main" disabled={!mayApply}>
          {isWorking ? formTexts().applying : (words ?? t.configuration.apply)}
        </button>
      </footer>
      {command === '' ? null : (
        <p class="command">
          {t.ask.same}
          {Object.keys(secrets).map((name) => (
            <code key={name}>nyxctl secret set {name}</code>
          ))}
          <code>{withReason(command, reason)}</code>
        </p>
      )}
    </form>
  );
}

/** Gives the keyboard focus to an element that replaces the focused one. */
export function takeFocus(element: HTMLElement | null): void {
  element?.focus();
  element?.closest('dialog')?.scrollTo(0, 0);
}

export const DialogResult = ({ close, ...shown }: ResultProperties & { readonly close: () => void }) => (
  <>
    <ChangeResult {...shown} />
    <footer>
      <button type="button" class="main" ref={takeFocus} onClick={close}>
        {texts().page.close}
      </button>
    </footer>
  </>
);
