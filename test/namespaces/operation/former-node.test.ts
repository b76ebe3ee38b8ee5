/** The last running node of a two-node cluster is removed while it is off, and later boots with its old files. */
import { beforeAll, describe, expect, it } from 'vitest';
import { BMC_USER } from '../host-site.ts';
import { installUnconfigured, skipReasonForHosts } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const SERVES = 'systemctl is-active web.service';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of a former node are skipped: ${reason}\n`);

/** Boots a host and returns its status once it either runs the service or reports that it is waiting. */
async function bootBesideOther(host: SystemdHost): Promise<string> {
  host.powerOn();
  await host.until(`${SERVES} || nyxctl status --json | grep -qE 'has (its own )?quorum'`);
  return (await host.run('nyxctl status --json')).stdout;
}

describe.skipIf(!canMakeNodes || reason !== null)('a removed node that believes it was the last one running', () => {
  const site = useHosts();

  beforeAll(async () => {
    const { hosts, first: former, second: staying } = site();
    await installUnconfigured(site());
    await former.must('nyxctl setup web --protection none && nyxctl resource add web systemd:web --yes');
    await staying.must(`echo ${await former.must('nyxctl invitation create 2>/dev/null')} | nyxctl join 10.77.1.1`);
    await former.until(`test "$(nyxctl status --json | grep -c '"state": "online"')" = 2`);
    for (const [index, { name }] of hosts.entries()) {
      const bmc = `ip=10.0.9.${index + 1} username=${BMC_USER.user} password=${BMC_USER.password} lanplus=1 cipher=3`;
      await former.must(`nyxctl fence-device add power-${name} fence_ipmilan targets=[${name}] ${bmc} --yes`);
    }
    await staying.must('systemctl stop nyxd');
    await former.until(`nyxctl status --json | grep -q '"state": "left"'`);
    // Make a configuration change to force the cluster state to disk. The saved state also records that this node was
    // the last one running.
    await former.must('nyxctl resource set web stickiness=200 --yes');
    await former.powerOff();
    await staying.must('systemctl start nyxd');
    await staying.until(`nyxctl recover --confirm=${former.name}`);
    await staying.until(SERVES);
    await staying.must(`nyxctl node remove ${former.name} --yes`);
    await staying.until(`! grep -q '${former.name}: {' /etc/nyx/nyx.yaml`);
  });

  it('prevents the cluster from starting the service until the removed node is stopped', async () => {
    const { first: former, second: staying } = site();
    await staying.powerOff();
    former.powerOn();
    await former.until(SERVES);
    const status = await bootBesideOther(staying);
    expect((await staying.run(SERVES)).stdout.trim(), status).toBe('inactive');
    expect(status).toContain('NYX_CLUSTER_FORMER_NODE');
    await former.must('systemctl stop nyxd');
    expect((await former.run(SERVES)).stdout.trim()).toBe('inactive');
    await staying.until(SERVES);
  });

  it('starts nothing when it boots while the cluster is running, and reports why', async () => {
    const { first: former, second: staying } = site();
    await former.powerOff();
    const status = await bootBesideOther(former);
    expect(status).toContain(`${staying.name} has quorum, and its node list does not include ${former.name}`);
    expect((await former.run(SERVES)).stdout.trim()).toBe('inactive');
    await staying.must(SERVES);
  });
});
