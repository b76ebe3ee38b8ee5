/**
 * Formats the status screen. It starts with a one-line verdict. Healthy items take one line each; problems get more
 * lines for their cause and fix.
 */

import { describeOcfExit } from '@nyx/agents/contract';
import type { FailureStatus, StatusView, Warning } from '@nyx/crm/contract';
import { printable } from '@nyx/foundation';
import type { Styles } from '../terminal.ts';
import { factLines } from './facts.ts';
import { nodesLines } from './node-lines.ts';
import { resourcesLines } from './resource-lines.ts';
import { foldLine, hangingText, momentNear, timeOfDay } from './text.ts';
import { clusterVerdict } from './verdict.ts';

export interface ScreenOptions {
  readonly columns: number;
  readonly styles: Styles;
}

function headLine(status: StatusView, { columns, styles }: ScreenOptions): string {
  const { level, text } = clusterVerdict(status);
  const mark = { good: '●', warn: '▲', bad: '✗' }[level];
  const left = `${mark} ${status.cluster}: ${text}`;
  const right = `${status.seenBy}, ${timeOfDay(status.at)}`;
  const room = columns - left.length - right.length;
  const painted = `${styles[level](mark)} ${styles.bold(`${status.cluster}:`)} ${styles[level](text)}`;
  return room < 2 ? painted : `${painted}${' '.repeat(room)}${styles.dim(right)}`;
}

const section = (title: string, lines: readonly string[], styles: Styles): string[] =>
  lines.length === 0 ? [] : ['', styles.bold(title), ...lines];

/**
 * Formats the exit code with its meaning, and the failure reason, without repeating either. Exit codes 0 and 1 are too
 * generic to explain.
 */
function failureWords(exitCode: number | null, reason: string): { readonly exit: string; readonly rest: string } {
  if (exitCode === null) return { exit: '', rest: reason };
  const [code, meaning] = [`exit code ${exitCode}`, describeOcfExit(exitCode)];
  if (exitCode > 1 && !meaning.includes(code) && !reason.includes(meaning))
    return { exit: `, ${code} (${meaning})`, rest: reason.replace(new RegExp(`^${code}(?:, |$)`), '') };
  return { exit: reason.startsWith(code) ? '' : `, ${code}`, rest: reason };
}

function failureLines(failures: readonly FailureStatus[], now: string, { columns, styles }: ScreenOptions): string[] {
  if (failures.length === 0) return [];
  const lines = failures.flatMap(({ resource, node, operation, exitCode, reason, at }) => {
    const { exit, rest } = failureWords(exitCode, reason);
    return [
      `  ${styles.bad('✗')} ${resource}  ${operation} on ${node} at ${momentNear(at, now)}${exit}`,
      ...(rest === '' ? [] : hangingText('      ', printable(rest), columns).map(styles.dim)),
    ];
  });
  const [first] = failures;
  const only = failures.every((failure) => failure.resource === first?.resource) ? ` ${first?.resource}` : '';
  const last = failures.reduce((latest, failure) => (failure.at > latest.at ? failure : latest));
  return [
    ...lines,
    `    → see the log: nyxctl logs ${last.resource.replace(/:\d+$/, '')} --node ${last.node}`,
    `    → after fixing the cause: nyxctl cleanup${only}`,
  ];
}

const warningLines = (warnings: readonly Warning[], { columns, styles }: ScreenOptions): string[] =>
  warnings.flatMap(({ code, message, remedy }) => {
    const [first = '', ...rest] = hangingText('    ', `${printable(message)} (${code})`, columns);
    return [`  ${styles.warn('▲')}${first.slice(3)}`, ...rest, ...hangingText('    → ', printable(remedy), columns)];
  });

/**
 * Returns the lines of the screen, without line endings. If they do not fit in `rows`, the resources, failures and
 * warnings come first.
 */
export function statusScreen(status: StatusView, options: ScreenOptions, rows = Number.POSITIVE_INFINITY): string[] {
  const { columns, styles } = options;
  const fold = (line: string): string[] => foldLine(line, columns);
  const head = fold(headLine(status, options));
  const cluster = [
    '',
    ...factLines(status, columns, styles),
    ...section('Nodes', nodesLines(status, columns, styles), styles),
  ].flatMap(fold);
  const services = [
    ...section('Resources', resourcesLines(status, columns, styles), styles),
    ...section('Failures', failureLines(status.failures, status.at, options), styles),
    ...section('Warnings', warningLines(status.warnings, options), styles),
  ].flatMap(fold);
  const fits = head.length + cluster.length + services.length <= rows;
  return [...head, ...(fits ? [...cluster, ...services] : [...services, ...cluster])];
}
