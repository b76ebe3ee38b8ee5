/** Writes the first file of a report: the missing data, the main events, and the records of all nodes in order of time. */
import { traitsOfKind } from '@nyx/contract/event-kinds';
import { printable } from '@nyx/foundation';
import { byRecordTime } from './log-sources.ts';
import { isInRange, type LogRecord, type NodePart, type TimeRange } from './part.ts';
import { LEAVING, STARTED } from './step-sentences.ts';

export interface CollectedReport {
  readonly range: TimeRange;
  /** The part of the node that creates the report comes first. */
  readonly parts: readonly [NodePart, ...NodePart[]];
  /** For each node without a part, the reason. */
  readonly absent: ReadonlyMap<string, string>;
}

interface Line extends LogRecord {
  readonly node: string;
  readonly source: 'event' | 'ring' | 'log' | 'system';
}

const SUMMARY_LINES_MAX = 100;
const LINE_LENGTH_MAX = 400;
/** An empty line marks a pause of this length, which sets an incident apart. */
const PAUSE_MS = 5000;
/** Log fields that repeat the message or the node column. The nodes' own logs keep them. */
const REPEATED_FIELDS = / {2}(?:node|part|resource|action|device|target|operationId|status|intervalMs)=\S+/g;
/** Log lines for which the black box has a step. */
const LOGGED_STEP =
  /^\w+ +(link is (up|down)|a new ring has|authenticated a new|the ring (token is late|process stalled)|waiting for the reserved|merging with|the local address of)/;

export const utcTime = (atMs: number): string => new Date(atMs).toISOString();

/** Returns one sentence for each node and source that the report lacks. */
export const gapsOf = ({ parts, absent }: CollectedReport): readonly string[] =>
  [
    ...[...absent].map(([node, reason]) => `${node}: Nothing was collected: ${reason}. Run nyxctl report there too.`),
    ...parts.flatMap(({ node, gaps }) => gaps.map((gap) => `${node}: ${gap}`)),
  ].map(printable);

/** Returns each event once. Partitions number their events independently, so the number alone does not identify one. */
export const mergedEvents = (parts: readonly NodePart[]): NodePart['events'] =>
  [
    ...new Map(
      parts.flatMap(({ events }) => events.map((event) => [`${event.seq} ${event.at} ${event.by}`, event] as const)),
    ).values(),
  ].sort((one, other) => one.seq - other.seq);

/** Without a label, the messages of these events read as if the actions had already happened. */
const LABELS: Readonly<Record<string, string>> = {
  'transition-started': 'planned: ',
  'operation-started': 'dispatched: ',
};

const eventLine = ({ seq, at, by, kind, message, cause }: NodePart['events'][number]): Line => ({
  atMs: Date.parse(at),
  node: by,
  source: 'event',
  text: `#${seq} ${LABELS[kind] ?? ''}${message}${cause === null ? '' : ` (cause: #${cause})`}`,
});

/** A node that crashes or loses power cannot record that, so its next start gets a note. */
function withInterruptions(steps: readonly LogRecord[]): readonly LogRecord[] {
  let isRunning = false;
  return steps.map((step) => {
    const wasInterrupted = isRunning && step.text === STARTED;
    if (step.text === STARTED || step.text === LEAVING) isRunning = step.text === STARTED;
    return wasInterrupted
      ? { ...step, text: `${STARTED}; its previous run has no record of a graceful shutdown` }
      : step;
  });
}

function linesOf({ node, steps, log, system }: NodePart, messages: ReadonlyMap<number, string>): readonly Line[] {
  const firstStepMs = steps[0]?.atMs ?? Number.POSITIVE_INFINITY;
  const isRepetition = ({ atMs, text }: LogRecord): boolean => {
    // The events that a node logged in a partition that lost are only in its log.
    const message = messages.get(Number(/(?: {2}event=|"event":)(\d+)/.exec(text)?.[1]));
    return message === undefined ? atMs >= firstStepMs && LOGGED_STEP.test(text) : text.includes(message);
  };
  const from = (source: Line['source'], records: readonly LogRecord[]) =>
    records.map(
      ({ atMs, text }): Line => ({
        atMs,
        node,
        source,
        text: text
          .replace(REPEATED_FIELDS, '')
          .replace(/^info +/, '')
          .replace(/^(warn|error|fatal) +/, '$1: '),
      }),
    );
  return [
    ...from('ring', withInterruptions(steps)),
    ...from(
      'log',
      log.filter((record) => !isRepetition(record) && !/^(debug|trace)/.test(record.text)),
    ),
    // Drivers report a lost carrier, and DRBD its state changes, below the level of a warning.
    ...from(
      'system',
      system.filter(({ text }) => /^(warn|error|fatal)|link is|drbd|Linux version/i.test(text)),
    ),
  ];
}

function table(lines: readonly Line[]): readonly string[] {
  if (lines.length === 0) return ['Nothing was recorded in the time range.'];
  const width = lines.reduce((widest, { node }) => Math.max(widest, node.length), 0);
  return lines.toSorted(byRecordTime).flatMap(({ atMs, node, source, text }, index, sorted) => {
    const shown = text.length > LINE_LENGTH_MAX && source !== 'event' ? `${text.slice(0, LINE_LENGTH_MAX)}...` : text;
    const line = printable(`${utcTime(atMs)}  ${node.padEnd(width)}  ${source.padEnd(6)}  ${shown}`);
    return atMs - (sorted[index - 1]?.atMs ?? atMs) >= PAUSE_MS ? ['', line] : [line];
  });
}

export function timelineText(report: CollectedReport): string {
  const { range, parts } = report;
  const [own] = parts;
  const events = mergedEvents(parts);
  const main = events.filter(({ kind }) => !traitsOfKind(kind).routineIn.includes('report'));
  const messages = new Map(events.map(({ seq, message }) => [seq, message]));
  const lines = [...parts.flatMap((part) => linesOf(part, messages)), ...events.map(eventLine)];
  const gaps = gapsOf(report);
  return [
    `Nyx report, created on ${own.node} at ${utcTime(own.clockMs)}`,
    `Time range: ${utcTime(range.sinceMs)} to ${utcTime(range.untilMs ?? own.clockMs)}`,
    '',
    '== Nodes ==',
    ...parts.map(({ node, version, clockMs }) =>
      printable(`${node}: Nyx ${version}, clock offset about ${clockMs - own.clockMs} ms`),
    ),
    "Each time below is in UTC, by its node's own clock.",
    '',
    '== Missing data ==',
    ...(gaps.length === 0 ? ['No data is missing.'] : gaps),
    '',
    main.length > SUMMARY_LINES_MAX
      ? `== Main events (the last ${SUMMARY_LINES_MAX} of ${main.length}) ==`
      : '== Main events ==',
    ...table(main.slice(-SUMMARY_LINES_MAX).map(eventLine)),
    '',
    '== Timeline ==',
    ...table(lines.filter(({ atMs }) => isInRange(range, atMs))),
    '',
  ].join('\n');
}
