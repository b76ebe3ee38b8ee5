/** Where this host's configuration is, and when it is read without the manager. */

export const CONFIGURATION_FILE = '/etc/nyx/nyx.yaml';

/** How it shows that the manager does not answer: for whoever only looks, a busy one is as good as none. */
export const MANAGER_SILENT: ReadonlySet<string> = new Set(['NYX_API_UNREACHABLE', 'NYX_API_TIMED_OUT']);
