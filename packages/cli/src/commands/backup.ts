/** `backup`: saves everything that is needed to re-create the cluster in one file. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { type ClusterConfiguration, nodeOfHost, replicatedDisks, secretsNamed } from '@nyx/config';
import { isSavedCluster, nothingSaved, readSavedCluster, type SavedCluster } from '@nyx/crm/stored-cluster';
import { drbdPathsOf } from '@nyx/doctor';
import { thisHost } from '@nyx/doctor/this-host';
import {
  errorMessage,
  forPrograms,
  isNyxError,
  listedInFull,
  marked,
  NyxError,
  toEnglish,
  withoutPeriod,
} from '@nyx/foundation';
import { isOwnFile, replaceFile } from '@nyx/foundation/files';
import { type HostFiles, isHostFiles, readHostFiles } from '@nyx/secrets';
import { UsageError } from '../arguments/usage-error.ts';
import { BACKUP_FORMAT, type Backup, backupText, configurationIn, readBackup } from '../backup/backup-file.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { audited } from '../host/local-audit.ts';
import {
  CONFIGURATION_FILE,
  HOST_DIRECTORIES,
  installFiles,
  OUTAGES_FILE,
  ownDocument,
  readOwn,
  readOwnSecret,
  STATE_FILE,
} from '../host/node-files.ts';

interface ClusterParts {
  readonly document: string;
  readonly state: SavedCluster;
  /** By node name, the files of its host or the reason why it could not read them. */
  readonly hosts: Readonly<Record<string, unknown>>;
}

/** Asks the manager. If it is down, has no cluster yet or is of an earlier release, the state comes from this host's disk. */
async function clusterParts({ api, terminal }: CommandContext): Promise<ClusterParts> {
  const live = await api()
    .backupParts()
    .catch((error: unknown) => {
      const isDown = isNyxError(error) && ['NYX_API_UNREACHABLE', 'NYX_API_UNKNOWN_ROUTE'].includes(error.code);
      if (isDown && existsSync(CONFIGURATION_FILE)) return { state: null, hosts: {} };
      throw error;
    });
  const { hosts } = live;
  if (isSavedCluster(live.state) && live.state.version > 0)
    return { document: live.state.history.document, state: live.state, hosts };
  try {
    const state = await readSavedCluster(dirname(STATE_FILE));
    terminal.note(`The manager did not provide the cluster state. Backing up the one in ${STATE_FILE} instead.`);
    return { document: state.history.document, state, hosts };
  } catch (error) {
    terminal.note(`The cluster state cannot be read: ${withoutPeriod(errorMessage(error))}.`);
    terminal.note(`Backing up ${CONFIGURATION_FILE} instead. The backup has no users, tokens, history or stops.`);
    return { document: ownDocument() ?? '', state: nothingSaved(), hosts };
  }
}

/** Returns the backup in `path` if it is one of this cluster, and no other user can have written it. */
async function earlierBackup(path: string, cluster: string): Promise<Backup | null> {
  if (path === '-' || !(await isOwnFile(path))) return null;
  try {
    const earlier = readBackup(path);
    return configurationIn(earlier.document, path).cluster === cluster ? earlier : null;
  } catch {
    return null;
  }
}

/** Returns the files of each host. A node that gave none keeps those of the earlier backup, except the secrets, which change. */
function hostsOf(
  { terminal }: CommandContext,
  configuration: ClusterConfiguration,
  answers: ClusterParts['hosts'],
  earlier: Backup | null,
): Backup['hosts'] {
  const files = replicatedDisks(configuration).length > 0 ? 'DRBD files and own certificate' : 'own certificate';
  const hosts = configuration.nodes.flatMap(({ name }): [string, HostFiles][] => {
    const [answer, kept] = [answers[name], earlier?.hosts[name]];
    if (isHostFiles(answer)) return [[name, answer]];
    const reason = typeof answer === 'string' ? `cannot read its files: ${toEnglish(answer)}` : 'did not answer';
    const consequence = kept ? `The backup keeps its earlier ${files}` : `The backup lacks its ${files}`;
    terminal.note(`${name} ${withoutPeriod(reason)}. ${consequence}, and has the secrets of this host for it.`);
    return kept ? [[name, { ...kept, secrets: {}, secretVersions: [] }]] : [];
  });
  return Object.fromEntries(hosts);
}

/** Writes the backup, and returns whether the file changed. Replaces only `earlier`. */
async function storeBackup(path: string, backup: Backup, earlier: Backup | null): Promise<boolean> {
  const text = backupText(backup);
  if (earlier && earlier.state.version > 0 && backup.state.version === 0) {
    throw new NyxError('NYX_CLI_FILE_EXISTS', `${path} has the cluster state, which the new backup would lack.`, {
      remedy: 'Make the backup on a node with a running manager, or choose another file.',
    });
  }
  const isSame = earlier !== null && readOwn(path) === text;
  if (earlier === null || isSame) await installFiles([{ path, text }]);
  else
    await replaceFile(path, text).catch((cause: Error) => {
      throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${path}: ${cause.message}.`, { cause });
    });
  return !isSame;
}

async function ownFiles(configuration: ClusterConfiguration): Promise<HostFiles> {
  return readHostFiles(HOST_DIRECTORIES, await drbdPathsOf(configuration)).catch((cause: unknown) => {
    if (isNyxError(cause)) throw cause;
    throw new NyxError('NYX_CLI_FILE_UNREADABLE', `Cannot read this host's files: ${errorMessage(cause)}.`, { cause });
  });
}

function describeContent({ secrets, state, hosts }: Backup): string {
  const named = (kind: string, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [`  ${kind}: ${listedInFull(names)}`];
  const nodesWith = (part: 'drbd' | 'certificate'): string[] =>
    Object.entries(hosts).flatMap(([node, files]) => (Object.keys(files[part]).length > 0 ? node : []));
  const namesOf = (list: readonly { readonly name: string }[]): string[] => list.map(({ name }) => name);
  const allSecrets = [secrets, ...Object.values(hosts).map((files) => files.secrets)].flatMap(Object.keys);
  return [
    ...named('Users', namesOf(state.users)),
    ...named('Tokens', namesOf(state.tokens)),
    ...named('Secrets', [...new Set(allSecrets)]),
    ...named('Own certificates', nodesWith('certificate')),
    ...named('DRBD files', nodesWith('drbd')),
  ].join('\n');
}

export const backup: Command = {
  argumentsUsage: 'FILE',
  options: {},
  details: [
    'The backup contains the configuration and its history, the events, the cluster key, all secrets, the site certificates, the users ' +
      "and tokens, each node's DRBD files, and the stops, standby and maintenance modes.",
    'Anyone who can read it can impersonate a node, so the file is readable only by its owner. Store it outside the cluster. ' +
      'Use - to write to stdout, for example to encrypt the backup.',
    'An earlier backup of the same cluster in FILE is replaced atomically. Any other file is never overwritten.',
  ],
  examples: ['nyxctl backup web.nyx-backup', 'nyxctl backup - | gpg --symmetric > web.nyx-backup.gpg'],
  async run(context, [path = '']) {
    if (context.isRemote) throw new UsageError('backup must run on a cluster node and does not work with --url.');
    const { terminal } = context;
    const { document, state, hosts } = await clusterParts(context);
    const configuration = configurationIn(document, 'the current configuration');
    const own = await ownFiles(configuration);
    const self = nodeOfHost(configuration.nodes, thisHost());
    for (const name of secretsNamed(document).filter((each) => !Object.hasOwn(own.secrets, each)))
      terminal.note(`The secret ${name} is missing on this host.`);
    const earlier = await earlierBackup(path, configuration.cluster);
    const kept: Backup = {
      format: BACKUP_FORMAT,
      document,
      key: await readOwnSecret(configuration.keyFile),
      secrets: own.secrets,
      secretVersions: own.secretVersions,
      state,
      outages: existsSync(OUTAGES_FILE) ? readOwn(OUTAGES_FILE) : null,
      hosts: hostsOf(context, configuration, { ...(self && { [self.name]: own }), ...hosts }, earlier),
    };
    const changed = await audited(context, 'backup', async () => {
      if (path !== '-') return storeBackup(path, kept, earlier);
      terminal.printVerbatim(backupText(kept).trimEnd());
      return true;
    });
    context.result(path === '-' ? { changed, ...kept, state: forPrograms(state) } : { changed, path });
    if (!changed) {
      terminal.note(`unchanged: ${path} is up to date`);
      return EXIT.done;
    }
    terminal.note(`Backed up cluster ${configuration.cluster}.\n${describeContent(kept)}`.trimEnd());
    terminal.note(terminal.noteStyles.dim(marked`To re-create the cluster, run on each host: [[nyxctl restore FILE]]`));
    return EXIT.done;
  },
};
