/** Summarizes the measurements of `commands.ts`: medians, growth with the number of resources, and a Markdown table. */
import { spreadOf } from './statistics.ts';

export interface Cost {
  readonly wallMs: number;
  /** User and system time of the client. */
  readonly cpuMs: number;
  readonly peakMiB: number;
}

export interface Row extends Cost {
  readonly command: string;
  readonly tool: string;
  readonly resources: number;
  /** The wall time of the first call, which may start a worker or fill a cache. The other figures omit that call. */
  readonly firstMs: number;
  /** The mean for each call, of the manager or of Pacemaker's daemons on the node that is asked. */
  readonly daemonCpuMs: number;
  /** The peak since the daemons started. */
  readonly daemonPeakMiB: number;
}

/** At ten times the size, a command of Nyx may cost twelve times as much. */
const GROWTH_MARGIN = 1.2;
const FIGURES = ['wallMs', 'cpuMs', 'peakMiB'] as const;

export function medianCost(costs: readonly Cost[]): Cost {
  const medianOf = (figure: keyof Cost): number => Math.round(spreadOf(costs.map((cost) => cost[figure])).median);
  return { wallMs: medianOf('wallMs'), cpuMs: medianOf('cpuMs'), peakMiB: medianOf('peakMiB') };
}

/** Returns the row of the same command and tool at the next smaller size. `rows` must be in ascending order of size. */
const smallerOf = (row: Row, rows: readonly Row[]): Row | undefined =>
  rows.findLast(
    ({ command, tool, resources }) => command === row.command && tool === row.tool && resources < row.resources,
  );

/** A figure that was rounded to 0 counts as 1. */
const ratio = (figure: number, base: number): number => figure / Math.max(1, base);

/** Names the figures that grow faster than the number of resources. */
export const excessiveGrowth = (rows: readonly Row[]): readonly string[] =>
  rows.flatMap((row) => {
    const smaller = smallerOf(row, rows);
    if (!smaller) return [];
    const limit = (GROWTH_MARGIN * row.resources) / smaller.resources;
    return FIGURES.filter((figure) => ratio(row[figure], smaller[figure]) > limit).map(
      (figure) => `${figure} of ${row.command} (${row.tool}), from ${smaller.resources} to ${row.resources} resources`,
    );
  });

/** Returns a table with the rows of each command together. A figure is followed by its growth since the smaller size. */
export function tableOf(rows: readonly Row[]): string {
  const cellsOf = (row: Row): readonly (string | number)[] => {
    const smaller = smallerOf(row, rows);
    const figures = [...FIGURES, 'daemonCpuMs' as const].map((figure) =>
      smaller ? `${row[figure]} (×${ratio(row[figure], smaller[figure]).toFixed(1)})` : row[figure],
    );
    return [row.command, row.resources, row.tool, row.firstMs, ...figures];
  };
  return [
    ['command', 'resources', 'tool', 'first call, ms', 'wall, ms', 'CPU, ms', 'peak, MiB', 'daemon CPU, ms'],
    ['---', '--:', '---', '--:', '--:', '--:', '--:', '--:'],
    ...[...Map.groupBy(rows, ({ command }) => command).values()].flat().map(cellsOf),
  ]
    .map((cells) => `| ${cells.join(' | ')} |\n`)
    .join('');
}
