/** Formats the benchmark results, with their conditions, for `docs/reference/performance.md`. */
import type { Figure } from '../bench/measure.ts';
import { type Result, summaryOf, tableOf } from '../bench/report.ts';
import { type Spread, spreadOf } from '../bench/statistics.ts';

const LABELS: Readonly<Record<string, string>> = {
  'nyx-ipmi': '**Nyx**',
  'nyx-scripts-ipmi': 'Nyx, OCF scripts',
  'pacemaker-ipmi': 'Corosync and Pacemaker',
  'pacemaker-token-1000-ipmi': 'Corosync and Pacemaker, token 1000',
  'nyx-drbd': '**Nyx**',
  'pacemaker-drbd': 'Corosync and Pacemaker',
  'nyx-default': '**Nyx**',
  'nyx-fast': '**Nyx**, `timing: fast`',
  'nyx-default-scripts': 'Nyx, OCF scripts',
  'nyx-fast-scripts': 'Nyx, OCF scripts, `timing: fast`',
  'keepalived-1s': 'keepalived, 1 s',
  'keepalived-0.1s': 'keepalived, 0.1 s',
  'pacemaker-default': 'Corosync and Pacemaker',
  'pacemaker-token-1000': 'Corosync and Pacemaker, token 1000',
};

const rangeOf = ({ min, max }: Spread): string => (min === max ? `${min}` : `${min} to ${max}`);
const rowOf = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

const cellOf = ({ httpOutageMs: { min, median, max } }: Result): string =>
  min === max ? `${median}` : `${Math.round(median)} <sub>${min}–${max}</sub>`;

/** Returns the table of `figures`, which are from one stack, with the number of runs below it. */
export function figuresSection(figures: readonly Figure[]): readonly string[] {
  const [headings = [], ...rows] = tableOf(summaryOf({ figures, broken: [] }), cellOf);
  const cells = Map.groupBy(figures, ({ contender, event }) => `${contender} ${event}`);
  const runs = spreadOf([...cells.values()].map(({ length }) => length));
  return [
    '',
    rowOf(headings),
    rowOf(headings.map((_, column) => (column === 0 ? '---' : '--:'))),
    ...rows.map(([name = '', ...outages]) => rowOf([LABELS[name] ?? name, ...outages])),
    '',
    `Each figure is from ${rangeOf(runs)} ${runs.max > 1 ? 'runs' : 'run'}.`,
  ];
}
