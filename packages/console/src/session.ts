/**
 * The user's session, and the functions that send API requests to the node at the page's address.
 *
 * The token is kept in local storage, which is private to this origin, and sent in a header. A cookie would be sent to
 * every port of the host, including the services that the cluster runs.
 */

import type { CreatedSession } from '@nyx/api/client';
import { type ApiRequest, to } from '@nyx/api/requests';
import { computed, type Signal, signal } from '@preact/signals';
import { parseSanitized } from './model/sanitize.ts';
import { language, texts } from './texts/index.ts';

/** The session token, with its user name, role and expiry time. */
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

/** Who is signed in, and with which role. It outlasts the new session that follows a change of one's own password. */
export const identity = computed(() => (session.value ? `${session.value.name} ${session.value.role}` : ''));

/** Creates the state of a dialog, which returns to `closed` when its user signs out or another one signs in. */
export function dialogSignal<State>(closed: State): Signal<State> {
  const state = signal(closed);
  identity.subscribe(() => {
    state.value = closed;
  });
  return state;
}

/**
 * True while a sign-in link is being processed. An existing session is kept until the link has worked, so that a forged
 * link cannot sign a user out.
 */
export const comesByLink = signal(location.hash.startsWith('#code='));

/** True if the cluster has rejected the last session, and the user has not signed out here. */
export const wasSessionEnded = signal(false);

export function keepSession(next: Session | null): void {
  wasSessionEnded.value = false;
  if (next === null) localStorage.removeItem(KEY);
  else localStorage.setItem(KEY, JSON.stringify(next));
  session.value = next;
}

let isReplacing = false;

/** Continues with the session that a request returns. Other requests may find the old one revoked before it arrives. */
export async function replaceSession(next: Promise<Session>): Promise<void> {
  isReplacing = true;
  try {
    keepSession(await next);
  } finally {
    isReplacing = false;
  }
}

/** An error response from the API, or a failure to reach the node. */
export class ApiError extends Error {
  /** The HTTP status; 0 if there was no response. */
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

const parseResponse = async <Answer>(answer: Response): Promise<Answer> =>
  parseSanitized(await answer.text()) as Answer;

/** Signs in, replacing any existing session. Throws like {@link send}. */
export async function signIn(
  by: { readonly name: string; readonly password: string } | { readonly code: string },
): Promise<void> {
  keepSession(await parseResponse<Session>(await send(to('POST session', { body: by }), undefined, null)));
  failedSignOut.value = null;
}

const SIGN_OUT_TIMEOUT_MS = 10_000;

/** The last sign-out, if the cluster has not confirmed it. */
export const failedSignOut = signal<{ readonly name: string; readonly reason: string } | null>(null);

/** Ends all of the user's sessions on every node. The browser discards its token even if that fails. Never rejects. */
export async function signOut({ name }: Session): Promise<void> {
  // The user may close the tab before the response arrives.
  localStorage.removeItem(KEY);
  try {
    await send(to('DELETE session'), AbortSignal.timeout(SIGN_OUT_TIMEOUT_MS));
  } catch (error) {
    failedSignOut.value = { name, reason: error instanceof ApiError ? error.message : texts().page.unreachable };
  }
  keepSession(null);
}

/**
 * Sends an API request, with the session token if there is one. Throws {@link ApiError} for an error response or a
 * network failure.
 */
export async function send(
  { method, target, body }: ApiRequest,
  signal?: AbortSignal,
  as = session.value,
): Promise<Response> {
  const token = as?.token;
  let answer: Response;
  try {
    answer = await fetch(target, {
      method,
      cache: 'no-store',
      headers: {
        'accept-language': language.peek(),
        prefer: 'command-marks',
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...(signal === undefined ? {} : { signal }),
    });
  } catch (cause) {
    if (signal?.aborted) throw cause;
    throw new ApiError(0, texts().page.unreachable);
  }
  if (answer.ok) return answer;
  const problem = await parseResponse<Partial<Problem>>(answer).catch((): Partial<Problem> => ({}));
  // Sign out only if the rejected token is still the current one: another tab may have signed in again meanwhile.
  if (answer.status === 401 && token !== undefined && session.value?.token === token && !isReplacing) {
    keepSession(null);
    wasSessionEnded.value = true;
  }
  throw new ApiError(answer.status, problem.detail ?? texts().page.unreachable, problem.remedy);
}

/** Sends a request like {@link send}, and returns its parsed response. */
export const ask = async <Answer>(request: ApiRequest<Answer>, signal?: AbortSignal): Promise<Answer> =>
  parseResponse(await send(request, signal));

addEventListener('storage', ({ key }) => {
  if (key === KEY || key === null) session.value = stored();
});
