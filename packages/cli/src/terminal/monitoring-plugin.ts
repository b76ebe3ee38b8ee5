/** The output and the exit codes of `status --check`, as Nagios and Icinga define them for plugins. */
import type { HealthSeverity } from '@nyx/contract';
import { printable } from '@nyx/foundation';
import type { ExitCode } from '../exit-code.ts';
import type { Terminal } from './terminal.ts';

export const CHECK_EXIT: Readonly<Record<HealthSeverity, ExitCode>> = { ok: 0, warning: 1, critical: 2, unknown: 3 };

/** Prints the result as one line and returns its exit code. Removes `|`, which would start the performance data. */
export function reportCheck(terminal: Terminal, severity: HealthSeverity, text: string): ExitCode {
  terminal.printVerbatim(`NYX ${severity.toUpperCase()} - ${printable(text.replaceAll(/[\s|]+/g, ' '))}`);
  return CHECK_EXIT[severity];
}
