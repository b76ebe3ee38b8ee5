/**
 * Makes the nodes of a lab hypervisors of one guest, with the real `libvirtd` and `sshd`, and reads from QEMU's own trace when that guest ran where.
 * The guest has no disk. Its memory is filled with noise, so that it takes as long to send as the bandwidth says.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { runOn } from '../namespaces/recipes.ts';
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

/** What a node runs at each boot in place of `nyxd` alone: the lab's init knows one service. */
export const SERVICE = `sh -c 'test ! -e /etc/hypervisor || test -e /run/sshd || sh /etc/hypervisor; exec nyxd'`;

const BOOT = 'mkdir -p /run/sshd /var/log/libvirt && /usr/sbin/sshd && libvirtd --daemon';

/** The home of root is this machine's, so the keys lie in /etc. */
const SSH = {
  client: 'IdentityFile /etc/ssh/lab\nStrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel ERROR',
  server: 'AuthorizedKeysFile /etc/ssh/lab.pub\nUsePAM no',
};

export async function beginHypervisors(session: ClusterSession): Promise<void> {
  const [first = ''] = session.nodes;
  const key = await runOn(session, first, `ssh-keygen -q -t ed25519 -N '' -f /tmp/key && cat /tmp/key`);
  const write = (path: string, text: string): string => `install -D -m 600 /dev/stdin ${path} <<'END'\n${text}\nEND`;
  for (const node of session.nodes) {
    const commands = [
      // Its /etc is a copy of this machine's, whose own guests must not start a second time.
      'rm -rf /etc/libvirt',
      write('/etc/libvirt/qemu.conf', DRIVER_SETTINGS),
      // All nodes have the firmware of one machine, and libvirt sends no guest to where it is.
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

/** A time in which the processor of the guest ran on a node. */
export interface Run {
  readonly node: string;
  readonly fromMs: number;
  /** Infinite while it goes on. */
  readonly untilMs: number;
  /** Whether the guest began with it, and did not come from elsewhere. */
  readonly isBoot: boolean;
}

const STATE_CHANGE = /@([\d.]+):runstate_set current_run_state \d+ \((\S+)\) new_state \d+ \((\S+)\)/g;

/** All runs on a node, oldest first. A loss of power leaves no trace, so `powerCutsMs` tells of those. All nodes have one clock. */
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
