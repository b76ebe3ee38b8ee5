/**
 * `backup` and `restore`: save everything needed to re-create a cluster in one file, and restore a node from that file.
 */
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { nodeOfHost, readConfiguration, replicatedDisks, SECRETS_DIRECTORY, secretsNamed } from '@nyx/config';
import type { StatusView } from '@nyx/contract';
import { thisHost } from '@nyx/doctor/this-host';
import { isNyxError, listed, NyxError, type NyxErrorCode, printable } from '@nyx/foundation';
import { isOwnFile, replaceFile } from '@nyx/foundation/files';
import { TIMEOUT_DEFAULT_MS } from '../change.ts';
import type { Command, CommandContext } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT } from '../exit-code.ts';
import { readInputFile } from '../input-file.ts';
import { audited } from '../local-audit.ts';
import {
  CONFIGURATION_FILE,
  installFiles,
  ownDocument,
  RESET_NODE_COMMAND,
  readOwn,
  refuseFormerNode,
  secretFiles,
} from '../node-files.ts';
import { startOwnNode } from '../node-service.ts';
import { PREFLIGHT_DETAILS, PREFLIGHT_OPTIONS, requireReadyHost } from '../preflight.ts';
import { UsageError } from '../usage-error.ts';

const FORMAT = 'nyx-backup 1';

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
function secretsToKeep({ terminal }: CommandContext, document: string): Backup['secrets'] {
  const secrets: Record<string, string> = {};
  for (const name of secretsNamed(document)) {
    try {
      secrets[name] = readOwn(join(SECRETS_DIRECTORY, name));
    } catch (error) {
      if (!isNyxError(error) || (error.cause as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      terminal.note(`The secret ${name} is missing on this host and was not backed up.`);
    }
  }
  return secrets;
}

/**
 * Returns the current configuration and overrides. Falls back to the local configuration file if the manager is
 * unreachable.
 */
async function currentConfiguration(context: CommandContext): Promise<Pick<Backup, 'document' | 'held'>> {
  try {
    const { document } = await context.api().configuration();
    return { document, held: describeOverrides(await context.api().status()) };
  } catch (error) {
    const own = isNyxError(error) && error.code === 'NYX_API_UNREACHABLE' ? ownDocument() : null;
    if (own === null) throw error;
    context.terminal.note(
      `nyxd is not responding. Backing up ${CONFIGURATION_FILE} instead; the backup will not record which resources are stopped.`,
    );
    return { document: own, held: [] };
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
  argumentCount: [1, 1],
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
    const { document, held } = await currentConfiguration(context);
    const read = readConfiguration(document, 'the current configuration');
    if (!read.ok)
      throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', read.errors.map((each) => each.rendered).join('\n\n'));
    const secrets = secretsToKeep(context, document);
    const names = Object.keys(secrets);
    const kept: Backup = { format: FORMAT, document, key: readOwn(read.configuration.keyFile), secrets, held };
    const text = `${JSON.stringify(kept, null, 2)}\n`;
    const { terminal } = context;
    const changed = await audited(context, 'backup', async () => {
      if (path !== '-') return storeBackup(path, text, read.configuration.cluster);
      terminal.print(text.trimEnd());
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
      ...(names.length === 0 ? [] : [`the secrets ${listed(names)}`]),
    ];
    terminal.note(`Backed up ${listed(parts)} of cluster ${read.configuration.cluster}.`);
    if (held.length > 0)
      terminal.note(`The backup will not restore these stop, standby or maintenance states: ${held.join('; ')}.`);
    if (replicatedDisks(read.configuration).length > 0)
      terminal.note('Not backed up: /etc/drbd.d/*.res. Copy these files too, and put them back before a restore.');
    terminal.note(terminal.noteStyles.dim('To re-create the cluster, run on each host: nyxctl restore FILE'));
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
  const { format, document, key, secrets, held = [] } = value ?? {};
  const isWhole = format === FORMAT && typeof document === 'string' && typeof key === 'string';
  if (!isWhole || typeof secrets !== 'object' || secrets === null) return refuse();
  if (Object.values(secrets).some((text) => typeof text !== 'string')) return refuse();
  if (!Array.isArray(held)) return refuse();
  return { format, document, key, secrets, held };
}

const lostOverridesError = (held: Backup['held']): NyxError =>
  new NyxError(
    'NYX_CLUSTER_CONFIRMATION',
    `A cluster that is re-created from this backup starts all resources and does not restore these states: ${printable(held.join('; '))}.`,
    {
      remedy: 'Add --yes if the cluster is still running on other nodes, or if every resource may start on any node.',
    },
  );

/** How long a link must be down before its peer is considered absent. */
const SILENCE_MS = 5000;

/** True if some peer is definitely absent, so the cluster cannot form yet. */
const isAlone = ({ nodes }: StatusView): boolean =>
  nodes.some(
    ({ links }) => links.length > 0 && links.every((link) => link.state === 'down' && link.sinceMs > SILENCE_MS),
  );

/**
 * Throws if the restored host cannot join because a running node has a different key or different settings. The error
 * warns the operator not to restore the outdated backup on that node too.
 */
export function refuseOutdated(
  warnings: StatusView['warnings'],
  refusedPeers: readonly { readonly peer: string; readonly reason: string; readonly cause?: string }[],
  nodeNames: readonly string[],
): void {
  // Another key shows only as unauthenticated datagrams. Those from other hosts say nothing about the backup.
  const rejected = refusedPeers.find(({ peer, cause }) => cause === 'unauthenticated' && nodeNames.includes(peer));
  const difference =
    warnings.find(({ code }) => code === ('NYX_CLUSTER_SETTINGS_DIFFER' satisfies NyxErrorCode))?.message ??
    (rejected && `datagrams from the address of ${rejected.peer} are rejected (${rejected.reason})`);
  if (difference === undefined) return;
  throw new NyxError(
    'NYX_CLUSTER_SETTINGS_DIFFER',
    `The settings in the backup differ from those of a running node: ${printable(difference)}.`,
    {
      remedy: `Create a new backup on the running node. Before restoring that backup, reset this host: ${RESET_NODE_COMMAND}`,
    },
  );
}

export const restore: Command = {
  argumentsUsage: 'FILE',
  argumentCount: [1, 1],
  options: {
    timeout: { value: 'DURATION', help: 'Maximum time to wait (default: 120s)' },
    alone: { help: 'Confirm that no other node has joined since this single-node backup was made' },
    yes: { help: 'Proceed although stop, standby and maintenance states are not restored' },
    ...PREFLIGHT_OPTIONS,
  },
  details: [
    'Run this on a host that has no cluster configuration and whose name is in the backup. If the cluster is still running, the host ' +
      'joins it and receives the current state. Otherwise the cluster is re-created once all of its hosts have been restored.',
    PREFLIGHT_DETAILS,
  ],
  examples: ['nyxctl restore web.nyx-backup', 'gpg --decrypt web.nyx-backup.gpg | nyxctl restore -'],
  async run(context, [path = ''], options) {
    if (context.isRemote) throw new UsageError('restore must run on the host itself and does not work with --url.');
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const { document, key, secrets, held } = readBackup(path);
    if (held.length > 0 && !options.has('yes')) throw lostOverridesError(held);
    const read = readConfiguration(document, path);
    if (!read.ok)
      throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', read.errors.map((each) => each.rendered).join('\n\n'));
    const { nodes, keyFile, cluster } = read.configuration;
    const names = nodes.map(({ name }) => name as string);
    // Require `--alone` to restore a single-node backup. Such a cluster starts its services at once, although nodes
    // that joined after the backup may still be running them.
    if (nodes.length === 1 && !options.has('alone')) {
      throw new NyxError(
        'NYX_CLUSTER_CONFIRMATION',
        `The backup contains only the node ${listed(names)}. If other nodes joined after the backup was made, restoring it here would start a second copy of their services.`,
        {
          remedy:
            'If the cluster is running on other nodes, remove this node there and run nyxctl join here. Otherwise add --alone.',
        },
      );
    }
    if (nodeOfHost(nodes, thisHost()) === null) {
      throw new NyxError(
        'NYX_CLUSTER_UNKNOWN_NODE',
        `This host (${hostname()}) is not in the backup, which contains ${listed(names)}.`,
        {
          remedy: 'To replace a node, give this host its link addresses. To add a new node: nyxctl join ADDRESS',
        },
      );
    }
    const files = [...secretFiles(secrets), { path: keyFile, text: key }, { path: CONFIGURATION_FILE, text: document }];
    const paths = files.map((file) => file.path);
    if (ownDocument() === null) {
      refuseFormerNode();
      await requireReadyHost(options, document, paths);
    }
    const isWritten = !paths.every(existsSync);
    await installFiles(files);
    const { status, isServiceChanged } = await startOwnNode(
      context,
      timeoutMs,
      (last) => last.configuration.version > 0 || isAlone(last),
      () =>
        new NyxError('NYX_API_TIMED_OUT', 'The files were restored, but nyxd is not responding yet.', {
          remedy: 'Check the log: journalctl -u nyxd -n 20',
        }),
    );
    if (status.configuration.version === 0) {
      refuseOutdated(status.warnings, (await context.api().ring()).refusedPeers, names);
    }
    context.result({ changed: isWritten || isServiceChanged, cluster: status.cluster, node: status.seenBy });
    const { terminal, program } = context;
    terminal.print(`Restored this host as node ${status.seenBy} of cluster ${cluster}.`);
    if (status.configuration.version === 0) {
      const others = names.filter((name) => name !== status.seenBy);
      terminal.print(`The cluster will start when ${listed(others)} ${others.length === 1 ? 'is' : 'are'} online too.`);
      terminal.print(terminal.styles.dim(`Next, on ${listed(others)}: nyxctl restore ${path}`));
    } else terminal.print(terminal.styles.dim(`Next: ${program} status`));
    return EXIT.done;
  },
};
