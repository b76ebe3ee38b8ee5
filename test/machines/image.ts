/**
 * Builds the boot files for the virtual machines: a disk image with Debian and systemd, a kernel, and an initial RAM
 * disk with the disk drivers. They are cached in `.cache/machines` and rebuilt when their inputs change.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { currentPackage } from '../namespaces/support/nyx-package.ts';

export const REPOSITORY = fileURLToPath(new URL('../..', import.meta.url));
export const CACHE = join(REPOSITORY, '.cache', 'machines');

const SUITE = 'bookworm';
/** The dependencies of the Debian package. The last of several alternatives is the name in Debian 12. */
const DEPENDENCIES =
  /^Depends:(.*?)^\S/ms
    .exec(readFileSync(join(REPOSITORY, 'deploy/debian/control'), 'utf8'))?.[1]
    ?.match(/(?<= )[a-z][^\s,]+(?=( \(.*\))?,$)/gm) ?? [];
/**
 * Only the packages that a minimal Debian has after following `docs/getting-started.md`, so that an undeclared
 * dependency causes a failure. They are preinstalled because unpacking them in an emulated machine is slow.
 */
const PACKAGES = [
  ...['systemd-sysv', 'udev', 'dbus', 'nftables', 'procps', 'kmod', 'e2fsprogs'],
  // The tests use these packages to inspect the virtual machines.
  ...['openssh-server', 'curl'],
  ...['nginx', ...DEPENDENCIES],
  // fence-agents depends on this through a virtual package, which debootstrap does not resolve.
  'python3-cffi-backend',
];
const ATTEMPTS_MAX = 4;
const DISK_SIZE = '3G';
/** The kernel modules needed to mount the root file system. */
const BOOT_MODULES = ['virtio_pci', 'virtio_blk', 'crc32c_generic', 'ext4'];
const TOOLS = {
  'qemu-system-x86_64': 'qemu-system-x86',
  'qemu-img': 'qemu-utils',
  debootstrap: 'debootstrap',
  mke2fs: 'e2fsprogs',
  cpio: 'cpio',
  depmod: 'kmod',
  ssh: 'openssh-client',
  busybox: 'busybox-static',
  curl: 'curl',
};

const INIT = `#!/busybox sh
/busybox mount -t proc proc /proc
/busybox mount -t sysfs sys /sys
/busybox mount -t devtmpfs dev /dev
while read -r module; do /busybox insmod /modules/$module; done </modules/order
until [ -b /dev/vda ]; do /busybox sleep 0.1; done
/busybox mount -t ext4 /dev/vda /root
/busybox umount /proc /sys
/busybox mount --move /dev /root/dev
exec /busybox switch_root /root /sbin/init
`;

/** The paths of the files that make up an image. */
export interface Image {
  readonly disk: string;
  readonly kernel: string;
  readonly initialRamDisk: string;
  /** The private SSH key for logging in as root on any machine. */
  readonly sshKey: string;
}

/** The names of the network interfaces that a machine can have. */
const INTERFACES = ['management', 'link0', 'link1', 'service', 'bmc'] as const;

/** Returns the MAC address of machine `index` on `network`. The guest names its interfaces by MAC address. */
export const macAddress = (network: (typeof INTERFACES)[number], index: number): string =>
  `52:54:00:00:0${INTERFACES.indexOf(network)}:0${index + 1}`;

const ERROR_LINES = 15;

/** Runs a program and returns its stdout. If it fails, throws an error with the last lines of its output. */
export function run(file: string, args: readonly string[], cwd = CACHE): string {
  const { status, stdout, stderr, error } = spawnSync(file, args, { cwd, encoding: 'utf8', maxBuffer: 1 << 26 });
  if (status === 0) return stdout;
  const end = `${stdout ?? ''}${stderr ?? ''}`.trim().split('\n').slice(-ERROR_LINES).join('\n');
  throw new Error(`${file} failed (${error?.message ?? `status ${status}`}):\n${end}`);
}

/** Returns the Debian packages that must still be installed on this host. `tools` maps programs to packages. */
export function missingPackages(tools: Readonly<Record<string, string>> = TOOLS): string[] {
  const directories = (process.env.PATH ?? '').split(':').concat('/usr/sbin', '/sbin');
  const isThere = (program: string): boolean => directories.some((directory) => existsSync(join(directory, program)));
  return Object.entries(tools).flatMap(([program, name]) => (isThere(program) ? [] : [name]));
}

/**
 * Calls `build` unless `target` was already built from the same inputs. `describe` is a text that identifies the
 * inputs.
 */
export function once(target: string, describe: string, build: () => void): void {
  const stamp = `${target}.stamp`;
  const digest = createHash('sha256').update(describe).digest('hex');
  if (existsSync(target) && existsSync(stamp) && readFileSync(stamp, 'utf8') === digest) return;
  process.stderr.write(`building ${basename(target)}\n`);
  rmSync(target, { recursive: true, force: true });
  build();
  writeFileSync(stamp, digest);
}

/**
 * Runs debootstrap with retries, because mirrors fail occasionally. Downloaded packages are reused between attempts.
 */
function buildRoot(root: string): void {
  const fetched = join(CACHE, 'packages');
  mkdirSync(fetched, { recursive: true });
  for (let attempt = 1; ; attempt++) {
    try {
      rmSync(root, { recursive: true, force: true });
      run('debootstrap', [
        '--variant=minbase',
        `--cache-dir=${fetched}`,
        `--include=${PACKAGES.join(',')}`,
        SUITE,
        root,
      ]);
      return;
    } catch (error) {
      if (attempt === ATTEMPTS_MAX) throw error;
    }
  }
}

/** Downloads the kernel package and unpacks it into `directory`, without installing it on the host. */
function fetchKernel(directory: string): void {
  mkdirSync(directory, { recursive: true });
  const depends = run('apt-cache', ['depends', '--important', 'linux-image-amd64']);
  const name = /Depends: (linux-image-[0-9]\S*)/.exec(depends)?.[1];
  if (name === undefined) throw new Error('apt cannot find the package linux-image-amd64; run apt-get update');
  run('apt-get', ['download', name], directory);
  const archive = readdirSync(directory).find((file) => file.endsWith('.deb'));
  if (archive === undefined) throw new Error(`apt-get download produced no .deb file for ${name}`);
  run('dpkg-deb', ['-x', archive, '.'], directory);
  run('depmod', ['--basedir', directory, kernelVersion(directory)]);
}

const kernelVersion = (kernel: string): string => {
  const [version] = readdirSync(join(kernel, 'lib', 'modules'));
  if (version === undefined) throw new Error('the kernel package contains no modules');
  return version;
};

/** Returns the directory of the unpacked kernel package and the kernel's file. Downloads the package if it is missing. */
export function ensureKernel(): { readonly directory: string; readonly image: string } {
  const directory = join(CACHE, 'kernel');
  once(directory, SUITE, () => fetchKernel(directory));
  return { directory, image: join(directory, 'boot', `vmlinuz-${kernelVersion(directory)}`) };
}

/** Returns the files of the named kernel modules and their dependencies, in load order. */
function moduleOrder(modules: string, names: readonly string[]): string[] {
  const needs = new Map<string, string[]>();
  for (const line of readFileSync(join(modules, 'modules.dep'), 'utf8').split('\n')) {
    const [file, dependencies = ''] = line.split(':');
    if (file) needs.set(file, dependencies.trim().split(/\s+/).filter(Boolean));
  }
  const order: string[] = [];
  const add = (file: string): void => {
    if (order.includes(file)) return;
    // modules.dep lists direct dependencies first, so recurse to load the deepest ones first.
    for (const dependency of needs.get(file) ?? []) add(dependency);
    order.push(file);
  };
  for (const name of names) {
    const file = [...needs.keys()].find((path) => basename(path).replace(/\.ko.*$/, '') === name);
    if (file !== undefined) add(file);
  }
  return order;
}

/** Builds an initial RAM disk with BusyBox, the script `init`, and the modules that `/modules/order` lists for it. */
export function buildInitialRamDisk(target: string, kernel: string, names: readonly string[], init: string): void {
  const directory = join(CACHE, 'initial');
  rmSync(directory, { recursive: true, force: true });
  for (const name of ['modules', 'proc', 'sys', 'dev', 'root']) mkdirSync(join(directory, name), { recursive: true });
  const modules = join(kernel, 'lib', 'modules', kernelVersion(kernel));
  const order = moduleOrder(modules, names);
  for (const file of order) cpSync(join(modules, file), join(directory, 'modules', basename(file)));
  writeFileSync(join(directory, 'modules', 'order'), `${order.map((file) => basename(file)).join('\n')}\n`);
  cpSync(run('sh', ['-c', 'command -v busybox']).trim(), join(directory, 'busybox'));
  writeFileSync(join(directory, 'init'), init);
  chmodSync(join(directory, 'init'), 0o755);
  run('sh', ['-c', `find . | cpio -o -H newc --quiet | gzip -1 > '${target}'`], directory);
}

/** Configures networking, SSH access and the enabled units in the root file system. */
function configureRoot(root: string, publicKey: string): void {
  const write = (path: string, text: string): void => {
    mkdirSync(join(root, path, '..'), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  write('etc/fstab', '');
  for (const name of INTERFACES)
    write(`etc/systemd/network/50-${name}.link`, `[Match]\nMACAddress=${macAddress(name, 0)}\n[Link]\nName=${name}\n`);
  write('etc/systemd/network/10-management.network', '[Match]\nName=management\n[Network]\nAddress=10.0.2.15/24\n');
  mkdirSync(join(root, 'root/.ssh'), { recursive: true, mode: 0o700 });
  write('root/.ssh/authorized_keys', publicKey);
  write('etc/ssh/sshd_config.d/machines.conf', 'UseDNS no\nPrintMotd no\n');
  // Adjust Debian's default units. nginx must not start at boot, because the cluster decides where it runs.
  run('systemctl', [`--root=${root}`, 'disable', '--quiet', 'nginx.service']);
  run('systemctl', [`--root=${root}`, 'enable', '--quiet', 'systemd-networkd.service']);
  run('systemctl', [`--root=${root}`, 'mask', '--quiet', 'systemd-networkd-wait-online.service', 'apt-daily.timer']);
}

function buildDisk(target: string, root: string, kernel: string): void {
  const version = kernelVersion(kernel);
  const modules = join(root, 'lib', 'modules', version);
  if (!existsSync(modules)) cpSync(join(kernel, 'lib', 'modules', version), modules, { recursive: true });
  const temporary = `${target}.new`;
  rmSync(temporary, { force: true });
  run('mke2fs', ['-q', '-t', 'ext4', '-d', root, temporary, DISK_SIZE]);
  renameSync(temporary, target);
}

/** Returns the path of the private SSH key for root on the machines. Creates the key if it is missing. */
export function ensureSshKey(): string {
  mkdirSync(CACHE, { recursive: true });
  const sshKey = join(CACHE, 'ssh-key');
  if (!existsSync(sshKey)) run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', sshKey]);
  return sshKey;
}

/**
 * Builds any missing parts of the image and returns their paths. The first build needs root and a Debian mirror, and
 * takes several minutes.
 */
export function buildImage(): Image {
  const sshKey = ensureSshKey();
  const root = join(CACHE, 'root');
  once(root, PACKAGES.join(' '), () => buildRoot(root));
  configureRoot(root, readFileSync(`${sshKey}.pub`, 'utf8'));
  const { directory: kernel, image } = ensureKernel();
  const initialRamDisk = join(CACHE, 'initial.gz');
  const disk = join(CACHE, 'root.ext4');
  const ownText = readFileSync(fileURLToPath(import.meta.url), 'utf8');
  once(initialRamDisk, `${INIT}${BOOT_MODULES}`, () => buildInitialRamDisk(initialRamDisk, kernel, BOOT_MODULES, INIT));
  once(disk, ownText, () => buildDisk(disk, root, kernel));
  return { disk, kernel: image, initialRamDisk, sshKey };
}

/** Builds a disk image that contains the Debian package of the current source tree, and returns its path. */
export function buildProductDisk(): string {
  const product = join(CACHE, 'product');
  rmSync(product, { recursive: true, force: true });
  const built = currentPackage();
  cpSync(built, join(product, basename(built)));
  const disk = join(CACHE, 'product.ext4');
  rmSync(disk, { force: true });
  run('mke2fs', ['-q', '-t', 'ext4', '-d', product, disk, '300M']);
  return disk;
}
