/** An Ansible control node on the client of a test site. It reaches the hosts over SSH. */
import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { requireCommand } from '../../../tools/lab/system-command.ts';
import { CLIENT_NAME } from '../../../tools/lab/topology.ts';
import { BMC_USER, debianRoot, type HostSite } from '../host-site.ts';
import { currentPackage } from './nyx-package.ts';

export const PLAYBOOKS = join(import.meta.dirname, '..', '..', '..', 'deploy', 'ansible');

export interface PlayResult {
  readonly status: number;
  readonly output: string;
  /** The number of changed tasks on each host, from the play recap. */
  readonly changed: readonly number[];
}

export const managedConfiguration = ({ hosts }: HostSite): string => `timing:
  profile: wide-area
  merge-interval: 900ms
link-policy: active
fencing:
${hosts
  .map(
    ({ name }, index) => `  power-${name}:
    agent: fence_ipmilan
    targets: [${name}]
    parameters: { ip: 10.0.9.${index + 1}, username: nyx, password: { secret: bmc }, lanplus: "1", cipher: "3" }`,
  )
  .join('\n')}
resources:
  web: { agent: "systemd:web" }
`;

/** Returns a shell script that builds `/mnt/shared/apt/NAME.deb`. `fill` runs in the root directory of the package. */
export const tinyPackage = (name: string, version: number, fill: string): string => `set -e
cd "$(mktemp -d)" && chmod 755 . && mkdir -p DEBIAN /mnt/shared/apt
printf 'Package: ${name}\\nVersion: ${version}\\nArchitecture: all\\nMaintainer: test\\nDescription: test\\n' >DEBIAN/control
${fill}
dpkg-deb --build . /mnt/shared/apt/${name}.deb`;

const WEB_UNIT = `printf '[Service]\\nExecStart=/bin/sleep infinity\\n' | install -D -m 644 /dev/stdin usr/lib/systemd/system/web.service`;

/** Publishes a version of the managed service's package in the APT repository `/mnt/shared/apt`. */
export const publishService = (site: HostSite, version: number, fill = WEB_UNIT): Promise<string> =>
  site.first.must(`${tinyPackage('web', version, fill)}
    cd /mnt/shared/apt
    { dpkg-deb --field web.deb
      printf 'Filename: ./web.deb\\nSize: %s\\nSHA256: %.64s\\n' "$(stat -c %s web.deb)" "$(sha256sum web.deb)"; } >Packages`);

/** Boots the hosts with an SSH server and the managed service, and writes the inventory. */
export async function prepareForAnsible(site: HostSite): Promise<void> {
  const { hosts, shared } = site;
  await controlPrefix();
  copyFileSync(currentPackage(), join(shared, 'nyx.deb'));
  await requireCommand('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(shared, 'ssh-key')]);
  for (const host of hosts) host.powerOn();
  for (const host of hosts) await host.until('systemctl is-system-running');
  await publishService(site, 1);
  for (const host of hosts) {
    await host.must(`set -e
      install -D -m 600 /mnt/shared/ssh-key.pub /root/.ssh/authorized_keys
      printf '[Service]\\nEnvironment=NYX_RESTART_WITHIN=1min\\n' | install -D -m 644 /dev/stdin /etc/systemd/system/nyxd.service.d/busy.conf
      echo 'APT::Install-Recommends "false";' >/etc/apt/apt.conf.d/small
      dpkg --install /mnt/shared/apt/web.deb
      systemctl enable --now ssh`);
  }
  // The inventory names differ from the node names on purpose.
  const inventory = `nyx:
  hosts:
${hosts.map((_, index) => `    host${index + 1}: { ansible_host: 192.168.2.${121 + index} }`).join('\n')}
  vars:
    ansible_python_interpreter: /usr/bin/python3
    ansible_ssh_private_key_file: ${shared}/ssh-key
    ansible_ssh_common_args: -F /dev/null -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
    ansible_ssh_args: -o ControlMaster=auto -o ControlPersist=60s
    ansible_pipelining: true
    ansible_user: root
    ansible_ssh_timeout: 60
    nyx_package_file: ${shared}/nyx.deb
    nyx_protection: fence-device
    nyx_secrets: { bmc: ${BMC_USER.password} }
    nyx_configuration: ${JSON.stringify(managedConfiguration(site))}
`;
  writeFileSync(join(shared, 'inventory.yml'), inventory);
}

/** The command prefix for the Ansible of the Debian release in `NYX_TEST_CONTROL`. Without it, this machine's is used. */
async function controlPrefix(): Promise<readonly string[]> {
  const release = process.env.NYX_TEST_CONTROL;
  if (!release) return [];
  const root = await debianRoot(release, 'clients');
  return ['unshare', '--mount', 'sh', '-c', 'mount --bind "$0/usr" /usr && exec "$@"', root];
}

/** Runs a playbook, given by its path or its name in `deploy/ansible`. */
export async function runPlaybook(
  site: HostSite,
  playbook: string,
  ...options: readonly string[]
): Promise<PlayResult> {
  const { shared } = site;
  const environment = [
    'LC_ALL=C.UTF-8',
    `ANSIBLE_HOME=${shared}/ansible`,
    `ANSIBLE_SSH_CONTROL_PATH_DIR=${shared}/ssh`,
    // By default, Ansible polls its workers every millisecond.
    `ANSIBLE_CONFIG=${shared}/ansible.cfg`,
  ];
  writeFileSync(join(shared, 'ansible.cfg'), '[defaults]\ninternal_poll_interval = 0.03\nnocolor = true\n');
  const command = [
    ...(await controlPrefix()),
    'ansible-playbook',
    '-i',
    join(shared, 'inventory.yml'),
    playbook,
    ...options,
  ];
  const child = site.spawnIn(
    CLIENT_NAME,
    ['env', '-C', PLAYBOOKS, ...environment, 'sh', '-c', '"$@" 2>&1', '-', ...command],
    {
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  );
  const [output, [status]] = await Promise.all([child.stdout ? text(child.stdout) : '', once(child, 'exit')]);
  return {
    status,
    output,
    changed: [...output.matchAll(/: ok=\d+ +changed=(\d+)/g)].map(([, count]) => Number(count)),
  };
}
