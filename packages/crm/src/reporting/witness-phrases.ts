/** The phrases about the witness. */
import { durationInWords, listed, t } from '@nyx/foundation';
import { mayBeOn, mayStillBeOn } from './resource-phrases.ts';
import type { Names, With } from './template.ts';

export const WITNESS_PHRASES = {
  'record-missing': () => t`the cluster's record is missing; Nyx writes it again when both nodes are online`,
  'record-corrupt': () => t`the cluster's record is corrupt; Nyx writes it again when both nodes are online`,
  'record-foreign': ({ key }: With<'key'>) => t`the record ${key} belongs to another cluster; delete it from the store`,
  'record-newer': ({ key }: With<'key'>) =>
    t`the record ${key} has the format of a later release; install that release again`,
  'record-outdated': () => t`the cluster's record is outdated; Nyx writes it again when both nodes are online`,
  'record-differs': ({ peer }: With<'peer'>) =>
    t`it does not get the record that ${peer} reads; give both nodes the same credentials for the same store`,
  'record-names-peer': ({ peer }: With<'peer'>) => t`${peer} has continued alone and may have newer data`,
  'record-overruled': () =>
    t`another host has overwritten this node's record at the witness and may run the services; reconnect the nodes, or power that host off and reboot this node`,
  'installation-replaced': () =>
    t`this host has been replaced by another installation; erase it before you use it again`,
  'disk-outdated': () =>
    t`the witness shows that the state on this node's disk is outdated, for example because the disk was restored from a backup`,
  'witness-slow': ({ timeoutMs }: { timeoutMs: number }) =>
    t`a read and a write did not succeed within ${durationInWords(timeoutMs)}, the time that a node has for a win`,
  'witness-late': () => t`the witness has not answered in time`,
  'peer-has-casting-vote': ({ peer }: With<'peer'>) => t`${peer} has the casting vote and may have newer data`,
  'terms-changing': () => t`the nodes lost contact while they were changing how a partition is decided`,
  'awaits-witness': ({ node, peer }: With<'node' | 'peer'>) =>
    t`${peer} is absent, and ${node} may continue alone only after it has won at the witness`,
  'on-peer-without-win': ({ role, node }: With<'role' | 'node'>) =>
    t`${mayBeOn(role, node)}, which is unreachable, and this node has not yet won at the witness`,
  'on-self-fencing-node': ({ role, node }: With<'role' | 'node'>) =>
    t`${mayStillBeOn(role, node)}, which is lost and counts as fenced once its watchdog has expired`,
  'io-awaits-witness': ({ resource, node }: With<'resource' | 'node'>) =>
    t`I/O on ${resource} is suspended on ${node} until the witness allows ${node} to continue alone`,
  'witness-replaces-race': () => t`only the node that is allowed to continue alone may fence`,

  // Whether the witness could decide now
  'witness-decides': () => t`either node can take over if the other fails`,
  'fencing-decides': () => t`a node continues without its peer only after it has fenced the peer`,
  'only-casting-vote': ({ node }: With<'node'>) =>
    t`only ${node} can continue alone, because it has the casting vote. If ${node} fails, its peer needs an operator to take over`,
  'witness-still-needed': () => t`a node that cannot use the witness cannot continue without its peer`,
  'witness-problem': ({ nodes, problem }: With<'problem'> & { nodes: Names }) =>
    t`${listed(nodes)} cannot use the witness: ${problem}`,
  'witness-unchecked': ({ nodes }: { nodes: Names }) => t`waiting for ${listed(nodes)} to check the witness`,
  'handing-over': ({ node }: With<'node'>) =>
    t`${node} is shutting down or restarting, and its peer continues without the witness`,
  'witness-not-recorded': () => t`the witness has not recorded both nodes yet`,
  'witness-being-removed': () => t`the witness stays in use until both nodes have stored its removal`,
  'witness-being-disarmed': () => t`the witness and the watchdogs are being disarmed`,
  'terms-not-stored': ({ nodes }: { nodes: Names }) => t`waiting for ${listed(nodes)} to save a change of the witness`,
  'watchdog-pending': ({ node }: With<'node'>) => t`waiting for ${node} to arm its watchdog`,
  'watchdog-failed': ({ node, error }: With<'node' | 'error'>) => t`${node} cannot arm its watchdog: ${error}`,
  'watchdogs-suspended': () => t`no watchdog is armed while all resources are unmanaged or in maintenance mode`,
  'no-device-or-watchdog': ({ node }: With<'node'>) =>
    t`${node} has neither a usable fence device nor an armed watchdog`,
};
