/** Reads the `Authorization` header (RFC 6750). */
import type { IncomingHttpHeaders } from 'node:http';
import { NyxError, t } from '@nyx/foundation';

export const missingTokenError = (): NyxError =>
  new NyxError('NYX_API_UNAUTHENTICATED', t`The request has no "Authorization: Bearer TOKEN" header.`);

/** Returns the request's bearer token. Throws `NYX_API_UNAUTHENTICATED` if there is none. */
export function bearerTokenOf({ authorization = '' }: IncomingHttpHeaders): string {
  const token = /^Bearer +([\x21-\x7e]{1,1024}) *$/i.exec(authorization)?.[1];
  if (token === undefined) throw missingTokenError();
  return token;
}
