/**
 * Tests `nyxctl doctor` end to end: cause a problem, check that it is reported, run the printed fix, and check that the
 * finding is gone.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Examination } from '@nyx/contract';
import { FINDING_KINDS } from '@nyx/doctor';
import { beforeAll, describe, expect, it } from 'vitest';
import { waitFor } from '../../../tools/lab/deadline.ts';
import type { CommandResult } from '../../../tools/lab/system-command.ts';
import { WEBHOOK_URL } from '../../../tools/lab/topology.ts';
import { DEADLINE_MS, useCluster, useHosts } from '../support/lab-fixture.ts';
import { skipReasonForPackage, unpackCommand } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { skipReasonForSystemd } from '../systemd-host.ts';

interface Problem {
  readonly kind: string;
  readonly node: string;
  /** The shell command that causes the problem on the node. */
  readonly cause: string;
  /** The standard input for the fix command. */
  readonly typed?: string;
}

const [PRIMARY, SECONDARY] = ['nyx-primary', 'nyx-secondary'];
const SECRET = '/etc/nyx/secrets/mattermost';
const FILTER = 'add table inet filter; add chain inet filter input { type filter hook input priority 0; }';
const dropped = (packets: string): string => `nft '${FILTER}; add rule inet filter input ${packets} drop'`;

/**
 * The problems to cause for `nyxctl doctor` to find, in batches. The problems of one batch can be caused together and
 * still leave one cluster link working.
 */
const IN_THE_LAB: readonly (readonly Problem[])[] = [
  [
    { kind: 'heartbeats-filtered', node: SECONDARY, cause: dropped('udp dport 291') },
    { kind: 'api-unreachable', node: SECONDARY, cause: dropped('tcp dport 2224') },
    { kind: 'name-unknown', node: PRIMARY, cause: `sed -i /${SECONDARY}/d /etc/hosts` },
    { kind: 'name-elsewhere', node: SECONDARY, cause: `sed -i 's/.* ${PRIMARY}/10.9.9.9 ${PRIMARY}/' /etc/hosts` },
    { kind: 'NYX_CONFIG_SECRET_MISSING', node: PRIMARY, cause: `rm ${SECRET}`, typed: WEBHOOK_URL },
    { kind: 'NYX_CONFIG_KEY_FILE_EXPOSED', node: SECONDARY, cause: 'chmod 644 /etc/nyx/cluster.key' },
  ],
  [
    { kind: 'long-packets-lost', node: SECONDARY, cause: 'ip link set dev enx00e04c680102 mtu 1400' },
    { kind: 'secret-differs', node: SECONDARY, cause: `echo another >${SECRET}`, typed: WEBHOOK_URL },
  ],
  [
    { kind: 'interface-down', node: SECONDARY, cause: 'ip link set dev enx00e04c680102 down' },
    { kind: 'NYX_CONFIG_SECRET_EXPOSED', node: PRIMARY, cause: `chmod 644 ${SECRET}` },
    { kind: 'NYX_CONFIG_KEY_FILE_WRITABLE', node: SECONDARY, cause: 'chmod 660 /etc/nyx/cluster.key' },
  ],
];

const WITH_SYSTEMD: readonly Problem[] = [
  { kind: 'nyx-not-enabled', cause: 'systemctl disable nyxd.service' },
  { kind: 'other-manager-enabled', cause: 'systemctl enable pcsd.service' },
  { kind: 'other-manager-runs', cause: 'systemctl start keepalived.service' },
  { kind: 'NYX_CONFIG_STARTED_AT_BOOT', cause: 'systemctl enable squid.service' },
  { kind: 'NYX_CONFIG_PROGRAM_MISSING', cause: 'true' },
].map((problem) => ({ ...problem, node: PRIMARY }));

const ABSENCE: Problem = { kind: 'node-absent', node: SECONDARY, cause: 'systemctl stop nyxd.service' };

type Shell = (node: string, commands: string, input?: string) => Promise<CommandResult>;

/** Causes all the problems, then fixes them with the commands that `nyxctl doctor` prints. */
async function causeAndFix(problems: readonly Problem[], asked: string, shell: Shell): Promise<void> {
  const must = async (node: string, commands: string, input?: string): Promise<void> => {
    const { status, stderr, stdout } = await shell(node, commands, input);
    expect(status, `${commands} on ${node}: ${stderr}${stdout}`).toBe(0);
  };
  const kinds = problems.map(({ kind }) => kind);
  let last: Examination | null = null;
  const examine = async (): Promise<Examination> => {
    last = JSON.parse((await shell(asked, 'nyxctl doctor --json')).stdout) as Examination;
    return last;
  };
  const seen = (): string => JSON.stringify(last, null, 1);
  for (const { node, cause } of problems) await must(node, cause);
  const { findings } = await waitFor(
    `the doctor finds ${kinds.join(', ')}`,
    DEADLINE_MS,
    async () => {
      const examination = await examine();
      return kinds.every((kind) => examination.findings.some((finding) => finding.kind === kind)) && examination;
    },
    seen,
  );
  for (const { kind, typed } of problems) {
    const commands = findings.filter((finding) => finding.kind === kind).flatMap((finding) => finding.commands);
    expect(commands, kind).not.toEqual([]);
    // The shell's stdin is a socket, and `/dev/stdin` cannot be opened on a socket. So pass the input through a pipe.
    const piped = typed === undefined ? '' : 'cat | ';
    for (const { node, command } of commands) await must(node, `${piped}${command}`, typed);
  }
  await waitFor(
    `the doctor finds none of ${kinds.join(', ')}`,
    DEADLINE_MS,
    async () => !(await examine()).findings.some(({ kind }) => kinds.includes(kind)),
    seen,
  );
}

it('covers every kind of finding whose fix is documented as tested', () => {
  const said = Object.entries(FINDING_KINDS).flatMap(([kind, { commands }]) => (commands === 'tried' ? [kind] : []));
  const typed = [...IN_THE_LAB.flat(), ...WITH_SYSTEMD, ABSENCE]
    .map(({ kind }) => kind)
    .filter((kind) => kind in FINDING_KINDS);
  expect(typed.toSorted()).toEqual(said.toSorted());
});

describe.skipIf(!canMakeNodes)('nyxctl doctor on a cluster', () => {
  const cluster = useCluster({ isWatched: false });
  const shell: Shell = (node, commands, input) => cluster().lab.exec(node, ['sh', '-c', commands], input);

  it('reports only hints on a healthy cluster', async () => {
    let said = '';
    await waitFor(
      'an examination of both nodes without a fault or a warning',
      DEADLINE_MS,
      async () => {
        const { status, stdout } = await shell(SECONDARY, 'nyxctl doctor --json');
        said = stdout;
        return status === 0 && (JSON.parse(stdout) as Examination).nodes.length === 2;
      },
      () => said,
    );
  });

  it.each(IN_THE_LAB)('prints working fixes for $kind and the problems grouped with it', (...problems) =>
    causeAndFix(problems, PRIMARY, shell),
  );

  it('reports which fence device fails from which node', async () => {
    await cluster().lab.request({ command: 'fencing', works: false });
    const { status, stdout } = await shell(PRIMARY, 'nyxctl doctor --json');
    const failing = (JSON.parse(stdout) as Examination).findings.filter(({ kind }) => kind === 'fencing-fails');
    expect(failing.map(({ nodes }) => nodes)).toEqual([[PRIMARY], [SECONDARY]]);
    expect(status).toBe(1);
    await cluster().lab.request({ command: 'fencing', works: true });
  });

  it("shows a failed fence device test in every node's status until the doctor finds it working", async () => {
    const { lab } = cluster();
    const device = `power-${SECONDARY}`;
    await lab.request({ command: 'fencing', works: false });
    // A periodic check of the fence device may fail in the meantime and overwrite the warning, so repeat the manual
    // device test until its own error is shown.
    await waitFor('a warning with the error of the test', DEADLINE_MS, async () => {
      expect((await lab.api(PRIMARY).testDevice(device)).works).toBe(false);
      const { verdict } = await lab.api(SECONDARY).status();
      return verdict.problems.some(({ cause }) => cause?.includes(`could not get the power status of ${SECONDARY}`));
    });
    await lab.request({ command: 'fencing', works: true });
    await waitFor('no warning of the device', DEADLINE_MS, async () => {
      await lab.api(PRIMARY).examine();
      const { verdict } = await lab.api(SECONDARY).status();
      return !verdict.problems.some(({ summary }) => summary.includes(device));
    });
  });

  it('reports that a powered-off node was not checked', async () => {
    await cluster().lab.kill(SECONDARY);
    const { stdout } = await shell(PRIMARY, 'nyxctl doctor --json');
    expect(JSON.parse(stdout)).toMatchObject({
      nodes: [PRIMARY],
      findings: expect.arrayContaining([expect.objectContaining({ kind: 'node-absent', nodes: [SECONDARY] })]),
    });
  });
});

const reason = skipReasonForSystemd() ?? skipReasonForPackage();
if (reason !== null) process.stderr.write(`the tests of the doctor with systemd are skipped: ${reason}\n`);

const ALONE = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.77.1.1] }
fencing: unfenced
resources:
  cache: { agent: ocf:heartbeat:Squid }
`;
const TOGETHER = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing: unfenced
`;
const SERVICE = '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n';

/** Creates a local apt repository with a dummy package, because the hosts have no internet access. */
const PACKAGES = `mkdir -p /srv/packages/squid/DEBIAN /srv/packages/squid/usr/sbin
cd /srv/packages
ln -s /bin/true squid/usr/sbin/squid
printf 'Package: squid\\nVersion: 1\\nArchitecture: all\\nMaintainer: nobody\\nDescription: a proxy\\n' >squid/DEBIAN/control
dpkg-deb --build squid squid.deb
{ dpkg-deb --field squid.deb
  printf 'Filename: ./squid.deb\\nSize: %s\\n' "$(stat -c %s squid.deb)"
  printf 'SHA256: %s\\n' "$(sha256sum squid.deb | cut -d ' ' -f 1)"
} >Packages
rm -rf /etc/apt/sources.list /etc/apt/sources.list.d
echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list
apt-get update`;

describe.skipIf(!canMakeNodes || reason !== null)('nyxctl doctor on hosts with systemd', () => {
  const site = useHosts();
  const shell: Shell = (node, commands) => {
    const host = site().hosts.find(({ name }) => name === node);
    return host ? host.run(commands) : Promise.reject(new Error(`there is no host ${node}`));
  };

  beforeAll(async () => {
    const { first, second, hosts, shared } = site();
    writeFileSync(join(shared, 'alone.yaml'), ALONE);
    writeFileSync(join(shared, 'together.yaml'), TOGETHER);
    writeFileSync(join(shared, 'any.service'), SERVICE);
    for (const host of hosts) host.powerOn();
    await Promise.all(hosts.map((host) => host.until('systemctl is-system-running')));
    for (const host of [first, second]) {
      await host.must(`${unpackCommand()}
        mkdir -p /etc/nyx
        systemctl daemon-reload
        systemctl enable nyxd.service`);
    }
  });

  it('prints working fixes for host problems before nyxd has started', async () => {
    await site().first.must(`cp /mnt/shared/alone.yaml /etc/nyx/nyx.yaml
      nyxctl key generate
      for unit in squid pcsd keepalived; do cp /mnt/shared/any.service /etc/systemd/system/$unit.service; done
      systemctl daemon-reload
      ${PACKAGES}`);
    await causeAndFix(WITH_SYSTEMD, PRIMARY, shell);
  });

  it('prints a working fix for a node that is not in the cluster', async () => {
    const { first, second } = site();
    await first.must('cp /mnt/shared/together.yaml /etc/nyx/nyx.yaml && cp -p /etc/nyx/cluster.key /mnt/shared');
    await second.must('cp /mnt/shared/together.yaml /etc/nyx/nyx.yaml && cp -p /mnt/shared/cluster.key /etc/nyx');
    for (const host of [first, second]) await host.must('systemctl start nyxd.service');
    await first.until("nyxctl doctor --json | grep -q 'are connected on links 0 and 1'");
    await causeAndFix([ABSENCE], PRIMARY, shell);
  });
});
