/**
 * `backup` and `restore`: save everything needed to re-create a cluster in one file, and restore a node from that file.
 */
import { readdir } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import {
  type ClusterConfiguration,
  nodeOfHost,
  readConfiguration,
  replicatedDisks,
  SECRETS_DIRECTORY,
  secretsNamed,
} from '@nyx/config';
import type { StatusView } from '@nyx/contract';
import { thisHost } from '@nyx/doctor/this-host';
import {
  isIdentifier,
  isNyxError,
  listed,
  listedInFull,
  marked,
  NyxError,
  type NyxErrorCode,
  printable,
  withoutPeriod,
} from '@nyx/foundation';
import { isOwnFile, replaceFile } from '@nyx/foundation/files';
import { durationOption } from '../arguments/duration-option.ts';
import { readInputFile } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import { confirmPrompt } from '../changes/draft.ts';
import { hasRetiredKey, retiredKeysFile, retireKeys } from '../changes/key-retirement.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { audited } from '../host/local-audit.ts';
import {
  CONFIGURATION_FILE,
  type FileToInstall,
  installFiles,
  ownDocument,
  RESET_NODE_COMMAND,
  readOwn,
  readOwnSecret,
  STATE_DIRECTORY,
  secretFiles,
} from '../host/node-files.ts';
import { startOwnNode } from '../host/node-service.ts';
import { noteMembership, ownConfiguration, refuseMember } from '../host/own-membership.ts';
import { PREFLIGHT_DETAILS, PREFLIGHT_OPTIONS, requireReadyHost } from '../host/preflight.ts';

const FORMAT = 'nyx-backup 1';
/** The manager reads this file when it creates a cluster. */
const WITNESS_IDENTITY_FILE = join(STATE_DIRECTORY, 'manager', 'witness-identity');

/** The contents of a backup file. Anyone who has the file can impersonate any node of the cluster. */
interface Backup {
  readonly format: typeof FORMAT;
  readonly document: string;
  readonly key: string;
  readonly secrets: Readonly<Record<string, string>>;
  /**
   * Descriptions of the operator overrides (stop, maintenance mode, standby) that were active at backup time. They are
   * informational: restoring the backup does not reapply them.
   */
  readonly held: readonly string[];
  /** Lets a re-created cluster take over the record at the witness. Otherwise an old host could still win there. */
  readonly witnessIdentity: string | null;
}

function describeOverride({ kind, node, resource }: StatusView['overrides'][number]): string {
  if (kind === 'stop') return `${resource} is stopped`;
  if (kind === 'promotion') return `only ${node} has up-to-date data for ${resource}`;
  return `${node ?? resource ?? 'the cluster'} is in maintenance mode`;
}

const describeOverrides = ({ overrides, nodes }: StatusView): readonly string[] => [
  ...overrides.map(describeOverride),
  ...nodes.filter(({ standby }) => standby).map(({ name }) => `${name} is in standby`),
];

/** Returns the secrets that the configuration refers to, skipping any that this host does not have. */
async function secretsToKeep({ terminal }: CommandContext, document: string): Promise<Backup['secrets']> {
  const secrets: Record<string, string> = {};
  for (const name of secretsNamed(document)) {
    try {
      secrets[name] = await readOwnSecret(join(SECRETS_DIRECTORY, name));
    } catch (error) {
      if (!isNyxError(error) || (error.cause as NodeJS.ErrnoException | undefined)?.code !== 'ENOENT') throw error;
      terminal.note(`The secret ${name} is missing on this host and was not backed up.`);
    }
  }
  return secrets;
}

/** Names the secrets that only a service's own setup uses, such as the password that a database has in its files. */
async function noteOmittedSecrets({ terminal }: CommandContext, document: string): Promise<void> {
  const used = new Set<string>(secretsNamed(document));
  const stored = await readdir(SECRETS_DIRECTORY).catch(() => []);
  const omitted = stored.filter((name) => isIdentifier(name) && !used.has(name)).toSorted();
  if (omitted.length > 0)
    terminal.note(`Not backed up, because the configuration does not use them: the secrets ${listedInFull(omitted)}.`);
}

/**
 * Returns the current configuration and overrides. Falls back to the local configuration file if the manager is
 * unreachable.
 */
async function currentConfiguration(
  context: CommandContext,
): Promise<Pick<Backup, 'document' | 'held' | 'witnessIdentity'>> {
  try {
    const { document } = await context.api().configuration();
    const status = await context.api().status();
    return { document, held: describeOverrides(status), witnessIdentity: status.witness?.identity ?? null };
  } catch (error) {
    const own = isNyxError(error) && error.code === 'NYX_API_UNREACHABLE' ? ownDocument() : null;
    if (own === null) throw error;
    context.terminal.note(
      `nyxd is not responding. Backing up ${CONFIGURATION_FILE} instead; the backup will not record which resources are stopped.`,
    );
    return { document: own, held: [], witnessIdentity: null };
  }
}

function isBackupOf(path: string, cluster: string): boolean {
  try {
    const read = readConfiguration(readBackup(path).document, path);
    return read.ok && read.configuration.cluster === cluster;
  } catch {
    return false;
  }
}

/** Writes the backup, and returns whether the file changed. Replaces only an earlier backup of the same cluster. */
async function storeBackup(path: string, text: string, cluster: string): Promise<boolean> {
  const earlier = (await isOwnFile(path)) && isBackupOf(path, cluster) ? readOwn(path) : null;
  if (earlier === null || earlier === text) await installFiles([{ path, text }]);
  else
    await replaceFile(path, text).catch((cause: Error) => {
      throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${path}: ${cause.message}.`, { cause });
    });
  return earlier !== text;
}

export const backup: Command = {
  argumentsUsage: 'FILE',
  options: {},
  details: [
    'The backup contains the current configuration, the cluster key and the secrets. Anyone who can read it can impersonate a node, ' +
      'so the file is readable only by its owner. Store it outside the cluster. Users and API tokens ' +
      'are not included; create them again after a restore. Use - to write to stdout, for example to encrypt the backup.',
    'An earlier backup of the same cluster in FILE is replaced atomically. Any other file is never overwritten.',
  ],
  examples: ['nyxctl backup web.nyx-backup', 'nyxctl backup - | gpg --symmetric > web.nyx-backup.gpg'],
  async run(context, [path = '']) {
    if (context.isRemote) throw new UsageError('backup must run on a cluster node and does not work with --url.');
    const { document, held, witnessIdentity } = await currentConfiguration(context);
    const read = readConfiguration(document, 'the current configuration');
    if (!read.ok)
      throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', read.errors.map((each) => each.rendered).join('\n\n'));
    const secrets = await secretsToKeep(context, document);
    await noteOmittedSecrets(context, document);
    const names = Object.keys(secrets);
    const key = await readOwnSecret(read.configuration.keyFile);
    const kept: Backup = { format: FORMAT, document, key, secrets, held, witnessIdentity };
    const text = `${JSON.stringify(kept, null, 2)}\n`;
    const { terminal } = context;
    const changed = await audited(context, 'backup', async () => {
      if (path !== '-') return storeBackup(path, text, read.configuration.cluster);
      terminal.printVerbatim(text.trimEnd());
      return true;
    });
    context.result(path === '-' ? { changed, ...kept } : { changed, path });
    if (!changed) {
      terminal.note(`unchanged: ${path} is up to date`);
      return EXIT.done;
    }
    const parts = [
      'the configuration',
      'the cluster key',
      ...(names.length === 0 ? [] : [`the secrets ${listedInFull(names)}`]),
    ];
    terminal.note(`Backed up ${listedInFull(parts)} of cluster ${read.configuration.cluster}.`);
    if (held.length > 0)
      terminal.note(`The backup will not restore these stop, standby or maintenance states: ${held.join('; ')}.`);
    if (read.configuration.witness && witnessIdentity === null)
      terminal.note("Not backed up: the cluster's identity at the witness. Make a new backup when nyxd is running.");
    if (replicatedDisks(read.configuration).length > 0)
      terminal.note(
        'Not backed up: /etc/drbd.d/*.res. Copy these files from each host, and put them back before a restore.',
      );
    terminal.note(terminal.noteStyles.dim(marked`To re-create the cluster, run on each host: [[nyxctl restore FILE]]`));
    return EXIT.done;
  },
};

function readBackup(path: string): Backup {
  const refuse = (): never => {
    throw new NyxError(
      'NYX_CLI_NO_BACKUP',
      `${path} is not a backup, or this version of nyxctl does not support its format.`,
    );
  };
  let value: Partial<Backup> | null = null;
  try {
    value = JSON.parse(readInputFile(path)) as Partial<Backup> | null;
  } catch (error) {
    if (isNyxError(error)) throw error;
  }
  const { format, document, key, secrets, held = [], witnessIdentity = null } = value ?? {};
  const isWhole = format === FORMAT && typeof document === 'string' && typeof key === 'string';
  if (!isWhole || typeof secrets !== 'object' || secrets === null) return refuse();
  if (Object.values(secrets).some((text) => typeof text !== 'string')) return refuse();
  if (!Array.isArray(held) || (witnessIdentity !== null && typeof witnessIdentity !== 'string')) return refuse();
  return { format, document, key, secrets, held, witnessIdentity };
}

const lostOverridesError = (held: Backup['held']): NyxError =>
  new NyxError(
    'NYX_CLUSTER_CONFIRMATION',
    `A cluster that is re-created from this backup starts all resources and does not restore these states: ${printable(held.join('; '))}.`,
    {
      remedy: 'If the cluster is still running on other nodes, or if every resource may start on any node, add --yes.',
    },
  );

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

function restoredFiles({ document, key, secrets, witnessIdentity }: Backup, keyFile: string): readonly FileToInstall[] {
  return [
    ...secretFiles(secrets),
    { path: keyFile, text: key },
    retiredKeysFile(key),
    ...(witnessIdentity === null ? [] : [{ path: WITNESS_IDENTITY_FILE, text: `${witnessIdentity}\n` }]),
    { path: CONFIGURATION_FILE, text: document },
  ];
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
  if (saved.held.length > 0 && !options.has('yes')) throw lostOverridesError(saved.held);
  const read = readConfiguration(saved.document, path);
  if (!read.ok)
    throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', read.errors.map((each) => each.rendered).join('\n\n'));
  const node = restoredNode(read.configuration, options);
  const files = restoredFiles(saved, read.configuration.keyFile);
  await requireReadyHost(
    options,
    saved.document,
    files.map((file) => file.path),
  );
  // The cluster takes this host's word for what runs on the node.
  const question = `This host will become ${node}. Is any other host that was ${node} powered off?`;
  if ((await confirmPrompt(context, options)?.(question)) === false) return false;
  await installFiles(files);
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
    yes: { help: 'Do not ask, and proceed although stop, standby and maintenance states are not restored' },
    ...PREFLIGHT_OPTIONS,
  },
  details: [
    'Run this on a host that has no cluster configuration and whose name is in the backup. If the cluster is still running, the host ' +
      'joins it and receives the current state. Otherwise the cluster is re-created once all of its hosts have been restored.',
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
    context.result({ changed: !isRepeated || isServiceChanged || isKeyRotated, cluster, node });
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
