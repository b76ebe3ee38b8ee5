/**
 * The table of all commands. Each command's module is imported on demand, so that running one command does not load the
 * dependencies of the others.
 */
import { ACCESS_ENTRIES } from './access-command-table.ts';
import { CERTIFICATE_ENTRIES } from './certificate-command-table.ts';
import type { TableEntry, TableSection } from './command.ts';
import { ENTRY_SECTION } from './entry-command-table.ts';
import { REGISTRY_SECTION } from './registry-command-table.ts';
import { WITNESS_SECTION } from './witness-command-table.ts';

export const COMMANDS: readonly TableSection[] = [
  {
    heading: 'Inspect the cluster',
    entries: [
      {
        words: 'status',
        kind: 'query',
        summary: 'Show the health of the cluster and its services',
        load: async () => (await import('./commands/status.ts')).status,
      },
      {
        words: 'events',
        kind: 'query',
        summary: 'Show the event log',
        load: async () => (await import('./commands/events.ts')).events,
      },
      {
        words: 'logs',
        kind: 'query',
        summary: "Show the log of a resource's agent",
        load: async () => (await import('./commands/logs.ts')).logsCommand,
      },
      {
        words: 'outages',
        kind: 'query',
        summary: 'List the outages, or show one in detail',
        load: async () => (await import('./commands/outages.ts')).outagesCommand,
      },
      {
        words: 'audit',
        kind: 'query',
        summary: 'Show changes, sign-ins and refused requests',
        load: async () => (await import('./commands/audit.ts')).auditCommand,
      },
      {
        words: 'doctor',
        kind: 'query',
        summary: 'Check the hosts for problems and suggest fixes',
        load: async () => (await import('./commands/doctor.ts')).doctor,
      },
      {
        words: 'report',
        kind: 'action',
        summary: 'Collect logs and state from all nodes for support',
        load: async () => (await import('./commands/report.ts')).reportCommand,
      },
      {
        words: 'fence test',
        kind: 'query',
        summary: 'Test a fence device without fencing a node',
        load: async () => (await import('./commands/equipment.ts')).fenceTest,
      },
      {
        words: 'alert test',
        kind: 'action',
        summary: 'Send a test message to an alert recipient',
        load: async () => (await import('./commands/equipment.ts')).alertTest,
      },
      {
        words: 'agents',
        kind: 'query',
        summary: "List installed agents, or show an agent's parameters",
        load: async () => (await import('./commands/equipment.ts')).agentsCommand,
      },
      {
        words: 'attributes',
        kind: 'query',
        summary: 'List node attributes',
        load: async () => (await import('./commands/equipment.ts')).attributesCommand,
      },
      {
        words: 'console',
        kind: 'action',
        summary: 'Print a one-time sign-in link for the web console',
        load: async () => (await import('./commands/console.ts')).consoleLink,
      },
      {
        words: 'why',
        kind: 'query',
        summary: 'Explain where a resource runs and why',
        load: async () => (await import('./commands/why.ts')).whyCommand,
      },
      {
        words: 'why-not',
        kind: 'query',
        summary: 'Explain why a resource does not run on a node',
        load: async () => (await import('./commands/why.ts')).whyNotCommand,
      },
      {
        words: 'what-if',
        kind: 'query',
        summary: 'Predict the effect of a failure or change',
        load: async () => (await import('./commands/what-if.ts')).whatIfCommand,
      },
      {
        words: 'simulate',
        kind: 'query',
        summary: 'Simulate the actions that the cluster would take',
        load: async () => (await import('./commands/simulate.ts')).simulateCommand,
      },
      {
        words: 'config show',
        kind: 'query',
        summary: 'Print the current configuration',
        load: async () => (await import('./commands/config.ts')).configShow,
      },
      {
        words: 'config history',
        kind: 'query',
        summary: 'List previous configuration versions',
        load: async () => (await import('./commands/config-history.ts')).configHistory,
      },
      {
        words: 'config diff',
        kind: 'query',
        summary: 'Compare two configuration versions',
        load: async () => (await import('./commands/config-history.ts')).configDiff,
      },
      {
        words: 'config check',
        kind: 'query',
        summary: 'Validate a configuration file',
        load: async () => (await import('./commands/config.ts')).configCheck,
      },
      {
        words: 'config plan',
        kind: 'query',
        summary: 'Preview the effect of applying a configuration file',
        load: async () => (await import('./commands/config-apply.ts')).configPlan,
      },
      {
        words: 'config schema',
        kind: 'query',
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
        kind: 'state',
        summary: 'Put nodes in standby and move their resources away',
        load: async () => (await import('./commands/standby.ts')).standby,
      },
      {
        words: 'unstandby',
        kind: 'state',
        summary: 'Take nodes out of standby',
        load: async () => (await import('./commands/standby.ts')).unstandby,
      },
      {
        words: 'move',
        kind: 'state',
        summary: 'Move a resource or group to another node',
        load: async () => (await import('./commands/resource.ts')).move,
      },
      {
        words: 'stop',
        kind: 'state',
        summary: 'Stop a resource and keep it stopped',
        load: async () => (await import('./commands/overrides.ts')).stop,
      },
      {
        words: 'start',
        kind: 'state',
        summary: 'Start a stopped resource',
        load: async () => (await import('./commands/overrides.ts')).start,
      },
      {
        words: 'restart',
        kind: 'action',
        summary: 'Restart a resource',
        load: async () => (await import('./commands/overrides.ts')).restart,
      },
      {
        words: 'maintenance on',
        kind: 'state',
        summary: 'Put the cluster, a node or a resource in maintenance mode',
        load: async () => (await import('./commands/overrides.ts')).maintenanceOn,
      },
      {
        words: 'maintenance off',
        kind: 'state',
        summary: 'Leave maintenance mode and re-probe resources',
        load: async () => (await import('./commands/overrides.ts')).maintenanceOff,
      },
      {
        words: 'ack',
        kind: 'state',
        summary: 'Acknowledge a known warning, or list the problems',
        load: async () => (await import('./commands/acknowledge.ts')).ack,
      },
      {
        words: 'unack',
        kind: 'state',
        summary: 'Withdraw an acknowledgment',
        load: async () => (await import('./commands/acknowledge.ts')).unack,
      },
      {
        words: 'ticket grant',
        kind: 'state',
        summary: 'Grant a ticket to this cluster',
        load: async () => (await import('./commands/ticket.ts')).ticketGrant,
      },
      {
        words: 'ticket revoke',
        kind: 'state',
        summary: 'Revoke a ticket',
        load: async () => (await import('./commands/ticket.ts')).ticketRevoke,
      },
      {
        words: 'ticket standby',
        kind: 'state',
        summary: 'Put a ticket in standby and stop its resources',
        load: async () => (await import('./commands/ticket.ts')).ticketStandby,
      },
      {
        words: 'ticket activate',
        kind: 'state',
        summary: 'Take a ticket out of standby',
        load: async () => (await import('./commands/ticket.ts')).ticketActivate,
      },
      {
        words: 'cleanup',
        kind: 'action',
        summary: 'Clear resource failures and fail counts',
        load: async () => (await import('./commands/resource.ts')).cleanup,
      },
      {
        words: 'fence',
        kind: 'action',
        summary: 'Fence a node immediately',
        load: async () => (await import('./commands/fence.ts')).fence,
      },
      {
        words: 'failover test',
        kind: 'action',
        summary: 'Power off a node to test failover and measure downtime',
        load: async () => (await import('./commands/failover-test.ts')).failoverTest,
      },
      {
        words: 'recover',
        kind: 'action',
        summary: 'Confirm that lost nodes are off, to unblock failover',
        load: async () => (await import('./commands/recover.ts')).recover,
      },
      {
        words: 'edit',
        kind: 'action',
        summary: 'Edit the configuration in a text editor',
        load: async () => (await import('./commands/edit.ts')).edit,
      },
      {
        words: 'config apply',
        kind: 'state',
        summary: 'Apply a configuration file',
        load: async () => (await import('./commands/config-apply.ts')).configApply,
      },
      {
        words: 'config restore',
        kind: 'state',
        summary: 'Roll back to a previous configuration version',
        load: async () => (await import('./commands/config-history.ts')).configRestore,
      },
      {
        words: 'leave',
        kind: 'action',
        summary: 'Move resources off this node and stop nyxd',
        load: async () => (await import('./commands/leave.ts')).leave,
      },
      {
        words: 'announce-restart',
        kind: 'action',
        summary: 'Ask peers not to fence this node while nyxd restarts',
        load: async () => (await import('./commands/announce-restart.ts')).announceRestart,
      },
    ],
  },
  ENTRY_SECTION,
  {
    heading: 'Set up and administer the cluster',
    entries: [
      {
        words: 'setup',
        kind: 'state',
        summary: 'Create a cluster on this host',
        load: async () => (await import('./commands/setup.ts')).setup,
      },
      {
        words: 'invite',
        kind: 'action',
        summary: 'Create an invitation for a new node',
        load: async () => (await import('./commands/invite.ts')).invite,
      },
      {
        words: 'invitation list',
        kind: 'query',
        summary: 'List invitations',
        load: async () => (await import('./commands/invite.ts')).invitationList,
      },
      {
        words: 'invitation withdraw',
        kind: 'state',
        summary: 'Withdraw an invitation',
        load: async () => (await import('./commands/invite.ts')).invitationWithdraw,
      },
      {
        words: 'join',
        kind: 'state',
        summary: 'Join this host to an existing cluster',
        load: async () => (await import('./commands/join.ts')).join,
      },
      {
        words: 'remove',
        kind: 'state',
        summary: 'Permanently remove a node from the cluster',
        load: async () => (await import('./commands/remove.ts')).remove,
      },
      {
        words: 'backup',
        kind: 'state',
        summary: 'Back up the configuration, cluster key and secrets',
        load: async () => (await import('./commands/backup.ts')).backup,
      },
      {
        words: 'restore',
        kind: 'state',
        summary: 'Restore this node from a backup',
        load: async () => (await import('./commands/backup.ts')).restore,
      },
      {
        words: 'keygen',
        kind: 'state',
        summary: 'Generate a cluster key',
        load: async () => (await import('./commands/keygen.ts')).keygen,
      },
      {
        words: 'replicate',
        kind: 'state',
        summary: 'Set up DRBD replication between two nodes',
        load: async () => (await import('./commands/replicate.ts')).replicate,
      },
      {
        words: 'import',
        kind: 'action',
        summary: 'Convert a Pacemaker configuration',
        load: async () => (await import('./commands/import.ts')).importCommand,
      },
      {
        words: 'adopt',
        kind: 'action',
        summary: 'Take over resources from Pacemaker, or hand them back',
        load: async () => (await import('./commands/adopt.ts')).adopt,
      },
      {
        words: 'key rotate',
        kind: 'action',
        summary: 'Rotate the cluster key without downtime',
        load: async () => (await import('./commands/operate.ts')).keyRotate,
      },
      {
        words: 'votes expect',
        kind: 'state',
        summary: 'Set the expected votes for quorum',
        load: async () => (await import('./commands/operate.ts')).votesExpect,
      },
      {
        words: 'reload',
        kind: 'action',
        summary: "Reload keys, nodes and links from this node's files",
        load: async () => (await import('./commands/operate.ts')).reload,
      },
      {
        words: 'completion',
        kind: 'query',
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
        kind: 'query',
        summary: 'Show ring membership, timing and statistics',
        load: async () => (await import('./commands/ring.ts')).ring,
      },
      {
        words: 'links',
        kind: 'query',
        summary: 'Show the network links to each peer',
        load: async () => (await import('./commands/ring.ts')).links,
      },
      {
        words: 'quorum',
        kind: 'query',
        summary: 'Show quorum and votes',
        load: async () => (await import('./commands/ring.ts')).quorum,
      },
      {
        words: 'groups',
        kind: 'query',
        summary: 'Show process groups and their members',
        load: async () => (await import('./commands/ring.ts')).groups,
      },
    ],
  },
  WITNESS_SECTION,
  REGISTRY_SECTION,
];

export const ENTRIES: readonly TableEntry[] = COMMANDS.flatMap((section) => section.entries);
