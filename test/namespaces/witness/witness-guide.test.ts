/** Runs the commands of `docs/guides/witness.md` on three fresh hosts, without using their BMCs. */
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasStoreProduct, StoreServer } from '../../../tools/lab/servers/store-server.ts';
import { CLIENT_NAME } from '../../../tools/lab/topology.ts';
import { Share } from '../../documentation/shares.ts';
import { attachWatchdog } from '../support/host-watchdog.ts';
import { installUnconfigured, untilStatus } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { currentPackage, skipReasonForPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

const pages = new Share('witness-guide');

const reason = skipReasonForSystemd() ?? skipReasonForPackage();
if (reason !== null) process.stderr.write(`the test of the witness guide is skipped: ${reason}\n`);

/** For a busy machine. The watchdog timeout then defaults to 10 s. */
const TIMEOUT = '--request-timeout 8s';
const SECRET = '/etc/nyx/secrets/witness';
const HAS_ADDRESS = 'ip address | grep -q 192.168.2.235/';

describe.skipIf(!canMakeNodes || reason !== null)('the witness guide', () => {
  const site = useHosts(3);
  const resets: string[] = [];
  const closers: (() => void)[] = [];
  const third = () => site().hosts[2] as SystemdHost;

  const adding = (line: string, credentials: string): string => `echo '${credentials}' | ${line} ${TIMEOUT}`;

  beforeAll(async () => {
    third().powerOn();
    await installUnconfigured({ hosts: [site().first, site().second] });
    await third().until('systemctl is-system-running');
    await third().must(`dpkg --install '${currentPackage('nyx-witness')}'`);
    for (const host of [site().first, site().second])
      closers.push((await attachWatchdog(host, site().shared, () => resets.push(host.name))).close);
  });
  afterAll(() => {
    for (const close of closers) close();
  });

  it('leads from fresh hosts to a service with a witness and armed watchdogs', async () => {
    const { first, second } = site();
    await first.must(pages.take('nyxctl setup web --protection witness'));
    const invitation = await first.must('nyxctl invitation create 2>/dev/null');
    expect(await second.must(`echo ${invitation} | nyxctl join 10.77.1.1`)).toContain('nyxctl witness add');
    await third().must('systemctl enable --now nyx-witness');
    await third().until('curl --silent --insecure https://192.168.2.123:2225');
    const { token, fingerprint } = JSON.parse(await third().must('nyx-witness token web --json'));
    const add = pages.take('nyxctl witness add https://192.168.2.10:2225 --store-fingerprint FINGERPRINT', {
      '192.168.2.10': '192.168.2.123',
      FINGERPRINT: fingerprint,
    });
    const expectRefusal = async (credentials: string, message: RegExp): Promise<void> => {
      expect((await first.run(adding(add, credentials))).stderr.replaceAll(/\s+/g, ' ')).toMatch(message);
      await first.must(`test ! -e ${SECRET} && ! grep ^witness: /etc/nyx/nyx.yaml`);
    };
    await expectRefusal('wrong', /Check the credentials/);
    await second.must('ip route add prohibit 192.168.2.123');
    await expectRefusal(token, /nyx-secondary cannot use it: .* is unreachable/);
    await second.must('ip route del prohibit 192.168.2.123 && systemctl stop nyxd');
    await expectRefusal(token, /nyx-secondary is offline/);
    await second.must('systemctl start nyxd');
    await untilStatus(
      second,
      'both nodes online',
      ({ nodes, settled }) => settled && nodes.every(({ state }) => state === 'online'),
    );
    await second.must(`install -d -m 700 /etc/nyx/secrets && ln -s /etc/nyx/target ${SECRET}`);
    expect(await first.must(adding(add, token))).toMatch(/State +ready/);
    await second.must('test ! -e /etc/nyx/target');
    for (const host of [first, second]) {
      expect(await host.must(`stat -c %a ${SECRET}`)).toBe('600');
      expect(await host.must(`grep -rlF -e '${token}' /etc/nyx /var/lib/nyx /run/nyx; true`)).toBe(SECRET);
      expect(await host.must('journalctl -u nyxd')).not.toContain(token);
    }
    await first.must('nyxctl resource add address ocf:heartbeat:IPaddr2 ip=192.168.2.235 cidr_netmask=24 --group site');
    await first.until(HAS_ADDRESS);
    expect((await first.until(pages.take('nyxctl witness status'))).match(/watchdog armed/g)).toHaveLength(2);
  });

  it('disarms and arms both watchdogs', async () => {
    const { first, second } = site();
    expect(await second.must(pages.take('nyxctl witness disarm'))).toMatch(/Casting vote +nyx-primary/);
    expect((await first.must(pages.take('nyxctl witness arm'))).match(/watchdog armed/g)).toHaveLength(2);
    expect(JSON.parse(await first.must('nyxctl witness arm --json'))).toMatchObject({ changed: false });
    expect(resets).toEqual([]);
  });

  it('tests a failover with a reset by the watchdog', async () => {
    const { first, second } = site();
    expect(await second.must('nyxctl failover test --yes')).toContain('The watchdog reset nyx-primary.');
    expect(resets).toEqual([first.name]);
    await first.until('nyxctl witness status');
  });

  it('replaces a revoked token, and says what a network outage costs', async () => {
    await third().must('nyx-witness remove web');
    const { token, fingerprint } = JSON.parse(await third().must('nyx-witness token web --json'));
    const add = `nyxctl witness add https://192.168.2.123:2225 --store-fingerprint ${fingerprint}`;
    const output = (await site().first.must(adding(add, token))).replaceAll(/\s+/g, ' ');
    expect(output).toMatch(/a network outage of more than 8 s can .* State ready/);
    expect(await site().second.must(`cat ${SECRET}-2`)).toBe(token);
  });

  it('follows the advice for a reinstalled witness, twice', async () => {
    const { first } = site();
    await third().must(`dpkg --purge nyx-witness && rm -rf /var/lib/nyx-witness /var/lib/private/nyx-witness
      dpkg --install '${currentPackage('nyx-witness')}' && systemctl enable --now nyx-witness`);
    await third().until('curl --silent --insecure https://192.168.2.123:2225');
    const commandIn = ({ verdict }: StatusView) =>
      verdict.problems
        .flatMap(({ nextStep }) => nextStep?.steps.flatMap(({ commands }) => commands) ?? [])
        .find(({ line }) => line.startsWith('nyxctl witness add'))?.line;
    const advice = commandIn(await untilStatus(first, 'the advice', (status) => commandIn(status) !== undefined)) ?? '';
    const { token, fingerprint } = JSON.parse(await third().must('nyx-witness token web --json'));
    const add = advice.replace('URL', 'https://192.168.2.123:2225').replace('FINGERPRINT', fingerprint);
    for (const _ of [1, 2]) expect(await first.must(adding(add, token))).toMatch(/State +ready/);
    await untilStatus(
      first,
      'no problem of the witness',
      ({ verdict }) => !/witness/i.test(JSON.stringify(verdict.problems)),
    );
    expect(resets).toEqual([first.name]);
  });

  it.for([
    ['etcd', 2379, 'https://192.168.2.10:2379', '--backend etcd', '--ca-file /etc/nyx/etcd-ca.pem'],
    [
      'seaweedfs',
      8333,
      'https://s3.example.org/nyx-witness',
      '--backend s3 --region eu-west-1',
      '--request-timeout 3s',
    ],
  ] as const)('moves the witness to %s', async ([product, port, url, options, replaced], { skip }) => {
    const line = pages.take(`nyxctl witness add ${url} ${options} ${replaced}`, { [replaced]: `--secret ${product}` });
    skip(!hasStoreProduct(product));
    const server = await StoreServer.begin(product, {
      ...{ address: '192.168.2.10', port, directory: join(site().shared, product) },
      spawn: (command) => site().spawnIn(CLIENT_NAME, command, { stdio: 'pipe' }),
    });
    expect(await site().second.must(adding(line.replace(url, server.url), server.credentials))).toMatch(/State +ready/);
  });

  it('removes the only protection only with --unfenced', async () => {
    const { first } = site();
    await first.must(pages.take('nyxctl resource set address requires=quorum'));
    expect((await first.run(pages.take('nyxctl witness remove'))).stderr).toContain('could not be fenced');
    expect(await first.must(pages.take('nyxctl witness remove --unfenced'))).toContain('The cluster has no witness.');
    expect(pages.left).toEqual([]);
  });
});
