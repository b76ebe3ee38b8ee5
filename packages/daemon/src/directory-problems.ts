/** The problem of directories of secrets or keys that other users own or can write. */
import { dirname } from 'node:path';
import type { NodeProblem } from '@nyx/contract';
import { listedInFull, type NyxErrorCode, t } from '@nyx/foundation';
import { isSharedDirectory } from '@nyx/foundation/files';

const CHECK_INTERVAL_MS = 10_000;

export interface PrivatePaths {
  readonly secretsDirectory: string;
  readonly keyFile: string;
  /** The directory of the site certificate. */
  readonly apiDirectory: string;
}

/** Never rejects. One `chown -R` affects several directories, so they share a problem and a command. */
export async function directoryProblems(node: string, paths: PrivatePaths): Promise<NodeProblem[]> {
  const { secretsDirectory, keyFile, apiDirectory } = paths;
  const shared: string[] = [];
  // A user who can write to the parent can replace the whole directory of the secrets.
  for (const path of new Set([dirname(keyFile), dirname(secretsDirectory), secretsDirectory, apiDirectory]))
    if (await isSharedDirectory(path, { allowsSticky: path !== secretsDirectory })) shared.push(path);
  if (shared.length === 0) return [];
  const command = `chown root ${shared.join(' ')} && chmod go-w ${shared.join(' ')}`;
  return [
    {
      code: 'NYX_HOST_DIRECTORY_WRITABLE' satisfies NyxErrorCode,
      message: t`users other than root can delete or exchange secrets or keys on ${node}, in ${listedInFull(shared)}`,
      remedy: t`Unless other users need to write there, run \`${command}\` on ${node}. Then check the files there.`,
      nodes: [node],
    },
  ];
}

/** Reports the problems now, and again after each pause. A hung disk holds up only one check. */
export async function watchDirectories(
  node: string,
  paths: PrivatePaths,
  report: (problems: readonly NodeProblem[]) => void,
): Promise<void> {
  report(await directoryProblems(node, paths));
  setTimeout(() => void watchDirectories(node, paths, report), CHECK_INTERVAL_MS).unref();
}
