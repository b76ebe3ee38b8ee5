/** Gives `nyxctl backup` on any node the saved part of the state, and the private files of every host. */
import type { ClusterConfiguration } from '@nyx/config';
import type { RunningManager } from '@nyx/crm';
import { drbdPathsOf } from '@nyx/doctor';
import { errorMessage, type Log } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { type HostDirectories, readHostFiles, SealedSurvey } from '@nyx/secrets';

const ANSWER_LIMIT_MS = 20_000;

interface BackupSources {
  readonly ring: RingClient;
  readonly manager: Pick<RunningManager, 'savedCluster'>;
  readonly configuration: () => ClusterConfiguration;
  readonly directories: HostDirectories;
  readonly log: Log;
}

/**
 * Starts answering, and returns the function that collects the parts of a backup. Like the secrets, the files are encrypted for
 * the node that has asked, and a removed node gets none. A host that cannot read its files answers with the reason instead.
 */
export async function shareBackup({ ring, manager, configuration, directories, log }: BackupSources) {
  const ownFiles = async () => readHostFiles(directories, await drbdPathsOf(configuration()));
  const survey = new SealedSurvey(await ring.join('nyx.backup'), {
    command: 'backup',
    nodes: () => configuration().nodes,
    respond: () => ownFiles().catch(errorMessage),
    log,
  });
  return async () => {
    const hosts = await survey.ask(undefined, ANSWER_LIMIT_MS);
    return { state: manager.savedCluster(), hosts: Object.fromEntries(hosts) };
  };
}
