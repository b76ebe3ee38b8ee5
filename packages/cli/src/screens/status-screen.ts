/**
 * Formats the status screen: the verdict and its problems, the services, and then the nodes and the cluster. The details do
 * not repeat what a problem says.
 */

import { describeOcfExit } from '@nyx/agents/contract';
import type { HealthProblem, StatusView } from '@nyx/contract';
import { marked, printable, withoutArrows } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { factLines } from './facts.ts';
import { nodesLines, nodesSummary } from './node-lines.ts';
import { resourcesLines } from './resource-lines.ts';
import type { ScreenOptions } from './screen-options.ts';
import { counted, foldLine, hangingText, heightOf, momentNear } from './text.ts';
import { healthProblemLines, isInProblems, serviceLines, verdictLines } from './verdict-lines.ts';

/** With more resources, the screen has one line for each service instead. */
const RESOURCES_SHOWN_MAX = 16;
/** The same applies if a healthy status would not leave a line for the prompt on a terminal of 24 lines. */
const HEALTHY_LINES_MAX = 23;

const section = (title: string, lines: readonly string[], styles: Styles): string[] =>
  lines.length === 0 ? [] : ['', styles.bold(title), ...lines];

function failureLines(status: StatusView, { columns, styles }: ScreenOptions): string[] {
  const { failures, at: now } = status;
  if (failures.length === 0) return [];
  const lines = failures.flatMap(({ resource, node, operation, exitCode, reason, at }) => {
    // Exit codes 0 and 1 are too generic to explain. Agents also return 5, "not installed", for a missing device or a bad file.
    const meaning = exitCode !== null && exitCode > 1 && exitCode !== 5 ? describeOcfExit(exitCode) : '';
    return [
      `  ${styles.bad('✗')} ${resource}  ${operation} on ${node} at ${momentNear(at, now)}${reason.includes(meaning) ? '' : ` (${meaning})`}`,
      ...(isInProblems(status, reason)
        ? []
        : hangingText('      ', withoutArrows(printable(reason)), columns).map(styles.dim)),
    ];
  });
  const last = failures.reduce((latest, failure) => (failure.at > latest.at ? failure : latest));
  return [
    ...lines,
    marked`    → see the log: [[nyxctl logs ${last.resource.replace(/:\d+$/, '')} --node ${last.node}]]`,
  ];
}

const detailsHint = ({ styles }: ScreenOptions): string =>
  styles.dim(marked`  For details, run: [[nyxctl status --details]]`);

function problemLines(status: StatusView, problems: readonly HealthProblem[], options: ScreenOptions): string[] {
  const lines = problems.flatMap((each) => healthProblemLines(withoutHeadline(status, each), status.at, options));
  return !options.showsDetails && problems.some(({ details }) => details) ? [...lines, detailsHint(options)] : lines;
}

/** If the headline ends with the summary of the first problem, that problem begins with its cause. */
function withoutHeadline({ verdict }: StatusView, problem: HealthProblem): HealthProblem {
  const { summary, cause, acknowledgment } = problem;
  const isSaid = problem === verdict.problems[0] && ` ${verdict.headline}`.endsWith(` ${summary}`);
  return isSaid && cause !== null && acknowledgment === null ? { ...problem, summary: cause, cause: null } : problem;
}

const headLines = (status: StatusView, options: ScreenOptions): string[] => [
  ...verdictLines(status, options.columns, options.styles),
  ...section('Problems', problemLines(status, status.verdict.problems, options), options.styles),
];

/**
 * Puts the verdict above the rest. If the top would scroll out of `rows`, the screen ends with the verdict, the worst problem
 * and the first advice instead, and begins with the other problems.
 */
function withVerdict(status: StatusView, options: ScreenOptions, rest: readonly string[], rows: number): string[] {
  const { columns, styles } = options;
  const fold = (line: string): string[] => foldLine(line, columns);
  const plain = [...headLines(status, options), ...rest].flatMap(fold);
  if (heightOf(plain, columns) <= rows) return plain;
  const { problems } = status.verdict;
  const open = problems.filter(({ acknowledgment }) => acknowledgment === null);
  const advised = open.find(({ nextStep, countdown }) => nextStep || countdown);
  const last = open.filter((each, index) => index === 0 || each === advised);
  const others = problems.filter((each) => !last.includes(each));
  const more = open.length - last.length;
  return [
    ...section('Problems', problemLines(status, others, options), styles),
    ...rest,
    '',
    ...verdictLines(status, columns, styles),
    ...problemLines(status, last, options),
    ...(more > 0 ? [styles.dim(`  See above for ${counted(more, 'more problem')}.`)] : []),
  ]
    .slice(1)
    .flatMap(fold);
}

/** Returns the short form of the screen, which has one line for each service and summarizes the nodes. */
export function shortStatusScreen(status: StatusView, options: ScreenOptions, rows = Infinity): string[] {
  const { columns, styles } = options;
  const rest = [
    ...section('Services', serviceLines(status, columns, styles), styles),
    ...section('Nodes', nodesSummary(status, styles), styles),
  ];
  return withVerdict(status, options, rest, rows);
}

/** Returns the lines of the screen, without line endings. `rows` is the height of a terminal that scrolls. */
export function statusScreen(status: StatusView, options: ScreenOptions, rows = Infinity): string[] {
  const { columns, styles } = options;
  const hint = styles.dim(marked`  For each resource, run: [[nyxctl status --details]]`);
  const services = isSummarized(status, options)
    ? section('Services', [...serviceLines(status, columns, styles), hint], styles)
    : section('Resources', resourcesLines(status, options), styles);
  return withVerdict(status, options, [...services, ...clusterLines(status, options)], rows);
}

const clusterLines = (status: StatusView, options: ScreenOptions): string[] => [
  ...section('Failures', failureLines(status, options), options.styles),
  ...section('Nodes', nodesLines(status, options.columns, options.styles), options.styles),
  '',
  ...factLines(status, options),
];

/** The height is measured at 80 columns, so that the content does not depend on the terminal. */
function isSummarized(status: StatusView, { showsDetails, styles }: ScreenOptions): boolean {
  if (showsDetails) return false;
  if (status.resources.length > RESOURCES_SHOWN_MAX) return true;
  if (status.verdict.problems.length > 0) return false;
  const standard = { columns: 80, styles };
  const rest = [...section('Resources', resourcesLines(status, standard), styles), ...clusterLines(status, standard)];
  return heightOf(withVerdict(status, standard, rest, Infinity), standard.columns) > HEALTHY_LINES_MAX;
}
