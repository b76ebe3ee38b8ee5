/** The phrases about the agreement of members, and about configurations. */
import type { Names, With } from './template.ts';

export const CLUSTER_PHRASES = {
  // Why members wait
  listening: () =>
    'a node was removed from the configuration while offline; Nyx is briefly checking whether that node is running',
  'no-member': () => 'no node is online',
  'needs-majority': () =>
    'Nyx has restarted on every reachable node, and needs a majority of the nodes to determine the latest cluster state',
  'unnamed-peer': () => 'the other node',
  'peer-may-be-newer': ({ peer, node }: With<'peer' | 'node'>) =>
    `${peer} may have run the cluster alone and may have a newer state, so ${node} cannot continue without it`,
  'peer-unobserved': ({ peer, node }: With<'peer' | 'node'>) =>
    `an operator may have let ${peer} run the cluster alone while ${node} was down. ${node} queries the fence device every 10 seconds, and continues once ${peer} is powered off or has joined`,
  'last-survivor': ({ node, peer }: With<'node' | 'peer'>) =>
    `${node} was the last active node; it gives ${peer} a moment to join before continuing alone`,
  'not-created': ({ needsAll, missing }: { needsAll: boolean; missing: Names }) =>
    `the cluster has not been created yet, which requires ${needsAll ? 'all nodes' : 'a majority of the nodes'} to be online; missing: ${missing.join(', ')}`,
  'not-listed-by-peer': ({ peer, node }: With<'peer' | 'node'>) =>
    `${peer} has quorum, and its node list does not include ${node}`,
  'unnamed-node': ({ id }: { id: number }) => `node ${id}`,
  'former-node-quorate': ({ name, address }: With<'name' | 'address'>) =>
    `${name} at ${address} is not a node of this cluster, but has its own quorum and may be running the services`,
  conflicts: ({ conflicts }: { conflicts: Names }) => conflicts.join('; '),

  // Why a member is refused
  'level-unsupported': ({ node, level }: With<'node'> & { level: number }) =>
    `the configuration needs feature level ${level}, which the Nyx release on ${node} does not support`,
  'created-separately': ({ members }: { members: readonly With<'name' | 'author' | 'digest'>[] }) =>
    members
      .map(({ name, author, digest }) => `${name} belongs to the cluster created by ${author} (${digest.slice(0, 12)})`)
      .join(', '),
  'setting-differs': ({
    setting,
    members,
  }: {
    setting: string;
    members: readonly { name: string; value: string | null }[];
  }) =>
    `the setting ${setting} differs: ${members.map(({ name, value }) => `${name} has "${value ?? 'nothing'}"`).join(', ')}`,
  'files-differ': ({ files }: { files: readonly { name: string; path: string; digest: string | null }[] }) =>
    `cannot create the cluster: ${files.map(({ name, path, digest }) => `${path} on ${name} (${digest?.slice(0, 12) ?? 'unreadable'})`).join(' and ')} differ`,

  // Configurations
  versions: ({ first, last }: { first: number; last: number }) =>
    first === last ? `version ${first}` : `versions ${first} to ${last}`,
  'proposed-document': () => 'the proposed configuration',
  'initial-document': () => 'the initial configuration file',
  'current-document': () => 'the current configuration',
  'stored-document': () => 'the stored configuration',
  'cluster-creation': () => 'cluster creation',
};
