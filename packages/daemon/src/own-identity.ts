/** Determines once, at the start of nyxd, which node this host is (decision 0073). */
import { readFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { documentText, type LocalSettings, nodeOfHost, readConfiguration } from '@nyx/config';
import { RUNNING_NODE_VARIABLE, resolveLinks, rewriteConfigurationFile, thisHost } from '@nyx/doctor/this-host';
import { type Log, NyxError } from '@nyx/foundation';
import { replaceFile } from '@nyx/foundation/files';
import type { DaemonOptions } from './command-line.ts';
import {
  isBootstrapped,
  localPartIn,
  nodeNameIn,
  readFileBytes,
  readLocalConfiguration,
} from './local-configuration.ts';
import { recordRingPort, refuseImplicitPortChange } from './ring-port.ts';

/** How many seconds a booting host may take to get a link address. Less than systemd's start timeout. */
const ADDRESS_WAIT_SECONDS = 60;

const textOf = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');

/**
 * Returns this host's settings, and fixes its node name for this process and its children. Host names under `links` are
 * replaced in the file. Throws `NYX_HOST_CONFIGURATION_UNUSABLE`, also if the stored state belongs to another node.
 */
export async function establishIdentity(options: DaemonOptions, log: Log): Promise<LocalSettings> {
  const { configurationFile, stateDirectory } = options;
  await resolveFile(configurationFile, log);
  const record = nodeNameIn(stateDirectory);
  const owner = isBootstrapped(stateDirectory) ? (await textOf(record)).trim() : '';
  if (owner !== '') await awaitOwnAddress(await readFileBytes(configurationFile), owner, log);
  const local = await readLocalConfiguration(options, log);
  await refuseImplicitPortChange(options, local);
  const { settings } = local;
  const { self, nodes } = settings;
  if (owner !== self && nodes.some(({ name }) => name === owner)) {
    throw new NyxError(
      'NYX_HOST_CONFIGURATION_UNUSABLE',
      `This host has the address or the name of the node ${self}, but ${stateDirectory} belongs to ${owner}.`,
      {
        remedy: `Restore the link addresses of ${owner}. If this host is a copy that replaces ${self}, remove ${stateDirectory}.`,
      },
    );
  }
  process.env[RUNNING_NODE_VARIABLE] = self;
  try {
    await recordRingPort(stateDirectory, settings.ports.ring, log);
    if (owner !== self) await replaceFile(record, `${self}\n`);
  } catch (error) {
    log.log('warn', 'could not record the node name and the ring port', {
      path: stateDirectory,
      reason: String(error),
    });
  }
  return settings;
}

/** Leaves a file that cannot be read or decoded as it is. Its validation reports the cause. */
async function resolveFile(path: string, log: Log): Promise<void> {
  const written = await readFileBytes(path)
    .then((bytes) => documentText(bytes, path))
    .catch(() => '');
  const document = await resolveLinks(written, (sentence) => log.log('info', sentence));
  if (document === written) return;
  await rewriteConfigurationFile(path, document).catch((cause: unknown) => {
    throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', `Cannot write the resolved link addresses to ${path}.`, {
      cause,
      remedy: 'Write IP addresses under `links`, or make the file writable.',
    });
  });
}

/** The recorded name alone proves nothing, because a copy of a virtual machine has it too. */
async function awaitOwnAddress(file: Buffer, owner: string, log: Log): Promise<void> {
  const read = readConfiguration(localPartIn(file) ?? '', '');
  const nodes = read.ok ? read.configuration.nodes : [];
  if (!nodes.some(({ name }) => name === owner)) return;
  for (let waited = 0; waited < ADDRESS_WAIT_SECONDS; waited += 1) {
    const host = thisHost();
    if (nodeOfHost(nodes, host)?.name === owner || nodeOfHost(nodes, { ...host, hostName: '' })) return;
    if (waited === 0) log.log('warn', `waiting until this host has a link address of the node ${owner}`);
    await pause(1000);
  }
}
