/**
 * Decides whether memory, file descriptors and disk use level off.
 *
 * A restart hides a leak, so each incarnation of a daemon is judged by itself. Its lifetime is divided into quarters, of
 * which the first is the warm-up. The *floor* of a quarter is its lowest sample, which ignores garbage that has not been
 * collected yet and connections that are briefly open. A quantity is *growing* if its floor rose by more than its
 * allowance from the second quarter to the fourth, and by more than a quarter of the allowance from the third to the fourth.
 *
 * Logs take longer than a run to fill, so their trend says nothing. They must stay below the size at which Nyx rotates or
 * compacts them instead, and are then *bounded*.
 */
import type { Sample } from './usage.ts';

/** A shorter series is not judged, because a daemon's heap takes many minutes to reach its working size. */
export const JUDGED_FROM_MS = 30 * 60_000;

const ALLOWANCES = { memoryKiB: 8 * 1024, descriptors: 2, diskKiB: 64, files: 4 };

/** The size in KiB at which each kind of log is rotated or compacted. Every other file must level off. */
const LOGS = [
  // The file doubles once, when the event log approaches its limit.
  { name: 'state log', path: /\/manager\/state\.log$/, limitKiB: 16_384 },
  { name: 'audit trail', path: /\/audit\/[a-z]+\.jsonl(\.1)?$/, limitKiB: 4096 },
  { name: 'daemon log', path: /\/log\/nyx(d|-manager)\.log(\.1)?$/, limitKiB: 2048 },
  { name: 'black box', path: /\/log\/black-box-[a-z]+\.log(\.1)?$/, limitKiB: 256 },
  // These two keep the latest 40 outages and 200 events. Their sizes vary with the kinds of steps, around 400 and 100 KiB.
  { name: 'outage list', path: /\/api\/outages\.json$/, limitKiB: 768 },
  { name: 'checkpoint', path: /\/checkpoint-state$/, limitKiB: 256 },
  // Their number is not judged: the logs of a removed resource stay until an operator deletes them.
  { name: 'agent log', path: /\/agent-logs\/[^/]+\.jsonl(\.1)?$/, limitKiB: 256 },
];
/** A log exceeds its limit by the last write. */
const LAST_WRITE_KIB = 256;

type Rule = { readonly allowance: number } | { readonly limit: number };

interface Series {
  readonly name: string;
  readonly rule: Rule;
  readonly points: { readonly atMs: number; readonly value: number }[];
}

export interface Trend {
  readonly name: string;
  readonly minutes: number;
  /** The floor of each quarter. */
  readonly floors: readonly number[];
  readonly peak: number;
  readonly verdict: 'level' | 'bounded' | 'growing';
}

function seriesOf(samples: readonly Sample[]): readonly Series[] {
  const all = new Map<string, Series>();
  for (const { atMs, daemons, files } of samples) {
    const add = (name: string, rule: Rule, value: number, incarnation = ''): void => {
      const series = all.get(name + incarnation) ?? { name, rule, points: [] };
      all.set(name + incarnation, series);
      series.points.push({ atMs, value });
    };
    for (const { machine, kind, pid, startTime, memoryKiB, descriptors } of daemons) {
      const incarnation = `${pid}/${startTime}`;
      add(`${machine} ${kind}: memory in KiB`, { allowance: ALLOWANCES.memoryKiB }, memoryKiB, incarnation);
      add(`${machine} ${kind}: file descriptors`, { allowance: ALLOWANCES.descriptors }, descriptors, incarnation);
    }
    for (const [machine, sizes] of Object.entries(files)) {
      const logOf = (path: string) => LOGS.find((log) => log.path.test(path));
      const byLog = Map.groupBy(Object.entries(sizes), ([path]) => logOf(path));
      for (const [log, entries] of byLog) {
        const kib = entries.map(([, bytes]) => bytes / 1024);
        if (log) {
          add(
            `${machine}: largest ${log.name} in KiB`,
            { limit: log.limitKiB + LAST_WRITE_KIB },
            Math.ceil(Math.max(...kib)),
          );
          continue;
        }
        add(`${machine}: other files`, { allowance: ALLOWANCES.files }, kib.length);
        add(
          `${machine}: other files in KiB`,
          { allowance: ALLOWANCES.diskKiB },
          Math.ceil(kib.reduce((sum, each) => sum + each)),
        );
      }
    }
  }
  return [...all.values()];
}

function verdictOf(
  rule: Rule,
  [, second = 0, third = 0, fourth = 0]: readonly number[],
  peak: number,
): Trend['verdict'] {
  if ('limit' in rule) return peak > rule.limit ? 'growing' : 'bounded';
  return fourth - second > rule.allowance && fourth - third > rule.allowance / 4 ? 'growing' : 'level';
}

function trendOf({ name, rule, points }: Series): readonly Trend[] {
  const spanMs = (points.at(-1)?.atMs ?? 0) - (points[0]?.atMs ?? 0);
  if (spanMs < JUDGED_FROM_MS || points.length < 4) return [];
  const values = points.map(({ value }) => value);
  const quarter = values.length / 4;
  const floors = [0, 1, 2, 3].map((index) => Math.min(...values.slice(index * quarter, (index + 1) * quarter)));
  const peak = Math.max(...values);
  return [{ name, minutes: Math.round(spanMs / 60_000), floors, peak, verdict: verdictOf(rule, floors, peak) }];
}

/** Returns the trend of each quantity that was sampled for at least {@link JUDGED_FROM_MS}. `samples` are in time order. */
export const trendsOf = (samples: readonly Sample[]): readonly Trend[] => seriesOf(samples).flatMap(trendOf);
