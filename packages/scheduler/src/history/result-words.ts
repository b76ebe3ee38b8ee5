/** Describes the unexpected result of an operation to the operator. */
import { inEnglish, quoted, t, toEnglish, translated } from '@nyx/foundation';
import type { OperationRecord } from '../model/history.ts';
import { OCF } from './result-meaning.ts';

const STATUS_WORDS: Readonly<Record<string, () => string>> = {
  'timed-out': () => t`timed out`,
  cancelled: () => t`cancelled`,
  'not-installed': () => t`the agent is not installed`,
};

/**
 * Describes the unexpected result of an operation, including the agent's exit reason:
 * `exit code 1, “the port is in use”`.
 */
export function resultWords({
  status,
  exitCode,
  expectedExitCode,
  exitReason,
}: Pick<OperationRecord, 'status' | 'exitCode' | 'expectedExitCode' | 'exitReason'>): string {
  const how = (): string => STATUS_WORDS[status]?.() ?? exitCodeWords(exitCode, expectedExitCode);
  // If the agent gave no reason, the exit reason already starts with the meaning of the exit code. Do not repeat it.
  if (exitReason && toEnglish(exitReason).startsWith(inEnglish(how))) return translated(exitReason);
  // Only an agent that has exited by itself has given the reason.
  return exitReason ? t`${how()}, ${status === 'done' ? quoted(exitReason) : exitReason}` : how();
}

/** Describes an exit code. A monitor also fails if it finds a healthy resource in the wrong role. */
function exitCodeWords(exitCode: number, expected: number): string {
  if (exitCode === OCF.notRunning) return t`not running`;
  if (exitCode === expected || (exitCode !== OCF.ok && exitCode !== OCF.promoted)) return t`exit code ${exitCode}`;
  if (expected === OCF.notRunning) return t`running but should be stopped`;
  return exitCode === OCF.ok ? t`not promoted` : t`promoted but should not be`;
}
