import type { ErrorDescription } from './error-description.ts';

/** Errors and warnings of the resource manager. */
export const CLUSTER_ERRORS = {
  NYX_CLUSTER_NOT_QUORATE: {
    meaning: 'The change was refused because this partition has no quorum.',
    remedy:
      'Start the missing nodes. If you have verified that they are powered off, confirm it with: [[nyxctl recover]]',
  },
  NYX_CLUSTER_NOT_READY: {
    meaning: 'This node has not received the cluster state yet, or the cluster has not been created yet.',
    remedy: 'See what the node is waiting for, and how to proceed, with: [[nyxctl status]]',
  },
  NYX_CLUSTER_WAITING_FOR_PEERS: {
    meaning: 'The nodes in this partition are waiting for other nodes before they manage resources.',
    remedy:
      'Start the other nodes. If you have verified that they are powered off, confirm it with: [[nyxctl recover]]',
  },
  NYX_CLUSTER_FORMER_NODE: {
    meaning:
      'A host that was removed from the cluster while powered off has started again with its old configuration. That host and the cluster cannot fence each other, so whichever of the two started later does not start any resources.',
    remedy:
      'On the removed host, run: [[?# systemctl disable --now nyxd]]. If `nyxctl status` on that host says that it is waiting but services are running there, power the host off instead. The remaining cluster then resumes automatically.',
  },
  NYX_CLUSTER_PEER_LOST: {
    meaning:
      'The two nodes have lost contact. Changes are refused until the peer is back, fenced, or confirmed to be powered off.',
    remedy:
      'Wait until the peer is fenced. If that fails, `nyxctl status` says how to repair it. If you have verified that the peer is powered off, confirm it with: [[nyxctl recover]]',
  },
  NYX_CLUSTER_PEER_ANSWERS: {
    meaning: 'A node that you confirmed as powered off still responds on a network.',
    remedy: 'Power the node off, or find out why it cannot join: [[nyxctl links]]',
  },
  NYX_CLUSTER_NOTHING_TO_RECOVER: {
    meaning: 'The cluster is not waiting for any absent node.',
    remedy: 'Check the state of the cluster with: [[nyxctl status]]',
  },
  NYX_CLUSTER_NODE_IN_USE: {
    meaning: 'A node can be removed or replaced only if it runs no resources and a majority of the nodes is online.',
    remedy: 'First run this on that node: [[?# nyxctl daemon stop]]',
  },
  NYX_CLUSTER_NODE_ID_CHANGED: {
    meaning: 'The configuration gives an existing node a different ID. The other nodes would no longer recognize it.',
    remedy: 'Restore the ID. To use another ID, remove the node and add it again.',
  },
  NYX_CLUSTER_RING_PORT_OMITTED: {
    meaning: 'The configuration omits `ring-port`, but the cluster does not use the default ports.',
    remedy: 'Add `ring-port` to the configuration, with the port that the cluster uses.',
  },
  NYX_CLUSTER_DUPLICATE_NODE: {
    meaning: 'Two hosts run as the same node, for example a virtual machine and its clone.',
    remedy:
      'Confirm that a second host exists, because replayed datagrams look the same. Disconnect or power off the host that is the copy. Before it returns, disable nyxd on it and delete /etc/nyx and /var/lib/nyx there.',
  },
  NYX_CLUSTER_NODE_EXISTS: {
    meaning: 'A node with this name or address has already joined the cluster.',
    remedy:
      'To take the place of that node, use an invitation from: [[nyxctl invitation create --replace NODE]]. Otherwise rename this host.',
  },
  NYX_CLUSTER_NO_COMMON_NETWORK: {
    meaning:
      'A new node cannot join unless, for each cluster link, it has an address in the same network as all other nodes.',
    remedy:
      'Give the new host an address in the network of each link, or specify its address for each link: [[?# nyxctl join ADDRESS --link ADDRESS]]',
  },
  NYX_CLUSTER_RESOURCE_IN_USE: {
    meaning:
      'A resource cannot be removed or renamed while it may be running where Nyx cannot stop it: it is unmanaged or migrating, or its node is offline and has not been fenced.',
    remedy:
      'Stop the resource manually, then run: [[nyxctl cleanup]]. Or make the resource managed, so that the cluster stops it when it is removed.',
  },
  NYX_CLUSTER_REMOVED_RUNS: {
    meaning:
      'A resource that was removed from the configuration, renamed or replaced has not been stopped yet. Its replacement waits for that stop.',
    remedy:
      'The resource is stopped once its node is reachable and maintenance mode is off. If its stop has failed, fix the cause and run: [[nyxctl cleanup]]',
  },
  NYX_CLUSTER_OVERTAKEN: {
    meaning: 'The submitted configuration is based on an outdated version and would undo a later change.',
    remedy: 'Repeat the change on the current configuration: [[nyxctl config edit]]',
  },
  NYX_CLUSTER_UNKNOWN_VERSION: {
    meaning: 'That version of the configuration never existed or is no longer in the history.',
    remedy: 'List the available versions with: [[nyxctl config history]]',
  },
  NYX_CLUSTER_DATAGRAMS_REJECTED: {
    meaning: 'A ring port receives datagrams that cannot be authenticated. Their source address may be forged.',
    remedy:
      'If the sender is a node that cannot join, compare its cluster key and node list with those of this node. If it is not a node of this cluster, stop it or block it in the firewall. Never block the address of a node, because the source address may be forged.',
  },
  NYX_CLUSTER_DIVERGED: {
    meaning:
      'Nodes had conflicting versions of the configuration. The cluster kept one version and saved the other to a file.',
    remedy:
      'Compare the saved configuration file with the current configuration. If the saved one is correct, apply it: [[nyxctl config apply FILE]]',
  },
  NYX_CLUSTER_NOT_DURABLE: {
    meaning: 'The change was not made, because a cluster node could not write it to disk.',
    remedy: "Free up space on the affected node's disk, or repair the disk, and repeat the command.",
  },
  NYX_CLUSTER_TOO_MANY_QUERIES: {
    meaning: 'The query was refused, because this API client already has too many queries in progress.',
    remedy: 'Wait for the earlier queries to complete, then retry.',
  },
  NYX_CLUSTER_QUERY_TOO_COSTLY: {
    meaning: 'The query exceeded its time or memory limit. Nothing was changed.',
    remedy:
      'Repeat the query with a smaller configuration or fewer what-if assumptions. If even a small query fails, check for a hang on this host, such as a stuck file system.',
  },
  NYX_CLUSTER_OUTCOME_UNKNOWN: {
    meaning:
      'A cluster node or the connection to the cluster was lost during the change, so it is unknown whether the change was applied.',
    remedy:
      'The change may still take effect. When the nodes are in contact again or fenced, check it with `nyxctl events` or `nyxctl config show` before you repeat it.',
  },
  NYX_CLUSTER_UNKNOWN_NODE: {
    meaning: 'The cluster has no node with this name.',
    remedy: 'List the nodes with: [[nyxctl status]]',
  },
  NYX_CLUSTER_UNKNOWN_RESOURCE: {
    meaning: 'The cluster has no resource with this name.',
    remedy: 'List the resources with: [[nyxctl status]]',
  },
  NYX_CLUSTER_UNKNOWN_DEVICE: {
    meaning: 'The configuration has no fence device with this name.',
    remedy: 'List the fence devices (under the key fencing) with: [[nyxctl config show]]',
  },
  NYX_CLUSTER_UNKNOWN_ALERT: {
    meaning: 'The configuration has no alert recipient with this name.',
    remedy: 'List the alert recipients (under the key alerts) with: [[nyxctl config show]]',
  },
  NYX_CLUSTER_UNKNOWN_USER: {
    meaning: 'The cluster has no user with this name.',
    remedy: 'List the users with: [[nyxctl user list]]. To add a user: [[nyxctl user add NAME]]',
  },
  NYX_CLUSTER_USER_CHANGED: {
    meaning: 'Another request changed the same user account at the same time, so this change was not made.',
    remedy: 'Sign in again and repeat the change.',
  },
  NYX_CLUSTER_TOO_MANY_USERS: {
    meaning: 'The cluster has reached the maximum number of users.',
    remedy: 'Delete a user who no longer needs access: [[nyxctl user remove NAME]]',
  },
  NYX_CLUSTER_OLDER_MEMBER: {
    meaning: 'A cluster node runs an older version of Nyx that does not support this command or configuration.',
    remedy: 'Install the same version of Nyx on all nodes.',
  },
  NYX_CLUSTER_SERVICE_STOPS: {
    meaning: 'The command would, or might, leave a running service without any node to run on.',
    remedy: 'Bring another node back first, or repeat the command with --yes if the service may stop.',
  },
  NYX_CLUSTER_STALE_REPLICA: {
    meaning:
      'The cleanup could promote a replica that has missed writes, because its clone has no running primary. Or it would connect a DRBD replica that has writes which its peer lacks.',
    remedy:
      'Start the last primary first, or back up the DRBD disk. Only if you can give up those writes, repeat the command with --yes.',
  },
  NYX_CLUSTER_ACKNOWLEDGMENT_REFUSED: {
    meaning: 'The problem has ended or cannot be acknowledged, or the reason is missing.',
    remedy: 'List the current problems with: [[nyxctl ack]]',
  },
  NYX_CLUSTER_MOVE_REFUSED: {
    meaning: 'The resource cannot be moved to the requested node.',
    remedy: 'See where the resource runs, and why, with: [[nyxctl status]]',
  },
  NYX_CLUSTER_HANDLER_NEEDS_PACEMAKER: {
    meaning: 'A DRBD handler on a node calls Pacemaker, so a failover to that node can fail.',
    remedy: "Replace Pacemaker's handlers with Nyx's in DRBD's configuration.",
  },
  NYX_CLUSTER_HANDOVER_REFUSED: {
    meaning: 'A host could not do its part of the handover between Pacemaker and Nyx.',
    remedy: 'Fix the cause that the message names, and repeat the command.',
  },
  NYX_CLUSTER_HANDOVER_UNFINISHED: {
    meaning: 'A handover between Pacemaker and Nyx is in progress or was interrupted.',
    remedy:
      'Unless `nyxctl adopt` is still running, run it again. To return to Pacemaker, run: [[nyxctl adopt --undo]]',
  },
  NYX_CLUSTER_NOT_MANAGED: {
    meaning: 'The resource cannot be started or stopped, because it is unmanaged or in maintenance mode.',
    remedy: 'See who made the resource unmanaged or put it in maintenance mode with: [[nyxctl status]]',
  },
  NYX_CLUSTER_START_REFUSED: {
    meaning:
      'The resource cannot be started or restarted, for example because its group is stopped or there is no running instance to restart.',
    remedy: 'Find out why the resource is not running with: [[nyxctl why RESOURCE]]',
  },
  NYX_CLUSTER_FAILOVER_TEST_REFUSED: {
    meaning:
      "A failover test cannot run now: a service would have no node to fail over to, or the test's result could not be observed.",
    remedy: 'Check the cluster with: [[nyxctl status]]',
  },
  NYX_CLUSTER_MEASUREMENT_REFUSED: {
    meaning: 'A fence device cannot be measured now, because powering off the node could interrupt a service.',
    remedy: 'Check the cluster with: [[nyxctl status]]',
  },
  NYX_CLUSTER_POWER_ON_REFUSED: {
    meaning:
      'A node cannot be powered on: it is not fenced, its fencing is unsettled, or no device controls its power.',
    remedy: 'Check the cluster with: [[nyxctl status]]',
  },
  NYX_CLUSTER_RESTART_REFUSED: {
    meaning:
      'The request to restart nyxd while its resources keep running was refused, because the other nodes would not wait for this node to return.',
    remedy: 'Move the resources off this node and stop nyxd instead: [[nyxctl daemon stop]]',
  },
  NYX_CLUSTER_OTHER_RESTARTS: {
    meaning: 'Another node is restarting nyxd, so this node must stay in the cluster until that node is back.',
    remedy: 'Wait until the restarting node is online again.',
  },
  NYX_CLUSTER_CONFIRMATION: {
    meaning: 'This irreversible action must be confirmed with the names of the affected nodes.',
    remedy: 'Repeat the command with --confirm=NODE.',
  },
  NYX_CLUSTER_NO_FENCE_DEVICE: {
    meaning: 'The node cannot be fenced: it has no fence device, or no other node is available to use the device.',
    remedy: 'Configure a fence device for the node.',
  },
  NYX_CLUSTER_WITNESS_UNUSABLE: {
    meaning: 'A node cannot use the witness, so fencing or a casting vote decides which node continues.',
    remedy:
      'Repair the witness or the network to it. Nyx uses it again automatically. To test it, run: [[nyxctl doctor]]',
  },
  NYX_CLUSTER_WITNESS_DISARMED: {
    meaning: 'The witness and the watchdogs are suspended. Only the node with the casting vote can continue alone.',
    remedy: 'When the planned work is done, run: [[nyxctl witness arm]]',
  },
  NYX_CLUSTER_WITNESS_NOT_RECORDED: {
    meaning: "A node continues alone, but could not write that to the witness's record.",
    remedy: 'Repair the witness. After `nyxctl recover`, keep the other node off until the record is written.',
  },
  NYX_CLUSTER_WITNESS_STUCK: {
    meaning: 'The nodes must change how they use the witness, but one of them cannot save that to its disk.',
    remedy: 'Free space on the state disk of that node, or repair it. Nyx retries automatically.',
  },
  NYX_CLUSTER_WATCHDOG_NOT_ARMED: {
    meaning:
      'A node of a cluster with a witness has no armed watchdog, so a takeover needs a fence device or an operator.',
    remedy:
      'Give the node a working watchdog (watchdog.self-fencing) or fence device. Without either, failover from it needs an operator. To check the host, run: [[nyxctl doctor]]',
  },
  NYX_CLUSTER_FENCING_FAILS: {
    meaning: 'Failover is blocked, because a lost node could not be fenced yet.',
    remedy:
      'Repair the fence device; fencing is retried automatically. If you have verified that the node is powered off, confirm it with: [[nyxctl recover]]',
  },
  NYX_CLUSTER_STOP_BLOCKED: {
    meaning:
      'A resource could not be stopped. Its node is not fenced, because no other node could take over, so the resource is blocked.',
    remedy:
      'Fix the error that the resource agent reports, or stop the resource manually. Then run: [[nyxctl cleanup]]',
  },
  NYX_CLUSTER_UNFENCING_FAILS: {
    meaning:
      'A node could not be unfenced (given access to a shared disk, for example), so resources that require unfencing run on other nodes.',
    remedy: 'Fix the error that the fence agent reports on the affected node; unfencing is retried automatically.',
  },
  NYX_CLUSTER_STANDBY_ON_FAIL: {
    meaning: 'A node is in standby, because an operation with on-fail: standby failed on it.',
    remedy: 'Fix the cause of the failure, then run: [[nyxctl cleanup --node NODE]]',
  },
  NYX_CLUSTER_UNFENCED: {
    meaning: 'Fencing is disabled in the configuration, so a service may run on two nodes at once.',
    remedy: 'Configure a fence device for every node.',
  },
  NYX_CLUSTER_FILE_DIFFERS: {
    meaning: "A node's configuration file differs from the cluster's current configuration.",
    remedy:
      'To keep the current configuration: [[nyxctl config show --output FILE]]. To preview what the file would change: [[nyxctl config plan FILE]]',
  },
  NYX_CLUSTER_SETTINGS_PENDING: {
    meaning: 'A setting of the current configuration is not in effect on a node until nyxd reloads or restarts there.',
    remedy: 'The steps depend on the setting. To see them, run: [[nyxctl status]]',
  },
  NYX_CLUSTER_LINK_UNUSABLE: {
    meaning: 'A node cannot bind the address or the UDP port of one of its links.',
    remedy: 'Restore the address, or stop the process that holds the port. Nyx retries automatically.',
  },
  NYX_CLUSTER_PROMOTION_CLAIMED: {
    meaning:
      'Only one particular node may promote a replicated resource now, because the data on the other nodes may be outdated.',
    remedy:
      'Bring the node with the up-to-date data back online. The other nodes then resynchronize automatically and can be promoted again.',
  },
  NYX_CLUSTER_NETWORK_BROKEN: {
    meaning: 'A node has a local network failure, so clients cannot reach its services.',
    remedy:
      "Check the node's interfaces, cables and switch ports. Meanwhile, services move to a node that clients can reach, if there is one.",
  },
  NYX_CLUSTER_ADDRESS_CONFLICT: {
    meaning: 'Another host uses a floating address, so clients may reach that host instead of the service.',
    remedy: 'Remove the address from the other host, or give the service an unused address.',
  },
  NYX_CLUSTER_FILES_DISAGREE: {
    meaning: 'The cluster cannot be created, because its nodes have different configuration files.',
    remedy:
      'Use the same configuration file on every node. On each node whose file you have changed, run: [[?# systemctl restart nyxd]]',
  },
  NYX_CLUSTER_CREATED_SEPARATELY: {
    meaning: 'The nodes belong to two clusters that were created separately and cannot be merged.',
    remedy:
      'Decide which cluster to keep. If the configuration and the users of the other cluster are not needed, stop nyxd on its nodes and delete /var/lib/nyx there.',
  },
  NYX_CLUSTER_SETTINGS_DIFFER: {
    meaning: 'Two nodes differ in a setting that must be the same on all nodes.',
    remedy:
      'Make the differing setting the same in the configuration files of both nodes, and restart nyxd. If one of the two hosts was removed from the cluster, run on it: [[?# systemctl disable --now nyxd]]',
  },
  NYX_CLUSTER_REPORTING_FAILED: {
    meaning:
      'A bug in Nyx has interrupted the logging of events or the review of alerts. Some may be missing. Resources, fencing and failover are not affected.',
    remedy:
      'The problem ends ten minutes after the last error. To collect the logs for a bug report, run: [[nyxctl report]]',
  },
  NYX_CLUSTER_STATE_INCONSISTENT: {
    meaning:
      'A node cannot trust its replica of the cluster state, because of a bug in Nyx or a configuration that its release cannot read. Resources keep running, but are not recovered, and changes are refused.',
    remedy:
      'Save the output of `nyxctl events --since 0 --json` for a bug report. To resynchronize the state, run: [[nyxctl cleanup]]',
  },
  NYX_CLUSTER_STATE_UNREADABLE: {
    meaning: 'The stored cluster state cannot be read, or has a format that this version of Nyx does not support.',
    remedy:
      'If another version of Nyx wrote the file, install that version. If the file is damaged and another node has a readable state, stop nyxd and move the file away; the node then gets the state from its peers, also if they are waiting for it. If no node has a readable state, create the cluster again with: [[nyxctl restore FILE]]',
  },
  NYX_CLUSTER_NODE_UNFIT: {
    meaning:
      'A node responds, but cannot store the cluster state or launch agents. Its services are left running while they work. It is fenced if it keeps a service down that the other nodes can run.',
    remedy:
      'Check the system disk, the free space in /run and the process limit on that node. Nyx retests it every second.',
  },
  NYX_CLUSTER_SHUTDOWN_FAILED: {
    meaning:
      'Nyx has exited although resources may still run on the node. The other nodes fence it before they take over.',
    remedy: 'Reboot this host, or fix the cause and run: [[systemctl start nyxd]]',
  },
  NYX_CLUSTER_STATE_UNWRITABLE: {
    meaning: 'A node cannot join the cluster, because it cannot write to its state directory.',
    remedy: 'Free up space on the disk of the state directory, or repair the disk.',
  },
  NYX_CLUSTER_MULTIPLY_ACTIVE: {
    meaning:
      'A resource is running on more than one node. Its multiple-active setting decides the recovery: by default it is stopped everywhere and started on one node.',
    remedy: 'Find out what started the resource outside the cluster, such as a unit that is enabled at boot.',
  },
  NYX_CLUSTER_ALERT_UNDELIVERED: {
    meaning: 'An alert could not be delivered. It is queued and retried for one day.',
    remedy:
      'Check that the node can reach the recipient. Its address is in `nyxctl config show`, or in the secret named there. To correct a secret, use `nyxctl secret set NAME`. Then run, with the name of the alert: [[nyxctl alert test ALERT]]',
  },
  NYX_CLUSTER_DATA_FROZEN: {
    meaning:
      'The primary of a replicated disk has lost its peer. I/O is suspended until it is certain that the peer has not been promoted too.',
    remedy: 'If the peer is powered off and cannot be fenced, run: [[nyxctl recover]]',
  },
  NYX_CLUSTER_DATA_DIFFERS: {
    meaning:
      'A verification has found blocks that differ between the replicas of a DRBD volume. Failover remains possible.',
    remedy:
      'DRBD cannot tell which copy is right. Back up the data, and then choose a copy as described in docs/guides/drbd.md.',
  },
  NYX_CLUSTER_DATA_UNUSABLE: {
    meaning:
      'A node cannot continue with its own replica of a DRBD volume, because the disk is incomplete or missing, or DRBD has refused.',
    remedy: 'Start the node with the other replica. If its data is lost too, create a new volume and restore a backup.',
  },
  NYX_CLUSTER_DRBD_UNSUPPORTED: {
    meaning:
      "A DRBD resource has a third host or uses DRBD's own quorum. Nyx keeps managing it, but a failure can keep its service down.",
    remedy: "Use exactly two DRBD hosts and DRBD's fencing instead of its quorum, as described in docs/guides/drbd.md.",
  },
  NYX_CLUSTER_DATABASE_DATA_LOSS: {
    meaning: 'The promotion would give up writes that only the other copy of the database may have.',
    remedy: 'Bring the other copy back. Only if it is lost for good, repeat the command with --accept-data-loss.',
  },
  NYX_CLUSTER_DATABASE_REFUSED: {
    meaning: "The state of a database's copies does not allow the command.",
    remedy: 'To see the state of each copy, run: [[nyxctl status]]',
  },
  NYX_CLUSTER_REPLICA_BEHIND: {
    meaning: 'The replica of a database is catching up or being rebuilt, and cannot take over yet.',
    remedy: 'Wait until the replica is current, and keep both nodes running.',
  },
  NYX_CLUSTER_REPLICA_BROKEN: {
    meaning: 'The replica of a database does not replicate, so it cannot take over.',
    remedy:
      "Repair the cause that the server's error names, or replace the copy with `nyxctl database rebuild RESOURCE NODE`.",
  },
  NYX_CLUSTER_REPLICA_HELD: {
    meaning: 'A copy of a database stays disconnected, because it may have acknowledged writes that the primary lacks.',
    remedy: 'Save what you need from that copy, and replace it with `nyxctl database rebuild RESOURCE NODE`.',
  },
  NYX_CLUSTER_DATA_PARTED: {
    meaning:
      'A replicated disk is no longer replicating: both nodes wrote to it while disconnected (split brain), or it was disconnected manually.',
    remedy:
      "Decide which node's writes to discard, and back up its disk, because any reconnection can erase them. Then reconnect as described in docs/guides/drbd.md.",
  },
  NYX_CLUSTER_KEY_ROTATION_DUE: {
    meaning: 'A host was replaced or restored, and a node still accepts the cluster key of the old host.',
    remedy: 'Keep the old host off. When all nodes are online, run: [[nyxctl key rotate]]',
  },
  NYX_CLUSTER_REVOKED_CREDENTIAL_USED: {
    meaning:
      'A node accepted commands with a token, invitation or user that a separated node had removed. Their effects may remain.',
    remedy:
      'As an administrator, review the requests with `nyxctl audit`, and undo any unwanted change, such as a new user. Then end this warning with: [[nyxctl ack PROBLEM --reason TEXT]]',
  },
  NYX_CLUSTER_DISK_FULL: {
    meaning:
      'The file system of the state directory or of /run has no free blocks or inodes. Nyx stores the cluster state in reserved space, but services and their agents can fail, and logs and secrets may not be stored.',
    remedy: 'Free up space on that node. To see whether blocks or inodes are used up, run `df -h` and `df -i` there.',
  },
  NYX_CLUSTER_DATA_DISK_LOST: {
    meaning: 'The backing disk of a replicated disk has failed or was detached. Data is read from the peer.',
    remedy:
      'Repair the disk, and run on its node: [[?# drbdadm attach NAME]]. To replace it, follow docs/guides/drbd.md.',
  },
  NYX_CLUSTER_LAUNCH_FAILED: {
    meaning:
      "A node cannot launch a resource's agent, for example because a secret is missing or /run is full. The node is fenced only if this keeps a service down that the other nodes can run.",
    remedy:
      'Fix the cause on that node. The agent is the script or systemd unit with which Nyx starts, stops and monitors the resource. Nyx checks every few seconds, and then continues automatically.',
  },
  NYX_CLUSTER_RESOURCE_BANNED: {
    meaning:
      'The resource was banned from a node with crm_resource --ban, either by an operator or by its agent (for example, because the data on that node differs from the others).',
    remedy: 'If the agent set the ban, fix the problem that it reports. Then run: [[nyxctl cleanup RESOURCE]]',
  },
  NYX_CLUSTER_ATTRIBUTE_UNFIT: {
    meaning: 'An agent set a node attribute with an empty name, or with a name or value that is too long.',
    remedy:
      'Make the agent use short, non-empty attribute names and short values. Attributes are meant for states and scores, and every node stores all of them.',
  },
  NYX_CLUSTER_TOO_MANY_ATTRIBUTES: {
    meaning:
      'The attributes that agents set for a node have reached their count or size limit, so new ones are refused.',
    remedy: 'Find the agent that keeps creating new attribute names with crm_attribute or attrd_updater.',
  },
  NYX_CLUSTER_MESSAGE_INVALID: {
    meaning: 'This node dropped a message from another node, because the local version of Nyx does not understand it.',
    remedy: 'Install the same version of Nyx on every node.',
  },
  NYX_CLUSTER_MESSAGE_UNSENT: {
    meaning:
      'A node could not send a message to the other nodes, because the message is too large or invalid. The operation or request in that message does not run.',
    remedy:
      'Undo the latest configuration change if the problem began with it. Then run `nyxctl report`, and attach the file to a bug report.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
