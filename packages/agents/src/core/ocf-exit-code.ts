/** The exit codes of OCF resource agents, named as in the OCF resource agent API 1.1. */
import { t } from '@nyx/foundation';
export const OCF_EXIT = {
  success: 0,
  genericError: 1,
  invalidArguments: 2,
  unimplemented: 3,
  insufficientPrivileges: 4,
  notInstalled: 5,
  notConfigured: 6,
  notRunning: 7,
  runningPromoted: 8,
  failedPromoted: 9,
  degraded: 190,
  degradedPromoted: 191,
} as const;

const MEANINGS: Readonly<Record<number, () => string>> = {
  [OCF_EXIT.success]: () => t`ok`,
  [OCF_EXIT.genericError]: () => t`error`,
  [OCF_EXIT.invalidArguments]: () => t`invalid parameter`,
  [OCF_EXIT.unimplemented]: () => t`unimplemented action`,
  [OCF_EXIT.insufficientPrivileges]: () => t`insufficient privileges`,
  [OCF_EXIT.notInstalled]: () => t`not installed`,
  [OCF_EXIT.notConfigured]: () => t`not configured`,
  [OCF_EXIT.notRunning]: () => t`not running`,
  [OCF_EXIT.runningPromoted]: () => t`promoted`,
  [OCF_EXIT.failedPromoted]: () => t`promoted (failed)`,
  [OCF_EXIT.degraded]: () => t`degraded`,
  [OCF_EXIT.degradedPromoted]: () => t`promoted (degraded)`,
};

/** Returns a human-readable description of an OCF exit code. */
export const describeOcfExit = (exitCode: number): string => MEANINGS[exitCode]?.() ?? t`exit code ${exitCode}`;
