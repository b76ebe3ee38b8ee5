import type { ErrorDescription } from './error-description.ts';

/** Errors of the REST API and its clients, including `nyxctl`. */
export const API_ERRORS = {
  NYX_API_UNREACHABLE: {
    meaning: 'The REST API does not answer.',
    remedy: 'See whether the service runs: systemctl status nyxd',
  },
  NYX_API_UNEXPECTED_ANSWER: {
    meaning: 'The REST API answered with something that this client does not understand.',
    remedy: 'See that the address is that of a Nyx node, and that both sides have the same version: nyxctl --version',
  },
  NYX_API_TIMED_OUT: {
    meaning: 'The answer did not come in the time that was given.',
    remedy: 'The change may still be going on; see it with: nyxctl status',
  },
  NYX_API_CERTIFICATE_MISMATCH: {
    meaning:
      'The server showed no certificate that the given fingerprint vouches for. A new key of the cluster is a new fingerprint too.',
    remedy: 'Compare with the fingerprint that the node itself shows: nyxctl token fingerprint',
  },
  NYX_API_INVALID_REQUEST: {
    meaning: 'The request does not fit the API.',
    remedy: 'Correct the place that the message names; /openapi.json describes every request.',
  },
  NYX_API_UNKNOWN_ROUTE: {
    meaning: 'The API has no such route.',
    remedy: 'See the routes in /openapi.json.',
  },
  NYX_API_METHOD_NOT_ALLOWED: {
    meaning: 'The API has this route, but not with this method.',
    remedy: 'Use a method that the header "Allow" names; see the routes in /openapi.json.',
  },
  NYX_API_UNKNOWN_NODE: {
    meaning: 'The cluster has no node of this name.',
    remedy: 'See the names with: nyxctl status',
  },
  NYX_API_UNKNOWN_RESOURCE: {
    meaning: 'The cluster has no resource of this name.',
    remedy: 'See the names with: nyxctl status',
  },
  NYX_API_UNKNOWN_TOKEN: {
    meaning: 'This node has no token of this name.',
    remedy: 'See the names with: nyxctl token list',
  },
  NYX_API_TOKEN_EXISTS: {
    meaning: 'This node already has a token of this name.',
    remedy: 'Choose another name, or revoke the old one first: nyxctl token revoke NAME',
  },
  NYX_API_UNAUTHENTICATED: {
    meaning: 'The request carries no token that this node knows.',
    remedy: 'Make one on the node itself: nyxctl token create NAME',
  },
  NYX_API_SIGN_IN_FAILED: {
    meaning: 'Nobody could be signed in with these words.',
    remedy: 'Try again. Root sets a new password on any node with: nyxctl passwd NAME',
  },
  NYX_API_WRONG_PASSWORD: {
    meaning: 'A user changes their password by giving the old one too, and that was wrong.',
    remedy: 'Try again. Root sets a new password on any node with: nyxctl passwd NAME',
  },
  NYX_API_SIGN_IN_BUSY: {
    meaning: 'More people sign in at once than the manager has time for.',
    remedy: 'Try again in a moment.',
  },
  NYX_API_NOT_SIGNED_IN: {
    meaning: 'Only a user of the cluster who has signed in has a session and a password.',
    remedy: 'Sign in, or see the users with: nyxctl user list',
  },
  NYX_API_FORBIDDEN: {
    meaning: 'This token or user may read only.',
    remedy: 'Use a token made with: nyxctl token create NAME --scope admin. Or sign in as a user of that scope.',
  },
  NYX_API_INVITATION_INVALID: {
    meaning: 'The text is no invitation, or not all of one.',
    remedy: 'Copy the whole line that nyxctl invite has shown, from nyxi_ to its end.',
  },
  NYX_API_INVITATION_OVER: {
    meaning: 'The invitation has expired, or has been used.',
    remedy: 'Make another one on a node of the cluster: nyxctl invite',
  },
  NYX_API_TOO_MANY_FAILURES: {
    meaning: 'Too many requests with a wrong token or password came from this address, or from many together.',
    remedy: 'Wait as long as the answer says, then use the right one. A link signs in at once: nyxctl console',
  },
  NYX_API_BODY_TOO_LARGE: {
    meaning: 'The body of the request is larger than the API takes.',
    remedy: 'A configuration may have at most 1 MiB, any other body 16 KiB.',
  },
  NYX_API_BODIES_PENDING: {
    meaning: 'The open requests of one token or user have more than 16 MiB of bodies together.',
    remedy: 'Send the request again after the earlier ones have been answered.',
  },
  NYX_API_UNSUPPORTED_MEDIA_TYPE: {
    meaning: 'The body of the request is of a kind that the API does not read.',
    remedy: 'Send application/json, or application/yaml where the body is a configuration.',
  },
  NYX_API_INTERNAL: {
    meaning: 'The manager failed to answer because of a fault of its own.',
    remedy: 'See what happened with: journalctl -u nyxd',
  },
  NYX_API_SOCKET_IN_USE: {
    meaning: 'Another process answers on the socket of the REST API.',
    remedy: 'See which with: ss -xlp src /run/nyx/api.sock',
  },
  NYX_API_LISTENER_DOWN: {
    meaning: 'The REST API is not reachable from other hosts, because its TLS listener could not start.',
    remedy: 'Settle what the message names, then restart the service: systemctl restart nyxd',
  },
  NYX_API_NOT_STORED: {
    meaning: 'A file of the REST API cannot be written, so nothing was changed.',
    remedy: 'Make room on the disk of /var/lib/nyx, or repair it, and repeat the command.',
  },
  NYX_API_STORED_FILE_INVALID: {
    meaning: 'A file in which the REST API keeps its tokens or its certificate cannot be used.',
    remedy: 'Restore it from a backup, or remove it and restart the service, which makes a new one.',
  },
  NYX_CLI_NOT_EDITED: {
    meaning: 'A command could not change that place of the document and leave the rest as it was written.',
    remedy: 'Change it by hand with: nyxctl edit',
  },
  NYX_CLI_EDITOR_FAILED: {
    meaning: 'The editor did not end well, so nothing was changed.',
    remedy: 'Name another one in the variable EDITOR, such as: EDITOR=nano nyxctl edit',
  },
  NYX_CLI_FILE_UNREADABLE: {
    meaning: 'A file named on the command line cannot be read.',
    remedy: 'See that it exists and that you may read it.',
  },
  NYX_CLI_FILE_NOT_WRITTEN: {
    meaning: 'A file named on the command line cannot be written.',
    remedy: 'See that its directory exists and that you may write there.',
  },
  NYX_CLI_FILE_EXISTS: {
    meaning: 'The command would overwrite a file that exists.',
    remedy: 'Choose another file, or add --force where the old one is not needed any more.',
  },
  NYX_CLI_DISK_NOT_EMPTY: {
    meaning: 'The disk that is to be replicated has data, which would be destroyed.',
    remedy: 'Choose another one, or add --overwrite where nobody needs them.',
  },
  NYX_CLI_DISK_FAILED: {
    meaning: 'The disk could not be made one that is replicated.',
    remedy:
      'Mend what the message names, and repeat the command: it goes on where it was left. Its programs are in the packages drbd-utils and e2fsprogs.',
  },
  NYX_CLI_REHEARSAL_FAILED: {
    meaning: 'A node could not be switched off for a rehearsal, or its services are not back for their clients.',
    remedy: 'This is a real outage. See what is missing with: nyxctl status',
  },
  NYX_CLI_NO_BACKUP: {
    meaning: 'The file is no backup of a cluster, or one of another version.',
    remedy: 'Name a file that nyxctl backup has written.',
  },
  NYX_CLI_NO_NETWORK: {
    meaning: 'A node needs a network that leads to others and has an address that lasts.',
    remedy: 'Give this host one, or name the address of each link: nyxctl setup --link ADDRESS',
  },
  NYX_CLI_SERVICE_NOT_STARTED: {
    meaning: 'The service nyxd of this host could not be started.',
    remedy: 'See why with: journalctl -u nyxd -n 20. Then repeat the command, which goes on from there.',
  },
  NYX_CLI_PACEMAKER_FAILED: {
    meaning: 'A program of the Pacemaker on this host is missing, or did not do what it was asked.',
    remedy: 'See whether Pacemaker runs and has a DC: crm_mon -1',
  },
  NYX_CLI_NOT_ADOPTED: {
    meaning: 'What runs cannot be handed over between Pacemaker and Nyx as it is now without a service noticing.',
    remedy: 'Settle what the message names and repeat the command. Whoever managed everything still does.',
  },
} as const satisfies Readonly<Record<string, ErrorDescription>>;
