/** The output of `witness status`, which the other `witness` commands also end with. */
import { isSoftdog, type StatusView } from '@nyx/contract';
import { describeDuration, listed, printable, printableMessage } from '@nyx/foundation';
import type { Terminal } from '../terminal/terminal.ts';
import { labeledLines } from './table.ts';

type Witness = NonNullable<StatusView['witness']>;

/** The state of a node's watchdog, in the same words for `status` and `witness status`. */
export function watchdogText({ watchdog, takeoverMs }: Witness['nodes'][number]): string {
  if (!watchdog?.armed) return 'not armed';
  const takeover = takeoverMs === null ? '' : `, takeover after ${describeDuration(takeoverMs)}`;
  return `armed (${printable(watchdog.driver ?? '')}${takeover})`;
}

function watchdogDetails(node: Witness['nodes'][number]): string {
  const { watchdog } = node;
  if (watchdog === null) return 'no watchdog';
  if (watchdog.error !== null) return `watchdog cannot be armed: ${watchdog.error}`;
  const details = `, timeout ${describeDuration(watchdog.timeoutMs ?? 0)}, ${watchdog.tested ? 'tested' : 'never tested'}`;
  return `watchdog ${watchdogText(node)}${watchdog.armed ? details : ''}`;
}

/** This is not a warning of the cluster status: many hosts have no other watchdog, and a permanent warning would hide new ones. */
function softdogRows(nodes: Witness['nodes']): string[][] {
  const names = nodes.filter(({ watchdog }) => isSoftdog(watchdog?.driver ?? null)).map(({ name }) => name);
  const text = `The watchdog of ${listed(names)} is softdog, which cannot reset a host whose kernel has stopped. Prefer a hardware watchdog.`;
  return names.length === 0 ? [] : [['Warning', text]];
}

export function witnessScreen(witness: Witness, { columns }: Terminal): readonly string[] {
  const { url, backend, state, reason, castingVote, nodes } = witness;
  const rows = [
    ['Witness', `${url} (${backend})`],
    ['State', `${state}: ${reason}`],
    ...(castingVote === null || state === 'alone' ? [] : [['Casting vote', castingVote]]),
    ...nodes.flatMap((node) => [
      [node.name, watchdogDetails(node)],
      ...(node.problem && !reason.includes(node.problem) ? [['', node.problem]] : []),
    ]),
    ...softdogRows(nodes),
  ];
  return labeledLines(
    rows.map(([label = '', text = '']) => [label, printableMessage(text)]),
    columns,
  );
}
