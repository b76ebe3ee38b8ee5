/** The format of a backup file, and the migration of earlier formats. Anyone who has the file can impersonate any node. */
import { type ClusterConfiguration, placedPrimitives, readConfiguration } from '@nyx/config';
import { isSavedCluster, nothingSaved, type SavedCluster } from '@nyx/crm/stored-cluster';
import { isNyxError, NyxError } from '@nyx/foundation';
import { type HostFiles, isHostFiles } from '@nyx/secrets';
import { originOf, readInputFile } from '../arguments/input-file.ts';

const FORMAT_NUMBER = 2;
export const BACKUP_FORMAT = `nyx-backup ${FORMAT_NUMBER}`;

/** `secrets` and `secretVersions` are those of the host that made the backup. Every node gets those that it lacks in `hosts`. */
export interface Backup extends Pick<HostFiles, 'secrets' | 'secretVersions'> {
  readonly format: typeof BACKUP_FORMAT;
  readonly document: string;
  readonly key: string;
  readonly state: SavedCluster;
  /** The text of the file with the outages that the event log has discarded, if there is one. */
  readonly outages: string | null;
  /** By node name. A node that did not answer is absent. */
  readonly hosts: Readonly<Record<string, HostFiles>>;
}

/** Returns the text of the file. It is ASCII, so that it passes unchanged through a terminal, whose output has no noncharacters. */
export const backupText = (backup: Backup): string =>
  `${JSON.stringify(backup, null, 2).replaceAll(/[^\n -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`;

/** Throws `NYX_HOST_CONFIGURATION_UNUSABLE` if the document is invalid. */
export function configurationIn(document: string, origin: string): ClusterConfiguration {
  const read = readConfiguration(document, origin);
  if (read.ok) return read.configuration;
  throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', read.errors.map((each) => each.rendered).join('\n\n'));
}

/** Format 1 has the stops, standby and maintenance modes only as sentences. Its sentences about DRBD's data are dropped. */
function stateOfFormat1(held: readonly unknown[], configuration: ClusterConfiguration): SavedCluster {
  const subjectsOf = (predicate: string): string[] =>
    held.flatMap((sentence) => new RegExp(`^(\\S+|the cluster) is ${predicate}$`).exec(String(sentence))?.[1] ?? []);
  const request = { by: 'a restore', reason: '', at: new Date().toISOString() };
  // The sentences also name the maintenance modes of the configuration, which must end when the configuration ends them.
  const maintenance = subjectsOf('in maintenance mode').flatMap((name): SavedCluster['overrides'] => {
    const node = configuration.nodes.find((each) => each.name === name);
    const isCluster = name === 'the cluster';
    const placed = placedPrimitives(configuration).find(({ primitive }) => primitive.id === name);
    if ((isCluster ? configuration : (node ?? placed?.meta))?.maintenance) return [];
    return [{ kind: 'maintenance', node: node ? name : null, resource: node || isCluster ? null : name, ...request }];
  });
  const stops = subjectsOf('stopped').map((resource) => ({ kind: 'stop' as const, node: null, resource, ...request }));
  return {
    ...nothingSaved(),
    overrides: [...stops, ...maintenance],
    standby: Object.fromEntries(subjectsOf('in standby').map((name) => [name, { standby: true, request }])),
  };
}

type Fields = Readonly<Record<string, unknown>>;

function fromFormat1({ document, key, secrets, held = [], witnessIdentity = null }: Fields, origin: string): Fields {
  if (typeof document !== 'string' || !Array.isArray(held)) return {};
  const state = { ...stateOfFormat1(held, configurationIn(document, origin)), witnessIdentity };
  return { format: BACKUP_FORMAT, document, key, secrets, secretVersions: [], state, outages: null, hosts: {} };
}

function isBackup(fields: Fields): fields is Fields & Backup {
  const { format, document, key, secrets, secretVersions, state, outages, hosts } = fields;
  return (
    format === BACKUP_FORMAT &&
    [document, key, outages ?? ''].every((text) => typeof text === 'string') &&
    isSavedCluster(state) &&
    hosts instanceof Object &&
    [{ secrets, secretVersions, certificate: {}, drbd: {} }, ...Object.values(hosts)].every(isHostFiles)
  );
}

/** Reads a backup of this or an earlier format, or stdin for `-`. Throws `NYX_CLI_NO_BACKUP` or `NYX_CLI_FILE_UNREADABLE`. */
export function readBackup(path: string): Backup {
  const origin = originOf(path);
  let fields: Fields = {};
  try {
    fields = Object(JSON.parse(readInputFile(path)));
  } catch (error) {
    // The parser's message quotes the text, which has secrets.
    if (isNyxError(error)) throw error;
  }
  const number = Number(/^nyx-backup (\d+)$/.exec(String(fields.format))?.[1]);
  if (number > FORMAT_NUMBER) {
    throw new NyxError(
      'NYX_CLI_NO_BACKUP',
      `${origin} is a backup of format ${number}, and this version of Nyx reads only formats up to ${FORMAT_NUMBER}.`,
      { remedy: 'Install the version of Nyx that wrote the backup, or a later one.' },
    );
  }
  if (number === 1) fields = fromFormat1(fields, origin);
  if (!isBackup(fields)) throw new NyxError('NYX_CLI_NO_BACKUP', `${origin} is not a backup, or it is damaged.`);
  return fields;
}

/** Returns the files for the host of `node`. */
export function filesOfNode({ secrets, secretVersions, hosts }: Backup, node: string): HostFiles {
  const own = hosts[node] ?? { secrets: {}, secretVersions: [], certificate: {}, drbd: {} };
  const isOwn = (name: string): boolean =>
    Object.hasOwn(own.secrets, name) || own.secretVersions.some((version) => version.name === name);
  return {
    ...own,
    secrets: { ...Object.fromEntries(Object.entries(secrets).filter(([name]) => !isOwn(name))), ...own.secrets },
    secretVersions: [...secretVersions.filter(({ name }) => !isOwn(name)), ...own.secretVersions],
  };
}
