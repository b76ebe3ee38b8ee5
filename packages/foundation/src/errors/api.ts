import type { ErrorDescription } from './error-description.ts';

/** Errors of the REST API and its clients, including `nyxctl`. */
export const API_ERRORS = {
  NYX_API_UNREACHABLE: {
    meaning: 'The REST API does not respond.',
    remedy: 'Check that the service is running: [[systemctl status nyxd]]',
  },
  NYX_API_UNEXPECTED_ANSWER: {
    meaning: 'The client could not understand the response of the REST API.',
    remedy:
      'Check that the address belongs to a Nyx node, and that both sides run the same version: [[nyxctl --version]]',
  },
  NYX_API_TIMED_OUT: {
    meaning: 'The request timed out.',
    remedy: 'The change may still be in progress. Check with: [[nyxctl status]]',
  },
  NYX_API_CERTIFICATE_MISMATCH: {
    meaning:
      "The server's certificate does not match the given fingerprint. The fingerprint also changes when the cluster key is replaced, and with the upgrade to a CA with name constraints.",
    remedy: 'Compare the given fingerprint with the one shown on the node itself: [[nyxctl certificate fingerprint]]',
  },
  NYX_API_CERTIFICATE_INVALID: {
    meaning: 'A site certificate or its key is unusable. The node keeps its previous certificate.',
    remedy: 'Install a valid certificate: [[nyxctl certificate install --cert FILE --key FILE]]',
  },
  NYX_API_CERTIFICATE_EXPIRING: {
    meaning: "The node's site certificate expires soon or has expired. Nyx does not renew a site certificate.",
    remedy: 'Install a renewed certificate: [[nyxctl certificate install --cert FILE --key FILE]]',
  },
  NYX_API_INVALID_REQUEST: {
    meaning: 'The API request is not valid.',
    remedy: 'Correct the field that the message names; /openapi.json describes every request.',
  },
  NYX_API_UNKNOWN_ROUTE: {
    meaning: 'The API has no such route.',
    remedy: 'See the routes in /openapi.json.',
  },
  NYX_API_METHOD_NOT_ALLOWED: {
    meaning: 'The route does not support this HTTP method.',
    remedy: 'Use a method listed in the "Allow" header; see the routes in /openapi.json.',
  },
  NYX_API_UNKNOWN_INCIDENT: {
    meaning: 'The node has no incident with this ID. Its events may have been discarded.',
    remedy: 'List the outages with: [[nyxctl outages]]',
  },
  NYX_API_UNKNOWN_TOKEN: {
    meaning: 'The cluster has no API token with this name.',
    remedy: 'List the tokens with: [[nyxctl token list]]',
  },
  NYX_API_UNKNOWN_INVITATION: {
    meaning: 'The cluster has no invitation with this ID.',
    remedy: 'List the invitations with: [[nyxctl invitation list]]',
  },
  NYX_API_USER_EXISTS: {
    meaning: 'A user with this name already exists, with another password or role.',
    remedy: 'To change that user, run `nyxctl user password NAME` or `nyxctl user role NAME ROLE`.',
  },
  NYX_API_OBJECT_CHANGED: {
    meaning: 'The user, token or secret no longer has the revision that the request names, so nothing was changed.',
    remedy: 'Check the current list, and repeat your change if it is still needed.',
  },
  NYX_API_TOKEN_EXISTS: {
    meaning: 'The cluster already has an API token with this name.',
    remedy: 'Choose another name, or revoke the old token first: [[nyxctl token remove NAME]]',
  },
  NYX_API_UNAUTHENTICATED: {
    meaning: 'The API request has no valid token.',
    remedy: 'Create a token on any node: [[nyxctl token create NAME]]',
  },
  NYX_API_SIGN_IN_FAILED: {
    meaning: 'The user name, password or sign-in code is wrong.',
    remedy: 'Try again. Root can reset the password on any node: [[nyxctl user password NAME]]',
  },
  NYX_API_WRONG_PASSWORD: {
    meaning: 'The password was not changed, because the old password is wrong.',
    remedy: 'Try again. Root can reset the password on any node: [[nyxctl user password NAME]]',
  },
  NYX_API_SIGN_IN_BUSY: {
    meaning: 'Too many sign-in requests are in progress.',
    remedy: 'Try again in a moment.',
  },
  NYX_API_NOT_SIGNED_IN: {
    meaning: 'This request requires the session of a signed-in cluster user.',
    remedy: 'Sign in first. List the users with: [[nyxctl user list]]',
  },
  NYX_API_FORBIDDEN: {
    meaning: 'The role of this user or token does not permit the request.',
    remedy: 'Use a token or user with a higher role. To list their roles: [[nyxctl token list]]',
  },
  NYX_API_INVITATION_INVALID: {
    meaning: 'The invitation is malformed or incomplete.',
    remedy: 'Copy the whole invitation that `nyxctl invitation create` printed, from nyxi_ to the end of the line.',
  },
  NYX_API_INVITATION_OVER: {
    meaning: 'The invitation has expired, was withdrawn or has already been used.',
    remedy: 'Create a new invitation on a cluster node: [[nyxctl invitation create]]',
  },
  NYX_API_REPORT_FAILED: {
    meaning: 'The node could not create a support bundle.',
    remedy: 'Try another node, or a shorter period.',
  },
  NYX_API_TOO_MANY_CHANGES: {
    meaning: 'A user has changed their password or signed out too often in the last hour.',
    remedy: 'Wait for the time given in the response, or ask an administrator to set the password or end the sessions.',
  },
  NYX_API_AUDIT_NOT_STORED: {
    meaning: "A node cannot write its audit trail. Requests still work, but only the node's log records them.",
    remedy:
      'Free up space on the disk of /var/lib/nyx, or repair the disk. The missing records are in the log: [[journalctl -u nyxd]]',
  },
  NYX_API_TOO_MANY_FAILURES: {
    meaning:
      'Too many requests with a wrong token or password came from this client address, or from all clients combined.',
    remedy:
      'Wait for the time given in the response, then retry. A sign-in link works without waiting: [[nyxctl console]]',
  },
  NYX_API_BODY_TOO_LARGE: {
    meaning: 'The request body is too large.',
    remedy: 'The limit is 1 MiB for a configuration and 16 KiB for any other body.',
  },
  NYX_API_BODIES_PENDING: {
    meaning: 'The API requests in progress for one token or user exceed the limit of 16 MiB for their combined bodies.',
    remedy: 'Retry after the earlier requests have completed.',
  },
  NYX_API_UNSUPPORTED_MEDIA_TYPE: {
    meaning: 'The API does not support the content type of the request body.',
    remedy: 'Send application/json. A configuration may also be sent as application/yaml.',
  },
  NYX_API_INTERNAL: {
    meaning: 'The request failed because of an internal error in the resource manager.',
    remedy: 'Check the log: [[journalctl -u nyxd]]',
  },
  NYX_API_SOCKET_IN_USE: {
    meaning: 'Another process is listening on the socket of the REST API.',
    remedy: 'Find the process that holds the API socket with: [[ss -xlp src /run/nyx/api.sock]]',
  },
  NYX_API_LISTENER_DOWN: {
    meaning:
      'The REST API is not reachable from other hosts, because the listener is down, disabled or cannot use an address.',
    remedy:
      'Check the problems in `nyxctl status`, and listener.addresses in the configuration. Nyx retries without a restart.',
  },
  NYX_API_NOT_STORED: {
    meaning: 'The REST API could not write one of its files, so nothing was changed.',
    remedy: 'Free up space on the disk of /var/lib/nyx, or repair the disk, and repeat the command.',
  },
  NYX_API_STORED_FILE_INVALID: {
    meaning: 'A token file or certificate file of the REST API is unusable.',
    remedy:
      'Fix any disk or permission error that the message names. Only if the file is damaged, move it away and restart nyxd; its content is then lost.',
  },
  NYX_CLI_NOT_EDITED: {
    meaning:
      'The command could not make the requested edit without also altering other parts of the configuration file.',
    remedy: 'Make the change manually: [[nyxctl config edit]]',
  },
  NYX_CLI_NOT_STOPPED: {
    meaning: 'A resource did not stop, so the hosts are not ready to be shut down. All nodes are in standby.',
    remedy: 'Check `nyxctl status`, and repeat the command. To run the services again: [[nyxctl unstandby --all]]',
  },
  NYX_CLI_EDITOR_FAILED: {
    meaning: 'The editor exited with an error, so nothing was changed.',
    remedy: 'Choose another editor with the EDITOR variable, for example: [[EDITOR=nano nyxctl config edit]]',
  },
  NYX_CLI_FILE_UNREADABLE: {
    meaning: 'A file named on the command line cannot be read.',
    remedy: 'Check that the file exists and that you have permission to read it.',
  },
  NYX_CLI_FILE_NOT_WRITTEN: {
    meaning: 'A file named on the command line cannot be written.',
    remedy: 'Check that the directory exists and that you have permission to write to it.',
  },
  NYX_CLI_USAGE: {
    meaning: 'The command line is invalid.',
    remedy: 'List the commands: [[nyxctl --help]]',
  },
  NYX_CLI_ENTRY_EXISTS: {
    meaning: 'The configuration already has an entry with this name and different settings.',
    remedy: 'Choose another name. If the existing entry is no longer needed, add --replace.',
  },
  NYX_CLI_FILE_EXISTS: {
    meaning: 'The command would overwrite an existing file.',
    remedy: 'Choose another file or directory.',
  },
  NYX_CLI_ALREADY_MEMBER: {
    meaning: 'The command prepares a new host, but this host is already a cluster member.',
    remedy: 'To undo a configuration change, run `nyxctl config history`, then `nyxctl config rollback VERSION`.',
  },
  NYX_CLI_DISK_NOT_EMPTY: {
    meaning: 'The disk to be replicated contains data, which would be destroyed.',
    remedy: 'Choose another disk. If the data is no longer needed, add --overwrite.',
  },
  NYX_CLI_DATABASE_FAILED: {
    meaning: 'A replicated database could not be set up, or its replica could not be rebuilt.',
    remedy: 'Fix the cause that the message names, and repeat the command to resume.',
  },
  NYX_CLI_DISK_FAILED: {
    meaning: 'Replication could not be set up for the disk.',
    remedy:
      'Fix the cause that the message names, and repeat the command to resume. The command needs the packages drbd-utils and e2fsprogs.',
  },
  NYX_CLI_FAILOVER_TEST_FAILED: {
    meaning: 'The failover test failed: the node could not be powered off, or clients still cannot reach its services.',
    remedy: 'The failed test may have left services down. Check the cluster with: [[nyxctl status]]',
  },
  NYX_CLI_MEASUREMENT_FAILED: {
    meaning: 'The fence device did not power the node off, or the node did not rejoin the cluster afterward.',
    remedy: 'Check the device and the power of the node, then run: [[nyxctl status]]',
  },
  NYX_CLI_NO_BACKUP: {
    meaning: 'The file is not a cluster backup, or its format version is not supported.',
    remedy: 'Use a file written by `nyxctl backup FILE`.',
  },
  NYX_CLI_NO_NETWORK: {
    meaning: 'This host has no network interface with a permanent address that is suitable for a cluster link.',
    remedy: 'Configure a permanent address, or give the address of each link: [[nyxctl setup --link ADDRESS]]',
  },
  NYX_CLI_HOST_NOT_READY: {
    meaning: 'The checks before a join or restore found problems on this host.',
    remedy: 'Fix the host and repeat the command. If you have verified that no finding applies, add --skip-checks.',
  },
  NYX_CLI_SERVICE_NOT_STARTED: {
    meaning: 'The nyxd service could not be started on this host.',
    remedy: 'Check the log: [[journalctl -u nyxd -n 20]]. Then repeat the command to resume.',
  },
  NYX_CLI_PACEMAKER_FAILED: {
    meaning: 'A Pacemaker command on this host is missing or failed.',
    remedy: 'Check that Pacemaker is running and has a DC: crm_mon -1',
  },
  NYX_CLI_NOT_ADOPTED: {
    meaning: 'The running resources cannot be handed over between Pacemaker and Nyx now without affecting a service.',
    remedy: 'Fix the cause that the message names, and repeat the command.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
