/**
 * Delivers this node's pending alerts in the background. The pending alerts are replicated, so they survive the loss of
 * this node.
 */
import type { AlertAddress, AlertPayload } from '@nyx/agents/contract';
import type { AlertConfiguration, ParameterValue } from '@nyx/config';
import { errorMessage, type Log, type NyxErrorCode, t, type WallClock } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import type { AlertEffect } from '../effects.ts';
import { AlertQueue, type QueuedAlert } from '../member/alerts/alert-queue.ts';
import type { AlertPort, ResolveSecret } from '../ports.ts';

export interface AlertsOptions {
  readonly sender: AlertPort;
  readonly resolveSecret: ResolveSecret;
  /** The alerts in the current configuration, or `null` while this node does not have it. */
  readonly configured: () => readonly AlertConfiguration[] | null;
  /** Called when an alert has been delivered. */
  readonly onDelivered: (alert: string, seq: number) => void;
  /** Called with a description of the delivery failures, and with `null` once they are resolved. */
  readonly onDeliveryError: (reason: string | null) => void;
  readonly wallClock: WallClock;
  readonly log: Log;
}

export class Alerts {
  readonly #options: AlertsOptions;
  readonly #queue = new AlertQueue();
  #timer: NodeJS.Timeout | null = null;
  #deliveryError: string | null = null;
  #isClosed = false;

  constructor(options: AlertsOptions) {
    this.#options = options;
  }

  /** Replaces the set of pending alerts. Alerts that are not in the list are no longer attempted. */
  setPending(alerts: readonly AlertEffect[]): void {
    this.#queue.setPending(alerts);
    // Defer the delivery, so that its callbacks do not re-enter the caller.
    this.#arm(0);
  }

  /** Retries the recipient's alerts now. The pause could last minutes, during which the status would report an old error. */
  noteReachable(alert: string): void {
    this.#queue.endPause(alert);
    this.#arm(0);
  }

  /** Stops sending alerts. */
  close(): void {
    this.#isClosed = true;
    if (this.#timer) clearTimeout(this.#timer);
  }

  #proceed(): void {
    if (this.#isClosed) return;
    this.#reportDeliveryError();
    const configured = this.#options.configured() ?? [];
    for (const alert of this.#queue.due(this.#options.wallClock.epochMs())) {
      const receiver = configured.find(({ id }) => id === alert.alert);
      if (receiver) this.#inBackground(() => this.#attempt(alert, receiver));
      else this.#queue.delivered(alert);
    }
    const nextAtMs = this.#queue.nextAtMs();
    if (nextAtMs !== null) this.#arm(Math.max(nextAtMs - this.#options.wallClock.epochMs(), 0));
  }

  #arm(delayMs: number): void {
    if (this.#timer) clearTimeout(this.#timer);
    if (!this.#isClosed) this.#timer = setTimeout(() => this.#inBackground(async () => this.#proceed()), delayMs);
  }

  /** An exception here must not end the manager. */
  #inBackground(work: () => Promise<void>): void {
    work().catch((error: unknown) => {
      this.#options.log.log('error', 'found a bug in Nyx; please report it', { bug: String(error) });
      this.#deliveryError = t`its alerts, because of a bug in Nyx (${String(error)})`;
      this.#options.onDeliveryError(this.#deliveryError);
    });
  }

  async #attempt(alert: QueuedAlert, receiver: AlertConfiguration): Promise<void> {
    const { log, wallClock } = this.#options;
    const reason = await deliverAlert(this.#options, receiver, alert.payload);
    if (reason === null) {
      this.#queue.delivered(alert);
      if (!this.#isClosed) this.#options.onDelivered(alert.alert, alert.payload.seq);
    } else {
      this.#queue.failed(alert, reason, wallClock.epochMs());
      log.log('warn', 'could not deliver an alert; will retry', {
        code: 'NYX_CLUSTER_ALERT_UNDELIVERED' satisfies NyxErrorCode,
        alert: alert.alert,
        event: alert.payload.seq,
        attempt: alert.attempts + 1,
        reason,
      });
    }
    this.#proceed();
  }

  #reportDeliveryError(): void {
    const error = this.#queue.describeFailures();
    if (error === this.#deliveryError || this.#isClosed) return;
    this.#deliveryError = error;
    this.#options.onDeliveryError(error);
  }
}

/** Resolves the delivery addresses of a recipient. An alert agent gets one address for each entry in `recipients`. */
async function addressesOf(
  receiver: AlertConfiguration['receiver'],
  resolveSecret: ResolveSecret,
): Promise<readonly AlertAddress[]> {
  const resolve = (value: ParameterValue) => (typeof value === 'string' ? value : resolveSecret(value.secret));
  if (receiver.to === 'mail') return [receiver];
  if (receiver.to !== 'ocf') {
    const { to, webhook, proxy } = receiver;
    return [{ to, webhook: await resolve(webhook), ...(proxy !== undefined && { proxy: await resolve(proxy) }) }];
  }
  const { to, program, user } = receiver;
  const resolved = Object.entries(receiver.parameters).map(
    async ([name, value]) => [name, await resolve(value)] as const,
  );
  const parameters = Object.fromEntries(await Promise.all(resolved));
  const recipients = receiver.recipients.length === 0 ? [''] : receiver.recipients;
  return recipients.map((recipient) => ({ to, program, user, parameters, recipient }));
}

/** An alert agent takes three processes, each of which has the timeout of the alert. */
const TIMEOUTS_PER_DELIVERY = 4;

/** A read or a launch on a hung disk never returns, and would hold back all later alerts of the recipient. */
function beforeDeadline<Value>(work: Promise<Value>, limitMs: number, reason: string): Promise<Value> {
  const deadline = Promise.withResolvers<never>();
  const timer = setTimeout(() => deadline.reject(new Error(reason)), limitMs);
  return Promise.race([work, deadline.promise]).finally(() => clearTimeout(timer));
}

/** Makes one delivery attempt. Resolves with the failure reason, or `null` on success. Never rejects. */
export async function deliverAlert(
  { sender, resolveSecret }: Pick<AlertsOptions, 'sender' | 'resolveSecret'>,
  { receiver, language = 'en', timeoutMs }: AlertConfiguration,
  payload: AlertPayload,
): Promise<string | null> {
  try {
    let reason: string | null = null;
    const addresses = addressesOf(receiver, resolveSecret);
    for (const address of await beforeDeadline(addresses, timeoutMs, t`its secret could not be read in time`)) {
      const sending = sender.send({
        address,
        payload,
        timeoutMs,
        localize: (render) => inLanguage(language, render),
      });
      const delivery = await beforeDeadline(
        sending,
        TIMEOUTS_PER_DELIVERY * timeoutMs,
        t`the delivery did not finish in time`,
      );
      if (!delivery.delivered) reason ??= delivery.reason;
    }
    return reason;
  } catch (error) {
    return errorMessage(error);
  }
}
