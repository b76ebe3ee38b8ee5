/**
 * The table of all commands. Each command's module is imported on demand, so that running one command does not load the
 * dependencies of the others.
 */
import type { Command, TableEntry, TableSection } from './command.ts';

type Description = Omit<TableEntry, 'load'>;

const query = (words: string, summary: string): Description => ({ words, kind: 'query', summary });
const state = (words: string, summary: string): Description => ({ words, kind: 'state', summary });
const action = (words: string, summary: string): Description => ({ words, kind: 'action', summary });

/** Returns an entry for each described command of a module. The keys are the names under which it exports them. */
const entriesOf = <Name extends string>(
  load: () => Promise<Record<NoInfer<Name>, Command>>,
  descriptions: Record<Name, Description>,
): readonly TableEntry[] =>
  (Object.keys(descriptions) as Name[]).map((name) => ({
    ...descriptions[name],
    load: async () => (await load())[name],
  }));

export const COMMANDS: readonly TableSection[] = [
  {
    heading: 'Inspect the cluster',
    entries: [
      ...entriesOf(() => import('./commands/status.ts'), {
        status: query('status', 'Show the health of the cluster and its services'),
      }),
      ...entriesOf(() => import('./commands/events.ts'), {
        events: query('events', 'Show the event log'),
      }),
      ...entriesOf(() => import('./commands/logs.ts'), {
        logsCommand: query('logs', "Show the log of a resource's agent"),
      }),
      ...entriesOf(() => import('./commands/outages.ts'), {
        outagesCommand: query('outages', 'List the outages, or show one in detail'),
      }),
      ...entriesOf(() => import('./commands/audit.ts'), {
        auditCommand: query('audit', 'Show changes, sign-ins and refused requests'),
      }),
      ...entriesOf(() => import('./commands/doctor.ts'), {
        doctor: query('doctor', 'Check the hosts for problems and suggest fixes'),
      }),
      ...entriesOf(() => import('./commands/report.ts'), {
        reportCommand: action('report', 'Collect logs and state from all nodes for support'),
      }),
      ...entriesOf(() => import('./commands/equipment.ts'), {
        fenceTest: query('fence-device test', 'Test a fence device without fencing a node'),
        alertTest: action('alert test', 'Send a test message to an alert recipient'),
        agentsCommand: query('agents', "List installed agents, or show an agent's parameters"),
        attributesCommand: query('attributes', 'List node attributes'),
      }),
      ...entriesOf(() => import('./commands/console.ts'), {
        consoleLink: action('console', 'Print a one-time sign-in link for the web console'),
      }),
      ...entriesOf(() => import('./commands/why.ts'), {
        whyCommand: query('why', 'Explain where a resource runs, or why not on a node'),
      }),
      ...entriesOf(() => import('./commands/what-if.ts'), {
        whatIfCommand: query('what-if', 'Predict the effect of a failure or change'),
      }),
      ...entriesOf(() => import('./commands/config-show.ts'), {
        configShow: query('config show', 'Print the current configuration'),
      }),
      ...entriesOf(() => import('./commands/config.ts'), {
        configCheck: query('config check', 'Validate a configuration file'),
        configSchema: query('config schema', 'Print the JSON Schema of the configuration file'),
      }),
      ...entriesOf(() => import('./commands/config-history.ts'), {
        configHistory: query('config history', 'List previous configuration versions'),
        configDiff: query('config diff', 'Compare two configuration versions'),
      }),
      ...entriesOf(() => import('./commands/config-apply.ts'), {
        configPlan: query('config plan', 'Preview the effect of applying a configuration file'),
      }),
    ],
  },
  {
    heading: 'Operate the cluster',
    entries: [
      ...entriesOf(() => import('./commands/standby.ts'), {
        standby: state('standby', 'Put nodes in standby and move their resources away'),
        unstandby: state('unstandby', 'Take nodes out of standby'),
      }),
      ...entriesOf(() => import('./commands/resource.ts'), {
        move: state('move', 'Move a resource or group to another node'),
        resourceReload: action('resource reload', 'Test and reload nginx, Apache or a systemd unit'),
        cleanup: action('cleanup', 'Clear resource failures and fail counts'),
      }),
      ...entriesOf(() => import('./commands/files.ts'), {
        filesDiff: query('files diff', 'Show how the listed files differ between the nodes'),
        filesPush: state('files push', 'Copy the listed files from this host to the others'),
      }),
      ...entriesOf(() => import('./commands/entries.ts'), {
        ban: state('ban', 'Keep a resource off a node permanently'),
        unban: state('unban', 'Remove a ban'),
      }),
      ...entriesOf(() => import('./commands/overrides.ts'), {
        stop: state('stop', 'Stop a resource and keep it stopped'),
        start: state('start', 'Start a stopped resource'),
        restart: action('restart', 'Restart a resource'),
        maintenanceOn: state('maintenance on', 'Put the cluster, a node or a resource in maintenance mode'),
        maintenanceOff: state('maintenance off', 'Leave maintenance mode and re-probe resources'),
      }),
      ...entriesOf(() => import('./commands/cluster.ts'), {
        clusterStop: state('cluster stop', 'Stop all services for a planned power-down'),
        clusterStart: state('cluster start', 'Start the services after a planned power-down'),
      }),
      ...entriesOf(() => import('./commands/acknowledge.ts'), {
        ack: state('ack', 'Acknowledge a known warning, or list the problems'),
        unack: state('unack', 'Withdraw an acknowledgment'),
      }),
      ...entriesOf(() => import('./commands/fence.ts'), {
        fence: action('node fence', 'Fence a node immediately'),
        powerOn: action('node power-on', 'Power a fenced node on'),
      }),
      ...entriesOf(() => import('./commands/fence-measure.ts'), {
        fenceMeasure: action('fence-device measure', 'Measure fence devices by power-cycling a node in standby'),
      }),
      ...entriesOf(() => import('./commands/failover-test.ts'), {
        failoverTest: action('failover test', 'Power off a node to test failover and measure downtime'),
      }),
      ...entriesOf(() => import('./commands/recover.ts'), {
        recover: action('recover', 'Confirm that lost nodes are off, to unblock failover'),
      }),
      ...entriesOf(() => import('./commands/edit.ts'), {
        edit: action('config edit', 'Edit the configuration in a text editor'),
      }),
      ...entriesOf(() => import('./commands/config-apply.ts'), {
        configApply: state('config apply', 'Apply a configuration file'),
      }),
      ...entriesOf(() => import('./commands/config-history.ts'), {
        configRollback: state('config rollback', 'Roll back to a previous configuration version'),
      }),
      ...entriesOf(() => import('./commands/daemon-stop.ts'), {
        daemonStop: action('daemon stop', 'Move resources off this node and stop nyxd'),
      }),
      ...entriesOf(() => import('./commands/announce-restart.ts'), {
        announceRestart: action('announce-restart', 'Ask peers not to fence this node while nyxd restarts'),
      }),
    ],
  },
  {
    heading: 'Edit the configuration',
    entries: [
      ...entriesOf(() => import('./commands/listings.ts'), {
        resourceList: query('resource list', 'List resources and where they run'),
      }),
      ...entriesOf(() => import('./commands/resource-show.ts'), {
        resourceShow: query('resource show', "Show a resource's settings, constraints and state"),
      }),
      ...entriesOf(() => import('./commands/listings.ts'), {
        nodeList: query('node list', 'List nodes and their state'),
        fenceList: query('fence-device list', 'List fence devices and their state'),
        alertList: query('alert list', 'List alert recipients and their events'),
        defaultsShow: query('defaults show', 'Show the resource defaults'),
        optionsShow: query('options show', 'Show the cluster options'),
      }),
      ...entriesOf(() => import('./commands/entries.ts'), {
        resourceAdd: state('resource add', 'Add a resource'),
        resourceRemove: state('resource remove', 'Remove a resource from the configuration'),
        resourceSet: state('resource set', 'Change settings of a resource'),
        resourceUnset: state('resource unset', 'Reset settings of a resource'),
        constraintList: query('constraint list', 'List constraints and their numbers'),
        constraintAdd: state('constraint add', 'Add a location, colocation or ordering constraint'),
        constraintRemove: state('constraint remove', 'Remove a constraint'),
        nodeAdd: state('node add', 'Add a node to the configuration'),
        nodeSet: state('node set', 'Change settings of a node'),
        nodeUnset: state('node unset', 'Reset settings of a node'),
        fenceAdd: state('fence-device add', 'Add a fence device'),
        fenceRemove: state('fence-device remove', 'Remove a fence device from the configuration'),
        fenceSet: state('fence-device set', 'Change settings of a fence device'),
        fenceUnset: state('fence-device unset', 'Reset settings of a fence device'),
        alertAdd: state('alert add', 'Add an alert recipient'),
        alertRemove: state('alert remove', 'Remove an alert from the configuration'),
        alertSet: state('alert set', 'Change settings of an alert'),
        alertUnset: state('alert unset', 'Reset settings of an alert'),
        defaultsSet: state('defaults set', 'Change settings of the resource defaults'),
        defaultsUnset: state('defaults unset', 'Reset settings of the resource defaults'),
        optionsSet: state('options set', 'Change cluster options'),
        optionsUnset: state('options unset', 'Reset cluster options'),
      }),
      ...entriesOf(() => import('./commands/remove.ts'), {
        nodeRemove: state('node remove', 'Permanently remove a node from the cluster'),
      }),
      ...entriesOf(() => import('./commands/secret.ts'), {
        secretSet: state('secret set', 'Store or change a password on all nodes'),
        secretList: query('secret list', 'List the secrets, without their values'),
        secretRemove: state('secret remove', 'Delete an unused secret on all nodes'),
      }),
    ],
  },
  {
    heading: 'Set up and administer the cluster',
    entries: [
      ...entriesOf(() => import('./commands/setup.ts'), {
        setup: state('setup', 'Create a cluster on this host'),
      }),
      ...entriesOf(() => import('./commands/invite.ts'), {
        invite: action('invitation create', 'Create an invitation for a new node'),
        invitationList: query('invitation list', 'List invitations'),
        invitationRemove: state('invitation remove', 'Withdraw an invitation'),
      }),
      ...entriesOf(() => import('./commands/join.ts'), {
        join: state('join', 'Join this host to an existing cluster'),
      }),
      ...entriesOf(() => import('./commands/backup.ts'), {
        backup: state('backup', 'Back up the whole cluster into one file'),
      }),
      ...entriesOf(() => import('./commands/restore.ts'), {
        restore: state('restore', 'Restore this node from a backup'),
      }),
      ...entriesOf(() => import('./commands/keygen.ts'), {
        keygen: state('key generate', 'Generate a cluster key'),
      }),
      ...entriesOf(() => import('./commands/replicate.ts'), {
        replicate: state('replicate', 'Set up DRBD replication between two nodes'),
      }),
      ...entriesOf(() => import('./commands/database-add.ts'), {
        databaseAdd: state('database add', 'Set up a replicated database on two nodes'),
      }),
      ...entriesOf(() => import('./commands/database.ts'), {
        databaseRebuild: action('database rebuild', "Give a replica a new copy of the primary's data"),
        databasePromote: state('database promote', 'Choose the primary of a database'),
      }),
      ...entriesOf(() => import('./commands/import.ts'), {
        importCommand: action('import', 'Convert a Pacemaker configuration'),
      }),
      ...entriesOf(() => import('./commands/adopt.ts'), {
        adopt: action('adopt', 'Take over resources from Pacemaker, or hand them back'),
      }),
      ...entriesOf(() => import('./commands/operate.ts'), {
        keyRotate: action('key rotate', 'Rotate the cluster key without downtime'),
        votesExpect: state('votes expect', 'Set the expected votes for quorum'),
        reload: action('reload', "Reload keys, nodes and links from this node's files"),
      }),
      ...entriesOf(() => import('./commands/completion.ts'), {
        completion: query('completion', 'Print the bash completion script'),
      }),
      ...entriesOf(() => import('./commands/user.ts'), {
        userAdd: state('user add', 'Create a user'),
        passwd: state('user password', "Change a user's password"),
        userList: query('user list', 'List users'),
        userRole: state('user role', "Change a user's role"),
        userRemove: state('user remove', 'Delete a user'),
        userSignOut: action('user sign-out', 'End all sessions of a user'),
      }),
      ...entriesOf(() => import('./commands/token.ts'), {
        tokenCreate: state('token create', 'Create a token for remote API access'),
        tokenList: query('token list', 'List API tokens'),
        tokenRemove: state('token remove', 'Revoke an API token'),
      }),
      ...entriesOf(() => import('./commands/certificate.ts'), {
        certificateFingerprint: query('certificate fingerprint', 'Show the certificate fingerprint for --fingerprint'),
        certificate: query('certificate show', "Print the cluster's CA certificate"),
        certificateInstall: state('certificate install', 'Install or renew a site certificate'),
        certificateRemove: state('certificate remove', 'Remove a site certificate'),
      }),
    ],
  },
  {
    heading: 'Inspect membership (works while the manager is down)',
    entries: [
      ...entriesOf(() => import('./commands/ring.ts'), {
        ring: query('ring', 'Show ring membership, timing and statistics'),
        links: query('links', 'Show the network links to each peer'),
        quorum: query('quorum', 'Show quorum and votes'),
        groups: query('groups', 'Show process groups and their members'),
      }),
    ],
  },
  {
    heading: 'Manage the witness of a two-node cluster',
    entries: [
      ...entriesOf(() => import('./commands/witness-add.ts'), {
        witnessAdd: state('witness add', 'Add a witness, and arm the watchdogs'),
      }),
      ...entriesOf(() => import('./commands/witness.ts'), {
        showWitness: query('witness status', 'Show the state of the witness and the watchdogs'),
        witnessDisarm: state('witness disarm', 'Suspend the witness for planned network work'),
        witnessArm: state('witness arm', 'Resume the witness after planned network work'),
        witnessRemove: state('witness remove', 'Remove the witness, and disarm the watchdogs'),
      }),
    ],
  },
  {
    heading: "Use this node's registry (works while the manager is down)",
    entries: [
      ...entriesOf(() => import('./commands/registry.ts'), {
        registryList: query('registry list', 'List registry keys and their values'),
        registryGet: query('registry get', 'Print the value of a registry key'),
        registrySet: state('registry set', 'Create or replace a registry key'),
        registryIncrement: action('registry inc', 'Increment or decrement an integer registry key'),
        registryRemove: state('registry remove', 'Delete a registry key'),
        registryWatch: query('registry watch', 'Print changes of registry keys until Ctrl-C'),
      }),
    ],
  },
];

export const ENTRIES: readonly TableEntry[] = COMMANDS.flatMap((section) => section.entries);

/** Returns the commands of a group, such as `resource`. Empty if `noun` is no group. */
export const groupEntries = (noun: string): readonly TableEntry[] =>
  ENTRIES.filter(({ words }) => words.startsWith(`${noun} `));
