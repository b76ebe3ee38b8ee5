/** The output of `witness status`, which the other `witness` commands also end with. */
import { isSoftdog, type StatusView } from '@nyx/contract';
import { describeDuration, listed, printable } from '@nyx/foundation';
import type { Terminal } from '../terminal.ts';
import { labeledLines } from './table.ts';

type Witness = NonNullable<StatusView['witness']>;

function watchdogWords({ watchdog, takeoverMs }: Witness['nodes'][number]): string {
  if (watchdog === null) return 'no watchdog';
  if (watchdog.error !== null) return `watchdog cannot be armed: ${watchdog.error}`;
  if (!watchdog.armed) return 'watchdog not armed';
  const armed = `watchdog armed (${watchdog.driver}, ${describeDuration(watchdog.timeoutMs ?? 0)}, ${watchdog.tested ? 'tested' : 'never tested'})`;
  return takeoverMs === null ? armed : `${armed}; counts as fenced after ${describeDuration(takeoverMs)}`;
}

/** This is not a warning of the cluster status: many hosts have no other watchdog, and a permanent warning would hide new ones. */
function softdogRows(nodes: Witness['nodes']): string[][] {
  const names = nodes.filter(({ watchdog }) => isSoftdog(watchdog?.driver ?? null)).map(({ name }) => name);
  const text = `The watchdog of ${listed(names)} is softdog, which cannot reset a host whose kernel has stopped. Prefer a hardware watchdog.`;
  return names.length === 0 ? [] : [['Warning', text]];
}

export function witnessScreen(witness: Witness, { columns }: Terminal): readonly string[] {
  const { url, backend, state, reason, recorded, generation, castingVote, nodes } = witness;
  const rows = [
    ['Witness', `${url} (${backend})`],
    ['State', `${state}: ${reason}`],
    [
      'Record',
      recorded.length === 0
        ? 'will be written when the witness is next used'
        : `${listed(recorded)}, generation ${generation}`,
    ],
    ...(castingVote === null ? [] : [['Casting vote', castingVote]]),
    ...nodes.flatMap((node) => [
      [node.name, watchdogWords(node)],
      ...(node.problem && !reason.includes(node.problem) ? [['', node.problem]] : []),
    ]),
    ...softdogRows(nodes),
  ];
  return labeledLines(
    rows.map(([label = '', text = '']) => [label, printable(text)]),
    columns,
  );
}
