/**
 * Maps the exit codes of LSB init scripts to OCF exit codes.
 *
 * Follows "Init Script Actions" in the Linux Standard Base 5.0: `status` has its own codes, and the other actions use
 * the same codes as OCF.
 */
import type { OperationAction } from '../contract.ts';
import { OCF_EXIT } from './ocf-exit-code.ts';

const STATUS = { running: 0, deadWithPidFile: 1, deadWithLockFile: 2, notRunning: 3 } as const;

export function lsbExitCode(action: OperationAction, exitCode: number): number {
  if (action !== 'monitor') {
    // Some scripts exit with "not running" when the service is already stopped, which is a successful stop.
    return action === 'stop' && exitCode === OCF_EXIT.notRunning ? OCF_EXIT.success : exitCode;
  }
  switch (exitCode) {
    case STATUS.running:
      return OCF_EXIT.success;
    case STATUS.deadWithPidFile:
    case STATUS.deadWithLockFile:
    case STATUS.notRunning:
      return OCF_EXIT.notRunning;
    default:
      return OCF_EXIT.genericError;
  }
}
