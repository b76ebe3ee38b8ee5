/**
 * The table of all commands. Each command's module is imported on demand, so that running one command does not load the
 * dependencies of the others.
 */
import { ACCESS_ENTRIES } from './access-command-table.ts';
import { CERTIFICATE_ENTRIES } from './certificate-command-table.ts';
import type { Command } from './command.ts';
import { REGISTRY_SECTION } from './registry-command-table.ts';
import { WITNESS_SECTION } from './witness-command-table.ts';

export interface TableEntry {
  readonly words: string;
  readonly summary: string;
  load(): Promise<Command>;
}

export const COMMANDS: readonly { readonly heading: string; readonly entries: readonly TableEntry[] }[] = [
  {
    heading: 'Inspect the cluster',
    entries: [
      {
        words: 'status',
        summary: 'Show the status of nodes and resources',
        load: async () => (await import('./commands/status.ts')).status,
      },
      {
        words: 'events',
        summary: 'Show the event log',
        load: async () => (await import('./commands/events.ts')).events,
      },
      {
        words: 'outages',
        summary: 'Show the events of past outages',
        load: async () => (await import('./commands/events.ts')).outagesCommand,
      },
      {
        words: 'audit',
        summary: 'Show changes, sign-ins and refused requests',
        load: async () => (await import('./commands/audit.ts')).auditCommand,
      },
      {
        words: 'doctor',
        summary: 'Check the hosts for problems and suggest fixes',
        load: async () => (await import('./commands/doctor.ts')).doctor,
      },
      {
        words: 'report',
        summary: 'Collect logs and state from all nodes for support',
        load: async () => (await import('./commands/report.ts')).reportCommand,
      },
      {
        words: 'fence test',
        summary: 'Test a fence device without fencing a node',
        load: async () => (await import('./commands/equipment.ts')).fenceTest,
      },
      {
        words: 'alert test',
        summary: 'Send a test message to an alert recipient',
        load: async () => (await import('./commands/equipment.ts')).alertTest,
      },
      {
        words: 'agents',
        summary: "List installed agents, or show an agent's parameters",
        load: async () => (await import('./commands/equipment.ts')).agentsCommand,
      },
      {
        words: 'attributes',
        summary: 'List node attributes',
        load: async () => (await import('./commands/equipment.ts')).attributesCommand,
      },
      {
        words: 'console',
        summary: 'Print a one-time sign-in link for the web console',
        load: async () => (await import('./commands/console.ts')).consoleLink,
      },
      {
        words: 'why',
        summary: 'Explain where a resource runs and why',
        load: async () => (await import('./commands/why.ts')).whyCommand,
      },
      {
        words: 'why-not',
        summary: 'Explain why a resource does not run on a node',
        load: async () => (await import('./commands/why.ts')).whyNotCommand,
      },
      {
        words: 'what-if',
        summary: 'Predict the effect of a failure or change',
        load: async () => (await import('./commands/what-if.ts')).whatIfCommand,
      },
      {
        words: 'simulate',
        summary: 'Simulate the actions that the cluster would take',
        load: async () => (await import('./commands/simulate.ts')).simulateCommand,
      },
      {
        words: 'config show',
        summary: 'Print the current configuration',
        load: async () => (await import('./commands/config.ts')).configShow,
      },
      {
        words: 'config history',
        summary: 'List previous configuration versions',
        load: async () => (await import('./commands/config-history.ts')).configHistory,
      },
      {
        words: 'config diff',
        summary: 'Compare two configuration versions',
        load: async () => (await import('./commands/config-history.ts')).configDiff,
      },
      {
        words: 'config check',
        summary: 'Validate a configuration file',
        load: async () => (await import('./commands/config.ts')).configCheck,
      },
      {
        words: 'config plan',
        summary: 'Preview the effect of applying a configuration file',
        load: async () => (await import('./commands/config-apply.ts')).configPlan,
      },
      {
        words: 'config schema',
        summary: 'Print the JSON Schema of the configuration file',
        load: async () => (await import('./commands/config.ts')).configSchema,
      },
    ],
  },
  {
    heading: 'Operate the cluster',
    entries: [
      {
        words: 'standby',
        summary: 'Put nodes in standby and move their resources away',
        load: async () => (await import('./commands/standby.ts')).standby,
      },
      {
        words: 'unstandby',
        summary: 'Take nodes out of standby',
        load: async () => (await import('./commands/standby.ts')).unstandby,
      },
      {
        words: 'move',
        summary: 'Move a resource or group to another node',
        load: async () => (await import('./commands/resource.ts')).move,
      },
      {
        words: 'stop',
        summary: 'Stop a resource and keep it stopped',
        load: async () => (await import('./commands/overrides.ts')).stop,
      },
      {
        words: 'start',
        summary: 'Start a stopped resource',
        load: async () => (await import('./commands/overrides.ts')).start,
      },
      {
        words: 'restart',
        summary: 'Restart a resource',
        load: async () => (await import('./commands/overrides.ts')).restart,
      },
      {
        words: 'maintenance on',
        summary: 'Put the cluster, a node or a resource in maintenance mode',
        load: async () => (await import('./commands/overrides.ts')).maintenanceOn,
      },
      {
        words: 'maintenance off',
        summary: 'Leave maintenance mode and re-probe resources',
        load: async () => (await import('./commands/overrides.ts')).maintenanceOff,
      },
      {
        words: 'ticket grant',
        summary: 'Grant a ticket to this cluster',
        load: async () => (await import('./commands/ticket.ts')).ticketGrant,
      },
      {
        words: 'ticket revoke',
        summary: 'Revoke a ticket',
        load: async () => (await import('./commands/ticket.ts')).ticketRevoke,
      },
      {
        words: 'ticket standby',
        summary: 'Put a ticket in standby and stop its resources',
        load: async () => (await import('./commands/ticket.ts')).ticketStandby,
      },
      {
        words: 'ticket activate',
        summary: 'Take a ticket out of standby',
        load: async () => (await import('./commands/ticket.ts')).ticketActivate,
      },
      {
        words: 'cleanup',
        summary: 'Clear resource failures and fail counts',
        load: async () => (await import('./commands/resource.ts')).cleanup,
      },
      {
        words: 'fence',
        summary: 'Fence a node immediately',
        load: async () => (await import('./commands/fence.ts')).fence,
      },
      {
        words: 'failover test',
        summary: 'Power off a node to test failover and measure downtime',
        load: async () => (await import('./commands/failover-test.ts')).failoverTest,
      },
      {
        words: 'recover',
        summary: 'Confirm that lost nodes are off, to unblock failover',
        load: async () => (await import('./commands/recover.ts')).recover,
      },
      {
        words: 'edit',
        summary: 'Edit the configuration in a text editor',
        load: async () => (await import('./commands/edit.ts')).edit,
      },
      {
        words: 'config apply',
        summary: 'Apply a configuration file',
        load: async () => (await import('./commands/config-apply.ts')).configApply,
      },
      {
        words: 'config restore',
        summary: 'Roll back to a previous configuration version',
        load: async () => (await import('./commands/config-history.ts')).configRestore,
      },
      {
        words: 'leave',
        summary: 'Move resources off this node and stop nyxd',
        load: async () => (await import('./commands/leave.ts')).leave,
      },
      {
        words: 'announce-restart',
        summary: 'Ask peers not to fence this node while nyxd restarts',
        load: async () => (await import('./commands/announce-restart.ts')).announceRestart,
      },
    ],
  },
  {
    heading: 'Edit the configuration',
    entries: [
      {
        words: 'resource add',
        summary: 'Add a resource',
        load: async () => (await import('./commands/entries.ts')).resourceAdd,
      },
      {
        words: 'resource remove',
        summary: 'Remove a resource from the configuration',
        load: async () => (await import('./commands/entries.ts')).resourceRemove,
      },
      {
        words: 'resource set',
        summary: 'Change settings of a resource',
        load: async () => (await import('./commands/entries.ts')).resourceSet,
      },
      {
        words: 'resource unset',
        summary: 'Reset settings of a resource',
        load: async () => (await import('./commands/entries.ts')).resourceUnset,
      },
      {
        words: 'constraint list',
        summary: 'List constraints and their numbers',
        load: async () => (await import('./commands/entries.ts')).constraintList,
      },
      {
        words: 'constraint add',
        summary: 'Add a location, colocation or ordering constraint',
        load: async () => (await import('./commands/entries.ts')).constraintAdd,
      },
      {
        words: 'constraint remove',
        summary: 'Remove a constraint',
        load: async () => (await import('./commands/entries.ts')).constraintRemove,
      },
      {
        words: 'node add',
        summary: 'Add a node to the configuration',
        load: async () => (await import('./commands/entries.ts')).nodeAdd,
      },
      {
        words: 'node remove',
        summary: 'Remove a node from the configuration',
        load: async () => (await import('./commands/entries.ts')).nodeRemove,
      },
      {
        words: 'node set',
        summary: 'Change settings of a node',
        load: async () => (await import('./commands/entries.ts')).nodeSet,
      },
      {
        words: 'node unset',
        summary: 'Reset settings of a node',
        load: async () => (await import('./commands/entries.ts')).nodeUnset,
      },
      {
        words: 'fence add',
        summary: 'Add a fence device',
        load: async () => (await import('./commands/entries.ts')).fenceAdd,
      },
      {
        words: 'fence remove',
        summary: 'Remove a fence device from the configuration',
        load: async () => (await import('./commands/entries.ts')).fenceRemove,
      },
      {
        words: 'fence set',
        summary: 'Change settings of a fence device',
        load: async () => (await import('./commands/entries.ts')).fenceSet,
      },
      {
        words: 'fence unset',
        summary: 'Reset settings of a fence device',
        load: async () => (await import('./commands/entries.ts')).fenceUnset,
      },
      {
        words: 'alert add',
        summary: 'Add an alert recipient',
        load: async () => (await import('./commands/entries.ts')).alertAdd,
      },
      {
        words: 'alert remove',
        summary: 'Remove an alert from the configuration',
        load: async () => (await import('./commands/entries.ts')).alertRemove,
      },
      {
        words: 'alert set',
        summary: 'Change settings of an alert',
        load: async () => (await import('./commands/entries.ts')).alertSet,
      },
      {
        words: 'alert unset',
        summary: 'Reset settings of an alert',
        load: async () => (await import('./commands/entries.ts')).alertUnset,
      },
      {
        words: 'defaults set',
        summary: 'Change settings of the resource defaults',
        load: async () => (await import('./commands/entries.ts')).defaultsSet,
      },
      {
        words: 'defaults unset',
        summary: 'Reset settings of the resource defaults',
        load: async () => (await import('./commands/entries.ts')).defaultsUnset,
      },
    ],
  },
  {
    heading: 'Set up and administer the cluster',
    entries: [
      {
        words: 'setup',
        summary: 'Create a cluster on this host',
        load: async () => (await import('./commands/setup.ts')).setup,
      },
      {
        words: 'invite',
        summary: 'Create an invitation for a new node',
        load: async () => (await import('./commands/invite.ts')).invite,
      },
      {
        words: 'invitation list',
        summary: 'List invitations',
        load: async () => (await import('./commands/invite.ts')).invitationList,
      },
      {
        words: 'invitation withdraw',
        summary: 'Withdraw an invitation',
        load: async () => (await import('./commands/invite.ts')).invitationWithdraw,
      },
      {
        words: 'join',
        summary: 'Join this host to an existing cluster',
        load: async () => (await import('./commands/join.ts')).join,
      },
      {
        words: 'remove',
        summary: 'Permanently remove a node from the cluster',
        load: async () => (await import('./commands/remove.ts')).remove,
      },
      {
        words: 'backup',
        summary: 'Back up the configuration, cluster key and secrets',
        load: async () => (await import('./commands/backup.ts')).backup,
      },
      {
        words: 'restore',
        summary: 'Restore this node from a backup',
        load: async () => (await import('./commands/backup.ts')).restore,
      },
      {
        words: 'keygen',
        summary: 'Generate a cluster key',
        load: async () => (await import('./commands/keygen.ts')).keygen,
      },
      {
        words: 'replicate',
        summary: 'Set up DRBD replication between two nodes',
        load: async () => (await import('./commands/replicate.ts')).replicate,
      },
      {
        words: 'import',
        summary: 'Convert a Pacemaker configuration',
        load: async () => (await import('./commands/import.ts')).importCommand,
      },
      {
        words: 'adopt',
        summary: 'Take over resources from Pacemaker, or hand them back',
        load: async () => (await import('./commands/adopt.ts')).adopt,
      },
      {
        words: 'key rotate',
        summary: 'Rotate the cluster key without downtime',
        load: async () => (await import('./commands/operate.ts')).keyRotate,
      },
      {
        words: 'votes expect',
        summary: 'Set the expected votes for quorum',
        load: async () => (await import('./commands/operate.ts')).votesExpect,
      },
      {
        words: 'reload',
        summary: "Reload keys, nodes and links from this node's files",
        load: async () => (await import('./commands/operate.ts')).reload,
      },
      {
        words: 'completion',
        summary: 'Print the bash completion script',
        load: async () => (await import('./commands/completion.ts')).completion,
      },
      ...ACCESS_ENTRIES,
      ...CERTIFICATE_ENTRIES,
    ],
  },
  {
    heading: 'Inspect membership (works while the manager is down)',
    entries: [
      {
        words: 'ring',
        summary: 'Show ring membership, timing and statistics',
        load: async () => (await import('./commands/ring.ts')).ring,
      },
      {
        words: 'links',
        summary: 'Show the network links to each peer',
        load: async () => (await import('./commands/ring.ts')).links,
      },
      {
        words: 'quorum',
        summary: 'Show quorum and votes',
        load: async () => (await import('./commands/ring.ts')).quorum,
      },
      {
        words: 'groups',
        summary: 'Show process groups and their members',
        load: async () => (await import('./commands/ring.ts')).groups,
      },
    ],
  },
  WITNESS_SECTION,
  REGISTRY_SECTION,
];

export const ENTRIES: readonly TableEntry[] = COMMANDS.flatMap((section) => section.entries);
