/** Sets up a cluster on two guests: IPMI fencing, DRBD, a file system, an address, nginx and Mattermost. */
import { stringify } from 'yaml';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { BMC_PASSWORD, BMC_USER } from '../disk-checks.ts';
import { documentedBlock, withLongTimeouts } from '../documented-setup.ts';
import { EXTEND_DRBD_TIMEOUTS, SITE } from '../getting-started.ts';
import { clusterKey, SLOW_MACHINE } from '../installed-machine.ts';
import type { Pair } from '../machine.ts';
import { listenToChat } from '../observers.ts';
import { DATA_DISK, type Guest } from './guest.ts';
import { bmcAddress, guestAddress, hostAddress } from './networks.ts';

const CHAT_PORT = 8065;
/** A guest on a busy host can stall for seconds. */
const TIMING = { profile: 'wide-area', 'heartbeat-interval': '1s', 'suspicion-timeout': '6s' };
/** One run of a shell agent costs a guest seconds of processor time. */
const MONITOR_SECONDS = 180;
const DRBD_PARAMETERS = { drbd_resource: 'data', adjust_master_score: '5 10 1000 10000' };

/**
 * Creates the volume with the settings of `nyxctl replicate`, a faster resynchronization and a longer ping timeout. The
 * command itself would add minutes, and is run by `test:drbd`.
 */
async function createVolume(guests: Pair): Promise<void> {
  const resource = `resource data {
  device /dev/drbd0;
  disk ${DATA_DISK};
  meta-disk internal;
  disk { on-io-error detach; fencing resource-and-stonith; c-plan-ahead 0; resync-rate 20M; }
  handlers { fence-peer "/run/nyx/programs/drbd-fence-peer data"; }
  net { protocol C; after-sb-0pri discard-zero-changes; after-sb-1pri discard-secondary; ping-timeout 30; }
${guests.map(({ name }, index) => `  on ${name} { address ${guestAddress('link0', index)}:7788; }\n`).join('')}}
`;
  await Promise.all(
    guests.map(async (guest) => {
      await guest.write('/etc/drbd.d/data.res', resource);
      await guest.must("sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf && mkdir /srv/nyx");
      await guest.must('drbdadm create-md --force data && drbdadm up data && drbdsetup wait-connect 0');
    }),
  );
  // Both disks contain only zeros, so they need no initial synchronization.
  await guests[0].must('drbdadm new-current-uuid --clear-bitmap data/0 && drbdadm primary data');
  await guests[0].must('mkfs.ext4 -q -E nodiscard /dev/drbd0 && drbdadm secondary data');
}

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
    files: {
      agent: 'ocf:heartbeat:Filesystem',
      parameters: { device: '/dev/drbd0', directory: '/srv/nyx', fstype: 'ext4' },
    },
    address: { agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: SERVICE_ADDRESS, cidr_netmask: '24' } },
    page: { agent: 'ocf:heartbeat:nginx' },
    chat: { agent: 'ocf:nyx:Mattermost', parameters: { webhook: { secret: 'mattermost' } } },
  };
  return {
    cluster: 'web',
    nodes: Object.fromEntries(guests.map(({ name }, index) => [name, node(index)])),
    key: '/etc/nyx/cluster.key',
    fencing: Object.fromEntries(guests.map(({ name }, index) => [`power-${name}`, device(name, index)])),
    resources: {
      data: { promotable: {}, primitive: { agent: 'ocf:linbit:drbd', parameters: DRBD_PARAMETERS } },
      site: { group },
    },
    constraints: [{ colocate: 'site', with: 'promoted data' }, { order: ['promote data', 'site'] }],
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
  const configuration = withLongTimeouts(stringify(configurationFor(guests, sections)), TIMING, MONITOR_SECONDS);
  await Promise.all(
    guests.map(async (guest) => {
      for (const [name, secret] of Object.entries({ ...secrets, mattermost, bmc: BMC_PASSWORD }))
        await guest.write(`/etc/nyx/secrets/${name}`, secret, '600');
      await guest.must('base64 -d | install -m 600 /dev/stdin /etc/nyx/cluster.key', key);
      await guest.write('/etc/nyx/nyx.yaml', configuration);
      await guest.write(SITE, documentedBlock('guides/drbd.md', SITE));
      await guest.must(EXTEND_DRBD_TIMEOUTS);
      await guest.write('/etc/systemd/system/nyxd.service.d/slow.conf', `${SLOW_MACHINE}WatchdogSec=10min\n`);
      await guest.must(
        'cp /opt/lib/systemd/system/nyxd.service /lib/systemd/system && systemctl enable --no-reload nyxd',
      );
    }),
  );
  await createVolume(guests);
  await Promise.all(guests.map((guest) => guest.must('systemctl start nyxd && sync')));
}
