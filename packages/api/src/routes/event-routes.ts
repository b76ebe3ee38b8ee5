/** `GET events`: the event log, as a resumable stream or as a list. */
import { type ClusterService, EventFilter, type JournalEntry } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import type { EventList } from '../http/schemas.ts';
import { checkEventFilter } from '../server/event-filter.ts';
import { acceptsJsonAlone, eventText, streamEvents } from '../server/event-stream.ts';
import type { RoutePlugin } from '../server/route-options.ts';

type Matcher = (entry: JournalEntry) => boolean;

function listAfter(service: ClusterService, after: number, matches: Matcher): EventList {
  const events = service.eventsAfter(after);
  const oldest = events.length === 0 && service.status().lastEvent === 0 ? 0 : service.oldestEvent();
  return { oldest, missed: after > 0 && after + 1 < oldest, events: events.filter(matches) };
}

/**
 * Returns the seq after which a stream resumes: the `Last-Event-ID` header if present, otherwise the query's `after`.
 */
function resumeAfter(request: FastifyRequest, after: number): number {
  const seen = request.headers['last-event-id'];
  if (seen === undefined || seen === '') return after;
  if (typeof seen === 'string' && /^\d{1,15}$/.test(seen)) return Number(seen);
  throw new NyxError('NYX_API_INVALID_REQUEST', t`The Last-Event-ID header is not a valid event id.`);
}

/** The number of events per write. The client must read one page before the next is sent. */
const PAGE = 100;

/**
 * Returns a function that yields the next page of events after `after`, or null if there are none. A `missed` event
 * comes first if some have already been dropped from the log.
 */
export function pagesAfter(service: ClusterService, after: number, filter: EventFilter = {}): () => string | null {
  let last = after;
  return () => {
    // Return early if there are no new events. Every open stream calls this often, even in an idle cluster.
    const newest = service.eventsAfter(last).at(-1);
    if (!newest) return null;
    // The matcher is made for each page, because the members of a group can change.
    const { oldest, missed, events } = listAfter(service, last, service.history([]).matcher(filter));
    const page = events.slice(0, PAGE);
    last = (page[PAGE - 1] ?? newest).seq;
    const texts = page.map((entry) => eventText({ id: entry.seq, data: entry }));
    return [...(missed ? [eventText({ event: 'missed', data: { oldest } })] : []), ...texts].join('') || null;
  };
}

export const eventRoutes: RoutePlugin = async (app, { service, streams, history }) => {
  app.get(
    '/events',
    {
      schema: {
        operationId: 'listEvents',
        summary: 'List or follow the cluster events',
        description:
          'Streams server-sent events: the stored events after `after`, then each new one. The id of an event is its seq; send ' +
          '`Last-Event-ID` to resume. An event named `missed` comes first if some events are no longer stored. ' +
          'With `format=json` or `Accept: application/json`, returns a list instead. The filters apply to both.',
        tags: ['events'],
        querystring: Type.Object(
          {
            after: Type.Optional(
              Type.Integer({
                minimum: 0,
                description:
                  'Return only events with a sequence number (`seq`) above this value. The default, 0, returns all stored events.',
              }),
            ),
            ...EventFilter.properties,
            format: Type.Optional(Type.Union([Type.Literal('json'), Type.Literal('stream')])),
          },
          { additionalProperties: false },
        ),
        response: { 200: Type.Ref('EventList') },
      },
    },
    async (request, reply) => {
      checkEventFilter(history(), request.query);
      const after = request.query.after ?? 0;
      const wantsList =
        request.query.format === 'json' || (request.query.format === undefined && acceptsJsonAlone(request));
      if (wantsList) return forReader(request, () => listAfter(service, after, history().matcher(request.query)));
      const next = pagesAfter(service, resumeAfter(request, after), request.query);
      streamEvents(reply, streams, next, (wake) => service.onEvent(wake));
      return reply;
    },
  );
};
