/** Builds the events about services and redundancy. Their texts are in `reporting/service-events.ts`. */

import type { ServiceHealth } from '../../health/services.ts';
import type { IncidentUpdate } from '../../replicated/messages/alert-messages.ts';
import { outagePeriodOf, type ServiceIncident, type Subject } from '../../replicated/state/incidents.ts';
import { isoTime } from '../../replicated/state/journal.ts';
import type { RecordedGap } from '../../reporting/service-events.ts';

type Entry = IncidentUpdate['entries'][number];

const subjectsOf = (incidents: readonly ServiceIncident[]): readonly string[] =>
  incidents.flatMap(({ subject }) => subject ?? []);

/** A recovery is logged only after it has lasted for a while. Clients show it at this time instead. */
export const recoveryTime = (incidents: readonly ServiceIncident[]): Entry['data'] => ({
  happenedAt: isoTime(Math.max(...incidents.map(({ endedMs, notedMs }) => endedMs ?? notedMs))),
});

export function downEntry(
  incidents: readonly ServiceIncident[],
  healthBySubject: ReadonlyMap<Subject, ServiceHealth>,
): Entry {
  const names = subjectsOf(incidents);
  const absences = names.flatMap((name) => {
    const health = healthBySubject.get(name);
    return health?.is === 'down' ? [{ ...health, name }] : [];
  });
  const isSure =
    absences.some(({ isUncertain }) => !isUncertain) ||
    names.some((name) => healthBySubject.get(name)?.is === 'stopped');
  const uncertain = absences.filter(({ isUncertain }) => isUncertain).map(({ name }) => name);
  const all = absences.flatMap(({ cause }) => cause ?? []);
  const causes = [...new Map(all.map((cause) => [JSON.stringify(cause), cause])).values()];
  const periods = incidents.map((incident) => outagePeriodOf(incident));
  const node = incidents[0]?.node ?? null;
  return {
    event: {
      code: 'service-down',
      parameters: {
        services: names,
        isCertain: isSure,
        ...(isSure && uncertain.length > 0 && { uncertain }),
        causes,
        periods,
      },
    },
    node,
    resource: names[0] ?? null,
    cause: incidents[0]?.causeSeq ?? null,
    data: { services: names.join(', '), certain: isSure },
  };
}

/** `measured` returns how long clients got no response, or `null` if that was not measured. */
export function backEntry(
  incidents: readonly ServiceIncident[],
  healthBySubject: ReadonlyMap<Subject, ServiceHealth>,
  measured: (incident: ServiceIncident) => number | null,
): Entry {
  const names = subjectsOf(incidents);
  const running = names.map((name) => healthBySubject.get(name)).filter((health) => health?.is === 'up');
  const nodes = new Set(running.flatMap(({ node }) => node ?? []));
  const stopped = running.flatMap(({ stoppedMembers = [] }) => stoppedMembers);
  const periods = incidents.map((incident) => outagePeriodOf(incident, measured(incident)));
  const isEstimated = periods.some((period) => period.isEstimated);
  const times = periods.flatMap(({ downtimeMs }) => downtimeMs ?? []);
  const awayMs = times.length < incidents.length ? null : Math.max(0, ...times);
  const [to = null] = nodes;
  return {
    event: {
      code: 'service-back',
      parameters: {
        services: names,
        nodes: [...nodes],
        downtimeMs: awayMs,
        isEstimated,
        periods,
        ...(stopped.length > 0 && { stopped }),
      },
    },
    node: to,
    resource: names[0] ?? null,
    cause: incidents[0]?.causeSeq ?? null,
    data: {
      services: names.join(', '),
      awayMs,
      estimated: isEstimated,
      from: incidents[0]?.node ?? null,
      to,
      ...recoveryTime(incidents),
    },
  };
}

export function redundancyLostEntry(gaps: readonly RecordedGap[]): Entry {
  const [first] = gaps;
  return {
    event: { code: 'redundancy-lost', parameters: { gaps } },
    node: first?.node ?? null,
    resource: first?.resources[0] ?? null,
    cause: null,
    data: {},
  };
}

export const redundancyBackEntry = (incident: ServiceIncident): Entry => ({
  event: { code: 'redundancy-back', parameters: {} },
  node: null,
  resource: null,
  cause: null,
  data: recoveryTime([incident]),
});
