/** Decides which events a review of the incidents leads to, and which of the verdict's problems each alert names. */

import { serviceLayout } from '@nyx/config';
import type { HealthProblem } from '@nyx/contract';
import { PROBE_GAP_MS } from '../../health/client-probes.ts';
import { type ServiceHealth, wasFoundDown } from '../../health/services.ts';
import type { IncidentUpdate, ServiceIncident } from '../../replicated/messages/alert-messages.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { isAlerted, isOpen, isOutage, isService, outagePeriodOf } from '../../replicated/state/incidents.ts';
import {
  backEntry,
  beganEntry,
  downEntry,
  type EndedOutage,
  endedEntry,
  problemEntry,
  resolvedEntry,
} from './incident-events.ts';
import type { IncidentReview } from './incidents.ts';
import { problemBehind } from './problem-review.ts';

export interface MeasuringView extends ConfiguredState {
  /** Returns for how long this node's probe got no response since a cluster time, or `null` if that is not known. */
  readonly silenceSince: (service: string, sinceMs: number) => number | null;
}

interface Facts {
  readonly healths: ReadonlyMap<string, ServiceHealth>;
  /** `null` if the verdict was not due in this review. */
  readonly problems: readonly HealthProblem[] | null;
  readonly problemsNow: () => readonly HealthProblem[];
  /** The problems that need an alert of their own, by subject. */
  readonly alertable: ReadonlyMap<string, HealthProblem>;
}

type Entries = IncidentUpdate['entries'];

/** The causes of an outage for which no other event is logged. */
const UNLOGGED_CAUSES: readonly string[] = ['unanswered', 'restarting', 'replica-frozen'];

const isOfService = ({ subject }: ServiceIncident): boolean => isService(subject);

/** Returns the events for a review, and its changed incidents with the problems that their alerts have named. */
export function reportsOf(view: MeasuringView, review: IncidentReview, facts: Facts) {
  const { healths, problems, alertable } = facts;
  const incidents = new Map(review.incidents.map((incident) => [incident.subject, incident]));
  const noteAsked = (incident: ServiceIncident, problem: HealthProblem | undefined): void => {
    const current = incidents.get(incident.subject) ?? incident;
    if (problem?.nextStep) incidents.set(incident.subject, { ...current, summary: problem.summary });
  };
  const entries = [...beginnings(view, review, healths), ...endings(view, review, healths)];
  // A second alert is sent only if the first said that Nyx was handling the outage, and an operator must act now.
  const isEscalated = ({ subject, alert, summary }: ServiceIncident): boolean =>
    alert !== 'unsent' &&
    summary === null &&
    healths.get(subject)?.is === 'down' &&
    problemBehind(problems ?? [], [subject])?.nextStep != null;
  const down = [...review.outagesToReport, ...reportingOf(view.state).incidents.filter(isEscalated)].filter(
    isOfService,
  );
  if (down.length > 0) {
    const subjects = new Set(down.map(({ subject }) => subject));
    const services = serviceLayout(view.configuration).services.flatMap(({ id, parts }) =>
      parts.some((part) => subjects.has(part)) ? id : [],
    );
    const problem = problemBehind(facts.problemsNow(), services);
    for (const incident of down) noteAsked(incident, problem);
    entries.push(downEntry(view.state, down, healths, problem));
  }
  const found = review.outagesToReport.filter((each) => !isOfService(each));
  const named = found.flatMap(({ subject }) => alertable.get(subject) ?? []);
  for (const incident of found) noteAsked(incident, alertable.get(incident.subject));
  if (found.length > 0) entries.push(problemEntry(view, found, named, healths));
  const resolved = review.recoveriesToReport.filter((each) => !isOfService(each));
  const remaining = (problems ?? []).filter(({ acknowledgment, nextStep }) => acknowledgment === null && nextStep);
  const alerted = [...reportingOf(view.state).incidents.filter(isAlerted), ...found].map(({ subject }) => subject);
  const isNew = (problem: HealthProblem): boolean =>
    [...alertable].some(([subject, each]) => each === problem && !alerted.includes(subject));
  if (resolved.length > 0) entries.push(resolvedEntry(resolved, remaining, isNew));
  return { incidents: [...incidents.values()], entries };
}

function beginnings({ state }: ConfiguredState, review: IncidentReview, healths: Facts['healths']): Entries {
  const open = new Set(reportingOf(state).incidents.flatMap((each) => (isOpen(each) ? each.subject : [])));
  return review.incidents.flatMap((incident) => {
    const health = healths.get(incident.subject);
    const cause = !open.has(incident.subject) && incident.causeSeq === null && health?.is === 'down' && health.cause;
    return cause && (UNLOGGED_CAUSES.includes(cause.type) || wasFoundDown(cause)) ? [beganEntry(incident, cause)] : [];
  });
}

function endings(view: MeasuringView, review: IncidentReview, healths: Facts['healths']): Entries {
  const reported = new Set(review.recoveriesToReport);
  const { alerted = [], silent = [] } = Object.groupBy(review.ended.filter(isOfService), (incident) =>
    reported.has(incident) ? 'alerted' : 'silent',
  );
  const back = alerted
    .map((each) => measured(view, each))
    .filter((each) => isAlerted(each) || each.earlier || isOutage(each, each.period));
  const ended = silent.map((each) => measured(view, each)).filter((each) => isOutage(each, each.period));
  return [
    ...(back.length > 0 ? [backEntry(view.state, back, healths)] : []),
    ...(ended.length > 0 ? [endedEntry(ended)] : []),
  ];
}

/** A resource that only supports a service, such as its disk, has no clients of its own. */
function serviceOf({ configuration }: ConfiguredState, resource: string): string {
  const [user, ...others] = serviceLayout(configuration).usersOf.get(resource) ?? [];
  return user && others.length === 0 ? user : resource;
}

/** Completes an outage that has ended with the downtime that this node's probe measured, if it did. */
export function measured(view: MeasuringView, incident: ServiceIncident): EndedOutage {
  const { subject, notedMs, lastHealthyMs } = incident;
  const endedMs = incident.recoveredMs ?? notedMs;
  const silentMs = view.silenceSince(serviceOf(view, subject), lastHealthyMs ?? notedMs);
  const mayHaveMissed = silentMs === 0 && endedMs - notedMs < 2 * PROBE_GAP_MS;
  if (!mayHaveMissed) return { ...incident, period: outagePeriodOf(incident, silentMs) };
  // The estimate reaches back to the last monitor, but the probe would have noticed a longer gap.
  const latestMs = lastHealthyMs === null ? null : Math.max(lastHealthyMs, endedMs - PROBE_GAP_MS + 1);
  return { ...incident, period: outagePeriodOf({ ...incident, lastHealthyMs: latestMs }) };
}
