/** Summarizes the measurements of all benchmark runs, as data and as text. Does no I/O. */
import { EVENTS, type EventName, type Stack, stackOf } from './contender.ts';
import type { BrokenTurn, Figure, Figures } from './measure.ts';
import { PACEMAKER_DEFAULT } from './pacemaker.ts';
import { type Spread, spreadOf } from './statistics.ts';
import type { TimePart } from './time-account.ts';

/** The result for one product and one event, over all runs. */
export interface Result {
  readonly contender: string;
  readonly event: EventName;
  readonly httpOutageMs: Spread;
  readonly pingOutageMs: Spread;
  /**
   * The speedup over Pacemaker: its median outage with default settings on the same stack, divided by this product's. Null
   * if Pacemaker was not measured or the event causes no outage.
   */
  readonly pacemakerTakesTimes: number | null;
  /** The phases of the median outage. Empty except for failovers of Nyx. */
  readonly parts: readonly TimePart[];
  /** The machine's load average during the runs. Two results are comparable only if their loads are similar. */
  readonly load: Spread;
}

/** A downtime target for Nyx, with the measured median. */
export interface PromisedTime {
  readonly contender: string;
  readonly event: EventName;
  readonly promisedMs: number;
  readonly where: string;
  readonly measuredMs: number;
  readonly kept: boolean;
}

export interface Summary {
  readonly results: readonly Result[];
  readonly promises: readonly PromisedTime[];
  readonly load: Spread;
  readonly figures: readonly Figure[];
  readonly broken: readonly BrokenTurn[];
  /** True if every Nyx run finished and passed its safety checks. */
  readonly ok: boolean;
}

type Promised = Pick<PromisedTime, 'contender' | 'event' | 'promisedMs' | 'where'>;

const QUIET = 'on an idle machine';
/** Downtime targets with a fence device that responds in 20 ms. */
const ON_A_QUIET_MACHINE: readonly Promised[] = [
  { contender: 'nyx-default', event: 'failover', promisedMs: 500, where: QUIET },
  { contender: 'nyx-fast', event: 'failover', promisedMs: 250, where: QUIET },
  { contender: 'nyx-default', event: 'switchover', promisedMs: 250, where: QUIET },
  { contender: 'nyx-default', event: 'nginx-killed', promisedMs: 250, where: QUIET },
];
/** Target at any load: a Nyx failover takes at most this fraction of the time of Pacemaker with default settings. */
const PART_OF_PACEMAKER = 1 / 10;

const BASELINES: Readonly<Record<Stack, string>> = {
  ipmi: 'pacemaker-ipmi',
  drbd: 'pacemaker-drbd',
  ideal: PACEMAKER_DEFAULT,
};

function resultOf(contender: string, event: EventName, figures: readonly Figure[]): Result | null {
  const mine = figures
    .filter((figure) => figure.contender === contender && figure.event === event)
    .toSorted((one, other) => one.httpOutageMs - other.httpOutageMs);
  const middle = mine[Math.floor((mine.length - 1) / 2)];
  if (!middle) return null;
  return {
    contender,
    event,
    httpOutageMs: spreadOf(mine.map(({ httpOutageMs }) => httpOutageMs)),
    pingOutageMs: spreadOf(mine.map(({ pingOutageMs }) => pingOutageMs)),
    pacemakerTakesTimes: null,
    parts: middle.parts,
    load: spreadOf(mine.map(({ load }) => load)),
  };
}

type MedianOf = (contender: string, event: EventName) => number | null;

/** Returns the targets for which a measurement exists. */
function promisesOf(medianOf: MedianOf): readonly PromisedTime[] {
  const pacemakerMs = medianOf(PACEMAKER_DEFAULT, 'failover');
  const beside: readonly Promised[] =
    pacemakerMs === null
      ? []
      : [
          {
            contender: 'nyx-default',
            event: 'failover',
            promisedMs: Math.round(pacemakerMs * PART_OF_PACEMAKER),
            where: "on any machine: a tenth of Pacemaker's time",
          },
        ];
  return [...ON_A_QUIET_MACHINE, ...beside].flatMap((promise) => {
    const measuredMs = medianOf(promise.contender, promise.event);
    return measuredMs === null ? [] : [{ ...promise, measuredMs, kept: measuredMs <= promise.promisedMs }];
  });
}

/** Summarizes the measurements. `figures` must contain at least one run. */
export function summaryOf({ figures, broken }: Figures): Summary {
  const contenders = [...new Set(figures.map(({ contender }) => contender))];
  const found = contenders.flatMap((contender) => EVENTS.flatMap((event) => resultOf(contender, event, figures) ?? []));
  const medianOf: MedianOf = (contender, event) =>
    found.find((result) => result.contender === contender && result.event === event)?.httpOutageMs.median ?? null;
  const results = found.map((result) => {
    const { median } = result.httpOutageMs;
    // Losing one link causes no outage in any product. The measured gaps are only scheduling delays of the client, so a
    // ratio would be meaningless.
    const pacemakerMs =
      result.event === 'link-cut' ? null : medianOf(BASELINES[stackOf(result.contender)], result.event);
    return {
      ...result,
      pacemakerTakesTimes: pacemakerMs === null ? null : Math.round((10 * pacemakerMs) / median) / 10,
    };
  });
  const ok =
    figures.every(({ system, fault }) => system !== 'nyx' || fault === null) &&
    broken.every(({ system }) => system !== 'nyx');
  return {
    results,
    promises: promisesOf(medianOf),
    load: spreadOf(figures.map(({ load }) => load)),
    figures,
    broken,
    ok,
  };
}

const TITLES: Readonly<Record<EventName, string>> = {
  'link-cut': 'one link cut',
  'nginx-killed': 'nginx killed',
  switchover: 'switchover',
  failover: 'power cut',
  'failover-slow-device': 'power cut, slow device',
};

function cellOf({ httpOutageMs: { min, median, max }, pacemakerTakesTimes }: Result): string {
  const times = pacemakerTakesTimes === null ? '' : `${pacemakerTakesTimes}x `;
  return min === max ? `${times}${median}` : `${times}${median} (${min}-${max})`;
}

/**
 * Returns the results table, headings first: one row per product, one column per measured event, and a last column with
 * the machine's load during that product's runs.
 */
export function tableOf({ results }: Pick<Summary, 'results'>, writeCell = cellOf): readonly (readonly string[])[] {
  const events = EVENTS.filter((event) => results.some((result) => result.event === event));
  const contenders = [...new Set(results.map(({ contender }) => contender))];
  return [
    ['', ...events.map((event) => TITLES[event]), 'load'],
    ...contenders.map((contender) => {
      const own = results.filter((result) => result.contender === contender);
      const cells = events.map((event) => {
        const result = own.find((each) => each.event === event);
        return result ? writeCell(result) : '-';
      });
      return [contender, ...cells, String(Math.round(spreadOf(own.map(({ load }) => load.median)).median))];
    }),
  ];
}

function inColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

export function reportLines(summary: Summary): readonly string[] {
  const { results, promises, load, broken } = summary;
  const hasPacemaker = results.some(({ pacemakerTakesTimes }) => pacemakerTakesTimes !== null);
  const lines = ['', 'Downtime in ms: median (minimum-maximum).'];
  if (hasPacemaker) {
    lines.push(
      '12x means that default Pacemaker takes 12 times as long on the same stack. Compare only rows with a similar load.',
    );
  }
  lines.push(`The load average of this machine was ${load.min} to ${load.max}.`, '', ...inColumns(tableOf(summary)));
  for (const { contender, event, parts, httpOutageMs } of results) {
    if (parts.length === 0) continue;
    const totalMs = parts.reduce((sum, { ms }) => sum + ms, 0);
    lines.push(
      '',
      `${contender}, ${TITLES[event]}: phases of a ${totalMs} ms outage (median ${httpOutageMs.median} ms)`,
    );
    lines.push(...parts.map(({ name, ms }) => `${String(ms).padStart(7)}  ${name}`));
  }
  if (promises.length > 0) lines.push('', 'Target and measured median:');
  for (const { contender, event, promisedMs, measuredMs, kept, where } of promises) {
    const what = `${contender}, ${TITLES[event]}`.padEnd(28);
    lines.push(
      `  ${what}${String(promisedMs).padStart(5)} ms ${String(measuredMs).padStart(6)} ms  ` +
        `${kept ? 'met   ' : 'missed'}  ${where}`,
    );
  }
  for (const { contender, run, reason } of broken) lines.push('', `Run ${run} of ${contender} was aborted: ${reason}`);
  return lines;
}
