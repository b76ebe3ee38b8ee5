/** Runs the role and the playbooks of `deploy/ansible` against two Debian 13 hosts. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { beforeAll, describe, expect, it } from 'vitest';
import { findProgram } from '../../../tools/lab/packages.ts';
import { runCommand } from '../../../tools/lab/system-command.ts';
import { BMC_USER } from '../host-site.ts';
import {
  managedConfiguration,
  PLAYBOOKS,
  type PlayResult,
  prepareForAnsible,
  publishService,
  runPlaybook,
  tinyPackage,
} from '../support/ansible-control.ts';
import { skipReasonForHosts, untilStatus } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';

const missing = ['ansible-playbook', 'ansible-lint', 'ssh'].find((program) => findProgram(program) === null);
const reason = skipReasonForHosts() ?? (missing ? `${missing} is not installed` : null);
if (reason !== null) process.stderr.write(`the tests of Ansible are skipped: ${reason}\n`);

/** These tests take minutes, so only `pnpm e2e ansible` runs them. */
const extended = it.runIf(process.env.NYX_TEST_ANSIBLE === 'all');

const BOOT_ID = 'cat /proc/sys/kernel/random/boot_id';
const SERVICE_PROCESS = 'systemctl show --value --property=InvocationID web';
const versionOf = (name: string): string => `dpkg-query --show ${name} | cut -f 2`;

describe.skipIf(!canMakeNodes || reason !== null)('Ansible', () => {
  const site = useHosts(2, { release: 'trixie' });
  const onAll = (commands: string): Promise<string[]> => Promise.all(site().hosts.map((host) => host.must(commands)));
  const untilRedundant = () =>
    untilStatus(site().first, 'redundancy', ({ takeoverGaps, settled }) => settled && takeoverGaps?.length === 0);

  async function play(playbook: string, ...options: readonly string[]): Promise<PlayResult> {
    const result = await runPlaybook(site(), playbook, ...options);
    expect(result.status, result.output.slice(-6000)).toBe(0);
    return result;
  }

  async function expectStop(message: RegExp, playbook: string, ...options: readonly string[]): Promise<void> {
    const { status, output } = await runPlaybook(site(), playbook, ...options);
    expect(output).toMatch(message);
    expect(status).not.toBe(0);
  }

  beforeAll(() => prepareForAnsible(site()), BUILD_DEADLINE_MS);

  it('passes ansible-lint', async () => {
    const lint = 'ansible-lint --offline --strict --profile production *.yml roles/nyx';
    const { status, stdout, stderr } = await runCommand('sh', [
      '-c',
      `cp -r "$0" "$1" && cd "$1" && HOME=$1 LC_ALL=C.UTF-8 ${lint}`,
      PLAYBOOKS,
      join(site().shared, 'lint'),
    ]);
    expect(status, stdout + stderr).toBe(0);
  });

  extended('changes nothing on fresh hosts in check mode', async () => {
    expect((await play('cluster.yml', '--check')).output).toContain('would join through host1');
    await onAll('test ! -e /etc/nyx && test ! -e /usr/sbin/nyxctl');
  });

  it('builds a redundant cluster with its timing in effect, without logging a secret', async () => {
    const { output } = await play('cluster.yml', '-vvv', '--diff');
    await untilRedundant();
    for (const ring of await onAll('nyxctl ring --json')) expect(JSON.parse(ring).timing.mergeIntervalMs).toBe(900);
    expect(output).not.toContain('not yet in effect');
    for (const log of [output, ...(await onAll('journalctl'))])
      expect(log).not.toMatch(new RegExp(`${BMC_USER.password}|nyxi_`));
    expect
      .soft(await site().first.run(`diff -r ${PLAYBOOKS} /usr/share/doc/nyx-cluster/examples/ansible`))
      .toMatchObject({ status: 0 });
    // From here on, the tests decide which updates exist.
    await onAll(
      `rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] file:/mnt/shared/apt ./' >/etc/apt/sources.list`,
    );
  });

  it('shows the plan without secrets in check mode, and changes nothing in a second run, not even a new witness', async () => {
    const { first } = site();
    const witness =
      'witness: { backend: etcd, url: "https://192.168.2.9:2379", disarmed: true }\nwatchdog: { self-fencing: true, timeout: 21s }';
    await first.must(`{ nyxctl config show; echo '${witness}'; } | nyxctl config apply -`);
    const configuration = await first.must('nyxctl config show');
    const withPassword = managedConfiguration(site()).replace('{ secret: bmc }', 'opensesame');
    const edited = JSON.stringify(`${withPassword}defaults: { stickiness: 7 }`);
    const { changed, output } = await play('cluster.yml', '--check', '-e', `{"nyx_configuration": ${edited}}`);
    expect(changed).toEqual([1, 0]);
    expect(output).toMatch(/password: REDACTED.*"\+defaults: { stickiness: 7 }".*interrupt/s);
    expect(output).not.toMatch(/opensesame|"-witness|"-watchdog/);
    expect((await play('cluster.yml')).changed).toEqual([0, 0]);
    expect(await first.must('nyxctl config show')).toBe(configuration);
    await first.must('nyxctl witness remove');
    await untilRedundant();
  });

  extended('reports the restart that a changed timing needs', async () => {
    const edited = JSON.stringify(managedConfiguration(site()).replace('900ms', '800ms'));
    const { output } = await play('cluster.yml', '-e', `{"nyx_configuration": ${edited}}`);
    for (const { name } of site().hosts)
      expect(output).toMatch(new RegExp(`timing is not yet in effect on ${name}.*systemctl restart nyxd`));
    await site().first.must('nyxctl config show | sed s/800ms/900ms/ | nyxctl config apply -');
  });

  extended('upgrades no further node after an upgrade has failed', async () => {
    const preinst = `printf '#!/bin/sh\\nhostname >>/mnt/shared/attempts; exit 1' | install /dev/stdin DEBIAN/preinst`;
    await site().first.must(tinyPackage('nyx-cluster', 99, preinst));
    await expectStop(
      /upgrade of host\d has not finished/,
      'cluster.yml',
      '-e',
      `nyx_package_file=${site().shared}/apt/nyx-cluster.deb`,
    );
    expect(await site().first.must('wc -l </mnt/shared/attempts')).toBe('1');
  });

  extended('upgrades all nodes without restarting the service', async () => {
    const before = await onAll(SERVICE_PROCESS);
    await site().first.must(`dpkg-deb --raw-extract /mnt/shared/nyx.deb /tmp/nyx &&
      sed -i 's/^Version: .*/&+next/' /tmp/nyx/DEBIAN/control && dpkg-deb -Zzstd -z1 --build /tmp/nyx /mnt/shared/nyx.deb && rm -r /tmp/nyx`);
    await play('cluster.yml');
    for (const version of await onAll(versionOf('nyx-cluster'))) expect(version).toMatch(/\+next$/);
    expect(await onAll(SERVICE_PROCESS)).toEqual(before);
  });

  it('patches and reboots every node once', async () => {
    const before = await onAll(BOOT_ID);
    await publishService(site(), 2);
    await play('patch.yml');
    expect(await onAll(versionOf('web'))).toEqual(['2', '2']);
    expect(new Set([...before, ...(await onAll(BOOT_ID))]).size).toBe(4);
    await untilRedundant();
    expect((await play('patch.yml')).changed).toEqual([0, 0]);
  });

  // These hosts share the machine's kernel and cannot run DRBD.
  it('does not count a cluster as redundant while DRBD resynchronizes', async () => {
    const replica = {
      resource: 'data',
      node: 'beta',
      donePercent: null,
      differingKib: 0,
      peerDisk: null,
      outdated: false,
      frozen: false,
      paused: false,
      verifying: false,
    };
    const status: StatusView = {
      ...(await untilRedundant()),
      replicas: [
        { ...replica, disk: 'UpToDate', connection: 'Connected' },
        { ...replica, disk: 'Inconsistent', connection: 'SyncTarget' },
      ],
    };
    const { shared } = site();
    writeFileSync(join(shared, 'status.json'), JSON.stringify(status));
    writeFileSync(
      join(shared, 'obstacles.yml'),
      `- hosts: host1
  gather_facts: false
  vars: { nyx_goal: redundancy, nyx_status: { rc: 0, stdout: "{{ lookup('file', 'status.json') | string }}" } }
  tasks: [debug: { msg: "{{ lookup('template', '${PLAYBOOKS}/roles/nyx/templates/obstacles.j2') | trim }}" }]`,
    );
    expect((await play(join(shared, 'obstacles.yml'))).output).toContain(
      '"The replica of data on beta is Inconsistent and SyncTarget."',
    );
  });

  it("keeps an operator's standby, and does not reboot the only node that can run the service", async () => {
    const { first, second } = site();
    await first.must(`nyxctl standby ${first.name}`);
    const before = await onAll(`touch /run/reboot-required; ${BOOT_ID}`);
    await play('patch.yml', '--limit', 'host1');
    await expectStop(
      /web cannot fail over from nyx-secondary.*standby/,
      'patch.yml',
      '--limit',
      'host2',
      '-e',
      'nyx_wait_seconds=3',
    );
    expect(await first.must(BOOT_ID)).not.toBe(before[0]);
    expect(await second.must(BOOT_ID)).toBe(before[1]);
    await first.must(`nyxctl unstandby ${first.name}`);
  });

  it('stops patching when an update leaves the first node unable to run the service', async () => {
    const { first, second } = site();
    await untilRedundant();
    const before = await second.must(`${BOOT_ID}; ${SERVICE_PROCESS}`);
    await publishService(site(), 3, ': the unit is missing');
    await expectStop(/host1.*Timed out waiting for redundancy/, 'patch.yml', '-e', 'nyx_wait_seconds=30');
    expect(await onAll(versionOf('web'))).toEqual(['3', '2']);
    expect(await second.must(`${BOOT_ID}; ${SERVICE_PROCESS}`)).toBe(before);
    await publishService(site(), 4);
    await first.must('dpkg --install /mnt/shared/apt/web.deb && systemctl daemon-reload');
  });

  it('creates no second cluster on a reinstalled first host', async () => {
    await site().first.must('systemctl stop nyxd; rm -r /etc/nyx /var/lib/nyx');
    await expectStop(/may already exist on host2/, 'cluster.yml', '--limit', 'host1');
  });

  extended('accepts a reinstalled host once an operator has replaced the old node', async () => {
    const { first, second } = site();
    const closedPort = `{"ansible_port": "{{ 22 if inventory_hostname == 'host1' else 1 }}"}`;
    await expectStop(/may already exist on host2/, 'cluster.yml', '-e', closedPort);
    await expectStop(/NYX_CLUSTER_NODE_EXISTS/, 'cluster.yml');
    await first.must('test ! -e /etc/nyx/nyx.yaml');
    const invitation = await second.must(`nyxctl invitation create --replace ${first.name} 2>/dev/null`);
    await first.must(`echo ${invitation} | nyxctl join 10.77.1.2`);
    await play('cluster.yml');
    expect((await untilRedundant()).fencing.devices).toHaveLength(2);
  });
});
