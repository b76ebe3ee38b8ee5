/** The configuration documents of managed worlds: a service in a group, perhaps on a promotable disk, and a few resources beside it. */
import type { RareSetting, SettingPlace } from './rare-settings.ts';
import { type TicketTerms, ticketConstraint } from './tickets.ts';

/** What a document says, as far as operators change it here. */
export interface DocumentTerms {
  /** Ids of the nodes. */
  readonly nodes: readonly number[];
  readonly resources: readonly string[];
  readonly stickiness: number;
  /** The value of a parameter, by resource; where there is none the parameter is not set. */
  readonly variants: Readonly<Record<string, number>>;
  /** Never started or stopped; `all`: maintenance. */
  readonly unmanaged: 'all' | readonly string[];
  /** How failures end: `30s`, or `never` without a cleanup. */
  readonly failureTimeout: string;
  /** `disk`: one device, which cuts nodes off from a disk that they share and leaves them running. */
  readonly fencing: 'devices' | 'disk' | 'unfenced';
  /** What a device does with its node. */
  readonly fenceAction: 'off' | 'reboot';
  readonly settings?: readonly RareSetting[];
  readonly tickets?: readonly TicketTerms[];
  /** What follows the failure of an operation, where that is not a recovery. */
  readonly onFail?: Readonly<Partial<Record<string, 'block' | 'ignore'>>>;
}

/** The agent of the device that cuts hosts off from the disk which they share, and leaves them running. */
export const SHARED_DISK = 'fence_disk';

export const SERVICE = 'service';
/** Members of the group, in their order. */
export const SERVICE_MEMBERS: readonly string[] = ['disk', 'address', 'web'];
/** Runs on every node and is promoted on one, where the service runs. */
export const DATA = 'data';
/** On how many nodes each clone may run at once, by the names that tests use too. */
const CLONE_PLACES: Readonly<Record<string, number>> = {
  [DATA]: Infinity,
  cache: Infinity,
  store: Infinity,
  front: Infinity,
  pair: 2,
};
/** On how many nodes the resource may run at once. An instance of a unique clone is a resource of its own. */
export const nodesAllowedFor = (resource: string): number => CLONE_PLACES[resource] ?? 1;
/** It moves without a stop. */
export const MIGRATING = 'mail';
/** Resources that stand alone. */
export const SINGLE_RESOURCES: readonly string[] = ['mail', 'backup', 'queue'];

export const nameOfNode = (id: number): string => `node-${id}`;
export const deviceOf = (id: number): string => `power-${id}`;

const AGENTS: Readonly<Record<string, string>> = {
  disk: 'ocf:heartbeat:Filesystem',
  address: 'ocf:heartbeat:IPaddr2',
  web: 'ocf:heartbeat:nginx',
  [DATA]: 'ocf:linbit:drbd',
};

export const agentOf = (resource: string): string => AGENTS[resource] ?? 'ocf:heartbeat:Dummy';

const isUnmanaged = ({ unmanaged }: DocumentTerms, resource: string): boolean =>
  unmanaged !== 'all' && unmanaged.includes(resource);

export const parametersOf = ({ variants }: DocumentTerms, resource: string): Readonly<Record<string, string>> =>
  variants[resource] === undefined ? {} : { variant: String(variants[resource]) };

const settingsAt = ({ settings = [] }: DocumentTerms, place: SettingPlace): readonly string[] =>
  settings.flatMap((setting) => setting[place] ?? []);

/** The names on record of what rare settings add to the resources. */
export const addedResources = ({ settings = [] }: DocumentTerms): readonly string[] =>
  settings.flatMap(({ runs = [] }) => runs);

/** What is written at the place, to follow other entries of a mapping or a list. */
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
  if (resource === DATA) return `monitor: { ${every}${more(terms, 'its monitor')} }${oneOff}`;
  const monitor = `{ ${every}${more(terms, 'their monitor')} }`;
  const others = more(terms, 'their other monitors');
  return `monitor: ${others === '' ? monitor : `[${monitor}${others}]`}${more(terms, 'their operations')}${oneOff}`;
}

function resourceLine(terms: DocumentTerms, resource: string): string {
  const managed = isUnmanaged(terms, resource) ? ', is-managed: false' : '';
  const live = resource === MIGRATING ? ', live-migration: true' : '';
  const written = parametersOf(terms, resource);
  const parameters = Object.keys(written).length > 0 ? `, parameters: ${JSON.stringify(written)}` : '';
  const primitive = `agent: "${agentOf(resource)}"${parameters}, operations: { ${operationsOf(terms, resource)} }`;
  if (resource !== DATA) return `${resource}: { ${primitive}${managed}${live}${more(terms, 'primitives')} }`;
  return `${resource}: { promotable: { notify: true${more(terms, 'promotable')} }, primitive: { ${primitive} }${managed} }`;
}

/** The service follows the promoted disk, which may be promoted on any node. */
const dataConstraints = (nodes: readonly number[], hasService: boolean): readonly string[] => [
  ...nodes.map((id) => `  - { locate: promoted ${DATA}, prefer: ${nameOfNode(id)} }`),
  ...(hasService
    ? [`  - { colocate: ${SERVICE}, with: promoted ${DATA} }`, `  - { order: [promote ${DATA}, ${SERVICE}] }`]
    : []),
];

/** The document that says it. */
export function documentOf(terms: DocumentTerms): string {
  const { nodes, resources, fencing, fenceAction } = terms;
  const members = SERVICE_MEMBERS.filter((resource) => resources.includes(resource));
  const singles = resources.filter((resource) => !SERVICE_MEMBERS.includes(resource));
  const switches = nodes.map(
    (id) =>
      `  ${deviceOf(id)}: { agent: fence_lab, targets: [${nameOfNode(id)}], action: ${fenceAction}${more(terms, 'devices')} }`,
  );
  const reservation = `  reservation: { agent: ${SHARED_DISK}, targets: [${nodes.map(nameOfNode).join(', ')}], unfence: true }`;
  const devices = fencing === 'disk' ? [reservation] : switches;
  const constraints = [
    ...(resources.includes(DATA) ? dataConstraints(nodes, members.length > 0) : []),
    ...settingsAt(terms, 'constraints').map((constraint) => `  - ${constraint}`),
    ...(terms.tickets ?? []).map((need) => `  - ${ticketConstraint(need)}`),
  ];
  return [
    'cluster: simulated',
    'nodes:',
    ...nodes.map((id) => `  ${nameOfNode(id)}: { id: ${id}, links: [10.1.0.${id}]${more(terms, 'nodes')} }`),
    'key: /etc/nyx/cluster.key',
    ...(fencing === 'unfenced' ? ['fencing: unfenced'] : ['fencing:', ...devices]),
    'alerts: { chat: { to: webhook, webhook: "http://10.1.0.100/chat" } }',
    'resources:',
    ...(members.length > 0 ? [`  ${SERVICE}:`, '    group:'] : []),
    ...members.map((resource) => `      ${resourceLine(terms, resource)}`),
    ...singles.map((resource) => `  ${resourceLine(terms, resource)}`),
    ...settingsAt(terms, 'resources').map((resource) => `  ${resource}`),
    ...(constraints.length > 0 ? ['constraints:', ...constraints] : []),
    ...settingsAt(terms, 'document'),
    `defaults: { stickiness: ${terms.stickiness}, failure-timeout: ${terms.failureTimeout}, is-managed: ${terms.unmanaged !== 'all'}${more(terms, 'defaults')} }`,
    '',
  ].join('\n');
}
