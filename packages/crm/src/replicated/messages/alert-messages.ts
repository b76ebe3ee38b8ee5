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

/** An incident: the outage of a service, or a problem that needs an operator. Its times are cluster times. */
export const ServiceIncident = ReadonlyFields({
  subject: Name,
  /** `dc/alerts/incident-machine.ts` describes the states, and has their transitions. */
  state: OneOf('suspected', 'reappeared', 'down', 'stopped', 'confirming', 'ended'),
  /** An incident is `planned` if an operator has requested it, and no fault has followed. */
  origin: OneOf('planned', 'unplanned'),
  /** The alert about its beginning. Other members may not know of one that was sent outside the primary partition. */
  alert: OneOf('unsent', 'sent', 'sent-outside-primary'),
  /** When the subject was last known to be healthy, or `null` if that is unknown. */
  lastHealthyMs: NumOrNull,
  /** When the grace period of its alert began. */
  notedMs: Num,
  /** Since when the resources have been running again. Set in the states `reappeared`, `confirming` and `ended`. */
  recoveredMs: NumOrNull,
  /** Added to its times, gives the wall clock of the node that opened the incident, or that ended it. */
  epochOffsetMs: Num,
  /** Where the service ran. */
  node: Nullable(Name),
  /** The event log entry of the first fault or command. It is set once, when it is first known. */
  causeSeq: Nullable(Count),
  /** The summary of the problem for which an alert has asked an operator to act. */
  summary: Nullable(Text),
  /** The outages just before this one, which share its alerts: how much earlier they began, and their total downtime. */
  earlier: Type.Optional(ReadonlyFields({ leadMs: Num, count: Count, downtimeMs: NumOrNull, isEstimated: Flag })),
});
export type ServiceIncident = Static<typeof ServiceIncident>;

/**
 * How client probes contradict the state of a service's resources. `unanswered`: they run, but no node gets a response.
 * `answered-locally`: only the service's own host gets responses, which proves nothing about clients. `partly-answered`: another
 * node gets responses too, but not all do. `served`: not all of them run, but every node gets responses.
 */
const ProbeFinding = OneOf('unanswered', 'answered-locally', 'partly-answered', 'served');
export type ProbeFinding = Static<typeof ProbeFinding>;

/** `sinceMs` is the cluster time at which the DC first saw the finding. */
export const ConfirmedFinding = ReadonlyFields({ service: Name, finding: ProbeFinding, sinceMs: Num });
export type ConfirmedFinding = Static<typeof ConfirmedFinding>;

/** The services whose client probes get responses on one node, and those whose probes do not. */
export const PROBE_RESULTS = {
  answered: ReadonlyList(Name),
  silent: ReadonlyList(Name),
  /** Those of `silent` that have had some seconds to answer since their last start. */
  longSilent: ReadonlyList(Name),
};

/** Replaces the sender's probe results. */
export const Probed = Type.Object({ type: Type.Literal('probed'), ...PROBE_RESULTS });

/** What only reports need to know about one node's probe of a service. See `ResponseReport` for the fields. */
export const ProbeDetail = ReadonlyFields({
  service: Name,
  failure: Nullable(Text),
  failedPercent: NumOrNull,
  lookupError: Nullable(Text),
  recoveredMs: NumOrNull,
});
export type ProbeDetail = Static<typeof ProbeDetail>;

/** Replaces the details of the sender's probes. */
export const ProbeDetails = Type.Object({ type: Type.Literal('probe-details'), details: ReadonlyList(ProbeDetail) });

export const NODE_PROBLEMS_MAX = 32;
export const PROBLEM_TEXT_MAX = 2048;
const ProblemText = Type.String({ maxLength: PROBLEM_TEXT_MAX });

/** The `NodeProblem`s of one node. Any code is valid, so a new problem needs no feature level. */
export const ProblemList = Type.Array(
  ReadonlyFields({
    code: Name,
    message: ProblemText,
    remedy: ProblemText,
    nodes: ReadonlyList(Name),
    subject: ProblemText,
    isCritical: Flag,
  }),
  { maxItems: NODE_PROBLEMS_MAX },
);
export type ProblemList = Static<typeof ProblemList>;

/** Replaces the sender's problems. */
export const Problems = Type.Object({ type: Type.Literal('problems'), problems: ProblemList });

/** The node `to` would take over a top-level resource if the node `from` failed. */
export const Successor = ReadonlyFields({ resource: Text, from: Text, to: Text });
export type Successor = Static<typeof Successor>;

/** Updates the incidents and logs their events. Ignored unless `epoch` is current and the sender is the DC. */
export const IncidentUpdate = Type.Object({
  type: Type.Literal('incidents'),
  epoch: Epoch,
  /** New and changed incidents. */
  incidents: ReadonlyList(ServiceIncident),
  ended: ReadonlyList(Name),
  /** The nodes whose failure would leave a resource with no node to run on. `null` if unknown, absent if unchanged. */
  takeoverGaps: Type.Optional(Nullable(ReadonlyList(RecordedGap))),
  /** Absent if unchanged. */
  successors: Type.Optional(ReadonlyList(Successor)),
  /** Absent if unchanged. */
  probeFindings: Type.Optional(ReadonlyList(ConfirmedFinding)),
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
            'outage-began',
            'outage-ended',
            'problem-found',
            'problem-resolved',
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
