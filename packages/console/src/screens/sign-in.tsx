/** The sign-in screen. Users sign in with a name and password, or with the link that `nyxctl console` prints. */
import { shellWord } from '@nyx/foundation/printable';
import { useEffect, useState } from 'preact/hooks';
import { ApiError, comesByLink, failedSignOut, signIn, wasSessionEnded } from '../session.ts';
import { texts } from '../texts/index.ts';

/**
 * Returns the sign-in code from the URL and removes it immediately, so that it does not stay in the browser history.
 */
function takeCode(): string | null {
  const [, code] = /^#code=([\w-]+)$/.exec(location.hash) ?? [];
  if (code !== undefined) history.replaceState(null, '', '#/');
  return code ?? null;
}

/**
 * Signs in with the code, if there is one. Resolves with true if that failed, as it does for a used or expired code.
 */
async function arriveBy(code: string | null): Promise<boolean> {
  const isOver =
    code !== null &&
    (await signIn({ code }).then(
      () => false,
      () => true,
    ));
  comesByLink.value = false;
  return isOver;
}

function FailedSignOut() {
  const failure = failedSignOut.value;
  if (failure === null) return null;
  return (
    <p role="alert" class="refusal">
      {texts().signIn.notSignedOut}
      <code>nyxctl user sign-out {shellWord(failure.name)}</code>
      {failure.reason}
    </p>
  );
}

const Refusal = ({ error }: { readonly error: ApiError }) => (
  <p role="alert" class="refusal">
    {{ 401: texts().signIn.wrong, 429: texts().signIn.tooMany }[error.status] ?? error.message}
  </p>
);

export function SignInScreen() {
  const t = texts();
  const [name, setName] = useState('hacluster');
  const [password, setPassword] = useState('');
  const [state, setState] = useState<'asked' | 'working' | 'over' | ApiError>('asked');
  useEffect(() => {
    // Handle only a sign-in code that was in the URL when the page loaded. A code that appears later makes the page
    // reload, and is handled then.
    if (!comesByLink.peek()) return;
    const code = takeCode();
    if (code !== null) setState('working');
    void arriveBy(code).then((isOver) => setState(isOver ? 'over' : 'asked'));
  }, []);
  const isHeldOff = state instanceof ApiError && state.status === 429;
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    setState('working');
    await signIn({ name, password }).catch((error) => {
      setState(error instanceof ApiError ? error : new ApiError(0, t.page.failed));
      setPassword('');
    });
  };
  return (
    <main class="sign-in">
      <form onSubmit={submit}>
        <img src="/icon.svg" alt="" width="56" height="56" />
        <h1>{t.signIn.title}</h1>
        {/* The node does not reveal its name before sign-in, not even in its certificate. */}
        <b class="muted">{location.hostname}</b>
        <FailedSignOut />
        {wasSessionEnded.value ? <p role="status">{t.signIn.ended}</p> : null}
        <label>
          {t.signIn.name}
          <input
            name="username"
            autocomplete="username"
            autocapitalize="off"
            spellcheck={false}
            required
            value={name}
            onInput={({ currentTarget }) => setName(currentTarget.value)}
          />
        </label>
        <label>
          {t.signIn.password}
          <input
            name="password"
            type="password"
            autocomplete="current-password"
            required
            autofocus
            value={password}
            onInput={({ currentTarget }) => setPassword(currentTarget.value)}
          />
        </label>
        {state instanceof ApiError ? <Refusal error={state} /> : null}
        <button type="submit" class="main" disabled={state === 'working'}>
          {state === 'working' ? t.signIn.working : t.signIn.act}
        </button>
        <p class="muted">
          {state === 'over' ? t.signIn.over : t.signIn[isHeldOff ? 'byLink' : 'hint']}
          <code>{state === 'over' || isHeldOff ? 'nyxctl console' : 'nyxctl user add'}</code>
        </p>
      </form>
    </main>
  );
}
