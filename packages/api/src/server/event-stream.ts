/**
 * Streams server-sent events to one client until either side closes the stream.
 *
 * Nothing is buffered per client: the next event is fetched only after the client has read the previous ones. A slow
 * client therefore uses no extra memory, and later receives the events that are still available.
 */

import type { ServerResponse } from 'node:http';
import { translatedResponse } from '@nyx/foundation';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { forReader, withPreferredMarks } from '../http/language.ts';
import { visibleText } from './redaction.ts';

const KEEP_ALIVE_MS = 15_000;

interface StreamedEvent {
  readonly id?: number;
  readonly event?: string;
  readonly data: unknown;
}

export const eventText = ({ id, event, data }: StreamedEvent): string =>
  `${id === undefined ? '' : `id: ${id}\n`}${event === undefined ? '' : `event: ${event}\n`}data: ${JSON.stringify(translatedResponse(data))}\n\n`;

/**
 * Takes over the response from Fastify and writes the results of `next` until it returns `null`. `follow` registers a
 * callback for when `next` may have more data, and returns a function that unsubscribes. `next` runs in the
 * language of the request.
 */
export function streamEvents(
  reply: FastifyReply,
  open: Set<ServerResponse>,
  next: () => string | null,
  follow: (wake: () => void) => () => void,
): void {
  reply.hijack();
  const { raw } = reply;
  raw.writeHead(200, {
    'content-type': 'text/event-stream; charset=utf-8',
    'cache-control': 'no-store',
    // Ask reverse proxies not to buffer the stream.
    'x-accel-buffering': 'no',
  });
  raw.write(': nyx\n\n');
  const nextText = (): string | null => {
    try {
      return forReader(reply.request, next);
    } catch {
      // In a timer or listener, the error would end the manager. A plain request for the same data logs it.
      raw.destroy();
      return null;
    }
  };
  const wake = (): void => {
    while (!raw.writableNeedDrain && !raw.writableEnded && !raw.destroyed) {
      const text = nextText();
      if (text === null) return;
      raw.write(visibleText(reply.request, withPreferredMarks(reply.request, text)));
    }
  };
  const keepAlive = setInterval(() => {
    if (!raw.writableNeedDrain && !raw.writableEnded) raw.write(': still here\n\n');
  }, KEEP_ALIVE_MS);
  keepAlive.unref();
  open.add(raw);
  const stop = follow(wake);
  raw.on('drain', wake);
  raw.on('error', () => raw.destroy());
  raw.once('close', () => {
    clearInterval(keepAlive);
    open.delete(raw);
    stop();
  });
  wake();
}

/** True if the client's `Accept` header asks for an event stream. */
export const acceptsEventStream = (request: FastifyRequest): boolean =>
  (request.headers.accept ?? '').includes('text/event-stream');

/** True if the client's `Accept` header asks for JSON and not for an event stream. */
export const acceptsJsonAlone = (request: FastifyRequest): boolean =>
  (request.headers.accept ?? '').includes('application/json') && !acceptsEventStream(request);
