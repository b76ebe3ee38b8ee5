import type { ErrorDescription } from './error-description.ts';

/** Validation errors in the configuration file, and in the files and agents that it refers to. */
export const CONFIG_ERRORS = {
  NYX_CONFIG_NOT_TEXT: {
    meaning: 'A configuration, a password or another input is not UTF-8 text.',
    remedy: 'Save the file as UTF-8 text without control characters.',
  },
  NYX_CONFIG_LOOK_ALIKE: {
    meaning: 'A key or a value contains a character that is invisible, or only looks like ASCII.',
    remedy:
      'Replace the character with its ASCII form, such as a plain space, or delete it if it has no width. If the value needs it, put the value in double quotes.',
  },
  NYX_CONFIG_TOO_LARGE: {
    meaning: 'The configuration exceeds the size limit.',
    remedy: 'Remove unneeded content from the file.',
  },
  NYX_CONFIG_EMPTY: {
    meaning: 'The configuration is empty.',
    remedy: 'Add at least the keys cluster and nodes.',
  },
  NYX_CONFIG_SYNTAX: {
    meaning: 'The configuration is not valid YAML.',
    remedy: 'Correct the line that the message shows.',
  },
  NYX_CONFIG_TAB: {
    meaning: 'A line is indented with a tab, which YAML does not allow.',
    remedy: 'Replace the tab with spaces.',
  },
  NYX_CONFIG_MULTIPLE_DOCUMENTS: {
    meaning: 'The file contains more than one YAML document.',
    remedy: 'Keep one YAML document and remove the line with ---.',
  },
  NYX_CONFIG_ALIAS: {
    meaning: 'The configuration uses a YAML alias.',
    remedy: 'Replace the YAML alias with the full value. Put settings shared by all resources under the key defaults.',
  },
  NYX_CONFIG_DUPLICATE_KEY: {
    meaning: 'A key appears twice in the same mapping.',
    remedy: 'Remove one of the duplicate keys.',
  },
  NYX_CONFIG_UNKNOWN_KEY: {
    meaning: 'The configuration has an unknown key.',
    remedy: 'Remove the key, or use the key that the message suggests.',
  },
  NYX_CONFIG_MISSING_KEY: {
    meaning: 'A required key is missing.',
    remedy: 'Add the missing key.',
  },
  NYX_CONFIG_WRONG_TYPE: {
    meaning: 'A value has the wrong type, such as a list instead of a number.',
    remedy: 'Use a value of the type that the message names.',
  },
  NYX_CONFIG_WRONG_VALUE: {
    meaning: 'A configuration key has a value that is not among its allowed values.',
    remedy: 'Use one of the allowed values.',
  },
  NYX_CONFIG_OUT_OF_RANGE: {
    meaning: 'A number or duration is out of range.',
    remedy: 'Use a value in the range that the message names.',
  },
  NYX_CONFIG_DURATION_WITHOUT_UNIT: {
    meaning: 'A duration has no unit, so it could mean seconds or milliseconds.',
    remedy: 'Add a unit: ms, s, min, h or d.',
  },
  NYX_CONFIG_DURATION: {
    meaning: 'A duration is not written as a number and a unit.',
    remedy: 'Write a number and one of the units ms, s, min, h, d, such as 10s.',
  },
  NYX_CONFIG_NAME: {
    meaning: 'A name contains invalid characters or is too long.',
    remedy: 'Choose a name of the form that the message describes.',
  },
  NYX_CONFIG_DUPLICATE_ID: {
    meaning: 'Two resources or fence devices have the same id.',
    remedy: 'Give each resource and fence device a unique id.',
  },
  NYX_CONFIG_UNKNOWN_REFERENCE: {
    meaning: 'The configuration refers to an object, such as a node or resource, that it does not define.',
    remedy: 'Correct the name, or add the missing object.',
  },
  NYX_CONFIG_DUPLICATE_NODE_ID: {
    meaning: 'Two nodes have the same id.',
    remedy: 'Give each node a unique id, and never reuse the id of a removed node.',
  },
  NYX_CONFIG_ADDRESS: {
    meaning: 'A link address or a floating address is not a valid host IP address.',
    remedy: 'Write a valid IPv4 or IPv6 address, and a prefix length that fits it.',
  },
  NYX_CONFIG_DUPLICATE_ADDRESS: {
    meaning: 'Two links, two resources, or a node and a resource have the same address.',
    remedy: 'Use a unique address for each link and each floating address.',
  },
  NYX_CONFIG_UNEQUAL_LINKS: {
    meaning: 'The nodes do not have the same number of links.',
    remedy: 'List one address per link for each node, with the links in the same order.',
  },
  NYX_CONFIG_MIXED_FAMILIES: {
    meaning: 'A link has IPv4 addresses on some nodes and IPv6 addresses on others.',
    remedy: 'Use one address family per link.',
  },
  NYX_CONFIG_HOST_NOT_LISTED: {
    meaning: 'This host is not listed as a node in the configuration.',
    remedy: 'Add the host under nodes, with link addresses that the host has.',
  },
  NYX_CONFIG_TIMING: {
    meaning: 'The ring timing settings are inconsistent with each other.',
    remedy: 'Change the timing value that the message names, or use a timing profile without overrides.',
  },
  NYX_CONFIG_TWO_NODE: {
    meaning: 'The two-node quorum option requires exactly two nodes with one vote each.',
    remedy: 'Remove two-node, or list exactly two nodes.',
  },
  NYX_CONFIG_NO_VOTES: {
    meaning: 'No node has a vote.',
    remedy: 'Give at least one node a vote, or omit votes so that each node has one.',
  },
  NYX_CONFIG_LOOPBACK_LINK: {
    meaning: 'A link has a loopback address, so it carries no heartbeats between hosts.',
    remedy: 'Use addresses on a network between the hosts, or remove the link.',
  },
  NYX_CONFIG_NO_WAIT_FOR_ALL: {
    meaning:
      'Without wait-for-all, the nodes of a two-node cluster would fence each other if the network is down at boot.',
    remedy: 'Remove wait-for-all: false.',
  },
  NYX_CONFIG_FENCE_DEVICE_WITHOUT_TARGETS: {
    meaning: 'A fence device has no targets.',
    remedy: 'List the nodes that the device can fence under targets.',
  },
  NYX_CONFIG_NOTHING_STARTS: {
    meaning:
      'No fence device is configured and fencing is not explicitly disabled, so the cluster starts no resources.',
    remedy: 'Add fence devices or a witness, or set fencing: unfenced.',
  },
  NYX_CONFIG_UNFENCED_DATA: {
    meaning: 'Fencing is disabled, so a network partition can destroy replicated or shared data.',
    remedy: 'Add fence devices or a witness, or set accept-data-loss: true under options.',
  },
  NYX_CONFIG_NODE_WITHOUT_FENCE_DEVICE: {
    meaning: 'A node has no fence device, so its resources cannot fail over if the node is lost.',
    remedy: 'Add the node to the targets of a fence device.',
  },
  NYX_CONFIG_UNSAFE_FENCE_DEVICE: {
    meaning:
      'A fence device is configured so that it could report success while its target still runs, or could fence the wrong node. A running cluster does not use such a device.',
    remedy: 'Correct or replace the device as the message says. In a running cluster: [[nyxctl config edit]]',
  },
  NYX_CONFIG_UNSAFE_REQUIRES: {
    meaning:
      'A writable local file system or a promotable resource has requires: quorum or nothing, so it could be active on two nodes and corrupt its data. A running cluster ignores the value and waits for fencing.',
    remedy: 'Remove requires, or write requires: fencing on the resource. In a running cluster: [[nyxctl config edit]]',
  },
  NYX_CONFIG_SELF_FENCING: {
    meaning:
      'Watchdog self-fencing is enabled, but it is unsafe in this cluster because a single node has quorum on its own.',
    remedy: 'Remove self-fencing and add a witness or fence devices, or use three nodes with majority quorum.',
  },
  NYX_CONFIG_WITNESS: {
    meaning: 'The settings of the witness are invalid or insecure, or conflict with the rest of the configuration.',
    remedy: 'Correct the setting that the message names. A witness needs two nodes, and fencing must be enabled.',
  },
  NYX_CONFIG_EMPTY_GROUP: {
    meaning: 'A group has no members.',
    remedy: 'Add a member, or remove the group.',
  },
  NYX_CONFIG_DUPLICATE_MONITOR: {
    meaning: 'Two monitors of a resource have the same interval, so their results cannot be distinguished.',
    remedy: 'Give each monitor a different interval.',
  },
  NYX_CONFIG_CONSTRAINT_WITHIN: {
    meaning: 'A constraint ties a resource to itself or to its own group.',
    remedy: 'Name another resource, or remove the constraint.',
  },
  NYX_CONFIG_ORDER_LOOP: {
    meaning: 'Mandatory order constraints form a cycle.',
    remedy: 'Remove one of the order constraints in the cycle, or make it optional.',
  },
  NYX_CONFIG_DUPLICATE_CONSTRAINT: {
    meaning: 'Two constraints are equal.',
    remedy: 'Keep only one of the two constraints.',
  },
  NYX_CONFIG_NOT_YET: {
    meaning: 'The configuration uses a feature that this version of Nyx does not support yet.',
    remedy: 'Remove the setting, or wait for a version that supports it.',
  },
  NYX_CONFIG_AGENT_CLASS: {
    meaning: 'An agent name does not match any agent class.',
    remedy: 'Write ocf:PROVIDER:TYPE, such as ocf:heartbeat:IPaddr2, or systemd:UNIT, lsb:SCRIPT, service:NAME.',
  },
  NYX_CONFIG_UNKNOWN_AGENT: {
    meaning: 'An agent is not installed on this host.',
    remedy: 'Correct the name, or install the package that contains the agent on every node.',
  },
  NYX_CONFIG_OPEN_PASSWORD: {
    meaning:
      'The configuration contains a password, a webhook URL or another secret in plain text. It is hidden from viewers and operators, but stays in the configuration history and in every copy of the file.',
    remedy:
      'Write `{ secret: NAME }`, and store the value with `nyxctl secret set NAME`. If the configuration was already applied, change the secret.',
  },
  NYX_CONFIG_REDACTED: {
    meaning:
      'A value contains the placeholder REDACTED. The file comes from a report, or was read by a viewer or an operator.',
    remedy: 'Read the configuration as an administrator, or enter the real value.',
  },
  NYX_CONFIG_STARTED_AT_BOOT: {
    meaning: 'A service that the cluster manages is also started at boot, so it may run on two nodes.',
    remedy: 'Disable the service on every node with the command that the message names.',
  },
  NYX_CONFIG_PROBE_NEEDS_DAEMON: {
    meaning: 'An agent cannot probe its resource without a daemon, and that daemon does not always run on every node.',
    remedy: 'Enable the daemon on every node, and do not make it a cluster resource.',
  },
  NYX_CONFIG_STARTED_OUTSIDE_CLUSTER: {
    meaning:
      'A socket, timer, path, D-Bus request, other unit or Restart= setting can start a managed service without the cluster.',
    remedy: 'Apply the fix that the message names on every node.',
  },
  NYX_CONFIG_UNIT_STOP_UNSAFE: {
    meaning: 'Nyx cannot stop a systemd unit completely, or not in order when the host shuts down.',
    remedy: 'Apply the fix that the message names on every node.',
  },
  NYX_CONFIG_UNIT_STATE_MEANINGLESS: {
    meaning: 'The state of a systemd unit does not follow its service, so Nyx cannot monitor the service.',
    remedy: 'Use an OCF agent, or a unit that runs the daemon as its main process.',
  },
  NYX_CONFIG_PROGRAM_MISSING: {
    meaning: 'An agent needs a program that is not installed on this host.',
    remedy: 'Install the package that the message names, on every node.',
  },
  NYX_CONFIG_MISSING_PARAMETER: {
    meaning: 'A parameter that the agent requires is missing.',
    remedy: 'Add the missing parameter.',
  },
  NYX_CONFIG_UNKNOWN_PARAMETER: {
    meaning: 'A parameter is unknown to the agent.',
    remedy: 'Remove the parameter, or use the name that the message suggests.',
  },
  NYX_CONFIG_WITHOUT_EFFECT: {
    meaning: 'A setting has no effect in this configuration.',
    remedy: 'Add the prerequisite that the message names, or remove the setting that has no effect.',
  },
  NYX_CONFIG_DRBD_CONSTRAINTS: {
    meaning:
      'A resource uses a DRBD device, but is not colocated with the promoted volume, or not ordered after its promotion. It can start where the device cannot be opened, and keep the volume from being demoted.',
    remedy: 'Add the constraints that the warning prints.',
  },
  NYX_CONFIG_MISSING_CONSTRAINT: {
    meaning:
      'A resource uses a file system or starts after it, but may run on another node. Or the address through which PostgreSQL replicates can stop before the demotion.',
    remedy: 'Add the constraints that the warning prints.',
  },
  NYX_CONFIG_NO_LAST_RESORT: {
    meaning:
      'A constraint makes a resource avoid a node with a finite score. This can act as a ban: if the total score on that node is negative, the resource does not start there, even if no other node is left.',
    remedy:
      'Make the resource prefer the other nodes instead, or write `score: must` if it must never run on the avoided node.',
  },
  NYX_CONFIG_AGENT_REJECTS: {
    meaning: "The agent's validate-all action rejects the parameters of a resource.",
    remedy: 'Correct the parameters, unless the agent only misses something that the resource gets when it starts.',
  },
  NYX_CONFIG_PARAMETER_VALUE: {
    meaning: 'A parameter value does not have the type that the agent expects.',
    remedy: 'Use a value of the type that the message names.',
  },
  NYX_CONFIG_KEY_FILE_MISSING: {
    meaning: 'The configuration names a key file that does not exist.',
    remedy:
      'Copy the key file from another node. If this is a new cluster, first run on one node: [[nyxctl key generate]]',
  },
  NYX_CONFIG_KEY_FILE_EXPOSED: {
    meaning: 'The cluster key is readable by users other than root.',
    remedy: 'Restrict access with `chmod 0600`, and replace the key if other users may have read it.',
  },
  NYX_CONFIG_KEY_FILE_WRITABLE: {
    meaning: 'Users other than root can change the cluster key.',
    remedy: 'Check the content of the file, make root its owner, and set its mode to 0600.',
  },
  NYX_CONFIG_KEY_FILE_SHORT: {
    meaning: 'The cluster key is too short to be secure.',
    remedy:
      'Copy the key file from another node. If this is a new cluster, first run on one node: [[nyxctl key generate]]',
  },
  NYX_CONFIG_SECRET_MISSING: {
    meaning: 'The configuration names a secret that this host does not have.',
    remedy: 'Store it on all nodes: [[nyxctl secret set NAME]]',
  },
  NYX_CONFIG_SECRET_EXPOSED: {
    meaning: 'A secret named in the configuration is readable by users other than root.',
    remedy: 'Restrict access with `chmod 0600`, and change the secret if other users may have read it.',
  },
  NYX_CONFIG_SECRET_WRITABLE: {
    meaning: 'Users other than root can change a secret named in the configuration.',
    remedy: 'Check the content of the file, make root its owner, and set its mode to 0600.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
