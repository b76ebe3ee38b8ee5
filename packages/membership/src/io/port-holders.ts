/** Finds the processes that hold a UDP port, from `/proc` (proc(5)). All I/O is asynchronous, so the ring keeps running. */
import { readdir, readFile, readlink } from 'node:fs/promises';
import { printable } from '@nyx/foundation';

/** Any user can open files, so the search ends after this many. */
const DESCRIPTORS_MAX = 50_000;
const HOLDERS_MAX = 4;

/** `pid` and `command` are absent if the process was not found, for example because it is in another PID namespace. */
export type PortHolder = { readonly uid: number; readonly pid?: number; readonly command?: string };

const textOf = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');
const namesIn = (path: string): Promise<string[]> => readdir(path).catch(() => []);

/** Returns the owners of the first few sockets on the port, whatever their address. Never rejects. */
export async function findPortHolders(port: number): Promise<readonly PortHolder[]> {
  const rows = `${await textOf('/proc/net/udp')}${await textOf('/proc/net/udp6')}`.split('\n');
  const holders = new Map<string, PortHolder>();
  for (const row of rows) {
    const [, local = '', , , , , , uid, , inode] = row.trim().split(/\s+/);
    if (Number.parseInt(local.split(':')[1] ?? '', 16) === port && holders.size < HOLDERS_MAX)
      holders.set(`socket:[${inode}]`, { uid: Number(uid) });
  }
  let remaining = DESCRIPTORS_MAX;
  for (const pid of (await namesIn('/proc')).filter((name) => /^\d+$/.test(name))) {
    if (remaining === 0 || [...holders.values()].every((holder) => holder.pid !== undefined)) break;
    for (const descriptor of (await namesIn(`/proc/${pid}/fd`)).slice(0, remaining)) {
      remaining -= 1;
      const target = await readlink(`/proc/${pid}/fd/${descriptor}`).catch(() => '');
      const holder = holders.get(target);
      if (holder)
        holders.set(target, { ...holder, pid: Number(pid), command: printable(await textOf(`/proc/${pid}/comm`)) });
    }
  }
  return [...holders.values()];
}
