/** Backs up a cluster that has been in use, and restores one node and then all of it, as `docs/guides/backup.md` says. */
import { beforeAll, describe, expect, it } from 'vitest';
import { BMC_USER } from '../host-site.ts';
import { installUnconfigured, skipReasonForHosts, untilStatus } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const BACKUP = '/mnt/shared/web.nyx-backup';
const PASSWORD = 'the old password';
const SECRET = 'a secret that nothing uses';
const RESOURCE_FILE = '/etc/drbd.d/r0.res';
const ERASE = `systemctl disable --now nyxd; rm -r /etc/nyx /var/lib/nyx ${RESOURCE_FILE}`;

/** These hosts share a kernel without DRBD. The volume stays stopped, and only gives each host a file of its own. */
const PREPARE = `mkdir -p /etc/drbd.d /usr/lib/ocf/resource.d/linbit
echo 'include "drbd.d/*.res";' >/etc/drbd.conf
printf '#!/bin/sh\\n[ $1 = meta-data ] || exit 7\\necho "<resource-agent name=\\\\"drbd\\\\"><parameters><parameter name=\\\\"drbd_resource\\\\"/></parameters><actions/></resource-agent>"' >/usr/lib/ocf/resource.d/linbit/drbd
chmod +x /usr/lib/ocf/resource.d/linbit/drbd
echo "resource r0 { disk /dev/$(hostname); }" >${RESOURCE_FILE}
printf '[Service]\\nExecStart=/bin/sleep infinity\\nExecStartPre=/bin/touch /run/batch-has-run\\n' >/etc/systemd/system/batch.service
systemctl daemon-reload`;

const newCertificate = (name: string): string =>
  `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -addext subjectAltName=DNS:localhost \
    -keyout /root/${name}.key -out /mnt/shared/${name}.pem 2>/dev/null
  nyxctl certificate install --cert /mnt/shared/${name}.pem --key /root/${name}.key`;

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of backups are skipped: ${reason}\n`);

describe.skipIf(!canMakeNodes || reason !== null)('a backup', () => {
  const site = useHosts();
  const tokens = { prometheus: '', administrator: '' };
  const history = { versions: '', events: '', outage: {} };

  /** Returns the HTTP status. The client trusts only the site certificate that the host had before the backup. */
  function request(host: SystemdHost, path: string, options: string): Promise<string> {
    const trusted = `/mnt/shared/${host === site().first ? 'site' : 'own'}.pem`;
    return host.until(
      `curl -so /dev/null -w '%{http_code}' --cacert ${trusted} ${options} https://localhost:2224${path}`,
    );
  }
  const get = (host: SystemdHost, path: string, token: string) =>
    request(host, path, `-H 'Authorization: Bearer ${token}'`);
  const signIn = (host: SystemdHost, password: string) =>
    request(host, '/api/v1/session', `--json '${JSON.stringify({ name: 'alice', password })}'`);
  const untilSettled = (host: SystemdHost) =>
    untilStatus(
      host,
      'a settled cluster',
      ({ settled, nodes }) => settled && nodes.every(({ state }) => /online|standby/.test(state)),
    );

  beforeAll(async () => {
    const { first, second, hosts } = site();
    await installUnconfigured(site());
    await first.must('nyxctl setup web --protection fence-device --link 10.77.1.1');
    await second.must(`echo ${await first.must('nyxctl invitation create 2>/dev/null')} | nyxctl join 10.77.1.1`);
    for (const [index, host] of hosts.entries()) {
      await host.must(PREPARE);
      const bmc = `ip=10.0.9.${index + 1} username=${BMC_USER.user} password=${BMC_USER.password} lanplus=1 cipher=3`;
      await first.must(`nyxctl fence-device add power-${host.name} fence_ipmilan targets=[${host.name}] ${bmc} --yes`);
    }
    await first.must(`set -e; nyxctl resource add web systemd:web --yes; nyxctl resource add batch systemd:batch --yes
      nyxctl resource add data ocf:linbit:drbd drbd_resource=r0 target-role=Stopped --yes
      nyxctl stop batch --yes --reason 'not before Monday'; nyxctl standby nyx-secondary --yes
      echo '${PASSWORD}' | nyxctl user add alice; echo '${SECRET}' | nyxctl secret set unused
      echo obsolete | nyxctl secret set obsolete
      ${newCertificate('site')}`);
    await second.must(`${newCertificate('own')} --this-node; install -m 600 /etc/hostname /etc/nyx/secrets/local`);
    tokens.prometheus = await first.must('nyxctl token create prometheus 2>/dev/null');
    tokens.administrator = await first.must('nyxctl token create deploy --role administrator 2>/dev/null');
    await first.must('systemctl kill --signal KILL web.service');
    await first.until(`nyxctl outages --resource web --json | grep '"endedAt":"'`);
    await first.must('nyxctl cleanup');
    await untilSettled(first);
    history.outage = JSON.parse(await first.must('nyxctl outages --resource web --json')).outage;
    history.versions = await first.must('nyxctl config history --json');
    history.events = await first.must('nyxctl events --since 0 --json');
  });

  it('is private, names its content, and reaches no log and no remote administrator', async () => {
    const { first, hosts } = site();
    const output = await first.must(`nyxctl backup ${BACKUP} 2>&1`);
    expect(output).toMatch(/alice.*prometheus.*unused.*DRBD files: nyx-primary and nyx-secondary/s);
    expect(await first.must(`stat -c %a ${BACKUP}`)).toBe('600');
    expect(await get(first, '/api/v1/backup', tokens.administrator)).toBe('403');
    for (const host of hosts)
      expect(output + (await host.must('journalctl -u nyxd; nyxctl audit'))).not.toMatch(
        /nothing uses|argon2|PRIVATE KEY/,
      );
  });

  it('gives a node that is restored into the running cluster the current users, tokens, secrets and stops', async () => {
    const { first, second } = site();
    await second.must(ERASE);
    await first.must(`echo 'the new password' | nyxctl user password alice && nyxctl token remove prometheus
      echo new | nyxctl secret set unused; nyxctl secret remove obsolete; nyxctl unstandby --all && nyxctl start batch`);
    await second.must(`nyxctl restore ${BACKUP}`);
    for (const host of [first, second]) {
      expect((await untilSettled(host)).overrides).toEqual([]);
      expect([await signIn(host, PASSWORD), await signIn(host, 'the new password')]).toEqual(['401', '201']);
      expect(await get(host, '/metrics', tokens.prometheus)).toBe('401');
      await host.until('grep -qx new /etc/nyx/secrets/unused && test ! -e /etc/nyx/secrets/obsolete');
    }
  });

  it('restores the whole cluster, and starts nothing that was stopped', async () => {
    const { first, second, hosts } = site();
    for (const host of hosts) await host.must(ERASE);
    for (const host of hosts) await host.must('rm -f /run/batch-has-run');
    await first.must(`echo 'resource r0 { disk /dev/new; }' >${RESOURCE_FILE}`);
    const output = await first.must(`nyxctl restore ${BACKUP} 2>&1`);
    expect(output).toMatch(/Users: alice \(administrator\).*Tokens: prometheus \(viewer.*Stopped: batch.*revoked/s);
    await second.must(`nyxctl restore - <${BACKUP}`);
    await first.until('systemctl is-active web.service');
    for (const host of hosts) {
      const { overrides, nodes } = await untilSettled(host);
      expect(overrides).toMatchObject([{ kind: 'stop', resource: 'batch', reason: 'not before Monday' }]);
      expect(nodes.map(({ standby }) => standby)).toEqual([false, true]);
      await host.must('test ! -e /run/batch-has-run');
    }
  });

  it('brings back the old password, the Prometheus token and the site certificates', async () => {
    for (const host of site().hosts) {
      expect(await signIn(host, PASSWORD)).toBe('201');
      expect(await get(host, '/metrics', tokens.prometheus)).toBe('200');
    }
  });

  it('brings back the history, to which the configuration can be rolled back', async () => {
    const { second } = site();
    const versions = JSON.parse(await second.must('nyxctl config history --json')).versions;
    expect(versions.slice(1)).toEqual(JSON.parse(history.versions).versions);
    const events = await second.must('nyxctl events --since 0 --json');
    expect(events).toContain(history.events);
    expect(events).toContain('the cluster was restored from the backup');
    expect(JSON.parse(await second.must('nyxctl outages --resource web --json')).outage).toEqual(history.outage);
    await second.must(`nyxctl config rollback ${versions[2].version} --yes`);
    expect(await second.must('nyxctl config show')).toMatch(/^(?!.*drbd_resource).*systemd:batch/s);
  });

  it("brings back all secrets and each host's own files privately, and overwrites no DRBD file", async () => {
    const { first, second, hosts } = site();
    expect(await first.must(`cat ${RESOURCE_FILE} /var/lib/nyx/restored-drbd${RESOURCE_FILE}`)).toMatch(
      /dev\/new.*dev\/nyx-primary/s,
    );
    expect(await second.must(`cat ${RESOURCE_FILE} /etc/nyx/secrets/local; stat -c %a ${RESOURCE_FILE}`)).toMatch(
      /dev\/nyx-secondary.*600$/s,
    );
    for (const host of hosts) {
      expect(await host.must('cat /etc/nyx/secrets/unused')).toBe(SECRET);
      expect(await host.must('find /etc/nyx/* /var/lib/nyx/api /var/lib/nyx/manager -perm /077')).toBe('');
    }
    const set = await second.must(`echo '${SECRET}' | nyxctl secret set unused --json`);
    expect(JSON.parse(set), 'the secret has kept its version').toMatchObject({ changed: false });
  });

  it('has the state of the disk while nyxd is stopped', async () => {
    const { second } = site();
    const backup = JSON.parse(await second.must('systemctl stop nyxd; nyxctl backup - 2>/dev/null'));
    expect(backup.state).toMatchObject({ users: [{ name: 'alice' }, {}], overrides: [{ resource: 'batch' }] });
    expect(Object.keys(backup.hosts)).toEqual(['nyx-secondary']);
  });
});
