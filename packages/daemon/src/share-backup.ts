/** Gives `nyxctl backup` on any node the saved part of the state, and the private files of every host. */
import type { ClusterConfiguration } from '@nyx/config';
import type { RunningManager } from '@nyx/crm';
import { drbdPathsOf } from '@nyx/doctor';
import { errorMessage, type Log } from '@nyx/foundation';
import { generateEnvelopeKeys, openKey, sealKey } from '@nyx/foundation/envelope';
import type { RingClient } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { type HostDirectories, readHostFiles } from '@nyx/secrets';
import { Type } from 'typebox';

const ANSWER_LIMIT_MS = 20_000;
const ENVELOPE_CONTEXT = 'backup';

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
  const survey = new GroupSurvey(await ring.join('nyx.backup'), {
    command: 'backup',
    question: Type.Object({ publicKey: Type.String() }),
    answer: Type.Object({ publicKey: Type.String(), sealed: Type.String() }),
    async respond({ publicKey }, node) {
      const isConfigured = configuration().nodes.some(({ id }) => id === node);
      const text = JSON.stringify(isConfigured ? await ownFiles().catch(errorMessage) : null);
      const keys = generateEnvelopeKeys();
      return { publicKey: keys.publicKey, sealed: sealKey(Buffer.from(text), keys, publicKey, ENVELOPE_CONTEXT) };
    },
    log,
  });
  return async () => {
    const keys = generateEnvelopeKeys();
    const answers = await survey.ask({ publicKey: keys.publicKey }, ANSWER_LIMIT_MS);
    const hosts = configuration().nodes.flatMap(({ id, name }): [string, unknown][] => {
      const answer = answers.get(id);
      if (!answer) return [];
      return [
        [name, JSON.parse(Buffer.from(openKey(answer.sealed, keys, answer.publicKey, ENVELOPE_CONTEXT)).toString())],
      ];
    });
    return { state: manager.savedCluster(), hosts: Object.fromEntries(hosts) };
  };
}
