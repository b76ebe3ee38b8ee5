/** The benchmark's table for the README, with what has to be known to read it. Pure. */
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
  const turns = spreadOf(byContender.map((figures) => new Set(figures.map(({ run }) => run)).size));
  return [
    '',
    '## Beside others',
    '',
    `How long a client was without a page, in milliseconds${turns.max > 1 ? ': the median, with the least and the most' : ''}. Each had ${rangeOf(turns)} ${turns.max > 1 ? 'turns' : 'turn'} on the`,
    `same two nodes, which share ${processors} processors with the client. The client asks every 10 ms, so about that much means no outage.`,
    '',
    rowOf(headings),
    rowOf(headings.map((_, column) => (column === 0 ? '---' : '--:'))),
    ...rows.map(([name = '', ...cells]) => rowOf([LABELS[name] ?? name, ...cells])),
    '',
    'Nyx and Pacemaker isolate the dead node first, by a device that answers in 20 ms (the slow one in 2 s), and then start file system, address and nginx.',
    'keepalived isolates nobody and moves only the address. `pnpm bench:failover` measures all this on your machine;',
    '[Speed and cost](docs/reference/performance.md) has hosts that hang, and what a node needs.',
  ];
}
