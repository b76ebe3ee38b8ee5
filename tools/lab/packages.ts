/**
 * Checks for the system programs that the lab needs, and installs their Debian packages without starting or enabling
 * any service on this machine.
 */
import { spawn } from 'node:child_process';
import {
  accessSync,
  constants,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { NyxError } from '@nyx/foundation';

interface Need {
  readonly package: string;
  /** Program names to look up in PATH, or absolute paths. */
  readonly programs: readonly string[];
}

const AGENTS = '/usr/lib/ocf/resource.d/heartbeat';

const IS_DEBIAN_12 = existsSync('/etc/os-release') && readFileSync('/etc/os-release', 'utf8').includes('bookworm');
/** The major version of PostgreSQL in this machine's Debian release. */
export const POSTGRESQL_VERSION = IS_DEBIAN_12 ? '15' : '17';

const NEEDS: readonly Need[] = [
  { package: 'nftables', programs: ['nft'] },
  { package: 'nginx', programs: ['nginx'] },
  { package: 'resource-agents', programs: [`${AGENTS}/Filesystem`, `${AGENTS}/IPaddr2`, `${AGENTS}/nginx`] },
  { package: 'iproute2', programs: ['ip'] },
  { package: 'iputils-ping', programs: ['ping'] },
  { package: 'iputils-arping', programs: ['arping'] },
  { package: 'util-linux', programs: ['unshare', 'nsenter', 'setsid'] },
  { package: 'mount', programs: ['mount', 'umount'] },
  { package: 'procps', programs: ['ps', 'pgrep'] },
  { package: 'psmisc', programs: ['fuser'] },
  { package: 'curl', programs: ['curl'] },
  { package: 'openssl', programs: ['openssl'] },
  { package: 'hostname', programs: ['hostname'] },
];

const PACEMAKER: readonly Need[] = [
  { package: 'corosync', programs: ['corosync'] },
  { package: 'pacemaker', programs: ['pacemakerd'] },
  { package: 'pacemaker-cli-utils', programs: ['crm_mon', 'crm_resource', 'crm_standby'] },
];

const IPMI: readonly Need[] = [
  { package: IS_DEBIAN_12 ? 'fence-agents' : 'fence-agents-ipmilan', programs: ['fence_ipmilan'] },
  { package: 'ipmitool', programs: ['ipmitool'] },
  { package: 'openipmi', programs: ['ipmi_sim'] },
];

export const CHROMIUM: Need = { package: 'chromium', programs: ['chromium'] };
export const PCS: Need = { package: 'pcs', programs: ['pcs'] };
export const GNU_TIME: Need = { package: 'time', programs: ['/usr/bin/time'] };

/** Additional software that the tests need. See docs/guides/recipes.md. */
const SOFTWARE: readonly Need[] = [
  { package: 'redis-server', programs: ['redis-server', 'redis-cli'] },
  { package: 'mariadb-server', programs: ['mariadbd', 'mariadb', 'mariadb-install-db'] },
  {
    package: `postgresql-${POSTGRESQL_VERSION}`,
    programs: [`/usr/lib/postgresql/${POSTGRESQL_VERSION}/bin/postgres`, 'pg_createcluster', 'psql'],
  },
  // For the upgrade of a site that runs the stock agents, and the check of their calls.
  { package: 'resource-agents-paf', programs: [`${AGENTS}/pgsqlms`] },
  { package: 'apache2', programs: ['apache2'] },
  { package: 'logrotate', programs: ['logrotate'] },
  { package: 'pacemaker-resource-agents', programs: ['/usr/lib/ocf/resource.d/pacemaker/ping'] },
  { package: 'bc', programs: ['bc'] },
  // For tests that migrate a running Pacemaker cluster to Nyx.
  ...PACEMAKER,
  // For tests with full hosts and IPMI fencing.
  { package: 'systemd', programs: ['/lib/systemd/systemd'] },
  { package: 'dbus', programs: ['dbus-daemon'] },
  { package: 'kmod', programs: ['modprobe'] },
  ...IPMI,
  // For the tests with disk images.
  { package: 'e2fsprogs', programs: ['mke2fs', 'mkfs.ext4'] },
  // For the DRBD tests.
  { package: 'drbd-utils', programs: ['drbdadm'] },
  { package: 'user-mode-linux', programs: ['linux.uml'] },
  // For the witness tests.
  { package: 'etcd-server', programs: ['etcd'] },
  // For the tests of the Ansible role.
  { package: 'ansible-core', programs: ['ansible-playbook'] },
  { package: 'ansible-lint', programs: ['ansible-lint'] },
  { package: 'openssh-client', programs: ['ssh', 'ssh-keygen'] },
  // For the web console tests.
  CHROMIUM,
  // For checking the metrics and alert rules.
  { package: IS_DEBIAN_12 ? 'prometheus' : 'promtool', programs: ['promtool'] },
  // For checking the model of the witness.
  { package: 'spin', programs: ['spin'] },
  { package: 'gcc', programs: ['gcc'] },
  { package: 'libc6-dev', programs: ['gencat'] },
  // For building the Nyx packages.
  { package: 'debhelper', programs: ['dh'] },
  { package: 'lintian', programs: ['lintian'] },
  { package: 'rpm', programs: ['rpmbuild'] },
  // For container tests.
  { package: 'docker.io', programs: ['dockerd'] },
  ...(IS_DEBIAN_12 ? [] : [{ package: 'docker-cli', programs: ['docker'] }]),
  // Builds test hosts of other Debian releases, and the containers' base image.
  { package: 'mmdebstrap', programs: ['mmdebstrap'] },
];

/** The products that the benchmark compares Nyx with, and the fencing that it compares them on. */
const PEERS: readonly Need[] = [{ package: 'keepalived', programs: ['keepalived'] }, ...PACEMAKER, ...IPMI];

const SEARCH_PATH = [
  ...(process.env.PATH ?? '').split(':'),
  '/usr/local/sbin',
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
];

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns the path of a program, or null if it is neither in PATH nor in the standard system directories. */
export function findProgram(name: string): string | null {
  if (name.startsWith('/')) return isExecutable(name) ? name : null;
  for (const directory of SEARCH_PATH) {
    if (directory !== '' && isExecutable(join(directory, name))) return join(directory, name);
  }
  return null;
}

/**
 * Returns the required Debian packages that are not installed, in a fixed order. `software` adds the packages for the
 * tests, and `peers` those for the benchmark.
 */
export function missingPackages(software = false, peers = false, more: readonly Need[] = []): readonly string[] {
  return [...new Set([...NEEDS, ...(software ? SOFTWARE : []), ...(peers ? PEERS : []), ...more])]
    .filter(({ programs }) => programs.some((program) => findProgram(program) === null))
    .map((need) => need.package);
}

/** Returns the command line that installs the packages, using sudo or su if needed. */
function installLine(packages: readonly string[]): string {
  if (findProgram('apt-get') === null) return `install these with your package manager: ${packages.join(' ')}`;
  const software = packages.some((name) => SOFTWARE.some((each) => each.package === name)) ? ' --software' : '';
  const command = `${process.execPath} ${join(import.meta.dirname, 'lab.ts')} packages --install${software}`;
  if (process.getuid?.() === 0) return command;
  return findProgram('sudo') ? `sudo ${command}` : `su -c '${command}'`;
}

/** Returns the error that lists the missing packages. Its remedy is the command that installs them. */
export function missingPackagesError(packages: readonly string[]): NyxError {
  return new NyxError('NYX_LAB_MISSING_PACKAGES', `required packages are not installed: ${packages.join(', ')}`, {
    data: { packages },
    remedy: installLine(packages),
  });
}

/**
 * Ensures that the lab's packages are installed, and with `peers` also the other cluster managers. As root on Debian,
 * installs missing packages, after a prompt if `ask` is set and there is a terminal. Otherwise rejects with
 * NYX_LAB_MISSING_PACKAGES, whose remedy is the install command. Writes only to stderr.
 */
export async function requirePackages(options: {
  readonly ask: boolean;
  readonly peers?: boolean;
  readonly more?: readonly Need[];
}): Promise<void> {
  const missing = missingPackages(false, options.peers, options.more);
  if (missing.length === 0) return;
  if (process.getuid?.() !== 0 || findProgram('apt-get') === null) throw missingPackagesError(missing);
  process.stderr.write(`The lab needs these Debian packages: ${missing.join(' ')}\n`);
  if (options.ask && process.stdin.isTTY && process.stderr.isTTY) {
    const terminal = createInterface({ input: process.stdin, output: process.stderr });
    const answer = await terminal.question('Install them now? Their services will not be started or enabled. [Y/n] ');
    terminal.close();
    if (!/^(y|yes)?$/i.test(answer.trim())) throw missingPackagesError(missing);
  }
  await installPackages(missing);
}

/**
 * Installs Debian packages. A /usr/sbin/policy-rc.d that only the installer sees prevents services from starting.
 * Afterward, disables the services that the new packages enabled at boot.
 */
export async function installPackages(packages: readonly string[]): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-packages-'));
  const policy = join(directory, 'policy-rc.d');
  writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 });
  const before = enabledServices();
  process.stderr.write('Installing packages without starting or enabling their services ...\n');
  try {
    // The bind mount needs an existing file. An empty, non-executable policy-rc.d has no effect on the host.
    const script = [
      'set -e',
      'made=',
      'if ! [ -e /usr/sbin/policy-rc.d ]; then made=yes; : >/usr/sbin/policy-rc.d; fi',
      'mount --bind "$POLICY" /usr/sbin/policy-rc.d',
      'status=0',
      'apt-get -q update || echo "some package lists could not be updated"',
      'apt-get -q -y --no-install-recommends -o DPkg::Lock::Timeout=120 install "$@" || status=$?',
      'umount /usr/sbin/policy-rc.d',
      'if [ -n "$made" ]; then rm -f /usr/sbin/policy-rc.d; fi',
      'exit "$status"',
    ].join('\n');
    const { status, output } = await runQuietly('unshare', ['--mount', 'sh', '-c', script, 'install', ...packages], {
      POLICY: policy,
    });
    await disableServices(before);
    if (status !== 0) {
      throw new NyxError(
        'NYX_LAB_MISSING_PACKAGES',
        `apt-get could not install ${packages.join(' ')}:\n${lastLines(output)}`,
        {
          remedy: `apt-get install --no-install-recommends ${packages.join(' ')}`,
        },
      );
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

const lastLines = (text: string): string => text.trim().split('\n').slice(-12).join('\n');

function runQuietly(
  program: string,
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
): Promise<{ readonly status: number; readonly output: string }> {
  return new Promise((resolve) => {
    const child = spawn(program, args, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: {
        ...process.env,
        LC_ALL: 'C.UTF-8',
        DEBIAN_FRONTEND: 'noninteractive',
        NEEDRESTART_MODE: 'l',
        ...environment,
      },
    });
    let output = '';
    const take = (chunk: Buffer) => {
      output += chunk;
    };
    child.stdout.on('data', take);
    child.stderr.on('data', take);
    child.on('error', (error) => resolve({ status: 127, output: String(error) }));
    child.on('close', (code) => resolve({ status: code ?? 1, output }));
  });
}

const RUNLEVELS = ['S', '2', '3', '4', '5'];

/** Returns the symlinks that enable services at boot, for both systemd targets and SysV runlevels. */
function enabledServices(): ReadonlySet<string> {
  const found = new Set<string>();
  const unitDirectory = '/etc/systemd/system';
  for (const directory of listed(unitDirectory).filter((name) => /\.(wants|requires)$/.test(name))) {
    for (const name of listed(join(unitDirectory, directory))) found.add(join(unitDirectory, directory, name));
  }
  for (const level of RUNLEVELS) {
    const directory = `/etc/rc${level}.d`;
    for (const name of listed(directory).filter((each) => each.startsWith('S'))) found.add(join(directory, name));
  }
  return found;
}

const listed = (directory: string): readonly string[] => (existsSync(directory) ? readdirSync(directory) : []);

/** Disables every service whose symlink is not in `before`. */
async function disableServices(before: ReadonlySet<string>): Promise<void> {
  const isNew = (link: string) => !before.has(link);
  // Disable SysV services with update-rc.d, so that they stay disabled after a package upgrade.
  const services = new Set([...enabledServices()].filter(isNew).map((link) => /\/rc.\.d\/S\d\d(.+)$/.exec(link)?.[1]));
  for (const service of services) {
    if (service !== undefined) await runQuietly('update-rc.d', [service, 'disable'], {});
  }
  for (const link of [...enabledServices()].filter(isNew)) unlinkSync(link);
}

/** True if a process listens on the TCP port in this process's network namespace. */
export function isListening(port: number): boolean {
  const hex = port.toString(16).toUpperCase().padStart(4, '0');
  return ['/proc/net/tcp', '/proc/net/tcp6'].some((file) => {
    if (!existsSync(file)) return false;
    return readFileSync(file, 'utf8')
      .split('\n')
      .some((line) => {
        const [, local, , state] = line.trim().split(/\s+/);
        return state === '0A' && local?.endsWith(`:${hex}`);
      });
  });
}
