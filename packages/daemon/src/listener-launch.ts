/** Chooses how the listener runs on this host: as a systemd unit or as the manager's child, and as which user. */
import { readFile } from 'node:fs/promises';
import type { ListenerLaunch } from '@nyx/api';
import type { Log } from '@nyx/foundation';

/** The run directory that nyx-listener.service uses. */
const UNIT_RUN_DIRECTORY = '/run/nyx';
/** The user and group ID on a host without the package's user. Neither Debian nor systemd allocates it. */
const RESERVED_ID = 65_524;

/** Reads the file instead of asking NSS, so that an unreachable directory server cannot delay the manager. */
async function installedAccount(): Promise<ListenerLaunch['account']> {
  const users = await readFile('/etc/passwd', 'utf8').catch(() => '');
  const [, uid, gid] = /^nyx-listener:[^:]*:([1-9]\d*):([1-9]\d*):/m.exec(users) ?? [];
  return uid === undefined ? null : { uid: Number(uid), gid: Number(gid) };
}

/** False for an ordinary user, and in a user namespace that maps only one user. */
async function canChangeUser(): Promise<boolean> {
  const map = await readFile('/proc/self/uid_map', 'utf8').catch(() => '');
  return process.getuid?.() === 0 && !/^\s*0\s+\d+\s+1\s*$/.test(map);
}

/** Never rejects. */
export async function listenerLaunch(runDirectory: string, log: Log): Promise<ListenerLaunch> {
  const program = new URL('./nyx-listener.ts', import.meta.url);
  if (!(await canChangeUser())) {
    log.log('warn', "the listener runs as the manager's user, because no other user is available");
    return { program, account: null };
  }
  const account = await installedAccount();
  const unit = process.env.NYX_LISTENER_UNIT;
  if (unit && account !== null && runDirectory === UNIT_RUN_DIRECTORY) return { unit, account };
  return { program, account: account ?? { uid: RESERVED_ID, gid: RESERVED_ID } };
}
