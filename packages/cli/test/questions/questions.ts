/** Scenarios for the `why` golden tests: small clusters, each with the commands to run against it. */
import { meta, primitive, type SmallCluster } from './small-cluster.ts';

export interface Question {
  readonly cluster: SmallCluster;
  /** Command lines without `--cib`. */
  readonly asked: readonly (readonly string[])[];
}

const TWO = { alpha: {}, beta: {} };
const web = primitive('web');
const group = (id: string, inside: string): string => `<group id="${id}">${inside}</group>`;
const clone = (id: string, inside: string, values: Readonly<Record<string, string | number>> = {}): string =>
  `<clone id="${id}">${meta(id, values)}${inside}</clone>`;
const home = (node: string, score: number | string, id = 'web-home'): string =>
  `<rsc_location id="${id}" rsc="web" node="${node}" score="${score}"/>`;
const failedAt = (node: string, count: number | 'INFINITY' = 1) => ({
  resource: 'web',
  node,
  count,
  reason: 'port 80 is in use',
});

/** A ping clone that probes a host outside the cluster and records the result in the `pingd` attribute. */
const gateway = clone(
  'gateway-clone',
  primitive(
    'gateway',
    '<instance_attributes id="g"><nvpair id="g-h" name="host_list" value="192.0.2.1"/></instance_attributes>',
    'ping',
  ),
);
const CONNECTED = `<rsc_location id="web-connected" rsc="web"><rule id="r" score="-INFINITY" boolean-op="or">
        <expression id="e1" attribute="pingd" operation="lt" value="1"/>
        <expression id="e2" attribute="pingd" operation="not_defined"/></rule></rsc_location>`;

export const QUESTIONS: Readonly<Record<string, Question>> = {
  healthy: {
    cluster: { nodes: TWO, resources: web, runs: { web: ['alpha'] } },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
      ['why', 'web', 'alpha'],
    ],
  },
  'cluster in maintenance': {
    cluster: {
      nodes: TWO,
      options: { 'maintenance-mode': 'true' },
      resources: web,
      runs: { web: ['alpha'] },
      failures: [failedAt('alpha')],
    },
    asked: [['why', 'web']],
  },
  'in maintenance, recovered before': {
    cluster: {
      nodes: TWO,
      options: { 'maintenance-mode': 'true' },
      resources: web,
      runs: { web: ['alpha'] },
      failures: [{ ...failedAt('alpha'), isRecovered: true }],
    },
    asked: [['why', 'web']],
  },
  'failure ignored': {
    cluster: {
      nodes: TWO,
      resources: primitive('web', '', 'Dummy', 'on-fail="ignore"'),
      runs: { web: ['alpha'] },
      failures: [failedAt('alpha')],
    },
    asked: [['why', 'web']],
  },
  'failure blocks': {
    cluster: {
      nodes: TWO,
      resources: primitive('web', '', 'Dummy', 'on-fail="block"'),
      runs: { web: ['alpha'] },
      failures: [failedAt('alpha')],
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
    ],
  },
  'failure stops': {
    cluster: {
      nodes: TWO,
      defaults: { 'migration-threshold': '3' },
      resources: primitive('web', '', 'Dummy', 'on-fail="stop"'),
      runs: { web: ['alpha'] },
      failures: [failedAt('alpha')],
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
    ],
  },
  'not managed': {
    cluster: {
      nodes: TWO,
      resources: primitive('web', meta('web', { 'is-managed': 'false' })) + primitive('mail'),
      runs: { web: ['alpha'], mail: ['beta'] },
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
      ['what-if', 'node alpha lost'],
    ],
  },
  'no quorum': {
    cluster: {
      nodes: { alpha: {}, beta: { state: 'left' }, gamma: { state: 'left' } },
      quorate: false,
      resources: web,
    },
    asked: [['why', 'web']],
  },
  'no quorum, frozen': {
    cluster: {
      nodes: { alpha: {}, beta: { state: 'left' }, gamma: { state: 'left' } },
      quorate: false,
      options: { 'no-quorum-policy': 'freeze' },
      resources: web,
    },
    asked: [['why', 'web']],
  },
  'ban left by a move': {
    cluster: {
      nodes: { alpha: {}, beta: { permanent: { standby: 'on' } } },
      resources: web,
      constraints: '<rsc_location id="cli-ban-web-on-alpha" rsc="web" node="alpha" score="-INFINITY" role="Started"/>',
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
    ],
  },
  'insufficient capacity': {
    cluster: {
      nodes: { alpha: { capacity: { memory: 4096 } }, beta: { capacity: { memory: 2048 } } },
      options: { 'placement-strategy': 'utilization' },
      resources:
        primitive('db', '<utilization id="du"><nvpair id="du-m" name="memory" value="3000"/></utilization>') +
        primitive('web', '<utilization id="wu"><nvpair id="wu-m" name="memory" value="3000"/></utilization>'),
      runs: { db: ['alpha'] },
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
    ],
  },
  'unhealthy node': {
    cluster: {
      nodes: { alpha: { attributes: { '#health-smart': 'red' } }, beta: {} },
      options: { 'node-health-strategy': 'migrate-on-red' },
      resources: web,
      runs: { web: ['alpha'] },
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
    ],
  },
  'started nowhere': {
    cluster: {
      nodes: TWO,
      resources: web,
      failures: [
        { resource: 'web', node: 'alpha', operation: 'start', reason: 'port 80 is in use' },
        { resource: 'web', node: 'beta', operation: 'start', reason: 'no such directory: /srv/www' },
      ],
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
    ],
  },
  'moved back': {
    cluster: { nodes: TWO, resources: web, runs: { web: ['beta'] }, constraints: home('alpha', 100) },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
    ],
  },
  'does not move back': {
    cluster: {
      nodes: TWO,
      defaults: { 'resource-stickiness': '200' },
      resources: web,
      runs: { web: ['beta'] },
      constraints: home('alpha', 100),
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
    ],
  },
  'colocated resource is stopped': {
    cluster: {
      nodes: TWO,
      resources: web + primitive('vip', meta('vip', { 'target-role': 'Stopped' })),
      constraints: '<rsc_colocation id="web-with-vip" rsc="web" with-rsc="vip" score="INFINITY"/>',
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
    ],
  },
  'dependency cannot start': {
    cluster: {
      nodes: TWO,
      resources: web + primitive('db'),
      constraints: '<rsc_order id="db-first" first="db" then="web"/>',
      failures: [
        { resource: 'db', node: 'alpha', operation: 'start', reason: 'the data directory is empty' },
        { resource: 'db', node: 'beta', operation: 'start', reason: 'the data directory is empty' },
      ],
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', '--actions'],
    ],
  },
  'too few instances': {
    cluster: {
      nodes: { alpha: {}, beta: {}, gamma: {} },
      resources: clone('web-clone', web, { 'clone-max': 2 }),
      runs: { web: ['alpha', 'beta'] },
    },
    asked: [
      ['why', 'web-clone'],
      ['why', 'web-clone', 'gamma'],
    ],
  },
  'another is promoted': {
    cluster: {
      nodes: { alpha: { attributes: { 'master-db': '100' } }, beta: { attributes: { 'master-db': '50' } } },
      resources: clone('db-clone', primitive('db'), { promotable: 'true' }),
      runs: { db: ['alpha', 'beta'] },
      promoted: { db: 'alpha' },
    },
    asked: [
      ['why', 'db-clone'],
      ['why', 'db-clone', 'beta', '--role', 'promoted'],
    ],
  },
  'promotion score forbids promotion': {
    cluster: {
      nodes: { alpha: { state: 'left' }, beta: { attributes: { 'master-db': '-INFINITY' } } },
      resources: clone('db-clone', primitive('db'), { promotable: 'true' }),
      runs: { db: ['beta'] },
    },
    asked: [
      ['why', 'db-clone'],
      ['why', 'db-clone', 'beta', '--role', 'promoted'],
    ],
  },
  'opt-in cluster': {
    cluster: { nodes: TWO, options: { 'symmetric-cluster': 'false' }, resources: web },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
    ],
  },
  'exclusive resource discovery': {
    cluster: {
      nodes: TWO,
      resources: web,
      runs: { web: ['alpha'] },
      constraints: '<rsc_location id="installed" rsc="web" node="alpha" score="0" resource-discovery="exclusive"/>',
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
    ],
  },
  'too few prerequisite instances': {
    cluster: {
      nodes: { alpha: {}, beta: { state: 'left' } },
      resources: [
        clone('db-clone', primitive('db'), { 'clone-min': 2 }),
        ...['dns-a', 'dns-b'].map((id) => primitive(id, meta(id, { 'target-role': 'Stopped' }))),
        primitive('mail'),
        web,
      ].join(''),
      runs: { db: ['alpha'] },
      constraints: `<rsc_order id="db-first" first="db-clone" then="web"/>
        <rsc_order id="dns-first">
          <resource_set id="dns" sequential="false" require-all="false"><resource_ref id="dns-a"/><resource_ref id="dns-b"/></resource_set>
          <resource_set id="after-dns"><resource_ref id="mail"/></resource_set>
        </rsc_order>`,
    },
    asked: [
      ['why', 'web'],
      ['why', 'mail'],
    ],
  },
  'negative colocation': {
    cluster: {
      nodes: { alpha: {}, beta: { state: 'left' } },
      resources: primitive('db') + web,
      runs: { db: ['alpha'] },
      constraints: '<rsc_colocation id="apart" rsc="web" with-rsc="db" score="-INFINITY"/>',
    },
    asked: [['why', 'web']],
  },
  'failed member moves its group': {
    cluster: {
      nodes: TWO,
      defaults: { 'migration-threshold': '3' },
      resources: group('site', primitive('disk') + primitive('vip') + web),
      runs: { disk: ['alpha'], vip: ['alpha'], web: ['alpha'] },
      failures: [failedAt('alpha', 3)],
    },
    asked: [
      ['why', 'site'],
      ['why', 'disk'],
      ['why', 'site', '--actions'],
    ],
  },
  'a member of its group cannot start': {
    cluster: {
      nodes: TWO,
      resources: group('site', primitive('disk') + web),
      runs: { disk: ['alpha'] },
      failures: [
        { resource: 'web', node: 'alpha', operation: 'start', reason: 'port 80 is in use' },
        { resource: 'web', node: 'beta', operation: 'start', reason: 'port 80 is in use' },
      ],
    },
    asked: [
      ['why', 'site'],
      ['why', 'web'],
    ],
  },
  'lost node': {
    cluster: { nodes: { alpha: { state: 'lost' }, beta: {} }, resources: web, runs: { web: ['alpha'] } },
    asked: [
      ['why', 'web'],
      ['why', 'web', '--actions'],
    ],
  },
  'office hours': {
    cluster: {
      nodes: TWO,
      resources: web,
      constraints: `<rsc_location id="web-by-day" rsc="web"><rule id="r" score="-INFINITY" boolean-op="or">
        <date_expression id="e" operation="date_spec"><date_spec id="s" hours="9-16"/></date_expression></rule></rsc_location>`,
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', '--at', '2026-01-01T20:00:00Z'],
    ],
  },
  'only one node has the licence': {
    cluster: {
      nodes: { alpha: { permanent: { licence: 'yes' }, state: 'left' }, beta: {} },
      resources: web,
      constraints: `<rsc_location id="web-licensed" rsc="web"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="licence" operation="ne" value="yes"/></rule></rsc_location>`,
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'beta'],
    ],
  },
  'constraints without effect': {
    cluster: {
      nodes: TWO,
      resources: clone('web-clone', web) + primitive('vip'),
      runs: { web: ['alpha', 'beta'], vip: ['beta'] },
      constraints: `<rsc_colocation id="vip-with-web" rsc="vip" with-rsc="web-clone" with-rsc-role="Promoted" score="100"/>
        <rsc_location id="vip-home" rsc="vip"><rule id="r" score="500">
          <expression id="e" attribute="site" operation="eq" value="paris"/></rule></rsc_location>`,
    },
    asked: [['why', 'vip'], ['why', 'web-clone', 'alpha', '--role', 'promoted'], ['what-if']],
  },
  'misspelt names': {
    cluster: {
      nodes: TWO,
      resources: web + primitive('vip'),
      runs: { web: ['beta'], vip: ['alpha'] },
      constraints: `<rsc_colocation id="web-with-vip" rsc="web" with-rsc="vipp" score="INFINITY"/>
        <rsc_location id="web-home" rsc="web" node="alhpa" score="100"/>`,
    },
    asked: [['why', 'web'], ['why', 'web', 'alpha'], ['what-if']],
  },
  'failures of some hours ago': {
    cluster: {
      nodes: TWO,
      defaults: { 'migration-threshold': '2', 'failure-timeout': '3600' },
      resources: web,
      runs: { web: ['beta'] },
      constraints: home('alpha', 100),
      failures: [failedAt('alpha', 2)],
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
      ['why', 'web', '--at', '2026-01-01T18:00:00Z'],
    ],
  },
  'no promotion wanted': {
    cluster: {
      nodes: { alpha: { attributes: { 'master-db': '100' } }, beta: { attributes: { 'master-db': '50' } } },
      resources: clone('db-clone', primitive('db'), { promotable: 'true', 'target-role': 'Slave' }),
      runs: { db: ['alpha', 'beta'] },
    },
    asked: [['why', 'db-clone']],
  },
  'promotion moves': {
    cluster: {
      nodes: { alpha: { attributes: { 'master-db': '5' } }, beta: { attributes: { 'master-db': '100' } } },
      resources: clone('db-clone', primitive('db'), { promotable: 'true' }) + primitive('vip'),
      runs: { db: ['alpha', 'beta'], vip: ['alpha'] },
      promoted: { db: 'alpha' },
      constraints:
        '<rsc_colocation id="vip-with-db" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>',
    },
    asked: [
      ['why', 'db-clone'],
      ['why', 'vip'],
      ['why', 'vip', 'alpha'],
    ],
  },
  'not migrated live': {
    cluster: {
      nodes: { alpha: { permanent: { standby: 'on' } }, beta: {} },
      resources: primitive('vm', meta('vm', { 'allow-migrate': 'true' })) + primitive('disk'),
      runs: { vm: ['alpha'], disk: ['alpha'] },
      constraints: `<rsc_colocation id="vm-with-disk" rsc="vm" with-rsc="disk" score="INFINITY"/>
        <rsc_order id="disk-first" first="disk" then="vm"/>`,
    },
    asked: [['why', 'vm', '--actions']],
  },
  'stop failed, no fencing': {
    cluster: {
      nodes: TWO,
      options: { 'stonith-enabled': 'false' },
      resources: web,
      runs: { web: ['alpha'] },
      failures: [{ resource: 'web', node: 'alpha', operation: 'stop', reason: 'umount: target is busy' }],
    },
    asked: [['why', 'web']],
  },
  'one of a set cannot start': {
    cluster: {
      nodes: TWO,
      resources: web + primitive('db') + primitive('vip'),
      constraints: `<rsc_colocation id="all-together" score="INFINITY"><resource_set id="s">
        <resource_ref id="vip"/><resource_ref id="web"/><resource_ref id="db"/></resource_set></rsc_colocation>`,
      failures: [
        { resource: 'vip', node: 'alpha', operation: 'start', reason: 'no such interface: eth7' },
        { resource: 'vip', node: 'beta', operation: 'start', reason: 'no such interface: eth7' },
      ],
    },
    asked: [
      ['why', 'db'],
      ['why', 'vip'],
    ],
  },
  'conflicting preferences': {
    cluster: {
      nodes: TWO,
      defaults: { 'resource-stickiness': '100' },
      resources: web + primitive('db'),
      runs: { web: ['alpha'], db: ['alpha'] },
      constraints: `<rsc_colocation id="together" rsc="web" with-rsc="db" score="INFINITY"/>${home('beta', 1000)}`,
    },
    asked: [
      ['why', 'web'],
      ['why', 'db'],
    ],
  },
  'a member of its group is stopped': {
    cluster: {
      nodes: TWO,
      resources: group('site', primitive('disk') + primitive('vip', meta('vip', { 'target-role': 'Stopped' })) + web),
      runs: { disk: ['alpha'] },
    },
    asked: [
      ['why', 'site'],
      ['why', 'web'],
    ],
  },
  'preference left by a move': {
    cluster: {
      nodes: TWO,
      resources: web,
      runs: { web: ['alpha'] },
      constraints: '<rsc_location id="cli-prefer-web" rsc="web" role="Started" node="beta" score="INFINITY"/>',
    },
    asked: [['why', 'web']],
  },
  'ban for an hour': {
    cluster: {
      nodes: TWO,
      resources: web,
      runs: { web: ['beta'] },
      constraints: `<rsc_location id="cli-ban-web-on-alpha" rsc="web" role="Started"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="#uname" operation="eq" value="alpha"/>
        <date_expression id="d" operation="lt" end="2026-01-01 13:00:00Z"/></rule></rsc_location>`,
    },
    asked: [
      ['why', 'web', 'alpha'],
      ['why', 'web', 'alpha', '--at', '2026-01-01T14:00:00Z'],
    ],
  },
  'started outside the cluster': {
    cluster: { nodes: TWO, resources: web, runs: { web: ['alpha', 'beta'] } },
    asked: [['why', 'web']],
  },
  'gateway unreachable': {
    cluster: {
      nodes: { alpha: { attributes: { pingd: '0' } }, beta: { attributes: { pingd: '1000' } } },
      resources: web + gateway,
      runs: { web: ['alpha'], gateway: ['alpha', 'beta'] },
      constraints: CONNECTED,
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
    ],
  },
  'gateway is not pinged': {
    cluster: {
      nodes: { alpha: {}, beta: { attributes: { pingd: '1000' } } },
      resources: web + gateway,
      runs: { web: ['alpha'], gateway: ['beta'] },
      failures: [{ resource: 'gateway', node: 'alpha', operation: 'start', reason: 'fping is not there' }],
      constraints: CONNECTED,
    },
    asked: [
      ['why', 'web'],
      ['why', 'web', 'alpha'],
    ],
  },
};
