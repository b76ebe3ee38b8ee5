/** Runs the configurations of the Apache recipe as printed, on hosts with systemd and with Debian's log rotation. */
import { beforeAll, describe, expect, it } from 'vitest';
import { useHosts } from '../support/lab-fixture.ts';
import { canRunSoftware } from '../support/permission.ts';
import { recipe } from '../support/recipes.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';
import { installSoftware, startOnHosts } from './services/host-cluster.ts';
import { addResources, type Cluster, eventsOn, expectReadyStandby, untilStatus } from './services/service.ts';

const page = recipe('apache');
const [WITH_PING = '', WITH_ETHMONITOR = ''] = page.documents;
const INVOCATION = 'systemctl show --property=InvocationID apache2';

const untilAttribute = (host: SystemdHost, name: string, value: number) =>
  host.until(`/run/nyx/programs/attrd_updater -n ${name} -Q | grep 'value="${value}"'`);

describe.skipIf(!canRunSoftware || skipReasonForSystemd() !== null)('the recipe apache', () => {
  const site = useHosts();
  let cluster: Cluster<SystemdHost>;
  let base: string;

  /** Waits until Apache runs on both hosts and serves the client. Returns the host with the address, then the other. */
  async function untilServing(): Promise<readonly [SystemdHost, SystemdHost]> {
    const { first, second } = site();
    const status = await untilStatus(cluster, first, 'all resources running', ({ resources }) =>
      resources.every(({ instances, state }) => (instances ? instances.length === 2 : state === 'started')),
    );
    const node = status.resources.find(({ id }) => id === 'web-ip')?.node;
    await expect.poll(() => site().page()).toBe(node);
    return node === first.name ? [first, second] : [second, first];
  }

  beforeAll(async () => {
    const { first } = site();
    cluster = await startOnHosts(site(), '', '');
    // A standard installation of Debian has logrotate, but the small root of a release does not.
    const logrotate = 'command -v logrotate || apt install --no-install-recommends logrotate';
    await installSoftware(site(), { ...page, installation: `${page.installation}\n${logrotate}` });
    for (const host of site().hosts) await host.must('hostname >/var/www/html/index.html');
    await untilStatus(cluster, first, 'both hosts online', ({ nodes }) =>
      nodes.every(({ state }) => state === 'online'),
    );
    base = await first.must('nyxctl config show');
    await addResources(first, base, WITH_PING);
  });

  it('Apache writes to the new file after a log rotation, without a failure or a restart', async () => {
    const hosts = await untilServing();
    for (const host of hosts) {
      const before = await host.must(INVOCATION);
      const untilLogged = (word: string) =>
        host.until(`curl -sf 'http://127.0.0.1/?${word}' && grep ${word} /var/log/apache2/access.log`);
      await untilLogged('before-rotation');
      await host.must('logrotate -f /etc/logrotate.d/apache2 && grep before-rotation /var/log/apache2/access.log.1');
      await untilLogged('after-rotation');
      expect(await host.must(INVOCATION)).toBe(before);
    }
    expect((await untilServing())[0].name).toBe(hosts[0].name);
    expect((await eventsOn(cluster, hosts[0])).filter(({ kind }) => kind === 'failure')).toEqual([]);
  });

  it('the address leaves a host that gets no ping reply, and does not return', async () => {
    const [active, idle] = await untilServing();
    // The link stays up, so that only the recipe's constraint can move the address.
    await active.must('ip route add blackhole 192.168.2.10');
    await untilAttribute(active, 'pingd', 0);
    await expect.poll(() => site().page()).toBe(idle.name);
    await active.must('ip route del blackhole 192.168.2.10');
    await untilAttribute(active, 'pingd', 1);
    expect((await untilServing())[0].name).toBe(idle.name);
  });

  it('the address keeps running if no host gets a ping reply', async () => {
    const [active, idle] = await untilServing();
    for (const host of [active, idle]) {
      await host.must('ip route add blackhole 192.168.2.10');
      await untilAttribute(host, 'pingd', 0);
      // The client has the address that is pinged, so only the status can tell.
      await untilStatus(cluster, host, `the address on ${idle.name}`, ({ settled, resources }) =>
        resources.some(
          ({ id, node, state }) => settled && id === 'web-ip' && state === 'started' && node === idle.name,
        ),
      );
    }
    for (const host of [idle, active]) {
      await host.must('ip route del blackhole 192.168.2.10');
      await untilAttribute(host, 'pingd', 1);
    }
    expect((await untilServing())[0].name).toBe(idle.name);
  });

  it('Apache is reloaded on both hosts, but on neither if one has an error', async () => {
    const [active, idle] = await untilServing();
    await expectReadyStandby(active);
    const setHeader = (directive: string) =>
      `a2enmod -q headers; echo '${directive} set X-Reloaded yes' >/etc/apache2/conf-enabled/new.conf`;
    await active.must(setHeader('Header'));
    await idle.must(setHeader('Haeder'));
    const refused = await active.run('nyxctl resource reload web');
    expect(refused.stderr.replaceAll(/\s+/g, ' ')).toMatch(`${idle.name} has failed: “AH00526: Syntax error on line 1`);
    await active.must('! curl -sI http://127.0.0.1/ | grep X-Reloaded');
    await idle.must(`${setHeader('Header')}; nyxctl resource reload web`);
    for (const host of [active, idle]) await host.until('curl -sI http://127.0.0.1/ | grep X-Reloaded');
  });

  it('a certificate without its key is named, and does not end Apache', async () => {
    const [active, idle] = await untilServing();
    const create = (key: string, certificate: string) =>
      `openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=web -keyout ${key} -out ${certificate}`;
    const secure =
      '<VirtualHost *:443>\nSSLEngine on\nSSLCertificateFile web.pem\nSSLCertificateKeyFile web.key\n</VirtualHost>';
    for (const host of [active, idle])
      await host.must(
        `cd /etc/apache2; a2enmod -q ssl; ${create('web.key', 'web.pem')}; echo '${secure}' >sites-enabled/secure.conf`,
      );
    await active.must('nyxctl resource reload web');
    const before = await active.must(INVOCATION);
    await active.must(create('/dev/null', '/etc/apache2/web.pem'));
    const refused = await active.run('nyxctl resource reload web');
    expect(refused.stderr.replaceAll(/\s+/g, ' ')).toContain('matches the certificate /etc/apache2/web.pem');
    expect(await active.must(INVOCATION)).toBe(before);
    for (const host of [active, idle])
      await host.must('cd /etc/apache2; a2dismod -q ssl; rm web.* sites-enabled/secure.conf');
    await active.must('nyxctl resource reload web');
  });

  it('an Apache that hangs is recovered', async () => {
    const [active] = await untilServing();
    const before = await active.must(INVOCATION);
    await active.must('systemctl kill --signal=STOP apache2');
    await expect.poll(() => active.must(INVOCATION)).not.toBe(before);
    await untilServing();
    await active.must('nyxctl cleanup');
  });

  it('the address leaves a host that has lost its carrier', async () => {
    await addResources(site().first, base, WITH_ETHMONITOR);
    const [active, idle] = await untilServing();
    await site().plugService(active, false);
    await untilAttribute(active, 'ethmonitor-enp2s0', 0);
    await expect.poll(() => site().page()).toBe(idle.name);
    await site().plugService(active, true);
    await untilAttribute(active, 'ethmonitor-enp2s0', 1);
  });
});
