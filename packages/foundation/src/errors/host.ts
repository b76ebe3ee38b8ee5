import type { ErrorDescription } from './error-description.ts';

/** Errors in the local host's files and in the daemon's startup. */
export const HOST_ERRORS = {
  NYX_HOST_CONFIGURATION_UNUSABLE: {
    meaning: 'The configuration file of this host is unreadable or invalid.',
    remedy: 'Correct each error that the message lists, then check the file with: [[nyxctl config check FILE]]',
  },
  NYX_HOST_SECRET_MISSING: {
    meaning: 'A secret that the configuration names is not on this host.',
    remedy: 'Store it on all nodes: [[nyxctl secret set NAME]]',
  },
  NYX_HOST_SECRET_EXPOSED: {
    meaning: 'A secret file on this host is readable by users other than root. Nyx keeps using it.',
    remedy: 'Set the mode of the file to 0600, and replace the secret if other users may have read it.',
  },
  NYX_HOST_SECRET_WRITABLE: {
    meaning: 'Users other than root can change a secret file on this host, so Nyx does not use it.',
    remedy: 'Check the content of the file, make root its owner, and set its mode to 0600.',
  },
  NYX_HOST_DIRECTORY_WRITABLE: {
    meaning:
      "Users other than root own or can write a directory of secrets or keys, or the configuration file. Nyx keeps using root's own files.",
    remedy: 'Make root the owner of the directory, remove the write permission of other users, and check its files.',
  },
  NYX_HOST_SECRET_NOT_STORED: {
    meaning: 'This node could not store a secret.',
    remedy: 'Check that /etc/nyx/secrets and /var/lib/nyx are writable and not full, then repeat the command.',
  },
  NYX_HOST_SECRET_IN_USE: {
    meaning: 'A secret cannot be removed, because the configuration or a running resource needs it.',
    remedy:
      'Remove the references to it from the configuration, and wait until those resources have restarted or stopped.',
  },
  NYX_HOST_SECRET_OUTDATED: {
    meaning:
      'An online node lacks the current value of a secret, or two changes of it conflict. Agents get the value that their node has.',
    remedy: 'Start the node on which the secret was set, or set it again: [[nyxctl secret set NAME]]',
  },
  NYX_HOST_CHECK_FAILED: {
    meaning: 'A node has checked a resource that it would take over, and found that its start would fail.',
    remedy: 'Repair the error on that node, and check again: [[nyxctl doctor]]',
  },
  NYX_HOST_JOB_FAILED: {
    meaning: 'The last run of the job that a systemd timer starts has failed. The timer keeps running.',
    remedy: 'Read the output of the job in the journal. The warning ends with its next successful run.',
  },
  NYX_HOST_FILES_DIFFER: {
    meaning: 'A path that is listed in `files` differs between the nodes.',
    remedy:
      'Compare the files with `nyxctl files diff`. Then run `nyxctl files push` on the host that has the right ones.',
  },
  NYX_HOST_FILES_REFUSED: {
    meaning: 'The paths in `files` cannot be compared or copied.',
    remedy: 'Correct the cause that the message names, or remove the path from `files`.',
  },
  NYX_HOST_RESOURCE_NOT_RELOADED: {
    meaning: 'A resource cannot be reloaded, or its configuration has an error.',
    remedy: 'Correct the cause that the message names, and repeat the command.',
  },
  NYX_HOST_RESTART_NEEDED: {
    meaning:
      'The configuration file has changes that require a restart. Only keys, nodes, links and quorum can be reloaded.',
    remedy:
      'Undo the changes that require a restart, or restart the daemon on one node at a time: [[?# systemctl restart nyxd]]',
  },
  NYX_HOST_RESTART_UNSAFE: {
    meaning:
      'The restart of nyxd was not announced, because the node could not rejoin the cluster afterward and would be fenced.',
    remedy:
      'Fix the problem that the message names. To take the node out of the cluster instead, run: [[nyxctl daemon stop]]',
  },
  NYX_HOST_RELOAD_UNSAFE: {
    meaning: "The node's files were not reloaded, because the change would separate the node from its peers.",
    remedy: 'Undo the change that the message names.',
  },
  NYX_HOST_WRONG_OPTION: {
    meaning: 'The daemon was started with an unknown option.',
    remedy: 'List the options with: nyxd --help',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
