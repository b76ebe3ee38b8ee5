/**
 * The location of the local configuration file, and the errors after which commands read it instead of asking the
 * manager.
 */

export const CONFIGURATION_FILE = '/etc/nyx/nyx.yaml';

/** Error codes that mean the manager did not respond. Read-only commands treat a busy manager like an absent one. */
export const MANAGER_SILENT: ReadonlySet<string> = new Set(['NYX_API_UNREACHABLE', 'NYX_API_TIMED_OUT']);
