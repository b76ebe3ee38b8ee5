/** Sums up a long run, and decides whether it has passed. */
import { JUDGED_FROM_MS, trendsOf } from './leveling.ts';
import type { StepResult } from './record.ts';
import { DAEMON_KINDS, type Sample } from './usage.ts';

export interface Summary {
  readonly lines: readonly string[];
  readonly hasPassed: boolean;
}

/**
 * A run fails after a violation, or if a quantity is growing. A run of twice {@link JUDGED_FROM_MS} also fails if no
 * incarnation of some daemon lived long enough to be judged.
 */
export function summaryOf(results: readonly StepResult[], samples: readonly Sample[], hasEndedEarly = false): Summary {
  const spanMs = (samples.at(-1)?.atMs ?? 0) - (samples[0]?.atMs ?? 0);
  const trends = trendsOf(samples);
  const unjudged = DAEMON_KINDS.filter((kind) => !trends.some(({ name }) => name.includes(` ${kind}: `)));
  const listed = (key: 'violations' | 'starved') =>
    results.flatMap((result) => result[key].map((text) => `step ${result.serial} (${result.name}): ${text}`));
  const failures = [
    ...listed('violations'),
    ...(hasEndedEarly ? ['the run ended early'] : []),
    ...trends.filter(({ verdict }) => verdict === 'growing').map(({ name }) => `${name} does not level off`),
    ...(spanMs < 2 * JUDGED_FROM_MS ? [] : unjudged.map((kind) => `no ${kind} lived long enough to show a leak`)),
  ];
  const kinds = [...Map.groupBy(results, ({ name }) => name)].map(([name, all]) => {
    const longest = Math.max(...all.map(({ seconds }) => seconds));
    return `  ${name.padEnd(36)}${String(all.length).padStart(4)} times, at most ${longest} s`;
  });
  const lines = [
    ...kinds.toSorted(),
    'The lowest sample of each quarter, and the highest of all:',
    ...trends.map(({ name, minutes, floors, peak, verdict }) => {
      const figures = [...floors, peak].map((figure) => String(figure).padStart(8)).join('');
      return `  ${name.padEnd(52)}${String(minutes).padStart(4)} min${figures}  ${verdict}`;
    }),
    ...(unjudged.length > 0 ? [`  Too short-lived to be judged: ${unjudged.join(', ')}`] : []),
    ...listed('starved').map((text) => `STARVED ${text}`),
    ...failures.map((text) => `VIOLATION ${text}`),
    `${results.length} steps in ${Math.round(spanMs / 60_000)} min, ${failures.length} violations, ${listed('starved').length} needless power losses under overload`,
  ];
  return { lines, hasPassed: failures.length === 0 };
}
