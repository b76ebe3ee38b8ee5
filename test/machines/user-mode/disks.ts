/** Builds the read-only disks of the user-mode Linux guests: a cached Debian, and Nyx from the current source tree. */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CACHE, once, REPOSITORY, run } from '../image.ts';
import { GUEST_NAMES, guestAddress, NETWORKS } from './networks.ts';

const MODULES = '/usr/lib/uml/modules';

/** Replaces udev and systemd-networkd, which would take most of the boot time. */
const GUEST_UNIT = `[Unit]
Before=ssh.service nyxd.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=mount -t ext4 -o ro /dev/ubdb /opt
ExecStart=ip -batch /etc/%H.ip
`;

const networkCommands = (index: number): string =>
  NETWORKS.map(
    (network, unit) =>
      `link set eth${unit} name ${network} up\naddress add ${guestAddress(network, index)}/24 dev ${network}\n`,
  ).join('');

const FILES: Readonly<Record<string, string>> = {
  'etc/hosts': '127.0.0.1 localhost\n',
  'etc/modules-load.d/guest.conf': 'drbd\n',
  'etc/ssh/sshd_config.d/guest.conf': 'UsePAM no\n',
  'etc/systemd/system/default.target': '[Unit]\nRequires=multi-user.target guest.service\nAllowIsolate=yes\n',
  'etc/systemd/system/guest.service': GUEST_UNIT,
  ...Object.fromEntries(GUEST_NAMES.map((name, index) => [`etc/${name}.ip`, networkCommands(index)])),
};
/** These paths are links to the product disk, which is mounted at `/opt`. */
const PRODUCT_PATHS = ['usr/lib/nyx', 'usr/sbin/nyxd', 'usr/sbin/nyxctl'];
/** Units that only make the boot slower. */
const MASKED_UNITS = [
  ...['getty.target', 'timers.target', 'e2scrub_reap.service', 'logd.service', 'modprobe@.service'],
  ...['udevd', 'udev-trigger', 'networkd', 'network-generator', 'logind', 'binfmt'].map(
    (name) => `systemd-${name}.service`,
  ),
  ...['update-utmp', 'journal-flush', 'random-seed', 'sysusers', 'tmpfiles-setup-dev'].map(
    (name) => `systemd-${name}.service`,
  ),
  ...['udevd-control', 'udevd-kernel', 'networkd'].map((name) => `systemd-${name}.socket`),
];

/** Returns the path of a root disk made from the directory `debian`. */
export function buildRootDisk(debian: string): string {
  const disk = join(CACHE, 'user-mode.ext4');
  const stamp = readFileSync(`${debian}.stamp`, 'utf8');
  once(disk, JSON.stringify([stamp, readdirSync(MODULES), FILES, PRODUCT_PATHS, MASKED_UNITS]), () => {
    const root = join(CACHE, 'user-mode-root');
    rmSync(root, { recursive: true, force: true });
    run('cp', ['--archive', '--link', debian, root]);
    // The files are hard links into `debian`, so they must be replaced and never overwritten.
    const vacate = (path: string): string => {
      rmSync(join(root, path), { recursive: true, force: true });
      mkdirSync(dirname(join(root, path)), { recursive: true });
      return join(root, path);
    };
    cpSync(MODULES, vacate('usr/lib/modules'), { recursive: true });
    for (const [path, text] of Object.entries(FILES)) writeFileSync(vacate(path), text);
    for (const path of PRODUCT_PATHS) symlinkSync(`/opt/${path}`, vacate(path));
    for (const unit of MASKED_UNITS) symlinkSync('/dev/null', vacate(`etc/systemd/system/${unit}`));
    run('mke2fs', ['-q', '-t', 'ext4', '-E', 'lazy_itable_init=0', '-d', root, disk, '2G']);
    rmSync(root, { recursive: true });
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
