/** The group messages about incidents and alerts. */

import { type Static, Type } from 'typebox';
import { RecordedGap, type ServiceEvent } from '../../reporting/service-events.ts';
import { Count, Epoch, Name, Nullable, OneOf, ReadonlyList } from '../../schema-parts.ts';
import { INCIDENT, Successor } from '../state/incidents.ts';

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
