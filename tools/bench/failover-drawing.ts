/**
 * Draws one failover as an SVG for the documentation, in a light or dark theme: the HTTP responses that a client
 * received and, below them, the phases of the outage. Does no I/O.
 */

import type { PageAnswer } from '../lab/clients/outage.ts';
import type { TimePart } from './time-account.ts';

export interface DrawnFailover {
  /** The node that lost power. */
  readonly deadNode: string;
  readonly newNode: string;
  /** Times of the last HTTP response before the outage and the first one after it, in milliseconds since the epoch. */
  readonly lastPageMs: number;
  readonly firstPageMs: number;
  readonly pages: readonly PageAnswer[];
  readonly parts: readonly TimePart[];
}

export type ColorScheme = 'light' | 'dark';

const COLORS = {
  light: { text: '#1f2328', quiet: '#59636e', line: '#d1d9e0', old: '#8250df', new: '#1a7f37', part: '#0969da' },
  dark: { text: '#f0f6fc', quiet: '#9198a1', line: '#3d444d', old: '#ab7df8', new: '#3fb950', part: '#4493f8' },
} as const;

const WIDTH = 860;
const LABELS_WIDTH = 190;
/** Space for the duration label to the right of the longest bar. */
const RIGHT_MARGIN = 70;
const ROW_HEIGHT = 24;
const PAGES_Y = 44;
const FIRST_ROW_Y = 88;
const TICK_STEPS_MS = [10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000];
const TICKS_MAX = 8;

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
const rounded = (value: number): number => Math.round(10 * value) / 10;

function textAt(x: number, y: number, color: string, text: string, anchor: 'start' | 'middle' | 'end' = 'start') {
  return `<text x="${rounded(x)}" y="${rounded(y)}" fill="${color}" text-anchor="${anchor}">${escaped(text)}</text>`;
}

export function drawFailover(failover: DrawnFailover, page: ColorScheme): string {
  const colors = COLORS[page];
  const outageMs = failover.firstPageMs - failover.lastPageMs;
  // Include a margin before and after the outage, so that some responses are visible on both sides.
  const marginMs = outageMs / 10;
  const scale = (WIDTH - LABELS_WIDTH - RIGHT_MARGIN) / (outageMs + 2 * marginMs);
  const xOf = (ms: number): number => LABELS_WIDTH + (ms + marginMs) * scale;
  const rows = failover.parts.filter(({ ms }) => ms > 0);
  const axisY = FIRST_ROW_Y + rows.length * ROW_HEIGHT + 4;

  const step = TICK_STEPS_MS.find((each) => outageMs / each <= TICKS_MAX) ?? outageMs;
  const ticks = Array.from({ length: Math.floor((outageMs + marginMs) / step) + 1 }, (_, index) => index * step);
  const axis = ticks.flatMap((ms) => [
    `<path d="M${rounded(xOf(ms))} ${axisY}v5" stroke="${colors.line}"/>`,
    textAt(xOf(ms), axisY + 18, colors.quiet, `${ms} ms`, 'middle'),
  ]);

  const answers = failover.pages
    .map(({ atMs, node }) => ({ ms: atMs - failover.lastPageMs, node }))
    .filter(({ ms }) => ms >= -marginMs && ms <= outageMs + marginMs)
    .map(({ ms, node }) => {
      const color = node === failover.deadNode ? colors.old : colors.new;
      return `<path d="M${rounded(xOf(ms))} ${PAGES_Y - 8}v16" stroke="${color}" stroke-width="2"/>`;
    });

  const bars = rows.flatMap(({ name, fromMs, ms }, row) => {
    const y = FIRST_ROW_Y + row * ROW_HEIGHT;
    const label = textAt(LABELS_WIDTH - 12, y + 12, colors.text, name, 'end');
    if (fromMs === null) return [label, textAt(LABELS_WIDTH, y + 12, colors.quiet, `${ms} ms`)];
    const width = Math.max(1, ms * scale);
    return [
      label,
      `<rect x="${rounded(xOf(fromMs))}" y="${y}" width="${rounded(width)}" height="16" rx="2" fill="${colors.part}"/>`,
      textAt(xOf(fromMs) + width + 6, y + 12, colors.quiet, `${ms} ms`),
    ];
  });

  const height = axisY + 30;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" width="${WIDTH}" height="${height}" font-family="system-ui, sans-serif" font-size="13">`,
    `<title>Phases of a ${outageMs} ms failover</title>`,
    `<path d="M${rounded(xOf(-marginMs))} ${axisY}H${rounded(xOf(outageMs + marginMs))}" stroke="${colors.line}"/>`,
    ...axis,
    textAt(LABELS_WIDTH - 12, PAGES_Y + 5, colors.text, 'HTTP responses', 'end'),
    ...answers,
    textAt(xOf(-marginMs), PAGES_Y + 24, colors.old, failover.deadNode),
    textAt(xOf(outageMs), PAGES_Y + 24, colors.new, failover.newNode),
    textAt(xOf(outageMs / 2), PAGES_Y - 22, colors.text, `${outageMs} ms outage`, 'middle'),
    ...bars,
    '</svg>',
    '',
  ].join('\n');
}
