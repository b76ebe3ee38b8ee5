/** The phrases that explain why a copy of a database is not promoted, and why its commits wait. */
import { t } from '@nyx/foundation';
import type { With } from './template.ts';

const COPY_FLAWS = {
  unchosen: (resource: string) => t`the cluster does not know which node has the newest data of ${resource}`,
  replaced: (resource: string, node: string) =>
    t`the files of ${resource} on ${node} were replaced or deleted after it was the primary`,
  disputed: (resource: string, node: string) =>
    t`the other copy of ${resource} was promoted by hand, and may have writes that ${node} lacks`,
  'peer-connected': (resource: string) => t`the other copy of ${resource} has not been disconnected yet`,
  held: (resource: string, node: string) =>
    t`the copy of ${resource} on ${node} may have writes that the primary lacks, and stays disconnected`,
  behind: (resource: string, node: string) => t`the replica of ${resource} on ${node} is not current`,
  stopped: (resource: string, node: string) => t`the replica of ${resource} on ${node} is not running`,
  broken: (resource: string, node: string) =>
    t`the replica of ${resource} on ${node} cannot apply the primary's changes`,
  lagging: (resource: string, node: string) => t`the replica of ${resource} on ${node} must first apply its backlog`,
};

export type CopyFlaw = keyof typeof COPY_FLAWS;

export const DATABASE_PHRASES = {
  'database-unfit': ({ resource, node, flaw }: With<'resource' | 'node'> & { flaw: CopyFlaw }) =>
    COPY_FLAWS[flaw](resource, node),
  'commits-await-peer': ({
    resource,
    node,
    lost,
    hasWitness,
  }: With<'resource' | 'node' | 'lost'> & { hasWitness: boolean }) =>
    hasWitness
      ? t`commits on ${resource} wait until the witness has allowed ${node} to continue without ${lost}`
      : t`commits on ${resource} wait on ${node} until ${lost} is fenced`,
  'commits-await-record': ({ resource, node }: With<'resource' | 'node'>) =>
    t`commits on ${resource} wait on ${node} until the cluster has recorded that the replica is not current`,
  'await-record': ({ node }: With<'node'>) =>
    t`The commits normally continue within seconds. If they do not, check the log on ${node}: [[${node}# journalctl -u nyxd -n 20]]`,
  'repair-state-disk': ({ node }: With<'node'>) =>
    t`${node} cannot write the cluster state. Free some space there, or repair its disk. If it is not the primary, you can instead stop Nyx on it: [[${node}# systemctl stop nyxd]]`,
};
