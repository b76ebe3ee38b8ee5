/** The configurations that the matrices run: one service of each shape, beside a resource that depends on nothing. */
import { agentOf, DATA, deviceOf, nameOfNode } from '../world/documents.ts';

/** The node on which every resource starts, and on which a fault of one node lies. */
export const HOME = nameOfNode(1);
export const PEER = nameOfNode(2);
/** The resource that is unrelated to the service, and must be managed as usual whatever happens to the service. */
export const BYSTANDER = 'backup';

/** A top-level resource. With several members, it is or contains a group. */
interface Layer {
  readonly id: string;
  readonly members: readonly string[];
  readonly clone?: 'clone' | 'promotable';
  readonly notifies?: boolean;
  readonly migrates?: boolean;
}

export interface Shape {
  /** Each layer is ordered after the previous one. */
  readonly layers: readonly [Layer, ...Layer[]];
  /** If true, the layers are not colocated, and the second prefers `PEER`. */
  readonly isSpread?: boolean;
}

const primitive = (id: string): Layer => ({ id, members: [id] });
const APP = primitive('app');
const CACHE: Layer = { ...primitive('cache'), clone: 'clone' };
const PROMOTABLE: Layer = { ...primitive(DATA), clone: 'promotable' };

export const SHAPES = {
  primitive: { layers: [primitive('db')] },
  migrating: { layers: [{ ...primitive('guest'), migrates: true }] },
  chain: { layers: [primitive('db'), APP, primitive('proxy')], isSpread: true },
  group: { layers: [{ id: 'service', members: ['disk', 'address', 'web'] }] },
  clone: { layers: [CACHE, APP] },
  'notified-clone': { layers: [{ ...CACHE, notifies: true }, APP] },
  'cloned-group': { layers: [{ id: 'stack', members: ['store', 'front'], clone: 'clone' }, APP] },
  promotable: { layers: [PROMOTABLE, APP] },
  'notified-promotable': { layers: [{ ...PROMOTABLE, notifies: true }, APP] },
  'promotable-group': { layers: [{ id: 'stack', members: [DATA, 'front'], clone: 'promotable' }, APP] },
} as const satisfies Readonly<Record<string, Shape>>;

/** The primitives of the service, in start order. */
export const serviceOf = ({ layers }: Shape): readonly string[] => layers.flatMap(({ members }) => members);

/** The primitives that run on every node. */
export const clonedIn = ({ layers }: Shape): readonly string[] =>
  layers.flatMap(({ members, clone }) => (clone ? members : []));

/** An operation that can have an `on-fail` policy. */
export type PolicyOperation = 'start' | 'stop' | 'promote' | 'demote' | 'monitor' | 'promoted-monitor';

/** The settings of one cell. Those for a single resource apply to `subject`. */
export interface CellSettings {
  readonly shape: Shape;
  readonly nodeCount: number;
  /** The timeout of every operation. */
  readonly timeoutMs: number;
  readonly subject: string;
  readonly onFail?: { readonly operation: PolicyOperation; readonly policy: string };
  /** A parameter, whose change restarts the resource. */
  readonly variant?: number;
  readonly isUnmanaged?: boolean;
  /** If true, the first layer must not run on `HOME`. */
  readonly isBanned?: boolean;
  /** If true, the last layer is left out. */
  readonly lacksLastLayer?: boolean;
}

function primitiveEntry({ subject, onFail, variant }: CellSettings, { clone }: Layer, id: string): object {
  const policyOf = (operation: PolicyOperation): object =>
    id === subject && onFail?.operation === operation ? { 'on-fail': onFail.policy } : {};
  const monitor = { interval: '1s', ...policyOf('monitor') };
  const promotedMonitor = { interval: '900ms', role: 'Promoted', ...policyOf('promoted-monitor') };
  const ofRoles = {
    monitor: [{ ...monitor, role: 'Unpromoted' }, promotedMonitor],
    promote: policyOf('promote'),
    demote: policyOf('demote'),
  };
  return {
    agent: agentOf(id),
    ...(id === subject && variant !== undefined && { parameters: { variant } }),
    operations: {
      start: policyOf('start'),
      stop: policyOf('stop'),
      ...(clone === 'promotable' ? ofRoles : { monitor }),
    },
  };
}

function layerEntry(settings: CellSettings, layer: Layer): object {
  const { id, members, clone, notifies = false, migrates } = layer;
  const group = Object.fromEntries(members.map((member) => [member, primitiveEntry(settings, layer, member)]));
  const single = members.length === 1 ? group[id] : undefined;
  return {
    ...(clone && { [clone]: { notify: notifies } }),
    ...(single ? (clone ? { primitive: single } : single) : { group }),
    ...(migrates && { 'live-migration': true }),
    ...(settings.isUnmanaged && members.includes(settings.subject) && { 'is-managed': false }),
  };
}

function constraintsOf(settings: CellSettings, layers: readonly Layer[], nodes: readonly string[]): readonly object[] {
  const { isSpread } = settings.shape;
  const ofLayer = ({ id, clone }: Layer, index: number): readonly object[] => {
    const below = layers[index - 1];
    const isOnPromoted = below?.clone === 'promotable';
    // The simulated agents set the same score on every node, so constraints choose the primary.
    const scores = nodes.map((node) => ({ locate: `promoted ${id}`, prefer: node, score: node === HOME ? 11 : 10 }));
    const isBanned = settings.isBanned && !below;
    return [
      ...(clone === 'promotable' ? scores : []),
      ...(clone || isBanned ? [] : [{ locate: id, prefer: isSpread && index === 1 ? PEER : HOME, score: 1 }]),
      ...(below ? [{ order: [isOnPromoted ? `promote ${below.id}` : below.id, id] }] : []),
      ...(below && !isSpread ? [{ colocate: id, with: isOnPromoted ? `promoted ${below.id}` : below.id }] : []),
      ...(isBanned ? [{ locate: id, avoid: HOME, score: 'must' }] : []),
    ];
  };
  return [...layers.flatMap(ofLayer), { locate: BYSTANDER, prefer: HOME, score: 1 }];
}

/** Returns the configuration file of a cell. */
export function cellDocument(settings: CellSettings): string {
  const ids = Array.from({ length: settings.nodeCount }, (_, index) => index + 1);
  const layers = settings.shape.layers.slice(0, settings.lacksLastLayer ? -1 : undefined);
  const entry = (key: string, value: object): string => `  ${key}: ${JSON.stringify(value)}`;
  const device = { agent: 'fence_lab', action: 'reboot', timeout: '5s', parameters: { power_timeout: 5 } };
  return [
    'cluster: simulated',
    'nodes:',
    ...ids.map((id) => entry(nameOfNode(id), { id, links: [`10.1.0.${id}`] })),
    'key-file: /etc/nyx/cluster.key',
    'fencing:',
    ...ids.map((id) => entry(deviceOf(id), { ...device, targets: [nameOfNode(id)] })),
    'alerts: { chat: { to: webhook, webhook: "http://10.1.0.100/chat" } }',
    'resources:',
    ...[...layers, primitive(BYSTANDER)].map((layer) => entry(layer.id, layerEntry(settings, layer))),
    'constraints:',
    ...constraintsOf(settings, layers, ids.map(nameOfNode)).map((each) => `  - ${JSON.stringify(each)}`),
    `defaults: { retry: true, operation-timeout: ${settings.timeoutMs}ms }`,
    '',
  ].join('\n');
}
