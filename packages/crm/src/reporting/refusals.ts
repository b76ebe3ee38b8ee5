/**
 * The part of the message catalog that explains why the state machine refuses a command.
 *
 * Unlike an event, a refusal is neither replicated nor stored, so it is rendered as soon as it is made.
 */

import { listed, type NyxErrorCode } from '@nyx/foundation';
import { type Phrase, renderPhrase } from './phrases.ts';
import type { Names, With } from './template.ts';

/** The reason why a command is rejected, as the fields of a `NyxError`. */
export interface Refusal {
  readonly code: NyxErrorCode;
  readonly message: string;
  readonly remedy?: string;
}

const shortened = (name: string): string => (name.length > 40 ? `${name.slice(0, 40)}...` : name);

const REFUSALS = {
  // Unknown names
  'unknown-node': ({ name, known }: With<'name'> & { known: Names }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_NODE',
    message: `unknown node "${name}"; the nodes are ${known.join(', ')}`,
  }),
  'unknown-resource': ({ name, near }: With<'name'> & { near: string | null }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
    message: `unknown resource "${name}"${near ? `; did you mean ${near}?` : ''}`,
  }),
  'unknown-ticket': ({ name, near }: With<'name'> & { near: string | null }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_TICKET',
    message: `no constraint uses the ticket "${name}"${near ? `; did you mean ${near}?` : ''}`,
  }),

  // Limits
  'level-unsupported': ({ level, nodes }: { level: number; nodes: Names }) => ({
    code: 'NYX_CLUSTER_OLDER_MEMBER',
    message: `this change needs feature level ${level}, which the Nyx release on ${listed(nodes)} does not support`,
    remedy: `Upgrade Nyx on ${listed(nodes)}, wait until all upgraded nodes are online, and repeat the change.`,
  }),
  'too-many-attributes': ({ holder, max }: { holder: string | null; max: number }) => ({
    code: 'NYX_CLUSTER_TOO_MANY_ATTRIBUTES',
    message: `${holder ?? 'the cluster'} would exceed the limit of ${max} attributes`,
  }),
  'attributes-too-large': ({ holder, max }: { holder: string | null; max: number }) => ({
    code: 'NYX_CLUSTER_TOO_MANY_ATTRIBUTES',
    message: `${holder ?? 'the cluster'} would exceed the limit of ${max} characters of attribute data`,
  }),
  'attribute-unnamed': () => ({
    code: 'NYX_CLUSTER_ATTRIBUTE_UNFIT',
    message: 'the name of an attribute and the name of its owner must not be empty',
  }),
  'attribute-name-too-long': ({ name, length, max }: With<'name'> & { length: number; max: number }) => ({
    code: 'NYX_CLUSTER_ATTRIBUTE_UNFIT',
    message: `the name of attribute ${shortened(name)} or of its owner has ${length} characters; the limit is ${max}`,
  }),
  'attribute-value-too-long': ({ name, length, max }: With<'name'> & { length: number; max: number }) => ({
    code: 'NYX_CLUSTER_ATTRIBUTE_UNFIT',
    message: `the value of attribute ${shortened(name)} has ${length} characters; the limit is ${max}`,
  }),

  // Users
  'unknown-user': ({ name, known }: With<'name'> & { known: Names }) => ({
    code: 'NYX_CLUSTER_UNKNOWN_USER',
    message: `unknown user "${name}"; existing users: ${known.join(', ') || 'none'}`,
  }),
  'user-changed': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_USER_CHANGED',
    message: `user ${name} was changed by another request at the same time`,
  }),
  'too-many-users': ({ max }: { max: number }) => ({
    code: 'NYX_CLUSTER_TOO_MANY_USERS',
    message: `the cluster already has the maximum of ${max} users`,
  }),

  // Tokens and invitations
  'role-above-owner': ({ user, role, ownerRole }: With<'user' | 'role' | 'ownerRole'>) => ({
    code: 'NYX_API_FORBIDDEN',
    message: `a token of ${user} cannot have the role ${role}, because ${user} has the role ${ownerRole}`,
    remedy: 'Choose a lower role with --role, or another owner with --user.',
  }),
  'token-exists': ({ name }: With<'name'>) => ({
    code: 'NYX_API_TOKEN_EXISTS',
    message: `the cluster already has a token named ${name}`,
  }),
  'too-many-tokens': ({ max }: { max: number }) => ({
    code: 'NYX_API_TOKEN_EXISTS',
    message: `the cluster already has the maximum of ${max} tokens`,
    remedy: 'Revoke an unused token: nyxctl token revoke NAME',
  }),
  'unknown-token': ({ name }: With<'name'>) => ({
    code: 'NYX_API_UNKNOWN_TOKEN',
    message: `the cluster has no token named ${name}`,
  }),
  'unknown-invitation': ({ id }: With<'id'>) => ({
    code: 'NYX_API_UNKNOWN_INVITATION',
    message: `the cluster has no invitation ${id}`,
  }),
  'invitation-taken': ({ node }: With<'node'>) => ({
    code: 'NYX_API_INVITATION_OVER',
    message: `the invitation was already used by ${node}`,
  }),

  // Configuration changes
  'cluster-not-created': () => ({
    code: 'NYX_CLUSTER_NOT_READY',
    message: 'the cluster has not been created yet',
    remedy: 'To see what it is waiting for, run: nyxctl status',
  }),
  'change-in-progress': () => ({
    code: 'NYX_CLUSTER_OVERTAKEN',
    message: 'another configuration change is in progress',
    remedy: 'Wait a moment and try again.',
  }),
  'change-overtaken': ({ base, version, by, reason }: With<'by' | 'reason'> & { base: number; version: number }) => ({
    code: 'NYX_CLUSTER_OVERTAKEN',
    message: `your change is based on version ${base}, but ${by} has since changed the configuration to version ${version}${reason === '' ? '' : ` (${reason})`}`,
    remedy: `See what changed with: nyxctl config diff ${base}. Then redo your change on the current configuration.`,
  }),
  'node-id-changed': ({ name, from, to }: With<'name'> & { from: number; to: number }) => ({
    code: 'NYX_CLUSTER_NODE_ID_CHANGED',
    message: `cannot change the ID of ${name} from ${from} to ${to}: a node keeps its ID until it is removed`,
  }),
  'node-in-use': ({ node, mayRun }: With<'node'> & { mayRun: Names }) => ({
    code: 'NYX_CLUSTER_NODE_IN_USE',
    message:
      mayRun.length === 0
        ? `cannot remove ${node} from the configuration: it has neither left the cluster nor been fenced`
        : `cannot remove ${node} from the configuration: it may be running ${mayRun.join(', ')}`,
    remedy: `On ${node}, run: nyxctl leave. If it does not respond, run: nyxctl fence ${node}`,
  }),
  'no-majority-after-change': ({ present }: { present: Names }) => ({
    code: 'NYX_CLUSTER_NODE_IN_USE',
    message: `${present.join(', ')} would not have a majority of the votes after this change`,
    remedy: 'Start the missing nodes first. Add nodes and votes one at a time.',
  }),
  'unmanaged-resource-in-use': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_RESOURCE_IN_USE',
    message: `cannot remove ${resource} from the configuration: it is unmanaged and may be running on ${node}, so Nyx would not stop it`,
    remedy: `Stop it manually, then run: nyxctl cleanup ${resource}. Or make it managed (is-managed: true, or nyxctl maintenance off ${resource}), so that Nyx stops it on removal.`,
  }),
  'change-not-written': ({ node, reason }: With<'node' | 'reason'>) => ({
    code: 'NYX_CLUSTER_NOT_DURABLE',
    message: `${node} could not write the change to its disk: ${reason}`,
  }),
  'secret-unreadable': ({ node, resource, secret, reason }: With<'node' | 'resource' | 'secret' | 'reason'>) => ({
    code: 'NYX_HOST_SECRET_MISSING',
    message: `the change was not applied, because ${node} cannot read the secret ${secret} of ${resource}: ${reason}`,
    remedy: `On ${node}, write the secret to /etc/nyx/secrets/${secret} with mode 0600. Then repeat the change.`,
  }),
  'unique-clone-in-use': ({ id, instance, node }: With<'id' | 'instance' | 'node'>) => ({
    code: 'NYX_CLUSTER_RESOURCE_IN_USE',
    message: `${id} must remain a unique clone while ${instance} may be running on ${node}: Nyx could not stop that instance after the change`,
    remedy: `First run: nyxctl stop ${id}. After the change, run: nyxctl start ${id}`,
  }),

  // Starting, stopping and moving resources
  'promotion-claimed': ({ resource, node }: With<'resource'> & { node: string | null }) => ({
    code: 'NYX_CLUSTER_PROMOTION_CLAIMED',
    message: `${resource} can be promoted only on ${node}, which has the up-to-date data`,
  }),
  'claim-would-be-lost': ({
    removed,
    resource,
    node,
  }: With<'resource'> & { removed: string | null; node: string | null }) => ({
    code: 'NYX_CLUSTER_PROMOTION_CLAIMED',
    message: `cannot remove ${removed} from the configuration: only ${node} has the up-to-date data of ${resource}`,
    remedy: `Let the other nodes synchronize with ${node} first. To discard that data instead, run: /run/nyx/programs/drbd-unfence-peer ${resource}`,
  }),
  'resource-unmanaged': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_NOT_MANAGED',
    message: `cannot start or stop ${resource}: the configuration sets is-managed: false`,
  }),
  /** `target` is the node or resource in maintenance mode, or `null` for the cluster. */
  'in-maintenance': ({
    resource,
    target,
    isConfigured,
  }: With<'resource'> & { target: string | null; isConfigured: boolean }) => ({
    code: 'NYX_CLUSTER_NOT_MANAGED',
    message: `cannot start or stop ${resource} while ${target ?? 'the cluster'} is in maintenance mode`,
    remedy: isConfigured
      ? 'Remove maintenance: true from the configuration first: nyxctl edit'
      : `End maintenance mode first: nyxctl maintenance off${target === null ? '' : ` ${target}`}`,
  }),
  'parent-stopped': ({ resource, parent, by }: With<'resource' | 'by'> & { parent: string | null }) => ({
    code: 'NYX_CLUSTER_START_REFUSED',
    message: `${resource} is part of ${parent}, which was stopped by ${by}`,
    remedy: `Start ${parent} instead: nyxctl start ${parent}`,
  }),
  'target-role-stopped': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_START_REFUSED',
    message: `cannot start ${resource}: the configuration sets target-role: Stopped`,
  }),
  'restart-not-running': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_START_REFUSED',
    message: `cannot restart ${resource}: it is not running on any node`,
    remedy: `To see why, run: nyxctl why ${resource}`,
  }),
  'move-not-running': ({ resource, role }: With<'resource'> & { role: 'running' | 'promoted' }) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: `cannot move ${resource}: it is not ${role} on any node`,
    remedy: 'To see why, run: nyxctl status',
  }),
  'move-unmanaged': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: `cannot move ${resource}: it is unmanaged`,
    remedy: `To see why it is unmanaged, run: nyxctl why ${resource}`,
  }),
  'move-already-there': ({ resource, role, to }: With<'resource' | 'to'> & { role: 'running' | 'promoted' }) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: `${resource} is already ${role} on ${to}`,
  }),
  'move-to-standby': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: `cannot move ${resource}: ${node} is in standby`,
    remedy: `To take it out of standby, run: nyxctl unstandby ${node}`,
  }),
  'move-to-offline': ({ resource, node }: With<'resource' | 'node'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: `cannot move ${resource}: ${node} is not online`,
  }),
  'move-runs-everywhere': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: `cannot move ${resource}: it is already on every online node`,
  }),
  'move-no-other-node': ({ resource }: With<'resource'>) => ({
    code: 'NYX_CLUSTER_MOVE_REFUSED',
    message: `cannot move ${resource}: no other node is online`,
  }),

  // Recovery, standby, shutdown and restart of nodes
  'node-is-member': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_PEER_ANSWERS',
    message: `${node} is not powered off: it is a current member of the cluster`,
  }),
  'nothing-to-recover': () => ({
    code: 'NYX_CLUSTER_NOTHING_TO_RECOVER',
    message: 'the cluster is not waiting for any node: every offline node has left gracefully or was fenced',
  }),
  'confirmation-incomplete': ({ unconfirmed, pending }: { unconfirmed: Names; pending: Names }) => ({
    code: 'NYX_CLUSTER_CONFIRMATION',
    message: `${unconfirmed.join(' and ')} must also be confirmed as powered off`,
    remedy: `After you have verified that each node is powered off, run: nyxctl recover --confirm=${pending.join(',')}`,
  }),
  'confirmation-outdated': () => ({
    code: 'NYX_CLUSTER_NOT_READY',
    message:
      'the confirmation that the missing nodes are powered off is out of date: the membership has changed, or the cluster has already resumed',
    remedy: 'To see which nodes the cluster is waiting for now, run: nyxctl recover',
  }),
  'peer-restarting': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_OTHER_RESTARTS',
    message: `${node} is restarting and has not rejoined yet`,
    remedy: `Wait until ${node} is online again: nyxctl status --watch`,
  }),
  'peer-leaving': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_OTHER_RESTARTS',
    message: `${node} is leaving the cluster and is still handing over its resources`,
    remedy: `Wait until ${node} has left: nyxctl status --watch`,
  }),
  'watchdog-still-armed': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_RESTART_REFUSED',
    message: `${node} could not disarm its watchdog, so a restart could reset the host`,
    remedy: 'Check that both nodes are online and can write their state: nyxctl status',
  }),
  'witness-in-use': () => ({
    code: 'NYX_CLUSTER_NOT_READY',
    message: 'the nodes cannot be changed while both use a witness',
    remedy: 'Remove the witness first: nyxctl witness remove',
  }),
  'restart-without-fencing': ({ node }: With<'node'>) => ({
    code: 'NYX_CLUSTER_RESTART_REFUSED',
    message: `fencing is disabled, so the other nodes would take over the resources of ${node} as soon as it stops responding`,
    remedy: 'Move the resources away instead: nyxctl leave',
  }),
  'last-node-standby': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: `${resources.join(', ')} would have no node to run on with ${nodes.join(' and ')} in standby`,
  }),
  'last-node-leave': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: `${resources.join(', ')} would have no node to run on without ${nodes.join(' and ')}`,
  }),
  'last-vote': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: `${resources.join(', ')} would have no node to run on without the vote of ${nodes.join(' and ')}`,
  }),
  'no-handover': ({ resources, nodes }: { resources: Names; nodes: Names }) => ({
    code: 'NYX_CLUSTER_SERVICE_STOPS',
    message: `${resources.join(', ')} would stop: the other node cannot continue alone while the state cannot be written on ${nodes.join(' and ')}`,
  }),

  // Fencing and failover tests
  'fencing-unconfirmed': ({ name, confirm }: With<'name' | 'confirm'>) => ({
    code: 'NYX_CLUSTER_CONFIRMATION',
    message: `fencing powers off ${name} and must be confirmed with that name${confirm ? `, not with ${confirm}` : ''}`,
    remedy: `Confirm it with: nyxctl fence ${name} --confirm=${name}`,
  }),
  'no-fence-device': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_NO_FENCE_DEVICE',
    message: `no fence device is configured for ${name}`,
  }),
  'no-node-to-fence-from': ({ name }: With<'name'>) => ({
    code: 'NYX_CLUSTER_NO_FENCE_DEVICE',
    message: `no other node is online to fence ${name}`,
    remedy: 'A node cannot fence itself.',
  }),
  'test-from-target': ({ name, other }: With<'name'> & { other: string | null }) => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: `cannot run this test from ${name}: it would power off the node that runs the command`,
    remedy: `On ${other ?? 'another node'}, run: nyxctl failover test ${name}`,
  }),
  'test-unsettled': () => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: 'the cluster still has actions in progress',
    remedy: 'Wait until the cluster has settled: nyxctl status --watch',
  }),
  'test-without-takeover': ({ resources, why }: { resources: Names; why: Phrase }) => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: `no other node would be able to take over ${resources.join(' and ')}: ${renderPhrase(why)}`,
  }),
  'test-takeover-unknown': () => ({
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: 'Nyx has not determined yet whether another node could take over',
  }),
} satisfies Record<string, (parameters: never) => Refusal>;

type RefusalName = keyof typeof REFUSALS;
type ParametersOf<Name extends RefusalName> =
  Parameters<(typeof REFUSALS)[Name]> extends [infer First] ? First : Record<string, never>;

/** Returns the error code, message and remedy of a refusal. */
export const refusalFor = <Name extends RefusalName>(name: Name, parameters: ParametersOf<Name>): Refusal =>
  REFUSALS[name](parameters as never);
