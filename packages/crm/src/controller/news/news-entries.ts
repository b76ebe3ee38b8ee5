/** Builds the events about services and redundancy. Their texts are in `reporting/service-events.ts`. */
import type { TakeoverGap } from '../../contract/status-view.ts';
import type { Subject, Trouble } from '../state/troubles.ts';
import type { News } from './news-messages.ts';
import type { Sight } from './services.ts';

type Entry = News['entries'][number];

const subjectsOf = (troubles: readonly Trouble[]): readonly string[] =>
  troubles.flatMap(({ subject }) => subject ?? []);

export function downEntry(troubles: readonly Trouble[], sights: ReadonlyMap<Subject, Sight>): Entry {
  const names = subjectsOf(troubles);
  const absences = names.flatMap((name) => {
    const sight = sights.get(name);
    return sight?.is === 'away' ? [sight] : [];
  });
  const isSure = absences.some(({ isUncertain }) => !isUncertain);
  const all = absences.flatMap(({ cause }) => cause ?? []);
  const causes = [...new Map(all.map((cause) => [JSON.stringify(cause), cause])).values()];
  const node = troubles[0]?.node ?? null;
  return {
    event: { code: 'service-down', parameters: { services: names, isCertain: isSure, causes } },
    node,
    resource: names[0] ?? null,
    cause: troubles[0]?.causeSeq ?? null,
    data: { services: names.join(', '), certain: isSure },
  };
}

/**
 * `measured` returns how long clients got no response. Without a measurement, the downtime is estimated as the time
 * from when the service was last known to be up until it was seen up again.
 */
export function backEntry(
  troubles: readonly Trouble[],
  sights: ReadonlyMap<Subject, Sight>,
  measured: (trouble: Trouble) => number | null,
): Entry {
  const names = subjectsOf(troubles);
  const nodes = new Set(
    names.flatMap((name) => {
      const sight = sights.get(name);
      return sight?.is === 'there' ? (sight.node ?? []) : [];
    }),
  );
  const isEstimated = troubles.some((trouble) => measured(trouble) === null);
  const times = troubles.flatMap((trouble) => {
    const { wellMs, overMs } = trouble;
    return measured(trouble) ?? (wellMs === null || overMs === null ? [] : [overMs - wellMs]);
  });
  const awayMs = times.length < troubles.length ? null : Math.max(0, ...times);
  const [to = null] = nodes;
  return {
    event: {
      code: 'service-back',
      parameters: { services: names, nodes: [...nodes], downtimeMs: awayMs, isEstimated },
    },
    node: to,
    resource: names[0] ?? null,
    cause: troubles[0]?.causeSeq ?? null,
    data: { services: names.join(', '), awayMs, estimated: isEstimated, from: troubles[0]?.node ?? null, to },
  };
}

export function redundancyLostEntry(gaps: readonly TakeoverGap[]): Entry {
  const [first] = gaps;
  return {
    event: { code: 'redundancy-lost', parameters: { gaps } },
    node: first?.node ?? null,
    resource: first?.resources[0] ?? null,
    cause: null,
    data: {},
  };
}

export const redundancyBackEntry = (): Entry => ({
  event: { code: 'redundancy-back', parameters: {} },
  node: null,
  resource: null,
  cause: null,
  data: {},
});
