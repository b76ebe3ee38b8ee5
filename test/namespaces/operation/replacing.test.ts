/**
 * Runs "Replace a node" of `docs/guides/nodes.md` without and with a witness, and restores a cluster that has a witness.
 * Each old host boots again with its files and its links.
 */
import type { StatusView } from '@nyx/contract';
import { beforeAll, describe, expect, it } from 'vitest';
import { Share } from '../../documentation/shares.ts';
import { BMC_USER } from '../host-site.ts';
import { installUnconfigured, skipReasonForHosts, untilStatus } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { unpackCommand } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const pages = new Share('replacing');

const NODE = 'nyx-secondary';
const WEB_PROCESS = 'systemctl show --value --property=MainPID web.service';
const KEY = 'cat /etc/nyx/cluster.key';
const ERASE = 'systemctl disable --now nyxd; rm -r /etc/nyx /var/lib/nyx';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of replacing a host are skipped: ${reason}\n`);

const isWhole = ({ nodes, settled, witness }: StatusView): boolean =>
  settled && nodes.every(({ state }) => state === 'online') && (witness?.state ?? 'ready') === 'ready';

/** Boots a replaced host, and waits until it reports that it cannot continue. */
async function expectPassive(old: SystemdHost, report: RegExp): Promise<void> {
  old.powerOn();
  await untilStatus(old, `the report ${report}`, ({ verdict }) =>
    verdict.problems.some(({ summary, cause, details }) =>
      new RegExp(report, 'i').test(`${summary} ${cause} ${details}`),
    ),
  );
  expect(await old.must(WEB_PROCESS)).toBe('0');
}

describe.skipIf(!canMakeNodes || reason !== null)('replacing a host', () => {
  const site = useHosts(4);
  const host = (id: number): SystemdHost => site().hosts[id - 1] as SystemdHost;
  const invite = (): string => pages.take('nyxctl invitation create --replace beta', { beta: NODE });

  /** Replaces the host `from` by the host `to`, which has another name and other addresses. */
  async function replace(from: number, to: number): Promise<void> {
    const staying = host(1);
    const [web, key] = [await staying.must(WEB_PROCESS), await staying.must(KEY)];
    const expected = (await staying.must('nyxctl config show | tail -n +2')).replaceAll(
      new RegExp(`(?<=\\d+\\.\\d+\\.\\d+\\.)${from}\\b`, 'g'),
      String(to),
    );
    await host(from).powerOff();
    await staying.until(`nyxctl recover --confirm=${NODE} || nyxctl status --json | grep -q '"state": "fenced"'`);
    await staying.until(pages.take('nyxctl fence-device set power-beta ip=10.0.9.3', { beta: NODE, '9.3': `9.${to}` }));
    const invitation = await staying.until(`${invite()} 2>/dev/null`);
    expect(await host(to).must(`echo ${invitation} | nyxctl join 10.77.1.1`)).toContain('The cluster key was rotated');
    await untilStatus(staying, 'both nodes online', isWhole);
    expect(await staying.must('nyxctl config show | tail -n +2')).toBe(expected);
    expect(await staying.must(KEY)).toBe(await host(to).must(KEY));
    expect(await staying.must(KEY)).not.toContain(key.split('\n')[1]);
    expect(await staying.must(WEB_PROCESS)).toBe(web);
  }

  beforeAll(async () => {
    const { first, second } = site();
    await installUnconfigured(site());
    await first.must('nyxctl setup web --protection fence-device --link 10.77.1.1 --link 10.0.1.1');
    await second.must(`echo ${await first.must('nyxctl invitation create 2>/dev/null')} | nyxctl join 10.77.1.1`);
    for (const [index, { name }] of [first, second].entries()) {
      const bmc = `ip=10.0.9.${index + 1} username=${BMC_USER.user} password=${BMC_USER.password} lanplus=1 cipher=3`;
      await first.must(`nyxctl fence-device add power-${name} fence_ipmilan targets=[${name}] ${bmc} action=off --yes`);
    }
    await first.must(`nyxctl node set ${NODE} attributes.rack=b && nyxctl resource add web systemd:web
      nyxctl constraint add locate web avoid ${NODE} score must`);
    await first.until('systemctl is-active web.service');
  });

  it('is refused while the old host is a member', async () => {
    expect(await host(1).run(invite())).toMatchObject({ status: 4, stderr: expect.stringContaining('still a member') });
  });

  it('changes only the addresses of the node, and locks the old host out', async () => {
    await replace(2, 3);
    await expectPassive(host(2), /nyx-primary/);
    const again = await host(3).must(
      `${pages.take('nyxctl invitation create --replace NODE', { NODE: 'other' })} 2>&1; true`,
    );
    expect(again).toContain('cannot replace other');
    expect(JSON.parse(await host(3).must('nyxctl join 10.77.1.1 --json'))).toMatchObject({ changed: false });
    await host(2).must(ERASE);
  });

  it('keeps the witness, at which the old host cannot win', async () => {
    await host(4).must(`${unpackCommand('nyx-witness')} && systemctl enable --now nyx-witness`);
    await host(4).until('curl --silent --insecure https://192.168.2.124:2225');
    const { token, fingerprint } = JSON.parse(await host(4).must('nyx-witness token web --json'));
    const options = `--store-fingerprint ${fingerprint} --no-watchdog --request-timeout 8s`;
    await host(1).must(`echo '${token}' | nyxctl witness add https://192.168.2.124:2225 ${options}`);
    await replace(3, 2);
    await expectPassive(host(3), /replaced/);
    await untilStatus(host(1), 'both nodes online', isWhole);
  });

  it('takes over the record when the whole cluster is restored', async () => {
    const nodes = [host(1), host(2)];
    const before = await untilStatus(host(1), 'a ready witness', isWhole);
    await host(1).must('nyxctl backup /mnt/shared/web.nyx-backup');
    for (const each of nodes) await each.must(ERASE);
    await Promise.all(nodes.map((each) => each.must('nyxctl restore /mnt/shared/web.nyx-backup')));
    const { witness } = await untilStatus(host(1), 'a ready witness', isWhole);
    expect(witness?.identity).toBe(before.witness?.identity);
    expect(witness?.generation).toBeGreaterThan(before.witness?.generation ?? Number.POSITIVE_INFINITY);
    expect(pages.left).toEqual([]);
  });
});
