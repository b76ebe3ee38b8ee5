/**
 * Nyx and Pacemaker as the DRBD benchmark runs them: the same resources, agents' parameters and fence devices, and each
 * product's default timing. Only the operations' timeouts and intervals are longer, because a guest is slow.
 */
import { stringify } from 'yaml';
import { newPlacement } from '../../../packages/cli/src/drbd/replica-placement.ts';
import { resourceText } from '../../../packages/cli/src/drbd/replicated-disk.ts';
import { isServing } from '../../../tools/lab/cluster-session.ts';
import { cibWith, corosyncConf, fenceDevice, notOnItself, parametersOf } from '../../../tools/lab/pacemaker.ts';
import { ipmiParametersOf, SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { hasDrbdState, statusOf, submitChange } from '../disk-checks.ts';
import { withLongTimeouts } from '../documented-setup.ts';
import { DEADLINE_MS } from '../findings.ts';
import { clusterKey } from '../installed-machine.ts';
import { type Pair, until } from '../machine.ts';
import { DATA_DISK } from './disks.ts';
import type { Guest } from './guest.ts';
import { bmcAddress, GUEST_NAMES, guestAddress } from './networks.ts';
import { startNyx } from './reference-stack.ts';

/** No monitor is due during a measurement, except the first one after a start or a role change. */
const MONITOR_SECONDS = 600;

const NODES = GUEST_NAMES.map((name, index) => ({
  name,
  id: index + 1,
  links: [guestAddress('link0', index), guestAddress('link1', index)],
  bmc: { ...ipmiParametersOf(index + 1), ip: bmcAddress(index) },
}));
const VOLUME = { drbd_resource: 'data' };
const SERVICE = [
  { id: 'files', type: 'Filesystem', parameters: { device: '/dev/drbd0', directory: '/srv/nyx', fstype: 'ext4' } },
  { id: 'address', type: 'IPaddr2', parameters: { ip: SERVICE_ADDRESS, cidr_netmask: '24' } },
  { id: 'page', type: 'nginx', parameters: {} },
];

/** The DRBD resource file that `nyxctl replicate` writes. */
const DRBD_RESOURCE = resourceText(
  { name: 'data', device: DATA_DISK },
  newPlacement(Object.fromEntries(NODES.map(({ name, links }) => [name, `${links[0]}`])), []),
  8,
  'benchmark',
);

/** Both products get the same root disk, with these additional packages. The nginx agent needs `curl` to request a page. */
export const PRODUCT_PACKAGES = ['pacemaker', 'pacemaker-cli-utils', 'curl'];

/** With `tolerant`, a guest may stall for 6 s before a product or DRBD suspects it. Filling a disk stalls a guest. */
type Detection = 'default' | 'tolerant';
const TOLERANT = {
  nyx: { timing: { profile: 'wide-area', 'heartbeat-interval': '1s', 'suspicion-timeout': '6s' } },
  tokenMs: 6000,
  drbd: 'common { net { ping-timeout 60; } }\n',
};

export interface Product {
  /** The contents of /etc/drbd.d/data.res. */
  readonly drbdResource: string;
  start(guests: Pair<Guest>, detection?: Detection): Promise<void>;
  /** Resolves once both nodes are online, all resources run and the cluster is idle. */
  settle(guest: Guest): Promise<void>;
  setStandby(guest: Guest, isOn: boolean): Promise<void>;
}

const NYX_CONFIGURATION = {
  cluster: 'web',
  nodes: Object.fromEntries(NODES.map(({ name, id, links }) => [name, { id, links }])),
  'key-file': '/etc/nyx/cluster.key',
  fencing: Object.fromEntries(
    NODES.map(({ name, bmc }) => [`power-${name}`, { agent: 'fence_ipmilan', targets: [name], parameters: bmc }]),
  ),
  resources: {
    data: { promotable: {}, primitive: { agent: 'ocf:linbit:drbd', parameters: VOLUME } },
    site: {
      group: Object.fromEntries(
        SERVICE.map(({ id, type, parameters }) => [id, { agent: `ocf:heartbeat:${type}`, parameters }]),
      ),
    },
  },
  constraints: [{ colocate: 'site', with: 'promoted data' }, { order: ['promote data', 'site'] }],
  defaults: { stickiness: 100 },
};

const nyx: Product = {
  drbdResource: DRBD_RESOURCE,
  async start(guests, detection) {
    const document = stringify({ ...NYX_CONFIGURATION, ...(detection === 'tolerant' && TOLERANT.nyx) });
    const [key, configuration] = [clusterKey(), withLongTimeouts(document, MONITOR_SECONDS)];
    await Promise.all(guests.map((guest) => startNyx(guest, configuration, key)));
  },
  async settle(guest) {
    await until('Nyx is ready for a failover', DEADLINE_MS, async () => {
      const status = await statusOf(guest);
      return (status !== null && isServing(status) && status.takeoverGaps?.length === 0) || null;
    });
  },
  setStandby: (guest, isOn) => submitChange(guest, `nodes/${guest.name}/${isOn ? 'standby' : 'unstandby'}`),
};

function primitive(id: string, provider: string, type: string, parameters: Readonly<Record<string, string>>): string {
  const monitors = (type === 'drbd' ? ['role="Promoted"', 'role="Unpromoted"'] : ['']).map(
    (role, index) => `<op id="${id}-monitor-${index}" name="monitor" interval="${MONITOR_SECONDS + index}s" ${role}/>`,
  );
  return `<primitive id="${id}" class="ocf" provider="${provider}" type="${type}">
    <instance_attributes id="${id}-parameters">${parametersOf(id, parameters)}</instance_attributes>
    <operations>${monitors.join('')}</operations>
  </primitive>`;
}

const CLONE = {
  promotable: true,
  notify: true,
  'promoted-max': 1,
  'promoted-node-max': 1,
  'clone-max': 2,
  'clone-node-max': 1,
};

const CIB = cibWith(
  true,
  `${NODES.map(({ name, bmc }) => fenceDevice(name, 'fence_ipmilan', bmc)).join('')}
  <clone id="data-clone">
    <meta_attributes id="data-clone-meta">${parametersOf('data-clone', CLONE)}</meta_attributes>
    ${primitive('data', 'linbit', 'drbd', VOLUME)}
  </clone>
  <group id="site">${SERVICE.map(({ id, type, parameters }) => primitive(id, 'heartbeat', type, parameters)).join('')}</group>`,
  `${GUEST_NAMES.map(notOnItself).join('')}
  <rsc_colocation id="site-with-data" rsc="site" with-rsc="data-clone" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_order id="site-after-data" first="data-clone" first-action="promote" then="site" then-action="start"/>`,
).replace(
  '</configuration>',
  `<op_defaults><meta_attributes id="operations">${parametersOf('operation', { timeout: '600s' })}</meta_attributes></op_defaults>$&`,
);

/** Does what the maintainer scripts of the packages would, and starts the daemons. */
const START_PACEMAKER = `set -e
systemd-sysusers --inline 'g haclient' 'u hacluster -:haclient - /var/lib/pacemaker'
install -d /var/lib/corosync /var/log/corosync
install -d /var/log/pacemaker /var/lib/pacemaker/pengine /var/lib/pacemaker/cores /var/lib/pacemaker/blackbox
chown -R hacluster:haclient /var/lib/pacemaker /var/log/pacemaker
systemctl start pacemaker`;

const pacemaker: Product = {
  drbdResource: DRBD_RESOURCE.replace(
    /fence-peer ".*";/,
    'fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";',
  ),
  async start(guests, detection) {
    const tokenMs = detection === 'tolerant' ? TOLERANT.tokenMs : undefined;
    await Promise.all(
      guests.map(async (guest) => {
        await guest.write('/etc/corosync/corosync.conf', corosyncConf(NODES, tokenMs));
        await guest.write('/var/lib/pacemaker/cib/cib.xml', CIB, '600');
        await guest.must(START_PACEMAKER);
      }),
    );
  },
  async settle(guest) {
    await until('Pacemaker is ready for a failover', DEADLINE_MS, async () => {
      const { stdout } = await guest.run('crm_mon --one-shot --output-as xml');
      const active = stdout.match(/<resource id="[^"]*"[^>]* active="true"[^>]* failed="false"/g) ?? [];
      // Each node runs a fence device and a DRBD instance.
      return active.length === 2 * NODES.length + SERVICE.length || null;
    });
    await guest.must('crm_resource --wait');
    await until('the fence-peer handler has removed its constraint', DEADLINE_MS, async () =>
      (await guest.must('cibadmin --query --scope constraints')).includes('drbd-fence-by-handler') ? null : true,
    );
  },
  setStandby: async (guest, isOn) => void (await guest.must(`crm_standby ${isOn ? '--update on' : '--delete'}`)),
};

export const PRODUCTS: ReadonlyMap<string, Product> = new Map(Object.entries({ nyx, pacemaker }));

const DRBD_DEFAULTS = 'global { usage-count no; cmd-timeout-short 600; cmd-timeout-medium 600; }\n';
const SITE = 'server { listen 80 default_server; root /srv/nyx; add_header X-Nyx-Node $hostname; }\n';
/** Skips the initial synchronization. The page names both nodes, because the client expects the name of the node that serves it. */
const FORMAT = `set -e
drbdadm new-current-uuid --clear-bitmap data
drbdadm primary data
mkdir /tmp/page
echo ${GUEST_NAMES.join(' ')} >/tmp/page/index.html
mkfs.ext4 -q -d /tmp/page /dev/drbd0
drbdadm secondary data`;

/** Creates the volume with a page on it, and leaves DRBD down on both guests. */
export async function createVolume(
  guests: Pair<Guest>,
  { drbdResource }: Product,
  detection?: Detection,
): Promise<void> {
  await Promise.all(
    guests.map(async (guest) => {
      await guest.write(
        '/etc/drbd.d/global_common.conf',
        DRBD_DEFAULTS + (detection === 'tolerant' ? TOLERANT.drbd : ''),
      );
      await guest.write('/etc/drbd.d/data.res', drbdResource);
      await guest.write('/etc/nginx/sites-enabled/default', SITE);
      await guest.must('mkdir -p /srv/nyx && drbdadm create-md --force data && drbdadm up data');
    }),
  );
  await until('DRBD connects', DEADLINE_MS, async () => (await hasDrbdState(guests[0], 'cs:Connected')) || null);
  await guests[0].must(FORMAT);
  for (const guest of guests) await guest.must('drbdadm down data');
}

/** Resolves once the cluster is idle and both replicas are up to date. */
export async function awaitFailoverReadiness(guest: Guest, product: Product): Promise<void> {
  await product.settle(guest);
  await until(
    'both replicas are up to date',
    DEADLINE_MS,
    async () => (await hasDrbdState(guest, 'UpToDate/UpToDate')) || null,
  );
}
