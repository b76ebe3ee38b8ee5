/** Tests that the agents of an imported cluster get what they got from Pacemaker, according to the real `crm_simulate`. */
import { describe, expect, it } from 'vitest';
import { compareOperations } from './both-operations.ts';
import { filesOf, imported, NOW_MS, type OldCluster, pairs, primitive } from './old-cluster.ts';
import { hasCrmSimulate } from './pacemaker-operations.ts';

type Pairs = Readonly<Record<string, string>>;

const meta = (id: string, values: Pairs): string => pairs('meta_attributes', id, values);
const op = (name: string, interval: string, attributes = '', content = ''): string =>
  `<op id="${name}-${interval}" name="${name}" interval="${interval}" ${attributes}>${content}</op>`;
const app = (...operations: readonly string[]): string =>
  primitive('app', 'ocf:site:app', { port: '80' }, `<operations>${operations.join('')}</operations>`);
const promotable = (content: string, options: Pairs = {}): string =>
  `<clone id="all">${meta('all', { promotable: 'true', notify: 'true', ...options })}${content}</clone>`;
const opDefaults = (...blocks: readonly string[]): string => `<op_defaults>${blocks.join('')}</op_defaults>`;
const only = (id: string, expression: string, values: Pairs): string =>
  meta(id, values).replace('>', ` score="9"><rule id="${id}-rule" score="0"><${expression} id="${id}-match"/></rule>`);

const MONITOR = op('monitor', '10s');
const ROLES = op('monitor', '10s', 'role="Promoted"') + op('monitor', '11s', 'role="Unpromoted"');
const DATABASE = promotable(app(ROLES));
const DEEP = pairs('instance_attributes', 'deep', { OCF_CHECK_LEVEL: '10', port: '81', query: 'all' });

const CLUSTERS: Readonly<Record<string, OldCluster>> = {
  'no timeout at all': { resources: DATABASE },
  'a timeout in op_defaults': { resources: DATABASE, defaults: opDefaults(meta('d', { timeout: '240s' })) },
  'a short monitor beside op_defaults': {
    resources: app(op('monitor', '10s', 'timeout="5s"')),
    defaults: opDefaults(meta('d', { timeout: '240s' })),
  },
  'on-fail=block in op_defaults': { resources: DATABASE, defaults: opDefaults(meta('d', { 'on-fail': 'block' })) },
  'on-fail=standby in op_defaults': {
    resources: app(MONITOR),
    defaults: opDefaults(meta('d', { 'on-fail': 'standby' })),
  },
  'start-delay in op_defaults': { resources: app(MONITOR), defaults: opDefaults(meta('d', { 'start-delay': '3s' })) },
  'op_defaults for one agent': {
    resources: DATABASE + primitive('other', 'lsb:other'),
    defaults: opDefaults(
      only('r', 'rsc_expression class="ocf" provider="site" type="app"', { timeout: '5min' }),
      meta('d', { timeout: '30s' }),
    ),
  },
  'op_defaults for an agent without a monitor': {
    resources: app(),
    defaults: opDefaults(only('r', 'rsc_expression class="ocf" provider="site" type="app"', { timeout: '5min' })),
  },
  'op_defaults for one operation': {
    resources: app(MONITOR),
    defaults: opDefaults(only('r', 'op_expression name="stop"', { timeout: '5min', 'on-fail': 'ignore' })),
  },
  'op_defaults for probes': {
    resources: app(MONITOR),
    defaults: opDefaults(only('r', 'op_expression name="monitor" interval="0"', { timeout: '5min' })),
  },
  'clone options in rsc_defaults': {
    resources: `<clone id="all">${app(MONITOR)}</clone>`,
    defaults: `<rsc_defaults>${meta('d', { notify: 'true', 'clone-max': '4', 'clone-node-max': '2', 'globally-unique': 'true' })}</rsc_defaults>`,
  },
  'a template': {
    resources: `${app(MONITOR, op('stop', '0', 'timeout="3min" on-fail="ignore"')).replaceAll('primitive', 'template')}
      <primitive id="one" template="app"/>
      <primitive id="two" template="app">${pairs('instance_attributes', 'two', { port: '82' })}<operations>${op('monitor', '7s', 'timeout="1min"')}</operations></primitive>`,
  },
  'attributes of a group and its clone': {
    resources: promotable(
      `${pairs('instance_attributes', 'all', { user: 'clone', mode: 'clone' })}
      <group id="both">${pairs('instance_attributes', 'both', { user: 'group', port: '1' })}${app(ROLES)}${primitive('other', 'ocf:site:other')}</group>`,
      { 'master-max': '2' },
    ),
  },
  'clone options on the primitive': {
    resources: `<clone id="all">${primitive('app', 'ocf:site:app', {}, meta('app', { notify: 'true' }))}</clone>`,
  },
  'a timeout among the meta attributes of a resource': {
    resources: primitive('app', 'ocf:site:app', {}, meta('app', { timeout: '5min' })),
  },
  'a deep monitor': { resources: app(op('monitor', '1min', 'timeout="2min"', DEEP)) },
  'two monitors, one without a timeout': { resources: app(MONITOR, op('monitor', '1min', 'timeout="5s"')) },
  'a monitor for the stopped role': { resources: app(MONITOR, op('monitor', '30s', 'role="Stopped"')) },
  'a promotable clone with one monitor': { resources: promotable(app(MONITOR)) },
  'a promotable clone with a monitor for Started': {
    resources: promotable(app(op('monitor', '10s', 'role="Started"'))),
  },
  'a primitive with monitors for roles': { resources: app(ROLES) },
  'on-fail of the promoted monitor': {
    resources: promotable(app(op('monitor', '10s', 'role="Promoted" on-fail="block"'))),
  },
  'a probe with its own timeout': { resources: app(MONITOR, op('monitor', '0', 'timeout="5min"')) },
  'a disabled stop': { resources: app(op('stop', '0', 'timeout="5min" enabled="false"')) },
  'a stop with an interval': { resources: app(op('stop', '10s', 'timeout="5min"')) },
  'on-fail=restart for a stop': { resources: app(op('stop', '0', 'on-fail="restart"')) },
  'a timeout in the attributes of an operation': {
    resources: app(
      op('start', '0', '', meta('m', { timeout: '4min' })),
      op('stop', '0', '', pairs('instance_attributes', 'i', { timeout: '5min' })),
    ),
  },
};

describe.skipIf(!hasCrmSimulate)('the operations are the same, or their difference is named', () => {
  it.each(Object.entries(CLUSTERS))('with %s', (_, cluster) => {
    const { cib } = filesOf({ options: { 'stonith-enabled': 'false' }, ...cluster });
    expect(compareOperations(cib, NOW_MS)).toMatchObject({
      compared: expect.arrayContaining(['probe', 'start', 'stop']),
      unnamed: [],
    });
  });
});

it.each(['restart', 'stop'])('a stop with on-fail=%s still fences no node', (onFail) => {
  expect(imported({ resources: app(op('stop', '0', `on-fail="${onFail}"`)) }).document).toContain('on-fail: block');
});

it.each([
  ['promoted-max=0', promotable(app(), { 'master-max': '0' })],
  ['clone-max=0', promotable(app(), { 'clone-max': '0' })],
  ['a timeout of more than one day', app(op('stop', '0', 'timeout="48h"'))],
])('%s blocks the import instead of being rounded', (setting, resources) => {
  expect(imported({ resources }).blockers).toContain(setting);
});
