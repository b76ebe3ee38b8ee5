/** Tests the import of fabric fence devices, which block disk access and leave the node running. */

import { readConfiguration } from '@nyx/config';
import { expect, it } from 'vitest';
import { importCluster } from '../src/index.ts';

const NOW_MS = 1_700_000_000_000;

const pair = (name: string, value: string): string => `<nvpair id="${name}" name="${name}" value="${value}"/>`;

const cibWith = (agent: string, parameters: string, meta: string): string => `<cib have-quorum="1"><configuration>
  <crm_config><cluster_property_set id="p">${pair('stonith-enabled', 'true')}</cluster_property_set></crm_config>
  <nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
  <resources>
    <primitive id="shared" class="stonith" type="${agent}">
      <instance_attributes id="i">${pair('devices', '/dev/sdc')}${parameters}</instance_attributes>
      <meta_attributes id="m">${meta}</meta_attributes>
    </primitive>
    <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
      <meta_attributes id="w">${pair('requires', 'unfencing')}</meta_attributes>
    </primitive>
  </resources><constraints/>
</configuration><status/></cib>`;

function imported(cib: string) {
  const { document, account } = importCluster({ cib, corosync: null, beside: false, nowMs: NOW_MS });
  // Fill in the addresses, which would come from corosync.conf.
  const read = readConfiguration(
    document.replaceAll('0.0.0.0', '10.0.0.1').replace('10.0.0.1', '10.0.0.2'),
    'nyx.yaml',
  );
  if (!read.ok) throw new Error(read.errors.map(({ rendered }) => rendered).join('\n'));
  return { account, ...read.configuration };
}

it.each([
  ['fence_scsi', '', ''],
  ['fence_scsi', '', pair('provides', 'unfencing')],
  ['fence_brocade', '', pair('provides', 'unfencing')],
])('%s is imported with unfencing and never with the reboot action', (agent, parameters, meta) => {
  const { account, fencing, resources } = imported(cibWith(agent, parameters, meta));
  expect(account.counts.blocking).toBe(0);
  expect(fencing.devices).toMatchObject([{ id: 'shared', unfence: true, action: 'off', targets: ['alpha', 'beta'] }]);
  expect(resources[0]?.meta.requires).toBe('unfencing');
});

it('the reservation keys of a multipath device become its plugs', () => {
  const keys = pair('pcmk_host_argument', 'key') + pair('pcmk_host_map', 'alpha:a1;beta:b2');
  const { fencing } = imported(cibWith('fence_mpath', keys, ''));
  expect(fencing.devices).toMatchObject([{ unfence: true, plugs: { alpha: 'a1', beta: 'b2' } }]);
});
