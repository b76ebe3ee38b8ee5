/** The Debian packages, installed, upgraded and removed on a host with a real systemd. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS, currentPackage, skipReasonForPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

const configuration = (nodes: string): string => `cluster: nyx
nodes:
${nodes}fencing: unfenced
resources:
  web: { agent: systemd:web }
`;
const ONE = '  nyx-primary: { id: 1, links: [192.168.2.121] }\n';
const OTHER = '  nyx-secondary: { id: 2, links: [192.168.2.122] }\n';
const INSTALL = 'dpkg --install /mnt/shared/nyx.deb';

const reason = skipReasonForSystemd() ?? skipReasonForPackage();
if (reason !== null) process.stderr.write(`the tests of the package are skipped: ${reason}\n`);

describe.skipIf(!canMakeNodes || reason !== null)('the Debian package', () => {
  const site = useHosts();
  let host: SystemdHost;
  const property = (name: string, unit: string): Promise<string> =>
    host.must(`systemctl show --value --property=${name} ${unit}`);
  /** Returns the process ID of the listener, once the console and the API answer. */
  const servingListener = async (): Promise<string> => {
    await host.until('curl -fsSk --fail-early https://127.0.0.1:2224/ https://127.0.0.1:2224/healthz >/dev/null');
    return property('MainPID', 'nyx-listener.service');
  };

  beforeAll(async () => {
    const built = currentPackage();
    const { first, shared } = site();
    host = first;
    host.powerOn();
    copyFileSync(built, join(shared, 'nyx.deb'));
    writeFileSync(join(shared, 'nyx.yaml'), configuration(ONE));
    writeFileSync(join(shared, 'two.yaml'), configuration(ONE + OTHER));
    writeFileSync(join(shared, 'web.service'), '[Service]\nExecStart=/bin/sleep infinity\n');
    await host.until('systemctl is-system-running');
  }, BUILD_DEADLINE_MS);

  it('depends only on packages that Debian provides', async () => {
    expect(await host.must('apt-get --simulate install /mnt/shared/nyx.deb')).toContain('Inst nyx-cluster ');
  });

  it('enables the service without starting it, and installs the manuals and the documentation', async () => {
    await host.must(INSTALL);
    expect(await property('ActiveState', 'nyxd.service')).toBe('inactive');
    expect(await property('UnitFileState', 'nyxd.service')).toBe('enabled');
    expect(await host.must('man --where nyxctl nyxd')).toContain('nyxd.8');
    const manual = await host.must('man nyx.yaml');
    const schema = await host.must('nyxctl config schema');
    const keys = new Set<string>();
    JSON.parse(schema, (name, value) => {
      if (name === 'properties') for (const key of Object.keys(value)) keys.add(key);
      return value;
    });
    expect(keys).toContain('stickiness');
    expect([...keys].filter((key) => !new RegExp(`^ +${key}: `, 'm').test(manual))).toEqual([]);
    await host.must(
      'cd /usr/share/doc/nyx-cluster && ls CHANGELOG.md README.md troubleshooting.md guides/fencing.md reference/errors.md',
    );
  });

  it('admits the witness package, whose disabled service runs unprivileged and accepts a token that root creates', async () => {
    await host.must(`apt-get install --yes --no-remove '${currentPackage('nyx-witness')}' && man --where nyx-witness`);
    expect(await property('UnitFileState', 'nyx-witness.service')).toBe('disabled');
    expect(await host.must('nyx-witness --version')).toBe(
      (await host.must('nyxctl --version')).replace('ctl', '-witness'),
    );
    await host.must('systemctl start nyx-witness');
    const { token } = JSON.parse(await host.must('nyx-witness token first --json'));
    await host.until(
      `curl -fsSk -XPUT -H 'If-None-Match: *' --oauth2-bearer ${token} https://127.0.0.1:2225/v1/records/key`,
    );
    await host.must('test "$(stat -c %u /var/lib/nyx-witness/records/first/key.record)" != 0');
  });

  it('runs resources once the host has a configuration', async () => {
    await host.must(`mkdir -p /etc/nyx
      cp /mnt/shared/nyx.yaml /etc/nyx/
      cp /mnt/shared/web.service /etc/systemd/system/
      nyxctl key generate
      systemctl daemon-reload
      systemctl start nyxd.service`);
    await host.until('systemctl is-active web.service');
  });

  it('runs the listener as a hardened unit, and warns while that unit is stopped', async () => {
    const pid = await servingListener();
    expect(await host.must("pgrep -f 'nyx-[l]istener.js'")).toBe(pid);
    expect(await host.must(`ps -o user:20= ${pid}`)).toBe('nyx-listener');
    expect(await host.must(`ls -A /proc/${pid}/root/etc/nyx; ls -A /proc/${pid}/root/var/lib/nyx`)).toBe('');
    // The threshold is in tenths.
    await host.must('systemd-analyze security --offline=true --threshold=20 /lib/systemd/system/nyx-listener.service');
    await host.must('systemctl stop nyx-listener');
    await host.until('nyxctl status --json | grep -q NYX_API_LISTENER_DOWN');
    await host.must('systemctl start nyx-listener');
    await servingListener();
    await host.until('! nyxctl status --json | grep -q NYX_API_LISTENER_DOWN');
  });

  it('has units that systemd accepts without a warning', async () => {
    expect(await host.must('systemd-analyze verify --man=no nyxd.service nyx-listener.service 2>&1')).toBe('');
  });

  it("feeds systemd's watchdog, which replaces a hung nyxd without restarting the resources", async () => {
    const isStarted = `nyxctl status --json | grep -q '"state": "started"'`;
    const untilChanged = (name: string, before: string): Promise<string> =>
      host.until(`! systemctl show --value --property=${name} nyxd | grep -qx -e ${before} -e 0`);
    await host.until(isStarted);
    const [daemon, server] = [await property('MainPID', 'nyxd'), await property('MainPID', 'web')];
    await untilChanged('WatchdogTimestampMonotonic', await property('WatchdogTimestampMonotonic', 'nyxd'));
    expect(await property('MainPID', 'nyxd')).toBe(daemon);
    await host.must(`kill -STOP ${daemon}`);
    await untilChanged('MainPID', daemon);
    await host.until('systemctl is-active nyxd');
    await host.until(isStarted);
    expect(await property('MainPID', 'web')).toBe(server);
  });

  it('stops its resources even if nyxd is stopped right after a restart', async () => {
    await host.must('systemctl restart nyxd.service && systemctl stop nyxd.service');
    expect(await property('Result', 'nyxd.service')).toBe('success');
    await host.until('systemctl is-active nyx-listener | grep -x inactive');
    expect(await property('ActiveState', 'web.service')).toBe('inactive');
    await host.must('systemctl start nyxd.service');
    await host.until(`nyxctl status --json | grep -q '"state": "started"'`);
  });

  it.each([
    ['state', 'dpkg --install', 's/STATE_FORMAT = /&1 + /', 'NYX_CLUSTER_STATE_UNREADABLE'],
    ['ring port', 'apt-get install --yes', 's/ring: 290/ring: 280/', 'from port 290 to UDP port 280'],
  ])('stays installed and running if the next version cannot keep the %s: %s', async (_, install, edit, reason) => {
    await host.must(`cd /mnt/shared && dpkg-deb --raw-extract nyx.deb next
      sed -i '${edit}' next/usr/lib/nyx/lib/*.js
      sed -i 's/^Version: .*/Version: 99/' next/DEBIAN/control
      dpkg-deb -Znone --build next && rm -r next`);
    const installed = `dpkg --status nyx-cluster; dpkg --audit; cat /usr/lib/nyx/lib/*.js | cksum; ls -d /usr/lib/nyx*
      systemctl show --property=MainPID nyxd web`;
    const before = await host.must(installed);
    const { status, stderr } = await host.run(`NYX_UPGRADE_ALONE=1 ${install} /mnt/shared/next.deb`);
    expect(status).not.toBe(0);
    expect(stderr).toContain(reason);
    expect(await host.must(installed)).toBe(before);
    await host.must('apt-get check && rm /mnt/shared/next.deb');
  });

  it('refuses an upgrade while the configuration file is invalid', async () => {
    const { stderr } = await host.run(`echo 'nonsense: [' >>/etc/nyx/nyx.yaml; ${INSTALL}`);
    expect(stderr).toContain('/etc/nyx/nyx.yaml is not valid');
    expect(await property('ActiveState', 'web.service')).toBe('active');
  });

  it('refuses an upgrade while another node is absent', async () => {
    await host.must(`systemctl stop nyxd.service
      rm -r /var/lib/nyx
      cp /mnt/shared/two.yaml /etc/nyx/nyx.yaml
      systemctl start nyxd.service`);
    const daemon = await property('MainPID', 'nyxd.service');
    const { status, stderr } = await host.run(INSTALL);
    expect(status).not.toBe(0);
    expect(stderr).toContain('not in the cluster: ');
    expect(stderr).toContain('nyx-secondary');
    expect(await property('MainPID', 'nyxd.service')).toBe(daemon);
    await host.must(`NYX_UPGRADE_ALONE=1 ${INSTALL}`);
  });

  it('refuses through apt before any other package is unpacked', async () => {
    await host.must(`mkdir -p /tmp/other/DEBIAN
      printf 'Package: other\\nVersion: 1\\nArchitecture: all\\nMaintainer: test\\nDescription: test\\n' >/tmp/other/DEBIAN/control
      dpkg-deb --build /tmp/other`);
    const install = 'apt-get install --yes --reinstall /tmp/other.deb /mnt/shared/nyx.deb';
    expect((await host.run(install)).stderr).toMatch(/not in the cluster.*apt-mark hold/s);
    await host.must('! dpkg --status other');
    await host.must(`NYX_UPGRADE_ALONE=1 ${install} && test ! -e /run/nyx-upgrade-checked`);
  });

  it("refuses to be purged while the host's policy keeps nyxd running", async () => {
    writeFileSync(join(site().shared, 'policy-rc.d'), '#!/bin/sh\nexit 101\n', { mode: 0o755 });
    const { stderr } = await host.run(
      'cp /mnt/shared/policy-rc.d /usr/sbin; dpkg --purge nyx-cluster; rm /usr/sbin/policy-rc.d',
    );
    expect(stderr).toContain('Cannot remove Nyx while nyxd is running');
    await host.must('test -e /etc/nyx/cluster.key');
  });

  it('keeps the configuration on remove, and deletes everything on purge', async () => {
    await host.must('dpkg --remove nyx-cluster');
    expect(await property('ActiveState', 'nyxd.service')).not.toBe('active');
    await host.must('test -e /etc/nyx/nyx.yaml');
    await host.must('dpkg --purge nyx-cluster');
    await host.must('test ! -e /etc/nyx && test ! -e /var/lib/nyx && test ! -e /usr/lib/nyx');
  });

  it('leaves the witness running, until the purge of its own package stops it and deletes its state', async () => {
    expect(await property('ActiveState', 'nyx-witness.service')).toBe('active');
    expect(await host.must('nyx-witness list')).toBe('first');
    const refused = await host.run(
      'cp /mnt/shared/policy-rc.d /usr/sbin; dpkg --purge nyx-witness; rm /usr/sbin/policy-rc.d',
    );
    expect(refused.stderr).toContain('Cannot remove the witness while it is running');
    await host.must('dpkg --purge nyx-witness');
    expect(await property('ActiveState', 'nyx-witness.service')).toBe('inactive');
    expect(await host.must("find /var/lib /usr/lib -maxdepth 2 -name 'nyx-witness*'")).toBe('');
  });
});
