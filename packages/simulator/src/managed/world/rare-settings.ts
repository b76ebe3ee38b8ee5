/**
 * Settings that few documents have. The scheduler is held to them by its own cases; here the manager has to live with them while faults strike.
 *
 * With any choice of them everything can run once failures are forgotten, as long as no node stands by.
 */

/** Where a setting is written. */
export type SettingPlace =
  | 'document'
  | 'defaults'
  | 'nodes'
  | 'devices'
  | 'resources'
  | 'constraints'
  /** Every resource that runs once. */
  | 'primitives'
  | 'their operations'
  | 'their monitor'
  | 'their other monitors'
  | 'promotable'
  | 'its monitor';

/** What is written, by place. */
export interface RareSetting extends Partial<Readonly<Record<SettingPlace, string>>> {
  /** The names on record of what `resources` adds. */
  readonly runs?: readonly string[];
}

const DUMMY = '{ agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s } } }';

/** A clone on every node, which the service needs in one way or another. */
const cache = (settings: string, constraints: string): RareSetting => ({
  resources: `cache: { clone: { ${settings} }, primitive: ${DUMMY} }`,
  runs: ['cache'],
  constraints,
});

const onFail = (place: SettingPlace, ...policies: readonly string[]): readonly RareSetting[] =>
  policies.map((policy) => ({ [place]: `on-fail: ${policy}` }));

/** A document has one of each list at most. */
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

/** Whether the failure of a start or a monitor is to cost the node its power. */
export const isolatesForFailures = (settings: readonly RareSetting[] = []): boolean =>
  settings.some((setting) => Object.values(setting).join().includes('on-fail: fence'));
