/** The events that operators are alerted to by default: outages, and problems that need an operator. */
import { describeDuration, inParagraphs, joinSentences, listed, t, withPeriod } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Informational, OpenChoice } from '../schema-parts.ts';
import { Phrase, renderPhrase } from './phrases.ts';
import { describeUnavailable, type UnavailableNode } from './resource-phrases.ts';
import { type EventOf, event, type Names, ofCluster } from './template.ts';

/** The class of reason why no node would take over. `scheduler` stands for any reason that only the scheduler knows. */
export type GapCause =
  | 'no-other-node'
  | 'nodes-unavailable'
  | 'quorum'
  | 'fence-device'
  | 'witness'
  | 'witness-changing'
  | 'replica'
  | 'handler'
  | 'pinned'
  | 'failures'
  | 'unscored'
  | 'scheduler'
  | 'other';

/** A takeover gap as it is replicated. The status shows it with its reason rendered. */
export const RecordedGap = Informational(
  Type.Object({
    node: Type.String(),
    resources: Type.Array(Type.String()),
    cause: OpenChoice<GapCause>(),
    /** With the cause `failures`: the resource that has failed on the other nodes. */
    failedResource: Type.Optional(Type.String()),
    /** Further resources, which by themselves would have a gap with the cause `unscored`. */
    uncertain: Type.Optional(Type.Array(Type.String())),
    /** With the cause `scheduler`: maintenance mode was on, so the gap is outdated once that has ended. */
    isInMaintenance: Type.Optional(Type.Boolean()),
    why: Phrase,
  }),
);
export type RecordedGap = Static<typeof RecordedGap>;

/** Whether the takeover may well succeed, because it depends only on a future promotion score. That is no problem. */
export const isUncertainGap = ({ cause }: Pick<RecordedGap, 'cause'>): boolean => cause === 'unscored';

/** Why no node would take over. */
export type Obstacle = Omit<RecordedGap, 'node' | 'resources'>;

/** Why a service is down. */
export type OutageCause = Readonly<
  | { type: 'replica-frozen'; reason: Phrase; remedy: Phrase; lostNode: string | null }
  | { type: 'unreachable'; node: string; reason: string }
  // `isSinceStart`: it has not answered since a planned start.
  | { type: 'unanswered'; node: string; isUnmonitored: boolean; isSinceStart: boolean; failure: Phrase | null }
  | { type: 'node-lost'; node: string; awaitsFencing: boolean }
  | { type: 'awaits-witness' | 'awaits-watchdog'; node: string }
  | { type: 'failed'; resource: string; node: string; operation: string; reason: string }
  | { type: 'restarting'; resource: string; node: string }
  | { type: 'no-node'; nodes: readonly UnavailableNode[] }
  | {
      type: 'stopped';
      lastNode: string | null;
      lastNodeState: UnavailableNode['state'] | null;
      /** A promotable resource that has had no primary yet. Its replicas may run. */
      unpromoted?: string;
      /** A resource that the probes at the end of maintenance mode have found down. */
      foundDown?: string;
      startingOn: string | null;
      /** The reason, if the resource is blocked. */
      blockedBy: Phrase | null;
      /** The node that must be fenced first, if that is the reason. */
      lostNode?: string;
    }
>;

function nodesOfCause(cause: OutageCause): Names {
  if (cause.type === 'no-node') return cause.nodes.map(({ node }) => node);
  return 'node' in cause ? [cause.node] : [];
}

/** Describes the cause of an outage of `count` resources, in whole sentences. */
export function describeOutageCause(cause: OutageCause, count: number): string {
  switch (cause.type) {
    // The problem of a lost node has the steps, and begins with the safe one.
    case 'replica-frozen':
      return joinSentences(
        [cause.reason, ...(cause.lostNode ? [] : [cause.remedy])].map((each) => withPeriod(renderPhrase(each))),
      );
    case 'unreachable':
      return t`Clients cannot reach ${cause.node}: ${cause.reason}.`;
    case 'unanswered':
      return joinSentences([
        cause.isUnmonitored
          ? t`The client probe fails on every node, and maintenance mode prevents a recovery.`
          : t`The service was started on ${cause.node}, but the client probe fails on every node.`,
        cause.failure && renderPhrase(cause.failure),
      ]);
    // These sentences do not say where the resources ran, because some may only depend on a resource of that node.
    case 'node-lost':
      return cause.awaitsFencing
        ? t`${cause.node} is not responding and has not been fenced yet.`
        : t`${cause.node} is not responding.`;
    case 'awaits-witness':
      return t`${cause.node} is absent. Its peer takes over only after it has won at the witness. For the progress, run on both nodes: [[*# nyxctl status]].`;
    case 'awaits-watchdog':
      return t`${cause.node} is not responding. Nyx takes over when the watchdog of ${cause.node} has expired.`;
    case 'failed':
      return describeFailedOperation(cause);
    case 'restarting':
      return t`${cause.resource} is down until a restart or package upgrade on ${cause.node} has finished.`;
    case 'no-node': {
      const nodes = listed(cause.nodes.map(describeUnavailable));
      return count === 1 ? t`No node can run it: ${nodes}.` : t`No node can run the resources: ${nodes}.`;
    }
    case 'stopped':
      return joinSentences([describeLastNode(cause, count === 1), ...describeProspect(cause, count === 1)]);
  }
}

function describeFailedOperation({
  resource,
  node,
  operation,
  reason,
}: Extract<OutageCause, { type: 'failed' }>): string {
  if (operation === 'monitor') return t`${resource} failed on ${node}: ${reason}.`;
  if (operation === 'start') return t`${resource} failed to start on ${node}: ${reason}.`;
  if (operation === 'stop') return t`${resource} failed to stop on ${node}: ${reason}.`;
  return t`The ${operation} operation of ${resource} failed on ${node}: ${reason}.`;
}

type StopCause = Extract<OutageCause, { type: 'stopped' }>;

/** An alert names only the service and not its parts, so a plural pronoun would have nothing to refer to. */
function describeLastNode(
  { lastNode: node, lastNodeState: state, unpromoted, foundDown }: StopCause,
  isOne: boolean,
): string {
  if (foundDown) return t`${foundDown} was found down when maintenance mode ended.`;
  if (unpromoted) return t`${unpromoted} has never been promoted.`;
  if (node === null) return isOne ? t`It has never been started.` : t`The resources have never been started.`;
  if (state === null) return isOne ? t`It was running on ${node}.` : t`The resources were running on ${node}.`;
  const obstacle = describeUnavailable({ node, state });
  return isOne
    ? t`It was running on ${node}, but ${obstacle}.`
    : t`The resources were running on ${node}, but ${obstacle}.`;
}

function describeProspect({ startingOn, blockedBy }: StopCause, isOne: boolean): readonly string[] {
  if (startingOn !== null)
    return [isOne ? t`It is starting on ${startingOn}.` : t`They are starting on ${startingOn}.`];
  if (blockedBy === null) return [];
  const reason = renderPhrase(blockedBy);
  return [isOne ? t`Reason: ${reason}.` : t`One of them is blocked: ${reason}.`];
}

function describeDowntime(ms: number | null, isEstimated: boolean): string {
  if (ms === null) return t`The downtime is unknown.`;
  if (ms === 0) return t`There was no outage.`;
  if (ms < 1000)
    return isEstimated
      ? t`Estimated downtime: less than a second.`
      : t`Clients got errors or no response for less than a second.`;
  const time = describeDuration(ms);
  return isEstimated ? t`Estimated downtime: about ${time}.` : t`Clients got errors or no response for ${time}.`;
}

type Downtime = Pick<OutagePeriod, 'service' | 'downtimeMs' | 'isEstimated'>;

/** An alert may be read on a phone, so it gives only the longest downtimes. */
const DOWNTIMES_MAX = 5;

/** Gives each service its own downtime. Services share a sentence if it is true of all of them. */
function describeDowntimes({ downtimeMs, isEstimated, periods, totals = periods }: Ended): string {
  const longestFirst = totals.toSorted(
    (one, other) => (other.downtimeMs ?? Number.MAX_VALUE) - (one.downtimeMs ?? Number.MAX_VALUE),
  );
  const groups = [...Map.groupBy(longestFirst, (each) => describeDowntime(each.downtimeMs, each.isEstimated))];
  if (groups.length <= 1) return describeDowntime(downtimeMs, isEstimated);
  return joinSentences([
    ...groups.slice(0, DOWNTIMES_MAX).map(([text, own]) => t`${listed(own.map(({ service }) => service))}: ${text}`),
    groups.length > DOWNTIMES_MAX ? t`The other services were down for a shorter time.` : null,
  ]);
}

function describeReturn(services: Names, nodes: Names, wasDown: boolean): string {
  const [names, places, isOne] = [listed(services), listed(nodes), services.length === 1];
  if (nodes.length === 0) return isOne ? t`${names} is running again.` : t`${names} are running again.`;
  if (!wasDown) return isOne ? t`${names} is running on ${places}.` : t`${names} are running on ${places}.`;
  return isOne ? t`${names} is running again on ${places}.` : t`${names} are running again on ${places}.`;
}

/** An alert may be read on a phone, so it gives only the first problems. */
const PROBLEMS_MAX = 2;

/** The outage of one service, as `service-back` or `outage-ended` records it. Times are wall-clock times. */
export interface OutagePeriod {
  readonly service: string;
  readonly causeSeq: number | null;
  readonly startMs: number;
  /** `null` while it lasts. */
  readonly endMs: number | null;
  /** The end in cluster time, which orders it among the events of other nodes. */
  readonly endClusterMs?: number;
  /** `null` if it is unknown, and while it lasts. */
  readonly downtimeMs: number | null;
  readonly isEstimated: boolean;
}

/** `periods` has the cause and the times for each service. The other times are those of the longest outage. */
type Ended = {
  services: Names;
  periods: readonly OutagePeriod[];
  /** If an alert sums up several outages of a service: the total of each service. */
  totals?: readonly Downtime[];
  downtimeMs: number | null;
  isEstimated: boolean;
};

/** `onlyProbed` has the services whose client probe succeeds, although not all of their resources are known to run. */
type Probed = { onlyProbed?: Names };

const describeCause = (cause: Phrase | null | undefined): string | null =>
  cause ? t`Cause: ${withPeriod(renderPhrase(cause))}` : null;

function describeDown(services: Names, uncertain: Names = []): string {
  const down = services.filter((name) => !uncertain.includes(name));
  const certain = down.length === 1 ? t`${listed(down)} is down.` : t`${listed(down)} are down.`;
  return joinSentences([
    down.length > 0 ? certain : null,
    uncertain.length > 0 ? t`${listed(uncertain)} may be down.` : null,
  ]);
}

type Recovery = Ended &
  Probed & {
    nodes: Names;
    /** The members that are stopped on purpose. */
    stopped?: Names;
    /** Those of `services` that planned work has taken down since their recovery. */
    interrupted?: Names;
    cause?: Phrase;
    fenced?: string;
    /** The downtime is the total of this many outages. */
    count?: number;
    /** An alert since the cause of the outages had `onlyProbed`. */
    mayBeLonger?: true;
  };

function describeRecovery(recovery: Recovery): string {
  const { services, nodes, downtimeMs, stopped, interrupted, fenced, count, onlyProbed } = recovery;
  const running = services.filter((name) => !interrupted?.includes(name));
  const present = onlyProbed
    ? t`The client probe of ${listed(running)} succeeds, but not all resources are known to run. If another server is answering, the outage continues.`
    : describeReturn(running, nodes, downtimeMs !== 0 && !stopped);
  return joinSentences([
    running.length > 0 ? present : null,
    interrupted ? t`${listed(interrupted)} recovered.` : null,
    stopped ? t`Stopped on purpose: ${listed(stopped)}.` : null,
    count ? t`There were ${count} outages in a row.` : null,
    onlyProbed ? null : describeDowntimes(recovery),
    recovery.mayBeLonger && !onlyProbed
      ? t`That leaves out the time in which only the client probe succeeded. If another server was answering, the outage was longer.`
      : null,
    describeCause(recovery.cause),
    fenced ? withPeriod(describeUnavailable({ node: fenced, state: 'fenced' })) : null,
    interrupted ? t`Planned work then interrupted ${listed(interrupted)}.` : null,
  ]);
}

export const SERVICE_EVENTS = {
  'outage-began': event<{ services: Names; cause: OutageCause }>(
    'outage',
    ({ services, cause }) => t`${listed(services)}: ${describeOutageCause(cause, services.length)}`,
    ({ services, cause }) => ({
      nodes: nodesOfCause(cause),
      resources: [...services, 'resource' in cause ? cause.resource : null],
    }),
  ),
  'outage-ended': event<Ended>(
    'outage',
    (ended) => joinSentences([t`The outage of ${listed(ended.services)} has ended.`, describeDowntimes(ended)]),
    ({ services }) => ({ resources: services }),
  ),
  'possible-outage-began': event<{ service: string; startMs: number }>(
    'outage',
    ({ service }) => t`the client probe of ${service} succeeds only on its own host, so all clients may be affected`,
    ({ service }) => ({ resources: [service] }),
  ),
  'possible-outage-ended': event<{ service: string }>(
    'outage',
    ({ service }) => t`The possible outage of ${service} has ended.`,
    ({ service }) => ({ resources: [service] }),
  ),
  // `situation` is the verdict's explanation and next step.
  'service-down': event<{ services: Names; uncertain: Names; cause: Phrase | null; situation: Phrase }>(
    'service-down',
    ({ services, uncertain, cause, situation }) =>
      inParagraphs([joinSentences([describeDown(services, uncertain), describeCause(cause)]), renderPhrase(situation)]),
    ({ services }) => ({ resources: services }),
  ),
  'service-back': event<Recovery>('service-back', describeRecovery, ({ services, nodes }, { from }) => ({
    nodes: [typeof from === 'string' ? from : null, ...nodes],
    resources: services,
  })),
  'problem-found': event<Probed & { subjects: Names; texts: readonly Phrase[] }>(
    'problem',
    ({ texts }) =>
      inParagraphs([
        ...texts.slice(0, PROBLEMS_MAX).map(renderPhrase),
        texts.length > PROBLEMS_MAX ? t`For all ${texts.length} problems, run: [[nyxctl status]]` : null,
      ]),
    ofCluster,
  ),
  // A partition that was merged has passed on only the subjects of its alerts, without their summaries.
  // `remaining` is empty if the open problems are too new to be named.
  'problem-resolved': event<{ subjects: Names; summaries: readonly Phrase[]; remaining: Phrase | null }>(
    'problem-resolved',
    ({ summaries, remaining }) =>
      joinSentences([
        summaries.length === 0 ? t`Resolved: the problem that a partitioned node reported.` : null,
        ...summaries.slice(0, PROBLEMS_MAX).map((summary) => t`Resolved: ${renderPhrase(summary)}`),
        remaining === null ? t`No problem is open.` : null,
        remaining ? t`Still open: ${renderPhrase(remaining)}` : null,
      ]),
    ofCluster,
  ),
};

export type ServiceEvent = EventOf<typeof SERVICE_EVENTS>;
