/**
 * `backup` and `restore`: save everything needed to re-create a cluster in one file, and restore a node from that file.
 */
import { hostname } from 'node:os';
import { join } from 'node:path';
import {
  nodeOfHost,
  readConfiguration,
  replicatedDisks,
  SECRETS_DIRECTORY,
  secretsNamed,
} from '@nyx/crm/configuration';
import type { StatusView } from '@nyx/crm/contract';
import { isNyxError, listed, NyxError, type NyxErrorCode, printable } from '@nyx/foundation';
import { TIMEOUT_DEFAULT_MS } from '../change.ts';
import type { Command, CommandContext } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT } from '../exit-code.ts';
import { readInputFile } from '../input-file.ts';
import {
  CONFIGURATION_FILE,
  FORGET_COMMAND,
  layFiles,
  ownDocument,
  readOwn,
  refuseFormerNode,
  secretFiles,
} from '../node-files.ts';
import { startService, untilStatus } from '../node-service.ts';
import { UsageError } from '../usage-error.ts';

const FORMAT = 'nyx-backup 1';

/** The contents of a backup file. Anyone who has the file can impersonate any node of the cluster. */
interface Backup {
  readonly format: typeof FORMAT;
  readonly document: string;
  readonly key: string;
  readonly secrets: Readonly<Record<string, string>>;
  /**
   * Descriptions of the overrides (stop, maintenance mode, standby) that were active at backup time. A re-created
   * cluster has none of them.
   */
  readonly held: readonly string[];
}

function holdWords({ kind, node, resource }: StatusView['overrides'][number]): string {
  if (kind === 'stop') return `${resource} is stopped`;
  if (kind === 'promotion') return `the latest data of ${resource} are on ${node} alone`;
  return `${node ?? resource ?? 'the cluster'} is in maintenance`;
}

const heldWords = ({ overrides, nodes }: StatusView): readonly string[] => [
  ...overrides.map(holdWords),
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
      terminal.note(`Not kept: the secret ${name}, which this host does not have.`);
    }
  }
  return secrets;
}

/**
 * Returns the current configuration and overrides. Falls back to the local configuration file if the manager is
 * unreachable.
 */
async function inForce(context: CommandContext): Promise<Pick<Backup, 'document' | 'held'>> {
  try {
    const { document } = await context.api().configuration();
    return { document, held: heldWords(await context.api().status()) };
  } catch (error) {
    const own = isNyxError(error) && error.code === 'NYX_API_UNREACHABLE' ? ownDocument() : null;
    if (own === null) throw error;
    context.terminal.note(
      `nyxd does not answer: the configuration is that of ${CONFIGURATION_FILE}, and what is stopped is not known.`,
    );
    return { document: own, held: [] };
  }
}

export const backup: Command = {
  summary: 'Write what the cluster could be founded anew from into a file',
  argumentsUsage: 'FILE',
  argumentCount: [1, 1],
  options: {},
  details: [
    'It holds the configuration in force, the key and the secrets, so whoever can read it can become a node: it is readable by its owner ' +
      'alone, and belongs somewhere else than on these hosts. Tokens are not in it, which belong to one node each, and no passwords of users: set these anew. ' +
      '- writes to stdout, such as for a program that encrypts.',
  ],
  examples: ['nyxctl backup web.nyx-backup', 'nyxctl backup - | gpg --symmetric > web.nyx-backup.gpg'],
  async run(context, [path = '']) {
    if (context.isRemote) throw new UsageError('backup works on a node itself, not with --url.');
    const { document, held } = await inForce(context);
    const read = readConfiguration(document, 'the configuration in force');
    if (!read.ok)
      throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', read.errors.map((each) => each.rendered).join('\n\n'));
    const secrets = secretsToKeep(context, document);
    const names = Object.keys(secrets);
    const kept: Backup = { format: FORMAT, document, key: readOwn(read.configuration.keyFile), secrets, held };
    const text = `${JSON.stringify(kept, null, 2)}\n`;
    if (path === '-') process.stdout.write(text);
    else await layFiles([{ path, text }]);
    const { terminal } = context;
    const parts = ['the configuration', 'the key', ...(names.length === 0 ? [] : [`the secrets ${listed(names)}`])];
    terminal.note(`Kept ${listed(parts)} of the cluster ${read.configuration.cluster}.`);
    if (held.length > 0) terminal.note(`A restore reminds of this, and does not bring it back: ${held.join('; ')}.`);
    if (replicatedDisks(read.configuration).length > 0)
      terminal.note('Not kept: /etc/drbd.d/*.res. Copy these files too, and put them back before a restore.');
    terminal.note(terminal.noteStyles.dim('To found it anew from that, on each of its hosts: nyxctl restore FILE'));
    return EXIT.done;
  },
};

function readBackup(path: string): Backup {
  const refuse = (): never => {
    throw new NyxError('NYX_CLI_NO_BACKUP', `${path} is no backup that this version of nyxctl knows.`);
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

const forgetting = (held: Backup['held']): NyxError =>
  new NyxError(
    'NYX_CLUSTER_CONFIRMATION',
    `A cluster that is founded anew starts everything, and forgets what held at the time of the backup: ${printable(held.join('; '))}.`,
    {
      remedy: 'If the cluster still runs elsewhere, or everything may start on any node, add --yes.',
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
 * Throws if this host cannot join because a running node has a different key or different settings. The operator must
 * not restore the outdated backup on that node too.
 */
function refuseOutdated({ configuration, warnings }: StatusView): void {
  const difference = warnings.find(({ code }) => code === ('NYX_CLUSTER_SETTINGS_DIFFER' satisfies NyxErrorCode));
  if (configuration.version > 0 || !difference) return;
  throw new NyxError(
    'NYX_CLUSTER_SETTINGS_DIFFER',
    `Another node runs, and the backup does not fit it: ${printable(difference.message)}.`,
    { remedy: `Make a new backup there, and restore that one after this, on this host: ${FORGET_COMMAND}` },
  );
}

export const restore: Command = {
  summary: 'Make this host a node again, from a backup',
  argumentsUsage: 'FILE',
  argumentCount: [1, 1],
  options: {
    timeout: { value: 'DURATION', help: 'Wait at most this long (120s)' },
    alone: { help: 'The backup has one node, and no other host has joined since' },
    yes: { help: 'Go on although stops, standby or maintenance are forgotten' },
  },
  details: [
    'For a host that has nothing of a cluster, and whose name is in the backup. Where the cluster still runs, the host joins it and takes its ' +
      'state over. Where nothing is left of it, it is founded anew once all of its hosts were restored.',
  ],
  examples: ['nyxctl restore web.nyx-backup', 'gpg --decrypt web.nyx-backup.gpg | nyxctl restore -'],
  async run(context, [path = ''], options) {
    if (context.isRemote) throw new UsageError('restore works on the host itself, not with --url.');
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const { document, key, secrets, held } = readBackup(path);
    if (held.length > 0 && !options.has('yes')) throw forgetting(held);
    const read = readConfiguration(document, path);
    if (!read.ok)
      throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', read.errors.map((each) => each.rendered).join('\n\n'));
    const { nodes, keyFile, cluster } = read.configuration;
    const names = nodes.map(({ name }) => name as string);
    // A single-node cluster starts at once, and cannot detect nodes that joined after the backup was made.
    if (nodes.length === 1 && !options.has('alone')) {
      throw new NyxError(
        'NYX_CLUSTER_CONFIRMATION',
        `The backup knows only ${listed(names)}. If other hosts have joined since, their services would run twice.`,
        { remedy: 'If the cluster runs elsewhere, remove this node there and use: nyxctl join. If not, add --alone.' },
      );
    }
    if (nodeOfHost(nodes, hostname()) === null) {
      throw new NyxError(
        'NYX_CLUSTER_UNKNOWN_NODE',
        `This host, ${hostname()}, is not in the backup, which has ${listed(names)}.`,
        {
          remedy:
            'Give it the name of the one that it replaces: hostnamectl hostname NAME. Or have it join: nyxctl join ADDRESS',
        },
      );
    }
    if (ownDocument() === null) refuseFormerNode();
    await layFiles([
      ...secretFiles(secrets),
      { path: keyFile, text: key },
      { path: CONFIGURATION_FILE, text: document },
    ]);
    await startService(context);
    const status = await untilStatus(
      context,
      timeoutMs,
      (last) => last.configuration.version > 0 || isAlone(last),
      () =>
        new NyxError('NYX_API_TIMED_OUT', 'The files are restored, and nyxd does not answer yet.', {
          remedy: 'See why with: journalctl -u nyxd -n 20',
        }),
    );
    refuseOutdated(status);
    const { terminal, program } = context;
    terminal.print(`This host is ${status.seenBy} of the cluster ${cluster} again.`);
    if (status.configuration.version === 0) {
      const others = names.filter((name) => name !== status.seenBy);
      terminal.print(`The cluster begins once ${listed(others)} ${others.length === 1 ? 'is' : 'are'} there too.`);
      terminal.print(terminal.styles.dim(`Next, on ${listed(others)}: nyxctl restore ${path}`));
    } else terminal.print(terminal.styles.dim(`Next: ${program} status`));
    return EXIT.done;
  },
};
