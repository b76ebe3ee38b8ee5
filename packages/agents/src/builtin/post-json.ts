/**
 * Posts JSON to a webhook.
 *
 * The webhook URL is a secret, because it is all that is needed to post. The proxy's URL may have a password. No
 * message in this file includes either.
 */

import { t } from '@nyx/foundation';
import { requestFor, statusOf } from '@nyx/foundation/http';
import type { Delivery, WebhookAddress } from '../contract.ts';

/** True if `address` is an http or https URL. */
export function isWebhookAddress(address: string): boolean {
  const url = URL.parse(address);
  return url !== null && (url.protocol === 'https:' || url.protocol === 'http:');
}

/** OpenSSL's results for a chain that ends at no trusted CA. */
const UNKNOWN_CA = /^(UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT)|SELF_SIGNED_CERT|DEPTH_ZERO_SELF_SIGNED)/;

function failureReason(error: unknown, hasProxy: boolean): string {
  if (!(error instanceof Error)) return t`the request could not be sent`;
  if ((error.cause instanceof Error ? error.cause : error).name === 'TimeoutError')
    return t`the server did not answer in time`;
  if (error.name === 'AbortError') return t`the request was canceled`;
  const { code, statusCode } = error as Error & Record<string, unknown>;
  if (typeof statusCode === 'number') return t`the proxy answered with status ${statusCode}`;
  if (typeof code !== 'string') return t`the server cannot be reached`;
  if (UNKNOWN_CA.test(code))
    return t`the certificate of the server is not trusted (${code}); install its CA with \`update-ca-certificates\`, and then restart nyxd`;
  return hasProxy
    ? t`the server cannot be reached through the proxy (${code})`
    : t`the server cannot be reached (${code})`;
}

/**
 * Posts `body`. A 2xx status means that it was delivered. Resolves within `timeoutMs` or when `signal` aborts, and
 * never rejects.
 */
export async function postJson(
  { webhook, proxy }: WebhookAddress,
  body: object,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<Delivery> {
  if (!isWebhookAddress(webhook)) return { delivered: false, reason: t`the webhook is not an http or https URL` };
  // Node.js would ignore such a proxy, and connect directly.
  if (proxy !== undefined && !isWebhookAddress(proxy))
    return { delivered: false, reason: t`the proxy is not an http or https URL` };
  const timeout = AbortSignal.timeout(timeoutMs);
  try {
    // A redirect counts as a failure, because following it could send the message to any other server.
    const request = requestFor(new URL(webhook), {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'user-agent': 'nyx', connection: 'close' },
      signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
      ...(proxy !== undefined && { proxy: new URL(proxy) }),
    });
    const status = await statusOf(request, JSON.stringify(body));
    return status >= 200 && status < 300
      ? { delivered: true }
      : { delivered: false, reason: t`the server answered with status ${status}` };
  } catch (error) {
    return { delivered: false, reason: failureReason(error, proxy !== undefined) };
  }
}
