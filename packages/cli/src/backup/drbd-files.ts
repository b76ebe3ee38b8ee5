/** Prepares DRBD for a restore. No file is ever overwritten, because the host's own may name another disk. */
import { execFile } from 'node:child_process';
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type ClusterConfiguration, drbdLayoutsIn, placedPrimitive, replicatedDisks } from '@nyx/config';
import { marked, NyxError } from '@nyx/foundation';
import type { HostFiles } from '@nyx/secrets';
import type { FileToInstall } from '../host/node-files.ts';

export interface DrbdRestore {
  readonly files: readonly FileToInstall[];
  /** For each file that the host has in another version, where the backup's version goes. */
  readonly conflicts: readonly { readonly path: string; readonly copy: string }[];
}

function contentOf(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch {
    return null;
  }
}

const resourcesIn = (content: Buffer | null): string[] => drbdLayoutsIn(String(content ?? '')).map(({ name }) => name);

/**
 * `ownPaths` are the DRBD files that this host uses. A file that conflicts with one of them goes below `asideDirectory`.
 * That includes a file that would define a resource a second time, because `drbdadm` would then refuse all resources.
 */
export function planDrbdRestore(
  saved: HostFiles['drbd'],
  ownPaths: readonly string[],
  asideDirectory: string,
): DrbdRestore {
  const defined = new Set(ownPaths.flatMap((path) => resourcesIn(contentOf(path))));
  const placed = Object.entries(saved).flatMap(([path, base64]) => {
    const text = Buffer.from(base64, 'base64');
    if (contentOf(path)?.equals(text)) return [];
    const isTaken = lstatSync(path, { throwIfNoEntry: false }) || resourcesIn(text).some((name) => defined.has(name));
    return [{ path, copy: isTaken ? join(asideDirectory, path) : path, text }];
  });
  return {
    files: placed.map(({ copy, text }) => ({ path: copy, text })),
    conflicts: placed.flatMap(({ path, copy }) => (path === copy ? [] : { path, copy })),
  };
}

const diskStatesOf = (name: string): Promise<string> =>
  promisify(execFile)('drbdadm', ['dstate', name]).then(
    ({ stdout }) => stdout,
    () => '',
  );

/**
 * Throws `NYX_CLI_HOST_NOT_READY` if the restored cluster could promote a stale disk. With a first value in `adjust_master_score`,
 * the agent promotes a disk that has not seen its peer. That relies on the promotion claims, which no backup has.
 */
export async function requireComparedDisks(
  configuration: ClusterConfiguration,
  diskStates = diskStatesOf,
): Promise<void> {
  for (const { primitive, name } of replicatedDisks(configuration)) {
    const scores = placedPrimitive(configuration, primitive)?.primitive.parameters.adjust_master_score;
    if (typeof scores !== 'string' || !/^\s*[1-9]/.test(scores) || (await diskStates(name)).includes('UpToDate'))
      continue;
    throw new NyxError(
      'NYX_CLI_HOST_NOT_READY',
      `DRBD has not compared the disks of ${name} yet, so the restored cluster could promote outdated data. Only DRBD's files were restored.`,
      {
        remedy: marked`Run this command on the other host too. Then run \`drbdadm up ${name}\` on both hosts, and repeat the command. If the cluster is still running, or only one disk has survived, add --skip-checks.`,
      },
    );
  }
}
