/** A dialog with a few fields that sends one request, for tasks that affect no resource and so need no preview. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Modal } from '../parts/modal.tsx';
import { ApiError } from '../session.ts';
import { adminTexts } from '../texts/admin.ts';
import { texts } from '../texts/index.ts';
import { asApiError, ProblemText, takeFocus } from './review.tsx';

const PASSWORD_LENGTH_MIN = 10;

type FieldReader = (name: string) => string;

export interface Task {
  readonly title: string;
  readonly detail: string;
  /** The label of the button that runs the task. */
  readonly verb: string;
  /** Replaces the title above a result. */
  readonly doneTitle?: string;
  readonly isGrave?: boolean;
  readonly fields?: ComponentChildren;
  /** Rejects with an `ApiError`. The dialog closes afterward, unless the task has called `show` with the paragraphs of a result. */
  run(field: FieldReader, show: (...result: ComponentChildren[]) => void): Promise<unknown>;
}

/** Returns the fields of the form that was submitted, and keeps the browser from sending it. */
export function submitted(event: Event): FieldReader {
  event.preventDefault();
  const data = new FormData(event.currentTarget as HTMLFormElement);
  return (name) => String(data.get(name) ?? '');
}

interface ChoiceProperties {
  readonly label: string;
  readonly name: string;
  readonly options: readonly (readonly [value: string, words: string])[];
  readonly initial?: string;
}

export function Choice({ label, name, options, initial = '' }: ChoiceProperties) {
  const [chosen, choose] = useState(initial);
  return (
    <label>
      {label}
      <select name={name} value={chosen} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        {options.map(([value, words]) => (
          <option key={value} value={value}>
            {words}
          </option>
        ))}
      </select>
    </label>
  );
}

export const NewPasswordFields = ({ isOptional = false }: { readonly isOptional?: boolean }) => (
  <>
    <label>
      {adminTexts().newPassword}
      <input
        name="password"
        type="password"
        autocomplete="new-password"
        minLength={PASSWORD_LENGTH_MIN}
        required={!isOptional}
      />
    </label>
    <label>
      {adminTexts().repeatPassword}
      <input name="repeated" type="password" autocomplete="new-password" required={!isOptional} />
    </label>
  </>
);

/** Returns the password of {@link NewPasswordFields}. Throws if the two fields differ. */
export function newPassword(field: FieldReader): string {
  if (field('password') !== field('repeated')) throw new ApiError(0, adminTexts().mismatch);
  return field('password');
}

function TaskForm({
  task,
  close,
  onDone,
}: {
  readonly task: Task;
  readonly close: () => void;
  readonly onDone: () => void;
}) {
  const t = texts();
  const [state, setState] = useState<'asked' | 'working' | ApiError>('asked');
  const [result, setResult] = useState<ComponentChildren[] | null>(null);
  const run = async (event: Event): Promise<void> => {
    const field = submitted(event);
    if (state === 'working') return;
    setState('working');
    let finish = close;
    try {
      await task.run(field, (...shown) => {
        if (shown.length > 0) finish = () => setResult(shown);
      });
      finish();
      onDone();
    } catch (error) {
      setState(asApiError(error));
    }
  };
  return result ? (
    <>
      <div class="task-result" role="status">
        {result.map((paragraph) => (
          <p key={paragraph}>{paragraph}</p>
        ))}
      </div>
      <footer>
        <button type="button" class="main" ref={takeFocus} onClick={close}>
          {t.page.close}
        </button>
      </footer>
    </>
  ) : (
    <form onSubmit={run}>
      <p>{task.detail}</p>
      {task.fields}
      {state instanceof ApiError ? <ProblemText problem={state} /> : null}
      <footer>
        {state === 'working' ? null : (
          <button type="button" class="quiet" onClick={close}>
            {t.page.cancel}
          </button>
        )}
        <button type="submit" class="main" aria-disabled={state === 'working'}>
          {state === 'working' ? t.health.testing : task.verb}
        </button>
      </footer>
    </form>
  );
}

export function TaskDialog({
  task,
  onClose,
  onDone,
}: {
  readonly task: Task;
  readonly onClose: () => void;
  readonly onDone?: () => void;
}) {
  const [isDone, setDone] = useState(false);
  const finish = (): void => {
    setDone(true);
    onDone?.();
  };
  return (
    <Modal
      title={(isDone && task.doneTitle) || task.title}
      weight={task.isGrave && !isDone ? 'grave' : 'light'}
      onClose={onClose}
    >
      {(close) => <TaskForm task={task} close={close} onDone={finish} />}
    </Modal>
  );
}
