/** `restore`: makes this host a node from a backup. It joins the running cluster, or re-creates it with the other hosts. */
import { randomBytes } from 'node:crypto';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { type ClusterConfiguration, checkDocument, nodeOfHost } from '@nyx/config';
import type { StatusView } from '@nyx/contract';
import { restoredStateFile, type SavedCluster } from '@nyx/crm/stored-cluster';
import { drbdPathsOf } from '@nyx/doctor';
import { thisHost } from '@nyx/doctor/this-host';
import { listed, listedInFull, marked, NyxError, type NyxErrorCode, printable, withoutPeriod } from '@nyx/foundation';
import { parseKeyFile } from '@nyx/membership/key-file';
import { type HostFiles, restoreSecretVersions } from '@nyx/secrets';
import { durationOption } from '../arguments/duration-option.ts';
import { originOf } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { type Backup, configurationIn, filesOfNode, readBackup } from '../backup/backup-file.ts';
import { planDrbdRestore, requireComparedDisks } from '../backup/drbd-files.ts';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import { confirmPrompt, noteUrgentWarnings } from '../changes/draft.ts';
import { hasRetiredKey, retiredKeysFile, retireKeys } from '../changes/key-retirement.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { userName } from '../connection/connection.ts';
import { EXIT } from '../exit-code.ts';
import {
  API_DIRECTORY,
  CONFIGURATION_FILE,
  type FileToInstall,
  HOST_DIRECTORIES,
  installFiles,
  OUTAGES_FILE,
  ownDocument,
  RESET_NODE_COMMAND,
  STATE_DIRECTORY,
  STATE_FILE,
  secretFiles,
} from '../host/node-files.ts';
import { startOwnNode } from '../host/node-service.ts';
import { noteMembership, ownConfiguration, refuseMember } from '../host/own-membership.ts';
import { PREFLIGHT_DETAILS, PREFLIGHT_OPTIONS, requireReadyHost } from '../host/preflight.ts';

/** Gets the DRBD files of the backup that conflict with those of the host. */
const DRBD_ASIDE_DIRECTORY = join(STATE_DIRECTORY, 'restored-drbd');

/** How long a link must be down before its peer is considered absent. */
const SILENCE_MS = 5000;

/** True if some peer is definitely absent, so the cluster cannot form yet. */
const isAlone = ({ nodes }: StatusView): boolean =>
  nodes.some(
    ({ links }) => links.length > 0 && links.every((link) => link.state === 'down' && link.changedMsAgo > SILENCE_MS),
  );

/**
 * Throws if the restored host cannot join because a running node has a different key or different settings. The error
 * warns the operator not to restore the outdated backup on that node too.
 */
export function refuseOutdated(
  problems: readonly { readonly code?: string | null; readonly summary: string }[],
  refusedPeers: readonly { readonly peer: string; readonly reason: string; readonly cause?: string | null }[],
  nodeNames: readonly string[],
): void {
  // Another key shows only as unauthenticated datagrams. Those from other hosts say nothing about the backup.
  const rejected = refusedPeers.find(({ peer, cause }) => cause === 'unauthenticated' && nodeNames.includes(peer));
  const difference =
    problems.find(({ code }) => code === ('NYX_CLUSTER_SETTINGS_DIFFER' satisfies NyxErrorCode))?.summary ??
    (rejected && `datagrams from the address of ${rejected.peer} are rejected (${rejected.reason})`);
  if (difference === undefined) return;
  throw new NyxError(
    'NYX_CLUSTER_SETTINGS_DIFFER',
    `The settings in the backup differ from those of a running node: ${printable(withoutPeriod(difference))}.`,
    {
      remedy: marked`Create a new backup on the running node. Before restoring that backup, reset this host: [[${RESET_NODE_COMMAND}]]`,
    },
  );
}

/** Returns the name of the node that this host would become. Throws if the backup must not be restored here. */
function restoredNode({ nodes }: ClusterConfiguration, options: GivenOptions): string {
  const names = nodes.map(({ name }) => name as string);
  // Require `--alone` to restore a single-node backup. Such a cluster starts its services at once, although nodes
  // that joined after the backup may still be running them.
  if (nodes.length === 1 && !options.has('alone')) {
    throw new NyxError(
      'NYX_CLUSTER_CONFIRMATION',
      `The backup contains only the node ${listed(names)}. If other nodes joined after the backup was made, restoring it here would start a second copy of their services.`,
      {
        remedy: marked`If other nodes have joined, replace this node with \`nyxctl join ADDRESS\` instead. Only if none has, or all of them are off for good, add --alone.`,
      },
    );
  }
  const own = nodeOfHost(nodes, thisHost());
  if (own === null) {
    throw new NyxError(
      'NYX_CLUSTER_UNKNOWN_NODE',
      `This host (${hostname()}) is not in the backup, which contains ${listed(names)}.`,
      {
        remedy: marked`Give this host the link addresses of its node. If the cluster is running, use \`nyxctl invitation create\` and \`nyxctl join ADDRESS\` instead.`,
      },
    );
  }
  return own.name;
}

/** nyxd would refuse the key too. But the host would be a member by then, and would read nothing from an intact backup. */
function refuseDamagedKey({ key }: Backup, origin: string): void {
  try {
    parseKeyFile(origin, key);
  } catch (cause) {
    const remedy = 'Use another copy of the backup.';
    throw new NyxError('NYX_CLI_NO_BACKUP', `The cluster key in ${origin} is damaged.`, { remedy, cause });
  }
}

function restoredFiles(saved: Backup, own: HostFiles, keyFile: string, stateFile: Buffer): readonly FileToInstall[] {
  return [
    ...secretFiles(own.secrets),
    ...Object.entries(own.certificate).map(([name, text]) => ({ path: join(API_DIRECTORY, name), text })),
    ...(saved.outages ? [{ path: OUTAGES_FILE, text: saved.outages }] : []),
    { path: keyFile, text: saved.key },
    retiredKeysFile(saved.key),
    // The configuration comes last, because nyxd would create a cluster without the stops from it alone.
    { path: STATE_FILE, text: stateFile },
    { path: CONFIGURATION_FILE, text: saved.document },
  ];
}

/** Returns the lines that say what a re-created cluster gets from the backup. */
function describeState({ users, tokens, overrides, standby }: SavedCluster): readonly string[] {
  const subjectsOf = (wanted: string): string[] =>
    overrides.flatMap(({ kind, node, resource }) => (kind === wanted ? (node ?? resource ?? 'the cluster') : []));
  const lists = Object.entries({
    Users: users.map(({ name, role }) => `${name} (${role})`),
    Tokens: tokens.map(({ name, role, user }) => `${name} (${role}, of ${user})`),
    Stopped: subjectsOf('stop'),
    'In standby': Object.keys(standby),
    'In maintenance mode': subjectsOf('maintenance'),
  }).flatMap(([label, names]) => (names.length === 0 ? [] : `  ${label}: ${printable(listedInFull(names))}`));
  const advice =
    users.length === 0
      ? 'The backup has no users or tokens.'
      : marked`Some may have been revoked since the backup. Revoke those again with \`nyxctl user remove NAME\` or \`nyxctl token remove NAME\`, and set changed passwords and roles again.`;
  const heading = 'Unless the cluster is still running on other nodes, the restore brings back:';
  return [...(lists.length === 0 ? [] : [heading, ...lists]), advice];
}

/** True if an earlier restore has not rotated the key yet, or if this host already runs the backup's configuration. */
async function isRepeatedRestore(context: CommandContext, saved: Backup): Promise<boolean> {
  const document = ownDocument();
  if (document === null) return false;
  if (hasRetiredKey()) return true;
  return document.trimEnd() === saved.document.trimEnd() && (await context.ringStatus().catch(() => null)) !== null;
}

/** Checks the backup and this host, and installs the files. Returns false if the operator declines. */
async function installBackup(
  context: CommandContext,
  options: GivenOptions,
  saved: Backup,
  path: string,
): Promise<boolean> {
  await refuseMember(context);
  const { terminal } = context;
  const origin = originOf(path);
  refuseDamagedKey(saved, origin);
  const configuration = configurationIn(saved.document, origin);
  noteUrgentWarnings(context, checkDocument(saved.document, origin, { previous: saved.document }).problems);
  const node = restoredNode(configuration, options);
  const own = filesOfNode(saved, node);
  const restoration = { id: randomBytes(8).toString('hex'), node, by: userName(), origin, epochMs: Date.now() };
  const stateFile = restoredStateFile(saved.state, saved.document, restoration);
  const drbd = planDrbdRestore(own.drbd, await drbdPathsOf(configuration), DRBD_ASIDE_DIRECTORY);
  const files = restoredFiles(saved, own, configuration.keyFile, stateFile);
  await requireReadyHost(
    options,
    saved.document,
    [...drbd.files, ...files].map((file) => file.path),
  );
  for (const line of describeState(saved.state)) terminal.print(line);
  for (const { path, copy } of drbd.conflicts)
    terminal.note(`This host keeps its own DRBD configuration instead of ${path}. The backup's file goes to ${copy}.`);
  // The cluster takes this host's word for what runs on the node.
  const question = `This host will become ${node}. Is any other host that was ${node} powered off?`;
  if ((await confirmPrompt(context, options)?.(question)) === false) return false;
  await installFiles(drbd.files);
  if (!options.has('skip-checks')) await requireComparedDisks(configuration);
  await installFiles(files);
  await restoreSecretVersions(HOST_DIRECTORIES, own.secretVersions);
  return true;
}

/** The nodes that cannot take part in a key rotation. */
const absentNodes = ({ nodes, seenBy }: StatusView): readonly string[] =>
  nodes.flatMap(({ name, state }) => (name === seenBy || ['online', 'standby', 'joining'].includes(state) ? [] : name));

export const restore: Command = {
  argumentsUsage: 'FILE',
  options: {
    timeout: { value: 'DURATION', help: 'Maximum time to wait (default: 120s)' },
    alone: { help: 'Confirm that no other node has joined since this single-node backup was made' },
    yes: { help: 'Do not ask whether the old host is off' },
    ...PREFLIGHT_OPTIONS,
  },
  details: [
    'Run this on a host that has no cluster configuration and whose name is in the backup. If the cluster is still running, the host ' +
      'joins it and takes its users, tokens, secrets and stops. Otherwise the cluster is re-created once all of its hosts have been restored.',
    'The command lists the users and tokens of the backup, because some may have been revoked since. It overwrites no DRBD file.',
    'The old host of the node must be off. Once all nodes are online, the command rotates the cluster key, which locks the old ' +
      marked`hosts out. To replace a host of a running cluster, prefer \`nyxctl invitation create --replace\`, which checks that the old host is off.`,
    marked`To undo a change in a running cluster, use \`nyxctl config rollback\` instead.`,
    PREFLIGHT_DETAILS,
  ],
  examples: ['nyxctl restore web.nyx-backup', 'gpg --decrypt web.nyx-backup.gpg | nyxctl restore -'],
  async run(context, [path = ''], options) {
    if (context.isRemote) throw new UsageError('restore must run on the host itself and does not work with --url.');
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const saved = readBackup(path);
    const { terminal, program } = context;
    const isRepeated = await isRepeatedRestore(context, saved);
    if (isRepeated) noteMembership(context, 'Nothing is read from the backup.');
    else if (!(await installBackup(context, options, saved, path))) {
      terminal.note('Nothing was changed.');
      return EXIT.refused;
    }
    const { status, isServiceChanged } = await startOwnNode(
      context,
      timeoutMs,
      (last) => last.configuration.version > 0 || isAlone(last),
      () =>
        new NyxError('NYX_API_TIMED_OUT', 'The files were restored, but nyxd is not responding yet.', {
          remedy: marked`Check the log: [[journalctl -u nyxd -n 20]]`,
        }),
    );
    const { cluster, seenBy: node } = status;
    const names = ownConfiguration()?.nodes.map(({ name }) => name as string) ?? [];
    const isFormed = status.configuration.version > 0;
    if (!isFormed) refuseOutdated(status.verdict.problems, (await context.api().ring()).refusedPeers, names);
    if (!isRepeated) terminal.print(`Restored this host as node ${node} of cluster ${cluster}.`);
    const absent = isFormed ? absentNodes(status) : names.filter((name) => name !== node);
    const isKeyRotated = absent.length === 0 && (await retireKeys(context, timeoutMs));
    const [users, tokens] = [saved.state.users, saved.state.tokens].map((list) => list.map(({ name }) => name));
    const changed = !isRepeated || isServiceChanged || isKeyRotated;
    context.result({ changed, cluster, node, ...(!isRepeated && { backup: { users, tokens } }) });
    const whenOnline = `when ${listed(absent)} ${absent.length === 1 ? 'is' : 'are'} online too`;
    if (!isFormed) terminal.print(`The cluster will start ${whenOnline}.`);
    if (hasRetiredKey()) {
      terminal.print(`Keep the old host off, because it still has the cluster key. The last restore rotates the key.`);
      terminal.print(`If no other host needs a restore, run this command again ${whenOnline}.`);
    }
    const next = isFormed
      ? marked`Next: [[${program} status]]`
      : marked`Next, on ${listed(absent)}: [[nyxctl restore ${path}]]`;
    terminal.print(terminal.styles.dim(next));
    return EXIT.done;
  },
};
