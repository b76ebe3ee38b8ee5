/**
 * Rarely used configuration settings that simulations add at random, to test the manager with them under faults. The
 * scheduler's own tests check what they mean.
 *
 * With any combination of these settings, every resource can run once failures have expired, provided that no node is
 * in standby.
 */

/** The place in the configuration where a setting is inserted. */
export type SettingPlace =
  | 'document'
  | 'defaults'
  | 'nodes'
  | 'devices'
  | 'resources'
  | 'constraints'
  /** Applies the setting to every resource that is not a clone. */
  | 'primitives'
  | 'their operations'
  | 'their monitor'
  | 'their other monitors'
  | 'promotable'
  | 'its monitor';

/** A rarely used setting, as the YAML to insert into each section of the generated configuration. */
export interface RareSetting extends Partial<Readonly<Record<SettingPlace, string>>> {
  /** The names of the resources that `resources` adds, as they appear in the cluster state. */
  readonly runs?: readonly string[];
}

const DUMMY = '{ agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s } } }';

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
  onFail('their monitor', 'stop', 'standby', 'fence'),
  onFail('its monitor', 'demote', 'stop', 'standby'),
  ['stop', 'standby', 'fence'].map((policy) => ({ 'their operations': `start: { on-fail: ${policy} }` })),
  [
    { 'their other monitors': '{ interval: 7s, role: Stopped }' },
    { 'their other monitors': '{ interval: 25s, check-level: 10 }' },
  ],
  [{ defaults: 'migration-threshold: 1' }, { defaults: 'migration-threshold: never' }],
  [{ primitives: 'critical: false' }, { primitives: 'priority: 10' }],
  [{ primitives: 'multiple-active: stop-unexpected' }],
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
  [{ defaults: 'without-quorum: freeze' }, { defaults: 'without-quorum: demote' }],
  [{ defaults: 'start-failure-is-fatal: false' }],
  [{ devices: 'delay: 2s' }],
  ['utilization', 'balanced', 'minimal'].map((strategy) => ({
    document: `placement: { strategy: ${strategy} }`,
    nodes: 'capacity: { memory: 100 }',
    primitives: 'utilization: { memory: 10 }',
  })),
  [
    { constraints: '{ locate: service, prefer: node-2, score: must }' },
    { constraints: '{ locate: service, prefer: node != node-2, score: 500 }' },
    { constraints: '{ locate: service, prefer: rack = a }', nodes: 'attributes: { rack: a }' },
    { constraints: '{ locate: service, prefer: weekdays 1-7 and node = node-2, score: 1000 }' },
  ],
  [
    { constraints: '{ locate: service, avoid: node-1, score: must, discovery: never }' },
    { constraints: '{ locate: service, prefer: node != node-1, discovery: exclusive }' },
  ],
];

/** True if the settings fence a node when a start or monitor operation fails. */
export const fencesOnFailure = (settings: readonly RareSetting[] = []): boolean =>
  settings.some((setting) => Object.values(setting).join().includes('on-fail: fence'));
