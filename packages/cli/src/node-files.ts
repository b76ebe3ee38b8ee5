/**
 * The files by which a host is a node: its configuration, the key, the secrets. They are laid where nothing is, all of them or none.
 */
import { chmodSync, existsSync, linkSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SECRETS_DIRECTORY } from '@nyx/crm/configuration';
import { isIdentifier, NyxError } from '@nyx/foundation';
import { replaceFile } from '@nyx/foundation/files';

export const CONFIGURATION_FILE = '/etc/nyx/nyx.yaml';
export const KEY_FILE = '/etc/nyx/cluster.key';
export const STATE_DIRECTORY = '/var/lib/nyx';

/** Makes a host forget that it was a node. */
export const FORGET_COMMAND = `systemctl stop nyxd; rm -r ${CONFIGURATION_FILE} ${KEY_FILE} ${STATE_DIRECTORY}`;

export interface LaidFile {
  readonly path: string;
  readonly text: string;
}

/** The files of the secrets of these names and contents. */
export const secretFiles = (secrets: Readonly<Record<string, string>>): readonly LaidFile[] =>
  Object.entries(secrets).map(([name, text]) => {
    if (!isIdentifier(name)) throw new NyxError('NYX_HOST_SECRET_MISSING', `"${name}" cannot be the name of a secret`);
    return { path: join(SECRETS_DIRECTORY, name), text };
  });

/** The configuration that this host has, or `null`. */
export const ownDocument = (): string | null => (existsSync(CONFIGURATION_FILE) ? readOwn(CONFIGURATION_FILE) : null);

/** The text of one of this host's files. Throws `NYX_CLI_FILE_UNREADABLE`. */
export function readOwn(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw new NyxError('NYX_CLI_FILE_UNREADABLE', `${path} cannot be read: ${(cause as Error).message}.`, {
      cause,
    });
  }
}

/** Throws `NYX_CLI_FILE_EXISTS` where this host has the memory of a cluster, and no configuration by which it would be its node. */
export function refuseFormerNode(): void {
  if (!existsSync(join(STATE_DIRECTORY, 'manager', 'state.log'))) return;
  throw new NyxError(
    'NYX_CLI_FILE_EXISTS',
    `${STATE_DIRECTORY} is what this host remembers of a cluster that it was in.`,
    {
      remedy: `If that cluster has removed it, or is no more: rm -r ${STATE_DIRECTORY}`,
    },
  );
}

/** A last line break says nothing: who typed a secret has ended it with one, and the cluster hands it on without. */
const withoutLastBreak = (text: string): string => text.replace(/\r?\n$/, '');

const isSame = ({ path, text }: LaidFile): boolean =>
  existsSync(path) && withoutLastBreak(readFileSync(path, 'utf8')) === withoutLastBreak(text);

async function lay({ path, text }: LaidFile): Promise<void> {
  const beside = `${path}.laid`;
  mkdirSync(dirname(path), { recursive: true, mode: path.startsWith(SECRETS_DIRECTORY) ? 0o700 : 0o755 });
  try {
    await replaceFile(beside, text);
    // A link takes the place of nothing that is there.
    linkSync(beside, path);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') {
      throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `${path} cannot be written: ${(cause as Error).message}.`, {
        cause,
      });
    }
    throw new NyxError('NYX_CLI_FILE_EXISTS', `${path} is there already, and holds something else.`, {
      remedy: `See whether anything needs it. If not, move it away and repeat the command: mv ${path} ${path}.old`,
    });
  } finally {
    rmSync(beside, { force: true });
  }
}

/**
 * Lays the files in their order, readable by their owner alone; one that is there and says the same stays. Where one cannot be laid, those
 * before it are taken away again. Throws `NYX_CLI_FILE_EXISTS` and `NYX_CLI_FILE_NOT_WRITTEN`.
 */
export async function layFiles(files: readonly LaidFile[]): Promise<void> {
  const laid: string[] = [];
  try {
    for (const file of files) {
      if (isSame(file)) {
        chmodSync(file.path, 0o600);
        continue;
      }
      await lay(file);
      laid.push(file.path);
    }
  } catch (error) {
    for (const path of laid) rmSync(path, { force: true });
    throw error;
  }
}
