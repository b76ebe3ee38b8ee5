/** The problems of directories of secrets or keys that other users own or can write, and of what they can leave there. */
import { dirname } from 'node:path';
import type { NodeProblem } from '@nyx/contract';
import { listedInFull, type NyxErrorCode, restrictAccess, t } from '@nyx/foundation';
import { exposureOf, isRedirected, isSharedDirectory, withPlainFile } from '@nyx/foundation/files';

const CHECK_INTERVAL_MS = 10_000;
const CODE: NyxErrorCode = 'NYX_HOST_DIRECTORY_WRITABLE';

export interface PrivatePaths {
  readonly secretsDirectory: string;
  readonly keyFile: string;
  readonly configurationFile: string;
  /** The directory of the site certificate. */
  readonly apiDirectory: string;
}

/** Never rejects. */
export async function directoryProblems(node: string, paths: PrivatePaths): Promise<NodeProblem[]> {
  const { secretsDirectory, keyFile, apiDirectory, configurationFile } = paths;
  const problems: NodeProblem[] = [];
  const report = (subject: string, message: string, remedy: string): void =>
    void problems.push({ code: CODE, message, remedy, nodes: [node], subject });
  const shared: string[] = [];
  // A user who can write to the parent can replace the whole directory of the secrets.
  for (const path of new Set([dirname(keyFile), dirname(secretsDirectory), secretsDirectory, apiDirectory])) {
    if (await isSharedDirectory(path, { allowsSticky: path !== secretsDirectory })) shared.push(path);
    else if ((await isRedirected(path)) && !(await isRedirected(dirname(path))))
      report(
        path,
        t`another user may have linked ${path} on ${node} to another directory, so Nyx uses no secret or key in it`,
        t`If you did not make that link, run \`rm ${path}\` on ${node}. Then set each missing secret again.`,
      );
  }
  // One `chown -R` affects several directories, so they share a problem and a command.
  const command = `chown root ${shared.join(' ')} && chmod go-w ${shared.join(' ')}`;
  if (shared.length > 0)
    report(
      shared.join(' '),
      t`users other than root can delete or exchange secrets or keys on ${node}, in ${listedInFull(shared)}`,
      t`Unless other users need to write there, run \`${command}\` on ${node}. Then check the files there.`,
    );
  if (await isSharedFile(configurationFile))
    report(
      configurationFile,
      t`users other than root can change ${configurationFile} on ${node}, from which nyxd takes the node's settings`,
      t`Check the file's content, then run \`${restrictAccess(configurationFile)}\` on ${node}.`,
    );
  return problems;
}

/** False for a planted link, because the repair would change its target. */
const isSharedFile = (path: string): Promise<boolean> =>
  withPlainFile(path, async (_, status) => exposureOf(status) === 'writable').catch(() => false);

/** Reports the problems now, and again after each pause. A hung disk holds up only one check. */
export async function watchDirectories(
  node: string,
  paths: PrivatePaths,
  report: (problems: readonly NodeProblem[]) => void,
): Promise<void> {
  report(await directoryProblems(node, paths));
  setTimeout(() => void watchDirectories(node, paths, report), CHECK_INTERVAL_MS).unref();
}
