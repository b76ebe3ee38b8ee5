/**
 * The table of all commands. Each command's module is imported on demand, so that running one command does not load the
 * dependencies of the others.
 */
import type { Command } from './command.ts';

export interface TableEntry {
  readonly words: string;
  readonly summary: string;
  load(): Promise<Command>;
}

export const COMMANDS: readonly { readonly heading: string; readonly entries: readonly TableEntry[] }[] = [
  {
    heading: 'Look',
    entries: [
      {
        words: 'status',
        summary: 'Show the cluster on one screen',
        load: async () => (await import('./commands/status.ts')).status,
      },
      {
        words: 'events',
        summary: 'Show what happened, in order, with causes',
        load: async () => (await import('./commands/events.ts')).events,
      },
      {
        words: 'outages',
        summary: 'Show earlier outages, from cause to end',
        load: async () => (await import('./commands/events.ts')).outagesCommand,
      },
      {
        words: 'doctor',
        summary: 'Say what would go wrong on the hosts, and what to type',
        load: async () => (await import('./commands/doctor.ts')).doctor,
      },
      {
        words: 'fence test',
        summary: 'Ask a fence device now whether it works',
        load: async () => (await import('./commands/equipment.ts')).fenceTest,
      },
      {
        words: 'alert test',
        summary: 'Send a test message to a receiver of alerts',
        load: async () => (await import('./commands/equipment.ts')).alertTest,
      },
      {
        words: 'agents',
        summary: 'List the agents of this host, or the parameters of one',
        load: async () => (await import('./commands/equipment.ts')).agentsCommand,
      },
      {
        words: 'attributes',
        summary: 'Show what people and agents have noted about nodes',
        load: async () => (await import('./commands/equipment.ts')).attributesCommand,
      },
      {
        words: 'console',
        summary: 'Print a link that opens the web console, signed in',
        load: async () => (await import('./commands/console.ts')).consoleLink,
      },
      {
        words: 'why',
        summary: 'Say why a resource is where it is',
        load: async () => (await import('./commands/why.ts')).whyCommand,
      },
      {
        words: 'why-not',
        summary: 'Say why a resource is not on a node',
        load: async () => (await import('./commands/why.ts')).whyNotCommand,
      },
      {
        words: 'what-if',
        summary: 'Say what would follow if something were different',
        load: async () => (await import('./commands/what-if.ts')).whatIfCommand,
      },
      {
        words: 'simulate',
        summary: 'Show what the cluster would do if something happened',
        load: async () => (await import('./commands/simulate.ts')).simulateCommand,
      },
      {
        words: 'config show',
        summary: 'Print the configuration in force',
        load: async () => (await import('./commands/config.ts')).configShow,
      },
      {
        words: 'config history',
        summary: 'List earlier configurations, with who, when and why',
        load: async () => (await import('./commands/config-history.ts')).configHistory,
      },
      {
        words: 'config diff',
        summary: 'Show what has changed since a version',
        load: async () => (await import('./commands/config-history.ts')).configDiff,
      },
      {
        words: 'config check',
        summary: 'Check a configuration file without changing anything',
        load: async () => (await import('./commands/config.ts')).configCheck,
      },
      {
        words: 'config plan',
        summary: 'Show what a configuration file would stop, start and move',
        load: async () => (await import('./commands/config-apply.ts')).configPlan,
      },
      {
        words: 'config schema',
        summary: 'Print the schema by which editors complete and check the file',
        load: async () => (await import('./commands/config.ts')).configSchema,
      },
    ],
  },
  {
    heading: 'Change',
    entries: [
      {
        words: 'standby',
        summary: 'Move everything off nodes',
        load: async () => (await import('./commands/standby.ts')).standby,
      },
      {
        words: 'unstandby',
        summary: 'Allow resources on nodes again',
        load: async () => (await import('./commands/standby.ts')).unstandby,
      },
      {
        words: 'move',
        summary: 'Move a resource or a group, once',
        load: async () => (await import('./commands/resource.ts')).move,
      },
      {
        words: 'stop',
        summary: 'Stop a resource until somebody starts it',
        load: async () => (await import('./commands/hold.ts')).stop,
      },
      {
        words: 'start',
        summary: 'Start a resource that was stopped',
        load: async () => (await import('./commands/hold.ts')).start,
      },
      {
        words: 'restart',
        summary: 'Stop a resource and start it again',
        load: async () => (await import('./commands/hold.ts')).restart,
      },
      {
        words: 'maintenance on',
        summary: 'Leave the cluster, a node or a resource alone',
        load: async () => (await import('./commands/hold.ts')).maintenanceOn,
      },
      {
        words: 'maintenance off',
        summary: 'End that, and look at everything anew',
        load: async () => (await import('./commands/hold.ts')).maintenanceOff,
      },
      {
        words: 'ticket grant',
        summary: 'Allow what needs a ticket to run here',
        load: async () => (await import('./commands/ticket.ts')).ticketGrant,
      },
      {
        words: 'ticket revoke',
        summary: 'Take a ticket back',
        load: async () => (await import('./commands/ticket.ts')).ticketRevoke,
      },
      {
        words: 'ticket standby',
        summary: 'Keep a ticket and stop what needs it',
        load: async () => (await import('./commands/ticket.ts')).ticketStandby,
      },
      {
        words: 'ticket activate',
        summary: 'End the standby of a ticket',
        load: async () => (await import('./commands/ticket.ts')).ticketActivate,
      },
      {
        words: 'cleanup',
        summary: 'Forget failures, so that resources are tried again',
        load: async () => (await import('./commands/resource.ts')).cleanup,
      },
      {
        words: 'fence',
        summary: 'Isolate a node now',
        load: async () => (await import('./commands/fence.ts')).fence,
      },
      {
        words: 'rehearse',
        summary: 'Try a real failover, and measure what clients see of it',
        load: async () => (await import('./commands/rehearse.ts')).rehearseFailover,
      },
      {
        words: 'recover',
        summary: 'Go on without nodes that you have seen to be off',
        load: async () => (await import('./commands/recover.ts')).recover,
      },
      {
        words: 'edit',
        summary: 'Change the configuration in force in an editor',
        load: async () => (await import('./commands/edit.ts')).edit,
      },
      {
        words: 'config apply',
        summary: 'Put a configuration file in force',
        load: async () => (await import('./commands/config-apply.ts')).configApply,
      },
      {
        words: 'config restore',
        summary: 'Go back to an earlier configuration',
        load: async () => (await import('./commands/config-history.ts')).configRestore,
      },
      {
        words: 'leave',
        summary: 'Move everything off this node and leave the cluster',
        load: async () => (await import('./commands/leave.ts')).leave,
      },
      {
        words: 'announce-restart',
        summary: 'Ask the peers to wait while nyxd restarts here',
        load: async () => (await import('./commands/announce-restart.ts')).announceRestart,
      },
    ],
  },
  {
    heading: 'Change entries of the configuration',
    entries: [
      {
        words: 'resource add',
        summary: 'Have the cluster run something',
        load: async () => (await import('./commands/entries.ts')).resourceAdd,
      },
      {
        words: 'resource remove',
        summary: 'Take a resource out of the configuration',
        load: async () => (await import('./commands/entries.ts')).resourceRemove,
      },
      {
        words: 'resource set',
        summary: 'Change settings of a resource',
        load: async () => (await import('./commands/entries.ts')).resourceSet,
      },
      {
        words: 'resource unset',
        summary: 'Take settings of a resource out',
        load: async () => (await import('./commands/entries.ts')).resourceUnset,
      },
      {
        words: 'constraint list',
        summary: 'List the constraints with their numbers',
        load: async () => (await import('./commands/entries.ts')).constraintList,
      },
      {
        words: 'constraint add',
        summary: 'Say where resources run, or in which order',
        load: async () => (await import('./commands/entries.ts')).constraintAdd,
      },
      {
        words: 'constraint remove',
        summary: 'Take a constraint out',
        load: async () => (await import('./commands/entries.ts')).constraintRemove,
      },
      {
        words: 'node add',
        summary: 'Make room for another node',
        load: async () => (await import('./commands/entries.ts')).nodeAdd,
      },
      {
        words: 'node remove',
        summary: 'Take a node out of the configuration',
        load: async () => (await import('./commands/entries.ts')).nodeRemove,
      },
      {
        words: 'node set',
        summary: 'Change settings of a node',
        load: async () => (await import('./commands/entries.ts')).nodeSet,
      },
      {
        words: 'node unset',
        summary: 'Take settings of a node out',
        load: async () => (await import('./commands/entries.ts')).nodeUnset,
      },
      {
        words: 'fence add',
        summary: 'Add a fence device',
        load: async () => (await import('./commands/entries.ts')).fenceAdd,
      },
      {
        words: 'fence remove',
        summary: 'Take a fence device out of the configuration',
        load: async () => (await import('./commands/entries.ts')).fenceRemove,
      },
      {
        words: 'fence set',
        summary: 'Change settings of a fence device',
        load: async () => (await import('./commands/entries.ts')).fenceSet,
      },
      {
        words: 'fence unset',
        summary: 'Take settings of a fence device out',
        load: async () => (await import('./commands/entries.ts')).fenceUnset,
      },
      {
        words: 'alert add',
        summary: 'Have people told when a service is down or at risk',
        load: async () => (await import('./commands/entries.ts')).alertAdd,
      },
      {
        words: 'alert remove',
        summary: 'Take an alert out of the configuration',
        load: async () => (await import('./commands/entries.ts')).alertRemove,
      },
      {
        words: 'alert set',
        summary: 'Change settings of an alert',
        load: async () => (await import('./commands/entries.ts')).alertSet,
      },
      {
        words: 'alert unset',
        summary: 'Take settings of an alert out',
        load: async () => (await import('./commands/entries.ts')).alertUnset,
      },
      {
        words: 'defaults set',
        summary: 'Change settings of all resources',
        load: async () => (await import('./commands/entries.ts')).defaultsSet,
      },
      {
        words: 'defaults unset',
        summary: 'Take settings of all resources out',
        load: async () => (await import('./commands/entries.ts')).defaultsUnset,
      },
    ],
  },
  {
    heading: 'Set up',
    entries: [
      {
        words: 'setup',
        summary: 'Found a cluster on this host',
        load: async () => (await import('./commands/setup.ts')).setup,
      },
      {
        words: 'invite',
        summary: 'Invite another host to join',
        load: async () => (await import('./commands/invite.ts')).invite,
      },
      {
        words: 'join',
        summary: 'Make this host a node of a cluster',
        load: async () => (await import('./commands/join.ts')).join,
      },
      {
        words: 'remove',
        summary: 'Take a node out of the cluster for good',
        load: async () => (await import('./commands/remove.ts')).remove,
      },
      {
        words: 'backup',
        summary: 'Write what the cluster could be founded anew from into a file',
        load: async () => (await import('./commands/backup.ts')).backup,
      },
      {
        words: 'restore',
        summary: 'Make this host a node again, from a backup',
        load: async () => (await import('./commands/backup.ts')).restore,
      },
      {
        words: 'keygen',
        summary: 'Make a cluster key',
        load: async () => (await import('./commands/keygen.ts')).keygen,
      },
      {
        words: 'replicate',
        summary: 'Make a disk of each of two hosts one that outlives either',
        load: async () => (await import('./commands/replicate.ts')).replicate,
      },
      {
        words: 'import',
        summary: 'Make a configuration out of that of a Pacemaker cluster',
        load: async () => (await import('./commands/import.ts')).importCommand,
      },
      {
        words: 'adopt',
        summary: 'Manage what Pacemaker runs on these hosts, or give it back',
        load: async () => (await import('./commands/adopt.ts')).adopt,
      },
      {
        words: 'key rotate',
        summary: 'Replace the cluster key on all nodes while everything runs',
        load: async () => (await import('./commands/operate.ts')).keyRotate,
      },
      {
        words: 'votes expect',
        summary: 'Set the expected votes of the quorum',
        load: async () => (await import('./commands/operate.ts')).votesExpect,
      },
      {
        words: 'reload',
        summary: "Take over changed keys, nodes and links from this node's files",
        load: async () => (await import('./commands/operate.ts')).reload,
      },
      {
        words: 'completion',
        summary: 'Have bash complete commands and names',
        load: async () => (await import('./commands/completion.ts')).completion,
      },
      {
        words: 'passwd',
        summary: 'Set the password by which somebody signs in at every node',
        load: async () => (await import('./commands/user.ts')).passwd,
      },
      {
        words: 'user list',
        summary: 'List the users of the cluster',
        load: async () => (await import('./commands/user.ts')).userList,
      },
      {
        words: 'user remove',
        summary: 'Let somebody sign in no more',
        load: async () => (await import('./commands/user.ts')).userRemove,
      },
      {
        words: 'user sign-out',
        summary: 'Sign somebody out everywhere',
        load: async () => (await import('./commands/user.ts')).userSignOut,
      },
      {
        words: 'token create',
        summary: 'Allow someone to use the API from elsewhere',
        load: async () => (await import('./commands/token.ts')).tokenCreate,
      },
      {
        words: 'token list',
        summary: 'List the tokens of this node',
        load: async () => (await import('./commands/token.ts')).tokenList,
      },
      {
        words: 'token revoke',
        summary: 'Withdraw a token',
        load: async () => (await import('./commands/token.ts')).tokenRevoke,
      },
      {
        words: 'token fingerprint',
        summary: 'Show the fingerprint by which this node is known',
        load: async () => (await import('./commands/token.ts')).tokenFingerprint,
      },
      {
        words: 'certificate',
        summary: 'Print the authority of the cluster, for browsers to trust',
        load: async () => (await import('./commands/certificate.ts')).certificate,
      },
    ],
  },
  {
    heading: 'Look at the ring itself, also while the manager is down',
    entries: [
      {
        words: 'ring',
        summary: 'Show the members and the timing of the ring',
        load: async () => (await import('./commands/ring.ts')).ring,
      },
      {
        words: 'links',
        summary: 'Show every link to every peer',
        load: async () => (await import('./commands/ring.ts')).links,
      },
      {
        words: 'quorum',
        summary: 'Show the vote',
        load: async () => (await import('./commands/ring.ts')).quorum,
      },
      {
        words: 'groups',
        summary: 'Show the process groups and their members',
        load: async () => (await import('./commands/ring.ts')).groups,
      },
    ],
  },
];

export const ENTRIES: readonly TableEntry[] = COMMANDS.flatMap((section) => section.entries);
