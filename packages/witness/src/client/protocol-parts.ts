/** Parts that the protocols share. No error quotes a response body, because a store may echo credentials in it. */
import { isNyxError, NyxError, t } from '@nyx/foundation';

/** The error for an unexpected HTTP status. `detail` is the store's own error code, if it has sent one. */
export function statusError(status: number, detail = `HTTP ${status}`): NyxError {
  if (status === 401 || status === 403)
    return new NyxError('NYX_WITNESS_DENIED', t`the witness rejected the credentials (${detail})`);
  if (status === 507) return new NyxError('NYX_WITNESS_FULL', t`the witness is full (${detail})`);
  return new NyxError('NYX_WITNESS_UNUSABLE', t`the witness sent an unexpected response (${detail})`);
}

/** The store has not looked at the request, so this says nothing about its condition. */
export const throttledError = (detail: string): NyxError =>
  new NyxError('NYX_WITNESS_UNUSABLE', t`the witness limits the rate of requests (${detail})`, {
    remedy: t`Raise witness.check-interval and witness.timeout, or the rate limit of the store.`,
    data: { isThrottled: true },
  });

export const isThrottled = (error: unknown): boolean => isNyxError(error) && error.data?.isThrottled === true;

export const malformedCredentials = (form: string): NyxError =>
  new NyxError('NYX_WITNESS_DENIED', t`the witness needs credentials of the form ${form}`);

/** Splits credentials at their first colon. */
export function credentialPair(credentials: string, form: string): readonly [string, string] {
  const [, name, secret] = /^([^:\s]+):(.+)$/.exec(credentials) ?? [];
  if (name === undefined || secret === undefined) throw malformedCredentials(form);
  return [name, secret];
}

/** The header of a conditional write (RFC 9110, section 13.1). */
export const preconditionFor = (version: string | null): Record<string, string> =>
  version === null ? { 'if-none-match': '*' } : { 'if-match': version };
