/**
 * Holds the file that is to found the cluster to the same rules as `nyxctl config apply`: what the agents of the host that
 * brings it in refuse, founds no cluster either.
 */
import { hostname } from 'node:os';
import { MANAGER_GROUP } from '@nyx/crm';
import { agentsNamed, type KnownAgents, readNewConfiguration } from '@nyx/crm/configuration';
import { hostFiles } from '@nyx/doctor/host-files';
import type { RingClient } from '@nyx/membership/client';
import type { DaemonOptions } from './command-line.ts';
import { isFounded, type LocalConfiguration, timingProblem, unusableConfiguration } from './local-configuration.ts';

/**
 * Throws `NYX_HOST_CONFIGURATION_UNUSABLE` for a mistake, where the file may become the first configuration. A node without
 * a state of its own that finds other managers takes theirs over, whatever its file says of resources.
 */
export async function checkFoundingFile(
  { configurationFile: path, stateDirectory }: Pick<DaemonOptions, 'configurationFile' | 'stateDirectory'>,
  { document }: Pick<LocalConfiguration, 'document'>,
  ring: Pick<RingClient, 'status'>,
  agentsOf: (names: readonly string[]) => Promise<KnownAgents>,
): Promise<void> {
  if (isFounded(stateDirectory)) return;
  const { groups } = await ring.status();
  if (groups.some(({ group, members }) => group === MANAGER_GROUP && members.length > 0)) return;
  const agents = await agentsOf(agentsNamed(document));
  const surroundings = { hostName: hostname(), files: hostFiles, checkTiming: timingProblem, agents };
  const read = readNewConfiguration(document, path, surroundings);
  if (!read.ok) throw unusableConfiguration(path, read.errors);
}
