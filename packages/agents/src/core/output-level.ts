/** Reads the severity of a line that an agent has printed with `ocf_log`, `ocf_exit_reason` or Python's `ocf.logger`. */
import type { AgentLogLine } from '../contract.ts';

/** An optional tag and timestamp, then the severity. A severity later in the line is only quoted by the message. */
const PREFIX =
  /^(?:\S+\[\d+\]:\s+)?(?:\S+ +\d+ [\d:]{8} +|\d{4}[-/][\d/_: -]+)?(crit(?:ical)?|fatal|err(?:or)?|ocf-exit-reason|warn(?:ing)?|notice|info|debug):(?!:) ?/i;

/** Returns the level of the line, `info` if it has none, and its text without the prefix. */
export function parseOutputLine(line: string): Pick<AgentLogLine, 'level' | 'message'> {
  const [prefix = '', word = 'info'] = PREFIX.exec(line) ?? [];
  const message = line.slice(prefix.length);
  if (/^warn/i.test(word)) return { level: 'warn', message };
  // Agents print debug lines only on request, so the manager's log level must not hide them.
  return { level: /^(notice|info|debug)/i.test(word) ? 'info' : 'error', message };
}
