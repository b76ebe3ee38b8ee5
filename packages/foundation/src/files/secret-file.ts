/**
 * The rule for files that hold a secret or a key.
 *
 * Nyx keeps using a file that other users can read, and reports it: a refusal would not undo the exposure, and would
 * disable fencing and alerts. It refuses a file that other users can write, because they could choose its value.
 */
import type { Stats } from 'node:fs';
import { NyxError } from '../errors/nyx-error.ts';
import { t } from '../language/message.ts';
import { type Exposure, restrictAccess } from '../secrets/exposure.ts';

/** With an access control list, the group's bits are the most that any named user or group may do. */
const READ_BY_OTHERS = 0o044;
const WRITE_BY_OTHERS = 0o022;

/** An owner other than root or this process's user counts as a writer, because an owner can change the mode. */
export function exposureOf({ mode, uid }: Pick<Stats, 'mode' | 'uid'>): Exposure {
  if ((mode & WRITE_BY_OTHERS) !== 0 || (uid !== 0 && uid !== process.geteuid?.())) return 'writable';
  return (mode & READ_BY_OTHERS) !== 0 ? 'readable' : 'private';
}

/** Throws `NYX_HOST_SECRET_WRITABLE` if other users can write the file at `path`, which has this `status`. */
export function refuseWritableSecret(path: string, status: Pick<Stats, 'mode' | 'uid'>): void {
  if (exposureOf(status) !== 'writable') return;
  throw new NyxError('NYX_HOST_SECRET_WRITABLE', t`${path} is not used, because users other than root can change it`, {
    data: { path },
    remedy: t`Check the file's content, then run \`${restrictAccess(path)}\`.`,
  });
}
