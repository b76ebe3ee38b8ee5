/**
 * Posts JSON to a webhook.
 *
 * The webhook URL is a secret, because it is all that is needed to post. No message in this file includes it.
 */

import { t } from '@nyx/foundation';
import { requestFor, statusOf } from '@nyx/foundation/http';
import type { Delivery } from '../contract.ts';

/** True if `webhook` is an http or https URL. */
export function isWebhookAddress(webhook: string): boolean {
  const url = URL.parse(webhook);
  return url !== null && (url.protocol === 'https:' || url.protocol === 'http:');
}

function failureReason(error: unknown): string {
  if (!(error instanceof Error)) return t`the request could not be sent`;
  if (error.cause instanceof Error && error.cause.name === 'TimeoutError') return t`the server did not answer in time`;
  if (error.name === 'AbortError') return t`the request was canceled`;
  const { code } = error as { code?: unknown };
  return typeof code === 'string' ? t`the server cannot be reached (${code})` : t`the server cannot be reached`;
}

/**
 * Posts `body`. A 2xx status means that it was delivered. Resolves within `timeoutMs` or when `signal` aborts, and
 * never rejects.
 */
export async function postJson(
  webhook: string,
  body: object,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<Delivery> {
  if (!isWebhookAddress(webhook)) return { delivered: false, reason: t`the webhook is not an http or https URL` };
  const timeout = AbortSignal.timeout(timeoutMs);
  try {
    // A redirect counts as a failure, because following it could send the message to any other server.
    const request = requestFor(new URL(webhook), {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'user-agent': 'nyx', connection: 'close' },
      signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
    });
    const status = await statusOf(request, JSON.stringify(body));
    return status >= 200 && status < 300
      ? { delivered: true }
      : { delivered: false, reason: t`the server answered with status ${status}` };
  } catch (error) {
    return { delivered: false, reason: failureReason(error) };
  }
}
