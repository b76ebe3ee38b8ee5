/** Sets up a cluster on two guests: IPMI fencing, DRBD, a file system, an address, nginx and Mattermost. */
import { stringify } from 'yaml';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { hasDrbdState, statusOf, submitChange } from '../disk-checks.ts';
import { documentedBlock, guideLines, withLongTimeouts } from '../documented-setup.ts';
import { DEADLINE_MS, eventually, report } from '../findings.ts';
import { clusterKey, SLOW_MACHINE } from '../installed-machine.ts';
import { type Pair, until } from '../machine.ts';
import { listenToChat } from '../observers.ts';
import { DATA_DISK } from './disks.ts';
import { BMC_PASSWORD, BMC_USER, type Guest } from './guest.ts';
import { bmcAddress, guestAddress, hostAddress } from './networks.ts';

const CHAT_PORT = 8065;
const SITE = '/etc/nginx/sites-enabled/default';
/** A guest on a busy host can stall for seconds. */
const TIMING = { profile: 'wide-area', 'heartbeat-interval': '1s', 'suspicion-timeout': '6s' };
/** One run of a shell agent costs a guest seconds of processor time. */
export const MONITOR_SECONDS = 180;
/** Longer timeouts, and a resynchronization that starts at full speed. `nyxctl replicate` writes all other settings. */
const DRBD_DEFAULTS = `global { usage-count no; cmd-timeout-short 600; cmd-timeout-medium 600; }
common { disk { c-plan-ahead 0; c-min-rate 0; resync-rate 20M; } net { ping-timeout 60; } }
`;

const guideReplicate = (): string =>
  guideLines('on both hosts, one after the other').join().replace('/dev/sdb', DATA_DISK);

/** Runs `nyxctl replicate`, by default that of the getting-started guide, and returns whether it changed anything. */
export async function runReplicate(guest: Guest, options = '', line = guideReplicate()): Promise<boolean> {
  return JSON.parse(await guest.must(`${line} --json --no-wait ${options}`)).changed;
}

/** Adds the volume in maintenance mode, so that nothing starts before its timeouts have been increased. */
export async function addVolume([first, second]: Pair<Guest>, replicate: string): Promise<void> {
  await eventually('the cluster forms', async () => {
    return (await statusOf(second))?.nodes.every(({ state }) => state === 'online') === true;
  });
  await submitChange(second, 'maintenance', { on: true });
  for (const guest of [first, second])
    report(`replicate sets up ${guest.name}`, await runReplicate(guest, '', replicate));
  // If maintenance mode holds the service on the first host, the second one leaves the file system to it, and says so.
  if (await hasDrbdState(first, 'ds:Inconsistent/Inconsistent'))
    report(`replicate finishes on ${first.name}`, await runReplicate(first, '', replicate));
  const current = await until('the configuration', DEADLINE_MS, () =>
    second.api<{ document: string }>('configuration'),
  );
  await submitChange(second, 'configuration', { document: withLongTimeouts(current.document, MONITOR_SECONDS) }, 'PUT');
  await eventually('the initial synchronization ends', () => hasDrbdState(first, 'ds:UpToDate/UpToDate'));
  await submitChange(second, 'maintenance', { on: false });
}

function configurationFor(guests: Pair, sections: object): object {
  const node = (index: number): object => ({
    id: index + 1,
    links: [guestAddress('link0', index), guestAddress('link1', index)],
  });
  const device = (name: string, index: number): object => ({
    agent: 'fence_ipmilan',
    action: 'reboot',
    targets: [name],
    parameters: { ip: bmcAddress(index), username: BMC_USER, password: { secret: 'bmc' }, lanplus: '1', cipher: '3' },
  });
  const group = {
    address: { agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: SERVICE_ADDRESS, cidr_netmask: '24' } },
    page: { agent: 'ocf:heartbeat:nginx' },
    chat: { agent: 'ocf:nyx:Mattermost', parameters: { webhook: { secret: 'mattermost' } } },
  };
  return {
    cluster: 'web',
    nodes: Object.fromEntries(guests.map(({ name }, index) => [name, node(index)])),
    'key-file': '/etc/nyx/cluster.key',
    fencing: Object.fromEntries(guests.map(({ name }, index) => [`power-${name}`, device(name, index)])),
    resources: { site: { group } },
    alerts: { outages: { to: 'mattermost', webhook: { secret: 'mattermost' } } },
    timing: TIMING,
    defaults: { stickiness: 100 },
    ...sections,
  };
}

/** Installs the configuration, the cluster key and the units, and starts `nyxd`. */
export async function startNyx(guest: Guest, configuration: string, key: Buffer): Promise<void> {
  await guest.must('base64 -d | install -D -m 600 /dev/stdin /etc/nyx/cluster.key', key.toString('base64'));
  await guest.write('/etc/nyx/nyx.yaml', configuration);
  await installUnits(guest);
  await guest.must('systemctl enable --now nyxd');
}

/** Does what the installation of the package would. */
export async function installUnits(guest: Guest): Promise<void> {
  await guest.write('/etc/systemd/system/nyxd.service.d/slow.conf', `${SLOW_MACHINE}WatchdogSec=10min\n`);
  await guest.must(`cp -r /opt/lib/systemd/system/. /lib/systemd/system &&
    systemd-sysusers /opt/usr/lib/sysusers.d/nyx.conf`);
}

/** Starts the cluster with additional configuration `sections` and `secrets`. Does not wait for the service. */
export async function startReferenceStack(
  guests: Pair<Guest>,
  sections: object,
  secrets: Readonly<Record<string, string>>,
  replicate = guideReplicate(),
): Promise<void> {
  listenToChat(CHAT_PORT, hostAddress('service'));
  const mattermost = `http://${hostAddress('service')}:${CHAT_PORT}/hooks/nyx`;
  const key = clusterKey();
  const configuration = withLongTimeouts(stringify(configurationFor(guests, sections)), MONITOR_SECONDS);
  await Promise.all(
    guests.map(async (guest) => {
      for (const [name, secret] of Object.entries({ ...secrets, mattermost, bmc: BMC_PASSWORD }))
        await guest.write(`/etc/nyx/secrets/${name}`, secret, '600');
      await guest.write(SITE, documentedBlock('guides/drbd.md', SITE));
      await guest.write('/etc/drbd.d/global_common.conf', DRBD_DEFAULTS);
      await startNyx(guest, configuration, key);
    }),
  );
  await addVolume(guests, replicate);
  await Promise.all(guests.map((guest) => guest.must('sync')));
}
