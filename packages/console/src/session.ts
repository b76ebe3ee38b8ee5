/**
 * Who is signed in here, and how the page asks the node that served it.
 *
 * The token lies in the browser's storage for this page alone and travels in a header. A cookie would go to every port of this host, and so to the
 * service that the cluster runs.
 */
import type { CreatedSession } from '@nyx/api/client';
import { signal } from '@preact/signals';
import { readTold } from './model/told.ts';
import { texts } from './texts/index.ts';

/** The token that somebody signed in with, with what it stands for. */
type Session = CreatedSession;

const KEY = 'nyx-session';

function stored(): Session | null {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? 'null');
  } catch {
    return null;
  }
}

export const session = signal<Session | null>(stored());

/** Whether somebody has come by a link that signs in. Anybody can make one that does not, so whoever was signed in before stays so until it has. */
export const comesByLink = signal(location.hash.startsWith('#code='));

export function keepSession(next: Session | null): void {
  if (next === null) localStorage.removeItem(KEY);
  else localStorage.setItem(KEY, JSON.stringify(next));
  session.value = next;
}

/** What a node has refused, or why it could not be asked. */
export class ApiRefusal extends Error {
  /** Of HTTP; 0 where no answer came. */
  readonly status: number;
  readonly remedy: string;

  constructor(status: number, message: string, remedy = '') {
    super(message);
    this.status = status;
    this.remedy = remedy;
  }
}

interface Problem {
  readonly detail: string;
  readonly remedy: string;
}

const toldBy = async <Answer>(answer: Response): Promise<Answer> => readTold(await answer.text()) as Answer;

/** Signs in anew, whoever is signed in. Throws as {@link send}. */
export async function signIn(
  by: { readonly name: string; readonly password: string } | { readonly code: string },
): Promise<void> {
  keepSession(await toldBy<Session>(await send('POST', 'session', by, undefined, null)));
}

/** Sends a request, signed in or not. Throws a {@link ApiRefusal} for any answer that is none. */
export async function send(
  method: string,
  path: string,
  body?: unknown,
  signal?: AbortSignal,
  as = session.value,
): Promise<Response> {
  const token = as?.token;
  let answer: Response;
  try {
    answer = await fetch(`/api/v1/${path}`, {
      method,
      cache: 'no-store',
      headers: {
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...(signal === undefined ? {} : { signal }),
    });
  } catch (cause) {
    if (signal?.aborted) throw cause;
    throw new ApiRefusal(0, texts().page.unreachable);
  }
  if (answer.ok) return answer;
  const problem = await toldBy<Partial<Problem>>(answer).catch((): Partial<Problem> => ({}));
  // Another page may have signed in anew meanwhile.
  if (answer.status === 401 && token !== undefined && session.value?.token === token) keepSession(null);
  throw new ApiRefusal(answer.status, problem.detail ?? texts().page.unreachable, problem.remedy);
}

export const get = async <Answer>(path: string, signal?: AbortSignal): Promise<Answer> =>
  toldBy(await send('GET', path, undefined, signal));

export const post = async <Answer>(path: string, body?: unknown, signal?: AbortSignal): Promise<Answer> =>
  toldBy(await send('POST', path, body, signal));

addEventListener('storage', ({ key }) => {
  if (key === KEY || key === null) session.value = stored();
});
