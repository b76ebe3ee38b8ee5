/**
 * Formats the status screen: the verdict and its problems, and then the details. The details do not repeat what a
 * problem says.
 */

import { describeOcfExit } from '@nyx/agents/contract';
import type { StatusView } from '@nyx/contract';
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

function verdictWithProblems(status: StatusView, options: ScreenOptions): string[] {
  const { columns, styles, showsDetails } = options;
  const { problems } = status.verdict;
  const lines = problems.flatMap((each) => healthProblemLines(each, status.at, options));
  if (!showsDetails && problems.some(({ details }) => details)) lines.push(detailsHint(options));
  return [...verdictLines(status, columns, styles), ...section('Problems', lines, styles)];
}

/** Returns the short form of the screen, which has one line for each service and summarizes the nodes. */
export function shortStatusScreen(status: StatusView, options: ScreenOptions): string[] {
  const { columns, styles } = options;
  return [
    ...verdictWithProblems(status, options),
    ...section('Services', serviceLines(status, columns, styles), styles),
    ...section('Nodes', nodesSummary(status, styles), styles),
  ].flatMap((line) => foldLine(line, columns));
}

/** Returns the lines of the screen, without line endings. If they do not fit in `rows`, the resources come first. */
export function statusScreen(status: StatusView, options: ScreenOptions, rows = Number.POSITIVE_INFINITY): string[] {
  const { columns, styles } = options;
  const fold = (line: string): string[] => foldLine(line, columns);
  const head = verdictWithProblems(status, options).flatMap(fold);
  const cluster = [
    '',
    ...factLines(status, options),
    ...section('Nodes', nodesLines(status, columns, styles), styles),
  ].flatMap(fold);
  const isSummarized = !options.showsDetails && status.resources.length > RESOURCES_SHOWN_MAX;
  const services = [
    ...(isSummarized
      ? section('Services', [...serviceLines(status, columns, styles), detailsHint(options)], styles)
      : section('Resources', resourcesLines(status, options), styles)),
    ...section('Failures', failureLines(status, options), styles),
  ].flatMap(fold);
  const fits = heightOf([...head, ...cluster, ...services], columns) <= rows;
  return [...head, ...(fits ? [...cluster, ...services] : [...services, ...cluster])];
}

/**
 * Returns the lines of a screen whose top scrolls out of view. They end with the headline, the worst problem and the first
 * advice. That advice appears only there, so that a command is not offered twice.
 */
export function withFooter(
  status: StatusView,
  options: ScreenOptions,
  screen: (status: StatusView) => string[],
): string[] {
  const { columns, styles } = options;
  const { verdict } = status;
  const open = verdict.problems.filter(({ acknowledgment }) => acknowledgment === null);
  const advised = open.find(({ nextStep, countdown }) => nextStep || countdown);
  const shown = open.filter((each, index) => index === 0 || each === advised);
  const others = open.length - shown.length;
  const problems = verdict.problems.map((each) =>
    each === advised ? { ...each, nextStep: null, countdown: null } : each,
  );
  return [
    ...screen({ ...status, verdict: { ...verdict, problems } }),
    '',
    ...verdictLines(status, columns, styles).slice(0, 1),
    ...shown.flatMap((each) => healthProblemLines(each, status.at, options)),
    ...(others > 0 ? [styles.dim(`  See above for ${counted(others, 'more problem')}.`)] : []),
  ];
}
