/** Displays the manager's verdict, its problems and the services. Nothing here judges the health of the cluster. */

import type { HealthProblem, HealthSeverity, HealthState, ServiceStatus, StatusView } from '@nyx/contract';
import { needsAdministrator } from '@nyx/contract/problem-kinds';
import { instructionsOf, marked, printable, printableMessage, quoted, stepsOf, withoutArrows } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { replicaWords } from './database-lines.ts';
import { FAIL_COUNT_INFINITY } from './resource-lines.ts';
import type { ScreenOptions } from './screen-options.ts';
import { columnWidth, counted, hangingText, momentNear, timeOfDay, widest } from './text.ts';

const LOOKS: Readonly<Record<HealthSeverity, readonly [mark: string, style: keyof Styles]>> = {
  ok: ['●', 'good'],
  warning: ['▲', 'warn'],
  critical: ['✗', 'bad'],
  unknown: ['?', 'warn'],
};

const stateWords = (state: HealthState): string => state.replace('-', ' ');

/** The first line has the state and the headline, so that it can be quoted alone. */
export function verdictLines(
  { cluster, verdict, observing, seenBy, at }: StatusView,
  columns: number,
  styles: Styles,
): string[] {
  const [mark, style] = LOOKS[verdict.severity];
  const state = observing && verdict.state === 'maintenance' ? 'observing' : stateWords(verdict.state);
  const head = `${styles[style](mark)} ${styles.bold(cluster)} (${styles[style](state)}):`;
  const source = `As seen by ${seenBy} at ${timeOfDay(at)}.`;
  return [
    `${head} ${printable(verdict.headline)}`,
    ...(verdict.takeover === null ? [] : hangingText('  ', printable(verdict.takeover), columns)),
    `  ${styles.dim(source)}`,
  ];
}

const STEP_MARGIN = '    → ';

/** Gives each command a line of its own, without the period of its sentence, so that the line can be pasted. */
function instructionLines(first: string, text: string, columns: number): string[] {
  const indent = ' '.repeat(first.length);
  return instructionsOf(text).flatMap(({ text, command }, index) => [
    ...hangingText(index === 0 ? first : indent, text, columns),
    ...(command ? [indent + command.marked] : []),
  ]);
}

/** Numbers the steps of a procedure. A single step that fits stays on one line. */
export function stepLines(text: string, columns: number): string[] {
  const steps = stepsOf(text);
  if (steps.length > 1)
    return steps.flatMap((step, index) =>
      instructionLines(`${index === 0 ? STEP_MARGIN : ' '.repeat(STEP_MARGIN.length)}${index + 1}. `, step, columns),
    );
  const lines = hangingText(STEP_MARGIN, text, columns);
  return lines.length === 1 ? lines : instructionLines(STEP_MARGIN, text, columns);
}

/** The time of day stays true on a screen that is not redrawn. */
function countdownLines({ countdown, nextStep }: HealthProblem, now: string, columns: number): string[] {
  if (!countdown) return [];
  const leftS = Math.max(0, Math.ceil((Date.parse(countdown.endsAt) - Date.parse(now)) / 1000));
  return [
    ...hangingText('    ', `${printable(countdown.label)}: ${leftS} s (until ${timeOfDay(countdown.endsAt)})`, columns),
    ...(nextStep === null ? stepLines('No action is needed yet.', columns) : []),
  ];
}

export function healthProblemLines(problem: HealthProblem, now: string, options: ScreenOptions): string[] {
  const { columns, styles, showsDetails } = options;
  const { id, code, summary, cause, nextStep, details, acknowledgment } = problem;
  const [mark, style] = acknowledgment ? (['✓', 'dim'] as const) : LOOKS[problem.severity];
  const paragraph = (first: string, text: string): string[] =>
    hangingText(first, withoutArrows(printableMessage(text)), columns);
  const head = paragraph(`  ${styles[style](mark)} `, code ? `${summary} (${code})` : summary);
  if (acknowledgment) {
    const { by, at, reason } = acknowledgment;
    const text = `Acknowledged by ${by} at ${momentNear(at, now)}: ${quoted(reason)} (${id})`;
    return [...head, ...paragraph('    ', text).map(styles.dim)];
  }
  const role = needsAdministrator(problem) ? ' as an administrator' : '';
  return [
    ...head,
    ...(cause === null ? [] : paragraph('    ', cause)),
    ...countdownLines(problem, now, columns),
    ...(nextStep === null ? [] : stepLines(printableMessage(nextStep.text), columns)),
    ...(details && showsDetails ? paragraph('    ', details) : []),
    ...(problem.acknowledgeable
      ? [styles.dim(marked`    To acknowledge it${role}: [[nyxctl ack ${id} --reason TEXT]]`)]
      : []),
  ];
}

function placeWords({ state, nodes, resources }: ServiceStatus, status: StatusView): string {
  const place = nodes.length > 2 ? counted(nodes.length, 'node') : nodes.join(', ');
  // A service is also unknown if only a resource that it needs is. Its own location is then certain.
  const isStarted = () => status.resources.every((each) => each.state === 'started' || !resources.includes(each.id));
  const isLastSeen = state === 'maintenance' || (state === 'unknown' && !isStarted());
  return place !== '' && isLastSeen ? `last seen on ${place}` : place;
}

/** Returns one line for each service: its state, its node and its fail count. */
export function serviceLines(status: StatusView, columns: number, styles: Styles): string[] {
  const { services } = status;
  const idWidth = columnWidth(
    services.map(({ id }) => id),
    columns / 2,
  );
  const stateWidth = widest(services.map(({ state }) => state));
  return services.map((service) => {
    const { id, state, severity, failCount } = service;
    const [mark, style] = severity === 'ok' && state !== 'healthy' ? (['○', 'dim'] as const) : LOOKS[severity];
    const failures = failCount > 0 ? `fail count ${failCount >= FAIL_COUNT_INFINITY ? 'INFINITY' : failCount}` : '';
    const rest = [placeWords(service, status), ...replicaWords(status, id), failures]
      .filter((text) => text !== '')
      .join(', ');
    const words = stateWords(state).padEnd(id.length > idWidth || rest === '' ? 0 : stateWidth);
    return `  ${styles[style](mark)} ${id.padEnd(idWidth)}  ${styles[style](words)}  ${rest}`.trimEnd();
  });
}

/** Returns the state, the headline and the most urgent problem. */
export function verdictSummary({ cluster, verdict: { state, headline, problems } }: StatusView): string {
  const open = problems.filter(({ acknowledgment }) => acknowledgment === null);
  const [first] = open;
  return [
    `${cluster} (${stateWords(state)}): ${headline}`,
    first && (headline.includes(first.summary) || first.id.startsWith('outage') ? first.cause : first.summary),
    open.length > 1 && `${counted(open.length - 1, 'more problem')}.`,
    open.length < problems.length && `${counted(problems.length - open.length, 'acknowledged problem')}.`,
  ]
    .flatMap((text) => (text ? printable(text) : []))
    .join(' ');
}

/** True if a problem already contains the text, so that the rest of the screen need not repeat it. */
export const isInProblems = ({ verdict }: StatusView, text: string): boolean =>
  verdict.problems.some(({ summary, cause, details }) =>
    `${summary} ${cause} ${details}`.toLowerCase().includes(text.toLowerCase()),
  );
