/** The host checks with which `join` and `restore` begin. */
import { NyxError, printableMessage } from '@nyx/foundation';
import type { GivenOptions, OptionDescriptions } from '../command.ts';
import { preflightOnHost } from './host-inspection.ts';
import { CONFIGURATION_FILE } from './node-files.ts';

export const PREFLIGHT_OPTIONS: OptionDescriptions = {
  'skip-checks': { help: 'Proceed without checking this host' },
};

export const PREFLIGHT_DETAILS =
  'Before it changes anything, the command checks this host for missing software and addresses, ports that are in use, ' +
  'and managed services that are enabled at boot or already running.';

/**
 * Throws `NYX_CLI_HOST_NOT_READY` with every finding that keeps this host from being a node of `document`.
 * `pendingPaths` are the key and secrets that the command will install.
 */
export async function requireReadyHost(
  options: GivenOptions,
  document: string,
  pendingPaths: readonly string[],
): Promise<void> {
  if (options.has('skip-checks')) return;
  const findings = await preflightOnHost(document, CONFIGURATION_FILE, pendingPaths);
  if (findings.length === 0) return;
  const lines = [
    'This host is not ready to be a cluster node.',
    ...findings.flatMap(({ message, remedy }) => [`- ${printableMessage(message)}`, `  ${printableMessage(remedy)}`]),
    'Fix the host and repeat the command. If you have verified that no finding applies, add --skip-checks.',
  ];
  throw new NyxError('NYX_CLI_HOST_NOT_READY', lines.join('\n'), { data: { kinds: findings.map(({ kind }) => kind) } });
}
