/** The phrases about the agreement of members, and about configurations. */

import { joinClauses, listed, t } from '@nyx/foundation';
import { joinWithCommas, type Names, type With } from './template.ts';

export const CLUSTER_PHRASES = {
  // Why members wait
  listening: () =>
    t`a node was removed from the configuration while offline; Nyx is briefly checking whether that node is running`,
  'no-member': () => t`no node is online`,
  'needs-majority': () =>
    t`Nyx has restarted on every reachable node, and needs a majority of the nodes to determine the latest cluster state`,
  'unnamed-peer': () => t`the other node`,
  'peer-may-be-newer': ({ peer, node }: With<'peer' | 'node'>) =>
    t`${peer} may have run the cluster alone and may have a newer state, so ${node} cannot continue without it`,
  'peer-unobserved': ({ peer, node }: With<'peer' | 'node'>) =>
    t`an operator may have let ${peer} run the cluster alone while ${node} was down. ${node} queries the fence device every 10 seconds, and continues once ${peer} is powered off or has joined`,
  'last-survivor': ({ node, peer }: With<'node' | 'peer'>) =>
    t`${node} was the last active node; it gives ${peer} a moment to join before continuing alone`,
  'not-created': ({ needsAll, missing }: { needsAll: boolean; missing: Names }) =>
    needsAll
      ? t`the cluster has not been created yet, which requires all nodes to be online; missing: ${listed(missing)}`
      : t`the cluster has not been created yet, which requires a majority of the nodes to be online; missing: ${listed(missing)}`,
  'not-listed-by-peer': ({ peer, node }: With<'peer' | 'node'>) =>
    t`${peer} has quorum, and its node list does not include ${node}`,
  'unnamed-node': ({ id }: { id: number }) => t`node ${id}`,
  'former-node-quorate': ({ name, address }: With<'name' | 'address'>) =>
    t`${name} at ${address} is not a node of this cluster, but has its own quorum and may be running the services`,
  conflicts: ({ conflicts }: { conflicts: Names }) => joinClauses(conflicts),

  // Why a member is refused
  'level-unsupported': ({ node, level }: With<'node'> & { level: number }) =>
    t`the configuration needs feature level ${level}, which the Nyx release on ${node} does not support`,
  'created-separately': ({ members }: { members: readonly With<'name' | 'author' | 'digest'>[] }) =>
    joinWithCommas(
      members.map(
        ({ name, author, digest }) => t`${name} belongs to the cluster created by ${author} (${digest.slice(0, 12)})`,
      ),
    ),
  'setting-differs': ({
    setting,
    members,
  }: {
    setting: string;
    members: readonly { name: string; value: string | null }[];
  }) =>
    t`the setting ${setting} differs: ${joinWithCommas(members.map(({ name, value }) => t`${name} has "${value ?? 'nothing'}"`))}`,
  'files-differ': ({ files }: { files: readonly { name: string; path: string; digest: string | null }[] }) =>
    t`cannot create the cluster: ${listed(files.map(({ name, path, digest }) => t`${path} on ${name} (${digest?.slice(0, 12) ?? 'unreadable'})`))} differ`,

  // Configurations
  versions: ({ first, last }: { first: number; last: number }) =>
    first === last ? t`version ${first}` : t`versions ${first} to ${last}`,
  'proposed-document': () => t`the proposed configuration`,
  'initial-document': () => t`the initial configuration file`,
  'current-document': () => t`the current configuration`,
  'stored-document': () => t`the stored configuration`,
  'cluster-creation': () => t`cluster creation`,
};
