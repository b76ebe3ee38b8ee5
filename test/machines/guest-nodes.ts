/**
 * Turns the lab nodes into hypervisors for one guest, with the real `libvirtd` and `sshd`, and reads from QEMU's trace
 * when and where the guest ran. The guest has no disk. Its memory is filled with random data, so that the bandwidth
 * limit determines how long a migration takes.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { runOn } from '../namespaces/support/recipes.ts';
import { DRIVER_SETTINGS } from './libvirt-host.ts';

export const GUEST = 'mail';
const NOISE_MIB = 88;

const DESCRIPTION = `<domain type="qemu" xmlns:qemu="http://libvirt.org/schemas/domain/qemu/1.0">
  <name>${GUEST}</name>
  <uuid>6f1c1c0e-52b1-4b53-9d0a-3f6d1e0c7a11</uuid>
  <memory unit="MiB">128</memory>
  <os><type arch="x86_64">hvm</type></os>
  <devices><emulator>/usr/bin/qemu-system-x86_64</emulator></devices>
  <qemu:commandline>
    <qemu:arg value="-device"/><qemu:arg value="loader,file=/srv/noise,addr=0x1000000,force-raw=on"/>
    <qemu:arg value="-trace"/><qemu:arg value="runstate_set"/>
  </qemu:commandline>
</domain>`;

/**
 * The command that each node runs at boot. It starts the hypervisor before `nyxd`, because the lab's init supports only
 * one service.
 */
export const SERVICE = `sh -c 'test ! -e /etc/hypervisor || test -e /run/sshd || sh /etc/hypervisor; exec nyxd'`;

const BOOT = 'mkdir -p /run/sshd /var/log/libvirt && /usr/sbin/sshd && libvirtd --daemon';

/** The SSH keys are kept in /etc, because the test nodes share root's home directory with the host. */
const SSH = {
  client: 'IdentityFile /etc/ssh/lab\nStrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel ERROR',
  server: 'AuthorizedKeysFile /etc/ssh/lab.pub\nUsePAM no',
};

export async function startHypervisors(session: ClusterSession): Promise<void> {
  const [first = ''] = session.nodes;
  const key = await runOn(session, first, `ssh-keygen -q -t ed25519 -N '' -f /tmp/key && cat /tmp/key`);
  const write = (path: string, text: string): string => `install -D -m 600 /dev/stdin ${path} <<'END'\n${text}\nEND`;
  for (const node of session.nodes) {
    const commands = [
      // The node's /etc is a copy of the host's. Remove the libvirt configuration so that the host's own guests do not
      // start here too.
      'rm -rf /etc/libvirt',
      write('/etc/libvirt/qemu.conf', DRIVER_SETTINGS),
      // All nodes see the host's firmware UUID, and libvirt refuses to migrate between hosts with the same UUID.
      write('/etc/libvirt/libvirtd.conf', `host_uuid = "${crypto.randomUUID()}"`),
      write(`/etc/guests/${GUEST}.xml`, DESCRIPTION),
      write('/etc/ssh/lab', key),
      write('/etc/ssh/ssh_config', SSH.client),
      write('/etc/ssh/sshd_config', SSH.server),
      write('/etc/hypervisor', BOOT),
      'ssh-keygen -y -f /etc/ssh/lab >/etc/ssh/lab.pub && ssh-keygen -A',
      `head -c ${NOISE_MIB}M /dev/urandom >/srv/noise`,
      'getent passwd libvirt-qemu || useradd --system --user-group libvirt-qemu',
      'sh /etc/hypervisor </dev/null >/dev/null 2>&1',
      'virsh capabilities',
    ];
    await runOn(session, node, commands.join('\n'));
  }
}

/** An interval during which the guest's CPU ran on a node. */
export interface Run {
  readonly node: string;
  readonly fromMs: number;
  /** `Infinity` if the guest is still running. */
  readonly untilMs: number;
  /** True if the interval began with a boot of the guest rather than a migration or resume. */
  readonly isBoot: boolean;
}

const STATE_CHANGE = /@([\d.]+):runstate_set current_run_state \d+ \((\S+)\) new_state \d+ \((\S+)\)/g;

/**
 * Returns the intervals in which the guest ran on `node`, oldest first. A power cut does not appear in the trace, so
 * the caller passes those times in `powerCutsMs`. All nodes share one clock.
 */
export function runsOn({ lab }: ClusterSession, node: string, powerCutsMs: readonly number[]): readonly Run[] {
  const log = join(lab.directory.diskOf(node), 'var/log/libvirt/qemu', `${GUEST}.log`);
  const changes = [...(existsSync(log) ? readFileSync(log, 'utf8') : '').matchAll(STATE_CHANGE)].map(
    ([, seconds, before, after]) => ({ atMs: Number(seconds) * 1000, before, after }),
  );
  const ends = [...changes.filter(({ before }) => before === 'running').map(({ atMs }) => atMs), ...powerCutsMs];
  return changes
    .filter(({ after }) => after === 'running')
    .map(({ atMs, before }) => ({
      node,
      fromMs: atMs,
      untilMs: Math.min(...ends.filter((endMs) => endMs > atMs)),
      isBoot: before === 'prelaunch',
    }));
}
