/**
 * The part of the message catalog that explains why the state machine refuses a command.
 *
 * Unlike an event, a refusal is neither replicated nor stored, so it is rendered as soon as it is made.
 */

import { describeRole } from '@nyx/contract';
import { listed, listedInFull, type NyxErrorCode, quoted, t } from '@nyx/foundation';
import { type Phrase, renderPhrase } from './phrases.ts';
import type { Names, With } from './template.ts';

/** The reason why a command is rejected, as the fields of a `NyxError`. */
export interface Refusal {
  readonly code: NyxErrorCode;
  readonly message: string;
  readonly remedy?: string;
}

const shortened = (name: string): string => (name.length > 40 ? `${name.slice(0, 40)}...` : name);

const giveUpRemedy = (resource: string, node: string | null): string =>
  t`Let the other nodes synchronize with ${node} first. Only if it is permanently lost and powered off, give up its newer writes on the node with the other replica: [[?# nyxctl recover --confirm=${node} --use-local-data=${resource}]]`;

const REFUSALS = {
  // Unknown names
  'unknown-node': ({ name, known }: With<'name'> & { known: Names }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_NODE',
    message: t`unknown node "${name}"; the nodes are ${listedInFull(known)}`,
  }),
  'unknown-resource': ({ name, near }: With<'name'> & { near: string | null }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
    message: near ? t`unknown resource "${name}"; did you mean ${near}?` : t`unknown resource "${name}"`,
  }),
  'unknown-problem': ({ id }: With<'id'>) => ({
    code: 'NYX_CLUSTER_ACKNOWLEDGMENT_REFUSED',
    message: t`the cluster has no problem ${id} that can be acknowledged; its cause may have changed`,
  }),
  'not-acknowledgeable': ({ id }: With<'id'>) => ({
    code: 'NYX_CLUSTER_ACKNOWLEDGMENT_REFUSED',
    message: t`${id} cannot be acknowledged, because it is not a lasting warning that all nodes know about`,
    remedy: t`Fix the problem. For the next step, run: [[nyxctl status]]`,
  }),
  'reason-missing': ({ id }: With<'id'>) => ({
    code: 'NYX_CLUSTER_ACKNOWLEDGMENT_REFUSED',
    message: t`the acknowledgment of ${id} has no reason`,
    remedy: t`State why the warning is acceptable.`,
  }),

  // Limits
  'level-unsupported': ({ level, nodes }: { level: number; nodes: Names }) => ({
    code: 'NYX_CLUSTER_OLDER_MEMBER',
    message: t`this change needs feature level ${level}, which the Nyx release on ${listed(nodes)} does not support`,
    remedy: t`Upgrade Nyx on ${listed(nodes)}, wait until all upgraded nodes are online, and repeat the change.`,
  }),
  'too-many-attributes': ({ holder, max }: { holder: string | null; max: number }) => ({
    code: 'NYX_CLUSTER_TOO_MANY_ATTRIBUTES',
    message: t`${holder ?? t`the cluster`} would exceed the limit of ${max} attributes`,
  }),
  'attributes-too-large': ({ holder, max }: { holder: string | null; max: number }) => ({
    code: 'NYX_CLUSTER_TOO_MANY_ATTRIBUTES',
    message: t`${holder ?? t`the cluster`} would exceed the limit of ${max} characters of attribute data`,
  }),
  'attribute-unnamed': () => ({
    code: 'NYX_CLUSTER_ATTRIBUTE_UNFIT',
    message: t`the name of an attribute and the name of its owner must not be empty`,
  }),
  'attribute-name-too-long': ({ name, length, max }: With<'name'> & { length: number; max: number }) => ({
    code: 'NYX_CLUSTER_ATTRIBUTE_UNFIT',
    message: t`the name of attribute ${shortened(name)} or of its owner has ${length} characters; the limit is ${max}`,
  }),
  'attribute-value-too-long': ({ name, length, max }: With<'name'> & { length: number; max: number }) => ({
    code: 'NYX_CLUSTER_ATTRIBUTE_UNFIT',
    message: t`the value of attribute ${shortened(name)} has ${length} characters; the limit is ${max}`,
  }),

  // Users
  'unknown-user': ({ name, known }: With<'name'> & { known: Names }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_USER',
    message: t`unknown user "${name}"; existing users: ${listedInFull(known) || 'none'}`,
  }),
  'user-changed': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_USER_CHANGED',
    message: t`user ${name} was changed by another request at the same time`,
  }),
  'too-many-users': ({ max }: { max: number }) => ({
    code: 'NYX_CLUSTER_TOO_MANY_USERS',
    message: t`the cluster already has the maximum of ${max} users`,
  }),

  // Tokens and invitations
  'role-above-owner': ({ user, role, ownerRole }: With<'user' | 'role' | 'ownerRole'>) => ({
    code: 'NYX_API_FORBIDDEN',
    message: t`a token of ${user} cannot have the role ${describeRole(role)}, because ${user} has the role ${describeRole(ownerRole)}`,
    remedy: t`Choose a lower role with --role, or another owner with --user.`,
  }),
  'token-exists': ({ name }: With<'name'>) => ({
    code: 'NYX_API_TOKEN_EXISTS',
    message: t`the cluster already has a token named ${name}`,
  }),
  'too-many-tokens': ({ max }: { max: number }) => ({
    code: 'NYX_API_TOKEN_EXISTS',
    message: t`the cluster already has the maximum of ${max} tokens`,
    remedy: t`Revoke an unused token: [[nyxctl token remove NAME]]`,
  }),
  'unknown-token': ({ name }: With<'name'>) => ({
    code: 'NYX_API_UNKNOWN_TOKEN',
    message: t`the cluster has no token named ${name}`,
  }),
  'unknown-invitation': ({ id }: With<'id'>) => ({
    code: 'NYX_API_UNKNOWN_INVITATION',
    message: t`the cluster has no invitation ${id}`,
  }),
  'invitation-taken': ({ node }: With<'node'>) => ({
    code: 'NYX_API_INVITATION_OVER',
    message: t`the invitation was already used by ${node}`,
  }),

  // Replacing a host
  'replaced-node-unknown': ({ node, known }: With<'node'> & { known: Names }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_NODE',
    message: t`cannot replace ${node}: the nodes are ${listedInFull(known)}`,
  }),
  'replaced-node-online': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_NODE_IN_USE',
    message: t`cannot replace ${node}: it is still a member of the cluster`,
    remedy: t`On ${node}, run: [[${node}# systemctl disable --now nyxd]]`,
  }),
  'replaced-node-not-off': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_NODE_IN_USE',
    message: t`cannot replace ${node}: it may still be running resources`,
    remedy: t`Verify that ${node} is powered off, and then run: [[nyxctl recover --confirm=${node}]]`,
  }),
  'replaced-node-has-data': ({ node, resource }: With<'node' | 'resource'>) => ({
    code: 'NYX_CLUSTER_PROMOTION_CLAIMED',
    message: t`cannot replace ${node}: only that node has the up-to-date data of ${resource}`,
    remedy: giveUpRemedy(resource, node),
  }),
  'replaced-node-may-win': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_WITNESS_NOT_RECORDED',
    message: t`cannot replace ${node}: the witness has not recorded the recovery yet, so the old host could still win there`,
    remedy: t`Repair the witness, and try again.`,
  }),

  // Configuration changes
  'cluster-not-created': () => ({
    code: 'NYX_CLUSTER_NOT_READY',
    message: t`the cluster has not been created yet`,
    remedy: t`To see what it is waiting for, run: [[nyxctl status]]`,
  }),
  'change-in-progress': () => ({
    code: 'NYX_CLUSTER_OVERTAKEN',
    message: t`another configuration change is in progress`,
    remedy: t`Wait a moment and try again.`,
  }),
  'change-overtaken': ({ base, version, by, reason }: With<'by' | 'reason'> & { base: number; version: number }) => ({
    code: 'NYX_CLUSTER_OVERTAKEN',
    message:
      reason === ''
        ? t`your change is based on version ${base}, but ${by} has since changed the configuration to version ${version}`
        : t`your change is based on version ${base}, but ${by} has since changed the configuration to version ${version} (${quoted(reason)})`,
    remedy: t`See what changed with: [[nyxctl config diff ${base}]]. Then redo your change on the current configuration.`,
  }),
  'node-id-changed': ({ name, from, to }: With<'name'> & { from: number; to: number }) => ({
    code: 'NYX_CLUSTER_NODE_ID_CHANGED',
    message: t`cannot change the ID of ${name} from ${from} to ${to}: a node keeps its ID until it is removed`,
  }),
  'ring-port-omitted': ({ from, to }: { from: number; to: number }) => ({
    code: 'NYX_CLUSTER_RING_PORT_OMITTED',
    message: t`the new configuration has no \`ring-port\`, so the ring would move from UDP port ${from} to ${to}`,
    remedy: t`To keep the ports, add this line: ring-port: ${from}`,
  }),
  'node-in-use': ({ node, mayRun }: With<'node'> & { mayRun: Names }) => ({
    code: 'NYX_CLUSTER_NODE_IN_USE',
    message:
      mayRun.length === 0
        ? t`cannot remove ${node} from the configuration: it has neither left the cluster nor been fenced`
        : t`cannot remove ${node} from the configuration: it may be running ${listed(mayRun)}`,
    remedy: t`On ${node}, run: [[${node}# nyxctl daemon stop]]. If it does not respond, fence it, which interrupts its services: [[nyxctl node fence ${node} --confirm=${node}]]`,
  }),
  'no-majority-after-change': ({ present }: { present: Names }) => ({
    code: 'NYX_CLUSTER_NODE_IN_USE',
    message: t`${listed(present)} would not have a majority of the votes after this change`,
    remedy: t`Start the missing nodes first. Add nodes and votes one at a time.`,
  }),
  'resource-on-absent-node': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_RESOURCE_IN_USE',
    message: t`cannot remove or rename ${resource}: it may be running on ${node}, which is offline and has not been fenced`,
    remedy: t`Start nyxd on ${node}, and repeat the change. If that node cannot return, run: [[nyxctl node fence ${node} --confirm=${node}]]`,
  }),
  'unmanaged-resource-in-use': ({ resource, node, target }: With<'resource' | 'node' | 'target'>) => ({
    code: 'NYX_CLUSTER_RESOURCE_IN_USE',
    message: t`cannot remove ${resource} from the configuration: it is unmanaged and may be running on ${node}, so Nyx would not stop it`,
    remedy: t`Stop it manually, then run: [[nyxctl cleanup ${resource}]]. Or make it managed (is-managed: true, or \`nyxctl maintenance off ${target}\`), so that Nyx stops it on removal.`,
  }),
  'change-not-written': ({ node, reason }: With<'node' | 'reason'>) => ({
    code: 'NYX_CLUSTER_NOT_DURABLE',
    message: t`${node} cannot write changes to its disk: ${reason}`,
    remedy: t`Repair the disk of ${node}, and repeat the command. If the other nodes can run the cluster without ${node}, you can instead stop nyxd there, or fence it, which interrupts its services: [[nyxctl node fence ${node} --confirm=${node}]]`,
  }),
  'target-unfit': ({ node, reason }: With<'node' | 'reason'>) => ({
    code: 'NYX_CLUSTER_NODE_UNFIT',
    message: t`no service can move to ${node}: ${reason}`,
    remedy: t`Repair ${node}, and repeat the command.`,
  }),
  'stop-unlaunchable': ({
    node,
    resource,
    reason,
    hasSuccessor,
  }: With<'node' | 'resource' | 'reason'> & { hasSuccessor: boolean }) => ({
    code: 'NYX_CLUSTER_NODE_UNFIT',
    message: t`cannot stop ${resource}: ${reason}`,
    remedy: hasSuccessor
      ? t`Repair ${node}, and repeat the command. If \`nyxctl status\` says that another node takes over, you can instead fence it, which interrupts its services: [[nyxctl node fence ${node} --confirm=${node}]]`
      : t`Repair ${node}, and repeat the command.`,
  }),
  'secret-unreadable': ({ node, resource, secret, reason }: With<'node' | 'resource' | 'secret' | 'reason'>) => ({
    code: 'NYX_HOST_SECRET_MISSING',
    message: t`the change was not applied, because ${node} cannot read the secret ${secret} of ${resource}: ${reason}`,
    remedy: t`Run \`nyxctl secret set ${secret}\`, and then repeat the change.`,
  }),
  'migration-in-progress': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_RESOURCE_IN_USE',
    message: t`${resource} may be migrating from ${node}. After this change, Nyx could lose track of it`,
    remedy: t`Repeat the change when the migration has ended, or ${node} has probed the resource or been fenced.`,
  }),

  // Starting, stopping and moving resources
  'promotion-claimed': ({ resource, node }: With<'resource'> & { node: string | null }) => ({
    code: 'NYX_CLUSTER_PROMOTION_CLAIMED',
    message: t`${resource} can be promoted only on ${node}, which has the up-to-date data`,
  }),
  'claim-would-be-lost': ({
    removed,
    resource,
    node,
  }: With<'resource'> & { removed: string | null; node: string | null }) => ({
    code: 'NYX_CLUSTER_PROMOTION_CLAIMED',
    message: t`cannot remove ${removed} from the configuration: only ${node} has the up-to-date data of ${resource}`,
    remedy:
      removed === node
        ? giveUpRemedy(resource, node)
        : t`Let the other nodes synchronize with ${node} first. To discard that data instead, run: [[/run/nyx/programs/drbd-unfence-peer ${resource}]]`,
  }),
  'only-observing': () => ({
    code: 'NYX_CLUSTER_NOT_MANAGED',
    message: t`Nyx only observes the resources of Pacemaker`,
    remedy: t`To hand the resources over to Nyx, run: [[nyxctl adopt]]`,
  }),
  'observed-node-busy': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_NOT_MANAGED',
    message: t`Nyx only observes the resources of Pacemaker, and cannot move them off ${node}`,
    remedy: t`Put ${node} in standby in Pacemaker first. To hand the resources over to Nyx instead, run: [[nyxctl adopt]]`,
  }),
  'observing-edited': () => ({
    code: 'NYX_CLUSTER_NOT_MANAGED',
    message: t`the key observing cannot be added or removed by an edit, because only one cluster manager may be in control`,
    remedy: t`To hand the resources over to Nyx, run: [[nyxctl adopt]]. To hand them back, run: [[nyxctl adopt --undo]]`,
  }),
  'resource-unmanaged': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_NOT_MANAGED',
    message: t`cannot start or stop ${resource}: the configuration sets is-managed: false`,
  }),
  /** `target` is the node or resource in maintenance mode, or `null` for the cluster. */
  'in-maintenance': ({
    resource,
    target,
    isConfigured,
  }: With<'resource'> & { target: string | null; isConfigured: boolean }) => ({
    code: 'NYX_CLUSTER_NOT_MANAGED',
    message: t`cannot start or stop ${resource} while ${target ?? t`the cluster`} is in maintenance mode`,
    remedy: isConfigured
      ? t`Remove maintenance: true from the configuration first: [[nyxctl config edit]]`
      : target === null
        ? t`End maintenance mode first: [[nyxctl maintenance off]]`
        : t`End maintenance mode first: [[nyxctl maintenance off ${target}]]`,
  }),
  'parent-stopped': ({ resource, parent, by }: With<'resource' | 'by'> & { parent: string | null }) => ({
    code: 'NYX_CLUSTER_START_REFUSED',
    message: t`${resource} is part of ${parent}, which was stopped by ${by}`,
    remedy: t`Start ${parent} instead: [[nyxctl start ${parent}]]`,
  }),
  'resource-retired': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_START_REFUSED',
    message: t`cannot start ${resource}: it was removed from the configuration or replaced`,
    remedy: t`Wait until it has stopped on every node. To undo the change, run: [[nyxctl config rollback VERSION]]`,
  }),
  'target-role-stopped': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_START_REFUSED',
    message: t`cannot start ${resource}: the configuration sets target-role: Stopped`,
  }),
  'restart-not-running': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_START_REFUSED',
    message: t`cannot restart ${resource}: it is not running on any node`,
    remedy: t`To see why, run: [[nyxctl why ${resource}]]`,
  }),
  'move-not-running': ({ resource, role }: With<'resource'> & { role: 'running' | 'promoted' }) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message:
      role === 'promoted'
        ? t`cannot move ${resource}: it is not promoted on any node`
        : t`cannot move ${resource}: it is not running on any node`,
    remedy: t`To see why, run: [[nyxctl status]]`,
  }),
  'move-unmanaged': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: t`cannot move ${resource}: it is unmanaged`,
    remedy: t`To see why it is unmanaged, run: [[nyxctl why ${resource}]]`,
  }),
  'move-already-there': ({ resource, role, to }: With<'resource' | 'to'> & { role: 'running' | 'promoted' }) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message:
      role === 'promoted' ? t`${resource} is already promoted on ${to}` : t`${resource} is already running on ${to}`,
  }),
  'move-to-standby': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: t`cannot move ${resource}: ${node} is in standby`,
    remedy: t`To take it out of standby, run: [[nyxctl unstandby ${node}]]`,
  }),
  'move-to-offline': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: t`cannot move ${resource}: ${node} is not online`,
  }),
  'move-runs-everywhere': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: t`cannot move ${resource}: it is already on every online node`,
  }),
  'move-no-other-node': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: t`cannot move ${resource}: no other node is online`,
  }),

  // Recovery, standby, shutdown and restart of nodes
  'node-is-member': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_PEER_ANSWERS',
    message: t`${node} is not powered off: it is a current member of the cluster`,
  }),
  'not-a-volume': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
    message: t`${resource} is not a promotable DRBD volume`,
  }),
  'not-a-database': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_DATABASE_REFUSED',
    message: t`${resource} is no database that Nyx replicates`,
    remedy: t`To list the resources, run: [[nyxctl resource list]]`,
  }),
  'database-record-changed': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_DATABASE_REFUSED',
    message: t`the record of the copies of ${resource} has changed meanwhile`,
  }),
  'database-without-data': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_DATABASE_REFUSED',
    message: t`${node} is offline, or has reported no data of ${resource}`,
  }),
  'database-replica-current': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_DATABASE_REFUSED',
    message: t`the replica of ${resource} on ${node} is current, so no data needs to be given up`,
    remedy: t`To switch over, run: [[nyxctl move ${resource} ${node}]]`,
  }),
  'database-data-loss': ({ resource, node, peer }: With<'resource' | 'node'> & { peer: string | null }) => ({
    code: 'NYX_CLUSTER_DATABASE_DATA_LOSS',
    message: t`${peer} may have writes of ${resource} that ${node} lacks`,
    remedy: t`To give up those writes, run: [[nyxctl database promote ${resource} ${node} --accept-data-loss]]`,
  }),
  'database-is-primary': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_DATABASE_REFUSED',
    message: t`${node} has the primary's data of ${resource}, which is never rebuilt`,
    remedy: t`First let the other node become the primary.`,
  }),
  'database-without-primary': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_DATABASE_REFUSED',
    message: t`${resource} has no primary to copy the data from`,
    remedy: t`First let the other node become the primary.`,
  }),
  'replica-down': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_DATA_UNUSABLE',
    message: t`the replica of ${resource} is not running on ${node}`,
    remedy: t`End any standby of ${node}, and repeat the command once the replica has started. For other causes, run: [[nyxctl why ${resource}]]`,
  }),
  'replica-incomplete': ({ resource, node, disk }: With<'resource' | 'node'> & { disk: string }) => ({
    code: 'NYX_CLUSTER_DATA_UNUSABLE',
    message: t`${node} has no complete copy of ${resource}: its disk is ${disk}`,
  }),
  'replica-connected': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_PEER_ANSWERS',
    message: t`the replica of ${resource} on ${node} is connected to its peer`,
    remedy: t`Wait until the resynchronization has ended, and keep both nodes running.`,
  }),
  'replica-peer-present': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_PEER_ANSWERS',
    message: t`${node} is not powered off: it is a current member of the cluster`,
    remedy: t`Start and connect the replica on ${node}. Only if its data is permanently lost, power it off and repeat the command.`,
  }),
  'replica-peer-booting': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_PEER_ANSWERS',
    message: t`Nyx is about to power ${node} on again`,
    remedy: t`Wait for ${node}. If it does not return, power it off and repeat the command.`,
  }),
  'replica-peer-unconfirmed': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_CONFIRMATION',
    message: t`${node} may have newer data, and is not confirmed to be powered off now`,
    remedy: t`Verify that ${node} is powered off, and then repeat the command with --confirm=${node}`,
  }),
  'nothing-to-recover': () => ({
    code: 'NYX_CLUSTER_NOTHING_TO_RECOVER',
    message: t`the cluster is not waiting for any node: every offline node has left gracefully or was fenced`,
  }),
  'confirmation-incomplete': ({ unconfirmed, pending }: { unconfirmed: Names; pending: Names }) => ({
    code: 'NYX_CLUSTER_CONFIRMATION',
    message: t`${listedInFull(unconfirmed)} must also be confirmed as powered off`,
    remedy: t`After you have verified that each node is powered off, run: [[nyxctl recover --confirm=${pending.join(',')}]]`,
  }),
  'confirmation-outdated': () => ({
    code: 'NYX_CLUSTER_NOT_READY',
    message: t`the confirmation that the missing nodes are powered off is out of date: the membership has changed, or the cluster has already resumed`,
    remedy: t`To see which nodes the cluster is waiting for now, run: [[nyxctl recover]]`,
  }),
  'peer-restarting': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_OTHER_RESTARTS',
    message: t`${node} is restarting and has not rejoined yet`,
    remedy: t`Wait until ${node} is online again: [[nyxctl status --watch]]`,
  }),
  'peer-leaving': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_OTHER_RESTARTS',
    message: t`${node} is leaving the cluster and is still handing over its resources`,
    remedy: t`Wait until ${node} has left: [[nyxctl status --watch]]`,
  }),
  'successor-preparing': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_OTHER_RESTARTS',
    message: t`${node} cannot hand over yet, because resources are still starting or synchronizing`,
    remedy: t`Wait until another node can take over: [[nyxctl status --watch]]`,
  }),
  'watchdog-still-armed': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_RESTART_REFUSED',
    message: t`${node} could not disarm its watchdog, so a restart could reset the host`,
    remedy: t`Check that both nodes are online and can write their state: [[nyxctl status]]`,
  }),
  'witness-in-use': () => ({
    code: 'NYX_CLUSTER_NOT_READY',
    message: t`the nodes cannot be changed while both use a witness`,
    remedy: t`Remove the witness first: [[nyxctl witness remove]]`,
  }),
  'last-node-standby': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: t`${listed(resources)} would have no node to run on with ${listed(nodes)} in standby`,
  }),
  'last-node-leave': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: t`${listed(resources)} would have no node to run on without ${listed(nodes)}`,
  }),
  'last-vote': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: t`${listed(resources)} would have no node to run on without the vote of ${listed(nodes)}`,
  }),
  'no-handover': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: t`${listed(resources)} would stop: the other node cannot continue alone while the state cannot be written on ${listed(nodes)}`,
  }),
  'stale-replica': ({ resource, node, lastPrimary }: With<'resource' | 'node'> & { lastPrimary: string | null }) => ({
    code: 'NYX_CLUSTER_STALE_REPLICA',
    message: t`this cleanup can promote ${resource} on ${node}, whose data may be outdated; the writes that ${node} has missed would then be lost on every node`,
    remedy:
      lastPrimary === null
        ? t`First let the node with the newest data become the primary. Only if that data is lost for good, repeat the command with --yes.`
        : t`First let ${lastPrimary} become the primary again; \`nyxctl status\` shows how. Only if its data is lost for good, repeat the command with --yes.`,
  }),
  'held-replica': ({ resource, node, holder }: With<'resource' | 'node' | 'holder'>) => ({
    code: 'NYX_CLUSTER_STALE_REPLICA',
    message: t`this cleanup connects the replica of ${resource} on ${node}, and the data of ${holder} then replaces the writes that only ${node} has`,
    remedy: t`If you need those writes, first back up the disk on ${node}; \`nyxctl status\` shows how. Then repeat the command with --yes.`,
  }),

  // Fencing and failover tests
  'fencing-unconfirmed': ({ name, confirm }: With<'name' | 'confirm'>) => ({
    code: 'NYX_CLUSTER_CONFIRMATION',
    message: confirm
      ? t`fencing powers off ${name} and must be confirmed with that name, not with ${confirm}`
      : t`fencing powers off ${name} and must be confirmed with that name`,
    remedy: t`Confirm it with: [[nyxctl node fence ${name} --confirm=${name}]]`,
  }),
  'no-fence-device': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_NO_FENCE_DEVICE',
    message: t`no fence device is configured for ${name}`,
  }),
  'no-node-to-fence-from': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_NO_FENCE_DEVICE',
    message: t`no other node is online to fence ${name}`,
    remedy: t`A node cannot fence itself.`,
  }),
  'power-on-during-fencing': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_POWER_ON_REFUSED',
    message: t`${name} cannot be powered on until its fencing has finished`,
  }),
  'power-on-not-fenced': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_POWER_ON_REFUSED',
    message: t`${name} is not fenced, and Nyx powers on only a fenced node`,
  }),
  'power-order-unsettled': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_POWER_ON_REFUSED',
    message: t`an earlier order to switch the power of ${name} may still take effect`,
    remedy: t`Try again when the timeouts of the fence device have passed, usually within two minutes.`,
  }),
  'power-on-begun': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_POWER_ON_REFUSED',
    message: t`Nyx is already powering ${name} on, or does so after the takeover`,
  }),
  'power-on-without-device': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_POWER_ON_REFUSED',
    message: t`no usable fence device controls the power of ${name}`,
    remedy: t`Power the host on manually.`,
  }),
  'power-on-with-other-device': ({ name, device, devices }: With<'name' | 'device'> & { devices: Names }) => ({
    code: 'NYX_CLUSTER_POWER_ON_REFUSED',
    message: t`${device} is not the first device of a usable fencing level that can power ${name} on`,
    remedy: t`Name one of these devices: ${listedInFull(devices)}`,
  }),
  'power-on-from-offline': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_POWER_ON_REFUSED',
    message: t`${name} cannot run a fence agent, because it is not online`,
    remedy: t`Repeat the command on a node that is online.`,
  }),
  'test-from-target': ({ name, other }: With<'name'> & { other: string | null }) => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: t`cannot run this test from ${name}: it would power off the node that runs the command`,
    remedy: t`On ${other ?? t`another node`}, run: [[?# nyxctl failover test ${name}]]`,
  }),
  'test-unsettled': () => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: t`the cluster still has actions in progress`,
    remedy: t`Wait until the cluster has settled: [[nyxctl status --watch]]`,
  }),
  'test-without-takeover': ({ resources, why }: { resources: Names; why: Phrase }) => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: t`no other node would be able to take over ${listed(resources)}: ${renderPhrase(why)}`,
  }),
  'test-takeover-unknown': () => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: t`Nyx has not determined yet whether another node could take over`,
  }),
  'measurement-of-other-device': ({ name, device, devices }: With<'name' | 'device'> & { devices: Names }) => ({
    code: 'NYX_CLUSTER_MEASUREMENT_REFUSED',
    message: t`${device} is not the first device of a fencing level that powers off ${name}`,
    ...(devices.length > 0 && { remedy: t`Name one of these devices: ${listedInFull(devices)}` }),
  }),
  'measurement-from-target': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_MEASUREMENT_REFUSED',
    message: t`the measurement would power off ${name}, which runs the command`,
    remedy: t`On another node, run: [[?# nyxctl fence-device measure ${name}]]`,
  }),
  'measurement-needs-standby': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_MEASUREMENT_REFUSED',
    message: t`${name} must be online and in standby, with all its resources stopped`,
    remedy: t`Put it in standby first: [[nyxctl standby ${name}]]`,
  }),
} satisfies Record<string, (parameters: never) => Refusal>;

type RefusalName = keyof typeof REFUSALS;
type ParametersOf<Name extends RefusalName> =
  Parameters<(typeof REFUSALS)[Name]> extends [infer First] ? First : Record<string, never>;

/** Returns the error code, message and remedy of a refusal. */
export const refusalFor = <Name extends RefusalName>(name: Name, parameters: ParametersOf<Name>): Refusal =>
  REFUSALS[name](parameters as never);
