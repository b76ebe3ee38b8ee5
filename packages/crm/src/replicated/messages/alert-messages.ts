/** The group messages about incidents and alerts. */

import { type Static, Type } from 'typebox';
import { RecordedGap, type ServiceEvent } from '../../reporting/service-events.ts';
import {
  Count,
  Epoch,
  Flag,
  Name,
  Nullable,
  Num,
  NumOrNull,
  OneOf,
  ReadonlyFields,
  ReadonlyList,
  Text,
} from '../../schema-parts.ts';

/** An incident: a service that should run does not, or no node could take over. */
export const INCIDENT = {
  subject: Nullable(Name),
  /**
   * When the subject was last known to be healthy, by the wall clock of the node that recorded the incident. `null` if
   * unknown.
   */
  lastHealthyMs: NumOrNull,
  /** When the incident was recorded, by the same clock. */
  notedMs: Num,
  /** Where the service ran. */
  node: Nullable(Name),
  /** The event log entry of the cause. */
  causeSeq: Nullable(Count),
  /** The incident was unplanned: no operator requested it. */
  isSudden: Flag,
  /** The only evidence is that the service's node is unreachable. The service may still be running there. */
  isUncertain: Flag,
  isAlerted: Flag,
  /** When the incident ended, or `null` while it lasts. */
  endedMs: NumOrNull,
};

/** The node `to` would take over a top-level resource if the node `from` failed. */
export const Successor = ReadonlyFields({ resource: Text, from: Text, to: Text });
export type Successor = Static<typeof Successor>;

/** Updates the incidents and logs their events. Ignored unless `epoch` is current and the sender is the DC. */
export const IncidentUpdate = Type.Object({
  type: Type.Literal('incidents'),
  epoch: Epoch,
  /** New and changed incidents. */
  incidents: Type.Array(Type.Object(INCIDENT)),
  ended: ReadonlyList(INCIDENT.subject),
  /** The nodes whose failure would leave a resource with no node to run on. `null` if unknown, absent if unchanged. */
  takeoverGaps: Type.Optional(Nullable(ReadonlyList(RecordedGap))),
  /** Absent if unchanged. */
  successors: Type.Optional(ReadonlyList(Successor)),
  /** The ids of the acknowledged problems that have ended. Absent if there are none. */
  endedAcknowledgments: Type.Optional(ReadonlyList(Name)),
  /** The events to log, which cause the alerts. */
  entries: Type.Array(
    Type.Object({
      event: Type.Unsafe<ServiceEvent>(
        Type.Object({
          code: OneOf(
            'service-down',
            'service-back',
            'redundancy-lost',
            'redundancy-back',
            'witness-lost',
            'witness-back',
          ),
          parameters: Type.Record(Type.String(), Type.Unknown()),
        }),
      ),
      node: Nullable(Name),
      resource: Nullable(Name),
      cause: Nullable(Count),
      data: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number(), Type.Boolean(), Type.Null()])),
    }),
  ),
});
export type IncidentUpdate = Static<typeof IncidentUpdate>;

/** The sender has delivered these alerts. */
export const AlertsDelivered = Type.Object({
  type: Type.Literal('alerts-delivered'),
  deliveries: Type.Array(Type.Object({ alert: Name, seq: Count }), { minItems: 1 }),
});
