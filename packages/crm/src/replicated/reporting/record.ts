/**
 * The one way in which the handlers of safety data use the reporting part.
 *
 * Each function changes only that part, returns nothing and never throws. So a call can be added, changed or removed
 * without a feature level.
 */

import type { ChangedAttributes, PlanAnnouncement } from '../../reporting/plan-events.ts';
import type { Fencing } from '../messages/fencing-messages.ts';
import type { MessageOf, Observed, Summary } from '../messages/messages.ts';
import type { RetryProgress } from '../messages/retry-messages.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import type { Instance, OperationInFlight } from '../state/instance.ts';
import { mayRun, operationsInFlight } from '../state/instance-queries.ts';
import type { Bookmark, ReportingData } from '../state/reporting-data.ts';
import { JOURNAL_MAX, noWork } from '../state/reporting-data.ts';
import { isoTime, type Writer } from '../state/writer.ts';
import { networkFailureBehind, noteArrival, noteDecided, unfitSeq } from './causes.ts';
import { endRevokedUses, forgetCheckedUses, mergeCredentialUses, noteCredentialUse } from './credential-uses.ts';
import { guarded } from './guard.ts';
import type { ReportingContext } from './incident-alerts.ts';
import {
  ageIncidents,
  applyAlertsDelivered,
  applyIncidentUpdate,
  markAlertsShared,
  mergeAlertedIncidents,
  queueAlerts,
} from './incident-alerts.ts';
import type { EntryDraft } from './journal.ts';
import { appendEntry, entriesAbout, reportingOf, seqAt, setBookmark } from './journal.ts';
import { linkDownSince } from './link-outages.ts';

/** Returns `work` as a function that returns nothing and never throws. */
const recorder =
  <Subject extends ClusterState | ReportingContext, Rest extends unknown[]>(
    activity: string,
    work: (subject: Subject, ...rest: Rest) => unknown,
  ) =>
  (subject: Subject, ...rest: Rest): void => {
    const given: ClusterState | ReportingContext = subject;
    guarded('state' in given ? given.state : given, activity, () => work(subject, ...rest));
  };

// Events

/** Of several bookmarks, the first that exists counts. */
export type Cause = Bookmark | readonly Bookmark[];

export type EventDraft = EntryDraft<Cause> & {
  /** Lets later events name this one as their cause. */
  readonly bookmark?: Bookmark;
  /** Adds the `origin` bookmark to the event's data. */
  readonly hasOrigin?: boolean;
};

/** A function keeps the code that builds an event inside the guard. */
type LazyDraft = EventDraft | (() => EventDraft);

const seqOf = (state: ClusterState, cause: Cause | null = null): number | null =>
  [cause ?? []].flat().reduce<number | null>((found, bookmark) => found ?? seqAt(state, bookmark), null);

function append(state: ClusterState, writer: Writer, given: LazyDraft): number {
  const draft = typeof given === 'function' ? given() : given;
  const data = { ...draft.data, ...(draft.hasOrigin && { originSeq: seqAt(state, 'origin') }) };
  const seq = appendEntry(state, writer, { ...draft, cause: seqOf(state, draft.cause), data });
  if (draft.bookmark) setBookmark(state, draft.bookmark, seq);
  return seq;
}

export const writeEntry = recorder('logging an event', append);

/** Logs an event as the cause of the next plan. The handler also calls `unsettle`, whether it logs an event or not. */
export const writeTrigger = recorder('logging an event', (state: ClusterState, writer: Writer, draft: LazyDraft) =>
  setBookmark(state, 'trigger', append(state, writer, draft)),
);

/** Points `bookmark` to the event of `source`, or removes it if there is none. */
export const recordBookmark = recorder(
  'tracing a cause',
  (state: ClusterState, bookmark: Bookmark, source: Cause | null) => setBookmark(state, bookmark, seqOf(state, source)),
);

export const recordLinks = recorder(
  'logging a link',
  ({ state, writer, sender }: ReportingContext, links: Observed['links']) => {
    for (const { link, up, peer, localAddress: address, peerAddress, silentMs } of links) {
      const since = up ? null : linkDownSince(state, link, sender, peer);
      appendEntry(state, writer, {
        code: up ? 'link-up' : 'link-down',
        parameters: { link, node: sender, address, peer, peerAddress },
        node: peer,
        data: {
          link,
          from: sender,
          ...(since === null ? silentMs !== undefined && { repliedAt: isoTime(writer.epochMs - silentMs) } : { since }),
        },
      });
    }
  },
);

// Causes

export const recordFenceReason = recorder('tracing a fencing', (state: ClusterState, { target, ground }: Fencing) => {
  const bookmarks = { request: `fence-request ${target}`, loss: `node ${target}`, plan: 'trigger' } as const;
  const seq = ground === 'unfit' ? unfitSeq(state, target) : seqOf(state, ground && bookmarks[ground]);
  setBookmark(state, `fence-reason ${target}`, seq);
  setBookmark(state, `fence-attempt ${target}`, null);
});

/** Logs a new plan, after the changed attributes if they have triggered it. */
export const recordPlan = recorder(
  'logging a plan',
  ({ state, writer, configuration }: ReportingContext, plan: PlanAnnouncement, because: ChangedAttributes | null) => {
    if (because !== null) {
      const cause = networkFailureBehind(state, because) ?? seqAt(state, 'trigger');
      setBookmark(
        state,
        'trigger',
        appendEntry(state, writer, { code: 'attributes-changed', parameters: because, cause }),
      );
    }
    if (configuration) noteDecided(state, configuration, plan);
    setBookmark(state, 'announced-trigger', seqAt(state, 'trigger'));
    append(state, writer, { code: 'transition-started', parameters: plan, cause: 'trigger', bookmark: 'transition' });
  },
);

/** Moves the bookmark of an operation that has ended to `result`. */
export const recordResult = recorder('tracing a result', (state: ClusterState, operationId: string) => {
  setBookmark(state, 'result', seqAt(state, `operation ${operationId}`));
  setBookmark(state, `operation ${operationId}`, null);
});

/** Sets the `origin` of a start or promotion that has succeeded. */
export const recordArrival = recorder(
  'tracing a start',
  ({ state, configuration }: ReportingContext, operation: OperationInFlight) =>
    setBookmark(state, 'origin', noteArrival(state, configuration, operation)),
);

export const recordFirstRetry = recorder(
  'logging a retry',
  ({ state, writer }: ReportingContext, { service, resources }: RetryProgress) => {
    const cause = entriesAbout(state, resources).findLast(({ kind }) => kind === 'failure')?.seq ?? null;
    const seq = appendEntry(state, writer, {
      code: 'retries-began',
      parameters: { resource: resources[0] ?? service },
      resource: service,
      cause,
    });
    setBookmark(state, `retry ${service}`, seq);
  },
);

/** Forgets the work of a transition, and the bookmarks whose subjects have left the safety data. */
export const recordTransitionEnd = recorder('ending a transition', (state: ClusterState) => {
  const reporting = reportingOf(state);
  const lasting = new Set<string>([
    ...state.nodes.flatMap(({ name }): Bookmark[] => [
      `node ${name}`,
      `fence-request ${name}`,
      `fence-reason ${name}`,
      `fence-attempt ${name}`,
    ]),
    ...state.retries.map(({ service }): Bookmark => `retry ${service}`),
    ...operationsInFlight(state).map(({ operationId }): Bookmark => `operation ${operationId}`),
  ]);
  reporting.work = noWork();
  reporting.bookmarks = Object.fromEntries(Object.entries(reporting.bookmarks).filter(([name]) => lasting.has(name)));
});

// The configuration and the membership

export const recordAdditions = recorder('noting new resources', (state: ClusterState, ids: readonly string[]) => {
  const { work } = reportingOf(state);
  work.added = [...work.added, ...ids];
});

/** Notes the instances that were running when their maintenance mode began, and are about to be probed. */
export const recordMaintenanceEnd = recorder(
  'noting the end of maintenance mode',
  (state: ClusterState, released: readonly Instance[]) => {
    const { work, lastSeq } = reportingOf(state);
    const resources = [
      ...new Set([...(work.released?.resources ?? []), ...released.filter(mayRun).map(({ resource }) => resource)]),
    ];
    if (resources.length > 0) work.released = { resources, afterSeq: work.released?.afterSeq ?? lastSeq };
  },
);

/** An outage continues under the service's new name. Services that are merged share one incident. */
export const recordRenames = recorder(
  'renaming incidents',
  (state: ClusterState, renamed: ReadonlyMap<string, string>) => {
    const reporting = reportingOf(state);
    const incidents = reporting.incidents.map((each) => ({
      ...each,
      subject: renamed.get(each.subject) ?? each.subject,
    }));
    reporting.incidents = [...new Map(incidents.map((each) => [each.subject, each])).values()];
  },
);

export const recordStartFromDisk = recorder('starting from disk', (state: ClusterState) => {
  recordTransitionEnd(state);
  reportingOf(state).work.ranBefore = [...new Set(state.instances.filter(mayRun).map(({ resource }) => resource))];
});

/** Completes a state that has only its latest events with the earlier ones of `stored`. */
export const recordEarlierEvents = recorder('restoring the events', (state: ClusterState, stored: ClusterState) => {
  const reporting = reportingOf(state);
  const earlier = reportingOf(stored).journal.filter(({ seq }) => seq < (reporting.journal[0]?.seq ?? 0));
  reporting.journal = [...earlier, ...reporting.journal].slice(-JOURNAL_MAX);
});

/** Skips the event numbers that other members have used, so that no client sees one of them twice. */
export const recordUsedNumbers = recorder(
  'numbering events',
  (state: ClusterState, members: readonly Pick<Summary, 'lastSeq'>[]) => {
    const reporting = reportingOf(state);
    reporting.lastSeq = Math.max(reporting.lastSeq, ...members.map(({ lastSeq }) => lastSeq));
  },
);

export const recordDifference = recorder(
  'logging a copy',
  ({ state, writer, sender: node }: ReportingContext, member: Pick<Summary, 'lastSeq'>) => {
    recordUsedNumbers(state, [member]);
    appendEntry(state, writer, { code: 'reporting-copied', parameters: { node }, node });
  },
);

export const recordFailoverTestResult = recorder(
  'noting a failover test',
  (state: ClusterState, result: ReportingData['lastFailoverTest']) => {
    reportingOf(state).lastFailoverTest = result;
  },
);

// The use of credentials

export const recordCredentialUse = recorder('noting the use of a credential', noteCredentialUse);
export const recordUsesOfOthers = recorder('merging the uses of credentials', mergeCredentialUses);
export const recordUsesChecked = recorder('forgetting the uses of credentials', forgetCheckedUses);
export const recordAcknowledgment = recorder('ending an acknowledged problem', endRevokedUses);

// Incidents and alerts

export const recordProblems = recorder(
  'noting the problems of a node',
  ({ state, sender }: ReportingContext, { problems }: MessageOf<'problems'>) => {
    const reporting = reportingOf(state);
    const others = reporting.nodeProblems.filter(({ node }) => node !== sender && findNode(state, node));
    reporting.nodeProblems = [...others, { node: sender, problems }];
  },
);

export const recordProbeDetails = recorder(
  'noting the probes of a node',
  ({ state, sender }: ReportingContext, { details }: MessageOf<'probe-details'>) => {
    const reporting = reportingOf(state);
    const others = reporting.probeDetails.filter(({ node }) => node !== sender && findNode(state, node));
    reporting.probeDetails = [...others, { node: sender, details }];
  },
);

export const recordIncidents = recorder('updating the incidents', applyIncidentUpdate);
export const recordMissedTime = recorder('aging the incidents', ageIncidents);
export const recordDeliveries = recorder('noting delivered alerts', applyAlertsDelivered);
export const recordAlertsOfOthers = recorder('merging the incidents', mergeAlertedIncidents);
export const recordAlertsShared = recorder('sharing the incidents', markAlertsShared);
export const recordDueAlerts = recorder('queuing alerts', queueAlerts);

/** The one value that handlers get back: the event from which the sender of a command follows its outcome. */
export const replySeq = (state: ClusterState): number => reportingOf(state).lastSeq;
