/** Builds the read-only disks of the user-mode Linux guests: a cached Debian, and Nyx from the current source tree. */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CACHE, once, REPOSITORY, run } from '../image.ts';
import { ALL_GUEST_NAMES, guestAddress, NETWORKS } from './networks.ts';

const MODULES = '/usr/lib/uml/modules';
const UNPACK_DEBIAN = join(import.meta.dirname, 'unpack-debian');

/** An empty disk that keeps its contents across power cycles. Its device-mapper table can inject I/O errors. */
export const DATA_DISK = '/dev/dm-0';
export const DATA_BYTES = 16 * 1024 * 1024;
/** The space behind that disk, from which a test can make further disks. */
export const SPARE_BYTES = 256 * 1024 * 1024;
export const dataDiskTable = (state: 'working' | 'failed'): string =>
  `0 ${DATA_BYTES / 512} ${state === 'working' ? 'linear /dev/ubdc 0' : 'error'}`;

/** Replaces udev and systemd-networkd, which would take most of the boot time. */
const GUEST_UNIT = `[Unit]
Before=ssh.service nyxd.service nyx-listener.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=mount -t ext4 -o ro /dev/ubdb /opt
ExecStart=ip -batch /etc/%H.ip
ExecStart=dmsetup create data-disk --table "${dataDiskTable('working')}"
`;

const networkCommands = (index: number): string =>
  NETWORKS.map(
    (network, unit) =>
      `link set eth${unit} name ${network} up\naddress add ${guestAddress(network, index)}/24 dev ${network}\n`,
  ).join('');

const FILES: Readonly<Record<string, string>> = {
  'etc/hosts': '127.0.0.1 localhost\n',
  'etc/machine-id': '',
  // This kernel defaults to nowayout, and has no sysfs attribute by which Nyx could refuse that.
  'etc/modprobe.d/guest.conf': 'options softdog nowayout=0\n',
  'etc/modules-load.d/guest.conf': 'drbd\ndm_mod\nsoftdog\n',
  'etc/ssh/sshd_config': 'HostKey /etc/ssh/host-key\nKexAlgorithms curve25519-sha256\n',
  'etc/systemd/system.conf': '[Manager]\nDefaultTimeoutStartSec=10min\n',
  'etc/systemd/system/default.target':
    '[Unit]\nRequires=multi-user.target guest.service addresses.service ssh.service\nAllowIsolate=yes\n',
  'etc/systemd/system/guest.service': GUEST_UNIT,
  // Logs address changes to the console, where the test observes them without starting a process in the guest.
  'etc/systemd/system/addresses.service': '[Service]\nExecStart=ip -4 -oneline monitor address\n',
  ...Object.fromEntries(ALL_GUEST_NAMES.map((name, index) => [`etc/${name}.ip`, networkCommands(index)])),
};
/** These paths are links to the product disk, which is mounted at `/opt`. */
const PRODUCT_PATHS = ['usr/lib/nyx', 'usr/sbin/nyxd', 'usr/sbin/nyxctl'];

/**
 * Returns the path of a root disk on which root can log in with `sshKey`, and which also has the Debian `packages`. The first
 * build needs apt's mirror. `NYX_TEST_RELEASE` selects the release of the programs, but not of the kernel.
 */
export function buildRootDisk(sshKey: string, packages: readonly string[]): string {
  const release = process.env.NYX_TEST_RELEASE;
  const name = ['user-mode', ...(release ? [release] : []), ...packages].join('+');
  const [debian, disk] = [join(CACHE, `${name}-root`), join(CACHE, `${name}.ext4`)];
  const files = { ...FILES, 'root/.ssh/authorized_keys': readFileSync(`${sshKey}.pub`, 'utf8') };
  once(disk, JSON.stringify([readFileSync(UNPACK_DEBIAN, 'utf8'), readdirSync(MODULES), files, PRODUCT_PATHS]), () => {
    rmSync(debian, { recursive: true, force: true });
    run(UNPACK_DEBIAN, [debian, ...packages]);
    cpSync(MODULES, join(debian, 'usr/lib/modules'), { recursive: true });
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(debian, path)), { recursive: true });
      writeFileSync(join(debian, path), text);
    }
    for (const path of PRODUCT_PATHS) symlinkSync(`/opt/${path}`, join(debian, path));
    run('mke2fs', ['-q', '-t', 'ext4', '-E', 'lazy_itable_init=0', '-d', debian, disk, '1G']);
    rmSync(debian, { recursive: true });
  });
  return disk;
}

/** Writes a disk with the output of `deploy/install` to `disk`. This is much faster than building the package. */
export function buildInstalledDisk(disk: string): void {
  const files = `${disk}.files`;
  run(join(REPOSITORY, 'deploy/install'), [files]);
  run('mke2fs', ['-q', '-t', 'ext4', '-b', '4096', '-d', files, disk, '300M']);
  rmSync(files, { recursive: true });
}
