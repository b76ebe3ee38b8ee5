/**
 * Validates the bootstrap configuration file with the same rules as `nyxctl config apply`, including the checks against
 * the agents installed on this host.
 */

import { agentsNamed, type KnownAgents, readNewConfiguration } from '@nyx/config';
import { MANAGER_GROUP } from '@nyx/crm';
import { hostFiles } from '@nyx/doctor/host-files';
import { thisHost } from '@nyx/doctor/this-host';
import type { RingClient } from '@nyx/membership/client';
import type { DaemonOptions } from './command-line.ts';
import {
  isBootstrapped,
  type LocalConfiguration,
  timingProblem,
  unusableConfiguration,
} from './local-configuration.ts';

/**
 * Throws `NYX_HOST_CONFIGURATION_UNUSABLE` if the file is invalid and could become the cluster's first configuration.
 * The check is skipped if this node has stored state or other managers are running, because the node then uses the
 * cluster's configuration.
 */
export async function checkBootstrapFile(
  { configurationFile: path, stateDirectory }: Pick<DaemonOptions, 'configurationFile' | 'stateDirectory'>,
  { document }: Pick<LocalConfiguration, 'document'>,
  ring: Pick<RingClient, 'status'>,
  agentsOf: (names: readonly string[]) => Promise<KnownAgents>,
): Promise<void> {
  if (isBootstrapped(stateDirectory)) return;
  const { groups } = await ring.status();
  if (groups.some(({ group, members }) => group === MANAGER_GROUP && members.length > 0)) return;
  const agents = await agentsOf(agentsNamed(document));
  const surroundings = { host: thisHost(), files: hostFiles, checkTiming: timingProblem, agents };
  const read = readNewConfiguration(document, path, surroundings);
  if (!read.ok) throw unusableConfiguration(path, read.errors);
}
