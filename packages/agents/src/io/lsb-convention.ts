/**
 * Calls init scripts as specified by the Linux Standard Base 5.0. They take no parameters.
 *
 * Debian's init scripts redirect to systemd unless `SYSTEMCTL_SKIP_REDIRECT` is set. `lsb-class.ts` decides when to
 * use systemd, and needs the script's own answer.
 */
import type { OperationAction } from '../contract.ts';
import { lsbExitCode } from '../core/lsb-exit-code.ts';
import { findInitScript } from './agent-files.ts';
import type { ProgramConvention } from './program-class.ts';

const ARGUMENTS: Readonly<Partial<Record<OperationAction, string>>> = {
  start: 'start',
  stop: 'stop',
  monitor: 'status',
};

/**
 * If their unit is masked, Debian's init scripts exit with 0 at once, which for `status` means "running". With these
 * variables, `systemctl` does not answer them.
 */
export const HIDING_MASKS = { SYSTEMD_OFFLINE: 'true' };

export const lsbConvention = (directory: string): ProgramConvention => ({
  find: (agent) => findInitScript(directory, agent.slice(agent.indexOf(':') + 1)),
  argument: ({ action }) => ARGUMENTS[action] ?? null,
  environment: (_, __, base) => ({ ...base, SYSTEMCTL_SKIP_REDIRECT: 'true' }),
  exitCode: ({ action }, exitCode) => lsbExitCode(action, exitCode),
});
