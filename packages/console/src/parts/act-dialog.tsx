/**
 * The confirmation dialog for an action, with a preview of its effects. The most disruptive actions require typing the
 * target's name. Cancel has the initial keyboard focus.
 */
import type { CommandPlan, StatusView, StepAction, WhatIfAnswer } from '@nyx/crm/contract';
import { signal } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { type Act, actOfStep, isPermitted, withReason } from '../model/acts.ts';
import { linkTo, panelAddress } from '../place.ts';
import { LazyScreen } from '../screens/lazy-screen.tsx';
import { ApiError, post, send, session } from '../session.ts';
import { texts } from '../texts/index.ts';

const asked = signal<Act | null>(null);

/** Opens the confirmation dialog for the action. */
export const askFor = (act: Act): void => {
  asked.value = act;
};

/** True while the recovery dialog is open. */
export const isRecovering = signal(false);

interface ButtonProperties {
  readonly act: Act;
  readonly words?: string;
  readonly isMain?: boolean | undefined;
}

/** A button that opens the confirmation dialog. Hidden if the user's role does not permit the action. */
export const ActButton = ({ act, words, isMain }: ButtonProperties) =>
  isPermitted(act, session.value?.role) ? (
    <button type="button" class={isMain ? 'main' : undefined} data-weight={act.weight} onClick={() => askFor(act)}>
      {words ?? texts().actWords(act)}
      {act.weight === 'light' ? '' : '…'}
    </button>
  ) : null;

/** The button for a next step that the manager recommends. */
export function StepButton({ action, isMain }: { readonly action: StepAction | null; readonly isMain?: boolean }) {
  if (action === null) return null;
  const act = actOfStep(action);
  if (act) return <ActButton act={act} isMain={isMain} />;
  const { type, resource, node } = action;
  const { steps } = texts();
  const name = resource ?? node;
  const open = (): void => {
    if (type === 'recover') isRecovering.value = true;
    else if (type === 'explain' && name) location.hash = panelAddress(resource ? 'resource' : 'node', name);
    else location.hash = linkTo('health');
  };
  return (
    <button type="button" class={isMain ? 'main' : undefined} onClick={open}>
      {type === 'recover' || type === 'test-fencing' ? steps[type] : steps.explain}
    </button>
  );
}

const refusalOf = (error: unknown): ApiError =>
  error instanceof ApiError ? error : new ApiError(0, texts().page.failed);

type Foreseen = Pick<WhatIfAnswer, 'changes'> & Pick<CommandPlan, 'blocked'>;

async function foresee({ assume }: Act, signal: AbortSignal): Promise<Foreseen> {
  if (typeof assume === 'string') return post<WhatIfAnswer>('what-if', { assume: [assume] }, signal);
  const { changes, blocked } = await post<CommandPlan>('plan', assume, signal);
  return { changes: changes.map(({ sentence }) => sentence), blocked };
}

function Consequences({ act }: { readonly act: Act }) {
  const t = texts();
  const [answer, setAnswer] = useState<Foreseen | ApiError | null>(null);
  useEffect(() => {
    const own = new AbortController();
    foresee(act, own.signal).then(setAnswer, (error) => {
      if (!own.signal.aborted) setAnswer(refusalOf(error));
    });
    return () => own.abort();
  }, [act]);
  if (answer === null) return <p class="muted">{t.page.loading}</p>;
  if (answer instanceof ApiError) return <p class="muted">{answer.message}</p>;
  const { changes, blocked } = answer;
  return (
    <section class="consequences">
      <h3>{t.ask.follows}</h3>
      {changes.length + blocked.length === 0 ? (
        <p>{t.ask.nothingFollows}</p>
      ) : (
        <ul>
          {changes.map((change) => (
            <li key={change}>{change}</li>
          ))}
          {blocked.map(({ resource, sentence }) => (
            <li key={resource} data-tone="bad">
              {t.ask.stays(resource, sentence)}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Question({ act }: { readonly act: Act }) {
  const t = texts();
  const dialog = useRef<HTMLDialogElement>(null);
  const [typed, setTyped] = useState('');
  const [reason, setReason] = useState('');
  const [state, setState] = useState<'asked' | 'working' | ApiError>('asked');
  useEffect(() => dialog.current?.showModal(), []);
  const close = (): void => dialog.current?.close();
  const mayGo = act.weight !== 'grave' || typed === act.target;
  const detail = t.ask.detail(act);
  const carryOut = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!mayGo || state === 'working') return;
    setState('working');
    const why = reason.trim() === '' ? '' : `?reason=${encodeURIComponent(reason.trim())}`;
    await send(act.method, act.path + why, act.body).then(close, (error) => setState(refusalOf(error)));
  };
  return (
    <dialog
      ref={dialog}
      aria-labelledby="question"
      data-weight={act.weight}
      onClose={() => {
        asked.value = null;
      }}
    >
      <form onSubmit={carryOut}>
        <h2 id="question">{t.ask.title(act)}</h2>
        {detail === '' ? null : <p>{detail}</p>}
        {act.assume === null ? null : <Consequences act={act} />}
        {act.weight === 'grave' ? (
          <label>
            {t.ask.type(act.target)}
            <input
              value={typed}
              autocomplete="off"
              autocapitalize="off"
              spellcheck={false}
              onInput={({ currentTarget }) => setTyped(currentTarget.value)}
            />
          </label>
        ) : null}
        {
          <label>
            {t.ask.reason}
            <input
              value={reason}
              required={act.name === 'acknowledge'}
              maxLength={1000}
              onInput={({ currentTarget }) => setReason(currentTarget.value)}
            />
          </label>
        }
        {state instanceof ApiError ? (
          <p role="alert" class="refusal">
            {state.message} {state.remedy}
          </p>
        ) : null}
        <footer>
          <button type="button" class="quiet" autofocus onClick={close}>
            {t.page.cancel}
          </button>
          <button type="submit" class="main" disabled={!mayGo || state === 'working'}>
            {t.actWords(act)}
          </button>
        </footer>
        <p class="command">
          {t.ask.same}
          <code>{withReason(act.command, reason)}</code>
        </p>
      </form>
    </dialog>
  );
}

/** Renders the dialogs that are open. */
export const ActDialog = ({ status }: { readonly status: StatusView }) => (
  <>
    {isRecovering.value ? (
      <LazyScreen load={async () => (await import('./recovery-dialog.tsx')).RecoveryDialog} status={status} />
    ) : null}
    {asked.value === null ? null : <Question key={asked.value.command} act={asked.value} />}
  </>
);
