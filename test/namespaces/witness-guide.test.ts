/** Runs the commands of `docs/guides/witness.md` on three fresh hosts, without using their BMCs. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ModelWatchdog } from '../../tools/lab/model-watchdog.ts';
import { hasStoreProduct, StoreServer } from '../../tools/lab/store-server.ts';
import { CLIENT_NAME } from '../../tools/lab/topology.ts';
import { Share } from '../documentation/shares.ts';
import { useHosts } from './bed.ts';
import { installUnconfigured, untilStatus } from './installed-hosts.ts';
import { canMakeNodes } from './permission.ts';
import { type SystemdHost, skipReasonForSystemd } from './systemd-host.ts';

const pages = new Share('witness-guide');

const reason = skipReasonForSystemd();
if (reason !== null) process.stderr.write(`the test of the witness guide is skipped: ${reason}\n`);

/** For a busy machine. The watchdog timeout then defaults to 10 s. */
const TIMEOUT = '--request-timeout 8s';
const HAS_ADDRESS = 'ip address | grep -q 192.168.2.235/';

/** Gives the host a model watchdog in this and every later boot. nyxd accepts one only if the lab's socket exists. */
async function attachWatchdog(host: SystemdHost, shared: string, onReset: () => void): Promise<() => void> {
  const name = `watchdog-${host.name}`;
  execFileSync('mkfifo', [join(shared, name)]);
  await host.must(`printf 'L /dev/watchdog - - - - /mnt/shared/${name}\\nf /run/nyx-lab/power/socket\\n' >/etc/tmpfiles.d/watchdog.conf
    systemd-tmpfiles --create /etc/tmpfiles.d/watchdog.conf`);
  const create = (): ModelWatchdog =>
    new ModelWatchdog(join(shared, name), async () => {
      onReset();
      watchdog.close();
      await host.powerOff();
      watchdog = create();
      host.powerOn();
    });
  let watchdog = create();
  return () => watchdog.close();
}

describe.skipIf(!canMakeNodes || reason !== null)('the witness guide', () => {
  const site = useHosts(3);
  const resets: string[] = [];
  const closers: (() => void)[] = [];
  const third = () => site().hosts[2] as SystemdHost;

  async function addOnBoth(line: string, credentials: string): Promise<void> {
    const command = `echo '${credentials}' | ${line} ${TIMEOUT}`;
    expect((await site().first.run(command)).stderr).toContain('run the same command on nyx-secondary');
    expect(await site().second.must(command)).toMatch(/State +ready/);
  }

  beforeAll(async () => {
    await installUnconfigured(site());
    for (const host of [site().first, site().second])
      closers.push(await attachWatchdog(host, site().shared, () => resets.push(host.name)));
  });
  afterAll(() => {
    for (const close of closers) close();
  });

  it('leads from fresh hosts to a service with a witness and armed watchdogs', async () => {
    const { first, second } = site();
    await first.must(pages.take('nyxctl setup web --protection witness'));
    const invitation = await first.must('nyxctl invite 2>/dev/null');
    expect(await second.must(`echo ${invitation} | nyxctl join 10.77.1.1`)).toContain('nyxctl witness add');
    await third().must('systemctl enable --now nyx-witness');
    await third().until('curl --silent --insecure https://192.168.2.123:2225');
    const { token, fingerprint } = JSON.parse(await third().must('nyxd witness token web --json'));
    const add = pages.take('nyxctl witness add https://192.168.2.10:2225 --fingerprint FINGERPRINT', {
      '192.168.2.10': '192.168.2.123',
      FINGERPRINT: fingerprint,
    });
    expect((await first.run(`echo wrong | ${add} ${TIMEOUT}`)).status).not.toBe(0);
    await first.must('test ! -e /etc/nyx/secrets/witness');
    await addOnBoth(add, token);
    await first.must('nyxctl resource add address ocf:heartbeat:IPaddr2 ip=192.168.2.235 cidr_netmask=24 --group site');
    await first.until(HAS_ADDRESS);
    expect((await first.until(pages.take('nyxctl witness status'))).match(/watchdog armed/g)).toHaveLength(2);
  });

  it('disarms and arms both watchdogs', async () => {
    const { first, second } = site();
    expect(await second.must(pages.take('nyxctl witness disarm'))).toMatch(/Casting vote +nyx-primary/);
    expect((await first.must(pages.take('nyxctl witness arm'))).match(/watchdog armed/g)).toHaveLength(2);
    expect(resets).toEqual([]);
  });

  it('tests a failover with a reset by the watchdog', async () => {
    const { first, second } = site();
    await untilStatus(
      second,
      'readiness for a takeover',
      ({ takeoverGaps, settled }) => settled && takeoverGaps?.length === 0,
    );
    expect(await second.must('nyxctl failover test --yes')).toContain('The watchdog reset nyx-primary.');
    expect(resets).toEqual([first.name]);
    await first.until('nyxctl witness status');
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
    await addOnBoth(line.replace(url, server.url), server.credentials);
  });

  it('removes the only protection only with --unfenced', async () => {
    const { first } = site();
    await first.must(pages.take('nyxctl resource set address requires=quorum'));
    expect((await first.run(pages.take('nyxctl witness remove'))).stderr).toContain('could not be fenced');
    expect(await first.must(pages.take('nyxctl witness remove --unfenced'))).toContain('The cluster has no witness.');
    expect(pages.left).toEqual([]);
  });
});
