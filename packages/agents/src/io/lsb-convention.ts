/**
 * Resource agents of class `lsb`: init scripts as specified by the Linux Standard Base 5.0. They take no parameters.
 *
 * Debian's init scripts redirect to systemd unless `SYSTEMCTL_SKIP_REDIRECT` is set. The service would then run outside
 * the resource's cgroup, and systemd would stop it at shutdown without the cluster knowing.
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

export const lsbConvention = (directory: string): ProgramConvention => ({
  find: (agent) => findInitScript(directory, agent.slice(agent.indexOf(':') + 1)),
  argument: ({ action }) => ARGUMENTS[action] ?? null,
  environment: (_, __, base) => ({ ...base, SYSTEMCTL_SKIP_REDIRECT: 'true' }),
  exitCode: ({ action }, exitCode) => lsbExitCode(action, exitCode),
});
