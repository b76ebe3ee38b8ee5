/** Sets up a cluster on two guests: IPMI fencing, DRBD, a file system, an address, nginx and Mattermost. */
import { stringify } from 'yaml';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { BMC_PASSWORD, BMC_USER, statusOf, submitChange } from '../disk-checks.ts';
import { documentedBlock, withLongTimeouts } from '../documented-setup.ts';
import { eventually } from '../findings.ts';
import { EXTEND_DRBD_TIMEOUTS, SITE } from '../getting-started.ts';
import { clusterKey, SLOW_MACHINE } from '../installed-machine.ts';
import type { Pair } from '../machine.ts';
import { listenToChat } from '../observers.ts';
import { DATA_DISK, type Guest } from './guest.ts';
import { bmcAddress, guestAddress, hostAddress } from './networks.ts';

const CHAT_PORT = 8065;
/** A guest on a busy host can stall for seconds. */
const TIMING = { profile: 'wide-area', 'heartbeat-interval': '1s', 'suspicion-timeout': '6s' };

function configurationFor(guests: Pair, sections: object): object {
  const node = (index: number): object => ({
    id: index + 1,
    links: [guestAddress('link0', index), guestAddress('link1', index)],
  });
  const device = (name: string, index: number): object => ({
    agent: 'fence_ipmilan',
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
    key: '/etc/nyx/cluster.key',
    fencing: Object.fromEntries(guests.map(({ name }, index) => [`power-${name}`, device(name, index)])),
    resources: { site: { group } },
    defaults: { stickiness: 100 },
    ...sections,
  };
}

/** Starts the cluster with additional configuration `sections` and `secrets`. Does not wait for the service. */
export async function startReferenceStack(
  guests: Pair<Guest>,
  sections: object,
  secrets: Readonly<Record<string, string>>,
): Promise<void> {
  listenToChat(CHAT_PORT, hostAddress('service'));
  const mattermost = `http://${hostAddress('service')}:${CHAT_PORT}/hooks/nyx`;
  const key = clusterKey().toString('base64');
  const configuration = withLongTimeouts(stringify(configurationFor(guests, sections)), TIMING);
  await Promise.all(
    guests.map(async (guest) => {
      for (const [name, secret] of Object.entries({ ...secrets, mattermost, bmc: BMC_PASSWORD }))
        await guest.write(`/etc/nyx/secrets/${name}`, secret, '600');
      await guest.must('base64 -d | install -m 600 /dev/stdin /etc/nyx/cluster.key', key);
      await guest.write('/etc/nyx/nyx.yaml', configuration);
      await guest.write(SITE, documentedBlock('guides/drbd.md', SITE));
      await guest.must(EXTEND_DRBD_TIMEOUTS);
      await guest.write('/etc/systemd/system/nyxd.service.d/slow.conf', `${SLOW_MACHINE}WatchdogSec=10min\n`);
      await guest.must('cp /opt/lib/systemd/system/nyxd.service /lib/systemd/system && systemctl enable --now nyxd');
    }),
  );
  const [first] = guests;
  await eventually(
    'both nodes are online',
    async () => (await statusOf(first))?.nodes.filter(({ state }) => state === 'online').length === 2,
  );
  for (const guest of guests)
    await guest.must(`nyxctl replicate ${DATA_DISK} /srv/nyx --for site --no-wait --yes && sync`);
  await first.write('/root/long-timeouts.yaml', withLongTimeouts(await first.must('nyxctl config show'), TIMING));
  await submitChange(first, 'config apply /root/long-timeouts.yaml', '--yes');
}
