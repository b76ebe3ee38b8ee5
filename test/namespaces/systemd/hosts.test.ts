/**
 * Tests restarts, reboots and shutdowns on two installed hosts with systemd, `fence_ipmilan` and simulated
 * BMCs. Each test begins when both nodes are online.
 */

import { beforeAll, describe, expect, it } from 'vitest';
import type { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import {
  installOnHosts,
  skipReasonForHosts,
  statusOn,
  untilBothOnline,
  untilRunsAlone,
  untilServed,
  untilStatus,
  watchAddresses,
  webServer,
} from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS, currentPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of two installed hosts are skipped: ${reason}\n`);

const property = (host: SystemdHost, name: string): Promise<string> =>
  host.must(`systemctl show --value --property=${name} nyxd.service`);

/** The file that records the output of the terminal that {@link logIn} opens. */
const TERMINAL = '/run/terminal';

/** Logs root in on a terminal of the host, so that `wall` messages can be observed. */
async function logIn(host: SystemdHost): Promise<void> {
  const session = `setsid script --quiet --flush --command 'login -f root' ${TERMINAL}`;
  await host.must(`(tail -f /dev/null | ${session}) >/dev/null 2>&1 &`);
  await host.until('who | grep -q ^root');
}

describe.skipIf(!canMakeNodes || reason !== null)('two installed hosts', () => {
  const site = useHosts();
  let addresses: AddressWatch;

  beforeAll(async () => {
    const built = currentPackage();
    addresses = await watchAddresses(site());
    await installOnHosts(site(), built);
  }, BUILD_DEADLINE_MS);

  it('keep the service running when the daemon is killed or restarted', async () => {
    const [holder] = await untilBothOnline(site());
    const server = await webServer(holder);
    for (const how of ['systemctl kill --kill-who=main --signal=KILL nyxd', 'systemctl restart nyxd']) {
      const daemon = await property(holder, 'MainPID');
      await holder.must(how);
      await holder.until(`! systemctl show --value --property=MainPID nyxd | grep -qx -e ${daemon} -e 0`);
      expect((await untilBothOnline(site()))[0]).toBe(holder);
      expect(await webServer(holder)).toBe(server);
    }
    expect(await holder.must(`cat /proc/${server}/cgroup`)).toContain('/nyxd.service/nyx-resources/resource-res_nginx');
  });

  it("restart one at a time, even if the first node's ring has already exited", async () => {
    const [holder, other] = await untilBothOnline(site());
    const [server, daemon] = [await webServer(holder), await property(holder, 'MainPID')];
    // Without the configuration file, systemd does not restart nyxd.
    await other.must(`nyxctl announce-restart --within 5min
      mv /etc/nyx/nyx.yaml /etc/nyx/aside
      systemctl kill --kill-who=main --signal=KILL nyxd`);
    await untilStatus(holder, 'its peer lost', ({ nodes }) => nodes.some(({ state }) => state === 'lost'));
    await holder.until("nyxctl announce-restart 2>&1 | grep -q 'has not rejoined yet'");
    await holder.must('systemctl restart --no-block nyxd');
    await holder.until("pgrep -f '[a]nnounce-restart'");
    expect(await property(holder, 'MainPID')).toBe(daemon);
    await other.must('mv /etc/nyx/aside /etc/nyx/nyx.yaml; systemctl start nyxd');
    await holder.until(`! systemctl show --value --property=MainPID nyxd | grep -qx -e ${daemon} -e 0`);
    expect((await untilBothOnline(site()))[0]).toBe(holder);
    expect(await webServer(holder)).toBe(server);
  });

  it('keep the service running when the idle host reboots', async () => {
    const [holder, other] = await untilBothOnline(site());
    const server = await webServer(holder);
    const boot = await other.must('journalctl --list-boots --no-pager | wc -l');
    await other.run('systemctl reboot');
    await other.until(`test "$(journalctl --list-boots --no-pager | wc -l)" -gt ${boot}`);
    expect((await untilBothOnline(site()))[0]).toBe(holder);
    expect(await webServer(holder)).toBe(server);
  });

  it('do not rejoin after nyxctl daemon stop, and the last available node refuses to leave', async () => {
    const [holder, other] = await untilBothOnline(site());
    // Reset systemd's restart counter, which earlier tests may have raised.
    await holder.must('systemctl reset-failed nyxd');
    expect(await holder.must('nyxctl daemon stop')).toContain('has left');
    await holder.until('systemctl show --value --property=SubState nyxd | grep -qx dead');
    expect(await property(holder, 'NRestarts')).toBe('0');
    await untilRunsAlone(site(), other, holder, 'left');

    const refused = await other.run('nyxctl daemon stop');
    expect([refused.status, refused.stderr]).toEqual([4, expect.stringContaining('would have no node to run on')]);
    expect(await site().page()).toBe(`served by ${other.name}`);
    await logIn(other);
    await other.must('systemctl stop nyxd');
    for (const where of ['journalctl --unit=nyxd --output=cat', `cat ${TERMINAL}`])
      await other.until(`${where} | grep -q 'no other node can take over: res_'`);
    expect(await site().page()).toBeNull();
  });

  it.each(['reboot', 'poweroff', 'halt'])('move the service without fencing on %s', async (how) => {
    const [holder, other] = await untilBothOnline(site());
    const since = (await statusOn(other))?.lastEvent ?? 0;
    await holder.run(`systemctl ${how}`);
    await untilServed(site(), other);
    if (how !== 'reboot') {
      await holder.off;
      await untilRunsAlone(site(), other, holder, 'left');
    }
    expect((await untilBothOnline(site()))[0]).toBe(other);
    expect(await other.must(`nyxctl events --since ${since} --json`)).not.toContain('fencing-started');
  });

  it('never had the service address at the same time', async () => {
    expect(await addresses.overlaps()).toEqual([]);
  });
});
