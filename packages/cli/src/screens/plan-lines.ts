/** Formats the plan for a proposed configuration, so that the operator can decide whether to apply it. */
import type { ConfigurationPlan } from '@nyx/contract';
import { printable, printableMessage } from '@nyx/foundation';
import type { Terminal } from '../terminal/terminal.ts';
import { counted, hangingText } from './text.ts';

/**
 * Returns one line for each service, and with `showsActions` one for each resource. The lines that interrupt something
 * are marked.
 */
export function consequenceLines(
  { changes, blocked, uncertainty }: NonNullable<ConfigurationPlan['consequences']>,
  { styles, columns }: Pick<Terminal, 'styles' | 'columns'>,
  showsActions: boolean,
): readonly string[] {
  const interruptions = changes.filter(({ interrupts }) => interrupts).length;
  return [
    ...(changes.length === 0 ? [] : [styles.bold('Planned actions')]),
    ...changes.flatMap(({ sentence, interrupts, actions }) => [
      ...hangingText(interrupts ? `  ${styles.warn('●')} ` : '  ○ ', printableMessage(sentence), columns),
      ...((showsActions && actions) || []).flatMap((action) => hangingText('    ↳ ', printable(action), columns)),
    ]),
    ...blocked.flatMap(({ resource, sentence }) =>
      hangingText(`  ${styles.bad('✗')} `, printable(`${resource} would be blocked: ${sentence}`), columns),
    ),
    ...(uncertainty ? hangingText('', printableMessage(uncertainty), columns).map(styles.warn) : []),
    interruptions === 0
      ? 'No running resource is interrupted.'
      : `${counted(interruptions, 'action')} (marked ●) would interrupt a running resource.`,
  ];
}
