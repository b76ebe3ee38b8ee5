/**
 * Rarely used configuration settings that simulations add at random, to test the manager with them under faults. The
 * scheduler's own tests check what they mean.
 *
 * With any combination of these settings, every resource can run once failures have expired, provided that no node is
 * in standby and the temporary settings have been removed.
 */
import type { SeededRandom } from '../../world/seeded-random.ts';
import { valuesOf } from './schema-keys.ts';

/** The place in the configuration where a setting is inserted. */
export type SettingPlace =
  | 'document'
  | 'options'
  | 'defaults'
  | 'nodes'
  | 'first node'
  | 'attributes'
  | 'attributes of the first node'
  | 'devices'
  /** Adds a fence device for each node. */
  | 'more devices'
  | 'resources'
  | 'constraints'
  /** Applies the setting to every resource that is not a clone. */
  | 'primitives'
  /** Applies the setting to every primitive outside the service group. */
  | 'singles'
  | 'their operations'
  | 'their monitor'
  | 'their other monitors'
  | 'promotable'
  | 'its operations'
  | 'its monitor'
  | 'its other monitors';

/**
 * A rarely used setting, as the YAML to insert into each section of the generated configuration. In the settings of a
 * node or a fence device, `$ID` stands for the node ID.
 */
export interface RareSetting extends Partial<Readonly<Record<SettingPlace, string>>> {
  /** The names of the resources that `resources` adds, as they appear in the cluster state. */
  readonly runs?: readonly string[];
  /** True if the added resources may be unable to run while the service group is blocked. */
  readonly dependsOnService?: boolean;
  /** True if the setting can keep a resource from running. An operator removes it after the fault phase. */
  readonly isTemporary?: boolean;
  /** The node on which every primitive that is not cloned gets an additional parameter. */
  readonly parametersOn?: string;
  /** The quorum options. The ring reads them when it starts, so they never change during a simulation. */
  readonly quorum?: { readonly twoNode: boolean; readonly waitForAll: boolean };
}

const DUMMY_KEYS = 'agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s } }';
const DUMMY = `{ ${DUMMY_KEYS} }`;
const EVERY_NODE = 'weekdays 1-7';

/** Returns one setting for each value that the schema allows for the key. */
const forEach = (key: string, setting: (value: string) => RareSetting): readonly RareSetting[] =>
  valuesOf(key).map(setting);

/** Adds a primitive with a constraint that ties it to the service group. */
const constrained = (id: string, constraints: string): RareSetting => ({
  resources: `${id}: ${DUMMY}`,
  runs: [id],
  dependsOnService: true,
  constraints,
});

/** Adds a clone that runs on every node, with a constraint that makes the service depend on it. */
const cache = (settings: string, constraints: string): RareSetting => ({
  resources: `cache: { clone: { ${settings} }, primitive: ${DUMMY} }`,
  runs: ['cache'],
  constraints,
});

const onFail = (place: SettingPlace, ...policies: readonly string[]): readonly RareSetting[] =>
  policies.map((policy) => ({ [place]: `on-fail: ${policy}` }));

/** Groups of mutually exclusive settings. A generated configuration uses at most one setting from each group. */
export const RARE_SETTINGS: readonly (readonly RareSetting[])[] = [
  onFail('their monitor', 'stop', 'standby', 'fence', 'restart'),
  onFail('its monitor', 'demote', 'stop', 'standby'),
  [
    ...['stop', 'standby', 'fence', 'restart'].map((policy) => ({
      'their operations': `start: { on-fail: ${policy} }`,
    })),
    { 'their operations': 'stop: { on-fail: fence, timeout: 10s }' },
  ],
  [
    { 'their other monitors': '{ interval: 7s, role: Stopped }' },
    { 'their other monitors': '{ interval: 25s, check-level: 10 }' },
  ],
  [{ defaults: 'migration-threshold: 1' }, { defaults: 'migration-threshold: never' }],
  [{ primitives: 'critical: false' }, { primitives: 'priority: 10' }],
  forEach('defaults.multiple-active', (policy) => ({
    primitives: `multiple-active: ${policy}`,
    isTemporary: policy === 'block' || policy === 'stop-only',
  })),
  [{ promotable: 'ordered: true' }, { promotable: 'interleave: false' }, { promotable: 'minimum: 1' }],
  [
    cache('notify: true', '{ order: [cache, service] }'),
    cache('ordered: true, interleave: false', '{ order: [cache, service] }'),
    cache('minimum: 1', '{ order: [cache, service] }'),
    cache('', '{ colocate: service, with: cache }'),
  ],
  ['instances: 2', 'instances: 2, notify: true', 'instances: 2, ordered: true'].map((settings) => ({
    resources: `pair: { clone: { ${settings} }, primitive: ${DUMMY} }`,
    runs: ['pair'],
  })),
  ['', ', notify: true'].map((more) => ({
    resources: `shard: { clone: { instances: 3, per-node: 2, unique: true${more} }, primitive: ${DUMMY} }`,
    runs: ['shard:0', 'shard:1', 'shard:2'],
  })),
  ['', 'notify: true', 'ordered: true'].map((settings) => ({
    resources: `stack: { clone: { ${settings} }, group: { store: ${DUMMY}, front: ${DUMMY} } }`,
    runs: ['store', 'front'],
  })),
  [{ defaults: 'live-migration: true' }],
  forEach('options.without-quorum', (policy) => ({ options: `without-quorum: ${policy}` })),
  [{ options: 'start-failure-is-fatal: false' }, { defaults: 'retry: false' }],
  [{ options: 'concurrent-starts: 1' }, { options: 'concurrent-starts: 2' }],
  [{ document: 'time-zone: Asia/Tokyo' }],
  [{ devices: 'delay: 2s' }],
  [
    ...forEach('placement.strategy', (strategy) => ({
      document: `placement: { strategy: ${strategy} }`,
      nodes: 'capacity: { memory: 100 }',
      primitives: 'utilization: { memory: 10 }',
    })),
    ...forEach('placement.health.strategy', (strategy) => ({
      document: `placement: { health: { strategy: ${strategy}, base: 10, green: 5, yellow: -50, red: never } }`,
      'attributes of the first node': '"#health-disk": red',
      isTemporary: true,
    })),
    {
      document: 'placement: { opt-in: true }',
      constraints: `{ locate: service, prefer: ${EVERY_NODE} }`,
      isTemporary: true,
    },
  ],
  [
    { constraints: '{ locate: service, prefer: node-2, score: must }' },
    { constraints: '{ locate: service, prefer: node != node-2, score: 500 }' },
    { constraints: '{ locate: service, prefer: rack = a }', attributes: 'rack: a' },
    { constraints: `{ locate: service, prefer: ${EVERY_NODE}, score-attribute: weight }`, attributes: 'weight: $ID00' },
    { constraints: '{ locate: service, prefer: weekdays 1-7 and node = node-2, score: 1000 }' },
  ],
  [
    { constraints: '{ locate: service, avoid: node-1, score: must, discovery: never }' },
    { constraints: '{ locate: service, prefer: node != node-1, discovery: exclusive }' },
    { constraints: '{ locate: service, avoid: node-1, discovery: always }' },
  ],
  forEach('defaults.requires', (value) => ({ singles: `requires: ${value}` })),
  forEach('defaults.requires', (value) => ({
    resources: `light: { ${DUMMY_KEYS}, requires: ${value} }`,
    runs: ['light'],
  })),
  ['quorum', 'nothing'].map((value) => ({
    resources: `beacon: { clone: { instances: 2 }, primitive: ${DUMMY}, requires: ${value} }`,
    runs: ['beacon'],
  })),
  [
    constrained('tied', '{ separate: tied, from: service }'),
    constrained('tied', '{ separate: tied, from: service, score: 500, influence: false }'),
    { ...constrained('tied', '{ separate: tied, from: service, by: room }'), attributes: 'room: r$ID' },
    { ...constrained('tied', '{ colocate: tied, with: service, by: room, score: 500 }'), attributes: 'room: a' },
  ],
  [
    ...forEach('constraints.*.kind', (kind) => constrained('later', `{ order: [service, later], kind: ${kind} }`)),
    constrained('later', '{ order: [service, later], symmetrical: false }'),
    constrained('later', '{ order: [{ any: [disk, web] }, later] }'),
  ],
  [
    { 'more devices': 'spare-$ID: { agent: fence_lab, targets: [node-$ID] }' },
    { 'more devices': 'supply-$ID: { agent: fence_lab, targets: [node-$ID] }', devices: 'with: [supply-$ID]' },
    { devices: 'timeout: 10s, plugs: { node-$ID: outlet-$ID }, parameters: { retries: 1 }' },
  ],
  [{ parametersOn: 'node-1' }, { parametersOn: 'node-2' }],
  [{ defaults: 'when: { weekdays 1-7: { stickiness: 0 } }' }],
  [{ document: `templates: { plain: ${DUMMY} }`, resources: 'copy: { template: plain }', runs: ['copy'] }],
  [
    { singles: 'target-role: Started' },
    { singles: 'target-role: Stopped', isTemporary: true },
    { defaults: 'target-role: Unpromoted', isTemporary: true },
  ],
  [
    { singles: 'maintenance: true', isTemporary: true },
    { 'first node': 'maintenance: true', isTemporary: true },
    { document: 'maintenance: true', isTemporary: true },
  ],
  [
    {
      resources: `dual: { promotable: { promoted: 2, promoted-per-node: 1, promotion-scores: false }, primitive: ${DUMMY} }`,
      runs: ['dual'],
      constraints: `{ locate: promoted dual, prefer: ${EVERY_NODE} }`,
    },
  ],
  ['Started', 'Promoted', 'Unpromoted'].map((role) => ({ 'its other monitors': `{ interval: 7s, role: ${role} }` })),
  [{ 'its operations': 'promote: { on-fail: demote }, demote: { timeout: 10s }, notify: { timeout: 5s }' }],
  [{ 'their operations': 'migrate-to: { timeout: 10s }, migrate-from: { timeout: 5s }, probe: { timeout: 20s }' }],
  [{ defaults: 'operation-timeout: 5s' }],
  [{ options: 'fencing-grace-period: 0s' }, { options: 'fencing-grace-period: 5s' }],
  [true, false].map((waitForAll) => ({
    document: `quorum: { two-node: false, wait-for-all: ${waitForAll} }`,
    quorum: { twoNode: false, waitForAll },
  })),
];

/** The probability that a configuration has a setting from a given group. */
const SETTING_PROBABILITY = 0.2;

/** Draws one setting from the group, or none. */
export const drawSetting = (choices: readonly RareSetting[], random: SeededRandom): readonly RareSetting[] =>
  random.chance(SETTING_PROBABILITY) ? [random.pick(choices)] : [];

/** True if the settings fence a node when a start or monitor operation fails. */
export const fencesOnFailure = (settings: readonly RareSetting[] = []): boolean =>
  settings.some((setting) => Object.values(setting).join().includes('on-fail: fence'));
