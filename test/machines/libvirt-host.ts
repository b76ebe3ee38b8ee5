/**
 * Turns one test host into the hypervisor of the others, with the real `sshd` and `libvirtd`. Each guest is a diskless
 * QEMU process that represents a host. The host has power while its guest runs, and loses power before libvirt reports
 * the guest as off.
 */
import type { SystemdHost } from '../namespaces/systemd-host.ts';

/**
 * QEMU driver settings for a host that runs in namespaces and so has no devices or cgroup controllers to give to a
 * guest.
 */
export const DRIVER_SETTINGS = `user = "root"
group = "root"
security_driver = "none"
stdio_handler = "file"
cgroup_controllers = []
namespaces = []
remember_owner = 0`;

/**
 * A libvirt hook that switches a host's power with its guest. libvirt waits for the hook and passes it the domain XML,
 * whose title is the host name.
 */
const POWER_HOOK = `#!/bin/sh
host=$(sed -n 's|.*<title>\\(.*\\)</title>.*|\\1|p')
case $2 in
started) action=on ;;
stopped) action=off ;;
*) exit 0 ;;
esac
exec curl --silent --fail --unix-socket /mnt/shared/power "http://power/machines/$host/$action"`;

const description = (guest: string, host: SystemdHost): string => `<domain type="qemu">
  <name>${guest}</name>
  <title>${host.name}</title>
  <memory unit="MiB">8</memory>
  <os><type arch="x86_64">hvm</type></os>
</domain>`;

/**
 * Boots the hypervisor and defines its guests without starting them. `guests` maps each host to its libvirt domain
 * name.
 */
export async function startHypervisor(
  hypervisor: SystemdHost,
  guests: ReadonlyMap<SystemdHost, string>,
): Promise<void> {
  const write = (path: string, mode: string, text: string): Promise<string> =>
    hypervisor.must(`install -D -m ${mode} /dev/stdin ${path} <<'END'\n${text}\nEND`);
  hypervisor.powerOn();
  await hypervisor.until('systemctl is-system-running');
  // The hypervisor's disk is a copy of this machine's. Remove the libvirt state so that this machine's own guests do
  // not start there too.
  await hypervisor.must('rm -rf /etc/libvirt /var/lib/libvirt');
  await write('/etc/libvirt/qemu.conf', '644', DRIVER_SETTINGS);
  await write('/etc/libvirt/hooks/qemu', '755', POWER_HOOK);
  await hypervisor.must('getent passwd libvirt-qemu || useradd --system --user-group libvirt-qemu');
  await hypervisor.must('systemd-run --unit hypervisor --service-type notify libvirtd && systemctl start ssh');
  for (const [host, guest] of guests) {
    await write('/run/guest.xml', '644', description(guest, host));
    await hypervisor.must('virsh define /run/guest.xml');
  }
}
