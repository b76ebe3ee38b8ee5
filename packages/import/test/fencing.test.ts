/** Tests the targets of imported fence devices, and which devices block the import. */
import { expect, it } from 'vitest';
import { ban, imported, type OldCluster, pairs, primitive } from './old-cluster.ts';

const device = (agent: string, parameters = {}, more = ''): string =>
  primitive('power', `stonith:fence_${agent}`, parameters, more);
const BMC = device('ipmilan', { ip: '10.0.9.1' });
const outlets = (...ids: readonly string[]): string => ids.map((id) => primitive(id, 'stonith:fence_apc')).join('');

it('warns of a fence device whose name only a name server resolves', () => {
  const risksWith = (ip: string) =>
    imported({ resources: device('ipmilan', { ip, pcmk_host_list: 'beta' }) }).risks.filter(
      ({ kind }) => kind === 'fencing-needs-dns',
    );
  expect(risksWith('10.0.9.1')).toEqual([]);
  expect(risksWith('bmc.example.org')).toMatchObject([
    { remedy: expect.stringContaining("bmc.example.org' >>/etc/hosts") },
  ]);
});

it.each<readonly [string, OldCluster, readonly string[]]>([
  ['a host list', { resources: device('ipmilan', { pcmk_host_list: 'Beta,gone' }) }, ['beta']],
  ['a host map', { resources: device('apc', { pcmk_host_map: 'alpha:1;beta:2,3' }) }, ['alpha', 'beta']],
  [
    'nothing, for a shared device',
    { resources: device('virsh'), constraints: ban('power', 'beta') },
    ['alpha', 'beta'],
  ],
  ['a ban', { resources: BMC, constraints: ban('power', 'beta') }, ['beta']],
  [
    'a ban by a rule',
    {
      resources: BMC,
      constraints: `<rsc_location id="l" rsc="power"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="#uname" operation="ne" value="alpha"/></rule></rsc_location>`,
    },
    ['beta'],
  ],
  ['a fixed plug', { resources: device('virsh', { plug: 'beta' }) }, ['beta']],
  [
    'a ban, for a fixed port',
    { resources: device('apc', { port: '3' }), constraints: ban('power', 'alpha') },
    ['alpha'],
  ],
  ['the topology', { resources: BMC, levels: [['beta', 'power']] }, ['beta']],
])('targets come from %s', (_, cluster, targets) => {
  const { blockers, configuration } = imported(cluster);
  expect(blockers).toBe('');
  expect(configuration.fencing.devices).toMatchObject([{ targets }]);
});

it.each<readonly [string, OldCluster]>([
  ['controls one machine', { resources: BMC }],
  ['controls one machine', { resources: device('ipmilan', { pcmk_host_list: 'alpha beta' }) }],
  ['controls one machine', { nodeCount: 3, resources: BMC, constraints: ban('power', 'alpha') + ban('power', 'beta') }],
  ['controls one machine', { resources: device('virsh', { plug: 'beta' }), constraints: ban('power', 'alpha') }],
  ['names no cluster node', { resources: device('virsh', { pcmk_host_list: 'alpha.example.org' }) }],
  ['names no cluster node', { resources: device('virsh', { pcmk_host_map: 'one:1' }) }],
  ['sbd daemon', { resources: `<clone id="all">${device('sbd')}</clone>` }],
  [
    'not in ip',
    { resources: device('site', { pcmk_host_argument: 'ip', pcmk_host_map: 'alpha:10.0.9.1;beta:10.0.9.2' }) },
  ],
  [
    'depend on a rule',
    {
      resources: device(
        'virsh',
        {},
        `<instance_attributes id="on-beta"><rule id="r" score="0"><expression id="e" attribute="#uname" operation="eq" value="beta"/>
          </rule><nvpair id="other" name="ip" value="10.0.9.2"/></instance_attributes>`,
      ),
    },
  ],
])('a device blocks the import and is left out: %s', (reason, cluster) => {
  const { isComplete, blockers, configuration } = imported(cluster);
  expect(blockers).toContain(reason);
  expect([isComplete, configuration.fencing.devices]).toEqual([false, []]);
});

it('a disabled device stays unused', () => {
  const stopped = pairs('meta_attributes', 'power', { 'target-role': 'Stopped' });
  expect(imported({ resources: device('virsh', {}, stopped) }).configuration.fencing.devices).toEqual([]);
});

it('a switch port stays off after fencing', () => {
  expect(imported({ resources: device('brocade') }).configuration.fencing.devices).toMatchObject([{ action: 'off' }]);
});

it('a device inherits a long cluster-wide fencing timeout', () => {
  const { configuration } = imported({ resources: device('azure_arm'), options: { 'stonith-timeout': '900s' } });
  expect(configuration.fencing.devices).toMatchObject([{ timeoutMs: 900_000 }]);
});

it.each<readonly [string, boolean, OldCluster]>([
  [
    'the same for both nodes',
    true,
    {
      resources: outlets('a', 'b'),
      levels: [
        ['alpha', 'a,b'],
        ['beta', 'a,b'],
      ],
    },
  ],
  [
    'in opposite orders',
    false,
    {
      resources: outlets('a', 'b'),
      levels: [
        ['alpha', 'a,b'],
        ['beta', 'b,a'],
      ],
    },
  ],
  ['with a missing outlet', false, { resources: outlets('a'), levels: [['alpha', 'a,b']] }],
  ['beside an outlet that no level uses', false, { resources: outlets('a', 'b', 'c'), levels: [['alpha', 'a,b']] }],
])('imports the fencing levels of two power supplies %s (complete: %s)', (_, isComplete, cluster) => {
  expect(imported(cluster)).toMatchObject({ isComplete, validationErrors: [] });
});
