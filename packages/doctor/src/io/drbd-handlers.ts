/** Finds Pacemaker's handlers and outdated host names in DRBD's configuration, whose syntax drbd.conf(5) describes. */
import { glob, readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import {
  type ClusterConfiguration,
  DRBD_AGENT,
  DRBD_SYSCTL_FILE,
  PACEMAKER_DRBD_HANDLERS,
  placedPrimitives,
  replicatedDisks,
} from '@nyx/config';

/** Returns each of Pacemaker's handlers once for each file that names it. */
export const pacemakerHandlersIn = async (directory: string): Promise<{ path: string; handler: string }[]> =>
  (await drbdFilesIn(directory)).flatMap(({ path, text }) =>
    PACEMAKER_DRBD_HANDLERS.filter((name) => text.includes(name)).map((handler) => ({ path, handler })),
  );

/** Returns the `on` sections that have an address of this host but not its name, by which `drbdadm` looks for them. */
export const misnamedSectionsIn = async (
  directory: string,
  hostName: string,
  addresses: readonly string[],
): Promise<{ path: string; name: string }[]> =>
  (await drbdFilesIn(directory)).flatMap(({ path, text }) =>
    [...text.matchAll(HOST_SECTION)].flatMap(([, written = '', address = '']) => {
      const names = written.replaceAll('"', '').trim();
      const isNamed = names.toLowerCase().split(/\s+/).includes(hostName.toLowerCase());
      return isNamed || address.startsWith('127.') || !addresses.includes(address) ? [] : [{ path, name: names }];
    }),
  );

const HOST_SECTION = /\son\s([^{};]+)\{(?:(?!\son\s).)*?\baddress\s+(?:ipv[46]\s+)?\[?([\da-f.:]+)\]?:\d+\s*;/gs;

/**
 * Reads `drbd.conf` in `directory`, the files `others`, and all files that they refer to, without comments. `drbd.d` stands in
 * for a missing `drbd.conf`.
 */
export async function drbdFilesIn(
  directory: string,
  others: readonly string[] = [],
): Promise<{ path: string; text: string }[]> {
  const paths = new Set<string>();
  const include = async (from: string, pattern: string): Promise<void> => {
    for await (const path of glob(pattern, { cwd: from })) paths.add(resolve(from, path));
  };
  await include(directory, 'drbd.conf');
  if (paths.size === 0) await include(directory, 'drbd.d/*.{conf,res}');
  for (const path of others) await include(directory, path);
  const found = [];
  // Iterating a set also visits the paths that are added meanwhile, each once, so an include loop ends.
  for (const path of paths) {
    const text = (await readFile(path, 'utf8').catch(() => '')).replaceAll(/#.*/g, '');
    for (const [, pattern = ''] of text.matchAll(/\b(?:include|template-file)\s+"?([^";]+)/g))
      await include(dirname(path), pattern);
    found.push({ path, text });
  }
  return found;
}

/** Returns the paths of DRBD's files on this host, including those that the resources of the configuration name. */
export async function allDrbdPaths(configuration: ClusterConfiguration): Promise<string[]> {
  const ownFiles = placedPrimitives(configuration).flatMap(({ primitive: { agent, parameters } }) =>
    agent === DRBD_AGENT && typeof parameters.drbdconf === 'string' ? parameters.drbdconf : [],
  );
  return (await drbdFilesIn('/etc', ownFiles)).map(({ path }) => path);
}

/** The files that a backup has: those of {@link allDrbdPaths} and the sysctl of `nyxctl replicate`, if the cluster has a volume. */
export const drbdPathsOf = async (configuration: ClusterConfiguration): Promise<string[]> =>
  replicatedDisks(configuration).length === 0 ? [] : [...(await allDrbdPaths(configuration)), DRBD_SYSCTL_FILE];
