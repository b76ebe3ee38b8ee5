/**
 * Formats the output of `recover` without `--confirm`. The evidence comes first, then the risk, and the command last,
 * so that the operator sees both before copying the command.
 */
import type { Recovery, UnconfirmedNode } from '@nyx/contract';
import { listedInFull, marked, printable, printableMessage } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { labeledLines } from './table.ts';
import { momentNear, wrapText } from './text.ts';

export interface RecoveryScreenOptions {
  readonly columns: number;
  readonly styles: Styles;
}

/** Formats label and text pairs, wrapping each text to the right of its label. */
function facts(entries: readonly (readonly [label: string, text: string])[], columns: number): string[] {
  const rows = entries.map(([label, text]) => [`  ${label}`, printableMessage(text)] as const);
  return labeledLines(rows, columns);
}

function nodeLines(node: UnconfirmedNode, now: string, { columns, styles }: RecoveryScreenOptions): string[] {
  const { name, how, at, addresses, answers, mayRun } = node;
  const silent = addresses.length === 0 ? 'no' : `no (tried ${listedInFull(addresses)})`;
  const lines = facts(
    [
      ['last state', at === null ? how : `${momentNear(at, now)}  ${how}`],
      ['responding', answers === null ? silent : `YES: ${answers}`],
      ['may be running', mayRun.length === 0 ? 'nothing' : listedInFull(mayRun)],
    ],
    columns,
  );
  return ['', styles.bold(name), ...lines];
}

function diskLines({ disks, at }: Recovery, { columns, styles }: RecoveryScreenOptions): string[] {
  const entries = disks.map(({ node, version, decidedWith, lastEventAt }): readonly [string, string] => {
    const others = decidedWith.filter((name) => name !== node);
    const events = lastEventAt === null ? 'no events' : `events until ${momentNear(lastEventAt, at)}`;
    const state =
      others.length === 0
        ? `configuration version ${version}, ${events}, last ran the cluster alone`
        : `configuration version ${version}, ${events}, last ran the cluster with ${listedInFull(others)}`;
    return [node, state];
  });
  return entries.length === 0
    ? []
    : ['', styles.bold('State stored on the reachable nodes'), ...facts(entries, columns)];
}

function lastRanLines({ lastRan }: Recovery, { columns, styles }: RecoveryScreenOptions): string[] {
  const nodes = [...new Set(lastRan.map(({ node }) => node))];
  const entries = nodes.map((name): readonly [string, string] => {
    const resources = lastRan.filter(({ node }) => node === name).map(({ resource }) => resource);
    return [name, listedInFull(resources)];
  });
  return entries.length === 0 ? [] : ['', styles.bold('Last known resource locations'), ...facts(entries, columns)];
}

function endLines(recovery: Recovery, program: string, { columns, styles }: RecoveryScreenOptions): string[] {
  const { absent, risk } = recovery;
  const answering = absent.filter((node) => node.answers !== null).map((node) => node.name);
  const names = absent.map((node) => node.name);
  const [isAre, itThem] = names.length === 1 ? ['is', 'it'] : ['are', 'them'];
  if (answering.length > 0) {
    const text = `${listedInFull(answering)} ${answering.length === 1 ? 'is' : 'are'} still powered on, or responded too recently to count as lost. Either bring nyxd and the cluster network back up there, or power off the host. Then run this command again.`;
    return ['', ...wrapText(text, columns).map(styles.bad)];
  }
  return [
    '',
    ...(risk === null ? [] : wrapText(printableMessage(risk), columns).map(styles.warn)),
    '',
    ...wrapText(
      `Verify that ${listedInFull(names)} ${isAre} powered off. Only then, continue without ${itThem}:`,
      columns,
    ),
    marked`  [[${program} recover --confirm=${names.join(',')}]]`,
  ];
}

/**
 * Returns the lines of the screen, without line endings. `program` is the `nyxctl` invocation to use in the suggested
 * command.
 */
export function recoveryLines(recovery: Recovery, program: string, options: RecoveryScreenOptions): string[] {
  const { seenBy, at, blockedBy, absent } = recovery;
  const { columns, styles } = options;
  const head = blockedBy === null ? `${seenBy} is not waiting for any absent node.` : printable(blockedBy);
  if (absent.length === 0) return [...wrapText(head, columns), styles.dim(marked`Next: [[${program} status]]`)];
  return [
    ...wrapText(head, columns),
    ...absent.flatMap((node) => nodeLines(node, at, options)),
    ...lastRanLines(recovery, options),
    ...diskLines(recovery, options),
    ...endLines(recovery, program, options),
  ];
}
