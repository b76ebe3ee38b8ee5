/** Finds a name for a disk that survives a reboot. The kernel can assign names such as `/dev/sdb` differently at each boot. */
import { readdir, realpath } from 'node:fs/promises';
import { join, resolve } from 'node:path';

/** The directories of udev's links, best first. Labels and UUIDs of file systems belong to the contents, which DRBD replaces. */
const DIRECTORIES = ['mapper', 'disk/by-id', 'disk/by-partuuid', 'disk/by-path'];

/** The link of an LVM physical volume also ends with the contents. */
const isUsable = (name: string): boolean => /^[\w.:+=@-]+$/.test(name) && !name.startsWith('lvm-pv-uuid-');

/** Returns the device that a name leads to, or `null` if there is none. */
export const deviceOf = (name: string): Promise<string | null> => realpath(name).catch(() => null);

/** Returns `disk` if that name is stable, or else a stable name of the same device. Returns `null` if the host has none. */
export async function stableDiskName(disk: string, devices = '/dev'): Promise<string | null> {
  const device = await deviceOf(disk);
  if (device === null) return null;
  const links: string[] = [];
  for (const directory of DIRECTORIES.map((each) => join(devices, each))) {
    const names = (await readdir(directory).catch(() => [])).filter(isUsable).toSorted();
    for (const link of names.map((name) => join(directory, name)))
      if ((await deviceOf(link)) === device) links.push(link);
  }
  // Disks behind some controllers share their model and serial number, but not their World Wide Name.
  const unique = links.find((link) => /\/(mapper\/|wwn-|nvme-eui\.)/.test(link));
  return links.find((link) => link === resolve(disk)) ?? unique ?? links[0] ?? null;
}
