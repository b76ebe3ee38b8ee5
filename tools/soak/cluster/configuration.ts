/**
 * The cluster of the long run: the reference deployment, with the logging agent in the place of DRBD.
 *
 * The built-in agents write no log that the history checker could trust. So the group begins and ends with a logged
 * resource, and the file system, the address and nginx run between those two.
 */
import { serviceOf } from '../../compare/product.ts';
import { nodesConfiguration } from '../../lab/cluster-files.ts';
import { INSTALL_LOGGING_AGENT } from '../../lab/logging-agent.ts';
import { SERVICE_ADDRESS } from '../../lab/topology.ts';

export const NODES = ['nyx-primary', 'nyx-secondary'] as const;
export const LOG_NAME = 'soak';
export const SERVICE = 'nyx-service';
/** The logged resources, by their names in the log. `data` is promotable. */
export const LOGGED = { data: 'data', first: 'first', last: 'last' } as const;

/** The timeouts are long, so that the run can share its machine with other work. */
export const CLUSTER = { nodes: NODES.length, fencingTakesSeconds: 0, timing: 'wide-area' } as const;
export const WITNESS_SETTINGS = { timeout: '10s', watchdog: { timeout: '40s' } };

/** The command that init keeps running on each node. It installs the logging agent beside the standard agents. */
export const NODE_SERVICE = serviceOf(`[ -e /run/ocf ] || cp -a /usr/lib/ocf/resource.d/heartbeat /run/heartbeat
${INSTALL_LOGGING_AGENT}[ ! -e /run/heartbeat ] || mv /run/heartbeat /run/ocf/
exec nyxd`);

/** What differs between the configurations of one run. */
export interface Variant {
  /** Is new in each change, and appears in the document as {@link markOf}. */
  readonly serial: number;
  /** A parameter of the address. Changing it restarts the address and the resources after it. */
  readonly arpCount: number;
  /** Adds a resource whose ID is never used again, which shows whether Nyx forgets removed resources. */
  readonly hasExtra: boolean;
}

export const markOf = ({ serial }: Variant): string => `failure-timeout: ${100_000 + serial}s`;

const SLOW = { timeout: '90s' };
const operations = (...monitor: readonly object[]) => ({
  start: SLOW,
  stop: SLOW,
  monitor: monitor.map((each) => ({ ...each, ...SLOW })),
});
const MONITORED = operations({ interval: '10s' });
const LOGGED_PRIMITIVE = { agent: 'ocf:lab:Logged', operations: MONITORED };

const realResources = ({ arpCount }: Variant) => ({
  res_filesystem: {
    agent: 'ocf:heartbeat:Filesystem',
    parameters: { device: '/srv/nyx-lab/page', directory: '/srv/nyx', fstype: 'none', options: 'bind' },
    operations: MONITORED,
  },
  res_ip: {
    agent: 'ocf:heartbeat:IPaddr2',
    parameters: { ip: SERVICE_ADDRESS, cidr_netmask: 24, nic: 'enp2s0', arp_count: arpCount },
    operations: MONITORED,
  },
  res_nginx: {
    agent: 'ocf:heartbeat:nginx',
    parameters: { configfile: '/etc/nyx-lab/nginx.conf' },
    operations: MONITORED,
  },
  res_mattermost: { agent: 'ocf:nyx:Mattermost', parameters: { webhook: { secret: 'mattermost' } } },
});

function resourceSections(prefix: string, inGroup: object, beside: object): string {
  const data = prefix + LOGGED.data;
  // A monitor without a role would also run on the promoted instance, and count its crash a second time.
  const monitors = operations({ interval: '11s', role: 'Unpromoted' }, { interval: '10s', role: 'Promoted' });
  const resources = {
    [data]: {
      promotable: { notify: true, 'promotion-scores': false },
      primitive: { ...LOGGED_PRIMITIVE, operations: monitors },
    },
    [SERVICE]: {
      group: { [prefix + LOGGED.first]: LOGGED_PRIMITIVE, ...inGroup, [prefix + LOGGED.last]: LOGGED_PRIMITIVE },
    },
    ...beside,
  };
  const constraints = [
    { colocate: SERVICE, with: `promoted ${data}` },
    { order: [`promote ${data}`, SERVICE] },
    // The logging agent sets no promotion score, so these preferences allow the promotion.
    ...NODES.map((node) => ({ locate: `promoted ${data}`, prefer: node, score: 10 })),
  ];
  return `resources: ${JSON.stringify(resources)}\nconstraints: ${JSON.stringify(constraints)}\n`;
}

/** The configuration that the history checker reads. It has only the logged resources. */
export const HISTORY_DOCUMENT = nodesConfiguration(CLUSTER) + resourceSections('', {}, {});

/** Returns the configuration that the cluster runs. `witness` is the section of that name. */
export function documentOf(variant: Variant, witness: string): string {
  const extra = variant.hasExtra ? { [`${LOG_NAME}-extra${variant.serial}`]: LOGGED_PRIMITIVE } : {};
  const defaults = `defaults: { stickiness: 100, migration-threshold: 3, ${markOf(variant)} }\n`;
  return (
    nodesConfiguration(CLUSTER) + witness + resourceSections(`${LOG_NAME}-`, realResources(variant), extra) + defaults
  );
}
