/**
 * Generates the configurations of simulated clusters: a service group, optionally on a promotable disk, and a few
 * standalone resources.
 */
import type { RareSetting, SettingPlace } from './rare-settings.ts';
import { rackAttributeOf, type Shape, shapeResourceLines } from './shapes.ts';
import { thingOf } from './things.ts';

export interface WitnessTerms {
  /** Each number is a separate store. */
  readonly store: number;
  /** The timeout of the watchdogs, or `null` for none. */
  readonly watchdogMs: number | null;
  readonly timeoutMs: number;
  readonly isDisarmed: boolean;
  readonly checkIntervalMs?: number;
}

export const WITNESS: WitnessTerms = { store: 1, watchdogMs: 3000, timeoutMs: 1500, isDisarmed: false };

/** Returns the `witness` section of a configuration, as one line. */
export function witnessSection({
  store,
  watchdogMs,
  timeoutMs,
  isDisarmed,
  checkIntervalMs = 2000,
}: WitnessTerms): string {
  const watchdog = watchdogMs === null ? '' : `\nwatchdog: { self-fencing: true, timeout: ${watchdogMs}ms }`;
  return `witness: { backend: etcd, url: "https://10.2.0.${store}:2379", timeout: ${timeoutMs}ms, check-interval: ${checkIntervalMs}ms, disarmed: ${isDisarmed} }${watchdog}`;
}

/** A second fencing level for each node. Its first device is then a BMC. */
export interface LevelTerms {
  /** With 2, the host has two power supplies, and the second PDU is listed under `with`. */
  readonly pdus: 1 | 2;
  /** The `power_timeout` of each level, if it is configured. */
  readonly powerTimeoutS?: { readonly bmc: number; readonly pdu: number };
}

export interface VolumeTerms {
  /** True if the agent gives a promotion score to a disk that is only `Consistent`, as recommended with a witness. */
  readonly promotesConsistent: boolean;
  /** True if DRBD replicates over the cluster link, so that a partition also separates the replicas. */
  readonly usesClusterLink?: boolean;
}

/** The configuration settings that simulated operators can change. */
export interface DocumentTerms {
  /** The node IDs. */
  readonly nodes: readonly number[];
  /** The quorum votes of each node, in order of node ID. By default, each node has one. */
  readonly votes?: readonly number[];
  /** The `events` of a second alert recipient. */
  readonly alertEvents?: readonly string[];
  readonly hasSpareLink?: boolean;
  readonly hasClientProbe?: boolean;
  readonly resources: readonly string[];
  /** Makes {@link DATA} a DRBD volume on the first two nodes. Otherwise it has no data, and any node can be promoted. */
  readonly volume?: VolumeTerms;
  /** Makes {@link DATA} a database, whose replicas are not retried because they may be stale. */
  readonly isDatabase?: boolean;
  /** Generated resources and constraints, in addition to `resources`. */
  readonly shape?: Shape;
  readonly stickiness: number;
  /** The value of each resource's `variant` parameter. A resource without an entry does not have the parameter. */
  readonly variants: Readonly<Record<string, number>>;
  /** The unmanaged resources. `all` makes every resource unmanaged. */
  readonly unmanaged: 'all' | readonly string[];
  /** When failures expire, such as `30s`. With `never`, only a cleanup clears them. `default` omits the setting. */
  readonly failureTimeout: string;
  /**
   * The fencing method. `disk` is fabric fencing: one device revokes a node's access to a shared disk and leaves the
   * node running. `none` needs a witness.
   */
  readonly fencing: 'devices' | 'disk' | 'unfenced' | 'none';
  /** `null` if there is no witness, but operators may add one. */
  readonly witness?: WitnessTerms | null;
  /** The action that a fence device performs. */
  readonly fenceAction: 'off' | 'reboot';
  readonly levels?: LevelTerms;
  /** The agent's parameter `delay` for each node's first device, in order of node ID. 0 leaves it out. */
  readonly agentDelaysS?: readonly number[];
  readonly settings?: readonly RareSetting[];
  /** The `requires` value of each resource that does not use the default. */
  readonly requires?: Readonly<Record<string, string>>;
  /** The `on-fail` policy of each operation that does not use the default. */
  readonly onFail?: Readonly<Partial<Record<string, 'block' | 'ignore' | 'standby'>>>;
  readonly multipleActive?: 'block';
}

/** The fence agent that revokes a host's access to the shared disk and leaves the host running. */
export const SHARED_DISK = 'fence_disk';

export const SERVICE = 'service';
export const SERVICE_ADDRESS = 'http://10.1.0.200/';
/** The members of the service group, in start order. */
export const SERVICE_MEMBERS: readonly string[] = ['disk', 'address', 'web'];
/** A promotable clone that is promoted on the node that runs the service. */
export const DATA = 'data';
/** The maximum number of nodes on which each clone may run at once. Includes clone names used only in tests. */
const CLONE_PLACES: Readonly<Record<string, number>> = {
  [DATA]: Infinity,
  cache: Infinity,
  store: Infinity,
  front: Infinity,
  dual: Infinity,
  pair: 2,
  beacon: 2,
};
/** The IDs of a generated shape add a suffix to these names, as in `cache-b`. */
const kindOf = (resource: string): string => thingOf(resource).replace(/-[a-z]\d?$/, '');
/**
 * Returns on how many nodes the resource may run at once. Each instance of a unique clone counts as a separate
 * resource.
 */
export const nodesAllowedFor = (resource: string): number => CLONE_PLACES[kindOf(resource)] ?? 1;
/** Returns on how many nodes the resource may be promoted at once. */
export const promotionsAllowedFor = (resource: string): number => (kindOf(resource) === 'dual' ? 2 : 1);
/** The resource that uses live migration. */
export const MIGRATING = 'mail';
/** The standalone resources, which are not in the service group. */
export const SINGLE_RESOURCES: readonly string[] = ['mail', 'backup', 'queue'];

export const nameOfNode = (id: number): string => `node-${id}`;
export const deviceOf = (id: number): string => `power-${id}`;
/** The names of simulated fence devices start with one of these, and end with the ID of their target. */
export const DEVICE_KINDS = ['power', 'pdu-a', 'pdu-b'] as const;
export const isPdu = (device: string): boolean => device.startsWith('pdu-');

const AGENTS: Readonly<Record<string, string>> = {
  disk: 'ocf:heartbeat:Filesystem',
  address: 'ocf:heartbeat:IPaddr2',
  web: 'ocf:heartbeat:nginx',
  [DATA]: 'ocf:linbit:drbd',
};

export const agentOf = (resource: string): string => AGENTS[thingOf(resource)] ?? 'ocf:heartbeat:Dummy';

const isUnmanaged = ({ unmanaged }: DocumentTerms, resource: string): boolean =>
  unmanaged !== 'all' && unmanaged.includes(resource);

const parametersOf = ({ variants, volume }: DocumentTerms, resource: string): Readonly<Record<string, string>> => ({
  ...(resource === DATA && volume && { drbd_resource: DATA }),
  ...(resource === DATA && volume?.promotesConsistent && { adjust_master_score: '5 10 1000 10000' }),
  ...(variants[resource] !== undefined && { variant: String(variants[resource]) }),
});

/** Returns the IDs of the nodes that can run {@link DATA} and the service. */
export const serviceNodes = ({ nodes, volume }: DocumentTerms): readonly number[] =>
  volume ? nodes.slice(0, 2) : nodes;

const LOCAL_PARAMETERS = { where: 'here' };

const nodeWithOwnParameters = ({ settings = [], resources }: DocumentTerms, resource: string): string | undefined =>
  resources.includes(resource) && resource !== DATA
    ? settings.find((each) => each.parametersOn)?.parametersOn
    : undefined;

/** Returns the parameters that a resource must have on a node. */
export const expectedParameters = (
  terms: DocumentTerms,
  resource: string,
  node: string,
): Readonly<Record<string, string>> => ({
  ...parametersOf(terms, resource),
  ...(nodeWithOwnParameters(terms, resource) === node ? LOCAL_PARAMETERS : {}),
});

const settingsAt = ({ settings = [] }: DocumentTerms, place: SettingPlace): readonly string[] =>
  settings.flatMap((setting) => setting[place] ?? []);

/**
 * Returns the names, as in the cluster state, of the extra resources that the optional `settings` add to the
 * configuration.
 */
export const addedResources = ({ settings = [] }: DocumentTerms): readonly string[] =>
  settings.flatMap(({ runs = [] }) => runs);

/**
 * Returns the YAML that the optional `settings` add to one section of the configuration. Each item has a leading comma,
 * for appending to a mapping or list.
 */
const more = (terms: DocumentTerms, place: SettingPlace): string =>
  settingsAt(terms, place)
    .map((setting) => `, ${setting}`)
    .join('');

function operationsOf(terms: DocumentTerms, resource: string): string {
  const { monitor: ofMonitor, ...ofOthers } = terms.onFail ?? {};
  const every = `interval: 10s${ofMonitor ? `, on-fail: ${ofMonitor}` : ''}`;
  const oneOff = Object.entries(ofOthers)
    .filter(([operation]) => resource === DATA || operation !== 'promote')
    .map(([operation, policy]) => `, ${operation}: { on-fail: ${policy} }`)
    .join('');
  const whose = resource === DATA ? 'its' : 'their';
  const monitor = `{ ${every}${more(terms, `${whose} monitor`)} }`;
  const others = more(terms, `${whose} other monitors`);
  return `monitor: ${others === '' ? monitor : `[${monitor}${others}]`}${more(terms, `${whose} operations`)}${oneOff}`;
}

function primitiveKeys(terms: DocumentTerms, resource: string): string {
  const ip = terms.shape?.addresses?.[resource];
  const written = { ...parametersOf(terms, resource), ...(ip && { ip }) };
  const parameters = Object.keys(written).length > 0 ? `, parameters: ${JSON.stringify(written)}` : '';
  return `agent: "${agentOf(ip ? 'address' : resource)}"${parameters}, operations: { ${operationsOf(terms, resource)} }`;
}

function resourceLine(terms: DocumentTerms, resource: string): string {
  const requires = terms.requires?.[resource] ? `, requires: ${terms.requires[resource]}` : '';
  const meta = `${isUnmanaged(terms, resource) ? ', is-managed: false' : ''}${requires}`;
  const live = resource === MIGRATING ? ', live-migration: true' : '';
  const primitive = primitiveKeys(terms, resource);
  const node = nodeWithOwnParameters(terms, resource);
  const local = node ? `, parameters-on: { ${node}: ${JSON.stringify(LOCAL_PARAMETERS)} }` : '';
  const single = SERVICE_MEMBERS.includes(resource) ? '' : more(terms, 'singles');
  if (resource !== DATA)
    return `${resource}: { ${primitive}${local}${meta}${live}${more(terms, 'primitives')}${single} }`;
  const retry = terms.isDatabase ? ', retry: false' : '';
  const instances = terms.volume ? ', instances: 2' : '';
  return `${resource}: { promotable: { notify: true${instances}${more(terms, 'promotable')} }, primitive: { ${primitive} }${meta}${retry} }`;
}

/** Constraints that place the disk and make the service follow it. The agent of a volume sets the promotion scores itself. */
const dataConstraints = ({ nodes, volume }: DocumentTerms, hasService: boolean): readonly string[] => [
  ...(volume
    ? nodes.slice(2).map((id) => `  - { locate: ${DATA}, avoid: ${nameOfNode(id)}, score: must }`)
    : nodes.map((id) => `  - { locate: promoted ${DATA}, prefer: ${nameOfNode(id)} }`)),
  ...(hasService
    ? [`  - { colocate: ${SERVICE}, with: promoted ${DATA} }`, `  - { order: [promote ${DATA}, ${SERVICE}] }`]
    : []),
];

const forNode = (id: number, text: string): string => text.replaceAll('$ID', String(id));

function nodeLine(terms: DocumentTerms, id: number): string {
  const attributes = [
    ...settingsAt(terms, 'attributes'),
    ...(id === 1 ? settingsAt(terms, 'attributes of the first node') : []),
    ...(terms.shape ? [rackAttributeOf(id)] : []),
  ];
  const settings = [
    terms.votes ? `, votes: ${terms.votes[id - 1]}` : '',
    more(terms, 'nodes'),
    id === 1 ? more(terms, 'first node') : '',
    attributes.length > 0 ? `, attributes: { ${attributes.join(', ')} }` : '',
  ];
  const spare = terms.hasSpareLink ? `, 10.1.1.${id}` : '';
  return forNode(id, `  ${nameOfNode(id)}: { id: ${id}, links: [10.1.0.${id}${spare}]${settings.join('')} }`);
}

/** The alert recipient that has its own `events`. */
export const PAGER = 'pager';

const secondRecipient = ({ alertEvents }: DocumentTerms): string =>
  alertEvents
    ? `, ${PAGER}: { to: webhook, webhook: "http://10.1.0.100/pager", events: [${alertEvents.join(', ')}] }`
    : '';

/** The power devices of a node, in the order of their levels. */
function switchLines(terms: DocumentTerms, id: number): readonly string[] {
  const { levels, fenceAction } = terms;
  const line = (device: string, rest: string): string => {
    const seconds = levels?.powerTimeoutS?.[isPdu(device) ? 'pdu' : 'bmc'];
    const delayS = isPdu(device) ? undefined : terms.agentDelaysS?.[id - 1];
    const given = [seconds ? `power_timeout: ${seconds}` : [], delayS ? `delay: ${delayS}` : []].flat();
    const parameters = given.length > 0 ? `parameters: { ${given.join(', ')} }, ` : '';
    return `  ${device}: { agent: fence_lab, targets: [${nameOfNode(id)}], ${parameters}action: ${fenceAction}${rest} }`;
  };
  return [
    line(deviceOf(id), forNode(id, more(terms, 'devices'))),
    ...(levels?.pdus === 1 ? [line(`pdu-a-${id}`, '')] : []),
    ...(levels?.pdus === 2 ? [line(`pdu-a-${id}`, `, with: [pdu-b-${id}]`), line(`pdu-b-${id}`, '')] : []),
  ];
}

/** Returns the YAML configuration for the given settings. */
export function documentOf(terms: DocumentTerms): string {
  const { nodes, resources, fencing } = terms;
  const members = SERVICE_MEMBERS.filter((resource) => resources.includes(resource));
  const singles = resources.filter((resource) => !SERVICE_MEMBERS.includes(resource));
  const switches = nodes.flatMap((id) => switchLines(terms, id));
  const reservation = `  reservation: { agent: ${SHARED_DISK}, targets: [${nodes.map(nameOfNode).join(', ')}], unfence: true }`;
  const devices = [
    ...(fencing === 'disk' ? [reservation] : switches),
    ...nodes.flatMap((id) => settingsAt(terms, 'more devices').map((device) => `  ${forNode(id, device)}`)),
  ];
  const constraints = [
    ...(resources.includes(DATA) ? dataConstraints(terms, members.length > 0) : []),
    ...settingsAt(terms, 'constraints').map((constraint) => `  - ${constraint}`),
    ...(terms.shape?.constraints ?? []).map((constraint) => `  - ${constraint}`),
  ];
  const probe = terms.hasClientProbe ? [`    clients: "${SERVICE_ADDRESS}"`] : [];
  const multipleActive = terms.multipleActive ? `, multiple-active: ${terms.multipleActive}` : '';
  const failureTimeout = terms.failureTimeout === 'default' ? '' : `, failure-timeout: ${terms.failureTimeout}`;
  const options = settingsAt(terms, 'options');
  return [
    'cluster: simulated',
    'nodes:',
    ...nodes.map((id) => nodeLine(terms, id)),
    'key-file: /etc/nyx/cluster.key',
    ...(terms.witness ? [witnessSection(terms.witness)] : []),
    ...(fencing === 'none' ? [] : fencing === 'unfenced' ? ['fencing: unfenced'] : ['fencing:', ...devices]),
    `alerts: { chat: { to: webhook, webhook: "http://10.1.0.100/chat" }${secondRecipient(terms)} }`,
    'resources:',
    ...(members.length > 0 ? [`  ${SERVICE}:`, ...probe, '    group:'] : []),
    ...members.map((resource) => `      ${resourceLine(terms, resource)}`),
    ...singles.map((resource) => `  ${resourceLine(terms, resource)}`),
    ...settingsAt(terms, 'resources').map((resource) => `  ${resource}`),
    ...(terms.shape ? shapeResourceLines(terms.shape, (id) => primitiveKeys(terms, id)) : []).map(
      (line) => `  ${line}`,
    ),
    ...(constraints.length > 0 ? ['constraints:', ...constraints] : []),
    ...settingsAt(terms, 'document'),
    ...(options.length > 0 ? [`options: { ${options.join(', ')} }`] : []),
    `defaults: { stickiness: ${terms.stickiness}${failureTimeout}, is-managed: ${terms.unmanaged !== 'all'}${multipleActive}${more(terms, 'defaults')} }`,
    '',
  ].join('\n');
}
