/** Carries out `use-local-data`, the only command that forces a DRBD disk (decision 0125). */

import { type ClusterConfiguration, replicatedDisks } from '@nyx/config';
import type { ClusterCommand, CommandAcceptance, UnconfirmedNode } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { NetworkEvidencePort, ReplicationPort } from '../ports.ts';
import { localDiskRefusal } from '../replicated/apply/commands/local-data.ts';
import type { CommandOf } from '../replicated/apply/context.ts';
import { refuseUnlessSilent, withAnswers } from './recovery.ts';

export interface LocalDataParts {
  readonly self: string;
  readonly configuration: ClusterConfiguration | null;
  /** The nodes that are not members. */
  readonly absent: readonly UnconfirmedNode[];
  readonly network: Pick<NetworkEvidencePort, 'answersOf'>;
  readonly replication: Pick<ReplicationPort, 'copies' | 'forcePrimary'>;
  readonly submit: (command: ClusterCommand) => Promise<CommandAcceptance>;
}

/**
 * Takes the promotion claims, forces the disks, and lets the cluster probe them. No disk is forced before its claim is
 * committed, and each step can be repeated. The acceptance has the `seq` of the last step, after which the cluster settles.
 */
export async function useLocalData(
  parts: LocalDataParts,
  command: CommandOf<'use-local-data'>,
): Promise<CommandAcceptance> {
  const { self, network, replication, submit } = parts;
  const absent = parts.absent.filter(({ name }) => command.confirm.includes(name));
  refuseUnlessSilent(
    await withAnswers({ absent, blockedBy: null }, network),
    absent.map(({ name }) => name),
  );
  await disksToForce(parts, command.resources);
  const acceptance = await submit(command);
  // The peer may have connected during the commit, and begun to overwrite a disk.
  for (const name of await disksToForce(parts, command.resources)) {
    await replication.forcePrimary(name).catch((cause: unknown) => {
      const reason = String(cause).trim().replace(/\s+/g, ' ');
      throw new NyxError('NYX_CLUSTER_DATA_UNUSABLE', t`DRBD has refused to promote ${name}: ${reason}`, {
        remedy: t`Look for the cause in the kernel log, and repeat the command.`,
      });
    });
  }
  // A demotion here could undo the cluster's own promotion. The probe finds the new role, and the agent sets its score.
  let { seq } = acceptance;
  for (const resource of command.resources)
    ({ seq } = await submit({ type: 'cleanup', resource, node: self, acceptDataLoss: true }));
  return { ...acceptance, seq };
}

/** Queries DRBD, and returns the names of the volumes that are not `UpToDate`. Throws if any volume is unusable. */
async function disksToForce(
  { self, configuration, replication }: LocalDataParts,
  resources: readonly string[],
): Promise<string[]> {
  const copies = await replication.copies();
  return (configuration ? replicatedDisks(configuration) : [])
    .filter(({ resource }) => resources.includes(resource))
    .flatMap(({ resource, name }) => {
      const copy = copies.find((each) => each.name === name);
      const refusal = localDiskRefusal(resource, self, copy);
      if (refusal) throw new NyxError(refusal.code, refusal.message, refusal);
      return copy?.disk === 'UpToDate' ? [] : name;
    });
}
