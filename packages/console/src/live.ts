/**
 * Follows the status from the node at this page's address, and tracks how stale it is. On a floating address, that node
 * changes with a failover.
 *
 * A host that loses power closes no connections. The node therefore sends a heartbeat every second, and missing
 * heartbeats mark the data as stale.
 */

import { to } from '@nyx/api/requests';
import type { StatusView } from '@nyx/contract';
import { batch, computed, signal } from '@preact/signals';
import { createParser } from 'eventsource-parser';
import { parseSanitized } from './model/sanitize.ts';
import { ApiError, ask, send, session } from './session.ts';
import { language } from './texts/index.ts';

const OLD_AFTER_MS = 3000;
/** A busy node can take longer to open a stream than to send a heartbeat on an open one. */
const CONNECT_TIMEOUT_MS = 15_000;
const RETRY_MS = 1000;
/** How often components that display a time are redrawn. */
const TICK_MS = 500;

export const liveStatus = signal<StatusView | null>(null);
/** Changes with the status, but at most once per tick, so that a burst of events causes few requests for the history. */
export const historyVersion = signal(0);

const heardAtMs = signal(0);
const localMs = signal(Date.now());
/** The node's clock minus the browser's clock. */
const offsetMs = signal(0);

/** The current time on the node, in milliseconds since 1970. */
export const nodeMs = computed(() => localMs.value + offsetMs.value);
/** The node's time, rounded down to the minute. */
export const minuteMs = computed(() => Math.floor(nodeMs.value / 60_000) * 60_000);
/** The node's time at its last heartbeat. */
export const seenMs = computed(() => (heardAtMs.value || localMs.value) + offsetMs.value);
/** The seconds since the node's last heartbeat; 0 while the status is fresh. */
export const silentS = computed(() => {
  const silentMs = localMs.value - heardAtMs.value;
  return heardAtMs.value > 0 && silentMs > OLD_AFTER_MS ? Math.floor(silentMs / 1000) : 0;
});

function heard(at: string): void {
  batch(() => {
    localMs.value = Date.now();
    heardAtMs.value = localMs.value;
    const offset = Date.parse(at) - localMs.value;
    // Ignore small changes of the offset between the node's clock and the browser's, which come from network latency
    // rather than clock skew.
    if (Math.abs(offset - offsetMs.value) > 500) offsetMs.value = offset;
  });
}

async function follow(signal: AbortSignal): Promise<void> {
  if (liveStatus.value === null) {
    liveStatus.value = await ask(to('GET status'), signal);
    // Start the staleness timer now, in case the stream never opens.
    heard(liveStatus.value.at);
  }
  const { body } = await send(to('GET live', { query: { after: liveStatus.value.lastEvent } }), signal);
  if (!body) return;
  const parser = createParser({
    onEvent({ event, data }) {
      const reported = parseSanitized(data);
      if (event === 'status') liveStatus.value = reported as StatusView;
      if (event === 'status' || event === 'alive') heard((reported as Pick<StatusView, 'at'>).at);
    },
  });
  // Not every browser supports `for await` on a stream.
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const text = part.value;
    batch(() => parser.feed(text));
  }
}

let following: AbortController | null = null;

/** Follows the cluster while a user is signed in, reconnecting as needed. */
export function followCluster(): void {
  // The clock also runs in a background tab, whose title must stop saying "Healthy" when the node dies.
  setInterval(() => {
    localMs.value = Date.now();
    if (liveStatus.value && !document.hidden) historyVersion.value = Date.parse(liveStatus.value.at);
  }, TICK_MS);
  computed(() => ({ signedIn: session.value, language: language.value })).subscribe(async ({ signedIn }) => {
    following?.abort();
    following = null;
    if (signedIn === null) {
      liveStatus.value = null;
      return;
    }
    const own = new AbortController();
    following = own;
    while (!own.signal.aborted) {
      const attempt = new AbortController();
      const beganMs = Date.now();
      // Reconnect when heartbeats stop, because an idle connection to a powered-off host never closes by itself.
      const stallTimer = setInterval(() => {
        const heardMs = heardAtMs.peek();
        if (Date.now() > (heardMs > beganMs ? heardMs + OLD_AFTER_MS : beganMs + CONNECT_TIMEOUT_MS)) attempt.abort();
      }, TICK_MS);
      await follow(AbortSignal.any([own.signal, attempt.signal])).catch((error) => {
        if (!(error instanceof ApiError) && !attempt.signal.aborted && !own.signal.aborted) console.error(error);
      });
      clearInterval(stallTimer);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  });
}
