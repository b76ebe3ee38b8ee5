import type { ErrorDescription } from './error-description.ts';

/** Errors and warnings of the resource manager. */
export const CLUSTER_ERRORS = {
  NYX_CLUSTER_NOT_QUORATE: {
    meaning: 'The change needs a quorate partition and this one is not.',
    remedy: 'Start the missing nodes. If you have seen that they are off, say so with: nyxctl recover',
  },
  NYX_CLUSTER_NOT_READY: {
    meaning: 'This node does not have the state of the cluster yet, or the cluster has not been founded.',
    remedy: 'See what it waits for, and how to end that, with: nyxctl recover',
  },
  NYX_CLUSTER_PEERS_AWAITED: {
    meaning: 'The nodes that are here wait for others before they decide for the cluster.',
    remedy: 'Start the others. If you have seen that they are off, say so with: nyxctl recover',
  },
  NYX_CLUSTER_FORMER_NODE: {
    meaning:
      'A host that was removed while it was off is back with its files. It and the cluster cannot isolate each other, so whichever begins later starts nothing.',
    remedy:
      'On the host that was removed: systemctl disable --now nyxd. Where its status says that it waits while services run there, switch it off instead. The cluster then goes on by itself.',
  },
  NYX_CLUSTER_PEER_LOST: {
    meaning:
      'Of two nodes that lost each other neither may change the cluster until the other one is back, was isolated or is known to be off.',
    remedy: 'Wait for its isolation. If you have seen that it is off, say so with: nyxctl recover',
  },
  NYX_CLUSTER_PEER_ANSWERS: {
    meaning: 'A node that is said to be off answers on a network.',
    remedy: 'Switch it off, or find out what keeps it from taking part: nyxctl links',
  },
  NYX_CLUSTER_NOTHING_TO_RECOVER: {
    meaning: 'The cluster waits for no absent node.',
    remedy: 'See what it does wait for with: nyxctl status',
  },
  NYX_CLUSTER_NODE_IN_USE: {
    meaning: 'A node can be taken out of the configuration once it runs nothing, and only by a majority of the nodes.',
    remedy: 'Let it leave first: nyxctl leave',
  },
  NYX_CLUSTER_NODE_EXISTS: {
    meaning: 'The cluster has a node of this name already, and has met it.',
    remedy:
      'If this host takes its place, have the other one leave, then on a member: nyxctl remove NODE. Else give this host another name.',
  },
  NYX_CLUSTER_NO_COMMON_NETWORK: {
    meaning: 'A new node must share a network with all others for each link.',
    remedy: 'Give it an address there, or name its address for each link: nyxctl join ADDRESS --link ADDRESS',
  },
  NYX_CLUSTER_RESOURCE_IN_USE: {
    meaning:
      'A resource that may run and is not managed cannot be taken out of the configuration: it would run on unseen. Nor can a unique clone that runs become something else.',
    remedy: 'Stop it by hand, then: nyxctl cleanup. Or have it managed, and it is stopped when it is taken out.',
  },
  NYX_CLUSTER_REMOVED_RUNS: {
    meaning: 'A resource that was taken out of the configuration has not been stopped yet.',
    remedy: 'Nothing: it is stopped as soon as its node answers and no maintenance forbids it.',
  },
  NYX_CLUSTER_OVERTAKEN: {
    meaning: 'The document was made from an earlier version, and would undo what somebody else has changed since.',
    remedy: 'Make the change from what is in force: nyxctl edit',
  },
  NYX_CLUSTER_UNKNOWN_VERSION: {
    meaning: 'That version of the configuration is not kept: it never was, or others have taken its place.',
    remedy: 'See those that are with: nyxctl config history',
  },
  NYX_CLUSTER_DIVERGED: {
    meaning: 'Two histories of the configuration were found; the one that is not in force was kept in a file.',
    remedy: 'Compare the file with the configuration in force and apply what is right: nyxctl config apply FILE',
  },
  NYX_CLUSTER_NOT_DURABLE: {
    meaning: 'A member could not write the change to its disk, so the change was not made.',
    remedy: 'Make room on that disk, or repair it, and repeat the command.',
  },
  NYX_CLUSTER_ADVISOR_BUSY: {
    meaning: 'Several questions of the same caller wait for their answers already.',
    remedy: 'Wait for the answers to the questions that were asked before.',
  },
  NYX_CLUSTER_ADVICE_TOO_COSTLY: {
    meaning: 'An answer would take more time or memory than is given to one question. Nothing was changed.',
    remedy:
      'Ask for less at once: a smaller document, or fewer assumptions. If nothing can be smaller, something hangs on this host, such as a file system.',
  },
  NYX_CLUSTER_OUTCOME_UNKNOWN: {
    meaning: 'The change was under way when a member or the connection was lost; it may come into force or not.',
    remedy: 'See which version is in force with: nyxctl config show',
  },
  NYX_CLUSTER_UNKNOWN_NODE: {
    meaning: 'The command names a node that the configuration does not have.',
    remedy: 'See the names with: nyxctl status',
  },
  NYX_CLUSTER_UNKNOWN_RESOURCE: {
    meaning: 'The command names a resource that the configuration does not have.',
    remedy: 'See the names with: nyxctl status',
  },
  NYX_CLUSTER_UNKNOWN_DEVICE: {
    meaning: 'The configuration has no fence device of that name.',
    remedy: 'See the names under fencing with: nyxctl config show',
  },
  NYX_CLUSTER_UNKNOWN_ALERT: {
    meaning: 'The configuration has no receiver of alerts of that name.',
    remedy: 'See the names under alerts with: nyxctl config show',
  },
  NYX_CLUSTER_UNKNOWN_TICKET: {
    meaning: 'No constraint of the configuration is about a ticket of that name.',
    remedy: 'See the constraints with: nyxctl constraint list',
  },
  NYX_CLUSTER_UNKNOWN_USER: {
    meaning: 'The cluster has no user of that name.',
    remedy: 'See the names with: nyxctl user list. To add one: nyxctl passwd NAME',
  },
  NYX_CLUSTER_USER_CHANGED: {
    meaning: 'Somebody else has changed the user at the same time, so nothing was changed.',
    remedy: 'Sign in again, and repeat it.',
  },
  NYX_CLUSTER_TOO_MANY_USERS: {
    meaning: 'The cluster has as many users as it keeps.',
    remedy: 'Remove one who does not need it any more: nyxctl user remove NAME',
  },
  NYX_CLUSTER_OLDER_MEMBER: {
    meaning: 'A member runs an earlier version of Nyx, which does not know this command.',
    remedy: 'Install the same version on all nodes, and repeat it.',
  },
  NYX_CLUSTER_SERVICE_STOPS: {
    meaning: 'The command would leave a running service without any node to run on.',
    remedy: 'Bring another node back first, or repeat the command with --yes to stop the service.',
  },
  NYX_CLUSTER_MOVE_REFUSED: {
    meaning: 'The resource cannot move to where it was asked to.',
    remedy: 'See where it runs, and why, with: nyxctl status',
  },
  NYX_CLUSTER_NOT_MANAGED: {
    meaning: 'The resource is neither started nor stopped at present, because somebody wants it to be left alone.',
    remedy: 'See who, and why, with: nyxctl status',
  },
  NYX_CLUSTER_START_REFUSED: {
    meaning: 'The resource cannot be started or restarted in this way.',
    remedy: 'See why it does not run with: nyxctl why RESOURCE',
  },
  NYX_CLUSTER_REHEARSAL_REFUSED: {
    meaning: 'A failover cannot be rehearsed now: a service would run nowhere, or nobody would see what comes of it.',
    remedy: 'See what is missing with: nyxctl status',
  },
  NYX_CLUSTER_RESTART_REFUSED: {
    meaning: 'A restart cannot be announced, because the peers would not wait for this node to come back.',
    remedy: 'Move the resources away instead: nyxctl leave',
  },
  NYX_CLUSTER_OTHER_RESTARTS: {
    meaning: 'Another node is being restarted: while it is away this one must stay.',
    remedy: 'Wait until that node is online again.',
  },
  NYX_CLUSTER_CONFIRMATION: {
    meaning: 'What cannot be undone was not confirmed with the names of the nodes that it concerns.',
    remedy: 'Repeat the command with --confirm=NODE.',
  },
  NYX_CLUSTER_NO_FENCE_DEVICE: {
    meaning: 'Nothing can isolate that node: no device is configured for it, or no other node is there to use it.',
    remedy: 'Configure a fence device for the node.',
  },
  NYX_CLUSTER_FENCING_FAILS: {
    meaning: 'A lost node could not be isolated yet, so nothing of it is taken over.',
    remedy:
      'Repair the fence device; it is tried again by itself. If you have seen that the node is off, say so with: nyxctl recover',
  },
  NYX_CLUSTER_UNFENCING_FAILS: {
    meaning:
      'A node has no access yet to what a fence device can cut it off from, such as a shared disk, so what needs that runs elsewhere.',
    remedy: 'Mend what the agent complains of on that node; it is tried again by itself.',
  },
  NYX_CLUSTER_STANDBY_ON_FAIL: {
    meaning: 'A node runs nothing, because an operation with on-fail: standby has failed there.',
    remedy: 'Mend what has failed, then: nyxctl cleanup --node NODE',
  },
  NYX_CLUSTER_UNFENCED: {
    meaning: 'The cluster runs without fencing by an explicit setting: a service may run on two nodes at once.',
    remedy: 'Configure a fence device for every node.',
  },
  NYX_CLUSTER_FILE_DIFFERS: {
    meaning: "A node's configuration file differs from the configuration in force.",
    remedy:
      'To keep what is in force: nyxctl config show > FILE. To see what the file would change: nyxctl config plan FILE',
  },
  NYX_CLUSTER_LINKS_DIFFER: {
    meaning: 'The ring of a node uses other links than the configuration in force names.',
    remedy:
      'Write what is in force to the file of that node, then take it over there: nyxctl config show > /etc/nyx/nyx.yaml && nyxctl reload',
  },
  NYX_CLUSTER_PROMOTION_CLAIMED: {
    meaning: 'A replicated resource may be promoted on one node alone, because the data of the others may be older.',
    remedy: 'Bring that node back: the others catch up by themselves, and can be promoted then.',
  },
  NYX_CLUSTER_NETWORK_BROKEN: {
    meaning: "A node's own networks are broken: clients do not reach what runs there.",
    remedy:
      'Look at its interfaces, cables and switch ports. Services move meanwhile to a node that their clients reach, if there is one.',
  },
  NYX_CLUSTER_FILES_DISAGREE: {
    meaning: 'The cluster cannot be founded, because the configuration files of its nodes differ.',
    remedy: 'Make the files equal on every node.',
  },
  NYX_CLUSTER_FOUNDED_APART: {
    meaning: 'Two clusters that were founded apart have met; they do not merge.',
    remedy: 'Decide which configuration is right, and remove the state directory on the nodes of the other.',
  },
  NYX_CLUSTER_SETTINGS_DIFFER: {
    meaning: 'What must be the same on all nodes differs between two of them.',
    remedy:
      'Make that part of the configuration file equal on both nodes and restart the service. If the cluster has removed that host: systemctl disable --now nyxd there.',
  },
  NYX_CLUSTER_STATE_UNREADABLE: {
    meaning: 'The state directory cannot be read or was written by a newer version.',
    remedy:
      'Restore the directory or install the version that wrote it; a node without state catches up from its peers.',
  },
  NYX_CLUSTER_STATE_UNWRITABLE: {
    meaning: 'The state directory cannot be written: what runs goes on, and changes are refused.',
    remedy: 'Make room on that disk, or repair it.',
  },
  NYX_CLUSTER_MULTIPLY_ACTIVE: {
    meaning:
      'A resource was found running on more than one node. What follows, its setting multiple-active says: by default it is stopped everywhere and started once.',
    remedy: 'Find out what started it outside of the cluster, such as a unit that is enabled at boot.',
  },
  NYX_CLUSTER_ALERT_UNDELIVERED: {
    meaning: 'An alert could not be delivered. It is kept, and tried again for a day.',
    remedy: 'See whether its receiver is addressed rightly and can be reached from that node.',
  },
  NYX_CLUSTER_DATA_FROZEN: {
    meaning:
      'The promoted copy of a replicated disk has lost its peer. Programs that use it wait until it is certain that the other copy is not promoted.',
    remedy: 'If the other host is off and cannot be isolated: nyxctl recover',
  },
  NYX_CLUSTER_DATA_PARTED: {
    meaning:
      'The copies of a replicated disk are not kept the same any more: both were written while they were apart, or somebody has disconnected them.',
    remedy: 'Decide whose changes are given up, as docs/guides/drbd.md says.',
  },
  NYX_CLUSTER_DATA_DISK_LOST: {
    meaning: 'The disk below a replicated one has failed, or was detached. Its data are read from the other copy.',
    remedy: 'Replace the disk, then on that node: drbdadm create-md NAME; drbdadm attach NAME',
  },
  NYX_CLUSTER_RESOURCE_BANNED: {
    meaning:
      'Somebody has called crm_resource --ban: a person, or the agent of the resource, such as for a node whose data is not that of the others.',
    remedy: 'If it was the agent, mend what it complains of. Then: nyxctl cleanup RESOURCE',
  },
  NYX_CLUSTER_ATTRIBUTE_UNFIT: {
    meaning: 'An agent gave an attribute no name, or one or a value that is too long.',
    remedy: 'Have the agent write less: attributes are for states and scores, and every node keeps all of them.',
  },
  NYX_CLUSTER_TOO_MANY_ATTRIBUTES: {
    meaning: 'Agents have written so many attributes, or so long ones, that no more are taken for that node.',
    remedy:
      'Find the agent that gives each attribute a new name: crm_attribute and attrd_updater are called by agents.',
  },
  NYX_CLUSTER_MESSAGE_INVALID: {
    meaning: 'A member of the group sent what this version does not understand; it was dropped.',
    remedy: 'Install the same version on every node.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
