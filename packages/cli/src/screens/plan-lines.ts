/** Formats the plan for a proposed configuration, so that the operator can decide whether to apply it. */
import type { ConfigurationPlan } from '@nyx/contract';
import { printable } from '@nyx/foundation';
import type { Terminal } from '../terminal.ts';
import { counted, hangingText } from './text.ts';

/** Returns the planned actions. Actions that interrupt a service are marked, and counted in the last line. */
export function consequenceLines(
  { changes, blocked }: NonNullable<ConfigurationPlan['consequences']>,
  { styles, columns }: Pick<Terminal, 'styles' | 'columns'>,
): readonly string[] {
  const interruptions = changes.filter(({ interrupts }) => interrupts).length;
  return [
    ...(changes.length === 0 ? [] : [styles.bold('Planned actions')]),
    ...changes.flatMap(({ sentence, interrupts }) =>
      hangingText(interrupts ? `  ${styles.warn('●')} ` : '  ○ ', printable(sentence), columns),
    ),
    ...blocked.flatMap(({ resource, sentence }) =>
      hangingText(`  ${styles.bad('✗')} `, printable(`${resource} would be blocked: ${sentence}`), columns),
    ),
    interruptions === 0
      ? 'No running resource is interrupted.'
      : `${counted(interruptions, 'action')} (marked ●) would interrupt a running resource.`,
  ];
}
