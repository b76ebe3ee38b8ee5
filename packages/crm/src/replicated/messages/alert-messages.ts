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

/** An incident: the outage of a service, or a problem that needs an operator. */
export const INCIDENT = {
  subject: Name,
  /**
   * When the subject was last known to be healthy, by the wall clock of the node that recorded the incident. `null` if
   * unknown.
   */
  lastHealthyMs: NumOrNull,
  /** When the grace period of its alert began, by the same clock. */
  notedMs: Num,
  /** Where the service ran. */
  node: Nullable(Name),
  /** The event log entry of the first fault or command. It is set once, when it is first known. */
  causeSeq: Nullable(Count),
  /** The incident was unplanned: no operator requested it. */
  isSudden: Flag,
  /** The only evidence is that the service's node is unreachable. The service may still be running there. */
  isUncertain: Flag,
  /** The service is stopped on purpose, which is an outage but causes no alert. */
  isStopped: Flag,
  isAlerted: Flag,
  /** The summary of the problem for which an alert has asked an operator to act. */
  summary: Nullable(Text),
  /** Since when the resources have been running again, while no later request of a client probe has been answered. */
  recoveredMs: Type.Optional(Num),
  /** The outages just before this one, which share its alerts: the `notedMs` of the first, and their total downtime. */
  earlier: Type.Optional(ReadonlyFields({ notedMs: Num, count: Count, downtimeMs: NumOrNull, isEstimated: Flag })),
  /** When the incident ended, or `null` while it lasts. */
  endedMs: NumOrNull,
};

/**
 * How client probes contradict the state of a service's resources. `unanswered`: they run, but no node gets a response.
 * `partly-answered`: only some nodes get none. `served`: not all of them run, but every node gets responses.
 */
const ProbeFinding = OneOf('unanswered', 'partly-answered', 'served');
export type ProbeFinding = Static<typeof ProbeFinding>;

export const ConfirmedFinding = ReadonlyFields({ service: Name, finding: ProbeFinding });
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
  incidents: Type.Array(Type.Object(INCIDENT)),
  ended: ReadonlyList(INCIDENT.subject),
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
