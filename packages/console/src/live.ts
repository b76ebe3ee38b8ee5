/**
 * The cluster as the node that served this page tells it, and how old that is.
 *
 * A host without power closes no connection, so silence alone shows that it is gone: the node gives a sign of life every second.
 */
import type { EventList } from '@nyx/api/client';
import type { JournalEntry, StatusView } from '@nyx/crm/contract';
import { batch, computed, signal } from '@preact/signals';
import { createParser } from 'eventsource-parser';
import { readTold } from './model/told.ts';
import { ApiRefusal, get, send, session } from './session.ts';

/** So many entries are told at first; who wants to see more asks for them. */
const ENTRIES_AT_FIRST = 300;
/** More than a node keeps, its outages included. */
const ENTRIES_MAX = 6000;
const OLD_AFTER_MS = 3000;
const RETRY_MS = 1000;
/** So often what shows a time is drawn anew. */
const TICK_MS = 500;

export const picture = signal<StatusView | null>(null);
/** The journal, the oldest first. */
export const journal = signal<readonly JournalEntry[]>([]);
/** Whether more entries are kept than are here. */
export const hasOlder = signal(false);

const heardAtMs = signal(0);
const localMs = signal(Date.now());
/** The clock of the node less that of this browser. */
const offsetMs = signal(0);

/** What the clock of the node shows, in milliseconds since 1970. */
export const nodeMs = computed(() => localMs.value + offsetMs.value);
/** The same, as it was when the present minute began. */
export const minuteMs = computed(() => Math.floor(nodeMs.value / 60_000) * 60_000);
/** What it showed at the last sign of life. */
export const seenMs = computed(() => (heardAtMs.value || localMs.value) + offsetMs.value);
/** For how long the node has been silent, in seconds; 0 while the picture is fresh. */
export const silentS = computed(() => {
  const silentMs = localMs.value - heardAtMs.value;
  return heardAtMs.value > 0 && silentMs > OLD_AFTER_MS ? Math.floor(silentMs / 1000) : 0;
});

function heard(at: string): void {
  batch(() => {
    localMs.value = Date.now();
    heardAtMs.value = localMs.value;
    const offset = Date.parse(at) - localMs.value;
    // What an answer takes on its way is no difference between clocks.
    if (Math.abs(offset - offsetMs.value) > 500) offsetMs.value = offset;
  });
}

function append(entries: readonly JournalEntry[]): void {
  const last = journal.value.at(-1)?.seq ?? 0;
  const fresh = entries.filter(({ seq }) => seq > last);
  if (fresh.length > 0) journal.value = [...journal.value, ...fresh].slice(-ENTRIES_MAX);
}

async function follow(signal: AbortSignal): Promise<void> {
  if (picture.value === null) {
    picture.value = await get<StatusView>('status', signal);
    // It grows old from now on, also where no stream ever follows.
    heard(picture.value.at);
  }
  const after = journal.value.at(-1)?.seq ?? Math.max(0, picture.value.lastEvent - ENTRIES_AT_FIRST);
  hasOlder.value ||= journal.value.length === 0 && after > 0;
  const { body } = await send('GET', `live?after=${after}`, undefined, signal);
  if (!body) return;
  // Many entries come at once, and are drawn once.
  let waiting: JournalEntry[] = [];
  const parser = createParser({
    onEvent({ event, data }) {
      const told = readTold(data);
      if (event === undefined) waiting.push(told as JournalEntry);
      if (event === 'status') picture.value = told as StatusView;
      if (event === 'status' || event === 'alive') heard((told as Pick<StatusView, 'at'>).at);
    },
  });
  // Not every browser can go through a stream by `for await`.
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const text = part.value;
    batch(() => {
      parser.feed(text);
      append(waiting);
      waiting = [];
    });
  }
}

let following: AbortController | null = null;

/** Follows the cluster for as long as somebody is signed in. */
export function followCluster(): void {
  setInterval(() => {
    if (document.visibilityState === 'visible') localMs.value = Date.now();
  }, TICK_MS);
  session.subscribe(async (signedIn) => {
    following?.abort();
    following = null;
    if (signedIn === null) {
      picture.value = null;
      journal.value = [];
      return;
    }
    const own = new AbortController();
    following = own;
    while (!own.signal.aborted) {
      const attempt = new AbortController();
      const beganMs = Date.now();
      // A connection to a host that has lost its power ends only once something is sent over it.
      const impatience = setInterval(() => {
        if (Date.now() - Math.max(beganMs, heardAtMs.peek()) > OLD_AFTER_MS) attempt.abort();
      }, TICK_MS);
      await follow(AbortSignal.any([own.signal, attempt.signal])).catch((error) => {
        if (!(error instanceof ApiRefusal) && !attempt.signal.aborted && !own.signal.aborted) console.error(error);
      });
      clearInterval(impatience);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  });
}

/** Fetches the entries before those that are here, and before these the outages that the journal has dropped. */
export async function fetchOlder(): Promise<void> {
  const [{ events }, outages] = await Promise.all([
    get<EventList>('events?format=json'),
    get<JournalEntry[]>('outages'),
  ]);
  const before = (later: readonly JournalEntry[], earlier: readonly JournalEntry[]): readonly JournalEntry[] =>
    earlier.filter(({ seq }) => seq < (later[0]?.seq ?? Number.POSITIVE_INFINITY)).concat(later);
  journal.value = before(before(journal.value, events), outages);
  hasOlder.value = false;
}
