/** Formats the list of outages, and one incident in detail. */
import type { Incident, IncidentDetail, IncidentOutage } from '@nyx/contract';
import { describeDuration, marked, printable, printableMessage } from '@nyx/foundation';
import type { Terminal } from '../terminal/terminal.ts';
import { alignColumns, labeledLines } from './table.ts';
import { foldLine, hangingText, localDate, momentNear, timeOfDay, widest } from './text.ts';

const SERVICES_WIDTH = 22;
/** One long cell must not widen all other lines. */
const PADDED_WIDTH_MAX = 60;

const dateAndTime = (at: string): string => `${localDate(at)} ${timeOfDay(at)}`;
const clipped = (text: string, width: number): string => (text.length > width ? `${text.slice(0, width - 1)}…` : text);

function durationOf({ startedAt, endedAt, downtimeMs, estimated, certain }: IncidentOutage, now: string): string {
  if (endedAt === null)
    return `${describeDuration(Math.max(0, Date.parse(now) - Date.parse(startedAt)))}, ${certain ? 'ongoing' : 'may be down'}`;
  const duration = downtimeMs === null ? 'unknown' : `${estimated ? '~' : ''}${describeDuration(downtimeMs)}`;
  return certain ? duration : `${duration}, possible outage`;
}

function shortList(services: readonly string[], width: number): string {
  if (services.join(',').length <= width) return services.join(',');
  const more = services.length > 1 ? ` +${services.length - 1}` : '';
  return clipped(services[0] ?? '', width - more.length) + more;
}

/** Returns a heading and one line per outage. On a terminal, a cause that does not fit goes below its line. */
export function outageTable(
  incidents: readonly Incident[],
  now: string,
  terminal: Pick<Terminal, 'styles' | 'columns' | 'isInteractive'>,
): string[] {
  const { styles, isInteractive } = terminal;
  const columns = isInteractive ? terminal.columns : Number.POSITIVE_INFINITY;
  const outages = incidents.flatMap(({ id, cause, outage }) => (outage ? [{ id, cause, ...outage }] : []));
  const rows = [
    ['ID', 'START', 'DURATION', 'SERVICES', 'CAUSE'],
    ...outages.map((outage) => [
      String(outage.id),
      isInteractive ? momentNear(outage.startedAt, now) : dateAndTime(outage.startedAt),
      durationOf(outage, now),
      shortList(outage.services, Math.max(SERVICES_WIDTH, Math.floor(columns / 4))),
      printable(outage.cause.message),
    ]),
  ];
  return alignColumns(rows, PADDED_WIDTH_MAX).flatMap((line, index) => {
    if (index === 0) return styles.dim(clipped(line, columns));
    const cause = rows[index]?.at(-1)?.trimEnd() ?? '';
    const facts = line.slice(0, line.length - cause.length).trimEnd();
    const lines = line.length <= columns ? [line] : [clipped(facts, columns), ...hangingText('    ', cause, columns)];
    return outages[index - 1]?.endedAt === null ? lines.map((each) => styles.bad(each)) : lines;
  });
}

/** Returns the facts of an incident, followed by its steps. */
export function incidentLines(incident: IncidentDetail, now: string, { columns, styles }: Terminal): string[] {
  const { cause, outage, steps, phases, eventCount, id } = incident;
  const waits = phases.flatMap(({ kind, startedAt, endedAt }) =>
    kind === 'detection' || kind === 'fencing'
      ? [`${kind} ${describeDuration(Date.parse(endedAt ?? now) - Date.parse(startedAt))}`]
      : [],
  );
  const end = outage ? outage.endedAt : incident.recoveredAt;
  const facts = {
    Cause: cause.message,
    Services:
      outage && `${outage.services.join(', ')}${outage.certain || outage.endedAt ? '' : ' (may still be running)'}`,
    Start: dateAndTime(outage?.startedAt ?? cause.at),
    End: end ? dateAndTime(end) : incident.ongoing && 'not recovered yet',
    Duration: outage && `${durationOf(outage, now)}${waits.length > 0 ? ` (${waits.join(', ')})` : ''}`,
  };
  const paints = { info: (text: string) => text, warning: styles.warn, error: styles.bad };
  const rows = Object.entries(facts).flatMap(([name, text]) => (text ? [[name, printableMessage(text)] as const] : []));
  return [
    ...labeledLines(rows, columns, widest(Object.keys(facts))),
    '',
    ...steps.flatMap(({ at, lastAt, count, level, message }) => {
      const repeats = count > 1 ? ` (${count} times, last at ${momentNear(lastAt, cause.at)})` : '';
      return hangingText(`${momentNear(at, cause.at)}  `, printableMessage(message) + repeats, columns).map((line) =>
        paints[level](line),
      );
    }),
    ...(eventCount > steps.length
      ? ['', styles.dim(marked`For all ${eventCount} events: [[nyxctl outages ${id} --json]]`)]
      : []),
  ].flatMap((line) => foldLine(line, columns));
}
