/**
 * Renders the demo's screen as lines of text. Does no I/O.
 *
 * The output has at most {@link SCREEN_ROWS} rows and fits the given width, so an 80x24 terminal does not scroll.
 */
import type { ResourceStatus, StatusView } from '@nyx/contract';
import type { PageAnswer } from '../lab/clients/outage.ts';
import type { Palette } from './palette.ts';
import { wrap } from './wrap.ts';

export const SCREEN_ROWS = 24;
const WIDTH_MIN = 60;
/** The time that one character of the ping and HTTP timelines represents. */
const CELL_MS = 100;
/**
 * The number of responses at which one character of the timeline is drawn as a full block. This is half of the requests
 * sent in that character's time span.
 */
const CELL_FULL = 5;
const LOG_ROWS = 6;

export interface ScreenModel {
  readonly title: string;
  readonly nowMs: number;
  readonly status: StatusView | null;
  /** The nodes that are powered off in the lab. */
  readonly poweredOff: readonly string[];
  readonly nodes: readonly string[];
  /** When the client started sending requests. The timelines are blank before this time. */
  readonly watchedSinceMs: number;
  readonly pings: readonly number[];
  readonly pages: readonly PageAnswer[];
  /** The demo's log lines, newest last. */
  readonly log: readonly LogLine[];
  /** The bottom row: the available keys, or a progress message. */
  readonly footer: string;
}

export interface LogLine {
  readonly kind: 'command' | 'event' | 'result';
  readonly text: string;
}

/** Returns the screen's rows. Each has at most `width` visible characters. */
export function renderScreen(model: ScreenModel, width: number, palette: Palette): readonly string[] {
  const columns = Math.max(WIDTH_MIN, width);
  const fit = (text: string, room: number) => (text.length <= room ? text : `${text.slice(0, Math.max(0, room - 1))}…`);
  const heading = (text: string) => palette.faint(text);
  const rows = [
    spread(
      palette.bold(' Nyx'),
      palette.accent(fit(model.title, columns - 8)),
      4,
      Math.min(model.title.length, columns - 8),
      columns - 1,
    ),
    '',
    heading(' NODES'),
    ...nodeRows(model, columns, palette),
    '',
    heading(' SERVICE'),
    ...resourceRows(model.status?.resources ?? [], columns, palette),
    '',
    heading(` CLIENT, the last ${Math.round(((columns - 8) * CELL_MS) / 1000)} s`),
    ` ping  ${pingStrip(model, columns - 8, palette)}`,
    ` http  ${pageStrip(model, columns - 8, palette)}`,
    '',
    heading(' EVENTS'),
    ...logRows(model, columns, palette),
  ];
  return [...rows.slice(0, SCREEN_ROWS - 1), palette.faint(` ${fit(model.footer, columns - 2)}`)];
}

/**
 * Aligns `left` and `right` to the two ends of a row. The caller passes their visible lengths, which exclude color
 * codes.
 */
function spread(left: string, right: string, leftLength: number, rightLength: number, columns: number): string {
  return `${left}${' '.repeat(Math.max(1, columns - leftLength - rightLength))}${right}`;
}

function nodeRows(model: ScreenModel, columns: number, palette: Palette): readonly string[] {
  return model.nodes.map((name) => {
    const known = model.status?.nodes.find((node) => node.name === name);
    const off = model.poweredOff.includes(name);
    const state = known?.state ?? (model.status ? 'unknown' : 'starting');
    const mark = state === 'online' ? palette.good('●') : state === 'standby' ? palette.warn('◐') : palette.bad('○');
    const words = [state, ...(off ? ['powered off'] : []), ...(known?.dc ? ['DC'] : [])].join(', ');
    return ` ${mark} ${palette.node(name, model.nodes.indexOf(name))}${' '.repeat(Math.max(1, 16 - name.length))}${words.padEnd(24)}${linksOf(model, name, columns - 44, palette)}`;
  });
}

/** Formats the state of the links to a node, as seen by the node that reported the status. */
function linksOf(model: ScreenModel, name: string, room: number, palette: Palette): string {
  const links = model.status?.nodes.find((node) => node.name === name)?.links ?? [];
  const texts = links.map(({ link, state, roundTripUs }) => {
    const time = roundTripUs === null ? '' : ` ${(roundTripUs / 1000).toFixed(1)} ms`;
    return { plain: `link ${link} ${state}${state === 'up' ? time : ''}`, up: state === 'up' };
  });
  if (texts.map(({ plain }) => plain).join('   ').length > room) {
    return texts.map(({ up }, index) => (up ? palette.good(`${index} up`) : palette.bad(`${index} down`))).join(' ');
  }
  return texts.map(({ plain, up }) => (up ? plain : palette.bad(plain))).join('   ');
}

function resourceRows(resources: readonly ResourceStatus[], columns: number, palette: Palette): readonly string[] {
  if (resources.length === 0) return [palette.faint('   waiting for the cluster status')];
  return resources.slice(0, 4).map((resource) => {
    const started = resource.state === 'started';
    const mark = started ? palette.good('●') : resource.state === 'stopped' ? '○' : palette.warn('◐');
    const failures = Object.entries(resource.failCounts).map(
      ([node, count]) => `${count} failure${count === 1 ? '' : 's'} on ${node}`,
    );
    const { operation } = resource;
    const doing = operation
      ? `${operation.name} on ${operation.node}`
      : [...(resource.node === null ? [] : [resource.node]), ...failures].join(', ');
    const text = `${resource.id.padEnd(16)}${resource.state.padEnd(10)}${doing}`;
    return ` ${mark} ${text.slice(0, columns - 4)}`;
  });
}

function cellsOf(times: readonly number[], nowMs: number, cells: number): readonly number[] {
  // Align the cells to fixed points in time, so that the timeline scrolls without flickering.
  const end = Math.floor(nowMs / CELL_MS) - 1;
  const counts = new Array<number>(cells).fill(0);
  for (let index = times.length - 1; index >= 0; index -= 1) {
    const cell = Math.floor((times[index] ?? 0) / CELL_MS) - (end - cells + 1);
    if (cell < -CELL_FULL) break;
    if (cell >= 0 && cell < cells) counts[cell] = (counts[cell] ?? 0) + 1;
  }
  return counts;
}

/** Returns, for each timeline cell, whether the client was sending requests for the cell's whole duration. */
function watchedCells(model: ScreenModel, cells: number): readonly boolean[] {
  const first = Math.floor(model.nowMs / CELL_MS) - cells;
  return Array.from({ length: cells }, (_unused, cell) => (first + cell) * CELL_MS >= model.watchedSinceMs);
}

function pingStrip(model: ScreenModel, cells: number, palette: Palette): string {
  const watched = watchedCells(model, cells);
  return cellsOf(model.pings, model.nowMs, cells)
    .map((count, cell) => {
      if (!watched[cell]) return ' ';
      return count >= CELL_FULL ? palette.good('▇') : count > 0 ? palette.warn('▃') : palette.bad('·');
    })
    .join('');
}

/** Draws the HTTP timeline. Each cell has the color of the responding node, or its number if color is disabled. */
function pageStrip(model: ScreenModel, cells: number, palette: Palette): string {
  const watched = watchedCells(model, cells);
  const byNode = model.nodes.map((name) => {
    const times = model.pages.filter(({ node }) => node === name).map(({ atMs }) => atMs);
    return cellsOf(times, model.nowMs, cells);
  });
  return watched
    .map((isWatched, cell) => {
      const counts = byNode.map((each) => each[cell] ?? 0);
      const most = counts.indexOf(Math.max(...counts));
      const count = counts[most] ?? 0;
      if (!isWatched) return ' ';
      if (count === 0) return palette.bad('·');
      return palette.colors ? palette.node(count >= CELL_FULL ? '▇' : '▃', most) : String(most + 1);
    })
    .join('');
}

function logRows(model: ScreenModel, columns: number, palette: Palette): readonly string[] {
  const lines = model.log.slice(-LOG_ROWS).flatMap(({ kind, text }) =>
    wrap(text, columns - 4).map((part, index) => {
      if (kind === 'command') return ` ${palette.accent(index === 0 ? '$' : ' ')} ${palette.bold(part)}`;
      return kind === 'result' ? `   ${palette.good(part)}` : `   ${part}`;
    }),
  );
  const shown = lines.slice(-LOG_ROWS);
  return [...shown, ...new Array<string>(LOG_ROWS - shown.length).fill('')];
}
