/** The history of the cluster: the event log grouped into incidents, and the filters for both. */

import { type Static, Type } from 'typebox';
import type { JournalEntry } from './journal.ts';
import { Closed, Nullable } from './schema-vocabulary.ts';

const Time = (description: string) => Type.String({ format: 'date-time', description });
const ObjectName = (description: string) => Type.String({ minLength: 1, maxLength: 256, description });

export const EventFilter = Type.Object({
  resource: Type.Optional(ObjectName('A resource. A group or clone includes its members.')),
  node: Type.Optional(ObjectName('A node. A link belongs to the nodes at both of its ends.')),
  since: Type.Optional(Time('The start of the time range, inclusive.')),
  until: Type.Optional(Time('The end of the time range, inclusive.')),
});
export type EventFilter = Static<typeof EventFilter>;

export const IncidentQuery = Closed({
  ...EventFilter.properties,
  only: Type.Optional(
    Type.Union([
      Type.Literal('outages', { description: 'A service was down. The time range then applies to the outage.' }),
      Type.Literal('problems', { description: 'The level is `warning` or `error`.' }),
    ]),
  ),
  search: Type.Optional(Type.String({ maxLength: 256, description: 'Words that one event has. Case is ignored.' })),
  limit: Type.Optional(Type.Integer({ minimum: 1, description: 'Return only this many of the newest incidents.' })),
});
export type IncidentQuery = Static<typeof IncidentQuery>;

const EventLevel = Type.Union([Type.Literal('info'), Type.Literal('warning'), Type.Literal('error')]);
export type EventLevel = Static<typeof EventLevel>;

/** An event together with its repetitions. */
const IncidentStep = Type.Object({
  seq: Type.Integer(),
  at: Time('The first occurrence. For the loss of a node or link, its last reply.'),
  lastAt: Time('The last occurrence.'),
  count: Type.Integer({ minimum: 1 }),
  level: EventLevel,
  message: Type.String(),
});
export type IncidentStep = Static<typeof IncidentStep>;

const IncidentOutage = Type.Object({
  services: Type.Array(Type.String()),
  startedAt: Time('When the first service was last known to be up or, if that is unknown, was found to be down.'),
  endedAt: Nullable(Time('When the last service was running again. Null while the outage lasts.')),
  downtimeMs: Nullable(Type.Number(), {
    description: 'The longest downtime of a service. Null if it is unknown, and while the outage lasts.',
  }),
  estimated: Type.Boolean({ description: 'The downtime was not measured with requests.' }),
  certain: Type.Boolean({
    description:
      'False while the services may still be running on an unreachable node, and if they answered only their own host.',
  }),
});
export type IncidentOutage = Static<typeof IncidentOutage>;

export const Incident = Type.Object({
  id: Type.Integer({ description: 'The `seq` of its cause.' }),
  level: EventLevel,
  cause: IncidentStep,
  error: Nullable(IncidentStep, { description: 'The latest error other than the cause.' }),
  ongoing: Type.Boolean({ description: 'A service, node, link or replica has not recovered yet.' }),
  recoveredAt: Nullable(Time('The last recovery. Null while it is ongoing, and if none was logged.')),
  outage: Nullable(IncidentOutage),
  eventCount: Type.Integer(),
});
export type Incident = Static<typeof Incident>;

/** A period on the timeline of an incident. Periods can overlap. */
const IncidentPhase = Type.Object({
  kind: Type.Union([
    Type.Literal('detection'),
    Type.Literal('fencing'),
    Type.Literal('link'),
    Type.Literal('outage'),
    Type.Literal('operation'),
  ]),
  subject: Type.String({ description: 'The node, the two ends of the link, the service or the resource.' }),
  service: Nullable(Type.String({ description: 'The top-level resource of an outage or operation.' })),
  operation: Nullable(Type.String()),
  failed: Type.Boolean(),
  startedAt: Time('The start of the period.'),
  endedAt: Nullable(Time('Null while it lasts.')),
});
export type IncidentPhase = Static<typeof IncidentPhase>;

export const IncidentDetail = Type.Object({
  ...Incident.properties,
  phases: Type.Array(IncidentPhase),
  steps: Type.Array(IncidentStep, { description: 'The events without routine ones, and with repetitions folded.' }),
  events: Type.Array(Type.Unsafe<JournalEntry>(Type.Ref('JournalEntry'))),
});
export type IncidentDetail = Static<typeof IncidentDetail>;

/** Queries on the event log and the saved outages. Messages are rendered in the language that is selected in the call. */
export interface ClusterHistory {
  /** Returns the names that are configured or appear in an event. */
  names(kind: 'node' | 'resource'): string[];
  matcher(filter: EventFilter): (entry: JournalEntry) => boolean;
  /** Returns the incidents that overlap the time range and match the other filters, the latest fault or change first. */
  incidents(query: IncidentQuery): Incident[];
  /** Returns the incident that contains the event `seq`, or `null`. */
  incident(seq: number): IncidentDetail | null;
  /** Returns the events to save for each of at most `count` outages, so that they outlive the event log. */
  outagesToSave(count: number): JournalEntry[][];
}
