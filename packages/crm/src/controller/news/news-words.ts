/** The four messages, as people read them on a phone in the night: what is so, why, and what to do where only they can do it. */
import { listed } from '@nyx/foundation';
import type { TakeoverGap } from '../../contract/status-view.ts';
import type { Subject, Trouble } from '../state/troubles.ts';
import type { News } from './news-messages.ts';
import type { Sight } from './services.ts';

type Entry = News['entries'][number];

const is = (names: readonly unknown[]): string => (names.length === 1 ? 'is' : 'are');

const subjectsOf = (troubles: readonly Trouble[]): readonly string[] =>
  troubles.flatMap(({ subject }) => subject ?? []);

/** `6 seconds`, `3 minutes`: as exact as anybody needs it. */
export function timeWords(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const [count, unit] =
    seconds < 120
      ? [seconds, 'second']
      : seconds < 7200
        ? [Math.round(seconds / 60), 'minute']
        : [Math.round(seconds / 3600), 'hour'];
  return `${count} ${unit}${count === 1 ? '' : 's'}`;
}

export function downEntry(troubles: readonly Trouble[], sights: ReadonlyMap<Subject, Sight>): Entry {
  const names = subjectsOf(troubles);
  const absences = names.flatMap((name) => {
    const sight = sights.get(name);
    return sight?.is === 'away' ? [sight] : [];
  });
  const isSure = absences.some(({ isUncertain }) => !isUncertain);
  const reasons = [...new Set(absences.map(({ why }) => why))];
  const node = troubles[0]?.node ?? null;
  return {
    kind: 'service-down',
    message: `${listed(names)} ${isSure ? is(names) : 'may be'} down. ${reasons.slice(0, 2).join(' ')}`,
    node,
    resource: names[0] ?? null,
    cause: troubles[0]?.causeSeq ?? null,
    data: { services: names.join(', '), certain: isSure },
  };
}

/** `measured`: for how long clients got no answer. Where that is not known the time is an estimate, from the last proof that all was well to the next. */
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
  const where = to === null ? '' : ` on ${listed([...nodes])}`;
  return {
    kind: 'service-back',
    message:
      awayMs === 0
        ? `${listed(names)} ${is(names)} running${where}. There was no outage.`
        : `${listed(names)} ${is(names)} running again${where}. ${awayWords(awayMs, isEstimated)}`,
    node: to,
    resource: names[0] ?? null,
    cause: troubles[0]?.causeSeq ?? null,
    data: { services: names.join(', '), awayMs, estimated: isEstimated, from: troubles[0]?.node ?? null, to },
  };
}

function awayWords(ms: number | null, isEstimated: boolean): string {
  if (ms === null) return 'The downtime is unknown.';
  const time = ms < 1000 ? 'less than a second' : `${isEstimated ? 'about ' : ''}${timeWords(ms)}`;
  return isEstimated ? `Estimated downtime: ${time}.` : `Clients got no response for ${time}.`;
}

export function redundancyLostEntry(gaps: readonly TakeoverGap[]): Entry {
  const [first] = gaps;
  const sentences = gaps.map(
    ({ node, resources, why }) => `No failover is possible for ${listed(resources)} on ${node}: ${why}.`,
  );
  return {
    kind: 'redundancy-lost',
    message: sentences.slice(0, 2).join(' '),
    node: first?.node ?? null,
    resource: first?.resources[0] ?? null,
    cause: null,
    data: {},
  };
}

export const redundancyBackEntry = (): Entry => ({
  kind: 'redundancy-back',
  message: 'Failover is possible again.',
  node: null,
  resource: null,
  cause: null,
  data: {},
});
