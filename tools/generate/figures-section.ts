/** Formats the benchmark results, with their conditions, for `docs/reference/performance.md`. */
import { type Result, type Summary, tableOf } from '../bench/report.ts';
import { type Spread, spreadOf } from '../bench/statistics.ts';

const LABELS: Readonly<Record<string, string>> = {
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

export function figuresSection(summary: Summary, processors: number): readonly string[] {
  const [headings = [], ...rows] = tableOf(summary, cellOf);
  const byContender = [...Map.groupBy(summary.figures, ({ contender }) => contender).values()];
  const runs = spreadOf(byContender.map((figures) => new Set(figures.map(({ run }) => run)).size));
  return [
    '',
    `The table shows how long a client got no HTTP response, in milliseconds${runs.max > 1 ? ': the median, with the minimum and maximum' : ''}.`,
    `Each product had ${rangeOf(runs)} ${runs.max > 1 ? 'runs' : 'run'} on the same two nodes, which share ${processors} cores with the client.`,
    'The client sends a request every 10 ms, so a value near 10 means no outage.',
    '',
    rowOf(headings),
    rowOf(headings.map((_, column) => (column === 0 ? '---' : '--:'))),
    ...rows.map(([name = '', ...cells]) => rowOf([LABELS[name] ?? name, ...cells])),
    '',
    'Nyx and Pacemaker first fence the dead node, with a device that answers in 20 ms (the slow device in 2 s). Then they start',
    'the file system, the address and nginx. keepalived does not fence and moves only the address.',
  ];
}
