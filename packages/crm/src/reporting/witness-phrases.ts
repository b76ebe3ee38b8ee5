/** The phrases about the witness. */
import type { With } from './template.ts';

export const WITNESS_PHRASES = {
  'record-missing': () => "the cluster's record is missing; Nyx writes it again when both nodes are online",
  'record-corrupt': () => "the cluster's record is corrupt; Nyx writes it again when both nodes are online",
  'record-foreign': ({ key }: With<'key'>) => `the record ${key} belongs to another cluster; delete it from the store`,
  'record-outdated': ({ found, known }: { found: number; known: number }) =>
    `the cluster's record has generation ${found}, but this node has seen ${known}; Nyx writes it again when both nodes are online`,
  'record-names-peer': ({ peer }: With<'peer'>) => `${peer} has continued alone and may have newer data`,
  'witness-late': () => 'the witness has not answered in time',
  'peer-has-casting-vote': ({ peer }: With<'peer'>) => `${peer} has the casting vote and may have newer data`,
  'terms-changing': () => 'the nodes lost contact while they were changing how a partition is decided',
  'awaits-witness': ({ node, peer }: With<'node' | 'peer'>) =>
    `${peer} is absent, and the witness has not allowed ${node} to continue alone`,
};
