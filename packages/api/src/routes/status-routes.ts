/**
 * `GET status` returns the status once or streams each change. `GET live` streams the status together with the events.
 */

import { type MessageLanguage, selectedLanguage } from '@nyx/foundation';
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import { acceptsEventStream, eventText, streamEvents } from '../server/event-stream.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';
import { pagesAfter } from './event-routes.ts';

/** The minimum time between streamed status updates. The stream is for display, so faster updates are useless. */
const STATUS_INTERVAL_MS = 100;
/** The pause after an update, as a multiple of the time that it took. It leaves a busy manager time for its own work. */
const PAUSE_FACTOR = 4;
const PAUSE_MAX_MS = 2000;

/**
 * How often the server sends an `alive` heartbeat event. Clients need heartbeats to detect that the server's host has
 * lost power, because the connection is not closed then.
 */
const ALIVE_INTERVAL_MS = 1000;

/** Serializes each status change once per language, because the status can be large and the streams many. */
class StatusFeed {
  readonly #options: RouteOptions;
  readonly #readers = new Set<() => void>();
  #stop: (() => void) | null = null;
  #timer: NodeJS.Timeout | null = null;
  #hasChanged = false;
  readonly #texts = new Map<MessageLanguage | null, string>();

  constructor(options: RouteOptions) {
    this.#options = options;
  }

  /** Returns the last published status as a server-sent event. Streams compare this text to detect a change. */
  text(): string {
    const text = this.#texts.get(selectedLanguage()) ?? eventText({ data: this.#options.service.status() });
    this.#texts.set(selectedLanguage(), text);
    return text;
  }

  follow(reader: () => void): () => void {
    this.#stop ??= this.#subscribe();
    this.#readers.add(reader);
    return () => {
      this.#readers.delete(reader);
      if (this.#readers.size > 0) return;
      this.#stop?.();
      this.#stop = null;
      this.#texts.clear();
    };
  }

  #subscribe(): () => void {
    const onChange = (): void => {
      this.#hasChanged = true;
      if (this.#timer === null) this.#publish();
    };
    return this.#options.service.onStatus(onChange);
  }

  #publish(): void {
    this.#hasChanged = false;
    this.#texts.clear();
    const beganMs = performance.now();
    for (const reader of this.#readers) reader();
    const pauseMs = Math.max(STATUS_INTERVAL_MS, PAUSE_FACTOR * (performance.now() - beganMs));
    this.#timer = setTimeout(
      () => {
        this.#timer = null;
        if (this.#hasChanged) this.#publish();
      },
      Math.min(pauseMs, PAUSE_MAX_MS),
    );
  }
}

/** One heartbeat timer shared by all open streams, so the process wakes once a second however many there are. */
class Heartbeats {
  readonly #readers = new Set<() => void>();
  #timer: NodeJS.Timeout | null = null;

  follow(reader: () => void): () => void {
    this.#readers.add(reader);
    this.#timer ??= setInterval(() => this.#give(), ALIVE_INTERVAL_MS);
    return () => {
      this.#readers.delete(reader);
      if (this.#readers.size > 0 || this.#timer === null) return;
      clearInterval(this.#timer);
      this.#timer = null;
    };
  }

  #give(): void {
    for (const reader of this.#readers) reader();
  }
}

/** Returns a function that yields the status once per change, and null while it is unchanged. */
function changesOf(feed: StatusFeed): () => string | null {
  let lastSent: string | null = null;
  return () => {
    const text = feed.text();
    if (text === lastSent) return null;
    lastSent = text;
    return text;
  };
}

export const statusRoutes: RoutePlugin = async (app, options) => {
  const feed = new StatusFeed(options);
  const signs = new Heartbeats();
  app.get(
    '/live',
    {
      schema: {
        operationId: 'followCluster',
        summary: 'Stream the status, events and heartbeats',
        description:
          'Streams server-sent events. `status` carries a `StatusView`, immediately and after each change, at most ten per second. Unnamed ' +
          'events are the cluster events after `after`, as in `GET events`. `alive` is sent every second with the time of this node; ' +
          'a client that misses three should treat its data as stale.',
        tags: ['status'],
        querystring: Type.Object(
          { after: Type.Integer({ minimum: 0, description: 'Send only events whose `seq` is above this value.' }) },
          { additionalProperties: false },
        ),
        response: { 200: Type.String() },
      },
    },
    async ({ query }, reply) => {
      const status = changesOf(feed);
      const entries = pagesAfter(options.service, query.after);
      let isDue = true;
      const alive = (): string | null => {
        if (!isDue) return null;
        isDue = false;
        return eventText({ event: 'alive', data: { at: new Date().toISOString() } });
      };
      const next = (): string | null => {
        const changed = status();
        return changed === null ? (entries() ?? alive()) : `event: status\n${changed}`;
      };
      streamEvents(reply, options.streams, next, (wake) => {
        const giveSign = (): void => {
          isDue = true;
          wake();
        };
        const stops = [feed.follow(wake), options.service.onEvent(wake), signs.follow(giveSign)];
        return () => {
          for (const stop of stops) stop();
        };
      });
      return reply;
    },
  );

  app.get(
    '/status',
    {
      schema: {
        operationId: 'getStatus',
        summary: 'Get the cluster status as seen by this node',
        description:
          'With `Accept: text/event-stream`, streams the status immediately and after each change, at most ten times per second.',
        tags: ['status'],
        response: { 200: Type.Ref('StatusView') },
      },
    },
    async (request, reply) => {
      if (!acceptsEventStream(request)) return forReader(request, () => options.service.status());
      streamEvents(reply, options.streams, changesOf(feed), (wake) => feed.follow(wake));
      return reply;
    },
  );
};
