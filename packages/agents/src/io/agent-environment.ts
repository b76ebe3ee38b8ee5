/** The base environment of every agent process, for all agent classes. */

const SYSTEM_DIRECTORIES = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
// Agents inherit only these variables from the manager. In particular they must not get the manager's notification
// socket, which would let them send messages to systemd on its behalf.
const INHERITED = [
  'LANG',
  'TZ',
  'HA_LOGFACILITY',
  'HA_LOGFILE',
  'HA_DEBUGLOG',
  'HA_debug',
  'OCF_TRACE_RA',
  'OCF_TRACE_FILE',
];

/**
 * The location of the Pacemaker-compatible programs (such as `crm_attribute`) that agents call to talk to the cluster.
 */
export interface ClusterPrograms {
  readonly directory: string;
  /** The manager's socket, to which these programs connect. */
  readonly socket: string;
}

/**
 * Returns the variables for the Pacemaker-compatible programs. Some agents find them through `HA_SBIN_DIR`, others
 * through `PATH`.
 */
export const programVariables = ({ directory, socket }: ClusterPrograms): Readonly<Record<string, string>> => ({
  HA_SBIN_DIR: directory,
  NYX_PROGRAM_SOCKET: socket,
});

/**
 * Returns `PATH` (including the system directories), `HOME`, the agents' logging variables and `additions`. Nyx's
 * Pacemaker-compatible programs come first in `PATH`, because Pacemaker's own may be installed in `/usr/sbin`.
 */
export function agentBaseEnvironment(additions: Readonly<Record<string, string>>): Record<string, string> {
  const searched = `${additions.HA_SBIN_DIR ?? ''}:${process.env.PATH ?? ''}`;
  const path = searched.split(':').filter((directory) => directory.startsWith('/'));
  const base: Record<string, string> = {
    HOME: process.env.HOME ?? '/root',
    PATH: [...new Set([...path, ...SYSTEM_DIRECTORIES])].join(':'),
  };
  for (const name of INHERITED) {
    const value = process.env[name];
    if (value !== undefined) base[name] = value;
  }
  return { ...base, ...additions };
}

/**
 * Returns the variables that make the agent with this first line log to stderr. The shell library of resource-agents does
 * that by default, but its Python library discards all messages unless it is given a destination. PAF's Perl library
 * prints dozens of debug lines in each monitor unless `HA_debug` is 0.
 */
export const loggingVariables = (firstLine: string): Readonly<Record<string, string>> =>
  /^#!.*python/.test(firstLine) ? { HA_LOGFILE: '/dev/stderr' } : { HA_debug: '0' };
