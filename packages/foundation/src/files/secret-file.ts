/**
 * The rule for files that hold a secret or a key.
 *
 * Nyx keeps using a file that other users can read, and reports it: a refusal would not undo the exposure, and would
 * disable fencing and alerts. It refuses a file that other users can write, because they could choose its value. For the
 * same reason it refuses a link that another user may have planted, also after its directory has been repaired.
 */
import type { Stats } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { NyxError } from '../errors/nyx-error.ts';
import { t } from '../language/message.ts';
import { type Exposure, restrictAccess } from '../secrets/exposure.ts';
import { isRefusedPath, withPlainFile, withTrustedPath } from './trusted-path.ts';

/** With an access control list, the group's bits are the most that any named user or group may do. */
const READ_BY_OTHERS = 0o044;
const WRITE_BY_OTHERS = 0o022;
const STICKY = 0o1000;

/** An owner other than root or this process's user counts as a writer, because an owner can change the mode. */
export function exposureOf({ mode, uid }: Pick<Stats, 'mode' | 'uid'>): Exposure {
  if ((mode & WRITE_BY_OTHERS) !== 0 || (uid !== 0 && uid !== process.geteuid?.())) return 'writable';
  return (mode & READ_BY_OTHERS) !== 0 ? 'readable' : 'private';
}

/**
 * True if other users own or can write the directory. With `allowsSticky`, one such as /tmp passes, where they cannot replace
 * root's files. Never rejects, and follows no link of another user.
 */
export const isSharedDirectory = (
  path: string,
  { allowsSticky }: { readonly allowsSticky: boolean },
): Promise<boolean> =>
  withTrustedPath(path, (directory) => stat(directory)).then(
    ({ mode, uid }) => exposureOf({ uid, mode: allowsSticky && (mode & STICKY) !== 0 ? 0 : mode }) === 'writable',
    () => false,
  );

/** True if `path` leads through a symbolic link that another user may have made. Never rejects. */
export const isRedirected = (path: string): Promise<boolean> =>
  withTrustedPath(path, async () => false).catch(isRefusedPath);

/** True if `path` is not a regular file, or if another user may have linked it there. Never rejects. */
export const isPlanted = (path: string): Promise<boolean> =>
  withPlainFile(path, async () => false).catch(isRefusedPath);

/**
 * Reads the same file that it has checked. Rejects with `NYX_HOST_SECRET_WRITABLE` if other users can write the file or may
 * have planted it, and otherwise with the file system's error.
 */
export const readSecretFile = (
  path: string,
): Promise<{ readonly text: string; readonly bytes: Buffer; readonly status: Stats }> =>
  withPlainFile(path, async (file, status) => {
    refuseWritableSecret(path, status);
    const bytes = await readFile(file);
    return { text: bytes.toString(), bytes, status };
  }).catch((error: unknown) => {
    if (!isRefusedPath(error)) throw error;
    const message = t`${path} is not used, because it is not a regular file, or another user may have linked it there`;
    const remedy = t`Remove the link, and store the value again.`;
    throw new NyxError('NYX_HOST_SECRET_WRITABLE', message, { data: { path }, remedy });
  });

function refuseWritableSecret(path: string, status: Pick<Stats, 'mode' | 'uid'>): void {
  if (exposureOf(status) !== 'writable') return;
  throw new NyxError('NYX_HOST_SECRET_WRITABLE', t`${path} is not used, because users other than root can change it`, {
    data: { path },
    remedy: t`Check the file's content, then run \`${restrictAccess(path)}\`.`,
  });
}
